//! Values that follow from theory, and agreement with the single protocols.

use super::business::{LIKES, ORDERS, counted, whole};
use super::*;
use crate::test_seeds::test_seeds;
use happens_before_sim::design::{Metric, Period, Subject};

/// A mean over independent runs, and its standard error.
fn estimate(text: &str, measure: impl Fn(&Run) -> f64) -> (f64, f64) {
    let seeds = test_seeds(36);
    std::println!("seeds {seeds:?}");
    let values: Vec<f64> =
        seeds.map(|seed| measure(&play(&format!("{text}\nseed {seed}")))).collect();
    let count = values.len() as f64;
    let mean = values.iter().sum::<f64>() / count;
    let variance = values.iter().map(|it| (it - mean) * (it - mean)).sum::<f64>() / (count - 1.0);
    (mean, libm::sqrt(variance / count))
}

#[track_caller]
fn assert_agree((measured, error): (f64, f64), (expected, other_error): (f64, f64)) {
    let allowed = 3.0 * libm::hypot(error, other_error);
    std::println!("{measured:.1}, expected {expected:.1} ± {allowed:.1}");
    assert!((measured - expected).abs() <= allowed);
    assert!(allowed < expected / 5.0, "the runs are too short to tell");
}

fn of(subject: Subject, metric: Metric) -> impl Fn(&Run) -> f64 {
    move |run| run.measure_design(subject, metric, Period::Run).expect("measured") as f64
}

/// Each write takes effect 20 ms after its read.
fn likes(changes: &str, rate: u64) -> String {
    let lines = format!(
        "table likes in db keys 1 changes {changes}; set users rate {rate}; latency 0ms; disk 0ms
        set db time 20ms; set db distribution constant; at 10s set users rate 0; end 11s"
    );
    scenario(LIKES, &lines)
}

#[test]
fn a_plain_counter_grows_by_r_over_1_plus_rd() {
    for rate in [20, 50, 150] {
        let grown = |run: &Run| {
            assert_eq!(counted(run, "db") > 0, whole(run, Metric::LostUpdates) > 0);
            counted(run, "db") as f64 / 10.0
        };
        assert_agree(
            estimate(&likes("plain", rate), grown),
            (rate as f64 / (1.0 + rate as f64 * 0.02), 0.0),
        );
    }
}

#[test]
fn conditional_writes_refuse_as_many_and_lose_none() {
    let grown = |run: &Run| {
        assert_eq!(counted(run, "db") + whole(run, Metric::Errors), whole(run, Metric::Requests));
        assert_eq!(whole(run, Metric::LostUpdates), 0);
        counted(run, "db") as f64 / 10.0
    };
    assert_agree(estimate(&likes("conditional", 50), grown), (25.0, 0.0));
}

#[test]
fn a_tenth_of_charges_have_no_order_and_a_hundredth_no_refund_either() {
    let percent = |run: &Run| {
        100.0 * whole(run, Metric::Incomplete) as f64 / whole(run, Metric::Effects) as f64
    };
    let lines = "set db errors 10%; at 10s set users rate 0; end 11s";
    assert_agree(estimate(&scenario(ORDERS, lines), percent), (10.0, 0.0));
    let lines =
        format!("{lines}; on app buy failure: undo bank; set bank errors 10%; set users rate 400");
    assert_agree(estimate(&scenario(ORDERS, &lines), percent), (1.0, 0.0));
}

#[test]
fn three_stages_in_tandem_take_60_ms() {
    let mut lines = String::from("request users job -> a -> b -> c; set users rate 50");
    for (stage, time) in [("a", "10ms"), ("b", "12.5ms"), ("c", "5ms")] {
        lines += &format!("; part {stage} service; set {stage} time {time}; set {stage} workers 1");
        lines += &format!("; set {stage} blocking off");
    }
    let text = scenario("part users users; latency 0ms; set warm-up 2s; end 30s", &lines);
    assert_agree(estimate(&text, of(Subject::Whole, Metric::MeanLatency)), (60_000.0, 0.0));
}

#[test]
fn ten_parallel_calls_take_as_long_as_the_slowest() {
    let lines = "part leaf service; on app view: call leaf times 10; set app time 0ms
        set leaf time 10ms; set leaf workers 1000; set users rate 10; latency 0ms; end 20s";
    assert_agree(
        estimate(&scenario(APP, lines), of(Subject::Whole, Metric::MeanLatency)),
        (29_290.0, 0.0),
    );
}

#[test]
fn three_layers_of_three_attempts_make_27_calls() {
    passes(
        "part users users; part a service; part b service; part c service; part db database",
        "request users view -> a -> b -> c -> db; set db errors 100%
        set a attempts 3; set b attempts 3; set c attempts 3; set a timeout 9s; set b timeout 9s
        set users rate 1; set users arrivals even; at 1500ms set users rate 0; end 20s
        expect requests = 1; expect db requests = 27",
    );
}

#[test]
fn a_cache_of_a_quarter_of_the_keys_has_a_quarter_of_the_hits() {
    let lines =
        "part cache cache; part db database; on app view: get cache, else get db, fill cache
        set users keys 1000; set users popularity uniform; set cache size 250
        latency 0ms; set warm-up 4s; end 12s";
    assert_agree(
        estimate(&scenario(APP, lines), of(Subject::Part(2), Metric::HitRatio)),
        (250_000.0, 0.0),
    );
}

#[test]
fn a_replica_500_ms_behind_is_always_stale_after_200_ms_and_never_after_800_ms() {
    let design = "part users users; part app service; part db database; latency 0ms
        request users view 0.0001% -> app; request users edit -> app
        on app view: get db replica; on app edit: put db; set db replicas 1; set db lag 500ms
        set users rate 1; set users arrivals even; at 50500ms set users rate 0; end 55s
        expect db replica requests = 50; expect db lag = 500ms";
    passes(
        design,
        "set users read-back 200ms; expect stale-reads = 50
        expect violated users read their own writes",
    );
    passes(
        design,
        "set users read-back 800ms; expect stale-reads = 0
        expect users read their own writes",
    );
}

#[test]
fn log_normal_times_have_their_median_and_p99() {
    let text = scenario(APP, "set app time 10ms; set app p99 80ms; latency 0ms; end 15s");
    assert_agree(estimate(&text, of(Subject::Whole, Metric::P50)), (10_000.0, 0.0));
    assert_agree(estimate(&text, of(Subject::Whole, Metric::P99)), (80_000.0, 0.0));
}

/// Both runs are measured by the simulator's own meter.
#[track_caller]
fn assert_same(design: &str, single: &str, measure: impl Fn(&Meter) -> Option<u64>) {
    let measure = |run: &Run| {
        measure(run.world().members.meter().expect("a meter")).expect("measured") as f64
    };
    let [ours, theirs] = [design, single]
        .map(|text| estimate(&format!("{text}; latency 1ms; end 15s").replace(';', "\n"), measure));
    assert_agree(ours, theirs);
}

fn mean_latency(meter: &Meter) -> Option<u64> {
    meter.read(Measure::OverallMeanLatency, 0)
}

#[test]
#[cfg(protocol = "retries")]
fn a_design_agrees_with_retries() {
    let design = scenario(
        APP,
        "set users rate 50; set users attempts 3; set users timeout 1s
        set app workers 4; set app time 40ms; set app errors 20%",
    );
    let single = "protocol retries; nodes 1; client c1; set rate 50; set error-percent 20
        set retry-budget off; set deadlines off";
    assert_same(&design, single, mean_latency);
    assert_same(&design, single, |meter| Some(meter.total(Measure::Retries)));
}

#[test]
#[cfg(protocol = "balancer")]
fn a_design_agrees_with_balancer() {
    for policy in ["round-robin", "two-choices"] {
        let lines = format!(
            "request users view -> gateway -> app; set users rate 50; set gateway policy {policy}
            set app instances 4; set app workers 1; set app queue 20; set app time 40ms"
        );
        let design = scenario("part users users; part gateway balancer; part app service", &lines);
        let single = format!("protocol balancer; nodes 4; client c1; set policy {policy}");
        assert_same(&design, &single, mean_latency);
    }
}

#[test]
#[cfg(protocol = "cache")]
fn a_design_agrees_with_cache() {
    // There, the application is the client, so its link to the users takes no time.
    let design = scenario(
        APP,
        "part cache cache; part db database
        on app view: get cache, else get db, fill cache; set app time 0ms
        latency users->app 0ms; latency app->users 0ms; set users rate 50; set users keys 200
        set users popularity uniform; set cache size 80; set db workers 4; set db time 20ms",
    );
    let single = "protocol cache; nodes 1; client c1; set rate 50; set keys 200; set capacity 80";
    assert_same(&design, single, mean_latency);
}
