//! What must hold of the Dynamo register, checked after every handler for the node that it
//! touched. What is on disks is read from the disks; what clients know, from what they are told.
//! Here: the checks' state and who is asked when. What clients were promised stands in `clients`,
//! what servers owe each other in `servers`.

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
use comparisons::Comparisons;
use disks::{Known, Rounds};
pub(super) use judgement::examine_loss;
use litemap::LiteMap;

/// A write that no acknowledged one has replaced.
#[derive(Clone, Debug)]
struct Write {
    key: Text,
    version: Version,
    is_acknowledged: bool,
    /// It is nowhere any more, and that has been said.
    is_lost: bool,
    /// What had been acknowledged when its client began it.
    before: Vec<Version>,
    /// On whose disk it is, or what replaces it, and by which record.
    disks: Vec<(NodeId, u64)>,
}

impl Write {
    /// Whether that one may stand in its place: it knew of it; or, where the last write wins,
    /// it is later by the clock and had not been acknowledged when this one began.
    fn may_yield_to(&self, other: &Version, last_write_wins: bool) -> bool {
        let earlier = self.before.iter().any(|known| known.is(other));
        other.replaces(&self.version, last_write_wins) && !(last_write_wins && earlier)
    }
}

/// The checks' state.
#[derive(Clone, Debug)]
pub struct Invariants {
    servers: Vec<Known>,
    writes: Vec<Write>,
    /// Writes that no server has any more, although their acknowledgement may be on its way.
    erased: Vec<Write>,
    /// Operations under way: what had been acknowledged when they began.
    begun: LiteMap<RequestId, Vec<Version>>,
    /// By key, coordinator and the dot's count: whose write has that dot.
    dots: LiteMap<(Text, NodeId), Chunked<Option<RequestId>>>,
    /// The keys whose replicas have different versions.
    pub(super) differing: BTreeSet<Text>,
    rounds: Rounds,
    /// A process has ended: what it lost may have been the last copy.
    is_less: bool,
    /// Keys of which a write has been acknowledged.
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
        self.follow(node, records);
        if let Some(known) = self.servers.get_mut(node.index()) {
            known.forget_old(|record| kernel.node(node).disk.holds(record));
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        self.follow(node, records);
        let Some(known) = self.servers.get_mut(node.index()) else { return };
        let had: Vec<Text> = known.objects.iter().map(|(key, _)| key.clone()).collect();
        known.read_again(records);
        if let Some(config) = known.config.clone() {
            had.iter().for_each(|key| self.compare_replicas(key, &config));
        }
        // What nobody keeps and nobody has heard of was never written: its dot is free.
        let knows = |key: &Text, dot: &Dot| {
            let mut objects = self.servers.iter().filter_map(|known| known.objects.get(key));
            objects.any(|object| object.knows(dot))
        };
        for ((key, replica), writers) in self.dots.iter_mut() {
            let is_known =
                |count: &usize| knows(key, &Dot { replica: *replica, count: *count as u64 });
            writers.truncate((1..writers.len()).rfind(is_known).map_or(0, |count| count + 1));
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
        let begun = |(_, before): (&RequestId, &Vec<Version>)| {
            size_of::<(RequestId, Vec<Version>)>() + before.iter().map(version).sum::<usize>()
        };
        let dots = |(place, writers): (&(Text, NodeId), &Chunked<Option<RequestId>>)| {
            writers.weight(later.and_then(|later| later.dots.get(place)), |_| 0)
        };
        self.servers.iter().map(Known::weight).sum::<usize>()
            + self.writes.iter().map(write).sum::<usize>()
            + self.begun.iter().map(begun).sum::<usize>()
            + self.dots.iter().map(dots).sum::<usize>()
            + self.rounds.weight()
            + self.comparisons.weight()
    }

    /// How many registers hold what has been acknowledged.
    fn committed(&self) -> u64 {
        self.keys.len() as u64
    }
}

impl Invariants {
    /// The servers that keep a key.
    fn homes(&self, key: &Text, config: &Config) -> Vec<NodeId> {
        let servers = self.servers.len() as u16;
        config.ring(key, servers).take(usize::from(config.n(servers))).collect()
    }

    /// Every acknowledged write is somewhere, or what may stand in its place is.
    fn check_kept(&mut self, node: NodeId, last: bool, found: &mut Findings) {
        let servers = &self.servers;
        for write in self.writes.iter_mut().filter(|w| w.is_acknowledged && !w.is_lost) {
            let stands =
                |version: &Version| version.is(&write.version) || write.may_yield_to(version, last);
            let here = |known: &Known| {
                known.objects.get(&write.key).is_some_and(|object| object.versions().any(stands))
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

    /// Reads what is new on a disk, or forgets what is gone.
    fn follow(&mut self, node: NodeId, records: &Chunked<Record>) {
        let Some(known) = self.servers.get_mut(node.index()) else { return };
        let len = records.len() as u64;
        if (*known.records as u64) > len {
            for write in &mut self.writes {
                write.disks.retain(|(server, record)| *server != node || *record <= len);
            }
            known.forget_beyond(len);
        }
        let from = *known.records;
        for (place, record) in (from as u64 + 1..).zip(records.iter_from(from)) {
            known.take(place, record);
            let Record::Object(key, object) = record else { continue };
            for write in self.writes.iter_mut().filter(|write| write.key == *key) {
                let has = object.knows(&write.version.dot());
                if has && write.disks.iter().all(|(server, _)| *server != node) {
                    write.disks.push((node, place));
                }
            }
        }
        *known.records = records.len();
    }
}
