//! The seeds that a random test plays: a share of them on every push, all in `npm run test:all`.
#![allow(dead_code, reason = "several crates include this file, and each uses a part")]

extern crate std;

use core::ops::Range;
use std::env::var_os;

/// The tests of every push play one seed in this many.
const SHARE: u64 = 3;

/// How many of `all` runs to play: all of them when `HAPPENS_BEFORE_ALL` is set, else a share.
pub fn test_runs(all: u64) -> u64 {
    if var_os("HAPPENS_BEFORE_ALL").is_some() { all } else { all.div_ceil(SHARE) }
}

/// The long suite plays one in this many of a large set of cases: one in four, or all of them with
/// `npm run test:all -- --every-case`.
pub fn nightly_share() -> u64 {
    if var_os("HAPPENS_BEFORE_EVERY_CASE").is_some() { 1 } else { 4 }
}

/// The seeds of a test whose claim holds for any seed. `npm test -- --new-seeds` changes them by
/// setting `HAPPENS_BEFORE_FIRST_SEED`. They are printed, so a failing test shows them.
pub fn random_seeds(usual: Range<u64>) -> Range<u64> {
    let first = var_os("HAPPENS_BEFORE_FIRST_SEED").map_or(0, |given| {
        let number = given.to_str().and_then(|text| text.parse().ok());
        number.expect("HAPPENS_BEFORE_FIRST_SEED must be a whole number")
    });
    let seeds = first + usual.start..first + usual.end;
    std::println!("seeds {seeds:?}");
    seeds
}

/// Seeds that never change, for a test that other seeds could fail by chance: a search for a known
/// bug, or a comparison of a mean or a frequency with an expected value.
pub fn fixed_seeds(seeds: Range<u64>) -> Range<u64> {
    seeds
}

/// The random seeds of a test that has `all` runs in the long set.
pub fn test_seeds(all: u64) -> Range<u64> {
    random_seeds(0..test_runs(all))
}
