//! A Multi-Paxos server, following "Paxos Made Simple" §3. A stable leader runs phase 1 once for
//! all slots. Later papers add catch-up for learners, client sessions, leases and flexible quorums.
//! This file has the server's state, its recovery and the message dispatch. The three roles are in
//! `acceptor`, `leader` and `learner`.
//!
//! Each safety rule is a flag in `Rules` that a scenario can switch off, and the server must not
//! panic whichever are off. For the same reason, `cx.ensure` asserts only what holds regardless of
//! bugs and disk faults. The rest is left to `check`, which can explain a violation.

mod acceptor;
mod actor;
mod leader;
mod learner;

use super::log::Log;
use super::message::{Ballot, Message, Record, Value, Vote};
use super::{Config, Node, Rule, Timer};
use crate::common::parts::loopback::Loopback;
use crate::kit::*;
use crate::machine::{Answer, KeyValue};
use litemap::LiteMap;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A server's current role. It is an acceptor and a learner in all three.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// Is not proposing. Holds the current leader, if it is known.
    Follower(Option<NodeId>),
    /// Is running phase 1 to become leader.
    Preparing(Preparing),
    /// Has completed phase 1, and runs phase 2 for each slot.
    Leader(Leading),
}

/// A proposer's state in phase 1, which covers all slots from `first` on.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Preparing {
    /// The ballot being prepared.
    pub ballot: Ballot,
    /// The first slot that this server does not know to be chosen.
    pub first: u64,
    /// The votes that each acceptor reported, or `None` if it has not promised yet.
    pub said: Vec<Option<Rc<[Vote]>>>,
}

/// A leader's state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leading {
    /// The leader's ballot. Invariant: this server owns it, so no other server can lead it.
    pub ballot: Ballot,
    /// The slot for the next command. Invariant: it is above every slot proposed in this ballot, so
    /// that no slot gets two values.
    pub next: u64,
    /// The last slot recovered in phase 1. Lease reads wait until it is executed.
    pub taken_over: u64,
    /// The proposals that are not yet known to be chosen, by slot.
    pub open: LiteMap<u64, Proposal>,
    /// When the lease from each acceptor expires, in local µs.
    pub leases_us: Vec<u64>,
}

/// A leader's proposal for one slot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Proposal {
    /// The proposed value.
    pub value: Value,
    /// Whether each acceptor has accepted it.
    pub accepted: Vec<bool>,
    /// When it was last sent, in local µs.
    pub sent_us: u64,
}

/// A server that is acceptor, learner and sometimes leader.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    pub(super) config: Rc<Config>,
    // The acceptor persists its promise, and the accepted proposals in `log`.
    /// One promise covers all slots. Invariant: it never decreases, and no lower ballot is accepted
    /// (P1a).
    pub(super) promised: Ballot,
    pub(super) promise_write: WriteId,
    pub(super) log: Log,
    /// The lease that this acceptor has granted: its expiry in local µs, and the holder's ballot.
    /// Invariant: until it expires, no other server gets a promise.
    pub(super) lease: (u64, Ballot),
    // The proposer's state is volatile.
    /// Invariant: a leader has promises from a quorum that intersects every phase-2 quorum, and
    /// steps down before it prepares a new ballot.
    pub(super) role: Role,
    /// The highest ballot that this server has tried, or has seen in a refusal.
    heard: Ballot,
    // The learner's state is rebuilt from the log after a restart.
    /// The last slot executed. Invariant: slots are executed in order, so between handlers this
    /// equals `log.prefix()`.
    pub(super) applied: u64,
    pub(super) machine: KeyValue,
    /// For each client, the number and result of its last executed command.
    sessions: LiteMap<NodeId, (u64, Answer)>,
    /// The earliest time at which to ask for missing slots again, in local µs.
    ask_again_us: u64,
    loopback: Loopback<Message>,
    pub(super) durable: WriteId,
}

impl Server {
    /// Whether this server has executed the request.
    pub(super) fn has_executed(&self, id: RequestId) -> bool {
        self.sessions.get(&id.client).is_some_and(|(last, _)| *last >= id.number)
    }

    /// Recovers the persistent state by replaying the records on disk.
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Server, BootError> {
        let mut server = Server {
            config: config.clone(),
            promised: Ballot::NONE,
            promise_write: WriteId::NONE,
            log: Log::default(),
            lease: (0, Ballot::NONE),
            role: Role::Follower(None),
            heard: Ballot::NONE,
            applied: 0,
            machine: KeyValue::default(),
            sessions: LiteMap::new(),
            ask_again_us: 0,
            loopback: Loopback::new(),
            durable: cx.written(),
        };
        let mut known = 0;
        replay(disk, |record, _| match record {
            Record::Promised(ballot) => server.promised = server.promised.max(*ballot),
            Record::Accepted { vote, known: prefix } => {
                // The record's chosen prefix refers to the log as it was before this vote.
                server.mark_accepted_as_chosen(known, *prefix);
                known = known.max(*prefix);
                server.promised = server.promised.max(vote.ballot);
                server.log.accept(vote, WriteId::NONE);
            }
            Record::Chosen(vote) => {
                server.log.choose(vote.slot, vote.ballot, &vote.value);
            }
        })?;
        server.execute(cx);
        // Leases are not persisted, so assume that one was granted just before the restart.
        if config.by_lease && config.rules.is_on(Rule::LeaseOverRestart) {
            server.lease = (cx.now_us() + config.lease_us, Ballot::NONE);
        }
        server.reset_election_timer(cx);
        Ok(server)
    }

    /// Marks the accepted values in the slots after `from`, up to `upto`, as chosen. A slot that
    /// has its own Chosen record keeps that value.
    fn mark_accepted_as_chosen(&mut self, from: u64, upto: u64) {
        for slot in from + 1..=upto {
            let accepted = self.log.get(slot).and_then(|known| known.accepted.clone());
            if let Some((ballot, value)) = accepted {
                self.log.choose(slot, ballot, &value);
            }
        }
    }

    // ---- Handlers ----

    /// Handles an incoming message, and then any that the server sent to itself.
    pub fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        self.handle(from, message, cx);
        self.drain_loopback(cx);
    }

    fn handle(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Prepare(ballot, first) => self.on_prepare(from, *ballot, *first, cx),
            Message::Promise(ballot, votes) => self.on_promise(from, *ballot, votes, cx),
            Message::Accept(accept) => self.on_accept(from, accept, cx),
            Message::Accepted(ballot, first, count) => {
                self.on_accepted(from, *ballot, *first, *count, cx);
            }
            Message::Nack(ballot, promised) => self.on_nack(*ballot, *promised, cx),
            Message::Heartbeat(ballot, chosen, sent_us) => {
                self.on_heartbeat(from, *ballot, *chosen, *sent_us, cx);
            }
            Message::Beat(ballot, _, sent_us) => self.on_beat(from, *ballot, *sent_us, cx),
            Message::Missing(slot) => self.on_missing(from, *slot, cx),
            Message::Chosen(first, values) => self.on_chosen(from, *first, values, cx),
            Message::Request(id, command) => self.on_client(*id, command, cx),
            Message::Reply(..) => {}
        }
    }

    /// Handles an expired timer.
    pub fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match (timer, &self.role) {
            (Timer::Election, Role::Follower(_) | Role::Preparing(_)) => self.prepare(cx),
            (Timer::Heartbeat, Role::Leader(_)) => self.send_heartbeats(cx),
            _ => {}
        }
        self.drain_loopback(cx);
    }

    /// Handles a completed sync, which may release messages that the server sent to itself.
    pub fn on_durable(&mut self, upto: WriteId, cx: &mut Context) {
        self.durable = upto;
        self.drain_loopback(cx);
    }

    /// Raises the promise to `ballot`, and steps down if this server's own ballot is lower.
    fn raise_promise(&mut self, ballot: Ballot, cx: &mut Context) {
        if ballot > self.promised {
            self.promised = ballot;
        }
        let own = match &self.role {
            Role::Follower(_) => return,
            Role::Preparing(preparing) => preparing.ballot,
            Role::Leader(leading) => leading.ballot,
        };
        if ballot > own {
            self.step_down(cx);
        }
    }

    /// The timeout is random, because two proposers with equal timeouts would keep outbidding
    /// each other (§2.4).
    pub(super) fn reset_election_timer(&mut self, cx: &mut Context) {
        let (low_us, high_us) = self.config.election_us;
        let delay_us = cx.random(low_us, high_us);
        cx.set_timer(Timer::Election, delay_us);
    }

    // ---- Sending ----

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
