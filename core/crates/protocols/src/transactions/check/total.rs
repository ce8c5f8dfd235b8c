//! Checks that transfers keep the sum of all rows, and that scans see that sum. Any other write
//! changes what the sum must be.

use super::Report;
use super::about;
use super::history::{Entry, Ledger};
use crate::kit::*;
use crate::transactions::client::Step;
use crate::transactions::data::{Access, Target, Version, total};
use crate::transactions::declare::Invariant;
use crate::transactions::request::Request;
use alloc::format;

/// The state of the check.
#[derive(Clone, Debug, Default)]
pub struct Total {
    /// What the committed rows add up to.
    sum: i64,
    /// The number of the latest commit with writes other than transfers.
    written_at: u64,
    /// The number of the latest such commit that has changed the sum.
    changed_at: u64,
    /// For the picture: some client has asked for such a write.
    pub has_other_writes: bool,
    /// How many transactions have been judged.
    pub examined: u64,
}

fn is_transfer(step: &Step) -> bool {
    matches!(step.request, Request::Transfer { .. })
}

fn may_change_sum(entry: &Entry) -> bool {
    entry.steps.iter().any(|step| step.access.written_key().is_some() && !is_transfer(step))
}

impl Total {
    pub fn new(initial: &[Version]) -> Total {
        Total { sum: total(initial), ..Total::default() }
    }

    /// `rows` are the newest versions after this commit.
    pub fn judge_commit(
        &mut self,
        entry: &Entry,
        rows: &[Version],
        ledger: &Ledger,
        report: Report,
    ) {
        let (expected, sum) = (self.sum, total(rows));
        self.sum = sum;
        if may_change_sum(entry) {
            self.written_at = ledger.commits();
            if sum != expected {
                self.changed_at = ledger.commits();
            }
            return;
        }
        // An audit may rightly see either sum if a change overlaps it. A plain scan counts as an
        // audit only if nothing but transfers overlaps it.
        let is_pending = |row: &Version| {
            ledger.get(row.writer).is_some_and(|it| it.commit().is_none() && may_change_sum(it))
        };
        let everything = Access::Read(Target::Range(Text::default()));
        let is_audit = |step: &&Step| {
            let since =
                if step.request == Request::Audit { self.changed_at } else { self.written_at };
            step.access == everything
                && step.edit().is_none()
                && since <= entry.began_after
                && !step.rows.iter().any(is_pending)
        };
        let audits: Vec<i64> =
            entry.steps.iter().filter(is_audit).map(|it| total(&it.rows)).collect();
        self.examined += u64::from(!audits.is_empty() || entry.steps.iter().any(is_transfer));
        if sum != expected {
            let statement = format!("The accounts add up to {sum} instead of {expected}.");
            report(about(Invariant::Total, statement, [entry.id]).value(sum).expected(expected));
        } else if let Some(sum) = audits.iter().find(|sum| **sum != expected) {
            let statement = format!("T{} saw a total of {sum} instead of {expected}.", entry.id);
            report(about(Invariant::Total, statement, [entry.id]).value(sum).expected(expected));
        }
    }
}
