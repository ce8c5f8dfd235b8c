//! Draws the parts of a figure, each without its children.

use super::arrange::{Arranged, Place};
use super::geometry::{extent, grown, inset, mid, on_axis, shifted};
use super::measure::{ELISION, Measure, has_band, heading_padding};
use super::tree::{Item, Tree};
use super::words::{Words, colour_class};
use crate::diagram::ink::{Ink, around, centre};
use crate::diagram::text::Style;
use crate::epoch_class;
use crate::pen::{Anchor, Pen};
use crate::place::Area;
use crate::plane::Point;
use alloc::format;
use happens_before_sim::diagram::figure::{Element, ElementKind, Scale};
use happens_before_sim::diagram::{Chip, Fill};

/// Draws parts relative to an origin, so that a group can slide as a whole.
pub struct Painter<'a> {
    pub tree: &'a Tree,
    pub arranged: &'a Arranged,
    pub origin: Point,
}

pub fn rect(ink: &mut Ink, class: &str, area: Area, radius: f64) {
    let [width, height] = extent(area);
    ink.pen.rect(class, centre(area), (width, height), radius.min(width.min(height) / 2.0));
}

/// The CSS class of the background behind a chip's text.
fn background(chip: &Chip) -> &'static str {
    match chip.fill {
        Fill::Settled => "hb-ff",
        Fill::Held => "hb-ft",
        _ if chip.is_wrong => "hb-ft",
        _ => "hb-fs",
    }
}

/// Draws a box in the style of an element's chip, with `background` as its fill class.
fn shape(ink: &mut Ink, element: &Element, background: &str, area: Area, radius: f64) {
    let dashes =
        if element.chip.fill == Fill::Pending || element.is_struck { " hb-dashed" } else { "" };
    let width = match extent(area)[1] {
        _ if element.is_marked || element.chip.is_wrong => " hb-bold",
        ..16.0 => " hb-hair",
        _ => "",
    };
    rect(ink, &["hb-box ", background, dashes, width].concat(), area, radius);
    if element.chip.fill == Fill::Faulty {
        ink.hatch(grown(area, -1.0 - radius.min(extent(area)[1] / 2.0) * 0.28));
    }
}

/// Writes a part's text, on a backing if the part is hatched, and struck through if `is_struck`.
fn words_on(ink: &mut Ink, element: &Element, words: &Words, area: Area, anchor: Anchor) {
    if element.chip.fill == Fill::Faulty && !words.is_empty() {
        rect(ink, background(&element.chip), inset(area, [-3.0, 0.0, -3.0, 0.0]), 3.0);
    }
    let is_solid = element.chip.fill == Fill::Settled && !element.is_struck;
    words.draw(ink, area, anchor, is_solid.then_some("hb-fo"));
    if element.is_struck && !words.is_empty() {
        let y = area[1] + words.middle_of(Style::MONO.class);
        ink.line("hb-strike-out", (area[0] - 4.0, y), (area[2] + 4.0, y));
    }
}

/// Draws a round node, or a square one for a client, with the text inside it.
pub fn node(ink: &mut Ink, element: &Element, inner: &Words, core: Area) {
    let radius = extent(core)[0] * if element.is_round { 0.5 } else { 0.18 };
    shape(ink, element, background(&element.chip), core, radius);
    words_on(
        ink,
        element,
        inner,
        around(centre(core), inner.size[0], inner.size[1]),
        Anchor::Middle,
    );
}

impl Painter<'_> {
    fn place(&self, part: usize) -> Place {
        let Place { is_shown, area, core, words, cell } = self.arranged.places[part];
        let [area, core, words, cell] =
            [area, core, words, cell].map(|it| shifted(it, (-self.origin.0, -self.origin.1)));
        Place { is_shown, area, core, words, cell }
    }

    pub fn part(&self, ink: &mut Ink, part: usize) {
        let (element, own) = (&self.tree.items[part].element, &self.arranged.measures[part]);
        if matches!(element.kind, ElementKind::Group | ElementKind::Panel) {
            return;
        }
        let (place, level, chip) = (self.place(part), self.arranged.level, &element.chip);
        // A cell without a colour is grey, so that the boxes around it stand out.
        let is_grey = element.kind == ElementKind::Cell
            && !(chip.is_wrong || element.is_marked || chip.fill == Fill::Settled);
        let class = if is_grey { epoch_class(chip.colour) } else { colour_class(chip) };
        ink.pen.open("g", class).raw(">");
        match element.kind {
            ElementKind::Frame => self.frame(ink, element, own, place),
            ElementKind::Strip => self.strip(ink, element, own, place),
            ElementKind::Tree => self.branches(ink, part),
            ElementKind::Sequence => self.lanes(ink, own, place.area),
            ElementKind::Switch => self.switch(ink, element, own, place),
            ElementKind::Node => {
                node(ink, element, &own.inner, place.core);
                own.words.draw(ink, place.words, anchor_of(place), None);
            }
            ElementKind::Marker => {
                rect(ink, "hb-fl", place.core, 0.0);
                if !own.words.is_empty() {
                    rect(ink, "hb-box hb-ff", place.words, 4.0);
                    own.words.draw(ink, grown(place.words, -2.0), Anchor::Middle, Some("hb-fo"));
                }
            }
            ElementKind::Meter => {
                let [left, top, right, bottom] = place.core;
                let filled = left + (right - left) * f64::from(element.count.min(1_000)) / 1_000.0;
                rect(ink, "hb-box hb-hair hb-fs hb-e0", place.core, 3.0);
                if filled > left {
                    shape(
                        ink,
                        element,
                        background(chip),
                        [left, top, filled.max(left + 2.0), bottom],
                        3.0,
                    );
                }
                own.words.draw(ink, place.words, Anchor::Start, None);
            }
            ElementKind::Cell => {
                let radius = if element.is_round {
                    f64::MAX
                } else {
                    (extent(place.area)[1] / 5.0).min(level.px(5.0))
                };
                if chip.fill != Fill::Plain {
                    let background = if element.is_struck && !chip.is_wrong {
                        "hb-fs"
                    } else {
                        background(chip)
                    };
                    shape(ink, element, background, place.area, radius);
                }
                words_on(ink, element, &own.words, place.words, Anchor::Middle);
                if element.is_struck && own.words.is_empty() {
                    let [left, top, right, bottom] = place.area;
                    ink.line("hb-strike-out", (left, bottom), (right, top));
                }
            }
            _ => {
                own.words.draw(ink, place.words, Anchor::Middle, None);
                if element.is_struck {
                    let y = mid(place.words, 1);
                    ink.line("hb-strike-out", (place.words[0], y), (place.words[2], y));
                }
            }
        }
        ink.pen.raw("</g>");
    }

    fn frame(&self, ink: &mut Ink, element: &Element, own: &Measure, place: Place) {
        let (level, chip, area) = (self.arranged.level, &element.chip, place.area);
        let is_small = element.scale == Scale::Small;
        let radius = level.px(if is_small { 6.0 } else { 9.0 });
        if chip.fill == Fill::Plain {
            let class =
                if chip.colour > 0 || chip.is_wrong { "hb-ft hb-region-tint" } else { "hb-shade" };
            // The shade is translucent, so first cover any hatching of a crashed node underneath.
            rect(ink, "hb-fs", area, radius);
            rect(ink, class, area, radius);
        } else if own.shown.is_empty() {
            shape(
                ink,
                element,
                if element.is_struck { "hb-fs" } else { background(chip) },
                area,
                radius,
            );
        } else {
            shape(ink, element, "hb-fs", area, radius);
            if has_band(chip) && !own.words.is_empty() && !element.is_struck {
                let floor = place.words[3] + heading_padding(level, is_small);
                let mut band = Pen::default();
                band.raw("M").point((area[0], floor)).raw("V").num(area[1] + radius);
                band.raw("Q").point((area[0], area[1])).raw(" ").point((area[0] + radius, area[1]));
                band.raw("H").num(area[2] - radius).raw("Q").point((area[2], area[1])).raw(" ");
                band.point((area[2], area[1] + radius)).raw("V").num(floor).raw("Z");
                let dashes = if chip.fill == Fill::Pending { " hb-dashed" } else { "" };
                ink.pen.path(&["hb-box hb-hair ", background(chip), dashes].concat(), &band.out);
            }
        }
        let anchor = if own.shown.is_empty() { Anchor::Middle } else { Anchor::Start };
        words_on(ink, element, &own.words, place.words, anchor);
    }

    fn strip(&self, ink: &mut Ink, element: &Element, own: &Measure, place: Place) {
        let (rails, axis) = (place.core, own.tracks.axis);
        rect(ink, "hb-fs", rails, 0.0);
        if element.chip.fill == Fill::Faulty {
            ink.hatch(rails);
        }
        for side in [1 - axis, 3 - axis] {
            let [from, to] = [axis, axis + 2].map(|end| on_axis(axis, rails[end], rails[side]));
            ink.line("hb-rail", from, to);
        }
        own.words.draw(ink, place.words, [Anchor::Start, Anchor::Middle][axis], None);
        let middle = around(centre(rails), own.inner.size[0], own.inner.size[1]);
        own.inner.draw(ink, middle, Anchor::Middle, Some("hb-f3"));
        if own.elided > 0 {
            let along = match element.keeps_order {
                true => rails[axis + 2] - ELISION / 2.0 - 3.0,
                false => rails[axis] + ELISION / 2.0 + 3.0,
            };
            let at = on_axis(axis, along, mid(rails, 1 - axis));
            let count = if own.elides_blanks { "…".into() } else { format!("+{}", own.elided) };
            ink.write(Style::NOTE, at, Anchor::Middle, &count);
        }
    }

    /// The root of a tree, or the part itself if it is not a tree.
    fn root_of(&self, part: usize) -> usize {
        match &self.tree.items[part] {
            Item { element, children, .. } if element.kind == ElementKind::Tree => {
                children.first().copied().unwrap_or(part)
            }
            _ => part,
        }
    }

    /// Shades a tree, and draws the edges from its root.
    fn branches(&self, ink: &mut Ink, part: usize) {
        let (element, own) = (&self.tree.items[part].element, &self.arranged.measures[part]);
        match element.chip.fill {
            Fill::Plain => {}
            Fill::Faulty => ink.hatch(self.place(part).area),
            _ => rect(ink, "hb-shade", self.place(part).area, 7.0),
        }
        let [root, branches] = own.shown[..] else { return };
        let (axis, from) = (own.tracks.axis, self.place(root).area);
        for &branch in &self.arranged.measures[branches].shown {
            let child = self.root_of(branch);
            let (to, own) = (self.place(child).area, &self.tree.items[child].element);
            let (start, end) = (mid(from, 1 - axis), mid(to, 1 - axis));
            let half_way = (from[axis + 2] + to[axis]) / 2.0;
            let mut edge = Pen::default();
            edge.raw("M").point(on_axis(axis, from[axis + 2], start)).raw("C");
            edge.point(on_axis(axis, half_way, start)).raw(" ").point(on_axis(axis, half_way, end));
            edge.raw(" ").point(on_axis(axis, to[axis], end));
            let class = match own.is_marked {
                true => ["hb-wire hb-trunk ", colour_class(&own.chip)].concat(),
                false => ["hb-edge ", epoch_class(own.chip.colour)].concat(),
            };
            ink.pen.path(&class, &edge.out);
        }
    }

    /// Shades the phases of a sequence whose heading has a fill, and draws a line along each lane.
    fn lanes(&self, ink: &mut Ink, own: &Measure, area: Area) {
        let (axis, per_line) = (own.tracks.axis, own.tracks.per_line);
        let headings = &own.shown[..per_line.min(own.shown.len())];
        for pair in headings.windows(2) {
            if self.tree.items[pair[1]].element.chip.fill == Fill::Plain {
                continue;
            }
            let [before, own] = [0, 1].map(|it| self.place(pair[it]).cell);
            // A phase includes the gap before its parts, where its arrows are.
            let mut band = area;
            (band[axis], band[axis + 2]) = (before[axis + 2] + 8.0, own[axis + 2] + 5.0);
            rect(ink, "hb-shade", band, 7.0);
        }
        for lane in own.shown.chunks(per_line).skip(1) {
            let head = self.place(lane[0]);
            let across = mid(head.core, 1 - axis);
            let from = on_axis(axis, head.area[axis + 2] + 6.0, across);
            ink.line("hb-lane", from, on_axis(axis, area[axis + 2], across));
        }
    }

    fn switch(&self, ink: &mut Ink, element: &Element, own: &Measure, place: Place) {
        let (axis, core) = (self.arranged.level.axis(element.direction), place.core);
        let (length, across) = (extent(core)[axis], mid(core, 1 - axis));
        let radius = (length / 14.0).clamp(3.5, 10.0);
        let (hinge, contact) = (core[axis] + radius, core[axis + 2] - radius);
        let (sin, cos) = libm::sincos(0.48 * f64::from(element.count.min(1_000)) / 1_000.0);
        let tip = on_axis(axis, hinge + (contact - hinge) * cos, across - (contact - hinge) * sin);
        let lever = Pen::default().stroke(on_axis(axis, hinge, across), tip).take();
        ink.pen.open("path", "hb-wire").attribute("stroke-width", radius * 0.8);
        ink.pen.raw(" d=\"").raw(&lever).raw("\"/>");
        ink.pen.circle("hb-fl", on_axis(axis, hinge, across), radius);
        ink.pen.circle("hb-box hb-bold hb-fs", on_axis(axis, contact, across), radius - 1.0);
        own.words.draw(ink, place.words, anchor_of(place), None);
    }
}

/// Text to the right of a shape is left-aligned, and other text is centred.
fn anchor_of(place: Place) -> Anchor {
    if (mid(place.words, 0) - mid(place.core, 0)).abs() > 2.0 {
        Anchor::Start
    } else {
        Anchor::Middle
    }
}
