//! The picture: the versions and hints that each server holds, the quorum of each client's latest
//! operation, and the clients' history. Colour is the value.

mod trees;

use super::declare::Event;
use super::message::Message;
use super::wire::{self, Kind};
use super::{Client, Dynamo, Node, Object, Quorum, Server, Version};
use crate::common::pictures::quorum_table::{self, FIRST_PHASE};
use crate::kit::*;
use crate::machine::Command;
use crate::world::Operation;
use alloc::format;

/// The table of replicas lists at most so many servers, from the key's place on the ring.
const SERVERS_LISTED: usize = 7;

fn server<'a>(view: &'a WorldView<Dynamo>, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn client<'a>(view: &'a WorldView<Dynamo>, id: NodeId) -> Option<&'a Client> {
    match view.process(id)? {
        Node::Client(client) => Some(client),
        Node::Server(_) => None,
    }
}

/// Equal values have equal colours, and consecutive digits have different ones.
fn colour_of(value: &str) -> u64 {
    (value.bytes().map(u64::from).sum::<u64>() + 2) % 5 + 1
}

/// The colour of the value that an operation wrote or read.
fn operation_colour(operation: &Operation) -> u64 {
    match (operation.request.splitn(3, ' ').nth(2), &*operation.answer) {
        (Some(written), _) => colour_of(written),
        (None, "" | "nothing") => 0,
        (None, read) => colour_of(read),
    }
}

fn value_chip(value: Option<&str>) -> Chip {
    quorum_table::value_chip(value, value.map_or(0, colour_of))
}

fn object_chip(object: &Object) -> Chip {
    value_chip(object.answer().as_deref())
}

pub(super) fn label(message: &wire::Message) -> Option<Chip> {
    let Some(message) = message.register() else { return trees::label(message) };
    match message {
        Message::Store(_, _, object, home) => {
            let value = object_chip(object);
            let hint = home.map_or(String::new(), |home| format!(" for {}", server_name(home)));
            Some(Chip::outlined(format!("Store({}){hint}", value.text)).colour(value.colour))
        }
        Message::Fetch(_, key) => Some(Chip::outlined(format!("Fetch({key})"))),
        Message::Have(_, object) => Some(object_chip(object)),
        _ => None,
    }
}

fn needed(view: &WorldView<Dynamo>, command: &Command) -> u16 {
    let (config, servers) = (view.config(), view.kernel().servers);
    if matches!(command, Command::Put(..)) { config.w(servers) } else { config.r(servers) }
}

/// The N servers that a key belongs to.
fn homes(view: &WorldView<Dynamo>, key: &Text) -> impl Iterator<Item = NodeId> + use<> {
    let (config, servers) = (view.config(), view.kernel().servers);
    config.ring(key, servers).take(config.n(servers).into())
}

pub(super) fn observe(
    view: &WorldView<Dynamo>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    for waiting in view.clients() {
        let Some(Client { open: Some((request, command)), target, .. }) = client(view, waiting)
        else {
            continue;
        };
        if waiting == id && events.iter().any(|event| event.what == TraceEventKind::Send) {
            quorum_table::begin_operation(history, *request);
            FIRST_PHASE.note_label(history, id, &command.to_string());
            FIRST_PHASE.note_count(history, id, 0, needed(view, command));
        } else if *target == id && FIRST_PHASE.is_open(history, waiting) {
            observe_coordinator(view, id, events, (*request, command), history);
        }
    }
}

/// Notes the replies that a coordinator has for a request, until they form a quorum.
fn observe_coordinator(
    view: &WorldView<Dynamo>,
    id: NodeId,
    events: &[TraceEvent],
    (request, command): (RequestId, &Command),
    history: &mut History,
) {
    let Some(server) = server(view, id) else { return };
    let (client, need) = (request.client, needed(view, command));
    let reply = |read: Option<Chip>| match command {
        Command::Put(_, value) => value_chip(Some(value)),
        _ => read.unwrap_or_else(|| Chip::outlined("?")),
    };
    let is_complete = if let Some(pending) = server.pending.iter().find(|it| it.id == request) {
        for asked in homes(view, &pending.key).chain(pending.asked.iter().map(|it| it.1)) {
            FIRST_PHASE.note_asked(history, client, asked);
        }
        for &replica in &pending.from {
            let read = match &pending.kind {
                super::Kind::Get(answers) => answers.iter().find(|(from, _)| *from == replica),
                super::Kind::Put(..) => None,
            };
            let read = read.map(|(_, object)| object_chip(object));
            FIRST_PHASE.note_reply(history, client, replica, reply(read));
        }
        FIRST_PHASE.note_count(history, client, pending.count, need);
        pending.is_answered
    } else {
        // A coordinator forgets a request in the step in which the last replica replies.
        let is_quorum = |event: &TraceEvent| {
            event.peer == client && matches!(Event::of(event), Some(Event::Written | Event::Read))
        };
        let is_answer = |(_, message): (_, &wire::Message)| match message.register() {
            Some(Message::Written(it, ..) | Message::Found(it, _)) => *it == request,
            _ => false,
        };
        if !events.iter().any(is_quorum) || !view.flights().any(is_answer) {
            return;
        }
        let is_reply = |event: &&TraceEvent| {
            event.what == TraceEventKind::Receive
                && [Kind::Taken.index(), Kind::Have.index()].contains(&event.sub)
        };
        let (replica, read) = match events.iter().find(is_reply) {
            Some(event) => (event.peer, history.received(event).cloned()),
            None => (id, Some(object_chip(&server.object(command.key())))),
        };
        FIRST_PHASE.note_reply(history, client, replica, reply(read));
        true
    };
    if is_complete {
        FIRST_PHASE.note_complete(history, client, "has a quorum");
    }
}

/// "hint for n3", if a server holds the key on behalf of others.
fn hints(view: &WorldView<Dynamo>, server: &Server, key: &Text) -> Option<String> {
    let homes = server.hints.iter().filter(|hint| hint.key == *key).map(|hint| hint.home);
    let homes = view.list(homes);
    (!homes.is_empty()).then(|| format!("hint for {homes}"))
}

fn look(view: &WorldView<Dynamo>, id: NodeId, key: &Text) -> Option<Look> {
    let server = server(view, id)?;
    let object = server.object(key);
    let value = object.answer();
    // Without the key, a longer value still fits inside the node.
    let is_long = value.as_ref().is_some_and(|value| key.len() + value.len() > 4);
    let chip = object_chip(&object);
    let chip = if value.is_none() && trees::is_shown(view) {
        Chip::outlined("")
    } else if is_long {
        chip
    } else {
        quorum_table::register_chip(key, value.as_deref(), chip.colour)
    };
    let siblings = (object.count() > 1).then(|| "siblings".to_string());
    let look =
        Look::new(id, chip).status(hints(view, server, key).or(siblings).unwrap_or_default());
    Some(if trees::is_shown(view) {
        look.note(trees::count(server.store.len(), "key"))
    } else {
        look
    })
}

fn replicas(view: &WorldView<Dynamo>, key: Option<&Text>) -> Table {
    let Some(key) = key else {
        return Table::new("Replicas", "").placeholder("Nothing is stored yet.");
    };
    let config = view.config();
    let version = |version: &Version| {
        let dot = version.dot();
        let text = format!("{} ({}:{})", version.text, server_name(dot.replica), dot.count);
        Chip::held(text).colour(colour_of(&version.text))
    };
    let row = |id| {
        let is_home = homes(view, key).any(|home| home == id);
        let row = Row::new(view.name(id)).bracket_if(is_home);
        let Some(server) = server(view, id) else { return row.note("down") };
        let object = server.object(key);
        let row = match object.count() {
            0 => row.cell(Chip::plain("nothing")),
            _ => row.list(object.versions().map(version)),
        };
        match hints(view, server, key) {
            Some(hints) => row.note(hints).highlight_if(true),
            None if !is_home => row.note(format!("not a replica of {key}")),
            None if object.count() > 1 => row.note("siblings"),
            None => row,
        }
    };
    Table::new(format!("Replicas of {key}"), "value (coordinator:counter)")
        .rows(config.ring(key, view.kernel().servers).take(SERVERS_LISTED).map(row))
}

pub(super) fn diagram(view: &WorldView<Dynamo>, past: &Past) -> Diagram {
    let (config, servers) = (view.config(), view.kernel().servers);
    let key = quorum_table::latest_key(view);
    let shown = key.clone().unwrap_or_else(|| "".into());
    let kind = match config.quorum {
        Quorum::Strict => "strict",
        Quorum::AsSet => "as set",
        Quorum::Sloppy => "sloppy",
    };
    let (n, r, w) = (config.n(servers), config.r(servers), config.w(servers));
    let sizes = format!("{kind}, N = {n}, R = {r}, W = {w}");
    let mut diagram = Diagram::new(Arrangement::Ring).link(view.servers(), view.servers());
    for id in view.clients() {
        diagram = diagram.link([id], client(view, id).map(|client| client.target));
    }
    let diagram = diagram.looks(view.servers().filter_map(|id| look(view, id, &shown)));
    if trees::is_shown(view) {
        return trees::add_panels(view, diagram, || replicas(view, key.as_ref()));
    }
    diagram
        .panel(quorum_table::quorums(view, past, sizes, &operation_colour))
        .panel(replicas(view, key.as_ref()))
        .panel(quorum_table::client_history(view, &operation_colour, "value"))
        .legend(quorum_table::legend())
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::{diagram_at, rows, table};

    #[test]
    fn two_read_quorums_return_the_new_value_and_then_the_old_one() {
        let diagram = diagram_at(include_str!("scenarios/overlap-is-not-enough.hb"), 890);
        let expected = [
            "c1 put x 1 | 1 | ? | ? | needs 2 more",
            "c2 get x | 1 | 0 |  | 1",
            "c3 get x |  | 0 | 0 | 0",
        ];
        assert_eq!(rows(&diagram, "Quorums"), expected);
        let stale = &table(&diagram, "Quorums").rows[2];
        assert_eq!(stale.quorum, [1, 2]);
        assert!(stale.cells[3][0].is_wrong);
    }

    #[test]
    fn a_hint_names_the_replica_that_it_is_for() {
        let diagram = diagram_at(include_str!("scenarios/stand-in.hb"), 690);
        assert_eq!(rows(&diagram, "Replicas")[2..], ["n3 | down", "n4 | 1 (n1:1) | hint for n3"]);
    }
}
