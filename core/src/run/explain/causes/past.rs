//! The causal past of a failure, and the steps of the simulator that events belong to.

use super::Failure;
use crate::run::Run;
use crate::world::{EventId, TraceEvent, TraceEventKind};
use alloc::vec::Vec;

/// Only this many of the events before a failure are searched.
const EVENTS_SEARCHED_MAX: u32 = 50_000;
/// The events that can have influenced a failure.
pub(super) struct CausalPast {
    /// For each node, the ID just after its last such event.
    ends: Vec<EventId>,
    /// The protocol's own events and the ends of operations among them, latest first.
    pub events: Vec<(EventId, TraceEvent)>,
}

impl CausalPast {
    pub fn of(run: &Run, failure: &Failure) -> CausalPast {
        // A failure that names no node may be about any of them.
        let end = if failure.nodes.is_empty() { failure.last_cause + 1 } else { 0 };
        let mut ends = alloc::vec![end; run.names().len()];
        let proof = failure.cited.iter().chain(&failure.revealing);
        let witnesses = proof.filter_map(|&id| Some(run.trace.get(id)?.node));
        for node in failure.nodes.iter().copied().chain(witnesses) {
            ends.get_mut(node.index()).into_iter().for_each(|end| *end = failure.last_cause + 1);
        }
        let mut past = CausalPast { ends, events: Vec::new() };
        for id in
            (failure.last_cause.saturating_sub(EVENTS_SEARCHED_MAX)..=failure.last_cause).rev()
        {
            // An answer need not have influenced any node to be part of a wrong history.
            let matters =
                |it: &TraceEvent| it.what == TraceEventKind::Answer || past.includes(id, it);
            let Some(event) = run.trace.get(id).filter(matters) else {
                continue;
            };
            match (event.what, past.ends.get_mut(event.peer.index())) {
                (TraceEventKind::Receive, Some(end)) => {
                    *end = event.cause.saturating_add(1).max(*end);
                }
                (TraceEventKind::Mark | TraceEventKind::Answer, _) => past.events.push((id, event)),
                _ => {}
            }
        }
        past
    }

    pub fn includes(&self, id: EventId, event: &TraceEvent) -> bool {
        self.ends.get(event.node.index()).is_some_and(|end| id < *end)
    }
}
