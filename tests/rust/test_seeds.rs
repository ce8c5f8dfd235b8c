//! The seeds that a random test plays: a share of them in `npm test`, all in `npm run test:all`.
#![allow(dead_code, reason = "several crates include this file, and each uses a part")]

extern crate std;

use std::env::var_os;

/// `npm test` plays one seed in this many.
const SHARE: u64 = 3;

/// How many of `all` runs to play: all of them when `HAPPENS_BEFORE_ALL` is set, else a share.
pub fn test_runs(all: u64) -> u64 {
    if var_os("HAPPENS_BEFORE_ALL").is_some() { all } else { all.div_ceil(SHARE) }
}

/// This many seeds, from `HAPPENS_BEFORE_FIRST_SEED` on, or else from 0.
pub fn seeds_for(runs: u64) -> core::ops::Range<u64> {
    let first = var_os("HAPPENS_BEFORE_FIRST_SEED").map_or(0, |given| {
        let number = given.to_str().and_then(|text| text.parse().ok());
        number.expect("HAPPENS_BEFORE_FIRST_SEED must be a whole number")
    });
    first..first + runs
}

/// The seeds of a test that has `all` runs in the long set.
pub fn test_seeds(all: u64) -> core::ops::Range<u64> {
    seeds_for(test_runs(all))
}
