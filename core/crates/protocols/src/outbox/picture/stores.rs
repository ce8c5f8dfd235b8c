//! The data at each stage: in the database, the broker and the consumer.

use super::super::Node;
use super::super::data::{Item, Items};
use super::super::declare::{Invariant, Mode, Search};
use super::super::message::Entry;
use super::history::APPLIED;
use super::{View, change_text, consumer, culprit, database, event_chip};
use crate::common::checks::remains::{is_wiped, stored_chip};
use crate::kit::figure::Part;
use crate::kit::*;
use alloc::format;

/// A list shows so many rows or events.
const CELLS_MAX: usize = 4;

fn is_accused(view: &View, checks: &[Invariant], number: u32) -> bool {
    checks.iter().any(|check| culprit(view, *check) == Some(number))
}

fn strip(name: &str, title: &str) -> Part {
    Part::strip().named(name).title(title).chip(Chip::plain("empty"))
}

fn rows(view: &View, strip: Part, items: &Items, checks: &[Invariant]) -> Part {
    let cell = |Item { key, value, number, .. }: &Item| {
        let chip = Chip::settled(format!("{key}={value}")).colour((*number).into());
        // A repeated event spoils the row only if applying it again changes the value.
        let source = view.checker().source.get(key);
        let is_spoiled = source.is_some_and(|it| it.number == *number && it.value != *value)
            && is_accused(view, &[Invariant::NotRepeated], *number);
        chip.wrong_if(is_spoiled || is_accused(view, checks, *number))
    };
    let more = items.0.len().checked_sub(CELLS_MAX).filter(|it| *it > 0);
    let more = more.map(|count| Part::text(format!("+{count}")));
    strip
        .as_wide_as("balance=100")
        .with_all(items.0.iter().take(CELLS_MAX).map(cell))
        .with_all(more)
}

/// The outbox or the event log: the latest committed events, a marker after the last one that
/// their reader has handled, and then those of open transactions.
fn events(view: &View, strip: Part, reader: Option<(&str, u64)>) -> Part {
    let Some(database) = database(view) else {
        return strip.chip(stored_chip(view, view.config().nodes.database));
    };
    let (is_store, search) = (view.config().mode == Mode::EventStore, view.config().search());
    let cell = |fill, Entry { id, version, change }: &Entry, status: &str| {
        let checks = [Invariant::NotLost, Invariant::Versions];
        let chip =
            event_chip(fill, change.number).wrong_if(is_accused(view, &checks, change.number));
        let cell = Part::cell(chip.clone()).named(&chip.text);
        match search {
            _ if is_store => cell
                .title(&chip.text)
                .chip(
                    Chip::new(fill, change_text(change))
                        .colour(chip.colour)
                        .wrong_if(chip.is_wrong),
                )
                .subtitle(format!("version {version}")),
            Search::ById => cell.title(format!("ID {id}")).subtitle(status),
            _ => cell.subtitle(status),
        }
    };
    let first = database.log.len().saturating_sub(CELLS_MAX - 1);
    let mut cells = Vec::new();
    for (place, entry) in (first as u64 + 1..).zip(database.log.iter_from(first)) {
        let number = entry.change.number;
        let (fill, status) = match search {
            _ if is_store => (Fill::Settled, ""),
            _ if view.checker().is_in_outbox(number) => (Fill::Held, "unsent"),
            Search::ById if is_accused(view, &[Invariant::NotLost], number) => {
                (Fill::Held, "skipped")
            }
            _ => (Fill::Settled, "sent"),
        };
        let place = if search == Search::ById { entry.id } else { place };
        cells.push((place, cell(fill, entry, status)));
    }
    let open = database.open.iter().take(2).map(|it| {
        let place = if search == Search::ById { it.entry.id } else { u64::MAX };
        (place, cell(Fill::Pending, &it.entry, "uncommitted"))
    });
    cells.extend(open);
    cells.extend(reader.map(|(label, cursor)| (cursor, Part::marker(label).named("position"))));
    cells.sort_by_key(|(place, _)| *place);
    let strip =
        if first > 0 { strip.subtitle(format!("latest of {}", database.log.len())) } else { strip };
    let is_empty = database.log.is_empty() && database.open.is_empty();
    strip.with_all(cells.into_iter().map(|(_, cell)| cell).filter(|_| !is_empty))
}

pub(super) fn source(view: &View) -> Part {
    let config = view.config();
    if config.mode == Mode::EventStore {
        let reader = consumer(view).map(|it| ("read to here", it.position));
        let log = events(view, strip("log", "Event log").slots(3), reader);
        return Part::frame("Event store").of(config.nodes.database).with(log);
    }
    let cursor = match config.nodes.relay.and_then(|id| view.process(id)) {
        Some(Node::Relay(relay)) if config.search() != Search::Unsent => Some(relay.cursor),
        _ => None,
    };
    let title = if config.mode == Mode::ChangeCapture { "Log" } else { "Outbox" };
    let outbox = || events(view, strip("outbox", title).slots(2), cursor.map(|it| ("relay", it)));
    let inside = Part::across()
        .with(rows(view, strip("rows", "Rows"), &view.checker().source, &[Invariant::NotLost]))
        .with_all(config.uses_relay().then(outbox));
    Part::frame("Database").of(config.nodes.database).with(inside)
}

pub(super) fn broker(view: &View, id: NodeId) -> Part {
    let queue = strip("queue", "").slots(1).filled_from_end();
    let queue = match view.process(id) {
        Some(Node::Broker(broker)) => {
            let more = broker.queue.len().checked_sub(CELLS_MAX).filter(|it| *it > 0);
            let oldest = broker.queue.iter().take(CELLS_MAX).rev();
            queue
                .with_all(more.map(|count| Part::text(format!("+{count}"))))
                .with_all(oldest.map(|(_, it)| event_chip(Fill::Held, it.change.number)))
        }
        _ => queue.chip(stored_chip(view, id)),
    };
    Part::frame("Broker").of(id).with(queue)
}

/// The latest events that the consumer has applied or skipped, or the emails that it has sent.
fn effects(view: &View, past: &Past) -> Part {
    if view.config().mode == Mode::EventStore {
        let recent = &view.checker().recent;
        let chip = |&(number, is_repeat): &(u32, bool)| {
            event_chip(Fill::Settled, number).wrong_if(is_repeat)
        };
        let latest = recent[recent.len().saturating_sub(CELLS_MAX)..].iter().map(chip);
        return strip("emails", "Emails sent").slots(3).with_all(latest);
    }
    let consumer = view.config().nodes.consumer;
    let points = if is_wiped(view, consumer) { Vec::new() } else { past.points(APPLIED, consumer) };
    let cell = |place: usize| {
        let Point { dot, .. } = &points[place];
        let is_skipped = dot.fill != Fill::Settled;
        let is_repeat = points[..place].iter().any(|it| it.dot == *dot)
            && is_accused(view, &[Invariant::NotRepeated], dot.colour as u32);
        Part::cell(dot.clone().wrong_if(is_repeat && !is_skipped)).struck_if(is_skipped)
    };
    let title = if view.config().is_idempotent { "Seen IDs" } else { "Applied" };
    let latest = points.len().saturating_sub(CELLS_MAX - 1)..points.len();
    strip("applied", title).slots(2).with_all(latest.map(cell))
}

pub(super) fn copy(view: &View, past: &Past) -> Part {
    let is_projection = view.config().mode == Mode::EventStore;
    let (role, title) = if is_projection { ("Projection", "View") } else { ("Consumer", "Copy") };
    let checks = [Invariant::NotInvented, Invariant::Converges, Invariant::Prefix];
    let snapshot = consumer(view).and_then(|it| it.snapshot.as_ref());
    let inside = Part::across()
        .with(rows(view, strip("copy", title), &view.checker().copy, &checks))
        .with(effects(view, past))
        .with_all(snapshot.map(|(items, _)| rows(view, strip("snapshot", "Snapshot"), items, &[])));
    let is_waiting = consumer(view).is_some_and(|it| !it.waiting.is_empty());
    let frame = Part::frame(role).of(view.config().nodes.consumer).with(inside);
    frame.subtitle(if is_waiting { "a read waits" } else { "" })
}
