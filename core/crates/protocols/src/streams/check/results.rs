//! The check of the aggregator's results: the right values, neither early nor late.

use super::super::declare::Invariant;
use super::super::time::Windowing;
use super::super::total::WindowResult;
use super::{Invariants, violation};
use crate::kit::*;
use alloc::format;

impl Invariants {
    /// Judges the results of one step, which must be exactly those that are due.
    pub(super) fn check_results(
        &mut self,
        results: &[(WindowResult, bool)],
        windowing: Windowing,
        now_us: u64,
    ) -> Option<Finding> {
        let mut wrong = None;
        for (result, _) in results {
            wrong = wrong.or(self.compare(*result, now_us).map(|fault| (result.start_ms, fault)));
        }
        let missing = core::mem::take(&mut self.ledger.due).pop_first();
        self.ledger.expire(windowing);
        let (start_ms, fault) =
            wrong.or(missing.map(|it| (it, "is complete, but its result is missing".into())))?;
        let statement = format!("The window from {} {fault}.", windowing.text(start_ms));
        Some(violation(Invariant::Batch, statement).key(windowing.text(start_ms)))
    }

    /// What is wrong with a result, as the rest of a sentence about its window.
    fn compare(&mut self, result: WindowResult, now_us: u64) -> Option<String> {
        self.examined.note(Invariant::Batch.index());
        let is_due = self.ledger.due.remove(&result.start_ms);
        let total = self.ledger.batches.get(result.start_ms).copied().unwrap_or_default();
        let batch = WindowResult { total, mean_thousandths: total.mean_thousandths(), ..result };
        self.recent.publish(result, batch, now_us);
        if total.count == 0 {
            return Some("gives a result, but is empty or already final".into());
        }
        if result == batch {
            return (!is_due).then(|| "gives its result too early, or twice".into());
        }
        let (what, given, expected) = if result.total.sum != total.sum {
            ("sum", result.total.sum.to_string(), total.sum.to_string())
        } else if result.total.count != total.count {
            ("count", result.total.count.to_string(), total.count.to_string())
        } else {
            ("mean", result.mean(), batch.mean())
        };
        Some(format!("has the {what} {given}, but its readings give {expected}"))
    }
}
