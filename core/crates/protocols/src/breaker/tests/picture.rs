//! What the figures show at their key moments.

use crate::common::testing::pictures::diagram_at;
use crate::kit::*;

#[test]
fn the_picture_shows_the_calls_that_opened_the_breaker_and_then_its_probes() {
    let at = |time_ms| {
        let figure = diagram_at(include_str!("../scenarios/circuit-breaker.hb"), time_ms).figure;
        let calls: String = figure.inside("window").iter().map(|it| &*it.chip.text).collect();
        (figure.part("breaker-p1").unwrap().title.clone(), calls)
    };
    assert_eq!(at(4_000), ("Breaker: open".into(), "✓✓✓✓✓✗✗✗✗✗".into()));
    assert_eq!(at(4_584), ("Breaker: half-open".into(), "?––".into()));
}

#[test]
fn the_picture_shows_a_full_bulkhead_beside_free_workers() {
    let figure = diagram_at(include_str!("../scenarios/bulkhead.hb"), 5_000).figure;
    let count = |area, text| figure.inside(area).iter().filter(|it| it.chip.text == text).count();
    assert_eq!((count("bulkhead", "pay"), count("workers", "pay")), (6, 0));
    assert!(count("workers", "idle") > 0);
}
