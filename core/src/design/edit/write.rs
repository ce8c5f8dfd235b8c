//! Writes the `part`, `table`, `request`, `on` and `set` lines in which an edited design differs from the old.

use super::draft::Draft;
use super::lines::{Line, Lines, is_arrow};
use super::settings::{assignment, given};
use crate::design::{Design, PartId, Route, Setting, Stage, Step, TableId, TypeId, Unit, Verb};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// What a line defines. New lines are placed in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Part(PartId),
    Table(TableId),
    Request(PartId, TypeId),
    /// The last field is set for a failure line.
    On(PartId, Option<TypeId>, bool),
    Set(PartId, Option<PartId>, Setting),
}

fn key_of(line: &Line, design: &Design) -> Option<Key> {
    let part = |name| design.part_named(name);
    Some(match line.words()[..] {
        ["part", name, ..] => Key::Part(part(name)?),
        ["request", users, request, ..] => Key::Request(part(users)?, design.type_named(request)?),
        ["table", name, ..] => Key::Table(design.table_named(name)?),
        ["on", name, request, next, ..] => {
            Key::On(part(name)?, design.type_named(request), next == "failure")
        }
        ["set", from, arrow, to, word, ..] if is_arrow(arrow) => {
            Key::Set(part(from)?, Some(part(to)?), Setting::named(word)?)
        }
        ["set", name, word, ..] => Key::Set(part(name)?, None, Setting::named(word)?),
        _ => return None,
    })
}

fn request_line(design: &Design, route: &Route) -> String {
    let (users, request) = (&design.parts[route.users].name, &design.types[route.request_type]);
    let mut line = format!("request {users} {request} {}", Unit::Share.text(route.share_ppm));
    for &hop in &route.path {
        let is_usual =
            |kind| Verb::usual_for(kind).map(|it| Step::new(it, hop.target)) == Some(hop);
        line += " -> ";
        match hop.target.map(|it| &design.parts[it]).filter(|it| is_usual(it.kind)) {
            Some(part) => line += &part.name,
            None => line += &design.stages_text(&[Stage::of(hop)]),
        }
    }
    if let Some(key) = route.key {
        line += &format!(
            " for {}{}",
            if key.is_new { "new " } else { "" },
            design.tables[key.table].name
        );
    }
    line
}

/// Every line of a design, as the editor would write it.
fn statements(draft: &Draft) -> BTreeMap<Key, String> {
    let (design, mut all) = (&draft.design, BTreeMap::new());
    for part in draft.parts() {
        all.insert(
            Key::Part(part),
            format!("part {} {}", draft.name(part), draft.kind(part).word()),
        );
    }
    for (id, table) in draft.tables() {
        let line = format!(
            "table {} in {}{}",
            table.name,
            draft.name(table.database),
            table.options_text()
        );
        all.insert(Key::Table(id), line);
    }
    for route in &design.routes {
        all.insert(Key::Request(route.users, route.request_type), request_line(design, route));
    }
    for handler in &design.handlers {
        let request = handler.request_type.map_or("any", |it| &design.types[it]);
        let (name, steps) = (draft.name(handler.part), design.stages_text(&handler.stages));
        all.insert(
            Key::On(handler.part, handler.request_type, false),
            format!("on {name} {request}: {steps}"),
        );
        if !handler.failure.is_empty() {
            let steps =
                design.stages_text(&Vec::from_iter(handler.failure.iter().copied().map(Stage::of)));
            all.insert(
                Key::On(handler.part, handler.request_type, true),
                format!("on {name} {request} failure: {steps}"),
            );
        }
    }
    let of_parts = draft.parts().map(|part| (part, None, &design.parts[part].settings));
    let of_calls = design.call_settings.iter().map(|((from, to), it)| (*from, Some(*to), it));
    for (part, to, settings) in of_parts.chain(of_calls) {
        for (setting, value) in given(settings) {
            let line = format!("set {}", assignment(design, part, to, setting, value));
            all.insert(Key::Set(part, to, setting), line);
        }
    }
    all
}

pub(super) fn differences(lines: &mut Lines, old: &Design, new: &Draft) {
    let (before, after) = (statements(&Draft::new(old.clone())), statements(new));
    let mut keys: Vec<Option<Key>> = lines.all.iter().map(|line| key_of(line, old)).collect();
    for (&key, statement) in after.iter().filter(|(key, it)| before.get(key) != Some(it)) {
        if let Some(index) = keys.iter().position(|it| *it == Some(key)) {
            lines.all[index].rewrite(statement);
            continue;
        }
        let earlier = keys.iter().zip(1..).filter(|(it, _)| **it < Some(key));
        let index = earlier.max().map_or_default(|(_, next)| next);
        lines.insert(index, statement);
        keys.insert(index, Some(key));
    }
    for (index, key) in keys.iter().enumerate().rev() {
        if key.is_some_and(|key| !after.contains_key(&key)) {
            lines.remove(index);
        }
    }
}
