//! What became of each value of broadcast or g-set, in the terms of Jepsen's set-full checker.

use crate::history::{History, Line};
use crate::request::Request;
use crate::results::successes;
use crate::summary::Quantiles;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The values that clients tried to add. Each is stable, lost or never read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct SetResults {
    /// How many there were.
    pub attempted: usize,
    /// How many are in the last read, and are not lost.
    pub stable: usize,
    /// Those that the last read lacks although they were known to be there, and those that a final
    /// read lacks although they were acknowledged.
    pub lost: Vec<i64>,
    /// Those that were not known to be there when the last read began, and are not in it.
    pub never_read: Vec<i64>,
    /// The stable ones that a read lacked at least 1 ms after they were known to be there.
    pub stale: Vec<i64>,
    /// See [`Summary::stable_latency`](crate::Summary::stable_latency).
    pub stable_latency: Option<Quantiles>,
}

/// The integers in a read's result, sorted.
pub fn values_of(result: &str) -> Vec<i64> {
    let mut values = serde_json::from_str::<Vec<i64>>(result).unwrap_or_else(|_| {
        let values: Vec<Value> = serde_json::from_str(result).unwrap_or_default();
        values.iter().filter_map(Value::as_i64).collect()
    });
    values.sort_unstable();
    values.dedup();
    values
}

impl SetResults {
    /// Holds the values of only one read at a time.
    pub(crate) fn of(history: &History) -> SetResults {
        let attempted: BTreeSet<i64> =
            history.iter().filter_map(|it| it.entry.request.added()).collect();
        let (mut known_us, mut acknowledged, mut reads) = (BTreeMap::new(), Vec::new(), Vec::new());
        for (line, result) in successes(history) {
            let added = line.entry.request.added();
            acknowledged.extend(added.map(|value| (value, line.time_us)));
            for value in added.map_or_else(|| values_of(result), |value| vec![value]) {
                known_us.entry(value).or_insert(line.time_us);
            }
            reads.extend((*line.entry.request == Request::Read).then_some((line, result)));
        }
        reads.sort_by_key(|(line, _)| line.called_us);

        let latencies_us = stable_latencies(&reads, &known_us);
        let last_read_us = reads.last().map_or_default(|(line, _)| line.called_us);
        let has_vanished = |value: &i64| {
            !latencies_us.contains_key(value)
                && known_us.get(value).is_some_and(|us| *us < last_read_us)
        };
        let mut lost: BTreeSet<i64> = attempted.iter().copied().filter(has_vanished).collect();
        for (read, result) in reads.iter().filter(|(line, _)| line.entry.is_final) {
            let values = values_of(result);
            let due = acknowledged.iter().filter(|(_, at_us)| *at_us <= read.called_us);
            lost.extend(due.map(|it| it.0).filter(|value| values.binary_search(value).is_err()));
        }
        let (stable, never_read): (Vec<i64>, Vec<i64>) =
            attempted.difference(&lost).partition(|value| latencies_us.contains_key(value));
        SetResults {
            attempted: attempted.len(),
            stable: stable.len(),
            lost: lost.into_iter().collect(),
            never_read,
            stale: stable.into_iter().filter(|value| latencies_us[value] > 0).collect(),
            stable_latency: Quantiles::of(latencies_us.into_values().collect()),
        }
    }
}

/// The stable latency of each value that the last read found, rounded down to milliseconds. It goes
/// backwards through the reads, and drops each value at the first one that lacks it.
fn stable_latencies(reads: &[(&Line, &str)], known_us: &BTreeMap<i64, u64>) -> BTreeMap<i64, u64> {
    let mut present = reads.last().map_or_default(|(_, result)| values_of(result));
    let mut latencies_us: BTreeMap<i64, u64> = present.iter().map(|value| (*value, 0)).collect();
    for (read, result) in reads.iter().rev() {
        let values = values_of(result);
        for value in present.extract_if(.., |value| values.binary_search(value).is_err()) {
            let latency_us = read.called_us.saturating_sub(known_us[&value]);
            latencies_us.insert(value, latency_us / 1_000 * 1_000);
        }
    }
    latencies_us
}
