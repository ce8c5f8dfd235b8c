//! Rust programs in the simulator, with its faults.

use crate::support::{RUST, start, violation};
use happens_before::run::Run;
use happens_before_maelstrom::{history, operations};

fn run(arguments: &str, lines: &str) -> Run {
    let workload = arguments.split(' ').next().unwrap();
    let header = format!("protocol maelstrom\nset workload {workload}\nset time-limit 2s");
    start(&RUST, arguments, &format!("{header}\n{lines}\nend 20s"))
}

#[test]
fn a_seed_decides_the_run() {
    let play = |seed: u64| {
        let lines =
            format!("nodes 3\nseed {seed}\nset rate 50\nat 1s crash n1\nat 1.1s restart n1");
        let mut run = run("unique-ids", &lines);
        assert_eq!(violation(&mut run), None);
        (run.digest(), history(run.world()))
    };
    assert_eq!(play(1), play(1));
    assert_ne!(play(1).1, play(2).1);
}

#[test]
fn echo_survives_a_pause() {
    assert_eq!(violation(&mut run("echo", "nodes 2\nat 1s pause n0 for 500ms")), None);
}

#[test]
fn a_broadcast_needs_retries_to_survive_a_partition() {
    let lines = "nodes 3\nset rate 20\nat 500ms partition n0 | n1 n2\nat 1500ms heal";
    assert_eq!(violation(&mut run("broadcast", lines)), None);
    let statement = violation(&mut run("broadcast no-retries", lines)).unwrap();
    assert!(statement.contains("until it is acknowledged"), "{statement}");
}

/// Two writes long before the faults at 1s, and a read after the restart.
fn store(arguments: &str, faults: &str) -> Run {
    let requests = "at 100ms c1 write 1 3\nat 300ms c1 write 1 4\nat 1800ms c1 read 1";
    run(arguments, &format!("nodes 1\nset rate 0\n{requests}\n{faults}\nat 1500ms restart n0"))
}

#[test]
fn only_a_crash_loses_what_was_not_synced() {
    let cases = [
        ("lin-kv", "at 1s crash n0", true),
        ("lin-kv no-fsync", "at 1s crash n0", false),
        ("lin-kv no-fsync", "at 1s kill n0", true),
        ("lin-kv no-fsync", "at 1s kill n0\nat 1100ms restart n0\nat 1200ms crash n0", false),
        ("lin-kv no-fsync", "at 200ms crash n0\nat 210ms restart n0\nat 1s kill n0", true),
        ("lin-kv", "at 200ms disk n0 lies\nat 200ms disk n0 tears\nat 1s crash n0", false),
        ("lin-kv", "at 200ms disk n0 lies\nat 1s kill n0", true),
        ("lin-kv", "at 900ms disk n0 corrupts last\nat 1s kill n0", false),
        ("lin-kv", "at 1s wipe n0", false),
        ("lin-kv", "at 200ms disk n0 fails for 1s", true),
    ];
    for (arguments, faults, is_valid) in cases {
        let statement = violation(&mut store(arguments, faults));
        assert_eq!(statement.is_none(), is_valid, "{arguments}, {faults}: {statement:?}");
        assert!(!statement.unwrap_or_default().contains("stopped"));
    }
}

#[test]
fn only_a_sync_waits_for_the_disk() {
    let first_reply_ms = |arguments| {
        let mut run = store(arguments, "at 50ms disk n0 slow by 40ms");
        assert_eq!(violation(&mut run), None);
        operations(run.world()).nth(1).unwrap().time_ns / 1_000_000
    };
    assert!((141..=143).contains(&first_reply_ms("lin-kv")));
    assert_eq!(first_reply_ms("lin-kv no-fsync"), 100);
}
