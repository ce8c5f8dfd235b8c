//! Draws a plot of values over virtual time.

use super::axis::{self, Axis};
use super::ink::{Ink, around, centre, chip_width};
use super::lanes;
use super::text::Style;
use crate::epoch_class;
use crate::pen::{Anchor, Pen};
use crate::place::Area;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_sim::diagram::{Diagram, Fill, Plot, Series, offset_text};

/// A plot taller than this has a grid line halfway to each extreme.
const HIGH: f64 = 160.0;

fn value_text(plot: &Plot, value: i64) -> String {
    if plot.is_duration { offset_text(value) } else { value.to_string() }
}

/// The margins that a plot needs: before its axis for values, and after it for the lines' names.
pub(super) fn margins(plot: &Plot, width: f64) -> (f64, f64) {
    let samples = plot.series.iter().flat_map(|it| &it.samples).map(|(_, value)| *value);
    let values = samples.chain(plot.rules.iter().map(|(value, _)| *value));
    let (low, high) = values.fold((0, 0), |(low, high), value| (value.min(low), value.max(high)));
    let of = |value: i64| Style::TICK.width(&value_text(plot, value));
    let scale = of(low).max(of(high)).max(if plot.is_duration { 58.0 } else { 36.0 });
    let names = plot.series.iter().map(|it| chip_width(&it.label)).fold(0.0, f64::max);
    (scale + 8.0, axis::stepped(names).min(width * 0.4) + 10.0)
}

/// The corners of a line, clipped to the time from `from_us` to `now_us`.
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
    let axis = Axis::shared(diagram, now_us, area[0], area[2]);
    let lines: Vec<_> = plot.series.iter().map(|it| corners(it, axis.from_us, now_us)).collect();
    let samples = lines.iter().flatten();
    let values = samples.map(|(_, value)| *value).chain(plot.rules.iter().map(|(value, _)| *value));
    let (low, high) = values.fold((0, 0), |(low, high), value| (value.min(low), value.max(high)));
    // All values on the axis use the same unit.
    let has_milliseconds = plot.is_duration && (high >= 1_000 || low <= -1_000);
    let text = |value: i64| match value.unsigned_abs() {
        1..1_000 if has_milliseconds => format!("{:+.2} ms", value as f64 / 1e3),
        _ => value_text(plot, value),
    };
    let (top, bottom) = (area[1] + 9.0, area[3] - axis::HEIGHT - 7.0);
    let range = (high as f64 - low as f64).max(1.0);
    let y = |value: i64| bottom - (value as f64 - low as f64) / range * (bottom - top);

    let frame = [axis.left, top - 2.0, axis.right, bottom + 7.0];
    let of_bands = lanes::bands(ink, &plot.bands, axis, frame, now_us);
    axis.draw(ink, frame, now_us);
    let halves = [high / 2, low / 2].into_iter().filter(|_| bottom - top > HIGH);
    for value in [0, high, low].into_iter().chain(halves) {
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
