//! The picture: the pipeline from the service's code through the database, the relay and the broker
//! to the consumer, or the same nodes on a time axis. Colour is the change.

mod code;
mod history;
mod notes;
mod stores;

pub(super) use history::observe;

use super::consumer::Consumer;
use super::data::{Action, Change};
use super::database::Database;
use super::declare::{Invariant, Mode};
use super::message::{Kind, Message, Notice, Outcome, Step};
use super::{Node, Outbox};
use crate::kit::figure::{Connector, Figure, Part};
use crate::kit::*;
use alloc::format;

const FIGURES: [&str; 2] = ["pipeline", "timeline"];
/// A client's latest operation is looked for among so many.
const OPERATIONS_MAX: usize = 100;

type View<'a> = WorldView<'a, Outbox>;

fn database<'a>(view: &'a View) -> Option<&'a Database> {
    match view.process(view.config().nodes.database)? {
        Node::Database(database) => Some(database),
        _ => None,
    }
}

fn consumer<'a>(view: &'a View) -> Option<&'a Consumer> {
    match view.process(view.config().nodes.consumer)? {
        Node::Consumer(consumer) => Some(consumer),
        _ => None,
    }
}

/// The change that has violated a check.
fn culprit(view: &View, check: Invariant) -> Option<u32> {
    Some(view.violations().iter().find(|it| it.check == check.index())?.index as u32)
}

fn event_chip(fill: Fill, number: u32) -> Chip {
    Chip::new(fill, format!("e{number}")).colour(number.into())
}

fn change_text(Change { key, action, .. }: &Change) -> String {
    match action {
        Action::Set(value) | Action::Register(value) => format!("{key}={value}"),
        Action::Add(amount) => format!("{key} {amount:+}"),
    }
}

fn notice_text(Notice { id, change }: &Notice) -> String {
    let number = change.number;
    if *id == number { format!("e{number}") } else { format!("e{number}, ID {id}") }
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let text = match message {
        Message::Request(change) => change_text(change),
        Message::Query { key, .. } => format!("read {key}"),
        Message::Reply { answer, .. } => answer.to_string(),
        Message::Statement { step: Step::Save, change, .. } => change_text(change),
        Message::Statement { step, .. } => match step {
            Step::Commit => "commit",
            Step::Load => "load",
            Step::Mark => "mark sent",
            _ => "insert",
        }
        .to_string(),
        Message::Result { outcome: Outcome::Conflict, .. } => "conflict".to_string(),
        Message::Result { step: Step::Load, outcome: Outcome::Done(version), .. } => {
            format!("version {version}")
        }
        Message::Fetched { change, .. } => format!("e{}", change.number),
        Message::Publish(notice) | Message::Deliver { notice, .. } => notice_text(notice),
        _ => return None,
    };
    Some(Chip::outlined(text).colour(message.number()))
}

fn client(view: &View, id: NodeId) -> Part {
    let mut latest = view.operations().iter().rev().take(OPERATIONS_MAX);
    let state = latest.find(|it| it.id.client == id).map(|it| match it.returned_us {
        Some(_) => format!("{} → {}", it.request, it.answer),
        None if it.given_up => "no reply".to_string(),
        None => it.request.clone(),
    });
    Part::frame("Client").of(id).small().subtitle(state.unwrap_or_default())
}

fn service_of(view: &View, place: usize) -> NodeId {
    let named = view.config().first_servers.get(place).copied().flatten();
    named.unwrap_or(NodeId(place as u16 % view.kernel().servers.max(1)))
}

/// The ways that changes and events take, each from one node to the next.
fn ways(view: &View) -> Vec<(NodeId, NodeId)> {
    let (config, nodes) = (view.config(), view.config().nodes);
    let mut ways: Vec<_> = view.servers().map(|id| (id, nodes.database)).collect();
    ways.extend(view.clients().enumerate().map(|(place, id)| (id, service_of(view, place))));
    if config.mode == Mode::EventStore {
        ways.push((nodes.database, nodes.consumer));
        return ways;
    }
    let publishers: Vec<NodeId> = match config.uses_relay() {
        true => nodes.relay.into_iter().collect(),
        false => view.servers().collect(),
    };
    ways.extend(nodes.relay.filter(|_| config.uses_relay()).map(|id| (nodes.database, id)));
    if let Some(broker) = nodes.broker {
        ways.extend(publishers.into_iter().map(|id| (id, broker)));
        ways.push((broker, nodes.consumer));
    }
    ways
}

fn pipeline(view: &View, past: &Past) -> Figure {
    let (config, nodes) = (view.config(), view.config().nodes);
    let service = |id| code::program(view, past, "Service", id, config.service_code());
    let services = Part::across().with_all(view.servers().map(service));
    let clients = Part::across().with_all(view.clients().map(|id| client(view, id)));
    let broker = nodes.broker.map(|id| stores::broker(view, id));
    let (source, copy) = (stores::source(view), stores::copy(view, past));
    let lead = Part::flow();
    let lead = match config.mode {
        Mode::EventStore => lead.with(clients).with(services).with(source).with(copy),
        Mode::Outbox | Mode::ChangeCapture => {
            let relay = |id| code::program(view, past, "Relay", id, config.relay_code());
            let square = |id| Part::node(id, Chip::outlined("")).small();
            let clients = Part::flow().with_all(view.clients().map(square));
            let writers = Part::across().with(clients).with(services);
            let carriers = Part::across().with_all(nodes.relay.map(relay)).with_all(broker);
            lead.with(writers).with(source).with(carriers).with(copy)
        }
        _ => {
            let stores = Part::across().with(source).with_all(broker);
            lead.with(clients).with(services).with(stores).with(copy)
        }
    };
    let arrow = |(from, to)| Connector::new(from, to, Chip::outlined("")).carries(from, to);
    // An arrow to a second service would have to cross the first.
    let is_crowded = config.uses_relay() && view.kernel().servers > 1;
    let is_drawn = |&(from, _): &(NodeId, NodeId)| !is_crowded || !view.kernel().is_client(from);
    Figure::new("pipeline", lead).arrows(ways(view).into_iter().filter(is_drawn).map(arrow))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (config, nodes) = (view.config(), view.config().nodes);
    let mut notes = notes::notes(view, past);
    let figure = match past.chosen_figure(&FIGURES, "pipeline") {
        "pipeline" => pipeline(view, past),
        _ => {
            // The lanes have none of the parts that the notes point at.
            for note in &mut notes {
                note.at = format!("{}@{}", figure::PartName::RED_OR, nodes.consumer.0);
            }
            Figure::new("timeline", history::lanes(view, past)).hide(view.clients())
        }
    };
    let figure = figure
        .notes(notes)
        .hide(nodes.relay.filter(|_| !config.uses_relay()))
        .hide(nodes.broker.filter(|_| config.mode == Mode::EventStore))
        .quiet([Kind::Poll.index()]);
    let legend = [Chip::pending("in progress"), Chip::held("waiting"), Chip::settled("done")];
    let readers = view.clients().filter(|_| config.mode == Mode::EventStore);
    let diagram = Diagram::of(figure).figures(FIGURES).legend(legend).window(60);
    let diagram = diagram.link([nodes.consumer], readers);
    ways(view).into_iter().fold(diagram, |it, (from, to)| it.link([from], [to]))
}
