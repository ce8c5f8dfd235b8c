//! Outside values, recovery and the picture.

mod book;
mod flink;
mod picture;
mod recovery;

use super::rules::Rule;
use super::time;
use crate::kit::*;
use crate::testing::play_unjudged;
use crate::testing::{field, play, random_runs_find, violated};
use alloc::format;
use happens_before::run::Run;

/// Plays these operations a second apart, with explicit watermarks unless the settings differ.
/// Sensor c1 is at gateway n2, and so on.
fn feed(gateways: u16, settings: &str, operations: &[&str]) -> Run {
    let mut draft = Draft::new("protocol streams\nset watermarks explicit\nset idle-timeout 0s");
    draft.put(format!("nodes {}", gateways + 1));
    (1..=gateways).for_each(|sensor| draft.put(format!("client c{sensor}")));
    settings.lines().for_each(|line| draft.put(line));
    (1..).zip(operations).for_each(|(second, it)| draft.put(format!("at {second}s {it}")));
    draft.put(format!("end {}s", operations.len() + 1));
    let run = play(&draft.to_string());
    assert_eq!(run.without_effect(), []);
    assert_eq!(violated(&run), [""; 0]);
    run
}

#[test]
fn random_runs_find_every_bug() {
    random_runs_find("streams", Rule::TABLE, 0..200);
}

#[test]
fn event_times_can_be_written_in_several_ways() {
    for text in ["144000ms", "144s", "2m24s", "2min24s", "2:24", "0:02:24", "2.4m", "0.04h"] {
        assert_eq!(time::parse(text), Some(144_000), "{text}");
    }
    let huge = "99999999999999999";
    for text in [
        "",
        "1:60",
        "s",
        "144",
        "-1s",
        "2m24",
        "1.5ms",
        "1:",
        "1:2:3:4",
        "5x",
        "٣s",
        huge,
        &format!("{huge}h"),
    ] {
        assert_eq!(time::parse(text), None, "{text}");
    }
}

#[test]
fn a_bad_argument_is_reported() {
    for operation in ["measure x", "measure 1000000001", "measure 1 soon", "watermark later"] {
        let text = format!("protocol streams\nclient c1\nat 1s c1 {operation}");
        let run = play(&text);
        assert!(run.without_effect()[0].1.contains("missing or invalid"), "{operation}");
        assert!(run.operations().is_empty(), "{operation}");
    }
}

#[test]
fn extreme_values_are_summed_and_drawn() {
    let operations = [
        "c1 measure -1000000000 0ms",
        "c1 measure 1000000000 1000000000000000ms",
        "c1 watermark end",
        "c1 measure 1",
    ];
    for window in ["1ms", "3600s"] {
        for forward in ["readings", "partials"] {
            let settings = format!(
                "set window {window}\nset forward {forward}\nset allowed-lateness 3600s\n\
                 set watermarks bounded\nset out-of-orderness 3600s\nat 0s step c1 by -3600s"
            );
            let run = feed(1, &settings, &operations);
            assert_eq!(field(&run, "n1", "sums"), "-1000000000 1000000000");
            assert_eq!(field(&run, "n1", "dropped"), "1");
            assert!(!run.diagram().figure.is_empty());
        }
    }
}

#[test]
fn partial_sums_give_the_true_mean_and_a_mean_of_means_does_not() {
    let text = include_str!("../scenarios/average-of-averages.hb");
    assert_eq!(field(&play(text), "n1", "means"), "60");
    assert_eq!(
        field(&play_unjudged(&text.replace(" with bug average-of-averages", "")), "n1", "means"),
        "40"
    );
}

#[test]
fn a_mean_is_rounded_to_the_nearest_thousandth() {
    for (sign, mean) in [("", "6.667"), ("-", "-6.667")] {
        let ten = format!("c1 measure {sign}10 0s");
        let run = feed(1, "", &[&ten, &ten, "c1 measure 0 0s", "c1 watermark end"]);
        assert_eq!(field(&run, "n1", "means"), mean);
    }
}

#[test]
fn partial_sums_change_the_bytes_but_not_the_results() {
    let [readings, partials] = ["readings", "partials"].map(|forward| {
        play(&format!(
            "protocol streams\nnodes 2\nlatency 10ms\nset forward {forward}\n\
             client c1 every 100ms measure 3\nend 9s"
        ))
    });
    assert_eq!(field(&readings, "n1", "results"), "4");
    assert_eq!(field(&readings, "n1", "sums"), field(&partials, "n1", "sums"));
    // A batch has a header of 40 bytes, a partial sum of 24 and a watermark of 8.
    assert_eq!(field(&partials, "n2", "bytes"), (48 + 4 * 72).to_string());
    assert!(field(&readings, "n2", "bytes").parse::<u64>().expect("a number") > 5_000);
}

#[test]
fn a_quiet_gateway_flushes_its_partial_sum() {
    let settings = "set forward partials\nset flush-interval 1500ms\nset window 60s";
    let counted = |operations| field(&feed(1, settings, operations), "n1", "counted");
    assert_eq!(counted(&["c1 measure 1"]), "0");
    assert_eq!(counted(&["c1 measure 1", "c1 measure 2"]), "2");
}

#[test]
fn a_capped_watermark_ignores_a_fast_sensor_clock() {
    let text = include_str!("../scenarios/fast-sensor-clock.hb");
    assert_eq!(
        field(&play_unjudged(&format!("{text}set watermarks capped")), "n1", "dropped"),
        "0"
    );
}

#[test]
fn a_sensor_with_a_full_buffer_gives_up_on_new_readings() {
    let run = play(
        "protocol streams\nnodes 2\nset window 10s\nset sensor-buffer 2\nclient c1\n\
         at 0s crash n2\nat 1s c1 measure 1\nat 2s c1 measure 2\nat 3s c1 measure 4\n\
         at 4s restart n2\nat 7s c1 measure 8\nat 8s c1 watermark end\nend 10s",
    );
    assert_eq!(violated(&run), [""; 0]);
    assert_eq!((run.counts().given_up, &*field(&run, "n1", "sums")), (1, "11"));
}
