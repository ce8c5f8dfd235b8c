//! Routes links and messages as quadratic Bézier curves. A path that would pass under a third node
//! curves around it. Routes depend on the nodes' positions, not on the current time.

use super::layout::{Layout, Outline};
use super::plane::{Point, clipped, direction, distance, middle, moved, nearest, right_of};
use libm::sqrt;

/// The start, control point and end. The curve is straight if the control point is the midpoint.
pub(super) type Curve = [Point; 3];

/// The gap that a curved path tries to keep from other nodes, in px.
const CLEARANCE: f64 = 16.0;

/// The curve's point at `u`.
pub(super) fn point_at(curve: &Curve, u: f64) -> Point {
    blend(curve, u, u)
}

/// The curve's blossom (polar form). For `u == v` it is the point at `u`. Otherwise it is the
/// control point of the segment from `u` to `v`.
pub(super) fn blend([a, c, b]: &Curve, u: f64, v: f64) -> Point {
    let (p, q, r) = ((1.0 - u) * (1.0 - v), u * (1.0 - v) + v * (1.0 - u), u * v);
    (p * a.0 + q * c.0 + r * b.0, p * a.1 + q * c.1 + r * b.1)
}

/// Smallest distance from the curve to any third node's outer edge.
fn clearance(layout: &Layout, curve: &Curve, a: usize, b: usize) -> f64 {
    const PIECES: usize = 12;
    let mut least = f64::MAX;
    for (i, spot) in layout.spots.iter().enumerate() {
        if i == a || i == b {
            continue;
        }
        let mut from = curve[0];
        for k in 1..=PIECES {
            let to = point_at(curve, k as f64 / PIECES as f64);
            least = least.min(distance(spot.at, nearest(spot.at, from, to)) - spot.outer());
            from = to;
        }
    }
    least
}

/// The curve between the centres of two nodes; the same for both directions.
fn center_line(layout: &Layout, a: usize, b: usize) -> Curve {
    let (p, q) = (layout.spots[a].at, layout.spots[b].at);
    let straight = [p, middle(p, q), q];
    // In a grid, paths cannot avoid other nodes, so they stay straight.
    if layout.grid || layout.regions.separate(a, b) || clearance(layout, &straight, a, b) >= 2.0 {
        return straight;
    }
    let side = right_of(direction(p, q));
    let away =
        (straight[1].0 - layout.center.0) * side.0 + (straight[1].1 - layout.center.1) * side.1;
    // Prefer to bend a client's path outwards, and a path between servers into the ring.
    let outwards = !(layout.spots[a].server && layout.spots[b].server);
    let first = if (away >= 0.0) == outwards { 1.0 } else { -1.0 };
    let (mut best, mut most) = (straight, f64::MIN);
    for (sign, bonus) in [(first, 10.0), (-first, 0.0)] {
        for step in 1..=45 {
            // The score rewards clearance and penalises bending. Stop once it can no longer
            // improve.
            let far = f64::from(step);
            if CLEARANCE - 0.35 * far + bonus < most {
                break;
            }
            let curve = [p, moved(straight[1], side, sign * far * 8.0), q];
            let seen = trimmed(layout, &curve, a, b);
            if outside(layout, a, b, point_at(&seen, 0.5)) {
                break;
            }
            let score = clearance(layout, &seen, a, b).min(CLEARANCE) - 0.35 * far + bonus;
            if score > most {
                (best, most) = (curve, score);
            }
        }
    }
    best
}

/// Whether a curve through this point would take messages too near the edge. A curve between two
/// nodes of one region must stay in that region.
fn outside(layout: &Layout, a: usize, b: usize, (x, y): Point) -> bool {
    const EDGE: f64 = 15.0;
    let frame = layout.regions.frame_of(a).and(layout.regions.frame_of(b));
    let [left, top, right, bottom] = frame.unwrap_or(layout.area);
    let lowest = (bottom - 3.0).min(layout.ring.height - EDGE);
    x < left + 4.0 || y < top + EDGE || x > right - EDGE || y > lowest
}

/// The distance from a node's centre to its outline in direction `d`.
fn edge(layout: &Layout, i: usize, d: Point) -> f64 {
    let spot = &layout.spots[i];
    match spot.outline {
        Outline::Circle => spot.outer(),
        _ => spot.r / d.0.abs().max(d.1.abs()),
    }
}

/// The centre line from `from` to `to`. Both directions get the same curve, reversed.
fn ordered(layout: &Layout, from: usize, to: usize) -> Curve {
    let [p, c, q] = center_line(layout, from.min(to), from.max(to));
    if from <= to { [p, c, q] } else { [q, c, p] }
}

/// Shortens a centre line so that it starts and ends just outside the two nodes.
fn trimmed(layout: &Layout, [p, c, q]: &Curve, a: usize, b: usize) -> Curve {
    let (out, back) = (direction(*p, *c), direction(*q, *c));
    let (start, end) = (edge(layout, a, out) + 4.0, edge(layout, b, back) + 4.0);
    let (start, end) = fitted(start, end, distance(*p, *q) - 8.0);
    [moved(*p, out, start), *c, moved(*q, back, end)]
}

/// The curve of a link.
pub(super) fn link(layout: &Layout, a: usize, b: usize) -> Curve {
    between_columns(layout, a, b).unwrap_or_else(|| trimmed(layout, &ordered(layout, a, b), a, b))
}

/// A straight link between the facing sides of nodes in different columns, unless a node blocks it.
fn between_columns(layout: &Layout, a: usize, b: usize) -> Option<Curve> {
    let (d, p, q) = (layout.downstream?, layout.spots[a].at, layout.spots[b].at);
    let along = (q.0 - p.0) * d.0 + (q.1 - p.1) * d.1;
    let (out, back) = (edge(layout, a, d) + 3.0, edge(layout, b, d) + 3.0);
    let (start, end) = (moved(p, d, out * along.signum()), moved(q, d, -back * along.signum()));
    let way = [start, middle(start, end), end];
    let is_clear = || layout.grid || clearance(layout, &way, a, b) >= -2.0;
    (along.abs() > out + back + 12.0 && is_clear()).then_some(way)
}

/// The path of a message in flight. In a space-time view it runs from lane to lane.
pub(super) fn flight(layout: &Layout, flight: &crate::view::MessageView) -> Curve {
    let (from, to) = (usize::from(flight.from), usize::from(flight.to));
    if let Some(corridor) = layout.corridor {
        return along_corridor(layout, corridor, from, to);
    }
    let Some(axis) = layout.axis else { return message(layout, from, to) };
    let start = (axis.clamped(flight.sent_us), layout.spots[from].at.1);
    let end = (axis.x(flight.planned_us), layout.spots[to].at.1);
    [start, middle(start, end), end]
}

/// The path of a message through the corridor. Rightward messages travel below leftward ones.
fn along_corridor(layout: &Layout, corridor: f64, from: usize, to: usize) -> Curve {
    const SYMBOL_RADIUS: f64 = 10.0;
    let endpoint = |node: usize| {
        let spot = &layout.spots[node];
        (spot.at.0, spot.at.1 + (corridor - spot.at.1).signum() * (spot.outer() + SYMBOL_RADIUS))
    };
    let (start, end) = (endpoint(from), endpoint(to));
    let (x, y) = middle(start, end);
    let lane = corridor + if start.0 < end.0 { 5.0 } else { -9.0 };
    [start, (x, 2.0 * lane - y), end]
}

/// The path of a message. It is offset to the right of the link, so that the two directions do not
/// overlap, and stops just short of the receiver.
pub(super) fn message(layout: &Layout, from: usize, to: usize) -> Curve {
    let [p, c, q] = ordered(layout, from, to);
    let (lane, stop) = layout.lane();
    // The distance along the line at which the offset path meets the circle of radius `edge +
    // stop`.
    let reach = |i: usize, d: Point| {
        let radius = edge(layout, i, d) + stop;
        sqrt((radius * radius - lane * lane).max(0.0))
    };
    let (out, back) = (direction(p, c), direction(c, q));
    let (start, end) = fitted(reach(from, out), reach(to, back), distance(p, q) - 12.0);
    let start = moved(moved(p, out, start), right_of(out), lane);
    let end = moved(moved(q, back, -end), right_of(back), lane);
    if let Some(frame) = layout.regions.frame_of(from).filter(|_| layout.regions.separate(from, to))
    {
        // A message to another region gets no further than the edge of its own.
        let (_, edge) = clipped(start, direction(start, end), frame);
        return [start, middle(start, edge), edge];
    }
    let straight = distance(c, middle(p, q)) < 1e-6;
    // A client's curve has little room, so both directions stay close to the link.
    let both = layout.spots[from].server && layout.spots[to].server;
    let across = if both { lane } else { 6.0 - lane };
    let control =
        if straight { middle(start, end) } else { moved(c, right_of(direction(p, q)), across) };
    [start, control, end]
}

/// Scales two margins down, if necessary, so that their sum is at most `room`.
fn fitted(a: f64, b: f64, room: f64) -> (f64, f64) {
    if a + b <= room { (a, b) } else { (room.max(0.0) * a / (a + b), room.max(0.0) * b / (a + b)) }
}
