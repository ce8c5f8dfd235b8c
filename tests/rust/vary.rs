//! Varied runs: their faults react to the run, and yet are ordinary lines within their scope.

use crate::test_seeds::random_seeds;
use happens_before::explore::vary::{MessageType, Scope, Variation};
use happens_before::language::{Action, Kind, parse};
use happens_before::protocols::DECLARATIONS;
use happens_before::run::Run;
use happens_before::view::Status;
use happens_before::world::World;
use std::collections::BTreeSet;

const UNTIL_US: u64 = 4_000_000;

/// Plays a varied run of Raft within what these lines allow. `watch` sees the world before each step.
/// One run in three is warm.
fn vary(seed: u64, lines: &str, mut watch: impl FnMut(&World)) -> (Run, String) {
    let nodes = 1 + seed % 5;
    let head = format!("protocol raft\nnodes {nodes}\nseed {seed}\nclient c1 every 100ms put x\n");
    let allowed = parse(&format!("{head}{lines}"), DECLARATIONS).expect("a valid scenario");
    let kept = lines.lines().filter(|line| !line.starts_with("chaos"));
    let text = format!("{head}{}\nend 8s\n", kept.collect::<Vec<_>>().join("\n"));
    let mut run = Run::new(&text).expect("a valid scenario");
    run.keep_no_checkpoints();
    let (_, chaos) = allowed.chaos().expect("a chaos line");
    let mut scope = Scope::of_chaos(chaos, UNTIL_US, &allowed, run.declaration());
    if seed % 3 == 2 {
        scope.warm_up(seed);
    }
    let mut variation = Variation::new(scope, run.world_mut());
    loop {
        variation.react(run.world_mut(), |_, _| MessageType::default());
        watch(run.world());
        let Some(next_us) = run.next_time().filter(|us| *us <= 8_000_000) else { break };
        run.step_until(next_us);
    }
    let parsed = run.parsed().clone();
    let written = variation.scenario(&text, &parsed, run.world_mut());
    (run, written)
}

/// The faults in the `at` lines of many varied runs.
fn faults(lines: &str) -> BTreeSet<&'static str> {
    let of_run = |seed| {
        let scenario = parse(&vary(seed, lines, |_| {}).1, DECLARATIONS).expect("a valid scenario");
        let is_timed = |kind: &&Kind| matches!(kind, Kind::At { .. }) && scenario.is_fault(kind);
        let kinds = scenario.lines().map(|(_, kind)| kind).filter(is_timed);
        kinds.filter_map(|kind| Some(kind.fault()?.word)).collect::<Vec<_>>()
    };
    random_seeds(0..60).flat_map(of_run).collect()
}

#[test]
fn the_written_scenario_gives_the_same_run_and_repairs_every_fault() {
    for seed in random_seeds(0..100) {
        let (run, text) = vary(seed, "chaos intensity=5", |_| {});
        let mut again = Run::new(&text).expect("a valid scenario");
        again.finish();
        assert_eq!(again.digest(), run.digest(), "{text}");
        assert!(again.violations().is_empty(), "{text}");

        let kernel = &run.world().kernel;
        let clean = Run::new("protocol raft").expect("a valid scenario");
        assert_eq!(kernel.links.laws.each(), clean.world().kernel.links.laws.each(), "{text}");
        assert!(!kernel.links.has_cuts() && kernel.links.clogs.is_empty(), "{text}");
        assert!(kernel.flights().all(|it| it.held.is_none()), "{text}");
        let is_sound = |it: &happens_before::world::Node| it.disk.faults.is_empty();
        assert!(kernel.nodes.iter().all(|it| it.status == Status::Up && is_sound(it)), "{text}");
        assert!(run.world().plan().at.iter().all(|it| it.time_us <= UNTIL_US), "{text}");
    }
}

#[test]
fn it_has_the_faults_that_are_allowed_and_no_others() {
    let links = ["clog", "cut", "delay", "drop", "duplicate", "hold", "latency", "loss", "reorder"];
    let without = |fixed: &[&str]| links.into_iter().filter(|it| !fixed.contains(it)).collect();
    for (lines, expected) in [
        ("chaos intensity=5 crash pause", BTreeSet::from(["crash", "kill", "pause"])),
        ("chaos intensity=5 partition disk", BTreeSet::from(["partition", "disk slow"])),
        ("chaos intensity=5 clock disk\ndisk 1ms", BTreeSet::new()),
        ("chaos intensity=5 crash\nfailures crash-stop", BTreeSet::new()),
        ("chaos intensity=5 link", without(&[])),
        ("chaos intensity=5 link\nlatency 30ms\nloss 1%", without(&["latency", "loss", "drop"])),
        ("chaos intensity=5 link\norder fifo", BTreeSet::from(["clog", "cut", "delay", "latency"])),
    ] {
        assert_eq!(faults(lines), expected, "{lines}");
    }
}

#[test]
fn it_keeps_a_majority_and_a_period_if_the_test_says_so() {
    for seed in random_seeds(0..60) {
        let (run, text) = vary(seed, "chaos intensity=9 keep-majority from 1s until 3s", |world| {
            let kernel = &world.kernel;
            let up =
                || kernel.ids().take(kernel.servers.into()).filter(|it| kernel.node(*it).ready());
            let links = &kernel.links;
            let reaches = |a, b| links.connected(a, b) && !links.clogged(a, b);
            let reached = |a| up().filter(|b| reaches(a, *b) && reaches(*b, a)).count();
            assert!(up().any(|it| 2 * reached(it) > kernel.servers.into()), "seed {seed}");
        });
        let is_inside = |us: u64| (1_000_000..=3_000_000).contains(&us);
        assert!(run.world().plan().at.iter().all(|it| is_inside(it.time_us)), "{text}");
    }
}

#[test]
fn some_runs_restart_a_node_right_after_its_vote() {
    let has_bounce = |seed: &u64| {
        let (run, _) = vary(*seed, "chaos intensity=5 crash partition", |_| {});
        let kinds = run.declaration().messages;
        let is_vote = |it: &&happens_before::world::TraceEvent| {
            it.what.word() == "send" && kinds[usize::from(it.sub)].name == "vote-granted"
        };
        let restarts =
            run.world().plan().at.iter().filter(|it| matches!(it.action, Action::Restart(_)));
        let follows_vote = |us: u64| {
            run.events()
                .iter()
                .filter(is_vote)
                .any(|it| (1..=1_000).contains(&us.wrapping_sub(it.time_us)))
        };
        restarts.filter(|it| follows_vote(it.time_us)).count() >= 2
    };
    let runs = crate::test_seeds::fixed_seeds(0..100).filter(has_bounce).count();
    assert!(runs >= 5, "only {runs} of 100 runs");
}
