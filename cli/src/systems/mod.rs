//! The subcommands that test a user's own design, program or history.

pub mod causal;
pub mod check;
pub mod design;
mod files;
pub mod maelstrom;
pub mod quorum;
