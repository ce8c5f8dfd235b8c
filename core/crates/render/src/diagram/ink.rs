//! Writes text and chips, and remembers where, so that no text ever overlaps other text.

use super::text::{Style, shorten};
use crate::epoch_class;
use crate::pen::{Anchor, Pen};
use crate::place::{Area, meet};
use crate::plane::Point;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::diagram::{Chip, Fill};

/// The usual height of a chip.
pub(super) const CHIP: f64 = 20.0;
/// The gap between the chips of a list.
pub(super) const GAP: f64 = 3.0;

/// A pen that keeps track of the space it has used.
pub(super) struct Ink {
    pub pen: Pen,
    /// Text stays inside this.
    pub bounds: Area,
    /// The areas that text must avoid.
    pub taken: Vec<Area>,
    /// The chips that have been drawn, so that a figure's notes can point at them.
    pub chips: Vec<(Chip, Area)>,
}

/// The area of this size around a centre.
pub(super) fn around((x, y): Point, width: f64, height: f64) -> Area {
    [x - width / 2.0, y - height / 2.0, x + width / 2.0, y + height / 2.0]
}

pub(super) fn centre([left, top, right, bottom]: Area) -> Point {
    ((left + right) / 2.0, (top + bottom) / 2.0)
}

pub(super) fn chip_style(chip: &Chip) -> Style {
    match chip.fill {
        Fill::Plain if chip.is_wrong => Style::BAD,
        Fill::Plain => Style::NOTE,
        Fill::Faulty => Style::SMALL_BOLD,
        Fill::Pending => Style::MONO.coloured("hb-f2"),
        Fill::Settled => Style::MONO.coloured("hb-fo"),
        _ => Style::MONO,
    }
}

/// The width that a chip needs.
pub(super) fn chip_width(chip: &Chip) -> f64 {
    let text = chip_style(chip).width(&chip.text);
    if chip.fill == Fill::Plain { text } else { (text + 10.0).max(CHIP) }
}

/// The width of chips in a row.
pub(super) fn chips_width(chips: &[Chip]) -> f64 {
    (chips.iter().map(|chip| chip_width(chip) + GAP).sum::<f64>() - GAP).max(0.0)
}

impl Ink {
    pub fn new(bounds: Area) -> Ink {
        Ink { pen: Pen::default(), bounds, taken: Vec::new(), chips: Vec::new() }
    }

    pub fn is_free(&self, area: Area) -> bool {
        let [left, top, right, bottom] = self.bounds;
        let is_inside = area[0] >= left - 0.5
            && area[1] >= top - 0.5
            && area[2] <= right + 0.5
            && area[3] <= bottom + 0.5;
        is_inside && !self.taken.iter().any(|taken| meet(taken, &area))
    }

    /// Reserves the first free area of this size around one of the centres.
    pub fn claim(&mut self, centres: &[Point], width: f64, height: f64) -> Option<Area> {
        let mut areas = centres.iter().map(|&at| around(at, width, height));
        let area = areas.find(|&area| self.is_free(area))?;
        self.taken.push(area);
        Some(area)
    }

    /// Writes text whose vertical middle is at `y`, whether or not there is room.
    pub fn write(&mut self, style: Style, (x, y): Point, anchor: Anchor, text: &str) {
        if !text.is_empty() {
            let class = [style.class, " ", style.colour].concat();
            self.pen.label(&class, (x, y + style.size * 0.36), style.size, anchor, text);
        }
    }

    /// Writes text if there is room for it, and says whether there was.
    pub fn text(&mut self, style: Style, (x, y): Point, anchor: Anchor, text: &str) -> bool {
        let width = style.width(text);
        let middle = match anchor {
            Anchor::Start => x + width / 2.0,
            Anchor::Middle => x,
            Anchor::End => x - width / 2.0,
        };
        let fits =
            !text.is_empty() && self.claim(&[(middle, y)], width, style.size + 2.0).is_some();
        if fits {
            self.write(style, (x, y), anchor, text);
        }
        fits
    }

    /// Draws a chip's box over an area, without its text.
    pub fn chip_box(&mut self, chip: &Chip, area: Area) {
        if chip.fill != Fill::Plain {
            self.cell(chip, area, 4.0);
        }
    }

    /// Like `chip_box`, but with a given corner radius, and outlined if the chip is plain.
    pub fn cell(&mut self, chip: &Chip, area: Area, radius: f64) {
        self.chips.push((chip.clone(), area));
        let (at, size) = (centre(area), (area[2] - area[0], area[3] - area[1]));
        let class = match chip.fill {
            Fill::Pending => "hb-chip hb-fs hb-dashed",
            Fill::Held => "hb-chip hb-ft",
            Fill::Settled => "hb-chip hb-ff",
            _ => "hb-chip hb-fs",
        };
        let class = [class, " ", epoch_class(chip.colour)].concat();
        self.pen.rect(&class, at, size, (size.0 / 2.0).min(radius));
        if chip.fill == Fill::Faulty {
            // In a round cell the lines end short of the outline.
            let inset = if radius > 4.0 { radius * 0.3 } else { 0.0 };
            self.hatch([area[0] + inset, area[1] + inset, area[2] - inset, area[3] - inset]);
        }
        if chip.is_wrong {
            self.pen.rect("hb-accused", at, (size.0 + 4.0, size.1 + 4.0), radius + 2.0);
        }
    }

    /// Writes a chip's text, scaled by `zoom`.
    pub fn scaled_chip_text(&mut self, chip: &Chip, at: Point, text: &str, zoom: f64) {
        let style = chip_style(chip).scaled(zoom);
        if chip.fill == Fill::Faulty && !text.is_empty() {
            self.pen.rect("hb-fs", at, (style.width(text) + 6.0, style.size + 2.0), 2.0);
        }
        self.pen.open("g", epoch_class(chip.colour)).raw(">");
        self.write(style, at, Anchor::Middle, text);
        self.pen.raw("</g>");
    }

    /// Draws a chip over an area, and shortens its text if it has to.
    pub fn chip(&mut self, chip: &Chip, area: Area) {
        self.scaled_chip(chip, area, 1.0);
    }

    /// Like `chip`, with the text scaled by `zoom`.
    pub fn scaled_chip(&mut self, chip: &Chip, area: Area, zoom: f64) {
        if chip.fill == Fill::Plain {
            self.chips.push((chip.clone(), area));
        }
        self.chip_box(chip, area);
        let room = area[2] - area[0] - if chip.fill == Fill::Plain { 0.0 } else { 4.0 };
        let text: String = shorten(chip_style(chip).scaled(zoom), &chip.text, room + 0.5);
        self.scaled_chip_text(chip, centre(area), &text, zoom);
    }

    /// Draws chips in a row, scaled by `zoom`.
    pub fn scaled_chips(
        &mut self,
        chips: &[Chip],
        [mut left, top, right, bottom]: Area,
        zoom: f64,
    ) {
        for chip in chips {
            let end = (left + chip_width(chip) * zoom).min(right);
            self.scaled_chip(chip, [left, top, end, bottom], zoom);
            left = end + GAP * zoom;
        }
    }

    /// Fills an area with diagonal lines.
    pub fn hatch(&mut self, [left, top, right, bottom]: Area) {
        let (mut lines, height) = (Pen::default(), bottom - top);
        let mut x = left - height + 4.0;
        while x < right {
            let (from, to) = (x.max(left), (x + height).min(right));
            lines.stroke((from, bottom - (from - x)), (to, bottom - (to - x)));
            x += 7.0;
        }
        self.pen.path("hb-hatch hb-se", &lines.out);
    }

    /// Draws a straight line.
    pub fn line(&mut self, class: &str, from: Point, to: Point) {
        let data = Pen::default().stroke(from, to).take();
        self.pen.path(class, &data);
    }

    /// Draws an arrow's head at `tip`, pointing along a vector whose length scales it.
    pub fn arrow_head(&mut self, class: &str, tip: Point, (dx, dy): Point) {
        let wing = |side: f64| (tip.0 - 8.0 * dx - side * dy, tip.1 - 8.0 * dy + side * dx);
        let mut data = Pen::default();
        data.stroke(wing(3.5), tip).raw("L").point(wing(-3.5)).raw("Z");
        self.pen.path(class, &data.out);
    }
}
