//! Every Raft bug that random search finds shrinks to a small scenario that fails in the same way,
//! needs each of its lines, and passes once the bug is fixed. To try it by hand:
//! `cargo run --release -p happens-before-cli -- explore --bug NAME --seeds 0..20000`

use happens_before::explore::{CrossChecks, Shrink, judge_run, random_text, random_text_of};
use happens_before::language::{Kind, Scenario, parse, remove_bug};
use happens_before::protocols::{DECLARATIONS, PROTOCOLS};
use happens_before::run::Run;

/// A scenario with more fault lines than this is too long to explain a bug.
const FAULT_LINES_MAX: usize = 12;
/// How many seeds to search, starting at the one that is known to fail.
const SEEDS: u64 = 512;

fn scenario_of(text: &str) -> Scenario {
    parse(text, DECLARATIONS).expect("parses")
}

/// The first random run from this seed on that breaks a check.
fn failing(bug: &str, seed: u64) -> String {
    let bugs = [bug.to_string()];
    let breaks = |text: &String| {
        !judge_run(text, CrossChecks::default()).expect("a text").violations.is_empty()
    };
    (seed..seed + SEEDS)
        .map(|seed| random_text(seed, &bugs))
        .find(breaks)
        .unwrap_or_else(|| panic!("{bug}: seeds {seed}..{} hold", seed + SEEDS))
}

fn shrunk(text: &str) -> Shrink {
    let mut shrink = Shrink::new(text, None).expect("its run violates a check");
    while shrink.step() {}
    shrink
}

/// Whether a scenario meets all of its expectations, including an expected violation.
fn holds(text: &str) -> bool {
    Run::new(text).is_ok_and(|mut run| run.finish().iter().all(|verdict| !verdict.fails))
}

/// Whether a line is part of the scenario's structure, as opposed to something that happens.
fn is_structure(kind: &Kind) -> bool {
    matches!(
        kind,
        Kind::Blank
            | Kind::Title(_)
            | Kind::Protocol { .. }
            | Kind::Nodes(_)
            | Kind::Seed(_)
            | Kind::Expect(_)
            | Kind::End(_)
    )
}

/// Finds a failing random run with this bug, shrinks it, and checks the result.
fn shrinks(bug: &str, seed: u64) {
    let text = failing(bug, seed);
    let shrink = shrunk(&text);
    let (small, progress) = (shrink.text(), shrink.progress());
    println!("{bug}: {progress:?}\n{small}");
    assert!(progress.now.faults <= FAULT_LINES_MAX, "{bug}: {small}");
    assert_eq!(scenario_of(&small).seed(), scenario_of(&text).seed(), "{bug}: {small}");
    assert!(holds(&small), "{bug}: it expects what it violates\n{small}");
    let mended = remove_bug(&small, &scenario_of(&small), bug);
    let mut run = Run::new(&mended).expect("parses");
    run.finish();
    assert!(run.violations().is_empty(), "{bug}: it is this mistake that shows\n{small}");
    let scenario = scenario_of(&small);
    for place in 0..scenario.statements.len() {
        if !is_structure(&scenario.statements[place].kind) {
            let mut less = scenario.clone();
            let gone = less.statements.remove(place);
            assert!(!holds(&less.to_string()), "{bug}: “{gone}” is not needed\n{small}");
        }
    }
}

#[test]
#[ignore = "long"]
fn bugs_that_are_found_quickly_shrink() {
    for bug in ["half-is-enough", "drop-vote", "truncate-always", "ack-before-sync"] {
        shrinks(bug, 0);
    }
    shrinks("leader-rewrites", 0);
    shrinks("vote-for-anyone", 3);
    shrinks("forget-vote", 66);
}

#[test]
fn applying_a_command_twice_shrinks() {
    shrinks("apply-twice", 3);
}

#[test]
#[ignore = "long"]
fn ignoring_the_previous_term_shrinks() {
    shrinks("ignore-prev-term", 4);
}

#[test]
#[ignore = "long"]
fn forgetting_the_term_shrinks() {
    shrinks("forget-term", 32);
}

#[test]
#[ignore = "long"]
fn counting_a_vote_twice_shrinks() {
    shrinks("count-votes-twice", 138);
}

#[test]
#[ignore = "long"]
fn preferring_the_longest_log_shrinks() {
    shrinks("longest-log-wins", 88);
}

#[test]
#[ignore = "long"]
fn committing_stale_entries_shrinks() {
    shrinks("commit-beyond-match", 60);
}

#[test]
#[ignore = "long"]
fn committing_an_entry_of_an_earlier_term_shrinks() {
    shrinks("commit-earlier-term", 65);
}

#[test]
fn retrying_a_failed_sync_shrinks() {
    shrinks("sync-again", 15);
}

#[test]
#[ignore = "long"]
fn treating_a_corrupt_record_as_torn_shrinks() {
    shrinks("rot-is-torn", 1148);
}

#[test]
#[ignore = "long"]
fn shrinking_in_batches_gives_the_same_result_as_shrinking_sequentially() {
    let text = failing("commit-beyond-match", 60);
    let alone = shrunk(&text);
    let mut many = Shrink::new(&text, None).expect("its run violates a check");
    while !many.progress().over {
        let proposals = many.ask(5);
        let went: Vec<_> = proposals.iter().map(|proposal| proposal.play()).collect();
        many.tell(proposals, &went);
    }
    assert_eq!((many.text(), many.progress()), (alone.text(), alone.progress()));
}

/// With `acks leader`, linearizability is not promised and is violated early. Shrinking must keep
/// the violation of log matching instead.
#[test]
#[ignore = "long"]
fn shrinking_does_not_switch_to_a_check_that_is_not_promised() {
    let bugs = ["one-epoch-lookup".to_string()];
    let text = random_text_of("kafka", 138, &bugs);
    let shrink = shrunk(&text);
    assert_eq!(shrink.check(), "Same index, same epoch: same log");
    let small = shrink.text();
    assert!(holds(&small), "{small}");
    let report = judge_run(&small, CrossChecks::default()).expect("a text");
    let checks = DECLARATIONS.iter().find(|known| known.name == "kafka").unwrap().checks;
    let failed = report.violations.first().map(|violation| checks[usize::from(violation.check)]);
    assert_eq!(failed.map(|check| check.formal), Some("Log matching"), "{small}");
}

/// The election timeout is far too long for the deadline, so a core without a leader fails.
#[test]
fn a_liveness_failure_keeps_its_clients_and_its_repairs() {
    let text = |timeout: &str| {
        format!(
            "protocol raft\nnodes 3\nseed 4\nset election-timeout {timeout}\n\
             client c1 every 100ms put x\nchaos intensity=8 crash partition clock from 10s until 14s\n\
             at 16s heal core\nat 16s restart c1\nexpect progress within 3s of core\nend 20s\n"
        )
    };
    let mut shrink = Shrink::of_line(&text("7s..8s"), PROTOCOLS).expect("there is no progress");
    while shrink.step() {}
    let small = shrink.text();
    assert!(!small.contains("chaos") && shrink.progress().now.faults <= 7, "{small}");
    for kept in ["client c1", "nodes 3", "at 16s heal core", "expect progress within 3s of core"] {
        assert!(small.contains(kept), "{small}");
    }
    assert!(!holds(&small), "{small}");
    assert!(holds(&small.replace("7s..8s", "150ms..300ms")), "a sound Raft fails too: {small}");
    assert!(Shrink::of_line(&text("150ms..300ms"), PROTOCOLS).is_err());
}
