//! The simplest figure: the service's grants, above the clients with their copies of the file, above
//! the storage. Each grant and each write stays in the picture after it has ended.

use super::super::LockService;
use super::super::declare::{Invariant, Kind};
use super::history::{GRANT, WRITE};
use super::{View, client, clients, leaders, lease_left_us, store, violation_note};
use crate::common::files::picture::{self as files, Subjects};
use crate::kit::figure::{Connector, Figure, Part};
use crate::kit::*;
use alloc::format;

/// The boxes are as wide as these texts, so that the arrows between them are straight.
const CLIENT_WIDTH: &str = "thinks it holds the locks too";
const FULL_WIDTH: &str = "thinks it holds the lock, and so thinks the other client as well";

fn grant_name(view: &View, id: NodeId) -> String {
    format!("{}-grant", view.name(id))
}

/// A client's latest token, with a bar of the time that is left, or the way in which the grant has ended.
fn grant(view: &View, past: &Past, subjects: &Subjects, id: NodeId) -> Part {
    let (chip, left_us) = past.state(GRANT, id).map_or((Chip::plain("no token yet"), 0), |ended| {
        let token = ended.colour;
        let held = leaders(view).first().and_then(|&(leader, server)| {
            let lock = subjects.files.iter().find(|lock| {
                let holding = server.holding(lock);
                holding.token.0 == token && holding.owner.is_some_and(|(owner, _)| owner == id)
            })?;
            Some(lease_left_us(view, leader, lock))
        });
        let (fill, state) = match held {
            None => (Fill::Outlined, ended.text),
            Some(Some(0)) => (Fill::Outlined, "expired".into()),
            Some(left_us) => (Fill::Held, left_us.map_or("held".into(), files::countdown)),
        };
        let left_us = held.map_or(0, |left_us| left_us.unwrap_or(u64::MAX));
        (Chip::new(fill, format!("token {token}: {state}")).colour(token), left_us)
    });
    let bar = Part::meter(chip, left_us, view.config().lease_us);
    bar.named(grant_name(view, id)).as_wide_as("token 33: 550 ms left")
}

fn client_frame(view: &View, id: NodeId) -> Part {
    let copy = client(view, id).and_then(|it| it.fetched().first());
    let copy = copy.map_or(Chip::plain(" "), |file| match file.edits {
        0 => Chip::outlined(format!("its copy: {file}")),
        _ => Chip::outlined(format!("its copy: \"{file}\"")),
    });
    clients::frame(view, id).as_wide_as(CLIENT_WIDTH).with(Part::cell(copy).small())
}

pub(super) fn figure(view: &View, past: &Past, subjects: &Subjects) -> Figure {
    let store = store(view);
    let grants = view.clients().map(|id| grant(view, past, subjects, id));
    let service = Part::frame("Lock service").as_wide_as(FULL_WIDTH);
    let service = service.with(Part::row().with_all(grants));
    let is_one_server = view.servers().count() == 1;
    let service = if is_one_server { service.of(NodeId(0)) } else { service };
    let lost_us = files::violated_us(view, Invariant::NoLostUpdate.index());
    let mut storage = store.part(past, &subjects.files, lost_us).as_wide_as(FULL_WIDTH);
    if let Some(note) = violation_note(view, past).or_else(|| store.rejection(view, past)) {
        storage = storage.subtitle(note.title).chip(Chip::outlined("").wrong_if(note.is_wrong));
    }
    let lead = Part::column()
        .with(service)
        .with(Part::row().keep_order().with_all(view.clients().map(|id| client_frame(view, id))))
        .with(storage);
    let arrows = |id| {
        let granted =
            Chip::outlined("").colour(past.state(GRANT, id).map_or_default(|it| it.colour));
        let granted = Connector::new(grant_name(view, id), id, granted).line();
        let write = past.state(WRITE, id).unwrap_or(Chip::outlined(""));
        [Connector::new(id, store.id, write).carries(id, store.id).carries(store.id, id), granted]
    };
    let kinds = (0..).zip(LockService::DECLARATION.messages).map(|(kind, _)| kind);
    let requests = [Kind::Fetch, Kind::Write].map(Kind::index_after_raft);
    Figure::new("storage", lead)
        .arrows(view.clients().flat_map(arrows))
        .quiet(kinds.filter(|kind| !requests.contains(kind)))
        .hide(view.servers().filter(|_| !is_one_server))
        .linger(1)
        .without_causes()
}
