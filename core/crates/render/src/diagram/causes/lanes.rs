//! Draws the lanes of "How it happened", with their spans and messages.

use super::{BADGE_RADIUS, CausePanel, LANES_MAX, NAME_LINE, last_word, numbered};
use crate::diagram::figure::geometry::{Path, on_axis};
use crate::diagram::figure::paint::rect;
use crate::diagram::figure::{Stroke, draw_path};
use crate::diagram::ink::{Ink, around};
use crate::diagram::text::{Style, shorten};
use crate::pen::Anchor;
use crate::place::Area;
use crate::plane::{Point, direction, distance, moved, right_of};
use crate::symbols;
use crate::view::StageView;
use alloc::vec::Vec;
use happens_before_sim::diagram::{CauseArrow, CauseSpan, Fill};

/// The most spans or messages that are drawn. Only a damaged file has more.
const MARKS_MAX: usize = 16;
const SPAN_THICKNESS: f64 = 20.0;
/// The slant of a message that is sent and received between the same two steps, in px.
const LEAN: f64 = 16.0;

/// A label's text, style and candidate centres.
type Label<'a> = (&'a str, Style, Vec<Point>);

impl CausePanel<'_> {
    /// The coordinate of a node's lane.
    pub(super) fn lane(&self, node: u16) -> Option<f64> {
        let position = self.causes.lanes.iter().take(LANES_MAX).position(|(it, _)| *it == node)?;
        Some(self.field[1 - self.axis] + (position as f64 + 0.5) * self.pitch)
    }

    /// The coordinate of a position along the lanes: 2k + 1 is at step k, and 2k is just before it.
    pub(super) fn along(&self, place: u8) -> f64 {
        let (axis, step) = (self.axis, usize::from(place / 2));
        match self.steps.get(step) {
            None => self.field[axis + 2],
            Some((area, _)) if place % 2 == 1 => (area[axis] + area[axis + 2]) / 2.0,
            Some((area, _)) => area[axis] + if step == 0 { 6.0 } else { 0.0 },
        }
    }

    fn has_badge(&self, (node, place): (u16, u8)) -> bool {
        let step = numbered(self.causes).nth(usize::from(place / 2));
        place % 2 == 1 && step.is_some_and(|(_, step)| step.node == Some(node))
    }

    pub(super) fn draw_lanes(&self, ink: &mut Ink, view: Option<&StageView>) {
        let (axis, causes) = (self.axis, self.causes);
        for (position, (node, name)) in causes.lanes.iter().take(LANES_MAX).enumerate() {
            let Some(lane) = self.lane(*node) else { continue };
            let [from, to] = [axis, axis + 2].map(|end| on_axis(axis, self.field[end], lane));
            let style = Style::SMALL_BOLD;
            let room = match axis {
                0 => self.field[0] - self.margin - 6.0,
                _ => self.pitch * self.name_lines as f64 - 2.0,
            };
            let own = view.and_then(|it| it.nodes.get(usize::from(*node)));
            let short = own.map_or(last_word(name), |it| &it.name);
            let name = shorten(style, if style.width(name) > room { short } else { name }, room);
            ink.line("hb-link", from, to);
            if axis == 0 {
                ink.write(style, (self.margin, lane), Anchor::Start, &name);
            } else {
                let above = 10.0 + NAME_LINE * (position % self.name_lines) as f64;
                let x = lane.max(style.width(&name) / 2.0 + 2.0);
                ink.write(style, (x, self.field[1] - above), Anchor::Middle, &name);
            }
        }
        let middle = (self.field[1 - axis] + self.field[3 - axis]) / 2.0;
        for (position, (_, step)) in numbered(causes).enumerate() {
            let lane = step.node.and_then(|node| self.lane(node)).unwrap_or(middle);
            let at = on_axis(axis, self.along(2 * position as u8 + 1), lane);
            ink.taken.push(around(at, 2.0 * BADGE_RADIUS + 4.0, 2.0 * BADGE_RADIUS + 4.0));
        }
        let mut labels: Vec<Label> = Vec::new();
        labels.extend(causes.spans.iter().take(MARKS_MAX).filter_map(|it| self.draw_span(ink, it)));
        labels
            .extend(causes.arrows.iter().take(MARKS_MAX).filter_map(|it| self.draw_arrow(ink, it)));
        for (text, style, centres) in labels.into_iter().filter(|(text, ..)| !text.is_empty()) {
            if let Some(area) = ink.claim(&centres, style.width(text) + 6.0, style.size + 3.0) {
                rect(ink, "hb-plate", area, 3.0);
                ink.write(style, crate::diagram::ink::centre(area), Anchor::Middle, text);
            }
        }
    }

    fn draw_span<'s>(&self, ink: &mut Ink, span: &'s CauseSpan) -> Option<Label<'s>> {
        let (axis, mut area): (usize, Area) = (self.axis, self.field);
        let from = self.along(span.places.0);
        (area[axis], area[axis + 2]) = (from, self.along(span.places.1).max(from + LEAN));
        let across = match span.node {
            Some(node) => {
                let lane = self.lane(node)?;
                area[1 - axis] = lane - SPAN_THICKNESS / 2.0;
                area[3 - axis] = lane + SPAN_THICKNESS / 2.0;
                ink.cell(&span.chip, area, 4.0);
                lane
            }
            None => {
                rect(ink, "hb-shade", area, 0.0);
                (area[1 - axis] + area[3 - axis]) / 2.0
            }
        };
        let style = if span.chip.fill == Fill::Faulty { Style::SMALL_BOLD } else { Style::MONO };
        let at = |share: f64| on_axis(axis, from + (area[axis + 2] - from) * share, across);
        let centres = [0.5, 0.3, 0.7, 0.15, 0.85].map(at).into_iter();
        let centres = centres.map(|centre| self.kept_inside(centre, style, &span.chip.text));
        Some((&span.chip.text, style, centres.collect()))
    }

    /// The nearest centre at which a text is within the lanes.
    fn kept_inside(&self, (x, y): Point, style: Style, text: &str) -> Point {
        let half = (style.width(text) / 2.0).min((self.field[2] - self.field[0]) / 2.0);
        (x.min(self.field[2] - half).max(self.field[0] + half), y)
    }

    fn draw_arrow<'s>(&self, ink: &mut Ink, arrow: &'s CauseArrow) -> Option<Label<'s>> {
        let (start, end) = (self.along(arrow.from.1), self.along(arrow.to.1));
        let lean = if end - start < LEAN { LEAN } else { 0.0 };
        let from = on_axis(self.axis, start, self.lane(arrow.from.0)?);
        let to = on_axis(self.axis, end + lean, self.lane(arrow.to.0)?);
        let (heading, length) = (direction(from, to), distance(from, to));
        let clear = |end| if self.has_badge(end) { BADGE_RADIUS + 2.0 } else { 0.0 };
        let length = if arrow.is_lost { length * 0.75 } else { length - clear(arrow.to) };
        let path = Path([clear(arrow.from), length].map(|it| moved(from, heading, it)).into());
        let class = if arrow.is_lost { " hb-dotted" } else { "" };
        draw_path(
            ink,
            &path,
            "hb-e0",
            Stroke { width: 1.6, class, heads: [false, !arrow.is_lost] },
        );
        ink.taken.push(around(path.end(), 14.0, 14.0));
        if arrow.is_lost {
            ink.pen.open("g", "hb-ei").raw(">");
            symbols::write(&mut ink.pen, symbols::LOST, path.end(), 1.0, 0);
            ink.pen.raw("</g>");
        }
        let style = Style::MONO.coloured("hb-f2");
        let shifts = [0.0, 14.0, -14.0, 28.0, -28.0].into_iter();
        let centres = shifts.flat_map(|shift| {
            [0.5, 0.35, 0.65, 0.2].map(|share| {
                let at = moved(moved(from, heading, length * share), right_of(heading), shift);
                self.kept_inside(at, style, &arrow.label)
            })
        });
        Some((&arrow.label, style, centres.collect()))
    }
}
