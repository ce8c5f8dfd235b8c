//! Helpers for the tests of several protocols. Those that all of them use are in `crate::testing`.

pub(crate) mod explore;
pub(crate) mod locks;
pub(crate) mod pictures;
pub(crate) mod promises;
