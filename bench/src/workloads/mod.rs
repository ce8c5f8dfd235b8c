//! The workloads. Each also checks its result, and panics if that is wrong.

mod exploration;
mod growth;
mod histories;
mod messages;
mod raft;
mod requests;
mod runs;
mod scaling;

use crate::measure::Line;
use std::path::PathBuf;

/// How a workload is measured.
pub struct How {
    /// Run once, at a small size.
    pub quick: bool,
    /// The folder in which to save the generated histories.
    pub keep: Option<PathBuf>,
    /// Histories for the workload `files`.
    pub files: Vec<PathBuf>,
}

impl How {
    /// Picks the value for a quick or a full run.
    fn size<T>(&self, quick: T, full: T) -> T {
        if self.quick { quick } else { full }
    }
}

/// A workload: its name, and what measures it.
pub type Workload = (&'static str, fn(&How) -> Vec<Line>);

/// All workloads, in the order in which they run.
pub const ALL: &[Workload] = &[
    ("raft-closed", raft::closed),
    ("raft-window", raft::window),
    ("raft-events", raft::events),
    ("messages", messages::messages),
    ("gossip", messages::gossip),
    ("exploration", exploration::exploration),
    ("sweep", runs::sweep),
    ("first-scenario", runs::first_scenario),
    ("seek", runs::seek),
    ("million-events", runs::million_events),
    ("requests", requests::requests),
    ("design", requests::design),
    ("nodes", growth::nodes),
    ("fifo", growth::fifo),
    ("length", growth::length),
    ("scaling", scaling::scaling),
    ("register-log", histories::register_log),
    ("kv-50-clients-ok", histories::kv_ok),
    ("kv-50-clients-bad", histories::kv_bad),
    ("kv-50-clients-few-values", histories::kv_few_values),
    ("list-append-20k", histories::list_append),
    ("hundred-keys-100k", histories::hundred_keys),
    ("files", histories::files),
];
