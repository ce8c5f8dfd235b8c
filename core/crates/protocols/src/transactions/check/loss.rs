//! Compares the shards' rows with the committed ones, after a disk has lost records.

use super::super::data::{Version, total};
use super::super::declare::Invariant;
use super::super::{Node, Transactions};
use super::{COORDINATOR, about};
use crate::common::checks::remains::{unrecovered, with_state};
use crate::common::explain::evidence::rule_only;
use crate::kit::*;
use alloc::format;

/// A coordinator that has lost records uses transaction numbers again, so the checks that follow
/// single transactions cannot go on.
pub(in crate::transactions) fn examine_loss(view: &WorldView<Transactions>, check: u8) -> Remains {
    let remains = match Invariant::at(check) {
        Some(check @ (Invariant::Total | Invariant::Atomicity)) => {
            rows_kept(view, check).then(|| unrecovered(view))
        }
        _ => Remains::Intact,
    };
    remains.then(|| {
        if view.has_lost_records(COORDINATOR) { Remains::NotExamined } else { Remains::Intact }
    })
}

fn rows_kept(view: &WorldView<Transactions>, check: Invariant) -> Remains {
    let checker = view.checker();
    let shard = |node: &Node| {
        let shard = &node.server()?.shard;
        let rows: Vec<Version> = shard.store.latest().cloned().collect();
        Some((rows, shard.participants.iter().any(|it| it.is_prepared)))
    };
    let shards: Option<Vec<_>> = view.servers().map(|id| with_state(view, id, shard)).collect();
    let Some(shards) = shards else { return Remains::Intact };
    if shards.iter().any(|(_, has_prepared)| *has_prepared) {
        return Remains::InDoubt("records are lost, and a transaction is still prepared".into());
    }
    let rows: Vec<Version> = shards.into_iter().flat_map(|(rows, _)| rows).collect();
    let is_kept =
        |row: &&Version| rows.iter().any(|it| it.key == row.key && it.writer == row.writer);
    let (sum, expected) = (total(&rows), total(&checker.rows));
    let finding = match checker.rows.iter().find(|row| !is_kept(row)) {
        None => return Remains::Intact,
        Some(_) if check == Invariant::Total && sum != expected && checker.total.examined > 0 => {
            let statement = format!("The accounts add up to {sum} instead of {expected}.");
            about(check, statement, []).value(sum).expected(expected)
        }
        Some(_) if check == Invariant::Total => return Remains::Intact,
        Some(Version { key, writer, .. }) if rows.iter().any(|it| it.writer == *writer) => {
            let statement = format!("T{writer} committed, but its write to {key} is gone.");
            about(check, statement, [*writer]).key(key)
        }
        Some(_) => return Remains::NotExamined,
    };
    let node = view.servers().find(|id| view.has_lost_records(*id)).unwrap_or(COORDINATOR);
    Remains::Lost(
        finding.nodes([node]).because(rule_only("A shard's log is the only record of its rows.")),
    )
}
