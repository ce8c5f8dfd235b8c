//! The main loop: picks the next line or queue entry, and records violations after each step.

use super::{Input, LineClass, NO_NODE, NONE, Pending, TraceEventKind, World, take_first};
use crate::check::Finding;
use crate::kernel::Queued;
use crate::process::NodeId;

/// Why [`World::play_until`] has returned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Halt {
    /// No other step is due by the time.
    Reached,
    /// The caller has seen enough.
    Done,
    /// The world has reached a [limit](World::limit).
    Overloaded,
}

impl World {
    /// Takes the steps that are due by `until_us`, and discards their events.
    ///
    /// `is_done` is asked before the first step and after each one, and finds that step's events in
    /// `kernel.out`. It is also where a caller keeps to its budget.
    #[inline]
    pub fn play_until(
        &mut self,
        until_us: u64,
        mut is_done: impl FnMut(&mut World) -> bool,
    ) -> Halt {
        loop {
            let is_done = is_done(self);
            self.kernel.out.clear();
            if is_done {
                return Halt::Done;
            } else if self.is_overloaded() {
                return Halt::Overloaded;
            } else if self.next_time().is_none_or(|next_us| next_us > until_us) {
                return Halt::Reached;
            }
            self.step();
        }
    }

    /// When the next step is due.
    pub fn next_time(&mut self) -> Option<u64> {
        let line = self.plan.at.get(self.next_line).map(|line| line.time_us);
        let next_us = earlier(line, self.kernel.next_time());
        if self.is_past_end(next_us) { self.conclude().or(next_us) } else { next_us }
    }

    /// Whether the final judgement comes before a step at this time.
    #[inline]
    fn is_past_end(&self, next_us: Option<u64>) -> bool {
        next_us.unwrap_or(u64::MAX) > self.ending.due_us
    }

    /// Handles the next line or queue entry. Returns false if nothing is left.
    pub fn step(&mut self) -> bool {
        let entry = self.kernel.next();
        let line = self.plan.at.get(self.next_line).map(|line| line.time_us);
        self.kernel.cause = NONE;
        let next_us = earlier(line, entry.map(|(entry_us, _)| entry_us));
        match (line, entry) {
            _ if self.is_past_end(next_us) && self.conclude().is_some() => self.record_conclusion(),
            (Some(line_us), entry) if entry.is_none_or(|(entry_us, _)| line_us <= entry_us) => {
                self.kernel.now_us = line_us;
                let (plan, index) = (self.plan.clone(), self.next_line);
                self.next_line += 1;
                self.act(&plan.at[index].action, LineClass::At, index as u32);
            }
            (_, Some((time_us, entry))) => {
                self.kernel.take_next(time_us, entry);
                match entry {
                    Queued::Pending(pending) => self.handle_pending(pending),
                    Queued::Recovery => self.recover(),
                    Queued::Turn => self.give_turn(),
                    Queued::Injection => self.execute_injected(),
                    Queued::Restart(id) => self.restart_if_due(id),
                }
            }
            _ => return false,
        }
        self.end_step();
        true
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn end_step(&mut self) {
        self.fire_triggers();
        self.kernel.steps += 1;
        if self.kernel.has_unlogged_faults {
            self.kernel.log_faults();
        }
        if self.kernel.now_us >= self.losses.due_us {
            self.examine_losses();
        }
        if !self.kernel.found.is_empty() {
            self.record_violations();
        }
    }

    #[cold]
    fn record_violations(&mut self) {
        while let Some(Finding { mut violation, evidence }) = take_first(&mut self.kernel.found) {
            if self.violations.iter().any(|known| known.check == violation.check) {
                continue;
            }
            let node = violation.nodes.first().copied().unwrap_or(NO_NODE);
            let mut event = self.kernel.event(TraceEventKind::Violated, node);
            event.sub = violation.check;
            violation.time_us = self.kernel.now_us;
            violation.event = self.kernel.emit(event);
            if let Some(cause) = &evidence.cause {
                self.members.set_cause(violation.check, cause.clone());
            }
            self.violations.push(violation);
            self.evidence.push(*evidence);
        }
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    fn handle_pending(&mut self, pending: Pending) {
        match pending {
            Pending::Flight { slot, .. } => self.end_flight(slot),
            Pending::Timer { node, slot } => {
                let id = NodeId(node);
                let generation = self.kernel.node(id).timers[usize::from(slot)].generation;
                self.arrive(id, Input::Timer { slot, generation });
            }
            Pending::Sync { node, .. } => self.end_sync(NodeId(node)),
            Pending::Tick { workload } => self.tick(workload),
            Pending::Wake { node, .. } => self.wake(NodeId(node)),
            Pending::Resume { node, .. } => self.resume(NodeId(node)),
            Pending::Stable => self.stabilise(),
            Pending::Lapse { lapse } => self.expire_faults(lapse),
        }
    }
}

#[inline]
fn earlier(one_us: Option<u64>, other_us: Option<u64>) -> Option<u64> {
    match (one_us, other_us) {
        (Some(one_us), Some(other_us)) => Some(one_us.min(other_us)),
        _ => one_us.or(other_us),
    }
}
