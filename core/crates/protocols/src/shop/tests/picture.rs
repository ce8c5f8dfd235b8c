//! What the figures show at their key moments.

use crate::common::testing::pictures::diagram_at;
use crate::kit::*;

#[test]
fn the_picture_has_one_waterfall_and_points_at_the_slow_span() {
    let diagram = diagram_at(include_str!("../scenarios/distributed-tracing.hb"), 2_800);
    let [happens_before_sim::diagram::Panel::Waterfall(waterfall)] = &diagram.panels[..] else {
        panic!("{diagram:?}")
    };
    let note = &diagram.figure.notes[0];
    let span = waterfall.spans.iter().find(|span| span.chip.text == note.at).unwrap();
    assert_eq!((&*span.label, &*note.title), ("r1 recommend", "300 ms of the 456 ms"));
}

#[test]
fn the_picture_blames_the_service_that_holds_every_worker() {
    let figure = diagram_at(include_str!("../scenarios/shop-outage.hb"), 3_500).figure;
    let workers = figure.inside("web").iter().filter(|it| it.chip.fill == Fill::Settled);
    assert_eq!((workers.count(), &*figure.notes[0].title), (16, "It holds all 16 workers"));
}
