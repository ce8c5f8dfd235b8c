//! The picture: a pipeline from the producers through the broker's queues to the consumers, and
//! the consumers' work or the backlog over time. Colour is the message.

mod broker;
mod consumers;
mod history;

pub(super) use history::observe;

use super::broker::Broker;
use super::declare::{Invariant, Rule};
use super::message::{Answer, Kind, Message};
use super::routing::pattern_text;
use super::{MessageQueue, Node, broker_id};
use crate::common::pictures::violations::violation_of;
use crate::kit::figure::{Connector, Figure, Note, Part, PartName};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, MessageQueue>;

fn broker_of(view: &View) -> NodeId {
    broker_id(view.kernel().servers)
}

fn running_broker<'a>(view: &'a View) -> Option<&'a Broker> {
    match view.process(broker_of(view))? {
        Node::Broker(broker) => Some(broker),
        _ => None,
    }
}

fn chip(fill: Fill, number: u32) -> Chip {
    Chip::new(fill, format!("m{number}")).colour(number.into())
}

/// The message that has violated a check.
fn culprit(view: &View, check: Invariant) -> Option<u32> {
    let violation = violation_of(view, check)?;
    Some(violation.index as u32)
}

fn queue_name(queue: u8) -> String {
    format!("q{}", queue + 1)
}

pub(super) fn label(message: &Message) -> Option<Chip> {
    let number = message.number();
    let text = match message {
        Message::Publish(_) => format!("publish m{number}"),
        Message::Deliver { .. } => format!("deliver m{number}"),
        Message::Confirm { answer: Answer::Ok, .. } => format!("confirm m{number}"),
        Message::Confirm { .. } => format!("reject m{number}"),
        Message::Ack { .. } => format!("ack m{number}"),
        Message::Nack { .. } => format!("nack m{number}"),
        Message::Bind { pattern, .. } => format!("bind {}", pattern_text(pattern)),
        Message::Bound { .. } | Message::Heartbeat { .. } => return None,
    };
    Some(Chip::outlined(text).colour(number))
}

fn producer(view: &View, id: NodeId) -> Part {
    let frame = Part::frame("Producer").of(id);
    let Some(Node::Producer(producer)) = view.process(id) else { return frame };
    frame.subtitle(match (producer.rejected, producer.rate, producer.confirmed) {
        (0, 0, 0) => String::new(),
        (0, 0, confirmed) => format!("{confirmed} confirmed"),
        (0, rate, _) => format!("{rate} a second"),
        (rejected, ..) => format!("{rejected} rejected"),
    })
}

/// From each producer into the queue, or into the exchange if there are several queues.
fn publishing(view: &View) -> impl Iterator<Item = Connector> {
    let broker = broker_of(view);
    let to: PartName = match view.config() {
        config if config.queues > 1 => "exchange".into(),
        // A long queue stays level on a phone, where an arrow could reach only its head.
        config if config.rate > 0 => broker.into(),
        _ => "q1".into(),
    };
    let arrow = move |id| Connector::new(id, to.clone(), Chip::outlined("")).carries(id, broker);
    view.clients().map(arrow)
}

/// Explains a message that no queue holds any more, although nobody has processed it.
fn loss(view: &View) -> Option<Note> {
    let ledger = view.checker();
    let is_lost = |number: &u32| ledger.fate(*number).copies.iter().any(|copy| copy.is_lost);
    let violated = culprit(view, Invariant::NotLost);
    let number = violated.or(ledger.recent.iter().map(|it| it.number).rfind(is_lost))?;
    let note =
        Note::new("q1", format!("m{number} is lost"), "It was confirmed, but never processed.");
    Some(note.wrong_if(violated.is_some()))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let config = view.config();
    let is_quiet = |kind: &&Kind| config.rate > 0 || **kind == Kind::Heartbeat;
    // The bindings of a topic exchange need the room more than the messages do.
    let lead = Part::flow()
        .spaced_for(if config.has_topics { "m10" } else { "confirm m10" })
        .with(Part::across().with_all(view.clients().map(|id| producer(view, id))))
        .with(broker::part(view, past))
        .with(Part::across().with_all(view.servers().map(|id| consumers::part(view, past, id))));
    let figure = Figure::new("pipeline", lead)
        .arrows(publishing(view))
        .arrows(consumers::arrows(view, past))
        .notes(loss(view))
        .notes(consumers::notes(view, past))
        .quiet(Kind::ALL.iter().filter(is_quiet).map(|kind| kind.index()))
        .linger(if config.rate > 0 { 0 } else { 2 });
    let figure = broker::annotate(figure, view);
    let figure = match config.rate {
        0 => figure.support(history::work(view, past)),
        _ => figure.support(history::backlog(view, past)),
    };
    let handed_out = match config.rules.is_on(Rule::AckAfterWork) && !config.is_at_most_once {
        true => "not acknowledged",
        false => "in progress",
    };
    Diagram::of(figure)
        .link(view.services(), view.servers().chain(view.clients()))
        .legend([Chip::held("stored"), Chip::pending(handed_out), Chip::settled("processed")])
        .window(if config.rate > 0 { 0 } else { 80 })
}
