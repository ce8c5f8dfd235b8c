//! The primary streams its log to the secondaries. Each applies the entries as they arrive, and
//! rolls back whatever a new primary does not have.

use super::{Duty, Server, send};
use crate::kit::*;
use crate::replicas::declare::Event;
use crate::replicas::message::{Append, Message, Record};
use crate::replicas::{Node, Timer};

/// The most entries in one message.
const BATCH: usize = 64;

impl Server {
    /// Sends every secondary the entries that it has not been sent, or else a heartbeat.
    pub(super) fn replicate(&mut self, cx: &mut Context<Node>) {
        for peer in cx.peers() {
            self.send_entries(peer, cx);
        }
        cx.set_timer(Timer::Heartbeat, self.config.heartbeat_us);
    }

    fn send_entries(&mut self, to: NodeId, cx: &mut Context<Node>) {
        let Duty::Primary(progress) = &mut self.duty else { return };
        let after = progress[to.index()].sent;
        let entries = self.log.slice(after + 1, BATCH);
        progress[to.index()].sent += entries.len() as u64;
        let message = if entries.is_empty() { Message::Heartbeat } else { Message::Append };
        let (term, previous, commit) = (self.term, self.position(after), self.commit());
        send(to, message(Append { term, previous, entries, commit }), cx);
    }

    pub(super) fn on_append(&mut self, from: NodeId, append: &Append, cx: &mut Context<Node>) {
        let term = self.term;
        if append.term < term {
            return send(from, Message::Appended { term, is_match: false, index: 0 }, cx);
        }
        if !cx.ensure(!self.is_primary(), "a term has only one primary") {
            return;
        }
        self.duty = Duty::Secondary(Some(from));
        self.reset_election_timer(cx);
        if !self.has(append.previous) {
            // The primary should go back to the end of this log, or before the term that differs.
            let index = match self.log.epoch_at(append.previous.index) {
                Some(differing) => self.log.range_of(differing).0 - 1,
                None => self.log.last_index(),
            };
            return send(from, Message::Appended { term, is_match: false, index }, cx);
        }
        let before = self.last();
        let mut index = append.previous.index;
        for entry in append.entries.iter() {
            index += 1;
            match self.log.epoch_at(index) {
                Some(epoch) if epoch == entry.epoch => continue,
                Some(_) if !cx.ensure(index > self.commit(), "committed writes are final") => {
                    return;
                }
                Some(_) => self.roll_back(index, cx),
                None => {}
            }
            self.push(entry.clone(), cx);
        }
        if self.last() != before {
            cx.event(Event::Copy).peer(from).epoch(term).index(index).emit();
        }
        self.commit_upto(append.commit.min(index), cx);
        send(from, Message::Appended { term, is_match: true, index }, cx);
    }

    /// Discards the log from `index` on, and rebuilds the data from the committed snapshot.
    fn roll_back(&mut self, index: u64, cx: &mut Context<Node>) {
        cx.event(Event::Rollback).epoch(self.term).index(index).emit();
        cx.write(Record::Rollback(index));
        self.log.truncate_from(index);
        self.local = self.committed.clone();
        self.local.advance(&self.log, index - 1);
    }

    pub(super) fn on_appended(
        &mut self,
        from: NodeId,
        is_match: bool,
        index: u64,
        cx: &mut Context<Node>,
    ) {
        let Duty::Primary(progress) = &mut self.duty else { return };
        let (progress, last) = (&mut progress[from.index()], self.log.last_index());
        if is_match {
            progress.matched = progress.matched.max(index.min(last));
            progress.sent = progress.sent.max(progress.matched);
        } else {
            progress.sent = progress.sent.min(index);
        }
        if progress.sent < last {
            self.send_entries(from, cx);
        }
        self.count_copies(cx);
    }

    /// Commits what a majority has on disk. Copies of an earlier term's entry do not count, because
    /// another primary could still overwrite it (Raft, §5.4.2).
    pub(super) fn count_copies(&mut self, cx: &mut Context<Node>) {
        let Duty::Primary(progress) = &mut self.duty else { return };
        progress[cx.id().index()].matched = self.log.durable_index(self.durable);
        let copies = |index| progress.iter().filter(|it| it.matched >= index).count();
        let is_on_majority = |index: &u64| copies(*index) >= usize::from(majority(cx.servers()));
        let index = progress.iter().map(|it| it.matched).filter(is_on_majority).max().unwrap_or(0);
        if index > self.commit() && self.position(index).term == self.term {
            self.commit_upto(index, cx);
            self.replicate(cx);
        }
    }

    fn commit_upto(&mut self, index: u64, cx: &mut Context<Node>) {
        if index > self.commit() {
            self.committed.advance(&self.log, index);
            cx.event(Event::Commit).epoch(self.term).index(index).emit();
        }
    }
}
