//! Failover. As in Raft, a candidate needs a majority, and nobody votes for a log that is behind
//! its own. So a new primary has every committed write, but may lack any other.

use super::{Duty, Progress, Server, send};
use crate::common::parts::epoch_log::Entry;
use crate::kit::*;
use crate::replicas::declare::Event;
use crate::replicas::message::{Message, Position, Record};
use crate::replicas::{Node, Timer};

impl Server {
    pub(super) fn reset_election_timer(&self, cx: &mut Context<Node>) {
        let timeout_us = cx.random(self.config.election_us.0, self.config.election_us.1);
        cx.set_timer(Timer::Election, timeout_us);
    }

    fn store_term(&mut self, term: u64, voted_for: Option<NodeId>, cx: &mut Context<Node>) {
        (self.term, self.voted_for) = (term, voted_for);
        cx.write(Record::Term { term, voted_for });
    }

    /// Another server is in a higher term. A primary steps down.
    pub(super) fn enter_term(&mut self, term: u64, cx: &mut Context<Node>) {
        if self.is_primary() {
            cx.cancel_timer(Timer::Heartbeat);
            self.reset_election_timer(cx);
        }
        self.duty = Duty::Secondary(None);
        self.store_term(term, None, cx);
    }

    pub(super) fn start_election(&mut self, cx: &mut Context<Node>) {
        self.store_term(self.term + 1, Some(cx.id()), cx);
        self.duty = Duty::Candidate(Vec::new());
        self.reset_election_timer(cx);
        cx.event(Event::Election).epoch(self.term).emit();
        for peer in cx.peers() {
            send(peer, Message::VoteRequest { term: self.term, last: self.last() }, cx);
        }
        self.on_vote(cx.id(), cx);
    }

    pub(super) fn on_vote_request(&mut self, from: NodeId, last: Position, cx: &mut Context<Node>) {
        if self.voted_for.is_none_or(|candidate| candidate == from) && last >= self.last() {
            self.store_term(self.term, Some(from), cx);
            self.reset_election_timer(cx);
            send(from, Message::Vote { term: self.term }, cx);
        }
    }

    pub(super) fn on_vote(&mut self, from: NodeId, cx: &mut Context<Node>) {
        let Duty::Candidate(votes) = &mut self.duty else { return };
        if !votes.contains(&from) {
            votes.push(from);
        }
        if votes.len() < usize::from(majority(cx.servers())) {
            return;
        }
        let progress = Progress { matched: 0, sent: self.log.last_index() };
        self.duty = Duty::Primary(alloc::vec![progress; usize::from(cx.servers())]);
        cx.cancel_timer(Timer::Election);
        cx.event(Event::Elected).epoch(self.term).emit();
        // Committing a no-op settles the fate of all writes of earlier terms.
        if self.term > 1 {
            self.push(Entry { epoch: self.term, command: None }, cx);
        }
        self.replicate(cx);
    }
}
