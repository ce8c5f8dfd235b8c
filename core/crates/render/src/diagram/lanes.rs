//! Draws lanes: intervals, events and arrows on a time axis.

use super::axis::{self, Axis};
use super::ink::{Ink, around, centre, chip_width, chips_width};
use super::text::{Style, shorten};
use crate::pen::Anchor;
use crate::place::Area;
use crate::plane::{Point as Position, direction, distance, moved};
use crate::{epoch_class, signs};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::{Arrow, Band, Chip, Diagram, Fill, Lane, Lanes, Point, Span};

/// More lanes than this are not drawn.
pub(super) const LANES_MAX: usize = 9;
/// The strip above the lanes in which a partition is drawn.
const STRIP: f64 = 14.0;
const LABEL: f64 = 17.0;
/// The radius of an event's dot, and of one with a letter.
const DOT: f64 = 4.5;
const LETTERED_DOT: f64 = 10.5;
/// More arrows than this are a crowd, in which they are paler and fewer have labels.
const CROWD: usize = 12;

fn has_points(lanes: &Lanes) -> bool {
    lanes.lanes.iter().any(|lane| !lane.points.is_empty())
}

/// The least and the comfortable height below the heading.
pub(super) fn height(lanes: &Lanes) -> (f64, f64) {
    let count = lanes.lanes.len().min(LANES_MAX) as f64;
    let has_notes = lanes.lanes.iter().any(|lane| !lane.note.is_empty());
    let pitch = if has_notes || !lanes.kinds.is_empty() { 38.0 } else { 26.0 };
    (count * 20.0 + axis::HEIGHT, count * pitch + axis::HEIGHT)
}

/// Where the lanes are.
pub(super) struct Grid {
    pub axis: Axis,
    top: f64,
    bottom: f64,
    pub pitch: f64,
    count: usize,
}

impl Grid {
    /// The main view leaves room at the left for the nodes instead of the lanes' labels.
    pub fn new(lanes: &Lanes, diagram: &Diagram, now_us: u64, area: Area, is_main: bool) -> Grid {
        let count = lanes.lanes.len().clamp(1, LANES_MAX);
        let top = area[1] + if is_main { STRIP } else { 0.0 };
        let bottom = area[3] - axis::HEIGHT;
        let pitch = (bottom - top) / count as f64;
        let width = |lane: &Lane| {
            let note = if pitch >= 30.0 { Style::FAINT.width(&lane.note) } else { 0.0 };
            Style::BOLD.width(&lane.label).max(note)
        };
        let labels = lanes.lanes.iter().map(width).fold(0.0, f64::max) + 14.0;
        let labels = if is_main { 62.0 } else { labels.min((area[2] - area[0]) * 0.3) };
        let axis = Axis::new(diagram, now_us, area[0] + labels, area[2] - 10.0);
        Grid { axis, top, bottom, pitch, count }
    }

    /// The height of a lane's line.
    pub fn y(&self, lane: usize) -> f64 {
        self.top + (lane as f64 + 0.5) * self.pitch
    }

    fn bar(&self) -> f64 {
        (self.pitch - 4.0).clamp(15.0, 21.0)
    }

    /// The part of an interval that is in view.
    fn area_of(&self, span: &Span, until_us: u64, y: f64, height: f64) -> Option<Area> {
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
    for (place, lane) in shown.iter().enumerate() {
        let y = grid.y(place);
        ink.line("hb-link", (grid.axis.left, y), (grid.axis.right, y));
        if is_main {
            ink.line("hb-way", (grid.axis.left, y), (grid.axis.clamped(now_us), y));
        } else {
            head(ink, lane, grid, y);
        }
        bars.extend(spans(ink, lane, grid, y, now_us));
    }
    let playhead = grid.axis.clamped(now_us);
    ink.line("hb-mark", (playhead, grid.top), (playhead, grid.bottom));
    let stop = if has_points(lanes) || is_main { 0.0 } else { grid.bar() / 2.0 };
    let arrows = lanes.arrows.iter().filter(|it| it.from.0.max(it.to.0) < shown.len());
    let is_crowded = arrows.clone().filter(|it| it.from.1 >= grid.axis.from_us).count() > CROWD;
    ink.pen.raw(if is_crowded { "<g opacity=\"0.55\">" } else { "<g>" });
    let arrows: Vec<_> = arrows
        .filter_map(|it| Some((it, arrow(ink, it, &shown[it.to.0], grid, stop, now_us)?)))
        .collect();
    ink.pen.raw("</g>");
    let of_lane = shown.iter().enumerate().flat_map(|(place, lane)| {
        let seen = lane.points.iter().filter(|point| point.time_us >= grid.axis.from_us);
        seen.map(move |point| (point, place, (grid.axis.clamped(point.time_us), grid.y(place))))
    });
    let mut points: Vec<(&Point, usize, Position)> = of_lane.collect();
    // Labels compete for room: lettered events first, then the newest.
    points.order_by_key(|(point, ..)| (point.dot.text.is_empty(), u64::MAX - point.time_us));
    for (point, _, at) in &mut points {
        *at = dot(ink, point, *at);
    }
    let unlabelled: Vec<_> =
        bars.iter().rev().filter(|(chip, area)| !label_inside(ink, chip, *area)).collect();
    ink.taken.extend(bars.iter().filter(|(chip, _)| chip.fill != Fill::Plain).map(|(_, it)| *it));
    for &(point, lane, at) in &points {
        point_labels(ink, point, at, grid, is_busier_above(lanes, lane, point.time_us));
    }
    // In the main view a message's sign is at the tip of its arrow.
    let flying = arrows.iter().filter(|(arrow, _)| is_main && arrow.to.1 > now_us);
    ink.taken.extend(flying.map(|(_, (_, tip))| around(*tip, 16.0, 16.0)));
    for (chip, area) in unlabelled {
        label_beside(ink, chip, *area, grid);
    }
    band_labels(ink, of_bands);
    arrow_labels(ink, &arrows, is_crowded);
}

/// Labels arrows, the newest first. A message that goes to several lanes at once is labelled once,
/// and in a crowd only two arrows with the same name are.
fn arrow_labels(ink: &mut Ink, arrows: &[(&Arrow, (Position, Position))], is_crowded: bool) {
    fn name(arrow: &Arrow) -> Option<&str> {
        arrow.chip.text.split(|letter: char| !letter.is_alphabetic()).next()
    }
    let mut labelled: Vec<&Arrow> = Vec::new();
    for &(arrow, (from, to)) in arrows.iter().rev() {
        let is_copy = labelled.iter().any(|it| (it.from, &it.chip) == (arrow.from, &arrow.chip));
        let namesakes = labelled.iter().filter(|it| name(it) == name(arrow)).count();
        let is_wanted = arrow.chip.is_wrong || !(is_copy || is_crowded && namesakes >= 2);
        if is_wanted && arrow_label(ink, &arrow.chip, from, to) {
            labelled.push(arrow);
        }
    }
}

/// Whether more arrows pass above a lane than below it at some time.
fn is_busier_above(lanes: &Lanes, lane: usize, time_us: u64) -> bool {
    let passing = lanes.arrows.iter().filter(|it| (it.from.1..=it.to.1).contains(&time_us));
    let own = passing.filter(|it| it.from.0 == lane || it.to.0 == lane);
    own.map(|it| if it.from.0.min(it.to.0) < lane { 1 } else { -1 }).sum::<i32>() > 0
}

/// Writes text on a plain background at the first free one of some centres, if there is one.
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

/// Draws bands behind everything else, and returns their labels with places to try.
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
    let label = shorten(Style::BOLD, &lane.label, room);
    ink.text(Style::BOLD, (left, if has_note { y - 7.5 } else { y }), Anchor::Start, &label);
    if has_note {
        ink.text(Style::FAINT, (left, y + 7.5), Anchor::Start, &lane.note);
    }
}

/// Draws a lane's intervals and faults, and returns where they are.
fn spans<'a>(
    ink: &mut Ink,
    lane: &'a Lane,
    grid: &Grid,
    y: f64,
    now_us: u64,
) -> Vec<(&'a Chip, Area)> {
    let mut bars = Vec::new();
    for (place, span) in lane.spans.iter().enumerate() {
        let next_us = lane.spans.get(place + 1).map_or(u64::MAX, |next| next.from_us);
        let until_us = if span.to_us.is_some() { next_us } else { next_us.min(now_us) };
        let Some(area) = grid.area_of(span, until_us, y, grid.bar()) else { continue };
        if span.chip.fill == Fill::Plain {
            let size = (area[2] - area[0] + 16.0, grid.bar());
            ink.pen.rect("hb-shade", centre(area), size, grid.bar() / 2.0);
            ink.line("hb-mark", (area[0], y), (area[2], y));
        }
        ink.chip_box(&span.chip, area);
        bars.push((&span.chip, area));
    }
    // A fault is hatched over the interval, which stays visible. Its label has the lower priority.
    for fault in &lane.faults {
        let Some(area) = grid.area_of(fault, now_us, y, grid.bar()) else { continue };
        ink.hatch(area);
        bars.insert(0, (&fault.chip, area));
    }
    bars
}

fn label_inside(ink: &mut Ink, chip: &Chip, area: Area) -> bool {
    let (width, (x, y)) = (chip_width(chip) - 4.0, centre(area));
    if chip.text.is_empty() {
        return true;
    }
    let slack = (area[2] - area[0] - width) / 2.0;
    let centres = [(x, y), (x - slack + 2.0, y), (x + slack - 2.0, y)];
    let fits = slack >= 0.0 && chip.fill != Fill::Plain;
    let Some(place) = fits.then(|| ink.claim(&centres, width, 14.0)).flatten() else {
        // The hatching explains itself.
        return chip.fill == Fill::Faulty;
    };
    // The box again, so that no hatching or arrow runs through the text.
    let ground = match chip.fill {
        Fill::Held => "hb-ft",
        Fill::Settled => "hb-ff",
        _ => "hb-fs",
    };
    let class = [ground, " ", epoch_class(chip.colour)].concat();
    ink.pen.rect(&class, centre(place), (width - 2.0, 13.0), 2.0);
    ink.chip_text(chip, centre(place), &chip.text);
    true
}

fn label_beside(ink: &mut Ink, chip: &Chip, area: Area, grid: &Grid) {
    let style = match chip.fill {
        _ if chip.is_wrong => Style::BAD,
        Fill::Plain => Style::NOTE,
        _ => Style::MONO,
    };
    let (half, (x, y)) = (style.width(&chip.text) / 2.0 + 6.0, centre(area));
    let (above, below) = ((x, area[1] - 7.5), (x, area[3] + 7.5));
    if chip.fill == Fill::Plain {
        plate(ink, style, &chip.text, &[below, above]);
    } else {
        // Between close lanes, a label above would seem to belong to the other lane.
        let centres = [(area[2] + half, y), (area[0] - half, y), above];
        plate(ink, style, &chip.text, &centres[..if grid.pitch < 34.0 { 2 } else { 3 }]);
    }
}

/// Draws as much of an arrow as has happened, and returns its ends.
fn arrow(
    ink: &mut Ink,
    arrow: &Arrow,
    target: &Lane,
    grid: &Grid,
    stop: f64,
    now_us: u64,
) -> Option<(Position, Position)> {
    let ((first, sent_us), (second, due_us)) = (arrow.from, arrow.to);
    let until_us = arrow.lost_us.unwrap_or(now_us).min(due_us);
    if sent_us < grid.axis.from_us || sent_us > until_us {
        return None;
    }
    let side = if second > first { stop } else { -stop };
    let from = (grid.axis.x(sent_us), grid.y(first) + side);
    let end = (grid.axis.x(due_us), grid.y(second) - side);
    let share = if due_us == sent_us {
        1.0
    } else {
        (until_us - sent_us) as f64 / (due_us - sent_us) as f64
    };
    let along = direction(from, end);
    // Its head stops short of the dot that it points to.
    let is_lettered =
        target.points.iter().any(|it| it.time_us == due_us && !it.dot.text.is_empty());
    let radius = if is_lettered { LETTERED_DOT } else { DOT };
    let length = distance(from, end);
    let longest = if stop == 0.0 { length - radius - 1.0 } else { length };
    let to = moved(from, along, (length * share).min(longest));
    let (line, head) =
        if arrow.chip.is_wrong { ("hb-arrow", "hb-fb") } else { ("hb-edge", "hb-fl") };
    ink.pen.open("g", epoch_class(arrow.chip.colour)).raw(">");
    ink.line(line, from, to);
    if arrow.lost_us.is_some() {
        signs::write(&mut ink.pen, signs::LOST, to, 0.7, 0);
        ink.taken.push(around(to, 10.0, 10.0));
    } else if due_us <= now_us {
        ink.arrow_head(head, to, along);
    }
    ink.pen.raw("</g>");
    Some((from, to))
}

fn arrow_label(ink: &mut Ink, chip: &Chip, from: Position, to: Position) -> bool {
    let style = if chip.is_wrong { Style::BAD } else { Style::TICK.coloured("hb-f2") };
    let half = style.width(&chip.text) / 2.0 + 7.0;
    let at = |share: f64| (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share);
    let beside =
        [0.5, 0.25, 0.75].map(at).into_iter().flat_map(|(x, y)| [(x + half, y), (x - half, y)]);
    plate(ink, style, &chip.text, &beside.collect::<Vec<_>>())
}

/// Draws an event and returns where. A letter moves a little to the left to clear a later one.
fn dot(ink: &mut Ink, point: &Point, at: Position) -> Position {
    let Chip { text, colour, fill, is_wrong, .. } = &point.dot;
    let mut places = [0.0, 4.0, 8.0, 12.0].into_iter().map(|shift| (at.0 - shift, at.1));
    let place = places.find(|&at| !text.is_empty() && ink.is_free(around(at, 17.0, 15.0)));
    let (is_lettered, at) = (place.is_some(), place.unwrap_or(at));
    let radius = if is_lettered { LETTERED_DOT } else { DOT };
    let class = match fill {
        Fill::Settled | Fill::Plain => "hb-chip hb-ff",
        Fill::Held => "hb-chip hb-ft",
        _ => "hb-chip hb-fs",
    };
    // A small dot must not be drawn over a letter.
    if !is_lettered
        && ink
            .taken
            .iter()
            .any(|it| it[3] - it[1] > 20.0 && crate::place::meet(it, &around(at, 1.0, 1.0)))
    {
        return at;
    }
    ink.pen.circle(&[class, " ", epoch_class(*colour)].concat(), at, radius);
    if *is_wrong {
        ink.pen.circle("hb-accused", at, radius + 3.0);
    }
    if is_lettered {
        let chip = Chip::new(if *fill == Fill::Plain { Fill::Settled } else { *fill }, "");
        ink.chip_text(&chip.colour(*colour), at, &shorten(Style::MONO, text, 15.0));
    }
    ink.taken.push(around(at, 2.0 * radius, 2.0 * radius));
    at
}

fn point_labels(ink: &mut Ink, point: &Point, (x, y): Position, grid: &Grid, prefers_below: bool) {
    if point.labels.is_empty() {
        return;
    }
    let half = chips_width(&point.labels) / 2.0 + 2.0;
    let lift = if point.dot.text.is_empty() { grid.bar() / 2.0 + 0.5 } else { 12.0 } + LABEL / 2.0;
    let lift = if prefers_below { -lift } else { lift };
    let inside =
        x.clamp(grid.axis.left - 8.0 + half, (ink.bounds[2] - half).max(grid.axis.left + half));
    let columns = [inside, x - half + 8.0, x + half - 8.0];
    let stacked = columns.into_iter().flat_map(|x| [(x, y - lift), (x, y + lift)]);
    let centres: Vec<_> = stacked.chain([(x + half + 7.0, y), (x - half - 7.0, y)]).collect();
    if let Some([left, top, right, bottom]) = ink.claim(&centres, 2.0 * half, LABEL) {
        ink.pen.rect(
            "hb-plate",
            ((left + right) / 2.0, (top + bottom) / 2.0),
            (2.0 * half, LABEL),
            3.0,
        );
        ink.chips(&point.labels, [left + 2.0, top, right, bottom]);
    }
}
