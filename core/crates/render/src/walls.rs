//! Draws a partition: one straight hatched wall if that can separate two groups, or else the walls
//! and frames of the layout's regions. Each group is labelled with its size, such as "2 of 5".

use super::layout::{Layout, Outline, Spot};
use super::pen::{Anchor, Pen};
use super::place::{Area, client_area, meet, penalty};
use super::plane::{
    Point, clipped, direction, distance, hull, middle, moved, nearest, right_of, within,
};
use crate::view::StageView;
use alloc::vec::Vec;

const THICK: f64 = 12.0;
/// Distance of the walls' ends from the edge of the layout's area.
const INSET: f64 = 12.0;
/// tan 35°, the slant of the hatching to the wall.
const SLANT: f64 = 0.7;

/// A straight wall through `at`, `normal` pointing to the group.
pub(super) struct Wall {
    pub at: Point,
    pub normal: Point,
    /// Half the distance between the two sides.
    pub margin: f64,
}

impl Wall {
    /// Signed distance of a point, positive on the group's side.
    pub fn side(&self, p: Point) -> f64 {
        (p.0 - self.at.0) * self.normal.0 + (p.1 - self.at.1) * self.normal.1
    }
}

/// The separating line with the largest margin: the perpendicular bisector of the shortest segment
/// between the two convex hulls. Returns `None` if the hulls touch or overlap.
pub(super) fn separate(group: &[Point], rest: &[Point]) -> Option<Wall> {
    let (g, r) = (hull(group), hull(rest));
    let mut best: Option<(f64, Point, Point)> = None;
    let mut offer = |p: Point, q: Point| {
        let length = distance(p, q);
        // Ignore rounding differences, so that the first of equal candidates wins.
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

/// A wall as it is drawn.
pub(super) struct Barrier {
    wall: Wall,
    from: Point,
    to: Point,
    thickness: f64,
}

impl Barrier {
    /// Whether an area overlaps the wall.
    pub fn crosses(&self, [left, top, right, bottom]: &Area) -> bool {
        let Barrier { wall, from, to, .. } = self;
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

/// The wall between exactly two groups at their current positions, if it runs through no node and
/// through no client's text. It may cross the track of a timer.
fn straight(view: &StageView, layout: &Layout) -> Option<Barrier> {
    let [rest, group] = view.groups.as_slice() else { return None };
    let places = |group: &[u16]| -> Vec<Point> {
        group.iter().filter_map(|&i| layout.spots.get(usize::from(i))).map(|s| s.at).collect()
    };
    let (group, rest) = (places(group), places(rest));
    if group.is_empty() || rest.is_empty() {
        return None;
    }
    let wall = separate(&group, &rest)?;
    let (from, to) = ends(layout, &wall);
    let barrier = Barrier { thickness: thickness(layout, &wall), wall, from, to };
    let is_clear = |(i, spot): (usize, &Spot)| {
        let away = barrier.wall.side(spot.at).abs();
        if spot.server {
            return away > spot.r + 2.5;
        }
        // The wall may end before a client, unless that leaves the client's side in doubt.
        let grouped = group.contains(&spot.at) || rest.contains(&spot.at);
        !barrier.crosses(&client_area(layout, i)) && (!grouped || away > spot.r)
    };
    layout.spots.iter().enumerate().all(is_clear).then_some(barrier)
}

/// Whether one straight wall shows the partition, with room for a count on each side.
pub(super) fn one_wall_suffices(view: &StageView, layout: &Layout) -> bool {
    straight(view, layout).is_some_and(|barrier| {
        let has_room = |(n, normal)| count_places(layout, &barrier, n, normal).next().is_some();
        sides(view, layout, &barrier).into_iter().all(has_room)
    })
}

/// For both sides of the only wall: the number of servers there, and the direction to them.
fn sides(view: &StageView, layout: &Layout, barrier: &Barrier) -> [(usize, Point); 2] {
    let (x, y) = barrier.wall.normal;
    [(servers(layout, &view.groups[1]), (x, y)), (servers(layout, &view.groups[0]), (-x, -y))]
}

/// The walls of the current partition. `Layout::settle` must have been called.
pub(super) fn barriers(view: &StageView, layout: &Layout) -> Vec<Barrier> {
    if layout.regions.frames.is_empty() {
        return straight(view, layout).into_iter().collect();
    }
    let thickness = if layout.regions.headed { THICK } else { 3.0 };
    let between = |&(from, to): &(Point, Point)| {
        let wall = Wall { at: from, normal: right_of(direction(from, to)), margin: thickness };
        Barrier { wall, from, to, thickness }
    };
    layout.regions.walls.iter().map(between).collect()
}

/// Writes walls, frames and counts, and returns the areas of the counts. Beside a straight wall
/// they keep clear of the `taken` areas.
pub(super) fn write(
    pen: &mut Pen,
    view: &StageView,
    layout: &Layout,
    barriers: &[Barrier],
    taken: &[Area],
) -> Vec<Area> {
    let mut written = Vec::new();
    for barrier in barriers {
        bar(pen, barrier.from, barrier.to, barrier.thickness / 2.0);
    }
    if layout.regions.headed {
        for (group, &[left, top, right, bottom]) in view.groups.iter().zip(&layout.regions.frames) {
            let centre = middle((left, top), (right, bottom));
            pen.rect("hb-region", centre, (right - left, bottom - top), 8.0);
            let n = servers(layout, group);
            let at = (left + 9.0 + count_width(layout, n) / 2.0, top + 13.0);
            written.push(count(pen, layout, n, at));
        }
    }
    let [barrier] = barriers else { return written };
    if layout.regions.frames.is_empty() {
        for (n, normal) in sides(view, layout, barrier) {
            let mut best: Option<(f64, Point)> = None;
            for (detour, at) in count_places(layout, barrier, n, normal) {
                let area = count_area(layout, n, at);
                if taken.iter().chain(&written).any(|other| meet(&area, other)) {
                    continue;
                }
                let cost = penalty(layout, &area, usize::MAX) + detour / 64.0;
                if best.is_none_or(|(least, _)| cost < least) {
                    best = Some((cost, at));
                }
            }
            written.extend(best.map(|(_, at)| count(pen, layout, n, at)));
        }
    }
    grips(pen, barrier.from, barrier.to);
    written
}

fn servers(layout: &Layout, group: &[u16]) -> usize {
    let votes = |spot: &Spot| {
        spot.server && (spot.outline != Outline::Store || layout.voters == layout.servers)
    };
    group.iter().filter(|&&i| layout.spots.get(usize::from(i)).is_some_and(votes)).count()
}

/// The estimated width of "`n` of 5", in px.
pub(super) fn count_width(layout: &Layout, n: usize) -> f64 {
    let digits = |n: usize| f64::from(n.checked_ilog10().unwrap_or(0) + 1);
    21.0 + 8.5 * (digits(n) + digits(layout.voters))
}

fn count_area(layout: &Layout, n: usize, (x, y): Point) -> Area {
    let half = count_width(layout, n) / 2.0;
    [x - half, y - 6.0, x + half, y + 6.0]
}

/// Writes "3 of 5", emphasised if that is a majority, and returns its area.
fn count(pen: &mut Pen, layout: &Layout, n: usize, at: Point) -> Area {
    let class =
        if 2 * n > layout.voters { "hb-count hb-halo hb-fi" } else { "hb-count hb-halo hb-f2" };
    pen.open_label(class, (at.0, at.1 + 4.5), 13.0, Anchor::Middle);
    pen.int(n as u64).raw(" of ").int(layout.voters as u64).raw("</text>");
    count_area(layout, n, at)
}

/// The part of a wall that is drawn: within the layout's area, and short of the clients at its ends.
fn ends(layout: &Layout, wall: &Wall) -> (Point, Point) {
    let d = right_of(wall.normal);
    let d = if d.0 < 0.0 || (d.0 == 0.0 && d.1 < 0.0) { (-d.0, -d.1) } else { d };
    let [left, top, right, bottom] = layout.area;
    let inside = [left + INSET + 8.0, top + INSET, right - INSET, bottom - INSET];
    let (from, to) = clipped(wall.at, d, inside);
    let half = distance(from, to) / 2.0;
    let shortened = |end: Point, d: Point| {
        let mut start = 0.0;
        for i in (0..layout.spots.len()).filter(|&i| !layout.spots[i].server) {
            let [left, top, right, bottom] = client_area(layout, i);
            let mut along = 0.0;
            while along < half * 0.75 {
                let (x, y) = moved(end, d, along);
                if x > left - 10.0 && x < right + 10.0 && y > top - 10.0 && y < bottom + 10.0 {
                    start = f64::max(start, along + 4.0);
                }
                along += 4.0;
            }
        }
        moved(end, d, start)
    };
    (shortened(from, d), shortened(to, (-d.0, -d.1)))
}

/// Candidate positions for the count on the side that `normal` points to, each with its distance
/// from the ideal one at the wall's right end. All are within the layout's area and clear of the
/// nodes.
fn count_places<'a>(
    layout: &'a Layout,
    &Barrier { from, to, .. }: &Barrier,
    n: usize,
    normal: Point,
) -> impl Iterator<Item = (f64, Point)> + use<'a> {
    let d = direction(to, from);
    let half = count_width(layout, n) / 2.0 + 3.0;
    let inwards = half * d.0.abs() + 9.0 * d.1.abs();
    let away = half * normal.0.abs() + 9.0 * normal.1.abs() + THICK / 2.0 + 3.0;
    (0..80).filter_map(move |step| {
        let (along, across) = (f64::from(step % 20) * 18.0, f64::from(step / 20) * 9.0);
        let at = moved(moved(to, d, along + inwards), normal, away + across);
        let beside_wall = along + 2.0 * inwards < distance(from, to);
        (beside_wall && is_vacant(layout, &count_area(layout, n, at)))
            .then_some((along + across, at))
    })
}

/// Whether a rectangle is within the layout's area and touches no node and no client's text.
fn is_vacant(layout: &Layout, area: &Area) -> bool {
    let ([left, top, right, bottom], [x0, y0, x1, y1]) = (*area, layout.area);
    let is_clear = |(i, spot): (usize, &Spot)| {
        let nearest = (within(spot.at.0, left, right), within(spot.at.1, top, bottom));
        if spot.server {
            distance(nearest, spot.at) >= spot.outer()
        } else {
            !meet(area, &client_area(layout, i))
        }
    };
    let inside = left >= x0 && top >= y0 && right <= x1 && bottom <= y1;
    inside && layout.spots.iter().enumerate().all(is_clear)
}

/// The wall's thickness, reduced if necessary to fit between the nodes on either side.
fn thickness(layout: &Layout, wall: &Wall) -> f64 {
    let reach = layout.spots.iter().filter(|s| s.server).map(Spot::outer).fold(0.0, f64::max);
    within(2.0 * (wall.margin - reach - 1.0), 4.0, THICK)
}

/// Draws the drag handles at both ends of a single wall, each with a larger touch target.
pub(super) fn grips(pen: &mut Pen, from: Point, to: Point) {
    for end in [from, to] {
        pen.circle("hb-reach", end, 22.0).circle("hb-grip", end, 7.0);
    }
}

/// A bar with hatching at 35 degrees to it.
pub(super) fn bar(pen: &mut Pen, from: Point, to: Point, half: f64) {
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plane::around;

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
