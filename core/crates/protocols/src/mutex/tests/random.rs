//! Random runs within the fault model: no check fails, requests are eventually granted, and the
//! grant order matches a brute-force evaluation of Lamport's condition II on the trace.

use super::{play, violated};
use crate::kit::TraceEvent;
use crate::mutex::declare::Event;
use crate::mutex::message::Kind;
use crate::test_seeds::random_seeds;
use crate::world::TraceEventKind;
use alloc::collections::{BTreeMap, VecDeque};
use alloc::vec::Vec;
use happens_before::explore::random_text_of;
use happens_before::run::Run;

/// For each event, a bit set of the events that happened before it, by program order and from send
/// to receive (Lamport 1978). Only messages between processes count. Channels are FIFO, so a
/// message that overtakes another counts as received after it.
fn pasts(events: &[TraceEvent], nodes: usize) -> Vec<Vec<u64>> {
    let words = events.len().div_ceil(64);
    let mut last: Vec<Option<usize>> = alloc::vec![None; nodes];
    let mut pasts: Vec<Vec<u64>> = Vec::new();
    // For each channel, the sends that it has not delivered, and whether each has arrived.
    let mut channels: BTreeMap<_, VecDeque<(usize, bool)>> = BTreeMap::new();
    for (id, event) in events.iter().enumerate() {
        let mut past = alloc::vec![0u64; words];
        let at_node = last.get(event.node.index()).copied().flatten();
        let is_own = event.sub < Kind::Ask.index();
        let mut delivered = Vec::new();
        if is_own && event.what == TraceEventKind::Send {
            channels.entry((event.node, event.peer)).or_default().push_back((id, false));
        } else if is_own && event.what == TraceEventKind::Receive {
            let channel = channels.entry((event.peer, event.node)).or_default();
            channel.iter_mut().for_each(|it| it.1 |= it.0 == event.cause as usize);
            while let Some((send, _)) = channel.pop_front_if(|(_, has_arrived)| *has_arrived) {
                delivered.push(send);
            }
        }
        for before in at_node.into_iter().chain(delivered) {
            for (word, known) in past.iter_mut().zip(&pasts[before]) {
                *word |= known;
            }
            past[before / 64] |= 1 << (before % 64);
        }
        pasts.push(past);
        if let Some(last) = last.get_mut(event.node.index()) {
            *last = Some(id);
        }
    }
    pasts
}

/// The trace index of each request, and of its entry if it has been granted.
fn requests(run: &Run) -> Vec<(usize, Option<usize>)> {
    let is = |event: &TraceEvent, kind| Event::of(event) == Some(kind);
    let asked = run.events().iter().enumerate().filter(|(_, e)| is(e, Event::Request));
    let entered = |ask: &TraceEvent| {
        let of = |e: &TraceEvent| is(e, Event::Enter) && e.node == ask.node && e.b == ask.b;
        run.events().iter().position(of)
    };
    asked.map(|(id, ask)| (id, entered(ask))).collect()
}

#[test]
fn random_runs_are_safe_and_grant_every_early_request() {
    let (mut entered, seeds) = (0, crate::test_seeds::test_seeds(60));
    for seed in seeds.clone() {
        let run = play(&random_text_of("mutex", seed, &[]));
        assert_eq!(violated(&run), [""; 0], "seed {seed}");
        // Faults stop at 90% of the run, so every request from the first half must be granted.
        let half_us = run.end_us().unwrap_or(0) / 2;
        for (ask, enter) in requests(&run) {
            let early = run.events()[ask].time_us < half_us;
            assert!(enter.is_some() || !early, "seed {seed}: event {ask} is not granted");
            entered += usize::from(enter.is_some());
        }
    }
    assert!(entered as u64 > (seeds.end - seeds.start) * 20, "{entered}");
}

#[test]
fn requests_are_granted_in_happens_before_order() {
    let mut pairs = 0;
    // With the last seed, a request overtakes a release.
    for seed in random_seeds(0..12).chain([987_654_327]) {
        let run = play(&random_text_of("mutex", seed, &[]));
        let few = &run.events()[..run.events().len().min(4_000)];
        let pasts = pasts(few, run.names().len());
        let known: Vec<_> =
            requests(&run).into_iter().filter(|(ask, _)| *ask < few.len()).collect();
        for (first, granted) in &known {
            for (second, later) in &known {
                let before = pasts[*second][first / 64] >> (first % 64) & 1 == 1;
                if let (true, Some(granted), Some(later)) = (before, granted, later) {
                    assert!(granted < later, "seed {seed}: events {first} and {second}");
                    pairs += 1;
                }
            }
        }
    }
    assert!(pairs > 500, "{pairs}");
}
