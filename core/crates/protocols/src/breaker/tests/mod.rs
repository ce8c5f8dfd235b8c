//! The outside values that the protocol reproduces.

mod picture;

use super::declare::{Invariant, Rule};
use super::{CircuitBreaker, Node};
use crate::common::traffic::service::testing::run_until;
use crate::kit::*;
use crate::testing::play_unjudged;
use crate::testing::{assert_within_percent, field, play, process, random_runs_find};
use alloc::format;
use core::assert_matches;

/// The share of checkouts that a bulkhead of 10 places refuses at an offered load of 8.
fn refused_share(seconds: u64) -> f64 {
    let text = "protocol breaker\nnodes 1\nlatency 1us\nset rate 80\nset checkout-percent 100\n\
                set payment-time 100ms\nset timeout 60s\nset bulkhead 10\nset breaker off\nclient c1";
    let world = run_until::<CircuitBreaker>(text, secs(seconds));
    let Node::Member(web) = process::<CircuitBreaker>(&world, NodeId(0));
    web.service.counts.failures_by_route[1] as f64 / web.service.counts.requests as f64
}

#[test]
fn a_bulkhead_refuses_roughly_what_erlang_b_predicts() {
    assert_within_percent("refused", refused_share(50), 0.1217, 25.0);
}

#[test]
#[ignore = "long: 240,000 requests"]
fn a_bulkhead_refuses_what_erlang_b_predicts() {
    assert_within_percent("refused", refused_share(3_000), 0.1217, 3.5);
}

#[test]
fn by_default_it_opens_after_100_calls_and_sends_10_probes_a_minute_later() {
    let at = |end_ms: u64| {
        let run = play(&format!(
            "protocol breaker\nnodes 1\nlatency 1ms\nset rate 10\nset arrivals even\n\
             set checkout-percent 100\nset service-times constant\nset error-percent 100\n\
             client c1\nend {end_ms}ms"
        ));
        format!("{} {}", field(&run, "n1", "payments-breaker"), field(&run, "p1", "requests"))
    };
    assert_eq!(at(9_990), "closed 99");
    assert_eq!(at(70_090), "open 100");
    assert_eq!(at(70_190), "half-open 101");
    assert_eq!(at(75_000), "open 110");
}

#[test]
fn with_its_own_breaker_the_healthy_shard_goes_on_serving() {
    let text =
        happens_before::catalogue::find("one-breaker-for-all-shards").expect("it exists").text;
    let run = play_unjudged(&text.replace(" with bug one-breaker-for-all-shards", ""));
    assert_eq!(field(&run, "n1", "database-breaker"), "closed open");
}

#[test]
fn isolation_is_not_judged_once_a_dependency_has_held_every_worker_without_a_bulkhead() {
    let isolation = |lines: &str| {
        let run = play(&format!(
            "protocol breaker\nnodes 1\nlatency 1ms\nset workers 4\nset bulkhead 2\n\
             set payment-time 8s\nclient c1\n{lines}\nend 3s"
        ));
        run.world().judgement(Invariant::Isolation.index(), run.time_us())
    };
    assert_matches!(isolation(""), Judgement::Holds(_));
    for lines in ["at 0s set bulkhead 0", "at 0s set bulkhead 4", "at 1s set bulkhead 0"] {
        assert_matches!(isolation(lines), Judgement::NotJudged(_), "{lines}");
    }
}

#[test]
fn only_a_successful_request_that_began_after_the_event_is_progress() {
    let progress = |lines: &str| {
        let run = play_unjudged(&format!(
            "protocol breaker\nnodes 1\nlatency 1ms\nset database-time 300ms\n\
             set service-times constant\nclient c1\nat 1s heal core\n{lines}\nend 4s\n\
             expect progress within 2s of core"
        ));
        run.verdicts().into_iter().find(|verdict| verdict.fails).map(|verdict| verdict.detail)
    };
    assert_eq!(progress(""), None);
    for lines in ["at 999ms set rate 0", "set error-percent 100", "at 1s cut c1->n1"] {
        let detail = progress(lines).expect(lines);
        assert!(detail.contains("has succeeded"), "{lines}: {detail}");
    }
}

#[test]
#[ignore = "long: many random runs for each bug"]
fn random_runs_find_every_bug() {
    random_runs_find("breaker", Rule::TABLE, 0..400);
}
