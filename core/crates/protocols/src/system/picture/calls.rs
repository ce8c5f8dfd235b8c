//! What the arrow of each call says.

use crate::kit::{Chip, Vec};
use crate::system::message::Outcome;
use crate::system::plan::LinkPlan;
use crate::system::survey::{LinkFault, PERCENT, Survey, Tier, percent};
use alloc::format;
use happens_before_sim::design::{Metric, PartKind, Setting, Verb};
use happens_before_sim::diagram::MapCall;

/// A smaller share of failures gets no label.
const FAILURES_MIN: u64 = 2 * PERCENT;

/// One arrow for each pair of tiers that the design connects.
pub fn calls(survey: &Survey, tiers: &[Tier]) -> Vec<MapCall> {
    let mut calls: Vec<MapCall> = Vec::new();
    let position = |tier| tiers.iter().position(|it| *it == tier).unwrap_or(0);
    for link in &survey.plan.links {
        let from = position(Tier::of(link.from));
        let mut arrow_to = |tier: Tier| {
            let mut call = MapCall::default();
            (call.from, call.to, call.noun) = (from, position(tier), noun(survey, link).into());
            // The links of one caller to one part are adjacent.
            let mut latest = calls.len().saturating_sub(2)..calls.len();
            latest.find(|&it| (calls[it].from, calls[it].to) == (from, call.to)).unwrap_or_else(
                || {
                    calls.push(call);
                    calls.len() - 1
                },
            )
        };
        // The arrow to the replicas stays while the primary stands in for them.
        arrow_to(Tier {
            part: link.to,
            is_replica: link.is_replica && survey.has_replicas(link.to),
        });
        let index = arrow_to(survey.callee(link));
        let (call, retries) = (&mut calls[index], survey.get(link, Metric::Retries));
        call.rate += survey.per_second(survey.get(link, Metric::Requests) - retries);
        call.retry_rate += survey.per_second(retries);
        if link.is_replica && call.noun != "reads" {
            call.noun.clear();
        }
        if let Some(trouble) = trouble(survey, link) {
            call.trouble = trouble;
        }
    }
    calls
}

/// What the calls to a database are, if they are all alike.
fn noun(survey: &Survey, link: &LinkPlan) -> &'static str {
    if survey.kind(link.to) != PartKind::Database {
        return "";
    }
    let types = survey.plan.parts[link.from].programs.keys();
    let stages = types.flat_map(|&it| survey.design.stages(link.from, it.into()));
    let is_replica = |wanted: bool| wanted && survey.has_replicas(link.to);
    let mut verbs = stages
        .flat_map(|stage| stage.alternatives.concat())
        .filter(|it| {
            it.target == Some(link.to) && is_replica(it.is_replica) == is_replica(link.is_replica)
        })
        .map(|step| step.verb);
    match verbs.next().filter(|first| verbs.all(|it| it == *first)) {
        Some(Verb::Get) => "reads",
        Some(verb) if verb.is_write() => "writes",
        _ => "",
    }
}

fn trouble(survey: &Survey, link: &LinkPlan) -> Option<Chip> {
    match survey.fault_between(Tier::of(link.from), survey.callee(link)) {
        Some(LinkFault::Cut) => return Some(Chip::faulty("cut")),
        Some(fault) => return Some(Chip::plain(fault.adjective())),
        None => {}
    }
    let failures = survey.get(link, Metric::ErrorRate);
    let is_total = failures == 100 * PERCENT;
    let chip = |text: &str| if is_total { Chip::pending(text) } else { Chip::plain(text) };
    if link.tuning.is_on(Setting::Breaker)
        && survey.readings.is_breaker_open(link.from, link.to)
        && survey.ended_with(link, Outcome::BreakerOpen) > 0
    {
        return Some(chip("breaker open"));
    }
    let outcome = survey.main_failure(link).filter(|_| failures >= FAILURES_MIN)?;
    let share = failures * survey.ended_with(link, outcome) / survey.get(link, Metric::Errors);
    let (share, verb) = match outcome {
        // A failure is labelled where it begins and where users see it, but not on the way.
        Outcome::CallFailed if survey.kind(link.from) != PartKind::Users => return None,
        Outcome::BulkheadFull | Outcome::BreakerOpen => return Some(chip(outcome.word())),
        Outcome::Timeout if 10 * share >= 9 * failures => (share, "time out"),
        it if (it.is_refusal() || it == Outcome::Down) && 10 * share >= 9 * failures => {
            (share, "refused")
        }
        _ => (failures, "fail"),
    };
    let text =
        format!("{} {verb}", if share == 100 * PERCENT { "all".into() } else { percent(share) });
    // Calls that still arrive keep their band, because they are still load.
    let arrives = survey.get(survey.callee(link), Metric::Requests) > 0;
    Some(if arrives { Chip::plain(text) } else { chip(&text) })
}
