//! Draws a gauge: the parts of a sum as one bar.

use super::ink::{CHIP, Ink, centre, chip_width};
use super::text::Style;
use crate::pen::Anchor;
use crate::place::Area;
use happens_before_sim::diagram::Gauge;

/// The height of a gauge below its heading.
pub(super) const HEIGHT: f64 = 46.0;

pub(super) fn draw(ink: &mut Ink, gauge: &Gauge, [left, top, right, bottom]: Area) {
    let sum = gauge.parts.iter().fold(0, |sum: u64, (amount, ..)| sum.saturating_add(*amount));
    let scale = (right - left - 2.0) / sum.max(gauge.total).max(1) as f64;
    let height = (bottom - top - 22.0).clamp(24.0, 48.0);
    let zoom = if height >= 36.0 { 14.0 / 12.0 } else { 1.0 };
    let (top, bottom) = (top + 2.0, top + 2.0 + height);
    let whole = [left, top, left + gauge.total as f64 * scale, bottom];
    ink.pen.rect("hb-shade", centre(whole), (whole[2] - left, bottom - top), 4.0);
    let mut x = left;
    for (amount, chip, label) in gauge.parts.iter().filter(|(amount, ..)| *amount > 0) {
        let end = x + *amount as f64 * scale;
        let area = [x + 1.0, top, (end - 1.0).max(x + 2.0), bottom];
        ink.chip_box(chip, area);
        if (chip_width(chip) - 8.0) * zoom <= area[2] - area[0] {
            ink.scaled_chip_text(chip, centre(area), &chip.text, zoom);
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
pub(super) fn summary(ink: &mut Ink, gauge: &Gauge, [_, top, right, _]: Area) {
    let width = chip_width(&gauge.summary);
    if let Some(area) = ink.claim(&[(right - width / 2.0 - 2.0, top + 9.5)], width, CHIP - 2.0) {
        ink.chip(&gauge.summary, area);
    }
}
