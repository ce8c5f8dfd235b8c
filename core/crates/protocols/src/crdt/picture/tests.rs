use crate::common::testing::pictures::diagram_at;
use crate::kit::figure::Figure;
use crate::kit::*;

/// The entries and the value of a replica's latest state, without what is struck through.
fn state<'a>(figure: &'a Figure, name: &str) -> Vec<&'a str> {
    let kept = figure.inside(name).iter().filter(|it| !it.is_struck);
    kept.map(|it| &*it.chip.text).filter(|text| !text.is_empty()).collect()
}

#[test]
fn diverged_states_merge_and_the_unseen_add_wins() {
    let text = include_str!("../scenarios/add-wins.hb");
    let apart = diagram_at(text, 700).figure;
    assert_eq!(state(&apart, "n1-now"), ["= {}"]);
    assert_eq!(state(&apart, "n2-now"), ["milk n2:1", "= {milk}"]);
    let merged = diagram_at(text, 1_100).figure;
    for name in ["n1-now", "n2-now"] {
        assert_eq!(state(&merged, name), ["milk n2:1", "= {milk}"]);
        assert!(merged.arrows.iter().any(|it| it.to == name));
    }
    assert_eq!(merged.notes[0].title, "The add wins");
}

#[test]
fn a_counter_has_an_entry_for_each_replica_that_has_counted() {
    let text = include_str!("../scenarios/crdt-counter.hb");
    let apart = diagram_at(text, 700).figure;
    assert_eq!(state(&apart, "n1-now"), ["n1 +2", "= 2"]);
    assert_eq!(state(&apart, "n2-now"), ["n1 +2", "= 2"]);
    assert_eq!(state(&apart, "n3-now"), ["n1 +1", "n3 +1", "= 2"]);
    let figure = diagram_at(text, 1_300).figure;
    assert_eq!(state(&figure, "n2-now"), ["n1 +2", "n3 +1", "= 3"]);
}

#[test]
fn an_operation_that_arrives_too_early_is_held_back() {
    let figure = diagram_at(include_str!("../scenarios/crdt-operations.hb"), 300).figure;
    let held = &figure.part("n3-held").unwrap().chip;
    assert_eq!((&*held.text, held.fill), ("remove milk", Fill::Pending));
}
