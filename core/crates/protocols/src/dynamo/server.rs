//! A Dynamo server, which stores objects for itself or on behalf of other replicas. Any server can
//! coordinate a request (§4.5).
//!
//! This file has the state, recovery and the replica's side of the protocol. See `coordinate` for
//! the coordinator's side, `stand_in` for sloppy quorums, and `repair` for hinted handoff and
//! anti-entropy.

mod coordinate;
mod descent;
mod load;
mod repair;
mod stand_in;

use super::declare::{Admin, Event, State};
use super::merkle::Trees;
use super::message::{Message, Op, Record};
use super::object::{Dot, Object};
use super::{Config, Node, Rule, Timer};
use crate::kit::*;
use alloc::format;
pub use coordinate::{Kind, Pending};
use litemap::LiteMap;
pub(super) use load::{LOADED_MAX, is_loaded};
pub use repair::Hint;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A stored object and the position of its disk record.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Kept {
    /// The object.
    pub object: Object,
    /// The position of the record, or 0 if the object was recovered at boot.
    pub write: u64,
}

/// A server's state.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    pub(super) config: Rc<Config>,
    pub(super) store: LiteMap<Text, Kept>,
    /// The keys that it stores on behalf of other replicas.
    pub(super) hints: Vec<Hint>,
    /// The requests that it is coordinating.
    pub(super) pending: Vec<Pending>,
    /// The servers that timed out and have not been heard from since.
    silent: Vec<NodeId>,
    /// The request number and dot of each client's last write here, which deduplicate retries and
    /// duplicated messages.
    written: LiteMap<NodeId, (u64, Dot)>,
    /// The number of anti-entropy rounds that it has started.
    round: u64,
    pub(super) durable: WriteId,
    pub(super) trees: Trees,
    /// The round and level of the latest hashes that it has answered, to recognise duplicates.
    answered: Vec<(u64, u8)>,
    /// The bytes that it has sent for anti-entropy since it started.
    bytes_sent: u64,
}

impl Actor<Node> for Server {
    /// Recovers the objects and hints from disk.
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        let empty = Server {
            config: config.clone(),
            store: LiteMap::new(),
            hints: Vec::new(),
            pending: Vec::new(),
            silent: Vec::new(),
            written: LiteMap::new(),
            round: 0,
            durable: WriteId::NONE,
            trees: Trees::new(config, cx.servers()),
            answered: Vec::new(),
            bytes_sent: 0,
        };
        let mut server = cx.recover(disk, empty, |server, record| match record {
            Record::Object(key, object) => {
                server.store.insert(key.clone(), Kept { object: object.clone(), write: 0 });
            }
            Record::Hint(home, key) => server.add_hint(*home, key, 0),
            Record::Delivered(home, key) => {
                server.hints.retain(|hint| (hint.home, &hint.key) != (*home, key));
            }
        })?;
        server.durable = cx.written();
        cx.set_timer(Timer::Handoff, config.handoff_us);
        if config.compares() {
            cx.set_timer(Timer::Compare, config.compare_us);
        }
        Ok(server)
    }

    /// Dispatches a message, and stops suspecting its sender.
    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        self.silent.retain(|node| *node != from);
        match message {
            Message::Put(id, key, value, seen) => self.on_put(*id, key, value, seen, cx),
            Message::Get(id, key) => self.on_get(*id, key, cx),
            Message::Store(op, key, object, on_behalf) => {
                self.on_store(from, *op, key, object, *on_behalf, cx);
            }
            Message::Taken(op) => self.on_taken(from, *op, cx),
            Message::Fetch(op, key) => {
                let object = self.object(key);
                cx.send(from, Message::Have(*op, object), self.required_write(key));
            }
            Message::Have(op, object) => self.on_have(from, *op, object, cx),
            Message::Compare(round, objects) => self.on_compare(from, *round, objects, cx),
            Message::Differ(round, objects) => self.on_differ(from, *round, objects, cx),
            Message::Hashes(hashes) => self.on_hashes(from, hashes, cx),
            Message::Leaves(leaves) => self.on_leaves(from, leaves, cx),
            Message::Written(..) | Message::Found(..) => {}
        }
    }

    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context) {
        if let (Some(Admin::Load), &[count @ 1..=LOADED_MAX]) = (Admin::at(command), arguments) {
            self.load(count, cx);
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Patience => self.on_replica_timeout(cx),
            Timer::Handoff => self.hand_off(cx),
            Timer::Compare => self.compare(cx),
            Timer::Retry => {}
        }
    }

    /// After a sync, the coordinator may count itself towards quorums.
    fn on_synced(&mut self, upto: WriteId, cx: &mut Context) {
        self.durable = upto;
        self.count_own_replies(cx);
    }

    fn status(&self) -> NodeStatus {
        if self.hints.is_empty() { State::Server.status() } else { State::HoldsHints.status() }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let hint = |hint: &Hint| format!("{} for {}", hint.key, server_name(hint.home));
        let hints: Vec<String> = self.hints.iter().map(hint).collect();
        let hints = if hints.is_empty() { "none".to_string() } else { hints.join(", ") };
        let values = || self.client_keys().map(|(key, kept)| (key, kept.object.short()));
        let all: Vec<String> = values().map(|(key, value)| format!("{key} = {value}")).collect();
        let mut inspection = Inspection::showing(all.join(", ")).field("hints", hints);
        let loaded = self.store.len() - all.len();
        if self.config.uses_trees() || loaded > 0 {
            inspection =
                inspection.field("loaded-keys", loaded).field("bytes-sent", self.bytes_sent);
        }
        values().fold(inspection, |inspection, (key, value)| inspection.field(key, value))
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.store.get(key)?.object.answer()
    }

    fn cells(&self, most: usize) -> Cells {
        let cell = |(key, kept): (&Text, &Kept)| Cell {
            epoch: 0,
            safety: if kept.write <= self.durable.0 { Safety::OnDisk } else { Safety::Written },
            label: format!("{key} = {}", kept.object.short()),
        };
        Cells { first: 1, cells: self.client_keys().take(most).map(cell).collect() }
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let kept = self.store.iter().map(|(_, kept)| size_of::<Kept>() + 2 * kept.object.bytes());
        kept.sum::<usize>()
            + self.trees.heap_size(later.map(|later| &later.trees))
            + size_of_val(&*self.hints)
            + size_of_val(&*self.pending)
            + size_of_val(&*self.silent)
            + self.written.len() * size_of::<(NodeId, (u64, Dot))>()
    }
}

/// The replica's side.
impl Server {
    pub(super) fn object(&self, key: &Text) -> Object {
        let new = || Object::new(self.config.last_write_wins);
        self.store.get(key).map_or_else(new, |kept| kept.object.clone())
    }

    /// The disk write that must be synced before a key's versions are sent. Otherwise a crash could
    /// make this server reuse a dot that another node has already seen.
    fn required_write(&self, key: &Text) -> WriteId {
        let sync = self.config.rules.is_on(Rule::SyncBeforeSend);
        if sync { self.object_write(key) } else { WriteId::NONE }
    }

    /// The disk write of a key's current object.
    fn object_write(&self, key: &Text) -> WriteId {
        WriteId(self.store.get(key).map_or_default(|kept| kept.write))
    }

    /// Merges an incoming object, and acknowledges it once it is on disk.
    fn on_store(
        &mut self,
        from: NodeId,
        op: Op,
        key: &Text,
        object: &Object,
        on_behalf: Option<NodeId>,
        cx: &mut Context,
    ) {
        let mut write = self.merge_object(key, object, cx);
        if let Some(home) = on_behalf {
            write = write.max(self.record_hint(home, key, cx));
        }
        let sync = self.config.rules.is_on(Rule::SyncBeforeAck);
        cx.send(from, Message::Taken(op), if sync { write } else { WriteId::NONE });
    }

    /// Merges an object into the stored one, and returns the disk write of the result.
    fn merge_object(&mut self, key: &Text, object: &Object, cx: &mut Context) -> WriteId {
        let mut merged = self.object(key);
        if self.config.rules.is_on(Rule::Merge) {
            merged.merge(object, self.config.rules.is_on(Rule::TotalOrder));
        } else {
            merged = object.clone();
        }
        if let Some(kept) = self.store.get(key)
            && kept.object == merged
        {
            return WriteId(kept.write);
        }
        if merged.count() > 1 {
            cx.event(Event::Siblings).index(merged.count()).emit();
        }
        self.write_object(key, merged, cx)
    }

    /// Writes an object to disk and to the in-memory store.
    fn write_object(&mut self, key: &Text, object: Object, cx: &mut Context) -> WriteId {
        let write = cx.write(Record::Object(key.clone(), object.clone()));
        self.store.insert(key.clone(), Kept { object, write: write.0 });
        self.trees.invalidate(key);
        write
    }

    /// Records a hint for `home` and returns its disk write. §4.6: "the replica sent to D will have
    /// a hint in its metadata that suggests which node was the intended recipient".
    fn record_hint(&mut self, home: NodeId, key: &Text, cx: &mut Context) -> WriteId {
        let same = |hint: &&Hint| (hint.home, &hint.key) == (home, key);
        if let Some(known) = self.hints.iter().find(same) {
            return WriteId(known.write);
        }
        let write = cx.write(Record::Hint(home, key.clone()));
        cx.event(Event::Hint).peer(home).emit();
        self.add_hint(home, key, write.0);
        write
    }

    fn add_hint(&mut self, home: NodeId, key: &Text, write: u64) {
        if self.hints.iter().all(|hint| (hint.home, &hint.key) != (home, key)) {
            self.hints.push(Hint { home, key: key.clone(), write, sent: None });
        }
    }
}
