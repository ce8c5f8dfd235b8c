//! The picture: broadcasts and deliveries in a space-time diagram, above what each process holds
//! back and has delivered. Colour is the sender.

mod processes;

use super::check::describe;
use super::declare::Event;
use super::message::{Item, Kind, Message, Post};
use super::{Broadcast, Delivered, Node, Order, Server};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::format;

const EVENTS: &str = "events";
/// The first message that a process holds back.
const HOLDING: &str = "holding";
/// The positions, from 1, of a process's deliveries that violated a check.
const WRONG: &str = "wrong";

/// More processes than this have no lanes.
const LANES_MAX: usize = 6;
/// Only this many processes show their queues.
const BOXES_MAX: usize = 12;
/// Longer vectors are not shown.
const ENTRIES_MAX: usize = 6;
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

/// A chip for a message, labelled with the timestamp, vector or number that orders it.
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
        Message::Relay(_, _, post) => Some(Chip::outlined(format!("relay {}", post.text))),
        Message::Missing(origin, number) => {
            Some(Chip::outlined(format!("missing {} #{number}", server_name(*origin))))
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
                        && view.evidence(it).values.contains(&describe(one))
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

/// A process's broadcasts and deliveries. A delivery just before a broadcast keeps only its dot,
/// because two labels there would cover the arrows that arrive and leave.
fn points(order: Order, past: &Past, id: NodeId) -> Vec<Point> {
    let mut points = past.points(EVENTS, id);
    for next in 1..points.len() {
        // In total order, a dot of its own colour may be a later delivery.
        let is_broadcast = order != Order::Total && points[next].dot.colour == colour(id);
        let Point { dot, labels, .. } = &mut points[next - 1];
        let is_from_other = dot.colour != 0 && dot.colour != colour(id);
        if is_broadcast && is_from_other && matches!(&labels[..], [only] if !only.is_wrong) {
            labels.clear();
        }
    }
    points
}

pub(super) fn diagram(view: &WorldView<Broadcast>, past: &Past) -> Diagram {
    let has_lanes = view.servers().count() <= LANES_MAX;
    let shown: Vec<NodeId> = view.servers().take(BOXES_MAX).collect();
    let lane = |id| {
        Lane::of(view, id).spans(past.spans(HOLDING, id)).points(points(
            view.config().order,
            past,
            id,
        ))
    };
    let title = match view.config().order {
        Order::None => "Reliable broadcast",
        Order::Fifo => "FIFO broadcast",
        Order::Causal => "Causal broadcast",
        Order::Total => "Total order broadcast",
    };
    let lanes = has_lanes.then(|| {
        Lanes::new(title, "a solid dot is a delivery")
            .lanes(view.servers().map(lane))
            .messages([Kind::Post, Kind::Stamp, Kind::Missing, Kind::Relay].map(Kind::index))
    });
    let process = |&id: &NodeId| match processes::part(view, past, id) {
        part if has_lanes => part.title(view.name(id)),
        part => part.of(id),
    };
    let processes = Part::row().flush().with_all(shown.iter().map(process));
    let lead = Part::column().with_all(lanes.map(|it| Part::from(it).grow())).with(processes);
    let quiet = Kind::ALL.iter().filter(|_| !has_lanes).map(|kind| kind.index());
    let figure = Figure::new("deliveries", lead)
        .notes(processes::note(view, past, &shown))
        .quiet(quiet)
        .hide(view.clients());
    Diagram::of(figure)
        .link(view.servers(), view.servers())
        .legend([Chip::settled("delivered; colour is the sender"), Chip::pending("held back")])
        .window(24)
}
