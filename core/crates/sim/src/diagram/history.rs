//! What a protocol notes after each step, so that its diagram can show the past.
//!
//! Notes are kept in tracks. A track has a name, which the protocol chooses, and a node.

use super::figure::{EndedMessage, Note};
use super::{Arrow, Chip, Diagram, Lanes, Panel, Point, Span};
use crate::process::NodeId;
use crate::view::Status;
use crate::world::jobs::Pictures;
use crate::world::{EventId, NO_NODE, TraceEvent, TraceEventKind, World};
use alloc::collections::BTreeMap;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::cell::OnceCell;
use happens_before_primitives::order::CompactSort;

/// The most intervals or events that a track yields. They are its latest ones.
const ITEMS_MAX: usize = 60;
/// A series is thinned to roughly this many samples at most.
const SAMPLES_MAX: usize = 300;
/// Only this many of the latest events are searched for arrows.
const EVENTS_SEARCHED_MAX: usize = 4_000;
/// With more messages in flight than this, none gets a label.
const LABELLED_FLIGHTS_MAX: usize = 64;

/// A figure is given this many messages that have ended, from this many of the latest events.
const ENDED_MAX: usize = 12;
const ENDED_EVENTS_MAX: usize = 400;

const FAULT: &str = "\0fault";
const PARTITION: &str = "\0partition";

/// Each note has the number of events that had happened when it was made.
type Tracks<T> = BTreeMap<(&'static str, NodeId), Vec<(EventId, T)>>;

/// The notes of a run.
#[derive(Clone, Default)]
pub struct History {
    events: EventId,
    /// The ID of the first event of the trace that is being read. Only in a long run is it not 0.
    first: EventId,
    now_us: u64,
    states: Tracks<(u64, Option<Chip>)>,
    points: Tracks<Point>,
    samples: Tracks<(u64, i64)>,
    labels: BTreeMap<EventId, Chip>,
}

impl History {
    /// Notes a track's state from now on. Each change ends one interval and begins the next; `None`
    /// leaves a gap.
    pub fn state(&mut self, name: &'static str, node: NodeId, state: Option<Chip>) {
        let track = self.states.entry((name, node)).or_default();
        if track.last().and_then(|(_, (_, last))| last.as_ref()) != state.as_ref() {
            track.push((self.events, (self.now_us, state)));
        }
    }

    /// Notes an event that happens now.
    pub fn point(
        &mut self,
        name: &'static str,
        node: NodeId,
        dot: Chip,
        labels: impl IntoIterator<Item = Chip>,
    ) {
        let point = Point::new(self.now_us, dot, labels);
        self.points.entry((name, node)).or_default().push((self.events, point));
    }

    /// Notes the present value of a series.
    pub fn sample(&mut self, name: &'static str, node: NodeId, value: i64) {
        let track = self.samples.entry((name, node)).or_default();
        track.push((self.events, (self.now_us, value)));
    }

    /// The latest state of a track.
    pub fn last_state(&self, name: &'static str, node: NodeId) -> Option<&Chip> {
        self.states.get(&(name, node))?.last()?.1.1.as_ref()
    }

    /// The label of the message that an event receives, if it receives one.
    pub fn received(&self, event: &TraceEvent) -> Option<&Chip> {
        let send = event.cause.checked_add(self.first)?;
        self.labels.get(&send).filter(|_| event.what == TraceEventKind::Receive)
    }

    /// The latest value of a series.
    pub fn last_sample(&self, name: &'static str, node: NodeId) -> Option<i64> {
        Some(self.samples.get(&(name, node))?.last()?.1.1)
    }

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

/// The [`History`] up to the instant that is drawn.
pub struct Past<'a> {
    source: &'a dyn Fn() -> Rc<History>,
    history: OnceCell<Rc<History>>,
    events: EventId,
    figure: &'a str,
}

impl<'a> Past<'a> {
    /// The past up to the first `events` events of the trace. `source` is called when it is first
    /// needed.
    pub fn new(events: EventId, source: &'a dyn Fn() -> Rc<History>) -> Past<'a> {
        Past { source, history: OnceCell::new(), events, figure: "" }
    }

    /// Sets the figure that the scenario asks for.
    pub fn with_figure(self, name: &'a str) -> Past<'a> {
        Past { figure: name, ..self }
    }

    /// The figure to draw: the one that the scenario asks for if it is among `names`, or else
    /// `usual`. Pass the same names to [`Diagram::figures`].
    pub fn chosen_figure<'n>(&self, names: &[&'n str], usual: &'n str) -> &'n str {
        names.iter().copied().find(|name| *name == self.figure).unwrap_or(usual)
    }

    fn history(&self) -> &History {
        self.history.get_or_init(self.source)
    }

    fn track<'t, T>(
        &self,
        tracks: &'t Tracks<T>,
        key: (&'static str, NodeId),
    ) -> &'t [(EventId, T)] {
        let notes = tracks.get(&key).map_or(&[][..], Vec::as_slice);
        &notes[..notes.partition_point(|(events, _)| *events <= self.events)]
    }

    /// The latest intervals of a track of states.
    pub fn spans(&self, name: &'static str, node: NodeId) -> Vec<Span> {
        let notes = self.track(&self.history().states, (name, node));
        let notes = &notes[notes.len().saturating_sub(2 * ITEMS_MAX)..];
        let span = |(index, (_, (from_us, chip))): (usize, &(EventId, (u64, Option<Chip>)))| {
            let to_us = notes.get(index + 1).map(|(_, (time_us, _))| *time_us);
            Some(Span::new(*from_us, to_us, chip.clone()?)).filter(|_| to_us != Some(*from_us))
        };
        notes.iter().enumerate().filter_map(span).collect()
    }

    /// The present state of a track. If nothing is noted while a node is down, it outlasts a crash.
    pub fn state(&self, name: &'static str, node: NodeId) -> Option<Chip> {
        self.track(&self.history().states, (name, node)).last()?.1.1.clone()
    }

    /// The latest events of a track.
    pub fn points(&self, name: &'static str, node: NodeId) -> Vec<Point> {
        let notes = self.track(&self.history().points, (name, node));
        notes[notes.len().saturating_sub(ITEMS_MAX)..].iter().map(|(_, it)| it.clone()).collect()
    }

    /// The samples of a series, thinned if there are many.
    pub fn samples(&self, name: &'static str, node: NodeId) -> Vec<(u64, i64)> {
        let notes = self.track(&self.history().samples, (name, node));
        let stride = notes.len().div_ceil(SAMPLES_MAX).next_power_of_two();
        let kept = notes.iter().step_by(stride).chain(notes.last());
        kept.map(|(_, sample)| *sample).collect()
    }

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
