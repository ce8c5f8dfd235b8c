//! Places the nodes of a system under load: in columns, or small and in rows beside a key ring.

use crate::layout::Layout;
use crate::place::Area;
use crate::plane::Point;
use alloc::vec::Vec;
use happens_before_sim::diagram::Diagram;

/// The distance between the nodes of a short column, and between the rows of a queue panel.
pub(super) const PITCH: f64 = 46.0;
/// A longer column is folded into several.
pub(super) const COLUMN_MAX: usize = 12;
/// The room for text at the right of the last column.
const NOTES: f64 = 120.0;
/// The distance between the small nodes beside a key ring.
const SMALL_PITCH: f64 = 33.0;
const SMALL_ROWS_MAX: usize = 3;
/// The height of the strip that small nodes leave free for messages.
const CORRIDOR: f64 = 40.0;
/// The height of the text above and below two rows of small nodes.
const SMALL_WORDS: f64 = 21.0;

/// The nodes of each column. A node that the diagram leaves out goes into a column at the end, or
/// at the start if it is a client.
pub(super) fn of(diagram: &Diagram, servers: usize, nodes: usize) -> Vec<Vec<usize>> {
    let mut is_placed = alloc::vec![false; nodes];
    let mut columns: Vec<Vec<usize>> = Vec::new();
    for column in &diagram.columns {
        let is_new =
            |&node: &usize| node < nodes && !core::mem::replace(&mut is_placed[node], true);
        columns.push(column.iter().map(|&node| usize::from(node)).filter(is_new).collect());
    }
    columns.insert(0, (servers..nodes).filter(|&node| !is_placed[node]).collect());
    columns.push((0..servers).filter(|&node| !is_placed[node]).collect());
    columns.retain(|column| !column.is_empty());
    columns
}

/// The centre and radius of each node. `is_upright` stacks the columns as rows.
pub(super) fn places(
    columns: &[Vec<usize>],
    nodes: usize,
    area: Area,
    is_upright: bool,
) -> Vec<(Point, f64)> {
    let [left, top, right, bottom] = area;
    let (first, last, middle, breadth, widest) = if is_upright {
        (top + 26.0, bottom - 54.0, (left + right) / 2.0, right - left - 8.0, 92.0)
    } else {
        let has_notes_beside =
            columns.last().is_some_and(|column| column.len() > 1) && right - left > 3.5 * NOTES;
        let end = right - if has_notes_beside { NOTES + 20.0 } else { 56.0 };
        (left + 44.0, end, (top + bottom) / 2.0 + 3.0, bottom - top - 38.0, PITCH)
    };
    let step = (last - first) / (columns.len().max(2) - 1) as f64;
    let mut places = alloc::vec![((0.0, 0.0), 0.0); nodes];
    for (number, column) in columns.iter().enumerate() {
        let along =
            if columns.len() == 1 { (first + last) / 2.0 } else { first + number as f64 * step };
        let folds = libm::ceil(libm::sqrt(column.len() as f64 / COLUMN_MAX as f64)) as usize;
        let rows = column.len().div_ceil(folds);
        // In every column but the last, a node's text goes below it, which needs more height.
        let widest = if number + 1 < columns.len() { widest.max(78.0) } else { widest };
        let pitch = (breadth / rows as f64).min(widest);
        let depth = pitch.min(step.min(120.0) * 0.6 / folds as f64);
        let room = if folds > 1 { depth } else { pitch.min(step * 0.7) };
        let radius = (room / 2.0 - (room * 0.06).min(3.0)).clamp(1.5, 21.0);
        for (index, &node) in column.iter().enumerate() {
            let across = middle + ((index % rows) as f64 - (rows - 1) as f64 / 2.0) * pitch;
            let along = along + ((index / rows) as f64 - (folds - 1) as f64 / 2.0) * depth;
            places[node] = (if is_upright { (across, along) } else { (along, across) }, radius);
        }
    }
    places
}

/// Lays the columns out again inside each region of a partition that has room for them.
pub(super) fn keep_in_regions(layout: &mut Layout, columns: &[Vec<usize>], is_upright: bool) {
    for frame in layout.regions.frames.clone() {
        let mut own = columns.to_vec();
        own.iter_mut()
            .for_each(|it| it.retain(|&node| layout.regions.frame_of(node) == Some(frame)));
        own.retain(|column| !column.is_empty());
        let length = if is_upright { frame[3] - frame[1] } else { frame[2] - frame[0] - 40.0 };
        let places = places(&own, layout.spots.len(), frame, is_upright);
        let fits = |&node: &usize| places[node].1 >= layout.spots[node].r.min(12.0);
        if own.len() > 1 && length >= own.len() as f64 * 76.0 && own.iter().flatten().all(fits) {
            for &node in own.iter().flatten() {
                let spot = &mut layout.spots[node];
                (spot.at, spot.r) = (places[node].0, spot.r.min(places[node].1));
            }
        }
    }
}

fn small_rows(nodes: usize, width: f64) -> usize {
    nodes.div_ceil((width / SMALL_PITCH) as usize)
}

/// The height of this many small nodes in rows of this width. Up to two rows have room for text.
pub(super) fn small_height(nodes: usize, width: f64) -> f64 {
    match small_rows(nodes, width) {
        ..=1 => CORRIDOR + 76.0,
        2 => CORRIDOR + 2.0 * (SMALL_PITCH + SMALL_WORDS),
        rows => rows.min(SMALL_ROWS_MAX) as f64 * SMALL_PITCH + 12.0,
    }
}

/// The middle of the strip for messages, which is above a single row of small nodes or between two.
pub(super) fn corridor(nodes: usize, [left, top, right, bottom]: Area) -> Option<f64> {
    match small_rows(nodes, right - left) {
        ..=1 => Some(top + CORRIDOR / 2.0),
        2 => Some((top + bottom) / 2.0),
        _ => None,
    }
}

/// Each node's centre and radius, in as few rows as hold them all.
pub(super) fn small_places(nodes: usize, area: Area) -> Vec<(Point, f64)> {
    let [left, top, right, bottom] = area;
    let (width, height) = (right - left, bottom - top - 8.0);
    if let Some(corridor) = corridor(nodes, area) {
        let per_row = nodes.div_ceil(small_rows(nodes, width).max(1)).max(1);
        let pitch = width / per_row as f64;
        let size = pitch.min(if nodes > per_row { SMALL_PITCH } else { 38.0 });
        let place = |node: usize| {
            let side = if node < per_row && nodes > per_row { -1.0 } else { 1.0 };
            let x = left + ((node % per_row) as f64 + 0.5) * pitch;
            ((x, corridor + side * (CORRIDOR + size) / 2.0), size * 0.41)
        };
        return (0..nodes).map(place).collect();
    }
    let mut per_row = nodes.clamp(1, (width / SMALL_PITCH) as usize);
    while nodes.div_ceil(per_row) as f64 * (width / per_row as f64).min(SMALL_PITCH) > height {
        per_row += 1;
    }
    let pitch = width / per_row as f64;
    let row_pitch = pitch.min(SMALL_PITCH);
    let place = |node: usize| {
        let (column, row) = ((node % per_row) as f64, (node / per_row) as f64);
        ((left + (column + 0.5) * pitch, top + 4.0 + (row + 0.5) * row_pitch), row_pitch * 0.41)
    };
    (0..nodes).map(place).collect()
}
