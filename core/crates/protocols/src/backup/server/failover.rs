//! Failover. A backup that times out polls the other servers, and the one with the most recent log
//! among those that reply takes over. A poll is not a vote: a server promises nothing by replying.

use super::{Context, Progress, Role, Server};
use crate::backup::declare::Event;
use crate::backup::message::{Message, Status};
use crate::backup::{Rule, Timer};
use crate::kit::*;

impl Server {
    /// Restarts the failure detector with a new random timeout. It cannot tell a dead primary from
    /// one that is slow or unreachable.
    pub(super) fn reset_failover_timer(&mut self, cx: &mut Context) {
        let (low_us, high_us) = self.config.patience_us;
        let delay_us = cx.random(low_us, high_us);
        cx.set_timer(Timer::Patience, delay_us);
    }

    fn status(&self) -> Status {
        Status {
            epoch: self.epoch,
            last_epoch: self.log.last_epoch(),
            last_index: self.log.last_index(),
            in_sync: self.in_sync,
            primary: self.leads(),
        }
    }

    /// Starts a failover by polling the other servers for the state of their logs.
    pub(super) fn poll_peers(&mut self, cx: &mut Context) {
        self.primary = None;
        cx.event(Event::Election).epoch(self.epoch).index(self.log.last_index()).emit();
        let mut answers = alloc::vec![None; usize::from(cx.servers())];
        answers[cx.id().index()] = Some(self.status());
        self.role = Role::Asking(answers);
        cx.set_timer(Timer::Answers, self.config.answers_us);
        let after = self.required_write(WriteId::NONE);
        for peer in cx.peers() {
            cx.send(peer, Message::Poll(self.epoch), after);
        }
        self.choose_if_all_replied(cx);
    }

    /// Replies to a poll with the state of this server's log.
    pub(super) fn on_poll(&mut self, from: NodeId, cx: &mut Context) {
        cx.send(from, Message::Status(self.status()), self.required_write(WriteId::NONE));
    }

    /// Records a reply to this server's poll.
    pub(super) fn on_status(&mut self, from: NodeId, status: Status, cx: &mut Context) {
        let Role::Asking(answers) = &mut self.role else { return };
        if status.primary && status.epoch >= self.epoch {
            // The primary is alive after all, so wait for its next heartbeat.
            self.become_backup(Some(from), cx);
            return;
        }
        if let Some(answer) = answers.get_mut(from.index()) {
            *answer = Some(status);
        }
        self.choose_if_all_replied(cx);
    }

    fn choose_if_all_replied(&mut self, cx: &mut Context) {
        let Role::Asking(answers) = &self.role else { return };
        if answers.iter().all(Option::is_some) {
            self.choose_primary(cx);
        }
    }

    /// Chooses the new primary: the in-sync server with the most recent log among those that
    /// replied. Ties go to the lowest node ID.
    ///
    /// A restarted server cannot tell which writes it missed. If no server is in sync, all of them
    /// must therefore reply, so that the last one to fail is among them (Skeen 1985).
    pub(super) fn choose_primary(&mut self, cx: &mut Context) {
        let Role::Asking(answers) = &self.role else { return };
        let complete = answers.iter().all(Option::is_some);
        let answered =
            || (0..).map(NodeId).zip(answers).filter_map(|(who, of)| Some((who, (*of)?)));
        let any_in_sync = answered().any(|(_, status)| status.in_sync);
        let may_lead = |status: &Status| status.in_sync || (complete && !any_in_sync);
        let height = |status: &Status| (status.last_epoch, status.last_index);
        let highest = answered()
            .filter(|(_, status)| may_lead(status))
            .min_by_key(|(who, status)| (core::cmp::Reverse(height(status)), *who));
        let Some((mut best, _)) = highest else {
            self.become_backup(None, cx);
            return;
        };
        if !self.is_on(Rule::CompareLogs) && (self.in_sync || complete) {
            best = cx.id();
        }
        if best == cx.id() {
            self.take_over(cx);
        } else {
            cx.send(best, Message::Appoint(self.epoch), self.required_write(WriteId::NONE));
            self.become_backup(None, cx);
        }
    }

    /// Takes over at another server's request, unless a later epoch has begun since it was sent.
    pub(super) fn on_appoint(&mut self, epoch: u64, cx: &mut Context) {
        if !self.leads() && epoch == self.epoch {
            self.take_over(cx);
        }
    }

    /// Becomes the primary in a new epoch.
    fn take_over(&mut self, cx: &mut Context) {
        if self.config.epochs {
            let epoch = self.next_epoch(cx);
            self.enter_epoch(epoch, cx);
        }
        let last_index = self.log.last_index();
        let unknown = Progress {
            next: last_index + 1,
            matched: 0,
            probing: true,
            sent_us: 0,
            heard_us: cx.now_us(),
            counted: true,
            joined: last_index,
        };
        self.role = Role::Primary(alloc::vec![unknown; usize::from(cx.servers())]);
        self.in_sync = true;
        self.primary = Some(cx.id());
        cx.cancel_timer(Timer::Patience);
        cx.cancel_timer(Timer::Answers);
        cx.event(Event::Leader).epoch(self.epoch).index(last_index).emit();
        self.send_heartbeats(cx);
        self.advance_commit(cx);
    }

    /// The next epoch that this server may use. Servers do not agree on epochs, so each of the n
    /// servers owns every n-th epoch to keep them unique.
    fn next_epoch(&self, cx: &Context) -> u64 {
        let next = self.epoch + 1;
        if !self.is_on(Rule::UniqueEpochs) {
            return next;
        }
        let (servers, mine) = (u64::from(cx.servers()).max(1), u64::from(cx.id().0));
        let ahead = (mine + servers - (next - 1) % servers) % servers;
        next + ahead
    }
}
