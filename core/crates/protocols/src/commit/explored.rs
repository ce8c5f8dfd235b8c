//! Which messages the model checker may drop.

use super::coordinator::Stage;
use super::declare::{Invariant, Variant};
use super::rules::Rule;
use super::{AtomicCommit, Message, Node};
use crate::world::{Ends, Explored};

/// Participants hold different accounts and take over in a fixed order, so no two are alike.
impl Explored for AtomicCommit {
    const NOT_EXPLORED: &'static [u8] =
        &[Invariant::Visibility.index(), Invariant::NonBlocking.index()];

    fn is_inert(message: &Message, ends: &Ends<AtomicCommit>) -> bool {
        match (ends.to, message) {
            // Voting on a transaction never starts again, not even after a crash.
            (Some(Node::Coordinator(to)), Message::Yes(txn) | Message::No(txn)) => {
                to.in_stage(*txn, Stage::Voting).is_none()
            }
            (Some(Node::Participant(to)), Message::Undecided(..)) => {
                to.config.variant != Variant::ThreePhase
            }
            (Some(Node::Participant(to)), Message::Abort(txn)) => {
                !ends.may_crash
                    && to.decision(*txn).is_some()
                    && to.config.rules.is_on(Rule::DecisionNamesTransaction)
            }
            (Some(Node::Participant(to)), Message::Prepare(work)) => {
                !ends.may_crash && to.decision(work.txn).is_some()
            }
            _ => false,
        }
    }
}
