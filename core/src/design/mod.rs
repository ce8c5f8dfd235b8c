//! A user's own architecture: named parts, the requests that pass through them, and their settings.
//!
//! A scenario of the protocol `system` describes a [`Design`] with `part`, `request`, `on` and `set`
//! lines. This module has the result as plain data, [`edit`] changes the text, and [`answers`]
//! answers questions by running it. [`Run::design`](crate::run::Run::design) gives a run's design.

pub mod answers;
pub mod edit;

#[doc(inline)]
pub use happens_before_sim::design::*;
