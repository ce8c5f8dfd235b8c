//! The true world as a protocol sees it when it draws a diagram or explains a delay: all
//! processes, who reaches whom, what is under way. Only looks.

use super::kernel::{Kernel, Node, Operation};
use super::members::Processes;
use super::network::Flight;
use super::protocol::Protocol;
use super::trace::{TraceEvent, TraceEventKind};
use super::whereabouts::Place;
use crate::check::Violation;
use crate::chunks::Chunked;
use crate::measure::Meter;
use crate::process::{NodeId, Process, RequestId, Wire, WriteId};
use crate::view::Status;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// What somebody waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    /// A leader that can commit.
    Leader,
    /// The answer to a client's operation.
    Answer(RequestId),
}

/// A question, and its answer.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct WhyNot {
    /// "Why is there no leader?"
    pub question: String,
    /// The answer, then what it follows from.
    pub because: Vec<Reason>,
}

/// One reason why something has not happened.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Reason {
    /// One sentence.
    pub sentence: String,
    /// Where the paper states the rule behind it; may be empty.
    pub source: &'static str,
}

impl Reason {
    /// A reason by a rule of the paper; `source` is empty for one of the world.
    pub fn new(sentence: String, source: &'static str) -> Reason {
        Reason { sentence, source }
    }

    /// What keeps two nodes from speaking to each other, as [`WorldView::hindrance`] says it.
    pub fn hindered(hindrance: &str) -> Reason {
        Reason::new(format!("{}.", hindrance.replacen("nothing gets", "Nothing gets", 1)), "")
    }

    /// Reasons of several nodes, each said once for all of which it holds: `say` is given the
    /// reason and those nodes.
    pub fn grouped<K: PartialEq>(
        reasons: &[(NodeId, K)],
        say: impl Fn(&K, Vec<NodeId>) -> Reason,
    ) -> Vec<Reason> {
        let first = |(place, (_, reason)): &(usize, &(NodeId, K))| {
            !reasons[..*place].iter().any(|(_, earlier)| earlier == reason)
        };
        let said = reasons.iter().enumerate().filter(first).map(|(_, (_, reason))| {
            let alike = reasons.iter().filter(|(_, other)| other == reason);
            say(reason, alike.map(|(node, _)| *node).collect())
        });
        said.collect()
    }
}

/// How far a message is that will arrive. Reads well behind "it is", and before "to n2".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coming {
    /// It has not left its sender.
    Unsent,
    /// It has left, and is not handled yet.
    Sent,
}

impl core::fmt::Display for Coming {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(match self {
            Coming::Unsent => "still to be sent",
            Coming::Sent => "on its way",
        })
    }
}

/// See the file's head.
pub struct WorldView<'a, P: Protocol> {
    pub(super) cast: &'a Processes<P>,
    pub(super) kernel: &'a Kernel,
    /// All that has happened so far.
    pub(super) trace: &'a [TraceEvent],
    pub(super) now_us: u64,
    pub(super) violations: &'a [Violation],
}

type MessageOf<P> = <<P as Protocol>::Process as Process>::Message;
type TimerOf<P> = <<P as Protocol>::Process as Process>::Timer;

impl<'a, P: Protocol> WorldView<'a, P> {
    pub(super) fn new(cast: &'a Processes<P>, kernel: &'a Kernel, trace: &'a [TraceEvent]) -> Self {
        WorldView { cast, kernel, trace, now_us: kernel.now_us, violations: &[] }
    }

    /// The virtual time.
    pub fn now_us(&self) -> u64 {
        self.now_us
    }

    /// The parameters and rules that the nodes share.
    pub fn config(&self) -> &'a <P::Process as Process>::Config {
        &self.cast.config
    }

    /// The parameters and rules of one node, with its own `set` lines.
    pub fn config_of(&self, id: NodeId) -> &'a <P::Process as Process>::Config {
        self.cast.config_of(id)
    }

    /// The protocol's checker, which may know things that no node does.
    pub fn checker(&self) -> &'a P::Check {
        &self.cast.check
    }

    /// The run's measurements.
    pub fn meter(&self) -> &'a Meter {
        &self.cast.meter
    }

    /// How many messages were sent in the last second, by sender, receiver and kind.
    pub fn message_rates(&self) -> BTreeMap<(NodeId, NodeId, u8), u64> {
        message_rates(self.trace, self.now_us)
    }

    /// The simulator's own state: links, disks and clocks.
    pub fn kernel(&self) -> &'a Kernel {
        self.kernel
    }

    /// Every event so far. Search only its end: it can be very long.
    pub fn events(&self) -> &'a [TraceEvent] {
        self.trace
    }

    /// The clients' operations so far.
    pub fn operations(&self) -> &'a Chunked<Operation> {
        &self.cast.history
    }

    /// The first violation of each check so far. Only the views of diagrams and judgements have them.
    pub fn violations(&self) -> &'a [Violation] {
        self.violations
    }

    /// The messages in flight.
    pub fn flights(&self) -> impl Iterator<Item = (&'a Flight, &'a MessageOf<P>)> + use<'a, P> {
        let cast = self.cast;
        self.kernel.flights().filter_map(move |it| Some((it, cast.message(it.payload)?)))
    }

    /// All clients.
    pub fn clients(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (self.kernel.servers + self.kernel.services..self.kernel.nodes.len() as u16).map(NodeId)
    }
}

impl<P: Protocol> WorldView<'_, P> {
    fn node(&self, id: NodeId) -> &Node {
        self.kernel.node(id)
    }

    /// "n3"
    pub fn name(&self, id: NodeId) -> String {
        self.node(id).name.to_string()
    }

    /// All servers.
    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..self.kernel.servers).map(NodeId)
    }

    /// All services.
    pub fn services(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let first = self.kernel.servers;
        (first..first + self.kernel.services).map(NodeId)
    }

    /// What a node's monotonic clock and its wall clock show, µs.
    pub fn clocks_us(&self, id: NodeId) -> (u64, u64) {
        let node = self.node(id);
        let local_us = node.clock.local_us(self.now_us);
        (local_us, node.wall.show_us(local_us))
    }

    /// A node's process; none while it is down.
    pub fn process(&self, id: NodeId) -> Option<&P::Process> {
        self.cast.process(id).filter(|_| self.node(id).standing() != Status::Down)
    }

    /// Whether a node can act.
    pub fn runs(&self, id: NodeId) -> bool {
        self.node(id).ready()
    }

    /// Whether two nodes can speak to each other now: both run, and both ways carry.
    pub fn reaches(&self, a: NodeId, b: NodeId) -> bool {
        self.runs(a) && self.runs(b) && self.hindrance(a, b).is_none()
    }

    /// Why one node gets nothing from another or to it, if that is so: "n3 is down".
    pub fn hindrance(&self, from: NodeId, to: NodeId) -> Option<String> {
        let (name, links) = (self.name(to), &self.kernel.links);
        if !self.runs(to) {
            let paused = self.node(to).standing() == Status::Paused;
            return Some(format!("{name} is {}", if paused { "paused" } else { "down" }));
        }
        if from == to {
            return None;
        }
        match (links.connected(from, to), links.connected(to, from)) {
            (true, true) => None,
            (false, false) => Some(format!("{name} is cut off from {}", self.name(from))),
            (false, true) => {
                Some(format!("nothing gets through from {} to {name}", self.name(from)))
            }
            (true, false) => {
                Some(format!("nothing gets through from {name} to {}", self.name(from)))
            }
        }
    }

    /// What a node's disk says is synced.
    pub fn durable(&self, id: NodeId) -> WriteId {
        WriteId(self.node(id).disk.durable)
    }

    /// How far a message of one of these kinds is, if one will arrive.
    pub fn coming(&self, from: NodeId, to: NodeId, kinds: &[u8]) -> Option<Coming> {
        self.coming_if(from, to, &|message| kinds.contains(&message.kind()))
    }

    /// The same of a message about one operation of a client, which its number tells.
    pub fn coming_about(
        &self,
        id: RequestId,
        from: NodeId,
        to: NodeId,
        kinds: &[u8],
    ) -> Option<Coming> {
        self.coming_if(from, to, &|message| {
            kinds.contains(&message.kind()) && message.number() == id.number
        })
    }

    /// The same of a message of which `is` holds.
    pub fn coming_if(
        &self,
        from: NodeId,
        to: NodeId,
        is: &dyn Fn(&MessageOf<P>) -> bool,
    ) -> Option<Coming> {
        match self.whereabouts(from, to, is) {
            Some(Place::Link | Place::Held) => Some(Coming::Sent),
            Some(Place::Inbox) if self.runs(to) => Some(Coming::Sent),
            Some(Place::Sender) if self.reaches(from, to) => Some(Coming::Unsent),
            _ => None,
        }
    }

    /// Whether a node has marked `answer` about another since that one last marked `question`:
    /// places among the declaration's events.
    pub fn has_marked(
        &self,
        (node, answer): (NodeId, u8),
        (about, question): (NodeId, u8),
    ) -> bool {
        let is = |event: &TraceEvent, node, mark| {
            (event.what, event.node, event.sub) == (TraceEventKind::Mark, node, mark)
        };
        let mut later = self.trace.iter().rev().take_while(|event| !is(event, about, question));
        later.any(|event| is(event, node, answer) && event.peer == about)
    }

    /// When a timer of a node runs out, virtual µs; none if it is not set.
    pub fn due_us(&self, id: NodeId, timer: TimerOf<P>) -> Option<u64> {
        let node = self.node(id);
        let slot = self.cast.slot_of(id, timer)?;
        let set = node.timers.get(usize::from(slot)).filter(|timer| timer.armed)?;
        (!node.clock.is_stopped()).then(|| node.clock.due_us(set.deadline_us))
    }

    /// "in 43 ms", as people read it; empty if the timer is not set.
    pub fn due_in(&self, id: NodeId, timer: TimerOf<P>) -> String {
        self.due_us(id, timer).map_or(String::new(), |due_us| self.span(due_us))
    }

    /// "in 43 ms": from now until then, virtual µs.
    pub fn span(&self, until_us: u64) -> String {
        match until_us.saturating_sub(self.now_us) {
            left_us @ 0..1_000 => format!("in {left_us} µs"),
            left_us => format!("in {} ms", left_us / 1_000),
        }
    }

    /// "n1", "n1 and n2", "n1, n2 and n3".
    pub fn list(&self, nodes: impl IntoIterator<Item = NodeId>) -> String {
        let names: Vec<String> = nodes.into_iter().map(|id| self.name(id)).collect();
        match names.split_last() {
            None => String::new(),
            Some((only, [])) => only.clone(),
            Some((last, before)) => format!("{} and {last}", before.join(", ")),
        }
    }
}

fn message_rates(trace: &[TraceEvent], now_us: u64) -> BTreeMap<(NodeId, NodeId, u8), u64> {
    const SECOND_US: u64 = 1_000_000;
    // The window moves in steps, so that the numbers stay still long enough to be read.
    let until_us = now_us - now_us % crate::measure::SAMPLE_US;
    let from_us = until_us.saturating_sub(SECOND_US);
    let [first, end] = [from_us, until_us].map(|us| trace.partition_point(|it| it.time_us < us));
    let mut rates = BTreeMap::new();
    for event in trace[first..end].iter().filter(|event| event.what == TraceEventKind::Send) {
        *rates.entry((event.node, event.peer, event.sub)).or_insert(0) += 1;
    }
    rates.values_mut().for_each(|count| *count = *count * SECOND_US / (until_us - from_us));
    rates
}
