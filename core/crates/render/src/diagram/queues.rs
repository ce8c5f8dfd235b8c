//! Draws queues, whose requests move from the left towards their workers at the right.

use super::columns::PITCH;
use super::ink::{Ink, around, centre};
use super::rows::{self, Rows};
use super::text::{Style, count};
use crate::pen::Anchor;
use crate::place::Area;
use alloc::format;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::{Chip, Queue, Queues};

/// The height of the captions below the rows.
const FOOTER: f64 = 16.0;
/// The narrowest and the widest cell of a queue.
const CELL_WIDTHS: (f64, f64) = (6.0, 14.0);
/// This many workers fit in a line. With more than two lines of them, they are drawn as a bar.
const LINE_MAX: usize = 8;
const WORKERS_WIDTH_MAX: f64 = 80.0;

pub(super) fn height(queues: &Queues) -> (f64, f64) {
    rows::height(queues.queues.len(), 32.0, FOOTER)
}

pub(super) fn length(queue: &Queue) -> u64 {
    queue.waiting.iter().fold(0, |sum, (length, _)| sum.saturating_add(*length))
}

/// The request at a position in a queue.
fn request(queue: &Queue, mut position: u64) -> Option<&Chip> {
    for (length, chip) in &queue.waiting {
        match position.checked_sub(*length) {
            Some(rest) => position = rest,
            None => return Some(chip),
        }
    }
    None
}

pub(super) fn draw(ink: &mut Ink, queues: &Queues, [left, top, right, bottom]: Area) {
    // Centre the rows, so that they line up with the column of nodes beside them.
    let over =
        |top: f64| Rows::new(queues.queues.len(), [left, top, right, bottom - FOOTER], PITCH);
    let rows = over(top + ((bottom - FOOTER - over(top).bottom()) / 2.0).max(0.0));
    // Cells and workers grow with the rows.
    let size = (rows.bar() / 19.0).max(1.0);
    let (shown, most) = (&queues.queues[..rows.count], (right - left) * 0.3);
    let labels =
        rows::column_width(rows.style(Style::SMALL_BOLD), shown.iter().map(|it| &*it.label), most);
    let end =
        right - rows::column_width(rows.style(Style::NOTE), shown.iter().map(|it| &*it.note), most);
    let workers = shown.iter().map(|queue| queue.workers.len()).max().unwrap_or(0);
    let unbounded = |queue: &Queue| super::scale::round_up(length(queue).max(10));
    let room =
        |queue: &Queue| queue.capacity.unwrap_or_else(|| unbounded(queue)).max(length(queue));
    let longest = shown.iter().map(room).max().unwrap_or(0);
    let start = left
        + labels
        + if longest > 0 { rows.style(Style::MONO).width(&count(longest)) + 6.0 } else { 0.0 };
    let widest = if longest > 0 { WORKERS_WIDTH_MAX * size } else { end - start - 6.0 };
    let of_workers = (workers as f64 * 15.0 * size).min(widest).max(0.0);
    let head = if longest > 0 { end - of_workers - 14.0 } else { start - 8.0 };

    let cells = ((head - start) / CELL_WIDTHS.0).max(1.0) as u64;
    let per_cell = super::scale::round_up(longest.div_ceil(cells).max(1));
    let cell = ((head - start) / longest.div_ceil(per_cell).max(1) as f64)
        .clamp(1.0, CELL_WIDTHS.1 * size);
    ink.pen.raw("<g class=\"hb-fine\">");
    for (row, queue) in shown.iter().enumerate() {
        let (y, half) = (rows.y(row), rows.bar() / 2.0);
        rows.text(ink, Style::SMALL_BOLD, row, (left, left + labels - 4.0), &queue.label);
        rows.text(ink, Style::NOTE, row, (end, right), &queue.note);
        if room(queue) > 0 {
            let tail = head - room(queue).div_ceil(per_cell) as f64 * cell;
            let lane = [tail - 1.0, y - half - 1.5, head + 1.0, y + half + 1.5];
            ink.pen.rect("hb-shade", centre(lane), (lane[2] - lane[0], lane[3] - lane[1]), 3.0);
            rows.text(
                ink,
                Style::MONO,
                row,
                (tail - 5.0, left + labels - 2.0),
                &count(length(queue)),
            );
        }
        for index in 0..length(queue).div_ceil(per_cell) {
            let Some(chip) = request(queue, index * per_cell) else { break };
            // The last cell's width shows how full it is.
            let share = ((length(queue) - index * per_cell) as f64 / per_cell as f64).min(1.0);
            let width = ((cell - 2.5) * share).max(1.0);
            let at = (head - index as f64 * cell - 1.25 - width / 2.0, y);
            ink.cell(chip, around(at, width, (2.0 * half - 1.0).max(1.0)), 1.5);
        }
        self::workers(
            ink,
            &queue.workers,
            [head + 8.0, y - half, head + 8.0 + of_workers, y + half],
        );
    }
    ink.pen.raw("</g>");
    let y = rows.bottom() + FOOTER / 2.0;
    if workers > 0 {
        let x = (head + 8.0).min(right - Style::FAINT.width("workers"));
        ink.text(Style::FAINT, (x, y), Anchor::Start, "workers");
    }
    if longest > 0 {
        let unit = format!("waiting, {} per cell", count(per_cell));
        let x = head.min(right - Style::FAINT.width("workers") - 8.0);
        ink.text(Style::FAINT, (x, y), Anchor::End, if per_cell > 1 { &unit } else { "waiting" });
    }
}

/// Draws each worker as a circle, or many workers as a bar that the busy ones fill.
fn workers(ink: &mut Ink, workers: &[Option<Chip>], area: Area) {
    let ([left, top, right, bottom], y) = (area, centre(area).1);
    let per_line = LINE_MAX.max(((right - left) / 11.0) as usize);
    let lines = workers.len().div_ceil(per_line);
    if lines > if bottom - top >= 16.0 { 2 } else { 1 } {
        ink.pen.rect("hb-shade", centre(area), (right - left, bottom - top), 3.0);
        let mut kinds: Vec<(&Chip, f64)> = Vec::new();
        for chip in workers.iter().flatten() {
            match kinds.iter_mut().find(|(it, _)| (it.colour, it.fill) == (chip.colour, chip.fill))
            {
                Some((_, busy)) => *busy += 1.0,
                None => kinds.push((chip, 1.0)),
            }
        }
        kinds.order_by_key(|(chip, _)| (chip.colour, chip.fill as u8));
        let mut x = left;
        for (chip, busy) in kinds {
            let width = busy / workers.len() as f64 * (right - left);
            ink.cell(chip, [x, top, x + width, bottom], 1.5);
            x += width;
        }
        return;
    }
    let per_line = workers.len().div_ceil(lines.max(1));
    let pitch = ((right - left) / per_line as f64).min(((bottom - top) * 0.79).max(15.0));
    let size = (pitch - 3.0).min((bottom - top) / lines as f64 - 1.0).max(1.0);
    for (index, worker) in workers.iter().enumerate() {
        let lift = ((index / per_line) as f64 - (lines - 1) as f64 / 2.0) * (size + 3.0);
        let at = (left + ((index % per_line) as f64 + 0.5) * pitch, y + lift);
        match worker {
            Some(chip) => ink.cell(chip, around(at, size, size), size / 2.0),
            None => _ = ink.pen.circle("hb-link", at, size / 2.0),
        }
    }
}
