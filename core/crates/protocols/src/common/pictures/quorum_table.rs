//! The path under which the picture of the CRDTs imports [`latest_key`].

pub(crate) use super::operations::latest_key;
