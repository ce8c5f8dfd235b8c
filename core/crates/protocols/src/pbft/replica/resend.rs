//! Retransmission, which the paper leaves out (§4). A replica that makes no progress multicasts its
//! status, and the others resend what it lacks. A run without faults needs none of this.

use super::Replica;
use crate::kit::*;
use crate::pbft::declare::{Event, State};
use crate::pbft::message::{Message, Status};
use crate::pbft::{Node, Timer};

/// One status is answered for at most so many sequence numbers.
const SEQUENCES_RESENT_MAX: usize = 16;

impl Replica {
    /// Whether it has reason to expect messages. The votes of f replicas are no such reason,
    /// because all of those may be traitors.
    fn is_unfinished(&self) -> bool {
        let faults = self.config.faults();
        let is_open = |tally: &super::Tally| {
            !tally.is_committed && tally.prepares.len().max(tally.commits.len()) > faults
        };
        self.is_behind
            || !self.log.is_active
            || !self.waiting.is_empty()
            || self.state.sequence < self.log.stable.sequence
            || self.checkpoint_votes.len() > faults
            || self.checkpoint_votes.iter().any(|vote| vote.voter() == self.me)
            || self.log.pre_prepares().any(|it| !self.is_committed(it.sequence))
            || self.tallies.iter().any(is_open)
    }

    pub(super) fn update_resend_timer(&mut self, cx: &mut Context<Node>) {
        if !self.is_unfinished() {
            self.postpone_status(cx);
        } else if !core::mem::replace(&mut self.is_resend_timer_set, true) {
            cx.set_timer(Timer::Resend, self.config.resend_us);
        }
    }

    /// Stops the timer. If there is more to do, it starts again at the end of this step.
    pub(super) fn postpone_status(&mut self, cx: &mut Context<Node>) {
        if core::mem::take(&mut self.is_resend_timer_set) {
            cx.cancel_timer(Timer::Resend);
        }
    }

    /// Asks for missing messages, and repeats those that nobody would know to ask for.
    pub(super) fn send_status(&mut self, cx: &mut Context<Node>) {
        (self.is_resend_timer_set, self.is_behind) = (false, false);
        cx.event(Event::Resend).epoch(self.log.view).index(self.state.sequence).emit();
        let status = Status {
            view: self.log.view,
            is_active: self.log.is_active,
            stable: self.log.stable.clone(),
            executed: self.state.sequence,
            committed: self.log.sequences().filter(|&it| self.is_committed(it)).collect(),
        };
        self.multicast(&Message::Status(Rc::new(status)), cx);
        if self.role() == State::Backup {
            for request in self.unordered() {
                self.send(self.primary(), &Message::Request(request), cx);
            }
        } else if !self.log.is_active
            && let Some(own) = self.view_changes.iter().find(|it| it.sender() == self.me)
        {
            self.multicast(&Message::ViewChange(own.clone()), cx);
        }
    }

    /// Resends what another replica lacks. Nothing in a status is trusted except its proof.
    pub(super) fn on_status(&mut self, from: NodeId, status: &Status, cx: &mut Context<Node>) {
        if status.stable.sequence <= self.state.sequence && status.stable.is_valid(&self.config) {
            self.make_stable(&status.stable, cx);
        }
        self.is_behind |= status.executed > self.state.sequence
            || status.is_active && status.view > self.log.view;
        for message in
            self.missing_checkpoints(status).into_iter().chain(self.missing_votes(status))
        {
            self.send(from, &message, cx);
        }
    }

    fn missing_checkpoints(&self, status: &Status) -> Vec<Message> {
        let (stable, theirs) = (&self.log.stable, status.stable.sequence);
        let own = self.checkpoint_votes.iter().filter(|it| it.voter() == self.me);
        let mut messages: Vec<_> =
            own.filter(|it| it.sequence > theirs).map(|it| Message::Checkpoint(*it)).collect();
        if stable.sequence >= theirs
            && stable.sequence > theirs.min(status.executed)
            && let Some(state) =
                self.log.checkpoints.iter().find(|it| it.sequence == stable.sequence)
        {
            messages.push(Message::State(stable.clone(), state.clone()));
        }
        messages
    }

    /// The new-view message if the other replica has not entered this view, or else this replica's
    /// part in the requests that the other has not committed.
    fn missing_votes(&self, status: &Status) -> Vec<Message> {
        if !self.log.is_active || status.view > self.log.view {
            return Vec::new();
        }
        if status.view < self.log.view || !status.is_active {
            return self.log.new_view.iter().cloned().map(Message::NewView).collect();
        }
        let lacks =
            |sequence| sequence > status.stable.sequence && !status.committed.contains(&sequence);
        let mut messages = Vec::new();
        for accepted in
            self.log.pre_prepares().filter(|it| lacks(it.sequence)).take(SEQUENCES_RESENT_MAX)
        {
            if self.primary() == self.me {
                messages.push(Message::PrePrepare(accepted.clone()));
            }
            if let Some(tally) = self.tally(accepted.sequence) {
                let prepare = tally.prepares.iter().find(|it| it.voter() == self.me);
                let commit = tally.commits.iter().find(|it| it.voter() == self.me);
                messages.extend(prepare.copied().map(Message::Prepare));
                messages.extend(commit.copied().map(Message::Commit));
            }
        }
        messages
    }
}
