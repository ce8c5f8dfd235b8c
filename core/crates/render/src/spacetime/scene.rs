//! What one drawing of the diagram needs to know of a run, and where on the paper a time and a
//! lane are. Plain data; time runs right. The page has the same in `web/player/spacetime/`, for
//! its canvas.

use super::{MEASURES, Shape, shape_of};
use crate::declare::{Declaration, Family};
use crate::process::NodeId;
use crate::view::Status;
use crate::world::{NONE, TraceEvent, TraceEventKind};
use alloc::string::String;
use alloc::vec::Vec;

/// Names stand before the lanes, px.
const BEFORE: f64 = 66.0;
/// Free space after them.
const AFTER: f64 = 24.0;
/// Labels have room over the first lane.
const OVER: f64 = 36.0;
/// Labels and times under the last one.
const UNDER: f64 = 50.0;
/// Height of the row of times.
const AXIS: f64 = 24.0;
/// The instant stands at this share of the way.
const NOW_AT: f64 = 0.8;
/// A diagram of its own size has at most so many lanes; the others are out of sight.
const LANES_MAX: usize = 60;

/// The stretch of time and the paper it is drawn on.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    /// Width, px.
    pub width: f64,
    /// Height, px.
    pub height: f64,
    /// Where the lanes begin, virtual µs; below 0 there is nothing.
    pub from_us: f64,
    /// Virtual µs for each px.
    pub us_per_px: f64,
}

impl Window {
    /// The stretch that leads to an instant, as wide as the diagram is when it opens, for so many
    /// lanes. With `since_us` it begins there, however much that is.
    pub fn before(now_us: u64, since_us: Option<u64>, median_us: u64, lanes: usize) -> Window {
        let width = 904.0;
        let room = width - BEFORE - AFTER;
        let lanes = lanes.clamp(1, LANES_MAX) as f64;
        let pitch = (640.0 / lanes).clamp(MEASURES.least_pitch, MEASURES.pitch);
        let height = OVER + (lanes - 1.0) * pitch + UNDER;
        let now = now_us as f64;
        match since_us.filter(|&since_us| since_us < now_us) {
            Some(since_us) => {
                let from_us = since_us as f64;
                Window { width, height, from_us, us_per_px: (now - from_us) * 1.02 / room }
            }
            None => {
                let us_per_px = (median_us as f64 / MEASURES.flight).max(1.0);
                let from_us = (now - NOW_AT * room * us_per_px).max(0.0);
                Window { width, height, from_us, us_per_px }
            }
        }
    }
}

/// From this time on a node is so, until its next span.
#[derive(Clone, Copy, Debug)]
pub struct Span {
    /// Virtual µs.
    pub time_us: u64,
    /// Whether it can act.
    pub status: Status,
    /// What it does.
    pub family: Family,
    /// Its epoch; 0 is none yet.
    pub epoch: u64,
}

/// A client's operation.
#[derive(Clone, Debug)]
pub struct Bar {
    /// The client's place among the nodes.
    pub node: usize,
    /// Virtual µs.
    pub invoked_us: u64,
    /// Virtual µs; none while it is open.
    pub returned_us: Option<u64>,
    /// "put x 3"
    pub request: String,
}

/// A message on its way.
#[derive(Clone, Copy, Debug)]
pub struct Flying {
    /// The event of its sending.
    pub send: u32,
    /// When it would arrive, virtual µs.
    pub planned_us: u64,
}

/// A snapshot, as a line from lane to lane.
#[derive(Clone, Debug)]
pub struct CutLine {
    /// Its number.
    pub number: u64,
    /// Places of nodes, and the events at which they recorded.
    pub events: Vec<(u16, u32)>,
    /// No message goes back through it.
    pub consistent: bool,
}

/// A run up to an instant.
pub struct Scene<'a> {
    /// Its protocol.
    pub declaration: &'a Declaration,
    /// Names of nodes, servers first.
    pub names: &'a [String],
    /// Clients begin here; they have the first lanes.
    pub clients_from: usize,
    /// All that has happened.
    pub events: &'a [TraceEvent],
    /// How each node was.
    pub spans: Vec<Vec<Span>>,
    /// What clients asked.
    pub operations: Vec<Bar>,
    /// Messages that have no end yet.
    pub flying: Vec<Flying>,
    /// What else was wrong.
    pub troubles: Vec<super::Trouble>,
    /// When the network was in parts.
    pub partitions: Vec<(u64, u64)>,
    /// Snapshots.
    pub cuts: Vec<CutLine>,
    /// The instant, virtual µs.
    pub now_us: u64,
    /// The first violation: when, and its event.
    pub violation: Option<(u64, u32)>,
    /// What is drawn of it.
    pub window: Window,
}

/// A message, from its sending to its end.
pub(super) struct Arrow {
    pub send: usize,
    pub until_us: u64,
    pub lost: bool,
}

impl Scene<'_> {
    /// Where the lanes begin along the time, px.
    pub(super) fn begin(&self) -> f64 {
        BEFORE
    }

    pub(super) fn end(&self) -> f64 {
        self.window.width - AFTER
    }

    pub(super) fn top(&self) -> f64 {
        OVER - 34.0
    }

    pub(super) fn bottom(&self) -> f64 {
        self.window.height - AXIS
    }

    pub(super) fn to_us(&self) -> f64 {
        self.window.from_us + (self.end() - BEFORE) * self.window.us_per_px
    }

    /// Px along the lanes.
    pub(super) fn along(&self, time_us: u64) -> f64 {
        BEFORE + (time_us as f64 - self.window.from_us) / self.window.us_per_px
    }

    pub(super) fn pitch(&self) -> f64 {
        let lanes = self.names.len().max(2) as f64 - 1.0;
        let room = (self.window.height - OVER - UNDER) / lanes;
        room.clamp(MEASURES.least_pitch, MEASURES.pitch)
    }

    /// Px across the lanes.
    pub(super) fn across(&self, lane: usize) -> f64 {
        OVER + lane as f64 * self.pitch()
    }

    /// Nodes whose lanes are in sight, in their order.
    pub(super) fn lanes(&self) -> impl Iterator<Item = (usize, usize)> {
        let seen = ((self.window.height - OVER) / self.pitch()) as usize + 1;
        (0..self.names.len().min(seen)).map(|lane| (lane, self.node_of(lane)))
    }

    fn node_of(&self, lane: usize) -> usize {
        (lane + self.clients_from) % self.names.len().max(1)
    }

    /// The lane of a node: clients come first.
    pub(super) fn lane_of(&self, node: usize) -> usize {
        let clients = self.names.len() - self.clients_from;
        if node >= self.clients_from { node - self.clients_from } else { node + clients }
    }

    /// Places of the events between two times.
    pub(super) fn between(&self, from_us: f64, to_us: f64) -> (usize, usize) {
        let before = |limit: f64| self.events.partition_point(|it| (it.time_us as f64) < limit);
        (before(from_us), before(to_us))
    }

    /// Whether there are more events than can be told apart.
    pub(super) fn is_dense(&self) -> bool {
        let (first, beyond) = self.between(self.window.from_us, self.to_us());
        (beyond - first) as f64 > MEASURES.dense * (self.end() - BEFORE)
    }

    /// How a node was at a time.
    pub(super) fn span_at(&self, node: usize, time_us: u64) -> Option<&Span> {
        let spans = self.spans.get(node)?;
        spans[..spans.partition_point(|span| span.time_us <= time_us)].last()
    }

    pub(super) fn epoch_at(&self, node: usize, time_us: u64) -> u64 {
        self.span_at(node, time_us).map_or(0, |span| span.epoch)
    }

    /// Whether a node's lane is a bar at a time: messages end before it.
    pub(super) fn is_bar(&self, node: usize, time_us: u64, families: &[Family]) -> bool {
        self.span_at(node, time_us)
            .is_some_and(|span| span.status != Status::Down && families.contains(&span.family))
    }

    pub(super) fn shape(&self, event: &TraceEvent) -> Shape {
        shape_of(event, self.declaration)
    }

    /// Messages under way in the window, in the order of their ends; then those without one.
    pub(super) fn arrows(&self) -> Vec<Arrow> {
        let (first, beyond) = self.between(self.window.from_us, self.to_us());
        let mut arrows = Vec::new();
        for event in &self.events[first..] {
            let lost = event.what == TraceEventKind::Lost;
            let ends = lost || event.what == TraceEventKind::Receive;
            if ends && event.cause != NONE && (event.cause as usize) < beyond {
                let send = event.cause as usize;
                arrows.push(Arrow { send, until_us: event.time_us, lost });
            }
        }
        let on_their_way = self.flying.iter().filter(|flying| {
            (flying.send as usize) < beyond && flying.planned_us as f64 >= self.window.from_us
        });
        arrows.extend(on_their_way.map(|flying| Arrow {
            send: flying.send as usize,
            until_us: flying.planned_us,
            lost: false,
        }));
        let lanes = self.lanes().count();
        let seen = |node: NodeId| self.lane_of(node.index()) < lanes;
        arrows.retain(|arrow| {
            let sent = &self.events[arrow.send];
            seen(sent.node) || seen(sent.peer)
        });
        arrows
    }
}
