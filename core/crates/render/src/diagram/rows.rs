//! The rows of queues, bars and waterfalls: text at both ends, and a drawing between them.

use super::ink::Ink;
use super::text::{Style, shorten};
use crate::pen::Anchor;
use crate::place::Area;

/// More rows than this are not drawn.
pub(super) const ROWS_MAX: usize = 64;
/// Rows that are closer than this are not all labelled.
const LABELLED_PITCH: f64 = 15.0;
/// In a panel of this width, rows and their text grow with its height.
pub(super) const WIDE: f64 = 480.0;

/// The minimum and the preferred height of rows above a footer.
pub(super) fn height(rows: usize, pitch: f64, footer: f64) -> (f64, f64) {
    let rows = rows.clamp(1, ROWS_MAX) as f64;
    let least = (rows * LABELLED_PITCH).min(240.0);
    (least + footer, (rows * pitch).min(260.0).max(least) + footer)
}

/// The width of a column of texts. It grows in steps, so that a changing number rarely moves it.
pub(super) fn column_width<'a>(
    style: Style,
    texts: impl Iterator<Item = &'a str>,
    most: f64,
) -> f64 {
    let widest = texts.map(|text| style.width(text)).fold(0.0, f64::max);
    if widest == 0.0 { 0.0 } else { (libm::ceil(widest / 16.0) * 16.0 + 6.0).min(most) }
}

/// Where the rows of a panel are.
pub(super) struct Rows {
    top: f64,
    pub pitch: f64,
    pub count: usize,
    /// The scale of the text.
    zoom: f64,
}

impl Rows {
    pub fn new(count: usize, [left, top, right, bottom]: Area, widest_pitch: f64) -> Rows {
        let count = count.min(ROWS_MAX);
        let is_wide = right - left >= WIDE;
        let widest_pitch = if is_wide { widest_pitch * 1.7 } else { widest_pitch };
        let pitch = ((bottom - top) / count.max(1) as f64).clamp(1.0, widest_pitch);
        Rows { top, pitch, count, zoom: if is_wide && pitch >= 36.0 { 14.0 / 12.0 } else { 1.0 } }
    }

    /// A style at the size that suits the rows.
    pub fn style(&self, style: Style) -> Style {
        style.scaled(self.zoom)
    }

    pub fn y(&self, row: usize) -> f64 {
        self.top + (row as f64 + 0.5) * self.pitch
    }

    pub fn bottom(&self) -> f64 {
        self.top + self.count as f64 * self.pitch
    }

    /// The height of a bar in a row.
    pub fn bar(&self) -> f64 {
        (self.pitch * 0.72).min(if self.zoom > 1.0 { 34.0 } else { 19.0 })
    }

    /// Writes a row's text, unless that of the row above is in the way.
    pub fn text(
        &self,
        ink: &mut Ink,
        style: Style,
        row: usize,
        (from, to): (f64, f64),
        text: &str,
    ) {
        let style = self.style(style);
        let anchor = if from < to { Anchor::Start } else { Anchor::End };
        ink.text(style, (from, self.y(row)), anchor, &shorten(style, text, (to - from).abs()));
    }
}
