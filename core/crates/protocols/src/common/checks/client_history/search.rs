//! Searches for a total order of operations that respects each session's order and explains every
//! read. A key cannot be overwritten while reads of its current value are still unplaced. Reads and
//! unread writes are placed as early as possible, which never rules out a solution. So the search
//! branches only on which of the other writes comes next, and tries the protocol's own order first.

use super::{Access, Op, Rank};
use crate::draw::mix;
use crate::kit::*;
use alloc::collections::BTreeSet;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// The indexes of the operations, in a valid order.
    Found(Vec<usize>),
    Impossible,
    Exhausted,
}

/// An operation of the search.
#[derive(Clone, Default)]
struct Item {
    key: usize,
    /// The write's rank, or `None` for a read.
    rank: Option<Rank>,
    /// How many reads return this write.
    readers: u32,
    /// How many of the operations that must precede it are not placed yet.
    blockers: u8,
    /// The operations that it blocks.
    followers: Vec<usize>,
}

#[derive(Default)]
struct Search {
    items: Vec<Item>,
    /// By key number: how many reads of its current value are not placed yet.
    owed: Vec<u32>,
    /// The items that are not placed and have no blockers.
    ready: Vec<usize>,
    order: Vec<usize>,
    /// A hash of the set of placed items, which determines what can follow.
    fingerprint: u64,
}

/// A point at which several writes could come next.
struct Choice {
    placed: usize,
    ready: Vec<usize>,
    /// The candidates not tried yet, with the most promising last.
    untried: Vec<usize>,
}

/// Orders the operations at these sorted indexes. If one of them reads a write that is not among
/// them, that write is the key's starting value.
pub(super) fn search(ops: &Chunked<Op>, places: &[usize], budget: &mut u64) -> Outcome {
    let mut search = Search::new(ops, places);
    let (mut choices, mut visited) = (Vec::new(), BTreeSet::new());
    let mut cost = places.len();
    loop {
        cost += search.place_all_without_choice();
        let Some(left) = budget.checked_sub(core::mem::take(&mut cost) as u64) else {
            *budget = 0;
            return Outcome::Exhausted;
        };
        *budget = left;
        if search.order.len() == places.len() {
            return Outcome::Found(search.order.iter().map(|item| places[*item]).collect());
        }
        if visited.insert(search.fingerprint) {
            choices.push(search.choice());
        }
        while choices.pop_if(|choice| choice.untried.is_empty()).is_some() {}
        let Some(choice) = choices.last_mut() else { return Outcome::Impossible };
        search.return_to(choice);
        choice.untried.pop().into_iter().for_each(|write| search.place(write));
    }
}

impl Search {
    fn new(ops: &Chunked<Op>, places: &[usize]) -> Search {
        let mut search = Search::default();
        let item_at = |place: usize| places.binary_search(&place).ok();
        for op in places.iter().filter_map(|place| ops.get(*place)) {
            let (number, mut item) = (search.items.len(), Item { key: op.key, ..Item::default() });
            search.owed.resize(search.owed.len().max(op.key + 1), 0);
            let mut blockers = [op.previous.and_then(item_at), None];
            match op.access {
                Access::Write(rank) => item.rank = Some(rank),
                Access::Read(source) => {
                    blockers[1] = item_at(source);
                    match blockers[1] {
                        Some(write) => search.items[write].readers += 1,
                        None => search.owed[op.key] += 1,
                    }
                }
                Access::Initial => {}
            }
            for blocker in blockers.into_iter().flatten() {
                search.items[blocker].followers.push(number);
                item.blockers += 1;
            }
            search.ready.extend((item.blockers == 0).then_some(number));
            search.items.push(item);
        }
        search
    }

    /// Returns the number of steps that it took.
    fn place_all_without_choice(&mut self) -> usize {
        let mut steps = 1;
        loop {
            steps += self.ready.len();
            let is_free = |item: &&usize| {
                let Item { key, rank, readers, .. } = self.items[**item];
                rank.is_none() || readers == 0 && self.owed[key] == 0
            };
            let Some(&item) = self.ready.iter().find(is_free) else { return steps };
            self.place(item);
        }
    }

    fn choice(&self) -> Choice {
        let mut untried = self.ready.clone();
        untried.retain(|write| self.owed[self.items[*write].key] == 0);
        untried.sort_by_key(|write| core::cmp::Reverse(self.items[*write].rank));
        Choice { placed: self.order.len(), ready: self.ready.clone(), untried }
    }

    fn place(&mut self, number: usize) {
        self.ready.retain(|item| *item != number);
        self.order.push(number);
        self.fingerprint ^= mix(number as u64 + 1);
        let Item { key, rank, readers, .. } = self.items[number];
        self.owed[key] = if rank.is_some() { readers } else { self.owed[key] - 1 };
        for position in 0..self.items[number].followers.len() {
            let follower = self.items[number].followers[position];
            self.items[follower].blockers -= 1;
            if self.items[follower].blockers == 0 {
                self.ready.push(follower);
            }
        }
    }

    fn return_to(&mut self, choice: &Choice) {
        for number in self.order.drain(choice.placed..).rev() {
            self.fingerprint ^= mix(number as u64 + 1);
            let Item { key, rank, .. } = self.items[number];
            self.owed[key] = if rank.is_some() { 0 } else { self.owed[key] + 1 };
            for position in 0..self.items[number].followers.len() {
                let follower = self.items[number].followers[position];
                self.items[follower].blockers += 1;
            }
        }
        self.ready.clone_from(&choice.ready);
    }
}
