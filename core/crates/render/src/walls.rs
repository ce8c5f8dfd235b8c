//! Partitions: a straight hatched wall between a group and the rest, or a hatched border around
//! the nodes of a group, and the ways between them, where no straight wall divides it from the
//! others. Neither ever runs through a node.
//! Never decides who reaches whom; the view says that.

use super::layout::{Layout, Outline, Spot};
use super::pen::{Anchor, Pen};
use super::place::{Area, client_area, meet, trouble};
use super::plane::{
    Point, around, direction, distance, hull, middle, moved, nearest, right_of, within,
};
use super::route;
use crate::view::StageView;
use alloc::vec::Vec;

const THICK: f64 = 12.0;
/// Distance of the walls' ends from the drawing's edge.
const INSET: f64 = 12.0;
/// tan 35°, the slant of the hatching to the wall.
const SLANT: f64 = 0.7;

/// A straight wall through `at`, `normal` pointing to the group.
pub(super) struct Wall {
    at: Point,
    normal: Point,
    /// Half the distance between the two sides.
    pub margin: f64,
}

impl Wall {
    /// Signed distance of a point, positive on the group's side.
    pub fn side(&self, p: Point) -> f64 {
        (p.0 - self.at.0) * self.normal.0 + (p.1 - self.at.1) * self.normal.1
    }
}

/// The wall with the largest margin: it halves the shortest way between the two hulls.
/// None when the hulls meet.
pub(super) fn separate(group: &[Point], rest: &[Point]) -> Option<Wall> {
    let (g, r) = (hull(group), hull(rest));
    let mut best: Option<(f64, Point, Point)> = None;
    let mut offer = |p: Point, q: Point| {
        let length = distance(p, q);
        // A hair's difference is not a reason to choose: the first of equals stays.
        if best.is_none_or(|(least, _, _)| length < least - 1e-6) {
            best = Some((length, p, q));
        }
    };
    for &p in &g {
        for i in 0..r.len() {
            offer(p, nearest(p, r[i], r[(i + 1) % r.len()]));
        }
    }
    for &q in &r {
        for i in 0..g.len() {
            offer(nearest(q, g[i], g[(i + 1) % g.len()]), q);
        }
    }
    let (length, p, q) = best?;
    if length < 1.0 {
        return None;
    }
    let wall = Wall { at: middle(p, q), normal: direction(q, p), margin: length / 2.0 };
    let apart = g.iter().all(|&p| wall.side(p) > 0.5) && r.iter().all(|&q| wall.side(q) < -0.5);
    apart.then_some(wall)
}

/// The two ends of the line through `at` within a rectangle.
fn clipped(at: Point, d: Point, [left, top, right, bottom]: [f64; 4]) -> (Point, Point) {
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

/// What parts a group from the others.
pub(super) struct Barrier {
    /// Its place among the view's groups.
    group: usize,
    /// A straight wall and its ends; none where only a border can be drawn.
    wall: Option<(Wall, Point, Point)>,
}

impl Barrier {
    /// Whether what is written there would lie on the wall.
    pub fn crosses(&self, [left, top, right, bottom]: &Area) -> bool {
        let Some((wall, from, to)) = &self.wall else { return false };
        let (half, at) = (
            ((right - left) / 2.0, (bottom - top) / 2.0),
            ((left + right) / 2.0, (top + bottom) / 2.0),
        );
        let (d, n) = (direction(*from, *to), wall.normal);
        let reach = |v: Point| half.0 * v.0.abs() + half.1 * v.1.abs() + THICK / 2.0;
        let along = (at.0 - from.0) * d.0 + (at.1 - from.1) * d.1;
        wall.side(at).abs() < reach(n)
            && along > -reach(d)
            && along < distance(*from, *to) + reach(d)
    }
}

/// How far the border around a node reaches, for what stands beside it.
pub(super) fn reach(barriers: &[Barrier], view: &StageView, node: usize) -> f64 {
    if barriers.is_empty() {
        return 0.0;
    }
    let has = |group: &[u16]| group.iter().any(|&member| usize::from(member) == node);
    let bordered = |barrier: &Barrier| barrier.wall.is_none() && has(&view.groups[barrier.group]);
    if barriers.iter().any(bordered) { AROUND } else { 0.0 }
}

/// Whether a wall runs through no node; it may cross the track of a timer. In a grid they stand so
/// near that it may touch a node, too.
fn is_free(layout: &Layout, wall: &Wall) -> bool {
    let reach = |spot: &Spot| if spot.server { spot.r + 2.5 } else { spot.outer() };
    layout.grid || layout.spots.iter().all(|spot| wall.side(spot.at).abs() > reach(spot))
}

/// How the groups of the partition in force are parted.
pub(super) fn barriers(view: &StageView, layout: &Layout) -> Vec<Barrier> {
    let places = |group: &[u16]| -> Vec<Point> {
        group.iter().filter_map(|&i| layout.spots.get(usize::from(i))).map(|s| s.at).collect()
    };
    let mut built: Vec<Barrier> = Vec::new();
    if view.groups.len() < 2 {
        return built;
    }
    for (i, group) in view.groups.iter().enumerate().skip(1) {
        let rest = view.groups.iter().enumerate().filter(|(k, _)| *k != i);
        let others: Vec<Point> = rest.flat_map(|(_, other)| places(other)).collect();
        let points = places(group);
        if points.is_empty() || others.is_empty() {
            continue;
        }
        let wall = separate(&points, &others).filter(|wall| is_free(layout, wall));
        built.push(match wall {
            Some(wall) => {
                let (from, to) = ends(layout, &wall, &built);
                Barrier { group: i, wall: Some((wall, from, to)) }
            }
            // Of two groups that cross, the smaller is bordered.
            None if view.groups.len() == 2 && view.groups[0].len() < group.len() => {
                Barrier { group: 0, wall: None }
            }
            None => Barrier { group: i, wall: None },
        });
    }
    built
}

/// Writes all walls and borders; counts keep clear of the `taken` areas.
pub(super) fn write(
    pen: &mut Pen,
    view: &StageView,
    layout: &Layout,
    barriers: &[Barrier],
    taken: &[Area],
) {
    for barrier in barriers {
        let group = &view.groups[barrier.group];
        let Some((wall, from, to)) = &barrier.wall else {
            border(pen, layout, group, taken);
            continue;
        };
        bar(pen, *from, *to, thickness(layout, wall) / 2.0);
        let mut side = |group, normal| {
            let at = count_place(layout, (*from, *to), normal, taken);
            count(pen, layout, servers(layout, group), at);
        };
        side(group, wall.normal);
        if view.groups.len() == 2 {
            side(&view.groups[0], right_of(right_of(wall.normal)));
            grips(pen, *from, *to);
        }
    }
}

fn servers(layout: &Layout, group: &[u16]) -> usize {
    let votes = |spot: &Spot| {
        spot.server && (spot.outline != Outline::Store || layout.voters == layout.servers)
    };
    group.iter().filter(|&&i| layout.spots.get(usize::from(i)).is_some_and(votes)).count()
}

/// "3 of 5", in ink when it is a majority; nothing where a node would hide it.
fn count(pen: &mut Pen, layout: &Layout, n: usize, at: Point) {
    let words: Body = ([at.0 - 17.0, at.1 - 4.0, at.0 + 17.0, at.1 + 4.0], 0.0);
    if layout.spots.iter().any(|spot| gap(&words, &itself(spot)) < 0.0) {
        return;
    }
    let class =
        if 2 * n > layout.voters { "hb-count hb-halo hb-fi" } else { "hb-count hb-halo hb-f2" };
    pen.open_label(class, (at.0, at.1 + 4.5), 13.0, Anchor::Middle);
    pen.int(n as u64).raw(" of ").int(layout.voters as u64).raw("</text>");
}

/// The part of a wall that is drawn: within the drawing, not through the group that an
/// earlier wall shuts off, and not over a client.
fn ends(layout: &Layout, wall: &Wall, built: &[Barrier]) -> (Point, Point) {
    let d = right_of(wall.normal);
    let d = if d.0 < 0.0 || (d.0 == 0.0 && d.1 < 0.0) { (-d.0, -d.1) } else { d };
    let inside = [INSET + 8.0, INSET, layout.ring.width - INSET, layout.floor - INSET];
    let (mut from, mut to) = clipped(wall.at, d, inside);
    for (earlier, ..) in built.iter().filter_map(|barrier| barrier.wall.as_ref()) {
        let (a, b) = (earlier.side(from), earlier.side(to));
        if (a > 0.0) != (b > 0.0) {
            let meeting = moved(from, d, distance(from, to) * a / (a - b));
            *(if a > 0.0 { &mut from } else { &mut to }) = meeting;
        }
    }
    let length = distance(from, to);
    let mut start = 0.0;
    for (i, spot) in layout.spots.iter().enumerate() {
        if spot.server {
            continue;
        }
        let [left, top, right, bottom] = client_area(layout, i);
        let mut along = 0.0;
        // Clients stand at the left, where the wall begins.
        while along < length / 2.0 {
            let (x, y) = moved(from, d, along);
            if x > left - 10.0 && x < right + 10.0 && y > top - 10.0 && y < bottom + 10.0 {
                start = f64::max(start, along + 4.0);
            }
            along += 4.0;
        }
    }
    (moved(from, d, start), to)
}

/// Where one side's count stands, `normal` pointing there: near the wall's right end, else as near
/// to that and to the wall as nothing is in the way.
fn count_place(layout: &Layout, ends: (Point, Point), normal: Point, taken: &[Area]) -> Point {
    let (from, to) = ends;
    let d = direction(to, from);
    let inwards = 22.0 * d.0.abs() + 9.0 * d.1.abs();
    let away = 22.0 * normal.0.abs() + 9.0 * normal.1.abs() + THICK / 2.0 + 3.0;
    let (mut best, mut least) = (to, f64::MAX);
    for step in 0..80 {
        let (along, across) = (f64::from(step % 20) * 18.0, f64::from(step / 20) * 9.0);
        if along + 2.0 * inwards < distance(from, to) {
            let place = moved(moved(to, d, along + inwards), normal, away + across);
            let bad = count_trouble(layout, place, taken) + (along + across) / 64.0;
            if bad < least {
                (best, least) = (place, bad);
            }
        }
    }
    best
}

/// Where nodes stand close a wall is thinner than the way between their rings.
fn thickness(layout: &Layout, wall: &Wall) -> f64 {
    let reach = layout.spots.iter().filter(|s| s.server).map(Spot::outer).fold(0.0, f64::max);
    within(2.0 * (wall.margin - reach - 1.0), 4.0, THICK)
}

/// What a hand takes hold of at the ends of the only wall, each with a target for a finger.
fn grips(pen: &mut Pen, from: Point, to: Point) {
    for end in [from, to] {
        pen.circle("hb-reach", end, 22.0).circle("hb-grip", end, 7.0);
    }
}

/// A bar with hatching at 35 degrees to it.
fn bar(pen: &mut Pen, from: Point, to: Point, half: f64) {
    let (d, length) = (direction(from, to), distance(from, to));
    let corner = |along: f64, across: f64| moved(moved(from, d, along), right_of(d), across);
    pen.raw("<path class=\"hb-wall\" d=\"M").point(corner(0.0, -half));
    for (along, across) in [(length, -half), (length, half), (0.0, half)] {
        pen.raw("L").point(corner(along, across));
    }
    pen.raw("Z\"/><path class=\"hb-hatch hb-si\" d=\"");
    let lean = 2.0 * half / SLANT;
    let mut along = 1.0;
    while along < length + lean {
        // A stroke rises from one long side to the other, cut off at both ends.
        let (a, b) = ((along - lean).max(0.0), along.min(length));
        let height = |x: f64| half - (x - (along - lean)) / lean * 2.0 * half;
        pen.stroke(corner(a, height(a)), corner(b, height(b)));
        along += 8.0;
    }
    pen.raw("\"/>");
}

/// What belongs to a node: a rectangle, and how far it reaches around it.
type Body = (Area, f64);

/// A node itself.
fn itself(spot: &Spot) -> Body {
    let ((x, y), r) = (spot.at, spot.r);
    if spot.server { ([x, y, x, y], spot.outer()) } else { ([x - r, y - r, x + r, y + r], 0.0) }
}

/// A node, and what is written under a client.
fn body(layout: &Layout, i: usize) -> Body {
    let spot = &layout.spots[i];
    if spot.server { itself(spot) } else { (client_area(layout, i), 0.0) }
}

/// How far two bodies are from each other; less than 0 when they meet.
fn gap((a, near): &Body, (b, far): &Body) -> f64 {
    let across = f64::max(a[0] - b[2], b[0] - a[2]).max(0.0);
    let along = f64::max(a[1] - b[3], b[1] - a[3]).max(0.0);
    distance((0.0, 0.0), (across, along)) - near - far
}

/// The hull of all that is so near to these points.
fn grown(points: &[Point], by: f64) -> Vec<Point> {
    let mut all = Vec::with_capacity(points.len() * 32);
    for &point in points {
        all.extend((0..32).map(|k| around(point, by, f64::from(k) / 32.0)));
    }
    hull(&all)
}

/// A border keeps so far from a node of another group.
const CLEAR: f64 = 3.0;
/// From a node to the border around it.
const AROUND: f64 = 15.0;
/// Half the width of the narrowest and of the widest way between two nodes of a group.
const WAY: (f64, f64) = (5.0, 13.0);
/// How far the hatching of a border goes inwards.
const DEPTH: f64 = 4.0;

/// A group's pieces: each node with room around it, and the shortest ways that join them all.
/// None touches a node of another group: where there is no such way, a node stands apart.
fn pieces(layout: &Layout, group: &[usize]) -> Vec<Vec<Point>> {
    let others: Vec<Body> =
        (0..layout.spots.len()).filter(|i| !group.contains(i)).map(|i| body(layout, i)).collect();
    let room =
        |of: &Body| others.iter().map(|other| gap(of, other)).fold(f64::MAX, f64::min) - CLEAR;
    let mut pieces = Vec::new();
    let mut ways = Vec::new();
    for (k, &a) in group.iter().enumerate() {
        let mut of = body(layout, a);
        if room(&of) < 1.0 {
            // What is written under a client may reach to a node: then its square has to do.
            of = itself(&layout.spots[a]);
        }
        let [left, top, right, bottom] = of.0;
        let corners = [(left, top), (right, top), (right, bottom), (left, bottom)];
        let mut piece = grown(&corners, of.1 + within(room(&of), 1.0, AROUND));
        for p in &mut piece {
            // A client stands near the edges.
            *p = (within(p.0, 2.0, layout.ring.width - 2.0), within(p.1, 2.0, layout.floor - 2.0));
        }
        pieces.push(piece);
        for &b in &group[k + 1..] {
            let way = route::link(layout, a, b);
            let bowed = distance(way[1], middle(way[0], way[2])) > 1.0;
            let steps = if bowed { 8 } else { 1 };
            let points: Vec<Point> = (0..=steps)
                .map(|k| route::point_at(&way, f64::from(k) / f64::from(steps)))
                .collect();
            // Looked at in small steps, for a straight way has only ends.
            let free = (0..=24)
                .map(|k| route::point_at(&way, f64::from(k) / 24.0))
                .map(|(x, y)| room(&([x, y, x, y], 0.0)))
                .fold(WAY.1, f64::min);
            if free >= WAY.0 {
                let length = distance(way[0], way[1]) + distance(way[1], way[2]);
                ways.push((length, a, b, free, points));
            }
        }
    }
    ways.sort_by_key(|way| way.0 as u64);
    // Which nodes are joined already: those with the same number.
    let mut joined: Vec<usize> = (0..layout.spots.len()).collect();
    for (_, a, b, free, points) in ways {
        let (from, to) = (joined[a], joined[b]);
        if from != to {
            pieces.extend(points.windows(2).map(|ends| grown(ends, free)));
            joined.iter_mut().filter(|part| **part == from).for_each(|part| *part = to);
        }
    }
    pieces
}

/// Whether a point lies within a hull, and not on its edge.
fn holds(hull: &[Point], p: Point) -> bool {
    (0..hull.len()).all(|i| {
        let (a, d) = (hull[i], direction(hull[i], hull[(i + 1) % hull.len()]));
        (p.1 - a.1) * d.0 - (p.0 - a.0) * d.1 > 0.4
    })
}

/// Dotted border with short hatching strokes around a group's nodes and the ways between them.
fn border(pen: &mut Pen, layout: &Layout, group: &[u16], taken: &[Area]) {
    let places = group.iter().map(|&i| usize::from(i));
    let members: Vec<usize> = places.filter(|&i| i < layout.spots.len()).collect();
    if layout.grid {
        // So many stand there that ways between them would hide the others.
        for &i in &members {
            pen.circle("hb-border", layout.spots[i].at, layout.spots[i].outer() + 2.0);
        }
        return;
    }
    let pieces = pieces(layout, &members);
    let (mut dots, mut hatch) = (Pen::default(), Pen::default());
    for (k, piece) in pieces.iter().enumerate() {
        let covered = |p| pieces.iter().enumerate().any(|(i, other)| i != k && holds(other, p));
        let (mut ahead, mut drawn, mut even) = (0.0, false, false);
        for (i, &a) in piece.iter().enumerate() {
            let b = piece[(i + 1) % piece.len()];
            let (d, length) = (direction(a, b), distance(a, b));
            while ahead < length {
                let p = moved(a, d, ahead);
                let seen = !covered(p);
                if seen {
                    dots.raw(if drawn { "L" } else { "M" }).point(p);
                }
                if seen && even {
                    // Leaning back by 35 degrees.
                    let start = moved(p, right_of(d), 2.0);
                    hatch.stroke(start, moved(moved(start, d, DEPTH / SLANT), right_of(d), DEPTH));
                }
                (drawn, even) = (seen, !even);
                ahead += 4.5;
            }
            ahead -= length;
        }
    }
    pen.path("hb-border", &dots.out).path("hb-hatch hb-si", &hatch.out);
    let at = border_count(layout, &members, &pieces, taken);
    count(pen, layout, servers(layout, group), at);
}

/// Where the count of a bordered group stands: right outside of its border, where nothing is in
/// the way.
fn border_count(
    layout: &Layout,
    members: &[usize],
    pieces: &[Vec<Point>],
    taken: &[Area],
) -> Point {
    let (mut best, mut least) = (layout.center, f64::MAX);
    // Pieces begin with one for each member.
    for (&i, piece) in members.iter().zip(pieces) {
        if !layout.spots[i].server && members.iter().any(|&other| layout.spots[other].server) {
            continue;
        }
        for &corner in piece.iter().step_by(2) {
            let d = direction(layout.spots[i].at, corner);
            let p = moved(corner, d, 5.0 + 19.0 * d.0.abs() + 7.0 * d.1.abs());
            let crosses = pieces
                .iter()
                .any(|piece| [-17.0, 0.0, 17.0].iter().any(|x| holds(piece, (p.0 + x, p.1))));
            let bad = count_trouble(layout, p, taken) + if crosses { 60.0 } else { 0.0 };
            if bad < least {
                (best, least) = (p, bad);
            }
        }
    }
    best
}

/// What is in the way of a count at this place.
fn count_trouble(layout: &Layout, p: Point, taken: &[Area]) -> f64 {
    let area = [p.0 - 19.0, p.1 - 6.0, p.0 + 19.0, p.1 + 6.0];
    let others = taken.iter().filter(|other| meet(&area, other)).count();
    trouble(layout, &area, usize::MAX) + 30.0 * others as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ring(n: usize) -> Vec<Point> {
        (0..n).map(|i| around((318.0, 206.0), 148.0, i as f64 / n as f64)).collect()
    }

    #[test]
    fn a_wall_leaves_all_of_each_group_on_its_side() {
        for n in 2..=15 {
            let places = ring(n);
            for first in 0..n {
                for length in 1..n {
                    let inside = |i: usize| (i + n - first) % n < length;
                    let (a, b): (Vec<_>, Vec<_>) = (0..n).partition(|&i| inside(i));
                    let at = |group: &[usize]| group.iter().map(|&i| places[i]).collect::<Vec<_>>();
                    let wall = separate(&at(&a), &at(&b)).expect("neighbours can be walled off");
                    assert!(a.iter().all(|&i| wall.side(places[i]) >= wall.margin - 1e-3));
                    assert!(b.iter().all(|&i| wall.side(places[i]) <= 1e-3 - wall.margin));
                }
            }
        }
    }

    #[test]
    fn crossing_groups_have_no_straight_wall() {
        let p = ring(5);
        assert!(separate(&[p[0], p[2]], &[p[1], p[3], p[4]]).is_none());
        assert!(separate(&[p[0], p[0]], &[p[0]]).is_none());
    }
}
