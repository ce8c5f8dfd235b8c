//! Why an operation has no answer: which replicas its phase still waits for, and why.

use super::message::{Message, Phase};
use super::{Abd, Node};
use crate::common::explain::waiting::Asked;
use crate::kit::*;
use crate::world::Exchange;
use alloc::format;

pub(super) fn why_not(view: &WorldView<Abd>, question: Question) -> Vec<Reason> {
    let Question::Answer(id) = question else { return Vec::new() };
    let client = match view.process(id.client) {
        Some(Node::Client(client)) if view.has_started(id) => client,
        _ => return view.unanswered(id),
    };
    let (Some(open), Some(votes)) = (&client.open, client.votes()) else {
        return view.unanswered(id);
    };
    let name = view.name(id.client);
    let what = match open.phase {
        Phase::Query => format!("{name} is querying the replicas"),
        Phase::Update => {
            format!(
                "{name} is asking the replicas to store “{}”",
                super::content_text(&open.content)
            )
        }
    };
    let silent: Vec<NodeId> =
        view.servers().filter(|server| open.from.get(server.index()) == Some(&false)).collect();
    let (number, phase) = (open.id.number, open.phase);
    let exchange = Exchange {
        asks: id.client,
        question: &|message| match message {
            Message::Query(round, _) | Message::Update(round, ..) => {
                (round.request, round.phase) == (number, phase)
            }
            _ => false,
        },
        answer: &|message| match message {
            Message::Value(round, ..) | Message::Ack(round, ..) => {
                (round.request, round.phase) == (number, phase)
            }
            _ => false,
        },
        word: "answer",
    };
    let (have, need) = (usize::from(votes.have), usize::from(votes.need));
    let source = "Attiya, Bar-Noy and Dolev 1995";
    Asked { what: &what, have, need, silent: &silent, source }.why(view, &exchange, 0)
}
