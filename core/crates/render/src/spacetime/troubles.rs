//! What is wrong with nodes and links besides that they are paused or down, as spans in lanes.

use crate::process::NodeId;
use crate::world::{TraceEvent, TraceEventKind};
use alloc::vec::Vec;

/// A kind of trouble, by the sign that a lane has for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Ailment {
    /// A machine stands with its clocks.
    Stands,
    /// Handling takes longer.
    Slow,
    /// Its clock is not right.
    Clock,
    /// Its disk is not.
    Disk,
    /// What comes from a peer waits.
    Clogged,
}

/// The disk's code for "all is well again".
const SOUND: u8 = 6;
/// The disk's code for a record that rots: that has no end.
const ROTS: u8 = 5;

/// From one time to another something is wrong in a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// What.
    pub kind: Ailment,
    /// Which of its kind: a disk can have several things, a node several peers.
    pub which: u16,
    /// In whose lane.
    pub node: NodeId,
    /// Virtual µs.
    pub from_us: u64,
    /// Virtual µs; none while it lasts.
    pub to_us: Option<u64>,
}

impl Trouble {
    /// It happened once and stays: its sign is short.
    pub(super) fn is_rot(&self) -> bool {
        self.kind == Ailment::Disk && self.which == u16::from(ROTS)
    }
}

/// What of a node or link an event makes better or worse, and whether that begins with it.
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

/// Spans out of the events that begin or end something.
pub fn troubles<'a>(events: impl Iterator<Item = &'a TraceEvent>) -> Vec<Trouble> {
    let mut all: Vec<Trouble> = Vec::new();
    for event in events {
        let (kind, begins) = ailment(event);
        // A clog is seen where messages fail to come.
        let (node, which) = match kind {
            Ailment::Clogged => (event.peer, event.node.0),
            Ailment::Disk => (event.node, u16::from(event.sub)),
            _ => (event.node, 0),
        };
        let sound = kind == Ailment::Disk && event.sub == SOUND;
        let same = |open: &&mut Trouble| {
            let one = if sound { open.which < u16::from(ROTS) } else { open.which == which };
            open.to_us.is_none() && open.kind == kind && open.node == node && one
        };
        for open in all.iter_mut().filter(same) {
            open.to_us = Some(event.time_us);
        }
        if begins && !sound {
            all.push(Trouble { kind, which, node, from_us: event.time_us, to_us: None });
        }
    }
    all
}
