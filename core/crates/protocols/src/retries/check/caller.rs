//! Judges when one caller retries: its budget, its backoff and its jitter.

use super::{Invariant, Review};
use crate::common::traffic::picture::rounded;
use crate::common::traffic::retry::Jitter;
use crate::common::traffic::service::{ATTEMPTS_MAX, Defence, Step};
use crate::kit::*;
use alloc::format;

/// Even with full jitter, so many short pauses in a row have a probability below 10^-12.
const SHORT_PAUSES: u32 = 20;
/// The same goes for so many equal pauses of at least a millisecond.
const EQUAL_PAUSES: u32 = 6;
/// The size of a retry budget, in tenths of a token.
const BUDGET_TENTHS: u32 = 100;

#[derive(Clone, Default)]
pub(super) struct Caller {
    /// How far its budget is below full, in tenths of a token.
    spent_tenths: u32,
    /// Its latest pauses in a row that were below a quarter of the base.
    short_pauses: u32,
    has_paused: bool,
    /// For each number of failures, the latest pause and how often in a row it was chosen. The last
    /// entry also stands for all higher numbers.
    pauses: [(u64, u32); ATTEMPTS_MAX as usize],
    has_varied: bool,
}

impl Caller {
    /// A new process has a full budget.
    pub(super) fn restart(&mut self) {
        self.spent_tenths = 0;
    }

    pub(super) fn judge(&mut self, step: &Step, review: &mut Review) {
        match *step {
            Step::Ended { outcome, .. } if outcome.is_success() => {
                self.spent_tenths = self.spent_tenths.saturating_sub(1);
            }
            Step::Ended { .. } => self.spent_tenths = (self.spent_tenths + 10).min(BUDGET_TENTHS),
            Step::Hedged => self.judge_budget("hedged", review),
            Step::BackedOff { failures, pause_us } => {
                self.judge_budget("retried", review);
                self.judge_backoff(pause_us, review);
                self.judge_jitter(failures, pause_us, review);
            }
            _ => {}
        }
    }

    fn judge_budget(&self, verb: &str, review: &mut Review) {
        if review.config.budget == Defence::Off || review.config.is_contention {
            return;
        }
        review.note(Invariant::Budget);
        if self.spent_tenths >= BUDGET_TENTHS / 2 {
            let tokens = (BUDGET_TENTHS - self.spent_tenths) / 10;
            let what =
                format!("{verb} a call with {tokens} of its 10 tokens, but needs more than 5.");
            review.report(Invariant::Budget, &what);
        }
    }

    /// Only full jitter can choose a short pause by chance.
    fn judge_backoff(&mut self, pause_us: u64, review: &mut Review) {
        let backoff = review.config.backoff;
        let shortest_us = backoff.base_us.min(backoff.cap_us) / 4;
        if shortest_us == 0 {
            return;
        }
        review.note(Invariant::Backoff);
        if pause_us >= shortest_us {
            (self.short_pauses, self.has_paused) = (0, true);
            return;
        }
        self.short_pauses += 1;
        let shortest = rounded(shortest_us);
        if backoff.jitter != Jitter::Full {
            review.report(Invariant::Backoff, &format!("retried a call within {shortest}."));
        } else if self.short_pauses == SHORT_PAUSES {
            let what = format!("made {SHORT_PAUSES} retries in a row, each within {shortest}.");
            review.report(Invariant::Backoff, &what);
        }
    }

    fn judge_jitter(&mut self, failures: u32, pause_us: u64, review: &mut Review) {
        let backoff = review.config.backoff;
        // Decorrelated jitter draws first and caps afterwards, so it often chooses the cap.
        let is_capped = backoff.jitter == Jitter::Decorrelated && pause_us >= backoff.cap_us;
        if backoff.jitter == Jitter::None || pause_us < ms(1) || is_capped {
            return;
        }
        review.note(Invariant::Jitter);
        let (last_us, times) = &mut self.pauses[u64::from(failures).min(ATTEMPTS_MAX) as usize - 1];
        let is_equal = core::mem::replace(last_us, pause_us) == pause_us;
        // Without jitter, a pause is the base times a power of two, or the cap.
        let is_round = pause_us == backoff.cap_us || pause_us.is_multiple_of(backoff.base_us);
        self.has_varied |= !is_round;
        *times = if is_equal { *times + 1 } else { 1 };
        if *times == EQUAL_PAUSES {
            let pause = duration_text(pause_us);
            let what = format!("paused for exactly {pause} before {EQUAL_PAUSES} retries.");
            review.report(Invariant::Jitter, &what);
        }
    }

    pub(super) fn has_only_short_pauses(&self) -> bool {
        self.short_pauses > 0 && !self.has_paused
    }

    /// Whether it has paused, and each pause was one that a caller without jitter would choose.
    pub(super) fn has_only_round_pauses(&self) -> bool {
        !self.has_varied && self.pauses.iter().any(|&(_, times)| times > 0)
    }
}
