//! Judges what the servers store, serve and redirect against the newest map and what clients saw.

mod placement;
mod replicas;

use super::declare::{Config, Invariant};
use super::groups::{Group, Servers};
use super::layout::{Key, KeySpace};
use super::map::{Map, Part, Route, Routing};
use super::message::{Message, Record};
use super::server::Server;
use super::{Node, Shards};
use crate::common::checks::remains::{lost, unrecovered};
use crate::common::checks::survival::kept_nowhere;
use crate::kit::*;
use alloc::collections::BTreeMap;
use alloc::{format, vec};
use placement::Census;
use replicas::Replicas;

/// The checks.
#[derive(Clone)]
pub struct Invariants {
    /// It is `None` while a server is down.
    routings: Vec<Option<Routing>>,
    /// The servers whose stores have not been examined since they started.
    is_fresh: Vec<bool>,
    /// How many keys each server had at its latest step.
    pub(super) stored: Vec<u64>,
    /// The newest map that any server has had.
    newest: Option<Map>,
    /// The manager's map, which outlasts its crashes.
    pub(super) planned: Option<Map>,
    pub(super) census: Census,
    /// How many of the initial keys have their in-sync replicas on each set of servers.
    /// It is empty if there is only one replica.
    pub(super) replica_sets: BTreeMap<Servers, u64>,
    /// It is empty if there is only one replica.
    replicas: Replicas,
    /// The highest version of each key that a client has seen.
    seen: BTreeMap<Key, u64>,
    /// The sum of those versions, which is the number of writes known to have taken effect.
    writes: u64,
    space: Option<Rc<KeySpace>>,
    /// Each server's last synced record at its latest step.
    synced: Vec<u64>,
    /// What each server's disk has kept, while the server is down.
    kept: Vec<Chunked<Record>>,
    examined: Examined,
}

impl Invariants {
    pub(super) fn judgement(&self, config: &Config, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::ReplicasApart | Invariant::InSync) if config.replicas() == 1 => {
                return Judgement::not_judged("it needs set replicas 2 or more, on the ring");
            }
            Some(Invariant::OneOwner) => ("reply", "replies"),
            Some(Invariant::NotLost) => {
                ("reply or change of ownership", "replies or changes of ownership")
            }
            Some(Invariant::NotStranded) => {
                ("store after a new map or a restart", "stores after a new map or a restart")
            }
            Some(Invariant::RedirectionsEnd) => ("redirection", "redirections"),
            Some(Invariant::Monotone) => ("rebalance", "rebalances"),
            Some(Invariant::ReplicasApart) => ("arc", "arcs"),
            _ => ("reply or change of replicas", "replies or changes of replicas"),
        };
        self.examined.judgement(check, singular, plural)
    }

    /// A write that a client has seen, or a later one, must still be on some server.
    pub(super) fn find_loss(&self, view: &WorldView<Shards>) -> Option<Finding> {
        let disks: Vec<_> =
            view.servers().zip(&self.kept).map(|(id, it)| versions_on_disk(id, it)).collect();
        let survives = |key: &Key, seen: u64| {
            let is_in_memory = |id| {
                matches!(view.process(id), Some(Node::Server(server))
                if server.store.get(key).is_some_and(|entry| entry.version >= seen))
            };
            view.servers().any(is_in_memory) || disks.iter().any(|it| it.get(key) >= Some(&seen))
        };
        // Version 0 is an initial key, which a server makes again when it starts.
        let (key, _) = self.seen.iter().find(|(key, seen)| **seen > 0 && !survives(key, **seen))?;
        let owner = self.newest.as_ref()?.owner(key.point);
        let statement = format!("No server has the latest write to {} any more.", key.name);
        Some(Invariant::NotLost.finding(owner, statement).because(kept_nowhere()).key(&key.name))
    }

    /// Judges the in-sync replicas of the existing keys that `is_affected` picks, by the manager's map.
    fn judge_replicas(&mut self, is_affected: &dyn Fn(&Key, &Group) -> bool, found: &mut Findings) {
        let (Some(map), Some(space)) = (&self.planned, &self.space) else { return };
        let keys = self.seen.iter().chain(space.initial.iter().map(|key| (key, &0)));
        let groups = keys.filter_map(|(key, seen)| Some((key, *seen, map.group(key.point)?)));
        let groups = groups.filter(|(key, _, group)| is_affected(key, group));
        for violation in groups.flat_map(|(key, seen, group)| self.replicas.judge(key, seen, group))
        {
            if found.iter().all(|known| known.check != violation.check) {
                found.push(violation);
            }
        }
        self.examined.note(Invariant::InSync.index());
        self.examined.note(Invariant::NotLost.index());
    }

    /// With replicas, a reply may leave after a failover or after a later write. It is enough that its
    /// sender was primary in its own epoch, because the backups have confirmed that epoch.
    fn judge_primary(server: &Server, key: &Key) -> Option<Finding> {
        let primary = server.routing.map.owner(key.point);
        (primary != server.id).then(|| {
            let (name, primary) = (server_name(server.id), server_name(primary));
            let statement = format!("{name} serves {}, whose primary is {primary}.", key.name);
            Invariant::OneOwner.finding(server.id, statement).key(&key.name).expected(primary)
        })
    }

    /// The highest version of a key that a client has seen, or 0.
    pub(super) fn seen(&self, key: &Key) -> u64 {
        self.seen.get(key).copied().unwrap_or(0)
    }

    /// What is wrong if a server that answers for this key has this version of it.
    fn shortfall(&self, key: &Key, version: Option<u64>) -> Option<&'static str> {
        let seen = self.seen.get(key).copied();
        let exists = || seen.is_some() || self.space.as_ref().is_some_and(|it| it.is_initial(key));
        match version {
            None if exists() => Some("does not have it"),
            Some(_) if version < seen => Some("lacks its latest write"),
            _ => None,
        }
    }

    fn judge_reply(&self, node: NodeId, key: &Key, version: Option<u64>) -> Option<Finding> {
        let (map, name) = (self.newest.as_ref()?, || server_name(node));
        let owner = map.owner(key.point);
        if owner != node && map.destination(key.point) != Some(node) {
            let statement =
                format!("{} serves {}, which belongs to {}.", name(), key.name, server_name(owner));
            return Some(
                Invariant::OneOwner
                    .finding(node, statement)
                    .key(&key.name)
                    .expected(server_name(owner)),
            );
        }
        let fault = self.shortfall(key, version)?;
        let statement = format!("{} answers for {}, but {fault}.", name(), key.name);
        Some(Invariant::NotLost.finding(node, statement).key(&key.name))
    }

    fn judge_message(
        &mut self,
        server: &Server,
        message: &Message,
        is_new: bool,
    ) -> Option<Finding> {
        let mut count = |check: Invariant| self.examined.add(check.index(), is_new.into());
        match message {
            Message::Reply { key, .. } if server.routing.map.groups.is_some() => {
                count(Invariant::OneOwner);
                Invariants::judge_primary(server, key)
            }
            Message::Reply { key, version, .. } => {
                count(Invariant::OneOwner);
                count(Invariant::NotLost);
                self.judge_reply(server.id, key, *version)
            }
            Message::Moved { key, to, .. } => {
                count(Invariant::RedirectionsEnd);
                self.judge_redirection(server.id, key, *to, None)
            }
            Message::Ask { key, to, epoch, .. } => {
                count(Invariant::RedirectionsEnd);
                self.judge_redirection(server.id, key, *to, Some(*epoch))
            }
            _ => None,
        }
    }

    /// Follows a redirection through the servers as they are now.
    fn judge_redirection(
        &self,
        node: NodeId,
        key: &Key,
        mut next: NodeId,
        mut asking: Option<u64>,
    ) -> Option<Finding> {
        let (mut path, epoch) = (vec![node], self.routings[node.index()].as_ref()?.map.epoch);
        while !path.contains(&next) {
            path.push(next);
            let routing = self.routings[next.index()].as_ref()?;
            // With replicas, a server with an older map makes the client wait, and one with a newer
            // map gives it a newer epoch. A circle would have to stay within one epoch.
            if routing.map.groups.is_some() && routing.map.epoch != epoch {
                return None;
            }
            let Route::Moved(owner) = routing.route(next, key.point, true, asking.take()) else {
                return None;
            };
            next = owner;
        }
        let (a, b) = (server_name(next), server_name(*path.last()?));
        let statement = format!("Requests for {} go in a circle between {a} and {b}.", key.name);
        Some(Invariant::RedirectionsEnd.finding(node, statement).key(&key.name).nodes(path))
    }

    /// A server has exactly the keys that it owns, apart from those that are moving.
    fn judge_store(&self, server: &Server, found: &mut Findings) {
        let (Routing { map, part }, node) = (&server.routing, server.id);
        let is_moving = |key: &Key| *part != Part::Stable && map.destination(key.point).is_some();
        let is_owned = |key: &Key| map.owner(key.point) == node;
        let is_replica = |key: &Key| map.group(key.point).is_some_and(|it| it.is_kept_by(node));
        let is_stranded = |key: &&Key| !is_owned(key) && !is_moving(key) && !is_replica(key);
        if let Some(key) = server.store.keys().find(is_stranded) {
            let (name, owner) = (server_name(node), server_name(map.owner(key.point)));
            let statement = format!("{name} still has {}, but clients look on {owner}.", key.name);
            found.push(
                Invariant::NotStranded.finding(node, statement).key(&key.name).expected(owner),
            );
        }
        // A primary by an old map may rightly lack writes. `judge_replicas` uses the newest map.
        if map.groups.is_some() {
            return;
        }
        let initial = self.space.iter().flat_map(|space| &space.initial);
        let mut owned = initial.chain(self.seen.keys()).filter(|it| is_owned(it) && !is_moving(it));
        found.extend(owned.find_map(|key| {
            let fault = self.shortfall(key, server.store.get(key).map(|entry| entry.version))?;
            let statement = format!("{} owns {}, but {fault}.", server_name(node), key.name);
            Some(Invariant::NotLost.finding(node, statement).key(&key.name))
        }));
    }
}

/// The version of each written key that a server would recover from these records.
fn versions_on_disk(node: NodeId, records: &Chunked<Record>) -> BTreeMap<&Key, u64> {
    let mut versions = BTreeMap::new();
    for record in records.iter() {
        match record {
            Record::Insert(entries) => {
                versions.extend(entries.iter().map(|(key, it)| (key, it.version)))
            }
            Record::Delete(keys) => {
                for key in keys {
                    versions.remove(key);
                }
            }
            Record::Routing(Routing { map, .. }) => {
                versions.retain(|key, _| map.group(key.point).is_none_or(|it| it.is_kept_by(node)));
            }
            Record::Progress(..) => {}
        }
    }
    versions
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let servers = usize::from(servers);
        Invariants {
            routings: vec![None; servers],
            is_fresh: vec![false; servers],
            stored: vec![0; servers],
            newest: None,
            planned: None,
            census: Census::default(),
            replica_sets: BTreeMap::new(),
            replicas: Replicas::default(),
            seen: BTreeMap::new(),
            writes: 0,
            space: None,
            synced: vec![0; servers],
            kept: vec![Chunked::default(); servers],
            examined: Examined::default(),
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, _: &Chunked<Record>) {
        match process {
            Node::Server(server) => {
                self.kept[node.index()] = Chunked::default();
                // The first start needs no examination: the store is made from the map.
                self.is_fresh[node.index()] = self.planned.is_some();
                self.routings[node.index()] = Some(server.routing.clone());
                self.stored[node.index()] = server.store.len() as u64;
                if server.routing.map.groups.is_some() {
                    self.replicas.read(server);
                }
            }
            Node::Manager(manager) => {
                self.space.get_or_insert_with(|| manager.config.space().clone());
                self.newest.get_or_insert_with(|| manager.map.clone());
                self.planned.get_or_insert_with(|| manager.map.clone());
            }
            Node::Client(_) => {}
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let server = match process {
            Node::Server(server) => server,
            Node::Manager(manager) => {
                let old = self.planned.replace(manager.map.clone());
                let has_new_epoch = old.as_ref().is_some_and(|old| old.epoch != manager.map.epoch);
                let is_new =
                    old.as_ref().is_some_and(|old| !Rc::ptr_eq(&old.plan, &manager.map.plan));
                if is_new {
                    found.extend(self.judge_plan(&manager.map));
                }
                if is_new || self.replica_sets.is_empty() {
                    found.extend(self.judge_placement(&manager.config));
                }
                if has_new_epoch || self.replica_sets.is_empty() {
                    self.count_replica_sets();
                }
                if let Some(old) = old.and_then(|it| it.groups).filter(|_| has_new_epoch) {
                    let is_changed = |key: &Key, new: &Group| {
                        let old = old.of(key.point);
                        (old.primary, old.in_sync) != (new.primary, new.in_sync)
                    };
                    self.judge_replicas(&is_changed, found);
                }
                return;
            }
            Node::Client(client) => {
                if let Some((key, version)) = &client.seen
                    && effects.iter().any(|effect| matches!(effect, Effect::Reply { .. }))
                {
                    let seen = self.seen.entry(key.clone()).or_default();
                    self.writes += version.saturating_sub(*seen);
                    *seen = (*seen).max(*version);
                    if let Some(group) = self.planned.as_ref().and_then(|it| it.group(key.point)) {
                        found.extend(self.replicas.judge(key, *seen, group));
                        self.examined.note(Invariant::InSync.index());
                        self.examined.note(Invariant::NotLost.index());
                    }
                }
                return;
            }
        };
        let map = &server.routing.map;
        let old = self.routings[node.index()].replace(server.routing.clone());
        self.stored[node.index()] = server.store.len() as u64;
        if self.newest.as_ref().is_none_or(|newest| newest.epoch < map.epoch) {
            self.newest = Some(map.clone());
        }
        let is_fresh = core::mem::take(&mut self.is_fresh[node.index()]);
        if is_fresh || old.is_some_and(|old| old.map.epoch != map.epoch) {
            self.judge_store(server, found);
            self.examined.note(Invariant::NotStranded.index());
            self.examined.add(Invariant::NotLost.index(), map.groups.is_none().into());
        }
        let synced = kernel.node(node).disk.durable;
        let just_synced = core::mem::replace(&mut self.synced[node.index()], synced) + 1..=synced;
        for effect in effects {
            // A message that has waited for the disk is here for the second time.
            let is_new = !just_synced.contains(&effect.after().0);
            match effect {
                Effect::Write(record) => self.replicas.note(node, record),
                Effect::Send { message, .. } if is_new || map.groups.is_none() => {
                    found.extend(self.judge_message(server, message, is_new));
                }
                _ => {}
            }
        }
        // A server loses keys only in a crash, or when a new map makes it drop them.
        if map.groups.is_some() && (is_fresh || self.replicas.has_dropped_keys(server)) {
            self.replicas.read(server);
            self.judge_replicas(&|_, group| group.in_sync.contains(node), found);
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        if let Some(routing) = self.routings.get_mut(node.index()) {
            *routing = None;
            self.kept[node.index()] = records.clone();
        }
    }

    fn committed(&self) -> u64 {
        self.writes
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        self.seen.len() * size_of::<(Key, u64)>() * 3 / 2
            + self.replicas.weight(later.map(|it| &it.replicas))
    }
}

/// A server that restarts has its store judged. Until then, only a write that is nowhere is certain.
pub(super) fn examine_loss(view: &WorldView<Shards>, check: u8) -> Remains {
    match Invariant::at(check) {
        Some(Invariant::InSync) if view.config().replicas() == 1 => Remains::Intact,
        Some(Invariant::NotLost | Invariant::InSync) => {
            lost(view, check, view.checker().find_loss(view)).then(|| unrecovered(view))
        }
        _ => Remains::Intact,
    }
}
