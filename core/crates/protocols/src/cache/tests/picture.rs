//! What the figures show at their key moments.

use crate::common::testing::pictures::diagram_at;
use crate::kit::*;

#[test]
fn the_picture_shows_the_stale_value_beside_the_new_one() {
    let figure = diagram_at(include_str!("../scenarios/stale-set.hb"), 420).figure;
    let values = ["n1-x", "d1-x"].map(|name| &*figure.part(name).unwrap().chip.text);
    assert_eq!(values, ["x = 0", "x = 1"]);
    assert_eq!((&*figure.notes[0].at, figure.notes[0].is_wrong), ("n1-x", false));
    assert!(diagram_at(include_str!("../scenarios/stale-set.hb"), 545).figure.notes[0].is_wrong);
}

#[test]
fn the_picture_lists_entries_in_the_order_of_eviction() {
    let figure = diagram_at(include_str!("../scenarios/beladys-anomaly.hb"), 1_200).figure;
    let keys = |name| figure.inside(name).iter().map(|it| &*it.chip.text).collect::<String>();
    assert_eq!(["entries-n1", "entries-n2"].map(keys), ["dab", "abcd"]);
}
