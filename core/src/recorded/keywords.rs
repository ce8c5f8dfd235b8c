//! The keywords that stand for enum values in a recording.

use crate::declare::{Family, Symbol};
use crate::run::LineState;
use crate::view::{Flight, Safety, Status};
use crate::world::{DISK_WORDS, LINK_SETTING_WORDS, TraceEventKind};

pub const STATUSES: [(Status, &str); 3] =
    [(Status::Up, "up"), (Status::Paused, "paused"), (Status::Down, "down")];
pub const SAFETIES: [(Safety, &str); 3] =
    [(Safety::Written, "written"), (Safety::OnDisk, "disk"), (Safety::Committed, "committed")];
pub const FATES: [(Flight, &str); 4] = [
    (Flight::Arrives, "arrives"),
    (Flight::Lost, "lost"),
    (Flight::Held, "held"),
    (Flight::Waits, "waits"),
];

// These two must match how serde writes the declaration in the first line.
pub const FAMILIES: [(Family, &str); 6] = [
    (Family::Follows, "Follows"),
    (Family::Seeks, "Seeks"),
    (Family::Leads, "Leads"),
    (Family::Learns, "Learns"),
    (Family::Client, "Client"),
    (Family::Store, "Store"),
];
pub const SYMBOLS: [(Symbol, &str); 8] = [
    (Symbol::Ask, "Ask"),
    (Symbol::Grant, "Grant"),
    (Symbol::Refuse, "Refuse"),
    (Symbol::Carry, "Carry"),
    (Symbol::Stored, "Stored"),
    (Symbol::Pulse, "Pulse"),
    (Symbol::Request, "Request"),
    (Symbol::Reply, "Reply"),
];

// This must match how serde writes the last line.
pub const LINE_STATES: [(LineState, &str); 5] = [
    (LineState::Header, "header"),
    (LineState::Played, "played"),
    (LineState::Ahead, "ahead"),
    (LineState::Skipped, "skipped"),
    (LineState::Standing, "standing"),
];

/// The names that tell apart the faults of one kind of event, indexed by the event's `sub`.
pub fn fault_names(kind: TraceEventKind) -> &'static [&'static str] {
    match kind {
        TraceEventKind::Law => &LINK_SETTING_WORDS,
        TraceEventKind::Disk => &DISK_WORDS,
        _ => &[],
    }
}

/// The keyword for a value in one of these tables.
#[cfg(feature = "serde")]
pub fn keyword_of<T: PartialEq>(table: &[(T, &'static str)], value: T) -> &'static str {
    table.iter().find(|(known, _)| *known == value).map_or("", |(_, keyword)| keyword)
}
