//! What the figures show at their key moments.

use crate::common::testing::pictures::diagram_at;
use crate::kit::*;

#[test]
fn the_picture_shows_a_queue_only_at_the_slow_server() {
    let figure = diagram_at(include_str!("../scenarios/slow-server.hb"), 7_000).figure;
    let waiting =
        |lane| figure.inside(lane).iter().filter(|it| it.chip.fill == Fill::Settled).count();
    assert_eq!(["queue-n1", "queue-n2", "queue-n3", "queue-n4"].map(waiting), [0, 10, 0, 0]);
    assert_eq!(figure.notes[0].title, "4 times slower");
}

#[test]
fn the_picture_of_a_deployment_shows_each_version() {
    let figure = diagram_at(include_str!("../scenarios/rolling-deployment.hb"), 2_600).figure;
    let version = |node| &*figure.part_of(NodeId(node)).unwrap().chip.text;
    assert_eq!([0, 1, 2, 3, 4].map(version), ["v2", "v1", "v1", "v1", "v2"]);
}

#[test]
fn a_service_that_starts_idle_is_still_drawn_as_flows() {
    assert!(!diagram_at(include_str!("../scenarios/cold-start-refused.hb"), 0).shows_messages());
}

#[test]
fn a_flapping_autoscaler_leads_with_the_number_of_servers() {
    let diagram = diagram_at(include_str!("../scenarios/autoscaler-flapping.hb"), 4_500);
    assert_eq!(diagram.figure.parts[1].kind, figure::ElementKind::Panel);
    assert_eq!(diagram.panels[0].heading().0, "Servers");
    assert!(diagram.figure.inside("servers").iter().any(|it| it.subtitle.ends_with(" waiting")));
}
