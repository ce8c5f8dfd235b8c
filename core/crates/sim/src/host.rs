//! The machine that a process runs on. It also runs a process without the simulator.

pub use crate::process::host::Host;
