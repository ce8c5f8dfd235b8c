//! What a partition costs each of its sides, in the terms of the CAP theorem. It judges `put` and
//! `get` from the clients' history, and reads a replica's value from its field of the key's name.

use super::Run;
use crate::process::NodeId;
use crate::world::jobs::{Operations, Pictures};
use crate::world::{Operation, TraceEventKind};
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
    /// Acknowledged writes that no replica has after healing, although no later write on this side
    /// replaced them.
    pub lost_writes: u32,
}

/// A `put` of the history.
struct Write<'a> {
    key: &'a str,
    value: &'a str,
    client: NodeId,
    invoked_us: u64,
    /// `u64::MAX` if it was never acknowledged.
    returned_us: u64,
}

impl Write<'_> {
    fn of(operation: &Operation) -> Option<Write<'_>> {
        let (key, value) = operation.request.strip_prefix("put ")?.split_once(' ')?;
        let returned_us = operation.returned_us.filter(|_| operation.answer == "ok");
        let (client, invoked_us) = (operation.id.client, operation.invoked_us);
        Some(Write { key, value, client, invoked_us, returned_us: returned_us.unwrap_or(u64::MAX) })
    }
}

/// Each key's value at each server that has it.
type Replicas = Vec<(String, String)>;

fn siblings(value: &str) -> impl Iterator<Item = &str> {
    value.split(" | ")
}

fn is_stale(read: &Operation, writes: &[Write]) -> bool {
    let Some(key) = read.request.strip_prefix("get ") else { return false };
    let of_key = || writes.iter().filter(move |write| write.key == key);
    let finished = of_key().filter(|write| write.returned_us < read.invoked_us);
    let Some(latest_us) = finished.map(|write| write.invoked_us).max() else { return false };
    let is_overwritten = |value: &str| {
        let mut sources = of_key().filter(|write| write.value == value).peekable();
        sources.peek().is_some() && sources.all(|write| write.returned_us < latest_us)
    };
    read.answer == "nothing" || siblings(&read.answer).all(is_overwritten)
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

        let history = self.world.members.history();
        let history: Vec<&Operation> =
            history.iter().filter(|operation| operation.invoked_us <= until_us).collect();
        let writes: Vec<Write> = history.iter().copied().filter_map(Write::of).collect();
        let before = history.iter().filter_map(|operation| {
            operation.returned_us.filter(|&us| us < from_us).map(|us| us - operation.invoked_us)
        });
        let waits: Vec<u64> = before.collect();
        let latency_us = (!waits.is_empty()).then(|| super::counts::median(waits));

        let mut replay = self.with_clients_paused(until_us + 1)?;
        replay.seek(from_us);
        let group_of = replay.world.kernel.links.groups.clone();
        let settled = is_healed.then(|| replay.settle(until_us, self.now_us, &writes));

        let is_answered = |it: &&&Operation| it.returned_us.is_some_and(|us| us <= until_us);
        // A request that began just before the end would be open then even without a partition.
        let last_us = until_us.saturating_sub(2 * latency_us.unwrap_or(0));
        let is_counted = |it: &&&Operation| {
            let was_open =
                it.returned_us.map_or(!it.given_up || it.invoked_us >= from_us, |us| us > from_us);
            was_open && (it.invoked_us <= last_us || is_answered(it))
        };
        let servers = usize::from(self.world.kernel.servers);
        let side = |group: u16| {
            let is_here = |node: NodeId| group_of.get(node.index()) == Some(&group);
            let mut nodes = (0..self.names.len() as u16).map(NodeId);
            nodes.find(|&node| self.world.kernel.is_client(node) && is_here(node))?;
            let requests = || history.iter().filter(|it| is_here(it.id.client)).filter(is_counted);
            let is_lost = |write: &&Write| {
                let Some((_, replicas)) = &settled else { return false };
                let mut held = replicas.iter().filter(|(key, _)| key == write.key).peekable();
                let may_replace = |other: &Write| {
                    let is_later = is_here(other.client) && other.returned_us > write.invoked_us;
                    let is_other = other.key == write.key && other.value != write.value;
                    is_other && (is_later || other.returned_us > until_us)
                };
                is_here(write.client)
                    && (from_us..=until_us).contains(&write.returned_us)
                    && held.peek().is_some()
                    && !held.any(|(_, value)| siblings(value).any(|it| it == write.value))
                    && !writes.iter().any(may_replace)
            };
            let names = (0..).map(NodeId).zip(&self.names[..servers]);
            let names: Vec<&str> =
                names.filter(|(node, _)| is_here(*node)).map(|(_, name)| &**name).collect();
            let answered = || requests().filter(is_answered);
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
        let replicas = |run: &Run| -> Replicas {
            let servers = (0..run.world.kernel.servers).map(NodeId);
            let fields =
                servers.filter_map(|id| run.world.members.inspect(id)).flat_map(|it| it.fields);
            fields.filter(|(name, _)| writes.iter().any(|write| write.key == name)).collect()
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
        let differs = |(key, value): &(String, String)| {
            held.iter().any(|(other_key, other)| other_key == key && other != value)
        };
        let agree = !held.is_empty() && !held.iter().any(differs);
        (agree.then_some(changed_us - healed_us), held)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(protocol: &str) -> PartitionReport {
        let text = crate::catalogue::find("cap-side-by-side").expect("in the catalogue").text;
        let switched = Run::new(text).and_then(|run| run.switched(protocol)).expect("switches");
        let mut run = Run::new(&switched.text).expect("a valid scenario");
        run.finish();
        run.partition_report().expect("it has a partition")
    }

    #[test]
    fn no_protocol_is_both_consistent_and_available() {
        for protocol in ["raft", "abd"] {
            let sides = report(protocol).sides;
            assert_eq!((&*sides[1].servers, sides[1].answered), ("n4 n5", 0), "{protocol}");
            assert!(sides[0].answered > 0 && sides[1].requests > 0, "{protocol}");
            assert!(
                sides.iter().all(|side| side.stale_reads + side.lost_writes == 0),
                "{protocol}"
            );
        }
        for protocol in ["dynamo", "crdt"] {
            let PartitionReport { sides, converged_us, .. } = report(protocol);
            assert!(sides.iter().all(|side| side.answered > 0), "{protocol}");
            assert!(sides.iter().any(|side| side.stale_reads > 0), "{protocol}");
            assert!(sides.iter().all(|side| side.lost_writes == 0), "{protocol} keeps siblings");
            assert!(converged_us.is_some_and(|us| us > 0), "{protocol}");
        }
        assert!(report("crdt").latency_us < report("raft").latency_us);
    }

    /// With N = 3 and R = W = 1 a read misses the last write with probability C(2, 1) / C(3, 1).
    #[test]
    fn a_read_from_one_of_three_replicas_misses_the_write_two_times_in_three() {
        let stale = |(writer, reader): (u32, u32)| {
            let mut run = Run::new(&format!(
                "protocol dynamo\nset quorum as-set\nset r 1\nset w 1\n\
                 client c1 at n1\nclient c2 at n2\nclient c3 at n3\n\
                 at 10ms partition n1 c1 | n2 c2 | n3 c3\n\
                 at 20ms c{writer} put x 1\nat 500ms c{reader} get x\nend 1s"
            ))
            .expect("a valid scenario");
            run.finish();
            let sides = run.partition_report().expect("it has a partition").sides;
            sides.iter().map(|side| side.stale_reads).sum::<u32>()
        };
        let pairs = (1..=3).flat_map(|writer| (1..=3).map(move |reader| (writer, reader)));
        assert_eq!(pairs.map(stale).sum::<u32>(), 6);
    }

    #[test]
    fn a_majority_of_three_servers_that_are_each_up_99_percent_is_up_99_9702_percent() {
        let millionths = |down: u32| {
            let mut text = String::from("protocol abd\nclient c1\nat 10ms c1 get x\nend 1s\n");
            for server in (0..3).filter(|server| down >> server & 1 == 1) {
                text += &format!("at 1ms crash n{}\n", server + 1);
            }
            let mut run = Run::new(&text).expect("a valid scenario");
            run.finish();
            run.counts().answered * 99u64.pow(3 - down.count_ones())
        };
        assert_eq!((0..8).map(millionths).sum::<u64>(), 999_702);
    }

    #[test]
    fn a_deposed_primary_loses_the_write_that_it_acknowledged() {
        let mut run = Run::new(
            "protocol primary-backup\nset mode async\nclient c1 at n1\nclient c2 at n2\n\
             at 100ms c1 put x 1\nat 500ms partition n1 c1 | n2 n3 c2\nat 600ms c1 put x 2\n\
             at 2s c2 put x 3\nat 3s heal\nend 5s",
        )
        .expect("a valid scenario");
        run.seek(400_000);
        assert_eq!(run.partition_report(), None);
        run.finish();
        let sides = run.partition_report().expect("it has a partition").sides;
        assert_eq!([sides[0].lost_writes, sides[1].lost_writes], [1, 0]);
    }
}
