//! Draws lanes: intervals, events and arrows on a time axis.

mod arrows;
mod bars;
mod points;
#[cfg(test)]
mod tests;

use super::axis::{self, Axis};
use super::ink::{Ink, around, centre, chip_width, chips_width};
use super::text::{Style, shorten};
use crate::pen::Anchor;
use crate::place::Area;
use crate::plane::Point as Position;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::{Band, Diagram, Fill, Lane, Lanes, Point, Span};

/// More lanes than this are not drawn.
pub(super) const LANES_MAX: usize = 9;
/// The strip above the lanes in which a partition is drawn.
const STRIP: f64 = 14.0;
/// How far the nodes of the main view reach beyond the left edge of other panels.
pub(super) const NODES_OUTDENT: f64 = 8.0;
/// In a narrower panel text does not grow, and the lanes' notes get no room of their own.
const NARROW: f64 = 480.0;
/// The largest scale of text, from 12 px to 14 px.
const ZOOM_MAX: f64 = 14.0 / 12.0;
/// The length of a name such as `n12`.
const NODE_NAME_MAX: usize = 3;
/// The penalty for a label that covers an arrow, measured in ranks among its candidate positions.
const CROSSING_COST: usize = 12;

/// A straight line between two points.
type Segment = (Position, Position);

fn has_arrows(lanes: &Lanes) -> bool {
    !lanes.kinds.is_empty() || !lanes.arrows.is_empty()
}

/// The margins that lanes need: before the axis for their names, and after it for the labels of the
/// current state.
pub(super) fn margins(lanes: &Lanes, diagram: &Diagram, width: f64) -> (f64, f64) {
    let zoom = if width < NARROW { 1.0 } else { ZOOM_MAX };
    let shown = || lanes.lanes.iter().take(LANES_MAX);
    let name = |lane: &Lane| {
        let note = if width < NARROW { 0.0 } else { Style::FAINT.width(&lane.note) };
        // In a figure, a node's lane may be labelled with its display name or its note instead.
        let other = match lane.nodes[..] {
            [node] if !diagram.figure.is_empty() => {
                let is_short = lane.label.len() <= NODE_NAME_MAX;
                super::display_name(diagram, node.into()).unwrap_or(if is_short {
                    &lane.note
                } else {
                    ""
                })
            }
            _ => "",
        };
        (Style::BOLD.width(&lane.label).max(Style::BOLD.width(other)) * zoom).max(note)
    };
    let spans = shown().flat_map(|lane| &lane.spans).map(|span| chip_width(&span.chip));
    let points = shown().flat_map(|lane| &lane.points).map(|it| chips_width(&it.labels) / 2.0);
    let labels = spans.chain(points).fold(24.0, f64::max) * zoom;
    (shown().map(name).fold(0.0, f64::max) + 14.0, axis::stepped(labels).min(width * 0.14))
}

/// The minimum and the preferred height below the heading.
pub(super) fn height(lanes: &Lanes) -> (f64, f64) {
    let count = lanes.lanes.len().min(LANES_MAX) as f64;
    let has_notes = lanes.lanes.iter().any(|lane| !lane.note.is_empty());
    let (least, pitch) = match (lanes.kinds.is_empty(), has_notes) {
        (false, _) => (33.0, 46.0),
        (_, true) => (20.0, 38.0),
        _ => (20.0, 26.0),
    };
    (count * least + axis::HEIGHT, count * pitch + axis::HEIGHT)
}

/// The geometry of the lanes.
pub(super) struct Grid {
    pub axis: Axis,
    top: f64,
    bottom: f64,
    pub pitch: f64,
    count: usize,
    /// The height of a bar.
    bar: f64,
    /// The scale of the text.
    zoom: f64,
    is_main: bool,
}

impl Grid {
    /// The main view leaves room at the left for the nodes instead of the lanes' labels.
    pub fn new(lanes: &Lanes, diagram: &Diagram, now_us: u64, area: Area, is_main: bool) -> Grid {
        let count = lanes.lanes.len().clamp(1, LANES_MAX);
        let top = area[1] + if is_main { STRIP } else { 0.0 };
        let bottom = area[3] - axis::HEIGHT;
        let pitch = (bottom - top) / count as f64;
        let left = area[0] + if is_main { NODES_OUTDENT } else { 0.0 };
        let mut axis = Axis::shared(diagram, now_us, left, area[2]);
        if is_main {
            axis.left = axis.left.max(left + axis::NODES_WIDTH);
        }
        // Thin bars leave room for the arrows and their labels.
        let bar = (pitch * if has_arrows(lanes) { 0.36 } else { 0.72 }).clamp(16.0, 30.0);
        let size = if area[2] - area[0] < NARROW { 12.0 } else { libm::floor(bar / 4.0 + 7.5) };
        let zoom = (size / 12.0).clamp(1.0, ZOOM_MAX);
        Grid { axis, top, bottom, pitch, count, bar, zoom, is_main }
    }

    /// The y of a lane's line.
    pub fn y(&self, lane: usize) -> f64 {
        self.top + (lane as f64 + 0.5) * self.pitch
    }

    /// Whether a label fits between two lanes. Otherwise it would seem to belong to the other lane.
    fn has_room_between(&self) -> bool {
        self.pitch - self.bar >= 14.0
    }

    /// The part of an interval that is in view.
    fn area_of(&self, span: &Span, until_us: u64, y: f64) -> Option<Area> {
        let height = self.bar;
        let to_us = span.to_us.unwrap_or(u64::MAX).min(until_us);
        let (left, right) = (self.axis.clamped(span.from_us), self.axis.clamped(to_us));
        let is_seen = to_us >= self.axis.from_us && span.from_us <= self.axis.to_us.min(to_us);
        is_seen.then_some([left, y - height / 2.0, right.max(left + 2.0), y + height / 2.0])
    }
}

pub(super) fn draw(ink: &mut Ink, lanes: &Lanes, grid: &Grid, now_us: u64, is_main: bool) {
    let shown = &lanes.lanes[..lanes.lanes.len().min(grid.count)];
    let frame = [grid.axis.left, grid.top, grid.axis.right, grid.bottom];
    let of_bands = bands(ink, &lanes.bands, grid.axis, frame, now_us);
    grid.axis.draw(ink, frame, now_us);
    let mut bars = Vec::new();
    for (index, lane) in shown.iter().enumerate() {
        let y = grid.y(index);
        ink.line("hb-link", (grid.axis.left, y), (grid.axis.right, y));
        if is_main {
            ink.line("hb-way", (grid.axis.left, y), (grid.axis.clamped(now_us), y));
        } else {
            head(ink, lane, grid, y);
        }
        bars.extend(bars::draw(ink, lane, index, grid, now_us));
    }
    let arrows = arrows::draw(ink, lanes, &bars, grid, now_us);
    let lines: Vec<Segment> = arrows.iter().map(|it| it.line).collect();
    let of_lane = shown.iter().enumerate().flat_map(|(index, lane)| {
        let seen = lane.points.iter().filter(|point| point.time_us >= grid.axis.from_us);
        seen.map(move |point| (point, (grid.axis.clamped(point.time_us), grid.y(index))))
    });
    let mut points: Vec<(&Point, Position)> = of_lane.collect();
    // Labels compete for room: lettered events first, then the newest.
    points.order_by_key(|(point, ..)| (point.dot.text.is_empty(), u64::MAX - point.time_us));
    for (point, at) in &mut points {
        *at = points::dot(ink, point, *at, grid);
    }
    bars.reverse();
    bars.order_by_key(|bar| !bar.is_latest);
    let unlabelled: Vec<_> =
        bars.iter().filter(|bar| !bars::label_inside(ink, bar, grid, &lines)).collect();
    ink.taken.extend(bars.iter().filter(|it| it.is_box()).map(|it| it.area));
    ink.taken.extend(arrows.iter().map(|it| it.head));
    // In the main view a message's symbol is at the front of its arrow.
    let fronts = arrows.iter().filter_map(|it| it.front).filter(|_| is_main);
    ink.taken.extend(fronts.map(|front| around(front, 16.0, 16.0)));
    let (latest, earlier) = unlabelled.split_at(unlabelled.partition_point(|it| it.is_latest));
    for bar in latest {
        bars::label_outside(ink, bar, &bars, grid, &lines);
    }
    for &(point, at) in &points {
        points::label(ink, point, at, grid, &lines);
    }
    band_labels(ink, of_bands);
    for bar in earlier {
        bars::label_outside(ink, bar, &bars, grid, &lines);
    }
    arrows::label(ink, &arrows, grid);
}

/// Whether a line passes through an area.
fn crosses(&(from, to): &Segment, [left, top, right, bottom]: Area) -> bool {
    let side = |(x, y): Position| (to.0 - from.0) * (y - from.1) > (to.1 - from.1) * (x - from.0);
    let span = [from.0.min(to.0), from.1.min(to.1), from.0.max(to.0), from.1.max(to.1)];
    crate::place::meet(&span, &[left, top, right, bottom])
        && [(right, top), (left, bottom), (right, bottom)]
            .iter()
            .any(|&it| side(it) != side((left, top)))
}

/// Reserves a free area around one of `centres`, preferring early ones that cover no arrow.
fn claim_clear(
    ink: &mut Ink,
    centres: &[Position],
    (width, height): (f64, f64),
    arrows: &[Segment],
) -> Option<Area> {
    let mut best: Option<(usize, Area)> = None;
    for (rank, &at) in centres.iter().enumerate() {
        let (area, least) = (around(at, width, height), best.map_or(usize::MAX, |it| it.0));
        if rank < least && ink.is_free(area) {
            let cost = rank + CROSSING_COST * arrows.iter().filter(|it| crosses(it, area)).count();
            best = if cost < least { Some((cost, area)) } else { best };
        }
    }
    let (_, area) = best?;
    ink.taken.push(area);
    Some(area)
}

/// Writes text on a plain background at the first of `centres` that is free. Returns whether it
/// did.
pub(super) fn plate(ink: &mut Ink, style: Style, text: &str, centres: &[Position]) -> bool {
    let width = style.width(text) + 4.0;
    if !text.is_empty()
        && let Some(area) = ink.claim(centres, width, 14.0)
    {
        ink.pen.rect("hb-plate", centre(area), (width, 14.0), 3.0);
        ink.write(style, centre(area), Anchor::Middle, text);
        return true;
    }
    false
}

/// Draws bands behind everything else, and returns their labels with candidate positions.
pub(super) fn bands<'a>(
    ink: &mut Ink,
    bands: &'a [Band],
    axis: Axis,
    [_, top, _, bottom]: Area,
    now_us: u64,
) -> Vec<(&'a str, Vec<Position>)> {
    let mut labels = Vec::new();
    for band in bands.iter().filter(|band| band.to_us.unwrap_or(now_us) > axis.from_us) {
        let (left, right) =
            (axis.clamped(band.from_us), axis.clamped(band.to_us.unwrap_or(now_us)));
        let area = [left, top, right.max(left + 2.0), bottom];
        let class = if band.chip.is_wrong { "hb-wrong" } else { "hb-shade" };
        ink.pen.rect(class, centre(area), (area[2] - left, bottom - top), 0.0);
        ink.chips.push((band.chip.clone(), area));
        if band.chip.fill == Fill::Faulty {
            ink.hatch([left, top - 3.0, area[2], top + 2.0]);
        }
        let heights =
            (0..((bottom - top) / 6.0) as u32).map(|step| top - 3.0 + 6.0 * f64::from(step));
        labels.push((&*band.chip.text, heights.map(|y| (centre(area).0, y)).collect()));
    }
    labels
}

pub(super) fn band_labels(ink: &mut Ink, labels: Vec<(&str, Vec<Position>)>) {
    for (text, centres) in labels {
        plate(ink, Style::SMALL_BOLD, text, &centres);
    }
}

fn head(ink: &mut Ink, lane: &Lane, grid: &Grid, y: f64) {
    let (left, room) = (ink.bounds[0], grid.axis.left - ink.bounds[0] - 8.0);
    let has_note =
        grid.pitch >= 30.0 && !lane.note.is_empty() && Style::FAINT.width(&lane.note) <= room;
    let style = Style::BOLD.scaled(grid.zoom);
    let (label, lift) = (shorten(style, &lane.label, room), 7.6 * grid.zoom);
    ink.text(style, (left, if has_note { y - lift } else { y }), Anchor::Start, &label);
    if has_note {
        ink.text(Style::FAINT, (left, y + lift), Anchor::Start, &lane.note);
    }
}
