//! The database: durable, and slow enough to need a cache.

use super::declare::{Config, Event, State};
use super::message::{Message, Record, Value};
use super::{Node, Timer};
use crate::common::traffic::alarms::Alarms;
use crate::common::traffic::pool::{Pool, Worker};
use crate::common::traffic::tally::Tally;
use crate::kit::*;
use alloc::collections::BTreeMap;

/// The inspector lists so many rows.
const ROWS_SHOWN: usize = 8;

#[derive(Clone, Debug)]
pub struct Database {
    pub(super) config: Rc<Config>,
    /// The keys that have been written.
    rows: BTreeMap<Text, Value>,
    /// Each request with its sender.
    pub(super) pool: Pool<(NodeId, Message)>,
    finishes: Alarms<Timer, Worker>,
    is_refusing: bool,
    requests: Tally,
    refused: u64,
}

impl Database {
    pub(super) fn row(&self, key: &str) -> Value {
        self.rows.get(key).cloned().unwrap_or_else(Value::initial)
    }

    fn write(&mut self, from: NodeId, key: &Text, value: Value, cx: &mut Context<Node>) {
        cx.write(Record::Write(key.clone(), value.clone()));
        cx.event(Event::Update).peer(from).emit();
        self.rows.insert(key.clone(), value);
    }

    fn execute(&mut self, from: NodeId, request: Message, cx: &mut Context<Node>) {
        let answer = match request {
            Message::Query { id, key } => Message::Row { id, value: self.row(&key), key },
            Message::Update { id, key, text } => {
                let version = self.row(&key).version + 1;
                self.write(from, &key, Value { text, version }, cx);
                Message::Written { id, version }
            }
            Message::Flush { key, value } => {
                let version = value.version;
                if version > self.row(&key).version {
                    self.write(from, &key, value, cx);
                }
                Message::Flushed { key, version }
            }
            _ => return,
        };
        cx.measure(Observation::Served);
        // Even a read waits, so that nobody sees a value that a crash could take back.
        cx.send(from, answer, cx.written());
    }

    fn start_work(&mut self, cx: &mut Context<Node>) {
        let work = self.config.work;
        while let Some(worker) = self.pool.start_next(&work, cx) {
            self.finishes.set(work.draw_us(cx), worker, cx);
        }
    }
}

impl Actor<Node> for Database {
    fn runs_on(config: &Config, cx: &Context<Node>) -> bool {
        cx.id() == config.layout.database()
    }

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut rows = BTreeMap::new();
        replay(disk, |record, _| {
            if let Record::Write(key, value) = record {
                rows.insert(key.clone(), value.clone());
            }
        })?;
        Ok(Database {
            config: config.clone(),
            rows,
            pool: Pool::default(),
            finishes: Alarms::new(Timer::Alarm),
            is_refusing: false,
            requests: Tally::default(),
            refused: 0,
        })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let (Message::Query { .. } | Message::Update { .. } | Message::Flush { .. }) = message
        else {
            return;
        };
        self.requests.add(cx.now_us());
        let is_refused = self.pool.offer((from, message.clone()), &self.config.work).is_err();
        let was_refusing = core::mem::replace(&mut self.is_refusing, is_refused);
        if !is_refused {
            return self.start_work(cx);
        }
        if !was_refusing {
            cx.event(Event::Overload).emit();
        }
        self.refused += 1;
        if let Message::Query { id, .. } | Message::Update { id, .. } = *message {
            cx.send(from, Message::Error { id }, WriteId::NONE);
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        while let Some(worker) = self.finishes.take_due(cx) {
            if let Some((from, request)) = self.pool.finish(worker) {
                self.execute(from, request, cx);
            }
        }
        self.start_work(cx);
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        self.config = config.clone();
        self.start_work(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Database.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let fields = Inspection::default()
            .field("requests", self.requests.total())
            .field("requests-per-second", self.requests.latest_per_second())
            .field("refusals", self.refused);
        let rows = self.rows.iter().take(ROWS_SHOWN);
        rows.fold(fields, |fields, (key, value)| fields.field(key, &value.text))
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        Some(self.rows.get(key)?.text.clone())
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let rows = self.rows.len() * size_of::<(Text, Value)>();
        rows + self.pool.heap_size() + self.finishes.heap_size() + self.requests.heap_size()
    }
}
