//! Draws the arrows between lanes, each with its label as a pill.

use super::bars::Bar;
use super::{Grid, Segment, claim_clear, points};
use crate::diagram::ink::{Ink, around, centre};
use crate::diagram::text::Style;
use crate::pen::Anchor;
use crate::place::Area;
use crate::plane::{Point, direction, distance, moved};
use crate::{epoch_class, symbols};
use alloc::vec::Vec;
use happens_before_sim::diagram::{Arrow, Chip, Lanes};

/// With more arrows than this, they are paler and fewer have labels.
const CROWD: f64 = 12.0;
/// A large panel allows more arrows: one for each area of this many square pixels.
const ROOM: f64 = 14_000.0;

/// An arrow as it is drawn.
pub(super) struct Drawn<'a> {
    arrow: &'a Arrow,
    pub line: Segment,
    /// Its head, or the cross where it was lost.
    pub head: Area,
    /// The message's current position, while it is in flight.
    pub front: Option<Point>,
}

fn is_crowd(count: usize, grid: &Grid) -> bool {
    count as f64 > CROWD.max((grid.axis.right - grid.axis.left) * (grid.bottom - grid.top) / ROOM)
}

pub(super) fn draw<'a>(
    ink: &mut Ink,
    lanes: &'a Lanes,
    bars: &[Bar],
    grid: &Grid,
    now_us: u64,
) -> Vec<Drawn<'a>> {
    let seen = lanes.arrows.iter().filter(|it| {
        it.from.0.max(it.to.0) < grid.count.min(lanes.lanes.len())
            && (grid.axis.from_us..=it.lost_us.unwrap_or(now_us).min(it.to.1)).contains(&it.from.1)
    });
    ink.pen.raw(if is_crowd(seen.clone().count(), grid) { "<g opacity=\"0.6\">" } else { "<g>" });
    let drawn = seen.map(|it| one(ink, it, path(it, lanes, bars, grid), grid, now_us)).collect();
    ink.pen.raw("</g>");
    drawn
}

/// An arrow's whole path, and how far before its end the head stops. It runs between the edges of
/// bars, or else between the lanes' lines.
fn path(arrow: &Arrow, lanes: &Lanes, bars: &[Bar], grid: &Grid) -> (Segment, f64) {
    let end = |(lane, time_us): (usize, u64), other: usize| {
        let (x, radius) =
            (grid.axis.x(time_us), points::radius_at(&lanes.lanes[lane], time_us, grid));
        let is_under = |bar: &Bar| {
            bar.lane == lane && bar.is_box() && (bar.area[0] - 3.0..=bar.area[2] + 3.0).contains(&x)
        };
        // In the main view, a message's symbol travels between the lanes' lines, not the bars'
        // edges.
        let is_on_bar = !grid.is_main && lane != other && bars.iter().any(is_under);
        let side = if other > lane { grid.bar / 2.0 } else { -grid.bar / 2.0 };
        if is_on_bar { ((x, grid.y(lane) + side), 0.0) } else { ((x, grid.y(lane)), radius + 1.0) }
    };
    let ((from, _), (to, short)) = (end(arrow.from, arrow.to.0), end(arrow.to, arrow.from.0));
    ((from, to), short)
}

/// Draws an arrow solid as far as it has come, and dashed from there to its head.
fn one<'a>(
    ink: &mut Ink,
    arrow: &'a Arrow,
    ((from, end), short): (Segment, f64),
    grid: &Grid,
    now_us: u64,
) -> Drawn<'a> {
    let (sent_us, due_us) = (arrow.from.1, arrow.to.1);
    let until_us = arrow.lost_us.unwrap_or(now_us).min(due_us);
    let share = if due_us == sent_us {
        1.0
    } else {
        (until_us - sent_us) as f64 / (due_us - sent_us) as f64
    };
    let (along, length) = (direction(from, end), distance(from, end));
    // A slow message ends at the edge of the panel.
    let longest = (length - short).min((ink.bounds[2] - 4.0 - from.0) / along.0.max(1e-6)).max(0.0);
    let front = moved(from, along, (length * share).min(longest));
    let tip = if arrow.lost_us.is_some() { front } else { moved(from, along, longest) };
    let is_flying = arrow.lost_us.is_none() && due_us > now_us;
    let (line, head) = match arrow.chip.is_wrong {
        true => ("hb-arrow", "hb-fb"),
        false if grid.zoom > 1.0 => ("hb-edge hb-firm", "hb-fl"),
        false => ("hb-edge", "hb-fl"),
    };
    ink.pen.open("g", epoch_class(arrow.chip.colour)).raw(">");
    ink.line(line, from, front);
    if is_flying {
        ink.line(&[line, " hb-dashed"].concat(), front, tip);
    }
    let head = if arrow.lost_us.is_some() {
        symbols::write(&mut ink.pen, symbols::LOST, tip, 0.7 * grid.zoom, 0);
        around(tip, 10.0, 10.0)
    } else {
        let size = grid.zoom * grid.zoom;
        ink.arrow_head(head, tip, (along.0 * size, along.1 * size));
        around(moved(tip, along, -4.0 * size), 8.0 * size, 8.0 * size)
    };
    ink.pen.raw("</g>");
    Drawn { arrow, line: (from, tip), head, front: is_flying.then_some(front) }
}

/// Labels arrows, the newest first. A message that goes to several lanes at once is labelled once.
/// Among many arrows, only two with the same name are labelled.
pub(super) fn label(ink: &mut Ink, arrows: &[Drawn], grid: &Grid) {
    fn name(arrow: &Arrow) -> Option<&str> {
        arrow.chip.text.split(|letter: char| !letter.is_alphabetic()).next()
    }
    let (mut labelled, is_crowded) = (Vec::<&Arrow>::new(), is_crowd(arrows.len(), grid));
    let first = ink.chips.len();
    for &Drawn { arrow, line, .. } in arrows.iter().rev() {
        let is_copy = labelled.iter().any(|it| (it.from, &it.chip) == (arrow.from, &arrow.chip));
        let namesakes = labelled.iter().filter(|it| name(it) == name(arrow)).count();
        let is_wanted = arrow.chip.is_wrong || !(is_copy || is_crowded && namesakes >= 2);
        if is_wanted && !arrow.chip.text.is_empty() {
            let others: Vec<_> = arrows.iter().map(|it| it.line).filter(|it| *it != line).collect();
            labelled.extend(pill(ink, &arrow.chip, line, &others, grid).then_some(arrow));
        }
    }
    ink.chips[first..].reverse();
}

/// Draws a label on its arrow, or touching it where the arrow is too short.
fn pill(ink: &mut Ink, chip: &Chip, (from, to): Segment, others: &[Segment], grid: &Grid) -> bool {
    let style = Style::MONO.coloured(if chip.is_wrong { "hb-fb" } else { "hb-fi" });
    let style = style.scaled(grid.zoom.min(13.0 / 12.0));
    let height = (grid.pitch * 0.3).clamp(15.0, 22.0);
    let size @ (width, _) = (style.width(&chip.text) + height * 0.7, height);
    let at = |share: f64| (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share);
    let places = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.12].map(at);
    let (cap, beside) = ((width - height) / 2.0, width / 2.0 + 5.0);
    let shifted = |shift: f64| places.map(|(x, y)| (x + shift, y));
    let centres = [0.0, cap, -cap, beside, -beside].map(shifted).concat();
    let Some(area) = claim_clear(ink, &centres, (width + 2.0, height + 1.0), others) else {
        return false;
    };
    let at = centre(area);
    if chip.is_wrong {
        ink.pen.rect("hb-wrong", at, size, height / 2.0);
        ink.pen.rect("hb-accused hb-thin", at, size, height / 2.0);
    } else {
        let class = ["hb-chip hb-ft ", epoch_class(chip.colour)].concat();
        ink.pen.rect(&class, at, size, height / 2.0);
    }
    ink.write(style, at, Anchor::Middle, &chip.text);
    ink.chips.push((chip.clone(), around(at, width, height)));
    true
}
