//! Plays a scenario: builds its world, moves the cursor, and keeps the trace and the checkpoints.

pub(super) mod build;
pub(super) mod checkpoints;
pub(super) mod cursor;
pub(super) mod event_fields;
pub(super) mod events;
pub(super) mod line_effects;
pub(super) mod replay;
pub(super) mod trace;
pub(super) mod trace_index;
pub(super) mod yielding;
