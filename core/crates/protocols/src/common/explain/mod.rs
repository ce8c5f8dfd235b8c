//! Parts of the answers to "Why?" and "Why not?".

pub(crate) mod evidence;
pub(crate) mod local_read;
pub(crate) mod situation;
pub(crate) mod waiting;
