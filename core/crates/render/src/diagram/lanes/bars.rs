//! Draws the intervals of lanes, and labels each so that it cannot be taken for another.

use super::{Grid, Segment, claim_clear, plate, points};
use crate::diagram::ink::{Ink, around, centre, chip_style};
use crate::diagram::text::{Style, shorten};
use crate::epoch_class;
use crate::pen::{Anchor, Pen};
use crate::place::{Area, meet};
use crate::plane::Point;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::{Chip, Fill, Lane, Span};

/// An interval that has just begun is drawn at least this wide.
const STUB: f64 = 14.0;
/// A label beside its bar keeps this far from every other bar.
const APART: f64 = 18.0;
/// The height of the line that leads from a bar to a label above or below it.
const LEADER: f64 = 6.0;

/// An interval as it is drawn.
pub(super) struct Bar<'a> {
    chip: &'a Chip,
    pub area: Area,
    pub lane: usize,
    /// The widest part of it that no event or fault covers.
    clear: (f64, f64),
    /// Whether it is the latest state of its lane.
    pub is_latest: bool,
    is_fault: bool,
}

impl Bar<'_> {
    pub fn is_box(&self) -> bool {
        self.is_fault || self.chip.fill != Fill::Plain
    }
}

/// The widest gap between `left` and `right` that the sorted `covered` ranges leave free.
fn widest_gap(left: f64, right: f64, covered: &[(f64, f64)]) -> (f64, f64) {
    let (mut best, mut start) = ((left, left), left);
    let inside = covered.iter().filter(|it| it.1 > left && it.0 < right);
    for &(from, to) in inside.chain(&[(right, right)]) {
        if from - start > best.1 - best.0 {
            best = (start, from);
        }
        start = start.max(to);
    }
    best
}

/// Draws a lane's intervals and faults, and returns where they are.
pub(super) fn draw<'a>(
    ink: &mut Ink,
    lane: &'a Lane,
    index: usize,
    grid: &Grid,
    now_us: u64,
) -> Vec<Bar<'a>> {
    let (y, limit) = (grid.y(index), ink.bounds[2] - 3.0);
    let seen = lane.points.iter().filter(|point| point.time_us >= grid.axis.from_us);
    let around_dot = |point| (grid.axis.clamped(point), points::radius_at(lane, point, grid));
    let dots = seen.map(|point| around_dot(point.time_us));
    let mut covered: Vec<(f64, f64)> = dots.map(|(x, r)| (x - r - 1.0, x + r + 1.0)).collect();
    covered.order_by(|a, b| a.0.total_cmp(&b.0));
    let bar = |span: &'a Span, until_us, covered: &[(f64, f64)], may_grow: bool| {
        let mut area = grid.area_of(span, until_us, y)?;
        let mut clear = widest_gap(area[0], area[2], covered);
        let needed = |zoom: f64| chip_style(&span.chip).scaled(zoom).width(&span.chip.text) + 8.0;
        // The bar of the current state extends past the playhead as far as its label needs.
        if may_grow && span.chip.fill != Fill::Plain && clear.1 - clear.0 < needed(grid.zoom) {
            let start = covered.iter().fold(area[0], |start, it| start.max(it.1));
            let fits = start + needed(1.0) - 2.0 <= limit || !grid.has_room_between();
            let end = if fits { start + needed(grid.zoom) + 2.0 } else { 0.0 };
            area[2] = end.max(area[0] + STUB).min(limit).max(area[2]);
            clear = widest_gap(area[0], area[2], covered);
        }
        Some(Bar { chip: &span.chip, area, lane: index, clear, is_latest: false, is_fault: false })
    };
    let faults = lane.faults.iter().filter_map(|fault| {
        let is_latest = fault.to_us.is_none();
        Some(Bar { is_latest, is_fault: true, ..bar(fault, now_us, &covered, is_latest)? })
    });
    let faults: Vec<Bar> = faults.collect();
    covered.extend(faults.iter().map(|it| (it.area[0], it.area[2])));
    covered.order_by(|a, b| a.0.total_cmp(&b.0));
    let is_up = !faults.iter().any(|it| it.is_latest);
    let spans = lane.spans.iter().enumerate().filter_map(|(number, span)| {
        let next = lane.spans.get(number + 1);
        let next_us = next.map_or(u64::MAX, |next| next.from_us);
        let until_us = if span.to_us.is_some() { next_us } else { next_us.min(now_us) };
        let may_grow = is_up && next.is_none() && span.to_us.is_none();
        Some(Bar { is_latest: next.is_none(), ..bar(span, until_us, &covered, may_grow)? })
    });
    let mut bars: Vec<Bar> = spans.collect();
    bars.extend(faults);
    for bar @ &Bar { chip, area, .. } in &bars {
        if bar.is_fault {
            // The interval under a fault stays visible.
            ink.hatch(area);
        } else if bar.is_box() {
            ink.cell(chip, area, 4.0 * grid.zoom);
            continue;
        } else {
            let size = (area[2] - area[0] + 16.0, grid.bar);
            ink.pen.rect("hb-shade", centre(area), size, grid.bar / 2.0);
            ink.line("hb-mark", (area[0], y), (area[2], y));
        }
        ink.chips.push((chip.clone(), area));
    }
    bars
}

/// Writes a text on a bar if it fits, and says whether it did.
fn write_inside(ink: &mut Ink, bar: &Bar, text: &str, zoom: f64, arrows: &[Segment]) -> bool {
    let (chip, style, y) = (bar.chip, chip_style(bar.chip).scaled(zoom), centre(bar.area).1);
    let width = style.width(text) + 4.0;
    let within = |(left, right): (f64, f64)| {
        let slack = (right - left - width) / 2.0 - 1.0;
        let shares = [0.0, -0.5, 0.5, -1.0, 1.0].into_iter().filter(move |_| slack >= 0.0);
        shares.map(move |share| ((left + right) / 2.0 + share * slack, y))
    };
    let centres: Vec<Point> = within(bar.clear).chain(within((bar.area[0], bar.area[2]))).collect();
    let Some(place) = claim_clear(ink, &centres, (width, style.size + 2.0), arrows) else {
        return false;
    };
    // Repaint the background, so that no hatching or arrow runs through the text.
    let ground = match chip.fill {
        Fill::Held => "hb-ft",
        Fill::Settled => "hb-ff",
        _ => "hb-fs",
    };
    let class = [ground, " ", epoch_class(chip.colour)].concat();
    ink.pen.rect(&class, centre(place), (width - 2.0, style.size + 1.0), 2.0);
    ink.scaled_chip_text(chip, centre(place), text, zoom);
    true
}

/// Labels a bar from the inside. Returns false if it still needs a label.
pub(super) fn label_inside(ink: &mut Ink, bar: &Bar, grid: &Grid, arrows: &[Segment]) -> bool {
    let fits = |zoom: f64| write_inside(ink, bar, &bar.chip.text, zoom, arrows);
    bar.chip.text.is_empty() || bar.is_box() && [grid.zoom, 1.0].into_iter().any(fits)
}

/// Writes the end of a bar's text after it, past an event that may be there. The end is usually
/// what differs from the state before.
fn write_end_after(ink: &mut Ink, bar: &Bar) -> bool {
    let backwards: String = bar.chip.text.chars().rev().collect();
    [3.0, 9.0, 15.0].into_iter().any(|gap| {
        let (left, y) = (bar.area[2] + gap, centre(bar.area).1);
        let end = shorten(Style::MONO, &backwards, ink.bounds[2] - left - 4.0);
        let end: String = end.chars().rev().collect();
        plate(ink, Style::MONO, &end, &[(left + Style::MONO.width(&end) / 2.0 + 2.0, y)])
    })
}

/// Labels a bar that is too short for its text: beside it where the lane is empty, else at the end
/// of a leader line, else, if it is the latest state, with as much of the text as fits.
pub(super) fn label_outside(
    ink: &mut Ink,
    bar: &Bar,
    all: &[Bar],
    grid: &Grid,
    arrows: &[Segment],
) {
    let (chip, area) = (bar.chip, bar.area);
    let style = match chip.fill {
        _ if chip.is_wrong => Style::BAD,
        Fill::Plain => Style::NOTE,
        Fill::Faulty => Style::SMALL_BOLD,
        _ => Style::MONO,
    };
    let style = style.scaled(grid.zoom);
    let size @ (width, height) = (style.width(&chip.text) + 4.0, style.size + 2.0);
    let (half, (x, y)) = (width / 2.0, centre(area));
    let is_alone = |at: &Point| {
        let mut others = all.iter().filter(|it| it.lane == bar.lane && it.area != area);
        let near = around(*at, width + 2.0 * APART, height);
        bar.is_box() && at.0 - half > grid.axis.left && !others.any(|it| meet(&it.area, &near))
    };
    let beside = [(area[2] + half + 4.0, y), (area[0] - half - 4.0, y)];
    let mut centres: Vec<Point> = beside.into_iter().filter(is_alone).collect();
    let leader = if bar.is_box() { LEADER.min(grid.pitch - grid.bar - height - 1.0) } else { 1.0 };
    let lift = (grid.bar + height) / 2.0 + leader.max(3.0);
    let sides = if bar.is_box() { [-lift, lift] } else { [lift, -lift] };
    let inside = x.min(ink.bounds[2] - half).max(grid.axis.left + half);
    // An earlier state's label must not extend over the latest state, or it would look current.
    let later = all.iter().filter(|it| it.lane == bar.lane && it.is_latest && !bar.is_latest);
    let later = later.filter(|it| it.is_box() && it.area[0] > area[0]);
    let last = later.map(|it| it.area[0] + 4.0 - half).fold(f64::MAX, f64::min);
    let columns =
        [inside.min(last), x + half - 6.0, x - half + 6.0, x + half + 10.0, x - half - 10.0];
    for x in columns.into_iter().filter(|&x| x <= last && grid.has_room_between()) {
        centres.extend(sides.map(|lift| (x, y + lift)));
    }
    let Some(place) = claim_clear(ink, &centres, size, arrows) else {
        if bar.is_latest && is_alone(&beside[0]) && write_end_after(ink, bar) {
            return;
        }
        let start = shorten(chip_style(chip), &chip.text, bar.clear.1 - bar.clear.0 - 7.0);
        let is_followed = all.iter().any(|it| it.lane == bar.lane && it.area[0] > area[0]);
        if bar.is_box() && bar.is_latest && !is_followed && start.chars().count() > 1 {
            // Only the bar's own label may go on it.
            ink.taken.retain(|taken| *taken != area);
            write_inside(ink, bar, &start, 1.0, arrows);
            ink.taken.push(area);
        }
        return;
    };
    let at = centre(place);
    ink.pen.rect("hb-plate", at, size, 3.0);
    ink.write(style, at, Anchor::Middle, &chip.text);
    if bar.is_box() && (at.1 - y).abs() > 1.0 {
        let (from, to) = if at.1 < y { (area[1], place[3]) } else { (area[3], place[1]) };
        let mut data = Pen::default();
        data.stroke((x, from), (x, to))
            .stroke((x.min(place[0] + 2.0), to), (x.max(place[2] - 2.0), to));
        ink.pen.path(&["hb-edge hb-hair ", epoch_class(chip.colour)].concat(), &data.out);
    }
}
