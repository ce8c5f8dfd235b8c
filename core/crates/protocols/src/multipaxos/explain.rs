//! Explains the cause of a Multi-Paxos violation from the trace.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{events_before, time};
use crate::common::explain::local_read;
use crate::kit::*;
use alloc::format;

/// Describes when the slot was first chosen, and which server became leader most recently.
pub fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let before = events_before(violation, trace);
    if let Some(cause) = stale_read(violation, before, names) {
        return cause;
    }
    let chosen = before.iter().find(|event| {
        Event::of(event) == Some(Event::Chosen)
            && violation.index > 0
            && u64::from(event.b) == violation.index
    });
    let leader = before.iter().rev().find(|event| Event::of(event) == Some(Event::Leader));
    let who = |event: &TraceEvent| &names[event.node.index()];
    let mut sentence = chosen.map_or_default(|chosen| {
        format!(
            "{} learned that slot {} was chosen in ballot {} at {}. ",
            who(chosen),
            violation.index,
            chosen.a,
            time(chosen)
        )
    });
    if let Some(leader) = leader {
        sentence += &format!(
            "{} became the leader of ballot {} at {}.",
            who(leader),
            leader.a,
            time(leader)
        );
    }
    let time_us = chosen.or(leader).map(|event| event.time_us);
    Cause { sentence, time_us, arrows: Vec::new() }
}

/// A read under the lease of a leader that had been replaced.
fn stale_read(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Option<Cause> {
    if Invariant::at(violation.check) != Some(Invariant::Linearizable) {
        return None;
    }
    let is_read = |event: &TraceEvent| Event::of(event) == Some(Event::LeaseRead);
    let read = local_read::behind_reply(violation, trace, is_read)?;
    let successor = trace.iter().find(|event| {
        Event::of(event) == Some(Event::Leader) && event.a > read.a && event.time_us <= read.time_us
    })?;
    let sentence = format!(
        "At {}, {} answered the read under its lease, but {} had won ballot {} at {}.",
        time(read),
        names[read.node.index()],
        names[successor.node.index()],
        successor.a,
        time(successor)
    );
    Some(Cause { sentence, time_us: Some(successor.time_us), arrows: Vec::new() })
}
