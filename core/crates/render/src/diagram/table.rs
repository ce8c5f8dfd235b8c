//! Draws a table. Anything that does not fit is replaced by a count rather than shrunk.

use super::ink::{GAP, Ink, centre, chip_width, chips_width};
use super::text::{Style, shorten, wrap};
use crate::labels;
use crate::pen::Anchor;
use crate::place::Area;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::diagram::{Chip, Fill, Row, Table};

const HEADINGS: f64 = 18.0;
const PITCH: (f64, f64) = (19.0, 27.0);
/// The preferred pitch and gap of a table with quorums, whose outlines need extra room.
const QUORUM_PITCH: f64 = 31.0;
const QUORUM_GAP: f64 = 12.0;
/// Gaps shrink no further than this to make room for a note.
const TIGHT_GAP: f64 = 5.0;
const LINE: f64 = 15.0;
/// More rows than this never fit.
const ROWS_MAX: usize = 24;
/// The labels take no more than this share of the width.
const LABEL_SHARE: f64 = 0.45;
/// With room to spare, text grows from 12 px to 15 px.
const ZOOM_MAX: f64 = 1.25;
/// Wide enough for any table that can be read.
const UNLIMITED: f64 = 10_000.0;

/// The table's horizontal layout.
struct Columns {
    label: f64,
    cells: Vec<f64>,
    gap: f64,
    votes: f64,
    /// The scale of the whole table.
    zoom: f64,
}

impl Columns {
    fn new(table: &Table, width: f64) -> Columns {
        let rows = &table.rows[..table.rows.len().min(ROWS_MAX)];
        let widest = |of: &dyn Fn(&Row) -> f64| rows.iter().map(of).fold(0.0, f64::max);
        let label = widest(&|row| Style::BOLD.width(&row.label)).min(width * LABEL_SHARE);
        let label = if label > 0.0 { label + 12.0 } else { 0.0 };
        let votes =
            widest(&|row| row.votes.map_or_default(|votes| labels::votes_width(votes) + 10.0));
        let count = rows.iter().map(|row| row.cells.len()).fold(table.columns.len(), usize::max);
        let column = |index: usize| {
            let heading = table.columns.get(index).map_or_default(|text| Style::FAINT.width(text));
            widest(&|row| row.cells.get(index).map_or_default(|chips| chips_width(chips)))
                .max(heading)
        };
        let mut cells: Vec<f64> = (0..count).map(column).collect();
        let room = width - label - votes;
        let spare = room - cells.iter().sum::<f64>();
        let roomy = match count {
            _ if has_quorums(table) => QUORUM_GAP,
            ..=3 => 12.0,
            _ => 8.0,
        };
        let gap = (spare / count.max(1) as f64).clamp(GAP, roomy);
        // Narrower gaps are better than a note on a line of its own.
        let gap_for_note = |row: &Row| {
            let before: f64 = cells.iter().take(row.cells.len()).sum();
            (room - before - note_style(row).width(&row.note) - 0.5) / row.cells.len().max(1) as f64
        };
        let noted = rows.iter().filter(|row| !row.note.is_empty());
        let gap = noted.map(gap_for_note).filter(|gap| *gap >= TIGHT_GAP).fold(gap, f64::min);
        // If the table is too wide, the widest columns shrink first.
        let room = room - gap * count.saturating_sub(1) as f64;
        let mut limit = cells.iter().copied().fold(0.0, f64::max).min(width);
        while limit > 4.0 && cells.iter().map(|cell| cell.min(limit)).sum::<f64>() > room {
            limit -= 2.0;
        }
        cells.iter_mut().for_each(|cell| *cell = cell.min(limit));
        Columns { label, cells, gap, votes, zoom: 1.0 }
    }

    /// The columns of a table that is scaled by `zoom`.
    fn scaled(table: &Table, width: f64, zoom: f64) -> Columns {
        let Columns { label, cells, gap, votes, .. } = Columns::new(table, width / zoom);
        let cells = cells.into_iter().map(|cell| cell * zoom).collect();
        Columns { label: label * zoom, cells, gap: gap * zoom, votes: votes * zoom, zoom }
    }

    /// Where a column begins, from the table's left.
    fn start(&self, column: usize) -> f64 {
        self.label + self.cells.iter().take(column).map(|cell| cell + self.gap).sum::<f64>()
    }

    /// Where a row's note begins, and its lines if they have to go below the row.
    fn note(&self, row: &Row, width: f64) -> (f64, Vec<String>) {
        let votes = if row.votes.is_some() || row.cells.len() == self.cells.len() {
            self.votes
        } else {
            0.0
        };
        let start = self.start(row.cells.len()) + votes;
        let style = note_style(row).scaled(self.zoom);
        if style.width(&row.note) <= (width - start).max(0.0) {
            return (start, Vec::new());
        }
        let indent = self.label.min(40.0);
        (indent, wrap(style, &row.note, width - indent))
    }
}

fn has_quorums(table: &Table) -> bool {
    table.rows.iter().take(ROWS_MAX).any(|row| !row.quorum.is_empty())
}

fn comfortable_pitch(table: &Table) -> f64 {
    if has_quorums(table) { QUORUM_PITCH } else { PITCH.1 }
}

fn note_style(row: &Row) -> Style {
    let is_wrong = row.cells.iter().flatten().any(|chip| chip.is_wrong);
    match (is_wrong, row.is_highlighted) {
        (true, _) => Style::BAD,
        (_, true) => Style::SMALL_BOLD,
        _ => Style::NOTE,
    }
}

/// The height of everything but the rows' first lines.
fn extra_height(table: &Table, columns: &Columns, width: f64) -> f64 {
    let rows = table.rows.iter().take(ROWS_MAX);
    let lines: usize = rows.map(|row| columns.note(row, width).1.len()).sum();
    lines as f64 * LINE + if table.columns.is_empty() { 0.0 } else { HEADINGS }
}

/// The width at which nothing is shortened, and every note is on the line of its row.
pub(super) fn width(table: &Table) -> f64 {
    let title = Style::TITLE.width(&table.title);
    if table.rows.is_empty() {
        return title.max(Style::FAINT.width(&table.placeholder));
    }
    let columns = Columns::new(table, UNLIMITED);
    let noted = table.rows.iter().take(ROWS_MAX);
    let ends = noted.map(|row| columns.note(row, UNLIMITED).0 + note_style(row).width(&row.note));
    let cells = columns.start(columns.cells.len()) + columns.votes;
    libm::ceil(
        ends.fold(cells.max(title).max((columns.label - 12.0) / LABEL_SHARE), f64::max) + 1.0,
    )
}

/// The minimum and the preferred height below the heading.
pub(super) fn height(table: &Table, width: f64) -> (f64, f64) {
    if table.wide_rows > 0 && width > 600.0 {
        let rows = f64::from(table.wide_rows);
        return (HEADINGS + rows * PITCH.0, HEADINGS + rows * PITCH.1);
    }
    let rows = table.rows.len().clamp(1, ROWS_MAX) as f64;
    let extra = extra_height(table, &Columns::new(table, width), width);
    (extra + rows * PITCH.0, extra + rows * comfortable_pitch(table))
}

pub(super) fn draw(ink: &mut Ink, table: &Table, [left, mut top, right, bottom]: Area) {
    let width = right - left;
    if table.rows.is_empty() {
        ink.line("hb-rule", (left, top), (right, top));
        let text = shorten(Style::FAINT, &table.placeholder, width);
        ink.text(Style::FAINT, (left, top + 11.0), Anchor::Start, &text);
        return;
    }
    let headings = if table.columns.is_empty() { 0.0 } else { HEADINGS };
    let upright = (bottom - top - headings) / table.rows.len() as f64 / comfortable_pitch(table);
    let zoom = upright.min(width / self::width(table)).clamp(1.0, ZOOM_MAX);
    // Whole font sizes, so that a cell that grows rarely changes the size of the table.
    let zoom = libm::floor(zoom * 12.0) / 12.0;
    let columns = Columns::scaled(table, width, zoom);
    let room = bottom - top - extra_height(table, &columns, width);
    let pitch =
        (room / table.rows.len() as f64).clamp(PITCH.0, comfortable_pitch(table) * zoom * zoom);
    if !table.columns.is_empty() {
        for (index, heading) in table.columns.iter().enumerate() {
            let (start, room) = (left + columns.start(index), columns.cells[index]);
            // A short heading is centred over its column of chips.
            let is_centred = room < 40.0 || has_quorums(table);
            let indent =
                if is_centred { (room - Style::FAINT.width(heading)).max(0.0) / 2.0 } else { 0.0 };
            let heading = shorten(Style::FAINT, heading, room + 0.5);
            ink.text(Style::FAINT, (start + indent, top + 7.0), Anchor::Start, &heading);
        }
        top += HEADINGS;
    }
    ink.line("hb-rule", (left, top - 1.0), (right, top - 1.0));
    for (index, row) in table.rows.iter().enumerate() {
        let (start, lines) = columns.note(row, width);
        let end = top + pitch + lines.len() as f64 * LINE;
        let is_last = index + 1 == table.rows.len();
        if index == ROWS_MAX || end + if is_last { 0.0 } else { LINE } > bottom + 0.5 {
            let rest = format!("and {} more", table.rows.len() - index);
            ink.text(Style::FAINT, (left, top + LINE / 2.0), Anchor::Start, &rest);
            return;
        }
        if row.is_highlighted {
            let area = [left - 4.0, top, right + 4.0, end];
            ink.pen.rect("hb-shade", centre(area), (width + 8.0, end - top), 5.0);
        }
        if row.is_bracketed {
            ink.line("hb-bar", (left - 7.0, top), (left - 7.0, end));
        }
        self::row(ink, row, &columns, [left, top, right, top + pitch]);
        let y = top + pitch / 2.0;
        if lines.is_empty() {
            ink.text(note_style(row).scaled(zoom), (left + start, y), Anchor::Start, &row.note);
        }
        for (number, line) in lines.iter().enumerate() {
            let y = top + pitch + (number as f64 + 0.4) * LINE;
            ink.text(note_style(row), (left + start, y), Anchor::Start, line);
        }
        top = end;
    }
}

fn row(ink: &mut Ink, row: &Row, columns: &Columns, [left, top, _, bottom]: Area) {
    let y = (top + bottom) / 2.0;
    let (zoom, style) = (columns.zoom, Style::BOLD.scaled(columns.zoom));
    let half = ((bottom - top - 6.0) / 2.0).clamp(8.0, 10.5 * zoom * zoom);
    let label = shorten(style, &row.label, columns.label - 11.0);
    ink.text(style, (left, y), Anchor::Start, &label);
    let members = || row.quorum.iter().map(|&column| usize::from(column));
    let is_member = |column: usize| members().any(|member| member == column);
    for first in members().filter(|&column| column == 0 || !is_member(column - 1)) {
        let last = (first..).take_while(|&column| is_member(column)).last().unwrap_or(first);
        let (from, to) = (columns.start(first), columns.start(last + 1) - columns.gap);
        let class = if row.is_quorum_pending { "hb-need hb-dashed" } else { "hb-need" };
        let size =
            ((to - from + columns.gap.min(7.0)).max(0.0), (2.0 * half + 6.0).min(bottom - top));
        ink.pen.rect(class, (left + (from + to) / 2.0, y), size, 7.0);
    }
    for (index, (chips, &room)) in row.cells.iter().zip(&columns.cells).enumerate() {
        let start = left + columns.start(index);
        let area = [start, y - half, start + room, y + half];
        // In a narrow column or a quorum, give the boxes the same width so that they line up.
        let fills_cell = |chip: &Chip| {
            room / zoom - chip_width(chip) < 16.0 || chip.text.is_empty() || is_member(index)
        };
        match &chips[..] {
            [chip] if chip.fill != Fill::Plain && fills_cell(chip) => {
                ink.scaled_chip(chip, area, zoom)
            }
            _ => ink.scaled_chips(&last_that_fit(chips, room / zoom), area, zoom),
        }
    }
    if let Some(cells) = row.rule_after {
        let x = left + columns.start(cells.into()) - columns.gap / 2.0;
        ink.line("hb-base", (x, top + 1.0), (x, bottom - 1.0));
    }
    if let Some(votes) = row.votes {
        let x = left + columns.start(row.cells.len()) + labels::votes_width(votes) / 2.0 + 2.0;
        ink.pen.open("g", "hb-ei").raw(">");
        labels::votes(&mut ink.pen, votes, (x, y));
        ink.pen.raw("</g>");
    }
}

/// The chips, or a count of the first ones followed by as many of the last ones as fit.
fn last_that_fit(chips: &[Chip], room: f64) -> Vec<Chip> {
    if chips.len() < 2 || chips_width(chips) <= room + 0.5 {
        return chips.to_vec();
    }
    let count = |hidden: usize| Chip::plain(format!("+{hidden}"));
    let mut left = room - chip_width(&count(chips.len()));
    let fits = |chip: &&Chip| {
        left -= chip_width(chip) + GAP;
        left >= 0.0
    };
    let hidden = chips.len() - chips.iter().rev().take_while(fits).count();
    core::iter::once(count(hidden)).chain(chips[hidden..].iter().cloned()).collect()
}
