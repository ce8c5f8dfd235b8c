//! Compiles only while the released Rust interface still works. See `tests/compat/README.md`.
//!
//! The assertions are private functions that nothing calls, so no code is generated for them.
#![allow(unused, deprecated, nonstandard_style, unconditional_recursion, clippy::all)]

mod support;

#[rustfmt::skip]
mod release_5bf15d32;

#[rustfmt::skip]
mod release_7387fcc0;

#[rustfmt::skip]
mod release_23ff923f;

#[rustfmt::skip]
mod release_605aec2d;

#[rustfmt::skip]
mod release_0538a162;
