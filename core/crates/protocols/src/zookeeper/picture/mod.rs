//! The picture: the ensemble's znodes, their owners, and an arrow for each watch. Colour is the
//! client or worker that owns a znode.

mod history;
mod sessions;
mod znodes;

pub(super) use history::observe;

use super::declare::{STORE, WORKER, WORKERS};
use super::message::{Kind, Packet, Request};
use super::session::Session;
use super::{Message, Node, Registry};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Registry>;

fn session<'a>(view: &'a View, id: NodeId) -> Option<&'a Session> {
    match view.process(id)? {
        Node::Client(client) => Some(&client.session),
        Node::Worker(worker) => Some(&worker.session),
        Node::Server(_) | Node::Store(_) => None,
    }
}

/// The nodes that have sessions.
fn owners<'a>(view: &'a View) -> impl Iterator<Item = NodeId> + use<'a> {
    view.config().services.all(WORKER).chain(view.clients())
}

fn colour(view: &View, owner: NodeId) -> u64 {
    owners(view).position(|id| id == owner).map_or_default(|place| place as u64 + 1)
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::Session(_, Packet::Request(_, _, request)) => match request {
            Request::Create => "create",
            Request::Delete(_) => "delete",
            Request::Children { .. } => "getChildren",
            Request::Exists(_) => "exists",
        },
        Message::Session(_, Packet::Notification(_)) => "fired",
        Message::Session(_, Packet::Expired) => "expired",
        Message::Call(_) => "call",
        Message::Served(_) => "reply",
        Message::Write(_, token) => return Some(Chip::outlined(format!("write {token}"))),
        Message::Written { is_accepted: false, .. } => "rejected",
        _ => return None,
    };
    Some(Chip::outlined(text))
}

fn server(view: &View, id: NodeId) -> Part {
    let fill = match view.process(id) {
        Some(Node::Server(server)) if server.zab.is_leader() => Fill::Settled,
        Some(Node::Server(server)) if !server.zab.is_serving() => Fill::Pending,
        _ => Fill::Outlined,
    };
    Part::node(id, Chip::new(fill, "")).small()
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (services, folders) = (&view.config().services, znodes::folders(view, past));
    let trees = Part::across().with_all(folders.iter().map(|folder| folder.part(view)));
    let trees = trees.with_all(folders.is_empty().then(|| Part::text("no znodes yet")));
    let servers = Part::across().with_all(view.servers().map(|id| server(view, id)));
    let ensemble =
        Part::area("ZooKeeper").named("ensemble").with(Part::flow().with(servers).with(trees));
    // Owners of znodes are next to them. Clients that only call workers are behind those.
    let only_calls =
        services.all(WORKER).next().is_some() && folders.iter().all(|it| *it.path == *WORKERS);
    let (mut near, mut far): (Vec<NodeId>, Vec<NodeId>) =
        (services.all(WORKER).collect(), Vec::new());
    if only_calls { &mut far } else { &mut near }.extend(view.clients());
    far.extend(services.all(STORE));
    let stage = |ids: Vec<NodeId>| {
        let parts = ids.iter().map(|&id| sessions::part(view, id));
        (!ids.is_empty()).then(|| Part::across().with_all(parts))
    };
    let lead = Part::flow()
        .spaced_for("write 1:10")
        .with(ensemble)
        .with_all(stage(near))
        .with_all(stage(far));
    let figure = Figure::new("znodes", lead)
        .arrows(znodes::arrows(view, past, &folders))
        .arrows(sessions::requests(view))
        .notes(znodes::violation(view, past, &folders).or_else(|| sessions::remark(view, past)))
        .quiet([Kind::Zab, Kind::Touch, Kind::Ping].map(Kind::index))
        .linger(0)
        .support(history::beliefs(view, past));
    let mut diagram = Diagram::of(figure)
        .link(view.servers(), view.servers())
        .link(view.clients(), services.all(STORE))
        .legend([Chip::settled("holder or leader"), Chip::pending("waiting")])
        .window(100);
    for id in owners(view) {
        let connected = session(view, id).filter(|session| session.is_connected());
        diagram = diagram.link([id], connected.map(|session| session.connection.peer));
    }
    diagram
}

#[cfg(test)]
mod tests {
    use crate::common::testing::pictures::diagram_at;
    use crate::kit::*;

    /// The znode at one end of each arrow with this label.
    fn znodes<'a>(diagram: &'a Diagram, label: &str) -> Vec<&'a str> {
        let arrows = diagram.figure.arrows.iter().filter(|it| it.label.text == label);
        arrows.map(|it| if it.from.starts_with('/') { &*it.from } else { &*it.to }).collect()
    }

    #[test]
    fn each_waiter_watches_the_znode_ahead_of_its_own() {
        let diagram = diagram_at(include_str!("../scenarios/zookeeper-lock.hb"), 1_000);
        assert_eq!(znodes(&diagram, "watch"), ["/lock-x/1", "/lock-x/2"]);
        assert_eq!(diagram.figure.part("/lock-x/1").map(|it| it.chip.fill), Some(Fill::Settled));
    }

    #[test]
    fn one_deletion_wakes_the_whole_herd() {
        let diagram = diagram_at(include_str!("../scenarios/herd-effect.hb"), 1_243);
        assert_eq!(znodes(&diagram, "fired"), ["/lock-x/1"; 3]);
        assert!(diagram.figure.part("/lock-x/1").is_some_and(|it| it.is_struck));
        let note = &diagram.figure.notes[0];
        assert_eq!((&*note.title, note.is_wrong), ("3 clients woken", true));
    }
}
