//! What the picture shows at telling instants.

use crate::common::testing::pictures::diagram_at;
use crate::kit::figure::Figure;
use crate::kit::*;

/// The values inside a part.
fn texts<'a>(figure: &'a Figure, name: &str) -> Vec<&'a str> {
    let texts = figure.inside(name).iter().map(|part| &*part.chip.text);
    texts.filter(|text| !text.is_empty()).collect()
}

#[test]
fn a_lie_is_outvoted() {
    let figure = diagram_at(include_str!("../scenarios/four-generals.hb"), 300).figure;
    assert_eq!(figure.part_of(NodeId(3)).unwrap().chip.fill, Fill::Faulty);
    assert_eq!(texts(&figure, "reports-n2"), ["attack", "retreat"]);
    let decision = figure.part("decision-n2").unwrap();
    assert_eq!([&*decision.chip.text, &*decision.subtitle], ["attack", "2 to 1"]);
    assert_eq!(figure.notes[0].title, "n4 lies");
}

#[test]
fn the_third_round_gives_every_loyal_lieutenant_the_same_values() {
    let figure = diagram_at(include_str!("../scenarios/seven-generals.hb"), 320).figure;
    for name in ["reports-n2", "reports-n3", "reports-n4", "reports-n5", "reports-n6"] {
        assert_eq!(texts(&figure, name).concat(), "RARARR", "{name}");
    }
}

#[test]
fn a_forged_order_is_struck_out() {
    let figure = diagram_at(include_str!("../scenarios/forged-order.hb"), 300).figure;
    let forged = figure.part("n3-tells-n2").unwrap();
    assert_eq!((&*forged.chip.text, forged.is_struck), ("retreat:1:3", true));
}
