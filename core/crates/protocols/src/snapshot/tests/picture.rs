//! Tests of the picture at key moments.

use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use crate::testing::play;
use happens_before_sim::diagram::Panel;

fn gauge(diagram: &Diagram) -> &Gauge {
    let Panel::Gauge(gauge) = &diagram.panels[0] else { panic!("no gauge") };
    gauge
}

const MONEY_IN_FLIGHT: &str = include_str!("../scenarios/money-in-flight.hb");

#[test]
fn accounts_and_channels_add_up() {
    let diagram = play(MONEY_IN_FLIGHT).diagram();
    let balance = |node| &*diagram.figure.part_of(NodeId(node)).unwrap().chip.text;
    assert_eq!([0, 1, 2].map(balance), ["$110", "$110", "$80"]);
    assert!(gauge(&diagram).parts.iter().map(|part| part.0).eq([100, 90, 80, 30]));
    assert_eq!(diagram.figure.part("total").unwrap().chip, Chip::settled("$300 of $300").colour(1));
}

#[test]
fn money_ahead_of_a_marker_is_about_to_be_recorded() {
    let figure = diagram_at(MONEY_IN_FLIGHT, 143).figure;
    let channels = figure.inside("channels").iter().map(|it| (&*it.title, &*it.chip.text));
    assert!(channels.eq([("n2 → n1", "$10"), ("n3 → n2", "$20")]));
    assert_eq!(figure.notes[0].at, "n3-to-n2");
    let finished = figure.arrows.iter().filter(|it| it.weight == 0).map(|it| &*it.name);
    assert!(finished.eq(["n1-to-n2", "n1-to-n3"]));
}

#[test]
fn money_that_is_counted_twice_is_wrong() {
    let diagram = play(include_str!("../scenarios/late-marker.hb")).diagram();
    assert_eq!(gauge(&diagram).summary, Chip::settled("$210 of $200").colour(1).wrong_if(true));
    assert!(diagram.figure.part("account-n2").unwrap().chip.is_wrong);
}

#[test]
fn the_domino_effect_goes_back_to_the_start() {
    let figure = diagram_at(include_str!("../scenarios/domino-effect.hb"), 390).figure;
    assert_eq!(figure.part("disk-n2").unwrap().subtitle, "back at the start");
    assert!(figure.notes[0].is_wrong);
}
