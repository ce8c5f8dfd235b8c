//! The geometry of a picture, for noticing when it changes during a run.

use super::layout::{Layout, Shape, Size};
use super::plane::Point;
use crate::declare::Declaration;
use crate::view::StageView;
use alloc::vec::Vec;

/// The sizes of the drawings and the places of the nodes. Whatever is laid over a picture has to
/// follow when these change.
#[derive(Clone, Debug, PartialEq)]
pub struct Places {
    drawings: [Size; 2],
    nodes: Vec<(Point, f64)>,
}

/// The geometry that [`picture`](crate::picture) has for the same arguments, at much lower cost.
pub fn places(view: &StageView, _declaration: &Declaration, shape: Shape) -> Places {
    let layout = Layout::new(view, shape);
    let nodes = layout.spots.iter().map(|spot| (spot.at, spot.r)).collect();
    Places { drawings: [layout.ring, layout.rack], nodes }
}
