//! Counts each check's verdicts over many runs. A sweep in which a check was never judged has shown
//! nothing about it.

use crate::check::Judgement;
use crate::declare::CheckKind;
use crate::language::{Expectation, Kind, Property, Scenario};
use crate::run::{Claim, ClaimKind, ClaimStatus, why_switched_off};
use crate::world::World;
use alloc::string::{String, ToString};

/// In how many runs a check had each verdict.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct CheckCounts {
    /// It was checked, and it held.
    pub holds: u64,
    /// It was violated, whether or not it was promised.
    pub violated: u64,
    /// A budget ran out.
    pub unknown: u64,
    /// The run ended too early to tell.
    pub too_early: u64,
    /// It did not apply, or nothing exercised it.
    pub not_judged: u64,
    /// Why one of the runs gave no verdict; empty if all did.
    pub reason: String,
}

impl CheckCounts {
    /// The number of runs.
    pub fn runs(&self) -> u64 {
        self.holds + self.violated + self.unknown + self.too_early + self.not_judged
    }

    /// Whether any of these runs has judged the check. A violation counts as expected, because only
    /// the caller knows whether it fails a run.
    pub(super) fn claim(&self, name: &str) -> Claim {
        let status = match self {
            CheckCounts { violated: 1.., .. } => ClaimStatus::ViolatedAsExpected,
            CheckCounts { holds: 1.., .. } => ClaimStatus::Holds,
            _ => ClaimStatus::NotJudged,
        };
        Claim::new(ClaimKind::Check, name, status).because(&self.reason)
    }

    /// The verdict on a scenario's line in one run.
    pub(super) fn of_claim(claim: &Claim) -> CheckCounts {
        let (none, reason) = (CheckCounts::default(), claim.reason.clone());
        match claim.status {
            ClaimStatus::Violated | ClaimStatus::ViolatedAsExpected => {
                CheckCounts { violated: 1, ..none }
            }
            ClaimStatus::Holds => CheckCounts { holds: 1, ..none },
            ClaimStatus::Unknown => CheckCounts { unknown: 1, reason, ..none },
            _ => CheckCounts { not_judged: 1, reason, ..none },
        }
    }

    pub(super) fn merge(&mut self, other: &CheckCounts) {
        self.holds += other.holds;
        self.violated += other.violated;
        self.unknown += other.unknown;
        self.too_early += other.too_early;
        self.not_judged += other.not_judged;
        // The result must not depend on the order in which threads finish.
        if other.reason > self.reason {
            self.reason.clone_from(&other.reason);
        }
    }

    fn of(judgement: Judgement) -> CheckCounts {
        let none = CheckCounts::default();
        match judgement {
            Judgement::Holds(_) => CheckCounts { holds: 1, ..none },
            Judgement::Unknown(reason) => CheckCounts { unknown: 1, reason, ..none },
            Judgement::TooEarly(reason) => CheckCounts { too_early: 1, reason, ..none },
            Judgement::NotJudged(reason) => CheckCounts { not_judged: 1, reason, ..none },
            _ => {
                let reason = "implement `Protocol::judgement` to say what it examined".to_string();
                CheckCounts { not_judged: 1, reason, ..none }
            }
        }
    }
}

/// Whether a line only demands that a check holds, so that whatever judges the check judges the line.
pub(super) fn is_about_a_check(line: &Kind) -> bool {
    matches!(
        line,
        Kind::Always(Property::Check(_)) | Kind::Expect(Expectation::Finally(Property::Check(_)))
    )
}

/// Each check's name, with its verdict in a run that has stopped.
pub(super) fn of_run(
    scenario: &Scenario,
    world: &World,
) -> impl Iterator<Item = (&'static str, CheckCounts)> {
    let declaration = world.members.declaration();
    let checks = (0u8..).zip(declaration.checks);
    checks.filter(|(_, check)| check.kind() != CheckKind::Assertions).map(move |(index, check)| {
        let counts = if world.violations().iter().any(|violation| violation.check == index) {
            CheckCounts { violated: 1, ..CheckCounts::default() }
        } else {
            let reason =
                why_switched_off(scenario, declaration, index.into()).map(Judgement::NotJudged);
            CheckCounts::of(reason.unwrap_or_else(|| world.last_judgement(index)))
        };
        (check.plain, counts)
    })
}
