//! Whether a property such as `leader` or `goodput > 250` holds of the world at one instant.

use super::inspect::status_word;
use crate::check::Judgement;
use crate::declare::Family;
use crate::design::{Period, Threshold};
use crate::process::NodeId;
use crate::scenario::ast::{Name, Property};
use crate::scenario::{
    Comparison, MessageCount, Span, Total, check_index, is_same_time, is_value, shorten,
};
use crate::view::Status;
use crate::world::jobs::{Checks, Configuration, Designs, Operations, Pictures};
use crate::world::{World, find};
use alloc::string::{String, ToString};

/// Whether a property holds now. `progress` counts only what has happened from `since_us` on.
pub(super) fn holds(property: &Property, since_us: u64, now_us: u64, world: &World) -> bool {
    let leads = |id: NodeId| {
        let status = world.members.status(id);
        world.kernel.node(id).effective_status() != Status::Down
            && status.is_some_and(|status| world.family(status.state) == Family::Leads)
    };
    let mut servers = (0..world.kernel.servers).map(NodeId);
    match property {
        _ if let Some(it) = threshold(property, world) => is_met(&it, now_us, world) == Some(true),
        Property::Check(name) => {
            if let Some((compared, comparison)) = Total::compared_in(name) {
                return total(compared, now_us, world).and_then(|it| comparison.holds_of(&it))
                    == Some(true);
            }
            if let Some((count, comparison)) = MessageCount::compared_in(name) {
                return comparison.holds_of(&sent(count, world).to_string()) == Some(true);
            }
            let check = check_index(world.members.declaration(), name);
            !world.violations().iter().any(|v| Some(usize::from(v.check)) == check)
        }
        Property::Leader(None) => servers.any(leads),
        Property::Leader(Some(name)) => find(world.names(), *name).is_some_and(leads),
        Property::NoLeader => !servers.any(leads),
        Property::Committed(index) => world.members.committed() >= *index,
        Property::Progress => world.progressed(since_us),
        Property::Answered(minimum) => answered(world) >= *minimum,
        Property::Field { node, field, value } => {
            field_text(*node, field, world).and_then(|text| matches(&text, value)) == Some(true)
        }
    }
}

/// Whether an `always` line (`wanted` is true) or a `never` line is broken now. A comparison says
/// nothing while there is no value to compare, for example while the node is down.
pub(super) fn breaks(property: &Property, wanted: bool, now_us: u64, world: &World) -> bool {
    match property {
        Property::Check(name) if let Some((compared, comparison)) = Total::compared_in(name) => {
            total(compared, now_us, world).and_then(|it| comparison.holds_of(&it)) == Some(!wanted)
        }
        Property::Field { node, field, value } if is_comparison(property) => {
            field_text(*node, field, world).and_then(|text| matches(&text, value)) == Some(!wanted)
        }
        _ => holds(property, 0, now_us, world) != wanted,
    }
}

/// What a property asks of a design's measurement, if it is about one.
pub(super) fn threshold(property: &Property, world: &World) -> Option<Threshold> {
    world.kernel.roster()?.design().threshold(property)
}

/// The value that a threshold is about, or why there is none.
fn measured(threshold: &Threshold, now_us: u64, world: &World) -> Result<u64, String> {
    let Threshold { subject, metric, period, .. } = *threshold;
    if let Period::Between(_, to_us) = period
        && now_us < to_us
    {
        return Err(alloc::format!("the period is not over at {}", Span(now_us)));
    }
    let value = world.members.measure_design(world, now_us, (subject, metric), period);
    value.ok_or_else(|| "there was nothing to measure".to_string())
}

/// Whether a threshold is met. `None` if there is no value to compare.
pub(super) fn is_met(threshold: &Threshold, now_us: u64, world: &World) -> Option<bool> {
    measured(threshold, now_us, world).ok().map(|value| threshold.is_met_by(value))
}

pub(super) fn is_comparison(property: &Property) -> bool {
    match property {
        Property::Field { value, .. } => Comparison::parse(value).is_some(),
        Property::Check(name) => name.contains(['<', '>', '=']),
        _ => false,
    }
}

/// Whether a field's text matches what a line asks for. `None` if the two cannot be compared.
pub(super) fn matches(text: &str, wanted: &str) -> Option<bool> {
    match Comparison::parse(wanted) {
        Some(comparison) => comparison.holds_of(text),
        None => Some(is_value(text, wanted) || is_same_time(text, wanted)),
    }
}

fn answered(world: &World) -> u64 {
    world.members.history_status().answers - world.members.refused()
}

fn sent(count: MessageCount, world: &World) -> u64 {
    let kinds = world.members.declaration().messages;
    let kind = count.kind.and_then(|name| kinds.iter().position(|kind| kind.name == name));
    world.kernel.sent_in_all(kind.map(|index| index as u8))
}

/// A total, formatted as in a scenario. `None` for a measurement that has no value now.
pub(super) fn total(total: Total, now_us: u64, world: &World) -> Option<String> {
    Some(match total {
        Total::Committed => world.members.committed().to_string(),
        Total::Answered => answered(world).to_string(),
        Total::Refused => world.members.refused().to_string(),
        Total::Measured(measure) => measure.text(world.members.meter()?.read(measure, now_us)?),
    })
}

pub(super) fn field_text(node: Name, field: &str, world: &World) -> Option<String> {
    field_of(find(world.names(), node)?, field, world)
}

/// Describes the actual value, for a failed line about a field, total or message count. It is empty
/// for other properties.
pub(super) fn actual_value(property: &Property, now_us: u64, world: &World) -> String {
    if let Some(threshold) = threshold(property, world) {
        let text = |value| alloc::format!("the value is {}", threshold.metric.unit().text(value));
        return measured(&threshold, now_us, world).map_or_else(|why| why, text);
    }
    if let Property::Check(name) = property
        && let Some((compared, _)) = Total::compared_in(name)
    {
        return match (total(compared, now_us, world), world.members.meter()) {
            (Some(value), _) => alloc::format!("the value is {value}"),
            (None, Some(_)) => "there is nothing to measure at that time".to_string(),
            (None, None) => "this run has not measured any load".to_string(),
        };
    }
    if let Property::Check(name) = property
        && let Some((count, _)) = MessageCount::compared_in(name)
    {
        return alloc::format!("the value is {}", sent(count, world));
    }
    let Property::Field { node, field, value } = property else { return String::new() };
    let Some(id) = find(world.names(), *node) else { return String::new() };
    let node = world.kernel.name_of(id);
    match field_of(id, field, world) {
        Some(text) if matches(&text, value).is_none() => {
            alloc::format!(
                "the value is {}, which cannot be compared using “{value}”",
                shorten(&text, 1_000)
            )
        }
        Some(text) => alloc::format!("the value is {}", shorten(&text, 1_000)),
        None if world.kernel.node(id).effective_status() == Status::Down => {
            alloc::format!("{node} is down")
        }
        None => alloc::format!("{node} has no field called {field}"),
    }
}

/// The value of a node's field. The protocol's own fields take precedence over the keys of its
/// state machine, which clients choose.
fn field_of(id: NodeId, field: &str, world: &World) -> Option<String> {
    if field == "status" {
        return Some(status_word(world.kernel.node(id)).to_string());
    }
    let fields = world.members.inspect(id)?.fields;
    fields.into_iter().find(|(name, _)| name == field).map(|(_, text)| text)
}

/// Why the check that a property names neither holds nor is violated at `now_us`.
pub(super) fn no_verdict(property: &Property, now_us: u64, world: &World) -> Option<Judgement> {
    let Property::Check(name) = property else { return None };
    let check = check_index(world.members.declaration(), name)? as u8;
    if world.violations().iter().any(|violation| violation.check == check) {
        return None;
    }
    Some(world.judgement(check, now_us))
        .filter(|judgement| !matches!(judgement, Judgement::Holds(_) | Judgement::Unreported))
}
