//! Programs in a sandbox: verdicts, diagnoses, rewinding and shrinking.

use super::fake::{run, sandbox};
use super::{scenario, violations};
use crate::{PROTOCOLS, summary};
use happens_before::diagram::Panel;
use happens_before::explore::Shrink;
use happens_before::export::{Still, still};
use happens_before::run::{Stop, words_of};
use happens_before::world::TraceEventKind;
use std::assert_matches;

const SPLIT: &str = "at 500ms partition n0 | n1 n2";

#[test]
fn each_workload_passes_a_correct_node_and_fails_a_wrong_one() {
    sandbox();
    // Several nodes that share nothing are wrong for most workloads.
    for (workload, (nodes, right), (lines, wrong)) in [
        ("echo", (3, "-"), ("", "wrong")),
        ("unique-ids", (3, "-"), ("", "wrong")),
        ("broadcast", (3, "-"), (SPLIT, "-")),
        ("g-set", (1, "set"), ("", "set")),
        ("g-counter", (1, "counter"), ("", "counter")),
        ("pn-counter", (1, "counter"), ("", "counter")),
        ("lin-kv", (3, "proxy"), ("", "stale")),
        ("kafka", (1, "-"), ("", "-")),
        ("txn-rw-register", (1, "-"), ("", "-")),
        ("txn-list-append", (1, "-"), ("", "-")),
    ] {
        let text = scenario(workload, nodes, "set concurrency 2", right);
        assert_eq!(violations(&mut run(&text)), [""; 0], "{workload}");
        let mut failing = run(&scenario(workload, 3, lines, wrong));
        let found = violations(&mut failing);
        println!("{workload}: {found:?}");
        assert!(failing.violations().iter().all(|it| it.index > 0), "{workload} blames nothing");
        let checks: Vec<u8> = failing.violations().iter().map(|it| it.check).collect();
        assert_eq!(checks, [crate::declare::check::RESULTS], "{workload}");
    }
}

#[test]
fn an_invalid_result_leads_to_its_reply() {
    sandbox();
    let mut run = run(&scenario("echo", 1, "", "wrong"));
    run.finish();
    let violation = &run.violations()[0];
    assert!(violation.statement.starts_with("c1's “echo hello-0” at "), "{violation:?}");
    let cause = run.world().members.explain(violation, run.events(), run.names());
    assert_eq!(cause.arrows, [(0, 5)]);
    assert!(run.text_of(violation.index as u32 - 1).is_some_and(|body| body.contains("what?")));
}

#[test]
fn a_mistake_gets_a_diagnosis() {
    sandbox();
    for (program, expected) in [
        ("mute", "n0 did not answer init with init_ok within 2s (call node.main(), or"),
        ("mute", "). Its log ends with “<b>0"),
        ("chatty", "n0 printed “hello”, which is not a JSON object"),
        ("astray", "n0 sent a message whose “dest” is “n9”, which is not a node"),
        ("terse", "which needs a list in “messages”."),
        ("throw\n|", "At line 2, n0 stopped: TypeError: oops."),
    ] {
        let found = violations(&mut run(&scenario("broadcast", 1, "", program)));
        assert!(found[0].contains(expected), "{found:?}");
    }
}

#[test]
fn verdicts_that_are_not_reached_are_unknown() {
    sandbox();
    let is_undecided = |text: &str| run(text).finish()[1].is_undecided();
    let text = scenario("broadcast", 3, "", "-");
    assert!(is_undecided(&text.replace("end 20s", "end 2500ms")));
    let asking = "goal \"pass\" results are valid\nexpect results are valid at 1s";
    let mut early = run(&scenario("broadcast", 3, asking, "-"));
    assert!(early.finish()[3].is_undecided());
    assert!(early.goals()[0].reached >= Some(3_000_000));
    let unhealed = format!("{SPLIT}\nat 2100ms partition n0 | n1 n2");
    assert!(is_undecided(&scenario("broadcast", 3, &unhealed, "-")));
}

#[test]
fn checks_say_what_they_examined_or_why_they_did_not() {
    sandbox();
    let details = |lines: &str| -> Vec<String> {
        let lines = format!("{lines}\nset availability 100\nset max-latency 1s");
        let text = scenario("echo", 2, &lines, "-").replace("rate 50", "rate 0");
        run(&text).finish().into_iter().map(|verdict| verdict.detail).collect()
    };
    let no_latency = "not judged: only broadcast and g-set have a stable latency";
    assert_eq!(
        details("at 1s c1 echo a\nat 1s c2 echo b"),
        ["4 messages", "2 operations", "1 type of request", "2 operations", no_latency]
    );
    let reasons = ["unknown", "not judged"].map(|it| format!("{it}: the clients made no requests"));
    assert_eq!(details("")[1..3], reasons);
}

#[test]
fn each_value_of_a_set_is_stable_lost_or_never_read() {
    sandbox();
    let lines = "latency 100ms\nset timeout 50ms\nat 100ms c1 broadcast 1\nat 150ms c2 read\n\
                 at 1s partition n0 | n1\nat 1100ms c1 broadcast 2\n\
                 at 1200ms cut c2->n1\nat 1300ms c2 broadcast 3";
    let mut run = run(&scenario("broadcast", 2, lines, "-").replace("rate 50", "rate 0"));
    run.finish();
    let set = crate::set_results(run.world()).expect("results");
    assert_eq!((set.attempted, set.stable), (3, 1));
    assert_eq!([&set.stale, &set.lost, &set.never_read], [&[1], &[2], &[3]]);
    assert_eq!(set.stable_latency.map(|it| it.min_us), Some(49_000));
}

#[test]
fn targets_are_judged() {
    sandbox();
    let found = |lines: &str| {
        violations(&mut run(&scenario("broadcast", 5, &format!("latency 100ms\n{lines}"), "-")))
    };
    assert!(found("set availability 100\nset messages-per-op 3\nset max-latency 100ms").is_empty());
    assert!(found("set messages-per-op 1")[0].starts_with("The servers sent "));
    assert!(found("set median-latency 20ms")[0].starts_with("The median stable latency is "));
    assert!(
        found("set availability 100\nset timeout 100ms\nat 1s pause n0")[0].starts_with("Only ")
    );
}

#[test]
fn going_back_runs_no_guest_code_and_an_edit_gives_a_fresh_run() {
    let host = sandbox();
    let mut played = run(&scenario("broadcast", 3, "", "-"));
    played.finish();
    let (steps, digest) = (host.steps.get(), played.digest());
    played.seek(0);
    played.seek(20_000_000);
    assert_eq!((host.steps.get(), played.digest()), (steps, digest));
    played.seek(1_000_000);
    played.act("cut n0->n1").expect("possible");
    played.finish();
    assert!(host.steps.get() > steps && host.instances.borrow().len() <= 2 * 3);
    sandbox();
    let mut fresh = run(played.text());
    fresh.finish();
    assert_eq!(fresh.digest(), played.digest());
    drop(played);
    assert!(host.instances.borrow().is_empty());
}

#[test]
fn heavy_programs_make_advance_return_early() {
    sandbox();
    let mut run = run(&scenario("echo", 1, "", "heavy"));
    assert_eq!(run.advance(2_000_000), Stop::Budget);
    assert_eq!(summary(run.world()).expect("figures").operations.started, 0);
}

#[test]
fn a_yielding_run_calls_a_heavy_program_once_per_call_and_stays_the_same() {
    let host = sandbox();
    let mut sliced = run(&scenario("broadcast", 2, "set clients 4", "heavy"));
    assert_eq!(host.steps.get(), 0);
    sliced.yield_to_host(crate::interruptible);
    let seek = |run: &mut happens_before::run::Run, time_us| loop {
        let before = host.steps.get();
        run.seek(time_us);
        assert!(host.steps.get() <= before + 1);
        if !run.has_yielded() {
            break;
        }
    };
    seek(&mut sliced, 400_000);
    // After this change of the past, both nodes are rebuilt from their inputs.
    seek(&mut sliced, 200_000);
    sliced.act("c1 broadcast 777").expect("possible");
    seek(&mut sliced, 400_000);

    sandbox();
    let mut whole = run(sliced.text());
    whole.seek(400_000);
    assert_eq!((sliced.digest(), sliced.events()), (whole.digest(), whole.events()));
}

#[test]
fn bodies_and_logs_are_shown_as_text() {
    sandbox();
    let mut run = run(&scenario("broadcast", 2, "at 1us c1 broadcast 7", "-"));
    run.seek(500_000);
    let first = |what| run.events().iter().position(|it| it.what == what).expect("an event") as u32;
    let request = r#"n0 receives request #1 from c1: {"type":"broadcast","message":7,"msg_id":1}"#;
    assert_eq!(words_of(&run, first(TraceEventKind::Receive)), request);
    assert!(words_of(&run, first(TraceEventKind::Mark)).starts_with("n0: <b>0</b> values"));
    assert!(run.inspect("n0").expect("a node").iter().any(|(name, _)| name == "values"));
    assert!(!still(&run, &Still::default()).contains("<b>"));
}

#[test]
fn shrinking_keeps_the_program_and_the_workload() {
    sandbox();
    let text = scenario("broadcast", 3, "chaos intensity=6 partition until 2s", "- keep me");
    let mut shrink =
        Shrink::among(&text.replace("rate 50", "rate 10"), None, PROTOCOLS).expect("fails");
    while shrink.step() {}
    let small = shrink.text();
    assert!(small.contains("nodes 2") && small.contains("| - keep me\n"), "{small}");
    assert!(small.contains("set recovery 1s") && !small.contains("chaos"), "{small}");
    assert!(run(&small).finish().iter().all(|verdict| !verdict.fails), "{small}");
}

#[test]
fn the_picture_of_an_invalid_result_leads_with_its_operations() {
    sandbox();
    let mut run = run(&scenario("unique-ids", 3, "", "wrong"));
    run.seek(1_000_000);
    assert_matches!(run.diagram().panels[0], Panel::Lanes(_));
    run.finish();
    let diagram = run.diagram();
    let Panel::Table(table) = &diagram.panels[0] else { panic!("the history still leads") };
    let results: Vec<_> = table.rows.iter().map(|row| &row.cells[1][0]).collect();
    assert_eq!(results.iter().map(|it| it.is_wrong).collect::<Vec<_>>(), [false, true]);
    assert_eq!(results[0].text, results[1].text, "both got the same ID");
}
