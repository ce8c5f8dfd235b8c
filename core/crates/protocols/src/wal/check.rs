//! The checks. They take each write from the request that its client sent, not from the server's
//! log, and apply it to a model of the store.

use super::declare::{Config, Event, Invariant};
use super::record::Record;
use super::server::Server;
use super::{Message, Node};
use crate::kit::*;
use crate::machine::{Answer, Command, KeyValue};
use alloc::format;
use core::ops::Range;

/// What a correct store holds after some writes.
#[derive(Clone, Debug, Default)]
struct Model {
    values: KeyValue,
    /// The log sequence number of the last write applied.
    lsn: u64,
    /// Each client's latest write, with its log sequence number and its answer.
    latest: Vec<(RequestId, u64, Answer)>,
}

impl Model {
    /// A write counts once, however often the server logs it.
    fn apply(&mut self, lsn: u64, (id, command): &(RequestId, Command)) {
        self.lsn = lsn;
        if !self.latest.iter().any(|(it, ..)| it.client == id.client && it.number >= id.number) {
            self.latest.retain(|(it, ..)| it.client != id.client);
            self.latest.push((*id, lsn, self.values.apply(command)));
        }
    }
}

/// What the checker knows about one server.
#[derive(Clone, Debug, Default)]
pub(super) struct Observed {
    /// The writes in the order of their log sequence numbers.
    writes: Chunked<(RequestId, Command)>,
    model: Model,
    /// The highest log sequence number that a client has been told about.
    pub acknowledged: u64,
    /// How many writes the last recovery found, until the server accepts another.
    last_found: Option<u64>,
    /// The highest acknowledged write that a recovery has had to find.
    recovered: u64,
    is_down: bool,
    has_just_booted: bool,
    is_recovery_unchecked: bool,
    /// The records on the disk with their positions, for the picture.
    pub disk: Vec<(u64, Record)>,
    /// The records that have been deleted, and those that a crash has cut off, since the last log
    /// record was written. The picture strikes them through.
    pub deleted: Vec<Record>,
    pub discarded: Vec<Record>,
    /// The log sequence numbers that the latest sync has covered, for the picture.
    pub latest_sync: Range<u64>,
    /// The acknowledged writes that the last recovery did not find, for the picture.
    pub lost: Vec<Command>,
    /// Each client's latest refused write, until the server logs it, for the picture.
    pub refused: Vec<RequestId>,
}

/// The checks' state.
#[derive(Clone, Debug)]
pub struct Invariants {
    requests: Chunked<(RequestId, Command)>,
    pub(super) servers: Vec<Observed>,
    examined: Examined,
}

impl Observed {
    /// Compares what the server has found on its disk with what it must find.
    fn check_boot(
        &mut self,
        node: NodeId,
        server: &Server,
        examined: &mut Examined,
        found: &mut Findings,
    ) {
        examined.add(Invariant::Durable.index(), self.acknowledged.saturating_sub(self.recovered));
        examined.add(Invariant::Repeatable.index(), (self.last_found > Some(0)).into());
        let (name, last) = (server_name(node), server.last_lsn);
        let is_missing = |lsn: &u64| !server.redo.iter().any(|entry| entry.lsn == *lsn);
        let missing = (server.memory.lsn + 1..=self.acknowledged).filter(is_missing);
        let lost = missing.filter_map(|lsn| self.writes.get(lsn as usize - 1));
        let lost: Vec<&(RequestId, Command)> = lost.collect();
        self.lost = lost.iter().map(|(_, command)| command.clone()).collect();
        if let Some((id, command)) = lost.first() {
            let statement = format!("{name} acknowledged “{command}”, but has lost it.");
            found.push(
                Invariant::Durable
                    .finding(node, statement)
                    .value(command)
                    .operation(*id)
                    .cite(Event::Recover.cited().at(node)),
            );
        }
        if let Some(before) = self.last_found.filter(|&before| before > 0 && before != last) {
            let statement = format!(
                "{name}'s recovery reached record {last}, but an earlier one reached {before}."
            );
            found.push(
                Invariant::Repeatable
                    .finding(node, statement)
                    .value(last)
                    .expected(before)
                    .cite(Event::Recover.cited().at(node)),
            );
        }
        (self.last_found, self.acknowledged) = (Some(last), self.acknowledged.min(last));
        self.writes.truncate(self.writes.len().min(last as usize));
        self.recovered = self.acknowledged;
        // The model starts over only if the server has lost writes that it had applied.
        if self.model.lsn > last {
            self.model = Model::default();
        }
        for (lsn, write) in
            (self.model.lsn + 1..).zip(self.writes.iter_from(self.model.lsn as usize))
        {
            self.model.apply(lsn, write);
        }
        self.is_recovery_unchecked = true;
    }

    fn check_recovered(&self, node: NodeId, server: &Server, found: &mut Findings) {
        if server.memory.values != self.model.values {
            let (name, lsn) = (server_name(node), server.memory.lsn);
            let statement = format!("{name}'s memory is not the result of writes 1 to {lsn}.");
            found.push(
                Invariant::Prefix.finding(node, statement).cite(Event::Recover.cited().at(node)),
            );
        }
    }

    /// The answer that a request must get now, if the server may answer it at all.
    fn acknowledge(&mut self, (id, command): &(RequestId, Command)) -> Option<Answer> {
        if let Command::Get(_) = command {
            return Some(self.model.values.apply(command));
        }
        let (_, lsn, answer) = self.model.latest.iter().find(|(it, ..)| it == id)?;
        self.acknowledged = self.acknowledged.max(*lsn);
        Some(answer.clone())
    }

    fn logged(&mut self, lsn: u64, request: &(RequestId, Command)) {
        self.last_found = None;
        self.refused.retain(|it| *it != request.0);
        if lsn > self.writes.len() as u64 {
            self.writes.push(request.clone());
        }
    }
}

/// Compares a refusal with the records that are really on the disk.
fn check_refusal(node: NodeId, config: &Config, records: u64) -> Option<Finding> {
    let needed = records + config.other_files + config.reserve + 1;
    (config.disk_size == 0 || needed <= config.disk_size).then(|| {
        let statement =
            format!("{} refuses a write, although its disk has room.", server_name(node));
        Invariant::Refusals.finding(node, statement)
    })
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let is_unrecovered = |it: &Observed| it.is_down && it.acknowledged > 0;
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Durable) => {
                if let Some(place) = self.servers.iter().position(is_unrecovered) {
                    let name = server_name(NodeId(place as u16));
                    return Judgement::TooEarly(format!(
                        "{name} is down, and has yet to recover its writes"
                    ));
                }
                ("acknowledged write before a restart", "acknowledged writes before a restart")
            }
            Some(Invariant::Prefix) => {
                ("recovery that found a record", "recoveries that found a record")
            }
            Some(Invariant::Repeatable) => ("repeated recovery", "repeated recoveries"),
            Some(Invariant::Refusals) => ("refusal", "refusals"),
            _ => ("reply", "replies"),
        };
        self.examined.judgement(check, singular, plural)
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let servers = alloc::vec![Observed::default(); servers.into()];
        Invariants { requests: Chunked::default(), servers, examined: Examined::default() }
    }

    fn booted(&mut self, node: NodeId, _: &Node, _: &Chunked<Record>) {
        if let Some(observed) = self.servers.get_mut(node.index()) {
            (observed.has_just_booted, observed.is_down) = (true, false);
        }
    }

    fn ended(&mut self, node: NodeId, _: &Chunked<Record>) {
        if let Some(observed) = self.servers.get_mut(node.index()) {
            observed.is_down = true;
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
        let Node::Server(server) = process else {
            for effect in fresh {
                if let Effect::Send { message: Message::Request(id, command), .. } = effect {
                    self.requests.push((*id, command.clone()));
                }
            }
            return;
        };
        let observed = &mut self.servers[node.index()];
        if core::mem::take(&mut observed.has_just_booted) {
            observed.check_boot(node, server, &mut self.examined, found);
        }
        let request = |id: RequestId| self.requests.iter().rfind(|(it, _)| *it == id);
        let disk = &kernel.node(node).disk;
        let mut records = disk.written.saturating_sub(disk.compacted);
        for effect in fresh {
            match effect {
                Effect::Write(_) => records += 1,
                Effect::Mark(mark) if mark.event == Event::Refuse.index() => {}
                Effect::Send { message: Message::NoSpace(id), .. } => {
                    observed.refused.retain(|it| it.client != id.client);
                    observed.refused.push(*id);
                    self.examined.note(Invariant::Refusals.index());
                    found.extend(check_refusal(node, &server.config, records));
                }
                Effect::Mark(mark) if mark.event == Event::Sync.index() => {
                    observed.latest_sync = mark.index + 1 - mark.epoch..mark.index + 1;
                }
                Effect::Mark(mark) => {
                    let id = mark.peer.map(|client| RequestId { client, number: mark.epoch });
                    let Some(request) = id.and_then(request) else { continue };
                    observed.logged(mark.index, request);
                    if mark.event == Event::Apply.index() {
                        observed.model.apply(mark.index, request);
                    }
                }
                Effect::Send { message: Message::Reply(id, answer), .. } => {
                    let Some(request) = request(*id) else { continue };
                    self.examined.note(Invariant::Replies.index());
                    if observed.acknowledge(request).as_ref() != Some(answer) {
                        let (name, command) = (server_name(node), &request.1);
                        let statement =
                            format!("{name} wrongly answers “{command}” with {answer}.");
                        found.push(
                            Invariant::Replies
                                .finding(node, statement)
                                .value(answer)
                                .operation(*id),
                        );
                    }
                }
                _ => {}
            }
        }
        if !server.is_recovering() && core::mem::take(&mut observed.is_recovery_unchecked) {
            self.examined.add(Invariant::Prefix.index(), (server.last_lsn > 0).into());
            observed.check_recovered(node, server, found);
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        _: &mut Findings,
    ) {
        let Some(observed) = self.servers.get_mut(node.index()) else { return };
        let Observed { disk, deleted, discarded, .. } = observed;
        let compacted = kernel.node(node).disk.compacted;
        deleted.extend(disk.extract_if(.., |it| it.0 <= compacted).map(|it| it.1));
        discarded.extend(disk.extract_if(.., |it| it.0 > records.len() as u64).map(|it| it.1));
        let known = disk.last().map_or(compacted, |(position, _)| *position);
        for record in records.iter_from(known as usize) {
            // A new log record replaces all that was removed, and a new table only the tables.
            for removed in [&mut *deleted, &mut *discarded] {
                removed.retain(|it| record.is_table() && !it.is_table());
            }
        }
        disk.extend((known + 1..).zip(records.iter_from(known as usize).cloned()));
    }

    fn share_with(&mut self, earlier: &Invariants) {
        self.requests.share(&earlier.requests);
        for (observed, earlier) in self.servers.iter_mut().zip(&earlier.servers) {
            observed.writes.share(&earlier.writes);
        }
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        let servers = self.servers.iter().enumerate().map(|(place, observed)| {
            let writes = later.map(|later| &later.servers[place].writes);
            observed.writes.weight(writes, |_| 0) + size_of_val(&*observed.disk)
        });
        self.requests.weight(later.map(|later| &later.requests), |_| 0) + servers.sum::<usize>()
    }

    fn committed(&self) -> u64 {
        self.servers.iter().map(|observed| observed.acknowledged).sum()
    }
}
