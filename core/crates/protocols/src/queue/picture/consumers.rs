//! The consumers in the picture, and what passes between them and their queues.

use super::super::Node;
use super::super::broker::Lease;
use super::super::declare::Invariant;
use super::super::message::Kind;
use super::history::{DONE, FAILED};
use super::{View, broker_of, chip, culprit, queue_name, running_broker};
use crate::kit::figure::{Connector, Note, Part};
use crate::kit::*;
use alloc::format;

/// A consumer shows this many of the messages that it has processed.
const DONE_MAX: usize = 3;

fn done_name(view: &View, consumer: NodeId, number: u64) -> String {
    format!("m{number}-done-{}", view.name(consumer))
}

pub(super) fn part(view: &View, past: &Past, id: NodeId) -> Part {
    let frame = Part::frame("Consumer").of(id);
    let held: Vec<u32> = match view.process(id) {
        Some(Node::Consumer(it)) => it.held.iter().map(|it| it.envelope.number).collect(),
        _ => Vec::new(),
    };
    let frame = match held[..] {
        _ if view.process(id).is_none() => frame,
        [] => frame.subtitle("idle"),
        [number] => frame.subtitle(format!("works on m{number}")),
        [number, ..] => {
            frame.subtitle(format!("works on m{number}, holds {} more", held.len() - 1))
        }
    };
    if view.config().rate > 0 {
        return frame.as_wide_as("works on m100");
    }
    let done = past.points(DONE, id);
    let cells = done[done.len().saturating_sub(DONE_MAX)..].iter().map(|point| {
        let number = point.dot.colour;
        let is_wrong = culprit(view, Invariant::NotRepeated) == Some(number as u32);
        Part::cell(point.dot.clone().wrong_if(is_wrong)).named(done_name(view, id, number))
    });
    let current = held.first().map(|&number| Part::cell(chip(Fill::Pending, number)));
    let cells: Vec<Part> = cells.chain(current).map(Part::small).collect();
    frame.with_all((!cells.is_empty()).then(|| Part::row().with_all(cells)))
}

/// The oldest delivery to a consumer that is not acknowledged, and how often its message has been
/// delivered.
fn open_delivery(view: &View, consumer: NodeId) -> Option<(Lease, u8)> {
    let broker = running_broker(view)?;
    let lease = *broker.leases.iter().find(|lease| lease.consumer == consumer)?;
    let entries = &broker.queues[usize::from(view.config().queue_of(consumer))].entries;
    Some((lease, entries.iter().find(|it| it.envelope.number == lease.number)?.deliveries))
}

/// From each queue to its consumers, and back from those that keep failing.
pub(super) fn arrows(view: &View, past: &Past) -> Vec<Connector> {
    let (config, broker) = (view.config(), broker_of(view));
    let mut arrows = Vec::new();
    for id in view.servers() {
        let queue = queue_name(config.queue_of(id));
        let open = open_delivery(view, id).filter(|_| config.rate == 0);
        let label = open.map_or(Chip::outlined(""), |(Lease { number, .. }, deliveries)| {
            let text = if deliveries > 1 {
                format!("m{number}, try {deliveries}")
            } else {
                format!("m{number}")
            };
            Chip::held(text).colour(number.into()).wrong_if(deliveries > config.delivery_limit)
        });
        let delivery = Connector::new(&queue, id, label).named(format!("to-{}", view.name(id)));
        arrows.push(delivery.bold_if(open.is_some()).carries(broker, id));
        let failed = past.points(FAILED, id);
        let is_queued = |latest: &&Point| {
            let queues = running_broker(view).into_iter().flat_map(|broker| &broker.queues);
            queues
                .flat_map(|it| &it.entries)
                .any(|it| u64::from(it.envelope.number) == latest.dot.colour)
        };
        if let Some(Point { dot, .. }) =
            failed.last().filter(is_queued).filter(|_| config.rate == 0)
        {
            let times = failed.iter().filter(|point| point.dot == *dot).count();
            let label = Chip::outlined(format!("nack {} × {times}", dot.text)).colour(dot.colour);
            arrows.push(
                Connector::new(id, queue, label).carries(id, broker).only([Kind::Nack.index()]),
            );
        }
    }
    arrows
}

/// Notes on deliveries that are over the limit or about to expire, and on a repeated message.
pub(super) fn notes(view: &View, past: &Past) -> Vec<Note> {
    let (config, mut notes) = (view.config(), Vec::new());
    for id in view.servers().filter(|_| config.rate == 0) {
        let Some((Lease { number, deadline_us, .. }, deliveries)) = open_delivery(view, id) else {
            continue;
        };
        let at = format!("to-{}", view.name(id));
        let left_us = deadline_us.saturating_sub(view.clocks_us(broker_of(view)).0);
        if deliveries > config.delivery_limit {
            let title =
                format!("Delivery {deliveries}, but the limit is {}", config.delivery_limit);
            let text = format!("m{number} belongs in the dead-letter queue.");
            notes.push(Note::new(at, title, text).wrong_if(true));
        } else if left_us < config.visibility_us / 2 {
            // Heartbeats have stopped extending the timeout.
            notes.push(Note::new(at, format!("Times out in {} ms", left_us / 1_000), ""));
        }
    }
    let repeated = view.servers().filter(|_| config.rate == 0).filter_map(|id| {
        let latest = past.points(DONE, id).pop()?;
        let copy =
            view.checker().fate(latest.dot.colour as u32).copies[usize::from(config.queue_of(id))];
        (copy.times_processed > 1).then_some((
            latest.time_us,
            id,
            latest.dot.colour,
            copy.times_processed,
        ))
    });
    notes.extend(repeated.max().map(|(_, id, number, times)| {
        let times = if times == 2 { "twice".into() } else { format!("{times} times") };
        let note =
            Note::new(done_name(view, id, number), format!("m{number} is processed {times}"), "");
        note.wrong_if(culprit(view, Invariant::NotRepeated) == Some(number as u32))
    }));
    notes
}
