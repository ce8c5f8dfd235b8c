//! Notices that requests have become slower, although none fails and no part is saturated.

use super::Explanation;
use crate::common::traffic::picture::rounded;
use crate::kit::{ms, secs};
use crate::system::survey::{Survey, has_fault};
use alloc::format;
use happens_before_sim::design::{Metric, Period, Subject};

/// With fewer requests than this, a high percentile is chance.
const REQUESTS_MIN: u64 = 20;

/// Says where the time goes, if p95 is more than twice what it was before anything was changed.
/// A cause that has already been found keeps its sentence.
pub fn with_cause(survey: &Survey, found: Option<Explanation>) -> Option<Explanation> {
    match (slower(survey), found) {
        (Some(slow), Some(found)) => Some(Explanation { evidence: slow.evidence, ..found }),
        (slow, found) => found.or(slow),
    }
}

fn slower(survey: &Survey) -> Option<Explanation> {
    let faults = survey.faults.iter().filter(|it| has_fault(it)).map(|it| it.since_us);
    let changes = faults.chain(survey.view.kernel().design_change_times());
    let first_us = changes.min().filter(|it| (secs(1)..survey.to_us).contains(it))?;
    let p95 = |period| {
        let get = |metric| survey.readings.measure(Subject::Whole, metric, period);
        get(Metric::P95).filter(|_| get(Metric::Requests) >= Some(REQUESTS_MIN))
    };
    let before_us = p95(Period::Between(first_us.saturating_sub(secs(5)), first_us))?;
    let now_us = p95(survey.period()).filter(|it| *it > 2 * before_us + ms(10))?;
    let top = survey.readings.critical_path(survey.period()).into_iter().next()?;
    let [before, now, spent] = [before_us, now_us, top.time_us].map(rounded);
    Some(Explanation::new(
        top.subject,
        format!("Requests have become slower, and spend the most time {}", top.activity),
        format!(
            "p95 has risen from {before} to {now}, and the slowest requests spend {spent} {}.",
            top.activity
        ),
    ))
}
