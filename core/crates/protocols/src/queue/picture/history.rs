//! What the picture remembers, and the panels that show it.

use super::super::Node;
use super::super::declare::Event;
use super::{View, broker_of, chip};
use crate::kit::*;
use alloc::format;

/// The message that a consumer is working on.
const WORK: &str = "work";
/// The messages that a consumer has processed, and those on which it has failed.
pub(super) const DONE: &str = "done";
pub(super) const FAILED: &str = "failed";
/// The messages that the broker has deleted or discarded, each with the queue and the reason.
pub(super) const DELETED: &str = "deleted";
/// How many messages the broker holds.
const BACKLOG: &str = "backlog";

pub(in super::super) fn observe(
    view: &View,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    for event in events {
        let (queue, message) = (event.a, |fill| chip(fill, event.b));
        let deleted = |reason: &str| [Chip::plain(format!("q{queue}")), Chip::plain(reason)];
        match Event::of(event) {
            Some(Event::Done) => history.point(DONE, id, message(Fill::Settled), []),
            Some(Event::Fail) => history.point(FAILED, id, message(Fill::Outlined), []),
            Some(Event::Work) => history.state(WORK, id, None),
            Some(Event::Overflow) => {
                history.point(DELETED, id, message(Fill::Outlined), deleted("dropped"))
            }
            Some(Event::Ack) if !view.config().is_at_most_once => {
                history.point(DELETED, id, message(Fill::Outlined), deleted("deleted"));
            }
            Some(Event::Deliver) if view.config().is_at_most_once => {
                history.point(DELETED, id, message(Fill::Outlined), deleted("deleted"));
            }
            _ => {}
        }
    }
    match view.process(id) {
        Some(Node::Consumer(consumer)) => {
            let number = consumer.held.front().map(|delivery| delivery.envelope.number);
            history.state(WORK, id, number.map(|number| chip(Fill::Pending, number)));
        }
        Some(Node::Broker(broker)) => {
            let (before, now) = (history.last_sample(BACKLOG, id), broker.stored() as i64);
            if before != Some(now) {
                history.sample(BACKLOG, id, before.unwrap_or(now));
                history.sample(BACKLOG, id, now);
            }
        }
        Some(Node::Producer(_)) => {}
        None => history.state(WORK, id, None),
    }
}

pub(super) fn work(view: &View, past: &Past) -> Lanes {
    let lane = |id| {
        let mut spans = past.spans(WORK, id);
        let [done, failed] = [DONE, FAILED].map(|track| past.points(track, id));
        for span in &mut spans {
            let ends_it = |point: &Point| Some(point.time_us) == span.to_us;
            if done.iter().any(ends_it) {
                span.chip.fill = Fill::Settled;
            } else if failed.iter().any(ends_it) {
                (span.chip.fill, span.chip.text) =
                    (Fill::Outlined, format!("{} failed", span.chip.text));
            }
        }
        Lane::of(view, id).spans(spans)
    };
    Lanes::new("Work", "what each consumer has worked on").lanes(view.servers().take(4).map(lane))
}

pub(super) fn backlog(view: &View, past: &Past) -> Plot {
    let samples = past.samples(BACKLOG, broker_of(view));
    let limit = (view.config().max_length * usize::from(view.config().queues)) as i64;
    // A limit that is far away would flatten the line.
    let is_near = limit <= 20 || samples.iter().any(|(_, length)| 2 * length >= limit);
    let plot = Plot::new("Backlog", "messages in the broker's queues")
        .series(Chip::held("backlog"), samples);
    if is_near { plot.rule(limit, "max-length") } else { plot }
}
