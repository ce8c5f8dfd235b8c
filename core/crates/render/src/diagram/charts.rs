//! Draws graphs, gauges and plots.

use super::axis::{self, Axis};
use super::ink::{CHIP, Ink, around, centre, chip_width};
use super::lanes;
use super::text::Style;
use crate::epoch_class;
use crate::pen::{Anchor, Pen};
use crate::place::Area;
use crate::plane::{Point, direction, middle, moved, right_of};
use crate::route;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_sim::diagram::{Diagram, Edge, Fill, Gauge, Graph, Plot, offset_text};

/// More vertices than this are not drawn.
const VERTICES_MAX: usize = 12;
const VERTEX: f64 = 26.0;

pub(super) fn graph(ink: &mut Ink, graph: &Graph, area: Area) {
    let vertices = &graph.vertices[..graph.vertices.len().min(VERTICES_MAX)];
    let widest = vertices.iter().map(chip_width).fold(VERTEX, f64::max) + 6.0;
    let (x, y) = centre(area);
    let radii =
        (((area[2] - area[0] - widest) / 2.0).min(130.0), (area[3] - area[1] - VERTEX) / 2.0 - 2.0);
    let place = |(number, chip)| {
        let (sin, cos) =
            libm::sincos(core::f64::consts::TAU * number as f64 / vertices.len() as f64);
        let at = if vertices.len() == 1 { (x, y) } else { (x - radii.0 * cos, y - radii.1 * sin) };
        ink.claim(&[at], chip_width(chip).max(VERTEX) + 6.0, VERTEX)
    };
    let boxes: Vec<Option<Area>> = vertices.iter().enumerate().map(place).collect();
    let mut labels = Vec::new();
    for edge in &graph.edges {
        let (Some(Some(from)), Some(Some(to))) = (boxes.get(edge.from), boxes.get(edge.to)) else {
            continue;
        };
        let has_reverse = graph.edges.iter().any(|it| (it.from, it.to) == (edge.to, edge.from));
        let bow = if has_reverse { radii.1.clamp(24.0, 56.0) } else { 0.0 };
        labels.push((&edge.label, self::edge(ink, edge, *from, *to, bow)));
    }
    for (chip, area) in vertices.iter().zip(boxes) {
        area.into_iter().for_each(|area| ink.chip(chip, area));
    }
    for (label, curve) in labels.into_iter().filter(|(label, _)| !label.text.is_empty()) {
        let style = if label.is_wrong { Style::BAD } else { Style::NOTE };
        let centres = [0.5, 0.35, 0.65].map(|share| route::point_at(&curve, share));
        if let Some(area) = ink.claim(&centres, style.width(&label.text) + 6.0, 15.0) {
            ink.pen.rect("hb-fs", centre(area), (area[2] - area[0], 15.0), 3.0);
            ink.write(style, centre(area), Anchor::Middle, &label.text);
        }
    }
}

fn edge(ink: &mut Ink, edge: &Edge, from: Area, to: Area, bow: f64) -> route::Curve {
    let (start, end) = (centre(from), centre(to));
    let control = moved(middle(start, end), right_of(direction(start, end)), -bow);
    let rim = |area: Area| -> Point {
        let along = direction(centre(area), control);
        let across = (area[2] - area[0]) / 2.0 / along.0.abs().max(1e-6);
        let reach = across.min((area[3] - area[1]) / 2.0 / along.1.abs().max(1e-6));
        moved(centre(area), along, reach.min(200.0) + 3.0)
    };
    let curve = [rim(from), control, rim(to)];
    let (line, head) = match (edge.label.is_wrong, edge.is_marked) {
        (true, _) => ("hb-arrow", "hb-fb"),
        (_, true) => ("hb-edge hb-marked", "hb-fl"),
        _ => ("hb-edge", "hb-fl"),
    };
    let dashes = if edge.label.fill == Fill::Pending { " hb-dashed" } else { "" };
    let colour = if edge.label.colour == 0 { "hb-ei" } else { epoch_class(edge.label.colour) };
    let mut data = Pen::default();
    data.raw("M").point(curve[0]).raw("Q").point(control).raw(" ").point(curve[2]);
    ink.pen.open("g", colour).raw(">").path(&[line, dashes].concat(), &data.out);
    ink.arrow_head(head, curve[2], direction(control, curve[2]));
    ink.pen.raw("</g>");
    curve
}

/// The height of a gauge below its heading.
pub(super) const GAUGE: f64 = 46.0;

pub(super) fn gauge(ink: &mut Ink, gauge: &Gauge, [left, top, right, _]: Area) {
    let sum = gauge.parts.iter().fold(0, |sum: u64, (amount, ..)| sum.saturating_add(*amount));
    let scale = (right - left - 2.0) / sum.max(gauge.total).max(1) as f64;
    let (top, bottom) = (top + 2.0, top + 26.0);
    let whole = [left, top, left + gauge.total as f64 * scale, bottom];
    ink.pen.rect("hb-shade", centre(whole), (whole[2] - left, bottom - top), 4.0);
    let mut x = left;
    for (amount, chip, label) in gauge.parts.iter().filter(|(amount, ..)| *amount > 0) {
        let end = x + *amount as f64 * scale;
        let area = [x + 1.0, top, (end - 1.0).max(x + 2.0), bottom];
        ink.chip_box(chip, area);
        if chip_width(chip) - 8.0 <= area[2] - area[0] {
            ink.chip_text(chip, centre(area), &chip.text);
        }
        let at = (centre(area).0, bottom + 10.0);
        let _ = ink.text(Style::NOTE, at, Anchor::Middle, label)
            || ink.text(
                Style::NOTE,
                (right, at.1),
                Anchor::End,
                if end > right - 60.0 { label } else { "" },
            );
        x = end;
    }
    ink.line("hb-base", (whole[2] + 1.0, top - 3.0), (whole[2] + 1.0, bottom + 2.0));
}

/// Writes a gauge's summary at the right of its heading.
pub(super) fn gauge_summary(ink: &mut Ink, gauge: &Gauge, [_, top, right, _]: Area) {
    let width = chip_width(&gauge.summary);
    if let Some(area) = ink.claim(&[(right - width / 2.0 - 2.0, top + 9.5)], width, CHIP - 2.0) {
        ink.chip(&gauge.summary, area);
    }
}

pub(super) fn plot(ink: &mut Ink, plot: &Plot, diagram: &Diagram, now_us: u64, area: Area) {
    let samples = plot.series.iter().flat_map(|series| &series.samples);
    let values = samples.map(|(_, value)| *value).chain(plot.rules.iter().map(|(value, _)| *value));
    let (low, high) = values.fold((0, 0), |(low, high), value| (value.min(low), value.max(high)));
    let text = |value: i64| -> String {
        if plot.is_duration { offset_text(value) } else { value.to_string() }
    };
    let scale = Style::TICK.width(&text(low)).max(Style::TICK.width(&text(high))).max(36.0) + 8.0;
    let names = plot.series.iter().map(|it| chip_width(&it.label)).fold(0.0, f64::max).min(90.0);
    let axis = Axis::new(diagram, now_us, area[0] + scale, area[2] - names - 10.0);
    let (top, bottom) = (area[1] + 9.0, area[3] - axis::HEIGHT - 7.0);
    let range = (high as f64 - low as f64).max(1.0);
    let y = |value: i64| bottom - (value as f64 - low as f64) / range * (bottom - top);

    let frame = [axis.left, top - 2.0, axis.right, bottom + 7.0];
    let of_bands = lanes::bands(ink, &plot.bands, axis, frame, now_us);
    axis.draw(ink, frame, now_us);
    for value in [0, high, low] {
        ink.line("hb-rule", (axis.left, y(value)), (axis.right, y(value)));
        ink.text(Style::TICK, (axis.left - 6.0, y(value)), Anchor::End, &text(value));
    }
    for (value, _) in &plot.rules {
        ink.line("hb-way hb-dashed", (axis.left, y(*value)), (axis.right, y(*value)));
    }
    for series in &plot.series {
        let Some(&(_, last)) = series.samples.last() else { continue };
        let first = series.samples.partition_point(|(time_us, _)| *time_us < axis.from_us);
        let seen =
            series.samples[first.saturating_sub(1)..].iter().copied().chain([(now_us, last)]);
        let mut data = Pen::default();
        for (number, (time_us, value)) in seen.enumerate() {
            data.raw(if number == 0 { "M" } else { "L" }).point((axis.clamped(time_us), y(value)));
        }
        let dashes = if series.label.fill == Fill::Pending { " hb-dashed" } else { "" };
        ink.pen.path(
            &["hb-edge hb-marked ", epoch_class(series.label.colour), dashes].concat(),
            &data.out,
        );
        let width = chip_width(&series.label);
        let x = axis.clamped(now_us) + width / 2.0 + 6.0;
        let centres = [0.0, -18.0, 18.0, -36.0, 36.0, -54.0, 54.0].map(|lift| (x, y(last) + lift));
        if !series.label.text.is_empty()
            && let Some(place) = ink.claim(&centres, width, 17.0)
        {
            ink.chip(&series.label, around(centre(place), width, 16.0));
        }
    }
    for (value, label) in &plot.rules {
        let at = |lift: f64| (axis.left + 6.0, y(*value) + lift);
        let _ = ink.text(Style::NOTE, at(-8.0), Anchor::Start, label)
            || ink.text(Style::NOTE, at(9.0), Anchor::Start, label);
    }
    lanes::band_labels(ink, of_bands);
}
