//! Whether a transaction that was seen was seen wholly (Bailis et al., "Highly Available
//! Transactions", VLDB 2013, and "Scalable Atomic Visibility with RAMP Transactions", SIGMOD 2014).
//! Of a register only its initial value is known to be older than another.

use super::validate::Writes;
use super::{Anomaly, History, Notes, Op, Outcome, words};
use alloc::vec::Vec;

/// Notes every transaction that read the version of one that wrote two keys, and of the other key a
/// version from before.
pub(super) fn note(history: &History, writes: &Writes, notes: &mut Notes) {
    let readers = (0..).zip(&history.transactions);
    for (reader, transaction) in readers.filter(|(_, reader)| reader.outcome == Outcome::Ok) {
        let reads = transaction.ops.iter().filter_map(|op| match op {
            Op::List { key, values } => Some((*key, values.as_slice())),
            Op::Read { key, value } => Some((*key, value.as_slice())),
            _ => None,
        });
        let reads: Vec<(u32, &[i64])> = reads.collect();
        for (place, (key, values)) in reads.iter().enumerate() {
            let by = |value: &i64| Some((writes.get(&(*key, *value))?.by, *value));
            let others = |(writer, _): &(u32, i64)| *writer != reader;
            let Some((writer, value)) = values.iter().rev().filter_map(by).find(others) else {
                continue;
            };
            for (other_place, (other, read)) in reads.iter().enumerate() {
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
                let vanishes = place < other_place;
                let anomaly =
                    if vanishes { Anomaly::ObservedVanishes } else { Anomaly::FracturedRead };
                notes.note(anomaly, &[writer, reader], || {
                    words::fractured(history, reader, writer, (*key, value), missed)
                });
            }
        }
    }
}
