//! Steps, and the settings of calls.

use super::*;

/// Ten requests a second, whose times are exact. `app` calls `api`, which takes 50 ms.
const CHAIN: &str = "part users users; part app service; part api service; latency 0ms
    request users view -> app; set users rate 10; set users arrivals even
    set app time 0ms; set app distribution constant; set api time 50ms; set api distribution constant";

#[test]
fn steps_add_up_in_sequence_and_overlap_in_parallel() {
    passes(CHAIN, "on app view: call api, work 20ms, call api; end 1s; expect p50 = 120ms");
    passes(CHAIN, "on app view: call api and work 70ms and call api; end 1s; expect p50 = 70ms");
}

#[test]
fn a_fallback_runs_only_after_a_failure() {
    passes(CHAIN, "on app view: call api, else work 5ms; set app timeout 60ms; at 1s crash api
        end 2s; expect errors = 0; expect p99 = 50ms from 0s to 1s; expect p50 = 65ms from 1s to 2s");
}

#[test]
fn an_optional_call_may_fail() {
    let lines =
        "on app view: call api; set api errors 100%; at 1s set app->api required off; end 2s
        expect availability = 0% from 0s to 1s; expect availability = 100% from 1s to 2s";
    passes(CHAIN, lines);
}

#[test]
fn a_crash_costs_the_timeout_and_a_kill_does_not() {
    passes(CHAIN, "on app view: call api; at 10ms crash api; end 2s; expect p50 = 1s");
    passes(
        CHAIN,
        "on app view: call api; at 10ms kill api; end 2s; expect p50 = 0ms; expect errors > 15",
    );
}

#[test]
fn a_hedge_and_a_retry_go_to_another_instance() {
    let base = format!(
        "{CHAIN}; on app view: call api; set api instances 2; set app policy random
        at 10ms crash api-1; end 3s; expect errors = 0"
    );
    passes(&base, "set app hedge-after 60ms; expect p99 <= 110ms; expect p99 > 108ms");
    passes(&base, "set app attempts 2; set app timeout 60ms; expect retries > 5");
}

#[test]
fn the_budget_stops_retries_after_five_failures() {
    passes(
        CHAIN,
        "on app view: call api; set api errors 100%; set app attempts 3
        set app retry-budget on; end 3s; expect retries <= 4; expect retries > 0",
    );
}

#[test]
fn a_breaker_opens_after_twenty_failures_and_closes_again() {
    passes(
        CHAIN,
        "on app view: call api; set api errors 100%; set app breaker on
        at 3s set api errors 0%; end 6s; expect api requests = 20 from 0s to 4s
        expect app->api refused = 20; expect errors = 0 from 4250ms to 6s",
    );
}

#[test]
fn a_bulkhead_keeps_workers_free() {
    passes(
        CHAIN,
        "on app view: call api; set app bulkhead 3; at 10ms pause api; end 950ms
        expect app->api requests = 3; expect app->api refused = 6",
    );
}

#[test]
fn equal_reads_share_a_call_and_writes_do_not() {
    let base = format!(
        "{CHAIN}; on app view: call api; set app combine-reads on; set users keys 1
        at 1ms set api time 450ms; part db database; set db time 0ms; end 2050ms"
    );
    passes(&base, "on api view: get db; expect api requests = 4");
    passes(&base, "on api view: put db; expect api requests = 20");
}

#[test]
fn nobody_starts_work_after_the_deadline() {
    let base =
        format!("{CHAIN}; on app view: work 200ms, call api; set users timeout 100ms; end 1s");
    passes(&base, "expect api requests > 5");
    passes(&base, "set users deadline on; expect api requests = 0");
}

#[test]
fn a_call_to_another_region_crosses_twice() {
    passes(
        CHAIN,
        "on app view: call api; part eu region; part us region; set users region eu
        set app region eu; set api region us; end 1s; expect p50 = 130ms",
    );
}

#[test]
fn health_checks_eject_and_readmit_an_instance() {
    passes(
        CHAIN,
        "on app view: call api; set api instances 2; set app health-check 200ms
        set app timeout 100ms; at 1s crash api-1; at 3s restart api-1; at 4s crash api-2; end 6s
        expect errors > 0 from 1s to 2s; expect errors = 0 from 2s to 4s
        expect availability = 100% from 5s to 6s",
    );
}

#[test]
fn a_callback_with_another_type_of_request_ends() {
    let load = "set users rate 10; set users arrivals even; at 1s set users rate 0; end 2s";
    passes(
        &format!("{APP}; {load}; part jobs queue; part encoder worker; part db database"),
        "on app view: publish jobs; on encoder jobs: call app finished; on app finished: put db
        expect encoder->app requests = 10; expect db requests = 10; expect errors = 0
        expect every message is processed; expect no acknowledged write is lost",
    );
    passes(
        &format!("{APP}; {load}"),
        "on app view: call app inner; expect app requests = 20; expect errors = 0",
    );
}
