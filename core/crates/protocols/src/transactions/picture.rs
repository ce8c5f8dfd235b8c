//! The picture: each client's transactions over time, the rows, and a graph of who waits for whom
//! or must come before whom. Colour is the transaction.

mod graph;
mod rows;
mod timeline;

use super::data::{TxnId, shard_of};
use super::server::Server;
use super::{COORDINATOR, Message, Node, View};
use crate::kit::*;
use alloc::format;

pub use timeline::observe;

/// With more clients than this there is no room for their lanes.
const LANES_MAX: usize = 4;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    view.process(id).and_then(Node::server)
}

/// A chip in a transaction's colour.
fn chip(fill: Fill, text: impl core::fmt::Display, id: TxnId) -> Chip {
    Chip::new(fill, text).colour(id)
}

/// One server and up to two clients are drawn as lanes, which leaves more room for the panels.
fn is_space_time(view: &View) -> bool {
    view.kernel().servers == 1 && (1..=2).contains(&view.clients().count())
}

/// Messages between a client and a server need no label, because the client's lane shows them.
pub fn label(message: &Message) -> Option<Chip> {
    let id = message.transaction().unwrap_or(0);
    let name = match message {
        Message::Prepare { .. } => "prepare",
        Message::Vote { vote: Ok(_), .. } => "yes",
        Message::Vote { .. } => "no",
        Message::Decision { commit: Some(_), .. } => "commit",
        Message::Decision { .. } => "abort",
        Message::Confirm { .. } => "confirm",
        Message::Probe { path, .. } => {
            let last = path.last()?.blocker.id;
            return Some(chip(Fill::Outlined, format!("probe T{id}→T{last}"), id));
        }
        Message::Report(edges) => {
            return Some(Chip::outlined(match edges[..] {
                [] => "no waits".to_string(),
                [edge] => format!("T{}→T{}", edge.waiter.id, edge.blocker.id),
                _ => format!("{} waits", edges.len()),
            }));
        }
        _ => return None,
    };
    Some(chip(Fill::Outlined, format!("{name} T{id}"), id))
}

fn server_look(view: &View, id: NodeId) -> Look {
    let shards = view.kernel().servers;
    let rows =
        view.checker().rows.iter().filter(|row| row.exists() && shard_of(&row.key, shards) == id);
    let keys = rows.take(3).map(|row| &*row.key).collect::<Vec<_>>().join(", ");
    let look = Look::new(id, Chip::outlined(if shards > 1 { &keys } else { "" })).store();
    if id == COORDINATOR && shards > 1 { look.status("coordinator") } else { look }
}

fn client_look(view: &View, id: NodeId) -> Look {
    let client = view.process(id).and_then(Node::client);
    let transaction = client.and_then(|it| it.transaction.as_ref());
    let is_busy = client.is_some_and(|it| it.open.is_some());
    match transaction.filter(|it| it.outcome.is_none()).map(|it| it.txn.id) {
        Some(txn) => Look::new(id, chip(Fill::Held, "", txn)).status(format!("T{txn}")),
        None => Look::new(id, Chip::outlined("")).status(if is_busy { "starting" } else { "idle" }),
    }
}

pub fn diagram(view: &View, past: &Past) -> Diagram {
    let arrangement = if is_space_time(view) { Arrangement::SpaceTime } else { Arrangement::Tiers };
    let mut diagram = Diagram::new(arrangement)
        .link(view.clients(), view.servers())
        .link([COORDINATOR], view.servers().take(2))
        .looks(view.servers().map(|id| server_look(view, id)))
        .looks(view.clients().map(|id| client_look(view, id)))
        .legend([
            Chip::held("running"),
            Chip::pending("waiting or uncommitted"),
            Chip::settled("committed"),
        ])
        .window(70);
    if view.clients().count() <= LANES_MAX {
        diagram = diagram.panel(timeline::lanes(view, past));
    }
    diagram.panel(rows::table(view)).panel(graph::graph(view))
}
