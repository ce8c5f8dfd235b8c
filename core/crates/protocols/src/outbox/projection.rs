//! The consumer as a projection. It reads the event store's log by itself, folds each event into
//! its view, and sends an email about each new one.

use super::consumer::Consumer;
use super::data::Change;
use super::declare::{Admin, Event, Rule};
use super::message::{Message, Record};
use super::{Node, Timer};
use crate::kit::*;

impl Consumer {
    pub(super) fn poll(&self, cx: &mut Context<Node>) {
        cx.send(self.config.nodes.database, Message::Poll { cursor: self.position }, WriteId::NONE);
        cx.set_timer(Timer::Poll, self.config.poll_us);
    }

    /// Applies the event that follows `cursor`, if that is still the projection's position.
    pub(super) fn project(
        &mut self,
        cursor: u64,
        next: u64,
        change: &Change,
        cx: &mut Context<Node>,
    ) {
        if cursor != self.position || self.unwritten_note.is_some() {
            return;
        }
        let is_replay = self.emailed.contains(change.number);
        let sends_email = !is_replay || !self.config.rules.is_on(Rule::QuietReplay);
        self.take_effect(change, sends_email, Some(next), Rule::PositionWithView, cx);
        if sends_email {
            cx.event(Event::Email).index(change.number.into()).emit();
        }
    }

    pub(super) fn administer(&mut self, command: Admin, cx: &mut Context<Node>) {
        match command {
            Admin::Snapshot => {
                cx.event(Event::Snapshot).emit();
                self.store(Record::Snapshot, cx);
            }
            Admin::Restore if self.snapshot.is_none() => {}
            Admin::Rebuild | Admin::Restore => {
                cx.event(Event::Rewind).emit();
                self.unwritten_note = None;
                self.store(Record::Rewind { to_snapshot: command == Admin::Restore }, cx);
                self.answer_reads(cx);
                self.poll(cx);
            }
        }
    }
}
