//! Adds up the accounts after a disk has lost records.

use super::super::declare::Invariant;
use super::super::{AtomicCommit, Node};
use crate::common::checks::remains::{unrecovered, with_state};
use crate::common::explain::evidence::rule_only;
use crate::kit::*;
use alloc::format;

/// The balances must add up to what they began with, once the prepared transactions have ended in
/// whichever way.
pub(in crate::commit) fn examine_loss(view: &WorldView<AtomicCommit>, check: u8) -> Remains {
    if check != Invariant::Conservation.index() {
        return Remains::Intact;
    }
    let config = view.config();
    let participants = || view.servers().filter(|id| !config.is_coordinator(*id));
    let account = |id| {
        with_state(view, id, |node| match node {
            Node::Participant(it) => Some((it.balance, it.lock.map(|lock| lock.work))),
            _ => None,
        })
    };
    let Some(accounts) = participants().map(account).collect::<Option<Vec<_>>>() else {
        return unrecovered(view);
    };
    let expected = i64::from(config.balance) * accounts.len() as i64;
    let total: i64 = accounts.iter().map(|(balance, _)| balance).sum();
    let prepared: Vec<_> = accounts.iter().filter_map(|(_, work)| *work).collect();
    let mut possible = alloc::vec![total];
    for work in &prepared {
        possible = possible.iter().flat_map(|sum| [*sum, sum + work.change]).collect();
    }
    if !possible.contains(&expected) {
        let node = participants().find(|id| view.has_lost_records(*id)).unwrap_or(NodeId(0));
        let statement = format!("The accounts add up to {total} instead of {expected}.");
        let finding = Invariant::Conservation.finding(node, statement).because(rule_only(
            "A participant's log is the only record of its balance, and of what it has prepared.",
        ));
        return Remains::Lost(finding.value(total).expected(expected));
    }
    let is_unbalanced = possible.iter().any(|sum| *sum != expected);
    match prepared.first().filter(|_| is_unbalanced) {
        Some(work) => {
            Remains::InDoubt(format!("records are lost, and T{} has not ended", work.txn))
        }
        None => unrecovered(view),
    }
}
