//! Draws a plot of values over virtual time.

use super::axis::{self, Axis};
use super::ink::{Ink, around, centre, chip_width};
use super::lanes;
use super::text::Style;
use crate::epoch_class;
use crate::pen::{Anchor, Pen};
use crate::place::Area;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_sim::diagram::{Arrangement, Diagram, Fill, Plot, Series, offset_text};

/// The margin for the lines' names grows in steps, so that a changing number does not move the axis.
const MARGIN_STEP: f64 = 24.0;
/// Below a space-time view a plot is an overview, and looks so many times as far back.
const OVERVIEW: u64 = 4;

/// A line's corners from a time on, where it is cut off, until now.
pub(super) fn corners(series: &Series, from_us: u64, now_us: u64) -> Vec<(u64, i64)> {
    let until_now = series.samples.last().map(|&(_, value)| (now_us, value));
    let mut corners: Vec<_> = series.samples.iter().copied().chain(until_now).collect();
    let first = corners.partition_point(|(time_us, _)| *time_us < from_us);
    corners.drain(..first.saturating_sub(1));
    if let [(start_us, start), (end_us, end), ..] = corners[..]
        && (start_us..end_us).contains(&from_us)
    {
        let share = (from_us - start_us) as f64 / (end_us - start_us) as f64;
        corners[0] = (from_us, (start as f64 + share * (end as f64 - start as f64)) as i64);
    }
    corners
}

pub(super) fn draw(ink: &mut Ink, plot: &Plot, diagram: &Diagram, now_us: u64, area: Area) {
    let mut axis = Axis::new(diagram, now_us, area[0], area[2]);
    if diagram.arrangement == Arrangement::SpaceTime {
        let length_us = (axis.to_us - axis.from_us).saturating_mul(OVERVIEW);
        axis.from_us = axis.to_us.saturating_sub(length_us);
    }
    let lines: Vec<_> = plot.series.iter().map(|it| corners(it, axis.from_us, now_us)).collect();
    let samples = lines.iter().flatten();
    let values = samples.map(|(_, value)| *value).chain(plot.rules.iter().map(|(value, _)| *value));
    let (low, high) = values.fold((0, 0), |(low, high), value| (value.min(low), value.max(high)));
    let text = |value: i64| -> String {
        if plot.is_duration { offset_text(value) } else { value.to_string() }
    };
    let scale = Style::TICK.width(&text(low)).max(Style::TICK.width(&text(high))).max(36.0) + 8.0;
    let names = plot.series.iter().map(|it| chip_width(&it.label)).fold(0.0, f64::max);
    let names = (libm::ceil(names / MARGIN_STEP) * MARGIN_STEP).min((area[2] - area[0]) * 0.4);
    (axis.left, axis.right) = (area[0] + scale, area[2] - names - 10.0);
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
    for (series, line) in plot.series.iter().zip(lines) {
        let Some(&(_, last)) = series.samples.last() else { continue };
        let mut data = Pen::default();
        for (number, (time_us, value)) in line.into_iter().enumerate() {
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
