//! A driver with fake processes, which answer after delays that the world does not know.

use super::fake::Fake;
use crate::declare::check;
use crate::test_seeds::random_seeds;
use crate::{Command, Distribution, Live, Nemesis, Options, Targets, Workload, history, summary};
use happens_before::draw::Purpose;
use happens_before::recorded::record;
use happens_before::rng::Rng;
use std::collections::{BTreeMap, VecDeque};

/// Runs a test until its clients have finished, and counts the processes that it starts.
fn drive(options: &Options, program: &str) -> (Live, usize) {
    drive_with_stall(options, program, (0, 0), true)
}

/// The same with a driver that does nothing during this period, and may admit it.
fn drive_with_stall(
    options: &Options,
    program: &str,
    stall_us: (u64, u64),
    admits: bool,
) -> (Live, usize) {
    let mut live = Live::new(&options.scenario(), &[]).expect("a valid scenario");
    let mut dice = Rng::new(options.seed, Purpose::Generate, 0);
    let mut processes: BTreeMap<u16, (Fake, VecDeque<String>)> = BTreeMap::new();
    let (mut now_us, mut starts) = (0, 0);
    while !live.is_finished() {
        assert!(now_us < options.end_us(), "seed {}", options.seed);
        for command in live.commands() {
            match command {
                Command::Start(node) => {
                    starts += 1;
                    processes.entry(node).or_default().0.program = program.to_string();
                }
                Command::Input(node, line) => {
                    let (fake, output) = processes.get_mut(&node).expect("a running process");
                    output.extend(fake.handle(&line));
                }
                Command::Stop(node) => drop(processes.remove(&node)),
                Command::Pause(_) | Command::Resume(_) => {}
            }
        }
        now_us += dice.between(0, 3_000);
        if (stall_us.0..stall_us.1).contains(&now_us) {
            if admits {
                live.note_lag(now_us, stall_us.1);
            }
            now_us = stall_us.1;
        }
        for (node, (_, output)) in &mut processes {
            if let Some(line) = output.pop_front() {
                live.logged(*node, "about to print", now_us);
                live.printed(*node, &line, now_us);
            }
        }
        live.advance(now_us);
    }
    (live, starts)
}

const SHORT: Options = Options {
    nodes: 3,
    rate: 100,
    time_limit_us: 2_000_000,
    recovery_us: 500_000,
    latency_us: 5_000,
    distribution: Distribution::Exponential,
    nemesis_interval_us: 200_000,
    ..Options::DEFAULT
};

#[test]
fn a_test_of_processes_can_be_played_again() {
    for seed in random_seeds(1..5) {
        let nemeses = &[Nemesis::Partition, Nemesis::Kill, Nemesis::Pause];
        let (live, starts) = drive(&Options { seed, nemeses, ..SHORT }, "proxy");
        assert!(starts > 3 && live.world().violations().is_empty(), "seed {seed}");
        assert!(summary(live.world()).expect("figures").operations.ok > 0, "seed {seed}");
        let (end_us, events) = (live.time_us(), live.world().kernel.events);
        let original = history(live.world());
        live.replay(|run| {
            run.seek(end_us);
            assert_eq!(history(run.world()), original, "seed {seed}");
            assert_eq!(run.world().kernel.events, events, "seed {seed}");
        });
    }
}

#[test]
fn a_miss_that_the_drivers_lag_explains_is_unknown() {
    let availability = Targets { availability_ppm: 1_000_000, ..SHORT.targets };
    let busy =
        Options { workload: Workload::UniqueIds, rate: 2_000, time_limit_us: 100_000, ..SHORT };
    let latency = Targets { median_latency_us: 30_000, ..SHORT.targets };
    let slow =
        Options { workload: Workload::Broadcast, latency_us: 200_000, targets: latency, ..SHORT };
    for (options, stall_us, check, is_excused) in [
        (Options { targets: availability, ..busy }, (50_000, 6_000_000), check::AVAILABILITY, true),
        (slow, (500_000, 1_800_000), check::LATENCY, true),
        (slow, (500_000, 530_000), check::LATENCY, false),
    ] {
        for admits in [false, true] {
            let (live, _) = drive_with_stall(&options, "-", stall_us, admits);
            let is_violated = live.world().violations().iter().any(|it| it.check == check);
            let why = live.world().members.undecided(check).unwrap_or_default();
            let is_unknown = why.starts_with("the driver was late");
            assert_eq!([is_unknown, !is_violated], [is_excused && admits; 2], "{stall_us:?}");
        }
    }
}

#[test]
fn its_recording_has_bodies_and_logs() {
    let (live, _) = drive(&Options { workload: Workload::Broadcast, rate: 5, ..SHORT }, "-");
    let (end_us, mut text) = (live.time_us(), String::new());
    live.replay(|run| {
        record(run, end_us, None, &mut |line| text += &serde_json::to_string(line).expect("JSON"));
    });
    assert!(text.contains(r#""is_hidden":true"#), "the services are unused");
    assert!(text.contains(r#""text":"about to print""#));
    assert!(text.contains(r#"\"type\":\"gossip\""#));
}

#[test]
fn a_process_that_exits_is_diagnosed() {
    let mut live = Live::new(&SHORT.scenario(), &[]).expect("a valid scenario");
    live.commands();
    live.logged(1, "out of memory", 10);
    live.failed(1, "exited with status 1", 20);
    let statement = &live.world().violations()[0].statement;
    assert_eq!(statement, "n1 exited with status 1. Its log ends with “out of memory”.");
    assert_eq!(live.commands(), [Command::Stop(1)]);
}
