//! Turns the faults of nodes and links, other than pauses and crashes, into time spans for the
//! lanes.

use crate::process::NodeId;
use crate::world::{TraceEvent, TraceEventKind};
use alloc::vec::Vec;

/// A kind of fault. Each is drawn differently in a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Ailment {
    /// The machine is suspended, and its clocks are stopped.
    Stands,
    /// The node handles events slowly.
    Slow,
    /// Its clock drifts, or has been stepped or slewed.
    Clock,
    /// Its disk is faulty.
    Disk,
    /// Messages from a peer are held up in a clogged link.
    Clogged,
}

/// The code of the disk event that repairs the disk.
const DISK_REPAIR: u8 = 6;
/// The code of the disk event that corrupts a record (bit rot). A repair does not undo it.
const DISK_ROT: u8 = 5;

/// A fault in one lane, with its start and end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// The kind of fault.
    pub kind: Ailment,
    /// Distinguishes faults of one kind: the code of a disk fault, or the sender on a clogged link.
    pub which: u16,
    /// The node in whose lane it is drawn.
    pub node: NodeId,
    /// When it began, in virtual µs.
    pub from_us: u64,
    /// When it ended, in virtual µs, or `None` while it lasts.
    pub to_us: Option<u64>,
}

impl Trouble {
    /// Whether this is bit rot, which never ends and is drawn as a short mark.
    pub(super) fn is_rot(&self) -> bool {
        self.kind == Ailment::Disk && self.which == u16::from(DISK_ROT)
    }
}

/// The kind of fault that an event affects, and whether the event starts it rather than ends it.
pub fn ailment(event: &TraceEvent) -> (Ailment, bool) {
    match event.what {
        TraceEventKind::Suspend => (Ailment::Stands, true),
        TraceEventKind::Slow => (Ailment::Slow, event.a > 0),
        TraceEventKind::Drift => (Ailment::Clock, event.a != 0),
        TraceEventKind::Step | TraceEventKind::Slew => (Ailment::Clock, true),
        TraceEventKind::Disk => (Ailment::Disk, event.b > 0),
        TraceEventKind::Clog => (Ailment::Clogged, event.a > 0),
        _ => (Ailment::Stands, false),
    }
}

/// Pairs the events that start and end faults into spans.
pub fn troubles<'a>(events: impl Iterator<Item = &'a TraceEvent>) -> Vec<Trouble> {
    let mut all: Vec<Trouble> = Vec::new();
    for event in events {
        let (kind, begins) = ailment(event);
        // A clog is drawn in the receiver's lane.
        let (node, which) = match kind {
            Ailment::Clogged => (event.peer, event.node.0),
            Ailment::Disk => (event.node, u16::from(event.sub)),
            _ => (event.node, 0),
        };
        let is_repair = kind == Ailment::Disk && event.sub == DISK_REPAIR;
        let same = |open: &&mut Trouble| {
            let one =
                if is_repair { open.which < u16::from(DISK_ROT) } else { open.which == which };
            open.to_us.is_none() && open.kind == kind && open.node == node && one
        };
        for open in all.iter_mut().filter(same) {
            open.to_us = Some(event.time_us);
        }
        if begins && !is_repair {
            all.push(Trouble { kind, which, node, from_us: event.time_us, to_us: None });
        }
    }
    all
}
