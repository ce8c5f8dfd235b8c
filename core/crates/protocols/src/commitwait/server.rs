//! A server, which owns some keys and keeps every version of them. It timestamps a write, stores it
//! on disk, and replies once the timestamp has certainly passed. It answers a read once no new
//! write can get the read's timestamp or an earlier one.

use super::declare::{Event, State};
use super::message::{Found, Message, Record, now, shown, since_start_us, span};
use super::{Config, Node, Rule, Timer};
use crate::kit::*;
use happens_before_primitives::clocks::Interval;
use happens_before_primitives::order::CompactSort;
use litemap::LiteMap;

type Context<'a> = crate::kit::Context<'a, Node>;

/// A version of a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Version {
    /// Its timestamp, in µs.
    pub stamp: u64,
    /// Its value.
    pub value: Text,
    /// The disk write that stores it.
    pub write: WriteId,
}

/// A write that has its timestamp and is in commit wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Commit {
    /// The ID of the request.
    pub request: RequestId,
    /// The write's timestamp, in µs.
    pub stamp: u64,
    write: WriteId,
    /// When it began to wait, in µs on the monotonic clock.
    since_us: u64,
}

/// A read that waits until its timestamp is safe.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Reader {
    request: RequestId,
    keys: Vec<Text>,
    /// The read's timestamp, in µs.
    at: u64,
    since_us: u64,
}

/// A server's state.
#[derive(Clone, Debug, Hash)]
pub struct Server {
    pub(super) config: Rc<Config>,
    /// The versions of each key, sorted by timestamp.
    pub(super) versions: LiteMap<Text, Vec<Version>>,
    /// The highest timestamp that it has issued, in µs.
    pub(super) highest: u64,
    /// The request number, timestamp and disk write of each client's last write, which deduplicate
    /// retries.
    taken: LiteMap<NodeId, (u64, u64, WriteId)>,
    /// Writes that wait for their timestamps to pass.
    pub(super) commits: Vec<Commit>,
    /// Reads that wait for their timestamps to be safe.
    pub(super) readers: Vec<Reader>,
    pub(super) durable: WriteId,
    /// The commit wait of the last completed write, in µs.
    pub(super) waited_us: Option<u64>,
}

impl Actor<Node> for Server {
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        Server::boot(config, disk, cx)
    }

    fn on_message(&mut self, _: NodeId, message: &Message, cx: &mut Context) {
        Server::on_message(self, message, cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        if timer == Timer::Passed {
            self.settle(cx);
        }
    }

    fn on_synced(&mut self, upto: WriteId, _: &mut Context) {
        self.durable = upto;
    }

    fn status(&self) -> NodeStatus {
        if self.is_waiting() { State::Waiting.status() } else { State::Server.status() }
    }

    fn inspect(&self) -> Inspection<Timer> {
        let arc = self.is_waiting().then_some(Timer::Passed);
        let mut inspection = Inspection { arc, ..Inspection::default() }
            .field("uncertainty", span(self.config.uncertainty_us));
        if self.highest > 0 {
            inspection = inspection.field("stamp", shown(self.highest));
        }
        if let Some(waited_us) = self.waited_us {
            inspection = inspection.field("waited", span(waited_us));
        }
        inspection =
            inspection.field("writes", self.commits.len()).field("reads", self.readers.len());
        let mut values = Vec::new();
        for (key, versions) in self.versions.iter() {
            let Some(newest) = versions.last() else { continue };
            values.push(alloc::format!("{key} = {}", newest.value));
            inspection = inspection.field(key, &newest.value);
        }
        Inspection { state: values.join(", "), ..inspection }
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        Some(self.versions.get(key)?.last()?.value.clone())
    }

    /// The last versions of all keys in the order of their timestamps.
    fn cells(&self, most: usize) -> Cells {
        let count: usize = self.versions.iter().map(|(_, list)| list.len()).sum();
        let mut all = Vec::new();
        for (key, list) in self.versions.iter() {
            all.extend(list[list.len().saturating_sub(most)..].iter().map(|it| (key, it)));
        }
        all.order_by_key(|(_, version)| version.stamp);
        let first = all.len().saturating_sub(most);
        let cell = |(key, version): &(&Text, &Version)| Cell {
            epoch: 0,
            safety: if version.write > self.durable {
                Safety::Written
            } else if self.commits.iter().any(|commit| commit.stamp == version.stamp) {
                Safety::OnDisk
            } else {
                Safety::Committed
            },
            label: alloc::format!("{key} = {} @{}", version.value, shown(version.stamp)),
        };
        Cells {
            first: count.saturating_sub(most) as u64 + 1,
            cells: all[first..].iter().map(cell).collect(),
        }
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        let versions = self.versions.iter().map(|(_, versions)| size_of_val(&**versions));
        versions.sum::<usize>()
            + self.taken.len() * size_of::<(NodeId, (u64, u64, WriteId))>()
            + size_of_val(&*self.commits)
            + size_of_val(&*self.readers)
    }
}

impl Server {
    /// Recovers the versions from disk. Waiting requests are not recovered, because clients retry
    /// them.
    pub fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context,
    ) -> Result<Server, BootError> {
        let mut server = Server {
            config: config.clone(),
            versions: LiteMap::new(),
            highest: 0,
            taken: LiteMap::new(),
            commits: Vec::new(),
            readers: Vec::new(),
            durable: cx.written(),
            waited_us: None,
        };
        replay(disk, |record, write| {
            if config.rules.is_on(Rule::RememberHighest) {
                server.highest = server.highest.max(record.stamp);
            }
            server.add_version(record, write);
        })?;
        Ok(server)
    }

    fn add_version(&mut self, record: &Record, write: WriteId) {
        let taken = (record.request.number, record.stamp, write);
        self.taken.insert(record.request.client, taken);
        let versions = self.versions.entry(record.key.clone()).or_default();
        let index = versions.partition_point(|version| version.stamp <= record.stamp);
        let value = record.value.clone();
        versions.insert(index, Version { stamp: record.stamp, value, write });
    }

    /// Whether a client's read waits here for its timestamp to be safe.
    pub(super) fn has_waiting_read(&self, request: RequestId) -> bool {
        self.readers.iter().any(|reader| reader.request == request)
    }

    /// Whether a read with this timestamp is waiting here.
    pub(super) fn holds_read_at(&self, stamp: u64) -> bool {
        self.readers.iter().any(|reader| reader.at == stamp)
    }

    fn is_waiting(&self) -> bool {
        !self.commits.is_empty() || !self.readers.is_empty()
    }

    fn interval(&self, cx: &Context) -> Interval {
        now(cx.wall_us(), self.config.uncertainty_us)
    }

    /// Handles a write or a read, and then answers any requests that are ready.
    pub fn on_message(&mut self, message: &Message, cx: &mut Context) {
        match message {
            Message::Write(id, key, value) => self.write(*id, key, value, cx),
            Message::Read(id, keys, at) => self.read(*id, keys, *at, cx),
            Message::Done(..) | Message::Values(..) => return,
        }
        self.settle(cx);
    }

    /// Assigns a write its timestamp: at least the latest possible true time, and higher than any
    /// that this server has issued (Corbett et al. 2012, section 4.2.1).
    fn write(&mut self, request: RequestId, key: &Text, value: &Text, cx: &mut Context) {
        let rules = self.config.rules;
        let since_us = cx.now_us();
        let known = self.taken.get(&request.client).filter(|_| rules.is_on(Rule::Once));
        match known.copied() {
            // The client has already moved on to a later request.
            Some((number, ..)) if number > request.number => {}
            Some((number, stamp, write)) if number == request.number => {
                let waits = |commit: &Commit| commit.request == request;
                if !self.commits.iter().any(waits) {
                    self.commits.push(Commit { request, stamp, write, since_us });
                }
            }
            _ => {
                let now = self.interval(cx);
                let latest = rules.is_on(Rule::StampLatest);
                let present = if latest { now.latest } else { now.earliest };
                let stamp = present.max(self.highest + 1);
                self.highest = stamp;
                let (key, value) = (key.clone(), value.clone());
                let record = Record { request, stamp, key, value };
                let write = cx.write(record.clone());
                self.add_version(&record, write);
                cx.event(Event::Stamp).peer(request.client).index(since_start_us(stamp)).emit();
                self.commits.push(Commit { request, stamp, write, since_us });
            }
        }
    }

    fn read(&mut self, request: RequestId, keys: &[Text], at: u64, cx: &mut Context) {
        if self.readers.iter().any(|reader| reader.request == request) {
            return;
        }
        if !self.is_safe(at, cx) {
            cx.event(Event::Hold).peer(request.client).index(since_start_us(at)).emit();
        }
        let keys = keys.to_vec();
        self.readers.push(Reader { request, keys, at, since_us: cx.now_us() });
    }

    /// Whether it is safe to read at this timestamp. Once it has certainly passed, every new write
    /// gets a later one.
    fn is_safe(&self, at: u64, cx: &Context) -> bool {
        !self.config.rules.is_on(Rule::SafeTime) || self.interval(cx).is_after(at)
    }

    /// Whether the commit wait of this timestamp is over: `TT.after(s)`.
    fn has_passed(&self, stamp: u64, cx: &Context) -> bool {
        let rules = self.config.rules;
        if !rules.is_on(Rule::CommitWait) {
            return true;
        }
        if !rules.is_on(Rule::WaitOutUncertainty) {
            return cx.wall_us() > stamp;
        }
        self.interval(cx).is_after(stamp)
    }

    /// Answers the writes and reads whose timestamps have passed, and sets the timer for the rest.
    /// It reads the clock again, because the clock may have been adjusted since the timer was set.
    pub fn settle(&mut self, cx: &mut Context) {
        let commits = core::mem::take(&mut self.commits).into_iter();
        let (passed, ahead): (Vec<Commit>, Vec<Commit>) =
            commits.partition(|commit| self.has_passed(commit.stamp, cx));
        self.commits = ahead;
        for commit in passed {
            let waited_us = cx.now_us().saturating_sub(commit.since_us);
            self.waited_us = Some(waited_us);
            let client = commit.request.client;
            cx.event(Event::Commit)
                .peer(client)
                .epoch(waited_us)
                .index(since_start_us(commit.stamp))
                .emit();
            let after = self.required_write(commit.write);
            cx.send(client, Message::Done(commit.request, commit.stamp), after);
        }
        let readers = core::mem::take(&mut self.readers).into_iter();
        let (safe, unsafe_yet): (Vec<Reader>, Vec<Reader>) =
            readers.partition(|reader| self.is_safe(reader.at, cx));
        self.readers = unsafe_yet;
        for reader in safe {
            self.serve(&reader, cx);
        }
        let whole = self.config.rules.is_on(Rule::WaitOutUncertainty);
        let uncertainty_us = self.config.uncertainty_us;
        let commit_us = if whole { uncertainty_us } else { 0 };
        let commits = self.commits.iter().map(|commit| commit.stamp + commit_us);
        let readers = self.readers.iter().map(|reader| reader.at + uncertainty_us);
        if let Some(due_us) = commits.chain(readers).min() {
            // A timestamp has passed once it is strictly before the earliest possible time.
            let delay_us = (due_us + 1).saturating_sub(cx.wall_us());
            cx.set_timer(Timer::Passed, delay_us.max(1));
        }
    }

    fn required_write(&self, write: WriteId) -> WriteId {
        let sync = self.config.rules.is_on(Rule::SyncBeforeAnswer);
        if sync { write } else { WriteId::NONE }
    }

    /// Answers a read with each key's last version up to its timestamp.
    fn serve(&self, reader: &Reader, cx: &mut Context) {
        let mut after = WriteId::NONE;
        let mut found: Vec<Found> = Vec::new();
        for key in &reader.keys {
            let versions = self.versions.get(key).map_or(&[][..], Vec::as_slice);
            let upto = versions.partition_point(|version| version.stamp <= reader.at);
            let bound = self.config.rules.is_on(Rule::ReadAtTimestamp);
            let version = if bound { &versions[..upto] } else { versions }.last();
            after = after.max(version.map_or(WriteId::NONE, |version| version.write));
            let version = version.map(|version| (version.stamp, version.value.clone()));
            found.push((key.clone(), version));
        }
        let waited_us = cx.now_us().saturating_sub(reader.since_us);
        let client = reader.request.client;
        cx.event(Event::Serve)
            .peer(client)
            .epoch(waited_us)
            .index(since_start_us(reader.at))
            .emit();
        cx.send(client, Message::Values(reader.request, found), self.required_write(after));
    }
}
