//! Chooses when a caption says how things stand: when the run gets stuck, and when the caption on
//! show has outlived its subject. Such an *update* carries its time, so it never becomes untrue.

use super::outcome;
use super::sentences::Sentences;
use crate::diagram::duration_text;
use crate::run::{Beat, Run};
use crate::world::{Situation, TraceEvent, TraceEventKind, World};
use alloc::format;
use alloc::string::String;

/// A caption in the present tense is shown for this long, once the run has moved on.
const SHOWN_US: u64 = 1_000_000;
/// The wait for the next update grows by this factor, so that a long run has few of them.
const BACKOFF: u64 = 3;

pub(super) struct Updates {
    /// Whether the protocol describes its situation. If not, the run is never replayed.
    has_situation: bool,
    /// A copy of the world at the latest instant that was described.
    follower: Option<World>,
    /// When the caption on show appeared, or was last found to be current.
    shown_us: u64,
    /// How long after that it is looked at again.
    wait_us: u64,
    is_dated: bool,
    /// The protocol has had an event, or a client a result, since `shown_us`.
    has_moved_on: bool,
    /// A fault or a repair has happened since the last sample.
    has_action: bool,
    is_stuck: bool,
    /// The summary of the latest update.
    summary: String,
    violation_us: Option<u64>,
}

impl Updates {
    pub fn new(run: &Run, from_us: u64) -> Updates {
        let world = run.world();
        Updates {
            has_situation: world.members.situation(world, run.time_us()).is_some(),
            follower: None,
            shown_us: from_us,
            wait_us: SHOWN_US,
            is_dated: false,
            has_moved_on: false,
            has_action: false,
            is_stuck: false,
            summary: String::new(),
            violation_us: None,
        }
    }

    pub fn note_caption(&mut self, time_us: u64) {
        (self.shown_us, self.is_dated, self.has_moved_on) = (time_us, false, false);
    }

    /// The latest caption says when it was true.
    pub fn note_dated(&mut self) {
        self.is_dated = true;
    }

    pub fn note_action(&mut self) {
        self.has_action = true;
    }

    pub fn note_event(&mut self, event: &TraceEvent) {
        match event.what {
            TraceEventKind::Mark | TraceEventKind::Answer | TraceEventKind::GiveUp => {
                self.has_moved_on |= event.time_us > self.shown_us;
            }
            TraceEventKind::Exit | TraceEventKind::Boot if event.time_us > 0 => self.note_action(),
            TraceEventKind::Violated => _ = self.violation_us.get_or_insert(event.time_us),
            _ => {}
        }
    }

    /// Whether the run was stuck at the last look, and no action has followed.
    pub fn is_stuck(&self) -> bool {
        self.is_stuck && !self.has_action
    }

    /// Whether a caption in the present tense has been on show for long. A violation's statement
    /// takes the place of any earlier caption, and stays.
    pub fn is_outdated(&self, now_us: u64) -> bool {
        let is_hidden = self.violation_us.is_some_and(|at_us| at_us >= self.shown_us);
        !self.is_dated && !is_hidden && self.shown_us + SHOWN_US <= now_us
    }

    /// The update that is due at a sample, given the caption on show. Under load, an old caption is
    /// left for the measurements to replace.
    pub fn at(
        &mut self,
        run: &Run,
        now_us: u64,
        shown: Option<&Beat>,
        has_load: bool,
    ) -> Option<Sentences> {
        // The last caption says it all.
        if run.end_us() == Some(now_us) {
            return None;
        }
        let has_action = core::mem::take(&mut self.has_action);
        let is_outdated = self.has_moved_on && !has_load && self.is_outdated(now_us);
        if self.violation_us.is_some() {
            self.is_stuck = false;
            return run
                .violations()
                .first()
                .filter(|_| is_outdated)
                .map(|it| outcome::failure(run, it));
        }
        if !self.has_situation {
            let shown = shown.filter(|it| is_outdated && it.time > 0)?;
            return Some(dated((shown.text.clone(), shown.under.clone()), "at", shown.time));
        }
        let may_refresh = self.has_moved_on
            && !has_load
            && self.is_dated
            && self.shown_us + self.wait_us <= now_us;
        if !has_action && !is_outdated && !may_refresh {
            return None;
        }
        let situation = self.situation_before(run, now_us)?;
        let was_stuck = core::mem::replace(&mut self.is_stuck, situation.is_stuck);
        let is_news = situation.summary != self.summary;
        let is_due = is_outdated || (situation.is_stuck && !was_stuck) || (may_refresh && is_news);
        if may_refresh || is_due {
            self.wait_us = BACKOFF * if may_refresh { self.wait_us } else { SHOWN_US };
            (self.shown_us, self.is_dated, self.has_moved_on) = (now_us, true, false);
        }
        if !is_due {
            return None;
        }
        let said = dated(outcome::sentences(&situation), "as of", now_us);
        self.summary = situation.summary;
        Some(said)
    }

    /// The situation before the steps at this time. The times must not decrease, so that all calls
    /// together replay the run at most once.
    fn situation_before(&mut self, run: &Run, time_us: u64) -> Option<Situation> {
        if run.world().kernel.now_us < time_us {
            return outcome::situation(run.world(), time_us);
        }
        let checkpoint = run.checkpoints.last_with(|it| it.time_us < time_us);
        self.follower.take_if(|world| checkpoint.is_some_and(|it| it.steps > world.kernel.steps));
        let world = self.follower.get_or_insert_with(|| run.world_from(checkpoint));
        if let Some(before_us) = time_us.checked_sub(1) {
            world.play_until(before_us, |_| false);
        }
        outcome::situation(world, time_us)
    }
}

fn dated((text, under): Sentences, preposition: &str, time_us: u64) -> Sentences {
    (format!("{} ({preposition} {}).", text.trim_end_matches('.'), duration_text(time_us)), under)
}
