//! Infers dependencies from reads of registers, which reveal less than reads of lists. A reader
//! comes after the writer of its value, and the initial value comes before all others. A
//! transaction that reads a value and then writes to the key comes after that value's other
//! readers.

use super::graph::{Edge, Graph, WR};
use super::validate::{Observed, Writes};
use super::{Anomaly, History, Notes, Op, Outcome, words};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// One version of a register: its readers, and the writes that are known to come after it.
#[derive(Default)]
struct Version {
    readers: Vec<u32>,
    followers: Vec<(u32, i64)>,
    /// Those among the followers that read this version before they wrote.
    updates: Vec<u32>,
}

/// Adds the dependencies on registers to the graph, and reports anomalies other than cycles.
/// Returns the number of reads.
pub(super) fn infer(
    history: &History,
    writes: &Writes,
    seen: &Observed,
    graph: &mut Graph,
    notes: &mut Notes,
) -> usize {
    let mut versions: BTreeMap<(u32, Option<i64>), Version> = BTreeMap::new();
    let mut reads = 0;
    for (index, transaction) in history.transactions.iter().enumerate() {
        let by = index as u32;
        if !seen.committed[index] {
            continue;
        }
        // For each key, the value that the transaction last read or wrote, and whether it wrote it.
        let mut known: BTreeMap<u32, (Option<i64>, bool)> = BTreeMap::new();
        for op in &transaction.ops {
            match op {
                Op::Write { key, value } => {
                    let before = known.insert(*key, (Some(*value), true));
                    if before.is_some_and(|(_, own)| own) {
                        continue;
                    }
                    let first = versions.entry((*key, None)).or_default();
                    first.followers.push((by, *value));
                    if let Some((read, _)) = before {
                        let version = versions.entry((*key, read)).or_default();
                        version.updates.push(by);
                        if read.is_some() {
                            version.followers.push((by, *value));
                        }
                    }
                }
                Op::Read { key, value } if transaction.outcome == Outcome::Ok => {
                    reads += 1;
                    let before = known.get(key).copied();
                    if let Some((expected, own)) = before
                        && expected != *value
                    {
                        notes.note(Anomaly::Internal, &[by], || {
                            let line = words::sentence(history).txn(by).text(" read ");
                            let line = line.maybe(*value).text(" from ").key(*key);
                            let line = line.text(" after it had itself ");
                            let line = line.text(if own { "written " } else { "read " });
                            line.maybe(expected).text(" there.").done()
                        });
                    }
                    if before.is_some_and(|(_, own)| own) {
                        continue;
                    }
                    known.insert(*key, (*value, false));
                    versions.entry((*key, *value)).or_default().readers.push(by);
                    let read = Read { by, key: *key, value: *value };
                    check_read(history, writes, seen, read, graph, notes);
                }
                _ => {}
            }
        }
    }
    for ((key, value), version) in &versions {
        let readers: Vec<_> = version.readers.iter().map(|by| (*by, *value)).collect();
        graph.overwritten(*key, &readers, &version.followers);
        if version.updates.len() > 1 {
            notes.note(Anomaly::LostUpdate, &version.updates, || {
                let line = words::sentence(history).all(&version.updates).text(" all read ");
                let line = line.maybe(*value).text(" from ").key(*key);
                line.text(" and then wrote to it, but only one of them can have come next.").done()
            });
        }
    }
    reads
}

/// An external read: a read of a key that the transaction has not written yet.
struct Read {
    by: u32,
    key: u32,
    value: Option<i64>,
}

/// Reports any anomalies in an external read, and adds the wr edge from its writer.
fn check_read(
    history: &History,
    writes: &Writes,
    seen: &Observed,
    Read { by, key, value }: Read,
    graph: &mut Graph,
    notes: &mut Notes,
) {
    let Some(value) = value else { return };
    let Some(written) = writes.get(&(key, value)) else {
        notes.note(Anomaly::GarbageRead, &[by], || {
            let line = words::sentence(history).txn(by).text(" observed ").value(value);
            line.text(" in ").key(key).text(", which nobody wrote.").done()
        });
        return;
    };
    if written.by == by {
        notes.note(Anomaly::FutureRead, &[by], || words::future(history, by, key, value));
        return;
    }
    if history.transactions[written.by as usize].outcome == Outcome::Fail {
        notes.note(Anomaly::G1a, &[written.by, by], || {
            words::aborted(history, by, written.by, key, value)
        });
    }
    if !written.last {
        notes.note(Anomaly::G1b, &[written.by, by], || {
            words::intermediate(history, by, written.by, key, value)
        });
    }
    if seen.committed[written.by as usize] {
        let (from, value) = (written.by, Some(value));
        graph.add(Edge { from, to: by, kind: WR, key, before: value, after: value });
    }
}
