//! Tests of the clock bound. Within it, the order is always right. Beyond it, the check on the
//! bound fails, but the guarantees that depend only on the disk still hold.

use super::{calm, violated};
use crate::draw::Purpose;
use crate::rng::Rng;
use alloc::format;
use alloc::string::String;

/// Three writers run in sequence, at servers whose clocks have these offsets.
fn relay(off_us: [i64; 3]) -> happens_before::run::Run {
    let mut lines = String::from("nodes 3\nclient c1\nclient c2\nclient c3\nclient c4\n");
    for (index, off_us) in (1..).zip(off_us).filter(|(_, off_us)| *off_us != 0) {
        lines += &format!("at 0us step n{index} by {off_us}us\n");
    }
    // Each begins 1 µs after the previous one ends. Messages and commit wait take 9001 µs.
    lines += "at 1ms c1 put x 1\nat 10002us c2 put y 2\nat 19004us c3 put z 3\n\
              at 28006us c4 snapshot x z\nend 60ms\nexpect answered 4";
    calm(&lines)
}

#[test]
fn within_the_bound_every_order_is_right() {
    let mut rng = Rng::new(1, Purpose::Generate, 900);
    for _ in 0..200 {
        let mut off = || *rng.pick(&[-4_000, -3_999, -1_000, 0, 1, 2_500, 4_000]);
        let off_us = [off(), off(), off()];
        let run = relay(off_us);
        assert!(violated(&run).is_empty(), "{off_us:?}: {:?}", run.violations());
        assert!(run.verdicts().iter().all(|verdict| !verdict.fails), "{off_us:?}");
    }
}

#[test]
fn a_microsecond_beyond_the_bound_is_detected() {
    assert_eq!(violated(&relay([4_001, 0, 0])), ["Clock uncertainty"]);
    assert_eq!(violated(&relay([0, -4_001, 0])), ["Clock uncertainty"]);
}

#[test]
fn an_understated_uncertainty_breaks_external_consistency() {
    // n1's clock is 20 ms ahead, so the first timestamp has not passed when the second write
    // begins.
    let run = relay([20_000, 0, 0]);
    assert_eq!(violated(&run), ["Clock uncertainty", "External consistency"]);
}

#[test]
fn a_clock_that_nobody_reads_while_it_is_off_breaks_no_promise() {
    let run = calm(
        "nodes 1\nclient c1\nat 1ms c1 put x 1\nat 15ms step n1 by 5ms\n\
         at 16ms step n1 by -5ms\nat 17ms c1 put x 2\nend 60ms\nexpect c1 stamp 21.500ms",
    );
    assert!(violated(&run).is_empty());
    assert!(run.verdicts().iter().all(|verdict| !verdict.fails), "{:?}", run.verdicts());
}
