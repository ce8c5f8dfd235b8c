//! The scenario language in real runs: comparisons, spellings, per-node parameters, warnings, and
//! actions that cannot be done.

use crate::play::play_unjudged;
use crate::play::{passes, play};
use crate::test_seeds::random_seeds;
use happens_before::declare::{Bug, Declaration, Unit};
use happens_before::explore::{promises, random_run};
use happens_before::language::{Kind, Range, Statement, Value, parse, set_time};
use happens_before::protocols::DECLARATIONS;
use happens_before::run::Run;

/// The details of the verdicts that fail.
fn failures(run: &Run) -> Vec<String> {
    let failed = run.verdicts().into_iter().filter(|verdict| verdict.fails);
    failed.map(|verdict| format!("{}: {}", verdict.plain, verdict.detail)).collect()
}

#[test]
fn comparisons_are_evaluated() {
    let cluster = "protocol raft\nclient c1 at n1\nat 10ms timeout n1\nat 300ms c1 put x 10\n\
                   at 900ms crash n3\nend 1s\n";
    for (line, failure) in [
        ("expect n1 x > 9", ""),
        ("expect n1 x >= 10", ""),
        ("expect n1 x <= 10", ""),
        ("expect n1 x < 10.5", ""),
        ("expect n1 x = 10", ""),
        ("expect n1 state != follower", ""),
        ("expect answered < 1 at 200ms", ""),
        ("always committed <= 1", ""),
        ("always n3 x < 11", ""),
        ("expect n1 x > 10", "the value is 10"),
        ("expect n1 x < 9", "the value is 10"),
        ("expect answered > 1", "the value is 1"),
        ("expect n3 x > 1", "n3 is down"),
        ("never n1 term > 0", "at 0.010 s: the value is 1"),
        ("always n1 x < 10", "the value is 10"),
        ("never n1 state > 3", "cannot be compared"),
        ("never n1 term > 3ms", "cannot be compared"),
        ("always n1 trem < 3", "no field called trem"),
    ] {
        let failed = failures(&play_unjudged(&format!("{cluster}{line}"))).join("; ");
        assert!(
            failed.contains(failure) && failed.is_empty() == failure.is_empty(),
            "{line}: {failed}"
        );
    }
}

#[test]
fn ordinary_spellings_are_accepted() {
    for (line, canonical) in [
        ("at 2 s crash n1", "at 2s crash n1"),
        ("at 1.5 min pause n1 for 2 seconds", "at 90s pause n1 for 2s"),
        ("at 1s step n1 by -5 s", "at 1s step n1 by -5s"),
        ("at 1s drift n1 -50 ppm", "at 1s drift n1 -50ppm"),
        ("at 1s cut n1<->n2", "at 1s cut n1--n2"),
        ("at 1s cut n1 -> n2 append", "at 1s cut n1->n2 append"),
        ("latency 20ms-40ms", "latency 20ms..40ms"),
        ("latency 20 ms - 40 ms heavy", "latency 20ms..40ms heavy"),
        ("latency 20–40ms", "latency 20ms..40ms"),
        ("latency n1->n2 20 to 40 ms", "latency n1->n2 20ms..40ms"),
        ("set election-timeout 150-300ms", "set election-timeout 150ms..300ms"),
        ("set election-timeout 1..2 s", "set election-timeout 1s..2s"),
        ("set n2 heartbeat = 75 ms", "set n2 heartbeat 75ms"),
        ("duplicate n1->n2 5 %", "duplicate n1->n2 5%"),
        ("bandwidth 100 KB/s// slow", "bandwidth 100KB/s # slow"),
        ("// five servers", "# five servers"),
        ("scenario \"https://a.b\"", "scenario \"https://a.b\""),
        ("never n1 term>=3", "never n1 term >= 3"),
        ("expect n1 term ≤ 3 at 2 s", "expect n1 term <= 3 at 2s"),
        ("expect n1 term == 3", "expect n1 term 3"),
        ("expect n1 offset > -5 ms", "expect n1 offset > -5ms"),
    ] {
        let read = |line: &str| parse(&format!("protocol raft\n{line}"), DECLARATIONS).expect(line);
        assert_eq!(read(line).statements[1].to_string(), canonical);
        assert_eq!(read(line), read(canonical));
    }
    let text = "protocol raft\nat 2 s crash n1\n";
    let scenario = parse(text, DECLARATIONS).expect("parses");
    let (retimed, _) = set_time(text, &scenario, 2, 500_000).expect("an at line");
    assert_eq!(retimed, "protocol raft\nat 500ms crash n1\n");
}

#[test]
fn an_invalid_line_gets_the_right_hint() {
    for (line, advice) in [
        ("; five servers", "comment with #"),
        ("/* five servers */", "comment with #"),
        ("# one\rnodes 5", "LF or CRLF"),
        ("at 2 ns crash n1", "unknown time unit “ns”"),
        ("never n1 term > many", "a number or a time"),
        ("never n1 term > n2 term", "a number or a time"),
        ("never n1 term >", "a number or a time"),
        ("never answered > 2s", "followed by a number"),
        ("set pre-vote off on n3", "set n3 pre-vote"),
        ("set n9 pre-vote off", "there is no n9"),
        ("at 1s cut n1--n2 append", "cut n2->n1 append"),
        ("at 1s cut n1->n2 apend", "Did you mean append?"),
        ("at 1s cut n1->n2 for 2s", "heal n1--n2"),
    ] {
        let text = format!("protocol raft\n{line}");
        let error = parse(&text, DECLARATIONS).expect_err(line)[0].render(&text, "test");
        assert!(error.contains(advice), "{error}");
    }
}

#[test]
fn a_cut_for_one_kind_lasts_until_its_link_is_healed() {
    let mut run = crate::play::holds(
        "protocol raft\nclient c1 at n1\nat 10ms timeout n1\nat 500ms cut n1->n2 append\n\
         at 600ms c1 put x 1\nat 1s heal n1--n3\nat 2s heal n1--n2\nend 3s\n\
         expect n3 x 1 at 2s\nexpect n2 commit 0 at 2s\nexpect n2 x 1\nalways n2 term <= 1",
    );
    run.seek(1_500_000);
    assert_eq!(run.stage().laws[0].words, "no append");
}

#[test]
fn a_node_keeps_its_own_parameters_across_a_restart() {
    passes(
        "protocol raft\nset election-timeout 5s\nset n2 election-timeout 100ms\n\
         at 50ms kill n2\nat 1s restart n2\nend 2s\nexpect leader n2",
    );
}

#[test]
fn a_promise_needs_its_setting_on_every_node() {
    let promised = |line: &str| {
        let run = play(&format!("protocol kafka\nend 1ms\n{line}"));
        let checks = run.declaration().checks;
        let check = checks.iter().position(|check| check.formal == "Acknowledged survives");
        promises(run.parsed(), run.declaration(), check.expect("a check"))
    };
    assert!(promised("set n2 heartbeat 50ms") && !promised("set n2 flush async"));
}

/// A misconfigured node may break any check, but it must not crash the simulator.
#[test]
fn any_parameter_may_differ_on_one_node() {
    // A design's settings belong to parts, and not to single nodes.
    let seeds = random_seeds(0..DECLARATIONS.len() as u64);
    for (seed, declaration) in seeds.zip(DECLARATIONS).filter(|(_, it)| !it.runs_designs()) {
        let mut scenario = random_run(declaration.name, seed, &[]);
        let is_header = |kind: &Kind| match kind {
            Kind::Set { node, .. } => node.is_none(),
            _ => !matches!(kind, Kind::At { .. } | Kind::End(_)),
        };
        scenario.statements.retain(|statement| is_header(&statement.kind));
        for parameter in declaration.parameters {
            let (least, most) = parameter.range;
            let values = match parameter.unit {
                Unit::Choice(words) => words.iter().map(|it| Value::Word(it.to_string())).collect(),
                Unit::Count => vec![Value::Count(least), Value::Count(most)],
                _ => vec![Value::Duration(Range { low: most, high: most })],
            };
            for (value, node) in values.into_iter().zip(["n1", "n2"].iter().cycle()) {
                let node = if scenario.nodes() > 1 { node } else { "n1" };
                let kind = Kind::Set {
                    node: happens_before::language::name(node),
                    name: parameter.name.into(),
                    value,
                };
                let line = Statement::new(kind);
                println!("{}, seed {seed}: {line}", declaration.name);
                let mut run = Run::new(&format!("{scenario}{line}")).expect("parses");
                while run.events().len() < 1_000 && run.step() {}
                assert_eq!(run.stage().nodes.len(), run.names().len());
            }
        }
    }
}

#[test]
fn a_line_that_does_nothing_is_named_and_no_pass() {
    let raft = "protocol raft\nat 10ms timeout n1\nclient c1";
    for (header, line, warning) in [
        (raft, "at 500ms tell n2 remove n3", "n2 is not the leader"),
        (raft, "at 500ms tell n1 add n3", "changes nothing"),
        (raft, "at 500ms tell n1 transfer n1", "already the leader"),
        (raft, "at 500ms tell n1 snapshot", "no entry"),
        (raft, "at 500ms tell all remove n3", ""),
        (raft, "at 500ms c1 cas x", "never sent"),
        ("protocol orchestrator\nclient c1", "at 0s c1 deploy web 501", "up to 500"),
        (raft, "set members 5", "members is 3, not 5"),
        (raft, "set n1 client-tries 5", "only clients"),
        (raft, "set c1 client-tries 5", ""),
        (raft, "chaos intensity=5 from 2s", "injects no fault"),
        ("protocol mutex", "at 1ms tell n1 leave", "not in the critical section"),
        ("protocol dynamo", "set r 1", "r is 2, not 1"),
        ("protocol dynamo\nset quorum as-set", "set r 1", ""),
        ("protocol ntp", "set sources 3", "sources is 2"),
        ("protocol kafka", "chaos intensity=10 partition", "beyond-model"),
        ("protocol kafka\nlatency 5ms", "chaos intensity=10 partition beyond-model", ""),
    ] {
        let run = play(&format!("{line}\n{header}\nend 1s"));
        match run.without_effect().as_slice() {
            [] => assert_eq!(warning, "", "{line}"),
            [(1, why)] => assert!(!warning.is_empty() && why.contains(warning), "{line}: {why}"),
            more => panic!("{line}: {more:?}"),
        }
        let passes = run.claims().conclusion() == happens_before::run::Conclusion::Holds;
        assert!(!passes || warning.is_empty(), "{line}");
    }
}

#[test]
fn an_action_that_cannot_be_done_changes_nothing() {
    let text = "protocol raft\nat 0s crash n3\nend 2s\n";
    let mut run = Run::new(text).expect("parses");
    run.advance(1_000);
    for action in ["crash leader", "pause old-leader", "tell n3 snapshot", "timeout n3"] {
        let wrong = run.act(action).expect_err(action);
        assert!(wrong[0].message.contains("cannot be done now"), "{wrong:?}");
        assert_eq!((run.text(), run.time_us(), run.head_us()), (text, 1_000, 1_000));
    }
    run.advance(1_500_000);
    for action in ["heal", "crash n3", "restart n3", "pause n3", "crash leader"] {
        run.act(action).expect(action);
    }
    assert!(run.act("crash leader").is_err(), "the line before it took the only leader");
}

#[test]
fn a_bug_without_a_rule_is_refused() {
    const BUGS: &[Bug] = &[Bug { name: "first", rule: 0, repair: "", about: "", source: "" }];
    let declaration = Declaration { bugs: BUGS, ..Declaration::minimal("mine", &[]) };
    assert!(parse("protocol mine", &[&declaration]).is_ok());
    let wrong = parse("protocol mine with bug first", &[&declaration]).expect_err("rule 0");
    assert!(wrong[0].hint.contains("bit mask"), "{wrong:?}");
}

#[test]
fn a_stale_read_names_its_client_and_the_conflicting_write() {
    let run = play(
        "protocol raft with bug read-locally\nset reads index\nclient c1 at n1\nclient c2 at n2\n\
         at 10ms timeout n1\nat 200ms c1 put x 1\nat 500ms partition n1 c1 | n2 n3 c2\n\
         at 1500ms c2 put x 2\nat 2500ms c2 put x 3\nat 3500ms c1 get x\nend 4s",
    );
    assert_eq!(run.violations()[0].statement, "c1's “get x” returned “1”, despite c2's “put x 2”.");
}
