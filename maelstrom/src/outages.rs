//! Tells which requests a correct program has to answer, given the faults at their time.

use crate::declare::{Config, Workload};
use happens_before::process::NodeId;
use happens_before::view::Status;
use happens_before::world::{Kernel, OpenFault};
use std::collections::BTreeSet;

/// The time that lin-kv gets to elect a leader after a fault.
pub const ELECTION_US: u64 = 1_000_000;

#[derive(Clone, Default)]
pub struct Outages {
    /// The types of request that have been made at least once outside an outage.
    answerable: BTreeSet<&'static str>,
    until_us: u64,
}

/// Whether a fault has stopped a node. A program that has exited has only itself to blame.
pub fn is_stopped(id: NodeId, kernel: &Kernel) -> bool {
    kernel.node(id).effective_status() != Status::Up && kernel.node(id).parting.is_empty()
}

/// Whether a fault hinders any of the program's nodes.
pub fn has_open_fault(config: &Config, kernel: &Kernel) -> bool {
    kernel.open_faults().any(|fault| match fault {
        OpenFault::Down(id) if !is_stopped(id, kernel) => false,
        _ => fault.node().is_none_or(|id| id.0 < config.nodes),
    })
}

impl Outages {
    /// Notes that a client makes a request of this type now.
    pub fn note(&mut self, kind: &'static str, client: NodeId, config: &Config, kernel: &Kernel) {
        if config.workload == Workload::LinKv && has_open_fault(config, kernel) {
            self.until_us = kernel.now_us + ELECTION_US;
        }
        if kernel.now_us >= self.until_us && !is_stopped(config.node_of(client), kernel) {
            self.answerable.insert(kind);
        }
    }

    /// Whether faults may explain that no request of this type succeeded.
    pub fn cover(&self, kind: &str) -> bool {
        !self.answerable.contains(kind)
    }
}
