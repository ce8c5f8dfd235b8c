//! The data for one drawing of the diagram, and the mapping from times and lanes to coordinates.
//! Time runs to the right. The page's canvas has its own version in `web/player/views/spacetime/`.

use super::{MEASURES, Shape, shape_of};
use crate::declare::{Declaration, Family};
use crate::process::NodeId;
use crate::view::Status;
use crate::world::{NONE, TraceEvent, TraceEventKind};
use alloc::string::String;
use alloc::vec::Vec;

/// The left margin, which holds the nodes' names, in px.
const BEFORE: f64 = 66.0;
/// The right margin.
const AFTER: f64 = 24.0;
/// The margin above the first lane, for labels.
const OVER: f64 = 36.0;
/// The margin below the last lane, for labels and the time axis.
const UNDER: f64 = 50.0;
/// The height of the time axis.
const AXIS: f64 = 24.0;
/// The position of the current time, as a fraction of the lanes' length.
const NOW_AT: f64 = 0.8;
/// `Window::before` makes room for at most this many lanes. Any others are cut off.
const LANES_MAX: usize = 60;

/// The left margin that these names need. A run with many nodes has short ones.
fn margin_for(names: &[String]) -> f64 {
    let longest = names.iter().take(16).map(String::len).max().unwrap_or(0);
    BEFORE + 8.0 * longest.clamp(4, 24) as f64 - 32.0
}

/// The visible time range and the size of the drawing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Window {
    /// Width, px.
    pub width: f64,
    /// Height, px.
    pub height: f64,
    /// The time at the start of the lanes, in virtual µs. Nothing is drawn before time 0.
    pub from_us: f64,
    /// The scale, in virtual µs per px.
    pub us_per_px: f64,
}

impl Window {
    /// A window that leads up to `now_us` and has room for `lanes` lanes. Its scale follows from
    /// the median latency `median_us`. With `since_us`, it is instead scaled to begin at that time.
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

    /// The same span of time, across this many px.
    #[must_use]
    pub fn across(self, width: f64) -> Window {
        let width = width.clamp(280.0, 4_000.0);
        let share = (self.width - BEFORE - AFTER) / (width - BEFORE - AFTER);
        Window { width, us_per_px: self.us_per_px * share, ..self }
    }

    /// The same span of time, in the room that these names of lanes leave.
    #[must_use]
    pub fn beside(self, names: &[String]) -> Window {
        let share =
            (self.width - BEFORE - AFTER) / (self.width - margin_for(names) - AFTER).max(1.0);
        Window { us_per_px: self.us_per_px * share, ..self }
    }
}

/// A node's state from one time until its next span begins.
#[derive(Clone, Copy, Debug)]
pub struct Span {
    /// When the span begins, in virtual µs.
    pub time_us: u64,
    /// Whether the node is up, paused or down.
    pub status: Status,
    /// The family of its role.
    pub family: Family,
    /// Its epoch, or 0 if it has none yet.
    pub epoch: u64,
}

/// A client's operation.
#[derive(Clone, Debug)]
pub struct Bar {
    /// The client's node index.
    pub node: usize,
    /// When it was invoked, in virtual µs.
    pub invoked_us: u64,
    /// When it returned, in virtual µs, or `None` while it is pending.
    pub returned_us: Option<u64>,
    /// The request as text, such as "put x 3".
    pub request: String,
}

/// A message in flight.
#[derive(Clone, Copy, Debug)]
pub struct Flying {
    /// The index of its send event.
    pub send: u32,
    /// When it would arrive, virtual µs.
    pub planned_us: u64,
}

/// A snapshot, as a line from lane to lane.
#[derive(Clone, Debug)]
pub struct CutLine {
    /// Its number.
    pub number: u64,
    /// Each node's index, with the index of the event at which it recorded its state.
    pub events: Vec<(u16, u32)>,
    /// Whether the cut is consistent: no message is sent after it and received before it.
    pub consistent: bool,
}

/// A run up to an instant.
pub struct Scene<'a> {
    /// The declaration of its protocol.
    pub declaration: &'a Declaration,
    /// Names of nodes, servers first.
    pub names: &'a [String],
    /// The index of the first client in `names`. Clients get the top lanes.
    pub clients_from: usize,
    /// All events so far.
    pub events: &'a [TraceEvent],
    /// Each node's history of states.
    pub spans: Vec<Vec<Span>>,
    /// The clients' operations.
    pub operations: Vec<Bar>,
    /// The messages still in flight.
    pub flying: Vec<Flying>,
    /// Faults other than crashes, pauses and partitions.
    pub troubles: Vec<super::Trouble>,
    /// The start and end of each partition, in virtual µs.
    pub partitions: Vec<(u64, u64)>,
    /// Snapshots.
    pub cuts: Vec<CutLine>,
    /// The current time, in virtual µs.
    pub now_us: u64,
    /// The time and event index of the first violation.
    pub violation: Option<(u64, u32)>,
    /// The part of the run that is drawn.
    pub window: Window,
}

/// A message, from when it is sent until it arrives or is lost.
pub(super) struct Arrow {
    pub send: usize,
    pub until_us: u64,
    pub lost: bool,
}

impl Scene<'_> {
    /// The x at which the lanes begin.
    pub(super) fn begin(&self) -> f64 {
        margin_for(self.names)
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
        self.window.from_us + (self.end() - self.begin()) * self.window.us_per_px
    }

    /// The x of a time.
    pub(super) fn along(&self, time_us: u64) -> f64 {
        self.begin() + (time_us as f64 - self.window.from_us) / self.window.us_per_px
    }

    pub(super) fn pitch(&self) -> f64 {
        let lanes = self.names.len().max(2) as f64 - 1.0;
        let room = (self.window.height - OVER - UNDER) / lanes;
        room.clamp(MEASURES.least_pitch, MEASURES.pitch)
    }

    /// The y of a lane.
    pub(super) fn across(&self, lane: usize) -> f64 {
        OVER + lane as f64 * self.pitch()
    }

    /// The visible lanes from the top, as pairs of lane and node.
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

    /// The index range of the events between two times.
    pub(super) fn between(&self, from_us: f64, to_us: f64) -> (usize, usize) {
        let before = |limit: f64| self.events.partition_point(|it| (it.time_us as f64) < limit);
        (before(from_us), before(to_us))
    }

    /// Whether the window has too many events to draw one by one.
    pub(super) fn is_dense(&self) -> bool {
        let (first, beyond) = self.between(self.window.from_us, self.to_us());
        (beyond - first) as f64 > MEASURES.dense * (self.end() - BEFORE)
    }

    /// A node's state at a time.
    pub(super) fn span_at(&self, node: usize, time_us: u64) -> Option<&Span> {
        let spans = self.spans.get(node)?;
        spans[..spans.partition_point(|span| span.time_us <= time_us)].last()
    }

    pub(super) fn epoch_at(&self, node: usize, time_us: u64) -> u64 {
        self.span_at(node, time_us).map_or_default(|span| span.epoch)
    }

    /// Whether a node's lane is drawn as a bar at a time. Arrows then end at the bar's edge.
    pub(super) fn is_bar(&self, node: usize, time_us: u64, families: &[Family]) -> bool {
        self.span_at(node, time_us)
            .is_some_and(|span| span.status != Status::Down && families.contains(&span.family))
    }

    pub(super) fn shape(&self, event: &TraceEvent) -> Shape {
        shape_of(event, self.declaration)
    }

    /// The messages visible in the window, ordered by when they end, then those still in flight.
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
