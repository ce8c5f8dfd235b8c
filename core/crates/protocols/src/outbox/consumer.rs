//! The consumer. It keeps a copy of the database's rows, as a search index or a cache would, and
//! answers reads from it. With an event store it is a projection instead: see `projection.rs`.

use super::data::{Answer, Change, Items};
use super::declare::{Admin, Config, Event, Mode, Rule, State};
use super::message::{Message, Notice, Record};
use super::{Node, Timer};
use crate::common::parts::numbered::NumberSet;
use crate::kit::*;

/// A read that waits for a version.
#[derive(Clone)]
pub(super) struct Query {
    client: NodeId,
    number: u32,
    key: Text,
    version: u32,
}

/// The consumer's memory.
#[derive(Clone)]
pub struct Consumer {
    pub(super) config: Rc<Config>,
    pub(super) items: Items,
    /// The IDs of the events that an idempotent consumer has applied.
    pub(super) processed: NumberSet,
    /// A projection's place in the log. `items` reflects exactly the events up to it.
    pub(super) position: u64,
    pub(super) snapshot: Option<(Items, u64)>,
    /// The changes that a projection has sent an email about. A rebuild keeps this.
    pub(super) emailed: NumberSet,
    /// With a bug, a note that waits for the gap after its effect.
    pub(super) unwritten_note: Option<u64>,
    /// The acknowledgement that is owed once the present event is completely stored.
    owed_ack: Option<(NodeId, Message)>,
    /// At most one for each client.
    pub(super) waiting: Vec<Query>,
}

impl Actor<Node> for Consumer {
    fn runs_on(config: &Config, cx: &Context<Node>) -> bool {
        cx.id() == config.nodes.consumer
    }

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut consumer = Consumer {
            config: config.clone(),
            items: Items::default(),
            processed: NumberSet::default(),
            position: 0,
            snapshot: None,
            emailed: NumberSet::default(),
            unwritten_note: None,
            owed_ack: None,
            waiting: Vec::new(),
        };
        replay(disk, |record, _| consumer.apply(record))?;
        consumer.ask_for_more(cx);
        Ok(consumer)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Deliver { tag, ref notice } => self.on_delivery(from, tag, notice, cx),
            Message::Fetched { cursor, next, ref change } => self.project(cursor, next, change, cx),
            Message::Query { number, ref key, version } => {
                if self.items.version(key) < version {
                    cx.event(Event::Wait).peer(from).index(number.into()).emit();
                }
                self.waiting.retain(|query| query.client != from || query.number > number);
                if self.waiting.iter().all(|query| query.client != from) {
                    self.waiting.push(Query { client: from, number, key: key.clone(), version });
                }
                self.answer_reads(cx);
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Poll => self.poll(cx),
            Timer::Gap(_) => {
                if let Some(note) = self.unwritten_note.take() {
                    self.store(Record::Note(note), cx);
                    self.ask_for_more(cx);
                }
            }
            _ => {}
        }
    }

    fn on_command(&mut self, command: u8, _: &[u64], cx: &mut Context<Node>) {
        if let Some(command) = Admin::at(command).filter(|_| self.is_projection()) {
            self.administer(command, cx);
        }
    }

    fn status(&self) -> NodeStatus {
        State::Consumer.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let arc = self.unwritten_note.map(|_| Timer::Gap(0));
        let inspection = Inspection { arc, ..Inspection::default() }.field("rows", &self.items);
        if self.is_projection() { inspection.field("position", self.position) } else { inspection }
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        size_of_val(&*self.items.0)
    }
}

impl Consumer {
    fn is_projection(&self) -> bool {
        self.config.mode == Mode::EventStore
    }

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Apply { item, sends_email, note } => {
                self.items.put(item.clone());
                if *sends_email {
                    self.emailed.insert(item.number);
                }
                if let Some(note) = note {
                    self.apply(&Record::Note(*note));
                }
            }
            Record::Note(position) if self.is_projection() => self.position = *position,
            Record::Note(id) => drop(self.processed.insert(*id as u32)),
            Record::Snapshot => self.snapshot = Some((self.items.clone(), self.position)),
            Record::Rewind { to_snapshot } => {
                let start = self.snapshot.clone().filter(|_| *to_snapshot);
                (self.items, self.position) = start.unwrap_or_default();
            }
            _ => {}
        }
    }

    pub(super) fn store(&mut self, record: Record, cx: &mut Context<Node>) {
        self.apply(&record);
        cx.write(record);
    }

    fn on_delivery(&mut self, broker: NodeId, tag: u64, notice: &Notice, cx: &mut Context<Node>) {
        if self.unwritten_note.is_some() {
            return;
        }
        let number = notice.change.number;
        self.owed_ack = Some((broker, Message::Ack { tag, number }));
        if self.processed.contains(notice.id) {
            cx.event(Event::Skip).index(number.into()).emit();
            return self.ask_for_more(cx);
        }
        let note = self.config.is_idempotent.then_some(notice.id.into());
        self.take_effect(&notice.change, false, note, Rule::NoteWithEffect, cx);
    }

    /// Applies an event. Under the rule `atomicity`, one record has both its effect and the note
    /// that keeps it from being applied again.
    pub(super) fn take_effect(
        &mut self,
        change: &Change,
        sends_email: bool,
        note: Option<u64>,
        atomicity: Rule,
        cx: &mut Context<Node>,
    ) {
        cx.event(Event::Apply).index(change.number.into()).emit();
        let is_atomic = self.config.rules.is_on(atomicity);
        self.unwritten_note = note.filter(|_| !is_atomic);
        let (item, note) = (self.items.after(change), note.filter(|_| is_atomic));
        self.store(Record::Apply { item, sends_email, note }, cx);
        self.answer_reads(cx);
        match self.unwritten_note {
            Some(_) => cx.set_timer(Timer::Gap(0), self.config.gap_us),
            None => self.ask_for_more(cx),
        }
    }

    fn ask_for_more(&mut self, cx: &mut Context<Node>) {
        if let Some((broker, ack)) = self.owed_ack.take() {
            cx.send(broker, ack, cx.written());
        } else if self.is_projection() {
            self.poll(cx);
        }
    }

    pub(super) fn answer_reads(&mut self, cx: &mut Context<Node>) {
        self.waiting.retain(|query| {
            let version = self.items.version(&query.key);
            if version >= query.version {
                let answer = Answer::Value(self.items.get(&query.key).map(|it| it.value.clone()));
                let reply = Message::Reply { number: query.number, answer, version };
                cx.send(query.client, reply, cx.written());
            }
            version < query.version
        });
    }
}
