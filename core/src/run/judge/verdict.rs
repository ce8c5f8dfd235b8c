//! The verdict on a check or an expectation.

use crate::check::Judgement;
use alloc::format;
use alloc::string::String;

/// The result of a check or an expectation. [`Verdict::status`] tells more cases apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub enum Outcome {
    /// Nothing contradicts it so far. That includes a check which was not judged.
    Holds,
    /// It does not hold.
    Violated,
    /// A search ran out of budget, or the scenario asks for a verdict that the run cannot give.
    Unknown,
    /// There is no result yet: an expectation is not due, or a check cannot tell yet.
    Pending,
}

/// The status of a [`Verdict`], as shown to users.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum VerdictStatus {
    /// It was checked, and it holds.
    Holds,
    /// It does not hold.
    Violated,
    /// A budget ran out, or it is too early to tell.
    Unknown,
    /// It does not apply to these settings, or nothing in the run exercised it.
    NotJudged,
    /// An expectation whose time has not come.
    NotDue,
}

impl VerdictStatus {
    /// Its name in the page, the command and JSON.
    pub const fn word(self) -> &'static str {
        match self {
            VerdictStatus::Holds => "holds",
            VerdictStatus::Violated => "violated",
            VerdictStatus::Unknown => "unknown",
            VerdictStatus::NotJudged => "not judged",
            VerdictStatus::NotDue => "not due",
        }
    }
}

/// The verdict on one of the protocol's checks or one of the scenario's expectations.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Verdict {
    /// The check's name in plain words, or the expectation's line.
    pub plain: String,
    /// The check's formal name. Empty for an expectation.
    pub formal: String,
    /// The coarse result. [`Verdict::status`] tells more cases apart.
    pub outcome: Outcome,
    /// The evidence or reason, such as "violated at 1.318 s", "18 operations", "not judged: no
    /// reads so far" or "not due yet".
    pub detail: String,
    /// Whether the scenario expects this check to be violated.
    pub expected: bool,
    /// Its line in the scenario, counted from 1, or 0 if it has none.
    pub line: u32,
    /// Whether it makes the run fail: it is violated, and the scenario does not expect that.
    pub fails: bool,
}

// Callers build `Verdict` and recordings store it, so it can gain no field. The start of `detail`
// carries the rest of the status.
const NOT_JUDGED: &str = "not judged: ";
const TOO_EARLY: &str = "too early to tell: ";
const UNKNOWN: &str = "unknown: ";

const UNREPORTED: &str = "it reports no violation, but does not say what it examined";

impl Verdict {
    /// Tells apart what holds, is violated, is unknown, is not judged and is not due.
    pub fn status(&self) -> VerdictStatus {
        match self.outcome {
            Outcome::Violated => VerdictStatus::Violated,
            Outcome::Unknown => VerdictStatus::Unknown,
            _ if self.detail.starts_with(NOT_JUDGED) => VerdictStatus::NotJudged,
            Outcome::Holds => VerdictStatus::Holds,
            Outcome::Pending if self.formal.is_empty() => VerdictStatus::NotDue,
            Outcome::Pending => VerdictStatus::Unknown,
        }
    }

    /// The [`detail`](Verdict::detail), for a place that shows the status beside it.
    pub fn reason(&self) -> &str {
        let without = |prefix: &str| self.detail.strip_prefix(prefix);
        without(NOT_JUDGED).or_else(|| without(UNKNOWN)).unwrap_or(&self.detail)
    }
}

/// The outcome and detail of a check without a violation. `is_demanded` says that the scenario
/// expects it to hold by now.
pub(in crate::run) fn describe(judgement: Judgement, is_demanded: bool) -> (Outcome, String) {
    match judgement {
        Judgement::Holds(examined) => (Outcome::Holds, examined),
        Judgement::TooEarly(why) if is_demanded => (Outcome::Unknown, format!("{TOO_EARLY}{why}")),
        Judgement::TooEarly(why) => (Outcome::Pending, format!("{TOO_EARLY}{why}")),
        Judgement::Unknown(why) => (Outcome::Unknown, format!("{UNKNOWN}{why}")),
        // Released programs require `Holds` of every check that nothing is wrong with.
        Judgement::NotJudged(why) => (Outcome::Holds, format!("{NOT_JUDGED}{why}")),
        _ => describe(Judgement::not_judged(UNREPORTED), is_demanded),
    }
}
