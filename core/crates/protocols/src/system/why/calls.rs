//! Follows failures and waiting from a caller to its callees, until it reaches their origin.

use super::{Explanation, crashes, faults, load};
use crate::common::pictures::text::thousands;
use crate::common::traffic::picture::rounded;
use crate::kit::{String, secs};
use crate::system::message::Outcome;
use crate::system::plan::LinkPlan;
use crate::system::survey::{PERCENT, Survey, Tier, percent};
use alloc::format;
use happens_before_sim::design::{Metric, PARTS_MAX, PartKind, Setting};

/// Why a link's attempts fail or take long. Returns `None` if nothing is wrong at or behind it.
/// `depth` ends the search in a cycle, which a callback or a purge of a CDN can close.
pub fn cause(survey: &Survey, link: &LinkPlan, depth: usize) -> Option<Explanation> {
    if depth > PARTS_MAX {
        return None;
    }
    let callee = survey.callee(link);
    let (from, to) = (survey.plan.part_name(link.from), survey.name(callee));
    let fault = || faults::on_link(survey, link);
    // A fault of only some instances is the cause unless the others have trouble too.
    let behind = || match faults::is_total(survey, link) {
        true => fault(),
        false => slowness(survey, callee, depth + 1).or_else(fault),
    };
    let Some(outcome) = survey.main_failure(link) else { return behind() };
    if matches!(outcome, Outcome::Down | Outcome::Timeout | Outcome::Unhealthy)
        && !faults::is_total(survey, link)
    {
        // Between two crashes an instance is up, and the calls that it held are still timing out.
        let timeout_us = survey.design.call_setting(link.from, link.to, Setting::Timeout);
        let since_us = survey.from_us.saturating_sub(timeout_us);
        if let Some(found) = crashes::out_of_memory(survey, callee, &survey.nodes(callee), since_us)
        {
            return Some(found.so(faults::failing_calls(survey, link)));
        }
    }
    let ended = survey.get(link, Metric::ErrorRate) * survey.ended_with(link, outcome);
    let share = percent(ended / survey.get(link, Metric::Errors));
    let of_callee = |what: &str, verb: &str| {
        Explanation::new(
            callee,
            format!("{to} {what}"),
            format!("It {verb} {share} of the calls from {from}."),
        )
    };
    let own_errors = || of_callee("fails with errors of its own", "fails");
    Some(match outcome {
        Outcome::CallFailed => failing_link(survey, callee, depth)
            .and_then(|next| cause(survey, next, depth + 1))
            .or_else(fault)
            .unwrap_or_else(|| of_callee("reports that its own calls have failed", "fails")),
        Outcome::Error => own_errors(),
        Outcome::Conflict => {
            of_callee("refuses conditional writes whose count has changed", "refuses")
        }
        Outcome::Limited => load::rate_limit(survey, callee),
        Outcome::BreakerOpen | Outcome::BulkheadFull => {
            let is_breaker = outcome == Outcome::BreakerOpen;
            let (guard, state) =
                if is_breaker { ("circuit breaker", "open") } else { ("bulkhead", "full") };
            let effect = format!("{guard} from {from} to {to} is {state}");
            let evidence = format!("The {guard} refuses {share} of those calls.");
            let has_errors = is_breaker && survey.ended_with(link, Outcome::Error) > 0;
            match behind().or_else(|| has_errors.then(own_errors)) {
                Some(found) => Explanation { evidence, ..found.so(format!("the {effect}")) },
                None => Explanation::new(link, format!("The {effect}"), evidence),
            }
        }
        Outcome::Full | Outcome::Shed => behind()
            .or_else(|| faults::aftermath(survey, link))
            .unwrap_or_else(|| match (outcome, survey.kind(link.to)) {
                (Outcome::Full, PartKind::Database) => {
                    of_callee("has no connection left", "refuses")
                }
                _ => of_callee("has more waiting requests than it accepts", "refuses"),
            }),
        Outcome::Timeout | Outcome::Expired => behind()
            .or_else(|| faults::aftermath(survey, link))
            .unwrap_or_else(|| timeout(survey, link, share)),
        _ => fault().or_else(|| faults::aftermath(survey, link)).unwrap_or_else(|| match outcome {
            Outcome::Unhealthy => of_callee("fails its health checks", "misses"),
            _ => of_callee("is not ready to serve", "refuses"),
        }),
    })
}

/// The call that most likely fails a tier's requests: a required one that has no fallback.
fn failing_link<'a>(survey: &Survey<'a>, tier: Tier, depth: usize) -> Option<&'a LinkPlan> {
    // A search that is this deep follows a callback in circles, and leaves where failures begin.
    let is_circling = depth > survey.design.parts.len();
    let links =
        survey.links_from(tier.part).iter().filter(|it| survey.get(*it, Metric::Errors) > 0);
    links.max_by_key(|link| {
        let is_required = survey.design.call_setting(link.from, link.to, Setting::Required) > 0;
        let has_fallback = load::fallbacks(survey, survey.callee(link)).any(|it| it.0 == link.from);
        // A failure that was retried has not failed its request.
        let errors = survey.get(*link, Metric::Errors);
        (
            is_circling && survey.main_failure(link) != Some(Outcome::CallFailed),
            is_required,
            !has_fallback,
            errors.saturating_sub(survey.get(*link, Metric::Retries)),
            errors,
        )
    })
}

/// The call that a tier's requests wait for longest, unless its own work takes longer.
fn slowest_link<'a>(survey: &Survey<'a>, tier: Tier) -> Option<&'a LinkPlan> {
    // Both are in microseconds per second, which is millionths of a worker.
    let waiting = |link: &LinkPlan| {
        let ended = survey.get(link, Metric::Throughput)
            + survey.per_second(survey.get(link, Metric::Errors));
        let unanswered = survey.get(link, Metric::Load).saturating_sub(ended);
        ended * survey.get(link, Metric::MeanLatency) + unanswered * secs(1) / 2
    };
    let workers =
        survey.nodes_in_use(tier).len() as u64 * survey.setting(tier.part, Setting::Workers);
    let own = survey.readings.own_work(tier.into(), survey.period()).unwrap_or(0);
    if own >= 80 * PERCENT || survey.kind(tier.part) == PartKind::Queue {
        return None;
    }
    // Workers that all hang make no new calls, so there is nothing to measure.
    let weight = |link: &LinkPlan| (waiting(link), faults::is_total(survey, link));
    let slowest = survey.links_from(tier.part).iter().max_by_key(|link| weight(link));
    slowest.filter(|link| waiting(link) >= own * workers)
}

/// Why a tier answers late or turns requests away, if it or anything that it waits for is in trouble.
pub fn slowness(survey: &Survey, tier: Tier, depth: usize) -> Option<Explanation> {
    if survey.outage(&survey.nodes_in_use(tier)).is_some_and(|it| it.is_total) {
        return faults::on_tier(survey, tier);
    }
    if survey.kind(tier.part) == PartKind::Queue && survey.ended_with(tier, Outcome::Full) > 0 {
        return super::data::backlog_of(survey, tier.part, depth)
            .or_else(|| load::overload(survey, tier));
    }
    let Some(link) = slowest_link(survey, tier) else { return load::overload(survey, tier) };
    // A few quick failures do not explain the waiting.
    let is_failing = survey.get(link, Metric::ErrorRate) >= 5 * PERCENT;
    let behind = match is_failing || faults::is_total(survey, link) || depth > PARTS_MAX {
        true => cause(survey, link, depth),
        false => slowness(survey, survey.callee(link), depth + 1),
    };
    behind.or_else(|| load::is_saturated(survey, tier).then(|| starved(survey, tier, link)))
}

/// How a tier has too little room for its load, if it has, as a clause.
pub fn bottleneck(survey: &Survey, tier: Tier) -> Option<String> {
    let crashed = crashes::out_of_memory(survey, tier, &survey.nodes(tier), survey.from_us);
    crashed.map(|it| it.cause).or_else(|| {
        if !load::is_saturated(survey, tier) {
            // A worker's messages wait in their queue.
            let is_busy = survey.get(tier, Metric::Utilisation) >= load::SATURATED;
            let is_behind = is_busy && survey.kind(tier.part) == PartKind::Worker;
            return is_behind.then(|| falling_behind(survey, tier));
        }
        Some(match slowest_link(survey, tier) {
            Some(_) => starvation(survey, tier),
            None => load::saturation(survey, tier),
        })
    })
}

pub fn falling_behind(survey: &Survey, worker: Tier) -> String {
    format!("{} cannot keep up", survey.name(worker))
}

fn starvation(survey: &Survey, tier: Tier) -> String {
    format!("{} runs out of workers", survey.name(tier))
}

/// A tier's workers are all taken by calls to a part that is healthy, but takes its time.
fn starved(survey: &Survey, tier: Tier, link: &LinkPlan) -> Explanation {
    let onward = core::iter::successors(Some(link), |it| slowest_link(survey, survey.callee(it)));
    let last = onward.take(PARTS_MAX).last().unwrap_or(link);
    let (name, slow) = (survey.name(tier), survey.name(survey.callee(last)));
    let [here, there] =
        [Tier::of(last.from), survey.callee(last)].map(|it| survey.region_of(&survey.nodes(it)));
    let slow = match here.zip(there).filter(|(here, there)| here != there) {
        Some((_, region)) => format!("{slow} in the region {}", survey.plan.part_name(region)),
        None => slow,
    };
    let time = survey.duration(last, Metric::MeanLatency);
    let time = time.map_or("have no answer yet".into(), |it| format!("take {it} on average"));
    let waiting = thousands(survey.get(tier, Metric::QueueLength));
    let evidence = format!("Those calls {time}, and the queue of {name} holds {waiting}.");
    let effect = starvation(survey, tier);
    match faults::on_tier(survey, tier).or_else(|| faults::on_link(survey, last)) {
        Some(fault) => fault.so(effect),
        None => Explanation::new(
            survey.callee(last),
            format!("Calls to {slow} take so long that {effect}"),
            evidence,
        ),
    }
}

/// Attempts time out although nothing is overloaded or broken.
fn timeout(survey: &Survey, link: &LinkPlan, share: String) -> Explanation {
    let callee = survey.callee(link);
    let (from, to) = (survey.plan.part_name(link.from), survey.name(callee));
    let timeout_us = survey.design.call_setting(link.from, link.to, Setting::Timeout);
    let (p99_us, waited_us) = (survey.measure(callee, Metric::P99), survey.get(link, Metric::P99));
    let is_common = survey.get(link, Metric::ErrorRate) > 2 * PERCENT;
    let cause = match p99_us {
        _ if is_common && waited_us < timeout_us * 9 / 10 => {
            format!("Requests reach their deadline while {from} calls {to}")
        }
        Some(us)
            if us < timeout_us * 9 / 10
                && survey.faults.last().is_some_and(|it| it.links.laws.loss_ppm > 0) =>
        {
            format!("The network loses messages, so calls from {from} to {to} time out")
        }
        Some(us) if is_common && us < timeout_us * 9 / 10 => {
            format!("The timeout of {from} is too short for the round trip to {to}")
        }
        _ => format!("Calls from {from} time out before {to} answers"),
    };
    let own = p99_us.map_or_default(|us| format!(", and the p99 of {to} is {}", rounded(us)));
    Explanation::new(
        link,
        cause,
        format!("With a timeout of {}, {share} of the calls time out{own}.", rounded(timeout_us)),
    )
}
