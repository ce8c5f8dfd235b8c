//! Checks sequential consistency by maintaining one total order that explains all operations so
//! far. A write is appended, and a read goes at the earliest point that its session and its value
//! allow. If the value has been overwritten by then, a suffix of the order is searched again.
//!
//! That search is NP-complete (Gibbons and Korach 1997), so each operation earns a fixed budget for
//! it. When the budget is spent, the search is postponed until more has been earned.

use super::search::{Outcome, search};
use super::{Access, Op};
use crate::kit::*;

/// The search budget in steps: the initial amount, and the amount that each operation adds.
const BUDGET: (u64, u64) = (100_000, 100);
/// The same for the search at the end of a run, which happens only if one has been postponed.
const FINAL_BUDGET: (u64, u64) = (2_000_000, 200);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Progress {
    Ordered,
    Postponed,
    Impossible,
}

/// Where an operation is in the order.
#[derive(Clone, Copy, Debug, Default)]
struct Position {
    slot: usize,
    /// For a write: the slot of the next write of its key.
    overwritten_in: Option<usize>,
}

/// A write, and the reads between it and the next write. The reads may be of any key.
#[derive(Clone, Debug)]
struct Slot {
    write: usize,
    /// The write whose value it replaces.
    replaced: usize,
    reads: Chunked<usize>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct TotalOrder {
    /// Indexed like the operations. Those beyond its end are waiting for a postponed search.
    positions: Chunked<Position>,
    /// Numbered from 1. Slot 0 has the initial writes and the reads that precede all other writes.
    slots: Chunked<Slot>,
    /// By key number: its last write in the order.
    latest: Vec<usize>,
    spent: u64,
    /// The budget that a postponed search waits for.
    needed: u64,
}

impl TotalOrder {
    pub fn is_behind(&self, ops: &Chunked<Op>) -> bool {
        self.positions.len() < ops.len()
    }

    /// Adds the last operation in `ops` to the order, searching if necessary.
    pub fn add(&mut self, ops: &Chunked<Op>) -> Progress {
        let place = ops.len() - 1;
        if self.positions.len() == place && self.insert(ops, place).is_some() {
            return Progress::Ordered;
        }
        let is_read = ops.last().is_some_and(|op| matches!(op.access, Access::Read(_)));
        let granted = BUDGET.0 + BUDGET.1 * ops.len() as u64 - self.spent;
        if !is_read || granted < self.needed {
            return Progress::Postponed;
        }
        let mut budget = granted;
        let progress = self.repair(ops, &mut budget);
        self.spent += granted - budget;
        self.needed = if progress == Progress::Postponed { 2 * granted } else { 0 };
        progress
    }

    /// The verdict on all operations.
    pub fn conclude(&self, ops: &Chunked<Op>) -> Progress {
        if !self.is_behind(ops) {
            return Progress::Ordered;
        }
        let granted = FINAL_BUDGET.0 + FINAL_BUDGET.1 * ops.len() as u64;
        match search(ops, &self.operations_from(ops, 1), &mut { granted }) {
            Outcome::Found(_) => Progress::Ordered,
            Outcome::Impossible => Progress::Impossible,
            // A short part of the history may still be impossible by itself.
            Outcome::Exhausted => self.clone().repair(ops, &mut { granted }),
        }
    }

    fn position(&self, place: usize) -> Position {
        self.positions.get(place).copied().unwrap_or_default()
    }

    /// Puts an operation into the order, unless it is a read that does not fit.
    fn insert(&mut self, ops: &Chunked<Op>, place: usize) -> Option<()> {
        let op = ops.get(place)?;
        let slot = match op.access {
            Access::Initial => {
                self.latest.push(place);
                0
            }
            Access::Write(_) => {
                let replaced = core::mem::replace(&mut self.latest[op.key], place);
                self.slots.push(Slot { write: place, replaced, reads: Chunked::default() });
                self.positions.get_mut(replaced)?.overwritten_in = Some(self.slots.len());
                self.slots.len()
            }
            Access::Read(source) => {
                let source = self.position(source);
                let slot = source.slot.max(op.previous.map_or_default(|it| self.position(it).slot));
                if source.overwritten_in.is_some_and(|end| end <= slot) {
                    return None;
                }
                if let Some(before) = slot.checked_sub(1) {
                    self.slots.get_mut(before)?.reads.push(place);
                }
                slot
            }
        };
        let position = Position { slot, overwritten_in: None };
        match self.positions.get_mut(place) {
            Some(known) => *known = position,
            None => self.positions.push(position),
        }
        Some(())
    }

    /// The operations from a slot on, and those that are not in the order yet, without initial writes.
    fn operations_from(&self, ops: &Chunked<Op>, first: usize) -> Vec<usize> {
        let mut places = Vec::new();
        for slot in self.slots.iter_from(first - 1) {
            places.push(slot.write);
            places.extend(slot.reads.iter());
        }
        places.extend((self.positions.len()..ops.len()).filter(|it| !is_initial(ops, *it)));
        places.sort_unstable();
        places
    }

    /// Reorders longer and longer suffixes until the new operations fit or are shown not to.
    fn repair(&mut self, ops: &Chunked<Op>, budget: &mut u64) -> Progress {
        let new = self.positions.len()..ops.len();
        let ends = sources(ops, new).filter_map(|write| self.position(write).overwritten_in);
        let mut first = ends.min().unwrap_or(self.slots.len() + 1);
        loop {
            first = first.saturating_sub(self.slots.len() + 2 - first).max(1);
            let mut places = self.operations_from(ops, first);
            match search(ops, &places, budget) {
                Outcome::Found(order) => return self.replace(ops, first, &order),
                Outcome::Impossible if first == 1 => return Progress::Impossible,
                Outcome::Impossible => {}
                Outcome::Exhausted => return Progress::Postponed,
            }
            // Leaving operations out cannot create an anomaly. So if these have no order even when
            // the earlier writes that they read can move, the whole history has none.
            let read = sources(ops, places.iter().copied()).filter(|it| !is_initial(ops, *it));
            places.extend(read.collect::<Vec<_>>());
            places.sort_unstable();
            places.dedup();
            if search(ops, &places, budget) == Outcome::Impossible {
                return Progress::Impossible;
            }
        }
    }

    /// Replaces the slots from `first` on with this order of their operations and the new ones.
    fn replace(&mut self, ops: &Chunked<Op>, first: usize, order: &[usize]) -> Progress {
        while self.slots.len() >= first
            && let Some(Slot { write, replaced, .. }) = self.slots.pop()
            && let (Some(op), Some(position)) = (ops.get(write), self.positions.get_mut(replaced))
        {
            (self.latest[op.key], position.overwritten_in) = (replaced, None);
        }
        for place in self.positions.len()..ops.len() {
            self.positions.push(Position::default());
            self.latest.extend(is_initial(ops, place).then_some(place));
        }
        let fits = order.iter().all(|place| self.insert(ops, *place).is_some());
        debug_assert!(fits, "the search returns only orders that explain every read");
        Progress::Ordered
    }
}

fn is_initial(ops: &Chunked<Op>, place: usize) -> bool {
    ops.get(place).is_some_and(|op| op.access == Access::Initial)
}

/// The writes that the reads among these operations returned.
fn sources(ops: &Chunked<Op>, places: impl Iterator<Item = usize>) -> impl Iterator<Item = usize> {
    places.filter_map(|place| match ops.get(place)?.access {
        Access::Read(source) => Some(source),
        _ => None,
    })
}
