//! The pending timers of a node. Their callbacks stay in the guest.

use super::limits::{Limits, count};
use std::collections::BTreeMap;

/// When a timer is due, and a sequence number that orders timers that are due at the same time.
type Position = (u64, u64);

struct Timer {
    id: u64,
    /// How many timers without a delay led to this one, itself included.
    chain: usize,
}

#[derive(Default)]
pub struct Timers {
    limits: Limits,
    queue: BTreeMap<Position, Timer>,
    /// Has exactly the IDs of the timers in `queue`.
    positions: BTreeMap<u64, Position>,
    sequence: u64,
    running_chain: usize,
}

impl Timers {
    pub fn new(limits: Limits) -> Timers {
        Timers { limits, ..Timers::default() }
    }

    pub fn pending(&self) -> usize {
        self.queue.len()
    }

    pub fn next_us(&self) -> Option<u64> {
        self.queue.first_key_value().map(|((due_us, _), _)| *due_us)
    }

    pub fn set(&mut self, id: u64, due_us: u64, has_zero_delay: bool) -> Result<(), String> {
        let Limits { timers, zero_delay_chain, .. } = self.limits;
        self.clear(id);
        if self.pending() >= timers {
            return Err(format!("The node has more than {} timers pending.", count(timers)));
        }
        let chain = if has_zero_delay { self.running_chain + 1 } else { 0 };
        if chain > zero_delay_chain {
            return Err(format!(
                "The node ran {} timers in a row without a delay. Give the timer a delay of at \
                 least 1 ms.",
                count(zero_delay_chain)
            ));
        }
        self.sequence += 1;
        self.queue.insert((due_us, self.sequence), Timer { id, chain });
        self.positions.insert(id, (due_us, self.sequence));
        Ok(())
    }

    pub fn clear(&mut self, id: u64) {
        if let Some(position) = self.positions.remove(&id) {
            self.queue.remove(&position);
        }
    }

    /// Removes the earliest timer and returns its ID, if it is due.
    pub fn take_due(&mut self, now_us: u64) -> Option<u64> {
        let timer = self.queue.first_entry().filter(|it| it.key().0 <= now_us)?.remove();
        self.positions.remove(&timer.id);
        self.running_chain = timer.chain;
        Some(timer.id)
    }

    pub fn end_step(&mut self) {
        self.running_chain = 0;
    }
}
