//! The simulator's own semantics, tested with Raft: triggers that fire between a handler and the
//! release of its effects, pauses, and held and delayed messages.

extern crate alloc;

mod adversary;
mod clumsy;
mod faults;
mod ledger;
mod model;
#[path = "../play.rs"]
mod play;
#[path = "../test_seeds.rs"]
mod test_seeds;

use crate::play::play;
use happens_before::process::NodeId;
use happens_before::run::Run;
use happens_before::world::{TraceEvent, TraceEventKind};
use std::vec::Vec;

/// Times of all events of a kind at a node, µs.
fn times(run: &Run, what: TraceEventKind, node: u16) -> Vec<u64> {
    let events = run.events().iter().filter(|e| e.what == what && e.node == NodeId(node));
    events.map(|event| event.time_us).collect()
}

#[test]
fn a_trigger_may_act_on_its_own_node() {
    // n2's election timer fires before its vote has been sent. The second handler's writes must
    // follow the first one's, so its new term comes after the vote's.
    let run = play(
        "protocol raft
nodes 3
latency 5ms
disk 1ms
at 10ms timeout n1
when vote of n2: timeout n2
when election of n1 again: timeout n1
expect n2 term 2 at 18ms
expect n2 vote n2 at 18ms
expect leader n2 at 90ms
end 120ms",
    );
    assert_eq!(
        times(&run, TraceEventKind::Timer, 1)[0],
        times(&run, TraceEventKind::Receive, 1)[0]
    );
    assert!(run.steps() < 300, "an election that sets off itself ends");
}

/// Applies a fault to n1 as soon as it becomes leader, with a caption on the same event.
fn befalls_leader(fault: &str) -> Run {
    play(&std::format!(
        "protocol raft
nodes 3
latency 5ms
disk 1ms
set election-timeout 1s..2s
at 10ms timeout n1
when leader of n1: {fault}
when leader say \"{{node}} leads term {{term}}\"
end 100ms"
    ))
}

#[test]
fn a_trigger_fires_before_effects_are_released() {
    for (fault, heard) in [("crash n1", false), ("kill n1", false), ("pause n1 for 50ms", true)] {
        let run = befalls_leader(fault);
        let beats = times(&run, TraceEventKind::Send, 0);
        let first = beats.iter().filter(|&&time_us| time_us > 15_000).min();
        assert_eq!(first.is_some(), heard, "{fault}");
        if let Some(&first) = first {
            assert_eq!(
                first,
                times(&run, TraceEventKind::Resume, 0)[0],
                "they leave when the pause ends"
            );
        }
    }
}

#[test]
fn an_event_gets_its_caption_even_if_its_trigger_stops_the_node() {
    for fault in ["crash n1", "kill n1", "pause n1 for 50ms"] {
        let run = befalls_leader(fault);
        let acted = run.applied_actions().last().expect("the line acts").time;
        let told: Vec<_> = run.beats().0.into_iter().map(|beat| (beat.time, beat.text)).collect();
        assert_eq!(told, [(acted, "n1 leads term 1".into())], "{fault}");
    }
}

#[test]
fn inputs_during_a_pause_are_handled_afterwards_in_order() {
    let run = play(
        "protocol raft
nodes 3
latency 5ms
set election-timeout 500ms..600ms
set heartbeat 50ms
at 10ms timeout n1
at 100ms pause n2 for 300ms
expect leader n1
expect n2 term 1
end 450ms",
    );
    let handled = times(&run, TraceEventKind::Receive, 1);
    let late = handled.iter().filter(|&&time_us| time_us == 400_000).count();
    assert!(late >= 5, "the heartbeats of 300 ms: {handled:?}");
    assert!(!handled.iter().any(|time_us| (100_000..400_000).contains(time_us)));
}

#[test]
fn a_held_message_stays_held_when_it_is_delayed() {
    let run = play(
        "protocol raft
nodes 3
latency 5ms
set election-timeout 2s..3s
hold n1->n2 vote-request #1
hold n1->n3 vote-request #1
at 10ms timeout n1
at 500ms delay n1->n2 vote-request #1 by 50ms
expect no leader at 900ms
at 1s deliver n1->n2 vote-request #1
expect leader n1
end 1200ms",
    );
    let times: Vec<u64> = run.events().iter().map(|event| event.time_us).collect();
    assert!(times.is_sorted(), "time never goes back");
}

#[test]
fn a_process_that_halts_is_down_until_it_is_restarted() {
    // n3 votes twice in term 1, so there are two leaders. The first to hear from the other halts.
    let text = "protocol raft with bug forget-vote
nodes 3
latency 5ms
disk 1ms
set election-timeout 10s..20s
at 1ms cut n1--n2
at 10ms timeout n1
at 50ms crash n3
at 60ms cut n1--n3
at 70ms restart n3
at 80ms timeout n2
at 200ms heal
expect n1 status halted at 400ms
expect n1 state leader at 190ms
expect leader n2 at 190ms
expect leader n2 at 400ms
never leader n3
at 500ms restart n1
at 500ms c1 put x
client c1 at n1
expect n1 status up at 501ms
expect n1 term 1 at 501ms
at 510ms timeout n1
expect leader n1
end 700ms";
    let mut run = Run::new(text).unwrap_or_else(|wrong| panic!("{wrong:#?}"));
    let verdicts = run.finish();
    assert!(run.without_effect().is_empty(), "{:?}", run.without_effect());
    let unmet: Vec<_> = verdicts.iter().filter(|v| v.formal.is_empty() && v.fails).collect();
    assert!(unmet.is_empty(), "{unmet:#?}");
}

#[test]
fn a_held_copy_arrives_after_its_original_and_outlasts_a_partition() {
    let arrivals = |lines: &str| {
        let run = play(&format!(
            "protocol raft\nnodes 3\nlatency 10ms\ndisk 0ms\nat 1ms timeout n1\n{lines}\nend 100ms"
        ));
        let first = run
            .events()
            .iter()
            .position(|it| it.what == TraceEventKind::Send && it.peer == NodeId(1));
        let is_of_first = |it: &&TraceEvent| {
            it.what == TraceEventKind::Receive && Some(it.cause as usize) == first
        };
        run.events().iter().filter(is_of_first).map(|it| it.time_us).collect::<Vec<_>>()
    };
    let hold = "at 5ms hold copy of n1->n2 vote-request #1";
    let deliver = "at 80ms deliver n1->n2 vote-request #1";
    assert_eq!(arrivals(hold), [11_000]);
    assert_eq!(arrivals(&format!("{hold}\n{deliver}")), [11_000, 80_000]);
    let partition = "at 7ms partition n1 | n2 n3\nat 50ms heal";
    assert_eq!(arrivals(&format!("{hold}\n{partition}\n{deliver}")), [80_000]);
}
