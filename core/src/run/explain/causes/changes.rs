//! Says what a step changed in a node that has no captions, such as a library under the harness.

use crate::diagram::{collection_items, message_fields};
use crate::language::{listed, shorten};
use crate::run::explain::field_history::is_ignored;
use crate::run::{FieldChange, Run};
use crate::world::{EventId, TraceEvent, TraceEventKind as Kind};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const FIELDS_MAX: usize = 3;
const VALUE_MAX: usize = 40;

/// Such as "term: 2 → 3; vote: None → Some(1).". It is empty if there is nothing to say. A restart is
/// compared with the moment before the crash.
pub(super) fn of(run: &Run, id: EventId, event: &TraceEvent) -> String {
    let (declaration, is_client) =
        (run.declaration(), usize::from(event.node.0) >= run.parsed().nodes().into());
    let is_own =
        declaration.events.is_empty() || declaration.has_guests() && event.what != Kind::Boot;
    let is_handler =
        matches!(event.what, Kind::Receive | Kind::Timer | Kind::Durable | Kind::Told | Kind::Boot);
    let Some(mut change) =
        (is_own && is_handler && !is_client).then(|| run.state_change(id)).flatten()
    else {
        return String::new();
    };
    if event.what == Kind::Boot {
        let is_stop = |it: &TraceEvent| {
            matches!(it.what, Kind::Crash | Kind::Kill | Kind::Exit) && it.node == event.node
        };
        let stop = run.trace.known(0..id).filter(|(_, it)| is_stop(it)).last();
        let Some(old) = stop.and_then(|(id, _)| run.state_change(id)) else { return String::new() };
        for field in &mut change.fields {
            field.before =
                old.fields.iter().find(|it| it.name == field.name).and_then(|it| it.before.clone());
        }
    }
    // A program that has thrown shows nothing any more, which is no change of its own.
    change.fields.retain(|it| it.after.is_some() || !declaration.has_guests());
    let changed =
        change.fields.iter().filter(|it| it.before != it.after && !is_ignored(run, &it.name));
    let parts = first_few(changed.map(part).collect());
    match event.what {
        _ if parts.is_empty() => String::new(),
        Kind::Boot => format!("Since before it stopped: {}.", parts.join("; ")),
        _ => format!("{}.", parts.join("; ")),
    }
}

/// The first few of a step's changes, and how many others there are.
pub(in crate::run::explain) fn first_few(mut parts: Vec<String>) -> Vec<String> {
    if parts.len() > FIELDS_MAX + 1 {
        let others = parts.drain(FIELDS_MAX..).count();
        parts.push(format!("and {others} more fields"));
    }
    parts
}

/// What a crash of code without captions has put at risk, as a sentence or nothing.
pub(super) fn unsynced(run: &Run, id: EventId) -> String {
    let events = run.effects_of(id).map(|it| it.1).chain(run.trace.get(id));
    let nodes: Vec<_> = events.filter(|it| it.what == Kind::Crash).map(|it| it.node).collect();
    let is_wanted = run.declaration().events.is_empty() && !nodes.is_empty();
    let Some(world) = is_wanted.then(|| run.world_before(id)).flatten() else {
        return String::new();
    };
    let has_some =
        |it: &&_| world.kernel.node(**it).disk.written > world.kernel.node(**it).disk.safe;
    match listed(nodes.iter().filter(has_some).map(|it| &run.names()[it.index()])) {
        names if names.is_empty() => names,
        names => format!("{names} had records that were not synced."),
    }
}

/// The inner fields of a long value that differ, such as "pending.3.acks: 1 → 2" or "pending loses 3".
fn inner_changes(name: &str, before: &str, after: &str) -> Vec<String> {
    let [old, new] = [before, after].map(message_fields);
    let mut parts: Vec<String> = Vec::new();
    for (path, value) in &new {
        let was = old.iter().find(|it| it.0 == *path && it.1 != *value && !path.is_empty());
        let [was, value] = [was.map_or_default(|it| it.1), value].map(|it| shorten(it, VALUE_MAX));
        parts.extend((!was.is_empty()).then(|| format!("{name}.{path}: {was} → {value}")));
    }
    let key_of = |path: &str| String::from(path.split('.').next().unwrap_or_default());
    for (own, other, verb) in [(&new, &old, "gains"), (&old, &new, "loses")] {
        let is_own = |path: &str| other.iter().all(|it| key_of(&it.0) != key_of(path));
        let mut entries: Vec<String> = own
            .iter()
            .filter(|it| is_own(&it.0))
            .map(|(path, value)| match key_of(path) {
                key if key == *path => format!("{key}: {}", shorten(value, VALUE_MAX)),
                key => format!("the entry {key}"),
            })
            .collect();
        entries.dedup();
        let entries = shorten(&entries.join(", "), 2 * VALUE_MAX);
        parts.extend((!entries.is_empty()).then(|| format!("{name} {verb} {entries}")));
    }
    parts.truncate(FIELDS_MAX);
    parts
}

/// Of long values, it keeps the inner fields that differ, or else the items that do.
pub(in crate::run::explain) fn part(FieldChange { name, before, after }: &FieldChange) -> String {
    let [before, after] = [before, after].map(|it| it.as_deref().unwrap_or("nothing"));
    if before.len().max(after.len()) <= VALUE_MAX {
        return format!("{name}: {before} → {after}");
    }
    let is_record = |value: &str| value.ends_with('}') && (value.contains(": ") || value == "{}");
    let inner = match is_record(before) && is_record(after) {
        true => inner_changes(name, before, after),
        false => Vec::new(),
    };
    if !inner.is_empty() {
        return inner.join("; ");
    }
    let [old, new] = [before, after].map(collection_items);
    let differing = |own: &[&str], other: &[&str]| {
        let pieces: Vec<&str> = own.iter().copied().filter(|it| !other.contains(it)).collect();
        shorten(&pieces.join(", "), 2 * VALUE_MAX)
    };
    format!("{name}: …{} → …{}", differing(&old, &new), differing(&new, &old))
}

#[cfg(test)]
mod tests {
    use super::{FieldChange, part};
    use alloc::format;

    #[test]
    fn a_long_value_is_told_by_its_inner_fields() {
        let of = |before: &str, after: &str| {
            let [before, after] = [before, after].map(|it| Some(it.into()));
            part(&FieldChange { name: "open".into(), before, after })
        };
        let old = "{ 3: Pending { key: \"x\", heard: [NodeId(0)], age: 2 } }";
        assert_eq!(of(old, "{}"), "open loses the entry 3");
        assert_eq!(of(old, &old.replace("age: 2", "age: 3")), "open.3.age: 2 → 3");
        assert_eq!(of("1", "2"), "open: 1 → 2");
        let [old, new] =
            ["Add(9, 9), Add(3, 5), Add(1, 1), Add(2, 2)", "Add(1, 1), Add(2, 2), Add(3, 1)"];
        let change = of(&format!("[{old}]"), &format!("[{new}]"));
        assert_eq!(change, "open: …Add(9, 9), Add(3, 5) → …Add(3, 1)");
    }
}
