//! The acceptor: one promise for all slots (phase 1 b), a vote in each slot (phase 2 b), and leases
//! for the leader (Chandra et al. 2007, §5.2).

use super::{Context, Role, Server};
use crate::kit::*;
use crate::multipaxos::Rule;
use crate::multipaxos::declare::Event;
use crate::multipaxos::message::{Accept, Ballot, Message, Record, Vote};

impl Server {
    /// Phase 1 (b): "it responds to the request with a promise not to accept any more proposals
    /// numbered less than n and with the highest-numbered proposal (if any) that it has accepted"
    /// (§2.2). The promise covers every slot from `first` on, because "a newly chosen leader
    /// executes phase 1 for infinitely many instances" (§3).
    pub(super) fn on_prepare(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        first: u64,
        cx: &mut Context,
    ) {
        if ballot < self.promised {
            self.refuse(from, ballot, cx);
            return;
        }
        if self.is_leased_to_another(from, cx) {
            cx.event(Event::LeaseHeld).peer(from).epoch(ballot.0).emit();
            return;
        }
        if ballot > self.promised {
            self.raise_promise(ballot, cx);
            if self.config.rules.is_on(Rule::PersistPromise) {
                self.promise_write = cx.write(Record::Promised(ballot));
            }
            if from != cx.id() {
                self.reset_election_timer(cx);
            }
        }
        cx.event(Event::Promise).peer(from).epoch(ballot.0).emit();
        let votes = self.log.votes_from(first).collect();
        let writes = self.log.iter_from(first).map(|slot| slot.write).max();
        let after = self.promise_write.max(writes.unwrap_or(WriteId::NONE));
        self.send(from, Message::Promise(ballot, votes), after, cx);
    }

    /// Whether a server other than `from` holds an unexpired lease from this acceptor. If so, a
    /// Prepare from `from` is ignored (Chandra et al. 2007, §5.2).
    pub(super) fn is_leased_to_another(&self, from: NodeId, cx: &Context) -> bool {
        let (until_us, of) = self.lease;
        let is_other_server = of.owner(cx.servers()) != Some(from);
        is_other_server && cx.now_us() < until_us && self.config.rules.is_on(Rule::KeepLease)
    }

    /// Phase 2 (b): "it accepts the proposal unless it has already responded to a prepare
    /// request having a number greater than n" (§2.2).
    pub(super) fn on_accept(&mut self, from: NodeId, accept: &Accept, cx: &mut Context) {
        let rules = self.config.rules;
        let ballot = accept.ballot;
        if ballot < self.promised && rules.is_on(Rule::KeepPromise) {
            self.refuse(from, ballot, cx);
            return;
        }
        self.follow(from, ballot, cx);
        self.learn_from_leader(from, ballot, accept.chosen, cx);
        let mut after = WriteId::NONE;
        for (slot, value) in (accept.first..).zip(accept.values.iter()) {
            let known = self.log.get(slot);
            let same = known.filter(|known| {
                known.accepted.as_ref().is_some_and(|(b, v)| *b == ballot && v == value)
            });
            if let Some(known) = same {
                after = after.max(known.write); // a duplicate, so reuse the first write
                continue;
            }
            let vote = Vote { slot, ballot, value: value.clone() };
            let mut write = WriteId::NONE;
            if rules.is_on(Rule::PersistAccepted) {
                let known = self.log.prefix();
                write = cx.write(Record::Accepted { vote: vote.clone(), known });
            }
            self.log.accept(&vote, write);
            after = after.max(write);
        }
        let count = accept.values.len() as u64;
        self.send(from, Message::Accepted(ballot, accept.first, count), after, cx);
    }

    /// Handles a leader's heartbeat. With lease reads, responding grants a lease: the acceptor
    /// promises nothing to other servers until it expires on the acceptor's clock.
    pub(super) fn on_heartbeat(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        chosen: u64,
        sent_us: u64,
        cx: &mut Context,
    ) {
        if ballot < self.promised {
            self.refuse(from, ballot, cx);
            return;
        }
        self.follow(from, ballot, cx);
        if self.config.by_lease {
            self.lease = (cx.now_us() + self.config.lease_us, ballot);
        }
        // The leader relies on this response, so the promise of its ballot must be synced first.
        let beat = Message::Beat(ballot, self.log.prefix(), sent_us);
        self.send(from, beat, self.promise_write, cx);
        self.learn_from_leader(from, ballot, chosen, cx);
    }

    /// Recognises the sender of an Accept or heartbeat as leader, unless its ballot is outdated.
    fn follow(&mut self, from: NodeId, ballot: Ballot, cx: &mut Context) {
        if ballot > self.promised {
            self.raise_promise(ballot, cx);
            // An Accepted record implies the promise, but a heartbeat writes none, so persist it
            // here.
            if self.config.rules.is_on(Rule::PersistPromise) {
                self.promise_write = cx.write(Record::Promised(ballot));
            }
        }
        if from != cx.id() && ballot == self.promised {
            if !matches!(self.role, Role::Follower(Some(leader)) if leader == from) {
                self.role = Role::Follower(Some(from));
            }
            self.reset_election_timer(cx);
        }
    }

    /// Refuses an outdated ballot, because an acceptor "should probably inform the proposer"
    /// (§2.5).
    fn refuse(&mut self, from: NodeId, ballot: Ballot, cx: &mut Context) {
        cx.event(Event::Refuse).peer(from).epoch(ballot.0).emit();
        self.send(from, Message::Nack(ballot, self.promised), self.promise_write, cx);
    }
}
