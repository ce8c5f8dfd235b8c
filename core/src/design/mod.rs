//! A user's own architecture: named parts, the requests that pass through them, and their settings.
//!
//! A scenario of the protocol `system` describes a design with `part`, `request`, `on` and `set`
//! lines. [`edit`] changes that text, and [`answers`] answers questions by running it. Both need
//! the Cargo feature `system`, which the default features include.

pub mod answers;
pub mod edit;

#[doc(hidden)]
pub use happens_before_sim::design::*;
