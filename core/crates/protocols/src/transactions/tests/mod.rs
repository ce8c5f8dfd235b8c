mod deadlocks;
mod deletes;
mod hermitage;
mod long_runs;
mod picture;
mod recovery;
mod workloads;

use crate::kit::*;
use crate::testing::play;
use alloc::format;
use happens_before::run::Run;

/// Plays a scenario with a fixed latency of 10 ms. Its lines may also be separated by `;`.
fn scenario(lines: &str) -> Run {
    play(&format!("protocol transactions\nlatency 10ms\ndisk 1ms\n{}\n", lines.replace(';', "\n")))
}

/// The answers to all operations, in the order of their requests.
fn answers(run: &Run) -> Vec<String> {
    run.world().members.history().iter().map(|operation| operation.answer.clone()).collect()
}

fn statements(run: &Run) -> Vec<&str> {
    run.violations().iter().map(|violation| &*violation.statement).collect()
}

/// How often the protocol's event of this name has happened.
fn count(run: &Run, name: &str) -> usize {
    let kinds = run.declaration().events;
    let marks = run.events().iter().filter(|event| event.what == TraceEventKind::Mark);
    marks.filter(|event| kinds[usize::from(event.sub)].name == name).count()
}

#[test]
fn steps_that_make_no_sense_are_refused() {
    let run = scenario(
        "nodes 1; client c1; at 0ms c1 commit; at 0ms c1 begin; at 0ms c1 begin;
         at 0ms c1 read nowhere; at 0ms c1 write x 5; at 0ms c1 transfer x x 3; at 0ms c1 scan;
         at 500ms c1 abort; at 600ms c1 abort; at 600ms c1 audit; end 1s",
    );
    let expected = [
        "no transaction is open",
        "T1",
        "a transaction is already open",
        "nothing",
        "ok",
        "ok",
        "x 5, y 100",
        "ok",
        "no transaction is open",
        "200",
    ];
    assert_eq!(answers(&run), expected);
}

#[test]
fn old_versions_are_collected_once_no_snapshot_needs_them() {
    let run = scenario(
        "nodes 1; set control snapshot; set accounts 1; client c1; client c2
         at 0ms c1 begin; at 100ms c2 write x 1; at 200ms c2 write x 2; at 300ms c1 read x
         at 400ms c1 commit; at 500ms c2 read x; end 700ms
         expect n1 versions 3 at 450ms; expect c1 answer 100 at 350ms; expect n1 versions 1",
    );
    assert!(run.verdicts().iter().all(|verdict| !verdict.fails), "{:?}", run.verdicts());
}
