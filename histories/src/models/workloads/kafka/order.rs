//! Whether each process polls and sends in the order of the log.

use super::operations::{Batch, Operation, was_rebalanced};
use super::{Anomalies, Log, Logs};
use crate::models::calls::{Call, Ending};
use std::collections::BTreeMap;

/// The anomalies for going back and for skipping between two operations. A rebalance can cause
/// both.
pub const BETWEEN_POLLS: [&str; 2] = ["nonmonotonic-poll", "poll-skip"];
/// The anomalies for going back and for skipping within one operation.
const WITHIN_POLL: [&str; 2] = ["int-nonmonotonic-poll", "int-poll-skip"];

/// A consumer's position in the log of one key.
#[derive(Clone, Copy)]
struct Position {
    last: i64,
    /// The order of the call that reached this position.
    call: u64,
    /// Whether the key has been reassigned since, which allows the consumer to start over.
    may_rewind: bool,
}

/// Finds polls that skip or go back, and sends by one process whose offsets go back. If
/// `hides_rebalances` is set, an unrecorded rebalance may have happened between any two steps.
pub fn check(
    operations: &[(&Call, Operation)],
    logs: &Logs,
    hides_rebalances: bool,
    found: &mut Anomalies,
) {
    let mut polled: BTreeMap<u64, BTreeMap<&str, Position>> = BTreeMap::new();
    let mut sent: BTreeMap<(u64, &str), (i64, u64)> = BTreeMap::new();
    for (call, operation) in operations {
        let positions = polled.entry(call.event.process).or_default();
        match operation {
            Operation::Send { key, offset: Some(offset), .. } => {
                let last = sent.insert((call.event.process, key), (*offset, call.order));
                if let Some((last, by)) = last.filter(|(last, _)| last >= offset) {
                    let name = if by == call.order {
                        "int-nonmonotonic-send"
                    } else {
                        "nonmonotonic-send"
                    };
                    let words =
                        || format!("one process got offset {last} and then offset {offset}");
                    found.add(name, call, key, words);
                }
            }
            Operation::Assign(keys) if call.ending() != Ending::Fail => {
                let kept = keys.iter().filter_map(|key| {
                    Some((key.as_str(), Position { may_rewind: true, ..*positions.get(&**key)? }))
                });
                *positions = kept.collect();
            }
            Operation::Subscribe | Operation::UnrecordedPoll => positions.clear(),
            Operation::Poll(batches) => {
                for batch in batches {
                    let Some(&(last, _)) = batch.messages.last() else { continue };
                    let position = Position { last, call: call.order, may_rewind: false };
                    let before = positions.insert(&batch.key, position);
                    if was_rebalanced(call, &batch.key) {
                        continue;
                    }
                    let is_same_call = before.is_some_and(|it| it.call == call.order);
                    let names =
                        if is_same_call && !hides_rebalances { WITHIN_POLL } else { BETWEEN_POLLS };
                    check_batch(call, batch, (before, names), &logs[&*batch.key], found);
                }
            }
            _ => {}
        }
    }
}

/// Checks that a batch has no gap or inversion, and that it continues from the position `before`.
/// If it does not continue from there, the anomaly is one of `names`.
fn check_batch(
    call: &Call,
    batch: &Batch,
    (before, names): (Option<Position>, [&'static str; 2]),
    log: &Log,
    found: &mut Anomalies,
) {
    let mut follows = |expected: i64, offset: i64, [back, skip]: [&'static str; 2]| {
        if offset < expected {
            let words = || {
                format!(
                    "a poll went back to offset {offset} after the consumer had reached offset \
                     {expected}"
                )
            };
            found.add(back, call, &batch.key, words);
        } else if let Some(skipped) = log.first_within(expected, offset) {
            let words =
                || format!("a poll continued at offset {offset} and skipped offset {skipped}");
            found.add(skip, call, &batch.key, words);
        }
    };
    let first = batch.messages[0].0;
    let starts_over = |it: &Position| it.may_rewind && log.first_within(i64::MIN, first).is_none();
    let next = before.filter(|it| !starts_over(it)).map(|it| it.last.saturating_add(1));
    if let Some(expected) = batch.from.or(next) {
        follows(expected, first, names);
    }
    for [one, next] in batch.messages.array_windows() {
        follows(one.0.saturating_add(1), next.0, WITHIN_POLL);
    }
}
