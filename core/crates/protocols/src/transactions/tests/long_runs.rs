//! Anomalies are found however many transactions take part in them or commit meanwhile.

use super::{scenario, statements};
use crate::kit::*;
use crate::testing::violated;
use alloc::format;

#[test]
fn a_write_skew_is_found_among_a_hundred_bystanders() {
    let run = scenario(
        "nodes 1; set control snapshot; set accounts 3; set time-limit 60s; client c1; client c2
         client c3 every 100ms write z; at 0s c1 begin; at 0s c1 read z; at 0s c1 read x
         at 10s c2 begin; at 10s c2 read y; at 10s c2 write x 0; at 10s c2 commit
         at 11s c1 write y 0; at 11s c1 commit; end 12s",
    );
    assert_eq!(violated(&run), ["No G2"]);
}

/// T1 misses the first of 100 commits to z, and reads what followed from the last.
#[test]
fn a_long_read_skew_is_found_after_a_lost_update() {
    let mut lines = String::from(
        "nodes 1; set control read-committed; set accounts 3; set time-limit 60s; client c1; client c2
         at 0s c1 transfer x y; at 0s c2 transfer x y; at 1s c1 begin; at 1s c1 read z",
    );
    for value in 0..100 {
        lines += &format!("; at 2s c2 write z {value}");
    }
    let run = scenario(&format!("{lines}; at 12s c1 read z; at 12s c1 commit; end 13s"));
    assert_eq!(violated(&run), ["No P4", "Conservation", "No G-single or PMP"]);
    assert!(statements(&run)[2].starts_with("Read skew: no serial order of T3, T4, T5"));
}
