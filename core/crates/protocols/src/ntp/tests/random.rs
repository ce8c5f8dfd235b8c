//! Tests of the guarantees under random faults, especially clock faults.

use super::violated;
use alloc::vec::Vec;
use happens_before::explore::random_text_of;
use happens_before::run::Run;

#[test]
fn a_clock_that_may_be_stepped_goes_back_in_some_run() {
    let goes_back = |seed: u64| {
        let text = random_text_of("ntp", seed, &[]);
        let mut run = Run::new(&text).expect("parses");
        run.finish();
        let broken: Vec<&str> = violated(&run);
        assert!(broken.iter().all(|check| *check == "Monotone wall clock"), "seed {seed}");
        !broken.is_empty()
    };
    assert!((0..40).filter(|&seed| goes_back(seed)).count() > 3);
}
