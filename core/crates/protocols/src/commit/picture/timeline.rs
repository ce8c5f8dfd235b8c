//! What each server has been waiting for, and the messages between them.

use super::super::Node;
use super::super::coordinator::{Active, Stage};
use super::super::message::{Doubt, Kind};
use super::super::participant::Lock;
use super::super::termination::Round;
use super::View;
use crate::common::checks::remains::after_loss;
use crate::kit::*;
use alloc::format;

/// What a server is waiting for.
pub(super) const WAIT: &str = "wait";
/// A participant's balance, which stays in the notes while it is down.
pub(super) const BALANCE: &str = "balance";

fn stage_chip(active: &Active) -> Chip {
    let (fill, words) = match active.stage {
        Stage::Voting => (Fill::Pending, "voting"),
        Stage::Logging(_) => (Fill::Outlined, "logging"),
        Stage::PreCommitting => (Fill::Held, "pre-commit"),
        Stage::Committing => (Fill::Settled, "commit"),
        Stage::InDoubt => (Fill::Held, "in doubt"),
    };
    Chip::new(fill, format!("T{} {words}", active.txn.id)).colour(active.txn.id.into())
}

fn lock_words(lock: Lock) -> &'static str {
    match (lock.round, lock.doubt) {
        (Round::Collecting(_) | Round::PreCommitting(_), _) => "taking over",
        (_, Doubt::PreCommitted) => "pre-committed",
        _ => "in doubt",
    }
}

pub(in super::super) fn observe(view: &View, id: NodeId, history: &mut History) {
    if let Some(Node::Participant(left)) = after_loss(view, id) {
        history.state(BALANCE, id, Some(Chip::plain(left.balance)));
    }
    let wait = match view.process(id) {
        Some(Node::Coordinator(coordinator)) => coordinator.memory.active.last().map(stage_chip),
        Some(Node::Participant(participant)) => {
            history.state(BALANCE, id, Some(Chip::plain(participant.balance)));
            participant.lock.map(|lock| {
                let txn = lock.work.txn;
                Chip::held(format!("T{txn} {}", lock_words(lock))).colour(txn.into())
            })
        }
        _ => None,
    };
    history.state(WAIT, id, wait);
}

/// The coordinators are between the participants, so that few arrows cross a lane.
fn lanes(view: &View, past: &Past, lane: impl Fn(NodeId) -> Lane) -> Vec<Lane> {
    let mut ids: Vec<NodeId> = view.servers().collect();
    let first = usize::from(view.config().coordinators() + 1).min(ids.len());
    ids[..first].rotate_right(1);
    let lane = |id| {
        let mut spans = past.spans(WAIT, id);
        if let Some(open) = spans.last_mut().filter(|it| it.to_us.is_none()) {
            let waited_us = view.now_us().saturating_sub(open.from_us) / ms(10) * ms(10);
            if waited_us >= view.config().timeout_us && open.chip.fill != Fill::Settled {
                open.chip.text += &format!(" for {}", duration_text(waited_us));
            }
        }
        // Logging is too brief for a label, and a crash may cut any wait short.
        let cut_us = spans.last().filter(|_| view.process(id).is_none()).map(|it| it.from_us);
        for span in spans.iter_mut().filter(|it| it.to_us.is_some()) {
            if span.chip.fill == Fill::Outlined || Some(span.from_us) == cut_us {
                span.chip.text.clear();
            }
        }
        lane(id).spans(spans)
    };
    ids.into_iter().map(lane).collect()
}

pub(super) fn waits(view: &View, past: &Past) -> Lanes {
    Lanes::new("Timeline", "").lanes(lanes(view, past, |id| Lane::of(view, id)))
}

pub(super) fn messages(view: &View, past: &Past) -> Lanes {
    let lane = |id| match view.config().is_coordinator(id) {
        true => Lane::new("Coordinator").for_nodes([id]),
        false => Lane::new(super::account(view, id)).for_nodes([id]),
    };
    let kinds = Kind::ALL.iter().filter(|kind| **kind != Kind::Raft);
    let mut lanes = lanes(view, past, lane);
    // The messages name the transaction.
    for span in lanes.iter_mut().flat_map(|lane| &mut lane.spans) {
        span.chip.text.drain(..span.chip.text.find(' ').map_or_default(|at| at + 1));
    }
    Lanes::new("", "").lanes(lanes).messages(kinds.map(|kind| kind.index()))
}
