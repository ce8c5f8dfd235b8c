//! Reads a world and its events: their words and fields, and what each line and caption has done.

pub(super) mod captions;
pub(super) mod critical_path;
pub(super) mod describe;
pub(super) mod event_fields;
mod fault_model;
pub(super) mod inspect;
pub(super) mod line_effects;
pub(super) mod stall;
pub(super) mod validity;
