//! What a narration's entry may ask about one of the protocol's events, and what it may quote.

use super::table::{Condition, SENDER};
use crate::language::Name;
use crate::process::NodeId;
use crate::run::observe::event_fields::fill_placeholders;
use crate::run::{Run, parameters_at};
use crate::world::{TraceEvent, TraceEventKind};
use alloc::format;
use alloc::string::String;

/// A parameter that an action has set, as (node or all, index, value).
pub(super) type Setting = (Option<Name>, usize, u64);

/// Whether a condition holds of an event, given the settings that have changed before it.
pub(super) fn holds(
    condition: &Condition,
    event: &TraceEvent,
    settings: &[Setting],
    run: &Run,
) -> bool {
    match condition {
        Condition::Bug(bug) => run.parsed().bugs().iter().any(|other| other == bug),
        Condition::Node(name) => run.names().get(event.node.index()).is_some_and(|it| it == name),
        Condition::Choice(index, choices) => {
            let node = run.world().kernel.nodes.get(event.node.index()).map(|it| it.name);
            let applies =
                |(only, set, _): &&Setting| set == index && (only.is_none() || *only == node);
            let initial = || parameters_at(run.parsed(), run.declaration(), node)[*index].0;
            let changed = settings.iter().rev().find(applies).map(|(.., value)| *value);
            choices.contains(&changed.unwrap_or_else(initial))
        }
        Condition::With(other) => run
            .effects_of(event.cause)
            .any(|(_, it)| it.what == TraceEventKind::Mark && usize::from(it.sub) == *other),
        Condition::Message => sender(event, run).is_some(),
    }
}

/// An entry's text with the event's values in place of its placeholders.
pub(super) fn fill(text: &str, event: &TraceEvent, names: &[String], run: &Run) -> String {
    let name = sender(event, run).and_then(|it| names.get(it.index()));
    let text = text.replace(&format!("{{{SENDER}}}"), name.map_or("another node", String::as_str));
    fill_placeholders(&text, event, names, run.world())
}

/// The node whose message began the event's step.
fn sender(event: &TraceEvent, run: &Run) -> Option<NodeId> {
    run.trace.get(event.cause).filter(|it| it.what == TraceEventKind::Receive).map(|it| it.peer)
}
