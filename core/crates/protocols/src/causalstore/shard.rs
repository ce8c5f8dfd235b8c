//! One shard of one site. It serves its site's clients at once, sends their writes to the other
//! sites, and checks the dependencies of the writes that come from there (§4.4). Every message that
//! it sends waits until all that it has written is synced.

use super::declare::{Config, Event, Rule, State};
use super::message::{Dependency, Message, Put, Record, Version, Write};
use super::topology::site_name;
use super::{Node, Timer};
use crate::kit::*;
use litemap::LiteMap;

/// The most writes that are sent again to one shard at a time, oldest first.
const RESENT_MAX: usize = 32;

/// A write from another site that is not visible yet.
#[derive(Clone, Debug)]
pub struct Hidden {
    pub write: Rc<Write>,
    /// Its nearest dependencies that are not known to be visible in this site.
    pub missing: Vec<Dependency>,
}

/// A write of this shard that a shard of another site has not confirmed.
#[derive(Clone, Debug)]
struct Unconfirmed {
    to: NodeId,
    write: Rc<Write>,
    resend_at_us: u64,
}

#[derive(Clone, Debug)]
pub struct Shard {
    pub config: Rc<Config>,
    id: NodeId,
    /// The Lamport clock. It is at least the time of every write in `versions`.
    clock: u64,
    /// Every write that has become visible, by origin and sequence number. The dependencies of each
    /// are visible in this site too.
    versions: Vec<Chunked<Option<Rc<Write>>>>,
    /// What a read of each key returns.
    pub latest: LiteMap<Text, Rc<Write>>,
    /// Each client's latest write here, by which a retry is recognised.
    by_client: Vec<Rc<Write>>,
    /// Oldest first.
    outbox: Vec<Unconfirmed>,
    /// Lost in a crash, after which their origins send them again.
    pub hidden: Vec<Hidden>,
    /// The dependency checks of other shards that wait for a version.
    blocked: Vec<(NodeId, Version)>,
}

impl Actor<Node> for Shard {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut shard = Shard {
            config: config.clone(),
            id: cx.id(),
            clock: 0,
            versions: alloc::vec![Chunked::default(); usize::from(cx.servers())],
            latest: LiteMap::new(),
            by_client: Vec::new(),
            outbox: Vec::new(),
            hidden: Vec::new(),
            blocked: Vec::new(),
        };
        replay(disk, |record, _| match record {
            Record::Write(write) => shard.apply(write),
            Record::Confirmed(by, version) => shard.confirm(*by, *version),
        })?;
        shard.resend(cx);
        Ok(shard)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Put(put) => self.on_put(put, cx),
            Message::Get { id, key, version } => self.on_get(*id, key, *version, cx),
            Message::Replicate(write) => self.on_replicate(write, cx),
            Message::Confirm(version) => self.on_confirm(from, *version, cx),
            Message::DepCheck(dependency) => self.on_dep_check(from, dependency.version, cx),
            Message::DepMet(version) => self.on_dep_met(*version, cx),
            _ => {}
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        self.resend(cx);
    }

    fn status(&self) -> NodeStatus {
        State::Shard.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let inspection = Inspection::default()
            .field("site", site_name(self.site()))
            .field("clock", self.clock)
            .field("hidden", self.hidden.len())
            .field("unconfirmed", self.outbox.len());
        self.latest.iter().fold(inspection, |it, (key, write)| it.field(key, &write.put.value))
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        Some(self.latest.get(key)?.put.value.clone())
    }

    fn summary(&self) -> Inspection<Timer> {
        Inspection::default()
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let versions = self.versions.iter().enumerate().map(|(origin, writes)| {
            writes
                .weight(later.and_then(|later| later.versions.get(origin)), |_| size_of::<Write>())
        });
        versions.sum::<usize>() + size_of_val(&*self.outbox) + size_of_val(&*self.hidden)
    }
}

fn send(to: NodeId, message: Message, cx: &mut Context<Node>) {
    cx.send(to, message, cx.written());
}

impl Shard {
    pub fn site(&self) -> u16 {
        self.config.topology.site_of(self.id)
    }

    pub fn find(&self, version: Version) -> Option<&Rc<Write>> {
        self.versions[version.origin.index()].get(version.sequence as usize)?.as_ref()
    }

    /// The effect of a write's record, now and at every recovery.
    fn apply(&mut self, write: &Rc<Write>) {
        let Write { put, version } = &**write;
        self.clock = self.clock.max(version.time);
        let versions = &mut self.versions[version.origin.index()];
        (versions.len() as u64..=version.sequence).for_each(|_| versions.push(None));
        if let Some(slot) = versions.get_mut(version.sequence as usize) {
            *slot = Some(write.clone());
        }
        let is_highest = self.latest.get(&put.key).is_none_or(|old| old.version < *version);
        if is_highest || !self.config.rules.is_on(Rule::HighestVersionWins) {
            self.latest.insert(put.key.clone(), write.clone());
        }
        if version.origin == self.id {
            self.by_client.retain(|old| old.put.id.client != put.id.client);
            self.by_client.push(write.clone());
            let (topology, own) = (self.config.topology, self.site());
            for site in (0..topology.sites).filter(|&site| site != own) {
                let to = topology.shard_for(site, &put.key);
                self.outbox.push(Unconfirmed { to, write: write.clone(), resend_at_us: 0 });
            }
        }
    }

    /// A local write needs no dependency check, because its client saw its causes in this site.
    fn on_put(&mut self, put: &Put, cx: &mut Context<Node>) {
        let RequestId { client, number } = put.id;
        let is_known =
            |old: &&Rc<Write>| old.put.id.client == client && old.put.id.number >= number;
        if let Some(write) = self.by_client.iter().find(is_known) {
            return self.acknowledge(write, cx);
        }
        let time = 1 + put.dependencies.iter().map(|it| it.version.time).fold(self.clock, u64::max);
        let sequence = self.versions[self.id.index()].len() as u64;
        let version = Version { time, origin: self.id, site: self.site(), sequence };
        let (write, queued) = (Rc::new(Write { put: put.clone(), version }), self.outbox.len());
        cx.write(Record::Write(write.clone()));
        self.apply(&write);
        cx.event(Event::Write).peer(client).index(time).emit();
        self.acknowledge(&write, cx);
        for entry in &mut self.outbox[queued..] {
            entry.resend_at_us = cx.now_us() + self.config.resend_us;
            send(entry.to, Message::Replicate(write.clone()), cx);
        }
        if queued == 0 {
            cx.set_timer(Timer::Resend, self.config.resend_us);
        }
    }

    fn acknowledge(&self, write: &Rc<Write>, cx: &mut Context<Node>) {
        let is_everywhere = || self.outbox.iter().all(|it| it.write.version != write.version);
        if self.config.rules.is_on(Rule::AnswerLocally) || is_everywhere() {
            send(write.put.id.client, Message::Stored(write.clone()), cx);
        }
    }

    fn on_get(&self, id: RequestId, key: &Text, version: Option<Version>, cx: &mut Context<Node>) {
        let write = version.and_then(|it| self.find(it)).or(self.latest.get(key)).cloned();
        cx.event(Event::Read)
            .peer(id.client)
            .index(write.as_ref().map_or_default(|it| it.version.time))
            .emit();
        let (key, is_latest) = (key.clone(), version.is_none());
        send(id.client, Message::Value { id, key, is_latest, write }, cx);
    }

    /// Hides a write from another site until its nearest dependencies are visible. When it arrives
    /// again, the checks are repeated, because they or their answers may have been lost.
    fn on_replicate(&mut self, write: &Rc<Write>, cx: &mut Context<Node>) {
        let version = write.version;
        if self.find(version).is_some() {
            return send(version.origin, Message::Confirm(version), cx);
        }
        let known = self.hidden.iter().position(|it| it.write.version == version);
        let mut missing = match known {
            Some(place) => self.hidden[place].missing.clone(),
            None => write.put.nearest.clone(),
        };
        let asks_others = self.config.rules.is_on(Rule::CheckOtherShards);
        missing.retain(|dependency| {
            let owner = self.config.topology.shard_for(self.site(), &dependency.key);
            if owner == self.id {
                return self.find(dependency.version).is_none();
            }
            if asks_others {
                send(owner, Message::DepCheck(dependency.clone()), cx);
            }
            asks_others
        });
        if known.is_none() {
            if !missing.is_empty() {
                cx.event(Event::Hide).peer(version.origin).index(version.time).emit();
            }
            self.hidden.push(Hidden { write: write.clone(), missing });
            self.show_ready(cx);
        }
    }

    /// Only that very version will do. A higher one may be concurrent with it, and would say
    /// nothing about its dependencies.
    fn on_dep_check(&mut self, from: NodeId, version: Version, cx: &mut Context<Node>) {
        if self.find(version).is_some() {
            send(from, Message::DepMet(version), cx);
        } else if !self.blocked.contains(&(from, version)) {
            cx.event(Event::Block).peer(from).index(version.time).emit();
            self.blocked.push((from, version));
        }
    }

    fn on_dep_met(&mut self, version: Version, cx: &mut Context<Node>) {
        self.satisfy(version);
        self.show_ready(cx);
    }

    fn satisfy(&mut self, version: Version) {
        for hidden in &mut self.hidden {
            hidden.missing.retain(|dependency| dependency.version != version);
        }
    }

    /// Makes every write visible that waits for nothing, which may release others.
    fn show_ready(&mut self, cx: &mut Context<Node>) {
        while let Some(place) = self.hidden.iter().position(|it| it.missing.is_empty()) {
            let write = self.hidden.remove(place).write;
            let version = write.version;
            cx.write(Record::Write(write.clone()));
            self.apply(&write);
            let wins = self.latest.get(&write.put.key).is_some_and(|it| it.version == version);
            let event = if wins { Event::Show } else { Event::Lose };
            cx.event(event).peer(version.origin).index(version.time).emit();
            send(version.origin, Message::Confirm(version), cx);
            for (shard, _) in self.blocked.extract_if(.., |(_, awaited)| *awaited == version) {
                send(shard, Message::DepMet(version), cx);
            }
            self.satisfy(version);
        }
    }

    fn confirm(&mut self, by: NodeId, version: Version) {
        self.outbox.retain(|it| (it.to, it.write.version) != (by, version));
    }

    fn on_confirm(&mut self, from: NodeId, version: Version, cx: &mut Context<Node>) {
        let before = self.outbox.len();
        self.confirm(from, version);
        if self.outbox.len() == before {
            return;
        }
        cx.write(Record::Confirmed(from, version));
        if self.outbox.is_empty() {
            cx.cancel_timer(Timer::Resend);
        }
        if let Some(write) = self.find(version)
            && !self.config.rules.is_on(Rule::AnswerLocally)
        {
            self.acknowledge(write, cx);
        }
    }

    /// The oldest writes go first. Newer ones may depend on them, but never the other way round.
    fn resend(&mut self, cx: &mut Context<Node>) {
        let now_us = cx.now_us();
        for to in cx.peers() {
            let oldest = self.outbox.iter_mut().filter(|it| it.to == to).take(RESENT_MAX);
            for entry in oldest.filter(|it| it.resend_at_us <= now_us) {
                entry.resend_at_us = now_us + self.config.resend_us;
                cx.event(Event::Resend).peer(to).index(entry.write.version.time).emit();
                send(to, Message::Replicate(entry.write.clone()), cx);
            }
        }
        if !self.outbox.is_empty() {
            cx.set_timer(Timer::Resend, self.config.resend_us);
        }
    }
}
