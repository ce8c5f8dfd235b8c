//! Explains a violation from the trace, above all why a quorum read was not linearizable.

use super::declare::{Event, Invariant};
use super::message::Kind;
use crate::common::explain::evidence::{PriorEvents, rule_only, since, time};
use crate::kit::*;
use alloc::format;

pub fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    match Invariant::at(violation.check) {
        Some(check @ (Invariant::Linearizable | Invariant::Regular)) => {
            let client = violation.nodes.first();
            client.and_then(|client| wrong_read(prior, *client, check)).unwrap_or_default()
        }
        Some(Invariant::Survives) => rule_only(
            "An acknowledged write must stay on some disk until a client that has seen it writes \
             a newer value. This one was overwritten unseen, or lost with a server's data.",
        ),
        Some(Invariant::Durability) => rule_only(
            "Reads rely on W different servers having every acknowledged write on disk. With \
             fewer, a read quorum can miss the write even if R + W > N.",
        ),
        Some(Invariant::Handoff) => rule_only(
            "The hint was the only record that a replica is missing this write. It must be kept \
             until that replica has the write on disk.",
        ),
        Some(Invariant::Dots) => rule_only(
            "A dot, the coordinator's name and counter, identifies a write. A replica that has \
             seen the first write will mistake the second for it, and drop it.",
        ),
        Some(Invariant::Monotonic) => rule_only(
            "Messages can arrive out of order, so a replica must merge incoming versions with \
             its own instead of replacing them.",
        ),
        Some(Invariant::Convergence) => rule_only(
            "Every pair of replicas has compared its data. They converge only if they exchange all \
             versions that differ, and resolve a conflict in the same way, even when timestamps \
             are equal.",
        ),
        Some(Invariant::EqualHashes) => rule_only(
            "Replicas skip everything below equal hashes, so a hash must cover the current \
             versions of all keys, including deleted ones.",
        ),
        Some(Invariant::OnlyDifferences) => rule_only(
            "A Merkle tree saves traffic only if equal data has equal hashes, so a hash must not \
             cover anything that is local to one server.",
        ),
        _ => Cause::default(),
    }
}

/// Explains the client's latest read.
fn wrong_read(prior: PriorEvents, client: NodeId, check: Invariant) -> Option<Cause> {
    let (read, before) =
        prior.split(|event| Event::of(event) == Some(Event::Read) && event.peer == client)?;
    let (sent, before) = before.split(|event| {
        (event.what, event.node, event.sub) == (TraceEventKind::Send, client, Kind::Get.index())
    })?;
    let began = format!("{} began its read at {}", prior.name(client), time(sent));
    if check == Invariant::Linearizable {
        if read.b > 1 {
            let sentence = format!(
                "{began} and got {} siblings, which come from writes that had not seen each \
                 other. A single copy would have held only one value.",
                read.b
            );
            return Some(since(sent, sentence));
        }
        if let Some((write, earlier_read)) = read_during_unfinished_write(before) {
            let sentence = format!(
                "{}'s write had not reached W replicas when {} read at {}, nor when {began}. \
                 R + W > N covers only completed writes, so one read can see such a write and a \
                 later read can miss it. ABD prevents this: a reader writes the value back first.",
                prior.name(write.peer),
                prior.name(earlier_read.peer),
                time(earlier_read)
            );
            return Some(since(write, sentence));
        }
    }
    if let Some(hint) = before.last(|event| Event::of(event) == Some(Event::Hint)) {
        let sentence = format!(
            "{} stored a write in place of {} at {}, and {began}. With a sloppy quorum, a read \
             and a write may have no server in common, even if R + W > N.",
            prior.name(hint.node),
            prior.name(hint.peer),
            time(hint)
        );
        return Some(since(hint, sentence));
    }
    let sentence = format!(
        "{began}, but its quorum did not return the latest write. That can happen if read and \
         write quorums need not overlap (R + W ≤ N), or if the replicas have discarded the write."
    );
    Some(since(sent, sentence))
}

/// The latest write that is unfinished although a read has finished since it began, and that read.
fn read_during_unfinished_write(prior: PriorEvents<'_>) -> Option<(&TraceEvent, &TraceEvent)> {
    let (read, before) = prior.split(|event| Event::of(event) == Some(Event::Read))?;
    let mut finished: Vec<NodeId> = Vec::new();
    for (index, event) in prior.events.iter().enumerate().rev() {
        match Event::of(event) {
            Some(Event::Written) if !finished.contains(&event.peer) => finished.push(event.peer),
            Some(Event::Put) if index < before.events.len() && !finished.contains(&event.peer) => {
                return Some((event, read));
            }
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use crate::testing::explanations;

    #[test]
    fn each_cause_of_a_wrong_read_is_told_apart() {
        for (scenario, cause) in [
            (
                include_str!("scenarios/overlap-is-not-enough.hb"),
                "c1's write had not reached W replicas when c2 read at 0.588 s, nor when c3 began",
            ),
            (include_str!("scenarios/merge-siblings.hb"), "got 2 siblings"),
            (include_str!("scenarios/cap-answer.hb"), "With a sloppy quorum"),
            (include_str!("scenarios/cap-proof.hb"), "R + W ≤ N"),
        ] {
            let why = explanations(scenario);
            assert!(!why.is_empty() && why.iter().all(|it| it.contains(cause)), "{why:?}");
        }
    }
}
