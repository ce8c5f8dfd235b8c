//! A vector-clock log that is opened as a recording has the happened-before relation that its
//! clocks define.

use crate::recorded::read;
use happens_before::draw::{Purpose, draw};
use happens_before::recorded::Recorded;
use happens_before::run::Order;
use happens_before::world::TraceEventKind;
use happens_before_histories::causal::{Options, causal, recorded};
use std::collections::BTreeMap;
use std::fmt::Write;

type Clock = BTreeMap<usize, u32>;

/// Generates a log of a few hosts that exchange messages. Each event is local or receives a message
/// that was sent earlier, and each message carries its sender's vector clock.
fn log(seed: u64) -> String {
    let mut count = 0u64;
    let mut below = |most: usize| {
        count += 1;
        (draw(seed, Purpose::Generate, &[count]) % most as u64) as usize
    };
    let hosts = 2 + below(4);
    let mut clocks: Vec<Clock> = vec![Clock::new(); hosts];
    let mut sent: Vec<(usize, Clock)> = Vec::new();
    let mut text = String::new();
    for event in 0..4 + below(24) {
        let host = below(hosts);
        *clocks[host].entry(host).or_insert(0) += 1;
        // A step may receive any number of messages.
        for _ in 0..below(3) {
            let takes: Vec<usize> = (0..sent.len()).filter(|&k| sent[k].0 != host).collect();
            if takes.is_empty() {
                break;
            }
            let (_, told) = &sent[takes[below(takes.len())]];
            for (&of, &known) in told {
                let own = clocks[host].entry(of).or_insert(0);
                *own = (*own).max(known);
            }
        }
        sent.push((host, clocks[host].clone()));
        let clock: Vec<String> =
            clocks[host].iter().map(|(of, known)| format!("\"h{of}\":{known}")).collect();
        let _ = write!(text, "event {event}\nh{host} {{{}}}\n", clock.join(","));
    }
    text
}

/// Each event's name, with the ID of its mark in the recording.
fn marks(recording: &Recorded) -> Vec<(String, u32)> {
    let mut counts = vec![0; recording.names().len()];
    let mut marks = Vec::new();
    for (id, event) in recording.all_events().iter().enumerate() {
        if event.what == TraceEventKind::Mark {
            let place = event.node.index();
            counts[place] += 1;
            marks.push((format!("{}#{}", recording.names()[place], counts[place]), id as u32));
        }
    }
    marks
}

#[test]
fn a_recorded_log_has_the_order_of_its_vector_clocks() {
    let mut words = BTreeMap::new();
    let seeds = crate::test_seeds::test_seeds(60);
    for seed in seeds.clone() {
        let text = log(seed);
        let (file, report) = recorded(&text, &Options::default())
            .unwrap_or_else(|wrong| panic!("seed {seed}: {wrong}\n{text}"));
        let recording = read(&file).unwrap();
        let marks = marks(&recording);
        assert_eq!(marks.len(), report.events, "seed {seed}");
        for (a, one) in &marks {
            for (b, other) in &marks {
                let asked =
                    Options { relation: Some((a.clone(), b.clone())), ..Options::default() };
                let said = causal(&text, &asked).unwrap().relation.unwrap().relation;
                let shown = match recording.chronicle().link(*one, *other).unwrap().word {
                    Order::Same => "same",
                    Order::Before => "before",
                    Order::After => "after",
                    Order::Concurrent => "concurrent",
                };
                assert_eq!(shown, said, "seed {seed}: {a} and {b}\n{text}");
                *words.entry(said).or_insert(0) += 1;
            }
        }
    }
    assert!(
        words.len() == 4 && words.values().all(|&count| count > seeds.end - seeds.start),
        "{words:?}"
    );
}

#[test]
fn it_plays_to_its_end_and_each_mark_has_its_text() {
    let (file, _) = recorded(&log(3), &Options::default()).unwrap();
    let mut recording = read(&file).unwrap();
    let end_us = recording.end_us();
    recording.seek(end_us);
    let marks = marks(&recording);
    assert!(marks.iter().all(|(_, id)| recording.event_text(*id).starts_with("event ")));
    let fields = recording.inspect("h0").unwrap();
    assert_eq!(fields[0].0, "event");
    assert_eq!(
        recording.describe_event(marks[0].1),
        format!("{}: {}", &marks[0].0[..2], "event 0")
    );
}
