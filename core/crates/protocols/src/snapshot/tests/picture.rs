//! What the picture shows at telling instants.

use crate::kit::*;
use crate::testing::play;
use happens_before_sim::diagram::Panel;

fn gauge(diagram: &Diagram) -> &Gauge {
    let Panel::Gauge(gauge) = &diagram.panels[1] else { panic!("no gauge") };
    gauge
}

#[test]
fn accounts_and_channels_add_up() {
    let diagram = play(include_str!("../scenarios/money-in-flight.hb")).diagram();
    assert!(diagram.looks.iter().map(|look| &*look.value.text).eq(["$110", "$110", "$80"]));
    assert!(gauge(&diagram).parts.iter().map(|part| part.0).eq([100, 90, 80, 30]));
    assert_eq!(gauge(&diagram).summary, Chip::settled("$300 of $300").colour(1));
}

#[test]
fn money_that_is_counted_twice_is_wrong() {
    let diagram = play(include_str!("../scenarios/late-marker.hb")).diagram();
    assert_eq!(gauge(&diagram).summary, Chip::settled("$210 of $200").colour(1).wrong_if(true));
}
