//! Tests of the picture at key moments.

use crate::common::testing::pictures::{diagram_at, texts};

const FIVE: &str = include_str!("../scenarios/five-and-a-printer.hb");

#[test]
fn the_first_in_the_queue_has_the_resource() {
    let figure = diagram_at(FIVE, 150).figure;
    assert_eq!(texts(&figure, "queue-n1"), ["1·n1", "1·n2", "1·n3", "1·n4", "1·n5"]);
    assert_eq!(texts(&figure, "section"), ["n1"]);
}

#[test]
fn the_next_in_the_queue_waits_for_the_release() {
    let figure = diagram_at(FIVE, 220).figure;
    assert!(figure.inside("queue-n1")[0].is_struck);
    assert_eq!(figure.notes[0].title, "n2 waits for n1's release");
}

#[test]
fn two_holders_are_both_wrong() {
    let mut run = crate::testing::play(include_str!("../scenarios/tie.hb"));
    run.seek(run.violations()[0].time_us + 1);
    let figure = run.diagram().figure;
    assert_eq!(texts(&figure, "section"), ["n1", "n2"]);
    assert_eq!(figure.inside("section").iter().filter(|it| it.chip.is_wrong).count(), 2);
}
