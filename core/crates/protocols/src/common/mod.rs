//! Building blocks that several protocols share.

pub mod channel;
pub mod epoch_log;
pub mod files;
pub(crate) mod random;
pub(crate) mod waiting;
