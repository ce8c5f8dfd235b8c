//! The verdict on a check or an expectation.

use crate::check::Judgement;
use alloc::format;
use alloc::string::String;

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
#[non_exhaustive]
pub struct Verdict {
    /// The check's name in plain words, or the expectation's line.
    pub plain: String,
    /// The check's formal name. Empty for an expectation.
    pub formal: String,
    pub(crate) status: VerdictStatus,
    /// Whether the rest of the run may still decide it, and nothing demands a result yet.
    pub(crate) is_pending: bool,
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

const UNREPORTED: &str = "it reports no violation, but does not say what it examined";

impl Verdict {
    /// Whether it holds, is violated, is unknown, is not judged or is not due.
    pub fn status(&self) -> VerdictStatus {
        self.status
    }

    /// The [`detail`](Verdict::detail), for a place that shows the status beside it.
    pub fn reason(&self) -> &str {
        let rest = self.detail.strip_prefix(self.status.word());
        rest.and_then(|rest| rest.strip_prefix(": ")).unwrap_or(&self.detail)
    }

    /// Whether it is unknown although a result is due.
    #[doc(hidden)]
    pub fn is_undecided(&self) -> bool {
        self.status == VerdictStatus::Unknown && !self.is_pending
    }

    /// Whether the rest of the run may still decide it, and nothing demands a result yet.
    #[doc(hidden)]
    pub fn is_pending(&self) -> bool {
        self.is_pending
    }

    /// A verdict that has no name or line yet. It fails the run if it is a violation.
    pub(crate) fn new(status: VerdictStatus, detail: String) -> Verdict {
        Verdict {
            plain: String::new(),
            formal: String::new(),
            status,
            is_pending: status == VerdictStatus::NotDue,
            detail,
            expected: false,
            line: 0,
            fails: status == VerdictStatus::Violated,
        }
    }

    /// The same for a check without a violation. `is_demanded` says that the scenario expects it to
    /// hold by now.
    pub(in crate::run) fn of_judgement(judgement: Judgement, is_demanded: bool) -> Verdict {
        let because =
            |status: VerdictStatus, why| Verdict::new(status, format!("{}: {why}", status.word()));
        match judgement {
            Judgement::Holds(examined) => Verdict::new(VerdictStatus::Holds, examined),
            Judgement::TooEarly(why) => Verdict {
                is_pending: !is_demanded,
                ..Verdict::new(VerdictStatus::Unknown, format!("too early to tell: {why}"))
            },
            Judgement::Unknown(why) => because(VerdictStatus::Unknown, why),
            Judgement::NotJudged(why) => because(VerdictStatus::NotJudged, why),
            _ => because(VerdictStatus::NotJudged, UNREPORTED.into()),
        }
    }
}

#[cfg(feature = "serde")]
impl serde::Serialize for Verdict {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        use serde::ser::SerializeStruct;
        let mut object = serializer.serialize_struct("Verdict", 7)?;
        object.serialize_field("plain", &self.plain)?;
        object.serialize_field("formal", &self.formal)?;
        object.serialize_field("status", self.status.word())?;
        object.serialize_field("detail", &self.detail)?;
        object.serialize_field("expected", &self.expected)?;
        object.serialize_field("line", &self.line)?;
        object.serialize_field("fails", &self.fails)?;
        object.end()
    }
}
