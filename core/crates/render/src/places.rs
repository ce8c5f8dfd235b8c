//! The geometry of a picture, for noticing when it changes during a run.

use super::layout::Size;
use super::plane::Point;
use alloc::vec::Vec;

/// The sizes of the drawings and the positions of the nodes. When these change, anything overlaid
/// on the picture must be repositioned.
#[derive(Clone, Debug, PartialEq)]
pub struct Places {
    drawings: [Size; 2],
    nodes: Vec<(Point, f64)>,
    area: Option<[f64; 4]>,
    boxes: Vec<(usize, [f64; 4])>,
    links: Vec<([usize; 2], [Point; 3])>,
}

impl crate::Stage<'_> {
    /// The geometry of its [`picture`](crate::Stage::picture), at much lower cost.
    pub fn places(&self) -> Places {
        let nodes = self.layout.spots.iter().map(|spot| (spot.at, spot.r)).collect();
        let (drawings, area) = ([self.layout.ring, self.layout.rack], self.nodes_area());
        let links = self.figure.iter().flat_map(|figure| figure.links()).collect();
        Places { drawings, nodes, area, boxes: self.node_boxes(), links }
    }

    /// The nodes that a figure draws as boxes: each one's index in the view, and its left, top,
    /// right and bottom.
    pub fn node_boxes(&self) -> Vec<(usize, [f64; 4])> {
        let of_map = self.map.as_ref().map(|map| map.boxes());
        self.figure.as_ref().map(|figure| figure.boxes()).or(of_map).unwrap_or_default()
    }

    /// The part of a diagram's first drawing that holds the nodes rather than panels: left, top,
    /// right and bottom. It is `None` for the ring and log table.
    pub fn nodes_area(&self) -> Option<[f64; 4]> {
        self.is_diagram().then_some(self.layout.area)
    }

    /// The bounding box (left, top, right, bottom) of a figure's highlighted and red parts, or of
    /// the whole figure if it has none.
    pub fn subject(&self) -> Option<[f64; 4]> {
        self.figure.as_ref().map(|figure| figure.subject())
    }

    /// Whether the nodes are at the starts of lanes, where they cannot be moved.
    pub fn is_space_time(&self) -> bool {
        self.layout.axis.is_some() || self.figure.as_ref().is_some_and(|it| it.is_only_lanes())
    }
}
