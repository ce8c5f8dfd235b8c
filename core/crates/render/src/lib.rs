//! The drawing of the stage at an instant, as SVG: layout, links, walls, nodes, rack, key,
//! and the numbers from which the page paints what moves. One drawing in one place: the
//! page, the poster in the HTML and a picture in a file are all made here.
//!
//! [`Stage`] draws a protocol's diagram. The free functions draw the ring and log table.
#![no_std]
#![forbid(unsafe_code)]
extern crate alloc;

mod cluster;
mod diagram;
mod frame;
mod labels;
mod layout;
mod moving;
mod outlook;
mod pen;
mod place;
mod places;
mod plane;
mod rack;
mod regions;
mod route;
mod sheet;
mod signs;
pub mod spacetime;
mod stage;
mod style;
mod svg;
#[cfg(test)]
#[path = "../../../../tests/rust/test_seeds.rs"]
mod test_seeds;
mod walls;
mod whole;
mod words;

pub use cluster::draw_logs_as_figure;
pub use diagram::causes::history;
pub use diagram::request_trace;
pub use frame::{FRAME_HEADER, MESSAGE_STRIDE, TIMER_STRIDE, frame};
pub use layout::{Shape, Size};
pub use outlook::Outlook;
pub use places::Places;
pub use rack::{COLUMNS, first_column, legend};
pub use sheet::{Theme, Words};
pub use signs::{DOWN, HELD, LOST, Layer, PAUSED, Paint, SignDrawing, signs};
pub use style::style;
pub use svg::{document, poster};
pub use whole::{Stage, StageLayout};

use alloc::string::String;
use alloc::vec::Vec;
use declare::{Declaration, Family};
#[cfg(test)]
use happens_before::{catalogue, explore, run};
use happens_before_sim::{declare, process, view, world};
use pen::Pen;
use view::StageView;

/// The inner markup of one `<g data-key>`; the page puts it in again when it changed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Group {
    /// "ring" or "rack".
    pub drawing: &'static str,
    /// "links", "walls", "node:n1", "accused", "head", "row:n1", "key".
    pub key: String,
    /// Inner markup.
    pub svg: String,
    /// Accessible name, empty for what is only decoration.
    pub label: String,
}

impl Group {
    /// Takes what a pen has drawn. `prefix` and `name` make the key.
    fn of(drawing: &'static str, prefix: &str, name: &str, pen: &mut Pen, label: String) -> Group {
        let svg = pen.take();
        let key = pen.raw(prefix).raw(name).take();
        Group { drawing, key, svg, label }
    }
}

/// Where a node stands, for what the page lays over it.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct NodePlace {
    /// `n3`
    pub name: String,
    /// Its centre.
    pub x: f64,
    /// Its centre.
    pub y: f64,
    /// Its radius, or half the side of a square.
    pub r: f64,
    /// Not a client.
    pub server: bool,
}

/// A link that is drawn, as a quadratic Bézier curve.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct LinkPlace {
    /// One node.
    pub a: String,
    /// The other.
    pub b: String,
    /// Start, at a's ring.
    pub x0: f64,
    /// Start.
    pub y0: f64,
    /// Control point.
    pub cx: f64,
    /// Control point.
    pub cy: f64,
    /// End, at b's ring.
    pub x1: f64,
    /// End.
    pub y1: f64,
}

/// Both drawings of the stage.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Picture {
    /// Size of the ring's drawing.
    pub ring: Size,
    /// Size of the rack's drawing.
    pub rack: Size,
    /// Nodes in the order of the view.
    pub nodes: Vec<NodePlace>,
    /// Links that are drawn.
    pub links: Vec<LinkPlace>,
    /// Everything at rest, from below to above.
    pub groups: Vec<Group>,
}

/// Layout and all groups.
pub fn picture(view: &StageView, declaration: &Declaration, shape: Shape) -> Picture {
    Stage::new(view, declaration, None, shape).picture()
}

/// All groups, from below to above.
pub fn groups(view: &StageView, declaration: &Declaration, shape: Shape) -> Vec<Group> {
    Stage::new(view, declaration, None, shape).groups()
}

/// Those groups that may look otherwise than they did at another instant of the same run, drawn in
/// the same shape: of a hundred nodes few change between two frames.
pub fn changes(
    before: &StageView,
    view: &StageView,
    declaration: &Declaration,
    shape: Shape,
) -> Vec<Group> {
    let stage = |view| Stage::new(view, declaration, None, shape);
    stage(view).changes(&stage(before))
}

/// Whether a server looks as it did before. What is beside a client says how long it waits.
fn is_still(view: &StageView, before: Option<&StageView>, i: usize) -> bool {
    let (now, then) = (&view.nodes[i], before.and_then(|before| before.nodes.get(i)));
    now.family != Family::Client && then.is_some_and(|then| then.looks_like(now))
}

/// The class that carries an epoch's colours: five in a cycle, 0 is none yet.
fn epoch_class(epoch: u64) -> &'static str {
    match epoch.checked_sub(1).map(|e| e % 5) {
        None => "hb-e0",
        Some(0) => "hb-e1",
        Some(1) => "hb-e2",
        Some(2) => "hb-e3",
        Some(3) => "hb-e4",
        Some(_) => "hb-e5",
    }
}

#[cfg(test)]
mod tests;
