//! Checks timestamps against the true happens-before relation. The checker tracks that relation
//! with its own vector clocks, using the event numbers that messages carry.

use super::declare::Invariant;
use super::{ClockKind, Conclusion, Node, Record, Stamp};
use crate::kit::*;
use crate::language::Span;
use crate::world::WALL_START_US;
use alloc::format;
use core::cmp::Ordering;
use happens_before_primitives::clocks::VectorClock;

/// An event's true causal past, and the timestamp that the protocol gave it.
#[derive(Clone, Debug)]
pub(super) struct Known {
    pub(super) past: VectorClock<NodeId>,
    pub(super) stamp: Stamp,
    /// For a hybrid timestamp: the longest chain of causes that have the same time.
    chain: u32,
}

/// The events of one process.
#[derive(Clone, Debug, Default)]
struct Lane {
    /// Indexed by event number minus 1. Events lost in a restart are overwritten.
    events: Chunked<Known>,
    /// The process's latest event, either in memory or recovered from disk.
    last: Option<u64>,
    /// The latest event that a restart must not undo. With storage, that is the latest send that
    /// has left the process; without, it is the latest event.
    binding: u64,
    /// The `binding` event that a restart undid, kept until the next event is compared with it.
    forgotten: Option<(u64, Stamp)>,
    /// A restart has undone a `binding` event, so the event numbers in its messages are ambiguous.
    has_forgotten: bool,
}

/// The checks.
#[derive(Clone, Debug)]
pub struct Invariants {
    lanes: Vec<Lane>,
    /// The lowest and highest offset of any wall clock from true time at an event, in µs.
    skew_us: Option<(i64, i64)>,
    examined: Examined,
    /// For each check, the cases that it had to skip because of an ambiguous event number.
    skipped: Examined,
}

impl Invariants {
    pub(super) fn judgement(&self, check: u8) -> Judgement {
        if self.skipped.count(check) > 0 {
            let why =
                "a process forgot its clock in a restart, and its event numbers are ambiguous";
            return Judgement::Unknown(why.into());
        }
        match Invariant::at(check) {
            Some(Invariant::Strong) => self.examined.judgement(check, "comparison", "comparisons"),
            Some(Invariant::Bound) => self.examined.judgement(check, "timestamp", "timestamps"),
            _ => self.examined.judgement(check, "pair of events", "pairs of events"),
        }
    }

    pub(super) fn known(&self, node: NodeId, event: u64) -> Option<&Known> {
        self.lanes.get(node.index())?.events.get(event.checked_sub(1)? as usize)
    }

    pub(super) fn has_forgotten(&self, node: NodeId) -> bool {
        self.lanes.get(node.index()).is_none_or(|lane| lane.has_forgotten)
    }

    /// Records a process's new event, and checks that its causes have smaller timestamps.
    fn record_event(&mut self, node: NodeId, process: &Node, found: &mut Findings) {
        let concluded = process.concluded.filter(|known| known.own + 1 == process.events);
        let own = self.lanes[node.index()].last.map(|event| (node, event));
        let sent = concluded.map(|known| (known.from, known.sent));
        let is_ambiguous = sent.is_some_and(|(from, _)| self.has_forgotten(from));
        let (mut past, mut chain) = (VectorClock::new(), 0);
        let mut pairs = 0;
        for (from, event) in [own, sent.filter(|_| !is_ambiguous)].into_iter().flatten() {
            let Some(cause) = self.known(from, event) else { continue };
            past.merge(&cause.past);
            if let (Stamp::Hlc(before), Stamp::Hlc(now)) = (&cause.stamp, &process.stamp)
                && before.wall() == now.wall()
            {
                chain = chain.max(cause.chain + 1);
            }
            found.extend(out_of_order((from, event), &cause.stamp, process));
            pairs += 1;
        }
        if let Some((event, stamp)) = self.lanes[node.index()].forgotten.take() {
            found.extend(out_of_order((node, event), &stamp, process));
            pairs += 1;
        }
        self.examined.add(Invariant::Condition.index(), pairs);
        if is_ambiguous {
            self.skipped.note(Invariant::Condition.index());
            if let Stamp::Hlc(stamp) = &process.stamp
                && stamp.count() > chain
            {
                self.skipped.note(Invariant::Bound.index());
                chain = stamp.count();
            }
        }
        // Only vector clocks promise that the timestamp order implies happens-before.
        if let Some(known) = concluded.filter(|_| process.config.clock == ClockKind::Vector) {
            // The causal past of any event may depend on a message that was skipped.
            if self.lanes.iter().any(|lane| lane.has_forgotten) {
                self.skipped.note(Invariant::Strong.index());
            } else {
                self.examined.note(Invariant::Strong.index());
                self.check_conclusion(node, known, found);
            }
        }
        past.set(node, process.events);
        let lane = &mut self.lanes[node.index()];
        lane.events.truncate(process.events.saturating_sub(1) as usize);
        lane.events.push(Known { past, stamp: process.stamp.clone(), chain });
        lane.last = Some(process.events);
        if !process.config.storage {
            lane.binding = process.events;
        }
    }

    /// Checks that the order a process inferred from two timestamps is the true causal order.
    fn check_conclusion(&self, node: NodeId, known: Conclusion, found: &mut Findings) {
        let of = |node, event| Some(&self.known(node, event)?.past);
        let (Some(own), Some(sent)) = (of(node, known.own), of(known.from, known.sent)) else {
            return;
        };
        let really = own.partial_cmp(sent);
        if really == known.order {
            return;
        }
        let word = |order| match order {
            Some(Ordering::Less) => "before",
            Some(_) => "after",
            None => "concurrent with",
        };
        let statement = format!(
            "n{} wrongly concludes that its event {} is {} n{}'s event {}.",
            node.0 + 1,
            known.own,
            word(known.order),
            known.from.0 + 1,
            known.sent,
        );
        found.push(
            violation(Invariant::Strong, node, known.from, statement)
                .value(known.own)
                .value(known.sent),
        );
    }

    /// Checks the bounds of Kulkarni et al. 2014. The time `l` is never behind the wall clock, and
    /// is ahead by at most the clock skew. The counter `c` is at most the length of the longest
    /// causal chain with the same `l`.
    fn check_hlc_bounds(
        &mut self,
        node: NodeId,
        process: &Node,
        now_us: u64,
        found: &mut Findings,
    ) {
        let Stamp::Hlc(stamp) = &process.stamp else { return };
        let skew_us = process.wall_us as i64 - (WALL_START_US + now_us) as i64;
        let (low, high) = self.skew_us.unwrap_or((skew_us, skew_us));
        let (low, high) = (low.min(skew_us), high.max(skew_us));
        self.skew_us = Some((low, high));
        self.examined.note(Invariant::Bound.index());
        let chain = self.known(node, process.events).map_or_default(|known| known.chain);
        let ahead_us = stamp.wall() as i64 - process.wall_us as i64;
        let spread_us = high - low;
        let most_us = process.config.max_offset_us as i64;
        let problem = if ahead_us < 0 {
            format!("is {} behind its wall clock", span(-ahead_us))
        } else if ahead_us > spread_us {
            let (ahead, spread) = (span(ahead_us), span(spread_us));
            format!("is {ahead} ahead, but the skew is only {spread}")
        } else if stamp.count() > chain {
            format!("counts {} events at one time, but there were {chain}", stamp.count())
        } else if ahead_us > most_us {
            let (ahead, most) = (span(ahead_us), span(most_us));
            format!("is {ahead} ahead of its wall clock; the limit is {most}")
        } else {
            return;
        };
        let statement = format!("n{}'s hybrid clock {problem}.", node.0 + 1);
        found.push(violation(Invariant::Bound, node, node, statement));
    }
}

/// The clock condition for one cause of a process's latest event.
fn out_of_order((from, event): (NodeId, u64), stamp: &Stamp, process: &Node) -> Option<Finding> {
    (!stamp.is_before(&process.stamp)).then(|| {
        let statement = format!(
            "{}'s event {event} happened before {}'s event {}, but its timestamp is not smaller.",
            server_name(from),
            server_name(process.id),
            process.events,
        );
        violation(Invariant::Condition, process.id, from, statement)
            .value(event)
            .value(process.events)
    })
}

fn span(us: i64) -> Span {
    Span(us.unsigned_abs())
}

fn violation(check: Invariant, node: NodeId, from: NodeId, statement: String) -> Finding {
    let mut nodes = alloc::vec![node];
    if from != node {
        nodes.push(from);
    }
    check.finding(node, statement).nodes(nodes)
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let lanes = alloc::vec![Lane::default(); usize::from(servers)];
        Invariants {
            lanes,
            skew_us: None,
            examined: Examined::default(),
            skipped: Examined::default(),
        }
    }

    fn booted(&mut self, node: NodeId, _: &Node, records: &Chunked<Record>) {
        let Some(lane) = self.lanes.get_mut(node.index()) else { return };
        // With storage, no other process has seen an event that is not on disk, so it may be lost.
        lane.last = records.last().map(|(_, event)| *event);
        let kept = lane.last.unwrap_or(0);
        if kept < lane.binding {
            let undone = lane.events.get(lane.binding as usize - 1);
            lane.forgotten = undone.map(|known| (lane.binding, known.stamp.clone()));
            (lane.binding, lane.has_forgotten) = (kept, true);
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
        let Some(lane) = self.lanes.get_mut(node.index()) else { return };
        for effect in fresh {
            if let Effect::Send { message, after, .. } = effect
                && after.0 <= kernel.node(node).disk.durable
            {
                lane.binding = lane.binding.max(message.event);
            }
        }
        if process.events == lane.last.unwrap_or(0) {
            return; // no new event: a message was refused, or a sync completed
        }
        self.record_event(node, process, found);
        if process.config.clock == ClockKind::Hlc {
            self.check_hlc_bounds(node, process, kernel.now_us, found);
        }
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let of = |(index, lane): (usize, &Lane)| {
            let later = later.and_then(|later| later.lanes.get(index));
            lane.events.weight(later.map(|lane| &lane.events), |_| 128)
        };
        self.lanes.iter().enumerate().map(of).sum()
    }
}

#[cfg(test)]
mod tests {
    use crate::testing::verdict_on;

    #[test]
    fn a_message_from_a_process_that_forgot_its_clock_makes_the_verdict_unknown() {
        let text = "protocol clocks\nset clock hlc\nat 10ms crash n1\nat 20ms restart n1\n\
                    at 30ms tell n1 send n2\nend 1s\n";
        assert!(verdict_on("Clock condition", text).starts_with("unknown: a process forgot"));
    }
}
