//! The subcommands that play and write scenarios.

pub mod catalogue;
pub mod digest;
pub mod fmt;
pub mod open;
pub mod reference;
pub mod run;
