//! Tests of the ABD register: the rules from the papers, and the effect of each bug.

mod bugs;
mod paper;
mod random;

use crate::testing::{play, violated};
