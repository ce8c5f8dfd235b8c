//! The clients in the picture: their tokens, what they have written, and what they were told.

use super::super::Node;
use super::super::client::{Client, Outcome};
use super::super::declare::Invariant;
use super::super::message::Kind;
use super::{View, colour};
use crate::common::pictures::log_strips::Logs;
use crate::common::pictures::operations::violation_at;
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use crate::world::Operation;
use alloc::format;

/// How each operation ended. The first label says so in words, and the second names the replica
/// that answered a read.
const OUTCOMES: &str = "outcomes";
const REFUSED: &str = "refused";
/// A client shows this many operations, which is enough to compare a read with the one before.
const SHOWN: usize = 2;

fn client<'a>(view: &'a View, id: NodeId) -> Option<&'a Client> {
    match view.process(id)? {
        Node::Client(client) => Some(client),
        Node::Server(_) => None,
    }
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let ends =
        |it: &&TraceEvent| matches!(it.what, TraceEventKind::Answer | TraceEventKind::GiveUp);
    let operation = events.iter().find(ends).and_then(|it| view.operations().get(it.a as usize));
    let outcome = client(view, id).and_then(|client| client.last);
    let Some((Operation { request, answer, .. }, outcome)) = operation.zip(outcome) else { return };
    let (verb, rest) = request.split_once(' ').unwrap_or_default();
    let (chip, words, replica) = match outcome {
        Outcome::Refused => (Chip::outlined(request), REFUSED.to_string(), None),
        Outcome::TimedOut => (Chip::outlined(request), "gave up".to_string(), None),
        Outcome::Answered { by, version } => {
            let (text, words) = match version {
                _ if verb == "put" => (rest.replacen(' ', " = ", 1), "wrote to"),
                Some(_) => (format!("{rest} = {answer}"), "read from"),
                None => (format!("no {rest}"), "read from"),
            };
            let chip =
                Chip::outlined(text).colour(version.map_or_default(|it| colour(it.position)));
            let name = view.name(by);
            (chip, format!("{words} {name}"), (verb != "put").then_some(name))
        }
    };
    history.point(OUTCOMES, id, chip, [words].into_iter().chain(replica).map(Chip::plain));
}

/// The latest outcomes that a client shows, each with the name of its cell, such as `c2-answer-1`.
fn outcomes(view: &View, past: &Past, id: NodeId) -> Vec<(String, Point)> {
    let is_busy = client(view, id).is_some_and(|client| !client.queue.is_empty());
    let mut points = past.points(OUTCOMES, id);
    let first = points.len().saturating_sub(SHOWN - usize::from(is_busy));
    let named = |(number, point)| (format!("{}-answer-{number}", view.name(id)), point);
    (first + 1..).zip(points.split_off(first)).map(named).collect()
}

fn token_text(view: &View, client: &Client) -> String {
    let positions = [client.token(true).0, client.token(false).0].concat();
    match positions.iter().max_by_key(|position| position.index) {
        None => "no token".to_string(),
        Some(_) if client.token(true).0.is_empty() => "no token for reads".to_string(),
        Some(it) if view.config().tokens_have_terms => {
            format!("token: term {}, index {}", it.term, it.index)
        }
        Some(it) => format!("token: index {}", it.index),
    }
}

pub(super) fn part(view: &View, past: &Past, id: NodeId) -> Part {
    let frame = Part::frame("Client").of(id);
    let Some(client) = client(view, id) else { return frame };
    let done = outcomes(view, past, id).into_iter().map(|(name, point)| {
        let is_wrong = violation_at(view, id, point.time_us).is_some();
        Part::cell(point.dot.wrong_if(is_wrong)).named(name).subtitle(&point.labels[0].text)
    });
    let open =
        client.queue.first().map(|(_, it)| Part::cell(Chip::pending(it)).subtitle("waiting"));
    let cells: Vec<Part> = done.chain(open).collect();
    let cells = (!cells.is_empty()).then(|| Part::flow().with_all(cells));
    frame.subtitle(token_text(view, client)).with_all(cells)
}

/// Marks the latest answer that has violated a check, and the replica that gave it.
pub(super) fn annotate(figure: Figure, view: &View, past: &Past, logs: &Logs) -> Figure {
    let wrong = view.clients().flat_map(|id| {
        let outcomes = outcomes(view, past, id).into_iter();
        outcomes.filter_map(move |it| Some((id, violation_at(view, id, it.1.time_us)?, it)))
    });
    let Some((id, violation, (cell, point))) = wrong.max_by_key(|(_, it, _)| it.time_us) else {
        return figure;
    };
    let Some(replica) = point.labels.get(1).map(|label| &label.text) else { return figure };
    let text = match Invariant::at(violation.check) {
        Some(Invariant::ReadYourWrites) => format!("{} misses its own write.", view.name(id)),
        Some(Invariant::MonotonicReads) => {
            format!("{} has already read a newer value.", view.name(id))
        }
        Some(Invariant::Linearizable) => "A newer write had already completed.".to_string(),
        _ => "It contradicts earlier answers.".to_string(),
    };
    let source = view.servers().find(|&it| view.name(it) == *replica);
    let is_behind = |it: &NodeId| view.servers().any(|other| logs.end(other) > logs.end(*it));
    let arrow = source.filter(is_behind).map(|source| {
        let arrow = Connector::new(source, &cell, point.dot.clone().wrong_if(true));
        arrow.carries(source, id).only([Kind::Reply.index()])
    });
    figure.note(Note::new(cell, "Stale read", text).wrong_if(true)).arrows(arrow)
}

/// The clients' operations, in which a refused one is told apart from one without a reply.
pub(super) fn history(view: &View, past: &Past) -> Lanes {
    let outcomes: Vec<_> = view.clients().map(|id| (id, past.points(OUTCOMES, id))).collect();
    let mut history = Lanes::history(view, |operation| {
        let own = outcomes.iter().filter(|(id, _)| *id == operation.id.client);
        let mut points = own.flat_map(|(_, points)| points);
        points
            .find(|it| Some(it.time_us) == operation.returned_us)
            .map_or_default(|it| it.dot.colour)
    });
    for (lane, (_, points)) in history.lanes.iter_mut().zip(&outcomes) {
        for refusal in points.iter().filter(|point| point.labels[0].text == REFUSED) {
            if let Some(span) = lane.spans.iter_mut().rfind(|it| it.from_us < refusal.time_us) {
                span.chip.text = span.chip.text.replace(": no reply", ": refused");
            }
        }
    }
    history
}
