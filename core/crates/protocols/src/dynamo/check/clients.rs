//! Checks the guarantees to clients: an acknowledged write is on enough disks, is never lost, and
//! is seen by later reads.

use super::super::declare::Invariant;
use super::super::message::Message;
use super::super::object::{Object, Version};
use super::super::{Client, Config, Node, Quorum};
use super::{Begun, Invariants, Write};
use crate::kit::*;
use alloc::format;

impl Invariants {
    pub(super) fn check_client(
        &mut self,
        node: NodeId,
        client: &Client,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        // Effects are in order, so one operation's reply precedes the next one's request.
        for effect in fresh {
            match effect {
                Effect::Reply { request, .. } => {
                    self.check_reply(node, *request, client, kernel, found);
                }
                Effect::GiveUp(request) => drop(self.begun.remove(request)),
                Effect::Send { message, .. } => match message {
                    Message::Put(id, key, value, _) => self.note_start(*id, key, Some(value)),
                    Message::Get(id, key) => self.note_start(*id, key, None),
                    _ => {}
                },
                _ => {}
            }
        }
    }

    fn note_start(&mut self, id: RequestId, key: &Text, value: Option<&Text>) {
        if self.begun.contains_key(&id) {
            return; // A retry.
        }
        let known = self.writes.iter().filter(|write| write.is_acknowledged && write.key == *key);
        self.begun.insert(id, Begun { value: value.cloned(), before: known.cloned().collect() });
    }

    /// Checks the reply that a client has just received.
    fn check_reply(
        &mut self,
        node: NodeId,
        id: RequestId,
        client: &Client,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let before = self.begun.remove(&id).unwrap_or_default().before;
        let config = &client.config;
        match &client.told {
            // A retry can create a second version, so use the dot to find the acknowledged one.
            Some((Some(dot), _)) => {
                let is = |v: &Version| v.request == id && v.dot() == *dot;
                if self.writes.iter().all(|write| !is(&write.version)) {
                    self.writes.extend(self.erased.extract_if(.., |it| is(&it.version)).take(1));
                }
                if let Some(index) = self.writes.iter().position(|write| is(&write.version)) {
                    // The coordinator's settings decide how many disks a write needs.
                    let coordinator = self.servers[dot.replica.index()].config.clone();
                    let config = coordinator.as_ref().unwrap_or(config);
                    self.check_acknowledged(node, index, config, kernel, found);
                }
            }
            Some((None, object)) => {
                self.examined.add(Invariant::Regular.index(), (!before.is_empty()).into());
                self.check_read(node, object, &before, config.last_write_wins, found);
            }
            None => {}
        }
    }

    /// Checks that a newly acknowledged write is on W eligible disks and has not been lost.
    fn check_acknowledged(
        &mut self,
        node: NodeId,
        index: usize,
        config: &Config,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let (key, last_write_wins) = (self.writes[index].key.clone(), config.last_write_wins);
        self.examined.note(Invariant::Durability.index());
        self.examined.note(Invariant::Survives.index());
        if !self.keys.contains(&key) {
            self.keys.push(key.clone());
        }
        let homes = self.homes(&key, config);
        // A server that is not one of the key's replicas counts only if it has a hint on disk.
        let counts = |server: NodeId| {
            let on_disk = |record| kernel.node(server).disk.holds(record);
            let stands_in = || self.servers[server.index()].has_hint(&key, on_disk);
            homes.contains(&server) || config.quorum == Quorum::Sloppy && stands_in()
        };
        let write = &self.writes[index];
        let holds = |(server, record): &&(NodeId, u64)| {
            counts(*server) && kernel.node(*server).disk.holds(*record)
        };
        let disks = write.disks.iter().filter(holds).count();
        let w = usize::from(config.w(kernel.servers));
        if disks < w {
            let text = &write.version.text;
            let statement =
                format!("The value {text} was acknowledged on only {disks} of W = {w} disks.");
            found.push(
                Invariant::Durability
                    .finding(node, statement)
                    .key(&write.key)
                    .value(text)
                    .operation(write.version.request),
            );
        }
        self.writes[index].is_acknowledged = true;
        self.check_survival(node, last_write_wins, found);
        self.forget_replaced(&key, self.writes[index].version.clone(), last_write_wins);
    }

    /// Stops tracking the writes that an acknowledged write has superseded.
    fn forget_replaced(&mut self, key: &Text, new: Version, last_write_wins: bool) {
        let of_key = |write: &&Write| write.key == *key;
        let own = self.writes.iter().find(|write| of_key(write) && write.version.is(&new));
        let is_superseded = |own: &Write| {
            let mut others = self.writes.iter().filter(|w| of_key(w) && w.is_acknowledged);
            others.any(|other| own.may_be_superseded_by(&other.version, last_write_wins))
        };
        let is_replaced = own.is_some_and(is_superseded);
        self.writes.retain(|write| {
            if write.key != *key {
                return true;
            }
            if write.version.is(&new) {
                !is_replaced
            } else {
                !write.may_be_superseded_by(&new, last_write_wins)
            }
        });
    }

    /// Checks that a read returns or supersedes every write that was acknowledged before it began.
    fn check_read(
        &self,
        node: NodeId,
        object: &Object,
        before: &[Write],
        last_write_wins: bool,
        found: &mut Findings,
    ) {
        // With a slow clock, a write can begin after another and still have the earlier timestamp.
        let began_after = |version: &Version, earlier: &Write| {
            let mut writes = self.writes.iter().chain(before).filter(|it| it.version.is(version));
            last_write_wins && writes.any(|it| it.before.iter().any(|old| old.is(&earlier.version)))
        };
        let shows = |write: &Write| {
            object.versions().any(|version| {
                version.is(&write.version)
                    || write.may_be_superseded_by(version, last_write_wins)
                    || began_after(version, write)
            })
        };
        if let Some(Write { version: missed, .. }) = before.iter().find(|write| !shows(write)) {
            let text = &missed.text;
            let statement =
                format!("A read missed the value {text}, which was already acknowledged.");
            found.push(
                Invariant::Regular.finding(node, statement).value(text).operation(missed.request),
            );
        }
    }
}
