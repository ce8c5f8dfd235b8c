//! Parts of checkers and of their judgements.

pub(crate) mod client_history;
pub(crate) mod deferred;
pub(crate) mod folded;
pub(crate) mod hashed_logs;
pub(crate) mod remains;
pub(crate) mod survival;
