//! A test's figures: operations, availability, messages and latencies.

use crate::history::History;
use crate::request::{Ending, Request};
use serde::Serialize;
use std::collections::BTreeMap;

/// How many operations have started, and how they have ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Counts {
    /// Operations that have started.
    pub started: u64,
    /// Those that succeeded.
    pub ok: u64,
    /// Those that certainly did not happen.
    pub failed: u64,
    /// Those that timed out, or ended with an error that leaves their outcome open.
    pub unknown: u64,
}

/// A distribution of times, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Quantiles {
    /// The lowest.
    pub min_us: u64,
    /// The median.
    pub median_us: u64,
    /// The 95th percentile.
    pub p95_us: u64,
    /// The 99th percentile.
    pub p99_us: u64,
    /// The highest.
    pub max_us: u64,
}

impl Quantiles {
    pub(crate) fn of(mut times_us: Vec<u64>) -> Option<Quantiles> {
        times_us.sort_unstable();
        let max_us = *times_us.last()?;
        let [min_us, median_us, p95_us, p99_us] =
            [0, 50, 95, 99].map(|percent| times_us[times_us.len() * percent / 100]);
        Some(Quantiles { min_us, median_us, p95_us, p99_us, max_us })
    }
}

/// A test's figures.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Summary {
    /// All operations. As in Maelstrom, the commit after a kafka poll is not counted separately.
    pub operations: Counts,
    /// The operations by their type on the wire.
    pub by_type: BTreeMap<&'static str, Counts>,
    /// Messages with a node or a service at both ends.
    pub server_messages: u64,
    /// Messages with a client at one end.
    pub client_messages: u64,
    /// The times from request to reply of successful operations, once the clients have finished.
    pub latency: Option<Quantiles>,
    /// For broadcast and g-set, once the clients have finished: for each value, the time from when
    /// it was first known to be there until the start of the last read that lacked it.
    pub stable_latency: Option<Quantiles>,
}

impl Summary {
    /// The share of the operations that succeeded, from 0 to 1.
    pub fn availability(&self) -> Option<f64> {
        self.per_operation(self.operations.ok)
    }

    /// Messages between servers per operation.
    pub fn messages_per_op(&self) -> Option<f64> {
        self.per_operation(self.server_messages)
    }

    fn per_operation(&self, count: u64) -> Option<f64> {
        (self.operations.started > 0).then(|| count as f64 / self.operations.started as f64)
    }

    pub(crate) fn count(&mut self, request: &Request, ending: Option<&Ending>) {
        let all = (!matches!(request, Request::Commit(_))).then_some(&mut self.operations);
        for counts in all.into_iter().chain([self.by_type.entry(request.kind()).or_default()]) {
            match ending {
                None => counts.started += 1,
                Some(Ending::Ok(_)) => counts.ok += 1,
                Some(Ending::Fail(_)) => counts.failed += 1,
                Some(Ending::Info) => counts.unknown += 1,
            }
        }
    }
}

pub fn latencies(history: &History) -> Option<Quantiles> {
    let succeeded = history.iter().filter(|it| matches!(it.entry.ending, Some(Ending::Ok(_))));
    Quantiles::of(succeeded.map(|line| line.time_us - line.called_us).collect())
}
