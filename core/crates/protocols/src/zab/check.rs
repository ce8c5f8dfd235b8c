//! The invariants of `Zab.tla`, and that committed writes are durable and linearizable. They are
//! judged against one reference history: whatever any server delivered first at each position.

use super::database::{Database, Txn};
use super::declare::{Event, Invariant};
use super::log::{Log, Record};
use super::server::{Phase, Server};
use super::{Message, Node, Zab, Zxid};
use crate::common::checks::remains::{concluded, on_disks};
use crate::common::checks::survival::first_lost;
use crate::common::checks::survival::kept_nowhere;
use crate::kit::*;
use crate::machine::Command;
use alloc::format;

/// What is known about one server.
#[derive(Clone, Debug, Default)]
struct Observed {
    /// The position and the zxid of its last delivery.
    delivered: (u64, Zxid),
    /// What its first `synced` records add up to.
    disk: Log,
    synced: u64,
    /// The records after those.
    unsynced: Vec<Record>,
}

#[derive(Clone, Debug, Default)]
pub struct Invariants {
    servers: Vec<Observed>,
    history: Chunked<Rc<Txn>>,
    /// The result of `history`.
    database: Database,
    /// The server that completed discovery in each epoch.
    leaders: Chunked<(u64, NodeId)>,
    /// The highest epoch that has reached broadcast.
    established: u64,
    /// The clients' open writes.
    writes: Vec<RequestId>,
    examined: Examined,
}

fn at_cell(check: Invariant, node: NodeId, index: u64, statement: String) -> Finding {
    check.finding(node, statement).cells([(node, index)]).index(index)
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::OneLeader) => ("epoch with a leader", "epochs with a leader"),
            Some(Invariant::Prefix) => ("comparison of deliveries", "comparisons of deliveries"),
            Some(Invariant::LocalOrder | Invariant::GlobalOrder) => ("delivery", "deliveries"),
            Some(Invariant::Integrity) => ("established epoch", "established epochs"),
            Some(Invariant::Durability) => ("committed transaction", "committed transactions"),
            Some(Invariant::Writes) => ("answered write", "answered writes"),
            Some(Invariant::Linearizable | Invariant::Assertions) | None => {
                return Judgement::Unreported;
            }
        };
        self.examined.judgement(check, singular, plural)
    }

    /// A committed transaction must still be on some server, even if none restarts.
    pub(super) fn find_loss(&self, view: &WorldView<Zab>) -> Option<Finding> {
        let mut logs = Vec::new();
        for (id, server) in view.servers().zip(&self.servers) {
            let mut written = server.disk.clone();
            server.unsynced.iter().for_each(|record| written.apply(record));
            logs.push(written);
            if let Some(Node::Server(running)) = view.process(id) {
                logs.extend([running.log.clone(), server.disk.clone()]);
            }
        }
        let index = first_lost(self.history.len(), |place| {
            let (index, txn) = (place as u64 + 1, self.history.get(place));
            logs.iter().any(|log| log.snapshot.index >= index || log.get(index) == txn)
        })?;
        let zxid = self.history.get(index as usize - 1)?.zxid;
        let statement = format!("No server has the committed transaction {zxid} any more.");
        Some(
            Invariant::Durability
                .finding(NodeId(0), statement)
                .because(kept_nowhere())
                .value(zxid)
                .cite(Event::Commit.cited().epoch(zxid.epoch).index(zxid.counter))
                .index(index),
        )
    }

    fn check_deliveries(
        &mut self,
        node: NodeId,
        server: &Server,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let snapshot = &server.log.snapshot;
        let (mut index, mut previous) = self.servers[node.index()].delivered;
        if index < snapshot.index {
            (index, previous) = (snapshot.index, snapshot.zxid);
            if self.history.get(index as usize - 1).is_none_or(|txn| txn.zxid != previous) {
                let name = server_name(node);
                let statement = format!("{name}'s snapshot at {previous} is of another history.");
                found.push(at_cell(Invariant::Prefix, node, index, statement));
            }
        }
        while index < server.database.index
            && let Some(txn) = server.log.get(index + 1)
        {
            index += 1;
            match self.history.get(index as usize - 1) {
                Some(first) if first != txn => {
                    let name = server_name(node);
                    let statement = format!("{name} delivered “{txn}” in place of “{first}”.");
                    found.push(at_cell(Invariant::Prefix, node, index, statement));
                }
                Some(_) => self.examined.note(Invariant::Prefix.index()),
                None => self.extend_history(node, txn, kernel, found),
            }
            check_order(node, index, previous, txn.zxid, found);
            self.examined.note(Invariant::LocalOrder.index());
            self.examined.note(Invariant::GlobalOrder.index());
            previous = txn.zxid;
        }
        self.servers[node.index()].delivered = (index, previous);
    }

    /// A transaction is delivered for the first time.
    fn extend_history(
        &mut self,
        node: NodeId,
        txn: &Rc<Txn>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.history.push(txn.clone());
        self.database.apply(txn);
        self.examined.note(Invariant::Durability.index());
        let (index, zxid) = (self.database.index, txn.zxid);
        let mut copies = 0;
        for (id, server) in (0..).map(NodeId).zip(&mut self.servers) {
            let newly = kernel.node(id).disk.safe.saturating_sub(server.synced) as usize;
            for record in server.unsynced.drain(..newly.min(server.unsynced.len())) {
                server.disk.apply(&record);
                server.synced += 1;
            }
            copies += u16::from(server.disk.get(index) == Some(txn));
        }
        if copies < majority(kernel.servers) {
            let (name, of) = (server_name(node), kernel.servers);
            let statement = format!("{name} committed {zxid}, which is on {copies} of {of} disks.");
            found.push(at_cell(Invariant::Durability, node, index, statement));
        }
        if zxid.epoch < self.established {
            let (name, epoch) = (server_name(node), self.established);
            let statement = format!("{name} delivered {zxid}, but epoch {epoch} began without it.");
            found.push(at_cell(Invariant::Integrity, node, index, statement));
        }
    }

    fn check_leader(&mut self, node: NodeId, server: &Server, found: &mut Findings) {
        let epoch = server.log.current_epoch;
        let known = self.leaders.iter().rev().find(|(known, _)| *known == epoch);
        match known.map(|(_, leader)| *leader) {
            Some(other) if other != node => {
                let first = Event::Leader.cited().at(other).epoch(epoch);
                let (other, name) = (server_name(other), server_name(node));
                let statement = format!("{other} and {name} have both led epoch {epoch}.");
                found.push(Invariant::OneLeader.finding(node, statement).cite(first));
            }
            Some(_) => {}
            None => {
                self.leaders.push((epoch, node));
                self.examined.note(Invariant::OneLeader.index());
            }
        }
        if !server.is_leader() {
            return;
        }
        if epoch > self.established {
            self.established = epoch;
            self.examined.note(Invariant::Integrity.index());
        }
        let index = server.database.index + 1;
        if let Some(missed) = self.history.get(index as usize - 1)
            && missed.zxid.epoch < epoch
        {
            let (name, zxid) = (server_name(node), missed.zxid);
            let statement = format!("{name} leads epoch {epoch} without having delivered {zxid}.");
            found.push(at_cell(Invariant::Integrity, node, index, statement));
        }
    }

    /// The history only grows, and a write enters it after it was requested. So the history is a
    /// linearization if each write is in it, with the same answer, by the time it is answered.
    fn check_client(&mut self, node: NodeId, effect: &EffectOf<Node>, found: &mut Findings) {
        match effect {
            Effect::Send { message: Message::Request(id, command), .. } => {
                self.writes.retain(|open| open.client != node);
                self.writes.extend((!matches!(command, Command::Get(_))).then_some(*id));
            }
            Effect::Reply { request, response, .. } if self.writes.contains(request) => {
                self.examined.note(Invariant::Writes.index());
                if self.database.answer(*request) != Some(response) {
                    let statement = format!(
                        "A write returned “{response}”, which the history does not explain."
                    );
                    found.push(
                        Invariant::Writes
                            .finding(node, statement)
                            .value(response)
                            .operation(*request),
                    );
                }
            }
            _ => {}
        }
    }
}

/// A server must deliver each epoch's transactions from the first on, and epochs in order.
fn check_order(node: NodeId, index: u64, previous: Zxid, zxid: Zxid, found: &mut Findings) {
    let check = if zxid.epoch < previous.epoch {
        Invariant::GlobalOrder
    } else if zxid.epoch == previous.epoch && zxid.counter != previous.counter + 1
        || zxid.epoch > previous.epoch && zxid.counter > 1
    {
        Invariant::LocalOrder
    } else {
        return;
    };
    let statement = format!("{} delivered {zxid} directly after {previous}.", server_name(node));
    found.push(at_cell(check, node, index, statement));
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let servers = alloc::vec![Observed::default(); usize::from(servers)];
        Invariants { servers, ..Invariants::default() }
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
            return fresh.iter().for_each(|effect| self.check_client(node, effect, found));
        };
        self.check_deliveries(node, server, kernel, found);
        if server.is_elected() && server.phase() != Some(Phase::Discovery) {
            self.check_leader(node, server, found);
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        _: &Kernel,
        _: &mut Findings,
    ) {
        if let Some(server) = self.servers.get_mut(node.index()) {
            let known = server.synced as usize + server.unsynced.len();
            server.unsynced.extend(records.iter_from(known).cloned());
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        if let Some(server) = self.servers.get_mut(node.index()) {
            *server =
                Observed { unsynced: records.iter().cloned().collect(), ..Observed::default() };
        }
    }

    fn share_with(&mut self, earlier: &Self) {
        self.history.share(&earlier.history);
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.history.weight(later.map(|it| &it.history), |_| 0) + self.database.values.weight()
    }

    fn committed(&self) -> u64 {
        self.database.index
    }
}

/// A committed transaction is safe on a majority of intact disks. After a loss, a disk may have a
/// transaction without the earlier ones, so each is counted.
pub(super) fn examine_loss(view: &WorldView<Zab>, check: u8) -> Remains {
    if Invariant::at(check) != Some(Invariant::Durability) {
        return Remains::Intact;
    }
    let checker = view.checker();
    let intact = view.servers().zip(&checker.servers).filter(|(id, _)| !view.is_damaged(*id));
    let disks: Vec<&Log> = intact.map(|(_, server)| &server.disk).collect();
    let needed = usize::from(majority(view.kernel().servers));
    (1..).zip(checker.history.iter()).fold(concluded(view, check), |remains, (index, txn)| {
        remains.then(|| {
            let has_it =
                |disk: &&&Log| disk.snapshot.index >= index || disk.get(index) == Some(txn);
            let copies = disks.iter().filter(has_it).count();
            on_disks(copies, needed, || format!("transaction {}", txn.zxid))
        })
    })
}
