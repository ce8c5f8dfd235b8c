//! How a primary serves a request if keys have several replicas. It sends its entry for the key to all
//! backups, and replies once each has stored it. A read takes the same round trip. That commits any
//! write that the primary has inherited, and proves that no backup has replaced it as primary.

use super::catch_up::Transfer;
use super::declare::{Event, Rule};
use super::groups::Servers;
use super::layout::Key;
use super::map::{Map, Part, Routing};
use super::message::{Entry, Message, Record, ReplicaEpoch, Request, RoundId, Stamp};
use super::server::{Server, manager};
use super::{Node, Timer};
use crate::kit::*;
use alloc::collections::BTreeMap;

/// A request that waits for the backups.
#[derive(Clone, Debug)]
struct Round {
    request: Request,
    entry: Option<Entry>,
    missing: Servers,
    due_us: u64,
}

impl Round {
    fn stamp(&self) -> Stamp {
        self.entry.as_ref().map(Entry::stamp).unwrap_or_default()
    }

    fn send(&self, id: RoundId, map: &Map, cx: &mut Context<Node>) {
        for backup in self.missing.iter() {
            let (map, key, entry) = (map.clone(), self.request.key.clone(), self.entry.clone());
            // If a backup got ahead of the primary's disk, a crash could give one stamp to two writes.
            cx.send(backup, Message::Replicate { map, round: id, key, entry }, cx.written());
        }
    }
}

/// A server's work as a primary. A crash loses it, and the clients retry.
#[derive(Clone, Debug, Default)]
pub(super) struct Primary {
    /// All belong to the present epoch.
    rounds: BTreeMap<RoundId, Round>,
    /// The writes that some backup may lack, each with its version.
    uncommitted: Vec<(Key, RequestId, u64)>,
    pub transfers: Vec<Transfer>,
    /// When the timer fires, if it is set.
    alarm_us: Option<u64>,
}

impl Primary {
    pub fn is_replicating(&self, key: &Key) -> bool {
        self.uncommitted.iter().any(|(it, ..)| it == key)
    }

    pub fn heap_size(&self) -> usize {
        self.rounds.len() * size_of::<(RoundId, Round)>() * 3 / 2
    }
}

impl Server {
    pub(super) fn replicate(&mut self, client: NodeId, request: Request, cx: &mut Context<Node>) {
        let Some(group) = self.routing.map.group(request.key.point) else { return };
        let (missing, ticket) = (group.members().without(self.id), request.ticket);
        let id = RoundId { client, is_load: ticket.is_load, number: ticket.number };
        let entry = self.prepare_entry(RequestId { client, number: id.number }, &request, cx);
        let round = Round { request, entry, missing, due_us: cx.now_us() + self.config.resend_us };
        round.send(id, &self.routing.map, cx);
        if missing.is_empty() || !self.config.rules.is_on(Rule::ReplicateFirst) {
            return self.finish_round(id, round, cx);
        }
        self.set_alarm(round.due_us, cx);
        // A client has one operation at a time, so it has given up any earlier one.
        let earlier = RoundId { number: 0, ..id }..id;
        while let Some((&old, _)) =
            self.primary.rounds.range(earlier.clone()).next().filter(|_| !id.is_load)
        {
            self.primary.rounds.remove(&old);
        }
        self.primary.rounds.insert(id, round);
    }

    /// Applies a write unless it is a retry, and stamps the entry with the present epoch.
    fn prepare_entry(
        &mut self,
        id: RequestId,
        request: &Request,
        cx: &mut Context<Node>,
    ) -> Option<Entry> {
        let (key, epoch) = (&request.key, ReplicaEpoch(self.routing.map.epoch));
        let stored = self.store.get(key).cloned();
        let mut entry = stored.or_else(|| request.value.as_ref().map(|_| Entry::default()))?;
        let before = entry.stamp();
        let mut note = |entry: &Entry| {
            let write = entry.writes.last().map(|last| (key.clone(), *last, entry.version));
            let is_new = |write: &_| !self.primary.uncommitted.contains(write);
            self.primary.uncommitted.extend(write.filter(is_new));
        };
        if entry.epoch < epoch {
            note(&entry);
            entry.epoch = epoch;
        }
        if request.value.as_ref().is_some_and(|value| entry.write(id, value)) {
            note(&entry);
        }
        if entry.stamp() != before {
            self.log(Record::Insert([(key.clone(), entry.clone())].into()), cx);
        }
        Some(entry)
    }

    fn finish_round(&mut self, id: RoundId, round: Round, cx: &mut Context<Node>) {
        let Round { request: Request { ticket, key, value: written, .. }, entry, .. } = round;
        let (version, value) = (entry.as_ref().map(|it| it.version), entry.and_then(|it| it.value));
        let is_committed =
            |(it, _, number): &mut (Key, _, u64)| *it == key && Some(*number) <= version;
        for (_, write, version) in self.primary.uncommitted.extract_if(.., is_committed) {
            cx.tagged(version, 0, write);
        }
        if id.is_load {
            cx.measure(Observation::Served);
        } else if written.is_none() {
            cx.tagged(version.unwrap_or(0), 0, RequestId { client: id.client, number: id.number });
        }
        cx.send(id.client, Message::Reply { ticket, key, value, version }, cx.written());
    }

    /// A backup that knows a later epoch refuses by sending its map, which fences a former primary.
    pub(super) fn on_replicate(
        &mut self,
        primary: NodeId,
        map: &Map,
        round: RoundId,
        entry: Option<(Key, Entry)>,
        cx: &mut Context<Node>,
    ) {
        self.adopt(map, cx);
        if map.epoch < self.routing.map.epoch {
            return cx.send(primary, Message::Configure(self.routing.clone()), cx.written());
        }
        let stamp = entry.as_ref().map(|(_, entry)| entry.stamp()).unwrap_or_default();
        self.merge(entry.as_slice(), cx);
        cx.send(primary, Message::Replicated { epoch: map.epoch, round, stamp }, cx.written());
    }

    /// Stores the entries that are newer than its own, of the keys that it keeps.
    pub(super) fn merge(&mut self, entries: &[(Key, Entry)], cx: &mut Context<Node>) {
        let is_new = |(key, entry): &&(Key, Entry)| {
            self.routing.map.group(key.point).is_some_and(|group| group.is_kept_by(self.id))
                && self.store.get(key).is_none_or(|stored| stored.stamp() < entry.stamp())
        };
        let new: Vec<(Key, Entry)> = entries.iter().filter(is_new).cloned().collect();
        if !new.is_empty() {
            self.log(Record::Insert(new.into()), cx);
        }
    }

    pub(super) fn on_replicated(
        &mut self,
        backup: NodeId,
        epoch: u64,
        id: RoundId,
        stamp: Stamp,
        cx: &mut Context<Node>,
    ) {
        let Some(round) = self.primary.rounds.get_mut(&id) else { return };
        if (epoch, stamp) != (self.routing.map.epoch, round.stamp()) {
            return;
        }
        round.missing = round.missing.without(backup);
        if round.missing.is_empty()
            && let Some(round) = self.primary.rounds.remove(&id)
        {
            self.finish_round(id, round, cx);
        }
    }

    /// Switches to a map if it is newer, and handles every unfinished request again under that map.
    pub(super) fn adopt(&mut self, map: &Map, cx: &mut Context<Node>) {
        if map.epoch <= self.routing.map.epoch {
            return;
        }
        let (Some(old), Some(new)) = (&self.routing.map.groups, &map.groups) else { return };
        let mut arcs = old.arcs.iter().zip(&new.arcs);
        if let Some((old, _)) =
            arcs.find(|(old, new)| new.primary == self.id && old.primary != self.id)
        {
            cx.event(Event::TakeOver).peer(old.primary).epoch(map.epoch).emit();
        }
        self.log(Record::Routing(Routing { map: map.clone(), part: Part::Stable }), cx);
        self.primary.uncommitted.retain(|(key, ..)| map.owner(key.point) == self.id);
        for (id, round) in core::mem::take(&mut self.primary.rounds) {
            self.answer(id.client, round.request, cx);
        }
        self.plan_transfers(cx);
        self.request_change(cx);
    }

    pub(super) fn set_alarm(&mut self, due_us: u64, cx: &mut Context<Node>) {
        if self.primary.alarm_us.is_none_or(|alarm_us| due_us < alarm_us) {
            self.primary.alarm_us = Some(due_us);
            cx.set_timer(Timer::Batch, due_us.saturating_sub(cx.now_us()));
        }
    }

    /// Repeats what has had no answer, and reports the silent servers. Generated load is not repeated.
    pub(super) fn on_replication_timer(&mut self, cx: &mut Context<Node>) {
        self.primary.alarm_us = None;
        let (mut silent, now_us) = (self.continue_transfers(cx), cx.now_us());
        self.primary.rounds.retain(|id, round| {
            if round.due_us > now_us {
                return true;
            }
            (silent, round.due_us) = (silent.union(round.missing), now_us + self.config.resend_us);
            if !id.is_load {
                round.send(*id, &self.routing.map, cx);
            }
            !id.is_load
        });
        for server in silent.iter() {
            let suspect = Message::Suspect { server, epoch: self.routing.map.epoch };
            cx.send(manager(cx), suspect, WriteId::NONE);
        }
        let rounds = self.primary.rounds.values().map(|it| it.due_us);
        if let Some(due_us) = rounds.chain(self.primary.transfers.iter().map(|it| it.due_us)).min()
        {
            self.set_alarm(due_us, cx);
        }
    }
}
