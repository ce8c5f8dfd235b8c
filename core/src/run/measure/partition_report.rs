//! What a partition costs each of its sides, in the terms of the CAP theorem. It judges the
//! reads and writes of keys in the clients' history, and the values that the replicas store.
//!
//! A write is not lost if another `put` or `cas` could have overwritten it: a later one on the same
//! side, or one on any side that was still pending when the partition ended.

use super::writes::{Write, Writes};
use crate::declare::Family;
use crate::machine::{OperationData, Text};
use crate::process::NodeId;
use crate::run::Run;
use crate::world::{Operation, TraceEventKind};
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A run's first partition, up to the cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub struct PartitionReport {
    /// The sides that have clients.
    pub sides: Vec<Side>,
    /// Whether the partition has healed. Until then, no write counts as lost.
    pub is_healed: bool,
    /// How long after healing the replicas stop changing and agree, if the clients stop at that
    /// moment. None if the partition lasts or they still differ at the cursor.
    pub converged_us: Option<u64>,
    /// The median response time before the partition, if any request was answered then.
    pub latency_us: Option<u64>,
}

/// What the clients on one side of a partition saw while it lasted.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub struct Side {
    /// The names of its servers, separated by spaces.
    pub servers: String,
    /// Requests that were open during the partition, except those that began just before its end.
    pub requests: u32,
    /// Those that were answered before it ended.
    pub answered: u32,
    /// Reads that returned only values that had been overwritten before the read began.
    pub stale_reads: u32,
    /// Writes that began and were acknowledged during it, and that no replica has after healing,
    /// although no later write on this side replaced them. Where a server leads, only its copy counts.
    pub lost_writes: u32,
}

/// A value that a server or a service stores, with that node and the key.
type Stored = (NodeId, Text, Text);

/// The replicas after healing.
struct Settled {
    /// How long they took to agree, if they do.
    converged_us: Option<u64>,
    /// The copies that will last. A follower may keep an entry that its new leader lacks, but only
    /// until that leader next writes.
    stored: Vec<Stored>,
    /// Whether a key that is not in `stored` is really gone. A node may be down, or the protocol may
    /// not say what it stores.
    is_complete: bool,
}

impl Run {
    /// The cost of the first partition, or `None` if there was none or no side had a client. A design
    /// has no such report.
    pub fn partition_report(&self) -> Option<PartitionReport> {
        if self.declaration().runs_designs() {
            // Its users' requests are measured, and are not in the history.
            return None;
        }
        let mut changes = self
            .notable_events()
            .map(|(_, it)| it)
            .skip_while(|event| event.what != TraceEventKind::Partition);
        let from_us = changes.next()?.time_us;
        let mut ends = changes
            .filter(|event| matches!(event.what, TraceEventKind::Partition | TraceEventKind::Heal));
        let end = ends.next();
        let until_us = end.map_or(self.now_us, |event| event.time_us);
        let is_healed = end.is_some_and(|event| event.what == TraceEventKind::Heal);

        let members = &self.world.members;
        let begun = members.history().iter().take_while(|it| it.invoked_us <= until_us);
        let history: Vec<(&Operation, OperationData)> = (0..)
            .zip(begun)
            .filter_map(|(index, it)| Some((it, members.operation_data(index)?)))
            .collect();
        let writes = Writes::of(&history);
        let before = history.iter().filter_map(|(operation, _)| {
            operation.returned_us.filter(|&us| us < from_us).map(|us| us - operation.invoked_us)
        });
        let waits: Vec<u64> = before.collect();
        let latency_us = (!waits.is_empty()).then(|| super::counts::median(waits));

        let mut replay = self.with_clients_paused(until_us + 1)?;
        replay.seek(from_us);
        let group_of = replay.world.kernel.links.groups.clone();
        let settled = is_healed.then(|| replay.settle(until_us, self.now_us, &writes));

        let is_answered = |it: &Operation| it.returned_us.is_some_and(|us| us <= until_us);
        // A request that began just before the end would be open then even without a partition.
        let last_us = until_us.saturating_sub(2 * latency_us.unwrap_or(0));
        let is_counted = |it: &Operation| {
            let was_open =
                it.returned_us.map_or(!it.given_up || it.invoked_us >= from_us, |us| us > from_us);
            was_open && (it.invoked_us <= last_us || is_answered(it))
        };
        let servers = usize::from(self.world.kernel.servers);
        let side = |group: u16| {
            let is_here = |node: NodeId| group_of.get(node.index()) == Some(&group);
            let mut nodes = (0..self.names.len() as u16).map(NodeId);
            nodes.find(|&node| self.world.kernel.is_client(node) && is_here(node))?;
            let requests =
                || history.iter().filter(|(it, _)| is_here(it.id.client) && is_counted(it));
            let is_lost = |write: &&Write| {
                let Some(Settled { stored, is_complete, .. }) = &settled else { return false };
                let mut held = stored.iter().filter(|(_, key, _)| *key == write.key).peekable();
                let may_replace = |other: &Write| {
                    is_here(other.client) && other.returned_us > write.invoked_us
                        || other.returned_us > until_us
                };
                let is_seen_here =
                    |other: &Write| is_here(other.client) || other.returned_us < from_us;
                is_here(write.client)
                    && from_us <= write.invoked_us
                    && write.returned_us <= until_us
                    && (*is_complete || held.peek().is_some())
                    && !held.any(|(.., value)| writes.shows(write, value, is_seen_here))
                    && !writes.rivals(write).any(may_replace)
            };
            let names = (0..).map(NodeId).zip(&self.names[..servers]);
            let names: Vec<&str> =
                names.filter(|(node, _)| is_here(*node)).map(|(_, name)| &**name).collect();
            let answered = || requests().filter(|(it, _)| is_answered(it));
            Some(Side {
                servers: names.join(" "),
                requests: requests().count() as u32,
                answered: answered().count() as u32,
                stale_reads: answered().filter(|(read, data)| writes.is_stale(read, data)).count()
                    as u32,
                lost_writes: writes.0.iter().filter(is_lost).count() as u32,
            })
        };
        let sides: Vec<Side> = (1..=*group_of.iter().max()?).filter_map(side).collect();
        let converged_us = settled.and_then(|it| it.converged_us);
        (!sides.is_empty()).then_some(PartitionReport {
            sides,
            is_healed,
            converged_us,
            latency_us,
        })
    }

    /// The same run from its start, except that all clients stop at this time.
    fn with_clients_paused(&self, time_us: u64) -> Option<Run> {
        let mut text = self.text.clone();
        for client in self.scenario.clients() {
            text += &format!("\nat {time_us}us pause {}", client.name);
        }
        Run::among(&text, &self.known).ok()
    }

    /// Plays from the healing to `until_us`, and watches the keys that were written.
    fn settle(&mut self, healed_us: u64, until_us: u64, writes: &Writes) -> Settled {
        let keys: BTreeSet<&Text> = writes.0.iter().map(|write| &write.key).collect();
        let (servers, services) = (self.world.kernel.servers, self.world.kernel.services);
        let stored_at = |run: &Run, nodes: u16| -> Vec<Stored> {
            let pairs = (0..nodes).flat_map(|id| keys.iter().map(move |key| (NodeId(id), *key)));
            let value = |(id, key): (NodeId, &Text)| {
                Some((id, key.clone(), run.world.members.stored_value(id, key)?))
            };
            pairs.filter_map(value).collect()
        };
        self.seek(healed_us);
        let (mut held, mut changed_us) = (stored_at(self, servers), healed_us);
        let has_values = !held.is_empty();
        while let Some(next_us) = self.next_time().filter(|&us| us > self.now_us && us <= until_us)
        {
            self.seek(next_us);
            if self.now_us < next_us {
                break; // The run has reached its limit on events.
            }
            let now = stored_at(self, servers);
            if now != held {
                (held, changed_us) = (now, next_us);
            }
        }
        let is_up = |id: &u16| self.world.members.status(NodeId(*id)).is_some();
        let copies = |key: &Text| held.iter().filter(|it| it.1 == *key).count();
        let everywhere = (0..servers).filter(is_up).count();
        // A sharded store keeps no key on all servers, so there a server may lack one.
        let is_replicated = keys.iter().any(|key| copies(key) == everywhere);
        let differs = |(_, key, value): &Stored| {
            held.iter().any(|it| it.1 == *key && it.2 != *value)
                || is_replicated && copies(key) < everywhere
        };
        let agree = (has_values || !held.is_empty()) && !held.iter().any(differs);
        let leads = |id: NodeId| {
            let status = self.world.members.status(id);
            status.is_some_and(|it| self.world.family(it.state) == Family::Leads)
        };
        let mut stored = stored_at(self, servers + services);
        if (0..servers).map(NodeId).any(leads) {
            stored.retain(|(id, ..)| id.0 >= servers || leads(*id));
        }
        Settled {
            converged_us: agree.then_some(changed_us - healed_us),
            stored,
            is_complete: has_values && (0..servers + services).all(|id| is_up(&id)),
        }
    }
}
