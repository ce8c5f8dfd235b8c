//! The picture: each client's latest answers and its token, beside each replica's log. Colour is
//! the write, so a stale answer has the colour of an older entry.

mod servers;
mod sessions;

use super::message::{Message, Position};
use super::server::Server;
use super::{Node, Replicas};
use crate::common::parts::epoch_log::Entry;
use crate::common::pictures::log_strips::{self, Logs, Tail};
use crate::common::pictures::sides::{Side, sides};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Replicas>;

pub(super) fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

/// The term counts too, so that a write differs from the one that it replaces in a rollback.
fn colour(position: Position) -> u64 {
    (position.index + position.term).saturating_sub(1)
}

fn entry_chip(index: u64, entry: &Entry) -> Chip {
    let Some((_, command)) = &entry.command else { return Chip::outlined("no-op") };
    Chip::outlined(command.short()).colour(colour(Position { term: entry.epoch, index }))
}

fn tail(view: &View, id: NodeId) -> Option<Tail> {
    server(view, id).map(|it| Tail::of_entries(&it.log, it.commit(), it.durable, entry_chip))
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    Some(match message {
        Message::Request(request) => Chip::outlined(&request.command),
        Message::Reply { answer, version, .. } => {
            Chip::outlined(answer).colour(version.map_or_default(|it| colour(it.position)))
        }
        Message::Redirect { .. } => Chip::outlined("not the primary"),
        Message::Refusal { .. } => Chip::outlined("refused"),
        Message::Append(append) => match &*append.entries {
            [entry] => entry_chip(append.previous.index + 1, entry),
            entries => Chip::outlined(format!("{} entries", entries.len())),
        },
        Message::VoteRequest { .. } => Chip::outlined("vote for me"),
        Message::Vote { .. } => Chip::outlined("vote"),
        Message::Heartbeat(_) | Message::Appended { .. } => return None,
    })
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    if view.kernel().is_client(id) {
        sessions::observe(view, id, events, history);
    } else {
        log_strips::observe(history, id, events, tail(view, id));
    }
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let logs = Logs::new(view, past, (3, "index"), |id| tail(view, id));
    let side = |side: Side| {
        let clients = side.clients.iter().map(|&id| sessions::part(view, past, id));
        let servers = side.servers.iter().map(|&id| servers::part(view, &logs, id));
        Part::flow()
            .spaced_for("put comment hi")
            .with(Part::across().with_all(clients))
            .with(Part::across().with_all(servers))
    };
    let lead = Part::column().with_all(sides(view).into_iter().map(side));
    let figure = sessions::annotate(Figure::new("sessions", lead), view, past, &logs)
        .notes(servers::notes(view, &logs))
        .support(sessions::history(view, past))
        .linger(1);
    Diagram::of(figure).link(view.servers(), view.servers()).legend([
        Chip::settled("committed"),
        Chip::held("on disk"),
        Chip::pending("still to come"),
    ])
}
