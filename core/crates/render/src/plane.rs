//! Plane geometry: points, directions, distances and convex hulls. y points down, as in SVG.

use libm::{sincos, sqrt};

/// A point in a drawing.
pub(super) type Point = (f64, f64);

pub(super) fn distance(a: Point, b: Point) -> f64 {
    sqrt((a.0 - b.0) * (a.0 - b.0) + (a.1 - b.1) * (a.1 - b.1))
}

/// The unit vector from `a` to `b`. It points up if the two coincide.
pub(super) fn direction(a: Point, b: Point) -> Point {
    let length = distance(a, b);
    if length < 1e-6 { (0.0, -1.0) } else { ((b.0 - a.0) / length, (b.1 - a.1) / length) }
}

/// Returns `from + along * vector`.
pub(super) fn moved(from: Point, vector: Point, along: f64) -> Point {
    (from.0 + vector.0 * along, from.1 + vector.1 * along)
}

/// A direction rotated 90° clockwise.
pub(super) fn right_of(d: Point) -> Point {
    (-d.1, d.0)
}

pub(super) fn middle(a: Point, b: Point) -> Point {
    ((a.0 + b.0) / 2.0, (a.1 + b.1) / 2.0)
}

/// `x` kept between two bounds. Unlike `clamp`, it does not panic when the bounds cross.
pub(super) fn within(x: f64, low: f64, high: f64) -> f64 {
    x.max(low).min(high)
}

/// The point of segment ab that is nearest to p.
pub(super) fn nearest(p: Point, a: Point, b: Point) -> Point {
    let length = distance(a, b);
    if length < 1e-9 {
        return a;
    }
    let d = direction(a, b);
    moved(a, d, within((p.0 - a.0) * d.0 + (p.1 - a.1) * d.1, 0.0, length))
}

/// The two ends of the line through `at` within a rectangle.
pub(super) fn clipped(at: Point, d: Point, [left, top, right, bottom]: [f64; 4]) -> (Point, Point) {
    let (mut from, mut to) = (-1e6, 1e6);
    for (p, v, low, high) in [(at.0, d.0, left, right), (at.1, d.1, top, bottom)] {
        if v.abs() > 1e-9 {
            let (a, b) = ((low - p) / v, (high - p) / v);
            from = f64::max(from, a.min(b));
            to = f64::min(to, a.max(b));
        }
    }
    (moved(at, d, from), moved(at, d, to))
}

/// The point on a circle at a fraction of a full turn, clockwise from twelve o'clock.
pub(super) fn around(center: Point, radius: f64, share: f64) -> Point {
    let (sin, cos) = sincos(share * core::f64::consts::TAU);
    (center.0 + radius * sin, center.1 - radius * cos)
}

/// Twice the signed area of a triangle, positive if its corners are in clockwise order.
fn cross(o: Point, a: Point, b: Point) -> f64 {
    (a.0 - o.0) * (b.1 - o.1) - (a.1 - o.1) * (b.0 - o.0)
}

/// The corners of the convex hull in clockwise order, found by gift wrapping.
pub(super) fn hull(points: &[Point]) -> alloc::vec::Vec<Point> {
    let mut corners = alloc::vec::Vec::new();
    let first = points.iter().copied().reduce(|a, b| if b < a { b } else { a });
    let Some(first) = first else { return corners };
    let mut here = first;
    while corners.len() <= points.len() {
        corners.push(here);
        let mut next = here;
        for &p in points {
            let turn = cross(here, next, p);
            let further = distance(here, p) > distance(here, next);
            // Prefer a point to the left of the current edge, or a collinear one that is further
            // away.
            if turn < -1e-9 || turn <= 1e-9 && further {
                next = p;
            }
        }
        if next == first || next == here {
            break;
        }
        here = next;
    }
    corners
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn points_on_a_circle_match_sin_and_cos() {
        for k in 0..=1000 {
            let share = f64::from(k) / 1000.0;
            let angle = core::f64::consts::TAU * share;
            let (x, y) = around((0.0, 0.0), 1.0, share);
            assert!((x - libm::sin(angle)).abs() < 1e-6 && (y + libm::cos(angle)).abs() < 1e-6);
        }
        assert_eq!(around((5.0, 5.0), 2.0, 0.0), (5.0, 3.0));
    }

    #[test]
    fn the_hull_holds_every_point() {
        let points = [(0.0, 0.0), (4.0, 0.0), (2.0, 0.0), (4.0, 4.0), (0.0, 4.0), (2.0, 2.0)];
        let corners = hull(&points);
        assert_eq!(corners.len(), 4);
        for p in points {
            for i in 0..corners.len() {
                assert!(cross(corners[i], corners[(i + 1) % corners.len()], p) >= 0.0);
            }
        }
        assert_eq!(hull(&[]), []);
        assert_eq!(hull(&[(1.0, 1.0), (1.0, 1.0)]), [(1.0, 1.0)]);
        assert_eq!(hull(&[(1.0, 1.0), (3.0, 1.0), (2.0, 1.0)]), [(1.0, 1.0), (3.0, 1.0)]);
    }

    #[test]
    fn the_nearest_point_of_a_segment_stays_on_it() {
        assert_eq!(nearest((5.0, 3.0), (0.0, 0.0), (10.0, 0.0)), (5.0, 0.0));
        assert_eq!(nearest((-5.0, 3.0), (0.0, 0.0), (10.0, 0.0)), (0.0, 0.0));
        assert_eq!(nearest((5.0, 3.0), (2.0, 2.0), (2.0, 2.0)), (2.0, 2.0));
    }
}
