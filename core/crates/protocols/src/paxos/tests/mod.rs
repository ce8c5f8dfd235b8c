//! Tests of Paxos: the paper's cases on a single server, and the bugs.

mod bugs;
mod paper;
