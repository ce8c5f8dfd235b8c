//! Describes a design's trouble, or else its busiest part, from measurements and faults. This is
//! cheap enough for captions. The answer to "Why" tests such suspicions by replay.
//!
//! A period is split into short phases without a change of faults or settings, and the worst of
//! them is reported. `calls` follows failures and waiting down the call graph to where they begin.
//! `faults`, `load`, `latency` and `data` put what is found there into words.
//!
//! A sentence holds no measurement, so it changes only when the cause does. The evidence has them.

mod calls;
mod crashes;
mod data;
mod faults;
mod latency;
mod load;
#[cfg(test)]
mod tests;

use super::View;
use super::survey::{PERCENT, Survey, percent};
use crate::common::pictures::text::thousands;
use crate::kit::{String, Vec, duration_text, secs};
use alloc::format;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::design::{Diagnosis, Metric, PartKind, Period, Subject};
use happens_before_sim::measure::{INTERVALS, SAMPLE_US};

/// Averages over a longer time would hide a ramp or a recovery.
const PHASE_MAX_US: u64 = secs(5);
/// A long time without a change has no more phases than this. The worst of very many would be chance.
const PHASES_MAX: u64 = 12;

/// A cause.
struct Explanation {
    subject: Subject,
    /// What is wrong, as a clause.
    cause: String,
    /// The rest of the sentence, such as ", so calls fail". May be empty.
    effect: String,
    evidence: String,
}

impl Explanation {
    fn new(subject: impl Into<Subject>, cause: String, evidence: String) -> Explanation {
        Explanation { subject: subject.into(), cause, effect: String::new(), evidence }
    }

    fn so(self, effect: impl core::fmt::Display) -> Explanation {
        Explanation { effect: format!(", so {effect}"), ..self }
    }

    fn into_diagnosis(self, survey: &Survey, is_trouble: bool) -> Diagnosis {
        let mut diagnosis = Diagnosis::default();
        diagnosis.sentence = format!("{}{}.", self.cause, self.effect);
        diagnosis.evidence = format!("{} {}", self.evidence, impact(survey)).trim().into();
        diagnosis.subject = Some(self.subject).filter(|it| *it != Subject::Whole);
        diagnosis.is_trouble = is_trouble;
        diagnosis.critical_path = survey.readings.critical_path(survey.period());
        diagnosis
    }
}

/// Returns `None` until the period has a whole sample.
pub fn diagnose(view: &View, period: Period) -> Option<Diagnosis> {
    let sample = |time_us: u64| time_us.min(view.now_us()) / SAMPLE_US * SAMPLE_US;
    let (from_us, to_us) = match period {
        Period::Recent => (view.now_us().saturating_sub(INTERVALS * SAMPLE_US), u64::MAX),
        Period::Between(from_us, to_us) => (from_us, to_us),
        _ => (view.config().warm_up_us, u64::MAX),
    };
    let (from_us, to_us) = Some((sample(from_us), sample(to_us))).filter(|it| it.0 < it.1)?;
    let survey = |from_us, to_us: u64| Survey::new(view, (from_us, to_us), to_us - 1);

    let faults = view.kernel().fault_log().iter().map(|state| state.since_us);
    let changes = faults.chain(view.kernel().design_change_times()).map(sample);
    let mut ends: Vec<u64> =
        changes.filter(|it| (from_us..to_us).contains(it)).chain([from_us, to_us]).collect();
    ends.order();
    let phases = ends.array_windows().flat_map(|&[one, next]| {
        let length_us = (next - one).div_ceil(PHASES_MAX).max(1).next_multiple_of(PHASE_MAX_US);
        let starts = (one..next).step_by(length_us as usize);
        starts.map(move |start_us| survey(start_us, next.min(start_us + length_us)))
    });
    let mut phases: Vec<_> = phases.map(|phase| (severity(&phase), phase)).collect();
    if period == Period::Recent {
        phases.drain(..phases.len() - 1);
    }
    phases.order_by_key(|(severity, _)| core::cmp::Reverse(*severity));
    // In a single second, a rare failure is noise. Over a longer time it may break a goal.
    let noise = if to_us - from_us > secs(1) { 0 } else { PERCENT };
    let found =
        phases.iter().find_map(|(_, it)| Some(trouble(it, noise)?.into_diagnosis(it, true)));
    let whole = survey(if period == Period::Recent { phases[0].1.from_us } else { from_us }, to_us);
    let mut found = found.unwrap_or_else(|| calm(&whole).into_diagnosis(&whole, false));
    if let Some((damage, first)) = whole.damage() {
        found.damage = Some((data::extent(&whole, damage), data::origin(damage, first)));
        found.damaged_check = first.check;
    }
    for tier in whole.tiers() {
        let clause = phases.iter().find_map(|(_, phase)| calls::bottleneck(phase, tier));
        found.bottlenecks.extend(clause.map(|it| (tier.into(), it)));
    }
    Some(found)
}

/// The requests that failed or were left unanswered, if any failed, and then those that waited.
fn severity(survey: &Survey) -> [u64; 3] {
    let get = |metric| survey.get(Subject::Whole, metric);
    let successes = survey.ended_with(Subject::Whole, super::Outcome::Ok);
    let unserved = get(Metric::Requests).saturating_sub(successes).max(get(Metric::Errors));
    [if get(Metric::Errors) > 0 { unserved } else { 0 }, get(Metric::QueueLength), get(Metric::P99)]
}

/// What is wrong in a phase, starting with whatever users notice most.
fn trouble(survey: &Survey, noise: u64) -> Option<Explanation> {
    let failing = |of_users: bool, noise: u64| {
        let links = survey
            .plan
            .links
            .iter()
            .filter(|it| (survey.kind(it.from) == PartKind::Users) == of_users);
        let links = links.filter(|it| survey.get(*it, Metric::ErrorRate) > noise);
        calls::cause(survey, links.max_by_key(|it| survey.get(*it, Metric::Errors))?, 0)
    };
    let saturated = || {
        let tiers = survey.tiers().filter(|it| load::is_saturated(survey, *it));
        calls::slowness(survey, tiers.max_by_key(|it| survey.get(*it, Metric::QueueLength))?, 0)
    };
    failing(true, noise)
        .or_else(saturated)
        .or_else(|| data::backlog(survey))
        .or_else(|| {
            latency::with_cause(survey, faults::any(survey).or_else(|| failing(false, 5 * PERCENT)))
        })
        .or_else(|| survey.tiers().find_map(|tier| load::cold_cache(survey, tier.part)))
        .or_else(|| data::stale_reads(survey))
}

fn calm(survey: &Survey) -> Explanation {
    let whole = |metric| survey.get(Subject::Whole, metric);
    let verdict = match whole(Metric::Throughput) {
        _ if whole(Metric::Requests) == 0 => "No requests arrive",
        0 if survey.measure(Subject::Whole, Metric::P99).is_none() => {
            "Requests are still waiting for their answers"
        }
        _ => "The system keeps up",
    };
    let busy = survey.tiers().map(|tier| (tier, survey.get(tier, Metric::Utilisation)));
    let busiest = busy.filter(|it| it.1 > 0).max_by_key(|it| it.1);
    if let Some((damage, _)) = survey.damage() {
        let joint = if whole(Metric::Throughput) > 0 { "but it" } else { "and the system" };
        return Explanation::new(
            busiest.map_or(Subject::Whole, |it| it.0.into()),
            format!("{verdict}, {joint} has {}", data::harm(survey, damage)),
            format!("By {}, {}.", time_text(survey.to_us), data::extent(survey, damage)),
        );
    }
    let Some((tier, share)) = busiest else {
        return Explanation::new(Subject::Whole, verdict.into(), String::new());
    };
    let stale = match whole(Metric::StaleReads) {
        0 => String::new(),
        1 => " One read is stale.".into(),
        count => format!(" {} reads are stale.", thousands(count)),
    };
    let cause = format!("{verdict}, and the busiest part is {}", survey.name(tier));
    Explanation::new(
        tier,
        cause,
        format!("Its workers are busy {} of the time.{stale}", percent(share)),
    )
}

/// What users saw, and when.
fn impact(survey: &Survey) -> String {
    let seen = match (
        survey.get(Subject::Whole, Metric::ErrorRate),
        survey.duration(Subject::Whole, Metric::P99),
    ) {
        (_, None) => "no request ends".into(),
        (0, Some(p99)) => format!("no request fails and p99 is {p99}"),
        (share, _) => format!("{} of requests fail", percent(share)),
    };
    format!("From {} to {}, {seen}.", time_text(survey.from_us), time_text(survey.to_us))
}

fn time_text(time_us: u64) -> String {
    if time_us == 0 { "the start".into() } else { duration_text(time_us) }
}
