//! Draws the spans of a request as a waterfall.

use super::ink::Ink;
use super::rows::{self, Rows};
use super::scale;
use super::text::Style;
use crate::pen::Anchor;
use crate::place::Area;
use alloc::format;
use alloc::string::String;
use happens_before_sim::diagram::{TraceSpan, Waterfall, duration_text};

const FOOTER: f64 = 18.0;
const INDENT: f64 = 9.0;
const DEPTH_MAX: u8 = 6;

pub(super) fn height(waterfall: &Waterfall) -> (f64, f64) {
    rows::height(waterfall.spans.len(), 21.0, FOOTER)
}

/// A time relative to the start of the request.
pub(super) fn time_text(us: i64) -> String {
    format!("{}{}", if us < 0 { "-" } else { "" }, duration_text(us.unsigned_abs()))
}

/// A span's duration, and its chip's word.
pub(super) fn summary(span: &TraceSpan) -> String {
    let comma = if span.chip.text.is_empty() { "" } else { ", " };
    format!("{}{comma}{}", time_text(span.to_us.saturating_sub(span.from_us)), span.chip.text)
}

/// Draws a waterfall. Its axis and label column are sized for all the waterfalls in `scale`, so
/// that they line up.
pub(super) fn draw(ink: &mut Ink, waterfall: &Waterfall, scale: &[&Waterfall], area: Area) {
    let [left, top, right, bottom] = area;
    let rows = Rows::new(waterfall.spans.len(), [left, top, right, bottom - FOOTER], 26.0);
    if rows.count == 0 {
        ink.text(Style::FAINT, (left, top + 10.0), Anchor::Start, "No spans");
        return;
    }
    let all = || scale.iter().flat_map(|it| &it.spans);
    let indent = |span: &TraceSpan| f64::from(span.depth.min(DEPTH_MAX)) * INDENT;
    let labels = all()
        .map(|span| indent(span) + rows.style(Style::NOTE).width(&span.label))
        .fold(0.0, f64::max);
    let (start, end) = (left + (labels + 12.0).min((right - left) * 0.48), right - 4.0);
    let times = all().flat_map(|span| [span.from_us, span.to_us]);
    let (first_us, last_us) = times.fold((0, 1), |(low, high), us| (us.min(low), us.max(high)));
    let x = |us: i64| {
        start + (us as f64 - first_us as f64) / (last_us as f64 - first_us as f64) * (end - start)
    };

    let ticks = ((end - start) / 64.0).max(1.0) as u64;
    let step_us = scale::round_up(last_us.abs_diff(first_us).div_ceil(ticks));
    let step_us = i64::try_from(step_us).unwrap_or(i64::MAX);
    for us in (first_us / step_us..=last_us / step_us).map(|tick| tick * step_us) {
        ink.line("hb-rule", (x(us), top), (x(us), rows.bottom()));
        let half = Style::TICK.width(&time_text(us)) / 2.0;
        let at = (x(us).min(right - half), rows.bottom() + 10.0);
        ink.text(Style::TICK, at, Anchor::Middle, &time_text(us));
    }
    for (row, span) in waterfall.spans[..rows.count].iter().enumerate() {
        let style = Style::NOTE.coloured("hb-fi");
        rows.text(
            ink,
            style,
            row,
            ((left + indent(span)).min(start - 7.0), start - 6.0),
            &span.label,
        );
        let (y, half) = (rows.y(row), rows.bar() / 2.0);
        let from = x(span.from_us.min(span.to_us));
        let to = x(span.from_us.max(span.to_us)).max(from + 2.0);
        ink.cell(&span.chip, [from, y - half, to, y + half], 2.0);
        let text = summary(span);
        let width = rows.style(Style::MONO).width(&text) + 8.0;
        let style =
            rows.style(Style::TICK).coloured(if span.chip.is_wrong { "hb-fb" } else { "hb-f2" });
        let is_written = ink.text(style, (to + 5.0, y), Anchor::Start, &text)
            || from - width > start && ink.text(style, (from - 5.0, y), Anchor::End, &text);
        let at = (((from + to) / 2.0).min(right - width / 2.0), y);
        if !is_written && ink.claim(&[at], width, 14.0).is_some() {
            ink.pen.rect("hb-plate", at, (width, style.size + 1.0), 3.0);
            ink.write(style.coloured("hb-fi"), at, Anchor::Middle, &text);
        }
    }
}
