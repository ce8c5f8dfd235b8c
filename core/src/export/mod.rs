//! A run, up to its cursor, as a text that other tools read: a ShiViz log, a Jepsen history, a
//! Mermaid diagram, a picture in SVG, plain sentences, a block of HTML. Recordings, which lose nothing, are in `recorded`. Reads runs, changes none.

mod block;
mod jepsen;
mod mermaid;
mod shiviz;
mod still;
mod telling;

pub use block::{Wrong, block, block_among, options, played};
pub use jepsen::jepsen;
pub use mermaid::{LINES_MAX, mermaid};
pub use shiviz::{SHIVIZ_BYTES_MAX, shiviz, shiviz_within};
pub use still::{Still, View, still, telling_instant};
pub use telling::telling;

use crate::world::TraceEventKind;

/// Whether an event is something done to the system, and not by it.
fn is_fault(what: TraceEventKind) -> bool {
    matches!(
        what,
        TraceEventKind::Crash
            | TraceEventKind::Kill
            | TraceEventKind::Restart
            | TraceEventKind::Wipe
            | TraceEventKind::Pause
            | TraceEventKind::Suspend
            | TraceEventKind::Resume
            | TraceEventKind::Slow
            | TraceEventKind::Partition
            | TraceEventKind::Cut
            | TraceEventKind::Clog
            | TraceEventKind::Heal
            | TraceEventKind::Law
            | TraceEventKind::Disk
            | TraceEventKind::Drift
            | TraceEventKind::Step
            | TraceEventKind::Slew
    )
}
