//! What each server's log says about one transaction.

use super::super::Node;
use super::super::check::Traced;
use super::super::coordinator::Stage;
use super::super::ledger::Phase;
use super::super::message::{Decision, Doubt, TxnId};
use super::View;
use crate::kit::figure::Part;
use crate::kit::*;
use alloc::format;

/// The transaction to show is looked for among so many.
const RECENT_MAX: usize = 50;

/// What a server has written about a transaction that is not on its disk yet, or knows without it.
fn in_memory(view: &View, id: NodeId, txn: TxnId) -> Option<&'static str> {
    match view.process(id)? {
        Node::Participant(participant) => {
            match (participant.decision(txn), participant.lock_of(txn)) {
                (Some(Decision::Commit), _) => Some("commit"),
                (Some(Decision::Abort), _) => Some("abort"),
                (_, Some(lock)) if lock.doubt == Doubt::PreCommitted => Some("pre-commit"),
                (_, lock) => lock.map(|_| "prepared"),
            }
        }
        Node::Coordinator(coordinator) => {
            match coordinator.memory.active.iter().find(|it| it.txn.id == txn)?.stage {
                Stage::Logging(Phase::PreCommitted) => Some("pre-commit"),
                Stage::Logging(Phase::Aborted) => Some("abort"),
                Stage::Logging(_) | Stage::Committing => Some("commit"),
                _ => None,
            }
        }
        Node::Client(_) => None,
    }
}

fn records(view: &View, id: NodeId, traced: &Traced) -> Vec<Chip> {
    let (disks, txn) = (traced.disks, traced.txn.id);
    let is_replica = view.config().coordinators() > 1 && view.config().is_coordinator(id);
    // An entry in a replica's log can still be overwritten until a leader has announced it.
    let commit = if is_replica && traced.commits.is_empty() { Fill::Held } else { Fill::Settled };
    let is_overwritten = is_replica && traced.commits.is_empty() && !traced.aborts.is_empty();
    let is_wrong =
        view.violations().iter().any(|it| it.index == u64::from(txn) && it.nodes == [id]);
    let is_prepared = disks.prepared.contains(id);
    let last = if disks.committed.contains(id) && !is_overwritten {
        Some(Chip::new(commit, "commit"))
    } else if disks.aborted.contains(id) {
        Some(Chip::outlined("abort"))
    } else {
        match in_memory(view, id, txn) {
            Some("prepared") | None if is_prepared => Some(Chip::pending("?")),
            None if disks.pre_committed.contains(id) => Some(Chip::held("pre-commit")),
            words => words.map(Chip::pending),
        }
    };
    let vote = is_prepared.then(|| Chip::held("prepared"));
    let chips = vote.into_iter().chain(last.map(|chip| chip.wrong_if(is_wrong)));
    chips.map(|chip| chip.colour(txn.into())).collect()
}

/// The latest transaction that holds a lock, or else the latest of all.
pub(super) fn shown<'a>(view: &View<'a>) -> Option<&'a Traced> {
    let is_locked = |id, txn| match view.process(id) {
        Some(Node::Participant(participant)) => participant.lock_of(txn).is_some(),
        _ => false,
    };
    let holds_lock = |it: &Traced| it.txn.participants.members().any(|id| is_locked(id, it.txn.id));
    let latest = || view.checker().transactions.iter().rev().take(RECENT_MAX);
    latest().find(|it| holds_lock(it)).or(latest().next())
}

/// A server's records of a transaction, also while the server is down. It is named `log-n1`.
pub(super) fn strip(view: &View, id: NodeId, traced: Option<&Traced>) -> Part {
    let title = traced.map_or("Log".to_string(), |it| format!("Log of T{}", it.txn.id));
    let strip = Part::strip().named(format!("log-{}", view.name(id))).title(title);
    let records = traced.into_iter().flat_map(|it| records(view, id, it));
    strip.chip(Chip::plain("no record")).with_all(records)
}
