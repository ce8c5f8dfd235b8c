//! The verdicts on a run's goals, in a form that can be sent from a worker.

use super::backlog::Backlog;
use super::report::{Cell, capitalised, value_text};
use crate::design::Metric;
use crate::diagram::duration_text;
use crate::language::{Expectation, Kind};
use crate::run::{Claim, ClaimKind, Run, Verdict, VerdictStatus};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

pub(super) use crate::run::ClaimStatus as Status;

#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct GoalVerdict {
    /// The line without its `expect`, or the name of a data check.
    pub goal: String,
    /// A limit on stale reads or on overselling counts as one.
    pub is_data_check: bool,
    pub status: Status,
    pub detail: String,
}

impl GoalVerdict {
    pub fn claim(&self) -> Claim {
        let kind = if self.is_data_check { ClaimKind::Check } else { ClaimKind::Expectation };
        Claim::new(kind, &self.goal, self.status).because(self.detail.trim_end_matches('.'))
    }

    pub fn cell(&self) -> Cell {
        let violated = matches!(self.status, Status::Violated | Status::ViolatedAsExpected);
        Cell { text: self.status.word().into(), violated }
    }
}

/// The verdicts on what the scenario's lines name, and on anything else that is violated. In a run
/// that has not reached its end, a data check does not hold yet.
pub(super) fn of(run: &Run, is_complete: bool) -> Vec<GoalVerdict> {
    let convert = |verdict: Verdict| {
        let is_data_check = !verdict.formal.is_empty();
        let claim = Claim::of_verdict(&verdict, true);
        let status = match claim.status {
            status @ (Status::Violated | Status::ViolatedAsExpected) => status,
            _ if verdict.line == 0 => return None,
            Status::Holds if is_data_check && !is_complete => Status::Unknown,
            // A promise must hold by the end, so it is unknown while it is too early to tell.
            _ if verdict.status() == VerdictStatus::Unknown => Status::Unknown,
            status => status,
        };
        let checks = run.declaration().checks;
        let mut violations = run.violations().iter();
        let violation =
            violations.find(|it| checks[usize::from(it.check)].formal == verdict.formal);
        let statement = run.parsed().statements.get((verdict.line as usize).wrapping_sub(1));
        let (property, is_final) = match statement.map(|it| &it.kind) {
            // The check's own verdict says that it is violated as expected.
            Some(Kind::Expect(Expectation::Violated(..))) if status == Status::Holds => {
                return None;
            }
            Some(Kind::Expect(Expectation::Finally(property))) => (Some(property), is_complete),
            Some(Kind::Always(property) | Kind::Never(property)) => (Some(property), false),
            _ => (None, false),
        };
        let threshold = property.and_then(|it| it.threshold(&*run.design()?));
        let value = threshold
            .filter(|_| is_final)
            .map(|it| run.value_of_goal(&it).map(|value| value_text(it.metric, value)));
        Some(GoalVerdict {
            goal: name_of(&verdict.plain).into(),
            is_data_check: is_data_check
                || threshold
                    .is_some_and(|it| matches!(it.metric, Metric::StaleReads | Metric::Oversold)),
            status: if matches!(value, Some(Err(_))) { Status::Unknown } else { status },
            detail: match (violation, value) {
                (Some(it), _) => format!("{} {}", it.statement, run.explain(it).sentence),
                (_, Some(Ok(value))) => format!("The value is {value}."),
                (_, Some(Err(why))) => format!("{}.", capitalised(&why)),
                _ if is_complete => claim.reason,
                _ => verdict.reason().into(),
            },
        })
    };
    let challenges = run.goals().into_iter().map(|goal| GoalVerdict {
        goal: goal.text,
        is_data_check: false,
        status: if goal.reached.is_some() { Status::Holds } else { Status::NotReached },
        detail: goal
            .reached
            .map(|us| format!("reached at {}", duration_text(us)))
            .unwrap_or_default(),
    });
    run.verdicts().into_iter().filter_map(convert).chain(challenges).collect()
}

/// For each message queue, whether its backlog grows in the later half of a period.
pub(super) fn on_backlogs(run: &Run, (from_us, to_us): (u64, u64)) -> Vec<GoalVerdict> {
    let design = run.design().unwrap_or_default();
    let all = Backlog::of_all(run.world(), from_us.midpoint(to_us), to_us);
    let verdict = |backlog: Backlog| GoalVerdict {
        goal: format!("the backlog in {} does not grow", design.subject_name(backlog.subject)),
        is_data_check: false,
        status: if backlog.is_growing() { Status::Violated } else { Status::Holds },
        detail: format!("It goes from {} to {}.", backlog.waiting[0], backlog.waiting[1]),
    };
    all.into_iter().filter(|it| it.is_of_messages).map(verdict).collect()
}

/// What reports call the goal in this line.
pub(super) fn name_of(line: &str) -> &str {
    line.trim_prefix("expect ")
}

/// The goals with this status.
pub(super) fn named(verdicts: &[GoalVerdict], status: Status) -> Vec<&str> {
    verdicts.iter().filter(|it| it.status == status).map(|it| &*it.goal).collect()
}

/// One cell for all of these verdicts. It says "all hold" only if each was judged.
pub(super) fn summary(verdicts: &[GoalVerdict]) -> Cell {
    let mut phrases = Vec::new();
    for status in [Status::Violated, Status::Unknown, Status::NotJudged] {
        let goals = named(verdicts, status);
        phrases.extend(
            (!goals.is_empty()).then(|| format!("{}: {}", status.word(), goals.join(", "))),
        );
    }
    let text = match verdicts {
        [] => "none judged".into(),
        _ if phrases.is_empty() => "all hold".into(),
        _ => phrases.join("; "),
    };
    Cell { text, violated: verdicts.iter().any(|it| it.status == Status::Violated) }
}
