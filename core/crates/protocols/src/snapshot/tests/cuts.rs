//! Compares `Run::cuts` and the checks with a brute-force evaluation of the definition: a cut is
//! consistent if it is closed under happens-before.

use super::{play, violated};
use crate::kit::TraceEvent;
use crate::snapshot::declare::Event;
use crate::test_seeds::random_seeds;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

/// The transfer, receive and record events of a run, each with its trace index.
fn computation(run: &Run) -> Vec<(u32, TraceEvent)> {
    let is_part = |event: &TraceEvent| {
        let of = [Event::Transfer, Event::Receive, Event::Record];
        Event::of(event).is_some_and(|kind| of.contains(&kind))
    };
    (0..).zip(run.events().iter().copied()).filter(|(_, event)| is_part(event)).collect()
}

/// For each event, a flag for every event that says whether that one happened before it.
fn pasts(events: &[(u32, TraceEvent)]) -> Vec<Vec<bool>> {
    let mut pasts: Vec<Vec<bool>> = Vec::new();
    for (index, (_, event)) in events.iter().enumerate() {
        let mut past = alloc::vec![false; events.len()];
        let earlier = events[..index].iter();
        let at_node = earlier.clone().rposition(|(_, other)| other.node == event.node);
        let sent = earlier.clone().rposition(|(_, other)| {
            event.sub == Event::Receive.index()
                && other.sub == Event::Transfer.index()
                && (other.node, other.peer, other.b) == (event.peer, event.node, event.b)
        });
        for before in at_node.into_iter().chain(sent) {
            past[before] = true;
            past.iter_mut().zip(&pasts[before]).for_each(|(mine, theirs)| *mine |= theirs);
        }
        pasts.push(past);
    }
    pasts
}

/// Whether a cut is closed under happens-before. `cut` holds the index in `events` of each node's
/// last event in the cut.
fn is_closed(cut: &[Option<usize>], events: &[(u32, TraceEvent)], pasts: &[Vec<bool>]) -> bool {
    let inside = |index: usize| cut[events[index].1.node.index()].is_some_and(|last| index <= last);
    let whole = |last: usize| (0..events.len()).all(|index| !pasts[last][index] || inside(index));
    cut.iter().flatten().all(|&last| whole(last))
}

fn small(seed: u64, bug: &str) -> String {
    let nodes = 2 + seed % 2;
    format!(
        "protocol snapshot{bug}\nnodes {nodes}\nseed {seed}\nlatency 5ms..60ms\n\
         client c1 at n1 every 21ms transfer\nclient c2 at n2 every 26ms transfer\n\
         at 40ms step n2 by -90ms\nat 60ms tell n1 snapshot\nat 90ms tell n2 snapshot\n\
         at 170ms pause c1 c2\nend 700ms\n"
    )
}

const KINDS: [&str; 5] = [
    "",
    " with bug marker-late",
    " with bug overtaking",
    " with bug by-wall-clock",
    " with bug record-later",
];

#[test]
fn a_cut_is_consistent_exactly_if_it_is_closed() {
    let (mut consistent, mut not) = (0, 0);
    for bug in KINDS {
        for seed in random_seeds(0..20) {
            let run = play(&small(seed, bug));
            let events = computation(&run);
            let pasts = pasts(&events);
            let servers = usize::from(run.world().kernel.servers);
            let cuts = run.cuts();
            let complete = cuts.iter().filter(|cut| cut.complete);
            for cut in complete.clone() {
                let mut indexes = alloc::vec![None; servers];
                for &(node, id) in &cut.events {
                    let index = events.iter().position(|(known, _)| *known == id);
                    indexes[usize::from(node)] = index;
                }
                let closed = is_closed(&indexes, &events, &pasts);
                assert_eq!(cut.is_consistent(), closed, "{bug} {seed}: {cut:?}");
                if closed { consistent += 1 } else { not += 1 }
            }
            // The checker must agree.
            let said = violated(&run).contains(&"Consistent cut");
            assert_eq!(said, cuts.iter().any(|cut| !cut.is_consistent()), "{bug} {seed}");
            assert!(!bug.is_empty() || !said, "{seed}");
        }
    }
    assert!(consistent > 60 && not > 20, "{consistent} {not}");
}

/// Enumerates every cut of a small run. A cut is closed under happens-before exactly if no message
/// is received inside it but sent outside it. The recorded cut must be one of several consistent
/// ones.
#[test]
fn the_recorded_cut_is_one_of_all_consistent_ones() {
    let mut all = 0;
    for seed in random_seeds(0..20).filter(|seed| seed % 2 == 0) {
        let run = play(&small(seed, ""));
        let events: Vec<(u32, TraceEvent)> = computation(&run).into_iter().take(40).collect();
        let pasts = pasts(&events);
        let of = |node: u16| -> Vec<Option<usize>> {
            let indexes = (0..events.len()).filter(|&index| events[index].1.node.0 == node);
            core::iter::once(None).chain(indexes.map(Some)).collect()
        };
        let (firsts, seconds) = (of(0), of(1));
        let mut closed_ones = Vec::new();
        for &first in &firsts {
            for &second in &seconds {
                let cut = [first, second];
                let inside = |index: usize| {
                    cut[events[index].1.node.index()].is_some_and(|last| index <= last)
                };
                let backwards = (0..events.len()).any(|taken| {
                    let (_, event) = events[taken];
                    let sent = events.iter().position(|(_, other)| {
                        other.sub == Event::Transfer.index()
                            && (other.node, other.peer, other.b)
                                == (event.peer, event.node, event.b)
                    });
                    event.sub == Event::Receive.index()
                        && inside(taken)
                        && sent.is_none_or(|sent| !inside(sent))
                });
                let closed = is_closed(&cut, &events, &pasts);
                assert_eq!(closed, !backwards, "seed {seed}: {cut:?}");
                if closed {
                    closed_ones.push(cut);
                }
            }
        }
        for cut in run.cuts().iter().filter(|cut| cut.complete) {
            let index = |node: u16| {
                let id = cut.events.iter().find(|(known, _)| *known == node).map(|(_, id)| *id);
                events.iter().position(|(known, _)| Some(*known) == id)
            };
            let recorded = [index(0), index(1)];
            if recorded.iter().all(Option::is_some) {
                assert!(closed_ones.contains(&recorded), "seed {seed}");
            }
        }
        assert!(closed_ones.len() > 2, "seed {seed}");
        all += closed_ones.len();
    }
    assert!(all > 300, "{all}");
}
