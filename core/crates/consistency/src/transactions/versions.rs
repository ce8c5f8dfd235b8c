//! Infers the version order of each register from real time. This is valid only if each register is
//! linearizable by itself, as it is under strong snapshot isolation. Versions that are linked by
//! read-modify-writes are consecutive, and form a *block*. One block precedes another if a
//! transaction that accessed the first returned before one that accessed the second was called
//! (Gibbons and Korach, "Testing Shared Memories", 1997).

use super::graph::{Edge, Graph, REAL_TIME, RELAY, RW, WW};
use super::order::{Event, in_time};
use super::polygraph::Writers;
use super::validate::Observed;
use super::{History, Op, Outcome, Transaction};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// A transaction's externally visible read and write of one register.
#[derive(Clone, Copy, Default)]
pub(super) struct Access {
    /// The value that it read before writing, if it did.
    pub read: Option<Option<i64>>,
    /// The last value that it wrote.
    pub written: Option<i64>,
}

/// A transaction's access to each register. Reads count only if the transaction was acknowledged.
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

/// The earliest return and the latest call among the transactions that accessed a version or a
/// block, each as (position in the history, transaction).
#[derive(Clone, Copy, Default)]
struct Known {
    first_return: Option<(u64, u32)>,
    last_call: (u64, u32),
}

impl Known {
    fn by(history: &History, index: u32) -> Known {
        let Transaction { called, returned, outcome, .. } = history.transactions[index as usize];
        let first_return = (outcome == Outcome::Ok).then_some((returned, index));
        Known { first_return, last_call: (called, index) }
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
    /// The value with which one of its readers overwrote it.
    next: Option<i64>,
    /// Whether its writer had read the previous version, so that both are in the same block.
    continues: bool,
}

/// A run of versions that are consecutive in every version order.
struct Block<'v> {
    first: (Option<i64>, &'v Version),
    last: (Option<i64>, &'v Version),
    known: Known,
}

/// Adds the dependencies that follow from the real-time order of versions. Assumes that each
/// register is linearizable and that there are no lost updates.
pub(super) fn draw(history: &History, seen: &Observed, graph: &mut Graph) {
    for (key, versions) in registers(history, seen) {
        follow(key, &blocks(&versions), graph);
    }
}

/// The blocks of all registers, with their writers and readers. Assumes that there are no lost
/// updates.
pub(super) fn writers(history: &History, seen: &Observed) -> Vec<Writers> {
    let mut all = Vec::new();
    for (key, versions) in registers(history, seen) {
        let of = |Block { first: (_, head), last: (_, last), .. }| {
            // The initial version has no writer, so use the writer of the next version.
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
    for (index, transaction) in transactions.filter(|(index, _)| seen.committed[*index as usize]) {
        let known = Known::by(history, index);
        for (key, Access { read, written }) in accesses(transaction) {
            let versions = registers.entry(key).or_default();
            if let Some(read) = read {
                let version = versions.entry(read).or_default();
                version.readers.push(index);
                version.known = version.known.and(known);
                version.next = written.or(version.next);
            }
            if written.is_some() {
                let version = versions.entry(written).or_default();
                version.writer = Some(index);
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

/// Adds a dependency from the writer and readers of each block's last version to the first writer
/// of every later block. The dependencies within a block are already in the graph.
fn follow(key: u32, blocks: &[Block], graph: &mut Graph) {
    let mut begins: Vec<(u64, u32, usize)> = Vec::new();
    let mut events: Vec<Event> = Vec::new();
    let piece = |from, to, after| Edge { from, to, kind: RELAY, key, before: None, after };
    for (index, Block { first: (value, version), known, .. }) in blocks.iter().enumerate() {
        let Some(writer) = version.writer else { continue };
        let (called, witness) = known.last_call;
        let begin = graph.witness(witness);
        graph.push(piece(begin, writer, *value));
        begins.push((called, begin, index));
        events.push((called, false, begin));
    }
    begins.sort_unstable();
    for (index, Block { last: (before, version), known, .. }) in blocks.iter().enumerate() {
        let Some((returned, witness)) = known.first_return else { continue };
        let end = graph.witness(witness);
        let writers = version.writer.iter().map(|by| (*by, WW));
        for (from, kind) in writers.chain(version.readers.iter().map(|by| (*by, RW))) {
            let (kind, before) = (kind | REAL_TIME, *before);
            graph.push(Edge { from, to: end, kind, key, before, after: None });
        }
        // A block's latest call may follow its earliest return, but the block must not precede
        // itself, so link the blocks that begin in between directly. The register is linearizable,
        // so each block is linked like this at most once.
        let called = known.last_call.0;
        let after = begins.partition_point(|(begin, ..)| *begin <= returned);
        let between = begins[after..].iter().take_while(|(begin, ..)| *begin <= called);
        for (_, begin, _) in between.filter(|(.., other)| *other != index) {
            graph.push(piece(end, *begin, None));
        }
        events.push((returned.max(called), true, end));
    }
    in_time(events, RELAY, graph);
}
