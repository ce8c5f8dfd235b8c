//! Many timeouts of the same length on one timer.

use crate::kit::*;

/// The running timeouts of a node, each with a number that says what it is for. They are equally
/// long, so they expire in the order in which they were started. The timer expires the oldest one
/// without looking at the clock, which lets the model checker and `timeout` lines fire it early.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Timeouts {
    /// Numbers and deadlines, oldest first. No number appears twice.
    running: Vec<(u32, u64)>,
    /// The deadline that the timer is set to.
    armed_us: Option<u64>,
}

impl Timeouts {
    /// Starts or restarts a timeout.
    pub fn start(&mut self, number: u32, deadline_us: u64) {
        self.stop(number);
        self.running.push((number, deadline_us));
    }

    pub fn stop(&mut self, number: u32) {
        self.running.retain(|(running, _)| *running != number);
    }

    /// Call this when the timer fires. It returns the timeout that has expired.
    pub fn expire(&mut self) -> Option<u32> {
        self.armed_us = None;
        (!self.running.is_empty()).then(|| self.running.remove(0).0)
    }

    /// Call this at the end of each handler. It sets the timer to the earliest deadline.
    pub fn arm<P: Process>(&mut self, timer: P::Timer, cx: &mut Context<P>) {
        let earliest_us = self.running.first().map(|(_, deadline_us)| *deadline_us);
        if core::mem::replace(&mut self.armed_us, earliest_us) == earliest_us {
            return;
        }
        match earliest_us {
            Some(deadline_us) => cx.set_timer(timer, deadline_us.saturating_sub(cx.now_us())),
            None => cx.cancel_timer(timer),
        }
    }
}
