//! What the protocol declares: parameters, bugs, states, events and checks.

use super::message::Kind;
use crate::common::parts::placement::{Ring, hash};
use crate::common::traffic::cache::{Bounds, capacity, eviction, ttl};
use crate::common::traffic::load::{Keys, Load, arrivals, keys, popularity, rate};
use crate::common::traffic::pool::{Work, queue, service_time, service_times, workers};
use crate::kit::Field::{From, Node};
use crate::kit::*;

/// How many tokens each cache has on the ring, as in ketama.
const VIRTUAL_NODES: usize = 160;

choices! {
    /// The way that a write takes to the database.
    pub enum Writes {
        LookAside = "look-aside",
        Through = "write-through",
        Behind = "write-behind",
    }
}

/// Which node is which, and which cache owns a key.
#[derive(Clone, Debug)]
pub struct Layout {
    pub caches: u16,
    ring: Ring,
}

impl Setting for Layout {
    const PARAMETERS: usize = 0;
    fn read(_: &[(u64, u64)], setup: &Setup) -> Self {
        let mut ring = Ring::default();
        for cache in (0..setup.servers).filter(|_| setup.servers > 1) {
            ring.add(cache, server_name(NodeId(cache)), VIRTUAL_NODES);
        }
        Layout { caches: setup.servers, ring }
    }
}

impl Layout {
    pub fn database(&self) -> NodeId {
        NodeId(self.caches)
    }

    pub fn owner(&self, key: &str) -> NodeId {
        NodeId(if self.caches > 1 { self.ring.owner(hash(key)).unwrap_or(0) } else { 0 })
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) layout: Layout,
        pub(super) first_servers: FirstServers,
        pub(super) load: Load = rate(0); arrivals(),
        pub(super) keys: Keys = keys(100); popularity(),
        pub(super) write_percent: u64 = count("write-percent", 0, 0..=100,
            "How many of 100 generated requests are writes.").percent().live(),
        pub(super) writes: Writes = choice("writes", Writes::TABLE,
            "How a client writes: to the database, after which it deletes the cached value; \
             through the cache, which waits for the database; or to the cache, which updates the \
             database later."),
        pub(super) is_local: bool = choice("placement", &["sharded", "local"],
            "Whether consistent hashing gives each key one cache, or each client reads from its \
             own cache and a write has to invalidate them all."),
        pub(super) bounds: Bounds = capacity(100); eviction(),
        pub(super) ttl_us: u64 = ttl(secs(60)),
        pub(super) is_warm: bool = switch("warm",
            "The caches begin the run filled with the generated keys, which expire at evenly \
             spread times. A cache that restarts is always empty."),
        pub(super) lease_us: u64 = duration(
            "lease", secs(1), ms(1)..=secs(60), Scale::MaxLatencies(12),
            "How long a client that missed has to fill the key, before another may try.").live(),
        pub(super) retry_us: u64 = duration(
            "lease-retry", ms(100), ms(1)..=secs(60), Scale::MaxLatencies(3),
            "How long a client waits before it asks again for a key that another is filling.").live(),
        pub(super) flush_us: u64 = duration(
            "flush-interval", ms(500), ms(1)..=secs(600), Scale::MaxLatencies(10),
            "How long a cache waits before it sends unconfirmed writes to the database.").live(),
        pub(super) work: Work = workers(4); queue(100); service_time(ms(20)); service_times(),
        pub(super) cache_timeout_us: u64 = duration(
            "cache-timeout", ms(200), ms(1)..=secs(60), Scale::MaxLatencies(4),
            "How long a client waits for a cache. It then reads the database instead, or sends \
             its delete again.").live(),
        pub(super) timeout_us: u64 = client_timeout(secs(1))
            .about("How long a client works on a request before it gives up.").live(),
    }
}

impl Config {
    /// The cache that a client reads from if caches are local.
    pub(super) fn own_cache(&self, client: u16) -> NodeId {
        let named = self.first_servers.get(usize::from(client)).copied().flatten();
        named.unwrap_or(NodeId(client % self.layout.caches))
    }
}

const LEASES: &str = "Scaling Memcache at Facebook, §3.2.1";
const OVERVIEW: &str = "Scaling Memcache at Facebook, §2";

rules! {
    pub enum Rule {
        Leases = bug("no-lease", "Use leases",
            "Every client that misses reads the database and fills the cache. A slow one can put \
             an old value back, and a popular key causes a stampede.", LEASES),
        WriteFirst = bug("delete-before-write", "Write, then delete",
            "A writer deletes the cached value before it updates the database, so a reader can \
             cache the old value again in between.", OVERVIEW),
        Invalidate = bug("update-not-delete", "Delete instead of updating",
            "A writer puts its value into the cache. Two writers can reach the cache in the \
             opposite order to the database.", OVERVIEW),
        LogWrites = bug("ack-from-cache", "Log writes before acknowledging",
            "A write-behind cache acknowledges a write that exists only in its memory.", ""),
        KeepOnError = bug("error-deletes-key", "Leave the cache alone after an error",
            "A client that gets an error from the database deletes the cached value, which sends \
             even more queries to the database.", "Facebook's outage of 23 September 2010"),
        FixedExpiry = bug("hit-renews-ttl", "Keep the expiry fixed",
            "Every hit starts the time to live again, so a popular stale value never expires.", ""),
    }
}

states! {
    pub enum State {
        Cache = state("cache", Family::Follows),
        Database = state("database", Family::Store),
        Client = state("client", Family::Client),
    }
}

events! {
    pub enum Event {
        Miss = event("miss", &[Node, From],
            "A cache does not have a key, and lets the client fill it.", LEASES),
        Fill = event("fill", &[Node, From], "A cache stores a value that a client sends.", ""),
        RejectFill = event("reject-fill", &[Node, From],
            "A cache rejects a value because its lease is no longer valid.", LEASES),
        Invalidate = event("invalidate", &[Node, From],
            "A cache deletes a key, which also cancels its lease.", OVERVIEW),
        Evict = event("evict", &[Node], "A full cache removes an entry to make room.", ""),
        Update = event("update", &[Node, From], "The database applies a write.", ""),
        Recover = event("recover", &[Node],
            "A write-behind cache restarts, and finds unconfirmed writes in its log.", ""),
        Overload = event("overload", &[Node],
            "The database refuses a request, after it accepted the one before.", ""),
    }
}

checks! {
    pub enum Invariant {
        Coherence = invariant("No stale hit after a finished write", "Cache coherence"),
        Expiry = invariant("Stale values expire", "Bounded staleness"),
        Durability = invariant("No acknowledged write is lost", "Durability"),
        OneFill = invariant("One fill per key at a time", "Single flight"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Cache",
    source: "Nishtala et al., Scaling Memcache at Facebook, 2013",
    nodes: (1, 5),
    roles: &[NodeKind { prefix: 'n', name: "cache" }, NodeKind { prefix: 'c', name: "client" }],
    services: &[NodeKind { prefix: 'd', name: "database" }],
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: REGISTER_OPERATIONS,
    orders: live_commands!(Config),
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    conditional: &[Invariant::OneFill.only_if("writes", &["look-aside"])],
    faults: FaultModel {
        beyond: &[
            LOST_DISKS[0],
            LOST_DISKS[1],
            untolerated("drift", "A cache's clock decides when its entries and leases expire."),
            untolerated("suspend", "While a cache's clock stands still, nothing expires."),
        ],
        live_while: "The client reaches the database, and for a write also the key's caches.",
    },
    ..Declaration::minimal("cache", Kind::TABLE)
};
