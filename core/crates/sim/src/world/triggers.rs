//! Carries out the scenario's lines, and finds the `when` lines that an event triggers.

use super::{Limit, LineClass, NO_NODE, Raised, TraceEventKind, World, take_first};
use crate::language::Action;

/// A run stops when `when` lines act more often than this at one instant, as in an endless chain.
const TRIGGERS_PER_INSTANT_MAX: u32 = 1_000;

impl World {
    #[inline]
    pub(super) fn fire_triggers(&mut self) {
        if self.plan.when.is_empty() {
            self.kernel.raised.clear();
        } else {
            self.fire_raised();
        }
    }

    #[inline(never)]
    fn fire_raised(&mut self) {
        while let Some((raised, id)) = take_first(&mut self.kernel.raised) {
            let plan = self.plan.clone();
            for (rank, line) in plan.when.iter().enumerate() {
                let now_us = self.kernel.now_us;
                let due = line.event == raised
                    && self.kernel.is_from(line.of, id)
                    && line.by_us.is_none_or(|by_us| now_us <= by_us)
                    && (line.again || !self.fired[rank]);
                if self.triggers.0 != now_us {
                    self.triggers = (now_us, 0);
                }
                let is_spent = self.triggers.1 >= TRIGGERS_PER_INSTANT_MAX;
                self.kernel
                    .stop_if(due && is_spent, Limit::Triggers(TRIGGERS_PER_INSTANT_MAX.into()));
                if due && !is_spent {
                    self.triggers.1 += 1;
                    self.fired[rank] = true;
                    // The line may stop the node, but the event that triggered it has happened all
                    // the same.
                    if let Raised::Mark(_) = raised {
                        self.members.trace_marks(&mut self.kernel, id);
                    }
                    let cause = self.kernel.cause;
                    self.act(&line.action, LineClass::When, rank as u32);
                    self.kernel.cause = cause;
                }
            }
        }
    }

    /// Carries out a line's action, and traces the line and whether it was skipped.
    #[cold]
    pub(super) fn act(&mut self, action: &Action, class: LineClass, rank: u32) {
        let mut event = self.kernel.event(TraceEventKind::Line, NO_NODE);
        (event.sub, event.a) = (class as u8, rank);
        self.kernel.cause = self.kernel.emit(event);
        if let Err((why, node)) = self.execute(action, class, rank) {
            let mut event = self.kernel.event(TraceEventKind::Skipped, node.unwrap_or(NO_NODE));
            (event.sub, event.a, event.b) = (class as u8, rank, why as u32);
            self.kernel.emit(event);
        }
    }
}
