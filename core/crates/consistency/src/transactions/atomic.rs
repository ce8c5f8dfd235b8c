//! Checks atomic visibility: a transaction that sees one of another's writes must see them all
//! (Bailis et al., "Highly Available Transactions", VLDB 2013, and "Scalable Atomic Visibility with
//! RAMP Transactions", SIGMOD 2014). For a register, only a read of the initial value is known to
//! have missed a write.

use super::validate::Writes;
use super::{Anomaly, History, Notes, Op, Outcome, words};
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
        for (index, (key, values)) in reads.iter().enumerate() {
            let by = |value: &i64| Some((writes.get(&(*key, *value))?.by, *value));
            let others = |(writer, _): &(u32, i64)| *writer != reader;
            let Some((writer, value)) = values.iter().rev().filter_map(by).find(others) else {
                continue;
            };
            for (other_index, (other, read)) in reads.iter().enumerate() {
                let writes = history.transactions[writer as usize].ops.iter();
                let mut missed = writes.filter_map(|op| match op {
                    Op::Append { key, value } if !read.contains(value) => Some((*key, *value)),
                    Op::Write { key, value } if read.is_empty() => Some((*key, *value)),
                    _ => None,
                });
                let Some(missed) = missed.find(|(key, _)| key == other).filter(|_| other != key)
                else {
                    continue;
                };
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
