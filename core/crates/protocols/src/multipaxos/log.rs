//! A server's in-memory log: what it has accepted in each slot, and what it knows to be chosen.

use super::message::{Ballot, Value, Vote};
use crate::chunks::Chunked;
use crate::process::WriteId;

/// The acceptor's and the learner's state for one slot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Slot {
    /// The proposal accepted most recently.
    pub accepted: Option<(Ballot, Value)>,
    /// The write that persists `accepted`.
    pub write: WriteId,
    /// The chosen value, if known, and a ballot in which it was proposed. Invariant: once set, it
    /// never changes.
    pub chosen: Option<(Ballot, Value)>,
}

impl Default for Slot {
    fn default() -> Self {
        Slot { accepted: None, write: WriteId::NONE, chosen: None }
    }
}

/// Slots numbered from 1. There may be gaps.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    slots: Chunked<Slot>,
    /// Invariant: every slot up to this one is known to be chosen, and the next one is not.
    prefix: u64,
}

impl Log {
    /// The last slot that holds anything, 0 when there is none.
    pub fn last(&self) -> u64 {
        self.slots.len() as u64
    }

    /// The end of the unbroken run of slots, from 1, that are known to be chosen.
    pub fn prefix(&self) -> u64 {
        self.prefix
    }

    /// The state of a slot, or `None` if it is past the end of the log.
    pub fn get(&self, slot: u64) -> Option<&Slot> {
        self.slots.get((slot as usize).checked_sub(1)?)
    }

    /// The slot's chosen value and its ballot, if known.
    pub fn chosen(&self, slot: u64) -> Option<&(Ballot, Value)> {
        self.get(slot)?.chosen.as_ref()
    }

    fn get_or_add(&mut self, slot: u64) -> Option<&mut Slot> {
        while self.last() < slot {
            self.slots.push(Slot::default());
        }
        self.slots.get_mut((slot as usize).checked_sub(1)?)
    }

    /// Records an acceptance, and the write that persists it.
    pub fn accept(&mut self, vote: &Vote, write: WriteId) {
        if let Some(slot) = self.get_or_add(vote.slot) {
            slot.accepted = Some((vote.ballot, vote.value.clone()));
            slot.write = write;
        }
    }

    /// Records a slot's chosen value, unless one is already known.
    pub fn choose(&mut self, slot: u64, ballot: Ballot, value: &Value) {
        if let Some(slot) = self.get_or_add(slot) {
            slot.chosen.get_or_insert_with(|| (ballot, value.clone()));
        }
        while self.chosen(self.prefix + 1).is_some() {
            self.prefix += 1;
        }
    }

    /// The accepted proposals in the slots from `slot` on.
    pub fn votes_from(&self, slot: u64) -> impl Iterator<Item = Vote> + '_ {
        let first = slot.max(1);
        let slots = self.slots.iter_from(first as usize - 1);
        (first..).zip(slots).filter_map(|(slot, known)| {
            let (ballot, value) = known.accepted.clone()?;
            Some(Vote { slot, ballot, value })
        })
    }

    /// The slots from `slot` on.
    pub fn iter_from(&self, slot: u64) -> impl Iterator<Item = &Slot> {
        self.slots.iter_from((slot.max(1) - 1) as usize)
    }

    /// The slot at which the last `most` slots begin.
    pub fn first_of_last(&self, most: usize) -> u64 {
        self.slots.len().saturating_sub(most) as u64 + 1
    }

    /// Saves memory by sharing the chunks that are identical in `other`.
    pub fn share(&mut self, other: &Log) {
        self.slots.share(&other.slots);
    }

    /// Approximate heap usage in bytes, excluding what is shared with `later`.
    pub fn weight(&self, later: Option<&Log>) -> usize {
        self.slots.weight(later.map(|later| &later.slots), |_| 0)
    }
}
