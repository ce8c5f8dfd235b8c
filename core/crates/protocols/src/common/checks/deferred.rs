//! Violations that a fault causes between two steps. A checker can report only after a step, and
//! none may follow, so `Protocol::final_judgement` must look at them too.

use crate::kit::*;
use core::hash::{Hash, Hasher};

/// Violations that wait for the next step.
#[derive(Clone, Debug, Default)]
pub(crate) struct Deferred(Vec<Violation>);

impl Deferred {
    pub fn push(&mut self, violation: Violation) {
        self.0.push(violation);
    }

    pub fn report(&mut self, found: &mut Vec<Violation>) {
        found.append(&mut self.0);
    }

    /// Fails with the first waiting violation of this check.
    pub fn ensure_none(&self, check: u8) -> Result<(), Violation> {
        ensure_none(self.0.iter().cloned(), check)
    }
}

impl Hash for Deferred {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.iter().for_each(|violation| violation.check.hash(state));
    }
}

/// Fails with the first of these violations that belongs to this check.
pub(crate) fn ensure_none(
    violations: impl IntoIterator<Item = Violation>,
    check: u8,
) -> Result<(), Violation> {
    violations.into_iter().find(|violation| violation.check == check).map_or(Ok(()), Err)
}

/// A `Protocol::judgement` for a protocol whose `final_judgement` does the work. A violation that
/// still waits for a step is too early to report.
pub(crate) fn judge_so_far<P: Protocol>(view: &WorldView<P>, check: u8) -> Judgement {
    P::final_judgement(view, check)
        .unwrap_or_else(|_| Judgement::TooEarly("the latest fault has not been judged yet".into()))
}
