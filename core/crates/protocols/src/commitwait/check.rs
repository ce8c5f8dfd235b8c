//! What must hold of timestamps: against real time, which no server knows, and against all that
//! was written. Looked at after every handler, for what it may have changed.

use super::declare::Invariant;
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
    /// Its record's place on the disk, from 1.
    place: u64,
    /// A client was told of it.
    answered: bool,
}

/// What is known of a key.
#[derive(Clone, Debug, Default)]
struct Truth {
    /// The lowest timestamp first.
    versions: Vec<Version>,
    /// The highest timestamp at which it was read, and whose read that was.
    read: Option<(u64, RequestId)>,
}

impl Truth {
    /// The last version up to a timestamp.
    fn upto(&mut self, at: u64) -> Option<&mut Version> {
        let upto = self.versions.partition_point(|version| version.stamp <= at);
        self.versions[..upto].last_mut()
    }
}

/// A transaction that a client has begun and that has not ended.
#[derive(Clone, Debug)]
struct Asked {
    /// The highest timestamp of what had ended when it began, and whose.
    floor: Option<(u64, RequestId)>,
    /// What it writes.
    key: Option<Text>,
}

/// The checks.
#[derive(Clone, Debug)]
pub struct Invariants {
    servers: usize,
    keys: LiteMap<Text, Truth>,
    /// By client, then number.
    asked: LiteMap<(NodeId, u64), Asked>,
    /// The highest timestamp of what has ended, and whose.
    floor: Option<(u64, RequestId)>,
    /// The highest timestamp on the disk of each server.
    highest: Vec<u64>,
    /// By client, then request number: how many versions the write has on the disks.
    applied: LiteMap<NodeId, Chunked<u32>>,
    /// A clock has been found further off than it may be: the first counts.
    off: bool,
    /// Acknowledged writes that a crash has erased.
    lost: Deferred,
    examined: Examined,
}

/// What a handler gives: a check, and what is wrong.
type Wrong = Vec<Finding>;

/// A finding about an operation. `after_handler` puts it at the right node.
fn about(check: Invariant, request: RequestId, statement: String) -> Finding {
    check.finding(request.client, statement).operation(request)
}

fn key_of(request: RequestId) -> (NodeId, u64) {
    (request.client, request.number)
}

/// What is wrong if a node's interval does not contain the true time, which is virtual time.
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
        counts.get_mut(request.number as usize).map_or(0, |count| {
            *count = count.saturating_add_signed(change);
            *count
        })
    }

    /// A transaction as people call it: clients stand behind the servers.
    fn name(&self, request: RequestId) -> String {
        let client = (request.client.index() + 1).saturating_sub(self.servers);
        format!("c{client}")
    }

    fn truth(&mut self, key: &Text) -> &mut Truth {
        self.keys.entry(key.clone()).or_default()
    }

    /// A transaction has a timestamp: it must lie above those of all that ended before it began.
    fn follows(&mut self, request: RequestId, stamp: u64, wrong: &mut Wrong) {
        let Some(asked) = self.asked.get(&key_of(request)) else { return };
        self.examined.add(Invariant::RealTime.index(), asked.floor.is_some().into());
        if let Some((floor, by)) = asked.floor.filter(|(floor, _)| *floor >= stamp) {
            let (own, by) = (self.name(request), self.name(by));
            let (stamp, floor) = (stamp_text(stamp), stamp_text(floor));
            let statement = format!(
                "{own} gets timestamp {stamp}, although {by} already finished with {floor}."
            );
            wrong.push(about(Invariant::RealTime, request, statement).value(stamp));
        }
    }

    /// A server gives a write its timestamp.
    fn stamped(&mut self, at: NodeId, record: &Record, place: u64, wrong: &mut Wrong) {
        let (request, stamp) = (record.request, record.stamp);
        self.follows(request, stamp, wrong);
        let highest = core::mem::replace(&mut self.highest[at.index()], stamp);
        self.examined.add(Invariant::Monotonic.index(), (highest > 0).into());
        if stamp <= highest {
            let (now, before) = (stamp_text(stamp), stamp_text(highest));
            let statement =
                format!("n{} issues timestamp {now} after it has issued {before}.", at.0 + 1);
            wrong.push(about(Invariant::Monotonic, request, statement).value(now));
        }
        self.highest[at.index()] = highest.max(stamp);
        self.examined.note(Invariant::Once.index());
        if self.count_versions(request, 1) > 1 {
            let (own, stamp) = (self.name(request), stamp_text(stamp));
            let statement = format!("{own}'s write is applied a second time, at {stamp}.");
            wrong.push(about(Invariant::Once, request, statement).key(&record.key).value(stamp));
        }
        let read = self.truth(&record.key).read;
        if let Some((at, by)) = read.filter(|(at, _)| *at >= stamp) {
            let (own, by) = (self.name(request), self.name(by));
            let (key, stamp, at) = (&record.key, stamp_text(stamp), stamp_text(at));
            let statement =
                format!("{own} writes {key} at {stamp}, but {by} has already read {key} at {at}.");
            wrong.push(about(Invariant::Snapshot, request, statement).key(key).value(stamp));
        }
        let value = record.value.clone();
        let version = Version { stamp, value, request, at, place, answered: false };
        let versions = &mut self.truth(&record.key).versions;
        let place = versions.partition_point(|known| known.stamp <= stamp);
        versions.insert(place, version);
    }

    /// A client asks or is answered. What it gives up may still be written.
    fn client(&mut self, process: &Node, fresh: &[EffectOf<Node>], kernel: &Kernel) -> Wrong {
        let mut wrong = Vec::new();
        for effect in fresh {
            match effect {
                Effect::Send { message: Message::Write(id, key, _), .. } => {
                    self.begun(*id, Some(key));
                }
                Effect::Send { message: Message::Read(id, _, at), .. } => {
                    let is_new = self.begun(*id, None);
                    // Who reads the past has asked for it.
                    if is_new && process.config().staleness_us == 0 {
                        self.follows(*id, *at, &mut wrong);
                    }
                }
                Effect::Reply { request, response, .. } => {
                    let asked = self.asked.remove(&key_of(*request));
                    match response {
                        Answer::Done(stamp) => {
                            let key = asked.and_then(|asked| asked.key);
                            self.ended(*request, *stamp);
                            if let Some(key) = key {
                                self.examined.note(Invariant::Durability.index());
                                self.told(*request, &key, *stamp, kernel, &mut wrong);
                            }
                        }
                        Answer::Values(at, found) => {
                            self.ended(*request, *at);
                            self.examined.note(Invariant::Snapshot.index());
                            self.read(*request, *at, found, kernel, &mut wrong);
                        }
                    }
                }
                _ => {}
            }
        }
        wrong
    }

    /// Whether this is the first that is heard of it.
    fn begun(&mut self, request: RequestId, key: Option<&Text>) -> bool {
        let place = key_of(request);
        let is_new = !self.asked.contains_key(&place);
        if is_new {
            self.asked.insert(place, Asked { floor: self.floor, key: key.cloned() });
        }
        is_new
    }

    fn ended(&mut self, request: RequestId, stamp: u64) {
        if self.floor.is_none_or(|(floor, _)| floor < stamp) {
            self.floor = Some((stamp, request));
        }
    }

    /// A client is told of a version: it must be on the disk, and stay.
    fn told(
        &mut self,
        request: RequestId,
        key: &Text,
        stamp: u64,
        kernel: &Kernel,
        wrong: &mut Wrong,
    ) {
        let known = self.truth(key).upto(stamp).filter(|version| version.stamp == stamp);
        let holds = known.is_some_and(|version| {
            version.answered = true;
            kernel.node(version.at).disk.holds(version.place)
        });
        if !holds {
            let (own, stamp) = (self.name(request), stamp_text(stamp));
            let at = owner(key, self.servers as u16).0 + 1;
            let statement =
                format!("{own} gets a reply for {key} at {stamp}, which is not on n{at}'s disk.");
            wrong.push(about(Invariant::Durability, request, statement).key(key).value(stamp));
        }
    }

    /// A read has been answered: with the last version up to its timestamp, of each key.
    fn read(
        &mut self,
        request: RequestId,
        at: u64,
        found: &[Found],
        kernel: &Kernel,
        wrong: &mut Wrong,
    ) {
        for (key, version) in found {
            let truth = self.truth(key);
            let expected = truth.upto(at).map(|known| (known.stamp, known.value.clone()));
            if truth.read.is_none_or(|(known, _)| known < at) {
                truth.read = Some((at, request));
            }
            if *version != expected {
                let said = |version: &Option<(u64, Text)>| {
                    let of = |(stamp, value): &(u64, Text)| {
                        format!("{value} (from {})", stamp_text(*stamp))
                    };
                    version.as_ref().map_or("nothing".into(), of)
                };
                let statement = format!(
                    "{} reads {key} at {} and gets {} instead of {}.",
                    self.name(request),
                    stamp_text(at),
                    said(version),
                    said(&expected),
                );
                wrong.push(
                    about(Invariant::Snapshot, request, statement)
                        .key(key)
                        .value(said(version))
                        .expected(said(&expected)),
                );
            }
            if let Some((stamp, _)) = version {
                self.told(request, key, *stamp, kernel, wrong);
            }
        }
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            servers: usize::from(servers),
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
        self.lost.report(found);
        self.examined.note(Invariant::Clock.index());
        if !self.off
            && let Some(error) = clock_error(node, process.config(), kernel, kernel.now_us)
        {
            self.off = true;
            found.push(error);
        }
        let mut wrong = Vec::new();
        match process {
            Node::Client(_) => wrong.extend(self.client(process, fresh, kernel)),
            Node::Server(_) => {
                let mut place = kernel.node(node).disk.written;
                for effect in fresh {
                    if let Effect::Write(record) = effect {
                        place += 1;
                        self.stamped(node, record, place, &mut wrong);
                    }
                }
            }
        }
        let violation = |finding: Finding| finding.nodes([node]);
        found.extend(wrong.into_iter().map(violation));
    }

    /// What is not on the disk any more was never written, unless somebody was told of it.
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
