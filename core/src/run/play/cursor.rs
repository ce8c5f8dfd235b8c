//! Moves the cursor: playing forward, stepping and seeking.

use super::checkpoints::{Checkpoint, RECORDS_PER_STEP};
use crate::run::{Run, STEPS_PER_CALL, Verdict};
use crate::world::{EventId, Limit, TraceEventKind};
use alloc::vec::Vec;

const STEPS_BETWEEN_REPORTS: u64 = 1024;

/// Why [`Run::advance`] or [`Run::seek`] returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    /// The cursor is at the requested time.
    Reached,
    /// The last step violated a check. Only [`Run::advance`] stops for this.
    Violated,
    /// The cursor is at the scenario's end.
    Ended,
    /// The call has used up its budget of work, or the run has reached a [limit](Run::limit).
    /// Unless it has reached a limit, calling again continues.
    Budget,
}

impl Run {
    /// Plays to the scenario's end without stopping at violations, and returns the final verdicts.
    /// A scenario without an `end` line is played for its [length](Run::length_us).
    ///
    /// If a limit stops the run, the verdicts cover only the part that was played; see
    /// [`limit_before`](Run::limit_before).
    pub fn finish(&mut self) -> Vec<Verdict> {
        let until_us = self.length_us();
        while self.now_us < until_us {
            if self.play(until_us, false, None) == Stop::Budget {
                return self.verdicts(); // The rest of the run is unknown, so its end is not judged.
            }
        }
        self.judge.finish(self.now_us, &self.world);
        self.verdicts()
    }

    /// Plays forward to `until_us`, and stops early if a check is violated. Call it again to
    /// continue. It never goes back, and never passes the scenario's end, where it judges the
    /// remaining expectations.
    #[doc(hidden)]
    pub fn advance(&mut self, until_us: u64) -> Stop {
        self.play(until_us, true, None)
    }

    /// Plays forward, and yields after `long_run_steps` steps at the head of a long run.
    fn play(
        &mut self,
        until_us: u64,
        stop_at_violation: bool,
        mut long_run_steps: Option<u64>,
    ) -> Stop {
        let until_us = until_us.min(self.end_us().unwrap_or(u64::MAX));
        let mut steps_left = STEPS_PER_CALL;
        let work_max = self.guest_work_max();
        let may_yield = stop_at_violation || self.yielding.is_on();
        self.yielding.has_yielded = false;
        while let Some(next_us) = self.world.next_time().filter(|&next_us| next_us <= until_us) {
            if steps_left == 0 || self.is_full() {
                return Stop::Budget;
            }
            steps_left -= 1;
            if steps_left.is_multiple_of(STEPS_BETWEEN_REPORTS) {
                self.yielding.on_progress.inspect(|report| report(self.now_us, until_us));
            }
            let first_event = self.first_event();
            let is_new = first_event > 0 && self.event_count() == self.trace.len();
            let is_spent = is_new && long_run_steps == Some(0);
            long_run_steps = long_run_steps.map(|steps| steps.saturating_sub(is_new.into()));
            let before = self.world.violations().len();
            let must_yield = may_yield && self.world.kernel.guest_work() > work_max;
            if is_spent || must_yield || !self.try_step(next_us) {
                self.yielding.has_yielded = true;
                return Stop::Budget;
            }
            if self.first_event() > first_event {
                steps_left = STEPS_PER_CALL;
            }
            if stop_at_violation && self.world.violations().len() > before {
                self.judge_end();
                return Stop::Violated;
            }
        }
        // The last step may have dropped a message, so the end is not judged.
        if self.world.is_overloaded() {
            return Stop::Budget;
        }
        self.now_us = self.now_us.max(until_us);
        if self.now_us >= self.head_us {
            self.judge.before(self.now_us + 1, &self.world);
            self.head_us = self.now_us;
        }
        self.judge_end();
        if self.ended() { Stop::Ended } else { Stop::Reached }
    }

    /// The limit that prevents another step from the cursor, if the run has reached one.
    pub fn limit(&self) -> Option<Limit> {
        self.world.limit().or(self.trace.limit_at(self.event_count()))
    }

    /// The limit that stopped [`finish`](Run::finish) before `until_us`, if any. Call it after
    /// `finish`: it blames a limit whenever the cursor is short of that time.
    #[doc(hidden)]
    pub fn limit_before(&self, until_us: u64) -> Option<Limit> {
        let is_short = self.now_us < until_us || self.world.is_overloaded();
        is_short.then(|| self.limit().unwrap_or(Limit::Steps(STEPS_PER_CALL)))
    }

    /// Whether a limit forbids any further step.
    fn is_full(&self) -> bool {
        self.trace.limit_at(self.event_count()).is_some() || self.world.is_overloaded()
    }

    /// Judges the remaining expectations once the last step at the scenario's end has been taken.
    fn judge_end(&mut self) {
        if self.ended() && self.world.next_time().is_none_or(|next_us| next_us > self.now_us) {
            self.judge.before(self.now_us + 1, &self.world);
            self.judge.finish(self.now_us, &self.world);
        }
    }

    /// Takes the step that is due at `next_us`. Returns false if the host interrupted it, in which
    /// case the world is as it was before.
    fn try_step(&mut self, next_us: u64) -> bool {
        let is_new = self.event_count() == self.trace.len();
        if is_new {
            self.judge.before(next_us, &self.world);
        }
        let steps = self.world.kernel.steps;
        if !self.yielding.step(&mut self.world) {
            self.restore(steps);
            return false;
        }
        self.now_us = self.world.kernel.now_us;
        let from = self.trace.len();
        self.collect_events();
        if is_new {
            self.head_us = self.head_us.max(self.now_us);
            self.judge.after(self.trace.kept().since(from), &self.world);
            if self.trace.is_segment_complete() {
                self.begin_segment();
            }
            let due = self.checkpoints.spend(self.effort_since(from));
            // Only after a step that made an event, because `step_back` may stop at a checkpoint.
            if due && self.trace.len() > from && !self.trace.is_long() {
                self.checkpoints.keep(&mut self.world, self.judge.progress());
            }
        }
        if self.trace.is_past_segment(self.event_count()) {
            self.open_segment(self.trace.segment_of(self.event_count()));
        }
        true
    }

    #[cold]
    fn begin_segment(&mut self) {
        self.trace.begin_segment(&self.world, self.index.captions.due_events());
        if self.trace.is_long() {
            let segment = self.trace.segments().len() - 1;
            self.checkpoints.keep_at_segment(segment, &mut self.world, self.judge.progress());
        }
    }

    /// Moves the trace's window to a segment that the cursor is about to be in.
    fn open_segment(&mut self, segment: usize) {
        let first_event = self.first_event();
        self.trace.open(segment, self.index.captions.due_events());
        if self.first_event() != first_event {
            self.stamps.take();
        }
    }

    /// The last checkpoint that satisfies the predicate, and from which a replay leaves no gap in
    /// the trace's window.
    fn checkpoint_with(
        &self,
        is_early_enough: impl Fn(&Checkpoint) -> bool,
    ) -> Option<&Checkpoint> {
        let end = self.trace.kept().end();
        self.checkpoints.last_with(|it| is_early_enough(it) && it.world.kernel.events <= end)
    }

    /// Replays up to the beginning of the open segment, if it is after a long run's opening.
    fn enter_segment(&mut self, segment: usize) {
        let segment = self.trace.segments()[segment];
        while segment.is_windowed && self.event_count() < segment.first && self.world.step() {
            self.collect_events();
            self.now_us = self.world.kernel.now_us;
        }
    }

    /// Moves the world's new events to the trace. Replayed events may already be there.
    pub(in crate::run) fn collect_events(&mut self) {
        let first = self.event_count() - self.world.kernel.out.len() as EventId;
        for (id, event) in (first..).zip(&self.world.kernel.out) {
            // A user's process may behave differently on replay, and then the replay counts. The
            // built-in protocols never do, which `tests/rust/laws.rs` checks.
            if !self.trace.put(id, *event) {
                self.diagram_cache.take();
                self.stamps.take();
                self.narration.take();
            }
            self.index.observe(id, event, &self.names, &self.world);
        }
        self.world.kernel.out.clear();
    }

    /// The effort of replaying the step whose events begin at ID `from`.
    fn effort_since(&self, from: EventId) -> u64 {
        let mut read = 0;
        for event in self.trace.kept().since(from) {
            if event.what == TraceEventKind::Boot {
                read += self.world.kernel.node(event.node).disk.written;
            }
        }
        1 + read / RECORDS_PER_STEP
    }

    /// Moves the cursor just past the next step that produces an event. Returns false if there is
    /// none before the scenario's end, or if the run has reached a [limit](Run::limit).
    pub fn step(&mut self) -> bool {
        self.step_until(u64::MAX)
    }

    /// Like [`step`](Run::step), but it takes no step after `until_us`.
    #[doc(hidden)]
    pub fn step_until(&mut self, until_us: u64) -> bool {
        let before = self.world.kernel.events;
        self.yielding.has_yielded = false;
        if self.is_full() {
            return false;
        }
        let end_us = until_us.min(self.end_us().unwrap_or(u64::MAX));
        while self.world.kernel.events == before {
            match self.world.next_time().filter(|&next_us| next_us <= end_us) {
                Some(next_us) => self.yielding.has_yielded = !self.try_step(next_us),
                None => return false,
            }
            if self.yielding.has_yielded {
                return true;
            }
        }
        self.judge_end();
        true
    }

    /// Moves the cursor back to the previous step that produced an event. Returns false if the
    /// cursor is at or before the first step.
    pub fn step_back(&mut self) -> bool {
        let now_events = self.world.kernel.events;
        let target = self.world.kernel.steps;
        if target <= 1 {
            return false;
        }
        // Replay up to the cursor to find the last earlier step that made an event.
        let segment = self.trace.segment_of(now_events.saturating_sub(1));
        self.open_segment(segment);
        self.world = self.world_from(self.checkpoint_with(|checkpoint| checkpoint.steps < target));
        self.enter_segment(segment);
        let mut last = self.world.kernel.steps;
        let mut events = self.world.kernel.events;
        while self.world.kernel.steps + 1 < target {
            self.world.step();
            self.collect_events();
            if self.world.kernel.events > events && self.world.kernel.events < now_events {
                (last, events) = (self.world.kernel.steps, self.world.kernel.events);
            }
        }
        if self.world.kernel.steps != last {
            self.world =
                self.world_from(self.checkpoint_with(|checkpoint| checkpoint.steps < target));
            while self.world.kernel.steps < last {
                self.world.step();
                self.collect_events();
            }
        }
        self.now_us = self.world.kernel.now_us;
        true
    }

    /// Moves the cursor back or forward to `time_us`, but not past the scenario's end. It does not
    /// stop at violations, and going back keeps the trace up to the head.
    pub fn seek(&mut self, time_us: u64) -> Stop {
        let segment = self.trace.segment_at(time_us);
        self.open_segment(segment);
        let checkpoint = self.checkpoint_with(|checkpoint| checkpoint.time_us <= time_us);
        let nearer =
            checkpoint.is_some_and(|checkpoint| checkpoint.steps > self.world.kernel.steps);
        if time_us < self.now_us || nearer {
            self.world = self.world_from(checkpoint);
            self.now_us = self.world.kernel.now_us;
        }
        self.enter_segment(segment);
        self.play(time_us, false, self.yielding.long_run_steps)
    }
}
