//! Asks the protocol what its checks have judged, during a run and at its end.
//!
//! The final judgement is a step of its own only if it finds a violation. Like every check, it
//! leaves the digest alone.

use super::World;
use crate::check::{Finding, Judgement};
use crate::declare::CheckKind;
use alloc::format;
use alloc::vec::Vec;

/// The end of a run, and what the checks say there.
#[derive(Clone, Debug)]
pub(super) struct Ending {
    end_us: u64,
    /// Equal to `end_us` until the final judgement is made and recorded, then `u64::MAX`.
    pub(super) due_us: u64,
    /// One for each check, once the final judgement is made.
    judgements: Vec<Judgement>,
    /// Violations that the final judgement has found, until the step that records them.
    found: Vec<Finding>,
}

impl Ending {
    pub(super) const NEVER: Ending = Ending::at(u64::MAX);

    const fn at(end_us: u64) -> Ending {
        Ending { end_us, due_us: end_us, judgements: Vec::new(), found: Vec::new() }
    }
}

impl World {
    /// Sets the end of the run. After the last step up to that time, the checks make their [final
    /// judgement](super::Protocol::conclude). Call it again after changing the plan.
    pub fn set_end(&mut self, end_us: u64) {
        self.ending = if self.kernel.now_us <= end_us { Ending::at(end_us) } else { Ending::NEVER };
    }

    /// What the check with this index in the declaration has judged by `now_us`, which must be no
    /// earlier than the last step and earlier than the next. The result is meaningless once the
    /// check is violated.
    pub fn judgement(&self, check: u8, now_us: u64) -> Judgement {
        let is_over = now_us == self.ending.end_us;
        match self.ending.judgements.get(usize::from(check)).filter(|_| is_over) {
            Some(judgement) => judgement.clone(),
            None => self.simulator_judgement(check).unwrap_or_else(|| {
                self.after_losses(self.members.judgement(self, check, now_us), check, now_us)
            }),
        }
    }

    /// The check's final judgement, or its judgement at the last step if the run stopped before its
    /// end.
    pub fn last_judgement(&self, check: u8) -> Judgement {
        let has_ended = !self.ending.judgements.is_empty();
        let end_us = if has_ended { self.ending.end_us } else { 0 };
        self.judgement(check, end_us.max(self.kernel.now_us))
    }

    /// The judgement that the simulator can make without asking the protocol, if any.
    fn simulator_judgement(&self, check: u8) -> Option<Judgement> {
        if !self.members.applies(check) {
            return Some(Judgement::not_judged("it does not apply to these settings"));
        }
        if let Some(reason) = self.members.undecided(check) {
            return Some(Judgement::Unknown(reason));
        }
        let judged = self.members.history_status();
        match self.members.declaration().checks[usize::from(check)].kind() {
            CheckKind::Invariant => None,
            CheckKind::Assertions => Some(Judgement::of(self.kernel.steps, "step", "steps")),
            CheckKind::Linearizability if judged.unknown => Some(Judgement::Unknown(format!(
                "the search budget ran out after {} operations",
                judged.answers
            ))),
            CheckKind::Linearizability if judged.answers == 0 => {
                Some(Judgement::not_judged("no operation has been answered"))
            }
            CheckKind::Linearizability => {
                Some(Judgement::of(judged.answers, "operation", "operations"))
            }
        }
    }

    /// Call this when nothing more happens up to the end. Makes the final judgement, and gives the
    /// end's time if a step is needed to record a violation.
    #[cold]
    pub(super) fn conclude(&mut self) -> Option<u64> {
        if self.ending.judgements.is_empty() {
            for check in 0..self.members.declaration().checks.len() as u8 {
                let judgement = self.conclude_check(check).unwrap_or_else(|finding| {
                    self.ending.found.push(finding);
                    Judgement::Unreported
                });
                self.ending.judgements.push(judgement);
            }
        }
        if self.ending.found.is_empty() {
            self.ending.due_us = u64::MAX;
            return None;
        }
        Some(self.ending.end_us)
    }

    fn conclude_check(&mut self, check: u8) -> Result<Judgement, Finding> {
        if self.violations.iter().any(|violation| violation.check == check) {
            return Ok(Judgement::Unreported);
        }
        match self.simulator_judgement(check) {
            Some(judgement) => Ok(judgement),
            None => {
                let end_us = self.ending.end_us;
                self.conclude_losses(self.members.conclude(self, check, end_us)?, check, end_us)
            }
        }
    }

    /// The step that records what [`conclude`](World::conclude) has found.
    pub(super) fn record_conclusion(&mut self) {
        self.kernel.now_us = self.ending.end_us;
        self.kernel.found.append(&mut self.ending.found);
        self.ending.due_us = u64::MAX;
    }
}
