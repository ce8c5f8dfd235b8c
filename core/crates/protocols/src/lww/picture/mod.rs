//! The picture: a lane for each replica, with the writes to one key in the order in which they really
//! arrived. Each has the timestamp or version vector that decides its fate. Colour is the client that
//! wrote a value.

mod arrivals;
mod chart;
#[cfg(test)]
mod tests;

pub(super) use arrivals::observe;

use super::message::{Kind as MessageKind, Message};
use super::{Kind, LastWriteWins, Node, Replica};
use crate::kit::*;
use crate::world::WALL_START_US;
use alloc::format;
use chart::Chart;
use happens_before_primitives::clocks::Hlc;

type View<'a> = WorldView<'a, LastWriteWins>;

fn replica<'a>(view: &'a View, id: NodeId) -> Option<&'a Replica> {
    match view.process(id)? {
        Node::Replica(replica) => Some(replica),
        Node::Client(_) => None,
    }
}

/// A client's replica. A client that is down has none.
fn home(view: &View, client: NodeId) -> Option<NodeId> {
    match view.process(client)? {
        Node::Client(client) => Some(client.home),
        Node::Replica(_) => None,
    }
}

fn colour(view: &View, client: NodeId) -> u64 {
    u64::from(client.0.saturating_sub(view.kernel().servers)) + 1
}

fn time_text(kind: Kind, time: Hlc) -> String {
    let ms = (time.wall() as f64 - WALL_START_US as f64) / 1_000.0;
    match kind {
        Kind::Wall => format!("{ms} ms"),
        Kind::Hlc => format!("({ms} ms, {})", time.count()),
        Kind::Lamport | Kind::Vector => time.wall().to_string(),
    }
}

fn vector_text(view: &View, count: impl Fn(NodeId) -> u64) -> String {
    let counts: Vec<_> = view.servers().map(|id| count(id).to_string()).collect();
    format!("[{}]", counts.join(","))
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let Message::State(key, register, _) = message else { return None };
    Some(Chip::outlined(format!("{key}={}", register.text())))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let latest = view.operations().iter().next_back();
    let key: Text = latest.and_then(|it| it.request.split(' ').nth(1)).unwrap_or_default().into();
    let figure = Chart::new(view, past, key).figure().quiet([MessageKind::State.index()]).linger(0);
    let diagram = Diagram::of(figure)
        .link(view.servers(), view.servers())
        .legend([Chip::settled("stored now (colour: its writer)")]);
    view.clients().fold(diagram, |diagram, client| diagram.link(home(view, client), [client]))
}
