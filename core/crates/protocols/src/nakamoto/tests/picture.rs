//! What the picture shows at telling instants.

use crate::common::testing::pictures::diagram_at;
use crate::kit::figure::Figure;
use crate::kit::*;

/// The values inside a part.
fn texts<'a>(figure: &'a Figure, name: &str) -> Vec<&'a str> {
    let texts = figure.inside(name).iter().map(|part| &*part.chip.text);
    texts.filter(|text| !text.is_empty()).collect()
}

const DOUBLE_SPEND: &str = include_str!("../scenarios/double-spend.hb");

#[test]
fn the_secret_chain_spends_the_same_coin() {
    let figure = diagram_at(DOUBLE_SPEND, 2_000).figure;
    assert_eq!(texts(&figure, "block-1-n1"), ["coin 7 to c1"]);
    assert_eq!(texts(&figure, "secret-chain"), ["coin 7 to n4"]);
    assert_eq!(figure.part("block-2-n4").unwrap().chip.fill, Fill::Pending);
    assert!(figure.notes.is_empty());
}

#[test]
fn the_longer_branch_undoes_the_payment() {
    let figure = diagram_at(DOUBLE_SPEND, 2_300).figure;
    assert!(figure.inside("block-1-n1").iter().any(|it| it.is_struck && it.chip.is_wrong));
    let notes = figure.notes.iter().map(|note| (&*note.title, note.is_wrong));
    assert!(notes.eq([("A confirmed payment is undone", true), ("3 blocks beat 2", false)]));
    assert!(figure.arrows.iter().any(|it| it.from == "miners" && it.to == "block-3-n4"));
}

#[test]
fn a_deep_fork_is_folded() {
    let scenario = "protocol nakamoto\nnodes 4\nat 1ms partition n1 n2 | n3 n4\nend 60s\n";
    for time_ms in [15_000, 60_000] {
        let figure = diagram_at(scenario, time_ms).figure;
        assert!(figure.parts.iter().any(|it| it.name.starts_with("after-block")));
        assert!(figure.parts.len() < 100, "{} parts", figure.parts.len());
    }
}
