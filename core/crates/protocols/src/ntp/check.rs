//! The clock synchronisation invariants. They are checked against true time and the real state of
//! every clock, which the processes cannot see.

use super::declare::{Event, Invariant};
use super::filter::{STAGES, dispersion_us};
use super::host::{Association, Host, Taken};
use super::lineage::Lineage;
use super::message::{Answer, Message, Reply, duration};
use super::{Duty, Node};
use crate::kit::*;
use crate::world::WALL_START_US;
use alloc::format;
use litemap::LiteMap;

/// True time and the readings of a node's clocks at one instant, in µs.
#[derive(Clone, Copy, Debug)]
struct Shown {
    true_us: i64,
    monotonic_us: i64,
    wall_us: i64,
    /// The correction that the current slew has yet to apply to the wall clock.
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

    /// The wall clock's error relative to true time.
    fn clock_error_us(&self) -> i64 {
        self.wall_us - WALL_START_US as i64 - self.true_us
    }

    /// How far the monotonic clock has drifted since the run began.
    fn drifted_us(&self) -> i64 {
        self.monotonic_us - self.true_us
    }
}

/// The true values behind a sample that a host has accepted.
#[derive(Clone, Copy, Debug)]
struct Truth {
    /// The poll's number.
    number: u64,
    /// When it was accepted, by the host's monotonic clock, in µs.
    taken_us: i64,
    /// The round-trip delay, excluding the source's processing time, in µs.
    delay_us: i64,
    /// The bound on the offset's error in µs: half the delay, plus drift during the exchange.
    bound_us: i64,
    /// How far the source's wall clock was ahead of the host's monotonic clock, in µs.
    ahead_us: i64,
    /// The root distance that the reply stated, µs.
    root_us: i64,
    lineage: Option<Lineage>,
}

/// A reply that has been sent.
#[derive(Clone, Copy, Debug)]
struct Answered {
    number: u64,
    /// The sender's clocks when the poll arrived and when the reply was sent.
    received: Shown,
    transmitted: Shown,
    root_us: i64,
    lineage: Option<Lineage>,
}

/// The recent polls, replies and samples between one host and one source, with the true clock
/// readings. Each list is oldest first, and its entries are identified by poll number.
#[derive(Clone, Debug, Default)]
struct Pair {
    /// The polls sent, with the host's clocks.
    polls: Vec<(u64, Shown)>,
    /// The polls that the source did not answer at once, with its clocks when they arrived.
    received: Vec<(u64, Shown)>,
    answers: Vec<Answered>,
    taken: Vec<Truth>,
}

/// How many polls and replies are remembered. A sample from an older one makes verdicts unknown.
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
    /// The clocks at the start of each running task, by node, client and request number.
    tasks: LiteMap<(NodeId, NodeId, u64), Shown>,
    /// Where the time of each synchronised host has come from.
    lineages: LiteMap<NodeId, Lineage>,
    examined: Examined,
    /// A host has taken a sample from an exchange that is no longer remembered.
    has_unknown_sample: bool,
    /// A host has taken a sample with a wrong offset, and its correction was not judged.
    has_wrong_sample: bool,
}

/// Allowance for rounding, in µs, since each clock reading is a whole number of microseconds.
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

    /// Records a poll or a reply as it is sent.
    fn record_send(&mut self, from: NodeId, to: NodeId, message: &Message, now: Shown) {
        match message {
            Message::Poll { number, .. } => {
                remember(&mut self.pair(from, to).polls, KNOWN_MAX, (*number, now));
            }
            &Message::Stamps(Reply { number, received, stratum, root, .. }) => {
                let lineage = match stratum {
                    1 => Some(Lineage::of_source(from, now.clock_error_us())),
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

    /// Records the true values of an exchange, including the bound on its offset error. With
    /// one-way delays p and q the error is (p - q) / 2, which is at most half the round trip. Any
    /// drift of the two clocks between the four readings is added to that.
    fn record_exchange(
        &mut self,
        node: NodeId,
        taken: &Taken,
        host: Shown,
        source: Shown,
    ) -> Option<Truth> {
        let pair = self.pair(node, taken.source);
        let number = taken.number;
        let (_, left) = pair.polls.iter().rev().find(|known| known.0 == number)?;
        let (t2, t3) = (taken.exchange.t2, taken.exchange.t3);
        let same = |it: &&Answered| {
            (it.number, it.received.wall_us, it.transmitted.wall_us) == (number, t2, t3)
        };
        let answer = pair.answers.iter().rev().find(same)?;
        let (received, answered) = (&answer.received, &answer.transmitted);
        let apart = |a: &Shown, b: &Shown| (a.clock_error_us() - b.clock_error_us()).abs();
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

    /// How far from a source's clock the best sample may put a host, in µs. This is the error bound
    /// of the unexpired sample with the least delay and dispersion, plus the drift since it was
    /// taken. With `around`, the host may aim anywhere in that sample's interval.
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

    /// Checks that, once its correction is complete, the host's clock will agree with a majority of
    /// its reachable sources.
    fn check_agreement(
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

    /// Checks the offset of a sample that a host has just accepted, and the resulting correction.
    fn check_sample(
        &mut self,
        node: NodeId,
        host: &Host,
        fresh: &[EffectOf<Node>],
        kernel: &Kernel,
    ) -> Option<Finding> {
        let taken = host.taken?;
        let (now, source) = (Shown::of(kernel, node), Shown::of(kernel, taken.source));
        if let Some(truth) = self.record_exchange(node, &taken, now, source) {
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
        self.check_agreement(node, host, fresh, kernel)
    }

    /// Checks that a host's true error is within its root distance, after any step it has just
    /// made.
    fn check_root_distance(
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
        lineage.aged(now.drifted_us()).judge(node, now.clock_error_us(), root.distance_us())
    }

    /// Checks the duration that a node reports for a task.
    fn check_duration(
        &mut self,
        node: NodeId,
        id: RequestId,
        took_us: i64,
        kernel: &Kernel,
    ) -> Option<Finding> {
        let now = Shown::of(kernel, node);
        let begun = self.tasks.remove(&(node, id.client, id.number))?;
        self.examined.note(Invariant::Duration.index());
        let passed_us = now.true_us - begun.true_us;
        let drift_us = (now.drifted_us() - begun.drifted_us()).abs();
        if took_us >= 0 && (took_us - passed_us).abs() <= drift_us + 1 {
            return None;
        }
        let statement = format!(
            "n{} reports that {}'s task took {}, but it really took {}.",
            node.0 + 1,
            kernel.name_of(id.client),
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
    fn new(_: u16) -> Invariants {
        Invariants {
            pairs: LiteMap::new(),
            tasks: LiteMap::new(),
            lineages: LiteMap::new(),
            examined: Examined::default(),
            has_unknown_sample: false,
            has_wrong_sample: false,
        }
    }

    fn booted(&mut self, node: NodeId, _process: &Node, _records: &Chunked<()>) {
        // A restarted process has lost its samples and its running tasks.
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
                        found.extend(self.check_sample(node, host, fresh, kernel));
                        if server.has_strata() {
                            found.extend(self.check_root_distance(node, host, fresh, now));
                        }
                    }
                }
                Effect::Send { message: Message::Told(id, Answer::Took(us)), .. } => {
                    found.extend(self.check_duration(node, *id, *us, kernel));
                }
                Effect::Send { to, message, .. } => self.record_send(node, *to, message, now),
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
