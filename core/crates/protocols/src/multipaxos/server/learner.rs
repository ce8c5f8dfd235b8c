//! The learner: finding out what is chosen, catching up (Chandra et al. 2007, §3), executing slots
//! in order (§3) and replying to clients.

use super::leader::SLOTS_MAX;
use super::{Context, Role, Server};
use crate::kit::*;
use crate::machine::{Answer, Command};
use crate::multipaxos::Rule;
use crate::multipaxos::declare::Event;
use crate::multipaxos::message::{Ballot, Message, Record, Value, Vote};

impl Server {
    /// Learns from a leader that all slots up to `chosen` are chosen. A value accepted in that
    /// leader's ballot is the chosen one, because a ballot proposes only one value per slot and
    /// never contradicts a lower ballot's choice (P2b). A value accepted in another ballot might
    /// not be, so it has to be fetched.
    pub(super) fn learn_from_leader(
        &mut self,
        from: NodeId,
        ballot: Ballot,
        chosen: u64,
        cx: &mut Context,
    ) {
        if from == cx.id() {
            return; // the leader learns by counting acceptances
        }
        let any_ballot = !self.config.rules.is_on(Rule::SameBallot);
        let mut slot = self.log.prefix() + 1;
        while slot <= chosen {
            let known = self.log.get(slot).and_then(|known| known.accepted.clone());
            let Some((accepted, value)) = known else { break };
            if accepted != ballot && !any_ballot && self.log.chosen(slot).is_none() {
                break;
            }
            self.log.choose(slot, accepted, &value);
            slot += 1;
        }
        let first = self.log.prefix() + 1;
        self.execute(cx);
        if first <= chosen && cx.now_us() >= self.ask_again_us {
            self.request_missing(from, cx);
        }
    }

    /// Asks for the missing chosen values, and holds off further requests for one heartbeat period.
    fn request_missing(&mut self, from: NodeId, cx: &mut Context) {
        let first = self.log.prefix() + 1;
        self.ask_again_us = cx.now_us() + self.config.heartbeat_us;
        cx.event(Event::Missing).peer(from).index(first).emit();
        self.send(from, Message::Missing(first), WriteId::NONE, cx);
    }

    /// Sends a learner the chosen values from `first` on, as many as fit in one message.
    pub(super) fn on_missing(&mut self, from: NodeId, first: u64, cx: &mut Context) {
        let last = self.log.prefix().min(first.saturating_add(SLOTS_MAX as u64 - 1));
        let values: Rc<[(Ballot, Value)]> =
            (first..=last).filter_map(|slot| self.log.chosen(slot).cloned()).collect();
        if !values.is_empty() {
            self.send(from, Message::Chosen(first, values), WriteId::NONE, cx);
        }
    }

    /// Handles chosen values fetched from another server. A proposer or leader ignores them. They
    /// may have been chosen in a later ballot, and its followers would then take its own, different
    /// proposals for those slots as chosen.
    pub(super) fn on_chosen(
        &mut self,
        from: NodeId,
        first: u64,
        values: &Rc<[(Ballot, Value)]>,
        cx: &mut Context,
    ) {
        if !matches!(self.role, Role::Follower(_)) {
            return;
        }
        for (slot, (ballot, value)) in (first..).zip(values.iter()) {
            if self.log.chosen(slot).is_some() {
                continue;
            }
            self.log.choose(slot, *ballot, value);
            // This is not a vote. It is persisted only so that a restart need not fetch it again.
            if self.config.rules.is_on(Rule::PersistAccepted) {
                cx.write(Record::Chosen(Vote { slot, ballot: *ballot, value: value.clone() }));
            }
        }
        self.execute(cx);
        if values.len() == SLOTS_MAX {
            self.request_missing(from, cx); // a full message, so there may be more
        }
    }

    // ---- Execution (§3) ----

    /// Executes chosen slots in order, and stops at the first gap (§3).
    pub(super) fn execute(&mut self, cx: &mut Context) {
        while let Some((_, value)) = self.log.chosen(self.applied + 1).cloned() {
            self.execute_slot(self.applied + 1, &value, cx);
        }
        cx.ensure(self.applied >= self.log.prefix(), "multipaxos.chosen_prefix_is_executed");
    }

    /// Executes what it can now that `slot` is chosen. The `skip-gap` bug jumps straight to it.
    pub(super) fn execute_from(&mut self, slot: u64, cx: &mut Context) {
        let skips_gap = slot > self.applied + 1 && !self.config.rules.is_on(Rule::InOrder);
        if skips_gap && let Some((_, value)) = self.log.chosen(slot).cloned() {
            self.execute_slot(slot, &value, cx);
        }
        self.execute(cx);
    }

    fn execute_slot(&mut self, slot: u64, value: &Value, cx: &mut Context) {
        cx.ensure(slot > self.applied, "multipaxos.slot_is_executed_once");
        self.applied = slot;
        cx.applied(slot, value.request());
        let Value::Command(id, command) = value else { return };
        let Some(answer) = self.execute_once(*id, command) else { return };
        if matches!(self.role, Role::Leader(_)) {
            let reply = Message::Reply(*id, ClientReply::Result(answer));
            cx.send(id.client, reply, WriteId::NONE);
        }
    }

    /// Executes a client's command once, however many slots hold it (van Renesse and
    /// Altinbuken 2015, §2).
    fn execute_once(&mut self, id: RequestId, command: &Command) -> Option<Answer> {
        if self.config.rules.is_on(Rule::Deduplicate)
            && let Some((last, answer)) = self.sessions.get(&id.client)
            && id.number <= *last
        {
            return (id.number == *last).then(|| answer.clone());
        }
        let answer = self.machine.apply(command);
        self.sessions.insert(id.client, (id.number, answer.clone()));
        Some(answer)
    }

    // ---- Clients ----

    /// Handles a client's request. The leader gives it the next slot (§3), or serves a read locally
    /// under its lease. Any other server redirects the client.
    pub(super) fn on_client(&mut self, id: RequestId, command: &Command, cx: &mut Context) {
        let Role::Leader(leading) = &self.role else {
            let leader = match &self.role {
                Role::Follower(leader) => leader.filter(|&leader| leader != cx.id()),
                _ => None,
            };
            let reply = Message::Reply(id, ClientReply::Elsewhere(leader));
            cx.send(id.client, reply, WriteId::NONE);
            return;
        };
        let (ballot, next) = (leading.ballot, leading.next);
        let deduplicates = self.config.rules.is_on(Rule::Deduplicate);
        if deduplicates
            && let Some((last, answer)) = self.sessions.get(&id.client)
            && id.number <= *last
        {
            if id.number == *last {
                let reply = Message::Reply(id, ClientReply::Result(answer.clone()));
                cx.send(id.client, reply, WriteId::NONE);
            }
            return;
        }
        if self.machine.only_reads(command) && self.holds_lease(cx) {
            cx.event(Event::LeaseRead).epoch(ballot.0).index(self.applied).emit();
            cx.read_at(self.applied, id);
            let answer = self.machine.clone().apply(command);
            cx.send(id.client, Message::Reply(id, ClientReply::Result(answer)), WriteId::NONE);
            return;
        }
        if deduplicates && self.is_pending(id) {
            return; // a retry, which is answered when the original is executed
        }
        if let Role::Leader(leading) = &mut self.role {
            leading.next += 1;
        }
        cx.event(Event::Propose).epoch(ballot.0).index(next).emit();
        let values: Vec<Value> = alloc::vec![Value::Command(id, command.clone())];
        self.propose(next, &values, cx);
    }

    /// Whether the request is already proposed or chosen, but not yet executed.
    fn is_pending(&self, id: RequestId) -> bool {
        let Role::Leader(leading) = &self.role else { return false };
        let is_this_request = |value: &Value| value.request() == Some(id);
        let unexecuted =
            self.log.iter_from(self.applied + 1).filter_map(|slot| slot.chosen.as_ref());
        leading.open.iter().any(|(_, proposal)| is_this_request(&proposal.value))
            || unexecuted.map(|(_, value)| value).any(is_this_request)
    }
}
