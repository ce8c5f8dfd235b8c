//! One shard of a cache. It has no disk, so it is empty after a restart.

use super::io::Io;
use crate::common::traffic::cache::Cache;
use crate::system::message::{Outcome, Reply, Request, Value, Values};
use crate::system::report::{Report, Ticket};
use alloc::collections::BTreeMap;
use happens_before_sim::design::{Setting, Verb};

#[derive(Clone)]
pub struct CacheShard {
    pub(super) entries: Cache<u32, Values>,
    /// For each key that has missed and not changed since, the lease that a fill must show.
    leases: BTreeMap<u32, u64>,
    last_lease: u64,
}

impl CacheShard {
    pub(super) fn new(io: &Io) -> CacheShard {
        let entries = Cache::new(io.part.tuning.bounds());
        // No other copy of the shard accepts this one's leases.
        let copy = u64::from(io.part.index_of(io.cx.id()) % io.part.copies());
        CacheShard {
            entries,
            leases: BTreeMap::new(),
            last_lease: io.first_number() + (copy << 60),
        }
    }

    pub(super) fn reconfigure(&mut self, io: &Io) {
        self.entries.reconfigure(io.part.tuning.bounds());
    }

    pub(super) fn serve(&mut self, ticket: &Ticket, io: &mut Io) {
        let Request { key, stamp, verb, wrote_to, .. } = ticket.request;
        if verb == Verb::Get {
            let reply = self.get(key, io);
            return io.answer(ticket, reply);
        }
        self.leases.remove(&key);
        if verb == Verb::Put {
            let store = wrote_to.unwrap_or(io.part.backing as u16);
            self.insert(key, Values::One(Value { key, stamp, store, source: io.cx.id() }), io);
        } else {
            self.entries.remove(&key);
        }
        io.answer(ticket, Reply::of(Outcome::Ok));
    }

    fn get(&mut self, key: u32, io: &mut Io) -> Reply {
        let found = self.entries.get(&key, io.cx.now_us());
        io.report(Report::Lookup { is_hit: found.is_some() });
        if let Some(values) = found {
            return Reply::with(values.clone());
        }
        let mut miss = Reply::of(Outcome::Miss);
        if io.is_on(Setting::Leases) {
            self.last_lease += 1;
            miss.token = *self.leases.entry(key).or_insert(self.last_lease);
        }
        miss
    }

    pub(super) fn fill(&mut self, key: u32, values: &Values, lease: u64, io: &mut Io) {
        if !io.is_on(Setting::Leases) || self.leases.get(&key) == Some(&lease) {
            self.leases.remove(&key);
            io.report(Report::Filled(values.clone()));
            self.insert(key, values.copied_to(io.cx.id()), io);
        }
    }

    fn insert(&mut self, key: u32, values: Values, io: &Io) {
        self.entries.insert(key, values, io.cx.now_us() + io.get(Setting::Ttl));
    }

    pub(super) fn heap_size(&self) -> usize {
        self.entries.heap_size() + 2 * self.leases.len() * size_of::<(u32, u64)>()
    }
}
