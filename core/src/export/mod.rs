//! Exports a run, up to its cursor, for other tools: as a ShiViz log, a Jepsen history, a Mermaid
//! diagram, an SVG picture, a description in sentences or a block of HTML. For a recording, which
//! can be played back, see [`recorded`](crate::recorded).

mod block;
mod describe;
mod jepsen;
mod mermaid;
mod sequence;
mod shiviz;
mod spacetime;
mod still;

#[doc(hidden)]
pub use crate::released::export::*;
pub use block::{BlockError, block, block_among, block_scenario, block_scenario_among, options};
pub use describe::describe;
pub use jepsen::{jepsen, jepsen_of};
pub use mermaid::{LINES_MAX, mermaid};
pub use sequence::{
    recorded_sequence, recorded_sequence_words, sequence, sequence_instant, sequence_words,
};
pub use shiviz::{SHIVIZ_BYTES_MAX, shiviz, shiviz_within};
pub use still::{Still, View, key_instant, still, still_in};

use crate::world::TraceEventKind;

/// Whether an event is a fault or a repair, as opposed to something that the system does itself.
fn is_fault(kind: TraceEventKind) -> bool {
    matches!(
        kind,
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
