//! The invariants of a replicated partition, checked after every handler for the broker that ran
//! it. Which of them are promised depends on the settings: see `declare`.
//!
//! The checks never look at messages, only at what brokers have in memory and on disk. Logs are
//! compared by chained hashes.

use super::declare::{Event, Invariant};
use super::{Broker, Node, Record, Role};
use crate::common::checks::hashed_logs::{EpochHistory, HashedLog, at_entry, both};
use crate::common::checks::survival::first_lost;
use crate::common::checks::survival::kept_nowhere;
use crate::common::parts::epoch_log::{Change, Entry};
use crate::kit::*;
use alloc::format;

/// The checker's record of one broker.
#[derive(Clone, Debug, Default)]
struct Known {
    epoch: u64,
    mark: u64,
    acknowledged: u64,
    leading: bool,
    log: HashedLog,
}

/// The checks' state.
#[derive(Clone, Debug)]
pub struct Invariants {
    brokers: Vec<Known>,
    history: EpochHistory,
    /// For each committed index, the hash in the first log whose high-water mark reached it.
    committed: Chunked<u64>,
    /// For each acknowledged index, the hash and the epoch of the first leader to acknowledge it.
    acknowledged: Chunked<(u64, u64)>,
    pub(super) examined: Examined,
}

pub(super) fn change(record: &Record) -> Change<'_> {
    match record {
        Record::Entry(entry) => Change::Entry(entry),
        Record::Truncate(index) => Change::Truncate(*index),
        Record::Mark(_) | Record::Partition(_) => Change::None,
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            brokers: alloc::vec![Known::default(); usize::from(servers)],
            history: EpochHistory::default(),
            committed: Chunked::default(),
            acknowledged: Chunked::default(),
            examined: Examined::default(),
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        let Node::Broker(broker) = process else { return };
        self.follow_disk(node, records, change);
        self.started(node, broker);
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Node::Broker(broker) = process else { return };
        let mut written = fresh.iter().filter_map(|effect| match effect {
            Effect::Write(record) => Some(record),
            _ => None,
        });
        self.stepped(node, broker, &mut written, kernel, found);
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        _kernel: &Kernel,
        _found: &mut Findings,
    ) {
        self.follow_disk(node, records, change);
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        self.stopped(node);
        self.follow_disk(node, records, change);
    }

    fn share_with(&mut self, earlier: &Invariants) {
        for (known, before) in self.brokers.iter_mut().zip(&earlier.brokers) {
            known.log.share_with(&before.log);
        }
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        let brokers = self.brokers.iter().enumerate().map(|(index, known)| {
            known.log.heap_size(later.and_then(|later| Some(&later.brokers.get(index)?.log)))
        });
        size_of_val(&*self.brokers)
            + brokers.sum::<usize>()
            + self.history.heap_size(later.map(|later| &later.history))
            + self.committed.weight(later.map(|later| &later.committed), |_| 0)
            + self.acknowledged.weight(later.map(|later| &later.acknowledged), |_| 0)
    }

    fn committed(&self) -> u64 {
        self.committed.len() as u64
    }
}

impl Broker {
    /// The last index that may have been acknowledged to a producer: the high-water mark with
    /// `acks all`, and otherwise the end of the leader's log.
    pub(super) fn acknowledged(&self) -> u64 {
        match (&self.role, self.config.acks_all) {
            (Role::Leader(_), true) => self.mark,
            (Role::Leader(_), false) => self.own_end(),
            _ => 0,
        }
    }
}

impl Invariants {
    /// Catches up with a server's disk, which may also hold the records of other logs.
    pub(super) fn follow_disk<R: Clone>(
        &mut self,
        node: NodeId,
        records: &Chunked<R>,
        change: impl Fn(&R) -> Change<'_>,
    ) {
        if let Some(known) = self.brokers.get_mut(node.index()) {
            known.log.follow_disk(records, change);
        }
    }

    pub(super) fn started(&mut self, node: NodeId, broker: &Broker) {
        let known = &mut self.brokers[node.index()];
        known.mark = broker.mark;
        for entry in broker.log.iter_from(1) {
            known.log.append(entry);
        }
    }

    pub(super) fn stopped(&mut self, node: NodeId) {
        if let Some(known) = self.brokers.get_mut(node.index()) {
            *known = Known { log: known.log.take_disk(), ..Known::default() };
        }
    }

    /// Checks a broker after a step in which it has written these records.
    pub(super) fn stepped(
        &mut self,
        node: NodeId,
        broker: &Broker,
        written: &mut dyn Iterator<Item = &Record>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        for record in written {
            match record {
                Record::Entry(entry) => self.check_log_matching(node, entry, found),
                Record::Truncate(index) => self.brokers[node.index()].log.truncate_from(*index),
                _ => {}
            }
        }
        let known = &mut self.brokers[node.index()];
        let was_leading = known.leading && known.epoch == broker.partition.epoch;
        let (mark, acked) = (known.mark, known.acknowledged);
        (known.epoch, known.leading) = (broker.partition.epoch, broker.leads());
        (known.mark, known.acknowledged) = (broker.mark, broker.acknowledged());
        self.examined.add(Invariant::Monotonic.index(), (broker.mark != mark).into());
        if broker.mark < mark {
            let statement = format!(
                "{}'s high-water mark went back from {mark} to {}.",
                server_name(node),
                broker.mark
            );
            found.push(
                Invariant::Monotonic.finding(node, statement).value(broker.mark).expected(mark),
            );
        }
        if broker.leads() && !was_leading {
            self.check_leader(node, broker.partition.epoch, found);
        }
        for index in mark + 1..=broker.mark {
            self.check_committed(node, index, broker, kernel, found);
        }
        for index in acked + 1..=broker.acknowledged() {
            self.check_acknowledged(node, index, broker.partition.epoch, found);
        }
    }

    /// Whether a broker has all committed and all acknowledged records, in memory or on disk.
    pub(super) fn is_complete_at(&self, broker: NodeId) -> bool {
        let committed = self.committed.last().map(|&hash| (self.committed.len(), hash));
        let acknowledged = self.acknowledged.last().map(|it| (self.acknowledged.len(), it.0));
        let log = &self.brokers[broker.index()].log;
        committed
            .into_iter()
            .chain(acknowledged)
            .all(|(index, hash)| log.has_copy(index as u64, hash))
    }

    /// The first acknowledged record that no broker has any more, in memory or on disk.
    pub(super) fn find_loss(&self, log: Option<String>) -> Option<Finding> {
        let index = first_lost(self.acknowledged.len(), |position| {
            let (index, hash) = (position as u64 + 1, self.acknowledged.get(position));
            hash.is_some_and(|&(hash, _)| {
                self.brokers.iter().any(|it| it.log.has_copy(index, hash))
            })
        })?;
        let subject = log.map_or("No".into(), |log| format!("In {log}, no"));
        let statement = format!("{subject} broker has the acknowledged record {index} any more.");
        // n2 is the first broker.
        Some(
            Invariant::Survives
                .finding(NodeId(1), statement)
                .because(kept_nowhere())
                .cite(Event::Commit.cited().index(index))
                .index(index),
        )
    }

    /// Checks that an epoch has only one leader, which has every acknowledged record.
    fn check_leader(&mut self, node: NodeId, epoch: u64, found: &mut Findings) {
        self.examined.note(Invariant::Epochs.index());
        if let Some(first) = self.history.note_leader(epoch, node) {
            let statement = format!(
                "{} became the leader for epoch {epoch}, which {} had already led.",
                server_name(node),
                server_name(first)
            );
            let violation = Invariant::Epochs
                .finding(node, statement)
                .cite(Event::Leader.cited().at(first).epoch(epoch));
            found.push(violation.nodes(both(first, node)).epoch(epoch));
        }
        self.check_has_all(node, epoch, found);
    }

    /// Checks that a leader has the records acknowledged in earlier epochs. Later epochs are
    /// excluded, because a broker may learn of its election after it has already been replaced.
    fn check_has_all(&self, node: NodeId, epoch: u64, found: &mut Findings) {
        let log = &self.brokers[node.index()].log;
        let acked = |position: usize| self.acknowledged.get(position);
        let later = (0..self.acknowledged.len()).rev().map_while(acked);
        let later = later.take_while(|(_, by)| *by >= epoch).count();
        let last = self.acknowledged.len() - later;
        let has =
            |position: usize| log.hash_at(position as u64 + 1) == acked(position).map(|it| it.0);
        if last == 0 || has(last - 1) {
            return;
        }
        let lacks = (0..last).find(|&position| !has(position)).unwrap_or(last - 1);
        let index = lacks as u64 + 1;
        let statement = format!(
            "{} leads epoch {epoch}, but lacks the acknowledged record {index}.",
            server_name(node)
        );
        found.push(at_entry(
            Invariant::Survives
                .finding(node, statement)
                .cite(Event::Commit.cited().index(index))
                .cite(Event::Leader.cited().at(node).epoch(epoch)),
            index,
            epoch,
        ));
    }

    /// When a record is acknowledged, no different record has been acknowledged at its index, and
    /// no leader of a later epoch lacks it.
    fn check_acknowledged(&mut self, node: NodeId, index: u64, epoch: u64, found: &mut Findings) {
        let position = index as usize - 1;
        let Some(hash) = self.brokers[node.index()].log.hash_at(index) else { return };
        match self.acknowledged.get(position) {
            Some((known, _)) if *known == hash => {}
            Some(_) => {
                let statement = format!(
                    "{} acknowledged a second, different record {index}.",
                    server_name(node)
                );
                found.push(at_entry(Invariant::Survives.finding(node, statement), index, epoch));
            }
            None if position == self.acknowledged.len() => {
                self.acknowledged.push((hash, epoch));
                self.examined.note(Invariant::Survives.index());
                for other in (0..self.brokers.len() as u16).map(NodeId) {
                    let known = &self.brokers[other.index()];
                    if other != node && known.leading && known.epoch > epoch {
                        self.check_has_all(other, known.epoch, found);
                    }
                }
            }
            None => {}
        }
    }

    /// When a broker's high-water mark passes a record, no different record has been committed at
    /// its index. If the broker leads and `flush` is on, every in-sync replica has the record
    /// on disk.
    fn check_committed(
        &mut self,
        node: NodeId,
        index: u64,
        broker: &Broker,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let position = index as usize - 1;
        let epoch = broker.partition.epoch;
        let Some(hash) = self.brokers[node.index()].log.hash_at(index) else { return };
        match self.committed.get(position) {
            Some(known) if *known == hash => self.examined.note(Invariant::Consistency.index()),
            Some(_) => {
                let statement =
                    format!("{} committed a second, different record {index}.", server_name(node));
                found.push(at_entry(Invariant::Consistency.finding(node, statement), index, epoch));
            }
            None if position == self.committed.len() => self.committed.push(hash),
            None => {}
        }
        if !broker.leads() || !broker.config.flush {
            return;
        }
        self.examined.note(Invariant::Durability.index());
        let stored = |who: NodeId| {
            let known = self.brokers.get(who.index());
            known.is_some_and(|known| known.log.is_durable(index, hash, who, kernel))
        };
        // The controller may elect any replica that it believes to be in sync.
        let in_sync = broker.required_replicas().or(broker.partition.isr);
        if let Some(without) = in_sync.iter().find(|who| !stored(*who)) {
            let statement = format!(
                "{} committed record {index}, which is not on {}'s disk.",
                server_name(node),
                server_name(without)
            );
            found.push(at_entry(
                Invariant::Durability
                    .finding(node, statement)
                    .cite(Event::Commit.cited().index(index)),
                index,
                epoch,
            ));
        }
    }

    /// Two logs that have an entry with the same index and epoch are the same up to there.
    fn check_log_matching(&mut self, node: NodeId, entry: &Entry, found: &mut Findings) {
        let ((index, hash), epoch) = (self.brokers[node.index()].log.append(entry), entry.epoch);
        let Some((first, who)) = self.history.note_entry(index, epoch, hash, node) else { return };
        self.examined.note(Invariant::LogMatching.index());
        if first == hash {
            return;
        }
        let statement = format!(
            "{} and {} share record {index} (epoch {epoch}), but differ before it.",
            server_name(who),
            server_name(node)
        );
        let violation = at_entry(Invariant::LogMatching.finding(node, statement), index, epoch);
        found.push(violation.nodes(both(who, node)));
    }
}
