//! The acceptor's side of phase 1 (b) and phase 2 (b), §2.2.

use super::{Context, Server};
use crate::kit::*;
use crate::paxos::Rule;
use crate::paxos::declare::Event;
use crate::paxos::message::{Ballot, Message, Record, Value};

impl Server {
    /// Phase 1 (b): "If an acceptor receives a prepare request with number n greater than that
    /// of any prepare request to which it has already responded, then it responds to the
    /// request with a promise not to accept any more proposals numbered less than n and with
    /// the highest-numbered proposal (if any) that it has accepted" (§2.2).
    pub(super) fn on_prepare(&mut self, from: NodeId, ballot: Ballot, cx: &mut Context) {
        if ballot < self.promised {
            self.refuse(from, ballot, cx);
            return;
        }
        // A duplicated Prepare gets a promise again, without another write.
        if ballot > self.promised {
            self.promised = ballot;
            if self.config.rules.is_on(Rule::PersistPromise) {
                self.promise_write = cx.write(Record::Promised(ballot));
            }
        }
        if self.config.rules.is_on(Rule::AcceptIsAPromise) {
            let is_covered = self.accepted.as_ref().is_none_or(|(at, _)| *at <= self.promised);
            cx.ensure(is_covered, "paxos.accepted_ballot_is_promised");
        }
        cx.event(Event::Promise).peer(from).epoch(ballot.0).emit();
        let promise = Message::Promise(ballot, self.accepted.clone());
        self.send(from, promise, self.promise_write.max(self.accept_write), cx);
    }

    /// Phase 2 (b): "If an acceptor receives an accept request for a proposal numbered n, it
    /// accepts the proposal unless it has already responded to a prepare request having a
    /// number greater than n" (§2.2).
    pub(super) fn on_accept(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        value: &Value,
        cx: &mut Context,
    ) {
        let rules = self.config.rules;
        if ballot < self.promised && rules.is_on(Rule::KeepPromise) {
            self.refuse(from, ballot, cx);
            return;
        }
        if self.accepted.as_ref().is_none_or(|known| *known != (ballot, value.clone())) {
            self.accepted = Some((ballot, value.clone()));
            if rules.is_on(Rule::PersistAccepted) {
                self.accept_write = cx.write(Record::Accepted(ballot, value.clone()));
            }
        }
        // Accepting ballot n also promises n. Otherwise a delayed Accept from a lower ballot could
        // overwrite it. Recovery infers this promise from the Accepted record.
        if rules.is_on(Rule::AcceptIsAPromise) && ballot > self.promised {
            self.promised = ballot;
        }
        cx.event(Event::Accept).peer(from).epoch(ballot.0).index(1).emit();
        self.send(from, Message::Accepted(ballot, value.clone()), self.accept_write, cx);
    }

    /// "If an acceptor ignores a prepare or accept request because it has already received a
    /// prepare request with a higher number, then it should probably inform the proposer"
    /// (§2.5).
    fn refuse(&mut self, from: NodeId, ballot: Ballot, cx: &mut Context) {
        cx.event(Event::Refuse).peer(from).epoch(ballot.0).emit();
        // A refusal promises nothing, so it need not wait for the disk.
        self.send(from, Message::Nack(ballot, self.promised), WriteId::NONE, cx);
    }
}
