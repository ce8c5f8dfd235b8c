//! The geometry of a picture, for noticing when it changes during a run.

use super::layout::Size;
use super::plane::Point;
use alloc::vec::Vec;

/// The sizes of the drawings and the places of the nodes. Whatever is laid over a picture has to
/// follow when these change.
#[derive(Clone, Debug, PartialEq)]
pub struct Places {
    drawings: [Size; 2],
    nodes: Vec<(Point, f64)>,
}

impl crate::Stage<'_> {
    /// The geometry of its [`picture`](crate::Stage::picture), at much lower cost.
    pub fn places(&self) -> Places {
        let nodes = self.layout.spots.iter().map(|spot| (spot.at, spot.r)).collect();
        Places { drawings: [self.layout.ring, self.layout.rack], nodes }
    }
}
