//! Finds retries by middle layers, which multiply those of the client. The report waits until the
//! user's request is over, so that it can say how many attempts reached the servers.

use super::{Invariant, Review};
use crate::common::traffic::service::{Origin, Step};
use crate::kit::*;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;

/// The distinct attempts that a request in progress has caused. Network duplicates count once.
#[derive(Clone, Default)]
struct Attempts {
    by_client: BTreeSet<u32>,
    at_servers: BTreeSet<u32>,
}

#[derive(Clone, Default)]
pub(super) struct Amplification {
    requests: BTreeMap<Origin, Attempts>,
    /// The first request that a middle layer has retried, and that layer, until it is reported.
    retried: Option<(Origin, NodeId)>,
}

impl Amplification {
    pub(super) fn judge(&mut self, log: &[Step], review: &mut Review) {
        for step in log {
            match *step {
                Step::Sent { request, .. } if review.is_client() => {
                    let attempts = self.requests.entry(request.origin).or_default();
                    attempts.by_client.insert(request.lineage);
                }
                Step::Sent { request, to, .. } => {
                    if request.lineage & 0xf != 0 {
                        self.retried.get_or_insert((request.origin, review.node));
                    }
                    let attempts = self.requests.get_mut(&request.origin);
                    if let Some(attempts) = attempts.filter(|_| review.is_server(to)) {
                        attempts.at_servers.insert(request.lineage);
                    }
                }
                Step::CallFailed { .. } if !review.is_client() => {
                    review.note(Invariant::Amplification);
                }
                Step::Finished { caller: None, request, .. } => {
                    if self.retried.is_some_and(|(origin, _)| origin == request.origin) {
                        self.report(review);
                    }
                    self.requests.remove(&request.origin);
                }
                _ => {}
            }
        }
        if self.retried.is_some_and(|(origin, _)| !self.requests.contains_key(&origin)) {
            self.report(review);
        }
    }

    fn report(&mut self, review: &mut Review) {
        review.found.extend(self.violation(review.kernel));
        self.retried = None;
    }

    /// The violation that has happened and is not reported yet.
    pub(super) fn violation(&self, kernel: &Kernel) -> Option<Finding> {
        let (origin @ (client, _), layer) = self.retried?;
        let name = |id| kernel.node(id).name;
        let counts = self.requests.get(&origin).map(|it| (it.by_client.len(), it.at_servers.len()));
        Some(match counts.filter(|(made, caused)| caused > made) {
            Some((made, caused)) => {
                let statement = format!(
                    "{} made one request, and the servers were sent {caused} attempts at it \
                     instead of {made}.",
                    name(client)
                );
                Invariant::Amplification.finding(client, statement).value(caused).expected(made)
            }
            None => {
                let (layer_name, client) = (name(layer), name(client));
                let statement =
                    format!("{layer_name} retried a request that only {client} should retry.");
                Invariant::Amplification.finding(layer, statement)
            }
        })
    }

    pub(super) fn doubt(&self) -> Option<String> {
        self.retried.map(|_| "a middle layer has retried a request that is still open".into())
    }

    /// A client has stopped, so its requests are over.
    pub(super) fn forget(&mut self, node: NodeId) {
        self.requests.retain(|(client, _), _| *client != node);
    }

    pub(super) fn heap_size(&self) -> usize {
        self.requests.len() * 200
    }
}
