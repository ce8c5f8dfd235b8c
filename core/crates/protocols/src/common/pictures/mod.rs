//! Panels that the pictures of several protocols share.

pub(crate) mod log_strips;
pub(crate) mod log_tapes;
pub(crate) mod operations;
pub(crate) mod quorum_table;
pub(crate) mod sides;
