//! What a partition costs each of its sides, in the terms of the CAP theorem. It judges the
//! reads and writes of keys in the clients' history, and the values that the replicas store.

use crate::machine::{OperationData, OperationKind, OperationOutcome, Text};
use crate::process::NodeId;
use crate::run::Run;
use crate::world::jobs::{Operations, Pictures};
use crate::world::{Operation, TraceEventKind};
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A run's first partition, up to the cursor.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct PartitionReport {
    /// The sides that have clients.
    pub sides: Vec<Side>,
    /// How long after healing the replicas stop changing and agree, if the clients stop at that
    /// moment. None if the partition lasts or they still differ at the cursor.
    pub converged_us: Option<u64>,
    /// The median response time before the partition, if any request was answered then.
    pub latency_us: Option<u64>,
}

/// What the clients on one side of a partition saw while it lasted.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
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
    /// although no later write on this side replaced them.
    pub lost_writes: u32,
}

/// An operation that has changed a key, or may yet.
struct Write {
    key: Text,
    value: Text,
    is_append: bool,
    client: NodeId,
    invoked_us: u64,
    /// `u64::MAX` if it was never acknowledged.
    returned_us: u64,
}

impl Write {
    fn of((operation, data): &(&Operation, OperationData)) -> Option<Write> {
        let returned_us = operation.returned_us.filter(|_| data.outcome.is_some());
        Some(Write {
            key: data.key.clone()?,
            value: data.written()?.clone(),
            is_append: data.kind == OperationKind::Append,
            client: operation.id.client,
            invoked_us: operation.invoked_us,
            returned_us: returned_us.unwrap_or(u64::MAX),
        })
    }

    /// Whether a stored value, or one of its siblings, can have come from this write.
    fn shows_in(&self, stored: &str) -> bool {
        if self.is_append {
            return stored.contains(&*self.value);
        }
        format!(" | {stored} | ").contains(&format!(" | {} | ", self.value))
    }
}

/// Each key's value at each server that has it.
type Replicas = Vec<(Text, Text)>;

fn is_stale((read, data): &(&Operation, OperationData), writes: &[Write]) -> bool {
    let (Some(key), Some(OperationOutcome::Found(found))) = (&data.key, &data.outcome) else {
        return false;
    };
    let of_key = || writes.iter().filter(move |write| write.key == *key);
    let finished = of_key().filter(|write| write.returned_us < read.invoked_us);
    let Some(latest_us) = finished.map(|write| write.invoked_us).max() else { return false };
    let Some(found) = found else { return true };
    let mut sources = of_key().filter(|write| write.shows_in(found)).peekable();
    sources.peek().is_some() && sources.all(|write| write.returned_us < latest_us)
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
        let writes: Vec<Write> = history.iter().filter_map(Write::of).collect();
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
                let Some((_, replicas)) = &settled else { return false };
                let mut held = replicas.iter().filter(|(key, _)| *key == write.key).peekable();
                let may_replace = |other: &Write| {
                    let is_later = is_here(other.client) && other.returned_us > write.invoked_us;
                    let is_other = other.key == write.key && !core::ptr::eq(other, *write);
                    is_other && (is_later || other.returned_us > until_us)
                };
                is_here(write.client)
                    && from_us <= write.invoked_us
                    && write.returned_us <= until_us
                    && held.peek().is_some()
                    && !held.any(|(_, value)| write.shows_in(value))
                    && !writes.iter().any(may_replace)
            };
            let names = (0..).map(NodeId).zip(&self.names[..servers]);
            let names: Vec<&str> =
                names.filter(|(node, _)| is_here(*node)).map(|(_, name)| &**name).collect();
            let answered = || requests().filter(|(it, _)| is_answered(it));
            Some(Side {
                servers: names.join(" "),
                requests: requests().count() as u32,
                answered: answered().count() as u32,
                stale_reads: answered().filter(|read| is_stale(read, &writes)).count() as u32,
                lost_writes: writes.iter().filter(is_lost).count() as u32,
            })
        };
        let sides: Vec<Side> = (1..=*group_of.iter().max()?).filter_map(side).collect();
        let converged_us = settled.and_then(|(converged_us, _)| converged_us);
        (!sides.is_empty()).then_some(PartitionReport { sides, converged_us, latency_us })
    }

    /// The same run from its start, except that all clients stop at this time.
    fn with_clients_paused(&self, time_us: u64) -> Option<Run> {
        let mut text = self.text.clone();
        for client in self.scenario.clients() {
            text += &format!("\nat {time_us}us pause {}", client.name);
        }
        Run::among(&text, &self.known).ok()
    }

    /// Plays from the healing to `until_us`. Returns how long the replicas took to agree, if they
    /// do, and what they hold in the end.
    fn settle(
        &mut self,
        healed_us: u64,
        until_us: u64,
        writes: &[Write],
    ) -> (Option<u64>, Replicas) {
        let keys: BTreeSet<&Text> = writes.iter().map(|write| &write.key).collect();
        let replicas = |run: &Run| -> Replicas {
            let servers = (0..run.world.kernel.servers).map(NodeId);
            let pairs = servers.flat_map(|id| keys.iter().map(move |key| (id, *key)));
            pairs
                .filter_map(|(id, key)| {
                    Some((key.clone(), run.world.members.stored_value(id, key)?))
                })
                .collect()
        };
        self.seek(healed_us);
        let (mut held, mut changed_us) = (replicas(self), healed_us);
        while let Some(next_us) = self.next_time().filter(|&us| us > self.now_us && us <= until_us)
        {
            self.seek(next_us);
            if self.now_us < next_us {
                break; // The run has reached its limit on events.
            }
            let now = replicas(self);
            if now != held {
                (held, changed_us) = (now, next_us);
            }
        }
        let differs = |(key, value): &(Text, Text)| {
            held.iter().any(|(other_key, other)| other_key == key && other != value)
        };
        let agree = !held.is_empty() && !held.iter().any(differs);
        (agree.then_some(changed_us - healed_us), held)
    }
}
