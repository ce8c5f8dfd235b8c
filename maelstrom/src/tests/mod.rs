mod advice;
mod compatibility;
mod fake;
mod generator;
mod language;
mod live;
mod runs;

use happens_before::run::{Run, VerdictStatus};

/// A scenario with two seconds of requests.
fn scenario(workload: &str, nodes: u16, lines: &str, program: &str) -> String {
    format!(
        "protocol maelstrom\nnodes {nodes}\nset workload {workload}\nset rate 50\n\
         set time-limit 2s\nset recovery 1s\n{lines}\nend 20s\n| {program}\n"
    )
}

/// The statements of a run's violations. No check may be left undecided.
fn violations(run: &mut Run) -> Vec<String> {
    let verdicts = run.finish();
    let statements: Vec<String> = run.violations().iter().map(|it| it.statement.clone()).collect();
    let is_decided = verdicts
        .iter()
        .all(|verdict| matches!(verdict.status(), VerdictStatus::Holds | VerdictStatus::NotJudged));
    assert!(is_decided || !statements.is_empty(), "{verdicts:#?} in\n{}", run.text());
    statements
}
