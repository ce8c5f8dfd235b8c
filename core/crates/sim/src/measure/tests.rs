use super::*;

const NODE: NodeId = NodeId(0);

#[test]
fn rates_cover_the_last_second_and_fall_to_zero() {
    let mut meter = Meter::default();
    assert_eq!(meter.read(Measure::Load, 1_000_000), None);
    (0..200).for_each(|k| meter.observe(NODE, k * 10_000, Observation::Arrival));
    let series = meter.series(Measure::Load, 3_250_000);
    let values: Vec<u64> = series.iter().map(|(_, value)| *value).collect();
    assert_eq!(values, [100, 100, 100, 100, 100, 100, 100, 100, 75, 50, 25, 0, 0]);

    meter.observe(NODE, 3_300_000, Observation::Arrival);
    assert_eq!(meter.series(Measure::Load, 3_300_000), series);
    assert_eq!(meter.total(Measure::Load), 201);
}

#[test]
fn percentiles_are_exact_in_a_sample_and_within_one_percent_overall() {
    let mut meter = Meter::default();
    (1..=1_000).for_each(|k| meter.observe(NODE, k, Observation::Latency(k * 1_000)));
    let read = |measure| meter.read(measure, 1_000_000).expect("there were replies");
    assert_eq!([Measure::P50, Measure::P95, Measure::P99].map(read), [500_000, 950_000, 990_000]);
    assert_eq!([Measure::MeanLatency, Measure::OverallMeanLatency].map(read), [500_500; 2]);
    assert!(read(Measure::OverallP50).abs_diff(500_000) <= 5_000);
    assert!(read(Measure::OverallP99).abs_diff(990_000) <= 9_900);
    assert_eq!(meter.read(Measure::P99, 1_250_000), None);
}

#[test]
fn a_stopped_node_has_no_queue() {
    let mut meter = Meter::default();
    meter.observe(NODE, 0, Observation::QueueDepth(7));
    meter.observe(NodeId(3), 0, Observation::QueueDepth(2));
    meter.stopped(NODE, 300_000);
    assert_eq!(meter.series(Measure::QueueDepth, 500_000), [(250_000, 9), (500_000, 2)]);
}

#[test]
fn only_a_success_tells_when_the_newest_successful_request_began() {
    use Observation::{Arrival, Failure, Latency, Success};
    let mut meter = Meter::default();
    let mut observe = |now_us, observations: &[Observation]| {
        observations.iter().for_each(|it| meter.observe(NODE, now_us, *it));
        meter.newest_success_began_us()
    };
    for now_us in [10, 20, 30, 40] {
        assert_eq!(observe(now_us, &[Arrival]), None);
    }
    assert_eq!(observe(50, &[Latency(10), Failure]), None);
    assert_eq!(observe(60, &[Success, Latency(40)]), Some(20));
    assert_eq!(observe(70, &[Latency(60), Success]), Some(20));
    assert_eq!(observe(80, &[Latency(50), Success, Latency(1), Failure]), Some(30));
}
