//! The subcommands that search for failures.

pub mod compare;
mod exhaust;
pub mod explore;
mod found;
pub mod models;
mod partition;
mod progress;
mod seeds;
pub mod sweep;
