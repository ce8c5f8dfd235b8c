//! Tests of the broadcast protocol.

mod brute;
mod picture;
mod stories;

use crate::testing::{play, random_runs_find, violated};

#[test]
fn random_runs_find_each_bug() {
    random_runs_find("broadcast", super::Rule::TABLE, 0..200);
}
