//! The picture: each client under its server, the failure that came between them, and each server's
//! effects and idempotency keys. Colour is the client.

use super::client::{Client, TRIES_MAX};
use super::declare::{Event, Invariant};
use super::message::Kind;
use super::server::{Entry, Server};
use super::{Key, Message, Node, Rpc, Rule, Timer};
use crate::kit::*;
use crate::world::Loss;
use alloc::format;

/// The latest failure that a client's operation has met. The client itself cannot see it.
const FAILURE: &str = "failure";
/// A server's counter, which stays in the notes while the server is down.
const COUNTER: &str = "counter";
/// With more nodes than this there is no room for lanes.
const LANES_MAX: usize = 4;
/// So many of a server's latest effects are shown.
const EFFECTS_MAX: usize = 3;
/// A client's latest operation is looked for among so many.
const OPERATIONS_MAX: usize = 100;

type View<'a> = WorldView<'a, Rpc>;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn client<'a>(view: &'a View, id: NodeId) -> Option<&'a Client> {
    match view.process(id)? {
        Node::Client(client) => Some(client),
        Node::Server(_) => None,
    }
}

/// A client's position among the clients.
fn place(view: &View, client: NodeId) -> u16 {
    client.0.saturating_sub(view.kernel().servers)
}

fn colour(view: &View, client: NodeId) -> u64 {
    u64::from(place(view, client)) + 1
}

/// A client's server, also while the client is down.
fn server_of(view: &View, client: NodeId) -> NodeId {
    let place = place(view, client);
    let named = view.config().first_servers.get(usize::from(place)).copied().flatten();
    named.unwrap_or(NodeId(place % view.kernel().servers.max(1)))
}

fn clients_of<'a>(view: &'a View, server: NodeId) -> impl Iterator<Item = NodeId> + 'a {
    view.clients().filter(move |&id| server_of(view, id) == server)
}

/// "key 1", or "key 1.2" for the second attempt if each attempt has its own key.
fn key_text(key: Key) -> String {
    match key.number / TRIES_MAX {
        0 => format!("key {}", key.number),
        operation => format!("key {operation}.{}", key.number % TRIES_MAX),
    }
}

pub(super) fn label(message: &Message) -> Chip {
    Chip::outlined(match message {
        Message::Request { call, key: Some(key), .. } => format!("{call}, {}", key_text(*key)),
        Message::Request { call, .. } => call.to_string(),
        Message::Reply { total, .. } => format!("reply {total}"),
    })
}

/// What is keeping the reply from a client now. `events` are its own or its server's.
fn failure(view: &View, id: NodeId, events: &[TraceEvent]) -> Option<String> {
    let (request, ..) = client(view, id)?.open?;
    let server = server_of(view, id);
    if view.process(server).is_none() {
        return Some("server crashed".to_string());
    }
    if view.kernel().node(server).effective_status() == crate::view::Status::Paused {
        return Some("server paused".to_string());
    }
    let noun = |sender: NodeId| if sender == id { "request" } else { "reply" };
    let is_lost = |event: &&TraceEvent| {
        event.what == TraceEventKind::Lost
            && event.sub != Loss::Down as u8
            && (event.node == id || event.peer == id)
    };
    if let Some(event) = events.iter().find(is_lost) {
        return Some(format!("{} lost", noun(event.node)));
    }
    let timeout_us = view.due_us(id, Timer::Patience).unwrap_or(u64::MAX);
    let mut own = view.kernel().flights().filter(|flight| {
        (flight.from == id || flight.to == id) && flight.face.number == request.number
    });
    own.find_map(|flight| match flight.held {
        Some(_) => Some(format!("{} queued", noun(flight.from))),
        None if flight.lost.is_none() && flight.until_us > timeout_us => {
            Some(format!("{} delayed", noun(flight.from)))
        }
        None => None,
    })
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    if let Some(server) = server(view, id) {
        history.state(COUNTER, id, Some(Chip::outlined(format!("counter {}", server.total))));
        if events.iter().any(|event| Event::of(event) == Some(Event::Repeat)) {
            history.point(COUNTER, id, Chip::outlined(""), [Chip::plain("known key")]);
        }
    }
    let is_first_try = client(view, id).and_then(|it| it.open).is_some_and(|open| open.2 == 1);
    if is_first_try && events.iter().any(|event| event.what == TraceEventKind::Send) {
        history.state(FAILURE, id, None);
    }
    for client in clients_of(view, id).chain([id]) {
        if let Some(failure) = failure(view, client, events) {
            history.state(FAILURE, client, Some(Chip::plain(failure)));
        }
    }
}

/// The failure is written at the server if the two have each other to themselves.
fn is_pair(view: &View, server: NodeId) -> bool {
    clients_of(view, server).count() == 1
}

fn server_look(view: &View, past: &Past, id: NodeId) -> Look {
    let client = clients_of(view, id).next().filter(|_| is_pair(view, id));
    let failure = client.and_then(|client| past.state(FAILURE, client)).unwrap_or_default().text;
    match server(view, id) {
        Some(server) => Look::new(id, Chip::outlined(server.total)).status(failure).store(),
        None => Look::new(id, Chip::outlined("")).note(failure).store(),
    }
}

fn client_look(view: &View, past: &Past, id: NodeId) -> Look {
    let look = |fill| Look::new(id, Chip::new(fill, "").colour(colour(view, id)));
    let mut latest = view.operations().iter().rev().take(OPERATIONS_MAX);
    let look = match (client(view, id).and_then(|it| it.open), latest.find(|it| it.id.client == id))
    {
        (Some((_, call, attempt)), _) => {
            look(Fill::Pending).status(call).note(format!("try {attempt}"))
        }
        (_, Some(operation)) if operation.given_up => look(Fill::Outlined).status("gave up"),
        (_, Some(operation)) if operation.returned_us.is_some() => {
            look(Fill::Outlined).status(format!("got {}", operation.answer))
        }
        _ => look(Fill::Outlined).status("idle"),
    };
    match past.state(FAILURE, id).filter(|_| !is_pair(view, server_of(view, id))) {
        Some(failure) => look.note(failure.text),
        None => look,
    }
}

fn stored(is_on_disk: bool, text: String) -> Chip {
    Chip::new(if is_on_disk { Fill::Settled } else { Fill::Held }, text)
}

fn entry(view: &View, server: &Server, Entry { key, total }: Entry) -> Chip {
    let rules = view.config().rules;
    // A key that has a record of its own is written right after its effect.
    let lag = u64::from(!rules.is_on(Rule::OneRecord));
    let mut unsynced = server.effects.iter().rev().take_while(|it| it.2.0 + lag > server.durable.0);
    let is_on_disk = rules.is_on(Rule::TableOnDisk) && !unsynced.any(|it| it.1 == total);
    let text = format!("{} → {total}", key_text(key));
    if !rules.is_on(Rule::KeyNamesClient) {
        return stored(is_on_disk, text);
    }
    let owner = NodeId(key.client);
    stored(is_on_disk, format!("{}: {text}", view.name(owner))).colour(colour(view, owner))
}

fn servers(view: &View, past: &Past) -> Table {
    let has_keys = view.config().keys;
    let has_repeats = view.violations().iter().any(|it| it.check == Invariant::AtMostOnce.index());
    let row = |id| {
        let row = Row::new(view.name(id));
        let Some(server) = server(view, id) else {
            return row.note(match past.state(COUNTER, id) {
                Some(counter) => format!("went down with {}", counter.text),
                None => "down".to_string(),
            });
        };
        let hidden = server.effects.len().saturating_sub(EFFECTS_MAX);
        let effects = server.effects[hidden..].iter().map(|&(amount, total, write)| {
            stored(write <= server.durable, format!("+{amount}"))
                .wrong_if(has_repeats && view.checker().is_repeat(id, total))
        });
        let earlier = (hidden > 0).then(|| Chip::plain(format!("{hidden} earlier")));
        let row = row.cell(Chip::outlined(server.total)).list(earlier.into_iter().chain(effects));
        match server.table[..] {
            _ if !has_keys => row,
            [] => row.cell(Chip::plain("empty")),
            _ => row.list(server.table.iter().map(|&it| entry(view, server, it))),
        }
    };
    let subtitle =
        if has_keys { "key → first reply; colour is the client" } else { "no idempotency keys" };
    Table::new("Servers", subtitle)
        .columns(["counter", "effects"].into_iter().chain(has_keys.then_some("idempotency table")))
        .rows(view.servers().map(row))
}

fn timeline(view: &View, past: &Past) -> Lanes {
    let lane =
        |id| Lane::of(view, id).spans(past.spans(COUNTER, id)).points(past.points(COUNTER, id));
    let mut lanes = Lanes::history(view, |operation| colour(view, operation.id.client));
    // Solid means "on disk" here, so a finished call is only outlined.
    let calls = lanes.lanes.iter_mut().flat_map(|lane| &mut lane.spans);
    calls.filter(|it| it.chip.fill == Fill::Settled).for_each(|it| it.chip.fill = Fill::Outlined);
    // The servers go after the first client, so that with two clients no arrow crosses a lane.
    let after_first = lanes.lanes.len().min(1);
    lanes.lanes.splice(after_first..after_first, view.servers().map(lane));
    lanes.messages([Kind::Request, Kind::Reply].map(Kind::index))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let diagram = Diagram::new(Arrangement::Pairs)
        .looks(view.servers().map(|id| server_look(view, past, id)))
        .looks(view.clients().map(|id| client_look(view, past, id)))
        .panel(servers(view, past))
        .legend([
            Chip::settled("on disk"),
            Chip::held("only in memory"),
            Chip::pending("waiting for a reply"),
        ])
        .window(40);
    let diagram = view.clients().fold(diagram, |it, id| it.link([id], [server_of(view, id)]));
    if view.kernel().nodes.len() <= LANES_MAX {
        diagram.panel(timeline(view, past))
    } else {
        diagram
    }
}

#[cfg(test)]
mod tests {
    use crate::testing::{diagram_after, table_text};
    use alloc::vec::Vec;

    #[test]
    fn each_pair_is_labelled_with_its_own_failure() {
        let diagram = diagram_after("six-silences", "timeout");
        let failures: Vec<_> =
            diagram.looks[..6].iter().map(|look| [&*look.status, &*look.note].concat()).collect();
        let expected = [
            "request lost",
            "request queued",
            "server crashed",
            "server paused",
            "reply lost",
            "reply delayed",
        ];
        assert_eq!(failures, expected);
    }

    #[test]
    fn a_known_key_has_one_effect() {
        let diagram = diagram_after("with-a-key", "repeat");
        assert_eq!(table_text(&diagram.panels[0])[4], "n5 1 +1 c5: key 1 → 1");
    }
}
