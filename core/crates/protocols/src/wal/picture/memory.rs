//! A server's memory in the picture, and what moves between it and the disk.

use super::super::declare::Invariant;
use super::disk::Contents;
use super::history::MEMORY;
use super::{View, brief, colour, pairs, part_name, server};
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// With more values than this, their cells are small.
const LARGE_CELLS_MAX: usize = 4;
const LOST_MAX: usize = 3;

pub(super) fn part(view: &View, past: &Past, id: NodeId) -> Part {
    let server = server(view, id);
    let (state, chips) = match server {
        None => ("erased by the crash", past.points(MEMORY, id).pop().unwrap_or_default().labels),
        Some(it) if it.is_recovering() => ("being rebuilt", pairs(&it.memory.values, Fill::Held)),
        Some(it) => ("", pairs(&it.memory.values, Fill::Held)),
    };
    let mut cells: Vec<Part> =
        chips.into_iter().map(|chip| Part::cell(chip).struck_if(server.is_none())).collect();
    if let Some(next) = server.and_then(|it| it.redo.first()) {
        let chip = Chip::pending(brief(next.command.short())).colour(colour(next.command.key()));
        cells.push(Part::cell(chip).named(part_name(id, "replayed")).as_wide_as("x = 1000"));
    }
    let lost = view.checker().servers[id.index()].lost.iter().take(LOST_MAX);
    cells.extend((1..).zip(lost).map(|(number, write)| {
        let cell = Part::cell(Chip::faulty(brief(write.short())).wrong_if(true));
        cell.struck_if(true).named(part_name(id, format_args!("lost-{number}")))
    }));
    if cells.is_empty() {
        cells.push(Part::cell(Chip::plain("–")));
    }
    let size = if cells.len() <= LARGE_CELLS_MAX { Part::large } else { Part::small };
    let values = Part::row().with_all(cells.into_iter().map(size));
    let row = Part::row().with(Part::heading("Memory").as_wide_as("Memory")).with(values);
    let row = row.with_all((!state.is_empty()).then(|| Part::text(state)));
    Part::frame("").named(part_name(id, "memory")).flush().with(row)
}

pub(super) fn annotate(mut figure: Figure, view: &View, id: NodeId, disk: &Contents) -> Figure {
    let (memory, lost) = (part_name(id, "memory"), &view.checker().servers[id.index()].lost);
    if let Some(next) = server(view, id).and_then(|it| it.redo.first()) {
        let label = Chip::held("replay").colour(colour(next.command.key()));
        let replay = Connector::new(disk.record_name(next.lsn), part_name(id, "replayed"), label);
        figure = figure.arrow(replay.bold_if(true).named(part_name(id, "replay")));
    } else if disk.is_writing_table() {
        let arrow = Connector::new(&memory, part_name(id, "table"), Chip::pending("checkpoint"));
        figure = figure.arrow(arrow.named(part_name(id, "checkpoint")));
    }
    let is_wrong = (view.violations().iter())
        .any(|it| it.check == Invariant::Prefix.index() && it.nodes.contains(&id));
    let note = match lost.first() {
        Some(write) => Note::new(
            part_name(id, "lost-1"),
            "Acknowledged, but lost",
            format!("The client got “ok” for {}.", brief(write.short())),
        ),
        None if is_wrong => Note::new(memory, "Recovered wrongly", "No client wrote this state."),
        None => return figure,
    };
    figure.note(note.wrong_if(true))
}
