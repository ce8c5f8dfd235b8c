//! The clients, workers and stores in the picture, each with what it believes.

use super::super::client::{Client, Stage};
use super::super::declare::{ELECTIONS, STORE, WORKER};
use super::super::message::{Kind, Packet};
use super::super::session::SessionState;
use super::super::{Message, Node};
use super::history::REJECTED;
use super::{View, colour, owners, session};
use crate::kit::figure::{Connector, Note, Part};
use crate::kit::*;
use alloc::format;

/// A note on a rejected write stays for this long.
const REJECTION_SHOWN_US: u64 = ms(500);

fn client_belief(view: &View, client: &Client) -> Option<Chip> {
    match &client.claim {
        Some(_) if client.session.state == SessionState::Disconnected => {
            Some(Chip::pending("disconnected"))
        }
        Some((path, Stage::Holding(_))) => {
            Some(Chip::settled(if path.starts_with(ELECTIONS) { "leads" } else { "holds lock" }))
        }
        Some((_, Stage::Creating | Stage::Waiting(_))) => Some(Chip::pending("waits")),
        Some((_, Stage::Releasing { .. })) => None,
        None => {
            let (workers, _) =
                client.workers.as_ref().filter(|(workers, _)| !workers.is_empty())?;
            let names: Vec<String> = workers.iter().map(|id| view.name(*id)).collect();
            Some(Chip::outlined(format!("knows {}", names.join(", "))))
        }
    }
}

pub(super) fn belief(view: &View, id: NodeId) -> Option<Chip> {
    let chip = match view.process(id)? {
        Node::Client(client) => client_belief(view, client),
        Node::Worker(worker) => worker.is_registered.then(|| Chip::outlined("registered")),
        Node::Server(_) | Node::Store(_) => None,
    };
    Some(chip?.colour(colour(view, id)))
}

pub(super) fn part(view: &View, id: NodeId) -> Part {
    let services = &view.config().services;
    if services.index_of(STORE, id).is_some() {
        let (text, meaning) = match view.process(id) {
            Some(Node::Store(store)) => match store.tokens.0.last() {
                Some((_, token)) => (format!("token {token}"), "highest so far"),
                None => ("no token yet".to_string(), ""),
            },
            _ => (String::new(), ""),
        };
        let cell = Part::cell(Chip::outlined(text)).as_wide_as("no token yet");
        return cell.title("Store").of(id).subtitle(meaning);
    }
    let role = if services.index_of(WORKER, id).is_some() { "Worker" } else { "Client" };
    let (otherwise, detail) = match view.process(id) {
        Some(Node::Worker(worker)) => ("unlisted", format!("{} served", worker.served)),
        Some(Node::Client(client)) => match &client.claim {
            Some((_, Stage::Holding(znode))) => ("idle", format!("token {}", znode.czxid)),
            _ => ("idle", String::new()),
        },
        Some(_) => ("idle", String::new()),
        None => ("", String::new()),
    };
    let chip =
        belief(view, id).unwrap_or_else(|| Chip::outlined(otherwise).colour(colour(view, id)));
    Part::cell(chip).title(role).of(id).subtitle(detail)
}

/// A request goes to the ensemble as a whole, so its arrow need not cross the znodes.
pub(super) fn requests(view: &View) -> Vec<Connector> {
    let request = |id| {
        let peer = session(view, id)?.connection.peer;
        let mut own = view.flights().filter(|(flight, _)| flight.from == id);
        own.find(|(_, it)| matches!(it, Message::Session(_, Packet::Request(..))))?;
        let arrow = Connector::new(id, "ensemble", Chip::outlined("").colour(colour(view, id)));
        Some(arrow.carries(id, peer).only([Kind::Request.index()]))
    };
    owners(view).filter_map(request).collect()
}

/// Points out a rejected write, or a node whose belief the ensemble does not share.
pub(super) fn remark(view: &View, past: &Past) -> Option<Note> {
    let tree = view.checker().tree();
    let rejection = view.config().services.all(STORE).find_map(|id| {
        let latest = past.points(REJECTED, id).pop()?;
        let Node::Store(store) = view.process(id)? else { return None };
        let title = format!("{} < {}: rejected", latest.dot.text, store.tokens.0.last()?.1);
        (view.now_us() < latest.time_us + REJECTION_SHOWN_US).then(|| Note::new(id, title, ""))
    });
    let expired = |id| {
        let is_active = match view.process(id)? {
            Node::Client(client) => matches!(client.claim, Some((_, Stage::Holding(_)))),
            Node::Worker(worker) => worker.is_registered,
            _ => false,
        };
        let text = format!("{} does not know it yet.", view.name(id));
        (is_active && !tree.is_open(session(view, id)?.id))
            .then(|| Note::new(id, "Session expired", text))
    };
    let dead = || {
        let mut znodes = tree.parents.iter().flat_map(|parent| &parent.children);
        let owner = znodes.find(|it| view.process(it.session.owner).is_none())?.session.owner;
        Some(Note::new(owner, "Down, but its znode stays", "The session has yet to expire."))
    };
    rejection.or_else(|| owners(view).find_map(expired)).or_else(dead)
}
