//! The server: a counter and an idempotency table, both on disk. The table holds each client's
//! latest operation and its reply, like the client table of Viewstamped Replication (Liskov and
//! Cowling 2012, §4.1). That suffices because a client has only one operation outstanding.

use super::declare::{Event, State};
use super::schema::Addition;
use super::wire::Bytes;
use super::{Config, Key, Message, Method, Node, Payload, Record, Rule, Timer, Total};
use crate::kit::*;

/// An entry in the idempotency table: a client's latest operation and its reply.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The operation's idempotency key.
    pub key: Key,
    /// The stored reply.
    pub total: Total,
}

/// The result of looking up a request in the idempotency table.
enum Known {
    /// The request has not been seen before, and must be executed.
    New,
    /// The request has already been executed, with this result.
    Done(Total),
    /// The request is older than the client's latest, so the client is no longer waiting for it.
    Stale,
}

/// A server's state. The table is a copy of what its disk holds.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    pub(super) config: Rc<Config>,
    /// The counter.
    pub total: Total,
    /// At most one entry per client, with the most recent last.
    pub table: Vec<Entry>,
    /// For each executed addition: its amount, the resulting total and its disk write.
    pub effects: Vec<(u64, Total, WriteId)>,
    /// All writes up to this one have been synced.
    pub durable: WriteId,
    /// If requests are encoded, the bytes that it has stored for each of `effects`.
    pub(super) stored: Vec<Bytes>,
    /// The bytes of the latest addition that it has read.
    pub(super) received: Option<Bytes>,
    /// The tips that its version finds in `stored`.
    tips: u64,
}

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        _: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut server = Server {
            config: config.clone(),
            total: Total(0),
            table: Vec::new(),
            effects: Vec::new(),
            durable: WriteId::NONE,
            stored: Vec::new(),
            received: None,
            tips: 0,
        };
        server.durable = replay(disk, |record, write| match *record {
            Record::Effect { ref payload, total, key, .. } => {
                server.note_effect(payload, total, write);
                if let Some(key) = key {
                    server.remember(Entry { key, total });
                }
            }
            Record::Entry { key, total } => server.remember(Entry { key, total }),
        })?;
        Ok(server)
    }

    /// A new version reads the stored additions again, and may understand more of them.
    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        let before = core::mem::replace(&mut self.config, config.clone());
        if let Some(schema) = config.schema().filter(|it| it.version != before.version) {
            self.tips = self.stored.iter().filter_map(|it| schema.read(it).tip).sum();
            self.received = None;
            cx.event(Event::NewVersion).index(schema.version.into()).emit();
        }
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Message::Request { id, key, ref method, .. } = *message else { return };
        let total = match self.known(key) {
            Known::New if !self.accepts(id, method, cx) => {
                return cx.send(from, Message::Rejected { id }, WriteId::NONE);
            }
            Known::New => self.execute(from, id, key, method, cx),
            Known::Done(total) => {
                cx.event(Event::Repeat).peer(from).index(id.number).emit();
                total
            }
            Known::Stale => {
                cx.event(Event::Stale).peer(from).index(id.number).emit();
                return;
            }
        };
        let synced = self.config.rules.is_on(Rule::SyncBeforeAnswer);
        let after = if synced { cx.written() } else { WriteId::NONE };
        cx.send(from, Message::Reply { id, total }, after);
    }

    fn on_synced(&mut self, upto: WriteId, _: &mut Context<Node>) {
        self.durable = upto;
    }

    fn status(&self) -> NodeStatus {
        State::Server.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let fields = Inspection::showing(self.total)
            .field("counter", self.total)
            .field("effects", self.effects.len())
            .field("keys", self.table.len());
        if !self.config.is_encoded {
            return fields;
        }
        let hex = |bytes: Option<&Bytes>| bytes.map_or("nothing".into(), Bytes::to_string);
        fields
            .field("version", self.config.version)
            .field("tips", self.tips().map_or("unknown".into(), |it| it.to_string()))
            .field("received", hex(self.received.as_ref()))
            .field("stored", hex(self.stored.last()))
    }

    /// One cell for each time that an operation took effect.
    fn cells(&self, most: usize) -> Cells {
        let from = self.effects.len().saturating_sub(most);
        let cell = |(amount, _, write): &(u64, Total, WriteId)| Cell {
            epoch: 0,
            safety: if *write <= self.durable { Safety::OnDisk } else { Safety::Written },
            label: alloc::format!("+{amount}"),
        };
        Cells { first: from as u64 + 1, cells: self.effects[from..].iter().map(cell).collect() }
    }

    fn heap_size(&self, _later: Option<&Self>) -> usize {
        size_of_val(&*self.effects) + size_of_val(&*self.table) + size_of_val(&*self.stored)
    }
}

impl Server {
    /// The total of the tips, if its version has them.
    pub(super) fn tips(&self) -> Option<u64> {
        self.config.schema()?.tip.map(|_| self.tips)
    }

    /// Whether it can execute a request. An addition must have the server's own encoding.
    fn accepts(&mut self, id: RequestId, method: &Method, cx: &mut Context<Node>) -> bool {
        let Method::Add(payload) = method else { return true };
        let (schema, bytes) = match (self.config.schema(), payload) {
            (Some(schema), Payload::Encoded(bytes)) => (schema, bytes),
            (None, Payload::Plain(_)) => return true,
            (Some(_), Payload::Plain(_)) | (None, Payload::Encoded(_)) => return false,
        };
        let addition = schema.read(bytes);
        self.received = Some(bytes.clone());
        if !schema.accepts(&addition) {
            let is_unknown = !addition.unknown.is_empty();
            let event = if is_unknown { Event::RejectUnknown } else { Event::RejectMissing };
            cx.event(event).peer(id.client).index(id.number).emit();
            return false;
        }
        if !addition.unknown.is_empty() {
            cx.event(Event::UnknownField).peer(id.client).emit();
        } else if schema.lacks_tip(&addition) {
            cx.event(Event::MissingField).peer(id.client).emit();
        }
        true
    }

    /// An addition as the server's version understands it.
    fn read(&self, payload: &Payload) -> Addition {
        match payload {
            Payload::Plain(amount) => Addition { amount: Some(*amount), ..Addition::default() },
            Payload::Encoded(bytes) => {
                self.config.schema().map(|schema| schema.read(bytes)).unwrap_or_default()
            }
        }
    }

    /// Applies an addition that is on the disk.
    fn note_effect(&mut self, payload: &Payload, total: Total, write: WriteId) {
        let addition = self.read(payload);
        if let Payload::Encoded(bytes) = payload {
            self.stored.push(bytes.clone());
        }
        self.tips += addition.tip.unwrap_or(0);
        self.total = total;
        self.effects.push((addition.amount.unwrap_or(0), total, write));
    }

    fn known(&self, key: Option<Key>) -> Known {
        let Some(key) = key else { return Known::New };
        match self.table.iter().find(|entry| entry.key.client == key.client) {
            Some(entry) if entry.key.number == key.number => Known::Done(entry.total),
            Some(entry) if entry.key.number > key.number => Known::Stale,
            _ => Known::New,
        }
    }

    /// Executes an operation. Reads are idempotent, so they are not entered in the table.
    fn execute(
        &mut self,
        from: NodeId,
        id: RequestId,
        key: Option<Key>,
        method: &Method,
        cx: &mut Context<Node>,
    ) -> Total {
        cx.event(Event::Execute).peer(from).index(id.number).emit();
        let Method::Add(sent) = method else { return self.total };
        let addition = self.read(sent);
        let total = Total(self.total.0.saturating_add(addition.amount.unwrap_or(0)));
        // The server stores its own encoding of what it has read, not the bytes that it received.
        let payload = match self.config.schema() {
            Some(schema) => Payload::Encoded(schema.write(&addition)),
            None => sent.clone(),
        };
        let rules = self.config.rules;
        let stored = key.filter(|_| rules.is_on(Rule::TableOnDisk));
        let with = stored.filter(|_| rules.is_on(Rule::OneRecord));
        let write = cx.write(Record::Effect { id, payload: payload.clone(), total, key: with });
        if let (Some(key), None) = (stored, with) {
            cx.write(Record::Entry { key, total });
        }
        self.note_effect(&payload, total, write);
        if let Some(key) = key {
            self.remember(Entry { key, total });
        }
        total
    }

    /// The clients that have a key in the table, if a full table evicts keys.
    pub(super) fn evictable_keys(&self) -> Option<Vec<NodeId>> {
        let evicts = !self.config.rules.is_on(Rule::KeepUntilNext);
        evicts.then(|| self.table.iter().map(|it| NodeId(it.key.client)).collect())
    }

    fn remember(&mut self, entry: Entry) {
        self.table.retain(|known| known.key.client != entry.key.client);
        self.table.push(entry);
        let most = self.config.table_size;
        if !self.config.rules.is_on(Rule::KeepUntilNext) && self.table.len() > most {
            self.table.remove(0);
        }
    }
}
