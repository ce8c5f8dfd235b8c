//! Code that several protocols share.
//!
//! Most of it is sorted by job: `parts` run on the nodes, `checks` judge a run, `pictures` draw it,
//! `explain` says why something happened, and `random` writes the lines of random scenarios.
//! `election`, `files` and `traffic` each hold everything that one family of protocols shares.

pub(crate) mod checks;
pub(crate) mod election;
pub(crate) mod explain;
pub mod files;
pub(crate) mod parts;
pub(crate) mod pictures;
pub(crate) mod random;
#[cfg(test)]
pub(crate) mod testing;
pub(crate) mod traffic;
