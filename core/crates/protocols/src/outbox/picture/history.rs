//! What the picture remembers, and the lanes that show it.

use super::super::data::Items;
use super::super::declare::{Event, Invariant};
use super::super::message::Kind;
use super::{View, code, culprit, event_chip};
use crate::kit::*;
use alloc::format;

/// The events that the consumer has applied, which are solid, or skipped.
pub(super) const APPLIED: &str = "applied";
/// The latest row that the database or the consumer has written.
const ROW: &str = "row";

fn latest_row(items: &Items) -> Option<Chip> {
    let chips = items
        .0
        .iter()
        .map(|it| Chip::settled(format!("{}={}", it.key, it.value)).colour(it.number.into()));
    chips.max_by_key(|it| it.colour)
}

pub(in super::super) fn observe(
    view: &View,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    code::observe(view, id, history);
    for event in events {
        let fill = match Event::of(event) {
            Some(Event::Apply) => Fill::Settled,
            Some(Event::Skip) => Fill::Outlined,
            _ => continue,
        };
        history.point(APPLIED, id, event_chip(fill, event.b), []);
    }
    let (nodes, audit) = (view.config().nodes, view.checker());
    if id == nodes.database || id == nodes.consumer {
        let items = if id == nodes.database { &audit.source } else { &audit.copy };
        history.state(ROW, id, latest_row(items));
    }
}

/// The order of the writes in the database, and that of their events at the consumer.
pub(super) fn lanes(view: &View, past: &Past) -> Lanes {
    let nodes = view.config().nodes;
    let lane = |role: &str, id| Lane::new(role).for_nodes([id]);
    let mut copy = past.spans(ROW, nodes.consumer);
    if let Some(last) = copy.last_mut() {
        let checks = [Invariant::Order, Invariant::Converges, Invariant::NotInvented];
        last.chip.is_wrong = checks.iter().any(|check| culprit(view, *check).is_some());
    }
    let kinds = [Kind::Statement, Kind::Fetched, Kind::Publish, Kind::Deliver];
    Lanes::new("", "")
        .lanes([lane("Database", nodes.database).spans(past.spans(ROW, nodes.database))])
        .lanes(view.servers().map(|id| lane("Service", id).spans(code::gaps(past, id))))
        .lanes(nodes.relay.filter(|_| view.config().uses_relay()).map(|id| lane("Relay", id)))
        .lanes(nodes.broker.map(|id| lane("Broker", id)))
        .lanes([lane("Consumer", nodes.consumer).spans(copy)])
        .messages(kinds.map(Kind::index))
}
