//! Expectations, goals and tasks about a design's measurements.

use super::{SHOP, play, shop_with, started};
use crate::play::play_unjudged;
use happens_before::design::CHECKS;

const OUTAGE: &str = "at 1s kill app; at 2s restart app";

#[test]
fn the_declaration_begins_with_the_checks_that_a_design_can_promise() {
    let declared = started(SHOP).declaration().checks.iter().map(|check| check.plain);
    assert!(declared.take(CHECKS.len()).eq(CHECKS.iter().copied()));
}

#[test]
fn a_verdict_gives_the_measured_value() {
    let cases = [
        ("expect app->db replica timeouts = 0", "held at 4.000 s"),
        ("expect app instances > 2", "not met at 4.000 s: the value is 2"),
        ("expect availability = 100% at 900ms", "held at 0.900 s"),
        ("expect availability > 1% from 1250ms to 2s", "not met at 4.000 s: the value is 0%"),
        (
            "expect db p99 < 1s from 1500ms to 2s",
            "not met at 4.000 s: there was nothing to measure",
        ),
        (
            "always db p99 < 1s from 1500ms to 2s",
            "not met at 4.000 s: there was nothing to measure",
        ),
        ("expect errors = 0 from 3s to 9s", "not met at 4.000 s: the period is not over at 4s"),
        ("never recent errors > 0", "not met at 1.250 s: the value is"),
        ("always cache errors = 0", "held at 4.000 s"),
        ("expect recent throughput > 20/s within 1500ms of restart of app", "held at"),
        (
            "expect recent errors = 0 within 500ms of restart of eu",
            "not met at 2.500 s: the value is",
        ),
        ("expect app-2 status down at 1500ms", "held at 1.500 s"),
        ("expect app-2 \"size\" 1", "not met at 4.000 s: app-2 has no field called size"),
    ];
    let lines = cases.map(|(line, _)| line).join("; ");
    let verdicts = play_unjudged(&shop_with(&format!("{OUTAGE}; {lines}"))).verdicts();
    for (line, detail) in cases {
        let verdict = verdicts.iter().find(|verdict| verdict.plain == line).expect(line);
        assert!(verdict.detail.starts_with(detail), "{line}: {}", verdict.detail);
        assert_eq!(verdict.fails, detail.starts_with("not met"), "{line}");
    }
}

#[test]
fn a_good_beginning_does_not_reach_a_goal_for_the_whole_run() {
    for (goal, reached) in [
        ("availability > 99%", None),
        ("availability > 50%", Some(4_000_000)),
        ("no acknowledged write is lost", Some(4_000_000)),
        ("recent errors > 0", Some(1_250_000)),
        ("errors = 0 from 0s to 750ms", Some(750_000)),
    ] {
        let run = play(&shop_with(&format!("{OUTAGE}; goal \"It\" {goal}")));
        assert_eq!(run.goals()[0].reached, reached, "{goal}");
    }
}

#[test]
fn a_task_sees_changes_to_the_design() {
    let task = shop_with(
        "at 1s kill app-1; expect no acknowledged write is lost; \
         goal \"Stay up\" availability > 75%; # allows: set attempts, set health-check, on app view",
    );
    assert_eq!(started(&task).task_mistakes(), []);
    let solved = format!("{task}set shoppers attempts 5\n");
    for (from, to, objection) in [
        ("db replica,", "db,", ""),
        ("end 4s", "end 4s\nset app workers 32", ""),
        ("rate 40", "rate 9", "changing “set shoppers rate 40” to “set shoppers rate 9”"),
        ("put db, delete cache", "put db", "to “on app edit: put db”"),
        ("at 1s kill app-1", "", "removing “at 1s kill app-1”"),
        ("end 4s", "end 900ms", "4s"),
        ("expect no", "# expect no", "acknowledged write is lost"),
    ] {
        let answer = play(&solved.replace(from, to)).assess(&task).expect("valid").remove(0);
        assert_eq!(answer.reached.is_some(), objection.is_empty(), "{to}: {answer:?}");
        assert!(answer.objection.contains(objection), "{to}: {answer:?}");
    }
}
