//! What fills a server's disk, if the disk has a size.

use super::{View, part_name, server};
use crate::kit::figure::{Note, Part};
use crate::kit::*;
use crate::language::DiskFault;
use alloc::format;

/// A larger disk is drawn as one bar.
const CELLS_MAX: u64 = 8;

pub(super) fn part(view: &View, id: NodeId) -> Option<Part> {
    let (config, disk) = (view.config_of(id), &view.kernel().node(id).disk);
    let (size, records) = (config.disk_size, disk.written.saturating_sub(disk.compacted));
    if size == 0 {
        return None;
    }
    // The fault `disk full` takes whatever the server believes to be free.
    let free = if disk.has(DiskFault::Full) { 0 } else { config.free(records) };
    let bar = if size > CELLS_MAX {
        Part::meter(Chip::outlined(format!("{} of {size} used", size - free)), size - free, size)
    } else {
        let stored = view.checker().servers[id.index()].disk.iter();
        let own = stored.filter(|(at, _)| *at > disk.compacted).map(|(at, record)| {
            let fill = if *at > disk.durable { Fill::Pending } else { Fill::Settled };
            Chip::new(fill, if record.is_table() { "table" } else { "log" })
        });
        let reserve = config.reserve.min(free);
        let times = |chip, count: u64| core::iter::repeat_n(chip, count as usize);
        let chips = own
            .chain(times(Chip::outlined("other"), (size - free).saturating_sub(records)))
            .chain(times(Chip::plain("free"), free - reserve))
            .chain(times(Chip::plain("reserve"), reserve));
        Part::row().with_all(chips.take(size as usize).map(|chip| Part::cell(chip).small()))
    };
    let heading = Part::heading("Space").as_wide_as("Memory");
    Some(Part::row().with(heading).with(bar.named(part_name(id, "space"))))
}

pub(super) fn note(view: &View, id: NodeId) -> Option<Note> {
    let server = server(view, id).filter(|it| it.config.disk_size > 0)?;
    let disk = &view.kernel().node(id).disk;
    let at = part_name(id, "space");
    if !server.is_read_only {
        let note = Note::new(at, "The disk is full", "The server finds out when a sync fails.");
        return disk.has(DiskFault::Full).then_some(note);
    }
    Some(match view.config_of(id).has_room_for_log(disk.written.saturating_sub(disk.compacted)) {
        true => Note::new(at, "Still read-only", "There is room, but writes are refused.")
            .wrong_if(!view.violations().is_empty()),
        false => Note::new(at, "The disk is full", "Writes are refused. Reads still work."),
    })
}
