//! The deterministic simulator. It knows no protocol.
//!
//! A protocol implements [`process`] and describes itself with [`declare`]. [`scenario`] parses
//! the text of a run, [`world`] runs it, and [`check`] judges it after every step.
#![no_std]
#![forbid(unsafe_code)]
extern crate alloc;

pub mod check;
pub mod declare;
pub mod diagram;
pub mod faults;
pub mod host;
pub mod measure;
pub mod process;
#[doc(hidden)]
pub mod released;
mod released_kit;
mod released_scenario;
mod released_world;
pub mod scenario;
pub mod stamps;
#[cfg(test)]
#[path = "../../../../tests/rust/test_seeds.rs"]
mod test_seeds;
pub mod view;
pub mod world;

use happens_before_primitives::{chunks, clocks, draw, machine, quorum, renaming, rng};
