//! Explains a run: its nodes and operations, each event's causes, and why a check failed or
//! something has not happened.

pub(super) mod account;
pub(super) mod active_faults;
pub(super) mod causality;
pub(super) mod causes;
pub(super) mod chronicle;
pub(super) mod cuts;
pub(super) mod divergence;
pub(super) mod evidence;
mod field_history;
pub(super) mod operations;
mod sequence;
mod stall;
pub(super) mod state_change;
pub(super) mod why_not;
