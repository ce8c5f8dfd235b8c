//! Explains why a process has not delivered a message that has arrived, by naming the messages that
//! must come first.

use super::group::HeldBack;
use super::message::{Item, Message};
use super::{Broadcast, Node, Order, Server, Timer};
use crate::process::NodeId;
use crate::world::{Question, Reason, WhyNot, WorldView};
use alloc::format;
use alloc::vec::Vec;

/// The maximum number of processes to explain.
const QUESTIONS_MAX: usize = 5;

type View<'a> = WorldView<'a, Broadcast>;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id) {
        Some(Node::Server(server)) => Some(server),
        _ => None,
    }
}

/// A client waits until its process has delivered its own message.
pub(super) fn why_not(view: &View, question: Question) -> Vec<Reason> {
    let Question::Answer(id) = question else { return Vec::new() };
    let mut because = view.unanswered(id);
    if let Some(Node::Client(client)) = view.process(id.client)
        && view.has_started(id)
        && let Some(server) = server(view, client.target())
        && server.group.waits_for(id)
    {
        let name = view.name(client.target());
        let sentence = format!("{name} has broadcast the message, but has not delivered it yet.");
        because.insert(0, Reason::new(sentence, ""));
        because.extend(
            undelivered(view, client.target(), server).map(|one| one.because).into_iter().flatten(),
        );
    }
    because
}

/// For each process that holds messages back, explains what blocks the first one.
pub(super) fn waits(view: &View) -> Vec<WhyNot> {
    let of = |id: NodeId| undelivered(view, id, server(view, id)?);
    view.servers().filter(|&id| view.is_running(id)).filter_map(of).take(QUESTIONS_MAX).collect()
}

fn undelivered(view: &View, me: NodeId, of: &Server) -> Option<WhyNot> {
    let HeldBack { origin, text, lacks } = of.group.held_back()?;
    let (name, whose) = (view.name(me), view.name(origin));
    let question = format!("Why has {name} not delivered “{text}” from {whose}?");
    let source = match of.config().order {
        Order::Total => "Lamport 1978",
        Order::Causal => "Birman, Schiper and Stephenson 1991",
        Order::None | Order::Fifo => "",
    };
    let mut because = Vec::new();
    for (other, number) in lacks {
        let other_name = view.name(other);
        let lacking = match of.config().order {
            Order::Total => format!("{name} needs a later timestamp from {other_name}"),
            _ => format!("Message #{number} from {other_name} must be delivered first"),
        };
        let is = |message: &Message| match (message, of.config().order) {
            (Message::Item(_, Item::Post(_) | Item::Stamp(_)), Order::Total) => true,
            (Message::Item(known, _), _) => *known == number,
            _ => false,
        };
        let location = view.locate(other, me, &is);
        let where_it_is = if let Some(location) = location {
            location.words().into()
        } else if let Some(hindrance) = view.why_unreachable(me, other) {
            match of.config().order {
                Order::Causal => format!("{hindrance}, so {name} will ask the others to relay it"),
                _ => hindrance,
            }
        } else {
            format!(
                "{other_name} will resend what {name} is missing {}",
                view.due_in(other, Timer::Resend)
            )
        };
        because.push(Reason::new(format!("{lacking}: {where_it_is}."), source));
    }
    Some(WhyNot { question, because })
}
