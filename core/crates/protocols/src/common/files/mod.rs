//! A file store protected by a lock service. A client that holds a lock reads a file and writes it
//! back (DDIA, chapter 8: "a client first needs to read the file, make some changes, and write it
//! back"). The lock service and Redlock share the store's state machine, rules and checks. The
//! store sends no messages itself; the protocol does.

mod digest;
mod explain;
mod machine;
mod node;
pub(crate) mod picture;
mod store;
pub(crate) mod store_picture;
mod watch;

pub(crate) use machine::Op;
pub use machine::{Answer, Command, File, Files, OPERATIONS};
pub use store::{Ask, Guard, Outcome, Record, Refusal, Signature, Storage, Told, Write};
pub(crate) use watch::Synced;
pub use watch::{Found, Watch};
