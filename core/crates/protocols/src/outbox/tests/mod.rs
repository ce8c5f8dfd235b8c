//! What a crash at every point can do in each design, and what a replay must reproduce.

use super::declare::{Event, Rule};
use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use crate::testing::{field, play, random_runs_find, violated};
use alloc::format;
use happens_before::catalogue::find;

const LOSES: &str = "No lost event";
const INVENTS: &str = "No phantom event";
const REPEATS: &str = "Effectively once";

/// Saves one row, and crashes one of these nodes just before or just after each instant at which
/// anything happens. Returns which of the three anomalies any of those runs has.
fn anomalies(settings: &str, nodes: &[&str]) -> Vec<&'static str> {
    let base = format!(
        "protocol outbox\nnodes 1\nlatency 10ms\ndisk 2ms\nset gap 20ms\nset poll-interval 100ms\n\
         set retry-timeout 100ms\n{settings}\nclient c1\nat 10ms c1 save order paid\n"
    );
    let calm = play(&format!("{base}end 200ms\n"));
    assert_eq!((violated(&calm), &*field(&calm, "k1", "rows")), (Vec::new(), "order paid"));
    let mut seen = Vec::new();
    for node in nodes {
        let own = calm
            .events()
            .iter()
            .filter(|it| calm.names().get(it.node.index()).is_some_and(|name| name == node));
        let mut instants_us: Vec<u64> = own.map(|event| event.time_us).collect();
        instants_us.dedup();
        for at_us in instants_us.into_iter().flat_map(|at_us| [at_us, at_us + 1]) {
            let back_us = at_us + ms(50);
            let faults = format!("at {at_us}us crash {node}\nat {back_us}us restart {node}");
            seen.extend(violated(&play(&format!("{base}{faults}\nend 1200ms\n"))));
        }
    }
    [LOSES, INVENTS, REPEATS].into_iter().filter(|name| seen.contains(name)).collect()
}

const ALL: &[&str] = &["n1", "d1", "r1", "b1", "k1"];

#[test]
fn publishing_after_the_commit_can_lose_but_never_invents() {
    assert_eq!(anomalies("set publish after-commit", &["n1"]), [LOSES]);
    assert_eq!(anomalies("set publish after-commit", ALL), [LOSES, REPEATS]);
    assert_eq!(anomalies("set publish after-commit\nset idempotent on", ALL), [LOSES]);
}

#[test]
fn publishing_before_the_commit_can_invent_but_never_loses() {
    assert_eq!(anomalies("set publish before-commit", &["n1"]), [INVENTS]);
    assert_eq!(anomalies("set publish before-commit", ALL), [INVENTS, REPEATS]);
}

#[test]
fn an_outbox_can_only_repeat() {
    for mode in ["outbox", "change-capture"] {
        assert_eq!(anomalies(&format!("set publish {mode}"), ALL), [REPEATS], "{mode}");
    }
}

#[test]
fn an_outbox_with_an_idempotent_consumer_has_no_anomaly() {
    for mode in ["outbox", "change-capture"] {
        let settings = format!("set publish {mode}\nset idempotent on");
        assert_eq!(anomalies(&settings, ALL), [""; 0], "{mode}");
    }
}

#[test]
fn a_replay_from_the_start_or_from_any_snapshot_gives_the_same_view() {
    let base = "protocol outbox\nnodes 1\nlatency 5ms\nset publish event-store\nset gap 0s\n\
                set poll-interval 20ms\nclient c1\nat 10ms c1 add a 100\nat 110ms c1 save b one\n\
                at 210ms c1 add a -30\nat 310ms c1 save b two\nat 410ms c1 add a 5\n";
    let count = |run: &happens_before::run::Run, kind| {
        run.events().iter().filter(|event| Event::of(event) == Some(kind)).count()
    };
    for (command, covered) in [("rebuild", 3)].into_iter().chain((0..=5).map(|it| ("restore", it)))
    {
        let run = play(&format!(
            "{base}at {}ms tell k1 snapshot\nat 600ms tell k1 {command}\nend 800ms\n",
            covered * 100 + 5
        ));
        let replayed = if command == "rebuild" { 5 } else { 5 - covered };
        assert_eq!(field(&run, "k1", "rows"), "a 75 | b two", "{command} after {covered}");
        assert_eq!((count(&run, Event::Apply), count(&run, Event::Email)), (5 + replayed, 5));
        assert_eq!(violated(&run), [""; 0]);
    }
}

#[test]
fn polling_by_id_also_makes_a_projection_skip_an_event() {
    // The view is still a prefix of the log until the third event passes over the skipped one.
    let text = "protocol outbox with bug poll-by-id\nnodes 2\nset publish event-store\nclient c1\n\
                client c2\nat 10ms c1 save a one\nwhen insert: pause n1 for 1s\n\
                at 200ms c2 save b two\nat 2s c2 save c three\nend 3s\n";
    assert_eq!(violated(&play(text)), ["Consistent prefix"]);
    assert_eq!(violated(&play(&text.replace(" with bug poll-by-id", ""))), [""; 0]);
}

#[test]
#[ignore = "long"]
fn random_runs_find_every_bug() {
    random_runs_find("outbox", Rule::TABLE, 0..400);
}

#[test]
fn wiping_the_broker_loses_the_events_in_its_queue() {
    let run = play(
        "protocol outbox\nnodes 1\nset publish outbox\nclient c1\nat 1ms crash k1\n\
         at 10ms c1 save order paid\nat 1s wipe b1\nend 1500ms\n",
    );
    assert_eq!(violated(&run), [LOSES, "Convergence"]);
}

#[test]
fn the_picture_marks_the_line_that_never_ran() {
    let text = find("saved-but-not-published").expect("in the catalogue").text;
    let lines = |time_ms| {
        let figure = diagram_at(text, time_ms).figure;
        let line = |name| figure.part(name).map(|it| format!("{}: {}", it.chip.text, it.subtitle));
        ["n1-1", "n1-2"].map(|name| line(name).expect("it is drawn"))
    };
    assert_eq!(lines(300), ["1 save row: done", "2 publish: up next"]);
    assert_eq!(lines(1_000)[1], "2 publish: never ran");
}

#[test]
fn the_picture_shows_an_event_that_is_unsent_but_applied_twice() {
    let text = find("relay-publishes-twice").expect("in the catalogue").text;
    let figure = diagram_at(text, 1_500).figure;
    let applied = figure.inside("applied").iter().map(|it| (&*it.chip.text, it.chip.is_wrong));
    assert!(applied.eq([("e1", false), ("e1", true)]));
    assert_eq!(figure.inside("outbox")[0].subtitle, "unsent");
    assert_eq!(figure.inside("copy")[0].chip.text, "balance=100");
    assert!(figure.inside("copy")[0].chip.is_wrong);
    assert_eq!(figure.notes[0].title, "e1 is applied twice");
    assert_eq!(figure.notes[0].text, "The relay crashed before “mark sent”.");
}
