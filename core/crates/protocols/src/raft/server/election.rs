//! Leader election (§5.2) and the election restriction (§5.4.1), with three extensions from the
//! dissertation: pre-vote (§9.6), leader stickiness (§4.2.3) and check-quorum (§6.2).

use super::{Context, Role, Server};
use crate::kit::Emit;
use crate::machine::Replicated;
use crate::process::NodeId;
use crate::raft::configuration::majority;
use crate::raft::message::{Later, Message, RequestVote, Vote};
use crate::raft::{Event, ReadMode, Rule, Timer};
use crate::renaming::PerNode;

impl<M: Replicated> Server<M> {
    // ---- Followers (§5.2) ----

    /// Converts to follower. `leader` is the current leader, if it is known.
    pub(super) fn become_follower(&mut self, leader: Option<NodeId>, cx: &mut Context<M>) {
        self.leader = leader;
        match self.role {
            Role::Follower => return,
            Role::Leader(_) => self.step_down(cx),
            Role::Candidate { .. } | Role::PreCandidate { .. } => {}
        }
        self.role = Role::Follower;
    }

    /// Stops all leader-only activity, and restarts the election timer.
    fn step_down(&mut self, cx: &mut Context<M>) {
        cx.event(Event::StepDown).epoch(self.current_term).emit();
        cx.cancel_timer(Timer::Heartbeat);
        if self.config.check_quorum {
            cx.cancel_timer(Timer::Quorum);
        }
        if self.transfer.take().is_some() {
            cx.cancel_timer(Timer::Transfer);
        }
        self.reset_election_timer(cx);
        self.change = None;
        self.refuse_reads(cx);
    }

    /// "Election timeouts are chosen randomly from a fixed interval" (§5.2). Each reset draws a new
    /// one, so that a split vote is unlikely to repeat.
    pub(super) fn reset_election_timer(&mut self, cx: &mut Context<M>) {
        let (low_us, high_us) = self.config.election_us;
        let delay_us = cx.random(low_us, high_us);
        cx.set_timer(Timer::Election, delay_us);
    }

    /// Starts an election or a pre-vote, if this server is allowed to.
    pub(super) fn on_election_timeout(&mut self, cx: &mut Context<M>) {
        if !self.may_campaign(cx) {
            self.become_follower(None, cx);
            self.reset_election_timer(cx);
        } else if self.config.reads == ReadMode::Lease && self.leader_contact_is_recent(cx) {
            // The timer fired before the minimum election timeout had passed on the local clock, so
            // the leader's lease may still depend on this server (§6.4.1).
            self.reset_election_timer(cx);
        } else if self.config.pre_vote {
            self.pre_campaign(cx);
        } else {
            self.campaign(false, cx);
        }
    }

    // ---- Leader stickiness (dissertation §4.2.3) ----

    /// "If a server receives a RequestVote request within the minimum election timeout of hearing
    /// from a current leader, it does not update its term or grant its vote." A leadership transfer
    /// is exempt: "those RequestVote requests can include a special flag".
    pub(super) fn ignores(&self, from: NodeId, message: &Message<M>, cx: &mut Context<M>) -> bool {
        let Message::RequestVote(request) = message else { return false };
        let ignores = request.term > self.current_term && self.withholds_vote(request, cx);
        if ignores {
            cx.event(Event::Ignore).peer(from).epoch(self.current_term).emit();
        }
        ignores
    }

    fn withholds_vote(&self, request: &RequestVote, cx: &Context<M>) -> bool {
        // A follower that has timed out may vote, unless the leader's lease depends on it.
        let in_lease = self.has_live_leader(cx)
            || self.config.reads == ReadMode::Lease && self.leader_contact_is_recent(cx);
        self.config.check_quorum && in_lease && !request.transfer.0
    }

    /// Whether this server is the leader, or follows one that it has heard from recently.
    fn has_live_leader(&self, cx: &Context<M>) -> bool {
        let follows = self.leader.is_some() && self.leader_contact_is_recent(cx);
        matches!(self.role, Role::Leader(_)) || follows
    }

    /// Whether this server has heard from a leader within the minimum election timeout.
    fn leader_contact_is_recent(&self, cx: &Context<M>) -> bool {
        let minimum_us = self.config.election_us.0;
        self.heard_us.is_some_and(|heard_us| cx.now_us() < heard_us + minimum_us)
    }

    pub(super) fn record_leader_contact(&mut self, cx: &Context<M>) {
        self.heard_us = Some(cx.now_us());
    }

    /// A leader's lease assumes that a follower does not vote soon after acknowledging a heartbeat.
    /// A restarted server has forgotten when it last did so, and must assume that it was just now.
    /// A server that is still in term 0 has never heard from a leader.
    pub(super) fn honour_lease_after_restart(&mut self, cx: &Context<M>) {
        let keeps = self.config.rules.is_on(Rule::RestartKeepsPromise);
        if keeps && self.config.reads == ReadMode::Lease && self.current_term > 0 {
            self.record_leader_contact(cx);
        }
    }

    // ---- Pre-vote (dissertation §9.6) ----

    /// "A candidate only increments its term if it first learns from a majority of the cluster
    /// that they would be willing to grant the candidate their votes."
    fn pre_campaign(&mut self, cx: &mut Context<M>) {
        self.become_follower(None, cx);
        self.reset_election_timer(cx);
        let mut responses = alloc::vec![None; usize::from(cx.servers())];
        responses[cx.id().index()] = Some(true);
        self.role = Role::PreCandidate { said: PerNode(responses) };
        cx.event(Event::PreVote).epoch(self.current_term).emit();
        let request = RequestVote { term: self.current_term + 1, ..self.request_vote(false) };
        let after = self.after(self.state_write);
        for peer in self.peers(cx) {
            cx.send(peer, Message::PreVote(request.clone()), after);
        }
        self.count_pre_votes(cx);
    }

    /// Grants a pre-vote "if the candidate's log is sufficiently up-to-date, and the voters have
    /// not received heartbeats from a valid leader for at least a baseline election timeout". The
    /// voter's own state does not change.
    pub(super) fn on_pre_vote(&mut self, from: NodeId, request: &RequestVote, cx: &mut Context<M>) {
        let can_vote = request.term > self.current_term
            || request.term == self.current_term
                && self.voted_for.is_none_or(|voted| voted == from);
        let granted = can_vote && self.is_up_to_date(request) && !self.has_live_leader(cx);
        let term = if granted { request.term } else { self.current_term };
        let after = self.after(self.state_write);
        cx.send(from, Message::PreVoted(Vote { term, granted }), after);
    }

    pub(super) fn on_pre_voted(&mut self, from: NodeId, vote: &Vote, cx: &mut Context<M>) {
        // A grant carries the proposed term, a refusal the voter's own. Like any other response,
        // one from an earlier term is stale (§5.1); etcd ignores it too.
        let is_current = vote.term == self.current_term + u64::from(vote.granted);
        let Role::PreCandidate { said: responses } = &mut self.role else { return };
        if let Some(answer) = responses.get_mut(from.index()).filter(|_| is_current) {
            *answer = Some(vote.granted);
            self.count_pre_votes(cx);
        }
    }

    fn count_pre_votes(&mut self, cx: &mut Context<M>) {
        let Role::PreCandidate { said: responses } = &self.role else { return };
        if self.has_quorum(|server| responses[server.index()] == Some(true)) {
            self.campaign(false, cx);
        } else if !self.has_quorum(|server| responses[server.index()] != Some(false)) {
            self.become_follower(None, cx);
        }
    }

    // ---- Check-quorum (dissertation §6.2) ----

    /// "A leader in Raft steps down if an election timeout elapses without a successful round of
    /// heartbeats to a majority of its cluster." If that deadline has not passed, sets a timer for
    /// it.
    pub(super) fn check_quorum(&mut self, cx: &mut Context<M>) {
        let (me, now_us) = (cx.id(), cx.now_us());
        let Role::Leader(all) = &self.role else { return };
        let heard_us =
            |server: NodeId| if server == me { now_us } else { all[server.index()].heard_us };
        let due_us = self.reached_by_quorum(0, all.len(), heard_us) + self.config.election_us.1;
        if due_us > now_us {
            cx.set_timer(Timer::Quorum, due_us - now_us);
        } else {
            cx.event(Event::NoQuorum).epoch(self.current_term).emit();
            self.become_follower(None, cx);
        }
    }

    // ---- Candidates (§5.2) ----

    /// "On conversion to candidate, start election: increment currentTerm, vote for self,
    /// reset election timer, send RequestVote RPCs to all other servers" (§5.2).
    pub(super) fn campaign(&mut self, transfer: bool, cx: &mut Context<M>) {
        cx.ensure(!self.leads(), "raft.leader_does_not_campaign");
        let is_idle = self.transfer.is_none() && self.change.is_none() && self.reads.waiting() == 0;
        cx.ensure(is_idle, "raft.only_leader_has_pending_work");
        self.advance_term(self.current_term + 1, cx);
        self.vote_for(cx.id(), cx);
        self.reset_election_timer(cx);
        self.leader = None;
        let responses = PerNode(alloc::vec![None; usize::from(cx.servers())]);
        self.role = Role::Candidate { said: responses, votes: 0 };
        cx.event(Event::Election).epoch(self.current_term).emit();
        let request = self.request_vote(transfer);
        let after = self.after(self.state_write);
        for peer in self.peers(cx) {
            cx.send(peer, Message::RequestVote(request.clone()), after);
        }
        // The candidate's own vote, like any other, counts only once it is on disk.
        if after <= self.durable {
            self.count_vote(cx.id(), cx);
        }
    }

    fn request_vote(&self, transfer: bool) -> RequestVote {
        RequestVote {
            term: self.current_term,
            last_index: self.log.last_index(),
            last_term: self.log.last_term(),
            transfer: Later(transfer),
        }
    }

    // ---- RequestVote (§5.2, §5.4.1) ----

    /// RequestVote RPC, receiver implementation.
    pub(super) fn on_request_vote(
        &mut self,
        from: NodeId,
        request: &RequestVote,
        cx: &mut Context<M>,
    ) {
        // 1. "Reply false if term < currentTerm" (§5.1).
        // 2. "If votedFor is null or candidateId, and candidate's log is at least as
        //    up-to-date as receiver's log, grant vote" (§5.2, §5.4).
        // Membership is not checked, because a learner may have been promoted by an entry that it
        // has not received yet, and its vote may be needed.
        let granted = request.term == self.current_term
            && self.voted_for.is_none_or(|voted| voted == from)
            && self.is_up_to_date(request)
            && !self.withholds_vote(request, cx);
        if granted {
            if self.voted_for != Some(from) {
                self.vote_for(from, cx);
            }
            self.reset_election_timer(cx);
            cx.event(Event::Vote).peer(from).epoch(self.current_term).emit();
        }
        let after = self.after(self.state_write);
        cx.send(from, Message::Vote(Vote { term: self.current_term, granted }), after);
    }

    /// "If the logs have last entries with different terms, then the log with the later term
    /// is more up-to-date. If the logs end with the same term, then whichever log is longer is
    /// more up-to-date" (§5.4.1).
    fn is_up_to_date(&self, request: &RequestVote) -> bool {
        let theirs = (request.last_term, request.last_index);
        let mine = (self.log.last_term(), self.log.last_index());
        if !self.config.rules.is_on(Rule::UpToDate) {
            true
        } else if !self.config.rules.is_on(Rule::LastTermFirst) {
            theirs.1 >= mine.1
        } else {
            theirs >= mine
        }
    }

    pub(super) fn on_vote(&mut self, from: NodeId, vote: &Vote, cx: &mut Context<M>) {
        if vote.term == self.current_term {
            if vote.granted { self.count_vote(from, cx) } else { self.count_refusal(from, cx) }
        }
    }

    /// "If votes received from majority of servers: become leader" (§5.2).
    pub(super) fn count_vote(&mut self, from: NodeId, cx: &mut Context<M>) {
        let as_set = self.config.rules.is_on(Rule::VotesAreASet);
        let Role::Candidate { said: responses, votes } = &mut self.role else { return };
        let Some(answer) = responses.get_mut(from.index()) else { return };
        if *answer != Some(true) || !as_set {
            *answer = Some(true);
            *votes += 1;
        }
        let Role::Candidate { said: responses, votes } = &self.role else { return };
        let elected = self.has_quorum(|server| responses[server.index()] == Some(true));
        let counted = !as_set && usize::from(*votes) >= self.quorum(self.configuration().voting());
        if elected || counted {
            self.become_leader(cx);
        }
    }

    /// Records a refusal. Once a majority is out of reach, the candidate has lost, and waits for
    /// its next timeout as a follower. The paper does not require this, but etcd does it too.
    fn count_refusal(&mut self, from: NodeId, cx: &mut Context<M>) {
        let Role::Candidate { said: responses, .. } = &mut self.role else { return };
        let Some(answer) = responses.get_mut(from.index()) else { return };
        answer.get_or_insert(false);
        let Role::Candidate { said: responses, .. } = &self.role else { return };
        if !self.has_quorum(|server| responses[server.index()] != Some(false)) {
            self.become_follower(None, cx);
        }
    }

    /// Whether the servers that satisfy `holds` form a quorum of the current configuration. This is
    /// what the paper's figures call "a majority".
    pub(in crate::raft) fn has_quorum(&self, holds: impl Fn(NodeId) -> bool) -> bool {
        let configuration = self.configuration();
        if configuration.joint.is_some() && !self.config.rules.is_on(Rule::JointBoth) {
            let everyone = configuration.everyone();
            let holding = everyone.iter().filter(|&&server| holds(server)).count();
            return holding >= self.quorum(configuration.voting());
        }
        configuration.has_quorum(|of| self.quorum(of), holds)
    }

    /// A lower bound on the size of any quorum.
    pub(super) fn min_quorum_size(&self) -> usize {
        self.quorum(self.configuration().voters.len())
    }

    /// The highest value that a quorum of servers has reached, or `floor` if that is higher.
    pub(super) fn reached_by_quorum(
        &self,
        floor: u64,
        servers: usize,
        value: impl Fn(NodeId) -> u64,
    ) -> u64 {
        // Narrow the range between the highest value known to have a quorum and the lowest known
        // not to have one.
        let (mut reached, mut unreached) = (floor, u64::MAX);
        for candidate in (0..servers as u16).map(|server| value(NodeId(server))) {
            if reached < candidate && candidate < unreached {
                let has = self.has_quorum(|server| value(server) >= candidate);
                *(if has { &mut reached } else { &mut unreached }) = candidate;
            }
        }
        reached
    }

    /// The quorum size for `of` voters (§5.2).
    pub(in crate::raft) fn quorum(&self, of: usize) -> usize {
        if self.config.rules.is_on(Rule::Majority) { majority(of) } else { of.div_ceil(2) }
    }
}
