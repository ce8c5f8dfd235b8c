//! Costs, recovery and bad input. The tests that use the model checker are in `exhaustive`.

mod exhaustive;
mod specification;

use super::ledger::{Entry, Ledger, Phase, Transaction};
use super::message::Group;
use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use crate::testing::{field, play, violated};
use alloc::format;
use happens_before::run::Run;

fn answers(run: &Run) -> Vec<String> {
    run.world().members.history().iter().map(|it| it.answer.clone()).collect()
}

fn one_payment(variant: &str, participants: u64, lines: &str) -> Run {
    let nodes = participants + if variant == "replicated" { 3 } else { 1 };
    play(&format!(
        "protocol commit\nnodes {nodes}\nlatency 20ms\ndisk 5ms\nset variant {variant}\n\
         set timeout 100ms\nset check-blocking on\nclient c1\nat 400ms c1 pay 10\n{lines}\nend 3s"
    ))
}

#[test]
fn two_phases_take_4n_messages_and_2n_plus_1_forced_writes() {
    for n in [2, 3, 5] {
        let counts = one_payment("two-phase", n, "").counts();
        // Nothing in the transaction waits for the reservation at boot or for the end record.
        assert_eq!((counts.messages, counts.syncs - 2), (4 * n, 2 * n + 1));
        assert_eq!((counts.answered, counts.rounds, counts.syncs_waited), (1, 4, 2));
    }
}

#[test]
fn three_phases_take_6n_messages() {
    for n in [2, 3, 5] {
        let counts = one_payment("three-phase", n, "").counts();
        assert_eq!((counts.answered, counts.messages, counts.rounds), (1, 6 * n, 6));
    }
}

/// The instants at which one transaction can be interrupted, in ms.
fn instants() -> impl Iterator<Item = u64> {
    (415..580).step_by(10)
}

#[test]
fn only_two_phase_commit_blocks_when_its_coordinator_stays_down() {
    let blocks = |variant, victim, at| {
        let run = one_payment(variant, 2, &format!("at {at}ms crash {victim}"));
        let violated = violated(&run);
        assert!(violated.iter().all(|it| *it == "Non-blocking"), "{variant} {at}: {violated:?}");
        !violated.is_empty()
    };
    assert!(instants().any(|at| blocks("two-phase", "n1", at)));
    assert!(!instants().any(|at| blocks("three-phase", "n1", at)));
    assert!(!instants().any(|at| blocks("replicated", "leader", at)));
}

#[test]
fn three_phase_commit_survives_the_backup_coordinator_too() {
    for (first, second) in
        [450, 480, 500].into_iter().flat_map(|it| [(it, 660), (it, 700), (it, 740)])
    {
        let run = one_payment(
            "three-phase",
            3,
            &format!("at {first}ms crash n1\nat {second}ms crash n2"),
        );
        assert_eq!(violated(&run), [""; 0], "{first} {second}");
        assert_eq!([field(&run, "n3", "lock"), field(&run, "n4", "lock")], ["free"; 2]);
    }
}

#[test]
fn a_retried_transfer_happens_once_whenever_all_servers_crash() {
    for variant in ["two-phase", "three-phase"] {
        for at in instants() {
            let run =
                one_payment(variant, 2, &format!("at {at}ms crash all\nat 700ms restart all"));
            assert_eq!(violated(&run), [""; 0], "{variant} {at}");
            assert_eq!(answers(&run), ["committed"], "{variant} {at}");
            assert_eq!(
                [field(&run, "n2", "balance"), field(&run, "n3", "balance")],
                ["990", "1010"]
            );
            assert_eq!(field(&run, "n1", "unfinished"), "0", "{variant} {at}");
        }
    }
}

#[test]
fn a_peer_that_knows_the_decision_ends_the_doubt() {
    let run = one_payment("two-phase", 2, "drop n1->n3 commit #1\nwhen commit of n2: crash n1");
    assert_eq!(field(&run, "n3", "balance"), "1010");
}

#[test]
fn transactions_go_on_past_the_first_block_of_numbers() {
    let run =
        play("protocol commit\nlatency 1ms\ndisk 1ms\nclient c1 every 10ms pay 1\nend 1105ms");
    assert_eq!(answers(&run)[..105], ["committed"; 105]);
    assert_eq!(violated(&run), [""; 0]);
}

#[test]
fn an_account_without_a_participant_is_refused() {
    let run =
        play("protocol commit\nclient c1\nat 1ms c1 transfer alice carol\nat 2ms c1 read dave");
    assert_eq!(answers(&run), ["no such account"; 2]);
    for call in ["transfer alice alice", "transfer alice zoe", "pay much", "pay 99999999999"] {
        let run = play(&format!("protocol commit\nclient c1\nat 1ms c1 {call}\nend 1s"));
        assert!(answers(&run).is_empty(), "{call}");
    }
}

#[test]
fn the_ledger_keeps_unfinished_commits_and_survives_encoding() {
    let txn = |id| Transaction {
        id,
        request: RequestId { client: NodeId(5), number: id.into() },
        participants: Group(0b110),
    };
    let mut ledger = Ledger::default();
    ledger.apply(Entry::Reserve(100));
    for (id, phase) in [(1, Phase::Committed), (2, Phase::Aborted), (3, Phase::Ended)] {
        ledger.apply(Entry::Reached(txn(id), phase));
    }
    assert_eq!(ledger.rows, [(txn(1), Phase::Committed), (txn(3), Phase::Ended)]);
    assert_eq!(Ledger::decode(&ledger.encode()), ledger);
}

#[test]
fn the_picture_shows_that_only_the_crashed_coordinator_knows() {
    let figure = diagram_at(include_str!("../scenarios/coordinator-crash.hb"), 900).figure;
    let texts = |name| figure.inside(name).iter().map(|it| &*it.chip.text).collect::<Vec<_>>();
    assert_eq!(texts("log-n1"), ["commit"]);
    assert_eq!([texts("log-n2"), texts("log-n3")], [["prepared", "?"]; 2]);
    assert_eq!(figure.part("lock-alice").expect("it is drawn").title, "Locked by T2");
    assert_eq!(texts("lock-alice"), ["900 → 600", "c2 waits"]);
    assert_eq!(figure.brackets[0].label.text, "blocked: only the coordinator knows");
}
