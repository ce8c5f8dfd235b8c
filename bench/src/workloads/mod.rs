//! What is measured. Each workload says what it found, too: a wrong result is a panic.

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
    /// Small and once.
    pub quick: bool,
    /// Where the histories that are checked are kept.
    pub keep: Option<PathBuf>,
    /// Histories for the workload `files`.
    pub files: Vec<PathBuf>,
}

impl How {
    /// One of two sizes.
    fn size<T>(&self, quick: T, full: T) -> T {
        if self.quick { quick } else { full }
    }
}

/// A workload: its name, and what measures it.
pub type Workload = (&'static str, fn(&How) -> Vec<Line>);

/// All of them.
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
