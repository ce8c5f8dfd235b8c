//! Replication, failover, queues and effects, and what the checks say about them.

use super::*;
use crate::testing::{explanations, field};

fn replicated(lines: &str) -> Run {
    let base = format!(
        "{STORE}; on app view: get db replica; on app edit: put db; set db replicas 1
        set db failover-after 300ms; set app timeout 200ms; set users read-back 100ms; end 5s"
    );
    passes(&base, lines)
}

#[test]
fn asynchronous_failover_loses_the_writes_in_the_lag() {
    let run = replicated(
        "set db failover on; set db lag 300ms; at 1s crash db-primary
        expect violated no acknowledged write is lost; expect errors = 0 from 2s to 5s",
    );
    let cause = &explanations(run.text())[0];
    assert!(cause.ends_with("db-replica became the primary without it."), "{cause}");
}

#[test]
fn synchronous_failover_there_and_back_loses_nothing() {
    let run = replicated(
        "set db failover on; set db replication sync; at 1s isolate db-primary; at 2s heal
        at 3s crash db-replica; expect errors = 0 from 4s to 5s; expect stale-reads = 0
        expect no acknowledged write is lost",
    );
    assert_eq!(field(&run, "db-monitor", "primary"), "db-primary");
}

#[test]
fn without_failover_a_synchronous_write_waits_for_its_replica() {
    replicated(
        "set db replication sync; at 1s crash db-replica; at 3s restart db-replica
        expect app->db availability = 0% from 2s to 3s; expect errors = 0 from 4s to 5s",
    );
}

#[test]
fn a_replica_catches_up_after_a_cut_and_after_losing_its_disk() {
    let base = "set db lag 0ms; set users keys 20; latency 0ms";
    let fresh = "expect stale-reads = 0 from 3500ms to 5s";
    replicated(&format!(
        "{base}; at 1s cut db-primary--db-replica; at 3s heal; {fresh}
        expect db lag > 1500ms from 2s to 3s; expect db replica stale-reads > 50"
    ));
    replicated(&format!("{base}; at 2s wipe db-replica; at 3s restart db-replica; {fresh}"));
}

#[test]
fn a_wiped_database_does_not_count_as_durable() {
    let base = format!("{STORE}; on app edit: put db; at 1s wipe db; end 2s");
    let verdict =
        verdict_on("Durability", &scenario(&base, "expect no acknowledged write is lost"));
    assert!(verdict.starts_with("unknown") && verdict.contains("lost its disk"), "{verdict}");
    passes(&base, "at 1500ms restart db; expect violated no acknowledged write is lost");
}

#[test]
fn leases_stop_a_slow_reader_from_caching_an_old_value() {
    let base = format!(
        "{STORE}; part cache cache; on app edit: put db, delete cache; end 3s
        on app view: get cache, else get db, work 30ms, fill cache
        set users keys 5; set max-staleness 0ms"
    );
    let run = passes(&base, "expect violated staleness is bounded");
    let trace = &run.traces()[0];
    assert!(run.violations()[0].statement.ends_with(&format!("(request {}).", trace.name)));
    let rows = trace.actual.spans.iter().map(|it| (&*it.label, it.depth, &*it.chip.text));
    let expected = [("users", 0, "stale"), ("call app", 1, "ok"), ("get cache", 2, "stale")];
    assert_eq!(rows.collect::<Vec<_>>(), expected);
    passes(&base, "set cache leases on; expect staleness is bounded");
}

#[test]
fn a_write_to_one_database_does_not_make_another_stale() {
    passes(
        STORE,
        "part carts database; on app edit: put carts; on app view: get db; end 2s
        expect stale-reads = 0",
    );
}

#[test]
fn sessions_in_a_cache_are_lost_with_it() {
    let base = "part users users; part app service; part sessions cache; set users read-back 500ms
        request users view -> app; request users login -> app; set users popularity uniform
        on app view: get sessions; on app login: put sessions; end 2s";
    passes(base, "expect users read their own writes");
    passes(
        base,
        "at 1s crash sessions; at 1100ms restart sessions
        expect violated users read their own writes",
    );
}

#[test]
fn a_check_is_not_judged_without_a_promise_or_without_a_case() {
    let verdict = |lines| verdict_on("At-most-once effects", &scenario(APP, lines));
    assert!(verdict("end 1s").starts_with("not judged"));
    let promised = verdict("end 1s; expect effects happen at most once");
    assert_eq!(promised, "not judged: no effects so far");
}

#[test]
fn two_steps_are_two_effects_but_a_fallback_repeats_one() {
    let base = format!("{APP}; part bank third-party; part other third-party; end 1s");
    passes(
        &base,
        "on app view: call bank, call bank times 2, call other
        expect effects happen at most once",
    );
    passes(
        &base,
        "on app view: call bank, else call other; set app->bank timeout 50ms
        set bank idempotency on; expect violated effects happen at most once",
    );
}

/// Twenty messages in the first second.
const JOBS: &str = "part users users; part jobs queue; part mailer worker; part smtp third-party
    request users order -> jobs; on mailer jobs: call smtp, work 100ms; set jobs redeliver-after 1s
    set users rate 20; set users arrivals even; at 1010ms set users rate 0; end 5s";

#[test]
fn a_workers_crash_causes_redelivery_and_repeats_effects_without_a_key() {
    let base = format!(
        "{JOBS}; at 800ms crash mailer; at 2s restart mailer
        expect every message is processed; expect jobs lag > 1s"
    );
    passes(&base, "expect violated effects happen at most once");
    passes(
        &base,
        "set smtp idempotency on; expect effects = 20; expect effects happen at most once",
    );
}

#[test]
fn every_worker_part_gets_every_message() {
    passes(
        JOBS,
        "part auditor worker; on auditor jobs: call smtp; set auditor instances 3
        set smtp idempotency on; expect auditor requests = 20; expect effects = 40",
    );
}

#[test]
fn only_a_durable_queue_keeps_its_backlog_through_a_crash() {
    let base = format!("{JOBS}; at 1ms crash mailer; at 1500ms crash jobs; at 2s restart all");
    passes(&base, "expect every message is processed; expect effects = 20");
    passes(&base, "set jobs durable off; expect violated every message is processed");
}

#[test]
fn a_message_that_keeps_failing_becomes_a_dead_letter() {
    passes(
        JOBS,
        "set smtp errors 100%; set jobs max-deliveries 3; expect dead-letters = 20
        expect mailer requests = 60; expect violated every message is processed",
    );
}

#[test]
fn a_backlog_is_neither_processed_nor_lost() {
    let text = scenario(JOBS, "at 500ms crash mailer; expect every message is processed");
    let verdict = verdict_on("At-least-once processing", &text);
    assert!(verdict.starts_with("unknown") && verdict.contains("yet to process"), "{verdict}");
}

fn cached(lines: &str) {
    passes(&format!("{STORE}; part cache cache; set users read-back 100ms; end 2s"), lines);
}

#[test]
fn a_put_after_a_miss_is_a_fill_and_a_fill_after_a_write_stores_it() {
    cached(
        "on app view: get cache, else get db, put cache; on app edit: put db
        expect violated users read their own writes",
    );
    cached("on app view: get cache, else get db, fill cache; on app edit: put db, fill cache
        set users popularity uniform; expect users read their own writes; expect cache hit-ratio > 30%");
}

#[test]
fn a_write_to_a_cache_must_also_show_in_the_database_behind_it() {
    cached(
        "on app view: get cache, else get db; on app edit: put cache; set cache ttl 10ms
        expect violated users read their own writes",
    );
}

#[test]
fn of_two_stores_that_stand_in_for_each_other_the_newer_value_counts() {
    let base = format!("{STORE}; part spare database; on app edit: put db, else put spare; end 2s");
    passes(&base, "on app view: get db and get spare; expect stale-reads = 0");
    passes(&base, "on app view: get db, else get spare; at 1s kill db; expect stale-reads > 0");
}

#[test]
fn a_fallback_matches_effects_by_their_third_party() {
    let base = format!("{APP}; part bank third-party; part mail third-party; end 1s");
    passes(
        &base,
        "on app view: call mail and call bank, else call bank; set mail errors 100%
        expect violated effects happen at most once",
    );
    passes(
        &base,
        "on app view: call bank, else call mail and call bank; set app->bank timeout 50ms
        set bank idempotency on; expect effects happen at most once",
    );
}

#[test]
fn a_long_visibility_timeout_hides_neither_a_dead_worker_nor_a_loss() {
    let base =
        JOBS.replace("redeliver-after 1s", "redeliver-after 30s") + "; at 900ms crash mailer";
    let verdict = verdict_on(
        "At-least-once processing",
        &scenario(&base, "expect every message is processed"),
    );
    assert!(verdict.starts_with("unknown"), "{verdict}");
    passes(
        &base,
        "set jobs durable off; at 3s crash jobs; expect violated every message is processed",
    );
}

#[test]
fn a_dead_replica_has_lag_long_before_it_is_given_up() {
    passes(
        STORE,
        "on app edit: put db; set db replicas 1; set db failover on; set db failover-after 60s
        at 1s crash db-replica; end 3s; expect db lag > 1500ms",
    );
}
