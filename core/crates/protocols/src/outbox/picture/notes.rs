//! The notes that say what has gone wrong.

use super::super::declare::{Invariant, Search};
use super::history::APPLIED;
use super::{View, code, culprit};
use crate::common::pictures::violations::violation_of;
use crate::kit::figure::Note;
use crate::kit::*;
use alloc::format;

/// "The database has x=1, but the copy has x=2.", if any row differs.
fn difference(view: &View) -> String {
    let audit = view.checker();
    let mut pairs = audit.source.0.iter().filter_map(|it| Some((it, audit.copy.get(&it.key)?)));
    pairs.find(|(row, copy)| row.value != copy.value).map_or_default(|(row, copy)| {
        format!("The database says {}, and the copy {}.", row.value, copy.value)
    })
}

fn explain(view: &View, past: &Past, check: Invariant, number: u32) -> Option<Note> {
    let (config, event) = (view.config(), format!("e{number}"));
    let has_place = config.uses_relay() && config.search() == Search::ById;
    Some(match check {
        Invariant::NotLost if has_place => {
            Note::new("outbox", format!("{event} is skipped for good"), "")
        }
        Invariant::NotLost => Note::new(
            "rows",
            format!("{event} is lost"),
            "The row is saved, but k1 will never know.",
        ),
        Invariant::NotInvented => {
            Note::new("copy", "Phantom event", "The database never saved this change.")
        }
        Invariant::NotRepeated => {
            let relay = config.nodes.relay.filter(|_| config.uses_relay());
            let crash = relay.and_then(|id| code::last_crash(view, past, id, config.relay_code()));
            let text = crash.map(|place| format!("The relay crashed {place}."));
            Note::new("applied", format!("{event} is applied twice"), text.unwrap_or_default())
        }
        Invariant::Order => Note::new("copy", "Applied in the wrong order", difference(view)),
        Invariant::Versions => Note::new("log", format!("{event} reuses a version"), ""),
        Invariant::OneEmail => Note::new("emails", format!("{event}'s email is sent twice"), ""),
        _ => return None,
    })
}

pub(super) fn notes(view: &View, past: &Past) -> Vec<Note> {
    let (config, mut notes) = (view.config(), Vec::new());
    let mut checks = view.violations().iter().filter_map(|it| Invariant::at(it.check));
    let wrong = checks.find_map(|check| explain(view, past, check, culprit(view, check)?));
    let stale = violation_of(view, Invariant::OwnWrites);
    let stale = stale.and_then(|it| it.nodes.first()).map(|&client| {
        Note::new(client, "It misses its own write", "The view was behind the log.")
    });
    notes.extend(wrong.or(stale).map(|note| note.wrong_if(true)));
    notes.extend(config.missing_node().map(|parameter| {
        Note::new(config.nodes.database, "Stuck", format!("This needs “set {parameter} 1”."))
    }));
    let latest = past.points(APPLIED, config.nodes.consumer).pop();
    notes.extend(latest.filter(|it| it.dot.fill != Fill::Settled).map(|Point { dot, .. }| {
        Note::new("applied", format!("Duplicate {} is skipped", dot.text), "")
    }));
    notes
}
