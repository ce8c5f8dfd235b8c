//! Explains an overload: too many requests, retries, a cache that is down or cold, or a hot shard.

use super::{Explanation, faults, time_text};
use crate::common::pictures::text::thousands;
use crate::kit::{NodeId, String, Vec, secs};
use crate::system::message::Outcome;
use crate::system::survey::{PERCENT, Survey, Tier, has_fault, percent};
use alloc::format;
use happens_before_sim::design::{Metric, PartId, PartKind, Period, Setting, Step};
use happens_before_sim::world::Impairment;

/// Workers that are busy for this share of the time are a bottleneck.
pub const SATURATED: u64 = 90 * PERCENT;
const WHOLE: u64 = 100 * PERCENT;

/// Whether requests wait or are refused because the workers of a tier, or of one shard, are busy.
pub fn is_saturated(survey: &Survey, tier: Tier) -> bool {
    let is_busy =
        survey.get(tier, Metric::Utilisation) >= SATURATED || hottest(survey, tier).is_some();
    is_busy && survey.get(tier, Metric::QueueLength) + survey.ended_with(tier, Outcome::Full) > 0
}

/// The busiest shard and its utilisation, if it is saturated.
fn hottest(survey: &Survey, tier: Tier) -> Option<(NodeId, u64)> {
    let busy = |node| Some((node, survey.readings.shard_utilisation(node, survey.period())?));
    survey
        .nodes(tier)
        .into_iter()
        .filter_map(busy)
        .max_by_key(|it| it.1)
        .filter(|it| it.1 >= SATURATED)
}

/// How many requests a second a tier would finish if its workers were always busy.
pub fn capacity(survey: &Survey, tier: Tier) -> Option<u64> {
    let served = [Outcome::Ok, Outcome::Miss, Outcome::Error, Outcome::CallFailed];
    let served: u64 = served.map(|it| survey.ended_with(tier, it)).iter().sum();
    let busy =
        survey.measure(tier, Metric::Utilisation).filter(|&it| it >= PERCENT && served > 0)?;
    Some(survey.per_second(served * WHOLE / busy))
}

/// The share of a tier's requests that no caller on the way has retried.
fn first_attempts(survey: &Survey, tier: Tier, known: &mut [Option<u64>]) -> u64 {
    if let Some(share) = known[tier.part] {
        return share;
    }
    known[tier.part] = Some(WHOLE);
    let (mut first, mut all) = (0, 0);
    for link in
        survey.plan.links.iter().filter(|it| it.to == tier.part && survey.callee(it) == tier)
    {
        let sent = survey.get(link, Metric::Requests);
        first += (sent - survey.get(link, Metric::Retries))
            * first_attempts(survey, Tier::of(link.from), known);
        all += sent;
    }
    *known[tier.part].insert(first.checked_div(all).unwrap_or(WHOLE))
}

/// The requests per second that reach a tier, and how many of them are due to retries.
fn demand(survey: &Survey, tier: Tier) -> (u64, u64) {
    let first = first_attempts(survey, tier, &mut alloc::vec![None; survey.design.parts.len()]);
    let offered = survey.get(tier, Metric::Load);
    (offered, offered * (WHOLE - first) / WHOLE)
}

fn demand_text(survey: &Survey, tier: Tier) -> String {
    match demand(survey, tier) {
        (offered, 0) => format!("is offered {}/s.", thousands(offered)),
        (offered, retries) => format!(
            "is offered {}/s, of which {}/s are retries.",
            thousands(offered),
            thousands(retries)
        ),
    }
}

/// The requests per second that would reach a tier if no caller on the way were saturated. A caller
/// whose workers all wait passes on only as many as it can finish.
fn unhindered_load(survey: &Survey, tier: Tier, known: &mut [Option<u64>]) -> u64 {
    if let Some(load) = known[tier.part] {
        return load;
    }
    let mut load = survey.get(tier, Metric::Load);
    known[tier.part] = Some(load);
    for link in
        survey.plan.links.iter().filter(|it| it.to == tier.part && survey.callee(it) == tier)
    {
        let caller = Tier::of(link.from);
        let arriving = survey.get(caller, Metric::Load);
        let limit = capacity(survey, caller).filter(|_| is_saturated(survey, caller));
        let passed = limit.map_or(arriving, |it| it.min(arriving));
        let held_back = unhindered_load(survey, caller, known) - passed;
        load += (survey.get(link, Metric::Load) * held_back).checked_div(passed).unwrap_or(0);
    }
    *known[tier.part].insert(load)
}

/// A tier's capacity against the demand for it, in a sentence or two.
pub fn supply(survey: &Survey, tier: Tier) -> String {
    let (offered, waiting) =
        (survey.get(tier, Metric::Load), survey.get(tier, Metric::QueueLength));
    let wanted = unhindered_load(survey, tier, &mut alloc::vec![None; survey.design.parts.len()]);
    if let Some(capacity) = capacity(survey, tier).filter(|it| 10 * wanted > 11 * offered.max(*it))
    {
        let [capacity, wanted, offered] = [capacity, wanted, offered].map(thousands);
        return format!(
            "{} can serve {capacity}/s, but the demand is {wanted}/s. Only {offered}/s reach it, \
             because its callers are saturated too.",
            survey.name(tier)
        );
    }
    if is_saturated(survey, tier) && capacity(survey, tier) >= Some(offered) {
        let (name, busy) = (survey.name(tier), percent(survey.get(tier, Metric::Utilisation)));
        let queue = match waiting {
            0 => "it refuses requests".into(),
            1 => "1 request is waiting".into(),
            _ => format!("{} requests are waiting", thousands(waiting)),
        };
        return format!("{name} is busy {busy} of the time, and {queue}.");
    }
    let capacity = capacity(survey, tier).map(|it| format!("can serve {}/s and ", thousands(it)));
    format!("{} {}{}", survey.name(tier), capacity.unwrap_or_default(), demand_text(survey, tier))
}

/// Each caller that has an `else` after its call to a tier, with the tier that it calls then.
pub fn fallbacks(survey: &Survey, tier: Tier) -> impl Iterator<Item = (PartId, Tier)> {
    let mut found = Vec::new();
    for handler in &survey.design.handlers {
        let callee = |step: &Step| {
            let link = |is_replica| survey.plan.link(handler.part, step.target?, is_replica);
            Some(survey.callee(&survey.plan.links[link(step.is_replica).or_else(|| link(false))?]))
        };
        for [one, next] in
            handler.stages.iter().flat_map(|stage| stage.alternatives.array_windows())
        {
            if one.iter().any(|step| callee(step) == Some(tier)) {
                found.extend(next.iter().filter_map(callee).map(|it| (handler.part, it)));
            }
        }
    }
    found.into_iter()
}

/// Says that requests go to one tier because another does not answer them.
pub fn diverted(survey: &Survey, from: Tier, to: Tier) -> String {
    let is_total = survey.get(from, Metric::Throughput) == 0;
    let requests = match survey.kind(from.part) {
        PartKind::Cache if is_total => "every read goes",
        PartKind::Cache | PartKind::Cdn => "more reads go",
        _ => "its requests go",
    };
    format!("{requests} to {}", survey.name(to))
}

/// Whether one tier is another, or calls it through any number of parts.
fn leads_to(survey: &Survey, from: Tier, to: Tier) -> bool {
    let (mut reached, mut next) = (alloc::vec![from], 0);
    while let Some(tier) = reached.get(next) {
        for callee in survey.links_from(tier.part).iter().map(|link| survey.callee(link)) {
            reached.extend((!reached.contains(&callee)).then_some(callee));
        }
        next += 1;
    }
    reached.contains(&to)
}

/// A cache or CDN that misses far more often than it did before it lost its entries.
pub fn cold_cache(survey: &Survey, part: PartId) -> Option<Explanation> {
    let (tier, name) = (Tier::of(part), survey.plan.part_name(part));
    let (hits, nodes) = (survey.measure(tier, Metric::HitRatio)?, survey.nodes(tier));
    let mut faults =
        survey.faults.iter().rev().flat_map(|state| nodes.iter().filter_map(|it| state.of(*it)));
    let (_, down_us) = faults.find(|it| it.0 == Impairment::Down)?;
    let earlier = Period::Between(down_us.saturating_sub(secs(1)), down_us);
    let before = survey.readings.measure(tier.into(), Metric::HitRatio, earlier)?;
    let evidence = format!("Its hit ratio is {}, down from {}.", percent(hits), percent(before));
    let found = Explanation::new(tier, format!("{name} is cold after its restart"), evidence);
    (hits + 15 * PERCENT < before && survey.outage(&nodes).is_none()).then_some(found)
}

/// A part that should keep requests away from a tier, but is faulty or cold.
fn lost_shield(survey: &Survey, tier: Tier, counts_cold: bool) -> Option<Explanation> {
    survey.plan.links.iter().find_map(|link| {
        let shield = Some(survey.callee(link)).filter(|it| *it != tier)?;
        let is_failing = survey.get(link, Metric::Errors) > 0;
        let fault =
            is_failing.then(|| faults::between(survey, Tier::of(link.from), shield, link.into()));
        let found = match fault.flatten() {
            Some(fault) => Explanation { evidence: String::new(), ..fault },
            None if 2 * survey.ended_with(link, Outcome::Error)
                > survey.get(link, Metric::Requests) =>
            {
                Explanation::new(
                    shield,
                    format!("{} fails with errors", survey.name(shield)),
                    String::new(),
                )
            }
            None => cold_cache(survey, shield.part).filter(|_| counts_cold)?,
        };
        let origin = (survey.kind(shield.part) == PartKind::Cdn).then_some(shield);
        let mut behind = fallbacks(survey, shield).map(|it| it.1).chain(origin);
        Some(match behind.find(|it| leads_to(survey, *it, tier))? == tier {
            true => found.so(diverted(survey, shield, tier)),
            false => found.so(format!("{} is overloaded", survey.name(tier))),
        })
    })
}

/// Says which fault or spike has ended before the phase, if a tier has been saturated ever since.
fn past_trigger(survey: &Survey, tier: Tier) -> Option<String> {
    let healthy =
        survey.faults.iter().rposition(|it| has_fault(it)).and_then(|it| survey.faults.get(it + 1));
    let rate = |time_us| {
        let design = survey.view.design_at(time_us)?;
        let users = design.parts.iter().filter(|it| it.kind == PartKind::Users);
        Some(users.map(|it| it.get(Setting::Rate)).sum::<u64>())
    };
    let changes = survey.view.kernel().design_change_times();
    let drops = changes.filter(|&it| (1..survey.to_us).contains(&it) && rate(it) < rate(it - 1));
    let ends = drops.map(|it| (it, "spike")).chain(healthy.map(|it| (it.since_us, "fault")));
    let (end_us, what) = ends.max()?;
    let busy = survey.readings.measure(
        tier.into(),
        Metric::Utilisation,
        Period::Between(end_us, survey.to_us),
    )?;
    (busy >= SATURATED).then(|| format!(", although the {what} ended at {}", time_text(end_us)))
}

/// Why a tier has more work of its own than it can do, if it has.
pub fn overload(survey: &Survey, tier: Tier) -> Option<Explanation> {
    if !is_saturated(survey, tier) {
        return None;
    }
    let (name, busy) = (survey.name(tier), survey.get(tier, Metric::Utilisation));
    let is_storm = is_storm(survey, tier);
    let own_fault = || {
        let outage = survey.outage(&survey.nodes_in_use(tier))?;
        let is_shared = survey.setting(tier.part, Setting::Shards) == 1 && !outage.stops_all();
        Some(
            faults::on_tier(survey, tier)
                .filter(|_| is_shared)?
                .so(format!("{name} is overloaded")),
        )
    };
    let hot = hot_shard(survey, tier);
    let evidence = match hot {
        Some((node, share)) => {
            let node = survey.plan.node_name(node);
            format!(
                "{node} is busy {} of the time, and the average shard {}.",
                percent(share),
                percent(busy)
            )
        }
        None => supply(survey, tier),
    };
    if let Some(found) = lost_shield(survey, tier, !is_storm).or_else(own_fault) {
        return Some(Explanation { evidence: format!("{} {evidence}", found.evidence), ..found });
    }
    let mut cause = saturation(survey, tier);
    if is_storm && hot.is_none() {
        cause[..1].make_ascii_uppercase();
        cause.extend(past_trigger(survey, tier));
    }
    Some(Explanation::new(tier, cause, evidence))
}

/// A saturated shard and its utilisation, if the others have room.
fn hot_shard(survey: &Survey, tier: Tier) -> Option<(NodeId, u64)> {
    hottest(survey, tier).filter(|_| survey.get(tier, Metric::Utilisation) < 75 * PERCENT)
}

/// Whether a tier could serve its load if it were not for the retries.
fn is_storm(survey: &Survey, tier: Tier) -> bool {
    let (offered, retries) = demand(survey, tier);
    4 * retries > offered
        && capacity(survey, tier).is_some_and(|it| (offered - retries..offered).contains(&it))
}

/// How a tier is saturated by its own work, as a clause.
pub fn saturation(survey: &Survey, tier: Tier) -> String {
    let name = survey.name(tier);
    let wanted = unhindered_load(survey, tier, &mut alloc::vec![None; survey.design.parts.len()]);
    match hot_shard(survey, tier) {
        Some((node, _)) => format!("{name} has a hot shard, {}", survey.plan.node_name(node)),
        None if is_storm(survey, tier) => format!("a retry storm keeps {name} overloaded"),
        None if capacity(survey, tier).is_some_and(|it| 10 * wanted < 9 * it) => {
            format!("{name} is still working off its queue")
        }
        None => format!("{name} is overloaded"),
    }
}

pub fn rate_limit(survey: &Survey, tier: Tier) -> Explanation {
    let (name, limit) =
        (survey.name(tier), thousands(survey.setting(tier.part, Setting::RateLimit)));
    let each = if survey.nodes_in_use(tier).len() > 1 { " at each instance" } else { "" };
    let evidence = format!("{name} accepts {limit}/s{each} and {}", demand_text(survey, tier));
    let cause = format!("{name} refuses the requests above its rate limit");
    match lost_shield(survey, tier, true) {
        Some(found) => Explanation { evidence, ..found.so(cause) },
        None => Explanation::new(tier, cause, evidence),
    }
}
