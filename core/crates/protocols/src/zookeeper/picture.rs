//! The picture: the znodes with their owners and watchers, and what each client and worker
//! believes over time. Colour is the epoch, of a server or of a zxid.

use super::client::{Client, Stage};
use super::declare::{ELECTIONS, Invariant, STORE, WORKER, WORKERS};
use super::message::{Packet, Request, Target, Watch};
use super::session::{Session, SessionState};
use super::{Message, Node, Registry};
use crate::kit::*;
use crate::zab::tree::{Parent, Znode};
use alloc::format;

/// What a client or a worker believes about itself.
const BELIEF: &str = "belief";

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

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::Session(_, Packet::Request(_, _, request)) => match request {
            Request::Create => "create",
            Request::Delete(_) => "delete",
            Request::Children { .. } => "getChildren",
            Request::Exists(_) => "exists",
        },
        Message::Session(_, Packet::Notification(_)) => "watch fired",
        Message::Session(_, Packet::Expired) => "expired",
        Message::Call(_) => "call",
        Message::Write(_, token) => {
            return Some(Chip::outlined(format!("write({token})")).colour(token.epoch));
        }
        _ => return None,
    };
    Some(Chip::outlined(text))
}

fn client_belief(view: &View, client: &Client) -> Option<Chip> {
    match &client.claim {
        Some(_) if client.session.state == SessionState::Disconnected => {
            Some(Chip::pending("disconnected"))
        }
        Some((path, Stage::Holding(znode))) => {
            let verb = if path.starts_with(ELECTIONS) { "leads" } else { "holds" };
            Some(Chip::settled(format!("{verb} {}", znode.czxid)).colour(znode.czxid.epoch))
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

fn belief(view: &View, id: NodeId) -> Option<Chip> {
    match view.process(id)? {
        Node::Client(client) => client_belief(view, client),
        Node::Worker(worker) => worker.is_registered.then(|| Chip::held("registered")),
        Node::Server(_) | Node::Store(_) => None,
    }
}

pub(super) fn observe(view: &View, id: NodeId, history: &mut History) {
    history.state(BELIEF, id, belief(view, id));
}

fn look(view: &View, id: NodeId) -> Option<Look> {
    let is_service = view.services().any(|service| service == id);
    let look = match view.process(id) {
        Some(Node::Server(server)) => {
            let (fill, status) = match server.zab.is_serving() {
                true if server.zab.is_leader() => (Fill::Settled, "leader"),
                true => (Fill::Held, ""),
                false => (Fill::Pending, "no leader"),
            };
            let epoch = server.status().epoch;
            let text = if epoch == 0 { String::new() } else { epoch.to_string() };
            Look::new(id, Chip::new(fill, text).colour(epoch)).status(status)
        }
        Some(Node::Worker(worker)) => {
            Look::new(id, Chip::outlined("")).status(format!("{} served", worker.served))
        }
        Some(Node::Store(store)) => {
            let token = store.tokens.0.last().map(|(_, token)| *token);
            let chip = token.map_or(Chip::outlined(""), |it| Chip::held(it).colour(it.epoch));
            Look::new(id, chip).status("store")
        }
        Some(Node::Client(client)) => {
            let chip = client_belief(view, client).filter(|_| client.claim.is_some())?;
            Look::new(id, Chip::new(chip.fill, "").colour(chip.colour)).status(chip.text)
        }
        None if is_service => Look::new(id, Chip::outlined("")),
        None => return None,
    };
    Some(if is_service { look.store() } else { look })
}

/// The nodes that have a watch like this one.
fn watchers(view: &View, path: &Text, target: Target) -> Vec<Chip> {
    let wanted = Watch { path: path.clone(), target };
    let has_it = |session: &Session| session.watches.iter().any(|watch| watch.is_like(&wanted));
    let nodes = view.clients().filter(|id| session(view, *id).is_some_and(has_it));
    nodes.map(|id| Chip::outlined(view.name(id))).collect()
}

fn znode_row(view: &View, parent: &Parent, place: usize, znode: &Znode) -> Row {
    let is_holder = *parent.path != *WORKERS && place < view.config().permits(&parent.path);
    let owner = znode.session.owner;
    let is_wrong = view.violations().iter().any(|violation| {
        let check = Invariant::at(violation.check);
        matches!(check, Some(Invariant::Ephemeral | Invariant::OneZnode))
            && violation.nodes.contains(&owner)
    });
    let fill = if is_holder { Fill::Settled } else { Fill::Held };
    Row::new(format!("{}/{}", parent.path, znode.sequence))
        .cell(Chip::plain(view.name(owner)).wrong_if(is_wrong))
        .cell(Chip::new(fill, znode.czxid).colour(znode.czxid.epoch))
        .list(watchers(view, &parent.path, Target::Child(znode.sequence)))
        .highlight_if(is_holder)
}

fn znodes(view: &View) -> Table {
    let mut rows = Vec::new();
    for parent in &view.checker().tree().parents {
        let watching = watchers(view, &parent.path, Target::Children(parent.pzxid));
        if !watching.is_empty() {
            rows.push(Row::new(&parent.path).list([]).list([]).list(watching));
        }
        let children = parent.children.iter().enumerate();
        rows.extend(children.map(|(place, znode)| znode_row(view, parent, place, znode)));
    }
    Table::new("Znodes", "as committed")
        .columns(["session", "zxid", "watched by"])
        .placeholder("No znodes")
        .rows(rows)
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let lanes = owners(view).map(|id| Lane::of(view, id).spans(past.spans(BELIEF, id)));
    let nodes = view.servers().chain(view.services()).chain(view.clients());
    let mut diagram = Diagram::new(Arrangement::Tiers)
        .link(view.servers(), view.servers())
        .link(view.clients(), view.config().services.all(STORE))
        .looks(nodes.filter_map(|id| look(view, id)))
        .panel(znodes(view))
        .panel(Lanes::new("Beliefs", "what each node thinks is true").lanes(lanes))
        .legend([Chip::settled("holder or leader"), Chip::pending("waiting")])
        .window(100);
    for id in owners(view) {
        let connected = session(view, id).filter(|session| session.is_connected());
        diagram = diagram.link([id], connected.map(|session| session.connection.peer));
    }
    diagram
}
