//! Checks the invariants between servers: dots are unique, no write is forgotten, hints are kept
//! until delivered, and replicas converge after anti-entropy.

use super::super::declare::{Event, Invariant};
use super::super::message::Record;
use super::super::object::{Dot, Object, Seen, Version};
use super::super::server::is_loaded;
use super::super::{Config, Node, Server};
use super::{Invariants, Write};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::clocks::DottedVersion;

impl Invariants {
    pub(super) fn check_server(
        &mut self,
        node: NodeId,
        server: &Server,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let config = &server.config;
        self.servers[node.index()].config.get_or_insert_with(|| config.clone());
        let mut is_less = core::mem::take(&mut self.is_less);
        self.comparisons.follow(node, server, fresh, found);
        for effect in fresh {
            match effect {
                Effect::Write(Record::Object(key, object)) => {
                    if is_loaded(key) {
                        self.comparisons.has_loaded_keys = true;
                    } else {
                        self.note_versions(node, key, object, fresh, found);
                    }
                    is_less |= self.note_object(node, key, object, config, found);
                    self.compare_replicas(key, config);
                }
                Effect::Write(Record::Delivered(home, key)) => {
                    self.check_delivered(node, *home, key, kernel, found);
                }
                Effect::Mark(mark) if mark.event == Event::Compare.index() => {
                    self.rounds.starts(node, mark.peer, mark.index);
                }
                Effect::Mark(mark)
                    if matches!(
                        Event::at(mark.event),
                        Some(Event::Compared | Event::HashesMatch)
                    ) =>
                {
                    self.rounds.ends(node, mark.peer, mark.index);
                    self.check_agreement(node, config, found);
                }
                _ => {}
            }
        }
        if is_less {
            self.check_survival(node, config.last_write_wins, found);
        }
    }

    /// Tracks new versions, and checks that no two writes share a dot.
    fn note_versions(
        &mut self,
        node: NodeId,
        key: &Text,
        object: &Object,
        fresh: &[EffectOf<Node>],
        found: &mut Findings,
    ) {
        for version in object.versions() {
            match self.writer_of(key, version.dot()) {
                Some(first) if first != version.request => {
                    let dot = version.dot();
                    let dot = format!("{}:{}", server_name(dot.replica), dot.count);
                    let statement =
                        format!("Two different writes to {key} have the same dot, {dot}.");
                    found.push(
                        Invariant::Dots
                            .finding(node, statement)
                            .key(key)
                            .value(dot)
                            .operation(first)
                            .operation(version.request),
                    );
                }
                Some(_) => {}
                None => self.issue(key, version.clone()),
            }
        }
        // A write that immediately lost under last-write-wins never appears in an object.
        for effect in fresh {
            let Effect::Placed { number, writer, request } = effect else { continue };
            let replica = NodeId((*writer >> 48) as u16);
            let dot = Dot { replica, count: *writer & ((1u64 << 48) - 1) };
            if replica == node && dot.count > 0 && self.writer_of(key, dot).is_none() {
                let version = Version {
                    clock: DottedVersion::new(dot, Seen::new()),
                    stamp_us: *number,
                    request: *request,
                    // Only an acknowledged write's value is ever shown, and its client is still waiting.
                    text: self
                        .begun
                        .get(request)
                        .and_then(|it| it.value.clone())
                        .unwrap_or_default(),
                };
                self.issue(key, version);
            }
        }
    }

    fn writer_of(&self, key: &Text, dot: Dot) -> Option<RequestId> {
        *self.dots.get(&(key.clone(), dot.replica))?.get(dot.count as usize)?
    }

    fn issue(&mut self, key: &Text, version: Version) {
        let Dot { replica, count } = version.dot();
        let writers = self.dots.entry((key.clone(), replica)).or_default();
        (writers.len() as u64..=count).for_each(|_| writers.push(None));
        writers.get_mut(count as usize).into_iter().for_each(|it| *it = Some(version.request));
        self.examined.note(Invariant::Dots.index());
        self.rounds.change(key);
        // A retry can get the dot of a write that a crash has erased, and then takes its place.
        self.erased.retain(|it| {
            (it.version.request, it.version.dot()) != (version.request, version.dot())
        });
        let before = self.begun.get(&version.request).into_iter().flat_map(|it| &it.before);
        self.writes.push(Write {
            key: key.clone(),
            before: before.map(|write| write.version.clone()).collect(),
            version,
            is_acknowledged: false,
            is_lost: false,
            disks: Vec::new(),
        });
    }

    /// Checks that a server's new object covers every write that it had seen. Returns whether a
    /// version was dropped.
    fn note_object(
        &mut self,
        node: NodeId,
        key: &Text,
        object: &Object,
        config: &Config,
        found: &mut Findings,
    ) -> bool {
        let homes = self.homes(key, config);
        let others = homes.iter().filter(|&&home| home != node);
        let is_known = |version: &Version| {
            let mut objects =
                others.clone().filter_map(|o| self.servers[o.index()].objects.get(key));
            objects.any(|object| object.knows(&version.dot()))
        };
        if homes.contains(&node) && !object.versions().all(is_known) {
            self.rounds.change(key);
        }
        let before = self.servers[node.index()].objects.insert(key.clone(), object.clone());
        let Some(before) = before else { return false };
        self.examined.note(Invariant::Monotonic.index());
        let stamp_us =
            |of: &Object| of.versions().next().map_or_default(|version| version.stamp_us);
        let back = config.last_write_wins && stamp_us(object) < stamp_us(&before);
        if !object.context().descends(&before.context()) || back {
            let (who, was, is) = (server_name(node), before.short(), object.short());
            let statement = format!("{who} forgot a write: {key} went back from {was} to {is}.");
            found.push(
                Invariant::Monotonic.finding(node, statement).key(key).value(is).expected(was),
            );
        }
        let stays = |version: &Version| object.versions().any(|v| v.is(version));
        !before.versions().all(stays)
    }

    /// Checks that a hint is deleted only after the intended replica has the write on disk.
    fn check_delivered(
        &mut self,
        node: NodeId,
        home: NodeId,
        key: &Text,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let own = self.servers.get(node.index()).and_then(|known| known.objects.get(key));
        let (Some(own), Some(there)) = (own, self.servers.get(home.index())) else { return };
        let on_disk = |record| kernel.node(home).disk.holds(record);
        self.examined.note(Invariant::Handoff.index());
        if !there.has_all(key, &own.context(), on_disk) {
            let (who, whom) = (server_name(node), server_name(home));
            let statement = format!("{who} deleted its hint before {whom} had the write to {key}.");
            found.push(
                Invariant::Handoff
                    .finding(node, statement)
                    .key(key)
                    .cite(Event::Hint.cited().at(node).peer(home)),
            );
        }
    }

    /// Notes whether a key's replicas have the same versions now.
    pub(super) fn compare_replicas(&mut self, key: &Text, config: &Config) {
        let homes = self.homes(key, config);
        let versions = |home: &NodeId| {
            self.servers[home.index()].objects.get(key).into_iter().flat_map(Object::versions)
        };
        if homes.iter().all(|home| versions(home).eq(versions(&homes[0]))) {
            self.differing.remove(key);
        } else {
            self.differing.insert(key.clone());
        }
    }

    /// What each replica has of a key: "n1 has 1, n2 has nothing".
    pub(super) fn describe_replicas(&self, key: &Text, config: &Config) -> String {
        let describe = |home: NodeId| {
            let object = self.servers[home.index()].objects.get(key);
            format!("{} has {}", server_name(home), object.map_or("nothing".into(), Object::short))
        };
        self.homes(key, config).into_iter().map(describe).collect::<Vec<_>>().join(", ")
    }

    /// Checks that a key's replicas agree once every pair has compared since the key last changed.
    fn check_agreement(&self, node: NodeId, config: &Config, found: &mut Findings) {
        let is_compared = |key: &&Text| self.rounds.all_among(&self.homes(key, config), key);
        if let Some(key) = self.differing.iter().find(is_compared) {
            let replicas = self.describe_replicas(key, config);
            let statement = format!("{key} differs after anti-entropy: {replicas}.");
            found.push(Invariant::Convergence.finding(node, statement).key(key));
        }
    }
}
