//! What a player needs for its timeline: the lanes, the quiet periods, and the points to jump to.

use crate::run::Run;
use crate::world::{TraceEvent, TraceEventKind};

#[doc(hidden)]
impl Run {
    /// The events up to the head at which a node's displayed status changed, without the first
    /// `from` of them. A timeline draws one lane for each node from these.
    pub fn lanes(&self, from: usize) -> impl Iterator<Item = &TraceEvent> {
        self.index.status_changes.iter().skip(from)
    }

    /// The total number of events in [`lanes`](Run::lanes).
    pub fn lanes_len(&self) -> usize {
        self.index.status_changes.len()
    }

    /// The events up to the head at which a fault that the timeline's lanes show began or ended.
    pub fn troubles(&self) -> impl Iterator<Item = &TraceEvent> {
        self.index.fault_changes.iter()
    }

    /// The time until which nothing happens except heartbeats, timers and disk syncs, but at most
    /// `limit_us`. A player can speed through that period.
    ///
    /// It plays a copy of the world ahead for at most 2,000 steps, so the quiet period may last
    /// longer.
    pub fn quiet_until(&self, limit_us: u64) -> u64 {
        const LOOKAHEAD_STEPS_MAX: u32 = 2_000;
        let messages = self.declaration().messages;
        let is_pulse = |kind: u8| messages[usize::from(kind)].sign == crate::declare::Symbol::Pulse;
        if self.world.kernel.flights().any(|flight| !is_pulse(flight.face.kind)) {
            return self.now_us;
        }
        let Some(mut world) = self.world.copy() else { return self.now_us };
        let work_max = self.guest_work_max();
        for _ in 0..LOOKAHEAD_STEPS_MAX {
            match world.next_time() {
                None => return limit_us,
                Some(next_us) if next_us > limit_us => return limit_us,
                Some(_) => {}
            }
            if world.kernel.guest_work() > work_max || !self.yielding.step(&mut world) {
                break;
            }
            let is_visible = world.kernel.out.drain(..).any(|event| match event.what {
                TraceEventKind::Send | TraceEventKind::Receive => !is_pulse(event.sub),
                TraceEventKind::Lost
                | TraceEventKind::Timer
                | TraceEventKind::Durable
                | TraceEventKind::Boot => false,
                _ => true,
            });
            if is_visible {
                return world.kernel.now_us;
            }
        }
        world.kernel.now_us
    }

    /// Steps to the next change that is visible on the stage, such as a message being sent or
    /// received, a node changing state, or a line taking effect. Returns false if none is left, and
    /// then moves the cursor to the scenario's end.
    pub fn step_change(&mut self) -> bool {
        let work_max = self.guest_work_max();
        loop {
            let before = self.event_count();
            if !self.step() {
                self.advance(self.end_us().unwrap_or(0));
                return false;
            }
            let is_visible = self.trace.known(before..self.event_count()).any(|(_, event)| {
                !matches!(
                    event.what,
                    TraceEventKind::Timer | TraceEventKind::Durable | TraceEventKind::Boot
                )
            });
            self.yielding.has_yielded |= !is_visible && self.world.kernel.guest_work() > work_max;
            if is_visible || self.has_yielded() {
                return true;
            }
        }
    }

    /// The time of the next [flag](Run::flags) if `forward` is true, and otherwise of the previous
    /// flag or caption. The cursor does not move.
    pub fn seek_flag(&self, forward: bool) -> Option<u64> {
        let flags = self.flags();
        let (beats, _) = self.beats();
        let times = flags.iter().map(|flag| flag.time).chain(beats.iter().map(|beat| beat.time));
        if forward {
            times.filter(|&time| time > self.now_us).min()
        } else {
            times.filter(|&time| time < self.now_us).max()
        }
    }
}
