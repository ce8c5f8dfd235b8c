//! A store of files beside a lock service: what clients do with a lock once they have it (DDIA,
//! chapter 8: "a client first needs to read the file, make some changes, and write it back").
//! The lock service and Redlock share its state machine, its rules and its checks. It sends no
//! messages itself; the protocol does.

mod explain;
mod machine;
mod node;
pub(crate) mod picture;
mod store;
pub(crate) mod store_picture;
mod watch;

pub(crate) use machine::Op;
pub use machine::{Answer, Command, File, Files, OPERATIONS};
pub use store::{Ask, Guard, Outcome, Record, Storage, Told, Write};
pub(crate) use watch::Synced;
pub use watch::{Found, Watch};
