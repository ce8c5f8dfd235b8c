//! Sums up a run: its claims, whether each line has had its effect, and the warnings about its lines.

pub(super) mod claims;
pub(super) mod design_warnings;
pub(super) mod effects;
mod idle_notes;
pub(super) mod lines;
mod prerequisites;
pub(super) mod shortfalls;
pub(super) mod warnings;
