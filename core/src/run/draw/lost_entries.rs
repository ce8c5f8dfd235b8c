//! Finds the log entries that a node has just lost, in a crash or because a leader overwrote them.
//! The stage shows each as a `Ghost` for about a second.
//!
//! They are found on demand, by replaying the step that removed them. So they depend only on the
//! cursor's time, and a run that is never drawn pays nothing.

use crate::declare;
use crate::process::{Cells, NodeId};
use crate::run::Run;
use crate::view::{Cell, Ghost, Gone, Status};
use crate::world::{EventId, TraceEvent, TraceEventKind, World};
use alloc::vec::Vec;
use core::cell::RefCell;

/// How far back in the trace to look for removals.
const SEARCHED_EVENTS_MAX: usize = 2_000;
/// How many entries at the end of a log are compared.
const COMPARED_CELLS_MAX: usize = 16;
/// The shortest virtual time for which a lost entry is shown.
const SHOWN_MIN_US: u64 = 5_000;

/// The entries that each event removed, for the events that have been replayed.
#[derive(Default)]
pub(in crate::run) struct LostEntryCache(RefCell<Vec<(EventId, Vec<Ghost>)>>);

impl LostEntryCache {
    /// Forgets the events from this one on, which an edit may have changed.
    pub(in crate::run) fn forget_from(&mut self, event: EventId) {
        self.0.get_mut().retain(|(known, _)| *known < event);
    }
}

#[doc(hidden)]
impl Run {
    /// How long a lost entry is shown, in virtual µs. At the default pace that is one second on
    /// screen, where a median message takes 600 ms.
    fn lost_entry_shown_us(&self) -> u64 {
        (self.median_flight_us() * 5 / 3).max(SHOWN_MIN_US)
    }

    /// The events shortly before the cursor that may have removed entries, latest first.
    fn removals(&self) -> impl Iterator<Item = (EventId, &TraceEvent, Gone)> {
        let shown_us = self.lost_entry_shown_us();
        let recent = self.events().iter().enumerate().rev().take(SEARCHED_EVENTS_MAX);
        recent
            .take_while(move |(_, event)| event.time_us + shown_us > self.now_us)
            .filter_map(|(id, event)| Some((self.id_at(id as u32), event, self.removes(event)?)))
    }

    /// How an event removes log entries, if it can.
    fn removes(&self, event: &TraceEvent) -> Option<Gone> {
        if self.world.kernel.is_client(event.node) {
            return None;
        }
        match event.what {
            TraceEventKind::Crash
            | TraceEventKind::Kill
            | TraceEventKind::Wipe
            | TraceEventKind::Exit => Some(Gone::Lost),
            TraceEventKind::Mark => {
                let kind = self.declaration().events.get(usize::from(event.sub))?;
                (kind.name == declare::TRUNCATE).then_some(Gone::Overwritten)
            }
            _ => None,
        }
    }

    /// When the stage next stops showing a lost log entry, in virtual µs.
    pub fn fades_us(&self) -> Option<u64> {
        self.removals().map(|(_, event, _)| event.time_us + self.lost_entry_shown_us()).min()
    }

    /// The entries that were lost shortly before the cursor, without duplicates.
    pub(in crate::run) fn lost_entries(&self) -> Vec<Ghost> {
        let mut shown: Vec<Ghost> = Vec::new();
        for (id, event, gone) in self.removals() {
            for entry in self.removed_by(id, event.node, gone) {
                let same = |known: &Ghost| (known.node, known.index) == (entry.node, entry.index);
                if !shown.iter().any(same) {
                    shown.push(entry);
                }
            }
        }
        shown
    }

    /// The entries that this event's step removed from the node's log.
    fn removed_by(&self, id: EventId, node: NodeId, gone: Gone) -> Vec<Ghost> {
        if let Some((_, found)) =
            self.lost_entry_cache.0.borrow().iter().find(|(known, _)| *known == id)
        {
            return found.clone();
        }
        let found = self.replay_removal(id, node, gone);
        self.lost_entry_cache.0.borrow_mut().push((id, found.clone()));
        found
    }

    fn replay_removal(&self, id: EventId, node: NodeId, gone: Gone) -> Vec<Ghost> {
        let Some(mut world) = self.world_before(id) else { return Vec::new() };
        let before = cells_of(&world, node, COMPARED_CELLS_MAX);
        world.step();
        let after = cells_of(&world, node, COMPARED_CELLS_MAX);
        let stayed = |index: u64, cell: &Cell| {
            let offset = index.checked_sub(after.first).map(|offset| offset as usize);
            let there = offset.and_then(|offset| after.cells.get(offset));
            there.is_some_and(|now| (now.epoch, &now.label) == (cell.epoch, &cell.label))
        };
        // Entries before the compared part of the log are still there, or in a snapshot.
        let was_removed =
            |(index, cell): &(u64, Cell)| *index >= after.first && !stayed(*index, cell);
        let entry = |(index, cell): (u64, Cell)| {
            let (epoch, label) = (cell.epoch, cell.label);
            Ghost { node: node.0, index, epoch, label, gone }
        };
        (before.first..).zip(before.cells).filter(was_removed).map(entry).collect()
    }
}

/// The last entries of a node's log. For a node that is down, they are those that it will recover
/// from its disk.
pub(in crate::run) fn cells_of(world: &World, node: NodeId, cells_max: usize) -> Cells {
    let members = &world.members;
    let is_down = world.kernel.node(node).effective_status() == Status::Down;
    let cells = members.cells(node, cells_max).filter(|_| !is_down);
    cells.unwrap_or_else(|| members.cells_on_disk(&world.kernel, node, cells_max))
}
