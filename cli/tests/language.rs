//! Scenarios written the way a newcomer would guess, and the limits at which a run stops.

use crate::common::{GOOD, HOLDS, UNKNOWN, UNREADABLE, VIOLATED, call};
use happens_before::protocols::DECLARATIONS;
use happens_before::run::Run;

/// Requires an exit code, and some words on standard output or standard error.
#[track_caller]
fn assert_says(line: &str, input: &str, code: i32, words: &str) {
    let said = call(&line.split(' ').collect::<Vec<_>>(), input);
    let all = said.out + &said.err;
    assert!(said.code == code && all.contains(words), "{input}\nexit code {}:\n{all}", said.code);
}

fn digest(text: &str) -> String {
    let mut run = Run::new(text).unwrap_or_else(|wrong| panic!("{}", wrong[0].render(text, "-")));
    run.advance(300_000);
    run.digest()
}

#[test]
fn every_protocol_runs_with_its_name_alone() {
    // A design also needs its parts.
    for declaration in DECLARATIONS.iter().filter(|it| !it.runs_designs()) {
        assert_says("run -", &format!("protocol {}", declaration.name), HOLDS, "the end");
    }
}

#[test]
fn every_alias_gives_the_same_run() {
    for declaration in DECLARATIONS {
        for name in declaration.names.all() {
            let mode =
                declaration.names.mode(name).map(|it| format!("set {} {}", it.parameter, it.value));
            let own = format!("protocol {}\n{}", declaration.name, mode.unwrap_or_default());
            assert_eq!(digest(&format!("protocol {name}")), digest(&own), "{name}");
            assert!(DECLARATIONS.iter().all(|other| other.name != name), "{name}");
        }
    }
    let payment = "\nclient c1\nat 1ms c1 pay";
    assert_ne!(
        digest(&format!("protocol 3pc{payment}")),
        digest(&format!("protocol 2pc{payment}"))
    );
}

#[test]
fn commands_accept_aliases() {
    let printed = |protocol| call(&["models", protocol, "--print", "partial crash-stop"], "").out;
    assert!(printed("2pc").contains("protocol commit") && printed("2pc") == printed("commit"));
    assert_says("reference zookeeper", "", HOLDS, "`protocol registry`");
    assert_says("reference 3pc", "", HOLDS, "`3pc` (with `set variant three-phase`)");
    assert_says("sweep --protocol write-ahead-log --seeds 0..1", "", HOLDS, "0 runs failed");
    assert_says("compare - --protocols multi-paxos", GOOD, HOLDS, "Multi-Paxos");
    assert_says(
        "sweep --protocol 3pc --seeds 0..1",
        "",
        UNREADABLE,
        "commit with “set variant three-phase”",
    );
    assert_says("reference zookeper", "", UNREADABLE, "Did you mean zookeeper?");
}

#[test]
fn a_wrong_guess_gets_a_hint() {
    for (text, hint) in [
        ("protocol shards\nat 1s add n5", "tell NODE join"),
        ("protocol transactions\nset control read committed", "Did you mean read-committed?"),
        ("protocol balancer\nset workers 50%", "workers takes a plain number"),
        ("protocol leader-election", "Did you mean raft or bully or ring?"),
        ("protocol saga\nnodes 3", "nodes 4"),
        ("protocol circuit-breaker\nclient c1 every 10ms get x", "set rate 100/s"),
    ] {
        assert_says("run -", text, UNREADABLE, hint);
    }
}

#[test]
fn units_do_not_change_a_run() {
    let text = |rate, errors| {
        format!("protocol balancer\nclient c1\nset rate {rate}\nat 100ms set error-rate {errors}")
    };
    assert_eq!(digest(&text("100/s", "50%")), digest(&text("100", "50")));
}

/// Ricart and Agrawala (1981): one entry costs 2(N - 1) messages.
#[test]
fn messages_are_counted() {
    let entry = "protocol ricart-agrawala\nnodes 5\nat 10ms tell n1 enter\nend 200ms\n";
    let counts = "expect messages = 0 at 5ms\nexpect messages = 8\nalways messages <= 8\n\
                  goal \"All asked\" messages request = 4";
    assert_says("run -", &format!("{entry}{counts}"), HOLDS, "reached  All asked");
    assert_says("test -", &format!("{entry}never messages > 7"), VIOLATED, "the value is 8");
    assert_says("test -", &format!("{entry}expect messages request > 4"), VIOLATED, "value is 4");
}

#[test]
fn load_without_a_client_is_reported() {
    assert_says("run -", "protocol balancer\nend 1s", HOLDS, "warning: line 1: there is no client");
    let asked = "protocol cache\nend 1s\nat 5ms set rate 9";
    assert_says("run -", asked, crate::common::UNKNOWN, "line 3 had no effect: there is no client");
    for quiet in ["protocol cache", "protocol retries\nset rate 0", "protocol retries\nclient c1"] {
        let run = Run::new(quiet).expect("parses");
        assert_eq!([run.warnings(), run.without_effect()].concat(), [], "{quiet}");
    }
}

#[test]
fn test_reads_standard_input() {
    assert_says("test -", GOOD, HOLDS, "1 of 1 scenarios pass");
    let page = format!("# A page\n\n```happens-before\n{GOOD}```\n");
    assert_says("test -", &page, HOLDS, "1 of 1 scenarios pass");
    assert_says("test - --update", GOOD, UNREADABLE, "standard input cannot be rewritten");
}

#[test]
fn run_says_why_a_server_exits() {
    let wal = "protocol wal\nnodes 1\nclient c1 every 100ms put x\nend 2s\n";
    let failed = format!("{wal}at 500ms disk n1 fails for 200ms\nwhen exit: restart n1");
    assert_says("run -", &failed, HOLDS, "n1 shuts itself down. Its reason: a sync");
    let corrupt = "protocol wal\nnodes 1\nclient c1 every 100ms put x\nat 380ms disk n1 corrupts 1\n\
                   at 390ms kill n1\nat 400ms restart n1\nend 1s";
    assert_says("run -", corrupt, HOLDS, "n1 refuses to start. Its reason: ");
    assert_says("run - --json", corrupt, HOLDS, "\"kind\": \"exit\"");
}

fn assert_names_the_limit(line: &str) {
    let value = "v".repeat(60_000);
    let text = format!("protocol zab\nnodes 1\nlatency 1ms\nclient c1 every 10ms append x {value}");
    assert_says(line, &text, UNKNOWN, "the limit of 4 MB of appended text");
}

#[test]
fn run_names_the_limit_that_stops_it() {
    assert_names_the_limit("run -");
}

#[test]
#[ignore = "long"]
fn every_other_command_names_the_limit_that_stops_a_run() {
    for line in [
        "run - --json",
        "test -",
        "digest -",
        "render - --at 9s",
        "compare - --protocols zab",
        "sweep - --seeds 0..1",
        "explore - --seeds 0..1",
    ] {
        assert_names_the_limit(line);
    }
}

#[test]
fn a_run_stops_instead_of_dropping_something() {
    let load = "protocol retries\nnodes 1\nclient c1\nset rate 100000\nset attempts 1\n\
                set timeout 10s\nend 1s\n";
    for (text, limit) in [
        (format!("{load}latency 1s"), "65536 messages in flight"),
        (format!("{load}at 1ms pause n1 for 900ms"), "65536 messages in the inbox"),
        (
            "protocol raft\nwhen crash again: restart n1\nwhen restart again: crash n1\n\
             at 1s crash n1\nend 1s"
                .to_string(),
            "1000 actions of “when” lines",
        ),
    ] {
        assert_says("digest -", &text, UNKNOWN, limit);
    }
}

#[test]
fn a_node_that_stays_paused_stops_no_run_and_keeps_the_released_digest() {
    let text = "protocol raft\nset heartbeat 1ms\nlatency 1ms\nat 1s pause n2\nend 70s";
    assert_says("digest -", text, HOLDS, "10b936656b323500");
}

#[test]
fn limits_on_captions_and_chaos_are_reported() {
    let talk = "protocol echo\nlatency 100us\nclient c1 every 1ms echo\n\
                when answer again say \"Again.\"\nend 1s";
    assert_says("run -", talk, HOLDS, "line 4: the limit of 500 captions");
    let chaos =
        Run::new("protocol echo\nlatency 1ms\nchaos intensity=10\nend 3600s").expect("parses");
    assert!(
        chaos.mistakes()[0].detail.contains("limit of 10000 actions"),
        "{:?}",
        chaos.mistakes()
    );
}
