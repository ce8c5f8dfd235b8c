//! Moves a recording's cursor. Going backwards replays the changes from the start.

use super::change::Snapshot;
use super::recording::Recorded;
use crate::declare::Symbol;
use crate::order::CompactSort;
use crate::picture::Outlook;
use crate::run::{Beat, CAPTIONS_SAMPLED_MAX, Stop};
use crate::world::{TraceEvent, TraceEventKind};
use alloc::vec::Vec;

impl Recorded {
    /// The time of the next event, in virtual µs.
    pub fn next_time(&self) -> Option<u64> {
        self.events.get(self.applied).map(|event| event.time_us)
    }

    /// Plays the events up to `until_us`, but stops at a violation.
    pub fn advance(&mut self, until_us: u64) -> Stop {
        self.play(until_us, true)
    }

    fn play(&mut self, until_us: u64, stop_at_violation: bool) -> Stop {
        let until_us = until_us.min(self.end_us);
        while self.next_time().is_some_and(|next_us| next_us <= until_us) {
            let event = self.applied as u32;
            self.apply_next();
            if stop_at_violation && self.violations.iter().any(|v| v.event == event) {
                self.update_highlights();
                return Stop::Violated;
            }
        }
        self.now_us = self.now_us.max(until_us);
        self.update_highlights();
        if self.now_us >= self.end_us { Stop::Ended } else { Stop::Reached }
    }

    /// Moves the cursor forwards or backwards to `time_us`, without stopping at violations.
    pub fn seek(&mut self, time_us: u64) -> Stop {
        if time_us < self.now_us {
            self.rewind();
        }
        self.play(time_us, false)
    }

    /// Plays the next event. Returns false if there is none.
    pub fn step(&mut self) -> bool {
        let has_moved = self.apply_next();
        self.update_highlights();
        has_moved
    }

    /// Highlights what the latest caption points at, while it is recent.
    fn update_highlights(&mut self) {
        self.composed.take();
        let Some(diagram) = self.snapshot.diagram.as_mut().filter(|_| !self.points.is_empty())
        else {
            return;
        };
        let is_shown = |it: &&Beat| it.time <= self.now_us && (it.event as usize) < self.applied;
        let point = self.captions.iter().rfind(is_shown).and_then(|caption| {
            self.points.iter().find(|it| (it.line, it.event) == (caption.line, caption.event))
        });
        let point = point.filter(|point| self.now_us < point.until);
        diagram.highlights = point.map_or_default(|point| point.names.clone());
    }

    fn apply_next(&mut self) -> bool {
        let Some(event) = self.events.get(self.applied) else { return false };
        self.now_us = event.time_us;
        self.applied += 1;
        if let Some(changes) = &self.changes[self.applied - 1] {
            self.snapshot.apply(changes, self.now_us);
        }
        true
    }

    /// Goes back one event. Returns false at the first event.
    pub fn step_back(&mut self) -> bool {
        let Some(target) = self.applied.checked_sub(2) else { return false };
        self.rewind();
        while self.applied <= target && self.apply_next() {}
        self.update_highlights();
        true
    }

    /// Plays up to the next event that is not a timer, a disk sync or a boot. Returns false if
    /// there is none.
    pub fn step_change(&mut self) -> bool {
        while self.step() {
            let event = &self.events[self.applied - 1];
            if !matches!(
                event.what,
                TraceEventKind::Timer | TraceEventKind::Durable | TraceEventKind::Boot
            ) {
                return true;
            }
        }
        false
    }

    /// The time, at most `limit_us`, until which nothing happens but routine events such as
    /// heartbeats and timers.
    pub fn quiet_until(&self, limit_us: u64) -> u64 {
        let is_heartbeat =
            |kind: u8| self.declaration.messages[usize::from(kind)].sign == Symbol::Pulse;
        let kind_of = |id: u32| self.events[id as usize].sub;
        if self
            .snapshot
            .flights
            .iter()
            .any(|&(id, copy)| copy.until_us > self.now_us && !is_heartbeat(kind_of(id)))
        {
            return self.now_us;
        }
        let is_notable = |event: &TraceEvent| match event.what {
            TraceEventKind::Send | TraceEventKind::Receive => !is_heartbeat(event.sub),
            TraceEventKind::Lost
            | TraceEventKind::Timer
            | TraceEventKind::Durable
            | TraceEventKind::Boot => false,
            _ => true,
        };
        let ahead = self.events[self.applied..].iter();
        let next =
            ahead.take_while(|event| event.time_us <= limit_us).find(|event| is_notable(event));
        next.map_or(limit_us, |event| event.time_us)
    }

    /// The time of the next (`forward`) or the previous fault or caption.
    pub fn seek_flag(&self, forward: bool) -> Option<u64> {
        let captions = self.captions.iter().map(|caption| caption.time);
        let times = self.flags.iter().map(|flag| flag.time).chain(captions);
        if forward {
            times.filter(|&time| time > self.now_us).min()
        } else {
            times.filter(|&time| time < self.now_us).max()
        }
    }

    /// What the picture will have to show in the course of the recording. See
    /// [`Run::outlook`](crate::run::Run::outlook). The cursor stays where it is.
    pub fn outlook(&mut self) -> Outlook {
        let (applied, now_us) = (self.applied, self.now_us);
        let captions = self.captions.iter().map(|caption| caption.time).take(CAPTIONS_SAMPLED_MAX);
        let mut times_us: Vec<u64> = Outlook::times_us(self.end_us).chain(captions).collect();
        let violated_us = self.violations.first().map(|violated| violated.time_us);
        times_us.extend(violated_us.into_iter().flat_map(|us| [us.saturating_sub(1), us]));
        times_us.order();
        self.rewind();
        let outlook = Outlook::new(times_us.into_iter().map_while(|time_us| {
            self.seek(time_us);
            Some((self.stage(), self.diagram()?.clone()))
        }));
        self.rewind();
        while self.applied < applied && self.apply_next() {}
        self.now_us = now_us;
        self.update_highlights();
        outlook.with_violation(!self.violations.is_empty())
    }

    fn rewind(&mut self) {
        self.snapshot = Snapshot::new(&self.names);
        (self.now_us, self.applied) = (0, 0);
    }
}
