//! In which order the versions of a register must have been installed if each register alone is
//! linearizable: what real time tells of them. Versions of which each was read by whoever wrote the
//! next stand together, as a block. A block comes before another if somebody who knew a version of
//! the one had returned before somebody who knew a version of the other was called (Gibbons and
//! Korach, "Testing Shared Memories", 1997). Under strong snapshot isolation that is so, and only
//! there.

use super::graph::{Edge, Graph, ON, REAL_TIME, RW, WW};
use super::order::{Event, in_time};
use super::polygraph::Writers;
use super::validate::Observed;
use super::{History, Op, Outcome, Transaction};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// What a transaction does to one register, seen from outside.
#[derive(Clone, Copy, Default)]
pub(super) struct Access {
    /// What it found, if it read before it wrote.
    pub read: Option<Option<i64>>,
    /// What it left there.
    pub written: Option<i64>,
}

/// What a transaction does to each register. What one of unknown end has read is not known.
pub(super) fn accesses(transaction: &Transaction) -> BTreeMap<u32, Access> {
    let mut accesses: BTreeMap<u32, Access> = BTreeMap::new();
    for op in &transaction.ops {
        match op {
            Op::Write { key, value } => accesses.entry(*key).or_default().written = Some(*value),
            Op::Read { key, value } if transaction.outcome == Outcome::Ok => {
                let access = accesses.entry(*key).or_default();
                if access.written.is_none() {
                    access.read = Some(*value);
                }
            }
            _ => {}
        }
    }
    accesses
}

/// When something was known, as places in the history, each with the transaction that shows it.
#[derive(Clone, Copy, Default)]
struct Known {
    first_return: Option<(u64, u32)>,
    last_call: (u64, u32),
}

impl Known {
    fn by(history: &History, place: u32) -> Known {
        let Transaction { called, returned, outcome, .. } = history.transactions[place as usize];
        let first_return = (outcome == Outcome::Ok).then_some((returned, place));
        Known { first_return, last_call: (called, place) }
    }

    fn and(self, other: Known) -> Known {
        let returns = self.first_return.into_iter().chain(other.first_return);
        let last_call = self.last_call.max(other.last_call);
        Known { first_return: returns.min(), last_call }
    }
}

/// One version of a register.
#[derive(Clone, Default)]
struct Version {
    writer: Option<u32>,
    readers: Vec<u32>,
    known: Known,
    /// What one of its readers wrote in its place.
    next: Option<i64>,
    /// Its writer had read the one before.
    continues: bool,
}

/// Versions that stand together in every order.
struct Block<'v> {
    first: (Option<i64>, &'v Version),
    last: (Option<i64>, &'v Version),
    known: Known,
}

/// Draws the dependencies that follow from the order of versions in real time. Each register alone
/// must be linearizable, and no update may be lost.
pub(super) fn draw(history: &History, seen: &Observed, graph: &mut Graph) {
    for (key, versions) in registers(history, seen) {
        follow(key, &blocks(&versions), graph);
    }
}

/// Who wrote the blocks of all registers. No update may be lost.
pub(super) fn writers(history: &History, seen: &Observed) -> Vec<Writers> {
    let mut all = Vec::new();
    for (key, versions) in registers(history, seen) {
        let of = |Block { first: (_, head), last: (_, last), .. }| {
            // Nobody wrote the initial version.
            let first = head.writer.or_else(|| versions.get(&head.next)?.writer)?;
            Some(Writers { key, first, last: last.writer?, readers: last.readers.clone() })
        };
        all.extend(blocks(&versions).into_iter().filter_map(of));
    }
    all
}

/// The versions of each register, by their values.
fn registers(history: &History, seen: &Observed) -> BTreeMap<u32, BTreeMap<Option<i64>, Version>> {
    let mut registers: BTreeMap<u32, BTreeMap<Option<i64>, Version>> = BTreeMap::new();
    let transactions = (0..).zip(&history.transactions);
    for (place, transaction) in transactions.filter(|(place, _)| seen.committed[*place as usize]) {
        let known = Known::by(history, place);
        for (key, Access { read, written }) in accesses(transaction) {
            let versions = registers.entry(key).or_default();
            if let Some(read) = read {
                let version = versions.entry(read).or_default();
                version.readers.push(place);
                version.known = version.known.and(known);
                version.next = written.or(version.next);
            }
            if written.is_some() {
                let version = versions.entry(written).or_default();
                version.writer = Some(place);
                version.known = version.known.and(known);
                version.continues = read.is_some();
            }
        }
    }
    registers
}

fn blocks(versions: &BTreeMap<Option<i64>, Version>) -> Vec<Block<'_>> {
    let heads = versions.iter().filter(|(_, version)| !version.continues);
    let block = |(value, head): (&Option<i64>, _)| {
        let first = (*value, head);
        let mut block = Block { first, last: first, known: head.known };
        while let Some(next) = block.last.1.next
            && let Some(version) = versions.get(&Some(next))
        {
            block.last = (Some(next), version);
            block.known = block.known.and(version.known);
        }
        block
    };
    heads.map(block).collect()
}

/// From all who knew the last version of a block, a dependency to who wrote the first one of each
/// block that comes after it. What lies between the versions of a block is known already.
fn follow(key: u32, blocks: &[Block], graph: &mut Graph) {
    let mut begins: Vec<(u64, u32, usize)> = Vec::new();
    let mut events: Vec<Event> = Vec::new();
    let piece = |from, to, after| Edge { from, to, kind: ON, key, before: None, after };
    for (place, Block { first: (value, version), known, .. }) in blocks.iter().enumerate() {
        let Some(writer) = version.writer else { continue };
        let (called, witness) = known.last_call;
        let begin = graph.witness(witness);
        graph.push(piece(begin, writer, *value));
        begins.push((called, begin, place));
        events.push((called, false, begin));
    }
    begins.sort_unstable();
    for (place, Block { last: (before, version), known, .. }) in blocks.iter().enumerate() {
        let Some((returned, witness)) = known.first_return else { continue };
        let end = graph.witness(witness);
        let writers = version.writer.iter().map(|by| (*by, WW));
        for (from, kind) in writers.chain(version.readers.iter().map(|by| (*by, RW))) {
            let (kind, before) = (kind | REAL_TIME, *before);
            graph.push(Edge { from, to: end, kind, key, before, after: None });
        }
        // Who knew it last may have been called after that return: it does not come before itself.
        // As the register is linearizable, what lies between the two is met here only once.
        let called = known.last_call.0;
        let after = begins.partition_point(|(begin, ..)| *begin <= returned);
        let between = begins[after..].iter().take_while(|(begin, ..)| *begin <= called);
        for (_, begin, _) in between.filter(|(.., other)| *other != place) {
            graph.push(piece(end, *begin, None));
        }
        events.push((returned.max(called), true, end));
    }
    in_time(events, ON, graph);
}
