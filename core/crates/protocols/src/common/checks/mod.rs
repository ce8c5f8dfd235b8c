//! Parts of checkers and of their judgements.

pub(crate) mod client_history;
pub(crate) mod deferred;
pub(crate) mod hashed_logs;
pub(crate) mod survival;
