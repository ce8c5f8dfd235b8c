//! The leader: phase 1 once for all slots, recovery of earlier proposals and gaps (§3), phase 2 for
//! each command, and the lease for local reads.

use super::{Context, Leading, Preparing, Proposal, Role, Server};
use crate::kit::*;
use crate::multipaxos::declare::Event;
use crate::multipaxos::message::{Accept, Ballot, Message, Value, Vote};
use crate::multipaxos::{Rule, Timer};
use litemap::LiteMap;

/// The most slots that one message carries.
pub(super) const SLOTS_MAX: usize = 64;

impl Server {
    // ---- Phase 1 (§2.2, §3) ----

    /// Phase 1 (a): after an election timeout, starts a ballot higher than any this server has
    /// seen.
    pub(super) fn prepare(&mut self, cx: &mut Context) {
        if self.is_leased_to_another(cx.id(), cx) {
            // The local acceptor would not promise, so the ballot would not be persisted.
            self.reset_election_timer(cx);
            return;
        }
        let ballot = self.promised.max(self.heard).above(cx.id(), cx.servers());
        cx.ensure(!matches!(self.role, Role::Leader(_)), "multipaxos.leader_does_not_prepare");
        cx.ensure(ballot > self.promised, "multipaxos.new_ballot_is_above_promise");
        let first = self.log.prefix() + 1;
        let promises = alloc::vec![None; usize::from(cx.servers())];
        self.role = Role::Preparing(Preparing { ballot, first, said: promises });
        self.heard = self.heard.max(ballot);
        self.reset_election_timer(cx);
        cx.event(Event::Prepare).epoch(ballot.0).index(first).emit();
        // The local acceptor promises first. Once that is synced, a restart cannot reuse the
        // ballot.
        self.handle(cx.id(), &Message::Prepare(ballot, first), cx);
        let after = self.promise_write;
        for peer in cx.peers() {
            self.send(peer, Message::Prepare(ballot, first), after, cx);
        }
    }

    pub(super) fn on_promise(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        votes: &Rc<[Vote]>,
        cx: &mut Context,
    ) {
        let need = usize::from(self.config.quorums(cx.servers()).0);
        let Role::Preparing(preparing) = &mut self.role else { return };
        if ballot != preparing.ballot {
            return;
        }
        let Some(promise) = preparing.said.get_mut(from.index()) else { return };
        *promise = Some(votes.clone());
        if preparing.said.iter().flatten().count() >= need {
            let preparing = preparing.clone();
            self.lead(&preparing, cx);
        }
    }

    /// Becomes leader once a phase-1 quorum has promised. Re-proposes the highest-numbered value
    /// reported for each slot, and fills the gaps with no-ops (§3).
    fn lead(&mut self, preparing: &Preparing, cx: &mut Context) {
        let (ballot, first) = (preparing.ballot, preparing.first);
        let rules = self.config.rules;
        cx.ensure(ballot.owner(cx.servers()) == Some(cx.id()), "multipaxos.leader_owns_ballot");
        if rules.is_on(Rule::QuorumsMeet) {
            let (phase_1, phase_2) = self.config.quorums(cx.servers());
            cx.ensure(phase_1 + phase_2 > cx.servers(), "multipaxos.quorums_intersect");
        }
        let reports: Vec<&Vote> = preparing.said.iter().flatten().flat_map(|v| v.iter()).collect();
        let mut last = reports.iter().map(|vote| vote.slot).max().unwrap_or(0).max(first - 1);
        if !rules.is_on(Rule::TakeOver) {
            last = first - 1;
        }
        self.role = Role::Leader(Leading {
            ballot,
            next: last + 1,
            taken_over: last,
            open: LiteMap::new(),
            leases_us: alloc::vec![0; usize::from(cx.servers())],
        });
        cx.cancel_timer(Timer::Election);
        cx.event(Event::Leader).epoch(ballot.0).index(last).emit();
        let values: Vec<Value> = (first..=last)
            .map(|slot| {
                let known = self.log.get(slot).is_some_and(|slot| slot.accepted.is_some());
                let reported = self.reported_value(slot, &reports);
                let value = reported.filter(|_| known || rules.is_on(Rule::NoOpInGaps));
                let event = if value.is_some() { Event::TakeOver } else { Event::NoOp };
                cx.event(event).epoch(ballot.0).index(slot).emit();
                value.unwrap_or(Value::NoOp)
            })
            .collect();
        for (batch, values) in values.chunks(SLOTS_MAX).enumerate() {
            self.propose(first + (batch * SLOTS_MAX) as u64, values, cx);
        }
        self.send_heartbeats(cx);
    }

    /// P2c: "v is the value of the highest-numbered proposal among all proposals numbered less
    /// than n accepted by the acceptors in S" (§2.2).
    fn reported_value(&self, slot: u64, reports: &[&Vote]) -> Option<Value> {
        let mut of_slot = reports.iter().filter(|vote| vote.slot == slot);
        let vote = if self.config.rules.is_on(Rule::HighestBallot) {
            of_slot.max_by_key(|vote| vote.ballot)
        } else {
            of_slot.next()
        };
        vote.map(|vote| vote.value.clone())
    }

    // ---- Phase 2 (§2.2, §3) ----

    /// Phase 2 (a): proposes `values` for consecutive slots, starting at `first`.
    pub(super) fn propose(&mut self, first: u64, values: &[Value], cx: &mut Context) {
        let (now_us, chosen) = (cx.now_us(), self.log.prefix());
        let Role::Leader(leading) = &mut self.role else { return };
        let ballot = leading.ballot;
        cx.ensure(
            first + values.len() as u64 <= leading.next,
            "multipaxos.proposed_slots_are_used",
        );
        for (slot, value) in (first..).zip(values) {
            let accepted = alloc::vec![false; usize::from(cx.servers())];
            let proposal = Proposal { value: value.clone(), accepted, sent_us: now_us };
            leading.open.insert(slot, proposal);
        }
        let accept = Accept { ballot, first, values: values.into(), chosen };
        for peer in cx.peers() {
            self.send(peer, Message::Accept(accept.clone()), WriteId::NONE, cx);
        }
        self.send(cx.id(), Message::Accept(accept), WriteId::NONE, cx);
    }

    /// Counts acceptances. A slot is chosen once a phase-2 quorum accepts it in this ballot (§2.2).
    pub(super) fn on_accepted(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        first: u64,
        count: u64,
        cx: &mut Context,
    ) {
        let need = usize::from(self.config.quorums(cx.servers()).1);
        let own_only = self.config.rules.is_on(Rule::OwnBallot);
        let mut chosen = Vec::new();
        let Role::Leader(leading) = &mut self.role else { return };
        let own = leading.ballot;
        if ballot != own && own_only {
            return;
        }
        for slot in first..first.saturating_add(count.min(SLOTS_MAX as u64)) {
            let Some(proposal) = leading.open.get_mut(&slot) else { continue };
            let Some(accepted) = proposal.accepted.get_mut(from.index()) else { continue };
            *accepted = true;
            if proposal.accepted.iter().filter(|accepted| **accepted).count() >= need {
                let Some(proposal) = leading.open.remove(&slot) else { continue };
                chosen.push((slot, proposal.value));
            }
        }
        for (slot, value) in chosen {
            cx.event(Event::Chosen).epoch(own.0).index(slot).emit();
            self.log.choose(slot, own, &value);
            if slot > self.log.prefix() {
                cx.event(Event::Gap).epoch(own.0).index(slot).emit();
            }
            self.execute_from(slot, cx);
        }
    }

    /// Sends heartbeats, and resends overdue proposals to the acceptors that have not accepted
    /// them.
    pub(super) fn send_heartbeats(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Heartbeat, self.config.heartbeat_us);
        let (now_us, chosen) = (cx.now_us(), self.log.prefix());
        let resend_us = 2 * self.config.heartbeat_us;
        let (lease_us, me) = (self.config.lease_us, cx.id());
        let own_lease_us = self.lease_end_us(now_us);
        let Role::Leader(leading) = &mut self.role else { return };
        let ballot = leading.ballot;
        // The local acceptor grants a lease too.
        leading.leases_us[me.index()] = own_lease_us;
        let mut resends = Vec::new();
        for (slot, proposal) in leading.open.iter_mut() {
            if now_us - proposal.sent_us >= resend_us && resends.len() < SLOTS_MAX {
                proposal.sent_us = now_us;
                resends.push((*slot, proposal.value.clone(), proposal.accepted.clone()));
            }
        }
        if self.config.by_lease {
            self.lease = (now_us + lease_us, ballot);
        }
        for node in (0..cx.servers()).map(NodeId) {
            for (slot, value, accepted) in &resends {
                if !accepted[node.index()] {
                    let values = Rc::new([value.clone()]);
                    let accept = Accept { ballot, first: *slot, values, chosen };
                    self.send(node, Message::Accept(accept), WriteId::NONE, cx);
                }
            }
            if node != me {
                self.send(node, Message::Heartbeat(ballot, chosen, now_us), WriteId::NONE, cx);
            }
        }
    }

    /// Handles a heartbeat response, which renews that acceptor's lease.
    pub(super) fn on_beat(&mut self, from: NodeId, ballot: Ballot, sent_us: u64, cx: &mut Context) {
        let from_send_time = self.config.rules.is_on(Rule::LeaseFromSending);
        let until_us = self.lease_end_us(if from_send_time { sent_us } else { cx.now_us() });
        let Role::Leader(leading) = &mut self.role else { return };
        if ballot == leading.ballot
            && let Some(lease_us) = leading.leases_us.get_mut(from.index())
        {
            *lease_us = until_us.max(*lease_us);
        }
    }

    /// When the leader must stop relying on a lease that began at local time `from_us`. Its clock
    /// may be slower than the acceptor's, so the lease is shortened by the drift bound.
    fn lease_end_us(&self, from_us: u64) -> u64 {
        let allows_for_drift = self.config.rules.is_on(Rule::ClockBound);
        let drift_ppm = if allows_for_drift { self.config.drift_ppm } else { 0 };
        from_us + self.config.lease_us * 1_000_000 / (1_000_000 + drift_ppm)
    }

    /// Whether the leader may serve a read locally. Every phase-1 quorum must include an acceptor
    /// whose lease is still valid, so that no other server can have become leader. The leader must
    /// also have executed the slots that it recovered.
    pub(super) fn holds_lease(&self, cx: &Context) -> bool {
        let Role::Leader(leading) = &self.role else { return false };
        let need = cx.servers() + 1 - self.config.quorums(cx.servers()).0.min(cx.servers());
        let now_us = cx.now_us();
        let unexpired = leading.leases_us.iter().filter(|&&until_us| now_us < until_us).count();
        let has_executed = self.applied >= leading.taken_over;
        self.config.by_lease
            && unexpired >= usize::from(need)
            && (has_executed || !self.config.rules.is_on(Rule::ReadAfterTakingOver))
    }

    // ---- Stepping down ----

    pub(super) fn on_nack(&mut self, ballot: Ballot, promised: Ballot, cx: &mut Context) {
        self.heard = self.heard.max(promised);
        let own = match &self.role {
            Role::Follower(_) => return,
            Role::Preparing(preparing) => preparing.ballot,
            Role::Leader(leading) => leading.ballot,
        };
        // "A proposer should abandon a proposal if some proposer has begun trying to issue a
        // higher-numbered one" (§2.5).
        if ballot == own && promised > own {
            self.step_down(cx);
        }
    }

    pub(super) fn step_down(&mut self, cx: &mut Context) {
        cx.event(Event::StepDown).epoch(self.promised.0).emit();
        cx.cancel_timer(Timer::Heartbeat);
        self.role = Role::Follower(None);
        self.reset_election_timer(cx);
    }
}
