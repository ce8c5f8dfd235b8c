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

/// The shortest attack within the default bounds, which allow each party one whole handshake.
fn attack(text: &str, check: Option<&str>) -> Option<Counterexample> {
    let mut search = begin(text, 0, &Bounds::default(), check).expect("it can be explored");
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
    let found = attack(&text, None).expect("an attack");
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
fn it_finds_no_attack_with_lowes_fix() {
    assert_eq!(attack(&scenario("needham-schroeder", ""), None), None);
}

#[test]
#[ignore = "long"]
fn it_finds_no_attack_on_signed_diffie_hellman() {
    assert_eq!(attack(&scenario("diffie-hellman", ""), None), None);
}

#[test]
fn it_finds_both_men_in_the_middle() {
    for (bug, check) in [("unsigned-key-exchange", "Secrecy"), ("any-certificate", "Agreement")] {
        assert!(attack(&scenario("diffie-hellman", bug), Some(check)).is_some(), "{bug}");
    }
}

#[test]
#[ignore = "long"]
fn it_finds_the_altered_record_and_the_replayed_one() {
    for (bug, check) in
        [("no-integrity-tag", "Integrity"), ("no-replay-window", "Replay protection")]
    {
        assert!(attack(&scenario("needham-schroeder", bug), Some(check)).is_some(), "{bug}");
    }
}
