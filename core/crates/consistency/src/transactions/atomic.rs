//! Checks atomic visibility: a transaction that sees one of another's writes must see them all
//! (Bailis et al., "Highly Available Transactions", VLDB 2013, and "Scalable Atomic Visibility with
//! RAMP Transactions", SIGMOD 2014). For a register, only a read of the initial value is known to
//! have missed a write.

use super::validate::Writes;
use super::{Anomaly, History, Notes, Op, Outcome, words};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// Reports every transaction that read another's write to one key but missed its write to a second
/// key.
pub(super) fn note(history: &History, writes: &Writes, notes: &mut Notes) {
    let readers = (0..).zip(&history.transactions);
    for (reader, transaction) in readers.filter(|(_, reader)| reader.outcome == Outcome::Ok) {
        let reads = transaction.ops.iter().filter_map(|op| match op {
            Op::List { key, values } => Some((*key, values.as_slice())),
            Op::Read { key, value } => Some((*key, value.as_slice())),
            _ => None,
        });
        let reads: Vec<(u32, &[i64])> = reads.collect();
        let mut by_key = Vec::from_iter(reads.iter().map(|it| it.0).zip(0..));
        by_key.sort_unstable();
        let mut by_writer = BTreeMap::new();
        for (index, (key, values)) in reads.iter().enumerate() {
            let by = |value: &i64| Some((writes.get(&(*key, *value))?.by, *value));
            let others = |(writer, _): &(u32, i64)| *writer != reader;
            let Some((writer, value)) = values.iter().rev().filter_map(by).find(others) else {
                continue;
            };
            let missed =
                by_writer.entry(writer).or_insert_with(|| missed(history, writer, &reads, &by_key));
            for (&other_index, &missed) in missed.iter().filter(|(_, (other, _))| other != key) {
                let vanishes = index < other_index;
                let anomaly =
                    if vanishes { Anomaly::ObservedVanishes } else { Anomaly::FracturedRead };
                notes.note(anomaly, &[writer, reader], || {
                    words::fractured(history, reader, writer, (*key, value), missed)
                });
            }
        }
    }
}

/// For the index of each read that lacks a write of this writer, the key and value of the first such
/// write. `by_key` has each read's key and index, in order.
fn missed(
    history: &History,
    writer: u32,
    reads: &[(u32, &[i64])],
    by_key: &[(u32, usize)],
) -> BTreeMap<usize, (u32, i64)> {
    let mut missed = BTreeMap::new();
    for op in &history.transactions[writer as usize].ops {
        let (Op::Append { key, value } | Op::Write { key, value }) = op else { continue };
        let of_key = by_key[by_key.partition_point(|it| it.0 < *key)..].iter();
        for &(_, index) in of_key.take_while(|it| it.0 == *key) {
            let read = reads[index].1;
            let is_append = matches!(op, Op::Append { .. });
            if read.is_empty() || is_append && !read.contains(value) {
                missed.entry(index).or_insert((*key, *value));
            }
        }
    }
    missed
}
