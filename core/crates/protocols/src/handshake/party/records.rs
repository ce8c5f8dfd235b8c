//! The record layer: encryption, integrity tags and counters within a session.

use super::{Party, Session, transmit};
use crate::handshake::declare::{Event, Handshake, Rule};
use crate::handshake::message::{Body, Content, Record};
use crate::handshake::{Entry, Node, Timer};
use crate::kit::*;

/// What a record pays, if anything.
pub(super) fn amount(record: &Record) -> u64 {
    if let Content::Payment(amount) = record.content { amount } else { 0 }
}

impl Party {
    /// Sends a record with this counter, or else with the next one. Returns the peer and the
    /// counter, or `None` if there is no session.
    pub(super) fn send(
        &mut self,
        content: Content,
        counter: Option<u64>,
        cx: &mut Context<Node>,
    ) -> Option<(NodeId, u64)> {
        let session = self.session.as_mut()?;
        let counter = counter.unwrap_or(session.next_counter);
        session.next_counter = session.next_counter.max(counter.saturating_add(1));
        let record = Record::new(session.key(), self.me, counter, content)
            .tagged_if(self.config.rules.is_on(Rule::IntegrityTag));
        transmit(session.peer, Body::Record(record), WriteId::NONE, cx);
        Some((session.peer, counter))
    }

    pub(super) fn log_in(&mut self, peer: NodeId, cx: &mut Context<Node>) {
        cx.event(Event::LogIn).peer(peer).emit();
        self.send(Content::Password { owner: self.me, peer }, None, cx);
    }

    pub(super) fn receive(&mut self, record: Record, cx: &mut Context<Node>) -> Result<(), Event> {
        if self.config.handshake == Handshake::None {
            self.believe(record)?;
        } else {
            self.verify(record, cx)?;
        }
        let Record { sender, counter, content, .. } = record;
        cx.write(Entry::Accepted(record));
        self.received += amount(&record);
        let is_awaited = self.call.is_some_and(|call| call.peer == sender && call.value.is_none());
        match content {
            Content::Payment(amount) => cx.event(Event::Credit).peer(sender).index(amount).emit(),
            Content::Welcome if is_awaited => {
                self.call = None;
                cx.cancel_timer(Timer::Retry);
                self.log_in(sender, cx);
            }
            _ => {}
        }
        cx.event(Event::Accept).peer(sender).index(counter).emit();
        Ok(())
    }

    /// Without a handshake, a party takes a record's word for who has sent it.
    fn believe(&mut self, record: Record) -> Result<(), Event> {
        if record.key.is_some() {
            return Err(Event::Unreadable);
        }
        if record.sender == self.me {
            return Err(Event::Unexpected);
        }
        if self.session.as_ref().is_none_or(|session| session.peer != record.sender) {
            self.session = Some(Session::new(record.sender, None));
        }
        Ok(())
    }

    /// The window comes last, so that a forged counter cannot move it.
    fn verify(&mut self, record: Record, cx: &mut Context<Node>) -> Result<(), Event> {
        let Some(session) = &mut self.session else {
            self.ask_to_call_again(record.sender, cx);
            return Err(Event::Unreadable);
        };
        if record.key != session.key() {
            return Err(Event::Unreadable);
        }
        if record.sender != session.peer {
            return Err(Event::Unexpected);
        }
        if self.config.rules.is_on(Rule::IntegrityTag) && !record.has_valid_tag() {
            return Err(Event::BadTag);
        }
        if self.config.rules.is_on(Rule::ReplayWindow) {
            session.window.admit(record.counter, self.config.window)?;
            let remembered = session.window.counters().len() as u64;
            cx.ensure(remembered <= self.config.window + 1, "the replay window stays bounded");
        }
        Ok(())
    }

    /// A peer cannot know that a restart has cost this party its session key, so the party tells
    /// it, at most once per timeout.
    fn ask_to_call_again(&mut self, peer: NodeId, cx: &mut Context<Node>) {
        if peer != self.me && self.invite_from_us.is_some_and(|from_us| from_us <= cx.now_us()) {
            self.invite_from_us = Some(cx.now_us() + self.config.timeout_us);
            cx.event(Event::Invite).peer(peer).emit();
            transmit(peer, Body::Invite(self.me), WriteId::NONE, cx);
        }
    }
}
