//! The route of a call, and a router for calls between cards that the layered layout has not lined
//! up.

use crate::diagram::figure::geometry::{Path, crossing, extent, grown, mid, on_axis, union};
use crate::diagram::ink::{around, centre};
use crate::place::{Area, meet};
use crate::plane::{Point, distance, moved};
use alloc::vec;
use alloc::vec::Vec;

/// A bend is approximated by this many segments.
const STEPS: u8 = 8;
/// How far a detour stays from the cards that it passes.
const CLEARANCE: f64 = 20.0;
/// The shortest run that has room for an arrowhead.
const RUN_MIN: f64 = 10.0;
/// How far apart the ends of two calls are on one side of a card, if it has the room.
const PORT_PITCH: f64 = 15.0;
/// Each card that a route crosses costs as much as this length.
const CROSSING_COST: f64 = 2_000.0;
const HEADINGS: [Point; 4] = [(1.0, 0.0), (0.0, 1.0), (-1.0, 0.0), (0.0, -1.0)];

/// A point of a route, and the direction in which the route passes it.
pub type Gate = (Point, Point);

/// The gates of a call, from caller to callee. Cubic curves join them.
#[derive(Clone, Default)]
pub struct Route(pub Vec<Gate>);

/// How far a point is ahead of a gate.
fn ahead((at, heading): Gate, point: Point) -> f64 {
    (point.0 - at.0) * heading.0 + (point.1 - at.1) * heading.1
}

fn axis_of(heading: Point) -> usize {
    usize::from(heading.0 == 0.0)
}

/// The control points of the curve between two gates.
pub fn controls(from: Gate, to: Gate) -> [Point; 2] {
    [moved(from.0, from.1, ahead(from, to.0) / 2.0), moved(to.0, to.1, ahead(to, from.0) / 2.0)]
}

impl Route {
    pub fn flattened(&self) -> Path {
        let mut points = vec![self.0[0].0];
        for &[one, next] in self.0.array_windows() {
            let ([b, c], a, d) = (controls(one, next), one.0, next.0);
            let steps = if b == c { 1 } else { STEPS };
            points.extend((1..=steps).map(|step| {
                let t = f64::from(step) / f64::from(steps);
                let s = 1.0 - t;
                let mix =
                    |a, b, c, d| s * s * (s * a + 3.0 * t * b) + t * t * (3.0 * s * c + t * d);
                (mix(a.0, b.0, c.0, d.0), mix(a.1, b.1, c.1, d.1))
            }));
        }
        Path(points)
    }

    pub fn bounds(&self) -> Area {
        self.0.iter().map(|it| around(it.0, 1.0, 1.0)).reduce(union).unwrap_or_default()
    }

    /// The cards that it passes through.
    pub fn crossed(&self, cards: &[Area]) -> Vec<Area> {
        let (path, bounds) = (self.flattened(), self.bounds());
        let is_crossed = |card: &&Area| {
            let inside = grown(**card, -1.0);
            meet(card, &bounds) && path.segments().any(|(a, b)| crossing(a, b, inside).is_some())
        };
        cards.iter().filter(is_crossed).copied().collect()
    }
}

/// Finds routes among cards.
pub struct Router<'a> {
    pub cards: &'a [Area],
    /// The area that a route should stay inside.
    pub bounds: Area,
    /// The direction of flow, which routes prefer.
    pub axis: usize,
    /// The endpoints of the existing routes.
    pub ports: Vec<Point>,
}

impl Router<'_> {
    /// The shortest of the straight, bent and U-shaped routes that cross the fewest cards.
    pub fn route(&mut self, from: Area, to: Area) -> Route {
        let mut routes = Vec::new();
        let (mut towards_start, mut towards_end) = (centre(from), centre(to));
        if from == to {
            // A call from a part to itself leaves on one side of the middle, and returns on the
            // other.
            let middles = HEADINGS.map(|it| self.port(from, it, towards_end));
            self.ports.extend(middles);
            (towards_start, towards_end) = ((from[0], from[1]), (from[2], from[3]));
        }
        let ends = HEADINGS.map(|it| self.port(to, (-it.0, -it.1), towards_start));
        for leaves in HEADINGS {
            let start = (self.port(from, leaves, towards_end), leaves);
            for (end, arrives) in ends.into_iter().zip(HEADINGS) {
                if arrives == (-leaves.0, -leaves.1) {
                    routes.extend(self.u_turns(start, (end, arrives)));
                } else if ahead(start, end).min(-ahead((end, arrives), start.0)) >= RUN_MIN {
                    let direct = Route(vec![start, (end, arrives)]);
                    routes.extend(self.detours(&direct).into_iter().flatten());
                    routes.push(direct);
                }
            }
        }
        let costs = routes.into_iter().map(|route| (self.cost(&route), route));
        let best = costs.min_by(|a, b| a.0.total_cmp(&b.0)).map(|it| it.1).unwrap_or_default();
        self.ports.extend(best.0.first().into_iter().chain(best.0.last()).map(|gate| gate.0));
        best
    }

    fn cost(&self, route: &Route) -> f64 {
        let is_outside = union(self.bounds, route.bounds()) != self.bounds;
        let crossings = route.crossed(self.cards).len() + 2 * usize::from(is_outside);
        let turned = route.0.iter().filter(|gate| axis_of(gate.1) != self.axis).count();
        // Penalise a steep bend, because it would run along the sides of the cards.
        let steepness = route.0.array_windows().map(|&[one, next]| {
            let run = ahead(one, next.0).min(-ahead(next, one.0));
            distance(one.0, next.0) / run.max(1.0)
        });
        route.flattened().length()
            + CROSSING_COST * crossings as f64
            + 25.0 * turned as f64
            + 12.0 * steepness.sum::<f64>()
    }

    /// The free point that is nearest to the middle of the side of a card that faces `outwards`.
    fn port(&self, card: Area, outwards: Point, other: Point) -> Point {
        let axis = axis_of(outwards);
        let side = card[axis + 2 * usize::from(outwards.0 + outwards.1 > 0.0)];
        let (middle, reach) = (mid(card, 1 - axis), extent(card)[1 - axis] / 2.0 - 7.0);
        let pitch = PORT_PITCH.copysign(<[f64; 2]>::from(other)[1 - axis] - middle);
        let offsets = [0.0, 1.0, -1.0, 2.0, -2.0, 3.0, -3.0].map(|it| it * pitch);
        let mut all = offsets.into_iter().filter(|it| it.abs() <= reach);
        let point = |offset: f64| on_axis(axis, side, middle + offset);
        let is_free = |it: &f64| self.ports.iter().all(|port| distance(*port, point(*it)) >= 11.0);
        point(all.find(is_free).unwrap_or(0.0))
    }

    /// The routes that pass on either side of the cards in a direct route's way.
    fn detours(&self, direct: &Route) -> Option<[Route; 2]> {
        let [start, end] = direct.0[..] else { return None };
        let block = direct.crossed(self.cards).into_iter().reduce(union)?;
        let axis = axis_of(start.1);
        let mut sides = [block[axis], block[axis + 2]];
        sides.rotate_left(usize::from(start.1.0 + start.1.1 < 0.0));
        let lanes = [block[1 - axis] - CLEARANCE, block[3 - axis] + CLEARANCE];
        let gates = lanes.map(|lane| sides.map(|along| (on_axis(axis, along, lane), start.1)));
        let fits =
            start.1 == end.1 && ahead(start, gates[0][0].0).min(ahead(gates[0][1], end.0)) > 0.0;
        fits.then(|| gates.map(|[first, last]| Route(vec![start, first, last, end])))
    }

    /// The routes that leave and arrive on the same side: close by, and beyond all cards between.
    fn u_turns(&self, start: Gate, end: Gate) -> [Route; 2] {
        let (axis, outwards) = (axis_of(start.1), start.1);
        let [from, to] = [start.0, end.0].map(|it| <[f64; 2]>::from(it)[1 - axis]);
        let between = self
            .cards
            .iter()
            .filter(|it| it[1 - axis] < from.max(to) && it[3 - axis] > from.min(to));
        let corners = between.flat_map(|it| [(it[0], it[1]), (it[2], it[3])]);
        let near = ahead(start, end.0).max(0.0);
        let far = corners.map(|it| ahead(start, it)).fold(near, f64::max);
        let heading = on_axis(axis, 0.0, (to - from).signum());
        let radius = CLEARANCE.min((to - from).abs() / 2.0);
        [near, far].map(|out| {
            let corner = moved(start.0, outwards, out + CLEARANCE);
            let mut lane = [radius, (to - from).abs() - radius]
                .map(|it| (moved(corner, heading, it), heading))
                .to_vec();
            lane.dedup();
            Route([&[start][..], &lane, &[end]].concat())
        })
    }
}
