//! Tells which requests a correct program has to answer, given the faults at their time.

use crate::client::Entry;
use crate::declare::{Config, Workload};
use happens_before::process::NodeId;
use happens_before::run::seconds;
use happens_before::view::Status;
use happens_before::world::Kernel;
use std::collections::{BTreeMap, BTreeSet};

/// The time that lin-kv gets to elect a leader after a fault.
const ELECTION_US: u64 = 1_000_000;

/// A program has stopped serving if this many requests have failed without a fault, over this time.
const UNSERVED_MIN: usize = 3;
const UNSERVED_US: u64 = 3_000_000;

#[derive(Clone, Default)]
pub struct Outages {
    /// The types of request that have been made at least once outside an outage.
    answerable: BTreeSet<&'static str>,
    until_us: u64,
    /// When a fault was last seen anywhere.
    fault_us: Option<u64>,
    /// When each client made its latest request.
    called_us: BTreeMap<NodeId, u64>,
    /// When the requests began that have failed without a fault since the last that was served. They
    /// are kept by node if each node has to serve alone.
    unserved_us: BTreeMap<Option<NodeId>, Vec<u64>>,
}

/// A program that has exited has only itself to blame.
fn is_stopped(id: NodeId, kernel: &Kernel) -> bool {
    kernel.node(id).effective_status() != Status::Up && kernel.node(id).parting.is_empty()
}

impl Outages {
    /// Notes that a client makes a request of this type now.
    pub fn note(&mut self, kind: &'static str, client: NodeId, config: &Config, kernel: &Kernel) {
        let is_stopped = |id: NodeId| is_stopped(id, kernel);
        let has_fault = || kernel.links.has_cuts() || (0..config.nodes).map(NodeId).any(is_stopped);
        if config.workload == Workload::LinKv && has_fault() {
            self.until_us = kernel.now_us + ELECTION_US;
        }
        if kernel.now_us >= self.until_us && !is_stopped(config.node_of(client)) {
            self.answerable.insert(kind);
        }
    }

    /// Notes that a client's request begins or ends now.
    pub fn note_service(
        &mut self,
        client: NodeId,
        entry: &Entry,
        config: &Config,
        kernel: &Kernel,
    ) {
        let is_faulty = |id: NodeId| {
            let node = kernel.node(id);
            is_stopped(id, kernel) || node.slow.0 > 0 || !node.disk.faults.is_empty()
        };
        let links = &kernel.links;
        if links.has_cuts()
            || !links.clogs.is_empty()
            || (0..config.nodes).map(NodeId).any(is_faulty)
        {
            self.fault_us = Some(kernel.now_us);
        }
        let Some(ending) = &entry.ending else {
            self.called_us.insert(client, kernel.now_us);
            return;
        };
        let serves_alone = matches!(config.workload, Workload::Echo | Workload::UniqueIds);
        let unserved_us = self.unserved_us.entry(serves_alone.then_some(entry.node)).or_default();
        let called_us = self.called_us.get(&client).copied().unwrap_or(0);
        if ending.is_handled(&entry.request) {
            unserved_us.clear();
        } else if self.fault_us.is_none_or(|us| us + ELECTION_US <= called_us) {
            unserved_us.push(called_us);
        }
    }

    /// Why the program seems to have stopped serving for good, if it does.
    pub fn lasting_silence(&self, config: &Config) -> Option<String> {
        self.unserved_us.iter().find_map(|(node, times_us)| {
            let (first_us, last_us) = (*times_us.iter().min()?, *times_us.iter().max()?);
            let place = node.map_or(String::new(), |it| format!(" at {}", config.name(it)));
            (times_us.len() >= UNSERVED_MIN && last_us - first_us >= UNSERVED_US).then(|| {
                format!(
                    "no request succeeded{place} from {} to the end, although {} were made without a \
                     fault; make sure that the program serves again after a restart or a partition",
                    seconds(first_us),
                    times_us.len()
                )
            })
        })
    }

    /// Whether faults may explain that no request of this type succeeded.
    pub fn cover(&self, kind: &str) -> bool {
        !self.answerable.contains(kind)
    }
}
