//! Rectangles and polylines. An axis is an index: 0 is horizontal and 1 is vertical.

use crate::place::Area;
use crate::plane::{Point, direction, distance, moved, within};
use alloc::vec::Vec;

/// A width and a height.
pub type Extent = [f64; 2];

pub fn extent(area: Area) -> Extent {
    [area[2] - area[0], area[3] - area[1]]
}

pub fn grown([left, top, right, bottom]: Area, by: f64) -> Area {
    [left - by, top - by, right + by, bottom + by]
}

/// An area shrunk by left, top, right and bottom insets.
pub fn inset(area: Area, by: [f64; 4]) -> Area {
    [area[0] + by[0], area[1] + by[1], area[2] - by[2], area[3] - by[3]]
}

pub fn shifted([left, top, right, bottom]: Area, (x, y): Point) -> Area {
    [left + x, top + y, right + x, bottom + y]
}

pub fn union(a: Area, b: Area) -> Area {
    [a[0].min(b[0]), a[1].min(b[1]), a[2].max(b[2]), a[3].max(b[3])]
}

pub fn contains(outer: Area, inner: Area) -> bool {
    let outer = grown(outer, 0.5);
    outer[0] <= inner[0] && outer[1] <= inner[1] && outer[2] >= inner[2] && outer[3] >= inner[3]
}

pub fn mid(area: Area, axis: usize) -> f64 {
    (area[axis] + area[axis + 2]) / 2.0
}

/// The point at `along` on an axis and at `across` on the other.
pub fn on_axis(axis: usize, along: f64, across: f64) -> Point {
    if axis == 0 { (along, across) } else { (across, along) }
}

/// The point of an area that is nearest to another point.
pub fn nearest_in(area: Area, (x, y): Point) -> Point {
    (within(x, area[0], area[2]), within(y, area[1], area[3]))
}

/// The area, moved as little as possible to lie inside the bounds.
pub fn kept_inside(area: Area, bounds: Area) -> Area {
    let by = |axis: usize| {
        (bounds[axis] - area[axis]).max(0.0) - (area[axis + 2] - bounds[axis + 2]).max(0.0)
    };
    shifted(area, (by(0), by(1)))
}

/// The fractions of a segment's length at which it enters and leaves an area, if it does.
pub fn crossing(from: Point, to: Point, area: Area) -> Option<(f64, f64)> {
    let (mut enters, mut leaves) = (0.0_f64, 1.0_f64);
    for (axis, start, step) in [(0, from.0, to.0 - from.0), (1, from.1, to.1 - from.1)] {
        let (low, high) = (area[axis] - start, area[axis + 2] - start);
        if low > step.max(0.0) || high < step.min(0.0) {
            return None;
        }
        if step.abs() > 1e-9 {
            enters = enters.max((low / step).min(high / step));
            leaves = leaves.min((low / step).max(high / step));
        }
    }
    (enters < leaves).then_some((enters, leaves))
}

/// A polyline of at least two points.
#[derive(Clone, Debug, PartialEq)]
pub struct Path(pub Vec<Point>);

impl Path {
    pub fn segments(&self) -> impl Iterator<Item = (Point, Point)> {
        self.0.array_windows().map(|&[one, next]| (one, next))
    }

    pub fn length(&self) -> f64 {
        self.segments().map(|(from, to)| distance(from, to)).sum()
    }

    pub fn start(&self) -> Point {
        self.0[0]
    }

    pub fn end(&self) -> Point {
        self.0[self.0.len() - 1]
    }

    /// The point at this distance from the start, and the direction there.
    pub fn at(&self, mut along: f64) -> (Point, Point) {
        for (number, (from, to)) in self.segments().enumerate() {
            let (length, heading) = (distance(from, to), direction(from, to));
            if along <= length || number + 2 == self.0.len() {
                return (moved(from, heading, within(along, 0.0, length)), heading);
            }
            along -= length;
        }
        (self.start(), (1.0, 0.0))
    }

    /// The distance from the start at which it first crosses a segment, if it does.
    pub fn meets(&self, start: Point, end: Point) -> Option<f64> {
        let side =
            |a: Point, b: Point, (x, y): Point| (b.0 - a.0) * (y - a.1) - (b.1 - a.1) * (x - a.0);
        let mut along = 0.0;
        for (from, to) in self.segments() {
            let (before, after) = (side(start, end, from), side(start, end, to));
            if before * after < 0.0 && side(from, to, start) * side(from, to, end) <= 0.0 {
                return Some(along + distance(from, to) * before / (before - after));
            }
            along += distance(from, to);
        }
        None
    }

    /// The piece between two distances from the start.
    pub fn piece(&self, from: f64, to: f64) -> Path {
        let (mut points, mut along) = (alloc::vec![self.at(from).0], 0.0);
        for (start, corner) in self.segments() {
            along += distance(start, corner);
            if along > from + 0.5 && along < to - 0.5 {
                points.push(corner);
            }
        }
        points.push(self.at(to).0);
        Path(points)
    }
}
