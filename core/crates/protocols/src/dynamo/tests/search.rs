//! Searches over seeds show that overlapping quorums are not linearizable, and that replicas
//! converge once the faults stop.

use super::{play, violated};
use crate::dynamo::declare::Invariant;
use crate::language::{Action, Kind, parse};
use crate::test_seeds::random_seeds;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::explore::{CrossChecks, Shrink, judge_run, random_text_of};
use happens_before::run::Run;

const ONE_COPY: &str = "clients see one copy";

/// One writer and two readers, each close to its own server, with slow links between the servers
/// and no faults.
fn fault_free_scenario(protocol: &str, seed: u64) -> String {
    let near = |client: u16| {
        alloc::format!("latency c{client}->n{client} 1ms\nlatency n{client}->c{client} 1ms\n")
    };
    alloc::format!(
        "protocol {protocol}\nnodes 3\nseed {seed}\nlatency 10ms..200ms\n{}{}{}disk 1ms\n\
         set client-timeout 10s\nclient c1 at n1 every 300ms put x\n\
         client c2 at n2 every 40ms get x\nclient c3 at n3 every 40ms get x\nend 3s",
        near(1),
        near(2),
        near(3)
    )
}

/// Whether the run violates only linearizability, and without any read returning siblings.
fn violates_only_linearizability(run: &Run) -> bool {
    let mut answers = run.world().members.history().iter().map(|operation| &operation.answer);
    violated(run) == [Invariant::Linearizable.row().formal]
        && !answers.any(|answer| answer.contains('|'))
}

#[test]
fn a_search_over_seeds_finds_that_overlap_is_not_enough() {
    // R = W = 2 and N = 3, with message delays but no faults.
    for repair in ["on", "off"] {
        let text = |protocol| alloc::format!("{protocol}\nset read-repair {repair}");
        let found = |seed: &u64| {
            violates_only_linearizability(&play(&fault_free_scenario(&text("dynamo"), *seed)))
        };
        let seeds: Vec<u64> = (0..40).filter(found).collect();
        assert!(!seeds.is_empty(), "read repair {repair}: nothing found");
    }
}

#[test]
#[ignore = "long"]
fn the_violation_shrinks_to_a_few_requests_without_faults() {
    let seed = (0..40)
        .find(|&seed| violates_only_linearizability(&play(&fault_free_scenario("dynamo", seed))))
        .expect("one");
    let mut shrink =
        Shrink::new(&fault_free_scenario("dynamo", seed), Some(ONE_COPY)).expect("violated");
    while shrink.step() {}
    let text = shrink.text();
    let scenario = parse(&text, happens_before::protocols::DECLARATIONS).expect("a text");
    let does = |kind: &Kind| match kind {
        Kind::At { action, .. } => Some(action.clone()),
        _ => None,
    };
    let actions: Vec<Action> = scenario.lines().filter_map(|(_, kind)| does(kind)).collect();
    let asks = |action: &Action| matches!(action, Action::Request(..));
    assert!(actions.iter().all(asks) && (3..=4).contains(&actions.len()), "{text}");
    assert!(violates_only_linearizability(&play(&text)), "{text}");
}

#[test]
#[ignore = "long"]
fn random_runs_violate_linearizability_with_strict_quorums() {
    // Even with strict quorums, some random run violates linearizability and nothing else.
    let found = |seed: &u64| {
        let text = random_text_of("dynamo", *seed, &[]);
        text.contains("set quorum strict") && violates_only_linearizability(&play(&text))
    };
    assert!((0..300).any(|seed| found(&seed)));
}

#[test]
#[cfg(protocol = "abd")]
fn the_same_scenarios_are_linearizable_with_abd() {
    for seed in random_seeds(0..40) {
        let run = play(&fault_free_scenario("abd", seed));
        assert!(violated(&run).is_empty(), "seed {seed}: {:?}", run.violations());
    }
}

/// Two seconds of faults and requests, followed by two quiet seconds.
fn faults_then_quiet(seed: u64, conflicts: &str) -> String {
    let mut text = alloc::format!(
        "protocol dynamo\nnodes {}\nseed {seed}\nlatency 5ms..30ms\ndisk 1ms..3ms\n\
         set quorum {}\nset conflicts {conflicts}\nset compare 100ms\n\
         client c1 at n1\nclient c2 at n2\nclient c3 at n3\n\
         chaos intensity=8 crash partition link until 2s\n",
        3 + seed % 3,
        ["strict", "as-set", "sloppy"][(seed / 3 % 3) as usize],
    );
    for step in 0..45 {
        let (client, key) = (1 + step % 3, ["x", "y"][(step / 3 % 2) as usize]);
        let word = if (seed + step).is_multiple_of(4) { "get" } else { "put" };
        text += &alloc::format!("at {}ms c{client} {word} {key}\n", 20 + 40 * step);
    }
    text + "at 2s heal\nat 2s restart all\nat 2s resume all\nend 4s"
}

#[test]
fn replicas_converge_once_the_faults_stop() {
    // Two seconds are ample: pending requests end within four coordinator timeouts, hints are
    // delivered every 200 ms, and every pair of servers has compared after four rounds of 100 ms.
    let (seeds, mut kept) = (crate::test_seeds::test_seeds(120), 0);
    for seed in seeds.clone() {
        let conflicts = ["siblings", "last-write-wins"][(seed % 2) as usize];
        let run = play(&faults_then_quiet(seed, conflicts));
        for key in ["x", "y"] {
            let servers = 3 + seed % 3;
            let first = key.bytes().map(u64::from).sum::<u64>() % servers;
            let has = |step: u64| {
                let name = alloc::format!("n{}", 1 + (first + step) % servers);
                let fields = run.inspect(&name).expect("up");
                fields.into_iter().find(|(field, _)| field == key).map(|(_, value)| value)
            };
            assert_eq!((has(0), has(1)), (has(1), has(2)), "seed {seed}: {key}");
            kept += u64::from(has(0).is_some());
        }
    }
    assert!(kept > (seeds.end - seeds.start) * 3 / 2, "only {kept} registers were written");
}

#[test]
#[ignore = "long"]
fn random_runs_find_each_bug() {
    for bug in crate::dynamo::Rule::TABLE {
        let fails = |seed: &u64| {
            let text = random_text_of("dynamo", *seed, &[bug.name.into()]);
            judge_run(&text, CrossChecks::default())
                .is_ok_and(|report| !report.violations.is_empty())
        };
        assert!((0..200).any(|seed| fails(&seed)), "{}", bug.name);
    }
}
