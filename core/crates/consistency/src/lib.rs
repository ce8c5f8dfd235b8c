//! Checkers for recorded histories. They need no simulator, so they judge real systems and
//! simulated runs alike.
//!
//! This crate is internal to Happens-Before, and any release may change it. Programs use
//! `happens-before`, `happens-before-test` or `happens-before-tokio`.
#![no_std]
#![forbid(unsafe_code)]
extern crate alloc;

pub mod causal;
pub mod linear;
pub mod tallies;
#[cfg(test)]
#[path = "../../../../tests/rust/test_seeds.rs"]
mod test_seeds;
pub mod transactions;

#[cfg(test)]
use happens_before_primitives::draw;
use happens_before_primitives::machine;
