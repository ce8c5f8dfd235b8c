//! What the picture shows at telling instants.

use crate::common::testing::pictures::{diagram_at, texts};
use crate::kit::*;

#[test]
fn each_quorum_keeps_the_votes_that_made_it() {
    let figure = diagram_at(include_str!("../scenarios/pbft-three-phases.hb"), 600).figure;
    for name in ["prepared-n1", "prepared-n4", "committed-n1", "committed-n4"] {
        assert_eq!(figure.part(name).unwrap().title, "3/4", "{name}");
    }
    let counted = figure.inside("result-c1").iter().filter(|it| it.chip.fill == Fill::Settled);
    assert!(counted.map(|it| &*it.chip.text).eq(["1", "4"]));
    assert_eq!(figure.arrows.len(), 1 + 3 + 9 + 12 + 4);
}

#[test]
fn the_picture_shows_both_stories() {
    let figure = diagram_at(include_str!("../scenarios/pbft-two-stories.hb"), 170).figure;
    let story = |node| &*figure.part(&alloc::format!("accepted-{node}")).unwrap().chip.text;
    assert_eq!(["n2", "n3", "n4"].map(story), ["null", "x = 1", "null"]);
    assert_eq!(figure.part_of(NodeId(0)).unwrap().chip.fill, Fill::Faulty);
    assert_eq!(figure.notes[0].title, "The primary uses #1 twice");
}

#[test]
fn a_read_and_its_matching_replies_are_spelled_out() {
    let figure = diagram_at(include_str!("../scenarios/pbft-lying-primary.hb"), 1_390).figure;
    assert_eq!(figure.part("accepted-n3").unwrap().chip.text, "get x");
    assert_eq!(figure.notes[0].title, "2 replies match, so one is loyal");
}

#[test]
fn a_view_change_takes_over_the_picture_until_it_ends() {
    let scenario = include_str!("../scenarios/pbft-two-stories.hb");
    let figure = diagram_at(scenario, 815).figure;
    assert_eq!(figure.name, "view-change");
    assert_eq!(
        ["proof-n2", "proof-n3", "log-n2"].map(|it| texts(&figure, it)[0]),
        ["null", "none", "null"]
    );
    assert_eq!(diagram_at(scenario, 1_100).figure.name, "phases");
}

#[test]
fn a_stable_checkpoint_strikes_out_the_log() {
    let figure = diagram_at(include_str!("../scenarios/pbft-checkpoints.hb"), 890).figure;
    let struck = figure.inside("log-n1").iter().filter(|it| it.is_struck);
    assert!(struck.map(|it| &*it.chip.text).eq(["x = 1", "x = 2"]));
    assert_eq!(figure.part("state-n4").unwrap().chip.text, "x = 2");
    assert_eq!(figure.notes[0].title, "n4 installs it");
}
