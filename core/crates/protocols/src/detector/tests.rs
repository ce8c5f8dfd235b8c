//! Completeness and accuracy, and the cost of a timeout: false suspicions against detection time.

extern crate std;

use super::declare::{Event, Invariant};
use crate::test_seeds::fixed_seeds;
use crate::testing::{play, verdict_on, violated};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

#[test]
fn a_detector_that_never_suspects_and_one_that_always_does_are_both_caught() {
    let text = |timeout: &str, more: &str| {
        let text = format!(
            "protocol detector\nnodes 3\nlatency 30ms\nset heartbeat 75ms\nset timeout {timeout}\n\
             {more}end 5s\n"
        );
        violated(&play(&text))
    };
    assert_eq!(text("250ms", "at 1s crash n3\n"), [""; 0]);
    // The timeout is shorter than the heartbeat interval, so every member is suspected.
    assert!(text("40ms", "").contains(&Invariant::Accuracy.row().formal));
    // A heartbeat sent before the crash arrives long after it.
    let deaf = text("250ms", "delay n3->n1 heartbeat #12 by 950ms\nat 1s crash n3\n");
    assert!(deaf.contains(&Invariant::Completeness.row().formal), "{deaf:?}");
}

/// The "why not" questions at a given time, each with the sentences of its answer.
fn asked(text: &str, time_us: u64) -> Vec<(String, Vec<String>)> {
    let mut run = Run::new(text).expect("parses");
    run.seek(time_us);
    let sentences = |one: crate::world::WhyNot| {
        (one.question, one.because.into_iter().map(|because| because.sentence).collect())
    };
    run.why_not().into_iter().map(sentences).collect()
}

#[test]
fn explains_why_a_crashed_member_is_not_suspected() {
    let text = |lines: &str| format!("protocol detector\nnodes 5\nlatency 20ms\n{lines}end 6s\n");
    let says = |lines: &str, time_us: u64| asked(&text(lines), time_us).swap_remove(0);
    // The timeout expired long ago, so the explanation must not mention it.
    let (question, because) = says("set verdict majority\nat 1s crash n3 n4 n5\n", 5_000_000);
    assert_eq!(question, "Why has n3 not been declared dead?");
    assert_eq!(
        because,
        [
            "As far as n1 knows, only 2 of 5 members have found n3 silent. A verdict needs more than half."
        ]
    );
    // A ping's timeout runs from when the ping was sent.
    for time_us in (1_000_000..1_400_000).step_by(7_000) {
        let asked = asked(&text("set detector ping\nat 1s crash n3\n"), time_us);
        let sentences = asked.iter().flat_map(|(_, because)| because);
        for words in sentences.filter_map(|one| one.split_once("'s ack for ")) {
            let waited = words.1.split(' ').next().and_then(|ms| ms.parse().ok());
            assert!(waited <= Some(250 + 75 / 4), "{words:?}");
        }
    }
}

#[test]
fn phi_notices_the_second_death_as_soon_as_the_first() {
    let run = play(
        "protocol detector\nnodes 3\nlatency 10ms..20ms\nset detector phi\nat 3s crash n3\n\
         at 13s restart n3\nat 15s crash n3\nend 20s\n",
    );
    let silent = run
        .events()
        .iter()
        .filter(|event| Event::of(event) == Some(Event::Silent) && event.node.0 == 0);
    let noticed: Vec<u64> = silent.map(|event| event.time_us).collect();
    let [first, second] = noticed[..] else { panic!("{noticed:?}") };
    assert!(first < 3_300_000 && second < 15_300_000, "{noticed:?}");
}

/// Returns the false suspicions per minute among five members, and the mean time in ms for a member
/// to notice a crash, averaged over `seeds` runs.
fn cost(lines: &str, seeds: u64) -> (f64, f64) {
    let header = |seed: u64| {
        format!(
            "protocol detector\nnodes 5\nseed {seed}\nlatency 10ms..60ms heavy\nloss 5%\ndisk 1us\n\
             set heartbeat 100ms\n{lines}\n"
        )
    };
    let silent = |run: &Run, from_us: u64| -> Vec<(u64, u16)> {
        let marks = run.events().iter().filter(|event| Event::of(event) == Some(Event::Silent));
        marks.filter(|e| e.time_us >= from_us).map(|e| (e.time_us, e.peer.0)).collect()
    };
    let (mut wrong, mut delay_us, mut noticed) = (0, 0, 0);
    for seed in fixed_seeds(0..seeds) {
        wrong += silent(&play(&format!("{}end 60s\n", header(seed))), 5_000_000).len();
        // Vary the crash time relative to the last heartbeat.
        let crash_us = 20_000_000 + seed * 7_919;
        let text = format!("{}at {crash_us}us crash n5\nend 40s\n", header(seed));
        let run = play(&text);
        let mut last = [None; 4];
        let marks = run.events().iter().filter(|event| Event::of(event) == Some(Event::Silent));
        for mark in marks.filter(|e| e.peer.0 == 4) {
            let first: &mut Option<u64> = &mut last[mark.node.index()];
            if mark.time_us >= crash_us {
                first.get_or_insert(mark.time_us);
            }
        }
        // Skip members that already suspected it by mistake before the crash.
        for at_us in last.into_iter().flatten() {
            delay_us += at_us - crash_us;
            noticed += 1;
        }
    }
    (wrong as f64 / seeds as f64 * 60.0 / 55.0, delay_us as f64 / f64::from(noticed) / 1_000.0)
}

/// `node scripts/assets/plots.mjs` reads what this prints.
#[test]
#[ignore = "long"]
fn a_longer_timeout_errs_less_and_notices_later() {
    let table = |name: &str, values: &[&str], line: &dyn Fn(&str) -> alloc::string::String| {
        let mut rows: Vec<(f64, f64)> = Vec::new();
        for value in values {
            let (wrong, delay) = cost(&line(value), 3);
            std::println!(
                "{name} {value}: {wrong:.1} false suspicions a minute, noticed after {delay:.0} ms"
            );
            rows.push((wrong, delay));
        }
        let (first, last) = (rows[0], rows[rows.len() - 1]);
        assert!(first.0 > last.0 && first.1 < last.1, "{name}: {rows:?}");
    };
    let timeouts = ["120 ms", "160 ms", "200 ms", "250 ms", "300 ms", "400 ms", "500 ms", "600 ms"];
    let timeout = |value: &str| format!("set timeout {}", value.replace(' ', ""));
    table("heartbeat, timeout", &timeouts, &timeout);
    table("ping, timeout", &timeouts, &|value| format!("set detector ping\n{}", timeout(value)));
    table("phi, threshold", &["1", "2", "3", "4", "6", "8", "12"], &|value| {
        format!("set detector phi\nset threshold {value}0")
    });
}

#[test]
fn completeness_holds_only_once_the_crash_is_detected() {
    let text = "protocol detector\nat 1s crash n3\nend 1100ms\n";
    let verdict = crate::testing::verdict_on("Completeness", text);
    assert_eq!(verdict, "unknown: too early to tell: n1 does not suspect n3 yet");
    let text = "protocol detector\nat 1s crash n3\nend 2s\n";
    let verdict = crate::testing::verdict_on("Completeness", text);
    assert_eq!(verdict, "holds: 1 detected crash");
}

#[test]
fn completeness_is_unknown_while_no_member_suspects_a_crashed_one() {
    let verdict = |more: &str| {
        let faults = "at 1s crash n3\nat 3s pause n1\nat 3s crash n2";
        verdict_on("Completeness", &format!("protocol detector\n{faults}\n{more}end 9s"))
    };
    assert!(verdict("").ends_with("no member suspects n2 yet"), "{}", verdict(""));
    assert_eq!(verdict("at 3010ms resume n1\n"), "holds: 2 detected crashes");
}
