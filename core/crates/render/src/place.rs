//! Positions labels, preferably outside the ring, avoiding nodes and other labels. Text widths are
//! estimated, because this crate has no font metrics.

use super::layout::{Layout, Shape, Spot};
use super::pen::Anchor;
use super::plane::{Point, direction, distance, within};
use super::walls::Barrier;
use alloc::string::String;

/// A rectangle: left, top, right, bottom.
pub(super) type Area = [f64; 4];

/// Whether two areas overlap.
pub(super) fn meet(a: &Area, b: &Area) -> bool {
    a[0] < b[2] && a[2] > b[0] && a[1] < b[3] && a[3] > b[1]
}

/// The estimated width of a line of text in the sans-serif font.
pub(super) fn width(text: &str, size: f64) -> f64 {
    text.chars().count() as f64 * size * 0.54
}

/// A line of text, cut short with an ellipsis if it is wider than `room`.
pub(super) fn elided(text: &str, size: f64, room: f64) -> String {
    if width(text, size) <= room {
        return text.into();
    }
    let length = (room / width("…", size)) as usize;
    text.chars().take(length.saturating_sub(1)).chain(['…']).collect()
}

/// A label's position. `at` is the anchor point on its first baseline.
#[derive(Clone, Copy)]
pub(super) struct Placed {
    pub at: Point,
    pub anchor: Anchor,
    pub area: Area,
}

/// The penalty for overlapping nodes or leaving the layout's area. A free area scores 0.
pub(super) fn penalty(layout: &Layout, area: &Area, own: usize) -> f64 {
    let [left, top, right, bottom] = *area;
    let mut sum = 0.0;
    let [x0, y0, x1, y1] = layout.area;
    let outside = [x0 + 2.0 - left, y0 - top, right - x1 + 2.0, bottom - y1];
    for amount in outside {
        if amount > 1.0 {
            sum += 40.0 + amount;
        }
    }
    // On a phone, the page overlays its own text on the right-hand corners.
    if layout.shape == Shape::Phone
        && right > 310.0
        && (top < 80.0 || bottom > 220.0 && top < 252.0)
    {
        sum += 20.0;
    }
    for (i, spot) in layout.spots.iter().enumerate() {
        let nearest = (within(spot.at.0, left, right), within(spot.at.1, top, bottom));
        let inside = spot.outer() + 2.0 - distance(nearest, spot.at);
        if inside > 0.0 {
            sum += inside;
        }
        // A client's text counts as an obstacle too.
        if !spot.server && i != own && meet(area, &client_area(layout, i)) {
            sum += 12.0;
        }
    }
    sum
}

/// Whether a client's request is drawn above it. Most messages of a client in the upper half go
/// downwards, and would cross text below it.
pub(super) fn has_text_above(layout: &Layout, i: usize) -> bool {
    let Spot { at, r, .. } = layout.spots[i];
    let few = layout.spots.len() - layout.servers <= 3;
    few && r >= 20.0 && (layout.area[1] + r + 42.0..layout.center.1).contains(&at.1)
}

/// The area covered by a client and its text.
pub(super) fn client_area(layout: &Layout, i: usize) -> Area {
    if let Some(slot) = layout.regions.slot(i) {
        return slot;
    }
    let spot = &layout.spots[i];
    let ((x, y), r) = (spot.at, spot.r);
    let (right, below) = if r >= 20.0 {
        (x + 72.0, 42.0)
    } else if r >= 18.0 {
        (x + 36.0, 20.0)
    } else {
        (x + r, 0.0)
    };
    let (above, below) = if has_text_above(layout, i) { (below, 0.0) } else { (0.0, below) };
    [x - r, y - r - above, right, y + r + below]
}

/// The position for a name just outside the ring (`outwards`), or for a role just inside it.
pub(super) fn radial(layout: &Layout, node: usize, outer: f64, outwards: bool) -> (Point, Anchor) {
    let at = layout.spots[node].at;
    let out = direction(layout.center, at);
    let sign = if outwards { 1.0 } else { -1.0 };
    let (dx, dy) = (sign * out.0, sign * out.1);
    let anchor = if dx.abs() < 0.35 {
        Anchor::Middle
    } else if dx > 0.0 {
        Anchor::Start
    } else {
        Anchor::End
    };
    // Text above or below the node needs half a line more distance. The 4.5 px reach its baseline.
    let away = outer + 4.0 + 6.0 * dy.abs();
    ((at.0 + dx * away, at.1 + dy * away + 4.5), anchor)
}

/// Positions a label of `w` by `h` beside a node of radius `outer`. It tries six positions and
/// takes the one that least overlaps nodes, walls and the `taken` areas.
pub(super) fn beside(
    layout: &Layout,
    barriers: &[Barrier],
    taken: &[Area],
    node: usize,
    outer: f64,
    (w, h): (f64, f64),
) -> Placed {
    let spot = &layout.spots[node];
    let (x, y) = spot.at;
    let out = direction(layout.center, spot.at);
    let side = if out.0 < -0.2 { -1.0 } else { 1.0 };
    // The offset of the diagonal positions, about 30° above or below the horizontal.
    let slant = (outer * 0.86 + 7.0, outer * 0.56);
    let below = (0.0, outer + 4.0 + h / 2.0);
    let above = (0.0, -outer - 4.0 - h / 2.0);
    let upper = (side * slant.0, -slant.1);
    let lower = (side * slant.0, slant.1);
    let level = (side * (outer + 7.0), 0.0);
    let outward = (side * (outer * out.0.abs() + 8.0), out.1 * (outer + 8.0));
    let inward = (-side * (outer + 7.0), 0.0);
    let order: [Point; 6] = if out.1 < -0.85 {
        [upper, (-upper.0, upper.1), above, level, below, inward]
    } else if out.1 > 0.6 {
        [below, lower, level, (-lower.0, lower.1), inward, above]
    } else {
        [outward, level, below, above, inward, lower]
    };
    let mut best: Option<(f64, Placed)> = None;
    for (dx, dy) in order {
        let (anchor, left) = if dx.abs() < 1.0 {
            (Anchor::Middle, x - w / 2.0)
        } else if dx > 0.0 {
            (Anchor::Start, x + dx)
        } else {
            (Anchor::End, x + dx - w)
        };
        let area = [left, y + dy - h / 2.0, left + w, y + dy + h / 2.0];
        let mut penalty = penalty(layout, &area, node);
        if barriers.iter().any(|barrier| barrier.crosses(&area)) {
            penalty += 30.0;
        }
        if taken.iter().any(|other| meet(&area, other)) {
            penalty += 25.0;
        }
        if best.is_none_or(|(least, _)| penalty < least) {
            let placed = Placed { at: (x + dx, area[1] + 11.0), anchor, area };
            best = Some((penalty, placed));
        }
        if penalty == 0.0 {
            break;
        }
    }
    best.map_or(Placed { at: (x, y), anchor: Anchor::Middle, area: [x, y, x, y] }, |(_, placed)| {
        placed
    })
}
