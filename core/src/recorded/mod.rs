//! Recordings: a run stored as JSON lines, one for each event with its changes to the picture (see
//! `docs/reference/recordings.md`). `record` writes one, and [`Recorded`] plays one back without
//! any of the protocol's code, so it can be watched but not changed. The caller parses and prints
//! the JSON.

#[cfg(feature = "serde")]
mod abridged;
mod change;
mod diagram;
mod keywords;
#[cfg(feature = "serde")]
mod line;
mod measured;
mod play;
mod read;
mod recording;
mod sequence;
mod view;
#[cfg(feature = "serde")]
mod write;

pub use read::{ReadError, Value};
pub use recording::{Recorded, Violated};
#[cfg(feature = "serde")]
pub use write::{ExternalViolation, Line, record, record_sampled};

/// The value of `format` in a recording's first line.
pub const FORMAT: &str = "happens-before-trace";

/// The format's version. It increases only when older files can no longer be read.
pub const VERSION: u32 = 1;
