//! Lays out and draws "How it happened": lanes with numbered steps, and a sentence beside each.
//!
//! The steps run from left to right in a wide panel, and downwards in a narrow one.

mod lanes;
mod split;

pub(crate) use split::Split;

use super::figure::geometry::{Extent, grown, on_axis};
use super::figure::paint::rect;
use super::figure::words::Words;
use super::ink::Ink;
use super::text::Style;
use crate::Group;
use crate::layout::Size;
use crate::pen::Anchor;
use crate::place::Area;
use crate::plane::Point;
use crate::view::StageView;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_sim::diagram::{CauseStep, Causes, instant_text};

const TITLE: &str = "How it happened";
const HINT: &str = "Choose a step to go there.";
/// More steps or lanes than this can only come from a damaged file.
const STEPS_MAX: usize = 8;
const LANES_MAX: usize = 8;
const HEADING: f64 = 32.0;
/// If the lanes run downwards, their names are staggered over up to this many lines.
const NAME_LINES_MAX: f64 = 4.0;
const NAME_LINE: f64 = 15.0;
/// Steps that are side by side need at least this width each.
const COLUMN_MIN: f64 = 150.0;
pub(super) const BADGE_RADIUS: f64 = 10.0;
/// The indent of a step's sentence from the left edge of its badge.
const INDENT: f64 = 26.0;
const PADDING: f64 = 6.0;
const SPACING_MAX: f64 = 44.0;
/// The share of the width that lanes take if they run downwards. A key's history has more labels.
const LANE_SHARE: f64 = 0.4;
const WIDE_LANE_SHARE: f64 = 0.62;

/// The panel, laid out from the origin.
pub(crate) struct CausePanel<'a> {
    causes: &'a Causes,
    pub size: Size,
    /// The axis along which the steps follow each other.
    axis: usize,
    margin: f64,
    remark: Words,
    /// The area of the lanes, without their names.
    field: Area,
    /// The distance between two lanes.
    pitch: f64,
    name_lines: usize,
    /// Each step's area and text.
    steps: Vec<(Area, Words)>,
}

/// The last word of a lane's name. Lanes that run downwards have room for at least this much.
fn last_word(name: &str) -> &str {
    name.rsplit(' ').next().unwrap_or(name)
}

fn words_of(step: &CauseStep, is_violation: bool, width: f64) -> Words {
    let bold = Style::BOLD.coloured(if is_violation { "hb-fb" } else { "hb-fi" });
    let words =
        Words::default().with(bold, &step.text, width).with(Style::NOTE, &step.under, width);
    words.with(Style::FAINT, &format!("at {}", instant_text(step.time_us)), width)
}

/// A step's number in a disc. The violation has a cross instead, so that it does not rely on colour.
pub(super) fn badge(ink: &mut Ink, at: Point, number: Option<usize>) {
    ink.pen.circle("hb-fs", at, BADGE_RADIUS + 1.5);
    let Some(number) = number else {
        return super::figure::violation_symbol(ink, at, BADGE_RADIUS);
    };
    ink.pen.circle("hb-fi", at, BADGE_RADIUS);
    ink.write(Style::SMALL_BOLD.coloured("hb-fs"), at, Anchor::Middle, &number.to_string());
}

/// The steps that can be drawn, each with its number. The violation has none.
pub(super) fn numbered(causes: &Causes) -> impl Iterator<Item = (Option<usize>, &CauseStep)> {
    let steps = &causes.steps[causes.steps.len().saturating_sub(STEPS_MAX)..];
    (1..).zip(steps).map(|(number, step)| (Some(number).filter(|it| *it < steps.len()), step))
}

fn sentence(number: Option<usize>, step: &CauseStep) -> String {
    let name = number.map_or("The violation".into(), |number| format!("Step {number}"));
    let CauseStep { text, under, time_us, .. } = step;
    format!("{name}, at {}: {text} {under}", instant_text(*time_us)).trim_end().into()
}

/// Draws "How it happened" by itself, at this width. Each step is a `g.hb-step` with a `data-time`.
pub fn history(causes: &Causes, width: f64) -> (Group, Size) {
    let (spacing, lane_share) =
        if width >= 700.0 { (8.0, WIDE_LANE_SHARE) } else { (0.0, LANE_SHARE) };
    let panel = CausePanel::spaced(causes, width.max(240.0), spacing, lane_share);
    let svg = panel.groups("rack", [0.0, 0.0], None).into_iter().map(|it| it.svg).collect();
    (
        Group { drawing: "rack", key: "panel:causes".into(), svg, label: describe(causes) },
        panel.size,
    )
}

/// The panel as text.
pub(crate) fn describe(causes: &Causes) -> String {
    let steps: Vec<String> =
        numbered(causes).map(|(number, step)| sentence(number, step)).collect();
    format!("{TITLE}. {} {}", steps.join(" "), causes.remark).trim_end().into()
}

impl<'a> CausePanel<'a> {
    /// The panel at its minimum height.
    pub fn new(causes: &'a Causes, width: f64) -> CausePanel<'a> {
        CausePanel::spaced(causes, width, 0.0, LANE_SHARE)
    }

    /// Like `new`, but spreads out vertical steps if the room is tall enough.
    pub fn within(causes: &'a Causes, room: Size) -> CausePanel<'a> {
        let least = CausePanel::new(causes, room.width);
        let spare = (room.height - least.size.height) / least.steps.len().max(1) as f64;
        CausePanel::spaced(
            causes,
            room.width,
            libm::floor(spare).clamp(0.0, SPACING_MAX),
            LANE_SHARE,
        )
    }

    fn spaced(causes: &'a Causes, width: f64, spacing: f64, lane_share: f64) -> CausePanel<'a> {
        let margin = if width >= 700.0 { 24.0 } else { 10.0 };
        let lanes = causes.lanes.len().clamp(1, LANES_MAX) as f64;
        let (inner, count) = (width - 2.0 * margin, numbered(causes).count().max(1) as f64);
        let longest = causes.lanes.iter().map(|(_, name)| Style::BOLD.width(name));
        let names = longest.fold(0.0, f64::max).min(120.0) + 14.0;
        let axis = usize::from(width < 700.0 || (inner - names) / count < COLUMN_MIN);
        let remark = Words::default().with(Style::NOTE, &causes.remark, inner);
        let narrow_pitch = (inner * lane_share / lanes).min(210.0 * lane_share);
        let words = causes.lanes.iter().map(|(_, name)| last_word(name));
        let longest = words.map(|it| Style::SMALL_BOLD.width(it) + 4.0).fold(1.0, f64::max);
        let name_lines = libm::ceil(longest / narrow_pitch).min(NAME_LINES_MAX);
        let top =
            HEADING + if axis == 1 { remark.size[1] + name_lines * NAME_LINE + 7.0 } else { 0.0 };
        let (pitch, mut field) = if axis == 0 {
            let pitch = if lanes > 3.0 { 30.0 } else { 40.0 };
            (pitch, [margin + names, top, width - margin, top + lanes * pitch])
        } else {
            (narrow_pitch, [margin, top, margin + lanes * narrow_pitch, top])
        };
        let column = (field[2] - field[0]) / count;
        let mut steps: Vec<(Area, Words)> = Vec::new();
        for (number, step) in numbered(causes) {
            let [left, right] = match axis {
                0 => [0.0, column].map(|it| field[0] + steps.len() as f64 * column + it),
                _ => [field[2], width - margin],
            };
            let words = words_of(step, number.is_none(), right - left - INDENT - 2.0 * PADDING);
            let height = (words.size[1] + 2.0 * PADDING).max(52.0) + spacing * axis as f64;
            steps.push(([left, field[3], right, field[3] + height], words));
            field[3] += if axis == 1 { height } else { 0.0 };
        }
        let bottom = steps.iter().map(|(area, _)| area[3]).fold(field[3], f64::max);
        let size = Size { width, height: libm::ceil(bottom + 4.0) };
        CausePanel {
            causes,
            size,
            axis,
            margin,
            remark,
            field,
            pitch,
            name_lines: name_lines as usize,
            steps,
        }
    }

    /// The groups of the panel and of each step, with the panel's upper left corner at `origin`.
    pub fn groups(
        &self,
        drawing: &'static str,
        origin: Extent,
        view: Option<&StageView>,
    ) -> Vec<Group> {
        let group = |prefix: &str, name: &str, label: String, draw: &dyn Fn(&mut Ink)| {
            let mut ink = Ink::new(grown(self.field, 4.0));
            ink.pen.raw("<g transform=\"translate(").point(origin.into()).raw(")\">");
            draw(&mut ink);
            Group::of(drawing, prefix, name, ink.pen.raw("</g>"), label)
        };
        let title = [TITLE, ". ", &self.causes.remark].concat().trim_end().into();
        let mut groups = alloc::vec![group("panel:causes", "", title, &|ink| {
            self.draw_heading(ink, origin[0] > 0.0);
            self.draw_lanes(ink, view);
        })];
        let is_past = |(_, step): &(Option<usize>, &CauseStep)| {
            view.is_some_and(|it| step.time_us <= it.time_us)
        };
        let reached = numbered(self.causes).take_while(is_past).count();
        for (position, (number, step)) in numbered(self.causes).enumerate() {
            let is_current = position + 1 == reached && number.is_some();
            let draw = |ink: &mut Ink| self.draw_step(ink, position, (number, step), is_current);
            groups.push(group("step:", &(position + 1).to_string(), sentence(number, step), &draw));
        }
        groups
    }

    fn draw_heading(&self, ink: &mut Ink, is_beside: bool) {
        let (left, right) = (self.margin, self.size.width - self.margin);
        let (from, to) = match is_beside {
            true => ((0.5, 6.0), (0.5, self.size.height)),
            false => ((left, 0.5), (right, 0.5)),
        };
        ink.line("hb-rule", from, to);
        ink.write(Style::TITLE, (left, 18.0), Anchor::Start, TITLE);
        let after = (left + Style::TITLE.width(TITLE) + 12.0, 18.0);
        ink.write(Style::FAINT.coloured("hb-f3 hb-hint"), after, Anchor::Start, HINT);
        let at = if self.axis == 0 {
            [right - self.remark.size[0], 10.0]
        } else {
            [left, HEADING - 3.0]
        };
        self.remark.draw(ink, [at[0], at[1], right, HEADING], Anchor::Start, None);
    }

    fn draw_step(
        &self,
        ink: &mut Ink,
        position: usize,
        (number, step): (Option<usize>, &CauseStep),
        is_current: bool,
    ) {
        let (area, words) = &self.steps[position];
        let mut target = *area;
        target[1 - self.axis] = self.field[1 - self.axis];
        ink.pen.open("g", "hb-step").raw(" data-time=\"").int(step.time_us).raw("\">");
        let class = if is_current { "hb-step-area hb-shade" } else { "hb-step-area hb-clear" };
        rect(ink, class, grown(target, -1.0), 8.0);
        let middle = (self.field[1 - self.axis] + self.field[3 - self.axis]) / 2.0;
        let lane = step.node.and_then(|node| self.lane(node));
        let along = self.along(2 * position as u8 + 1);
        if lane.is_none() {
            let [from, to] =
                [1, 3].map(|side| on_axis(self.axis, along, self.field[side - self.axis]));
            ink.line("hb-lane hb-dashed", from, to);
        }
        badge(ink, on_axis(self.axis, along, lane.unwrap_or(middle)), number);
        let centred = (area[1] + area[3] - words.size[1]) / 2.0;
        let (left, top) =
            (area[0] + PADDING, if self.axis == 1 { centred } else { area[1] + PADDING });
        badge(ink, (left + BADGE_RADIUS, top + words.middle_of("")), number);
        words.draw(ink, [left + INDENT, top, area[2], area[3]], Anchor::Start, None);
        ink.pen.raw("</g>");
    }
}
