//! What the picture shows at telling instants.

use crate::common::testing::pictures::{diagram_at, texts};

#[test]
fn in_lowes_attack_the_same_letter_changes_its_envelope() {
    let figure = diagram_at(include_str!("../scenarios/lowes-attack.hb"), 560).figure;
    let part = |name| figure.part(name).expect("it is drawn");
    let (sent, received) = (part("alice-1"), part("bob-1"));
    assert_eq!([&*sent.chip.text, &*received.chip.text], ["Na, Alice"; 2]);
    assert_eq!([&*sent.subtitle, &*received.subtitle], ["for Mallory", "for Bob"]);
    assert_ne!(sent.chip.colour, received.chip.colour);
    assert_eq!(
        [&*part("alice-peer").chip.text, &*part("bob-peer").chip.text],
        ["Mallory", "Alice"]
    );
    assert!(part("bob-peer").chip.is_wrong);
    assert_eq!(texts(&figure, "knows"), ["Na", "Nb", "Kab"]);
}

#[test]
fn a_discarded_replay_is_struck_out_with_its_reason() {
    let text = include_str!("../scenarios/replayed-payment.hb");
    let figure = diagram_at(&text.replace(" with bug no-replay-window", ""), 900).figure;
    let is_struck = |name| figure.part(name).expect("it is drawn").is_struck;
    assert!(!is_struck("bob-6") && is_struck("bob-7"));
    assert_eq!(figure.notes[0].title, "Counter seen before");
    assert_eq!(texts(&figure, "knows"), ["no secrets"]);
}
