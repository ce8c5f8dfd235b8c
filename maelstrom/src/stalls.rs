//! Notices a program that has stopped serving some type of request for good. Its earlier answers would
//! otherwise pass for the whole test.

use crate::client::Entry;
use crate::declare::{Config, Workload};
use crate::outages::{ELECTION_US, has_open_fault, is_stopped};
use happens_before::process::NodeId;
use happens_before::run::seconds;
use happens_before::world::Kernel;
use std::collections::BTreeMap;

/// It has stopped if this many requests have failed without a fault, over this time.
const FAILURES_MIN: usize = 3;
const SPAN_MIN_US: u64 = 3_000_000;
/// Followers may refuse requests, so each node that is asked must have failed this often.
const FAILURES_AT_NODE_MIN: usize = 2;

/// A type of request, and its node if each node has to serve alone.
type Service = (&'static str, Option<NodeId>);

#[derive(Clone, Default)]
pub struct Stalls {
    /// When a fault was last seen anywhere.
    fault_us: Option<u64>,
    /// How often the nodes have started, in all.
    starts: u32,
    /// When each client made its open request, if there was no fault then.
    called_us: BTreeMap<NodeId, u64>,
    /// By node: when those requests began that have failed since the service last succeeded anywhere.
    failures_us: BTreeMap<Service, BTreeMap<NodeId, Vec<u64>>>,
}

impl Stalls {
    /// Looks for faults. Call it after each handler.
    pub fn watch(&mut self, config: &Config, kernel: &Kernel) {
        let starts = (0..config.nodes).map(|id| kernel.node(NodeId(id)).incarnation).sum();
        let has_started = std::mem::replace(&mut self.starts, starts) != starts;
        if has_started || has_open_fault(config, kernel) {
            self.fault_us = Some(kernel.now_us);
        }
    }

    /// Notes that a client's request begins or ends now.
    pub fn note(&mut self, client: NodeId, entry: &Entry, config: &Config, kernel: &Kernel) {
        let serves_alone = matches!(config.workload, Workload::Echo | Workload::UniqueIds);
        let Some(ending) = &entry.ending else {
            let is_calm = match serves_alone {
                true => !is_stopped(entry.node, kernel),
                false => self.fault_us.is_none_or(|us| us + ELECTION_US <= kernel.now_us),
            };
            self.called_us.extend(is_calm.then_some((client, kernel.now_us)));
            return;
        };
        let service = (entry.request.kind(), serves_alone.then_some(entry.node));
        let by_node = self.failures_us.entry(service).or_default();
        by_node.entry(entry.node).or_default().extend(self.called_us.remove(&client));
        if ending.is_handled(&entry.request) {
            by_node.values_mut().for_each(Vec::clear);
        }
    }

    /// Why the program seems to have stopped serving, if it does.
    pub fn doubt(&self, config: &Config) -> Option<String> {
        self.failures_us.iter().find_map(|((kind, node), by_node)| {
            let times_us = || by_node.values().flatten();
            let (first_us, last_us) = (*times_us().min()?, *times_us().max()?);
            let count = times_us().count();
            let has_stopped = count >= FAILURES_MIN
                && last_us - first_us >= SPAN_MIN_US
                && by_node.values().all(|it| it.len() >= FAILURES_AT_NODE_MIN);
            let place = node.map_or_default(|it| format!(" at {}", config.name(it)));
            has_stopped.then(|| {
                format!(
                    "no {kind} request succeeded{place} from {} to the end, although {count} were made \
                     without a fault; make sure that the program goes on serving, also after a restart \
                     or a partition",
                    seconds(first_us)
                )
            })
        })
    }
}
