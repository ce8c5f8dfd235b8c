//! What the figures show at their key moments.

use crate::common::testing::pictures::diagram_at;
use crate::kit::*;

#[test]
fn the_picture_of_a_storm_has_expired_requests_at_the_head_of_a_full_queue() {
    let figure = diagram_at(include_str!("../scenarios/retry-storm.hb"), 16_000).figure;
    let queue = figure.inside("queue-n1");
    assert!(queue[0].chip.fill == Fill::Settled && queue.last().unwrap().is_struck);
    let replies = figure.arrows.iter().find(|it| it.name == "replies").unwrap();
    assert_eq!(replies.label.text, "too late 300/s");
}

#[test]
fn the_picture_counts_the_requests_at_each_layer() {
    let figure = diagram_at(include_str!("../scenarios/retry-amplification.hb"), 4_190).figure;
    let squares =
        |tier| figure.inside(tier).iter().filter(|it| it.chip.fill == Fill::Settled).count();
    assert_eq!(["tier-0", "tier-1", "tier-2", "tier-3"].map(squares), [1, 4, 16, 64]);
}
