//! The database: a table, a log of events, and transactions that lock one row each. Every reply
//! waits for the disk, so nobody sees a commit that a power cut could take back.

use super::data::{Change, Items};
use super::declare::{Config, Event, Mode, Rule, Search, State};
use super::message::{Entry, Message, Outcome, Record, Step};
use super::{Node, Timer};
use crate::common::parts::numbered::NumberSet;
use crate::kit::*;
use alloc::collections::VecDeque;

/// An open transaction. It holds the lock on its change's key.
#[derive(Clone)]
pub(super) struct Transaction {
    pub entry: Entry,
    deadline_us: u64,
}

/// The database's memory.
#[derive(Clone)]
pub struct Database {
    pub(super) config: Rc<Config>,
    items: Items,
    /// Committed events in commit order. This is the outbox, or the event store.
    pub(super) log: Chunked<Entry>,
    /// Committed outbox rows that are not marked as sent, oldest first.
    pub(super) unsent: VecDeque<Change>,
    /// Oldest first. No two have the same key.
    pub(super) open: Vec<Transaction>,
    /// The highest event ID that has been drawn.
    last_id: u64,
    /// The changes whose rows, and whose events, are committed. They make statements idempotent.
    rows: NumberSet,
    events: NumberSet,
    /// A change-capture reader that has reached the end of the log, and its cursor.
    tailing: Option<(NodeId, u64)>,
}

impl Actor<Node> for Database {
    fn runs_on(config: &Config, cx: &Context<Node>) -> bool {
        cx.id() == config.nodes.database
    }

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut database = Database {
            config: config.clone(),
            items: Items::default(),
            log: Chunked::default(),
            unsent: VecDeque::new(),
            open: Vec::new(),
            last_id: 0,
            rows: NumberSet::default(),
            events: NumberSet::default(),
            tailing: None,
        };
        replay(disk, |record, _| database.apply(record))?;
        Ok(database)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Statement { step, ref change, version } => {
                if let Some(outcome) = self.execute(step, change, version, cx) {
                    let result = Message::Result { step, number: change.number, outcome };
                    cx.send(from, result, cx.written());
                }
            }
            Message::Poll { cursor } => self.on_poll(from, cursor, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        let Timer::Rollback = timer else { return };
        if !self.open.is_empty() {
            cx.event(Event::Rollback).index(self.open.remove(0).entry.change.number.into()).emit();
            self.schedule_rollback(cx);
        }
    }

    fn status(&self) -> NodeStatus {
        State::Database.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        Inspection::default()
            .field("rows", &self.items)
            .field("events", self.log.len())
            .field("transactions", self.open.len())
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.log.weight(later.map(|later| &later.log), |_| 0)
            + self.unsent.len() * size_of::<Change>()
            + size_of_val(&*self.items.0)
    }
}

impl Database {
    fn apply(&mut self, record: &Record) {
        match record {
            Record::Commit { entry, has_row, has_event } => {
                self.last_id = self.last_id.max(entry.id);
                if *has_row {
                    self.rows.insert(entry.change.number);
                    self.items.put(self.items.after(&entry.change));
                }
                if *has_event {
                    self.events.insert(entry.change.number);
                    self.log.push(entry.clone());
                }
                if *has_event && self.config.search() == Search::Unsent {
                    self.unsent.push_back(entry.change.clone());
                }
            }
            Record::Sent(number) => {
                if let Some(place) = self.unsent.iter().position(|it| it.number == *number) {
                    self.unsent.remove(place);
                }
            }
            _ => {}
        }
    }

    fn store(&mut self, record: Record, cx: &mut Context<Node>) {
        self.apply(&record);
        cx.write(record);
    }

    /// Executes a statement. There is no outcome while another transaction has the row's lock, so
    /// the service sends the statement again later.
    fn execute(
        &mut self,
        step: Step,
        change: &Change,
        loaded: u32,
        cx: &mut Context<Node>,
    ) -> Option<Outcome> {
        let (number, version) = (change.number, self.items.version(&change.key));
        let lock = self.open.iter().position(|it| it.entry.change.key == change.key);
        let own = lock.filter(|place| self.open[*place].entry.change.number == number);
        let is_committed = self.rows.contains(number);
        match (step, own) {
            (Step::Load | Step::Insert, _) if is_committed => {
                return Some(Outcome::AlreadyCommitted(version));
            }
            (Step::Save | Step::Commit, _) if is_committed => {}
            (Step::Announce, _) if self.events.contains(number) => {}
            (Step::Load | Step::Publish, _) | (Step::Insert, Some(_)) => {}
            (Step::Save | Step::Insert, _) if lock.is_some() => return None,
            (Step::Save | Step::Insert, _) if self.conflicts(change, loaded, version) => {
                cx.event(Event::Conflict).index(number.into()).emit();
                return Some(Outcome::Conflict);
            }
            (Step::Save | Step::Announce, _) => {
                let entry = self.new_entry(change, loaded);
                self.commit(entry, step == Step::Save, step == Step::Announce, cx);
            }
            (Step::Insert, None) => {
                let entry = self.new_entry(change, loaded);
                cx.event(Event::Insert).epoch(entry.id).index(number.into()).emit();
                let deadline_us = cx.now_us() + self.config.transaction_us;
                self.open.push(Transaction { entry, deadline_us });
                self.schedule_rollback(cx);
            }
            (Step::Commit, Some(place)) => {
                let transaction = self.open.remove(place);
                self.schedule_rollback(cx);
                self.commit(transaction.entry, true, true, cx);
            }
            (Step::Commit, None) => return Some(Outcome::RolledBack),
            (Step::Mark, _) => self.store(Record::Sent(number), cx),
        }
        Some(Outcome::Done(self.items.version(&change.key)))
    }

    /// An event store compares versions. An ordinary table has a uniqueness constraint on names.
    fn conflicts(&self, change: &Change, loaded: u32, version: u32) -> bool {
        match self.config.mode {
            Mode::EventStore => loaded != version && self.config.rules.is_on(Rule::ExpectedVersion),
            _ => change.is_registration() && version > 0,
        }
    }

    fn new_entry(&mut self, change: &Change, loaded: u32) -> Entry {
        self.last_id += 1;
        Entry { id: self.last_id, version: loaded + 1, change: change.clone() }
    }

    fn commit(&mut self, entry: Entry, has_row: bool, has_event: bool, cx: &mut Context<Node>) {
        let is_unlocked = self.open.iter().all(|it| it.entry.change.key != entry.change.key);
        cx.ensure(is_unlocked || !has_row, "no other transaction locks a row that is written");
        cx.event(Event::Commit).index(entry.change.number.into()).emit();
        self.store(Record::Commit { entry, has_row, has_event }, cx);
        if let Some((reader, cursor)) = self.tailing.take() {
            self.on_poll(reader, cursor, cx);
        }
    }

    fn schedule_rollback(&self, cx: &mut Context<Node>) {
        match self.open.first() {
            Some(it) => cx.set_timer(Timer::Rollback, it.deadline_us.saturating_sub(cx.now_us())),
            None => cx.cancel_timer(Timer::Rollback),
        }
    }

    fn on_poll(&mut self, reader: NodeId, cursor: u64, cx: &mut Context<Node>) {
        let found = match self.config.search() {
            Search::Unsent => self.unsent.front().map(|change| (cursor + 1, change)),
            Search::ByPosition => self.log.get(cursor as usize).map(|it| (cursor + 1, &it.change)),
            Search::ById => {
                let higher = self.log.iter().filter(|entry| entry.id > cursor);
                higher.min_by_key(|entry| entry.id).map(|entry| (entry.id, &entry.change))
            }
        };
        if let Some((next, change)) = found {
            let fetched = Message::Fetched { cursor, next, change: change.clone() };
            cx.send(reader, fetched, cx.written());
        } else if self.config.mode == Mode::ChangeCapture {
            self.tailing = Some((reader, cursor));
        }
    }
}
