//! Paxos's safety checks, run after every handler on the server that ran it. The checker decides
//! what is chosen from the acceptors' disks, not from what any server believes. A proposal is
//! chosen once a majority of the acceptors have synced it, even if some later overwrite it.

use super::declare::{Event, Invariant};
use super::message::{Ballot, Message, Record, Value};
use super::{Attempt, Node, Server};
use crate::common::checks::remains::{lost, on_disks};
use crate::common::checks::survival::{kept_nowhere, only_when};
use crate::kit::*;
use crate::renaming::Beside;
use alloc::format;
use litemap::LiteMap;

/// The checker's model of one server.
#[derive(Clone, Debug, Default, Hash)]
struct Known {
    promised: Ballot,
    accepted: Ballot,
    /// The highest ballot for which the server has sent a Promise or Accepted. A restart does not
    /// release it from that promise.
    given: Ballot,
    /// The number of disk records read so far.
    records: Beside<usize>,
    /// Acceptances that are written but not known to be synced, each with its record's position.
    unsynced: Vec<(Ballot, Value, u64)>,
}

/// The state of Paxos's safety checks.
#[derive(Clone, Debug, Hash)]
pub struct Invariants {
    servers: Vec<Known>,
    /// Values that clients have asked for.
    wanted: Chunked<Value>,
    /// The first value proposed in each ballot.
    proposals: LiteMap<Ballot, Value>,
    /// For each ballot and value, the acceptors that have synced their acceptance.
    votes: LiteMap<Ballot, Vec<(Value, Vec<NodeId>)>>,
    /// The first proposal to be chosen.
    chosen: Option<(Ballot, Value)>,
    /// The first value that any server learned, and the server that learned it.
    learned: Option<(Value, NodeId)>,
    examined: Examined,
}

impl Invariants {
    /// The first proposal that a majority accepted.
    pub(super) fn chosen(&self) -> Option<&(Ballot, Value)> {
        self.chosen.as_ref()
    }

    pub(super) fn judgement(&self, check: u8) -> Judgement {
        match Invariant::at(check) {
            Some(Invariant::Agreement | Invariant::P2b) => match &self.chosen {
                Some(_) => Judgement::Holds("1 chosen value".into()),
                None => Judgement::not_judged("no value has been chosen"),
            },
            Some(Invariant::Validity | Invariant::OneProposal) => {
                Judgement::of(self.proposals.len() as u64, "proposal", "proposals")
            }
            Some(Invariant::Promises) => self.examined.judgement(check, "promise", "promises"),
            Some(Invariant::Durability) => match &self.learned {
                Some(_) => only_when(Judgement::Holds("1 value".into()), "learning it"),
                None => Judgement::not_judged("no server has learned a value"),
            },
            Some(Invariant::Linearizable | Invariant::Assertions) | None => Judgement::Unreported,
        }
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            servers: alloc::vec![Known::default(); usize::from(servers)],
            wanted: Chunked::default(),
            proposals: LiteMap::new(),
            votes: LiteMap::new(),
            chosen: None,
            learned: None,
            examined: Examined::default(),
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, records: &Chunked<Record>) {
        let Node::Server(server) = process else { return };
        let known = &mut self.servers[node.index()];
        known.promised = server.promised;
        known.accepted = accepted(server);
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
        let Node::Server(server) = process else {
            self.record_requests(fresh);
            return;
        };
        self.count_synced(node, kernel, found);
        self.check_promises(node, server, found);
        self.record_responses(node, fresh, kernel);
        if let Attempt::Proposing(ballot, value) = &server.attempt {
            self.check_proposal(node, *ballot, value, found);
        }
        if let Some((ballot, value)) = &server.chosen {
            self.check_learned(node, *ballot, value, found);
        }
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
        }
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        let vote = |(_, of): (&Ballot, &Vec<(Value, Vec<NodeId>)>)| {
            size_of_val(&**of) + of.iter().map(|(_, who)| size_of_val(&**who)).sum::<usize>()
        };
        size_of_val(&*self.servers)
            + self.servers.iter().map(|known| size_of_val(&*known.unsynced)).sum::<usize>()
            + self.wanted.weight(later.map(|later| &later.wanted), |_| 0)
            + self.proposals.len() * size_of::<(Ballot, Value)>()
            + self.votes.len() * size_of::<(Ballot, Vec<(Value, Vec<NodeId>)>)>()
            + self.votes.iter().map(vote).sum::<usize>()
    }

    /// There is only one decree, so this is 1 once a value is chosen.
    fn committed(&self) -> u64 {
        u64::from(self.chosen.is_some())
    }
}

impl Known {
    /// Reads the new disk records, and forgets acceptances whose records were lost.
    fn replay_records(&mut self, records: &Chunked<Record>) {
        self.unsynced.retain(|(_, _, write)| *write <= records.len() as u64);
        *self.records = self.records.min(records.len());
        for (position, record) in (*self.records as u64 + 1..).zip(records.iter_from(*self.records))
        {
            if let Record::Accepted(ballot, value) = record {
                self.unsynced.push((*ballot, value.clone(), position));
            }
        }
        *self.records = records.len();
    }
}

fn accepted(server: &Server) -> Ballot {
    server.accepted.as_ref().map_or(Ballot::NONE, |(ballot, _)| *ballot)
}

impl Invariants {
    /// Records the values that a client requests, for the Validity check.
    fn record_requests(&mut self, fresh: &[EffectOf<Node>]) {
        for effect in fresh {
            if let Effect::Send { message: Message::Request(request, propose), .. } = effect {
                let value = Value { request: *request, text: propose.0.clone() };
                // A client retries only its latest request.
                let latest = self.wanted.iter().rfind(|it| it.request.client == request.client);
                if latest != Some(&value) {
                    self.wanted.push(value);
                }
            }
        }
    }

    /// Records the promises and acceptances sent in this step. A message that is still waiting for
    /// a sync has not been sent, and does not count.
    fn record_responses(&mut self, node: NodeId, fresh: &[EffectOf<Node>], kernel: &Kernel) {
        let durable = kernel.node(node).disk.durable;
        for effect in fresh {
            if let Effect::Send { message, after, .. } = effect
                && let Message::Promise(ballot, _) | Message::Accepted(ballot, _) = message
                && after.0 <= durable
            {
                let given = &mut self.servers[node.index()].given;
                *given = (*given).max(*ballot);
            }
        }
    }

    /// P1a: an acceptor never lowers its promise, and never accepts a ballot below it.
    fn check_promises(&mut self, node: NodeId, server: &Server, found: &mut Findings) {
        let known = &mut self.servers[node.index()];
        let (promised, now) = (server.promised, accepted(server));
        let who = server_name(node);
        let wrong = if promised < known.promised {
            format!(
                "{who} lowered its promise from ballot {} to ballot {}.",
                known.promised.0, promised.0
            )
        } else if now != known.accepted && now < known.promised {
            format!(
                "{who} promised ballot {} but accepts a value in ballot {}.",
                known.promised.0, now.0
            )
        } else if promised < now {
            format!("{who} accepted ballot {} but would still accept a lower one.", now.0)
        } else if promised < known.given {
            format!("{who} promised ballot {} but would now accept a lower one.", known.given.0)
        } else {
            String::new()
        };
        if promised > known.promised {
            self.examined.note(Invariant::Promises.index());
        }
        (known.promised, known.accepted) = (promised, now);
        if !wrong.is_empty() {
            let epoch = promised.0;
            found.push(
                Invariant::Promises
                    .finding(node, wrong)
                    .cite(Event::Promise.cited().at(node))
                    .epoch(epoch)
                    .cells([(node, 1)]),
            );
        }
    }

    /// Checks a proposal. A client must have requested its value, its ballot must have no other
    /// value, and if a lower ballot has chosen a value, it must be that one (P2b).
    fn check_proposal(
        &mut self,
        node: NodeId,
        ballot: Ballot,
        value: &Value,
        found: &mut Findings,
    ) {
        let mut wrong = |check: Invariant, statement| {
            found.push(
                check
                    .finding(node, statement)
                    .value(&value.text)
                    .cite(Event::Prepare.cited().at(node).epoch(ballot.0))
                    .epoch(ballot.0)
                    .index(1),
            );
        };
        let (who, text) = (server_name(node), &value.text);
        if self.wanted.iter().all(|wanted| wanted != value) {
            let statement = format!("{who} proposes {text}, which no client has asked for.");
            wrong(Invariant::Validity, statement);
        }
        if let Some((first, chosen)) = &self.chosen
            && ballot > *first
        {
            if value != chosen {
                let statement = format!(
                    "{who} proposes {text} in ballot {}, but {} is chosen in ballot {}.",
                    ballot.0, chosen.text, first.0
                );
                wrong(Invariant::P2b, statement);
            }
            return; // no need to record a repeat of the chosen value
        }
        match self.proposals.get(&ballot) {
            Some(other) if other != value => {
                let statement =
                    format!("Ballot {} proposes two values, {} and {text}.", ballot.0, other.text);
                wrong(Invariant::OneProposal, statement);
            }
            Some(_) => {}
            None => drop(self.proposals.insert(ballot, value.clone())),
        }
    }

    /// Counts the acceptances that have been synced since the last call.
    fn count_synced(&mut self, node: NodeId, kernel: &Kernel, found: &mut Findings) {
        let disk = &kernel.node(node).disk;
        let unsynced = &mut self.servers[node.index()].unsynced;
        if unsynced.is_empty() {
            return;
        }
        let mut synced = Vec::new();
        unsynced.retain(|(ballot, value, write)| {
            let holds = disk.holds(*write);
            if holds {
                synced.push((*ballot, value.clone()));
            }
            !holds
        });
        for (ballot, value) in synced {
            self.count_vote(node, ballot, value, found);
        }
    }

    fn count_vote(&mut self, node: NodeId, ballot: Ballot, value: Value, found: &mut Findings) {
        if self.chosen.as_ref().is_some_and(|(_, chosen)| *chosen == value) {
            return; // already chosen
        }
        if !self.votes.contains_key(&ballot) {
            self.votes.insert(ballot, Vec::new());
        }
        let Some(of_ballot) = self.votes.get_mut(&ballot) else { return };
        let position =
            of_ballot.iter().position(|(known, _)| *known == value).unwrap_or_else(|| {
                of_ballot.push((value.clone(), Vec::new()));
                of_ballot.len() - 1
            });
        let who = &mut of_ballot[position].1;
        if who.contains(&node) {
            return;
        }
        who.push(node);
        if who.len() > self.servers.len() / 2 {
            let who = who.clone();
            self.record_chosen(&who, ballot, &value, found);
        }
    }

    /// Records that a majority has synced a proposal, and checks Agreement and P2b.
    fn record_chosen(
        &mut self,
        who: &[NodeId],
        ballot: Ballot,
        value: &Value,
        found: &mut Findings,
    ) {
        let node = who[who.len() - 1];
        let violation = |check: Invariant, statement| {
            check
                .finding(node, statement)
                .value(&value.text)
                .cite(Event::Chosen.cited())
                .nodes(who.iter().copied())
                .cells(who.iter().map(|&node| (node, 1)))
                .epoch(ballot.0)
                .index(1)
        };
        if let Some((first, chosen)) = &self.chosen {
            let statement = format!(
                "{} is chosen in ballot {}, but {} was chosen in ballot {}.",
                value.text, ballot.0, chosen.text, first.0
            );
            found.push(violation(Invariant::Agreement, statement));
            return;
        }
        self.chosen = Some((ballot, value.clone()));
        let above = self.proposals.iter().find(|(higher, of)| **higher > ballot && *of != value);
        if let Some((higher, other)) = above {
            let statement = format!(
                "{} is chosen in ballot {}, but ballot {} proposes {}.",
                value.text, ballot.0, higher.0, other.text
            );
            found.push(violation(Invariant::P2b, statement));
        }
    }

    /// Checks that a learned value really is chosen, and that no server learned a different one.
    fn check_learned(&mut self, node: NodeId, ballot: Ballot, value: &Value, found: &mut Findings) {
        let who = server_name(node);
        let violation = |check: Invariant, statement| {
            check
                .finding(node, statement)
                .value(&value.text)
                .cite(Event::Chosen.cited())
                .epoch(ballot.0)
                .index(1)
                .cells([(node, 1)])
        };
        match &self.learned {
            Some((first, other)) if first != value => {
                let statement = format!(
                    "{who} learns that {} is chosen, but {} learned {}.",
                    value.text,
                    server_name(*other),
                    first.text
                );
                found.push(violation(Invariant::Agreement, statement));
            }
            Some(_) => return,
            None => self.learned = Some((value.clone(), node)),
        }
        let is_really_chosen = self.chosen.as_ref().is_some_and(|(_, chosen)| chosen == value);
        if !is_really_chosen {
            // If a majority has synced it, it is a second chosen value, which Agreement reports.
            let votes = self.votes.get(&ballot).into_iter().flatten();
            let disks =
                votes.filter(|(of, _)| of == value).map(|(_, who)| who.len()).sum::<usize>();
            let statement = format!(
                "{who} treats {} as chosen in ballot {}, but it is on {disks} of {} disks.",
                value.text,
                ballot.0,
                self.servers.len()
            );
            if disks <= self.servers.len() / 2 {
                found.push(violation(Invariant::Durability, statement));
            }
        }
    }
}

/// Reports what is left of the chosen value. It is safe on a majority of undamaged disks.
pub(super) fn examine_loss(view: &WorldView<super::Paxos>, check: u8) -> Remains {
    let (Some(Invariant::Durability), Some((ballot, value))) =
        (Invariant::at(check), &view.checker().chosen)
    else {
        return Remains::Intact;
    };
    let has_it = |node: &Node| {
        let Node::Server(server) = node else { return false };
        server.accepted.iter().chain(&server.chosen).any(|(_, it)| it == value)
    };
    let copies = view.servers().filter_map(|id| view.recovered(id)).filter(has_it).count();
    let may_have_it = |id| view.is_damaged(id) || view.process(id).is_some_and(has_it);
    let loss = (copies == 0 && !view.servers().any(may_have_it)).then(|| {
        let statement = format!("No server has the chosen value {} any more.", value.text);
        let finding = Invariant::Durability.finding(NodeId(0), statement).because(kept_nowhere());
        finding.value(&value.text).cite(Event::Chosen.cited()).epoch(ballot.0).index(1)
    });
    let needed = usize::from(majority(view.kernel().servers));
    lost(view, check, loss).then(|| on_disks(copies, needed, || "the chosen value".into()))
}
