//! Adds what the simulator knows to a diagram's [`History`] and [`Past`]: messages, faults and
//! partitions.

use super::World;
use crate::diagram::figure::{EndedMessage, Note};
use crate::diagram::history::ITEMS_MAX;
use crate::diagram::{Arrow, Chip, Diagram, History, Lanes, Panel, Past};
use crate::process::NodeId;
use crate::trace::{EventId, NO_NODE, TraceEvent, TraceEventKind};
use crate::view::Status;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// Only this many of the latest events are searched for arrows.
const EVENTS_SEARCHED_MAX: usize = 4_000;
/// With more messages in flight than this, none gets a label.
const LABELLED_FLIGHTS_MAX: usize = 64;

/// A figure is given this many messages that have ended, from this many of the latest events.
const ENDED_MAX: usize = 12;
const ENDED_EVENTS_MAX: usize = 400;

const FAULT: &str = "\0fault";
const PARTITION: &str = "\0partition";

impl History {
    /// Takes notes on a world that has just made the events of `trace` from `from` on. The first
    /// time it looks at every node, and after that at those that the events concern.
    pub fn follow(&mut self, world: &World, trace: &[TraceEvent], from: usize, is_first: bool) {
        let kernel = &world.kernel;
        (self.events, self.now_us) = (kernel.events, kernel.now_us);
        self.first = kernel.events.saturating_sub(trace.len() as EventId);
        let fresh = trace.get(from..).unwrap_or_default();
        let mut nodes: Vec<NodeId> = fresh.iter().map(|event| event.node).collect();
        nodes.retain(|node| node.index() < kernel.nodes.len());
        if is_first {
            nodes.extend(kernel.ids());
        }
        nodes.order();
        nodes.dedup();
        for node in nodes {
            let fault = match kernel.node(node).effective_status() {
                Status::Up => None,
                Status::Paused => Some(Chip::faulty("paused")),
                Status::Down => Some(Chip::faulty("down")),
            };
            self.state(FAULT, node, fault);
            let own: Vec<TraceEvent> = fresh.iter().filter(|it| it.node == node).copied().collect();
            world.members.observe(world, trace, node, &own, self);
        }
        let has = |what: TraceEventKind| fresh.iter().any(|event| event.what == what);
        if is_first || has(TraceEventKind::Partition) || has(TraceEventKind::Heal) {
            let is_split = kernel.links.groups.iter().any(|&group| group > 1);
            self.state(PARTITION, NO_NODE, is_split.then(|| Chip::faulty("partitioned")));
        }
        if has(TraceEventKind::Send) {
            self.labels.extend(labels(world, self.first + from as EventId));
        }
    }
}

/// The labels of the messages in flight that were sent by this event or a later one.
fn labels(world: &World, since: EventId) -> Vec<(EventId, Chip)> {
    if world.kernel.flights().nth(LABELLED_FLIGHTS_MAX).is_some() {
        return Vec::new();
    }
    let flights = world.kernel.flights().filter(|flight| flight.face.send >= since);
    flights.filter_map(|it| Some((it.face.send, world.members.label(it.payload)?))).collect()
}

impl Past<'_> {
    /// Adds what the simulator knows to a protocol's diagram: messages, faults and partitions.
    pub fn complete(&self, diagram: &mut Diagram, world: &World, trace: &[TraceEvent]) {
        if diagram.shows_messages() {
            diagram.messages = labels(world, 0);
        }
        if !diagram.figure.is_empty() {
            if diagram.shows_messages() {
                diagram.figure.ended = self.ended_messages(trace);
            }
            let notes = &mut diagram.figure.notes;
            if let Some(violation) = world.violations().first()
                && diagram.causes.is_empty()
                && !diagram.figure.hides_causes
                && !notes.iter().any(|note| note.is_wrong)
            {
                notes.insert(0, Note::of_violation(violation));
            }
        }
        let plots_load = diagram.plots_load();
        for panel in &mut diagram.panels {
            match panel {
                Panel::Lanes(lanes) => {
                    for lane in &mut lanes.lanes {
                        if let [node] = lane.nodes[..] {
                            lane.faults = self.spans(FAULT, NodeId(node));
                        }
                    }
                    lanes.bands.extend(self.spans(PARTITION, NO_NODE));
                    if !lanes.kinds.is_empty() {
                        let arrows = self.arrows(lanes, world, trace);
                        lanes.arrows.extend(arrows);
                    }
                }
                Panel::Plot(plot) if !plots_load => plot.bands = self.spans(PARTITION, NO_NODE),
                _ => {}
            }
        }
    }

    /// The ID of the first event of a trace that ends at the instant that is drawn.
    fn first_of(&self, trace: &[TraceEvent]) -> EventId {
        self.events.saturating_sub(trace.len() as EventId)
    }

    /// The label of the message that is sent at this position of the trace.
    fn label(&self, send: u32, trace: &[TraceEvent]) -> Option<Chip> {
        self.history().labels.get(&(self.first_of(trace) + send)).cloned()
    }

    /// The latest labelled message that has ended on each link, oldest first.
    fn ended_messages(&self, trace: &[TraceEvent]) -> Vec<EndedMessage> {
        let mut ended: Vec<EndedMessage> = Vec::new();
        for event in trace.iter().rev().take(ENDED_EVENTS_MAX) {
            let is_lost = event.what == TraceEventKind::Lost;
            if (is_lost || event.what == TraceEventKind::Receive)
                && ended.len() < ENDED_MAX
                && let Some(sent) = trace.get(event.cause as usize)
                && let (from, to) = (sent.node.0, sent.peer.0)
                && !ended.iter().any(|it| (it.from, it.to) == (from, to))
                && let Some(label) = self.label(event.cause, trace)
            {
                let (kind, time_us) = (sent.sub, event.time_us);
                ended.push(EndedMessage { from, to, kind, label, time_us, is_lost });
            }
        }
        ended.reverse();
        ended
    }

    /// The latest messages between the lanes, in the order in which they were sent.
    fn arrows(&self, lanes: &Lanes, world: &World, trace: &[TraceEvent]) -> Vec<Arrow> {
        let arrow = |send: EventId, end_us: Option<u64>, planned_us: u64, lost_us| {
            let sent = trace.get(send as usize).filter(|sent| lanes.kinds.contains(&sent.sub))?;
            let (from, to) = (lanes.lane_of(sent.node)?, lanes.lane_of(sent.peer)?);
            let chip = self.label(send, trace).unwrap_or_default();
            let end_us = end_us.unwrap_or(sent.time_us + planned_us);
            let arrow = Arrow { from: (from, sent.time_us), to: (to, end_us), chip, lost_us };
            (from != to).then_some((send, arrow))
        };
        let ended =
            trace.iter().rev().take(EVENTS_SEARCHED_MAX).filter_map(|event| match event.what {
                TraceEventKind::Receive => arrow(event.cause, Some(event.time_us), 0, None),
                TraceEventKind::Lost => {
                    arrow(event.cause, None, event.b.into(), Some(event.time_us))
                }
                _ => None,
            });
        let now_us = world.kernel.now_us;
        let flying = world.kernel.flights().filter_map(|flight| {
            // A message that is held has no arrival time yet, so it is shown half way.
            let is_held = flight.held.is_some() || flight.planned_us < now_us;
            let half_way_us = if is_held { 2 * now_us - flight.sent_us } else { 0 };
            let send = flight.face.send.checked_sub(self.first_of(trace))?;
            arrow(send, Some(flight.planned_us.max(half_way_us)), 0, None)
        });
        let mut arrows: Vec<_> = flying.take(ITEMS_MAX).chain(ended.take(2 * ITEMS_MAX)).collect();
        arrows.order_by_key(|(send, _)| *send);
        arrows.into_iter().map(|(_, arrow)| arrow).collect()
    }
}
