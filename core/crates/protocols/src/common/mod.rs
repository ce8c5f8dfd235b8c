//! Building blocks that several protocols share.

pub mod channel;
pub(crate) mod client_history;
pub(crate) mod deferred;
pub(crate) mod election;
pub mod epoch_log;
pub(crate) mod evidence;
#[cfg(test)]
pub(crate) mod explore_testing;
pub mod files;
pub(crate) mod hashed_logs;
pub(crate) mod local_read;
#[cfg(test)]
pub(crate) mod lock_testing;
pub(crate) mod log_table;
pub(crate) mod loopback;
pub(crate) mod numbered;
#[cfg(test)]
pub(crate) mod picture_testing;
pub(crate) mod placement;
#[cfg(test)]
pub(crate) mod promise_testing;
pub(crate) mod quorum_table;
pub(crate) mod random;
pub(crate) mod signature;
pub(crate) mod survival;
pub(crate) mod timeouts;
pub(crate) mod traffic;
pub(crate) mod traitor;
pub(crate) mod waiting;
