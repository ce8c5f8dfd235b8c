//! The proposer's side of phase 1 (a) and phase 2 (a), including the choice of value (P2c) and
//! backing off for a higher ballot (§2.4).

use super::{Attempt, Context, Server};
use crate::common::parts::traitor::altered_value;
use crate::kit::*;
use crate::paxos::declare::Event;
use crate::paxos::message::{Ballot, Message, Proposal, Record, Value};
use crate::paxos::{Rule, Timer};

impl Server {
    /// Phase 1 (a): "A proposer selects a proposal number n and sends a prepare request with number
    /// n to a majority of acceptors" (§2.2). We send it to all of them.
    pub(super) fn prepare(&mut self, cx: &mut Context) {
        let ballot = self.next_ballot(cx);
        cx.ensure(self.chosen.is_none(), "paxos.no_ballot_after_learning");
        cx.ensure(ballot > self.tried, "paxos.ballot_increases");
        self.tried = ballot;
        // "Each proposer remembers (in stable storage) the highest-numbered proposal it has
        // tried to issue, and begins phase 1 with a higher proposal number" (§2.5).
        if self.config.rules.is_on(Rule::PersistTried) {
            self.tried_write = cx.write(Record::Tried(ballot));
        }
        let promises = alloc::vec![None; usize::from(cx.servers())];
        self.attempt = Attempt::Preparing(ballot, promises, 0);
        cx.set_timer(Timer::Round, self.config.round_us);
        cx.event(Event::Prepare).epoch(ballot.0).emit();
        for node in (0..cx.servers()).map(NodeId) {
            self.send(node, Message::Prepare(ballot), self.tried_write, cx);
        }
    }

    fn next_ballot(&self, cx: &Context) -> Ballot {
        let rules = self.config.rules;
        // With the `reuse-ballot` bug, also ignore the local acceptor's promise. It is persisted,
        // so it would hide the bug.
        let known = if rules.is_on(Rule::PersistTried) {
            self.tried.max(self.heard).max(self.promised)
        } else {
            self.tried.max(self.heard)
        };
        if rules.is_on(Rule::DisjointBallots) {
            known.above(cx.id(), cx.servers())
        } else {
            Ballot(known.0 + 1)
        }
    }

    /// Phase 2 (a): "If the proposer receives a response to its prepare requests (numbered n) from
    /// a majority of acceptors, then it sends an accept request to each of those acceptors for a
    /// proposal numbered n with a value v" (§2.2). We send it to all acceptors.
    pub(super) fn on_promise(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        accepted: &Option<Proposal>,
        cx: &mut Context,
    ) {
        let quorum = self.quorum(cx);
        let rules = self.config.rules;
        let Attempt::Preparing(own, promises, count) = &mut self.attempt else { return };
        let own = *own;
        if ballot != own && rules.is_on(Rule::OwnBallotPromises) {
            return;
        }
        let Some(answer) = promises.get_mut(from.index()) else { return };
        if answer.is_none() || !rules.is_on(Rule::ASet) {
            *count += 1;
        }
        *answer = Some(accepted.clone());
        if *count < quorum {
            return;
        }
        let reported: Vec<Proposal> = promises.iter().flatten().flatten().cloned().collect();
        cx.ensure(own == self.tried, "paxos.attempt_has_latest_ballot");
        cx.ensure(!self.waiting.is_empty(), "paxos.attempt_has_a_client");
        let Some(mine) = self.waiting.first().cloned() else { return };
        let (mut value, is_adopted) = match self.reported_value(&reported) {
            Some(value) => (value, true),
            None => (mine, false),
        };
        if self.is_traitor {
            value.text = altered_value(&value.text);
        }
        let event = if is_adopted { Event::TakeOver } else { Event::Propose };
        cx.event(event).epoch(own.0).index(1).emit();
        self.attempt = Attempt::Proposing(own, value.clone());
        for node in (0..cx.servers()).map(NodeId) {
            self.send(node, Message::Accept(own, value.clone()), self.tried_write, cx);
        }
    }

    /// "... where v is the value of the highest-numbered proposal among the responses, or is
    /// any value if the responses reported no proposals" (§2.2, P2c).
    fn reported_value(&self, reported: &[Proposal]) -> Option<Value> {
        if !self.config.rules.is_on(Rule::TakeOver) {
            return None;
        }
        let highest = reported.iter().max_by_key(|(ballot, _)| *ballot);
        if self.config.rules.is_on(Rule::HighestBallot) {
            return highest.map(|(_, value)| value.clone());
        }
        let times = |value: &Value| reported.iter().filter(|(_, other)| other == value).count();
        // The `most-frequent` bug. Ties go to the lowest ballot.
        let by_frequency =
            |(ballot, value): &&Proposal| (times(value), core::cmp::Reverse(*ballot));
        reported.iter().max_by_key(by_frequency).map(|(_, value)| value.clone())
    }

    /// Handles a refusal: "a proposer should abandon a proposal if some proposer has begun trying
    /// to issue a higher-numbered one" (§2.5). It then backs off for a random time, so that two
    /// proposers do not outbid each other forever (§2.4: progress needs a distinguished proposer).
    pub(super) fn on_nack(&mut self, ballot: Ballot, promised: Ballot, cx: &mut Context) {
        self.heard = self.heard.max(promised);
        let own = match &self.attempt {
            Attempt::Preparing(own, ..) | Attempt::Proposing(own, _) => *own,
            Attempt::None => return,
        };
        if ballot != own {
            return;
        }
        cx.event(Event::Abandon).epoch(own.0).emit();
        self.attempt = Attempt::None;
        let (low_us, high_us) = self.config.back_off_us;
        let delay_us = cx.random(low_us, high_us);
        cx.set_timer(Timer::Round, delay_us);
    }
}
