use crate::language::Draft;
use crate::run::{Assessment, Run};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

const ELECTION: &str = "protocol raft\nloss 1%\nend 2s\nat 10ms timeout n1\nat 1900ms pause n3\n\
                        goal \"Replace n1\" after 2 leader\n";

/// Plays the original with these edits, which are written as in a solution.
pub(super) fn answer(original: &str, edits: &str) -> Run {
    let mut draft = Draft::new(original);
    for edit in edits.split("; ").filter(|edit| !edit.is_empty()) {
        match edit.strip_prefix("remove ") {
            Some(words) => assert!(draft.remove(words), "{words}"),
            None => draft.put(edit),
        }
    }
    let mut run = Run::new(&draft.to_string()).expect("a valid scenario");
    run.finish();
    run
}

fn assess(notes: &str, edits: &str) -> Assessment {
    let original = format!("{ELECTION}{notes}\n");
    answer(&original, edits).assess(&original).expect("a valid scenario").remove(0)
}

#[test]
fn an_answer_counts_if_it_keeps_the_rules() {
    for (notes, edits) in [
        ("", "at 500ms crash n1; nodes 5"),
        ("# requires: partition, cut", "at 500ms partition n1 | n2 n3"),
        ("# requires: crash after 400ms before 1s", "at 500ms crash n1"),
        ("# at most 1: crash, kill", "at 500ms crash n1; at 600ms pause n1"),
        ("# requires: crash n1", "at 500ms crash leader"),
        ("# requires: cut n2--n1", "at 500ms cut n1--n2; at 500ms cut n3--n1"),
        ("# requires: cut n3\n# requires: cut n2", "at 500ms cut n1--n2; at 500ms cut n3--n1"),
        ("# requires: crash\n# allows: set heartbeat", "at 500ms crash n1; set heartbeat 40ms"),
        // Spelling out a default changes nothing, and neither does an action without effect.
        ("# allows: crash", "at 500ms crash n1; nodes 3; set pre-vote off; duplicate 0%"),
        ("# allows: crash", "at 500ms crash n1; at 400ms restart n2"),
        // What happens after the goal is reached cannot have helped.
        ("# allows: crash", "at 500ms crash n1; at 1800ms restart n1; remove at 1900ms"),
    ] {
        let found = assess(notes, edits);
        assert!(found.reached.is_some() && found.objection.is_empty(), "{edits}: {found:?}");
    }
}

#[test]
fn an_answer_that_breaks_a_rule_is_told_which() {
    for (notes, edits, objection) in [
        ("# requires: partition, cut", "", "needs a partition or a cut link"),
        ("# requires: crash after 600ms", "", "needs a crash at the right moment"),
        (
            "# at most 2: crash, kill",
            "at 5ms kill n2 n3; at 6ms restart all",
            "allows a crash at most twice",
        ),
        ("# requires: crash n2", "", "needs a crash in the right place"),
        ("# requires: partition", "at 1800ms partition n1 n2 | n3", "needs a partition"),
        ("# requires: restart", "at 100ms restart n2", "needs a restart"),
        ("# forbids: loss", "loss 0%", "does not allow changing “loss 1%” to “loss 0%”"),
        ("# forbids: loss 0%", "remove loss", "does not allow removing “loss 1%”"),
        ("# forbids: loss", "at 5ms loss 0%", "does not allow “at 5ms loss 0%”"),
        ("# allows: crash", "seed 2", "does not allow “seed 2”"),
        (
            "# allows: crash",
            "remove at 10ms; at 11ms timeout n1",
            "does not allow “at 11ms timeout n1”",
        ),
        (
            "# forbids: bug",
            "protocol raft with bug forget-vote",
            "does not allow “bug forget-vote”",
        ),
        ("# solution: watch", "", "is to watch the scenario as it was given"),
    ] {
        let found = assess(notes, &format!("at 500ms crash n1; {edits}"));
        assert_eq!((found.reached, found.objection), (None, format!("This task {objection}.")));
    }
}

#[test]
fn an_answer_cannot_rewrite_its_goal() {
    let found = assess("", "remove goal; goal \"Replace n1\" after 1 leader");
    assert_eq!((found.reached, &*found.objection), (None, "The goal itself has been changed."));
}

#[test]
fn the_explanation_follows_the_run() {
    let notes = "# explanation: It stopped.\n# explanation if partition, cut: It was cut off.";
    assert_eq!(assess(notes, "at 500ms crash n1").explanation, "It stopped.");
    assert_eq!(assess(notes, "at 500ms partition n1 | n2 n3").explanation, "It was cut off.");
    assert_eq!(assess(notes, "").explanation, "");
}

#[test]
fn a_late_answer_gets_the_time_that_it_needs_unless_the_task_forbids_it() {
    let late = "at 1850ms crash n1; remove at 1900ms";
    let needed =
        |original: &str, edits| answer(original, edits).end_needed(original).expect("valid");
    let end_us = needed(ELECTION, late).expect("a later end helps");
    assert_eq!(assess("", &format!("{late}; end {end_us}us")).reached, Some(end_us));
    assert_eq!(needed(ELECTION, ""), None);
    assert_eq!(needed(&format!("{ELECTION}# forbids: end\n"), late), None);
    let found = assess("# forbids: end", &format!("{late}; end 5s"));
    assert_eq!(found.objection, "This task must be done in time.");
}

#[test]
fn changes_are_the_lines_that_affect_the_run() {
    let edits = "scenario \"Mine\"; loss 0%; at 1s crash n2; remove at 1900ms; at 5ms say \"Hi\"";
    let changes = answer(ELECTION, edits).changes(ELECTION).expect("a valid scenario");
    let lines: Vec<String> =
        changes.iter().map(|it| format!("{} → {}", it.before, it.after)).collect();
    assert_eq!(lines, ["loss 1% → loss 0%", " → at 1s crash n2", "at 1900ms pause n3 → "]);
}

#[test]
fn a_name_that_sets_a_parameter_is_a_change_of_that_parameter() {
    let original = "protocol 2pc\ngoal \"Go\" after 1 crash\n# forbids: set variant\n";
    let found = answer(original, "protocol 3pc; at 1ms crash n1").assess(original).expect("valid");
    assert!(found[0].objection.contains("does not allow"), "{found:?}");
}
