//! Draws the events of lanes, and their labels.

use super::{Grid, Segment, claim_clear};
use crate::diagram::ink::{Ink, around, centre, chips_width};
use crate::diagram::text::{Style, shorten};
use crate::epoch_class;
use crate::place::meet;
use crate::plane::Point as Position;
use happens_before_sim::diagram::{Chip, Fill, Lane, Point};

/// The radius of an event's dot, and of one with a letter.
const DOT: f64 = 4.5;
const LETTERED_DOT: f64 = 10.5;

pub(super) fn radius(point: &Point, grid: &Grid) -> f64 {
    if point.dot.text.is_empty() { DOT * grid.zoom * grid.zoom } else { LETTERED_DOT * grid.zoom }
}

/// The radius of a lane's dot at some time, or 0 if it has none.
pub(super) fn radius_at(lane: &Lane, time_us: u64, grid: &Grid) -> f64 {
    let then = lane.points.iter().filter(|point| point.time_us == time_us);
    then.map(|point| radius(point, grid)).fold(0.0, f64::max)
}

/// Draws an event and returns its position. A lettered dot shifts left to avoid a later one.
pub(super) fn dot(ink: &mut Ink, point: &Point, at: Position, grid: &Grid) -> Position {
    let (Chip { text, colour, fill, is_wrong, .. }, zoom) = (&point.dot, grid.zoom);
    let mut places = [0.0, 4.0, 8.0, 12.0].into_iter().map(|shift| (at.0 - shift * zoom, at.1));
    let place = places.find(|&at| !text.is_empty() && ink.is_free(around(at, 17.0 * zoom, 15.0)));
    let (is_lettered, at) = (place.is_some(), place.unwrap_or(at));
    let radius = zoom * if is_lettered { LETTERED_DOT } else { DOT * zoom };
    let area = around(at, 2.0 * radius, 2.0 * radius);
    // A small dot must not be drawn over a letter.
    let is_covered = |it: &[f64; 4]| it[3] - it[1] > 20.0 && meet(it, &around(at, 1.0, 1.0));
    if !is_lettered && ink.taken.iter().any(is_covered) {
        return at;
    }
    let class = match fill {
        Fill::Settled | Fill::Plain => "hb-chip hb-ff",
        Fill::Held => "hb-chip hb-ft",
        _ => "hb-chip hb-fs",
    };
    ink.pen.circle(&[class, " ", epoch_class(*colour)].concat(), at, radius);
    if *is_wrong {
        ink.pen.circle("hb-accused", at, radius + 3.0);
    }
    if is_lettered {
        let chip = Chip::new(if *fill == Fill::Plain { Fill::Settled } else { *fill }, "");
        ink.scaled_chip_text(&chip.colour(*colour), at, &shorten(Style::MONO, text, 15.0), zoom);
    }
    ink.taken.push(area);
    ink.chips.push((point.dot.clone(), area));
    at
}

pub(super) fn label(
    ink: &mut Ink,
    point: &Point,
    (x, y): Position,
    grid: &Grid,
    arrows: &[Segment],
) {
    if point.labels.is_empty() {
        return;
    }
    let height = if grid.zoom > 1.0 { 19.0 * grid.zoom } else { 17.0 };
    let (half, radius) = (chips_width(&point.labels) * grid.zoom / 2.0 + 2.0, radius(point, grid));
    let lift = (grid.bar / 2.0 + 0.5).max(radius + 1.5) + height / 2.0 + (grid.zoom - 1.0) * 12.0;
    let inside =
        x.clamp(grid.axis.left - 8.0 + half, (ink.bounds[2] - half).max(grid.axis.left + half));
    let columns = [inside, x - half + 8.0, x + half - 8.0, x - half - 6.0, x + half + 6.0];
    let beside = [(x + half + radius + 3.0, y), (x - half - radius - 3.0, y)];
    let stacked = columns.map(|x| [(x, y - lift), (x, y + lift)]).concat();
    let centres = [&stacked[..6], &beside, &stacked[6..]].concat();
    if let Some(area) = claim_clear(ink, &centres, (2.0 * half, height), arrows) {
        // Add padding, so that the chips of two events do not look like one list.
        ink.taken.push([area[0] - 4.0, area[1], area[2] + 4.0, area[3]]);
        ink.pen.rect("hb-plate", centre(area), (2.0 * half, height), 3.0);
        ink.scaled_chips(&point.labels, [area[0] + 2.0, area[1], area[2], area[3]], grid.zoom);
    }
}
