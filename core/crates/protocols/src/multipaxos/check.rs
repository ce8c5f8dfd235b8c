//! Multi-Paxos's safety checks, run after every handler on the server that ran it. The checker
//! decides what is chosen from the acceptors' disks, not from what any server believes. Values are
//! compared by hash, so that a step costs no more in a long run.

use super::declare::{Event, Invariant};
use super::message::{Ballot, Message, Record, Value, Vote};
use super::{MultiPaxos, Node, Role, Server};
use crate::common::checks::remains::{concluded, on_disks};
use crate::draw::StableHasher;
use crate::kit::*;
use crate::renaming::Beside;
use alloc::collections::BTreeSet;
use alloc::format;
use core::hash::{Hash, Hasher};

/// The checker's model of one server.
#[derive(Clone, Debug, Default, Hash)]
struct Known {
    promised: Ballot,
    /// The highest ballot for which the server has sent a Promise, Accepted or Beat.
    given: Ballot,
    /// The latest ballot that the server has led since it started, or `NONE`.
    leads: Ballot,
    /// The number of times that the server has started.
    starts: u32,
    applied: u64,
    /// The size of a phase-2 quorum in this server's ballots.
    quorum: u16,
    /// The number of disk records read so far.
    records: usize,
    /// Votes that are written but not known to be synced: slot, ballot, value hash and record.
    unsynced: Vec<(u64, Ballot, u64, u64)>,
    /// The records on the server's disk, while it is down.
    kept: Beside<Chunked<Record>>,
}

/// The checker's model of one slot.
#[derive(Clone, Debug, Default, Hash)]
struct Slot {
    /// The hash of the first value proposed in each ballot.
    proposals: Vec<(Ballot, u64)>,
    /// For each ballot and value hash, the acceptors that have synced their acceptance.
    votes: Vec<(Ballot, u64, Vec<NodeId>)>,
    /// The first proposal to be chosen.
    chosen: Option<(Ballot, u64)>,
    /// The hash of the first value executed in this slot, and the server that executed it.
    executed: Option<(u64, NodeId)>,
}

/// The state of Multi-Paxos's safety checks.
#[derive(Clone, Debug, Hash)]
pub struct Invariants {
    servers: Vec<Known>,
    slots: Chunked<Slot>,
    /// All slots up to this one are chosen.
    prefix: u64,
    /// Each ballot's leader and that server's start count at the time, sorted by ballot.
    leaders: Chunked<(Ballot, NodeId, u32)>,
    examined: Examined,
}

fn hash(value: &Value) -> u64 {
    let mut hasher = StableHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let known = Known { quorum: majority(servers), ..Known::default() };
        Invariants {
            servers: alloc::vec![known; usize::from(servers)],
            slots: Chunked::default(),
            prefix: 0,
            leaders: Chunked::default(),
            examined: Examined::default(),
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        let Node::Server(server) = process else { return };
        let quorum = server.config.quorums(self.servers.len() as u16).1;
        let known = &mut self.servers[node.index()];
        known.quorum = quorum;
        known.promised = server.promised;
        known.leads = Ballot::NONE;
        known.starts += 1;
        known.applied = 0;
        *known.kept = Chunked::default();
        known.replay_records(records);
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Node::Server(server) = process else { return };
        self.count_synced(node, kernel, found);
        self.check_promises(node, server, fresh, found);
        self.record_responses(node, fresh, kernel);
        self.check_leader(node, server, found);
        let mut last = None;
        for effect in fresh {
            let Effect::Send { message: Message::Accept(accept), .. } = effect else { continue };
            if last == Some(accept) {
                continue; // the same Accept, sent to another peer
            }
            last = Some(accept);
            for (slot, value) in (accept.first..).zip(accept.values.iter()) {
                self.check_proposal(node, slot, accept.ballot, hash(value), found);
            }
        }
        self.check_executed(node, server, found);
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Some(known) = self.servers.get_mut(node.index()) else { return };
        known.replay_records(records);
        self.count_synced(node, kernel, found);
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        if let Some(known) = self.servers.get_mut(node.index()) {
            known.replay_records(records);
            *known.kept = records.clone();
        }
    }

    fn share_with(&mut self, earlier: &Invariants) {
        self.leaders.share(&earlier.leaders);
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        let slot = |slot: &Slot| {
            size_of_val(&*slot.proposals)
                + size_of_val(&*slot.votes)
                + slot.votes.iter().map(|(.., who)| size_of_val(&**who)).sum::<usize>()
        };
        size_of_val(&*self.servers)
            + self.servers.iter().map(|known| size_of_val(&*known.unsynced)).sum::<usize>()
            + self.slots.weight(later.map(|later| &later.slots), slot)
            + self.leaders.weight(later.map(|later| &later.leaders), |_| 0)
    }

    fn committed(&self) -> u64 {
        self.prefix
    }
}

impl Known {
    /// Reads the new disk records, and forgets votes whose records were lost.
    fn replay_records(&mut self, records: &Chunked<Record>) {
        self.unsynced.retain(|(.., write)| *write <= records.len() as u64);
        self.records = self.records.min(records.len());
        for (position, record) in (self.records as u64 + 1..).zip(records.iter_from(self.records)) {
            if let Record::Accepted { vote, .. } = record {
                self.unsynced.push((vote.slot, vote.ballot, hash(&vote.value), position));
            }
        }
        self.records = records.len();
    }
}

fn at_slot(
    check: Invariant,
    node: NodeId,
    slot: u64,
    ballot: Ballot,
    statement: String,
) -> Finding {
    check
        .finding(node, statement)
        .cite(Event::Chosen.cited().index(slot))
        .epoch(ballot.0)
        .index(slot)
        .cells([(node, slot)])
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Agreement | Invariant::P2b) => ("chosen slot", "chosen slots"),
            Some(Invariant::OneProposal) => ("proposal", "proposals"),
            Some(Invariant::OneLeader) => ("ballot with a leader", "ballots with a leader"),
            Some(Invariant::Promises) => ("promise", "promises"),
            Some(Invariant::Durability) => ("executed slot", "executed slots"),
            Some(Invariant::StateMachine) => {
                ("comparison of executed slots", "comparisons of executed slots")
            }
            Some(Invariant::Linearizable | Invariant::Assertions) | None => {
                return Judgement::Unreported;
            }
        };
        self.examined.judgement(check, singular, plural)
    }

    /// Finds a chosen value that no server has any more, either in memory or on disk.
    pub(super) fn find_loss(&self, view: &WorldView<MultiPaxos>) -> Option<Finding> {
        let copy = |vote: &Vote| (vote.slot, hash(&vote.value));
        let kept = self.servers.iter().flat_map(|known| known.kept.iter());
        let mut copies: BTreeSet<_> = kept
            .filter_map(|record| match record {
                Record::Accepted { vote, .. } | Record::Chosen(vote) => Some(copy(vote)),
                Record::Promised(_) => None,
            })
            .collect();
        let mut running = Vec::new();
        for process in view.servers().filter_map(|id| view.process(id)) {
            let Node::Server(server) = process else { continue };
            running.push(&server.log);
            if let Role::Preparing(preparing) = &server.role {
                copies.extend(preparing.said.iter().flatten().flat_map(|it| it.iter()).map(copy));
            }
        }
        (1..).zip(self.slots.iter()).find_map(|(slot, known)| {
            let (ballot, value) = known.chosen?;
            let slots = running.iter().filter_map(|log| log.get(slot));
            let mut held = slots.flat_map(|it| it.accepted.iter().chain(&it.chosen));
            if copies.contains(&(slot, value)) || held.any(|(_, it)| hash(it) == value) {
                return None;
            }
            let statement = format!("No server has the value chosen for slot {slot} any more.");
            let violation = Invariant::Durability
                .finding(NodeId(0), statement)
                .cite(Event::Chosen.cited().index(slot));
            Some(violation.epoch(ballot.0).index(slot))
        })
    }

    fn slot(&mut self, slot: u64) -> Option<&mut Slot> {
        while (self.slots.len() as u64) < slot {
            self.slots.push(Slot::default());
        }
        self.slots.get_mut((slot as usize).checked_sub(1)?)
    }

    /// Records the promises made in this step. A message that is still waiting for a sync has not
    /// been sent, and does not count.
    fn record_responses(&mut self, node: NodeId, fresh: &[EffectOf<Node>], kernel: &Kernel) {
        let durable = kernel.node(node).disk.durable;
        for effect in fresh {
            if let Effect::Send { message, after, .. } = effect
                && let Message::Promise(ballot, _)
                | Message::Accepted(ballot, ..)
                | Message::Beat(ballot, ..) = message
                && after.0 <= durable
            {
                let given = &mut self.servers[node.index()].given;
                *given = (*given).max(*ballot);
            }
        }
    }

    /// P1a: an acceptor never lowers its promise, and never accepts a ballot below it.
    fn check_promises(
        &mut self,
        node: NodeId,
        server: &Server,
        fresh: &[EffectOf<Node>],
        found: &mut Findings,
    ) {
        let known = &mut self.servers[node.index()];
        let (who, promised) = (server_name(node), server.promised);
        let below = fresh.iter().find_map(|effect| match effect {
            Effect::Write(Record::Accepted { vote, .. }) if vote.ballot < known.promised => {
                Some(vote.ballot)
            }
            _ => None,
        });
        let wrong = if promised < known.promised {
            format!(
                "{who} lowered its promise from ballot {} to ballot {}.",
                known.promised.0, promised.0
            )
        } else if let Some(ballot) = below {
            format!(
                "{who} promised ballot {} but accepts a value in ballot {}.",
                known.promised.0, ballot.0
            )
        } else if promised < known.given {
            format!("{who} promised ballot {} but would now accept a lower one.", known.given.0)
        } else {
            String::new()
        };
        if promised > known.promised {
            self.examined.note(Invariant::Promises.index());
        }
        known.promised = promised;
        if !wrong.is_empty() {
            let epoch = promised.0;
            found.push(
                Invariant::Promises
                    .finding(node, wrong)
                    .cite(Event::Promise.cited().at(node))
                    .epoch(epoch),
            );
        }
    }

    /// Each ballot has at most one leader. A restarted server counts as a different leader.
    fn check_leader(&mut self, node: NodeId, server: &Server, found: &mut Findings) {
        let known = &mut self.servers[node.index()];
        let Role::Leader(leading) = &server.role else { return };
        let ballot = leading.ballot;
        if core::mem::replace(&mut known.leads, ballot) == ballot {
            return;
        }
        let starts = known.starts;
        self.examined.note(Invariant::OneLeader.index());
        let position = self.leaders.partition_point(|(known, ..)| *known < ballot);
        match self.leaders.get(position) {
            Some(&(other, first, at_start)) if other == ballot => {
                if (first, at_start) != (node, starts) {
                    let who = if first == node {
                        format!(
                            "{} leads ballot {} again after a restart.",
                            server_name(node),
                            ballot.0
                        )
                    } else {
                        format!(
                            "{} and {} both lead ballot {}.",
                            server_name(first),
                            server_name(node),
                            ballot.0
                        )
                    };
                    let epoch = ballot.0;
                    let at = Invariant::OneLeader
                        .finding(node, who)
                        .cite(Event::Leader.cited().at(first).epoch(epoch));
                    found.push(at.epoch(epoch));
                }
            }
            _ => {
                // This is nearly always an append, because ballots increase.
                let later: Vec<_> = self.leaders.iter_from(position).copied().collect();
                self.leaders.truncate(position);
                self.leaders.push((ballot, node, starts));
                later.into_iter().for_each(|leader| self.leaders.push(leader));
            }
        }
    }

    /// Checks a proposal. Its ballot must have no other value for this slot, and if a lower ballot
    /// has chosen a value, it must be that one (P2b).
    fn check_proposal(
        &mut self,
        node: NodeId,
        slot: u64,
        ballot: Ballot,
        value: u64,
        found: &mut Findings,
    ) {
        self.examined.note(Invariant::OneProposal.index());
        let Some(known) = self.slot(slot) else { return };
        if let Some((first, chosen)) = known.chosen
            && ballot > first
        {
            if value != chosen {
                let statement = format!(
                    "{} proposes a new value for slot {slot} in ballot {}, but ballot {} chose \
                     one.",
                    server_name(node),
                    ballot.0,
                    first.0
                );
                found.push(at_slot(Invariant::P2b, node, slot, ballot, statement));
            }
            return; // no need to record a repeat of the chosen value
        }
        match known.proposals.iter().find(|(of, _)| *of == ballot) {
            Some((_, other)) if *other != value => {
                let statement = format!("Ballot {} proposes two values for slot {slot}.", ballot.0);
                found.push(at_slot(Invariant::OneProposal, node, slot, ballot, statement));
            }
            Some(_) => {}
            None => known.proposals.push((ballot, value)),
        }
    }

    /// Counts the votes that have been synced since the last call.
    fn count_synced(&mut self, node: NodeId, kernel: &Kernel, found: &mut Findings) {
        let disk = &kernel.node(node).disk;
        let unsynced = &mut self.servers[node.index()].unsynced;
        if unsynced.is_empty() {
            return;
        }
        let mut synced = Vec::new();
        unsynced.retain(|(slot, ballot, value, write)| {
            let holds = disk.holds(*write);
            if holds {
                synced.push((*slot, *ballot, *value));
            }
            !holds
        });
        for (slot, ballot, value) in synced {
            self.count_vote(node, slot, ballot, value, found);
        }
    }

    fn count_vote(
        &mut self,
        node: NodeId,
        slot: u64,
        ballot: Ballot,
        value: u64,
        found: &mut Findings,
    ) {
        let leader = ballot.owner(self.servers.len() as u16).unwrap_or(node);
        let quorum = usize::from(self.servers[leader.index()].quorum);
        let Some(known) = self.slot(slot) else { return };
        if known.chosen.is_some_and(|(_, chosen)| chosen == value) {
            return; // already chosen
        }
        let same = |(b, v, _): &(Ballot, u64, Vec<NodeId>)| (*b, *v) == (ballot, value);
        let position = known.votes.iter().position(same).unwrap_or_else(|| {
            known.votes.push((ballot, value, Vec::new()));
            known.votes.len() - 1
        });
        let who = &mut known.votes[position].2;
        if who.contains(&node) {
            return;
        }
        who.push(node);
        if who.len() < quorum {
            return;
        }
        if let Some((first, _)) = known.chosen {
            let statement = format!(
                "Ballot {} chooses a different value for slot {slot} than ballot {} did.",
                ballot.0, first.0
            );
            let nodes = who.clone();
            found.push(
                at_slot(Invariant::Agreement, node, slot, ballot, statement)
                    .cells(nodes.iter().map(|&node| (node, slot)))
                    .nodes(nodes),
            );
            return;
        }
        self.record_chosen(node, slot, ballot, value, found);
    }

    /// Records that a phase-2 quorum has synced a value, and checks P2b.
    fn record_chosen(
        &mut self,
        node: NodeId,
        slot: u64,
        ballot: Ballot,
        value: u64,
        found: &mut Findings,
    ) {
        self.examined.note(Invariant::Agreement.index());
        self.examined.note(Invariant::P2b.index());
        let Some(known) = self.slot(slot) else { return };
        known.chosen = Some((ballot, value));
        let above = known.proposals.iter().find(|(b, other)| *b > ballot && *other != value);
        if let Some((higher, _)) = above.copied() {
            let statement = format!(
                "Slot {slot} is chosen in ballot {}, but ballot {} proposes another value.",
                ballot.0, higher.0
            );
            found.push(at_slot(Invariant::P2b, node, slot, ballot, statement));
        }
        known.votes.retain(|(_, other, _)| *other != value);
        known.proposals.retain(|(b, other)| *b <= ballot && *other != value || *b == ballot);
        let is_chosen = |slot: u64| {
            self.slots.get(slot as usize - 1).is_some_and(|known| known.chosen.is_some())
        };
        let mut prefix = self.prefix;
        while is_chosen(prefix + 1) {
            prefix += 1;
        }
        self.prefix = prefix;
    }

    /// Checks that a server executes the slots in order, executes the same values as every other
    /// server, and executes only chosen values.
    fn check_executed(&mut self, node: NodeId, server: &Server, found: &mut Findings) {
        let from = self.servers[node.index()].applied;
        self.servers[node.index()].applied = server.applied;
        let servers = self.servers.len();
        for slot in from + 1..=server.applied {
            let who = server_name(node);
            let Some((ballot, value)) = server.log.chosen(slot) else {
                let statement =
                    format!("{who} executes slot {} before slot {slot}.", server.applied);
                let at = at_slot(Invariant::StateMachine, node, slot, Ballot::NONE, statement);
                found.push(at);
                continue;
            };
            let (ballot, value) = (*ballot, hash(value));
            let Some(known) = self.slot(slot) else { return };
            match known.executed {
                Some((other, first)) if other != value => {
                    let statement = format!(
                        "{who} executes a different command in slot {slot} than {} did.",
                        server_name(first)
                    );
                    found.push(at_slot(Invariant::StateMachine, node, slot, ballot, statement));
                    continue;
                }
                Some(_) => {
                    self.examined.note(Invariant::StateMachine.index());
                    continue;
                }
                None => known.executed = Some((value, node)),
            }
            match known.chosen {
                Some((_, chosen)) if chosen == value => {
                    self.examined.note(Invariant::Durability.index());
                }
                Some((first, _)) => {
                    let statement = format!(
                        "{who} learns a different value for slot {slot} than ballot {} chose.",
                        first.0
                    );
                    found.push(at_slot(Invariant::Agreement, node, slot, ballot, statement));
                }
                None => {
                    let votes = known.votes.iter().filter(|(_, v, _)| *v == value);
                    let disks = votes.map(|(.., who)| who.len()).max().unwrap_or(0);
                    let statement = format!(
                        "{who} treats slot {slot} as chosen, but it is on {disks} of \
                         {servers} disks."
                    );
                    found.push(at_slot(Invariant::Durability, node, slot, ballot, statement));
                }
            }
        }
    }
}

/// Reports what is left of the chosen values. Each is safe on a phase-2 quorum of intact disks.
pub(super) fn examine_loss(view: &WorldView<MultiPaxos>, check: u8) -> Remains {
    if check != Invariant::Durability.index() {
        return Remains::Intact;
    }
    let checker = view.checker();
    let disks: Vec<Node> = view.servers().filter_map(|id| view.recovered(id)).collect();
    let quorum = checker.servers.iter().map(|it| usize::from(it.quorum)).max().unwrap_or(0);
    let slots = (1..).zip(checker.slots.iter());
    slots.fold(concluded(view, check), |remains, (slot, known)| {
        let Some((_, value)) = known.chosen else { return remains };
        let has_it = |disk: &&Node| {
            let Node::Server(server) = disk else { return false };
            let held = server.log.get(slot).into_iter();
            held.flat_map(|it| it.accepted.iter().chain(&it.chosen)).any(|it| hash(&it.1) == value)
        };
        let copies = disks.iter().filter(has_it).count();
        remains.then(|| on_disks(copies, quorum, || format!("the value of slot {slot}")))
    })
}
