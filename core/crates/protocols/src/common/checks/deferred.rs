//! Violations that a fault causes between two steps. A checker can report only after a step, and
//! none may follow, so `Protocol::conclude` must look at them too.

use crate::kit::*;
use core::hash::{Hash, Hasher};

/// Violations that wait for the next step.
#[derive(Clone, Debug, Default)]
pub(crate) struct Deferred(Vec<Finding>);

impl Deferred {
    pub fn push(&mut self, violation: Finding) {
        self.0.push(violation);
    }

    pub fn report(&mut self, found: &mut Findings) {
        found.extend(self.0.drain(..));
    }

    /// Fails with the first waiting violation of this check.
    pub fn ensure_none(&self, check: u8) -> Result<(), Finding> {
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
    violations: impl IntoIterator<Item = Finding>,
    check: u8,
) -> Result<(), Finding> {
    violations.into_iter().find(|violation| violation.check == check).map_or(Ok(()), Err)
}

/// A `Protocol::judgement` for a protocol whose `conclude` does the work. A violation that
/// still waits for a step is too early to report.
pub(crate) fn judge_so_far<P: Protocol>(view: &WorldView<P>, check: u8) -> Judgement {
    P::conclude(view, check)
        .unwrap_or_else(|_| Judgement::TooEarly("the latest fault has not been judged yet".into()))
}
