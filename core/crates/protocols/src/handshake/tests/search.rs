//! Exhaustive search, which is told nothing but the handshake and the bug.

use crate::testing::{field, play, violated};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::explore::exhaust::{
    Bounds, Counterexample, Outcome, begin, counterexample_text,
};

fn scenario(handshake: &str, bug: &str) -> String {
    let bug = if bug.is_empty() { String::new() } else { format!(" with bug {bug}") };
    format!("protocol handshake{bug}\nset handshake {handshake}\n")
}

/// The shortest attack in which each party takes at most this many handshake steps.
fn attack(text: &str, steps: u64, check: Option<&str>) -> Option<Counterexample> {
    let bounds = Bounds { epochs: steps, ..Bounds::default() };
    let mut search = begin(text, 0, &bounds, check).expect("it can be explored");
    search.advance(u64::MAX);
    assert!(search.count().states > 10, "{text}");
    match search.outcome() {
        Outcome::Clean => None,
        Outcome::Violated(attack) => Some(attack.clone()),
        unfinished => panic!("{unfinished:?}"),
    }
}

#[test]
fn it_finds_lowes_attack_and_writes_it_as_a_scenario() {
    let text = scenario("needham-schroeder", "no-responder-name");
    let found = attack(&text, 2, None).expect("an attack");
    let steps: Vec<String> = found.steps.iter().map(|it| it.replace(" arrives", "")).collect();
    assert_eq!(
        steps,
        [
            "n3: the timer TryEverything fires",
            "n3->n1 invite: {call Mallory} in clear",
            "n1->n3 hello: {Na, Alice} for Mallory",
            "n3->n2 hello: {Na, Alice} for Bob",
            "n2->n3 challenge: {Na, Nb} for Alice",
            "n3->n1 challenge: {Na, Nb} for Alice",
            "n1->n3 confirm: {Nb} for Mallory",
            "n3->n2 confirm: {Nb} for Bob",
        ]
    );
    let honest_steps = steps.iter().filter(|it| it.starts_with("n3->")).count();
    assert_eq!(honest_steps, 4);

    let run = play(&counterexample_text(&text, 0, &found).expect("a scenario"));
    assert_eq!(violated(&run), ["Agreement", "Secrecy"]);
    assert_eq!([field(&run, "n2", "peer"), field(&run, "n3", "nonces")], ["Alice", "Na, Nb"]);
}

#[test]
fn it_finds_no_attack_on_either_correct_handshake() {
    for handshake in super::HANDSHAKES {
        assert_eq!(attack(&scenario(handshake, ""), 2, None), None);
    }
}

#[test]
#[ignore = "long"]
fn nor_does_it_when_each_party_can_join_a_second_handshake() {
    for handshake in super::HANDSHAKES {
        assert_eq!(attack(&scenario(handshake, ""), 3, None), None);
    }
}

#[test]
fn it_finds_the_other_bugs() {
    for (bug, check) in [
        ("unsigned-key-exchange", "Secrecy"),
        ("any-certificate", "Agreement"),
        ("no-integrity-tag", "Integrity"),
        ("no-replay-window", "Replay protection"),
    ] {
        assert!(attack(&scenario("diffie-hellman", bug), 2, Some(check)).is_some(), "{bug}");
    }
}
