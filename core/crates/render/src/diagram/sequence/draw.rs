//! Lays out and draws a sequence. Time runs down. A step's sentence is beside its row, or below it
//! in a narrow drawing.

use super::{Arrow, BADGE_RADIUS, End, Row, Sequence, shifted};
use crate::diagram::figure::geometry::Path;
use crate::diagram::figure::paint::rect;
use crate::diagram::figure::words::Words;
use crate::diagram::figure::{Stroke, draw_path};
use crate::diagram::ink::{CHIP, Ink, around, centre, chip_style, chip_width};
use crate::diagram::text::{Style, shorten, wrap};
use crate::layout::Size;
use crate::pen::{Anchor, Pen};
use crate::place::Area;
use crate::plane::Point;
use crate::world::EventId;
use crate::{epoch_class, symbols};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::diagram::{Chip, Fill, instant_text};

/// A narrower drawing has no times, and its sentences are below their rows.
const WIDE_MIN: f64 = 620.0;
const PITCH: (f64, f64) = (44.0, 230.0);
const TIME_WIDTH: f64 = 68.0;
const ROW: f64 = 34.0;
/// The height of a row that has only an arrow.
const ARROW_ROW: f64 = 28.0;
const FOLD: f64 = 22.0;
/// The height of a further line of chips in a row.
const LINE: f64 = 24.0;
/// Where an arrow starts and ends, and where its label is, from the top of its row.
const TAIL: f64 = 20.0;
const TIP: f64 = 23.0;
const LABEL: f64 = 11.0;
const CHIP_WIDTH_MAX: f64 = 250.0;
const INDENT: f64 = 2.0 * BADGE_RADIUS + 8.0;
const STEP: Style = Style { size: 13.0, ..Style::NOTE.coloured("hb-fi") };

/// A sequence diagram as SVG. The lanes' names are separate, so that they can stay in view.
#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Drawing {
    /// It is more than was asked for only if the lanes do not fit.
    pub width: f64,
    /// The markup of the lanes' names.
    pub head: String,
    /// Its height.
    pub head_height: f64,
    /// The markup of the rows.
    pub body: String,
    /// Its height.
    pub height: f64,
    /// The rows, from the top.
    pub rows: Vec<RowPlace>,
}

/// Where a row is drawn, and what it stands for.
#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct RowPlace {
    /// The y of its upper edge.
    pub top: f64,
    /// Its height.
    pub height: f64,
    /// When it happens, in virtual µs.
    pub time_us: u64,
    /// The row in words.
    pub label: String,
    /// The event that begins it, for [`Transcript::details`](super::Transcript::details).
    pub event: Option<EventId>,
    /// Its number, if it is a step.
    pub step: Option<usize>,
    /// Whether it is the violation.
    pub is_violation: bool,
    /// If it is folded, the events to add to [`Query::opened`](super::Query::opened) to open it.
    pub opens: Option<(EventId, EventId)>,
}

impl Drawing {
    /// The names above the rows.
    pub(super) fn whole(self) -> (String, Size) {
        let mut pen = Pen { out: self.head };
        shifted(&mut pen, self.head_height, &self.body);
        (pen.out, Size { width: self.width, height: self.head_height + self.height })
    }
}

struct Layout<'a> {
    sequence: &'a Sequence,
    is_wide: bool,
    margin: f64,
    width: f64,
    /// The left and the right edge of the lanes.
    field: (f64, f64),
    pitch: f64,
    rows: Vec<Placed>,
}

struct Placed {
    top: f64,
    height: f64,
    /// The height without a sentence below it.
    own_height: f64,
    chips: Vec<Area>,
    words: Words,
}

impl Sequence {
    /// Lays the diagram out for a width in px, and draws it.
    pub fn draw(&self, width: f64) -> Drawing {
        let layout = Layout::new(self, if width > 240.0 { width.min(4_000.0) } else { 240.0 });
        let height = layout.rows.last().map_or_default(|it| it.top + it.height) + 8.0;
        let mut ink = Ink::new([0.0, 0.0, layout.width, height]);
        let head_height = layout.draw_names(&mut ink);
        let head = ink.pen.take();
        layout.draw_rows(&mut ink, height);
        let place = |(row, placed): (&Row, &Placed)| RowPlace {
            top: placed.top,
            height: placed.height,
            time_us: row.time_us,
            label: row.sentence(),
            event: row.event,
            step: row.step.as_ref().and_then(|it| it.number),
            is_violation: row.step.as_ref().is_some_and(|it| it.is_violation),
            opens: row.opens.as_ref().map(|it| (it.start, it.end)),
        };
        let rows = self.rows.iter().zip(&layout.rows).map(place).collect();
        Drawing { width: layout.width, head, head_height, body: ink.pen.out, height, rows }
    }
}

impl<'a> Layout<'a> {
    fn new(sequence: &'a Sequence, width: f64) -> Layout<'a> {
        let (is_wide, lanes) = (width >= WIDE_MIN, sequence.lanes.len().max(1) as f64);
        let margin = if is_wide { 20.0 } else { 8.0 };
        let has_side = is_wide && sequence.rows.iter().any(|it| it.step.is_some());
        let side = if has_side { (width * 0.32).min(420.0) } else { 0.0 };
        let left = margin + if is_wide { TIME_WIDTH } else { 0.0 };
        let pitch = ((width - left - side - margin) / lanes).clamp(PITCH.0, PITCH.1);
        let field = (left, left + pitch * lanes);
        let width = libm::floor(width.max(field.1 + side + margin));
        let mut layout =
            Layout { sequence, is_wide, margin, width, field, pitch, rows: Vec::new() };
        let mut top = 2.0;
        for row in &sequence.rows {
            let placed = layout.place(row, top);
            top += placed.height;
            layout.rows.push(placed);
        }
        layout
    }

    fn lane(&self, node: u16) -> Option<f64> {
        let position = self.sequence.lanes.iter().position(|it| it.node == node)?;
        Some(self.field.0 + (position as f64 + 0.5) * self.pitch)
    }

    /// The x at which a step's badge begins.
    fn side(&self) -> f64 {
        if self.is_wide { self.field.1 + 10.0 } else { self.margin + 4.0 }
    }

    /// The nearest centre at which something of this width is within the lanes.
    fn kept_inside(&self, x: f64, width: f64) -> f64 {
        x.min(self.field.1 - width / 2.0).max(self.field.0 + width / 2.0)
    }

    fn place(&self, row: &Row, top: f64) -> Placed {
        let room = self.field.1 - self.field.0;
        if row.opens.is_some() {
            let words = Words::default().with(
                Style::FAINT,
                &format!("▸ {}", row.words),
                self.width - 2.0 * self.margin - 16.0,
            );
            let height = words.size[1] + FOLD - 16.0;
            return Placed { top, height, own_height: height, chips: Vec::new(), words };
        }
        let mut chips: Vec<Area> = Vec::new();
        for (node, chip) in &row.chips {
            let lane = node.and_then(|node| self.lane(node));
            let most = if lane.is_some() { CHIP_WIDTH_MAX.min(room) } else { room };
            let width = if chip.text.is_empty() { 8.0 } else { (chip_width(chip) + 4.0).min(most) };
            let x = self.kept_inside(lane.unwrap_or(self.field.0 + room / 2.0), width);
            let y = top + if row.arrow.is_some() { TIP + 16.0 } else { ROW / 2.0 };
            // If there is room, it is on the far side of the lane at which an arrow ends.
            let beside =
                row.arrow.as_ref().filter(|it| Some(it.to) == *node && it.from != it.to).and_then(
                    |it| {
                        let x = lane? + (width / 2.0 + 4.0).copysign(lane? - self.lane(it.from)?);
                        (self.kept_inside(x, width) == x && width + 12.0 < self.pitch)
                            .then_some((x, top + TIP))
                    },
                );
            let below = (0..).map(|line| (x, y + f64::from(line) * LINE));
            let mut areas =
                beside.into_iter().chain(below).map(|at| around(at, width, width.min(CHIP)));
            let area = areas.find(|area| chips.iter().all(|it| !crate::place::meet(it, area)));
            chips.extend(area);
        }
        let least = if row.arrow.is_some() && row.step.is_none() { ARROW_ROW } else { ROW };
        let own_height = chips.iter().map(|it| it[3] + 2.0 - top).fold(least, f64::max);
        let room = self.width - self.margin - self.side() - INDENT;
        let words = row.step.as_ref().map_or_else(Words::default, |step| match step.is_violation {
            true => Words::default().with(Style::BOLD.coloured("hb-fb"), &step.text, room),
            false => {
                let [first, second] = step.lines();
                // Without its sentence, a change would not say whose it is.
                let receiver =
                    row.arrow.as_ref().filter(|_| step.repeats_arrow && !step.brief().is_empty());
                let first = match receiver.filter(|it| it.end == End::Arrives) {
                    Some(arrow) => format!("{}: {first}", self.sequence.name(arrow.to)),
                    None => first.into(),
                };
                Words::default().with(STEP, &first, room).with(Style::NOTE, second, room)
            }
        });
        let height = match words.size[1] {
            // A step without words still has its number.
            0.0 if !self.is_wide && row.step.is_some() => own_height + 2.0 * BADGE_RADIUS + 6.0,
            0.0 => own_height,
            lines if self.is_wide => own_height.max(lines + 12.0),
            lines => own_height + lines + 12.0,
        };
        Placed { top, height, own_height, chips, words }
    }

    /// Returns their height.
    fn draw_names(&self, ink: &mut Ink) -> f64 {
        let width = (self.pitch - 6.0).min(150.0);
        let words = self.sequence.lanes.iter().map(|lane| {
            let name =
                wrap(Style::BOLD, &lane.name, width - 4.0).into_iter().map(|it| (Style::BOLD, it));
            let fits = Style::FAINT.width(&lane.note) < width - 4.0;
            let lines = name.take(3).chain(fits.then(|| (Style::FAINT, lane.note.clone())));
            lines.fold(Words::default(), |words, (style, line)| words.with(style, &line, width))
        });
        let words: Vec<Words> = words.collect();
        let height = words.iter().map(|it| it.size[1]).fold(0.0, f64::max) + 8.0;
        for (lane, words) in self.sequence.lanes.iter().zip(&words) {
            let at = (self.lane(lane.node).unwrap_or_default(), 3.0 + height / 2.0);
            rect(ink, "hb-box hb-fs hb-ei", around(at, width, height), 7.0);
            words.draw(ink, around(at, width, words.size[1]), Anchor::Middle, None);
        }
        height + 4.0
    }

    fn draw_rows(&self, ink: &mut Ink, height: f64) {
        let rows = || self.sequence.rows.iter().zip(&self.rows);
        for x in self.sequence.lanes.iter().filter_map(|it| self.lane(it.node)) {
            ink.line("hb-lane", (x, 0.0), (x, height));
        }
        let middle =
            |row: usize| self.rows.get(row).map(|it| it.top + it.own_height.min(ROW) / 2.0);
        for span in &self.sequence.spans {
            let Some((x, top)) = self.lane(span.node).zip(middle(span.rows.0)) else { continue };
            let bottom = span.rows.1.and_then(middle).unwrap_or(height).max(top + 8.0);
            ink.cell(&span.chip, [x - 6.0, top, x + 6.0, bottom], 2.0);
        }
        for (_, placed) in rows().filter(|(row, _)| row.opens.is_some()) {
            let area = [
                self.margin,
                placed.top + 2.0,
                self.width - self.margin,
                placed.top + placed.height - 2.0,
            ];
            rect(ink, "hb-paper hb-box hb-hair hb-fold", area, 10.0);
        }
        let labels: Vec<_> = rows()
            .filter_map(|(row, placed)| {
                Some((row, self.draw_arrow(ink, row.arrow.as_ref()?, placed)?))
            })
            .collect();
        labels
            .into_iter()
            .for_each(|(row, (arrow, at))| self.draw_label(ink, arrow, &row.times(), at));
        rows().for_each(|(row, placed)| self.draw_row(ink, row, placed));
    }

    /// Draws the line, and returns the centre of its label.
    fn draw_arrow<'r>(
        &self,
        ink: &mut Ink,
        arrow: &'r Arrow,
        placed: &Placed,
    ) -> Option<(&'r Arrow, Point)> {
        let (from, to, top) = (self.lane(arrow.from)?, self.lane(arrow.to)?, placed.top);
        let since = arrow.since.and_then(|row| self.rows.get(row));
        let start = (from, since.map_or(top + TAIL, |it| it.top + TIP.min(it.height - 4.0) + 2.0));
        let short = if arrow.end == End::Arrives { 1.0 } else { (self.pitch * 0.25).min(30.0) };
        let end = (to - short.copysign(to - from), top + TIP);
        let (points, label_x) = match since {
            _ if from == to => {
                let (x, y) = (from + 18.0, start.1.min(top + LABEL));
                (alloc::vec![(from, y), (x, y), (x, end.1), (to + 1.0, end.1)], from - 8.0)
            }
            // It levels out under its label.
            Some(_) => {
                let level = ((end.0 - from).abs() * 0.6).min(130.0).copysign(to - from);
                (alloc::vec![start, (end.0 - level, top + TAIL + 2.0), end], end.0 - level / 2.0)
            }
            None => (alloc::vec![start, end], (from + end.0) / 2.0),
        };
        let class = if arrow.end == End::Open { " hb-dashed" } else { "" };
        let (path, heads) = (Path(points), [false, arrow.end != End::Lost]);
        draw_path(ink, &path, colour(arrow), Stroke { width: 1.6, class, heads });
        if arrow.end == End::Lost {
            ink.pen.open("g", "hb-ei").raw(">");
            symbols::write(&mut ink.pen, symbols::LOST, path.end(), 1.0, 0);
            ink.pen.raw("</g>");
        }
        Some((arrow, (label_x, top + LABEL)))
    }

    fn draw_label(&self, ink: &mut Ink, arrow: &Arrow, times: &str, (x, y): Point) {
        let (style, room) =
            (Style::MONO.coloured("hb-fl"), (self.field.1 - self.field.0).min(480.0));
        let fate = match arrow.end {
            End::Arrives => "",
            End::Lost => "lost",
            End::Open => "on its way",
        };
        let is_in_label =
            arrow.label.split(' ').any(|it| it == arrow.epoch_label.replace(' ', "="));
        let epoch = if is_in_label { "" } else { &arrow.epoch_label };
        let tail: Vec<&str> =
            [epoch, fate, times].into_iter().filter(|it| !it.is_empty()).collect();
        let (label, tail) = (shorten(style, &arrow.label, room), tail.join(", "));
        let fits = style.width(&label) + Style::FAINT.width(&tail) + 12.0 < room;
        let words =
            Words::default().with_tail(style, &label, Style::FAINT, if fits { &tail } else { "" });
        let [width, height] = words.size;
        let area = around((self.kept_inside(x, width), y), width, height);
        ink.pen.open("g", colour(arrow)).raw(">").rect(
            "hb-plate",
            centre(area),
            (width + 4.0, height - 3.0),
            3.0,
        );
        words.draw(ink, area, Anchor::Middle, None);
        ink.pen.raw("</g>");
    }

    fn draw_row(&self, ink: &mut Ink, row: &Row, placed: &Placed) {
        let Placed { top, height, own_height, ref words, .. } = *placed;
        if row.opens.is_some() {
            let area = around((self.width / 2.0, top + height / 2.0), 0.0, words.size[1]);
            return words.draw(ink, area, Anchor::Middle, None);
        }
        if self.is_wide {
            let at = (self.field.0 - 6.0, top + ROW / 2.0);
            ink.write(Style::FAINT, at, Anchor::End, &instant_text(row.time_us));
        }
        for ((_, chip), &area) in row.chips.iter().zip(&placed.chips) {
            draw_chip(ink, chip, area);
        }
        let Some(step) = &row.step else { return };
        let (left, right) = (self.side(), self.width - self.margin);
        let text_top = top + if self.is_wide { 8.0 } else { own_height + 4.0 };
        ink.pen.open("g", "hb-step").raw(" data-time=\"").int(row.time_us).raw("\">");
        let class = if self.is_wide { "hb-clear" } else { "hb-paper" };
        rect(
            ink,
            class,
            [left - 4.0, text_top - 4.0, right, text_top + words.size[1].max(17.0) + 4.0],
            8.0,
        );
        step.draw_badge(ink, (left + BADGE_RADIUS, text_top + 8.5));
        words.draw(ink, [left + INDENT, text_top, right, 0.0], Anchor::Start, None);
        ink.pen.raw("</g>");
    }
}

fn colour(arrow: &Arrow) -> &'static str {
    if arrow.epoch > 0 && !arrow.epoch_label.is_empty() {
        epoch_class(arrow.epoch)
    } else {
        "hb-ei"
    }
}

fn draw_chip(ink: &mut Ink, chip: &Chip, area: Area) {
    if chip.is_wrong {
        rect(ink, "hb-box hb-ft hb-eb", area, 6.0);
        return ink.write(Style::BAD, centre(area), Anchor::Middle, &chip.text);
    } else if chip.fill == Fill::Plain {
        let text = shorten(chip_style(chip), &chip.text, area[2] - area[0]);
        ink.pen.rect("hb-fs", centre(area), (chip_style(chip).width(&text) + 4.0, 15.0), 3.0);
    }
    ink.chip(chip, area);
}
