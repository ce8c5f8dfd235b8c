//! The Dynamo register's invariants, checked after every handler for the node that ran it. The
//! checker reads the servers' disks and the replies that clients receive.
//!
//! This file has the checker's state and hooks. The guarantees to clients are checked in `clients`,
//! and the invariants between servers in `servers`.

mod clients;
pub(super) mod comparisons;
mod disks;
mod judgement;
mod servers;

use super::declare::Invariant;
use super::message::Record;
use super::object::{Dot, Version};
use super::{Config, Node};
use crate::kit::*;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::rc::Rc;
use comparisons::Comparisons;
use disks::{Known, Rounds};
pub(super) use judgement::examine_loss;
use litemap::LiteMap;

/// A write that no acknowledged write has superseded yet.
#[derive(Clone, Debug)]
struct Write {
    key: Text,
    version: Version,
    is_acknowledged: bool,
    /// Whether its loss has already been reported.
    is_lost: bool,
    /// The versions that had been acknowledged when its client started it.
    before: Rc<[Version]>,
    /// The servers that have written it or a version that supersedes it, with the record's
    /// position.
    disks: Vec<(NodeId, u64)>,
}

impl Write {
    /// Whether `other` may supersede this write. With siblings, its writer must have seen this one.
    /// With last-write-wins, it must have a later timestamp, and must not have been acknowledged
    /// before this write began.
    fn may_be_superseded_by(&self, other: &Version, last_write_wins: bool) -> bool {
        let earlier = self.before.iter().any(|known| known.is(other));
        other.replaces(&self.version, last_write_wins) && !(last_write_wins && earlier)
    }
}

/// An operation in progress.
#[derive(Clone, Debug, Default)]
struct Begun {
    /// The value that it writes, if it is a write.
    value: Option<Text>,
    /// The writes of its key that had been acknowledged when it began.
    before: Vec<Write>,
}

/// The checks' state.
#[derive(Clone, Debug)]
pub struct Invariants {
    servers: Vec<Known>,
    writes: Vec<Write>,
    /// Writes that no server has any more, although their acknowledgement may still be in flight.
    erased: Vec<Write>,
    begun: LiteMap<RequestId, Begun>,
    /// The request that each dot belongs to, by key, coordinator and counter.
    dots: LiteMap<(Text, NodeId), Chunked<Option<RequestId>>>,
    /// The keys whose replicas have different versions.
    pub(super) differing: BTreeSet<Text>,
    rounds: Rounds,
    /// Whether a process has stopped since the last check, and may have lost the last copy of a
    /// write.
    is_less: bool,
    /// The keys that have an acknowledged write.
    keys: Vec<Text>,
    pub(super) comparisons: Comparisons,
    examined: Examined,
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            servers: alloc::vec![Known::default(); usize::from(servers)],
            writes: Vec::new(),
            erased: Vec::new(),
            begun: LiteMap::new(),
            dots: LiteMap::new(),
            differing: BTreeSet::new(),
            rounds: Rounds::default(),
            is_less: false,
            keys: Vec::new(),
            comparisons: Comparisons::default(),
            examined: Examined::default(),
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        match process {
            Node::Client(client) => self.check_client(node, client, fresh, kernel, found),
            Node::Server(server) => self.check_server(node, server, fresh, kernel, found),
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record>,
        kernel: &Kernel,
        _found: &mut Findings,
    ) {
        self.read_disk(node, records);
        if let Some(known) = self.servers.get_mut(node.index()) {
            known.forget_old(|record| kernel.node(node).disk.holds(record));
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        self.read_disk(node, records);
        let Some(known) = self.servers.get_mut(node.index()) else { return };
        let had: Vec<Text> = known.objects.iter().map(|(key, _)| key.clone()).collect();
        known.reload(records);
        if let Some(config) = known.config.clone() {
            had.iter().for_each(|key| self.compare_replicas(key, &config));
        }
        // A dot that no server remembers may be used again, as if its write had never happened.
        let knows = |key: &Text, dot: &Dot| {
            let mut objects = self.servers.iter().filter_map(|known| known.objects.get(key));
            objects.any(|object| object.knows(dot))
        };
        for ((key, replica), writers) in self.dots.iter_mut() {
            let is_known =
                |count: &usize| knows(key, &Dot { replica: *replica, count: *count as u64 });
            writers.truncate((1..writers.len()).rfind(is_known).map_or_default(|count| count + 1));
        }
        let is_gone = |it: &mut Write| !it.is_acknowledged && !knows(&it.key, &it.version.dot());
        self.erased.extend(self.writes.extract_if(.., is_gone));
        self.erased.retain(|write| self.begun.contains_key(&write.version.request));
        self.rounds.restart();
        self.comparisons.abandon(node);
        self.is_less = true;
    }

    fn heap_size(&self, later: Option<&Invariants>) -> usize {
        let version = |version: &Version| {
            size_of::<Version>() + 16 * super::object::servers(&version.clock.past)
        };
        let write = |write: &Write| {
            size_of::<Write>()
                + version(&write.version)
                + write.before.iter().map(version).sum::<usize>()
                + size_of_val(&*write.disks)
        };
        let begun = |(_, begun): (&RequestId, &Begun)| {
            let known = |it: &Write| size_of::<Write>() + version(&it.version);
            size_of::<(RequestId, Begun)>() + begun.before.iter().map(known).sum::<usize>()
        };
        let dots = |(key, writers): (&(Text, NodeId), &Chunked<Option<RequestId>>)| {
            writers.weight(later.and_then(|later| later.dots.get(key)), |_| 0)
        };
        self.servers.iter().map(Known::weight).sum::<usize>()
            + self.writes.iter().map(write).sum::<usize>()
            + self.begun.iter().map(begun).sum::<usize>()
            + self.dots.iter().map(dots).sum::<usize>()
            + self.rounds.weight()
            + self.comparisons.weight()
    }

    /// The number of keys that have an acknowledged write.
    fn committed(&self) -> u64 {
        self.keys.len() as u64
    }
}

impl Invariants {
    /// The N replicas of a key.
    fn homes(&self, key: &Text, config: &Config) -> Vec<NodeId> {
        let servers = self.servers.len() as u16;
        config.ring(key, servers).take(usize::from(config.n(servers))).collect()
    }

    /// Checks that some server has each acknowledged write, or a version that may supersede it.
    fn check_survival(&mut self, node: NodeId, last_write_wins: bool, found: &mut Findings) {
        let servers = &self.servers;
        for write in self.writes.iter_mut().filter(|w| w.is_acknowledged && !w.is_lost) {
            let covers = |version: &Version| {
                version.is(&write.version) || write.may_be_superseded_by(version, last_write_wins)
            };
            let here = |known: &Known| {
                known.objects.get(&write.key).is_some_and(|object| object.versions().any(covers))
            };
            if !servers.iter().any(here) {
                let text = &write.version.text;
                let statement =
                    format!("The acknowledged value {text} is no longer on any server.");
                found.push(
                    Invariant::Survives
                        .finding(node, statement)
                        .key(&write.key)
                        .value(text)
                        .operation(write.version.request),
                );
                write.is_lost = true;
            }
        }
    }

    /// Reads new disk records, and forgets any that the disk has lost.
    fn read_disk(&mut self, node: NodeId, records: &Chunked<Record>) {
        let Some(known) = self.servers.get_mut(node.index()) else { return };
        let len = records.len() as u64;
        if (*known.records as u64) > len {
            for write in &mut self.writes {
                write.disks.retain(|(server, record)| *server != node || *record <= len);
            }
            known.forget_beyond(len);
        }
        let from = *known.records;
        for (position, record) in (from as u64 + 1..).zip(records.iter_from(from)) {
            known.read_record(position, record);
            let Record::Object(key, object) = record else { continue };
            for write in self.writes.iter_mut().filter(|write| write.key == *key) {
                let has = object.knows(&write.version.dot());
                if has && write.disks.iter().all(|(server, _)| *server != node) {
                    write.disks.push((node, position));
                }
            }
        }
        *known.records = records.len();
    }
}
