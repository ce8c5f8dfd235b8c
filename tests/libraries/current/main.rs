//! Tests of published libraries at their current releases. `bench/FOUND-BUGS.md`
//! lists what they have found.

#![allow(clippy::disallowed_types, reason = "some libraries take their time as an `Instant`")]

mod cola;
mod hyparview;
mod noraft;
mod renet;
mod reproductions;
mod sctp_proto;
mod simple_raft;
mod smoltcp;
mod tikv;
mod viewstamped_replication;
