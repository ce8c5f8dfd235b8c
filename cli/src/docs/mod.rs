//! The subcommands that put runs into a user's documentation, and keep them true.

pub mod embed;
pub mod export;
mod include;
pub mod mdbook;
mod pin;
pub mod render;
mod solutions;
mod sources;
mod tags;
pub mod test;
