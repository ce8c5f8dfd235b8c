//! Compares what the caches answer with the database's disk and with the writes that have finished.

mod durability;

use super::application::Finished;
use super::declare::{Config, Event, Invariant, Writes};
use super::message::{Message, Record, Value};
use super::{Caching, Node};
use crate::common::explain::evidence::{PriorEvents, cause, rule_only};
use crate::common::traffic::picture::rounded;
use crate::common::traffic::tally::Tally;
use crate::kit::*;
use alloc::collections::{BTreeMap, VecDeque};
use alloc::format;
use durability::{lost_write, may_arrive, missing_writes, versions_on_disk};

/// What is known about a key that has been written.
#[derive(Clone, Default)]
struct Versions {
    /// The newest value whose write a client has finished.
    acknowledged: Option<Value>,
    /// The versions that have reached the database's disk, and when. Of those that are older than
    /// any time to live, only the newest is kept.
    stored: VecDeque<(u64, u64)>,
}

impl Versions {
    fn stored_version(&self) -> u64 {
        self.stored.back().map_or_default(|&(version, _)| version)
    }

    fn acknowledged_after(&self, version: u64) -> Option<&Value> {
        self.acknowledged.as_ref().filter(|value| value.version > version)
    }
}

/// The times to live that one cache's entries may have.
#[derive(Clone, Default)]
struct Lifetimes {
    ttl_us: u64,
    /// Earlier settings, each with the time at which its last entry expires.
    earlier: Vec<(u64, u64)>,
}

impl Lifetimes {
    fn follow(&mut self, ttl_us: u64, now_us: u64) {
        self.earlier.retain(|&(_, until_us)| until_us >= now_us);
        let before_us = core::mem::replace(&mut self.ttl_us, ttl_us);
        if before_us > ttl_us {
            self.earlier.push((before_us, now_us + before_us));
        }
    }

    fn longest_us(&self) -> u64 {
        self.earlier.iter().fold(self.ttl_us, |longest_us, &(ttl_us, _)| longest_us.max(ttl_us))
    }
}

#[derive(Clone, Default)]
pub struct Invariants {
    caches: u16,
    keys: BTreeMap<Text, Versions>,
    /// For each client, the ID of the latest finished write that has been noted.
    noted: BTreeMap<NodeId, u64>,
    /// How many of the database's records have been read.
    records_read: usize,
    /// The position, key and version of those that are not on its disk yet.
    unsynced: VecDeque<(usize, Text, u64)>,
    /// One for each cache.
    lifetimes: Vec<Lifetimes>,
    /// The longest time to live that any cache has had.
    longest_ttl_us: u64,
    /// For each cache or database that has ever stopped, the versions that its disk kept then.
    remains: BTreeMap<NodeId, BTreeMap<Text, u64>>,
    examined: Examined,
    /// By cache and key, the client that is filling it and the end of its time for that.
    fills: BTreeMap<(NodeId, Text), (NodeId, u64)>,
    /// Whether any client has generated load.
    pub(super) has_load: bool,
    pub(super) hits: Tally,
    pub(super) misses: Tally,
    /// Also those that no cache answers.
    pub(super) lookups: Tally,
    /// The requests that were sent to the database.
    pub(super) queries: Tally,
}

impl Invariants {
    /// Whether a newer write has finished, so that a hit on this value would violate a check.
    pub(super) fn is_outdated(&self, key: &str, value: &Value) -> bool {
        self.keys.get(key).is_some_and(|it| it.acknowledged_after(value.version).is_some())
    }

    /// A sync can complete while the database is paused or busy, so every step looks at its disk.
    fn follow_disk(&mut self, kernel: &Kernel) {
        let synced = kernel.node(NodeId(self.caches)).disk.durable as usize;
        let count = self.unsynced.partition_point(|&(position, ..)| position <= synced);
        for (_, key, version) in self.unsynced.drain(..count) {
            let known = self.keys.entry(key).or_default();
            if version > known.stored_version() {
                known.stored.push_back((version, kernel.now_us));
            }
            let is_old =
                |&(_, since_us): &(u64, u64)| since_us + self.longest_ttl_us < kernel.now_us;
            while known.stored.get(1).is_some_and(is_old) {
                known.stored.pop_front();
            }
        }
    }

    fn note_write(&mut self, client: NodeId, write: &Finished) {
        if self.noted.insert(client, write.id) != Some(write.id) {
            self.examined.note(Invariant::Durability.index());
            let known = self.keys.entry(write.key.clone()).or_default();
            if known.acknowledged_after(write.value.version).is_none() {
                known.acknowledged = Some(write.value.clone());
            }
        }
    }

    /// A cache has answered a read, and could have served an old value if there is one.
    fn note_read(&mut self, key: &str) {
        let Some(known) = self.keys.get(key) else { return };
        self.examined.add(Invariant::Coherence.index(), known.acknowledged.is_some().into());
        self.examined.add(Invariant::Expiry.index(), (!known.stored.is_empty()).into());
    }

    fn check_hit(
        &self,
        cache: NodeId,
        key: &str,
        value: &Value,
        now_us: u64,
        found: &mut Findings,
    ) {
        let Some(known) = self.keys.get(key) else { return };
        let served = || format!("{} served {key} = {}", server_name(cache), value.text);
        if let Some(newer) = known.acknowledged_after(value.version) {
            let statement = format!("{} after the write of {} had finished.", served(), newer.text);
            found.push(
                Invariant::Coherence
                    .finding(cache, statement)
                    .key(key)
                    .value(&value.text)
                    .expected(&newer.text),
            );
        }
        let next = known.stored.partition_point(|&(version, _)| version <= value.version);
        let stale_us = known.stored.get(next).map_or_default(|&(_, since_us)| now_us - since_us);
        let ttl_us = self.lifetimes[cache.index()].longest_us();
        if stale_us > ttl_us {
            let (stale, ttl) = (rounded(stale_us), rounded(ttl_us));
            let statement =
                format!("{}, which has been stale for {stale}. The TTL is {ttl}.", served());
            found.push(Invariant::Expiry.finding(cache, statement).key(key).value(&value.text));
        }
    }

    /// A node has just shown that nothing newer than `version` exists.
    fn check_kept(&self, node: NodeId, key: &str, version: u64) -> Option<Finding> {
        let lost = self.keys.get(key)?.acknowledged_after(version)?;
        Some(lost_write(node, key, lost))
    }

    fn check_fill(
        &mut self,
        cache: NodeId,
        client: NodeId,
        key: &Text,
        config: &Config,
        kernel: &Kernel,
    ) -> Option<Finding> {
        let now_us = kernel.now_us;
        self.examined.note(Invariant::OneFill.index());
        let earlier = self.fills.insert((cache, key.clone()), (client, now_us + config.lease_us));
        let (filler, ends_us) = earlier.filter(|&(_, ends_us)| now_us < ends_us)?;
        let began_us = ends_us.saturating_sub(config.lease_us);
        let first = Event::Miss.cited().at(cache).peer(filler).until(began_us);
        let [client, filler] = [client, filler].map(|id| kernel.name_of(id));
        let cache_name = server_name(cache);
        let statement = format!(
            "{cache_name} let {client} fetch {key} while a fill by {filler} was still open."
        );
        let miss = format!("{filler} misses {key} in {cache_name}, and begins to fetch it.");
        Some(Invariant::OneFill.finding(cache, statement).key(key).cite_as(first, miss))
    }

    fn stored_version(&self, key: &str) -> u64 {
        self.keys.get(key).map_or_default(Versions::stored_version)
    }
}

impl Checker<Node> for Invariants {
    fn new(caches: u16) -> Self {
        let lifetimes = alloc::vec![Lifetimes::default(); caches.into()];
        Invariants { caches, lifetimes, ..Invariants::default() }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        self.follow_disk(kernel);
        let now_us = kernel.now_us;
        let config = match process {
            Node::Server(server) => {
                self.longest_ttl_us = self.longest_ttl_us.max(server.config.ttl_us);
                self.lifetimes[node.index()].follow(server.config.ttl_us, now_us);
                &server.config
            }
            Node::Application(application) => {
                self.has_load |= application.config.load.per_second > 0;
                application.last_write.iter().for_each(|write| self.note_write(node, write));
                &application.config
            }
            Node::Database(database) => &database.config,
        };
        for effect in effects {
            let Effect::Send { to, message, .. } = effect else { continue };
            match message {
                Message::Get { .. } => self.lookups.add(now_us),
                Message::Hit { key, value, .. } => {
                    self.hits.add(now_us);
                    self.note_read(key);
                    self.check_hit(node, key, value, now_us, found);
                }
                Message::Miss { key, .. } => {
                    self.misses.add(now_us);
                    self.note_read(key);
                    found.extend(self.check_kept(node, key, self.stored_version(key)));
                    if config.writes == Writes::LookAside {
                        found.extend(self.check_fill(node, *to, key, config, kernel));
                    }
                }
                Message::Wait { .. } if config.writes == Writes::LookAside => {
                    self.examined.note(Invariant::OneFill.index());
                }
                Message::Stored { key, is_stored: true } | Message::Deleted { key, .. } => {
                    self.fills.remove(&(node, key.clone()));
                }
                Message::Row { key, .. } => {
                    let Node::Database(database) = process else { continue };
                    let version = database.row(key).version;
                    if version < self.stored_version(key) {
                        found.extend(self.check_kept(node, key, version));
                    }
                }
                // A message that waits for the disk is seen again when it leaves.
                Message::Flush { .. } if effect.after().0 > kernel.node(node).disk.durable => {}
                Message::Query { .. } | Message::Update { .. } | Message::Flush { .. } => {
                    self.queries.add(now_us);
                }
                _ => {}
            }
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        _: &mut Findings,
    ) {
        if node.0 != self.caches {
            return;
        }
        for record in records.iter_from(self.records_read) {
            self.records_read += 1;
            if let Record::Write(key, value) = record {
                self.unsynced.push_back((self.records_read, key.clone(), value.version));
            }
        }
        self.follow_disk(kernel);
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        self.fills.retain(|(cache, _), _| *cache != node);
        if node.0 <= self.caches {
            self.remains.insert(node, versions_on_disk(records));
        }
        if node.0 == self.caches {
            self.records_read = self.records_read.min(records.len());
            self.unsynced.retain(|&(position, ..)| position <= records.len());
        }
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let versions: usize = self.keys.values().map(|known| known.stored.len()).sum();
        let remains: usize = self.remains.values().map(BTreeMap::len).sum();
        let entries =
            (self.keys.len() + self.fills.len() + remains) * size_of::<(Text, Versions)>();
        entries + versions * size_of::<(u64, u64)>() + 4 * self.hits.heap_size()
    }
}

pub(super) fn judgement(view: &WorldView<Caching>, check: u8) -> Judgement {
    let of = |singular, plural| view.checker().examined.judgement(check, singular, plural);
    match Invariant::at(check) {
        Some(Invariant::Coherence) => of("read of a written key", "reads of written keys"),
        Some(Invariant::Expiry) => {
            of("read after a write to the database", "reads after a write to the database")
        }
        Some(Invariant::Durability) => match missing_writes(view).next() {
            Some((key, value)) => {
                Judgement::TooEarly(format!("no node has the write {key} = {}", value.text))
            }
            None => of("acknowledged write", "acknowledged writes"),
        },
        Some(Invariant::OneFill) => of("miss", "misses"),
        Some(Invariant::Assertions) | None => Judgement::Unreported,
    }
}

/// A write is lost even if nobody has read its key since.
pub(super) fn conclude(view: &WorldView<Caching>, check: u8) -> Result<Judgement, Finding> {
    if check == Invariant::Durability.index()
        && let Some((key, value)) =
            missing_writes(view).find(|(key, it)| !may_arrive(view, key, it))
    {
        let Config { layout, writes, .. } = view.config();
        let node = if *writes == Writes::Behind { layout.owner(key) } else { layout.database() };
        return Err(lost_write(node, key, value));
    }
    Ok(judgement(view, check))
}

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let last = |kind: Event, did: &str| {
        let event =
            prior.last(|it| Event::of(it) == Some(kind) && violation.nodes.contains(&it.node))?;
        Some(prior.fact(event, &format!("{did} {}", prior.name(event.peer))))
    };
    match Invariant::at(violation.check) {
        Some(Invariant::Coherence) => cause(
            last(Event::Fill, "stored a value from"),
            "Nothing that is older than a write may enter the cache after it.",
        ),
        Some(Invariant::Expiry) => {
            rule_only("If an invalidation is lost, only a fixed expiry removes the stale value.")
        }
        Some(Invariant::Durability) => cause(
            violation.nodes.first().and_then(|&node| prior.restart(node)),
            "A write must be on a disk before it is acknowledged.",
        ),
        Some(Invariant::OneFill) => rule_only(
            "One client should fill a key while the others wait, unless a write cancels its lease.",
        ),
        _ => Cause::default(),
    }
}
