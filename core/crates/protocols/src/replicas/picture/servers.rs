//! The replicas in the picture: their logs, their lag, and the requests that wait at them.

use super::super::declare::Invariant;
use super::super::server::Server;
use super::{View, server};
use crate::common::pictures::log_strips::Logs;
use crate::kit::figure::{Direction, Note, Part};
use crate::kit::*;
use crate::machine::Command;
use alloc::format;

/// The primary of the highest term.
fn primary<'a>(view: &'a View) -> Option<(NodeId, &'a Server)> {
    let servers = view.servers().filter_map(|id| Some((id, server(view, id)?)));
    servers.filter(|(_, it)| it.is_primary()).max_by_key(|(_, it)| it.term)
}

/// The latest violation that is about a write which a primary's log lacks.
fn loss<'a>(view: &'a View) -> Option<&'a Violation> {
    let checks = [Invariant::Durability, Invariant::MonotonicWrites, Invariant::WritesFollowReads];
    view.violations().iter().rfind(|it| checks.iter().any(|check| check.index() == it.check))
}

pub(super) fn part(view: &View, logs: &Logs, id: NodeId) -> Part {
    let own = server(view, id);
    let lag = own.zip(primary(view)).map(|(own, (_, primary))| {
        primary.has(own.last()).then(|| primary.log.last_index() - own.log.last_index())
    });
    let cell = |index| {
        let is_wrong = loss(view).is_some_and(|it| it.cells.contains(&(id, index)));
        let awaited = || {
            let entry = logs.entry(primary(view).filter(|_| lag != Some(None))?.0, index)?;
            own.map(|_| Chip::pending("not yet").colour(entry.colour))
        };
        let chip = logs.entry(id, index).cloned().or_else(awaited);
        logs.cell(id, index, chip.map(|it| it.wrong_if(is_wrong)))
    };
    let log = logs.strip(id, cell).direction(Direction::Flow);
    let Some(own) = own else { return Part::frame("Replica").of(id).flush().with(log) };
    let (title, term) = (if own.is_primary() { "Primary" } else { "Secondary" }, own.term);
    let subtitle = match lag {
        Some(None) => "has diverged".to_string(),
        Some(Some(lag @ 1..)) => format!("lags by {lag}"),
        _ => format!("term {term}"),
    };
    Part::frame(title).of(id).subtitle(subtitle).marked_if(own.is_primary()).flush().with(log)
}

fn loss_note(view: &View) -> Option<Note> {
    let violation = loss(view)?;
    let &(id, index) = violation.cells.first()?;
    let title = match Invariant::at(violation.check)? {
        Invariant::Durability => "An acknowledged write is lost",
        _ => "A write builds on a lost write",
    };
    Some(Note::new(id, title, format!("It was at index {index}.")).wrong_if(true))
}

/// Says why a replica does not answer a read yet.
fn waiting_note(view: &View, logs: &Logs, id: NodeId) -> Option<Note> {
    let waiting = &server(view, id)?.waiting;
    let read = waiting.iter().find(|request| matches!(request.command, Command::Get(_)))?;
    let (client, index) = (view.name(read.id.client), read.token.index());
    let text = match logs.end(id) < index {
        true => format!("Its token names index {index}."),
        false => format!("Index {index} is not known to be committed."),
    };
    Some(Note::new(logs.name(id, index), format!("{client}'s read waits"), text))
}

pub(super) fn notes(view: &View, logs: &Logs) -> impl Iterator<Item = Note> {
    let waiting = view.servers().find_map(|id| waiting_note(view, logs, id));
    loss_note(view).into_iter().chain(waiting)
}
