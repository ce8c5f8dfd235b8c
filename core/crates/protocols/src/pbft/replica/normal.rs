//! The normal case (§4.2): pre-prepare, prepare, commit and execution.

use super::Replica;
use crate::common::parts::signature::Signature;
use crate::kit::*;
use crate::pbft::Node;
use crate::pbft::certificate::Prepared;
use crate::pbft::declare::{Event, Rule, State};
use crate::pbft::log::Record;
use crate::pbft::message::{Kind, Message, PrePrepare, Request, Vote};

/// The signatures of the votes for this digest.
pub(super) fn matching(votes: &[Vote], digest: u64) -> impl Iterator<Item = Signature> {
    votes.iter().filter(move |vote| vote.digest == digest).map(|vote| vote.signature)
}

impl Replica {
    /// §4.1: a replica repeats its reply to a request that it has executed. Otherwise it waits for
    /// the request, and a backup relays it to the primary.
    pub(super) fn on_client_request(
        &mut self,
        from: NodeId,
        request: &Rc<Request>,
        cx: &mut Context<Node>,
    ) {
        if !request.is_valid() {
            return self.reject(from, 0, cx);
        }
        if self.state.has_executed(request.id) {
            return self.reply(request.id, cx);
        }
        self.wait_for(request);
        if self.role() == State::Backup && from == request.id.client {
            self.send(self.primary(), &Message::Request(request.clone()), cx);
        }
    }

    /// §4.4: a replica waits for each valid request that it has received and not executed. A
    /// client's next request takes the place of one that the client has given up.
    pub(super) fn wait_for(&mut self, request: &Rc<Request>) {
        match self.waiting.iter_mut().find(|known| known.id.client == request.id.client) {
            _ if self.state.has_executed(request.id) => {}
            Some(known) if known.id.number < request.id.number => *known = request.clone(),
            Some(_) => {}
            None => self.waiting.push(request.clone()),
        }
    }

    /// The requests that it waits for and that have no sequence number in this view.
    pub(super) fn unordered(&self) -> Vec<Rc<Request>> {
        let is_ordered = |id| self.log.pre_prepares().rev().any(|it| it.id() == Some(id));
        self.waiting.iter().filter(|request| !is_ordered(request.id)).cloned().collect()
    }

    /// §4.2: the primary gives each request the next sequence number, up to the high water mark.
    pub(super) fn order_requests(&mut self, cx: &mut Context<Node>) {
        if self.role() != State::Primary {
            return;
        }
        for request in self.unordered() {
            let low = self.log.stable.sequence;
            let sequence = self.log.pre_prepares().next_back().map_or(low, |it| it.sequence) + 1;
            if !self.config.is_in_window(low, sequence) {
                return;
            }
            let pre_prepare = PrePrepare::new(self.log.view, sequence, Some(request), cx);
            cx.event(Event::PrePrepare).epoch(self.log.view).index(sequence).emit();
            self.store(Record::Accepted(pre_prepare.clone()), cx);
            self.multicast(&Message::PrePrepare(pre_prepare), cx);
            self.cast_vote(Kind::Prepare, sequence, cx);
        }
    }

    /// §4.2: a backup accepts a pre-prepare if the signatures and the digest are correct, it is in
    /// that view, the number is between the water marks, and it has accepted no other for the
    /// number.
    pub(super) fn on_pre_prepare(
        &mut self,
        from: NodeId,
        pre_prepare: &PrePrepare,
        cx: &mut Context<Node>,
    ) {
        let PrePrepare { view, sequence, .. } = *pre_prepare;
        if !pre_prepare.is_valid(&self.config) {
            return self.reject(from, sequence, cx);
        }
        self.is_behind |= view > self.log.view;
        if view != self.log.view || !self.admits(sequence) {
            return;
        }
        if !self.log.is_active {
            if self.early.iter().all(|known| known.sequence != sequence) {
                self.early.push(pre_prepare.clone());
            }
        } else if self.log.pre_prepare(sequence).is_none() {
            cx.event(Event::Prepare).epoch(view).index(sequence).emit();
            self.store(Record::Accepted(pre_prepare.clone()), cx);
            self.cast_vote(Kind::Prepare, sequence, cx);
            if let Some(request) = &pre_prepare.request {
                self.wait_for(request);
                self.reply_prematurely(request, cx);
            }
        }
    }

    /// §4.2: multicasts a prepare or a commit for the accepted pre-prepare, and logs it. The
    /// primary sends no prepare, because its pre-prepare is its vote.
    pub(super) fn cast_vote(&mut self, kind: Kind, sequence: u64, cx: &mut Context<Node>) {
        let Some(&PrePrepare { view, digest, .. }) = self.log.pre_prepare(sequence) else { return };
        if let Some(tally) = self.tally_mut(sequence) {
            tally.write = cx.written();
        }
        let vote = Vote::new(kind, view, sequence, digest, cx);
        if kind == Kind::Prepare && self.add_vote(kind, &vote) {
            self.multicast(&Message::Prepare(vote), cx);
        } else if kind == Kind::Commit && self.config.rules.is_on(Rule::CommitPhase) {
            self.add_vote(kind, &vote);
            self.multicast(&Message::Commit(vote), cx);
        }
    }

    /// §4.2: a replica logs a prepare or a commit if it is properly signed, belongs to the current
    /// view and lies between the water marks. During a view change it is kept but not counted yet.
    pub(super) fn on_vote(&mut self, kind: Kind, vote: &Vote, cx: &mut Context<Node>) {
        self.is_behind |= vote.view > self.log.view;
        if vote.is_valid(kind)
            && vote.view == self.log.view
            && self.admits(vote.sequence)
            && self.add_vote(kind, vote)
        {
            self.echo(kind, vote, cx);
            self.count_votes(vote.sequence, cx);
        }
    }

    /// Logs a vote, unless it is its replica's second one or a prepare from the primary.
    fn add_vote(&mut self, kind: Kind, vote: &Vote) -> bool {
        if kind == Kind::Prepare && vote.voter() == self.primary() {
            return false;
        }
        let allowed = if self.config.rules.is_on(Rule::DistinctVoters) { 1 } else { 2 };
        let Some(tally) = self.tally_mut(vote.sequence) else { return false };
        let votes = if kind == Kind::Prepare { &mut tally.prepares } else { &mut tally.commits };
        let is_new = votes.iter().filter(|known| known.voter() == vote.voter()).count() < allowed;
        if is_new {
            votes.push(*vote);
        }
        is_new
    }

    /// §4.2: a request is prepared with its pre-prepare and 2f matching prepares, and committed
    /// when it is prepared and has 2f + 1 matching commits.
    pub(super) fn count_votes(&mut self, sequence: u64, cx: &mut Context<Node>) {
        let (Some(tally), Some(accepted)) = (self.tally(sequence), self.log.pre_prepare(sequence))
        else {
            return;
        };
        if !self.log.is_active || tally.is_committed || tally.write > self.durable {
            return;
        }
        let (view, quorum) = (self.log.view, self.config.quorum());
        if !cx.ensure(accepted.view == view, "an active replica's pre-prepares are of its view") {
            return;
        }
        if !self.log.is_prepared(sequence) {
            let prepares: Vec<_> = matching(&tally.prepares, accepted.digest).collect();
            if prepares.len() + 1 >= quorum {
                let prepared = Prepared { pre_prepare: accepted.clone(), prepares };
                cx.event(Event::Prepared).epoch(view).index(sequence).emit();
                self.store(Record::Prepared(Rc::new(prepared)), cx);
                self.cast_vote(Kind::Commit, sequence, cx);
            }
        } else if matching(&tally.commits, accepted.digest).count() >= quorum
            || !self.config.rules.is_on(Rule::CommitPhase)
        {
            cx.event(Event::Commit).epoch(view).index(sequence).emit();
            if let Some(tally) = self.tally_mut(sequence) {
                tally.is_committed = true;
            }
        }
    }

    /// §4.2: executes committed requests in the order of their sequence numbers.
    pub(super) fn execute_committed(&mut self, cx: &mut Context<Node>) {
        while self.is_committed(self.state.sequence + 1) {
            self.state.sequence += 1;
            let sequence = self.state.sequence;
            let request = self.log.pre_prepare(sequence).and_then(|it| it.request.clone());
            if self.log.behaviour.is_none() {
                cx.applied(sequence, request.as_ref().map(|request| request.id));
            }
            // §4.2, §4.4: a request is executed once, however many sequence numbers it gets.
            if let Some(request) = request.filter(|it| !self.state.has_executed(it.id)) {
                self.execute(&request, cx);
            }
            if sequence.is_multiple_of(self.config.checkpoint_every) {
                self.take_checkpoint(cx);
            }
            self.postpone_status(cx);
        }
    }

    fn execute(&mut self, request: &Request, cx: &mut Context<Node>) {
        let (id, answer) = (request.id, self.state.machine.apply(&request.command));
        match self.state.replies.iter_mut().find(|(last, _)| last.client == id.client) {
            Some(last) => *last = (id, answer),
            None => self.state.replies.push((id, answer)),
        }
        cx.event(Event::Execute).epoch(self.log.view).index(self.state.sequence).emit();
        self.reply(id, cx);
        self.stop_waiting(Some(id.client), cx);
    }

    /// §4.1: a replica remembers only its last reply to each client.
    fn reply(&mut self, id: RequestId, cx: &mut Context<Node>) {
        if let Some((_, answer)) = self.state.last_reply(id.client).filter(|(last, _)| *last == id)
        {
            let reply = Message::Reply { view: self.log.view, id, answer: answer.clone() };
            self.send(id.client, &reply, cx);
        }
    }
}
