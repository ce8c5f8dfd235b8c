//! Lanes on a time axis, with intervals, events and the messages between them.

use super::{Chip, Fill};
use crate::process::NodeId;
use crate::world::{Operation, Protocol, WorldView};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Display;

/// Lanes on one time axis, drawn below the nodes. Labels that have no room are left out, the
/// oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Lanes {
    /// Its title.
    pub title: String,
    /// How to read it.
    pub subtitle: String,
    /// From top to bottom.
    pub lanes: Vec<Lane>,
    /// The kinds of message that the run adds as arrows between the lanes of their nodes.
    pub kinds: Vec<u8>,
    /// Arrows between lanes.
    pub arrows: Vec<Arrow>,
    /// Stretches of time that are shaded across all lanes. The run adds partitions.
    pub bands: Vec<Band>,
}

/// One row of [`Lanes`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Lane {
    /// The bold words at its start.
    pub label: String,
    /// A second line, if there is room.
    pub note: String,
    /// The nodes whose messages start and end here. The first lane with a node gets them.
    pub nodes: Vec<u16>,
    /// Intervals, in the order of their starts. Each ends no later than the next begins.
    pub spans: Vec<Span>,
    /// Events, oldest first.
    pub points: Vec<Point>,
    /// When its node was paused or down. The run fills this in for a lane of one node.
    pub faults: Vec<Span>,
}

/// An interval of a [`Lane`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Span {
    /// Its start.
    pub from_us: u64,
    /// Its end, which may be in the future. Without one it lasts until now.
    pub to_us: Option<u64>,
    /// Its label and fill.
    pub chip: Chip,
}

impl Span {
    /// An interval.
    pub fn new(from_us: u64, to_us: Option<u64>, chip: Chip) -> Span {
        Span { from_us, to_us, chip }
    }
}

/// An event of a [`Lane`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Point {
    /// When.
    pub time_us: u64,
    /// The dot's colour and fill. With a text of one or two letters it is drawn large.
    pub dot: Chip,
    /// What is written beside it, such as the entries of a vector clock.
    pub labels: Vec<Chip>,
}

impl Point {
    /// An event.
    pub fn new(time_us: u64, dot: Chip, labels: impl IntoIterator<Item = Chip>) -> Point {
        Point { time_us, dot, labels: labels.into_iter().collect() }
    }
}

/// An arrow between two lanes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(default))]
#[non_exhaustive]
pub struct Arrow {
    /// The position of its first lane, and its start.
    pub from: (usize, u64),
    /// The position of its second lane, and its end. It is drawn as far as it has come by now.
    pub to: (usize, u64),
    /// Its label and colour.
    pub chip: Chip,
    /// When the message was lost.
    pub lost_us: Option<u64>,
}

/// A shaded stretch of time. A [`Fill::Faulty`] one is a hatched strip along the top.
pub type Band = Span;

impl Lane {
    /// An empty lane that belongs to no node.
    pub fn new(label: impl Display) -> Lane {
        Lane { label: label.to_string(), ..Lane::default() }
    }

    /// An empty lane for a node, which shows when the node was paused or down.
    pub fn of<P: Protocol>(view: &WorldView<P>, node: NodeId) -> Lane {
        Lane::new(view.name(node)).for_nodes([node])
    }

    /// Sets the nodes whose messages start and end here.
    pub fn for_nodes(self, nodes: impl IntoIterator<Item = NodeId>) -> Lane {
        Lane { nodes: nodes.into_iter().map(|node| node.0).collect(), ..self }
    }

    /// Sets the second line of the label.
    pub fn note(self, note: impl Display) -> Lane {
        Lane { note: note.to_string(), ..self }
    }

    /// Adds intervals.
    pub fn spans(mut self, spans: impl IntoIterator<Item = Span>) -> Lane {
        self.spans.extend(spans);
        self
    }

    /// Adds events.
    pub fn points(mut self, points: impl IntoIterator<Item = Point>) -> Lane {
        self.points.extend(points);
        self
    }
}

/// Only this many of the latest operations are shown.
const OPERATIONS_MAX: usize = 80;

impl Lanes {
    /// The clients' history: a lane for each client, and a bar from each request to its reply. The
    /// operation whose reply violated a check is ringed in red.
    pub fn history<P: Protocol>(view: &WorldView<P>, colour: impl Fn(&Operation) -> u64) -> Lanes {
        let bar = |operation: &Operation| {
            let Operation { request, answer, returned_us, .. } = operation;
            let chip = match returned_us {
                Some(_) if answer == "ok" => Chip::new(Fill::Settled, request),
                Some(_) => Chip::settled(format!("{request} → {answer}")),
                None if operation.given_up => Chip::pending(format!("{request}: no reply")),
                None => Chip::pending(request),
            };
            let is_wrong = view.violations().iter().any(|violation| {
                Some(violation.time_us) == *returned_us
                    && violation.nodes.contains(&operation.id.client)
            });
            let chip = chip.colour(colour(operation)).wrong_if(is_wrong);
            Span::new(operation.invoked_us, *returned_us, chip)
        };
        let mut latest: Vec<_> = view.operations().iter().rev().take(OPERATIONS_MAX).collect();
        latest.reverse();
        let lane = |client| {
            // An operation that was queued behind another gets its bar when that one has ended.
            let (mut bars, mut free_us) = (Vec::new(), 0);
            let mut own = latest.iter().filter(|operation| operation.id.client == client);
            while let Some(operation) = own.next() {
                let mut span = bar(operation);
                span.from_us = span.from_us.max(free_us).min(span.to_us.unwrap_or(u64::MAX));
                free_us = operation.returned_us.unwrap_or(free_us);
                let is_open = operation.returned_us.is_none() && !operation.given_up;
                if is_open && own.clone().all(|later| later.returned_us.is_none()) {
                    for queued in own.by_ref().take(2) {
                        span.chip.text += &format!(", then {}", queued.request);
                    }
                    bars.push(span);
                    break;
                }
                bars.push(span);
            }
            Lane::of(view, client).spans(bars)
        };
        Lanes::new("History", "each bar runs from request to reply").lanes(view.clients().map(lane))
    }

    /// Adds lanes.
    pub fn lanes(mut self, lanes: impl IntoIterator<Item = Lane>) -> Lanes {
        self.lanes.extend(lanes);
        self
    }

    /// Draws the messages of these kinds as arrows, with their `Protocol::label`.
    pub fn messages(self, kinds: impl IntoIterator<Item = u8>) -> Lanes {
        Lanes { kinds: kinds.into_iter().collect(), ..self }
    }

    /// Adds an arrow between two points, each a lane's position and a time.
    pub fn arrow(mut self, from: (usize, u64), to: (usize, u64), chip: Chip) -> Lanes {
        self.arrows.push(Arrow { from, to, chip, lost_us: None });
        self
    }

    /// Shades stretches of time.
    pub fn bands(mut self, bands: impl IntoIterator<Item = Band>) -> Lanes {
        self.bands.extend(bands);
        self
    }

    /// The position of the first lane that has a node.
    pub fn lane_of(&self, node: NodeId) -> Option<usize> {
        self.lanes.iter().position(|lane| lane.nodes.contains(&node.0))
    }
}
