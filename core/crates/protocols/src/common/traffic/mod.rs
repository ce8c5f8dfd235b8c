//! The parts that systems under load are built from. Each is a plain value that an actor owns.

pub(crate) mod alarms;
pub(crate) mod autoscaler;
pub(crate) mod balance;
pub(crate) mod breaker;
pub(crate) mod cache;
pub(crate) mod load;
pub(crate) mod picture;
pub(crate) mod pool;
pub(crate) mod rate_limit;
pub(crate) mod retry;
pub(crate) mod service;
pub(crate) mod tally;
pub(crate) mod theory;

#[cfg(all(test, protocol = "echo"))]
mod tests;
