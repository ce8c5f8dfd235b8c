//! Plays a scenario: builds its world, moves the cursor, and keeps the trace and the checkpoints.

pub(super) mod checkpoints;
pub(super) mod cursor;
pub(super) mod events;
pub(super) mod replay;
mod steps;
pub(super) mod trace;
pub(super) mod trace_index;
pub(super) mod yielding;
