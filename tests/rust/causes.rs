//! Checks "How it happened" against independent replays and planted faults.

use crate::test_seeds::test_seeds;
use happens_before::catalogue::{CATALOGUE, Entry};
use happens_before::diagram::{CauseStep, Causes};
use happens_before::explore::random_text_of;
use happens_before::export::{Still, describe, still};
use happens_before::protocols::DECLARATIONS;
use happens_before::run::Run;
use happens_before::world::TraceEventKind;

fn played(text: &str) -> Run {
    let mut run = Run::new(text).unwrap_or_else(|wrong| panic!("{wrong:?} in\n{text}"));
    run.finish();
    run
}

fn scenario(name: &str) -> &'static str {
    CATALOGUE.iter().find(|it| it.name == name).unwrap().text
}

fn violating(share: usize) -> impl Iterator<Item = &'static Entry> {
    let all = CATALOGUE.iter().filter(|it| it.text.contains("expect violat"));
    all.filter(|it| !it.text.contains("protocol system")).step_by(share)
}

fn sentences(causes: &Causes) -> Vec<&str> {
    causes.steps.iter().map(|it| &*it.text).collect()
}

/// An operation is one step, at its request or its end.
fn assert_cited_events_are_steps(run: &Run, causes: &Causes, text: &str) {
    let violation = &run.violations()[0];
    let revealing = run.event(violation.event).unwrap().cause;
    let is_at = |time_us: u64| causes.steps.iter().any(|it| it.time_us == time_us);
    for id in run.proof(violation).into_iter().filter(|id| *id != revealing) {
        let event = run.event(id).unwrap();
        let own =
            if event.what == TraceEventKind::Request { run.events_of(event.a) } else { vec![id] };
        let has_words = event.time_us > 0 || event.what != TraceEventKind::Boot;
        assert!(
            !has_words || own.iter().any(|it| is_at(run.event(*it).unwrap().time_us)),
            "{event:?} in\n{text}"
        );
    }
}

/// A step names the bug in the protocol's own caption, or as the place where the run goes wrong.
fn names_the_bug(step: &CauseStep) -> bool {
    step.under.contains("With this bug") || step.under.contains("differs from one without the bug")
}

/// Removes each line that is called necessary from the text, and plays that. Returns their number.
fn assert_claims_are_true(text: &str) -> usize {
    let run = played(text);
    let Some(causes) = run.causes() else { return 0 };
    let violation = &run.violations()[0];
    assert!(causes.steps.is_sorted_by_key(|it| it.time_us), "{causes:#?} in\n{text}");
    assert!((1..=14).contains(&causes.steps.len()), "{causes:#?} in\n{text}");
    assert_eq!(causes.steps.last().unwrap().time_us, violation.time_us);
    for step in &causes.steps {
        assert!(step.text.ends_with('.') && !step.text.contains('{'), "{step:?} in\n{text}");
        assert!(step.node.is_none_or(|node| causes.lanes.iter().any(|it| it.0 == node)));
        let is_proved = step.under.contains("Without this, the violation does not happen.");
        assert!(!is_proved || step.necessary_line.is_some(), "{step:?} in\n{text}");
        assert!(
            !step.text.contains("times out") || step.necessary_line.is_none(),
            "{step:?} in\n{text}"
        );
    }
    let about_bug = causes.steps.iter().filter(|it| names_the_bug(it));
    assert!(about_bug.count() <= 1, "{causes:#?} in\n{text}");
    assert_cited_events_are_steps(&run, causes, text);
    let lines: Vec<u32> = causes.steps.iter().filter_map(|it| it.necessary_line).collect();
    for &line in &lines {
        let others = (1..).zip(text.lines()).filter(|(number, _)| *number != line);
        let others = others.map(|(_, it)| it).filter(|it| !it.starts_with("expect"));
        let without = played(&others.collect::<Vec<_>>().join("\n"));
        let recurs = without.violations().iter().any(|it| it.check == violation.check);
        assert!(!recurs, "line {line} is not necessary in\n{text}");
    }
    lines.len()
}

#[test]
fn a_lost_message_is_explained_by_the_early_acknowledgement_and_the_crash() {
    let run = played(scenario("ack-before-work"));
    let causes = run.causes().unwrap();
    let [.., bug, deletion, crash, violation] = &causes.steps[..] else { panic!("{causes:#?}") };
    assert!(bug.text.contains("n1 acknowledges m1") && bug.under.starts_with("With this bug"));
    assert_eq!(deletion.time_us, 192_000);
    assert!(crash.text.ends_with("n1 crashes.") && crash.necessary_line.is_some(), "{crash:?}");
    assert_eq!(violation.text, "A confirmed message is lost.");
    assert!(causes.spans.iter().any(|it| it.chip.text == "down" && it.node == crash.node));
    assert!(describe(&run).join(" ").contains(&format!("at 400 ms: {}", crash.text)));
    assert!(still(&run, &Still::default()).contains(">How it happened<"));
}

#[test]
fn causes_appear_with_the_violation_and_follow_an_edit() {
    let text = scenario("ack-before-work");
    let mut run = played(text);
    let (before, violated_us) = (run.causes().unwrap().clone(), run.violations()[0].time_us);
    run.seek(violated_us - 1);
    assert!(run.causes().is_none() && run.diagram().causes.is_empty());
    run.edit(&text.replace("crash n1", "kill n1")).unwrap();
    run.finish();
    assert!(sentences(run.causes().unwrap()).iter().any(|it| it.ends_with("n1 is killed.")));
    run.edit(text).unwrap();
    assert_eq!(run.causes(), Some(&before));
}

#[test]
fn of_two_faults_that_each_suffice_neither_is_called_necessary() {
    let run = played(&format!("{}at 401ms kill n1\n", scenario("ack-before-work")));
    let causes = run.causes().unwrap();
    assert!(causes.steps.iter().all(|it| it.necessary_line.is_none()), "{causes:#?}");
    assert_eq!(causes.remark, "No single fault was necessary.");
}

#[test]
fn a_failure_that_does_not_repeat_proves_nothing() {
    let mut run = played("protocol raft\nnodes 3\nat 100ms crash n2\nend 1s");
    run.explain_failure("It went wrong.", "", None, &mut |_| Some(false));
    let causes = run.causes().unwrap();
    assert!(causes.steps.iter().all(|it| it.necessary_line.is_none()), "{causes:#?}");
    assert_eq!(causes.remark, "No fault could be tested by a replay.");
}

#[test]
fn a_fault_is_judged_for_this_violation_and_not_for_a_later_one_of_its_check() {
    let run = played(include_str!("../faults/files/two-callers-both-retry.hb"));
    let causes = run.causes().unwrap();
    let loss = causes.steps.iter().find(|it| it.text.ends_with("to c1 is lost.")).unwrap();
    assert_eq!(loss.under, "Without this, the check fails only in another way.");
    assert!(!sentences(causes).concat().contains("c2") && causes.remark.is_empty(), "{causes:#?}");
}

#[test]
fn the_classic_bugs_have_their_key_steps() {
    for (name, wanted) in [
        ("forgotten-vote", "n2 votes for n4 in term 2."),
        ("two-holders", "The lease of c1 runs out"),
        ("two-holders", "c2"),
        ("sync-again", "A sync of n2's disk fails."),
    ] {
        let run = played(scenario(name));
        let all = sentences(run.causes().unwrap());
        assert!(all.iter().any(|it| it.contains(wanted)), "{name}: {all:#?}");
    }
    let storm = played(scenario("retry-storm"));
    assert_eq!(sentences(storm.causes().unwrap()).len(), 2, "the pause and the violation");
}

#[test]
fn a_needless_fault_is_no_step_even_if_the_explanation_cites_it() {
    let run = played(&format!("{}\nat 0s step n1 by 1us\n", scenario("later-but-unknown")));
    let all = sentences(run.causes().unwrap());
    assert!(all.iter().all(|it| !it.contains("1us")), "{all:#?}");
}

/// Also plants a clock step that is undone at once. It may be listed only if it is necessary.
fn catalogue(share: usize) {
    let (mut scenarios, mut claims, mut explained) = (0, 0, 0);
    for entry in violating(share) {
        claims += assert_claims_are_true(entry.text);
        let run = played(entry.text);
        let Some(causes) = run.causes() else { continue };
        (scenarios, explained) = (scenarios + 1, explained + usize::from(causes.steps.len() > 2));
        let planted = format!("{}\nat 0s step n1 by 1us\nat 0s step n1 by -1us\n", entry.text);
        let Ok(mut run) = Run::new(&planted) else { continue };
        run.finish();
        assert_claims_are_true(&planted);
        let blamed = run.causes().into_iter().flat_map(|it| &it.steps);
        let mut blamed = blamed.filter(|it| it.text.contains("1us"));
        assert!(blamed.all(|it| it.necessary_line.is_some()), "{}", entry.name);
    }
    println!(
        "{scenarios} violations, {explained} with two steps or more, {claims} necessary faults"
    );
    assert!(claims * 2 > scenarios && explained * 10 >= scenarios * 8);
}

#[test]
fn necessary_faults_are_necessary_in_a_sample_of_the_catalogue() {
    catalogue(12);
}

#[test]
#[ignore = "long"]
fn necessary_faults_are_necessary_in_the_catalogue() {
    catalogue(1);
}

#[test]
#[ignore = "long"]
fn necessary_faults_are_necessary_in_random_runs_with_bugs() {
    let (mut violations, mut claims) = (0, 0);
    for seed in test_seeds(9) {
        for declaration in DECLARATIONS.iter().filter(|it| !it.runs_designs()) {
            let Some(bug) = declaration.bugs.iter().cycle().nth(seed as usize) else { continue };
            let text = random_text_of(declaration.name, seed, &[bug.name.to_string()]);
            // A `chaos` line is many faults, so it cannot be removed to test one.
            let text = happens_before::explore::freeze(&text).unwrap().text;
            violations += usize::from(!played(&text).violations().is_empty());
            claims += assert_claims_are_true(&text);
        }
    }
    println!("{violations} violations, {claims} necessary faults");
    assert!(claims > 0);
}
