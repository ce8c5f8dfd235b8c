//! Checks timestamps against real time, which no server knows, and reads against everything that
//! was written. The checks run after every handler.

use super::declare::{Event, Invariant};
use super::message::{Answer, Found, Message, Record, stamp_text};
use super::{CommitWait, Config, Node, owner};
use crate::common::checks::deferred::{Deferred, ensure_none};
use crate::kit::*;
use crate::world::WALL_START_US;
use alloc::format;
use litemap::LiteMap;

/// A version that a server has written.
#[derive(Clone, Debug)]
struct Version {
    stamp: u64,
    value: Text,
    request: RequestId,
    at: NodeId,
    /// The position of its disk record, counted from 1.
    place: u64,
    /// Whether it has been acknowledged or returned to a client.
    answered: bool,
}

/// The checker's record of one key.
#[derive(Clone, Debug, Default)]
struct Truth {
    /// Sorted by timestamp.
    versions: Vec<Version>,
    /// The highest timestamp at which it was read, with the request that read it.
    read: Option<(u64, RequestId)>,
}

impl Truth {
    /// The latest version at or before a timestamp.
    fn upto(&mut self, at: u64) -> Option<&mut Version> {
        let upto = self.versions.partition_point(|version| version.stamp <= at);
        self.versions[..upto].last_mut()
    }
}

/// A transaction that a client has begun and that has not ended.
#[derive(Clone, Debug)]
struct Asked {
    /// The highest timestamp of any transaction that had finished when this one began, with its
    /// request.
    floor: Option<(u64, RequestId)>,
    /// The key that it writes, if it is a write.
    key: Option<Text>,
}

/// The checks' state.
#[derive(Clone, Debug)]
pub struct Invariants {
    servers: usize,
    client_names: ClientNames,
    keys: LiteMap<Text, Truth>,
    /// The open transactions, by client and request number.
    asked: LiteMap<(NodeId, u64), Asked>,
    /// The highest timestamp of any finished transaction, with its request.
    floor: Option<(u64, RequestId)>,
    /// The highest timestamp on the disk of each server.
    highest: Vec<u64>,
    /// By client, then request number: how many versions the write has on the disks.
    applied: LiteMap<NodeId, Chunked<u32>>,
    /// Whether a clock has exceeded its bound. Only the first such violation is reported.
    off: bool,
    /// Acknowledged writes that a crash has erased.
    lost: Deferred,
    examined: Examined,
}

/// The violations found in one step.
type Violations = Vec<Finding>;

/// A finding about an operation. `after_handler` attributes it to the right node.
fn finding_for(check: Invariant, request: RequestId, statement: String) -> Finding {
    check.finding(request.client, statement).operation(request)
}

fn key_of(request: RequestId) -> (NodeId, u64) {
    (request.client, request.number)
}

/// Reports a node whose uncertainty interval does not contain the true (simulated) time.
fn clock_error(node: NodeId, config: &Config, kernel: &Kernel, now_us: u64) -> Option<Finding> {
    let of = kernel.node(node);
    let off_us = of.wall.read_us(of.clock.local_us(now_us)).abs_diff(now_us + WALL_START_US);
    (off_us > config.uncertainty_us).then(|| {
        let (off, bound) = (duration_text(off_us), duration_text(config.uncertainty_us));
        let statement =
            format!("{}'s clock is {off} off, but the uncertainty bound is {bound}.", of.name);
        Invariant::Clock.finding(node, statement).value(off)
    })
}

impl Invariants {
    /// Fails for a lost write or a wrong clock that no step has revealed yet.
    pub(super) fn judgement(
        &self,
        view: &WorldView<CommitWait>,
        check: u8,
    ) -> Result<Judgement, Finding> {
        self.lost.ensure_none(check)?;
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Clock) => {
                let running =
                    view.servers().chain(view.clients()).filter(|&it| view.is_running(it));
                let error = |it| clock_error(it, view.config_of(it), view.kernel(), view.now_us());
                ensure_none(running.filter_map(error), check)?;
                ("clock reading", "clock readings")
            }
            Some(Invariant::RealTime) => ("ordered operation", "ordered operations"),
            Some(Invariant::Monotonic) => ("pair of timestamps", "pairs of timestamps"),
            Some(Invariant::Snapshot) => ("read", "reads"),
            Some(Invariant::Durability) => ("acknowledged write", "acknowledged writes"),
            _ => ("write", "writes"),
        };
        Ok(self.examined.judgement(check, singular, plural))
    }

    /// Changes how many versions a write has, and returns the new number.
    fn count_versions(&mut self, request: RequestId, change: i32) -> u32 {
        let counts = self.applied.entry(request.client).or_default();
        while counts.len() as u64 <= request.number {
            counts.push(0);
        }
        counts.get_mut(request.number as usize).map_or_default(|count| {
            *count = count.saturating_add_signed(change);
            *count
        })
    }

    /// The name of a request's client, such as "c1".
    fn name(&self, request: RequestId) -> String {
        self.client_names.of(request.client).to_string()
    }

    fn truth(&mut self, key: &Text) -> &mut Truth {
        self.keys.entry(key.clone()).or_default()
    }

    /// Checks that a transaction's timestamp is higher than those of all that finished before it
    /// began.
    fn check_real_time(&mut self, request: RequestId, stamp: u64, violations: &mut Violations) {
        let Some(asked) = self.asked.get(&key_of(request)) else { return };
        self.examined.add(Invariant::RealTime.index(), asked.floor.is_some().into());
        if let Some((floor, by)) = asked.floor.filter(|(floor, _)| *floor >= stamp) {
            let (own, by) = (self.name(request), self.name(by));
            let (stamp, floor) = (stamp_text(stamp), stamp_text(floor));
            let statement = format!(
                "{own} gets timestamp {stamp}, although {by} already finished with {floor}."
            );
            violations.push(finding_for(Invariant::RealTime, request, statement).value(stamp));
        }
    }

    /// Checks the timestamp that a server has assigned to a write, and records the new version.
    fn check_write(
        &mut self,
        at: NodeId,
        record: &Record,
        position: u64,
        violations: &mut Violations,
    ) {
        let (request, stamp) = (record.request, record.stamp);
        self.check_real_time(request, stamp, violations);
        let highest = core::mem::replace(&mut self.highest[at.index()], stamp);
        self.examined.add(Invariant::Monotonic.index(), (highest > 0).into());
        if stamp <= highest {
            let (now, before) = (stamp_text(stamp), stamp_text(highest));
            let statement =
                format!("n{} issues timestamp {now} after it has issued {before}.", at.0 + 1);
            violations.push(
                finding_for(Invariant::Monotonic, request, statement)
                    .value(now)
                    .cite(Event::Stamp.cited().at(at).previous()),
            );
        }
        self.highest[at.index()] = highest.max(stamp);
        self.examined.note(Invariant::Once.index());
        if self.count_versions(request, 1) > 1 {
            let (own, stamp) = (self.name(request), stamp_text(stamp));
            let statement = format!("{own}'s write is applied again, with timestamp {stamp}.");
            violations.push(
                finding_for(Invariant::Once, request, statement)
                    .key(&record.key)
                    .value(stamp)
                    .cite(Event::Stamp.cited().at(at).peer(request.client).previous()),
            );
        }
        let read = self.truth(&record.key).read;
        if let Some((at, by)) = read.filter(|(at, _)| *at >= stamp) {
            let (own, by) = (self.name(request), self.name(by));
            let (key, stamp, at) = (&record.key, stamp_text(stamp), stamp_text(at));
            let statement =
                format!("{own} writes {key} at {stamp}, but {by} has already read {key} at {at}.");
            violations
                .push(finding_for(Invariant::Snapshot, request, statement).key(key).value(stamp));
        }
        let value = record.value.clone();
        let version = Version { stamp, value, request, at, place: position, answered: false };
        let versions = &mut self.truth(&record.key).versions;
        let index = versions.partition_point(|known| known.stamp <= stamp);
        versions.insert(index, version);
    }

    /// Checks a client's requests and results. A write that it gives up stays open, because it may
    /// still be applied.
    fn check_client(
        &mut self,
        process: &Node,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
    ) -> Violations {
        let mut violations = Vec::new();
        for effect in fresh {
            match effect {
                Effect::Send { message: Message::Write(id, key, _), .. } => {
                    self.note_start(*id, Some(key));
                }
                Effect::Send { message: Message::Read(id, _, at), .. } => {
                    let is_new = self.note_start(*id, None);
                    // A deliberately stale read need not follow earlier transactions.
                    if is_new && process.config().staleness_us == 0 {
                        self.check_real_time(*id, *at, &mut violations);
                    }
                }
                Effect::Reply { request, response, .. } => {
                    let asked = self.asked.remove(&key_of(*request));
                    match response {
                        Answer::Done(stamp) => {
                            let key = asked.and_then(|asked| asked.key);
                            self.note_finish(*request, *stamp);
                            if let Some(key) = key {
                                self.examined.note(Invariant::Durability.index());
                                self.check_durable(*request, &key, *stamp, kernel, &mut violations);
                            }
                        }
                        Answer::Values(at, found) => {
                            self.note_finish(*request, *at);
                            self.examined.note(Invariant::Snapshot.index());
                            self.check_read(*request, *at, found, kernel, &mut violations);
                        }
                    }
                }
                _ => {}
            }
        }
        violations
    }

    /// Notes the start of a transaction. Returns false for a retry.
    fn note_start(&mut self, request: RequestId, key: Option<&Text>) -> bool {
        let id = key_of(request);
        let is_new = !self.asked.contains_key(&id);
        if is_new {
            self.asked.insert(id, Asked { floor: self.floor, key: key.cloned() });
        }
        is_new
    }

    fn note_finish(&mut self, request: RequestId, stamp: u64) {
        if self.floor.is_none_or(|(floor, _)| floor < stamp) {
            self.floor = Some((stamp, request));
        }
    }

    /// Checks that a version reported to a client is on disk, and marks it so that a later loss is
    /// noticed.
    fn check_durable(
        &mut self,
        request: RequestId,
        key: &Text,
        stamp: u64,
        kernel: &Kernel,
        violations: &mut Violations,
    ) {
        let known = self.truth(key).upto(stamp).filter(|version| version.stamp == stamp);
        let holds = known.is_some_and(|version| {
            version.answered = true;
            kernel.node(version.at).disk.holds(version.place)
        });
        if !holds {
            let (own, stamp) = (self.name(request), stamp_text(stamp));
            let at = owner(key, self.servers as u16).0 + 1;
            let statement = format!(
                "{own} gets a reply for {key} (timestamp {stamp}), which is not on n{at}'s disk."
            );
            violations
                .push(finding_for(Invariant::Durability, request, statement).key(key).value(stamp));
        }
    }

    /// Checks that a read returned each key's latest version at or before its timestamp.
    fn check_read(
        &mut self,
        request: RequestId,
        at: u64,
        found: &[Found],
        kernel: &Kernel,
        violations: &mut Violations,
    ) {
        for (key, version) in found {
            let truth = self.truth(key);
            let expected = truth.upto(at).map(|known| (known.stamp, known.value.clone()));
            if truth.read.is_none_or(|(known, _)| known < at) {
                truth.read = Some((at, request));
            }
            if *version != expected {
                let describe = |version: &Option<(u64, Text)>| {
                    let of = |(stamp, value): &(u64, Text)| {
                        format!("{value} (from {})", stamp_text(*stamp))
                    };
                    version.as_ref().map_or("nothing".into(), of)
                };
                let statement = format!(
                    "{} reads {key} at {} and gets {} instead of {}.",
                    self.name(request),
                    stamp_text(at),
                    describe(version),
                    describe(&expected),
                );
                violations.push(
                    finding_for(Invariant::Snapshot, request, statement)
                        .key(key)
                        .value(describe(version))
                        .expected(describe(&expected)),
                );
            }
            if let Some((stamp, _)) = version {
                self.check_durable(request, key, *stamp, kernel, violations);
            }
        }
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            servers: usize::from(servers),
            client_names: ClientNames::default(),
            keys: LiteMap::new(),
            asked: LiteMap::new(),
            floor: None,
            highest: alloc::vec![0; usize::from(servers)],
            applied: LiteMap::new(),
            off: false,
            lost: Deferred::default(),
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
        self.client_names.clone_from(kernel.client_names());
        self.lost.report(found);
        self.examined.note(Invariant::Clock.index());
        if !self.off
            && let Some(error) = clock_error(node, process.config(), kernel, kernel.now_us)
        {
            self.off = true;
            found.push(error);
        }
        let mut violations = Vec::new();
        match process {
            Node::Client(_) => violations.extend(self.check_client(process, fresh, kernel)),
            Node::Server(_) => {
                let mut position = kernel.node(node).disk.written;
                for effect in fresh {
                    if let Effect::Write(record) = effect {
                        position += 1;
                        self.check_write(node, record, position, &mut violations);
                    }
                }
            }
        }
        let violation = |finding: Finding| finding.nodes([node]);
        found.extend(violations.into_iter().map(violation));
    }

    /// Forgets the versions that a crash has erased, and reports any that a client had seen.
    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        if node.index() >= self.servers {
            return;
        }
        let kept = records.len() as u64;
        let highest = records.iter().map(|record| record.stamp).max();
        self.highest[node.index()] = highest.unwrap_or(0);
        let mut gone = Vec::new();
        for (key, truth) in self.keys.iter_mut() {
            let is_gone = |version: &mut Version| version.at == node && version.place > kept;
            gone.extend(truth.versions.extract_if(.., is_gone).map(|gone| (key.clone(), gone)));
        }
        for (key, version) in gone {
            let request = version.request;
            self.count_versions(request, -1);
            if version.answered {
                let (own, stamp) = (self.name(request), stamp_text(version.stamp));
                let statement = format!("{own}'s acknowledged write to {key} at {stamp} is lost.");
                self.lost.push(
                    Invariant::Durability
                        .finding(node, statement)
                        .key(key)
                        .value(stamp)
                        .operation(request),
                );
            }
        }
    }

    fn heap_size(&self, _later: Option<&Invariants>) -> usize {
        let versions = self.keys.iter().map(|(_, truth)| size_of_val(&*truth.versions));
        versions.sum::<usize>()
            + self.keys.len() * size_of::<(Text, Truth)>()
            + self.asked.len() * size_of::<((NodeId, u64), Asked)>()
    }
}
