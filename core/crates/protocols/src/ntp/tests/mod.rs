//! Tests of clock synchronisation against true time, which the processes cannot see.

mod bugs;
mod random;
mod strata;

use super::declare::Event;
use crate::draw::Purpose;
use crate::process::NodeId;
use crate::rng::Rng;
use crate::stamps::Stamps;
use crate::test_seeds::random_seeds;
use crate::testing::{field, play, violated};
use crate::world::{TraceEventKind, WALL_START_US};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::{Run, words_of};

/// What a node's wall clock really shows, µs.
fn wall_us(run: &Run, node: usize) -> i64 {
    let node = &run.world().kernel.nodes[node];
    node.wall.read_us(node.clock.local_us(run.time_us())) as i64
}

/// The error of a node's wall clock, in µs.
fn clock_error_us(run: &Run, node: usize) -> i64 {
    wall_us(run, node) - (WALL_START_US + run.time_us()) as i64
}

/// The time and size of each step or slew of a node's wall clock.
fn moves(run: &Run, node: u16, what: TraceEventKind) -> Vec<(u64, i64)> {
    let by = |a: u32, b: u32| (u64::from(b) << 32 | u64::from(a)) as i64;
    let of = run.events().iter().filter(|e| e.what == what && e.node == NodeId(node));
    of.map(|event| (event.time_us, by(event.a, event.b))).collect()
}

const TWO: &str = "protocol ntp\nnodes 2\nlatency 20ms\nset poll 100ms\n";

#[test]
fn a_hosts_steps_and_slews_appear_in_the_trace() {
    let run = play(&format!("{TWO}at 0ms step n2 by -5s\nend 150ms\n"));
    assert_eq!(moves(&run, 1, TraceEventKind::Step), [(0, -5_000_000), (140_000, 5_000_000)]);
    assert_eq!(
        moves(&run, 1, TraceEventKind::Slew),
        [],
        "the end of a slew that there was none of"
    );
    assert_eq!(clock_error_us(&run, 1), 0);
    let step = run.events().iter().rposition(|e| e.what == TraceEventKind::Step).expect("a step");
    assert_eq!(words_of(&run, step as u32), "n2: wall clock steps by +5s");
    let cause = run.events()[run.events()[step].cause as usize];
    assert_eq!((cause.what, cause.node), (TraceEventKind::Receive, NodeId(1)));

    let run = play(&format!(
        "{TWO}set correction slew\nset slew-rate 100000\nat 0ms step n2 by 5s\nend 190ms\n"
    ));
    assert_eq!(moves(&run, 1, TraceEventKind::Slew), [(140_000, -5_000_000)]);
    assert_eq!(clock_error_us(&run, 1), 5_000_000 - 5_000, "a tenth of 50 ms");
    let slew = run.events().iter().rposition(|e| e.what == TraceEventKind::Slew).expect("a slew");
    assert_eq!(words_of(&run, slew as u32), "n2: wall clock slews by -5s at 100000ppm");
    // The wall clock readings can be reconstructed from the trace alone.
    let stamps = Stamps::of(2, run.events());
    let last = (0..run.events().len() as u32)
        .rev()
        .find(|&e| run.events()[e as usize].node == NodeId(1) && stamps.has(e));
    let last = last.expect("an event of n2");
    let mut then = play(&format!(
        "{TWO}set correction slew\nset slew-rate 100000\nat 0ms step n2 by 5s\nend 190ms\n"
    ));
    then.seek(run.events()[last as usize].time_us);
    assert_eq!(stamps.wall_us(last).map(|us| us as i64), Some(wall_us(&then, 1)));
}

#[test]
fn a_step_ends_a_slew_that_is_under_way() {
    // The 100 ms error is slewed. After 100 ms at half speed, the -400 ms jump forces a step.
    let run = play(&format!(
        "{TWO}set slew-rate 500000\nat 0ms step n2 by 100ms\nat 190ms step n2 by -400ms\nend 900ms\n"
    ));
    assert_eq!(moves(&run, 1, TraceEventKind::Slew)[..1], [(140_000, -100_000)]);
    let (at_us, by_us) = moves(&run, 1, TraceEventKind::Step)[2];
    assert_eq!((at_us, by_us), (240_000, 350_000));
    assert_eq!(clock_error_us(&run, 1), 0);
    assert_eq!(violated(&run), [""; 0]);
}

/// The offset's error is exactly half the difference between the two one-way delays, so the clocks
/// agree to within half the round trip.
#[test]
fn the_error_is_half_the_delay_asymmetry() {
    for seed in random_seeds(0..60) {
        let mut rng = Rng::new(seed, Purpose::Generate, 26);
        let [there, back] = [rng.between(1, 60_000), rng.between(1, 60_000)];
        let skew = 20 * (rng.between(0, 40_000) as i64 - 20_000);
        let processing = rng.between(0, 30_000);
        let run = play(&format!(
            "protocol ntp\nnodes 2\nseed {seed}\nlatency n2->n1 {there}us\nlatency n1->n2 {back}us\n\
             set poll 300ms\nset processing {processing}us\nset slew-rate 500000\n\
             at 0ms step n2 by {skew}us\nend 2s\n"
        ));
        assert_eq!(
            violated(&run).iter().filter(|check| **check != "Monotone wall clock").count(),
            0
        );
        let asymmetry = (there as i64 - back as i64).div_euclid(2);
        assert_eq!(clock_error_us(&run, 1), asymmetry, "seed {seed}: {there} there, {back} back");
        assert!(asymmetry.unsigned_abs() <= (there + back).div_ceil(2));
    }
}

#[test]
fn a_slewed_clock_never_goes_back() {
    for seed in random_seeds(0..40) {
        let mut rng = Rng::new(seed, Purpose::Generate, 27);
        let skew = 100 * (rng.between(0, 20_000) as i64 - 10_000);
        let rate = *rng.pick(&[500, 5_000, 83_333, 500_000]);
        let ppm = rng.between(0, 200_000) as i64 - 100_000;
        let mut run = Run::new(&format!(
            "protocol ntp\nnodes 2\nseed {seed}\nlatency 2ms..60ms heavy\nloss 10%\n\
             set correction slew\nset poll 150ms\nset slew-rate {rate}\n\
             at 0ms step n2 by {skew}us\nat 1ms drift n2 {ppm}ppm\nend 5s\n"
        ))
        .expect("parses");
        let mut last_us = i64::MIN;
        while run.time_us() < 5_000_000 && run.step() {
            if run.time_us() >= 1_000 {
                assert!(wall_us(&run, 1) >= last_us, "seed {seed} at {}", run.time_us());
                last_us = wall_us(&run, 1);
            }
        }
        assert_eq!(violated(&run), [""; 0]);
        assert!(!moves(&run, 1, TraceEventKind::Slew).is_empty());
        assert_eq!(moves(&run, 1, TraceEventKind::Step).len(), 1, "that of the line");
    }
}

#[test]
fn the_sample_with_the_lowest_delay_is_used() {
    // Every third reply is delayed, which makes its offset wrong by tens of milliseconds.
    let late: String =
        (2..30).step_by(3).map(|k| format!("delay n1->n2 stamps #{k} by 55ms\n")).collect();
    let run = play(&format!("{TWO}{late}set slew-rate 500000\nend 3s\n"));
    assert_eq!((clock_error_us(&run, 1), moves(&run, 1, TraceEventKind::Slew)), (0, Vec::new()));
    let naive = play(
        &format!("{TWO}{late}set slew-rate 500000\nend 3s\n")
            .replace("protocol ntp", "protocol ntp with bug no-filter"),
    );
    assert!(!moves(&naive, 1, TraceEventKind::Slew).is_empty());
}

#[test]
fn a_correct_majority_outvotes_falsetickers() {
    for liars in 0..=2 {
        let lies: String =
            (1..=liars).map(|n| format!("at 0ms step n{n} by {}s\n", 10 * n)).collect();
        let run = play(&format!(
            "protocol ntp\nnodes 6\nlatency 5ms..30ms\nset sources 5\nset poll 100ms\n\
             {lies}at 0ms step n6 by -200ms\nend 3s\n"
        ));
        assert_eq!(violated(&run), [""; 0], "{liars} liars");
        assert!(
            clock_error_us(&run, 5).abs() <= 15_000,
            "{liars} liars: {}",
            clock_error_us(&run, 5)
        );
    }
    // Three of five sources are wrong in different ways, so no majority agrees and the host does
    // nothing.
    let run = play(
        "protocol ntp\nnodes 6\nset sources 5\nset poll 100ms\nat 0ms step n1 by 10s\n\
         at 0ms step n2 by 20s\nat 0ms step n3 by 30s\nat 0ms step n6 by -200ms\nend 3s\n",
    );
    assert_eq!(clock_error_us(&run, 5), -200_000);
    assert_eq!(run.stage().nodes[5].role, "not set");
}

fn emitted(run: &Run, kind: Event) -> usize {
    run.events().iter().filter(|event| Event::of(event) == Some(kind)).count()
}

#[test]
fn stale_and_duplicate_replies_are_discarded() {
    let bogus = |run: &Run| emitted(run, Event::Bogus);
    assert_eq!(bogus(&play(&format!("{TWO}end 1s\n"))), 0);
    assert_eq!(bogus(&play(&format!("{TWO}duplicate n1->n2 stamps #2\nend 1s\n"))), 1);
    assert_eq!(bogus(&play(&format!("{TWO}delay n1->n2 stamps #2 by 90ms\nend 1s\n"))), 1);
    // A reply to a poll from before a restart has the same number as a poll from after it.
    let again = "delay n1->n2 stamps #1 by 170ms\nat 150ms kill n2\nat 160ms restart n2\n";
    let run = play(&format!("{TWO}{again}end 350ms\n"));
    assert_eq!((bogus(&run), violated(&run)), (1, Vec::new()));
}

#[test]
fn retrying_a_running_task_does_not_start_it_again() {
    let run = play(&format!(
        "{TWO}set client-timeout 100ms\nclient c1 at n2\nat 10ms c1 task 120ms\nend 400ms\n"
    ));
    assert_eq!((emitted(&run, Event::Begin), emitted(&run, Event::Finish)), (1, 1));
    assert_eq!(run.operations()[0].answer, "120ms");
    assert_eq!(field(&run, "n2", "took-by-monotonic"), "120ms");
}

#[test]
fn the_error_is_bounded_by_the_drift_between_samples() {
    // 1000 ppm and a poll every 100 ms: eight samples are 800 ms, 800 µs of drift.
    let run = play(&format!("{TWO}set slew-rate 500000\nat 0ms drift n2 1000ppm\nend 20s\n"));
    assert_eq!(violated(&run), [""; 0]);
    assert!(clock_error_us(&run, 1).abs() <= 1_000, "{}", clock_error_us(&run, 1));
    assert!(run.world().kernel.nodes[1].wall.moved_us(20_000_000) < -15_000);
    assert!(run.stage().nodes[1].ails.iter().all(|ail| ail.fault != "step"), "led, and right");
}

#[test]
fn a_reply_from_a_forgotten_exchange_makes_the_verdict_unknown() {
    let text = "protocol ntp with bug any-origin\nnodes 2\nlatency 5s\nset poll 100ms\nend 11s\n";
    let verdict = crate::testing::verdict_on("Offset bound", text);
    assert_eq!(verdict, "unknown: a host accepted a reply over 64 polls late");
}
