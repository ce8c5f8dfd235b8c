//! When a token stops working.

use super::super::declare::Revocation;
use super::*;
use crate::common::testing::promises::{seeds, try_promises};
use crate::test_seeds::random_seeds;
use happens_before::explore::{System, Trial};

/// As in golang-jwt's `verifyExpiresAt`. The revocation keeps the client from renewing the token.
#[test]
fn a_token_is_rejected_from_exactly_its_expiry_plus_the_leeway() {
    for leeway_us in [0, secs(5), secs(60)] {
        // The token is signed 1 µs after the first read, and each later read arrives after 1 µs.
        let end_us = secs(1 + 300) + leeway_us;
        for (time_us, answer) in [(end_us - 1, "ok"), (end_us, "account revoked")] {
            let run = play(&format!(
                "{ALICE}set leeway {leeway_us}us\nat 1s c1 read x\nat 2s c2 revoke alice\n\
                 at {time_us}us c1 read x\nend 400s"
            ));
            assert_eq!(answers(&run, "read"), ["ok", answer], "{leeway_us}");
            assert_eq!(violated(&run), [""; 0]);
        }
    }
}

/// As in golang-jwt's `verifyNotBefore`. The token reaches the service 2 µs after it is signed.
#[test]
fn a_token_is_accepted_from_exactly_its_start_minus_the_leeway() {
    for (skew_us, answer) in [(secs(5) + 2, "ok"), (secs(5) + 3, "not yet valid")] {
        let lines = format!("set leeway 5s\nat 0s step n2 by -{skew_us}us\nat 1s c1 read x");
        assert_eq!(answers(&play(&format!("{ALICE}{lines}")), "read"), [answer]);
    }
}

/// For how many seconds alice can still read after a revocation, measured in 60 steps.
fn delay_s(revocation: &str, token_age_ms: u64, revoked_ms: u64, step_ms: u64) -> f64 {
    let mut text = format!(
        "{ALICE}nodes 2\nset revocation {revocation}\nat {}ms c1 read x\n\
         at {revoked_ms}ms c2 revoke alice\nend {}ms\n",
        revoked_ms - token_age_ms,
        revoked_ms + 60 * step_ms
    );
    let times_ms = (0..60).map(|step| revoked_ms + step * step_ms + step_ms / 2);
    text.extend(times_ms.map(|time_ms| format!("at {time_ms}ms c1 read x\n")));
    let run = play(&text);
    assert_eq!(violated(&run), [""; 0]);
    let allowed = answers(&run, "read").iter().skip(1).filter(|it| *it == "ok").count();
    (allowed as u64 * step_ms) as f64 / 1e3
}

/// The revocations are spread evenly over the token's 300 s and over the poll interval of 30 s.
#[test]
fn a_revocation_takes_150_s_on_average_or_14_5_s_with_a_list() {
    let ages_ms = || (5_000..300_000).step_by(10_000);
    let by_expiry: f64 = ages_ms().map(|age_ms| delay_s("expiry", age_ms, 300_000, 5_000)).sum();
    assert_eq!(by_expiry / 30.0, 150.0);
    let moments_ms = (301_500..330_000).step_by(3_000);
    let delays =
        moments_ms.flat_map(|at_ms| ages_ms().map(move |it| delay_s("list", it, at_ms, 500)));
    let by_list = delays.sum::<f64>() / 300.0;
    assert!((by_list - 14.5).abs() < 0.05, "{by_list}");
    assert_eq!(delay_s("introspection", 5_000, 300_000, 1), 0.0);
}

#[test]
fn without_the_server_each_setting_works_for_as_long_as_it_promises() {
    for (revocation, expected) in [
        ("expiry", ["ok", "ok"]),
        ("list", ["ok", "unavailable"]),
        ("introspection", ["unavailable", "unavailable"]),
    ] {
        let run = play(&format!(
            "{ALICE}set revocation {revocation}\nat 1s c1 read x\nat 2s crash n1\n\
             at 30s c1 read x\nat 31s c1 read x\nat 40s restart n1\nat 41s c1 read x\nend 42s"
        ));
        assert_eq!(answers(&run, "read"), ["ok", expected[0], expected[1], "ok"], "{revocation}");
    }
}

#[test]
fn a_slow_clock_breaks_the_promise_of_expiry() {
    let run = play(&format!(
        "{ALICE}set token-lifetime 3s\nat 1s c1 read x\nat 2s c2 revoke alice\n\
         at 2s step n2 by -2s\nat 5500ms c1 read x"
    ));
    assert_eq!(violated(&run), ["Bounded revocation"]);
}

#[test]
fn an_answer_that_was_held_up_does_not_count() {
    let run = play(&format!(
        "{ALICE}set revocation introspection\nset client-timeout 5s\nlatency n1->n2 10ms\n\
         at 1s c1 read x\nat 1005ms pause n2 for 2s\nat 1100ms c2 revoke alice"
    ));
    assert_eq!(answers(&run, "read"), ["unavailable"]);
}

/// The declaration can only promise this for a synchronous system, but it needs nothing but clocks.
#[test]
fn the_promise_holds_with_any_message_delays() {
    for revocation in Revocation::TABLE {
        let lines = &format!("timing asynchronous\nset revocation {revocation}");
        let trial =
            Trial { protocol: "access", lines, bugs: &[], system: System::Calm, nodes: (2, 4) };
        let tried = try_promises(&trial, seeds());
        assert!(tried.names().is_empty() && tried.answered > 1_000, "{revocation}");
    }
}

/// Random runs exceed the promised time now and then. Only their clock faults may be the reason.
#[test]
#[ignore = "long"]
fn the_promise_holds_with_every_fault_but_those_of_clocks() {
    let trial =
        Trial { protocol: "access", lines: "", bugs: &[], system: System::Wild, nodes: (2, 5) };
    let is_clock_fault = |line: &&str| {
        [" step ", " slew ", " drift ", " suspend "].iter().any(|it| line.contains(it))
    };
    let mut late_runs = 0;
    for text in random_seeds(0..600).map(|seed| trial.text(seed)) {
        if violated(&play(&text)).contains(&"Bounded revocation") {
            late_runs += 1;
            let rest: Vec<&str> = text.lines().filter(|it| !is_clock_fault(it)).collect();
            assert_eq!(violated(&play(&rest.join("\n"))), [""; 0], "{text}");
        }
    }
    assert!(late_runs > 0);
}

#[test]
fn an_access_within_the_promised_time_does_not_show_that_access_ends() {
    let text = format!("{ALICE}at 1s c1 read x\nat 2s c2 revoke alice\nat 3s c1 read x\n");
    assert!(verdict_on("Bounded revocation", &text).starts_with("not judged"));
    let later = format!("{text}at 302s c1 read x\nend 303s");
    assert!(verdict_on("Bounded revocation", &later).starts_with("holds"));
}

/// The token is signed at 1 s and revoked at 2 s, and polls are at the multiples of their interval.
#[test]
fn access_ends_with_the_token_or_the_next_poll_whatever_their_periods() {
    for (settings, end_ms) in [
        ("set token-lifetime 60s", 61_000),
        ("set token-lifetime 900s\nset leeway 120s", 1_021_000),
        ("set revocation list\nset poll-interval 7s", 7_000),
        ("set revocation list\nset poll-interval 90s\nset token-lifetime 45s", 46_000),
    ] {
        let run = play(&format!(
            "{ALICE}{settings}\nat 1s c1 read x\nat 2s c2 revoke alice\nat {}ms c1 read x\n\
             at {}ms c1 read x\nend {}ms",
            end_ms - 1,
            end_ms + 1,
            end_ms + 10
        ));
        assert_eq!(answers(&run, "read"), ["ok", "ok", "account revoked"], "{settings}");
        assert_eq!(violated(&run), [""; 0]);
    }
}
