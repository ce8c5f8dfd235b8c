//! The values inside the caches and the database, with the clients' messages between them.

use super::*;
use crate::common::checks::remains::stored_chip;
use crate::common::pictures::violations::is_violated;

fn cell_name(view: &View, id: NodeId, key: &str) -> String {
    format!("{}-{key}", view.name(id))
}

/// What a cache holds for a key, and what kind of entry that is.
fn cached(view: &View, past: &Past, id: NodeId, key: &str) -> Part {
    let Some(Node::Server(server)) = view.process(id) else {
        return Part::cell(Chip::plain("empty"));
    };
    let (text, now_us) = (Text::from(key), view.clocks_us(id).0);
    let Some(chip) = held(view, id, key) else {
        let is_value = |span: &Span| span.chip.text.starts_with(&format!("{key} ="));
        return match past.spans(HELD, id).pop().filter(is_value) {
            Some(span) => Part::cell(Chip::outlined(span.chip.text).colour(span.chip.colour))
                .struck_if(true)
                .subtitle("gone"),
            None => Part::cell(Chip::plain(format!("no {key}"))),
        };
    };
    let left_us = server.store.peek(&text).map(|entry| entry.expires_us.saturating_sub(now_us));
    Part::cell(chip).subtitle(match left_us {
        _ if server.buffer.dirty.contains_key(&text) => "not flushed".into(),
        Some(us @ 1..=2_000_000) => format!("{} ms left", us.div_ceil(ms(50)) * 50),
        Some(1..) => "cached".into(),
        _ => "being filled".to_string(),
    })
}

fn client(view: &View, id: NodeId) -> Part {
    let latest =
        view.operations().iter().rev().take(OPERATIONS_SEARCHED).find(|it| it.id.client == id);
    Part::frame("Client").of(id).as_wide_as("get x: 100").subtitle(match latest {
        Some(it) if it.returned_us.is_some() => format!("{}: {}", it.request, it.answer),
        Some(it) => it.request.clone(),
        None => String::new(),
    })
}

/// Points at a cached value that is older than the database's, or at a row that lacks a write.
fn note(view: &View, key: &str) -> Option<Note> {
    let database = view.config().layout.database();
    let Node::Database(rows) = view.process(database)? else { return None };
    let row = rows.row(key);
    if is_violated(view, Invariant::Durability) && view.checker().is_outdated(key, &row) {
        let note = Note::new(cell_name(view, database, key), "A write is lost", "");
        return Some(note.wrong_if(true));
    }
    view.servers().find_map(|id| {
        let Node::Server(server) = view.process(id)? else { return None };
        let entry =
            server.store.peek(&key.into()).filter(|it| view.clocks_us(id).0 < it.expires_us)?;
        let title = format!("Stale: the database has {}", row.text);
        let note = Note::new(cell_name(view, id, key), title, "");
        (entry.value.version < row.version).then(|| {
            note.wrong_if(
                is_violated(view, Invariant::Coherence) || is_violated(view, Invariant::Expiry),
            )
        })
    })
}

pub(super) fn figure(view: &View, past: &Past) -> Figure {
    let mut keys = keys(view);
    keys.truncate(RACED_KEYS_MAX);
    keys.order();
    let store = |title: &str, id: NodeId, cell: &dyn Fn(&str) -> Part| {
        let cells = keys
            .iter()
            .map(|key| cell(key).large().as_wide_as("x = 100").named(cell_name(view, id, key)));
        Part::frame(title).of(id).direction(Direction::Across).with_all(cells)
    };
    let database = view.config().layout.database();
    let row =
        |key: &str| Part::cell(held(view, database, key).unwrap_or(stored_chip(view, database)));
    let lead = stages(
        view,
        view.servers().map(|id| store("Cache", id, &|key| cached(view, past, id, key))),
        view.clients().map(|id| client(view, id)),
        store("Database", database, &row),
    );
    Figure::new("values", lead.spaced_for("miss, lease"))
        .notes(keys.iter().find_map(|key| note(view, key)))
}

/// What each node has held or done over time.
pub(super) fn timeline(view: &View, past: &Past) -> Lanes {
    let history = Lanes::history(view, |operation| match operation.request.split(' ').nth(2) {
        Some(written) => colour(written),
        None if operation.returned_us.is_some() => colour(&operation.answer),
        None => 0,
    });
    let store = |id, name| Lane::of(view, id).note(name).spans(past.spans(HELD, id));
    Lanes::new("Over time", "what each node holds or does")
        .lanes(view.servers().map(|id| store(id, "cache")))
        .lanes(history.lanes)
        .lanes(view.services().map(|id| store(id, "database")))
}
