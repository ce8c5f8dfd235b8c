//! Checks that transactions poll only committed messages. A transaction violates this by polling
//! its own message, and several do so by polling each other's messages in a cycle.

use super::operations::Operation;
use super::{Anomalies, Logs};
use crate::models::calls::Call;
use std::collections::{BTreeMap, BTreeSet};

/// A write-read dependency: `reader` polled a message that `writer` sent to `key`.
struct Dependency<'a> {
    reader: &'a Call,
    writer: &'a Call,
    key: &'a str,
}

/// Finds `precommitted-read` and `G1c`.
pub fn check(operations: &[(&Call, Operation)], logs: &Logs, found: &mut Anomalies) {
    let sends = operations.iter().filter(|it| matches!(it.1, Operation::Send { .. }));
    let senders: BTreeSet<u64> = sends.map(|(call, _)| call.order).collect();
    let mut dependencies = Vec::new();
    for (reader, operation) in operations.iter().filter(|it| senders.contains(&it.0.order)) {
        let Operation::Poll(batches) = operation else { continue };
        for batch in batches {
            let key = batch.key.as_str();
            for (_, message) in &batch.messages {
                let [writer] = logs[key].messages[message].sends[..] else { continue };
                if writer.order == reader.order {
                    found.add("precommitted-read", reader, key, || {
                        format!("a transaction polled {message}, which it had sent itself")
                    });
                } else {
                    dependencies.push(Dependency { reader, writer, key });
                }
            }
        }
    }
    if let Some(Dependency { reader, writer, key }) = on_a_cycle(&dependencies) {
        found.add("G1c", reader, key, || {
            format!(
                "a transaction polled a message of the one at {}, which in turn depends on its \
                 messages",
                writer.place()
            )
        });
    }
}

/// A dependency that is part of a cycle, found by a depth-first search.
fn on_a_cycle<'d, 'a>(dependencies: &'d [Dependency<'a>]) -> Option<&'d Dependency<'a>> {
    let mut unvisited: BTreeMap<u64, Vec<&Dependency>> = BTreeMap::new();
    for dependency in dependencies {
        unvisited.entry(dependency.reader.order).or_default().push(dependency);
    }
    let mut on_path = BTreeSet::new();
    while let Some(root) = unvisited.pop_first() {
        on_path.insert(root.0);
        let mut path = vec![root];
        while let Some((reader, left)) = path.last_mut() {
            let Some(dependency) = left.pop() else {
                on_path.remove(reader);
                path.pop();
                continue;
            };
            if on_path.contains(&dependency.writer.order) {
                return Some(dependency);
            }
            if let Some(next) = unvisited.remove_entry(&dependency.writer.order) {
                on_path.insert(next.0);
                path.push(next);
            }
        }
    }
    None
}
