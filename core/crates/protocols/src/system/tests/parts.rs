//! Load, admission, scaling, caches and the CDN.

use super::*;

#[test]
fn a_ramp_reaches_its_rate_evenly() {
    passes(
        APP,
        "set users rate 0; set users arrivals even; set users ramp 4s
        at 1s set users rate 200; end 6s; expect requests >= 98 from 0s to 3s
        expect requests <= 100 from 0s to 3s; expect load = 200 from 5s to 6s",
    );
}

#[test]
fn closed_load_follows_the_response_time_law() {
    passes(
        APP,
        "set users load closed; set users users 10; set users think-time 150ms
        set users arrivals even; set app time 100ms; set app distribution constant; latency 0ms
        at 2s set users users 5; at 4s set users users 20; end 6s; expect load = 40 from 1s to 2s
        expect load = 20 from 3s to 4s; expect load = 80 from 5s to 6s",
    );
}

#[test]
fn under_overload_lifo_and_shedding_keep_the_goodput_that_fifo_loses() {
    let base = format!(
        "{APP}; set app workers 1; set app time 20ms; set app distribution constant
        set app queue 50; set users timeout 500ms; set users arrivals even; set warm-up 2s; end 4s
        expect app utilisation = 100%"
    );
    passes(
        &base,
        "expect throughput = 0; expect app max-queue-length = 50; expect app refused > 90",
    );
    passes(&base, "set app order lifo; expect throughput >= 49");
    passes(&base, "set app shed-after 100ms; expect throughput >= 49; expect p99 < 150ms");
}

#[test]
fn a_rate_limit_passes_its_quota() {
    passes(
        APP,
        "set app rate-limit 30; set warm-up 1s; end 5s
        expect throughput = 30; expect app refused > 200",
    );
}

#[test]
fn an_autoscaler_adds_instances_after_their_start_up_and_removes_them_later() {
    passes(
        APP,
        "set app workers 2; set app time 30ms; set app max-instances 4; set app start-up 2s
        set app scale-in-after 2s; at 10s set users rate 5; end 16s
        expect app instances = 1 from 0s to 3s; expect app instances >= 3 from 8s to 10s
        expect errors = 0 from 8s to 16s; expect app instances = 1 from 15s to 16s",
    );
}

#[test]
fn a_cache_is_empty_after_a_restart_and_after_its_ttl() {
    let base = format!("{APP}; part cache cache; part db database; set users keys 1; end 3s
        on app view: get cache, else get db, fill cache; set users rate 10; set users arrivals even");
    passes(&base, "expect db requests = 1");
    passes(&base, "at 1050ms crash cache; at 1060ms restart cache; expect db requests = 2");
    passes(&base, "set cache ttl 1s; expect db requests = 3");
}

#[test]
fn only_the_keys_that_miss_go_to_the_database() {
    passes(
        APP,
        "part cache cache; part db database; set users keys 2; set cache shards 3
        on app view: get cache times 5, else get db times 5, fill cache
        set users rate 10; set users arrivals even; end 3s; expect db requests = 6",
    );
}

const CDN: &str = "part users users; part edge cdn; part app service; part db database
    request users view -> edge -> app; on app view: get db; set users keys 1; set edge instances 2";

#[test]
fn a_cdn_collapses_requests_and_can_outlast_its_origin() {
    passes(CDN, "set app time 200ms; end 3s; expect app requests = 2");
    let outage = format!("{CDN}; set edge ttl 1s; at 500ms kill app; end 3s");
    passes(&outage, "expect availability = 0% from 2s to 3s");
    passes(&outage, "set edge stale-if-error 5s; expect errors = 0");
}

#[test]
fn only_a_purge_reaches_every_edge() {
    let base = format!("{CDN}; request users edit 5% -> edge -> app; end 3s");
    passes(&base, "on app edit: put db; expect edge stale-reads > 10");
    passes(&base, "on app edit: put db, delete edge; expect stale-reads = 0");
}

#[test]
fn the_largest_design_runs() {
    let mut lines = String::from("part users users; request users view -> s1; set users rate 20");
    for number in 1..100 {
        lines += &format!("; part s{number} service; set s{number} instances 6");
        if number < 50 {
            lines +=
                &format!("; on s{number} any: call s{} and call s{}", 2 * number, 2 * number + 1);
        }
    }
    passes(&lines, "end 1s; expect instances = 594; expect availability = 100%");
}

#[test]
fn requests_that_hang_until_the_end_count_as_failed() {
    passes(
        APP,
        "set users timeout 30s; at 1s crash app; end 8s; expect availability < 25%
        expect p99 > 6s; expect availability = 100% from 0s to 1s",
    );
}

#[test]
fn a_p99_applies_to_a_steps_own_time() {
    passes(
        APP,
        "on app view: work 100ms; set app p99 300ms; end 9s; expect p99 > 250ms; expect p99 < 360ms",
    );
}

#[test]
fn an_autoscaler_makes_up_for_its_only_instance() {
    passes(
        APP,
        "set app max-instances 3; set app start-up 1s; set users health-check 200ms
        at 1s crash app-1; end 8s; expect availability = 100% from 7s to 8s",
    );
}

#[test]
fn a_worker_that_does_not_block_takes_more_messages() {
    passes(
        "part users users; part jobs queue; part mailer worker; part smtp third-party",
        "request users order -> jobs; on mailer jobs: work 1ms, call smtp; set mailer workers 1
        set mailer blocking off; end 2s; expect mailer throughput > 80",
    );
}

#[test]
fn a_setting_that_needs_another_gets_a_warning() {
    let warnings = |lines: &str| play(&scenario(APP, lines)).warnings();
    let idle = "end 10ms; set app burst 5; set users->app backoff 1s";
    let expected = [
        (6, "burst does nothing without a rate-limit".into()),
        (7, "backoff does nothing without further attempts".into()),
    ];
    assert_eq!(warnings(idle), expected);
    assert_eq!(warnings(&format!("{idle}; at 5ms set app rate-limit 9; set users attempts 2")), []);
}
