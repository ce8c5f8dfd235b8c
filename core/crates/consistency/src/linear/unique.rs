//! A fast path for registers that never hold the same value twice. Each read then identifies its
//! write, and linearizability can be decided by sorting (Gibbons and Korach, "Testing Shared
//! Memories", 1997).
//!
//! A write and the reads of its value are contiguous in any linearization, and so is a chain of
//! compare-and-sets that follows them. Such a group is a *block*. One block must precede another if
//! one of its operations returned before one of the other's was called. A linearization exists if
//! each block is consistent with real time and no two blocks must precede each other.
//!
//! An append to a string is treated as a compare-and-set if a read shows what it was appended to.
//! The `queue` module has a similar fast path for queues with unique values.

mod queue;

use super::history::History;
use super::layout::{Chosen, Role, prefix};
use super::specification::{Effect, Effects, Passage, Specification};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// A time, widened to make room for values before and after every time in a history.
type Moment = i128;

const BEFORE_ALL: Moment = -1;

const NEVER: Moment = 1 << 64;

/// An operation that can affect the verdict.
#[derive(Clone, Copy, Debug)]
struct Item<E = Effect> {
    operation: u32,
    effect: E,
    call: Moment,
    end: Moment,
    /// Whether it must take effect.
    bound: bool,
    /// Whether it may take effect any number of times.
    free: bool,
}

/// The operations of one part that can affect the verdict.
enum Items {
    Register(Vec<Item>),
    Queue(Vec<Item<Passage>>),
}

/// The operations that write and read one value, as indexes of items.
#[derive(Clone, Debug, Default)]
struct Value {
    writer: Option<u32>,
    /// The reads that must take effect.
    reads: Vec<u32>,
    /// The compare-and-set that must take effect and replaces this value.
    next: Option<u32>,
}

/// Operations that are contiguous in every linearization, in order.
#[derive(Debug)]
struct Block {
    items: Vec<u32>,
    first_end: Moment,
    last_call: Moment,
}

impl Block {
    fn new() -> Block {
        Block { items: Vec::new(), first_end: NEVER, last_call: BEFORE_ALL }
    }

    /// Appends a group of operations. Fails if one of them returned before an operation that was
    /// already in the block was called.
    fn push(&mut self, items: &[Item], next: &[u32]) -> Option<()> {
        let before = self.last_call;
        for &index in next {
            let item = &items[index as usize];
            if item.end < before {
                return None;
            }
            self.first_end = self.first_end.min(item.end);
            self.last_call = self.last_call.max(item.call);
        }
        self.items.extend_from_slice(next);
        Some(())
    }
}

/// Finds a linearization without a search. Returns `Some(None)` if there is none, and `None` if the
/// fast path does not apply to these operations.
pub fn order<S: Specification>(
    specification: &S,
    history: &History<S::Input, S::Output>,
    chosen: &[Chosen],
) -> Option<Option<Vec<u32>>> {
    Some(match read(specification, history, chosen)? {
        Items::Register(items) => {
            let order = values(&items).and_then(|it| blocks(&items, &it)).and_then(sort);
            let order = order.map(|blocks| blocks.into_iter().flat_map(|block| block.items));
            order.map(|it| it.map(|index| items[index as usize].operation).collect())
        }
        Items::Queue(items) => {
            let order = queue::order(&items).map(Vec::into_iter);
            order.map(|it| it.map(|index| items[index as usize].operation).collect())
        }
    })
}

/// The earliest return, as (time, source, operation), up to which the history is not linearizable.
/// The fast path must already have refuted these operations.
pub fn first_unexplained<S: Specification>(
    specification: &S,
    history: &History<S::Input, S::Output>,
    operations: &[u32],
) -> Option<(u64, u64, u32)> {
    let ending = |&operation: &u32| {
        let end = history.operations()[operation as usize].end.as_ref()?;
        Some((end.time, end.source, operation))
    };
    let mut returns: Vec<(u64, u64, u32)> = operations.iter().filter_map(ending).collect();
    returns.order();
    let explained = |&(time, source, _): &(u64, u64, u32)| {
        let chosen = prefix(history, operations.iter().copied(), (time, source));
        matches!(order(specification, history, &chosen), Some(Some(_)))
    };
    let first = returns.partition_point(explained);
    returns.get(first).copied()
}

/// Collects the operations that can affect the verdict, with their effects.
fn read<S: Specification>(
    specification: &S,
    history: &History<S::Input, S::Output>,
    chosen: &[Chosen],
) -> Option<Items> {
    let (mut items, mut asked) = (Vec::new(), Vec::new());
    for &Chosen { operation, role } in chosen {
        let it = &history.operations()[operation as usize];
        let output = it.output().filter(|_| role != Role::Free);
        let end = it.end.as_ref().filter(|_| role == Role::Bound);
        // A read-only operation that need not take effect constrains nothing.
        if end.is_none() && specification.only_reads(&it.input, output) {
            continue;
        }
        items.push(Item {
            operation,
            effect: (),
            call: if role == Role::Free { 0 } else { Moment::from(it.call) },
            end: end.map_or(NEVER, |end| Moment::from(end.time)),
            bound: end.is_some(),
            free: role == Role::Free,
        });
        asked.push((&it.input, output));
    }
    Some(match specification.effects(&asked)? {
        Effects::Register(effects) => Items::Register(with(&items, effects)),
        Effects::Queue(passages) => Items::Queue(with(&items, passages)),
    })
}

fn with<E>(items: &[Item<()>], effects: Vec<E>) -> Vec<Item<E>> {
    let item = |(&Item { operation, call, end, bound, free, .. }, effect)| Item {
        operation,
        effect,
        call,
        end,
        bound,
        free,
    };
    items.iter().zip(effects).map(item).collect()
}

/// Groups the operations by value. Returns `None` if a value is observed but never written, or if
/// two compare-and-sets must replace the same value.
fn values(items: &[Item]) -> Option<Vec<Value>> {
    let mut values: Vec<Value> = Vec::new();
    values.resize(items.len() + 1, Value::default());
    for (index, item) in items.iter().enumerate() {
        if let Effect::Writes(value) | Effect::Swaps(_, value) = item.effect {
            values.get_mut(value as usize)?.writer = Some(index as u32);
        }
    }
    // Start with the operations that must take effect, and add the writes that they depend on.
    let bound = (0..items.len() as u32).filter(|&index| items[index as usize].bound);
    let mut needed: Vec<u32> = bound.collect();
    let mut is_needed: Vec<bool> = items.iter().map(|item| item.bound).collect();
    while let Some(index) = needed.pop() {
        let found = match items[index as usize].effect {
            Effect::Reads(found) => {
                values.get_mut(found as usize)?.reads.push(index);
                found
            }
            Effect::Swaps(found, _) => {
                let other = values.get_mut(found as usize)?.next.replace(index);
                if other.is_some() {
                    return None;
                }
                found
            }
            Effect::Writes(_) | Effect::Hidden => continue,
        };
        if found == Effect::START {
            continue;
        }
        let writer = values[found as usize].writer?;
        if !core::mem::replace(&mut is_needed[writer as usize], true) {
            needed.push(writer);
        }
    }
    for value in &mut values {
        value.writer = value.writer.filter(|&writer| is_needed[writer as usize]);
        value.reads.sort_unstable_by_key(|&read| (items[read as usize].call, read));
    }
    Some(values)
}

/// Builds all blocks. Returns `None` if one of them contradicts real time or cannot be built.
fn blocks(items: &[Item], values: &[Value]) -> Option<Vec<Block>> {
    let mut start = Block::new();
    start.first_end = BEFORE_ALL;
    let mut blocks = Vec::new();
    chain(items, values, Effect::START, &mut start)?;
    let mut taken = start.items.len();
    blocks.push(start);
    for (index, item) in items.iter().enumerate() {
        let index = index as u32;
        let mut block = Block::new();
        match item.effect {
            Effect::Writes(value) if values[value as usize].writer == Some(index) => {
                chain(items, values, value, &mut block)?;
            }
            Effect::Hidden if item.bound => block.push(items, &[index])?,
            _ => continue,
        }
        taken += block.items.len();
        blocks.push(block);
    }
    // Any operations left over are compare-and-sets that depend on each other in a cycle.
    let bound = items.iter().filter(|item| item.bound).count();
    let open = values.iter().filter_map(|it| it.writer).filter(|&it| !items[it as usize].bound);
    (taken == bound + open.count()).then_some(blocks)
}

/// Adds a value's write and reads to a block, followed by the chain of values that replace it.
fn chain(items: &[Item], values: &[Value], head: u32, block: &mut Block) -> Option<()> {
    let mut value = &values[head as usize];
    block.push(items, value.writer.as_slice())?;
    loop {
        block.push(items, &value.reads)?;
        let Some(next) = value.next else { return Some(()) };
        block.push(items, &[next])?;
        let Effect::Swaps(_, after) = items[next as usize].effect else { return Some(()) };
        value = &values[after as usize];
    }
}

/// Sorts the blocks into a valid order, or returns `None` if there is none. If block A must precede
/// block B, and B need not precede A, then A has the smaller sum of earliest return and latest
/// call. Sorting by that sum therefore finds an order if one exists.
fn sort(mut blocks: Vec<Block>) -> Option<Vec<Block>> {
    blocks.sort_by_key(|block| block.first_end + block.last_call);
    let mut last_call = BEFORE_ALL;
    for block in &blocks {
        if block.first_end < last_call {
            return None;
        }
        last_call = last_call.max(block.last_call);
    }
    Some(blocks)
}

/// Steers a search away from dead ends. With unique values, an overwritten value never comes back,
/// so it must not be overwritten while an operation still needs to observe it.
#[derive(Clone, Debug)]
pub struct Guide {
    /// The effect of each operation in the history, or `None` if the guide ignores it.
    effects: Vec<Option<Effect>>,
    /// For each value, the number of required operations that have yet to observe it.
    waiting: Vec<u32>,
    /// For each operation, whether it is counted in `waiting`.
    counts: Vec<bool>,
}

impl Guide {
    /// A guide for the search that explains why no order gets past the given return.
    pub fn new<S: Specification>(
        specification: &S,
        history: &History<S::Input, S::Output>,
        operations: impl Iterator<Item = u32>,
        (time, source, blocked): (u64, u64, u32),
    ) -> Option<Guide> {
        let mut chosen = prefix(history, operations, (time, source));
        for it in chosen.iter_mut().filter(|it| it.operation == blocked) {
            it.role = Role::Optional;
        }
        let Items::Register(items) = read(specification, history, &chosen)? else { return None };
        let count = history.len();
        let mut guide = Guide {
            effects: alloc::vec![None; count],
            waiting: alloc::vec![0; items.len() + 1],
            counts: alloc::vec![false; count],
        };
        for item in &items {
            guide.effects[item.operation as usize] = Some(item.effect);
            if let Effect::Reads(found) | Effect::Swaps(found, _) = item.effect
                && item.bound
            {
                *guide.waiting.get_mut(found as usize)? += 1;
                guide.counts[item.operation as usize] = true;
            }
        }
        Some(guide)
    }

    /// Whether an operation can come next while the register holds this value.
    pub fn allows(&self, value: u32, operation: u32) -> bool {
        let waiting = self.waiting.get(value as usize).copied().unwrap_or(0);
        match self.effects[operation as usize] {
            None | Some(Effect::Reads(_)) => true,
            Some(Effect::Swaps(found, _)) => {
                found == value && waiting == u32::from(self.counts[operation as usize])
            }
            Some(Effect::Writes(_) | Effect::Hidden) => waiting == 0,
        }
    }

    /// Records that an operation was linearized, and returns the register's new value.
    pub fn take(&mut self, value: u32, operation: u32) -> u32 {
        if let Some(waiting) = self.waiting_with(operation) {
            *waiting -= 1;
        }
        match self.effects[operation as usize] {
            None | Some(Effect::Reads(_)) => value,
            Some(Effect::Writes(after) | Effect::Swaps(_, after)) => after,
            Some(Effect::Hidden) => Effect::NOWHERE,
        }
    }

    /// Undoes `take` when the search backtracks.
    pub fn undo(&mut self, operation: u32) {
        if let Some(waiting) = self.waiting_with(operation) {
            *waiting += 1;
        }
    }

    /// The entry of `waiting` in which this operation is counted, if any.
    fn waiting_with(&mut self, operation: u32) -> Option<&mut u32> {
        let (Effect::Reads(found) | Effect::Swaps(found, _)) = self.effects[operation as usize]?
        else {
            return None;
        };
        let counts = self.counts[operation as usize];
        self.waiting.get_mut(found as usize).filter(|_| counts)
    }
}
