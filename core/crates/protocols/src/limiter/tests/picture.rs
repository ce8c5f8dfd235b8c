//! What the figures show at their key moments.

use crate::common::testing::pictures::diagram_at;
use crate::kit::*;

#[test]
fn the_picture_brackets_a_burst_in_red_only_if_it_exceeds_the_limit() {
    let bracket = |diagram: Diagram| {
        let label = &diagram.figure.brackets[0].label;
        (label.text.clone(), label.is_wrong)
    };
    assert_eq!(
        bracket(diagram_at(include_str!("../scenarios/fixed-window-edge.hb"), 1_300)),
        ("10 passed in 450 ms".into(), true)
    );
    assert_eq!(
        bracket(diagram_at(include_str!("../scenarios/token-bucket.hb"), 780)),
        ("5 passed in 400 ms".into(), false)
    );
}

#[test]
fn the_picture_shows_the_tokens_that_have_come_back() {
    let figure = diagram_at(include_str!("../scenarios/token-bucket.hb"), 3_250).figure;
    let tokens = figure.inside("bucket-n1-c1").iter().filter(|it| it.chip.fill == Fill::Settled);
    assert_eq!(tokens.count(), 3);
}
