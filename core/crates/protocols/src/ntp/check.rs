//! What must hold of clocks that are led, asserted against the world's real ones: what a process
//! never sees.

use super::declare::{Event, Invariant};
use super::filter::{STAGES, dispersion_us};
use super::host::{Association, Host, Taken};
use super::lineage::Lineage;
use super::message::{Answer, Message, duration};
use super::reply::Reply;
use super::{Duty, Node};
use crate::kit::*;
use crate::world::WALL_START_US;
use alloc::format;
use litemap::LiteMap;

/// What a node's clocks really show at an instant, µs.
#[derive(Clone, Copy, Debug)]
struct Shown {
    true_us: i64,
    monotonic_us: i64,
    wall_us: i64,
    /// What a slew will still move the wall clock by.
    left_us: i64,
}

impl Shown {
    fn of(kernel: &Kernel, node: NodeId) -> Shown {
        let clocks = kernel.node(node);
        let local_us = clocks.clock.local_us(kernel.now_us);
        Shown {
            true_us: kernel.now_us as i64,
            monotonic_us: local_us as i64,
            wall_us: clocks.wall.read_us(local_us) as i64,
            left_us: clocks.wall.left_us(local_us),
        }
    }

    /// By how much the wall clock is wrong.
    fn wrong_us(&self) -> i64 {
        self.wall_us - WALL_START_US as i64 - self.true_us
    }

    /// By how much the monotonic clock has gained, or lost, since the run began.
    fn drifted_us(&self) -> i64 {
        self.monotonic_us - self.true_us
    }
}

/// What is really true of an answer that a host has taken.
#[derive(Clone, Copy, Debug)]
struct Truth {
    /// The poll's number.
    number: u64,
    /// When it was taken, by the host's monotonic clock, µs.
    taken_us: i64,
    /// Both ways together, by the host's monotonic clock and the source's wall clock, µs.
    delay_us: i64,
    /// How wrong the offset may be, µs: half the delay, and what the clocks drifted meanwhile.
    bound_us: i64,
    /// By how much the source's wall clock was ahead of the host's monotonic one, µs.
    ahead_us: i64,
    /// The root distance that the reply stated, µs.
    root_us: i64,
    lineage: Option<Lineage>,
}

/// An answer that has left.
#[derive(Clone, Copy, Debug)]
struct Answered {
    number: u64,
    /// The sender's clocks when the poll came, and when it answered.
    received: Shown,
    transmitted: Shown,
    root_us: i64,
    lineage: Option<Lineage>,
}

/// One source and one host: what was sent lately, with the clocks at that instant, and what was
/// taken. All by the poll's number, the oldest first.
#[derive(Clone, Debug, Default)]
struct Pair {
    /// Polls that left, by the host's clocks.
    polls: Vec<(u64, Shown)>,
    /// Polls that the source took its time over: its clocks when they came.
    received: Vec<(u64, Shown)>,
    answers: Vec<Answered>,
    taken: Vec<Truth>,
}

/// So many of each are remembered: a sample from an older exchange makes verdicts unknown.
const KNOWN_MAX: usize = 64;

fn remember<T>(list: &mut Vec<T>, most: usize, item: T) {
    if list.len() >= most {
        list.remove(0);
    }
    list.push(item);
}

/// The checks.
#[derive(Clone, Debug)]
pub struct Invariants {
    /// By host and source.
    pairs: LiteMap<(NodeId, NodeId), Pair>,
    /// Tasks that are being done, by node, client and number: the clocks at their beginning.
    tasks: LiteMap<(NodeId, NodeId, u64), Shown>,
    /// Where the time of each synchronised host has come from.
    lineages: LiteMap<NodeId, Lineage>,
    servers: u16,
    examined: Examined,
    /// A host has taken a sample from an exchange that is no longer remembered.
    has_unknown_sample: bool,
    /// A host has taken a sample with a wrong offset, and its correction was not judged.
    has_wrong_sample: bool,
}

/// Readings are whole microseconds: a sum of some of them is off by this much, µs.
const ROUNDING_US: i64 = 3;

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        match Invariant::at(check) {
            Some(Invariant::Offset | Invariant::Agreement | Invariant::RootDistance)
                if self.has_unknown_sample =>
            {
                Judgement::Unknown(format!("a host accepted a reply over {KNOWN_MAX} polls late"))
            }
            Some(Invariant::Agreement | Invariant::RootDistance) if self.has_wrong_sample => {
                Judgement::not_judged("it assumes correct offsets, and a host has a wrong one")
            }
            Some(Invariant::Offset) => self.examined.judgement(check, "sample", "samples"),
            Some(Invariant::Duration) => self.examined.judgement(check, "task", "tasks"),
            _ => self.examined.judgement(check, "correction", "corrections"),
        }
    }

    fn pair(&mut self, host: NodeId, source: NodeId) -> &mut Pair {
        self.pairs.entry((host, source)).or_default()
    }

    /// A poll or an answer leaves.
    fn sent(&mut self, from: NodeId, to: NodeId, message: &Message, now: Shown) {
        match message {
            Message::Poll { number, .. } => {
                remember(&mut self.pair(from, to).polls, KNOWN_MAX, (*number, now));
            }
            _ if let Some(Reply { number, received, stratum, root, .. }) = Reply::of(message) => {
                let lineage = match stratum {
                    1 => Some(Lineage::of_source(from, now.wrong_us())),
                    _ => self.lineages.get(&from).map(|it| it.aged(now.drifted_us())),
                };
                let pair = self.pair(to, from);
                let came =
                    |known: &&(u64, Shown)| known.0 == number && known.1.wall_us == received as i64;
                let then = pair.received.iter().rev().find(came).map_or(now, |known| known.1);
                let root_us = root.distance_us();
                let answer =
                    Answered { number, received: then, transmitted: now, root_us, lineage };
                remember(&mut pair.answers, KNOWN_MAX, answer);
            }
            _ => {}
        }
    }

    /// How wrong the offset may be that a host has read off an answer. With one way of length p
    /// and one of q it is (p - q) / 2 off, hence no more than half of p + q; and what the two
    /// clocks gain on true time between the four readings comes on top.
    fn truth(&mut self, node: NodeId, taken: &Taken, host: Shown, source: Shown) -> Option<Truth> {
        let pair = self.pair(node, taken.source);
        let number = taken.number;
        let (_, left) = pair.polls.iter().rev().find(|known| known.0 == number)?;
        let (t2, t3) = (taken.exchange.t2, taken.exchange.t3);
        let same = |it: &&Answered| {
            (it.number, it.received.wall_us, it.transmitted.wall_us) == (number, t2, t3)
        };
        let answer = pair.answers.iter().rev().find(same)?;
        let (received, answered) = (&answer.received, &answer.transmitted);
        let apart = |a: &Shown, b: &Shown| (a.wrong_us() - b.wrong_us()).abs();
        let at_source =
            apart(received, answered) + apart(received, &source) + apart(answered, &source);
        let at_host = (host.drifted_us() - left.drifted_us()).abs();
        let delay_us = host.monotonic_us - left.monotonic_us - (t3 - t2);
        let moved_us = at_host + apart(received, answered) + ROUNDING_US;
        let truth = Truth {
            number,
            taken_us: host.monotonic_us,
            delay_us,
            bound_us: (delay_us + 1).div_euclid(2) + at_host + at_source / 2 + ROUNDING_US,
            ahead_us: source.wall_us - host.monotonic_us,
            root_us: answer.root_us,
            lineage: answer.lineage.map(|it| it.passed_on(moved_us, host.drifted_us())),
        };
        remember(&mut pair.taken, STAGES, truth);
        Some(truth)
    }

    /// How far from a source's clock the best sample may lead a host, µs: of the unexpired samples
    /// that with the least delay and dispersion, and what the clocks have drifted since. With
    /// `around`, anywhere in that sample's span.
    fn bound_us(
        &self,
        (host, now): (NodeId, Shown),
        known: &Association,
        ahead_us: i64,
        around: bool,
    ) -> Option<i64> {
        let is_kept =
            |truth: &&Truth| known.filter.samples().iter().any(|kept| kept.number == truth.number);
        let taken = self.pairs.get(&(host, known.source))?.taken.iter().filter(is_kept);
        let width_us = |truth: &Truth| {
            let aged_us = dispersion_us((now.monotonic_us - truth.taken_us) as u64);
            truth.delay_us + 2 * (aged_us + truth.root_us)
        };
        let least_us = taken.clone().map(width_us).min()?;
        let best = taken.filter(|truth| width_us(truth) == least_us);
        let half_us = if around { (least_us + 1).div_euclid(2) } else { 0 };
        best.map(|truth| truth.bound_us + (ahead_us - truth.ahead_us).abs() + half_us).max()
    }

    /// The host has corrected its clock, or has seen no need to: where that leads is where more
    /// than half of its reachable sources are.
    fn agrees(
        &mut self,
        node: NodeId,
        host: &Host,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
    ) -> Option<Finding> {
        host.target_us?;
        let now = Shown::of(kernel, node);
        let (mut wall_us, mut left_us) = (now.wall_us, now.left_us);
        for effect in fresh {
            match effect {
                Effect::StepClock(by_us) => wall_us += by_us,
                Effect::SlewClock { by_us, .. } => left_us = *by_us,
                _ => {}
            }
        }
        let aim_us = wall_us + left_us - now.monotonic_us;
        let sources = host.reachable();
        let mut near = 0;
        let mut far = None;
        for known in &host.associations {
            let ahead_us = Shown::of(kernel, known.source).wall_us - now.monotonic_us;
            let apart_us = (ahead_us - aim_us).abs();
            match self.bound_us((node, now), known, ahead_us, sources > 1) {
                Some(bound_us) if apart_us <= bound_us => near += 1,
                Some(bound_us) => far = Some((known.source, apart_us, bound_us)),
                None => {}
            }
        }
        self.examined.add(Invariant::Agreement.index(), (near > 0 || far.is_some()).into());
        let (source, apart_us, bound_us) = far?;
        if 2 * near > sources {
            return None;
        }
        let statement = format!(
            "n{}'s correction puts its clock {} from n{}'s; the error bound is {}.",
            node.0 + 1,
            duration(apart_us),
            source.0 + 1,
            duration(bound_us),
        );
        Some(Invariant::Agreement.finding(node, statement).value(duration(apart_us)))
    }

    /// A host has taken an answer.
    fn taken(
        &mut self,
        node: NodeId,
        host: &Host,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
    ) -> Option<Finding> {
        let taken = host.taken?;
        let (now, source) = (Shown::of(kernel, node), Shown::of(kernel, taken.source));
        if let Some(truth) = self.truth(node, &taken, now, source) {
            self.examined.note(Invariant::Offset.index());
            let real_us = source.wall_us - now.wall_us;
            let wrong_us = (taken.offset_us - real_us).abs();
            if wrong_us > truth.bound_us {
                let way = |us: i64| match us {
                    0 => "in sync".to_string(),
                    1.. => format!("{} ahead", duration(us)),
                    _ => format!("{} behind", duration(-us)),
                };
                let statement = format!(
                    "n{} estimates that n{} is {}, but it is really {}.",
                    node.0 + 1,
                    taken.source.0 + 1,
                    way(taken.offset_us),
                    way(real_us),
                );
                self.has_wrong_sample = true;
                return Some(
                    Invariant::Offset
                        .finding(node, statement)
                        .value(way(taken.offset_us))
                        .expected(way(real_us)),
                );
            }
        } else {
            self.has_unknown_sample = true;
        }
        self.agrees(node, host, fresh, kernel)
    }

    /// A host has chosen the sample on which its error bound rests, and may have stepped its clock.
    fn bounded(
        &mut self,
        node: NodeId,
        host: &Host,
        fresh: &[EffectOf<Node>],
        mut now: Shown,
    ) -> Option<Finding> {
        self.lineages.remove(&node);
        let reference = host.reference.filter(|_| !self.has_wrong_sample)?;
        let taken = &self.pairs.get(&(node, reference.source))?.taken;
        let lineage = taken.iter().rfind(|it| it.number == reference.number)?.lineage?;
        self.lineages.insert(node, lineage);
        for effect in fresh {
            if let Effect::StepClock(by_us) = effect {
                now.wall_us += by_us;
            }
        }
        self.examined.note(Invariant::RootDistance.index());
        let root = reference.root_at((now.monotonic_us as u64, now.wall_us as u64));
        lineage.aged(now.drifted_us()).judge(node, now.wrong_us(), root.distance_us())
    }

    /// A node tells how long a task took.
    fn told(&mut self, node: NodeId, id: RequestId, took_us: i64, now: Shown) -> Option<Finding> {
        let begun = self.tasks.remove(&(node, id.client, id.number))?;
        self.examined.note(Invariant::Duration.index());
        let passed_us = now.true_us - begun.true_us;
        let drift_us = (now.drifted_us() - begun.drifted_us()).abs();
        if took_us >= 0 && (took_us - passed_us).abs() <= drift_us + 1 {
            return None;
        }
        let statement = format!(
            "n{} reports that c{}'s task took {}, but it really took {}.",
            node.0 + 1,
            id.client.0 + 1 - self.servers,
            duration(took_us),
            duration(passed_us),
        );
        Some(
            Invariant::Duration
                .finding(node, statement)
                .value(duration(took_us))
                .expected(duration(passed_us))
                .operation(id),
        )
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            pairs: LiteMap::new(),
            tasks: LiteMap::new(),
            lineages: LiteMap::new(),
            servers,
            examined: Examined::default(),
            has_unknown_sample: false,
            has_wrong_sample: false,
        }
    }

    fn booted(&mut self, node: NodeId, _process: &Node, _records: &Chunked<()>) {
        // A process that restarts has no samples and does no tasks.
        self.tasks.retain(|(known, ..), _| *known != node);
        for (_, pair) in self.pairs.iter_mut().filter(|((host, _), _)| *host == node) {
            pair.taken.clear();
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
        let Node::Server(server) = process else { return };
        let now = Shown::of(kernel, node);
        for effect in fresh {
            match effect {
                Effect::Mark(mark) if mark.event == Event::Work.index() => {
                    if let Some(host) = mark.peer {
                        let received = &mut self.pair(host, node).received;
                        remember(received, KNOWN_MAX, (mark.index, now));
                    }
                }
                Effect::Mark(mark) if mark.event == Event::Begin.index() => {
                    if let Some(client) = mark.peer {
                        self.tasks.insert((node, client, mark.index), now);
                    }
                }
                Effect::Mark(mark) if mark.event == Event::Sample.index() => {
                    if let Duty::Host(host) = &server.duty {
                        found.extend(self.taken(node, host, fresh, kernel));
                        if server.has_strata() {
                            found.extend(self.bounded(node, host, fresh, now));
                        }
                    }
                }
                Effect::Send { message: Message::Told(id, Answer::Took(us)), .. } => {
                    found.extend(self.told(node, *id, *us, now));
                }
                Effect::Send { to, message, .. } => self.sent(node, *to, message, now),
                // Every correction sets the slew, even one that then steps the clock.
                Effect::SlewClock { .. } => self.examined.note(Invariant::Monotone.index()),
                Effect::StepClock(by_us) if *by_us < 0 => {
                    let by = duration(by_us.saturating_neg());
                    let statement = format!("n{} steps its clock back by {by}.", node.0 + 1);
                    found.push(Invariant::Monotone.finding(node, statement).value(by));
                }
                _ => {}
            }
        }
    }

    fn heap_size(&self, _later: Option<&Self>) -> usize {
        let of = |pair: &Pair| {
            size_of_val(&*pair.polls)
                + size_of_val(&*pair.received)
                + size_of_val(&*pair.answers)
                + size_of_val(&*pair.taken)
        };
        let pairs = self.pairs.iter().map(|(_, pair)| size_of::<Pair>() + of(pair));
        pairs.sum::<usize>() + self.tasks.len() * size_of::<((NodeId, NodeId, u64), Shown)>()
    }
}
