//! A read-only view of the whole world, for a protocol's diagrams, judgements and explanations.

use super::jobs::Operations;
use super::no_reply::{Outboxes, UnansweredOperation};
use super::untyped_view::UntypedView;
use super::{
    ConfigOf, Flight, Kernel, Location, MessageOf, NoReply, Operation, Processes, Protocol, Reason,
    TimerOf, TraceEvent, Transit, World,
};
use crate::check::{Evidence, Violation, evidence_among};
use crate::chunks::Chunked;
use crate::machine::OperationData;
use crate::measure::Meter;
use crate::process::{NodeId, RequestId, Wire, WriteId};
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

/// Everything that is true at one instant of a run: every process, the network, the clocks and the
/// trace. No node can see this. A [`Protocol`] gets it to draw its diagram, to report what its
/// checks have judged, and to explain why something has not happened.
pub struct WorldView<'a, P: Protocol> {
    processes: &'a Processes<P>,
    untyped: UntypedView<'a>,
    violations: &'a [Violation],
    evidence: &'a [Evidence],
    /// The nodes whose disks have lost or damaged synced records.
    losses: &'a [NodeId],
}

/// A request that one node sends to others, and their replies. See [`WorldView::why_no_reply`].
pub struct Exchange<'a, P: Protocol> {
    /// The node that sends the request.
    pub asks: NodeId,
    /// Whether a message from that node is this request.
    pub question: &'a dyn Fn(&MessageOf<P>) -> bool,
    /// Whether a message to that node is a reply to it.
    pub answer: &'a dyn Fn(&MessageOf<P>) -> bool,
    /// What sentences call such a reply: "answer", "marker".
    pub word: &'static str,
}

/// # Nodes
impl<'a, P: Protocol> WorldView<'a, P> {
    pub(super) fn of_kernel(
        processes: &'a Processes<P>,
        kernel: &'a Kernel,
        trace: &'a [TraceEvent],
    ) -> Self {
        let history = processes.client_history();
        let untyped = UntypedView { kernel, history, trace, now_us: kernel.now_us };
        WorldView { processes, untyped, violations: &[], evidence: &[], losses: &[] }
    }

    pub(super) fn of_world(
        processes: &'a Processes<P>,
        world: &'a World,
        trace: &'a [TraceEvent],
        now_us: u64,
    ) -> Self {
        let (kernel, history) = (&world.kernel, processes.client_history());
        let untyped = UntypedView { kernel, history, trace, now_us };
        let (violations, losses) = (world.violations(), world.losses.disks());
        WorldView { processes, untyped, violations, evidence: &world.evidence, losses }
    }

    /// All servers.
    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..self.kernel().servers).map(NodeId)
    }

    /// All services.
    pub fn services(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let first = self.kernel().servers;
        (first..first + self.kernel().services).map(NodeId)
    }

    /// All clients.
    pub fn clients(&self) -> impl Iterator<Item = NodeId> + use<P> {
        let kernel = self.kernel();
        (kernel.servers + kernel.services..kernel.nodes.len() as u16).map(NodeId)
    }

    /// The run's design, with the settings that it had at this time.
    pub fn design_at(&self, time_us: u64) -> Option<alloc::rc::Rc<crate::design::Design>> {
        self.untyped.kernel.design_at(time_us)
    }

    /// A node's name in scenarios, such as "n3".
    pub fn name(&self, id: NodeId) -> String {
        self.untyped.name(id)
    }

    /// The names of some nodes, for a sentence: "n1", "n1 and n2", "n1, n2 and n3".
    pub fn list(&self, nodes: impl IntoIterator<Item = NodeId>) -> String {
        self.untyped.list(&mut nodes.into_iter())
    }

    /// A node's process, or `None` while it is down.
    pub fn process(&self, id: NodeId) -> Option<&P::Process> {
        self.processes.process(id).filter(|_| !self.untyped.is_down(id))
    }

    /// Whether a node is neither down nor paused.
    pub fn is_running(&self, id: NodeId) -> bool {
        self.untyped.is_running(id)
    }

    /// The last record that a node's disk has reported as synced.
    pub fn durable(&self, id: NodeId) -> WriteId {
        WriteId(self.kernel().node(id).disk.durable)
    }

    /// Whether a record on a node's disk no longer matches its checksum.
    pub fn is_damaged(&self, id: NodeId) -> bool {
        !self.kernel().node(id).disk.rotten.is_empty()
    }

    /// Whether a fault has ever erased or damaged records that a node's disk had reported as synced.
    /// Only the views of diagrams and judgements know that.
    pub fn has_lost_records(&self, id: NodeId) -> bool {
        self.losses.contains(&id)
    }

    /// The process that would start from a node's disk now, unless the disk is damaged or the
    /// process would refuse it. This reads the whole disk.
    pub fn recovered(&self, id: NodeId) -> Option<P::Process> {
        if self.is_damaged(id) { None } else { self.processes.dry_boot(self.kernel(), id).ok() }
    }

    /// The parameters and rules that the nodes share.
    pub fn config(&self) -> &'a ConfigOf<P> {
        self.processes.shared_config()
    }

    /// The parameters and rules of one node, with its own `set` lines.
    pub fn config_of(&self, id: NodeId) -> &'a ConfigOf<P> {
        self.processes.config_of(id)
    }
}

/// # Time
impl<P: Protocol> WorldView<'_, P> {
    /// The virtual time.
    pub fn now_us(&self) -> u64 {
        self.untyped.now_us
    }

    /// What a node's monotonic clock and its wall clock show, in µs.
    pub fn clocks_us(&self, id: NodeId) -> (u64, u64) {
        self.untyped.clocks_us(id)
    }

    /// The virtual time at which a node's timer fires. `None` if it is not set or the clock is
    /// stopped.
    pub fn due_us(&self, id: NodeId, timer: TimerOf<P>) -> Option<u64> {
        self.untyped.due_us(id, usize::from(self.processes.timer_slot(id, timer)?))
    }

    /// The same for a sentence: "in 43 ms". Empty if the timer is not going to fire.
    pub fn due_in(&self, id: NodeId, timer: TimerOf<P>) -> String {
        self.due_us(id, timer).map_or_default(|due_us| self.time_until(due_us))
    }

    /// How far off a virtual time is, for a sentence: "in 43 ms".
    pub fn time_until(&self, time_us: u64) -> String {
        self.untyped.time_until(time_us)
    }
}

/// # The run so far
impl<'a, P: Protocol> WorldView<'a, P> {
    /// The protocol's checker, which may know things that no node does.
    pub fn checker(&self) -> &'a P::Check {
        self.processes.checker()
    }

    /// The run's measurements.
    pub fn meter(&self) -> &'a Meter {
        self.processes.measurements()
    }

    /// The simulator's own state: links, disks and clocks.
    pub fn kernel(&self) -> &'a Kernel {
        self.untyped.kernel
    }

    /// Every event so far. Search only its end: it can be very long. A long run under load has only
    /// its latest events here, and the `cause` of each is a position among them or out of range.
    pub fn events(&self) -> &'a [TraceEvent] {
        self.untyped.trace
    }

    /// The clients' operations so far.
    pub fn operations(&self) -> &'a Chunked<Operation> {
        &self.untyped.history.operations
    }

    /// One of those operations as data: its kind, key, values and outcome.
    pub fn operation_data(&self, operation: &Operation) -> Option<OperationData> {
        Operations::operation_data(self.processes, self.untyped.history.index_of(operation.id)?)
    }

    /// The first violation of each check so far. Only the views of diagrams and judgements have them.
    pub fn violations(&self) -> &'a [Violation] {
        self.violations
    }

    /// What the checker knows about one of these violations.
    pub fn evidence(&self, violation: &Violation) -> &'a Evidence {
        evidence_among(self.violations, self.evidence, violation)
    }

    /// Whether one node has emitted its `response` event about a peer since that peer last emitted
    /// its `request` event. Events are given by their index in the declaration.
    pub fn has_responded(&self, response: (NodeId, u8), request: (NodeId, u8)) -> bool {
        self.untyped.has_responded(response, request)
    }
}

/// # Messages
impl<'a, P: Protocol> WorldView<'a, P> {
    /// The messages in flight.
    pub fn flights(&self) -> impl Iterator<Item = (&'a Flight, &'a MessageOf<P>)> + use<'a, P> {
        let processes = self.processes;
        self.kernel().flights().filter_map(move |it| Some((it, processes.message(it.payload)?)))
    }

    /// How many messages were sent in the last second, by sender, receiver and kind.
    pub fn message_rates(&self) -> BTreeMap<(NodeId, NodeId, u8), u64> {
        self.untyped.message_rates()
    }

    /// Whether a node has ever sent another a message with this [number](Wire::number).
    pub fn has_sent(&self, from: NodeId, to: NodeId, number: u64) -> bool {
        self.untyped.has_sent(from, to, number)
    }

    /// Whether two nodes can talk now: both are running, and the link works in both directions.
    pub fn reaches(&self, a: NodeId, b: NodeId) -> bool {
        self.untyped.reaches(a, b)
    }

    /// Why `from` cannot talk with `to`, if that is so: "n3 is down".
    pub fn why_unreachable(&self, from: NodeId, to: NodeId) -> Option<String> {
        self.untyped.why_unreachable(from, to)
    }

    /// Where a matching message is that has not been handled. If there are several, this is about
    /// the one that is closest to being handled.
    pub fn locate(
        &self,
        from: NodeId,
        to: NodeId,
        matches: &dyn Fn(&MessageOf<P>) -> bool,
    ) -> Option<Location> {
        let is_match = |payload| self.processes.message(payload).is_some_and(matches);
        self.untyped.locate((from, to), &is_match, self.processes.find_unsent(from, to, matches))
    }

    /// How far a message of one of these kinds has come, if one is going to be handled.
    pub fn in_transit(&self, from: NodeId, to: NodeId, kinds: &[u8]) -> Option<Transit> {
        self.in_transit_if(from, to, &|message| kinds.contains(&message.kind()))
    }

    /// The same for a message whose [number](Wire::number) is that of a client's operation.
    pub fn in_transit_for(
        &self,
        id: RequestId,
        from: NodeId,
        to: NodeId,
        kinds: &[u8],
    ) -> Option<Transit> {
        self.in_transit_if(from, to, &|message| {
            kinds.contains(&message.kind()) && message.number() == id.number
        })
    }

    /// The same for any message that matches.
    pub fn in_transit_if(
        &self,
        from: NodeId,
        to: NodeId,
        matches: &dyn Fn(&MessageOf<P>) -> bool,
    ) -> Option<Transit> {
        self.untyped.transit((from, to), self.locate(from, to, matches)?)
    }
}

/// # Missing replies
impl<P: Protocol> WorldView<'_, P> {
    /// Why a node's reply to a request has not been handled.
    pub fn why_no_reply(&self, peer: NodeId, exchange: &Exchange<P>) -> NoReply {
        let reply = self.locate(peer, exchange.asks, exchange.answer);
        let request = self.locate(exchange.asks, peer, exchange.question);
        self.untyped.diagnose((exchange.asks, peer), request, reply).unwrap_or(NoReply::Nothing)
    }

    /// The same for several nodes, in sentences. Nodes with the same cause share one.
    pub fn why_no_replies(&self, peers: &[NodeId], exchange: &Exchange<P>) -> Vec<Reason> {
        let cause = |peer| self.why_no_reply(peer, exchange);
        self.untyped.describe_peers(exchange.asks, exchange.word, peers, &cause)
    }

    /// Why an operation has no answer, in terms that fit any protocol: what its client has sent
    /// since the operation began, and what became of those messages.
    pub fn unanswered(&self, id: RequestId) -> Vec<Reason> {
        self.operation(id).explain()
    }

    /// Whether an operation's client is running and has started it, so that any delay is caused
    /// by other nodes or the network.
    pub fn has_started(&self, id: RequestId) -> bool {
        self.operation(id).why_not_started().is_none()
    }

    fn operation(&self, id: RequestId) -> UnansweredOperation<'_> {
        UnansweredOperation { view: &self.untyped, outboxes: self.processes, id }
    }
}

impl<P: Protocol> Outboxes for Processes<P> {
    fn has_process(&self, node: NodeId) -> bool {
        self.process(node).is_some()
    }

    fn unsent(&self, from: NodeId, to: NodeId) -> Option<Location> {
        self.find_unsent(from, to, &|_| true)
    }
}
