//! The relay. It moves committed events from the database to the broker one at a time, which keeps
//! them in order. A crash between publishing and marking makes it publish an event again.

use super::declare::{Config, Event, Rule, Search, State};
use super::message::{Message, Notice, Record, Step};
use super::service::Progress;
use super::{Node, Timer};
use crate::kit::*;

/// The relay's memory.
#[derive(Clone)]
pub struct Relay {
    pub(super) config: Rc<Config>,
    /// The position or ID of the last event that it has handled. When the database marks outbox
    /// rows instead, this only counts them, so that a late reply to an earlier poll is ignored.
    pub(super) cursor: u64,
    /// The cursor after the event in `progress`.
    next: u64,
    pub(super) progress: Option<Progress>,
}

impl Actor<Node> for Relay {
    fn runs_on(config: &Config, cx: &Context<Node>) -> bool {
        Some(cx.id()) == config.nodes.relay
    }

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut relay = Relay { config: config.clone(), cursor: 0, next: 0, progress: None };
        replay(disk, |record, _| {
            if let Record::Cursor(cursor) = record {
                relay.cursor = *cursor;
            }
        })?;
        if config.uses_relay() {
            relay.poll(cx);
        }
        Ok(relay)
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Fetched { cursor, next, ref change }
                if cursor == self.cursor && self.progress.is_none() =>
            {
                cx.event(Event::Fetch).index(change.number.into()).emit();
                cx.cancel_timer(Timer::Poll);
                (self.next, self.progress) = (next, Some(Progress::new(change.clone())));
                self.run_line(cx);
            }
            Message::Confirm { number } => self.finish_line(Step::Publish, number, cx),
            Message::Result { step, number, .. } => self.finish_line(step, number, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Poll => self.poll(cx),
            Timer::Gap(_) | Timer::Retry(_) => self.run_line(cx),
            _ => {}
        }
    }

    fn status(&self) -> NodeStatus {
        State::Relay.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let arc = self.progress.as_ref().filter(|it| it.is_in_gap).map(|_| Timer::Gap(0));
        Inspection { arc, ..Inspection::default() }.field("cursor", self.cursor)
    }
}

impl Relay {
    fn poll(&self, cx: &mut Context<Node>) {
        cx.send(self.config.nodes.database, Message::Poll { cursor: self.cursor }, cx.written());
        cx.set_timer(Timer::Poll, self.config.poll_us);
    }

    fn run_line(&mut self, cx: &mut Context<Node>) {
        let Some(progress) = &mut self.progress else { return };
        progress.is_in_gap = false;
        let (change, config) = (progress.change.clone(), &self.config);
        match config.relay_code()[progress.line] {
            Step::Publish => {
                let keeps_id = config.rules.is_on(Rule::StableId);
                let id = if keeps_id { change.number } else { cx.write(Record::NewId).0 as u32 };
                if let Some(broker) = config.nodes.broker {
                    cx.send(broker, Message::Publish(Notice { id, change }), cx.written());
                }
            }
            step if config.search() == Search::Unsent => {
                let statement = Message::Statement { step, change, version: 0 };
                cx.send(config.nodes.database, statement, WriteId::NONE);
            }
            step => {
                cx.write(Record::Cursor(self.next));
                return self.finish_line(step, change.number, cx);
            }
        }
        cx.set_timer(Timer::Retry(0), config.retry_us);
    }

    fn finish_line(&mut self, step: Step, number: u32, cx: &mut Context<Node>) {
        let code = self.config.relay_code();
        let awaiting = self.progress.as_mut().filter(|it| it.awaits(code, step, number));
        let Some(progress) = awaiting else { return };
        let event = if step == Step::Publish { Event::Published } else { Event::Marked };
        cx.event(event).index(number.into()).emit();
        if !progress.advance(code, 0, self.config.gap_us, cx) {
            (self.cursor, self.progress) = (self.next, None);
            self.poll(cx);
        }
    }
}
