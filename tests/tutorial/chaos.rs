use crate::ids::Ids;
use happens_before_test::Harness;

#[test]
fn ids_are_unique_under_chaos() {
    Harness::<Ids>::new("unique ids").nodes(1..=3).seeds(0..50).run();
}

#[test]
fn the_check_catches_the_bug() {
    let harness = Harness::<Ids>::new("ids with a bug").bug("reply-before-sync");
    let failure = harness.line("disk 100ms").try_run().expect_err("a crash loses a reservation");
    assert_eq!(failure.check, "No ID is used twice");
}
