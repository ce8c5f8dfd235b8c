//! A cache server. A miss grants a lease, and only that lease's holder may fill the key.

use super::declare::{Config, Event, Rule, State, Writes};
use super::message::{Message, Record, Value, key_name};
use super::write_buffer::{Confirmed, WriteBuffer};
use super::{Node, Timer};
use crate::common::traffic::cache::Cache;
use crate::kit::*;
use alloc::collections::BTreeMap;

/// The inspector lists so many entries.
const ENTRIES_SHOWN: usize = 8;

#[derive(Clone, Copy, Debug)]
pub struct Lease {
    token: u64,
    pub holder: NodeId,
    ends_us: u64,
    /// When the value will expire. Its time to live counts from the miss, which is before the
    /// database is read, so a slow client cannot extend it.
    value_expires_us: u64,
}

#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Rc<Config>,
    pub(super) store: Cache<Text, Value>,
    /// A lease that has ended stays valid until another client gets one for the same key.
    pub(super) leases: BTreeMap<Text, Lease>,
    last_token: u64,
    pub(super) buffer: WriteBuffer,
    pub(super) hits: u64,
    pub(super) misses: u64,
}

impl Server {
    /// Fills the cache with the most popular keys that it owns.
    fn warm_up(&mut self, id: NodeId) {
        let (config, count) = (&self.config, self.config.keys.count);
        let keys = (0..count).map(|rank| (rank, key_name(rank)));
        let owned = keys.filter(|(_, key)| config.is_local || config.layout.owner(key) == id);
        let fitting: Vec<_> = owned.take(config.bounds.capacity).collect();
        for (rank, key) in fitting.into_iter().rev() {
            self.store.insert(key, Value::initial(), config.ttl_us * (count - rank) / count);
        }
    }

    fn look_up(&mut self, key: &Text, now_us: u64) -> Option<Value> {
        let dirty = self.buffer.dirty.get(key).filter(|_| self.config.writes == Writes::Behind);
        if let Some(dirty) = dirty {
            return Some(dirty.value.clone());
        }
        let value = self.store.get(key, now_us)?.clone();
        if !self.config.rules.is_on(Rule::FixedExpiry) {
            self.store.insert(key.clone(), value.clone(), now_us + self.config.ttl_us);
        }
        Some(value)
    }

    fn get(&mut self, from: NodeId, id: u64, key: Text, cx: &mut Context<Node>) -> Message {
        let now_us = cx.now_us();
        if let Some(value) = self.look_up(&key, now_us) {
            self.hits += 1;
            return Message::Hit { id, key, value };
        }
        if self.leases.get(&key).is_some_and(|lease| now_us < lease.ends_us) {
            return Message::Wait { id };
        }
        self.misses += 1;
        cx.event(Event::Miss).peer(from).emit();
        if !self.config.rules.is_on(Rule::Leases) {
            return Message::Miss { id, key, lease: None };
        }
        self.last_token += 1;
        let lease = Lease {
            token: self.last_token,
            holder: from,
            ends_us: now_us + self.config.lease_us,
            value_expires_us: now_us + self.config.ttl_us,
        };
        self.leases.insert(key.clone(), lease);
        Message::Miss { id, key, lease: Some(lease.token) }
    }

    /// A value without a token is stored unconditionally.
    fn set(
        &mut self,
        key: &Text,
        value: &Value,
        token: Option<u64>,
        cx: &mut Context<Node>,
    ) -> bool {
        let expires_us = match (token, self.leases.get(key)) {
            (None, _) => cx.now_us() + self.config.ttl_us,
            (Some(token), Some(lease)) if lease.token == token => lease.value_expires_us,
            _ => return false,
        };
        self.insert(key, value.clone(), expires_us, cx);
        true
    }

    fn insert(&mut self, key: &Text, value: Value, expires_us: u64, cx: &mut Context<Node>) {
        self.leases.remove(key);
        if self.store.insert(key.clone(), value, expires_us).is_some() {
            cx.event(Event::Evict).emit();
        }
        cx.ensure(self.store.len() <= self.config.bounds.capacity, "a cache keeps to its capacity");
    }

    fn delete(&mut self, key: &Text) {
        self.store.remove(key);
        self.leases.remove(key);
    }

    /// The share of all lookups that were hits, in percent.
    pub(super) fn hit_ratio(&self) -> Option<u64> {
        let lookups = self.hits + self.misses;
        (100 * self.hits + lookups / 2).checked_div(lookups)
    }
}

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut server = Server {
            config: config.clone(),
            store: Cache::new(config.bounds),
            leases: BTreeMap::new(),
            // A token from before a restart must not match a new one.
            last_token: cx.now_us() << 16,
            buffer: WriteBuffer::recover(config, disk, cx)?,
            hits: 0,
            misses: 0,
        };
        if config.is_warm && cx.now_us() == 0 {
            server.warm_up(cx.id());
        }
        if !server.buffer.dirty.is_empty() {
            cx.event(Event::Recover).emit();
        }
        Ok(server)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Get { id, ref key } => {
                let answer = self.get(from, id, key.clone(), cx);
                cx.send(from, answer, WriteId::NONE);
            }
            Message::Set { ref key, ref value, lease } => {
                let is_stored = self.set(key, value, lease, cx);
                cx.event(if is_stored { Event::Fill } else { Event::RejectFill }).peer(from).emit();
                cx.send(from, Message::Stored { key: key.clone(), is_stored }, WriteId::NONE);
            }
            Message::Delete { id, ref key } => {
                self.delete(key);
                cx.event(Event::Invalidate).peer(from).emit();
                if let Some(id) = id {
                    cx.send(from, Message::Deleted { id, key: key.clone() }, WriteId::NONE);
                }
            }
            Message::Put { id, ref key, ref text } => {
                self.buffer.accept(from, (id, key, text), &self.config, cx);
            }
            Message::Flushed { ref key, version } => {
                match self.buffer.confirm(key, version, &self.config, cx) {
                    Confirmed::Nothing => {}
                    Confirmed::Earlier => self.delete(key),
                    Confirmed::Latest(dirty) => self.insert(key, dirty.value, dirty.expires_us, cx),
                }
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        self.buffer.flush(&self.config, cx);
    }

    fn reconfigure(&mut self, config: &Rc<Config>, _: &mut Context<Node>) {
        if config.bounds != self.config.bounds {
            self.store.reconfigure(config.bounds);
        }
        self.config = config.clone();
    }

    fn status(&self) -> NodeStatus {
        State::Cache.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let fields = Inspection::default()
            .field("entries", self.store.len())
            .field("hits", self.hits)
            .field("misses", self.misses)
            .field("hit-percent", self.hit_ratio().unwrap_or(0))
            .field("buffered-writes", self.buffer.dirty.len());
        let entries = self.store.entries().rev().take(ENTRIES_SHOWN);
        entries.fold(fields, |fields, (key, entry)| fields.field(key, &entry.value.text))
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        Some(self.store.peek(&key.into())?.value.text.clone())
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let others = self.leases.len() + self.buffer.dirty.len();
        self.store.heap_size() + others * size_of::<(Text, Lease)>() * 2
    }
}
