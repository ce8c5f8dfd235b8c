//! Draws events by event time and arrival time, with bands and stepped lines.

mod axes;
#[cfg(test)]
mod tests;

use super::ink::{Ink, around, centre, chip_style, chip_width};
use super::speech;
use super::text::Style;
use crate::epoch_class;
use crate::pen::{Anchor, Pen};
use crate::place::Area;
use crate::plane::Point;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use axes::Axes;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::{Chip, Fill, Scatter, ScatterBand, ScatterDot, Series};

/// The minimum and the preferred height.
pub(super) const HEIGHT: (f64, f64) = (230.0, 320.0);
/// Only this many of the last dots are drawn, because placing them takes quadratic time.
const DOTS_MAX: usize = 200;
/// Labels avoid this many of a line's last corners.
const CORNERS_AVOIDED: usize = 60;
/// This many of the last bands and dots are read out.
const SPOKEN_MAX: usize = 12;

fn last<T>(items: &[T], count: usize) -> &[T] {
    &items[items.len().saturating_sub(count)..]
}

pub(super) fn chips(scatter: &Scatter) -> Vec<&Chip> {
    let boxes = scatter.bands.iter().flat_map(|band| &band.boxes).map(|span| &span.chip);
    scatter.dots.iter().map(|dot| &dot.chip).chain(boxes).collect()
}

/// The bands, the lines and the latest dots as text.
pub(super) fn describe(scatter: &Scatter) -> Vec<String> {
    let axes = Axes::new(scatter, [0.0; 4]);
    let bands = last(&scatter.bands, SPOKEN_MAX).iter().filter(|it| !it.heading.text.is_empty());
    let bands = bands.map(|band| {
        let (from, to) = (axes.text(band.from_us), axes.text(band.to_us));
        format!("{from} to {to}: {}", speech::chip(&band.heading))
    });
    let dots = last(&scatter.dots, SPOKEN_MAX).iter().map(|dot| {
        let arrival = dot
            .arrival_us
            .map_or("on its way".into(), |us| format!("arrived at {}", axes.text(us)));
        let fate = if dot.is_struck { ", discarded" } else { "" };
        format!("{} from {}, {arrival}{fate}", speech::chip(&dot.chip), axes.text(dot.event_us))
    });
    bands.chain(scatter.lines.iter().map(|line| speech::chip(&line.label))).chain(dots).collect()
}

pub(super) fn draw(ink: &mut Ink, scatter: &Scatter, now_us: u64, area: Area) {
    let axes = Axes::new(scatter, area);
    let is_roomy = axes.frame[2] - axes.frame[0] > 520.0;
    for band in &scatter.bands {
        draw_band(ink, band, &axes, now_us, if is_roomy { 1.2 } else { 1.0 });
    }
    let (from_us, to_us) = axes.shared_us();
    let diagonal = [from_us, to_us].map(|time_us| (axes.x(time_us), axes.y(time_us)));
    let has_diagonal = !scatter.diagonal.is_empty() && from_us < to_us;
    if has_diagonal {
        ink.line("hb-way hb-dotted", diagonal[0], diagonal[1]);
    }
    axes.draw(ink, scatter, now_us);
    // The first line is the most important, so it is on top and is named first.
    for line in scatter.lines.iter().rev() {
        draw_line(ink, line, &axes, now_us);
    }
    draw_dots(ink, last(&scatter.dots, DOTS_MAX), &axes, now_us, is_roomy);
    for line in &scatter.lines {
        name_line(ink, line, &axes, now_us);
    }
    // The remaining labels, and a figure's notes, keep clear of the lines.
    for line in &scatter.lines {
        for &[(x, y), (next_x, next_y)] in
            last(&corners(line, &axes, now_us), CORNERS_AVOIDED).array_windows()
        {
            ink.taken.push([x.min(next_x), next_y - 1.0, x.max(next_x) + 1.0, y]);
        }
    }
    for band in &scatter.bands {
        label_boxes(ink, band, &axes, now_us);
    }
    let [(x, y), (end_x, end_y)] = diagonal;
    let along = |share: f64| (x + (end_x - x) * share + 6.0, y + (end_y - y) * share + 9.0);
    let places = [0.86, 0.74, 0.6, 0.45, 0.3].into_iter().map(along);
    let mut places = places.filter(|at| (at.1 - axes.y(now_us)).abs() > 9.0);
    let _ = has_diagonal
        && places.any(|at| ink.text(Style::FAINT, at, Anchor::Start, &scatter.diagonal));
}

/// Registers an invisible name for an area, so that notes and captions can refer to it.
fn name(ink: &mut Ink, name: &str, area: Area) {
    ink.chips.extend((!name.is_empty()).then(|| (Chip::plain(name), area)));
}

/// The chip, shortened to its last word if the whole text is too wide.
fn fitted(chip: &Chip, room: f64) -> Option<Chip> {
    let mut short = chip.clone();
    short.text = chip.text.rsplit(' ').next().unwrap_or_default().into();
    [chip.clone(), short].into_iter().find(|it| !it.text.is_empty() && chip_width(it) <= room)
}

fn draw_band(ink: &mut Ink, band: &ScatterBand, axes: &Axes, now_us: u64, zoom: f64) {
    let (left, right, [_, top, _, bottom]) = (axes.x(band.from_us), axes.x(band.to_us), axes.frame);
    if right - left < 4.0 {
        return;
    }
    for x in [left, right] {
        ink.line("hb-rule", (x, top - 26.0), (x, bottom));
    }
    for span in &band.boxes {
        let (low, high) = (axes.y(span.from_us), axes.y(span.to_us.unwrap_or(now_us)));
        let fill = match span.chip.fill {
            Fill::Held | Fill::Settled => "hb-ft",
            Fill::Pending => "hb-ft hb-dashed",
            _ => "hb-fn hb-dashed",
        };
        let class = ["hb-chip ", fill, " ", epoch_class(span.chip.colour)].concat();
        let area = [left + 1.5, high, right - 1.5, low];
        if low - high >= 1.0 {
            ink.pen.rect(&class, centre(area), (right - left - 3.0, low - high), 3.0);
        }
    }
    let at = ((left + right) / 2.0, top - 15.0);
    let heading = fitted(&band.heading, (right - left - 4.0) / zoom);
    let width = heading.as_ref().map_or(4.0, |chip| chip_width(chip) * zoom);
    let area = around(at, width, 20.0 * zoom);
    if let Some(chip) = heading.filter(|_| ink.is_free(area)) {
        ink.taken.push(area);
        ink.scaled_chip(&chip, area, zoom);
    }
    name(ink, &band.name, area);
}

fn label_boxes(ink: &mut Ink, band: &ScatterBand, axes: &Axes, now_us: u64) {
    let (left, right) = (axes.x(band.from_us), axes.x(band.to_us));
    for span in &band.boxes {
        let Some(chip) = fitted(&span.chip, right - left - 4.0) else { continue };
        let (low, high) = (axes.y(span.from_us), axes.y(span.to_us.unwrap_or(now_us)));
        let half = Style::NOTE.width(&chip.text) / 2.0 + 7.0;
        let mut places = [left + half, right - half, (left + right) / 2.0].into_iter();
        let _ = low - high >= 19.0
            && places.any(|x| ink.text(Style::NOTE, (x, high + 11.0), Anchor::Middle, &chip.text));
    }
}

fn x_of(axes: &Axes, event_us: i64) -> f64 {
    axes.x(event_us.max(0).unsigned_abs())
}

/// The corners of a stepped line, up to the current time.
fn corners(line: &Series, axes: &Axes, now_us: u64) -> Vec<Point> {
    let ends = line.samples.iter().skip(1).map(|(time_us, _)| *time_us).chain([now_us]);
    let step = |(&(from_us, event_us), to_us): (&(u64, i64), u64)| {
        [from_us, to_us].map(|time_us| (x_of(axes, event_us), axes.y(time_us)))
    };
    line.samples.iter().zip(ends).flat_map(step).collect()
}

fn draw_line(ink: &mut Ink, line: &Series, axes: &Axes, now_us: u64) {
    let mut data = Pen::default();
    for (number, corner) in corners(line, axes, now_us).into_iter().enumerate() {
        data.raw(if number == 0 { "M" } else { "L" }).point(corner);
    }
    let class = match line.label.fill {
        Fill::Settled => "hb-bar",
        Fill::Pending => "hb-edge hb-dashed",
        _ => "hb-edge",
    };
    if !data.out.is_empty() {
        ink.pen.path(&[class, " ", epoch_class(line.label.colour)].concat(), &data.out);
    }
}

/// Writes a line's name above its end, with a stem that leads to it.
fn name_line(ink: &mut Ink, line: &Series, axes: &Axes, now_us: u64) {
    let Some(&(_, event_us)) = line.samples.last().filter(|_| !line.label.text.is_empty()) else {
        return;
    };
    let (x, y, [left, _, right, _]) = (x_of(axes, event_us), axes.y(now_us), axes.frame);
    let half = chip_width(&line.label) / 2.0;
    let at = |(side, lift): (f64, f64)| {
        ((x + side * (half - 4.0)).min(right - half).max(left + half), y - lift)
    };
    let places = [(0.0, 25.0), (1.0, 25.0), (-1.0, 25.0), (0.0, 46.0), (0.0, -26.0), (0.0, -48.0)];
    let Some(area) = ink.claim(&places.map(at), 2.0 * half, 19.0) else { return };
    let is_bold = line.label.fill == Fill::Settled;
    let colour = if is_bold { "hb-ei" } else { epoch_class(line.label.colour) };
    if area[3] < y {
        let top = ink.taken.iter().filter(|it| it[0] < x && x < it[2] && it[1] < y && y < it[3]);
        let foot = top.map(|it| it[1]).fold(y, f64::min);
        ink.line(&["hb-edge ", colour].concat(), (x, foot), (x, area[3]));
    }
    if is_bold {
        ink.pen.rect("hb-fi", centre(area), (2.0 * half, 19.0), 4.0);
        ink.write(Style::MONO.coloured("hb-fs"), centre(area), Anchor::Middle, &line.label.text);
        ink.chips.push((line.label.clone(), area));
    } else {
        ink.chip(&line.label, area);
    }
    name(ink, line.label.text.split(' ').next().unwrap_or_default(), area);
}

fn draw_dots(ink: &mut Ink, dots: &[ScatterDot], axes: &Axes, now_us: u64, is_roomy: bool) {
    const SMALL: f64 = 9.0;
    let (side, zoom) = if is_roomy { (24.0, 1.15) } else { (18.0, 1.0) };
    let [left, _, right, _] = axes.frame;
    // Wrong and discarded events are placed first, then those that have arrived.
    let mut order: Vec<usize> = (0..dots.len()).collect();
    order.order_by_key(|&position| {
        let dot = &dots[position];
        (!dot.chip.is_wrong, !dot.is_struck, dot.arrival_us.is_none(), position)
    });
    let mut large: Vec<(&ScatterDot, Area)> = Vec::new();
    for dot in order.into_iter().map(|position| &dots[position]) {
        let width = (chip_style(&dot.chip).scaled(zoom).width(&dot.chip.text) + 6.0).max(side);
        let at: Point = (axes.x(dot.event_us), axes.y(dot.arrival_us.unwrap_or(now_us)));
        let x = at.0.min(right + 3.0 - width / 2.0).max(left - 1.0 + width / 2.0);
        // A dot may shift up or down, but still covers its true position.
        let places = [0.0, -0.2, 0.2, -0.4, 0.4].map(|shift| (x, at.1 + shift * side));
        match (!dot.chip.text.is_empty()).then(|| ink.claim(&places, width, side)).flatten() {
            Some(area) => large.push((dot, area)),
            None => draw_dot(ink, dot, around(at, SMALL, SMALL)),
        }
    }
    for (dot, area) in large {
        draw_dot(ink, dot, area);
        ink.scaled_chip_text(&dot.chip, centre(area), &dot.chip.text, zoom);
    }
}

fn draw_dot(ink: &mut Ink, dot: &ScatterDot, area @ [left, top, right, bottom]: Area) {
    ink.cell(&dot.chip, area, (bottom - top) / 2.0);
    if dot.is_struck {
        ink.line("hb-strike-out", (left, bottom), (right, top));
    }
    name(ink, &dot.name, area);
}
