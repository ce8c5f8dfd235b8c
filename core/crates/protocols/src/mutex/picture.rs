//! The picture: who waits and who is inside in a space-time diagram, each process's queue, and the
//! resource. Colour is the process that made a request.

use super::declare::Event;
use super::message::{Body, Kind, Message, Stamp};
use super::{Algorithm, Mutex, Node, Server, Want};
use crate::kit::*;
use alloc::format;

/// Whether a process waits or is inside.
const WANT: &str = "want";
/// The replies that a process has deferred.
const DEFERRALS: &str = "deferrals";
/// The requests in the order in which they were granted, noted under the first server.
const GRANTS: (&str, NodeId) = ("grants", NodeId(0));

/// More nodes than this form a ring, because their lanes would not fit.
const LANES_MAX: usize = 9;
/// A list shows at most so many of its first entries.
const LISTED_MAX: usize = 5;

fn server<'a>(view: &'a WorldView<Mutex>, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn colour(id: NodeId) -> u64 {
    u64::from(id.0) + 1
}

fn request(fill: Fill, stamp: Stamp) -> Chip {
    Chip::new(fill, format!("{} {}", stamp.time, server_name(stamp.node)))
        .colour(colour(stamp.node))
}

fn holders(view: &WorldView<Mutex>) -> Vec<NodeId> {
    let is_inside =
        |id: &NodeId| server(view, *id).is_some_and(|it| matches!(it.want, Want::Inside(_)));
    view.servers().filter(is_inside).collect()
}

/// The first chips and a count of the rest, or a word if there are none.
fn listed(chips: impl ExactSizeIterator<Item = Chip>, if_empty: &str) -> Vec<Chip> {
    let rest = match chips.len() {
        0 => Some(Chip::plain(if_empty)),
        count => (count > LISTED_MAX).then(|| Chip::plain(format!("+{}", count - LISTED_MAX))),
    };
    chips.take(LISTED_MAX).chain(rest).collect()
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let Message::Channel(_, body) = message else { return None };
    Some(Chip::outlined(match body {
        Body::Request(time) => format!("Request({time})"),
        // Ricart and Agrawala's reply has no timestamp.
        Body::Reply(0) => "Reply".to_string(),
        Body::Reply(time) => format!("Ack({time})"),
        Body::Release(time) => format!("Release({time})"),
    }))
}

pub(super) fn observe(
    view: &WorldView<Mutex>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let mut is_wrong = history.last_state(WANT, id).is_some_and(|chip| chip.is_wrong);
    for event in events {
        match Event::of(event) {
            Some(Event::Enter) => {
                let is_accused =
                    |it: &Violation| (it.time_us, it.nodes.last()) == (event.time_us, Some(&id));
                is_wrong = view.violations().iter().any(is_accused) || holders(view).len() > 1;
                let granted = request(Fill::Held, Stamp { time: event.b.into(), node: id });
                history.point(GRANTS.0, GRANTS.1, granted.wrong_if(is_wrong), []);
            }
            Some(Event::Defer) => {
                let label = Chip::plain(format!("defers {}", view.name(event.peer)));
                history.point(
                    DEFERRALS,
                    id,
                    Chip::outlined("").colour(colour(event.peer)),
                    [label],
                );
            }
            _ => {}
        }
    }
    let want = server(view, id).and_then(|server| match server.want {
        Want::Nothing => None,
        Want::Waiting(_) => Some(Chip::pending("waiting")),
        Want::Inside(_) => Some(Chip::settled("inside").wrong_if(is_wrong)),
    });
    history.state(WANT, id, want.map(|chip| chip.colour(colour(id))));
}

/// What keeps a waiting process outside.
fn obstacle(view: &WorldView<Mutex>, server: &Server) -> String {
    match (&server.lacks()[..], server.queue.first()) {
        ([], Some(first)) => format!("after {}", view.name(first.node)),
        ([], None) => String::new(),
        ([only], _) => format!("needs {}", view.name(*only)),
        (several, _) => format!("needs {} more", several.len()),
    }
}

fn queues(view: &WorldView<Mutex>) -> Table {
    let is_lamport = view.config().algorithm == Algorithm::Lamport;
    let has_dots = view.servers().count() <= LISTED_MAX;
    let row = |id| {
        let row = Row::new(view.name(id));
        let Some(server) = server(view, id) else { return row.note("down") };
        let chip = |&stamp: &Stamp| match server.want {
            Want::Inside(own) if own == stamp => request(Fill::Settled, stamp),
            Want::Waiting(own) if own == stamp => request(Fill::Pending, stamp),
            _ => request(Fill::Held, stamp),
        };
        let row = if is_lamport {
            row.list(listed(server.queue.iter().map(chip), "empty"))
        } else {
            let deferred =
                server.deferred.iter().map(|&to| Chip::held(view.name(to)).colour(colour(to)));
            row.list(listed(server.want.stamp().iter().map(chip), "none"))
                .list(listed(deferred, "none"))
        };
        let others = server.others();
        let has_dots = has_dots && server.want != Want::Nothing;
        let row = if has_dots { row.votes(server.heard_from(), others, others) } else { row };
        match server.want {
            Want::Nothing => row,
            Want::Waiting(_) => row.note(obstacle(view, server)),
            Want::Inside(_) => row.note("inside").highlight_if(true),
        }
    };
    let subtitle = if has_dots { "dots count who has answered" } else { "" };
    let table = if is_lamport {
        Table::new("Request queues", subtitle).columns(["by timestamp, then by name"])
    } else {
        Table::new("Requests", subtitle).columns(["own request", "deferred replies"])
    };
    table.rows(view.servers().map(row))
}

fn resource(view: &WorldView<Mutex>, past: &Past) -> Table {
    let holders = holders(view);
    let holder =
        |&id: &NodeId| Chip::settled(view.name(id)).colour(colour(id)).wrong_if(holders.len() > 1);
    let grants = past.points(GRANTS.0, GRANTS.1);
    let latest = grants[grants.len().saturating_sub(LISTED_MAX)..].iter().map(|it| it.dot.clone());
    Table::new("Shared resource", "one process at a time").rows([
        Row::new("in use by").list(listed(holders.iter().map(holder), "nobody")),
        Row::new("last granted").list(listed(latest, "nothing yet")),
    ])
}

/// The clients' operations, in outline because the other fills are taken.
fn client_lanes(view: &WorldView<Mutex>) -> Vec<Lane> {
    let mut lanes = Lanes::history(view, |_| 0).lanes;
    lanes.iter_mut().flat_map(|lane| &mut lane.spans).for_each(|it| it.chip.fill = Fill::Outlined);
    lanes
}

pub(super) fn diagram(view: &WorldView<Mutex>, past: &Past) -> Diagram {
    let diagram = if view.servers().chain(view.clients()).count() <= LANES_MAX {
        let lane =
            |id| Lane::of(view, id).spans(past.spans(WANT, id)).points(past.points(DEFERRALS, id));
        let lanes = Lanes::new("Waiting and entering", "")
            .lanes(view.servers().map(lane))
            .lanes(client_lanes(view))
            .messages([Kind::Request, Kind::Reply, Kind::Release].map(Kind::index));
        Diagram::new(Arrangement::SpaceTime).panel(lanes)
    } else {
        Diagram::new(Arrangement::Ring).link(view.servers(), view.servers())
    };
    let look = |id| {
        let fill = match server(view, id).map(|server| server.want) {
            Some(Want::Inside(_)) => Fill::Settled,
            Some(Want::Waiting(_)) => Fill::Pending,
            _ => Fill::Outlined,
        };
        Look::new(id, Chip::new(fill, "").colour(colour(id)))
    };
    diagram
        .looks(view.servers().map(look))
        .panel(queues(view))
        .panel(resource(view, past))
        .legend([
            Chip::pending("waiting"),
            Chip::settled("inside the critical section"),
            Chip::held("a request: timestamp and process"),
        ])
        .window(20)
}
