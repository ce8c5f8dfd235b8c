//! The anomalies and results of Hermitage (github.com/ept/hermitage), on the rows 1 → 10 and 2 →
//! 20.
//!
//! A step is a client's number, an operation, and perhaps `=>` and an answer. A client begins just
//! before its first step, which is when PostgreSQL and FoundationDB take their snapshots.
//! Hermitage's predicates are on a column without an index, so they are scans of the whole table.

use super::{answers, statements};
use crate::kit::*;
use crate::testing::play;
use alloc::format;
use happens_before::explore::promises;
use happens_before::run::Run;

const STEP_MS: u64 = 50;

/// Plays a script, and returns the run and every step whose answer is not the one in the script.
/// An answer that takes longer than its step starts with "blocks, ".
fn run(settings: &str, shards: u16, script: &str) -> (Run, Vec<String>) {
    let (control, bug) = settings.split_once(' ').unwrap_or((settings, ""));
    let mut text = format!(
        "protocol transactions {bug}\nnodes {shards}\nlatency 1ms\ndisk 100us\nset accounts 0\n\
         set control {control}\nset deadlock-timeout 10ms\nclient c1\nclient c2\nclient c3\n\
         at 0ms c3 write 1 10\nat 0ms c3 write 2 20\n"
    );
    let (mut expected, mut begun, mut now_ms) = (alloc::vec![None; 2], Vec::new(), 0);
    for step in script.split(';').map(str::trim) {
        let (call, answer) = step.split_once(" => ").map_or((step, None), |(a, b)| (a, Some(b)));
        let client = &call[..1];
        now_ms += STEP_MS;
        if !begun.contains(&client) {
            begun.push(client);
            text += &format!("at {}ms c{client} begin\n", now_ms - 5);
            expected.push(None);
        }
        text += &format!("at {now_ms}ms c{call}\n");
        expected.push(answer);
    }
    let run = play(&format!("{text}end {}ms\n", now_ms + 2 * STEP_MS));
    let history = run.world().members.history().iter().zip(expected);
    let differences = history.filter_map(|(operation, expected)| {
        let took_us = operation.returned_us.expect("every step ends") - operation.invoked_us;
        let blocks = if took_us > ms(STEP_MS) { "blocks, " } else { "" };
        let answer = format!("{blocks}{}", operation.answer);
        (answer != expected?).then(|| format!("{} => {answer}", operation.request))
    });
    let differences = differences.collect();
    (run, differences)
}

/// Hermitage's name for the anomaly that a violation reports.
fn formal_name(statement: &str) -> Option<&'static str> {
    Some(match statement.split_once(':')?.0 {
        "Dirty read" if statement.ends_with("rolled back.") => "G1a",
        "Dirty read" if statement.ends_with("replaced.") => "G1b",
        "Circular dirty read" => "G1c",
        "Lost update" => "P4",
        "Read skew" => "G-single",
        "Phantom read" => "PMP",
        "Write skew" => "G2-item",
        "Write skew with a phantom" => "G2",
        _ => return None,
    })
}

/// The columns of Hermitage's table: a script with the answers that show the anomaly, and the name
/// that our checker gives it.
const ANOMALIES: [(&str, &str); 10] = [
    (
        "1 write 1 11; 2 write 1 12; 2 write 2 22; 1 write 2 21; 1 commit; 2 commit;
         3 scan => 1 12, 2 21",
        "G0",
    ),
    ("1 write 1 101; 2 scan => 1 101, 2 20; 1 abort; 2 scan; 2 commit => committed", "G1a"),
    (
        "1 write 1 101; 2 scan => 1 101, 2 20; 1 write 1 11; 1 commit; 2 scan; 2 commit => committed",
        "G1b",
    ),
    ("1 write 1 11; 2 write 2 22; 1 read 2 => 22; 2 read 1 => 11; 1 commit; 2 commit", "G1c"),
    // OTV, which is one kind of G-single.
    (
        "1 write 1 11; 1 write 2 19; 2 write 1 12; 1 commit; 3 scan => 1 12, 2 19; 2 write 2 18;
         3 scan; 2 commit; 3 commit",
        "G-single",
    ),
    ("1 scan; 2 write 3 30; 2 commit; 1 scan => 1 10, 2 20, 3 30; 1 commit => committed", "PMP"),
    (
        "1 read 1; 2 read 1; 1 write 1 11; 2 write 1 11; 1 commit => committed;
         2 commit => committed",
        "P4",
    ),
    (
        "1 read 1 => 10; 2 read 1; 2 read 2; 2 write 1 12; 2 write 2 18; 2 commit; 1 read 2 => 18;
         1 commit => committed",
        "G-single",
    ),
    (
        "1 read 1; 1 read 2; 2 read 1; 2 read 2; 1 write 1 11; 2 write 2 21; 1 commit => committed;
         2 commit => committed",
        "G2-item",
    ),
    (
        "1 scan; 2 scan; 1 write 3 30; 2 write 4 42; 1 commit => committed; 2 commit => committed",
        "G2",
    ),
];

/// Checks a row of the table, on one shard and on two. `+` is prevented and `-` really happens.
fn row(settings: &str, published: &str) {
    for shards in [1, 2] {
        let mark = |(script, name): &(&str, &str)| {
            let (run, differences) = run(settings, shards, script);
            let is_named = statements(&run).iter().any(|it| formal_name(it) == Some(*name));
            assert!(is_named || !differences.is_empty(), "{name}: {:?}", statements(&run));
            for violation in run.violations().iter().filter(|_| !settings.contains("bug")) {
                let is_broken = promises(run.parsed(), run.declaration(), violation.check.into());
                assert!(!is_broken, "{}: {:?}", violation.statement, answers(&run));
            }
            if differences.is_empty() { '-' } else { '+' }
        };
        assert_eq!(ANOMALIES.iter().map(mark).collect::<String>(), published, "{shards} shards");
    }
}

#[test]
fn read_uncommitted_is_mysqls() {
    row("read-uncommitted", "+---------");
}

#[test]
fn read_committed_is_postgresqls() {
    row("read-committed", "+++++-----");
}

#[test]
fn snapshot_is_postgresqls_repeatable_read() {
    row("snapshot", "++++++++--");
}

#[test]
fn the_serializable_methods_allow_nothing() {
    for control in ["serializable-snapshot", "locking", "optimistic", "timestamps"] {
        row(control, "++++++++++");
    }
}

/// Where Hermitage says "R/O" or "some", these scripts are among those that are prevented.
#[test]
fn three_bugs_are_other_databases_levels() {
    // MySQL's repeatable read
    row("snapshot with bug last-updater-wins", "++++++-+--");
    // SQL Server's locking read committed, and its repeatable read
    row("locking with bug unlock-early", "+++++-----");
    row("locking with bug no-range-locks", "+++++-+++-");
}

fn transcripts(cases: &[(&str, &str)]) {
    for (control, script) in cases {
        for shards in [1, 2] {
            assert_eq!(run(control, shards, script).1, [""; 0], "{control}, {shards}: {script}");
        }
    }
}

#[test]
fn the_same_steps_block_and_fail_as_in_postgresql() {
    transcripts(&[
        (
            "read-committed",
            "1 write 1 11 => ok; 2 write 1 12 => blocks, ok; 1 write 2 21 => ok; 1 commit;
             3 scan => 1 11, 2 21; 2 write 2 22 => ok; 2 commit; 3 scan => 1 12, 2 22",
        ),
        (
            "read-committed",
            "1 write 1 101; 2 scan => 1 10, 2 20; 1 write 1 11; 1 commit; 2 scan => 1 11, 2 20",
        ),
        (
            "read-committed",
            "1 write 1 11; 1 write 2 19; 2 write 1 12 => blocks, ok; 1 commit; 3 read 1 => 11;
             2 write 2 18; 3 read 2 => 19; 2 commit; 3 read 2 => 18; 3 read 1 => 12",
        ),
        (
            "snapshot",
            "1 read 1; 2 read 1; 1 write 1 11 => ok; 2 write 1 11 => blocks, aborted: write conflict;
             1 commit => committed",
        ),
        (
            "snapshot",
            "1 read 1 => 10; 2 write 1 12; 2 write 2 18; 2 commit; 1 read 2 => 20;
             1 write 2 0 => aborted: write conflict",
        ),
        (
            "serializable-snapshot",
            "1 scan; 2 scan; 1 write 1 11 => ok; 2 write 2 21 => ok; 1 commit => committed;
             2 commit => aborted: not serializable",
        ),
        (
            "serializable-snapshot",
            "1 scan; 2 scan; 1 write 3 30 => ok; 2 write 4 42 => ok; 1 commit => committed;
             2 commit => aborted: not serializable",
        ),
        // Fekete's example. PostgreSQL already fails the same transaction at its write.
        (
            "serializable-snapshot",
            "1 scan => 1 10, 2 20; 2 write 2 25; 2 commit => committed; 3 scan => 1 10, 2 25;
             3 commit => committed; 1 write 1 0; 1 commit => aborted: not serializable",
        ),
    ]);
}

#[test]
fn the_same_steps_block_and_fail_as_in_mysql_and_foundationdb() {
    transcripts(&[
        (
            "locking",
            "1 read 1; 2 read 1; 1 write 1 11 => blocks, ok; 2 write 1 11 => aborted: deadlock;
             1 commit => committed",
        ),
        (
            "locking",
            "1 scan; 2 scan; 1 write 3 30 => blocks, ok; 2 write 4 42 => aborted: deadlock;
             1 commit => committed",
        ),
        (
            "optimistic",
            "1 read 1; 2 read 1; 1 write 1 11 => ok; 2 write 1 11 => ok; 1 commit => committed;
             2 commit => aborted: validation failed",
        ),
        (
            "optimistic",
            "1 read 1 => 10; 2 write 1 12; 2 write 2 18; 2 commit; 1 read 2 => 20;
             1 commit => committed",
        ),
    ]);
}

/// The two optimisations in README-SSI, and the case in which the reader commits last.
#[test]
fn only_dangerous_structures_are_aborted() {
    let ssi = "serializable-snapshot";
    transcripts(&[
        (
            ssi,
            "1 read 1; 2 read 2; 2 write 1 11; 3 write 2 21; 2 commit => committed;
             3 commit => committed; 1 write 3 30; 1 commit => committed",
        ),
        (
            ssi,
            "1 scan; 3 scan; 2 write 2 25; 2 commit; 3 commit => committed; 1 write 1 0;
             1 commit => committed",
        ),
        (
            ssi,
            "1 scan; 2 write 2 25; 2 commit; 3 scan => 1 10, 2 25; 1 write 1 0;
             1 commit => committed; 3 commit => aborted: not serializable",
        ),
    ]);
}

/// Hermitage's two scripts with write predicates, at PostgreSQL's three levels. Its serializable
/// level fails the same statements as repeatable read, on which it is built.
#[test]
fn write_predicates_behave_as_in_postgresql() {
    let pmp = "1 add-all 10 => 2 rows; 2 delete-where 20 => blocks, ";
    let single = "1 read 1 => 10; 2 scan; 2 write 1 12; 2 write 2 18; 2 commit => committed;
                  1 delete-where 20 => ";
    for shards in [1, 2] {
        let anomalies = |control, script: String| {
            let (run, differences) = run(control, shards, &script);
            assert_eq!(differences, [""; 0], "{control}, {shards}: {script}");
            let name = |it: &&str| it.split(':').next().unwrap().to_string();
            statements(&run).iter().map(name).collect::<Vec<_>>()
        };
        let script = format!("{pmp}0 rows; 1 commit; 2 scan => 1 20, 2 30; 2 commit => committed");
        assert_eq!(anomalies("read-committed", script), ["Phantom read"]);
        let script = format!("{single}0 rows; 1 commit => committed");
        assert_eq!(anomalies("read-committed", script), ["Read skew"]);
        for control in ["snapshot", "serializable-snapshot"] {
            let script = format!("{pmp}aborted: write conflict; 1 commit => committed; 2 abort");
            assert_eq!(anomalies(control, script), [""; 0]);
            let script = format!("{single}aborted: write conflict; 1 abort");
            assert_eq!(anomalies(control, script), [""; 0]);
        }
    }
}

/// Hermitage's G-single with predicate dependencies. Its searches are scans here.
#[test]
fn an_update_by_predicate_is_invisible_to_an_older_snapshot() {
    transcripts(&[
        (
            "snapshot",
            "1 scan; 2 update-where 10 12 => 1 row; 2 commit; 1 scan => 1 10, 2 20;
             1 commit => committed",
        ),
        ("read-committed", "1 scan; 2 update-where 10 12 => 1 row; 2 commit; 1 scan => 1 12, 2 20"),
    ]);
}

#[test]
fn the_other_serializable_methods_order_write_predicates() {
    let serial = "1 add-all 10; 2 delete-where 20 => blocks, 1 row; 1 commit => committed;
                  2 scan => 2 30; 2 commit => committed";
    transcripts(&[
        ("locking", serial),
        ("timestamps", serial),
        (
            "optimistic",
            "1 add-all 10; 2 delete-where 20 => 1 row; 1 commit => committed; 2 scan => 1 10;
             2 commit => aborted: validation failed",
        ),
    ]);
}

/// Each script has a cycle only if every read of a row counts, whatever the predicate.
#[test]
fn only_writes_that_change_a_search_are_its_dependencies() {
    let anomalies = |control, script| {
        let (run, differences) = run(control, 1, script);
        assert_eq!(differences, [""; 0], "{script}");
        statements(&run).join(" ")
    };
    let increments = "1 add-all 1; 2 add-all 1 => blocks, 2 rows; 1 commit; 2 commit;
                      3 scan => 1 12, 2 22";
    assert_eq!(anomalies("read-committed", increments), "");
    let unrelated = "1 delete-where 20; 2 read 2; 2 write 1 11; 1 commit; 2 commit => committed";
    assert_eq!(anomalies("snapshot", unrelated), "");
    let matching = "1 delete-where 20; 2 read 2; 2 write 1 20; 1 commit; 2 commit => committed";
    assert!(anomalies("snapshot", matching).starts_with("Write skew with a phantom:"));
}
