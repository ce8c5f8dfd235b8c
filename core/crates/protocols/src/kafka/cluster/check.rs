//! The cluster's checks. Each log has the replication's own checker. The other checks compare what
//! the logs have committed with what the consumers own and have processed.

use super::consumer::Consumer;
use super::coordinator::Phase;
use super::log::{GroupRecord, record_text};
use super::server::Server;
use super::{Config, LogId, Node, Record, Stamp, leader_of};
use crate::common::checks::remains::{caught_up, lost, unrecovered};
use crate::common::checks::survival::only_when;
use crate::common::parts::epoch_log::{Change, Entry};
use crate::kafka::declare::{Event, Invariant};
use crate::kafka::{self, Kafka, check::change};
use crate::kit::*;
use alloc::format;

/// The checks' state.
#[derive(Clone, Debug)]
pub struct Invariants {
    servers: u16,
    /// In the order of their logs.
    pub(super) ledgers: Vec<Ledger>,
    /// How many records have been committed in all partitions together.
    committed: u64,
    /// Every time that a consumer has processed a record, with the record's offset.
    pub(in crate::kafka) deliveries: Chunked<(NodeId, LogId, u64)>,
    /// For each server that waits for joins: its leader epoch, the generation, and since when.
    rebalances: Vec<Option<(u64, u64, u64)>>,
    /// The first record that violated each check.
    pub(super) culprits: Vec<(Invariant, LogId, u64)>,
    examined: Examined,
}

/// The checker's record of one log.
#[derive(Clone, Debug)]
pub(super) struct Ledger {
    pub log: LogId,
    replication: kafka::Invariants,
    /// The committed records, each with the number of records committed before it in any partition.
    pub records: Chunked<(Entry, u64)>,
    /// Each producer's greatest stamp among the committed records.
    newest: Vec<Stamp>,
    /// One more than the highest offset that any consumer has processed.
    pub processed: u64,
    /// The group's offset, according to the committed part of the offsets log.
    pub group_offset: u64,
    /// By generation: the first consumer that was given this partition.
    owners: Chunked<Option<NodeId>>,
}

impl Ledger {
    fn key(&self, offset: u64) -> Option<&Text> {
        Some(self.records.get(offset as usize)?.0.command.as_ref()?.1.key())
    }

    /// The record at an offset, cut short enough for a violation's statement.
    fn quote(&self, offset: u64) -> String {
        let command = self.records.get(offset as usize).and_then(|(it, _)| it.command.as_ref());
        let text = command.map_or_default(|(_, command)| record_text(command));
        crate::language::shorten(&text, 16)
    }

    /// The change that a disk record makes to this log.
    fn change(log: LogId, record: &Record) -> Change<'_> {
        if record.log == log { change(&record.record) } else { Change::None }
    }
}

fn is_rebalancing(view: &WorldView<Kafka>) -> bool {
    let leader = leader_of(view, LogId::OFFSETS).and_then(|(id, _)| view.process(id));
    matches!(leader, Some(Node::Server(server))
        if server.coordinator().is_some_and(|group| group.phase != Phase::Stable))
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            servers,
            ledgers: Vec::new(),
            committed: 0,
            deliveries: Chunked::default(),
            rebalances: alloc::vec![None; usize::from(servers)],
            culprits: Vec::new(),
            examined: Examined::default(),
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        for replica in process.replicas() {
            let Ledger { log, replication, .. } = self.ledger(replica.log);
            replication.follow_disk(node, records, |record| Ledger::change(*log, record));
            replica.broker().into_iter().for_each(|broker| replication.started(node, broker));
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        match process {
            Node::Server(server) => {
                self.check_logs(node, server, fresh, kernel, found);
                self.check_rebalance(node, server, kernel, found);
                let formed = fresh.iter().filter(|effect| {
                    matches!(effect, Effect::Mark(mark) if mark.event == Event::Generation.index())
                });
                self.examined.add(Invariant::RebalanceEnds.index(), formed.count() as u64);
            }
            Node::Consumer(consumer) => self.check_consumer(node, consumer, fresh, kernel, found),
            Node::Producer(_) => {}
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        _: &Kernel,
        _: &mut Findings,
    ) {
        for Ledger { log, replication, .. } in &mut self.ledgers {
            replication.follow_disk(node, records, |record| Ledger::change(*log, record));
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        for Ledger { log, replication, .. } in &mut self.ledgers {
            replication.stopped(node);
            replication.follow_disk(node, records, |record| Ledger::change(*log, record));
        }
    }

    fn share_with(&mut self, earlier: &Invariants) {
        for ledger in &mut self.ledgers {
            if let Some(before) = earlier.find(ledger.log) {
                ledger.replication.share_with(&before.replication);
            }
        }
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        let weight = |ledger: &Ledger| {
            let later = later.and_then(|later| later.find(ledger.log));
            size_of::<Ledger>()
                + ledger.replication.heap_size(later.map(|later| &later.replication))
                + ledger.records.weight(later.map(|later| &later.records), |_| 0)
                + ledger.owners.weight(later.map(|later| &later.owners), |_| 0)
        };
        self.ledgers.iter().map(weight).sum::<usize>()
            + self.deliveries.weight(later.map(|later| &later.deliveries), |_| 0)
    }

    fn committed(&self) -> u64 {
        self.committed
    }
}

impl Invariants {
    pub(in crate::kafka) fn judgement(&self, view: &WorldView<Kafka>, check: u8) -> Judgement {
        use Invariant::*;
        let invariant = Invariant::at(check);
        if matches!(invariant, Some(OneOwner | NoSkips | OffsetsAdvance | RebalanceEnds))
            && !view.config().has_group
        {
            return Judgement::not_judged("there are no consumers; add “set consumers 2”");
        }
        let (singular, plural) = match invariant {
            Some(NoSkips) if let Some(log) = self.committed_early() => {
                let why = format!("{log}'s committed offset is beyond what has been processed");
                return Judgement::TooEarly(why);
            }
            Some(RebalanceEnds) if is_rebalancing(view) => {
                return Judgement::TooEarly("a rebalance is in progress".into());
            }
            Some(Epochs) => ("leader epoch", "leader epochs"),
            Some(LogMatching) => ("copied record", "copied records"),
            Some(Consistency) => ("committed copy", "committed copies"),
            Some(Survives) => ("acknowledged record", "acknowledged records"),
            Some(Durability) => ("record", "records"),
            Some(Monotonic) => ("move of a high-water mark", "moves of a high-water mark"),
            Some(KeyOrder | NoDuplicates) => ("record from “send”", "records from “send”"),
            Some(OneOwner) => ("assigned partition", "assigned partitions"),
            Some(NoSkips) => ("processed record", "processed records"),
            Some(OffsetsAdvance) => ("committed offset", "committed offsets"),
            _ => ("rebalance", "rebalances"),
        };
        let of_logs = self.ledgers.iter().map(|ledger| ledger.replication.examined.count(check));
        let judgement =
            Judgement::of(self.examined.count(check) + of_logs.sum::<u64>(), singular, plural);
        if invariant == Some(Durability) { only_when(judgement, "commit") } else { judgement }
    }

    /// An acknowledged record must still be on some broker, even if none leads again.
    pub(in crate::kafka) fn find_loss(&self, config: &Config) -> Option<Finding> {
        self.ledgers.iter().find_map(|ledger| {
            ledger.replication.find_loss(config.is_partitioned().then(|| ledger.log.to_string()))
        })
    }

    /// A partition in which the next owner would skip a record.
    fn committed_early(&self) -> Option<LogId> {
        self.ledgers.iter().find(|it| it.group_offset > it.processed).map(|it| it.log)
    }

    pub(super) fn find(&self, log: LogId) -> Option<&Ledger> {
        self.ledgers.iter().find(|ledger| ledger.log == log)
    }

    fn ledger(&mut self, log: LogId) -> &mut Ledger {
        let found = self.ledgers.binary_search_by_key(&log, |ledger| ledger.log);
        let (Ok(index) | Err(index)) = found;
        if found.is_err() {
            let ledger = Ledger {
                log,
                replication: Checker::new(self.servers),
                records: Chunked::default(),
                newest: Vec::new(),
                processed: 0,
                group_offset: 0,
                owners: Chunked::default(),
            };
            self.ledgers.insert(index, ledger);
        }
        &mut self.ledgers[index]
    }

    fn blame(&mut self, check: Invariant, log: LogId, offset: u64) {
        if self.culprits.iter().all(|(known, ..)| *known != check) {
            self.culprits.push((check, log, offset));
        }
    }

    fn check_logs(
        &mut self,
        node: NodeId,
        server: &Server,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        for replica in &server.replicas {
            let (Some(broker), log) = (replica.broker(), replica.log) else { continue };
            let mut written = fresh.iter().filter_map(|effect| match effect {
                Effect::Write(it) if it.log == log => Some(&it.record),
                _ => None,
            });
            let (ledger, before) = (self.ledger(log), found.len());
            ledger.replication.stepped(node, broker, &mut written, kernel, found);
            if server.config.is_partitioned() {
                for violation in &mut found[before..] {
                    violation.statement = format!("In {log}, {}", violation.statement);
                }
            }
            for offset in ledger.records.len() as u64..broker.mark {
                let Some(entry) = broker.log.get(offset + 1) else { break };
                let rank = self.committed;
                self.ledger(log).records.push((entry.clone(), rank));
                if log == LogId::OFFSETS {
                    found.extend(self.check_offset(entry, kernel));
                } else {
                    self.committed += 1;
                    found.extend(self.check_record(node, log, offset, entry));
                }
            }
        }
    }

    /// A producer's record is committed once, and after its earlier records with the same key.
    fn check_record(
        &mut self,
        node: NodeId,
        log: LogId,
        offset: u64,
        entry: &Entry,
    ) -> Option<Finding> {
        let stamp = Stamp::of(entry)?;
        self.examined.note(Invariant::KeyOrder.index());
        self.examined.note(Invariant::NoDuplicates.index());
        let ledger = self.ledger(log);
        let Some(newest) = ledger.newest.iter_mut().find(|it| it.producer == stamp.producer) else {
            ledger.newest.push(stamp);
            return None;
        };
        if stamp > *newest {
            *newest = stamp;
            return None;
        }
        let stamp_at = |other: u64| Stamp::of(&ledger.records.get(other as usize)?.0);
        let has_overtaken = |other: &u64| {
            stamp_at(*other).is_some_and(|it| it.producer == stamp.producer && it > stamp)
                && ledger.key(*other) == ledger.key(offset)
        };
        let (record, earlier) = (ledger.quote(offset), (0..offset).rev());
        let (check, statement) = match earlier.clone().find(|it| stamp_at(*it) == Some(stamp)) {
            Some(first) => (
                Invariant::NoDuplicates,
                format!("{log} has the record {record} twice, at offsets {first} and {offset}."),
            ),
            None => {
                let later = ledger.quote(earlier.clone().find(has_overtaken)?);
                (
                    Invariant::KeyOrder,
                    format!("{log} has {record} after {later}, which was sent later."),
                )
            }
        };
        self.blame(check, log, offset);
        Some(check.finding(node, statement).key(log).value(record))
    }

    fn check_offset(&mut self, entry: &Entry, kernel: &Kernel) -> Option<Finding> {
        let GroupRecord::Offset { consumer, log, offset, .. } = GroupRecord::decode(entry)? else {
            return None;
        };
        self.examined.note(Invariant::OffsetsAdvance.index());
        let before = core::mem::replace(&mut self.ledger(log).group_offset, offset);
        (offset < before).then(|| {
            let name = kernel.node(consumer).name;
            let statement =
                format!("{name} moved {log}'s committed offset back from {before} to {offset}.");
            Invariant::OffsetsAdvance
                .finding(consumer, statement)
                .key(log)
                .value(offset)
                .expected(before)
        })
    }

    /// By its own clock, a coordinator waits for joins for no more than twice the rebalance timeout.
    fn check_rebalance(
        &mut self,
        node: NodeId,
        server: &Server,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let known = &mut self.rebalances[node.index()];
        let group = server.coordinator().filter(|it| matches!(it.phase, Phase::Joining { .. }));
        let (Some(group), Some(replica)) = (group, server.replicas.last()) else {
            *known = None;
            return;
        };
        let now_us = kernel.node(node).clock.local_us(kernel.now_us);
        let round = (replica.state().epoch, group.generation);
        let since_us = known.filter(|it| (it.0, it.1) == round).map_or(now_us, |it| it.2);
        *known = Some((round.0, round.1, since_us));
        if now_us - since_us > 2 * server.config.rebalance_timeout_us {
            let (name, waited) = (server_name(node), duration_text(now_us - since_us));
            let statement = format!("{name} has been waiting {waited} for the group to rejoin.");
            found.push(
                Invariant::RebalanceEnds
                    .finding(node, statement)
                    .cite(Event::Rebalance.cited().at(node)),
            );
        }
    }

    fn check_consumer(
        &mut self,
        node: NodeId,
        consumer: &Consumer,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        for effect in fresh {
            let Effect::Mark(mark) = effect else { continue };
            match (Event::at(mark.event), consumer.last_processed) {
                (Some(Event::Assign), _) => self.check_assignment(node, consumer, kernel, found),
                (Some(Event::Process), Some(log)) => {
                    found.extend(self.check_delivery(
                        node,
                        log,
                        mark.index,
                        &consumer.config,
                        kernel,
                    ));
                }
                _ => {}
            }
        }
        for cursor in &consumer.cursors {
            let (log, position, ledger) = (cursor.log, cursor.position, self.ledger(cursor.log));
            let skipped = ledger.processed;
            if position > skipped {
                let (name, record) = (kernel.node(node).name, ledger.quote(skipped));
                let statement = format!(
                    "{name} starts {log} at offset {position}, but nobody has processed {record}."
                );
                found.push(Invariant::NoSkips.finding(node, statement).key(log).value(record));
                self.blame(Invariant::NoSkips, log, skipped);
            }
        }
    }

    fn check_assignment(
        &mut self,
        node: NodeId,
        consumer: &Consumer,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let generation = consumer.subscription.generation;
        for log in consumer.cursors.iter().map(|cursor| cursor.log) {
            self.examined.note(Invariant::OneOwner.index());
            let owners = &mut self.ledger(log).owners;
            (owners.len() as u64..=generation).for_each(|_| owners.push(None));
            let owner = owners.get_mut(generation as usize).map(|it| *it.get_or_insert(node));
            if let Some(rival) = owner.filter(|owner| *owner != node) {
                let (first, second) = (kernel.node(rival).name, kernel.node(node).name);
                let statement =
                    format!("{first} and {second} both own {log} in generation {generation}.");
                let violation = Invariant::OneOwner
                    .finding(node, statement)
                    .key(log)
                    .cite(Event::Assign.cited().at(rival))
                    .cite(Event::Assign.cited().at(node));
                found.push(violation.nodes([node, rival]));
            }
        }
    }

    /// Once partitions have been added, a key can have records in several of them. None may be
    /// processed while one that was committed before it still waits in another partition.
    fn check_delivery(
        &mut self,
        node: NodeId,
        log: LogId,
        offset: u64,
        config: &Config,
        kernel: &Kernel,
    ) -> Option<Finding> {
        self.deliveries.push((node, log, offset));
        self.examined.note(Invariant::NoSkips.index());
        let ledger = self.ledger(log);
        ledger.processed = ledger.processed.max(offset + 1);
        self.find(LogId { partition: config.partitions, ..log })?;
        let ledger = self.find(log)?;
        let (key, (_, rank)) = (ledger.key(offset), ledger.records.get(offset as usize)?);
        let mut others =
            self.ledgers.iter().filter(|it| it.log.topic == log.topic && it.log != log);
        let overtaken = others.find_map(|other| {
            let earlier = other.records.partition_point(|(_, it)| it < rank) as u64;
            Some(other.quote((other.processed..earlier).find(|it| other.key(*it) == key)?))
        })?;
        let (name, record) = (kernel.node(node).name, ledger.quote(offset));
        self.blame(Invariant::KeyOrder, log, offset);
        let statement = format!("{name} processed {record} before the earlier record {overtaken}.");
        Some(Invariant::KeyOrder.finding(node, statement).key(log).value(record).value(overtaken))
    }
}

/// Checks that every broker that lost records has caught up, because any of them may be elected. A
/// controller that has lost its metadata may elect one that was not in sync.
pub(in crate::kafka) fn examine_loss(view: &WorldView<Kafka>, check: u8) -> Remains {
    let checker = view.checker();
    let is_on = |ledger: &Ledger| ledger.replication.examined.count(check) > 0;
    let is_about_data =
        matches!(Invariant::at(check), Some(Invariant::Survives | Invariant::Durability));
    if !is_about_data || !checker.ledgers.iter().any(is_on) {
        return Remains::Intact;
    }
    let has_all = |id| checker.ledgers.iter().all(|it| it.replication.is_complete_at(id));
    lost(view, check, checker.find_loss(view.config()))
        .then(|| caught_up(view, view.servers().skip(1), has_all, "a committed record"))
        .then(|| unrecovered(view))
}
