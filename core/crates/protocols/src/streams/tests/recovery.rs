//! Crashes of every role, and disks that are lost.

use super::*;
use crate::test_seeds::random_seeds;

/// Two sensors give 100 readings each, with values that add up to 20,100.
fn hundreds(settings: &str) -> String {
    let mut text = format!(
        "protocol streams\nlatency 5ms..20ms\ndisk 5ms..15ms\nset window 3600s\n\
         set idle-timeout 0s\n\
         set retry-interval 60ms\nset checkpoint-interval 150ms\nset flush-interval 90ms\n\
         client c1\nclient c2\nat 3s c1 watermark end\nat 3s c2 watermark end\nend 5s\n{settings}\n"
    );
    for value in 1..=200 {
        text += &format!("at {}ms c{} measure {value}\n", 10 * value, 1 + value % 2);
    }
    text
}

#[test]
fn each_reading_counts_once_whichever_server_crashes() {
    for seed in random_seeds(0..24) {
        let (node, at_ms) = (["n1", "n2", "all"][seed as usize % 3], 400 + 113 * (seed % 24));
        let run = play(&hundreds(&format!(
            "seed {seed}\nset forward {}\nloss 10%\nduplicate 10%\nreorder 10%\n\
             at {at_ms}ms crash {node}\nat {}ms restart {node}",
            ["readings", "partials"][seed as usize % 2],
            at_ms + 100
        )));
        assert_eq!(violated(&run), [""; 0], "seed {seed}");
        assert_eq!(field(&run, "n1", "published"), "20100", "seed {seed}");
        assert_eq!(field(&run, "n2", "stored"), "0", "seed {seed}");
    }
}

#[test]
fn a_sensor_that_restarts_goes_on_measuring() {
    let lines = ["c1 measure 1", "crash c1", "restart c1", "c1 measure 2", "c1 watermark end"];
    assert_eq!(field(&feed(1, "set window 60s", &lines), "n1", "sums"), "3");
}

#[test]
fn a_lost_disk_loses_readings() {
    for node in ["n1", "n2"] {
        let faults =
            format!("at 900ms cut n1--n2\nat 1s wipe {node}\nat 1100ms restart {node}\nat 2s heal");
        let run = play(&hundreds(&faults));
        assert!(violated(&run).contains(&"Exactly-once processing"), "{node}");
    }
}

#[test]
fn a_result_is_published_only_once_it_is_on_disk() {
    let text = "protocol streams\nnodes 2\nlatency 1ms\ndisk 100ms\nclient c1\n\
                at 0s c1 measure 7\nat 1s c1 watermark 2s\n";
    let published = |end: &str| field(&play(&format!("{text}end {end}")), "n1", "published");
    assert_eq!([published("1150ms"), published("1250ms")], ["none", "7"]);
}

#[test]
fn state_stays_bounded_in_a_long_run() {
    let run = play(include_str!("steady.hb"));
    let number = |node, name| field(&run, node, name).parse::<u64>().expect("a number");
    assert!(number("n1", "counted") > 500 && number("n1", "open") <= 3);
    assert!(["n2", "n3", "n4"].iter().all(|gateway| number(gateway, "stored") < 30));
}

/// The window loses its only reading, and the run ends long before it would expire.
#[test]
fn a_missing_result_is_noticed_at_once() {
    let run = play(
        "protocol streams with bug positions-apart\nnodes 2\nset allowed-lateness 3600s\n\
         client c1\nat 1s c1 measure 7\nat 2s crash n1\nat 3s restart n1\n\
         at 4s c1 watermark 2s\nend 5s",
    );
    assert!(violated(&run).contains(&"Batch equivalence"));
}

#[test]
fn the_first_scenario_gets_over_a_lost_gateway_before_it_ends() {
    let text = include_str!("../scenarios/event-time-windows.hb");
    assert_eq!(field(&play(&format!("{text}at 12s cut n1--n3")), "n1", "results"), "4");
}
