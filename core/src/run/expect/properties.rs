//! Whether a property such as `leader` or `goodput > 250` holds of the world at one instant.

use crate::check::Judgement;
use crate::declare::Family;
use crate::language::{FieldValue, NodeName, Property, Span, Total, check_index, listed, shorten};
use crate::process::NodeId;
use crate::run::observe::inspect::status_word;
use crate::view::Status;
use crate::world::World;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use happens_before_sim::design::{Design, Metric, PartKind, Period, Threshold};

/// Whether a property holds now. `progress` counts only what has happened from `since_us` on.
pub(in crate::run) fn holds(
    property: &Property,
    since_us: u64,
    now_us: u64,
    world: &World,
) -> bool {
    let leads = |id: NodeId| leads(id, world);
    let mut servers = (0..world.kernel.servers).map(NodeId);
    match property {
        Property::Threshold(_) => {
            threshold(property, world).and_then(|it| is_met(&it, now_us, world)) == Some(true)
        }
        Property::Total(..) | Property::Messages(..) | Property::Field { .. } => {
            compared(property, now_us, world) == Some(true)
        }
        Property::Check(name) => {
            let check = check_index(world.members.declaration(), name);
            !world.violations().iter().any(|v| Some(usize::from(v.check)) == check)
        }
        Property::Leader(None) => servers.any(leads),
        Property::Leader(Some(name)) => world.kernel.find(name).is_some_and(leads),
        Property::NoLeader => !servers.any(leads),
        // "At least none" would be true of every run.
        Property::Committed(0) => world.members.committed() == 0,
        Property::Answered(0) => answered(world) == 0,
        Property::Committed(index) => world.members.committed() >= *index,
        Property::Progress => world.progressed(since_us),
        Property::Answered(minimum) => answered(world) >= *minimum,
        _ => false,
    }
}

fn leads(id: NodeId, world: &World) -> bool {
    let status = world.members.status(id);
    world.kernel.node(id).effective_status() != Status::Down
        && status.is_some_and(|status| world.family(status.state) == Family::Leads)
}

/// Says who leads.
fn leadership(world: &World) -> String {
    let leaders = (0..world.kernel.servers).map(NodeId).filter(|id| leads(*id, world));
    let names: Vec<String> = leaders.map(|id| world.kernel.name_of(id)).collect();
    match &names[..] {
        [] => "there is no leader".into(),
        [name] => alloc::format!("the leader is {name}"),
        _ => alloc::format!("the leaders are {}", listed(&names)),
    }
}

/// Whether a total, a count of messages or a field has the value that a property asks for. `None` if
/// there is no value, or if the two cannot be compared.
pub(in crate::run) fn compared(property: &Property, now_us: u64, world: &World) -> Option<bool> {
    match property {
        Property::Total(it, comparison) => comparison.holds_of(&total(*it, now_us, world)?),
        Property::Messages(kind, comparison) => comparison.holds_of(&sent(kind, world).to_string()),
        Property::Field { node, field, value } => value.holds_of(&field_text(node, field, world)?),
        _ => None,
    }
}

/// Whether an `always` line (`wanted` is true) or a `never` line is broken now. A comparison says
/// nothing while there is no value to compare, for example while the node is down.
pub(in crate::run) fn breaks(
    property: &Property,
    wanted: bool,
    now_us: u64,
    world: &World,
) -> bool {
    match property {
        Property::Total(..) | Property::Field { value: FieldValue::Compared(_), .. } => {
            compared(property, now_us, world) == Some(!wanted)
        }
        _ => holds(property, 0, now_us, world) != wanted,
    }
}

/// What a property asks of a design's measurement, if it is about one.
pub(in crate::run) fn threshold(property: &Property, world: &World) -> Option<Threshold> {
    property.threshold(world.kernel.roster()?.design())
}

/// The value that a threshold is about, or why there is none.
pub(in crate::run) fn measured(
    threshold: &Threshold,
    now_us: u64,
    world: &World,
) -> Result<u64, String> {
    let Threshold { subject, metric, period, .. } = *threshold;
    if let Period::Between(_, to_us) = period
        && now_us < to_us
    {
        return Err(alloc::format!("the period is not over at {}", Span(now_us)));
    }
    let read = |metric| world.members.measure_design(world, now_us, (subject, metric), period);
    let has =
        |is_it: fn(&Design) -> bool| world.kernel.roster().is_some_and(|it| is_it(it.design()));
    // A count of mishaps shows nothing where none could happen.
    let had_chance = || match metric {
        Metric::Errors
        | Metric::Refused
        | Metric::Timeouts
        | Metric::Retries
        | Metric::Incomplete => read(Metric::Requests) > Some(0),
        Metric::Oversold | Metric::LostUpdates => has(|it| !it.tables.is_empty()),
        Metric::DeadLetters => has(|it| it.parts.iter().any(|part| part.kind == PartKind::Queue)),
        _ => true,
    };
    let value = read(metric).filter(|value| *value > 0 || had_chance());
    value.ok_or_else(|| "there was nothing to measure".to_string())
}

/// Whether a threshold is met. `None` if there is no value to compare.
pub(in crate::run) fn is_met(threshold: &Threshold, now_us: u64, world: &World) -> Option<bool> {
    measured(threshold, now_us, world).ok().map(|value| threshold.is_met_by(value))
}

pub(in crate::run) fn is_comparison(property: &Property) -> bool {
    use Property::{Field, Messages, Threshold, Total};
    matches!(
        property,
        Total(..) | Messages(..) | Threshold(_) | Field { value: FieldValue::Compared(_), .. }
    )
}

fn answered(world: &World) -> u64 {
    world.members.history_status().answers - world.members.refused()
}

fn sent(kind: &Option<String>, world: &World) -> u64 {
    let kinds = world.members.declaration().messages;
    let kind = kind.as_ref().and_then(|name| kinds.iter().position(|kind| kind.name == name));
    world.kernel.sent_in_all(kind.map(|index| index as u8))
}

/// A total, formatted as in a scenario. `None` for a measurement that has no value now.
pub(in crate::run) fn total(total: Total, now_us: u64, world: &World) -> Option<String> {
    Some(match total {
        Total::Committed => world.members.committed().to_string(),
        Total::Answered => answered(world).to_string(),
        Total::Refused => world.members.refused().to_string(),
        Total::Measured(measure) => measure.text(world.members.meter()?.read(measure, now_us)?),
    })
}

pub(in crate::run) fn field_text(node: &NodeName, field: &str, world: &World) -> Option<String> {
    field_of(world.kernel.find(node)?, field, world)
}

/// The value that a property compares, or why there is none. `None` if it compares no value.
pub(in crate::run) fn found_value(
    property: &Property,
    now_us: u64,
    world: &World,
) -> Option<Result<String, String>> {
    if let Some(threshold) = threshold(property, world) {
        let text = |value| threshold.metric.unit().text(value);
        return Some(measured(&threshold, now_us, world).map(text));
    }
    Some(match property {
        Property::Total(compared, _) => {
            total(*compared, now_us, world).ok_or_else(|| match world.members.meter() {
                Some(_) => "there is nothing to measure at that time".to_string(),
                None => "this run has not measured any load".to_string(),
            })
        }
        Property::Messages(kind, _) => Ok(sent(kind, world).to_string()),
        Property::Field { node, field, .. } => {
            let id = world.kernel.find(node)?;
            field_of(id, field, world).ok_or_else(|| {
                match world.kernel.node(id).effective_status() {
                    Status::Down => alloc::format!("{node} is down"),
                    _ => alloc::format!("{node} has no field called {field}"),
                }
            })
        }
        _ => return None,
    })
}

/// Describes the actual value, for a failed line about a field, a total, a count of messages or the
/// leader. It is empty for other properties.
pub(in crate::run) fn actual_value(property: &Property, now_us: u64, world: &World) -> String {
    let found = match property {
        Property::Leader(_) | Property::NoLeader => return leadership(world),
        Property::Committed(_) => total(Total::Committed, now_us, world).map(Ok),
        Property::Answered(_) => total(Total::Answered, now_us, world).map(Ok),
        _ => found_value(property, now_us, world),
    };
    let text = match found {
        Some(Ok(text)) => text,
        Some(Err(why)) => return why,
        None => return String::new(),
    };
    let sentence = alloc::format!("the value is {}", shorten(&text, 1_000));
    match property {
        Property::Field { value, .. } if value.holds_of(&text).is_none() => {
            alloc::format!("{sentence}, which cannot be compared using “{value}”")
        }
        _ => sentence,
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
pub(in crate::run) fn no_verdict(
    property: &Property,
    now_us: u64,
    world: &World,
) -> Option<Judgement> {
    let Property::Check(name) = property else { return None };
    let check = check_index(world.members.declaration(), name)? as u8;
    if world.violations().iter().any(|violation| violation.check == check) {
        return None;
    }
    Some(world.judgement(check, now_us))
        .filter(|judgement| !matches!(judgement, Judgement::Holds(_) | Judgement::Unreported))
}

/// Whether a property names a check of a user's program, and any of that program's checks is unknown.
pub(in crate::run) fn is_in_doubt(property: &Property, now_us: u64, world: &World) -> bool {
    let declaration = world.members.declaration();
    let is_unknown = |check: u8| matches!(world.judgement(check, now_us), Judgement::Unknown(_));
    matches!(property, Property::Check(_))
        && declaration.has_guests()
        && (0..declaration.checks.len() as u8).any(is_unknown)
}
