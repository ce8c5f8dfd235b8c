//! Draws horizontal bars on one scale.

use super::ink::{Ink, centre};
use super::rows::{self, Rows};
use super::text::Style;
use crate::epoch_class;
use crate::pen::Anchor;
use crate::place::Area;
use happens_before_sim::diagram::{Bars, Fill};

fn footer(bars: &Bars) -> f64 {
    if bars.rule.is_some() { 18.0 } else { 0.0 }
}

pub(super) fn height(bars: &Bars) -> (f64, f64) {
    rows::height(bars.bars.len(), 27.0, footer(bars))
}

pub(super) fn draw(ink: &mut Ink, bars: &Bars, [left, top, right, bottom]: Area) {
    let rows = Rows::new(bars.bars.len(), [left, top, right, bottom - footer(bars)], 32.0);
    let (shown, most) = (&bars.bars[..rows.count], (right - left) * 0.38);
    let start = left
        + rows::column_width(
            rows.style(Style::SMALL_BOLD),
            shown.iter().map(|it| &*it.label),
            most,
        );
    let end = right
        - rows::column_width(rows.style(Style::MONO), shown.iter().map(|it| &*it.chip.text), most);
    let lengths = shown.iter().map(|bar| bar.value.max(bar.outline));
    let longest = lengths.chain(bars.rule.iter().map(|rule| rule.0)).fold(1, u64::max);
    let x = |value: u64| start + (end - 4.0 - start) * value as f64 / longest as f64;
    for (row, bar) in shown.iter().enumerate() {
        let (above, below) = (rows.y(row) - rows.bar() / 2.0, rows.y(row) + rows.bar() / 2.0);
        let outline = |ink: &mut Ink, fill: &str| {
            let class = ["hb-chip hb-dashed ", fill, " ", epoch_class(bar.chip.colour)].concat();
            let area = [start, above, x(bar.outline), below];
            ink.pen.rect(&class, centre(area), (area[2] - start, below - above), 2.0);
        };
        if bar.outline > bar.value {
            outline(ink, if bar.chip.fill == Fill::Settled { "hb-ft" } else { "hb-fs" });
        }
        ink.cell(&bar.chip, [start, above, x(bar.value).max(start + 1.0), below], 2.0);
        if (1..bar.value).contains(&bar.outline) {
            let class = if bar.chip.fill == Fill::Settled { "hb-so" } else { "hb-sl" };
            let class = ["hb-dashed ", class, " ", epoch_class(bar.chip.colour)].concat();
            ink.line(&class, (x(bar.outline), above), (x(bar.outline), below));
        }
        rows.text(ink, Style::SMALL_BOLD, row, (left, start - 4.0), &bar.label);
        let style = if bar.chip.is_wrong { Style::MONO.coloured("hb-fb") } else { Style::MONO };
        rows.text(ink, style, row, (right, end), &bar.chip.text);
    }
    if let Some((value, label)) = &bars.rule {
        ink.line("hb-mark", (x(*value), top), (x(*value), rows.bottom() + 2.0));
        let half = Style::NOTE.width(label) / 2.0;
        let at = (x(*value).min(right - half).max(left + half), rows.bottom() + 10.0);
        ink.text(Style::NOTE, at, Anchor::Middle, label);
    }
}
