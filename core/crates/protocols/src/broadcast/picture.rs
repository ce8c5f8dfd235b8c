//! The picture: broadcasts and deliveries in a space-time diagram, what each process has delivered,
//! and what it holds back. Colour is the sender.

use super::check::said;
use super::declare::Event;
use super::message::{Item, Kind, Message, Post};
use super::{Broadcast, Delivered, Node, Order, Server};
use crate::kit::*;
use alloc::format;

const EVENTS: &str = "events";
/// The first message that a process holds back.
const HOLDING: &str = "holding";
/// The positions, from 1, of a process's deliveries that violated a check.
const WRONG: &str = "wrong";

/// More nodes than this form a ring, because their lanes would not fit.
const LANES_MAX: usize = 9;
/// Longer vectors are not shown.
const ENTRIES_MAX: usize = 6;
/// A list shows at most so many messages.
const LISTED_MAX: usize = 12;
/// A text that names a colour stays grey, so that "red" is never drawn in blue.
const COLOUR_NAMES: [&str; 8] =
    ["red", "orange", "yellow", "green", "blue", "purple", "black", "white"];

fn server<'a>(view: &'a WorldView<Broadcast>, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn colour(id: NodeId) -> u64 {
    u64::from(id.0) + 1
}

fn message_colour(origin: NodeId, text: &str) -> u64 {
    if COLOUR_NAMES.contains(&text) { 0 } else { colour(origin) }
}

fn delivered(one: &Delivered) -> Chip {
    Chip::settled(&*one.text).colour(message_colour(one.origin, &one.text))
}

/// A message with whatever decides its place in the order.
fn stamped(order: Order, fill: Fill, origin: NodeId, number: u64, post: &Post) -> Chip {
    let text = match order {
        Order::Total => format!("{} t={}", post.text, post.time),
        Order::Causal if post.vector.len() <= ENTRIES_MAX => {
            let entries: Vec<_> = post.vector.iter().map(u64::to_string).collect();
            format!("{} [{}]", post.text, entries.join(" "))
        }
        _ => format!("#{number}: {}", post.text),
    };
    Chip::new(fill, text).colour(message_colour(origin, &post.text))
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    match message {
        Message::Item(_, Item::Post(post)) => Some(Chip::outlined(&*post.text)),
        Message::Item(_, Item::Stamp(time)) => Some(Chip::outlined(format!("t={time}"))),
        Message::Relay(_, _, post) => Some(Chip::outlined(format!("Relay({})", post.text))),
        Message::Missing(origin, number) => {
            Some(Chip::outlined(format!("Missing({} #{number})", server_name(*origin))))
        }
        Message::Received(_) | Message::Ask(..) | Message::Answer(..) => None,
    }
}

pub(super) fn observe(
    view: &WorldView<Broadcast>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let Some(Server { group, .. }) = server(view, id) else {
        return history.state(HOLDING, id, None);
    };
    let order = view.config().order;
    let mut labels: Vec<Chip> = Vec::new();
    for event in events {
        let number = u64::from(event.b);
        match Event::of(event) {
            Some(Event::Post) => {
                let item = group.own.get((number as usize).saturating_sub(1));
                let Some(Item::Post(post)) = item else { continue };
                let fill = if order == Order::Total { Fill::Pending } else { Fill::Settled };
                labels.push(stamped(order, fill, id, number, post));
            }
            Some(Event::Deliver) => {
                let one = group.delivered.get((event.a as usize).saturating_sub(1));
                let Some(one) = one else { continue };
                let is_wrong = view.violations().iter().any(|it| {
                    (it.time_us, it.nodes.first()) == (event.time_us, Some(&id))
                        && it.statement.contains(&said(one))
                });
                if is_wrong {
                    history.sample(WRONG, id, event.a.into());
                }
                // A message that is delivered as it is broadcast has a single label.
                let chip = match labels.pop_if(|_| one.origin == id && order != Order::Total) {
                    Some(broadcast) => broadcast,
                    None => delivered(one),
                };
                labels.push(chip.wrong_if(is_wrong));
            }
            Some(Event::Duplicate) => {
                let label = Chip::plain(format!("duplicate #{number}"));
                history.point(EVENTS, id, Chip::outlined(""), [label]);
            }
            _ => {}
        }
    }
    if let Some(last) = labels.last() {
        history.point(EVENTS, id, Chip::new(last.fill, "").colour(last.colour), labels);
    }
    let holding = group.held().next().map(|(origin, _, post)| {
        Chip::pending(format!("holds {}", post.text)).colour(message_colour(origin, &post.text))
    });
    history.state(HOLDING, id, holding);
}

fn deliveries(view: &WorldView<Broadcast>, past: &Past) -> Table {
    let row = |id| {
        let row = Row::new(view.name(id));
        let Some(Server { group, .. }) = server(view, id) else { return row.note("down") };
        let (wrong, skipped) =
            (past.samples(WRONG, id), group.delivered.len().saturating_sub(LISTED_MAX));
        let chip = |(position, one): (i64, &Delivered)| {
            delivered(one).wrong_if(wrong.iter().any(|(_, it)| *it == position))
        };
        match group.delivered.len() {
            0 => row.cell(Chip::plain("nothing")),
            count => row
                .list((skipped as i64 + 1..).zip(group.delivered.iter_from(skipped)).map(chip))
                .note(if skipped > 0 { format!("{count} in all") } else { String::new() }),
        }
    };
    let promise = match view.config().order {
        Order::None => "in any order",
        Order::Fifo => "in FIFO order",
        Order::Causal => "in causal order",
        Order::Total => "in total order",
    };
    Table::new("Delivered", promise).columns(["oldest first"]).rows(view.servers().map(row))
}

/// What the first message that a process holds back is waiting for.
fn obstacle(view: &WorldView<Broadcast>, server: &Server) -> String {
    let lacks = server.group.held_back().map_or(Vec::new(), |held| held.lacks);
    match lacks[..] {
        [] => String::new(),
        [(node, number), ..] if view.config().order != Order::Total => {
            format!("needs #{number} from {}", view.name(node))
        }
        [_] | [_, _] => format!("needs {}", view.list(lacks.iter().map(|(node, _)| *node))),
        _ => format!("needs {} more", lacks.len()),
    }
}

fn queues(view: &WorldView<Broadcast>) -> Table {
    let order = view.config().order;
    let has_vector = view.servers().count() <= ENTRIES_MAX;
    let row = |id| {
        let row = Row::new(view.name(id));
        let Some(server) = server(view, id) else { return row.note("down") };
        let group = &server.group;
        let entry = |of: NodeId| {
            let known = match order {
                Order::Total => group.latest_time(of),
                _ => group.vector()[of.index()],
            };
            if known == 0 { Chip::outlined(0) } else { Chip::held(known).colour(colour(of)) }
        };
        let row = row.cells(view.servers().filter(|_| has_vector).map(entry));
        let held = group.held().take(LISTED_MAX);
        let held: Vec<_> = held
            .map(|(from, number, post)| stamped(order, Fill::Pending, from, number, post))
            .collect();
        if held.is_empty() {
            return row.cell(Chip::plain("empty"));
        }
        row.list(held).note(obstacle(view, server))
    };
    let subtitle = match order {
        _ if !has_vector => "",
        Order::Total => "and latest timestamps",
        Order::Causal => "and vector clocks",
        _ => "and deliveries by sender",
    };
    let senders = view.servers().filter(|_| has_vector).map(|id| view.name(id));
    Table::new("Hold-back queues", subtitle)
        .columns(senders.chain(["queue".to_string()]))
        .rows(view.servers().map(row))
}

/// The clients' operations, in outline because the other fills are taken.
fn client_lanes(view: &WorldView<Broadcast>) -> Vec<Lane> {
    let mut lanes = Lanes::history(view, |_| 0).lanes;
    lanes.iter_mut().flat_map(|lane| &mut lane.spans).for_each(|it| it.chip.fill = Fill::Outlined);
    lanes
}

pub(super) fn diagram(view: &WorldView<Broadcast>, past: &Past) -> Diagram {
    let diagram = if view.servers().chain(view.clients()).count() <= LANES_MAX {
        let lane =
            |id| Lane::of(view, id).spans(past.spans(HOLDING, id)).points(past.points(EVENTS, id));
        let lanes = Lanes::new("Broadcasts and deliveries", "")
            .lanes(view.servers().map(lane))
            .lanes(client_lanes(view))
            .messages([Kind::Post, Kind::Stamp, Kind::Missing, Kind::Relay].map(Kind::index));
        Diagram::new(Arrangement::SpaceTime).panel(lanes)
    } else {
        Diagram::new(Arrangement::Ring).link(view.servers(), view.servers())
    };
    let look = |id| {
        let is_holding =
            server(view, id).is_some_and(|server| server.group.held().next().is_some());
        let fill = if is_holding { Fill::Pending } else { Fill::Held };
        Look::new(id, Chip::new(fill, "").colour(colour(id)))
    };
    diagram
        .looks(view.servers().map(look))
        .panel(deliveries(view, past))
        .panel(queues(view))
        .legend([Chip::settled("delivered; colour is the sender"), Chip::pending("held back")])
        .window(24)
}
