//! Tests of the Dynamo register: the rules from the paper, the limits of its guarantees, and the
//! effect of each bug.

mod bugs;
mod convergence;
mod merkle;
mod paper;
mod random;
mod search;
mod stale_reads;

use crate::testing::{play, violated};
