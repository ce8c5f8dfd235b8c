//! How things stand: how many transactions have committed or aborted, and whether any are
//! deadlocked.

use super::check::Fate;
use super::{COORDINATOR, Transactions};
use crate::common::explain::situation::{have, others, stopped};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Transactions>) -> Situation {
    let checker = view.checker();
    let aborted =
        checker.ledger.entries.iter().filter(|it| matches!(it.fate, Fate::Aborted)).count() as u64;
    let totals = format!(
        "{} committed, and {} aborted",
        have(checker.ledger.commits(), "transaction"),
        others(aborted, ["has", "have"])
    );
    let deadlocks = &checker.deadlocks;
    let situation = match deadlocks.edges.iter().find(|edge| deadlocks.is_in_cycle(edge)) {
        Some(edge) => Situation::new(format!(
            "T{} and T{} are in a deadlock",
            edge.waiter.id, edge.blocker.id
        ))
        .and(totals),
        None => Situation::new(totals),
    };
    situation.stuck("no transaction can begin or commit", stopped(view, COORDINATOR))
}
