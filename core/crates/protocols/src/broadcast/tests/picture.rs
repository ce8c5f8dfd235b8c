//! Tests of the picture at key moments.

use crate::common::testing::pictures::diagram_at;
use crate::kit::*;

#[test]
fn a_held_message_shows_its_vector_and_what_it_needs() {
    let figure = diagram_at(include_str!("../scenarios/answer-waits.hb"), 300).figure;
    assert_eq!(figure.inside("held-n3")[0].chip, Chip::pending("answer [1 1 0]").colour(2));
    assert_eq!(figure.notes[0].text, "It needs #1 from n1.");
}

#[test]
fn only_the_delivery_that_came_before_its_cause_is_wrong() {
    let figure = diagram_at(include_str!("../scenarios/answer-first.hb"), 700).figure;
    let delivered =
        figure.inside("delivered-n3").iter().map(|it| (&*it.chip.text, it.chip.is_wrong));
    assert!(delivered.eq([("answer", true), ("question", false)]));
}

#[test]
fn an_overtaking_that_fifo_order_allows_is_not_red() {
    let figure = diagram_at(include_str!("../scenarios/reply-before-question.hb"), 230).figure;
    let note = &figure.notes[0];
    assert_eq!((&*note.title, note.is_wrong), ("“answer” overtakes “question”", false));
}
