//! Lanes on a time axis, with intervals, events and the messages between them.

use super::Chip;
use crate::process::NodeId;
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

/// A shaded stretch of time. A [`Fill::Faulty`](super::Fill::Faulty) one is a hatched strip along the top.
pub type Band = Span;

impl Lane {
    /// An empty lane that belongs to no node.
    pub fn new(label: impl Display) -> Lane {
        Lane { label: label.to_string(), ..Lane::default() }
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

impl Lanes {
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
