//! Panels that the pictures of several protocols share.

pub(crate) mod log_table;
pub(crate) mod quorum_table;
