//! Finds the events whose instants an explanation cites, as in "n2 voted for n4 at 1.231 s".
//!
//! [`Protocol::explain`](crate::world::Protocol::explain) gives only a sentence, so this is the one
//! place that reads one. Its times and names are written by the simulator, whatever its wording.

use super::Failure;
use super::past::CausalPast;
use crate::process::NodeId;
use crate::run::Run;
use crate::run::narration::Phrases;
use crate::world::{EventId, TraceEvent, TraceEventKind as Kind};
use alloc::vec::Vec;
use core::ops::Range;

/// The nodes that a text names, in its order.
pub(super) fn nodes_in(run: &Run, text: &str) -> Vec<NodeId> {
    let words = text.split(|it: char| !it.is_alphanumeric());
    let id_of = |word: &str| run.names().iter().position(|name| name == word);
    words.filter_map(id_of).map(|it| NodeId(it as u16)).collect()
}

/// The virtual times that a word such as "1.231" can stand for, in µs.
fn span_of(word: &str) -> Option<Range<u64>> {
    let (whole, fraction) = word.split_once('.').filter(|it| (3..=6).contains(&it.1.len()))?;
    let unit_us = 10u64.pow(6 - fraction.len() as u32);
    let from_us =
        u64::from(whole.parse::<u32>().ok()?) * 1_000_000 + fraction.parse::<u64>().ok()? * unit_us;
    Some(from_us..from_us + unit_us)
}

/// One event for each instant.
pub(super) fn cited(
    run: &Run,
    phrases: &Phrases,
    failure: &Failure,
    past: &CausalPast,
) -> Vec<EventId> {
    let mut instants: Vec<(Range<u64>, Vec<NodeId>)> = Vec::new();
    for sentence in failure.explanation.split(". ") {
        let words: Vec<&str> = sentence.split(' ').collect();
        for (at, three) in words.windows(3).enumerate() {
            let is_instant = matches!(three[0], "at" | "At" | "and")
                && three[2].trim_end_matches([',', '.', ':', ';', ')']) == "s";
            let Some(span) = span_of(three[1]).filter(|_| is_instant) else { continue };
            // The subject is usually the nearest name before the time.
            let [before, after] =
                [&words[..at], &words[at..]].map(|it| nodes_in(run, &it.join(" ")));
            instants.push((span, before.into_iter().rev().chain(after).collect()));
        }
    }
    let onset_us = failure.onset_us.filter(|_| instants.is_empty());
    instants.extend(onset_us.map(|us| {
        (us..us + 1, [nodes_in(run, &failure.explanation), failure.nodes.clone()].concat())
    }));
    let best = |(span, nodes): (Range<u64>, Vec<NodeId>)| {
        let fit = |(id, event): &(EventId, TraceEvent)| {
            let interest = match event.what {
                Kind::Timer | Kind::Durable | Kind::Send => 0,
                Kind::Mark if phrases.is_narrated(event) => 2,
                Kind::Mark | Kind::Receive | Kind::Request => 1,
                _ => 2,
            };
            let named = [event.node, event.peer].iter().filter(|it| nodes.contains(it)).count();
            let is_subject = nodes.contains(&event.node);
            (named > 0 && interest > 0, interest, is_subject, named, past.includes(*id, event), *id)
        };
        let events =
            run.trace.known(0..failure.event).skip_while(|(_, it)| it.time_us < span.start);
        let events = events.take_while(|(_, it)| it.time_us < span.end);
        let has_words = |it: &TraceEvent| {
            !matches!(
                it.what,
                Kind::Line | Kind::Skipped | Kind::Face | Kind::Violated | Kind::Restart
            ) && (it.what != Kind::Boot || it.time_us > 0)
        };
        let (id, event) = events.filter(|(_, it)| has_words(it)).max_by_key(fit)?;
        // A timer may just have happened to fire at the instant of the violation.
        (event.what != Kind::Timer || nodes.contains(&event.node)).then_some(id)
    };
    instants.into_iter().filter_map(best).collect()
}
