//! Finds the read that a leader answered from its own state, to explain a stale result.

use crate::kit::{TraceEvent, TraceEventKind, Violation};

/// The event at which a server read its own state for the reply that violated linearizability.
/// `trace` ends at the violation. Returns nothing if the reply came through the log.
pub fn behind_reply<'a>(
    violation: &Violation,
    trace: &'a [TraceEvent],
    is_local_read: impl Fn(&TraceEvent) -> bool,
) -> Option<&'a TraceEvent> {
    let client = *violation.nodes.first()?;
    let is_reply =
        |event: &&TraceEvent| event.what == TraceEventKind::Receive && event.node == client;
    let sent_at = trace.iter().rfind(is_reply)?.cause as usize;
    let send = trace.get(sent_at)?;
    let same_instant = trace[..sent_at].iter().rev().take_while(|it| it.time_us == send.time_us);
    same_instant.filter(|event| event.node == send.node).find(|event| is_local_read(event))
}
