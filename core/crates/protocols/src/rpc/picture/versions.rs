//! The figure `versions`: the fields that each client writes, and how its server reads them.

use super::super::declare::Invariant;
use super::super::schema::{Addition, Schema};
use super::super::wire::{self, Bytes};
use super::{View, client, server, storage};
use crate::common::pictures::violations::violation_of;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// How many of a server's latest records are shown.
const RECORDS_MAX: usize = 3;

/// An addition as it travels or is stored, such as "#1=150 #2=5".
pub(super) fn fields_text(bytes: &Bytes) -> String {
    let text = |it: &wire::WireField| format!("#{}={}", it.number, it.value);
    let fields: Vec<String> = wire::decode(bytes).iter().map(text).collect();
    if fields.is_empty() { "no fields".into() } else { fields.join(" ") }
}

/// The fields that a version knows, in the order of their numbers, and then any others.
fn fields(schema: Schema, addition: Option<&Addition>, is_wrong: bool) -> Vec<Part> {
    let known = |number: u8, name: &str, value: Option<u64>| {
        let (chip, words) = match (addition, value) {
            (None, _) => (Chip::pending("–"), ""),
            (_, Some(value)) => (Chip::held(value), ""),
            (_, None) => (Chip::pending(0), "missing"),
        };
        let chip = chip.colour(schema.version.into()).wrong_if(is_wrong && name == "amount");
        Part::cell(chip).title(format!("#{number} {name}")).subtitle(words)
    };
    let mut cells = alloc::vec![known(schema.amount, "amount", addition.and_then(|it| it.amount))];
    if let Some(number) = schema.tip {
        let index = usize::from(number > schema.amount);
        cells.insert(index, known(number, "tip", addition.and_then(|it| it.tip)));
    }
    let unknown = addition.into_iter().flat_map(|it| &it.unknown).map(|field| {
        let cell = Part::cell(Chip::outlined(field.value));
        cell.title(format!("#{}", field.number)).subtitle("unknown")
    });
    cells.extend(unknown);
    cells
}

fn frame(role: &str, id: NodeId, schema: Schema) -> Part {
    let chip = Chip::outlined("").colour(schema.version.into());
    Part::frame(format!("{role} v{}", schema.version)).of(id).chip(chip)
}

fn client_part(view: &View, id: NodeId) -> Option<Part> {
    let schema = view.config_of(id).schema()?;
    let sent =
        client(view, id).and_then(|it| it.encoded.as_ref()).filter(|it| it.0 == schema.version);
    let addition = sent.map(|(_, bytes)| schema.read(bytes));
    let cells = Part::row().with_all(fields(schema, addition.as_ref(), false));
    let is_rejected = client(view, id).is_some_and(|it| it.rejected.is_some() && it.open.is_none());
    let frame = frame("Client", id, schema).subtitle(if is_rejected { "rejected" } else { "" });
    Some(frame.with(cells))
}

fn is_finding(view: &View, check: Invariant, id: NodeId) -> bool {
    violation_of(view, check).is_some_and(|it| it.nodes.contains(&id))
}

fn server_part(view: &View, past: &Past, id: NodeId) -> Option<Part> {
    let (schema, server) = (view.config_of(id).schema()?, server(view, id));
    let name = |part| storage::name(view, id, part);
    let addition = server.and_then(|it| it.received.as_ref()).map(|bytes| schema.read(bytes));
    let is_misread = is_finding(view, Invariant::SameMeaning, id);
    let cells = Part::row().with_all(fields(schema, addition.as_ref(), is_misread));
    let request = Part::area("Last request").named(name("request")).with(cells);
    let tips = schema.tip.map(|_| {
        let chip = server.and_then(|it| Some(Chip::new(storage::counter(it).fill, it.tips()?)));
        let chip = chip.unwrap_or(Chip::pending("?"));
        let is_wrong = is_finding(view, Invariant::FieldsSurvive, id);
        Part::cell(chip.wrong_if(is_wrong)).named(name("tips")).large().title("Tips")
    });
    let totals =
        Part::row().with(storage::counter_cell(view, past, id).title("Counter")).with_all(tips);
    let records = server.into_iter().flat_map(|server| {
        let stored = server.stored.iter().zip(&server.effects);
        stored.skip(server.stored.len().saturating_sub(RECORDS_MAX)).map(|(bytes, effect)| {
            let fill = if effect.2 <= server.durable { Fill::Settled } else { Fill::Held };
            Part::cell(Chip::new(fill, fields_text(bytes))).small()
        })
    });
    let empty = Chip::plain(if server.is_some() { "empty" } else { "unavailable" });
    let disk = Part::strip().named(name("records")).title("Disk").chip(empty).with_all(records);
    let top = Part::row().with(request).with(totals);
    Some(frame("Server", id, schema).with(top).with(disk))
}

fn note(view: &View, id: NodeId) -> Option<Note> {
    let notes = [
        (
            Invariant::SameMeaning,
            "request",
            "Misread",
            "The versions number their fields differently.",
        ),
        (Invariant::Accepted, "request", "Rejected", "It is valid in the other version."),
        (Invariant::FieldsSurvive, "tips", "A tip is lost", "Version 1 did not store field 2."),
    ];
    let (_, part, title, text) = notes.into_iter().find(|it| is_finding(view, it.0, id))?;
    let is_drawn = part != "tips" || view.config_of(id).version > 1;
    let at = storage::name(view, id, if is_drawn { part } else { "records" });
    Some(Note::new(at, title, text).wrong_if(true))
}

pub(super) fn figure(view: &View, past: &Past) -> Figure {
    let lead = Part::flow()
        .spaced_for("#1=150 #2=20")
        .with(Part::across().with_all(view.clients().filter_map(|id| client_part(view, id))))
        .with(Part::column().with_all(view.servers().filter_map(|id| server_part(view, past, id))));
    Figure::new("versions", lead).linger(2).notes(view.servers().filter_map(|id| note(view, id)))
}
