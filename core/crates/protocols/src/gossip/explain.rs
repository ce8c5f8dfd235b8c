//! Explains from the trace where a stale value or a reused stamp came from.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{events_before, time};
use crate::kit::*;
use alloc::format;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], _: &[String]) -> Option<Cause> {
    let before = events_before(violation, trace);
    let node = *violation.nodes.first()?;
    let (sentence, time_us) = match Invariant::at(violation.check)? {
        Invariant::UniqueStamps => reused_stamp(before),
        Invariant::Monotonic => stale_update(node, before, "it had already seen a higher stamp"),
        Invariant::NoResurrection => resurrection(node, before),
        _ => None,
    }?;
    Some(Cause { sentence, time_us: Some(time_us), arrows: Vec::new() })
}

fn reused_stamp(before: &[TraceEvent]) -> Option<(String, u64)> {
    // A deletion without a tombstone issues no stamp, and has index 0.
    let is_issue =
        |it: &&TraceEvent| matches!(Event::of(it), Some(Event::Tell | Event::Delete)) && it.b > 0;
    let issues: Vec<&TraceEvent> = before.iter().filter(is_issue).collect();
    let (first, second) = issues.iter().enumerate().rev().find_map(|(index, second)| {
        let first = issues[..index].iter().find(|it| (it.node, it.b) == (second.node, second.b))?;
        Some((first, second))
    })?;
    let sentence = format!(
        "{} issued stamp {} at {}, forgot it in a restart, and issued it again at {}.",
        server_name(first.node),
        first.b,
        time(first),
        time(second)
    );
    Some((sentence, first.time_us))
}

/// The node stored an old update from the message that it has just handled.
fn stale_update(node: NodeId, before: &[TraceEvent], although: &str) -> Option<(String, u64)> {
    let receipt =
        before.iter().rfind(|it| it.what == TraceEventKind::Receive && it.node == node)?;
    let is_stored = |it: &TraceEvent| {
        matches!(Event::of(it), Some(Event::Learn | Event::Repair))
            && before.get(it.cause as usize) == Some(receipt)
    };
    let send = before.get(receipt.cause as usize).filter(|_| before.iter().any(is_stored))?;
    let sentence = format!(
        "{} still had the old update and sent it at {}. {} stored it, although {although}.",
        server_name(send.node),
        time(send),
        server_name(node)
    );
    Some((sentence, send.time_us))
}

fn resurrection(node: NodeId, before: &[TraceEvent]) -> Option<(String, u64)> {
    let (sentence, sent_us) = stale_update(node, before, "the key had been deleted")?;
    let discard = before.iter().rfind(|it| Event::of(it) == Some(Event::Drop) && it.node == node);
    Some(match discard {
        Some(discard) => {
            let time = time(discard);
            (format!("{sentence} It had discarded a tombstone at {time}."), discard.time_us)
        }
        None => {
            let rule = "A node can reject such an update only by comparing it with a tombstone.";
            (format!("{sentence} {rule}"), sent_us)
        }
    })
}

#[cfg(test)]
mod tests {
    use crate::testing::play;

    #[test]
    fn each_violation_is_traced_to_its_cause() {
        for (scenario, expected) in [
            (include_str!("scenarios/forget-stamps.hb"), "n1 issued stamp 1 at 0.070 s"),
            (include_str!("scenarios/old-over-new.hb"), "sent it at 0.300 s. n1 stored it"),
            (include_str!("scenarios/no-tombstone.hb"), "n3 still had the old update"),
            (include_str!("scenarios/tombstone-too-soon.hb"), "discarded a tombstone at 1.800 s"),
        ] {
            let run = play(scenario);
            let (_, cause) = run.violation().expect(expected);
            assert!(cause.sentence.contains(expected), "{cause:?}");
        }
    }
}
