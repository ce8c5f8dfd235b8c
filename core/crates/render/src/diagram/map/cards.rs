//! Measures and draws the boxes of a service map, with their instances.

use super::tallies::{self, Counts};
use crate::diagram::figure::geometry::{Extent, extent, grown, shifted};
use crate::diagram::figure::paint::rect;
use crate::diagram::ink::{Ink, centre};
use crate::diagram::text::{Style, shorten};
use crate::pen::Anchor;
use crate::place::Area;
use crate::view::{NodeView, StageView, Status};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_sim::diagram::{MapCard, MapTally, ServiceMap};

pub const PADDING: f64 = 9.0;
const TITLE: f64 = 25.0;
const LINE: f64 = 16.0;
const BAR: f64 = 11.0;
const RADIUS: f64 = 9.0;
const WIDTH_MAX: f64 = 280.0;
/// The side of a square that is easy to click.
const TARGET: f64 = 24.0;
/// With more instances than this, their squares are half as large and have no numbers.
const NUMBERED_MAX: usize = 8;

/// How much text a card shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Detail {
    Full,
    /// Only its most urgent line.
    Brief,
    /// Only its name, which is tinted while requests wait.
    Name,
}

fn counted_title(card: &MapCard, count: usize) -> String {
    if card.instances.len() > 1 { format!("{} × {count}", card.title) } else { card.title.clone() }
}

/// Its title with the number of instances in use.
pub fn title(card: &MapCard) -> String {
    counted_title(card, card.instances.iter().filter(|it| it.1).count())
}

/// The side of an instance's square, and how many are in a row.
fn grid(card: &MapCard, width: f64) -> (f64, usize) {
    let pitch = if card.instances.len() > NUMBERED_MAX { TARGET / 2.0 } else { TARGET };
    (pitch, ((width - 2.0 * PADDING + 6.0) / pitch) as usize)
}

fn text_height(card: &MapCard, detail: Detail) -> f64 {
    let bars = f64::from(card.busy_percent.is_some());
    TITLE + bars * BAR + LINE * [2.0 + bars, 1.0, 0.0][detail as usize]
}

fn title_margins(card: &MapCard) -> f64 {
    2.0 * PADDING + f64::from(card.controller.is_some()) * (TARGET - 6.0)
}

pub fn shown_tallies(card: &MapCard, detail: Detail) -> &[MapTally] {
    if detail == Detail::Name { &[] } else { &card.tallies }
}

pub fn size(map: &ServiceMap, card: &MapCard, detail: Detail, counts: Counts) -> Extent {
    let tallies = tallies::size(shown_tallies(card, detail), counts);
    let count = card.instances.len();
    // A widget may have a wider font.
    let slack = if detail == Detail::Full { 1.07 } else { 1.0 };
    let widths = [
        [if card.busy_percent.is_some() { 134.0 } else { 110.0 }, 96.0, 60.0][detail as usize],
        slack * Style::TITLE.width(&counted_title(card, count)) + title_margins(card),
        card.region.map_or_default(|region| Style::BOLD.width(&map.regions[region].0)),
        16.0 * count.isqrt() as f64,
        tallies[0],
    ];
    let width = libm::ceil(widths.into_iter().fold(0.0, f64::max)).min(WIDTH_MAX);
    let (pitch, per_row) = grid(card, width);
    let rows = if count > 1 { count.div_ceil(per_row) } else { 0 };
    [width, text_height(card, detail) + rows as f64 * pitch + tallies[1] + 6.0]
}

/// The click target of each of a card's nodes. With a single instance, it is the whole card.
pub fn node_areas(card: &MapCard, detail: Detail, area: Area) -> Vec<(usize, Area)> {
    let (pitch, per_row) = grid(card, extent(area)[0]);
    let square = |index: usize| {
        let left = area[0] + PADDING - pitch / 8.0 + (index % per_row) as f64 * pitch;
        let top = area[1] + text_height(card, detail) + 1.0 + (index / per_row) as f64 * pitch;
        if card.instances.len() > 1 { [left, top, left + pitch, top + pitch] } else { area }
    };
    let corner = shifted([-TARGET, 0.0, 0.0, TARGET], (area[2] - 2.0, area[1] + 3.0));
    let instances = card.instances.iter().enumerate().map(|(index, it)| (it.0, square(index)));
    let all = instances.chain(card.controller.map(|node| (node, corner)));
    all.map(|(node, area)| (node.into(), area)).collect()
}

/// Drops clauses from the end of a text until it fits.
pub fn abridged(style: Style, mut text: &str, room: f64) -> String {
    while style.width(text) > room {
        let clauses = [", ", " (", " since ", " by "].map(|joint| text.rfind(joint));
        let Some(end) = clauses.into_iter().flatten().max() else { break };
        text = &text[..end];
    }
    shorten(style, text, room)
}

/// Draws a card whose upper left corner is the origin.
pub fn draw(ink: &mut Ink, view: &StageView, card: &MapCard, detail: Detail, size: Extent) {
    let (area, room) = ([0.0, 0.0, size[0], size[1]], size[0] - 2.0 * PADDING);
    let in_use = card.instances.iter().filter(|it| it.1);
    let stopped = in_use.clone().filter(|it| view.nodes[usize::from(it.0)].status != Status::Up);
    let (stopped, in_use) = (stopped.count(), in_use.count());
    for depth in (1..in_use.min(3)).rev().map(|it| 3.0 * it as f64) {
        rect(ink, "hb-box hb-hair hb-fs hb-e0", shifted(area, (depth, -depth)), RADIUS);
    }
    let dashes = if stopped > 0 && stopped == in_use { " hb-dashed" } else { "" };
    rect(ink, &["hb-card hb-box hb-fs", dashes].concat(), area, RADIUS);
    let is_hatched = stopped > 0 || !card.fault.is_empty();
    if is_hatched {
        // The hatching covers the fraction that has stopped. Any other fault gets a narrow band.
        let [left, top, right, bottom] = grown(area, -3.0);
        let width = ((right - left) * stopped as f64 / in_use.max(1) as f64).max(12.0);
        ink.pen.raw("<g opacity=\"0.55\">");
        ink.hatch([right - width, top, right, bottom]);
        ink.pen.raw("</g>");
    }
    let write = |ink: &mut Ink, style: Style, text: &str, top: f64, room: f64| {
        let is_backlog =
            !card.backlog.is_empty() && (text == card.backlog || detail == Detail::Name);
        let text = abridged(style, text, room);
        if (is_hatched || is_backlog) && !text.is_empty() {
            let plate = [PADDING - 3.0, top, PADDING + style.width(&text) + 2.0, top + LINE];
            rect(ink, if is_backlog { "hb-ft hb-e2" } else { "hb-fs" }, plate, 4.0);
        }
        ink.write(style, (PADDING, top + LINE / 2.0), Anchor::Start, &text);
    };
    write(ink, Style::TITLE, &title(card), 7.0, size[0] - title_margins(card) + 0.5);
    let [fault, backlog] = [&card.fault, &card.backlog].map(|it| (Style::SMALL_BOLD, it));
    let [kind, reading] = [&card.kind, &card.reading].map(|it| (Style::NOTE, it));
    // Each line shows the first of its texts that is not empty.
    let lines: &[&[(Style, &String)]] = match (detail, card.busy_percent) {
        (Detail::Full, Some(_)) => &[&[fault, kind], &[reading], &[backlog]],
        (Detail::Full, None) => &[&[fault, kind], &[backlog, reading]],
        (Detail::Brief, Some(_)) => &[&[fault, backlog, kind]],
        (Detail::Brief, None) => &[&[fault, backlog, reading, kind]],
        (Detail::Name, _) => &[],
    };
    for (index, choices) in lines.iter().enumerate() {
        let bar = f64::from(index > 0 && card.busy_percent.is_some()) * BAR;
        if let Some((style, text)) = choices.iter().find(|it| !it.1.is_empty()) {
            write(ink, *style, text, TITLE + index as f64 * LINE + bar, room + 5.0);
        }
    }
    if let Some(percent) = card.busy_percent.filter(|_| stopped < in_use) {
        let top = TITLE + f64::from(!lines.is_empty()) * LINE + 2.0;
        let bar = |width: f64| shifted([0.0, 0.0, width, 7.0], (PADDING, top));
        rect(ink, "hb-empty", bar(room), 3.5);
        rect(ink, "hb-ff hb-e1", bar(room * f64::from(percent.min(100)) / 100.0), 3.5);
    }
}

/// Draws the square of a card's instance, or for the index after the last, its controller's circle.
pub fn draw_node(ink: &mut Ink, card: &MapCard, index: usize, node: &NodeView, area: Area) {
    let shape = grown(area, -extent(area)[0] / 8.0);
    let is_faulty = node.status != Status::Up || !node.ails.is_empty();
    let is_in_use = card.instances.get(index).is_none_or(|it| it.1);
    let class = match node.status {
        Status::Up if is_in_use => "hb-box hb-hair hb-ft hb-e1",
        _ => "hb-box hb-hair hb-fs hb-dashed hb-e0",
    };
    ink.pen.raw("<title>").text(&node.name).raw("</title>");
    let is_controller = index == card.instances.len();
    rect(ink, class, shape, if is_controller { TARGET } else { 3.0 });
    if is_faulty {
        ink.hatch(grown(shape, if is_controller { -3.0 } else { -1.0 }));
    } else if is_controller {
        ink.pen.circle("hb-fl hb-e1", centre(area), 3.0);
    } else if is_in_use && card.instances.len() <= NUMBERED_MAX {
        ink.write(Style::NOTE, centre(area), Anchor::Middle, &(index + 1).to_string());
    }
}
