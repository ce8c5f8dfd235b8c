use crate::common::testing::pictures::diagram_at;
use crate::kit::figure::Figure;
use crate::kit::*;
use alloc::format;

/// Each value that a replica stores, with its version.
fn stored(figure: &Figure, replica: &str) -> Vec<String> {
    let own = figure.parts.iter().filter(|it| it.name.ends_with(&format!("-at-{replica}")));
    let kept = own.filter(|it| it.chip.fill == Fill::Settled);
    kept.map(|it| format!("{} {}", it.chip.text, it.subtitle)).collect()
}

#[test]
fn the_later_write_has_the_lower_timestamp_and_is_dropped() {
    let figure = diagram_at(include_str!("../scenarios/clock-ate-my-write.hb"), 4).figure;
    for replica in ["n1", "n2", "n3"] {
        assert_eq!(stored(&figure, replica), ["x=1 t=4.2 ms"]);
    }
    let later = figure.part("n3.1-at-n3").unwrap();
    assert_eq!((&*later.chip.text, &*later.subtitle, later.is_struck), ("x=2", "t=3.2 ms", true));
    let note = &figure.notes[0];
    assert_eq!((&*note.title, note.is_wrong), ("3.2 ms < 4.2 ms: dropped", true));
}

#[test]
fn siblings_are_shown_with_their_version_vectors() {
    let figure = diagram_at(include_str!("../scenarios/both-survive.hb"), 2).figure;
    for id in [0, 1, 2].map(NodeId) {
        let mut siblings = stored(&figure, &server_name(id));
        siblings.sort();
        assert_eq!(siblings, ["x=1 [1,0,0]", "x=2 [0,0,1]"]);
        assert_eq!(figure.part_of(id).unwrap().chip.text, "[1,0,1]");
    }
}
