//! A Paxos server, in which "each process plays the role of proposer, acceptor, and learner"
//! (Lamport, "Paxos Made Simple", 2001, §2.5). This file has the server's state, its recovery and
//! the learner (§2.3). Phases 1 and 2 are in `proposer` and `acceptor`.
//!
//! Each safety rule is a flag in `Rules` that a scenario can switch off, and the server must not
//! panic whichever are off. For the same reason, `cx.ensure` asserts only what holds regardless of
//! bugs and disk faults. The rest is left to `check`, which can explain a violation.

mod acceptor;
mod actor;
mod proposer;

use super::declare::Event;
use super::machine::{Chosen, Propose};
use super::message::{Ballot, Message, Proposal, Record, Value};
use super::{Config, Node, Rule, Timer};
use crate::common::parts::loopback::Loopback;
use crate::kit::*;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A learner keeps a tally for at most this many ballots.
const BALLOTS_COUNTED: usize = 16;

/// What a proposer is doing.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Attempt {
    /// Idle, or backing off after a refusal.
    None,
    /// In phase 1 of this ballot. Holds each acceptor's promise, with the proposal that it
    /// reported, and the number of promises counted.
    Preparing(Ballot, Vec<Option<Option<Proposal>>>, u16),
    /// In phase 2 of this ballot, proposing this value.
    Proposing(Ballot, Value),
}

/// A learner's tally of the acceptances of one proposal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vote {
    /// The proposal's ballot.
    pub ballot: Ballot,
    /// The proposal's value.
    pub value: Value,
    /// Whether each acceptor has accepted it.
    pub from: Vec<bool>,
    /// The number of acceptances. With the `count-twice` bug, duplicates count too.
    pub count: u16,
}

/// A server that is proposer, acceptor and learner.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    pub(super) config: Rc<Config>,
    // The acceptor persists "the highest-numbered proposal that it has ever accepted and the number
    // of the highest-numbered prepare request to which it has responded" (§2.2).
    /// Invariant: the promise never decreases, and no lower ballot is accepted (P1a).
    pub(super) promised: Ballot,
    /// Invariant: the accepted proposal's ballot is at most `promised`.
    pub(super) accepted: Option<Proposal>,
    /// The writes that persist `promised` and `accepted`. Responses wait until they are synced.
    promise_write: WriteId,
    accept_write: WriteId,
    // The proposer persists the highest ballot that it has tried (§2.5).
    /// Invariant: every new ballot is higher than this, so none is used twice.
    pub(super) tried: Ballot,
    tried_write: WriteId,
    /// The highest promise reported by any refusal.
    pub(super) heard: Ballot,
    /// Invariant: an attempt in progress has the ballot `tried`, and a client is waiting for it.
    pub(super) attempt: Attempt,
    /// The values of the clients that are waiting for a reply. Invariant: empty once `chosen` is
    /// set.
    pub(super) waiting: Vec<Value>,
    // The learner's state is volatile.
    pub(super) votes: Vec<Vote>,
    /// Invariant: once set, it never changes, and the server starts no more ballots.
    pub(super) chosen: Option<Proposal>,
    loopback: Loopback<Message>,
    pub(super) durable: WriteId,
    /// Whether the server alters the values that it proposes. A restart clears this.
    pub(super) is_traitor: bool,
}

impl Server {
    /// Recovers the persistent state by replaying the records on disk.
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Server, BootError> {
        let mut server = Server {
            config: config.clone(),
            promised: Ballot::NONE,
            accepted: None,
            promise_write: WriteId::NONE,
            accept_write: WriteId::NONE,
            tried: Ballot::NONE,
            tried_write: WriteId::NONE,
            heard: Ballot::NONE,
            attempt: Attempt::None,
            waiting: Vec::new(),
            votes: Vec::new(),
            chosen: None,
            loopback: Loopback::new(),
            durable: cx.written(),
            is_traitor: false,
        };
        replay(disk, |record, _| match record {
            Record::Tried(ballot) => server.tried = *ballot,
            Record::Promised(ballot) => server.promised = *ballot,
            Record::Accepted(ballot, value) => {
                server.accepted = Some((*ballot, value.clone()));
                if config.rules.is_on(Rule::AcceptIsAPromise) {
                    server.promised = server.promised.max(*ballot);
                }
            }
        })?;
        Ok(server)
    }

    // ---- Handlers ----

    /// Handles an incoming message, and then any that the server sent to itself.
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        self.handle(from, message, cx);
        self.drain_loopback(cx);
    }

    fn handle(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Prepare(ballot) => self.on_prepare(from, *ballot, cx),
            Message::Promise(ballot, accepted) => self.on_promise(from, *ballot, accepted, cx),
            Message::Accept(ballot, value) => self.on_accept(from, *ballot, value, cx),
            Message::Accepted(ballot, value) => self.on_accepted(from, *ballot, value, cx),
            Message::Nack(ballot, promised) => self.on_nack(*ballot, *promised, cx),
            Message::Chosen(ballot, value) => {
                if self.chosen.is_none() {
                    cx.event(Event::Learn).peer(from).epoch(ballot.0).index(1).emit();
                }
                self.learn(*ballot, value, cx);
            }
            Message::Request(id, propose) => self.on_client(*id, propose, cx),
            Message::Reply(..) => {}
        }
    }

    /// Starts a new ballot when the current one times out or the back-off ends.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        if timer == Timer::Round && !self.waiting.is_empty() {
            self.prepare(cx);
            self.drain_loopback(cx);
        }
    }

    /// Handles a completed sync, which may release messages that the server sent to itself.
    pub fn on_durable(&mut self, upto: WriteId, cx: &mut Context) {
        self.durable = upto;
        self.drain_loopback(cx);
    }

    /// Replies with the chosen value if it is known, and otherwise proposes the client's value.
    fn on_client(&mut self, id: RequestId, propose: &Propose, cx: &mut Context) {
        let value = Value { request: id, text: propose.0.clone() };
        if let Some((_, chosen)) = self.chosen.clone() {
            self.answer(&value, &chosen, cx);
            return;
        }
        let is_new = self.waiting.iter().all(|known| known.request != id);
        let idle = self.waiting.is_empty();
        if is_new {
            self.waiting.push(value);
        }
        if idle {
            self.prepare(cx);
        }
    }

    // ---- Learning a chosen value (§2.3) ----

    /// Counts an acceptance. "The acceptors could respond with their acceptances to some set of
    /// distinguished learners" (§2.3). Here, that is the ballot's proposer.
    fn on_accepted(&mut self, from: NodeId, ballot: Ballot, value: &Value, cx: &mut Context) {
        if self.chosen.is_some() {
            return;
        }
        let rules = self.config.rules;
        let same = |vote: &Vote| {
            vote.value == *value && (vote.ballot == ballot || !rules.is_on(Rule::OneBallot))
        };
        let position = self.votes.iter().position(same).unwrap_or_else(|| {
            if self.votes.len() == BALLOTS_COUNTED {
                self.votes.remove(0);
            }
            let from = alloc::vec![false; usize::from(cx.servers())];
            self.votes.push(Vote { ballot, value: value.clone(), from, count: 0 });
            self.votes.len() - 1
        });
        let vote = &mut self.votes[position];
        let Some(has_accepted) = vote.from.get_mut(from.index()) else { return };
        if !core::mem::replace(has_accepted, true) || !rules.is_on(Rule::ASet) {
            vote.count += 1;
        }
        if vote.count < self.quorum(cx) {
            return;
        }
        // "A value is chosen when a single proposal with that value has been accepted by a
        // majority of the acceptors" (§2.5).
        cx.event(Event::Chosen).epoch(ballot.0).index(1).emit();
        self.learn(ballot, value, cx);
        send_all(cx.peers(), Message::Chosen(ballot, value.clone()), cx);
    }

    /// Records the chosen value and replies to the waiting clients. This need not be persisted,
    /// because "a learner can have a proposer issue a proposal" to find the value again (§2.3).
    fn learn(&mut self, ballot: Ballot, value: &Value, cx: &mut Context) {
        if self.chosen.is_some() {
            return;
        }
        self.chosen = Some((ballot, value.clone()));
        self.attempt = Attempt::None;
        self.votes.clear();
        cx.cancel_timer(Timer::Round);
        cx.applied(1, Some(value.request));
        for pending in core::mem::take(&mut self.waiting) {
            self.answer(&pending, value, cx);
        }
    }

    fn answer(&mut self, pending: &Value, chosen: &Value, cx: &mut Context) {
        let id = pending.request;
        cx.read_at(1, id);
        let reply = Message::Reply(id, ClientReply::Result(Chosen(chosen.text.clone())));
        cx.send(id.client, reply, WriteId::NONE);
    }

    // ---- Quorums and sending ----

    /// A majority of the acceptors.
    pub(super) fn quorum(&self, cx: &Context) -> u16 {
        self.config.quorum(cx.servers())
    }

    /// "An acceptor records its intended response in stable storage before actually sending
    /// the response" (§2.5).
    fn send(&mut self, to: NodeId, message: Message, after: WriteId, cx: &mut Context) {
        let sync = self.config.rules.is_on(Rule::SyncBeforeAnswer);
        self.loopback.send(to, message, if sync { after } else { WriteId::NONE }, cx);
    }

    /// Handles the messages that the server sent to itself, once their writes are synced.
    fn drain_loopback(&mut self, cx: &mut Context) {
        while let Some(message) = self.loopback.receive(self.durable) {
            self.handle(cx.id(), &message, cx);
        }
    }
}
