//! Tests of two published libraries with many dependencies. `bench/FOUND-BUGS.md`
//! lists what they have found.

#![allow(clippy::disallowed_types, reason = "iroh-gossip takes its time as an `Instant`")]

mod iroh_gossip;
mod loro;
mod reproductions;
