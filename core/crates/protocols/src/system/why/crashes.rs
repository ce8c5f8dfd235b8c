//! Explains instances that overload has crashed, once or in a loop.

use super::{Explanation, time_text};
use crate::common::pictures::text::thousands;
use crate::kit::{NodeId, duration_text, secs};
use crate::system::survey::{Survey, Tier};
use alloc::format;
use happens_before_sim::design::Setting;

/// An instance that crashes again within this time of its restart is in a crash loop.
const LOOP_US: u64 = secs(30);

/// Blames the `crash-at` limit if it has kept one of these nodes down at any time since `since_us`.
pub fn out_of_memory(
    survey: &Survey,
    tier: Tier,
    nodes: &[NodeId],
    since_us: u64,
) -> Option<Explanation> {
    let all = &survey.view.checker().crashes;
    let setting_at = |time_us, setting| {
        survey.view.design_at(time_us).map_or_default(|it| it.parts[tier.part].get(setting))
    };
    let restart_us = |crash_us| crash_us + setting_at(crash_us, Setting::StartUp);
    let mut newest_first = (0..all.len())
        .rev()
        .filter_map(|index| all.get(index))
        .filter(|it| it.0 < survey.to_us && nodes.contains(&it.1));
    let &(crash_us, node) = newest_first.next().filter(|it| restart_us(it.0) >= since_us)?;
    let previous = newest_first.find(|it| it.1 == node);
    let is_loop = previous.is_some_and(|it| crash_us <= restart_us(it.0) + LOOP_US);
    let (part, instance) = (survey.plan.part_name(tier.part), survey.plan.node_name(node));
    let cause = match is_loop {
        true => format!("{part} is in a crash loop at its crash-at limit"),
        false => format!("{part} is out of memory at its crash-at limit"),
    };
    let restart = match restart_us(crash_us) - crash_us {
        0 => "at once".into(),
        delay_us => format!("after {}", duration_text(delay_us)),
    };
    let evidence = format!(
        "{instance} reached the limit of {} at {}, and restarts {restart}.",
        thousands(setting_at(crash_us, Setting::CrashAt)),
        time_text(crash_us / 1_000 * 1_000),
    );
    Some(Explanation::new(tier, cause, evidence))
}
