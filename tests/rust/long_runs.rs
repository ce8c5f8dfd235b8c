//! A long run, which holds only part of its trace, gives the same answers as one that holds all of
//! it. Most of these tests lower the threshold for a long run to a few thousand events.

use crate::recorded::read;
use happens_before::catalogue::CATALOGUE;
use happens_before::draw::{Purpose, below, draw};
use happens_before::export::{jepsen, mermaid, shiviz_within};
use happens_before::measure::SAMPLE_US;
use happens_before::recorded::{Recorded, record};
use happens_before::run::{EVENTS_MAX, Measurements, PLAY_US, Run, Stop, compare, words_of};
use happens_before::world::{Limit, TraceEventKind};
use std::fmt::Debug;

const OPENING_EVENTS: usize = 2_000;

/// About 35,000 events, with faults, captions and a violation near the end.
const STORM: &str = "protocol retries
nodes 3
latency 1ms..2ms
set rate 200
set attempts 2
set backoff 0s
set retry-budget off
set deadlines off
set service-times constant
client c1
at 1s crash n2
at 1500ms restart n2
at 3s pause all for 6s
at 2s loss 1%
when lost say \"A message to {to} is lost.\"
end 22s
expect goodput > 100 at 900ms
expect violated overload ends with its cause
";

fn whole(text: &str) -> Run {
    Run::new(text).unwrap_or_else(|wrong| panic!("{wrong:?}"))
}

fn long(text: &str) -> Run {
    let mut run = whole(text);
    run.set_long_run_events(OPENING_EVENTS);
    run
}

#[track_caller]
fn assert_same<T: PartialEq + Debug>(long: &Run, whole: &Run, what: &str, of: impl Fn(&Run) -> T) {
    let (title, time_us) = (long.parsed().title(), long.time_us());
    assert_eq!(of(long), of(whole), "{what} of “{title}” at {time_us} µs");
}

/// Compares everything that does not depend on how far ahead the runs have been computed.
#[track_caller]
fn assert_same_instant(long: &Run, whole: &Run) {
    assert_same(long, whole, "the cursor", |run| (run.time_us(), run.event_count(), run.digest()));
    assert_same(long, whole, "the verdicts", Run::verdicts);
    assert_same(long, whole, "the measurements", Measurements::of);
    assert_same(long, whole, "the captions", Run::beats);
    assert_same(long, whole, "the story", Run::story);
    assert_same(long, whole, "the actions", Run::applied_actions);
    assert_same(long, whole, "the counts", Run::counts);
    assert_same(long, whole, "the history", jepsen);
    assert_same(long, whole, "the notable events", |run| run.notable_events().collect::<Vec<_>>());
    assert_same(long, whole, "the causes", |run| {
        run.violations().iter().map(|violation| run.explain(violation)).collect::<Vec<_>>()
    });
    let first = long.first_event();
    assert_eq!(first + long.events().len() as u32, long.event_count());
    for (held, event) in long.events().iter().zip(&whole.events()[first as usize..]) {
        assert_eq!((held.time_us, held.what, held.node), (event.time_us, event.what, event.node));
        let cause = long.events().get(held.cause as usize).map(|_| first + held.cause);
        assert_eq!(cause, Some(event.cause).filter(|id| (first..long.event_count()).contains(id)));
    }
}

fn random(seed: u64, step: u64, bound: u64) -> u64 {
    below(draw(seed, Purpose::Generate, &[step]), bound)
}

#[test]
fn the_scenarios_under_load_end_as_if_the_whole_trace_were_kept() {
    let mut compared = 0;
    for entry in CATALOGUE {
        let mut whole = whole(entry.text);
        if !whole.declaration().parameters.iter().any(|parameter| parameter.name == "rate") {
            continue;
        }
        while !whole.ended() && whole.event_count() < 100_000 && whole.time_us() < 6 * PLAY_US {
            whole.seek(whole.time_us() + 500_000);
        }
        let mut long = Run::new(entry.text).expect("a valid scenario");
        long.set_long_run_events(OPENING_EVENTS.max(whole.events().len() / 4));
        long.seek(whole.time_us());
        if long.first_event() > 0 {
            assert_same_instant(&long, &whole);
            assert_same(&long, &whole, "the lines", |run| (run.lines(), run.flags()));
            assert_same(&long, &whole, "the lanes", |run| {
                run.lanes(0).copied().collect::<Vec<_>>()
            });
            long.diagram();
            compared += 1;
        }
    }
    assert!(compared >= 20, "only {compared} scenarios became long runs");
}

#[test]
fn any_instant_can_be_revisited() {
    let (mut run, mut reference) = (long(STORM), whole(STORM));
    for step in 0..60 {
        let time_us = match step % 3 {
            0 => random(1, step, 23_000_000),
            _ => (run.time_us() + random(1, step, 600_000)).saturating_sub(300_000),
        };
        assert_eq!(run.seek(time_us), reference.seek(time_us));
        assert_same_instant(&run, &reference);
        assert!(run.all_events().len() <= OPENING_EVENTS + 100);
        if step % 6 == 0 {
            let mut fresh = long(STORM);
            fresh.seek(time_us);
            assert_same(&run, &fresh, "the picture", |run| (run.diagram(), run.stage()));
        }
    }
}

#[test]
fn stepping_back_crosses_segments_and_enters_the_opening() {
    let (mut run, mut reference) = (long(STORM), whole(STORM));
    while run.event_count() < OPENING_EVENTS as u32 + 600 {
        assert!(run.step() && reference.step());
    }
    while run.event_count() > OPENING_EVENTS as u32 - 50 {
        assert!(run.step_back() && reference.step_back());
        assert_same(&run, &reference, "the cursor", |run| (run.steps(), run.digest()));
        assert_eq!(run.first_event() + run.events().len() as u32, run.event_count());
    }
    assert_eq!(run.events(), reference.events());
}

#[test]
fn any_event_can_be_read_and_explained_from_anywhere() {
    let (mut run, mut reference) = (long(STORM), whole(STORM));
    run.finish();
    reference.finish();
    let violation = run.violations()[0].event;
    assert!(violation > OPENING_EVENTS as u32);
    for time_us in [22_000_000, 10_000_000, 0] {
        run.seek(time_us);
        assert!((0..).map_while(|id| run.event(id)).eq(reference.events().iter().copied()));
        for id in (0..reference.event_count()).step_by(1_999).chain([violation]) {
            assert_same(&run, &reference, "an account", |run| (run.account(id), words_of(run, id)));
            assert_same(&run, &reference, "a change", |run| run.state_change(id));
        }
    }
}

#[test]
fn causality_is_answered_within_the_window() {
    let (mut run, mut reference) = (long(STORM), whole(STORM));
    run.seek(2_500_000);
    reference.seek(2_500_000);
    let is_receive = |id: &u32| run.event(*id).is_some_and(|it| it.what == TraceEventKind::Receive);
    let receive = (0..run.event_count()).rfind(is_receive).expect("a message has arrived");
    let send = run.event(receive).expect("it exists").cause;
    assert!(run.first_event() > 0 && run.relation(send, receive).is_some());
    assert_same(&run, &reference, "the order", |run| run.relation(send, receive));
    assert_same(&run, &reference, "the link", |run| run.link(send, receive));
    assert_same(&run, &reference, "the future", |run| (run.future(send), run.future_border(send)));
    assert_eq!(run.relation(10, receive), None);
}

#[test]
fn an_edited_long_run_equals_a_fresh_run_of_its_scenario() {
    let actions =
        ["crash n1", "restart all", "pause n3 for 300ms", "set rate 150", "drift n2 5ppm"];
    for seed in crate::test_seeds::test_seeds(3) {
        let mut run = long(STORM);
        for step in 0..8_u64 {
            println!("seed {seed}, step {step}");
            let pick = |k, bound| random(seed, 10 * step + k, bound);
            run.seek(22_000_000);
            run.seek(pick(0, 21_000_000));
            let time_us = pick(1, 21_000) + 1;
            let added = match step % 4 {
                0 => format!("at {time_us}ms slow n1 by 1ms\n"),
                1 => format!("expect goodput > 0 at {time_us}ms\n"),
                2 => format!("drop c1->n3 request #{}\n", time_us / 20 + 1),
                _ => "when crash say \"{node} is down.\"\n".to_string(),
            };
            run.edit(&format!("{}{added}", run.text())).expect("a valid scenario");
            run.act(actions[pick(2, actions.len() as u64) as usize]).expect("a possible action");
            let mut reference = whole(run.text());
            for time_us in [run.time_us(), 22_000_000] {
                run.seek(time_us);
                reference.seek(time_us);
                assert_same_instant(&run, &reference);
            }
            assert_same(&run, &reference, "the lines", |run| (run.lines(), run.flags()));
        }
    }
}

#[test]
fn an_action_late_in_a_long_run_keeps_its_past() {
    let mut run = long(STORM);
    run.seek(20_000_000);
    run.yield_in_long_runs(100);
    run.act("crash n1").expect("n1 is up");
    assert_eq!((run.has_yielded(), run.time_us()), (false, 20_000_000));
}

#[test]
fn a_seek_yields_only_while_it_computes_new_events() {
    let (mut run, mut reference) = (long(STORM), whole(STORM));
    run.yield_in_long_runs(1_000);
    let mut calls = 1;
    while run.seek(22_000_000) == Stop::Budget {
        assert!(run.has_yielded() && run.limit().is_none());
        calls += 1;
    }
    reference.finish();
    assert!(calls > 10);
    assert_same_instant(&run, &reference);
    assert_eq!((run.seek(0), run.seek(21_000_000)), (Stop::Reached, Stop::Reached));
}

#[test]
fn long_runs_diverge_where_whole_ones_do() {
    let other = format!("{STORM}at 15s crash n3\n");
    let divergence = |start: fn(&str) -> Run| {
        let [mut here, mut there] = [start(STORM), start(&other)];
        here.finish();
        there.finish();
        compare(&here, &there)
    };
    assert_eq!(divergence(long).expect("they diverge").time, 15_000_000);
    assert_eq!(divergence(long), divergence(whole));
}

#[test]
fn exports_say_what_they_leave_out() {
    let mut run = long(STORM);
    run.finish();
    let (log, cut_us) = shiviz_within(&run, usize::MAX);
    assert_eq!(cut_us, run.event(OPENING_EVENTS as u32 - 1).map(|event| event.time_us));
    assert!(log.lines().nth(2).is_some_and(|line| line.starts_with("0us ")));
    assert!(mermaid(&run).contains("left out: everything from "));
}

#[test]
fn a_run_that_measures_nothing_keeps_its_whole_trace() {
    let mut run = long("protocol raft\nclient c1 every 10ms put x\nend 30s");
    run.finish();
    assert!(run.first_event() == 0 && run.events().len() > 2 * OPENING_EVENTS);
}

#[test]
fn a_storm_under_load_stops_at_a_limit() {
    let clients: String = (1..=10).map(|number| format!("client c{number}\n")).collect();
    let mut run =
        whole(&format!("protocol retries\nlatency 1us\nset rate 100000\n{clients}end 600s"));
    run.finish();
    assert_eq!(run.limit(), Some(Limit::EventsPerSecond(EVENTS_MAX as u64)));
    assert!(run.first_event() == 0 && run.time_us() < 1_000_000);
}

fn recording(run: &mut Run) -> (String, Recorded) {
    let mut file = String::new();
    record(run, run.end_us().expect("an end"), None, &mut |line| {
        file += &serde_json::to_string(line).expect("can be written");
        file.push('\n');
    });
    let recorded = read(&file).expect("a valid recording");
    (file, recorded)
}

#[test]
fn recordings_keep_measurements() {
    for (mut run, is_abridged) in [(whole(STORM), false), (long(STORM), true)] {
        let (_, mut recorded) = recording(&mut run);
        assert_eq!(recorded.is_abridged(), is_abridged);
        assert_eq!(recorded.all_events().len() < 200, is_abridged);
        for time_us in [22_000_000, 700_000, 12_345_678] {
            run.seek(time_us);
            recorded.seek(time_us);
            let (kept, live) = (recorded.measurements().expect("kept"), Measurements::of(&run));
            let live = live.expect("the run measures");
            assert_eq!((&kept.series, kept.last["p99"]), (&live.series, live.last["p99"]));
            assert!(kept == live || !run.ended());
            // A recording's totals may lag by up to one sampling interval.
            run.seek(time_us - SAMPLE_US);
            let earlier = Measurements::latest(&run).expect("the run measures").requests;
            assert!((earlier..=live.requests).contains(&kept.requests), "at {time_us} µs");
        }
    }
}

#[test]
fn an_abridged_recording_has_the_faults_the_violation_and_the_last_picture() {
    let mut run = long(STORM);
    let (_, mut recorded) = recording(&mut run);
    assert_eq!(recorded.advance(u64::MAX), Stop::Violated);
    assert_eq!(recorded.time_us(), run.violations()[0].time_us);
    recorded.seek(u64::MAX);
    assert_eq!((recorded.digest(), recorded.verdicts()), (&*run.digest(), run.verdicts()));
    assert_eq!((recorded.flags(), recorded.lanes_len()), (run.flags(), run.lanes_len()));
    run.seek(recorded.all_events().last().expect("an event").time_us);
    assert_eq!(recorded.diagram(), Some(&run.diagram()));
}

#[test]
fn samples_out_of_order_are_refused() {
    let (file, _) = recording(&mut whole("protocol retries\nclient c1\nend 1s"));
    let damaged = file.replace("\"load\":[[250000,", "\"load\":[[999999,");
    let error = read(&damaged).err().expect("the file is damaged");
    assert_eq!(error.line as usize, file.lines().count());
    assert!(error.message.contains("in time order"), "{error:?}");
}

#[test]
#[ignore = "it simulates 1.2 million requests"]
fn ten_minutes_at_2000_requests_a_second_play_to_the_end() {
    let text = "protocol retries\nnodes 5\nlatency 1ms..2ms\nset rate 2000\nset service-time 1ms\n\
                client c1\nat 5min crash n2\nend 10min\nexpect goodput > 1500";
    let mut run = whole(text);
    run.seek(400_000_000);
    let digest = run.digest();
    let peak = allocation_counter::measure(|| {
        run = whole(text);
        assert!(run.finish().iter().all(|verdict| !verdict.fails));
    });
    assert_eq!(run.limit_before(600_000_000), None);
    assert!(Measurements::of(&run).is_some_and(|it| it.requests > 1_190_000));
    assert!(peak.bytes_max < 512_000_000, "{peak:?}");
    run.seek(400_000_000);
    assert_eq!(run.digest(), digest);
}
