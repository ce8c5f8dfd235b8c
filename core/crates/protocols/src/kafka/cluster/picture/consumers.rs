//! The consumers in the pipeline, and the partitions that each believes it owns.

use super::super::consumer::{Consumer, Phase};
use super::super::{LogId, Node, leader_of};
use super::{View, brokers, colour, text_of};
use crate::kafka::message::Kind;
use crate::kit::figure::{Connector, Note, Part};
use crate::kit::*;
use alloc::format;

/// How many records a consumer shows, taken from the last `DELIVERIES_SEARCHED` deliveries.
const DELIVERIES_SHOWN: usize = 3;
const DELIVERIES_SEARCHED: usize = 100;

fn consumer<'a>(view: &'a View, id: NodeId) -> Option<&'a Consumer> {
    if let Node::Consumer(consumer) = view.process(id)? { Some(consumer) } else { None }
}

pub(super) fn owned<'a>(view: &'a View, id: NodeId) -> impl Iterator<Item = LogId> + use<'a> {
    consumer(view, id).into_iter().flat_map(|it| &it.cursors).map(|cursor| cursor.log)
}

/// The latest records that have been processed, newest first.
fn deliveries<'a>(view: &View<'a>) -> impl Iterator<Item = &'a (NodeId, LogId, u64)> {
    view.checker().deliveries.iter().rev().take(DELIVERIES_SEARCHED)
}

pub(super) fn part(view: &View, id: NodeId) -> Part {
    let state = consumer(view, id).map_or(String::new(), |it| match it.backlog.first() {
        Some(_) => "works".into(),
        None if it.phase == Phase::Consuming && it.cursors.is_empty() => "stands by".into(),
        None if it.phase == Phase::Consuming => "polls".into(),
        None if it.phase == Phase::Revoking => "commits".into(),
        None => it.state().row().name.to_string(),
    });
    let done = deliveries(view).filter(|it| it.0 == id).take(DELIVERIES_SHOWN);
    let done = done.filter_map(|it| brokers::record(view, view.checker().find(it.1)?, it.2));
    let mut chips: Vec<Chip> = done.collect();
    chips.reverse();
    let current = consumer(view, id).and_then(|it| it.backlog.first());
    chips.extend(current.map(|(log, entry)| Chip::pending(text_of(entry)).colour(colour(*log))));
    let cells = Part::row().with_all(chips.iter().map(|chip| Part::cell(chip.clone()).small()));
    let frame = Part::frame("Consumer").of(id).small().subtitle(state);
    frame.with_all((!chips.is_empty()).then_some(cells))
}

/// An arrow from each partition to every consumer that believes it owns it.
pub(super) fn arrows(view: &View) -> Vec<Connector> {
    let mut arrows = Vec::new();
    for id in view.services() {
        let generation = consumer(view, id).map_or(0, |it| it.subscription.generation);
        for log in owned(view, id) {
            let is_stale = is_superseded(view, id, log);
            let fill = if is_stale { Fill::Pending } else { Fill::Outlined };
            let label = Chip::new(fill, format!("gen {generation}")).colour(colour(log));
            let arrow = Connector::new(log.to_string(), id, label).bold_if(!is_stale);
            arrows.push(match leader_of(view, log) {
                Some((leader, _)) => arrow.carries(leader, id).only([Kind::Polled.index()]),
                None => arrow,
            });
        }
    }
    arrows
}

/// Whether another consumer has this partition from a later generation.
fn is_superseded(view: &View, id: NodeId, log: LogId) -> bool {
    let generation = |id| consumer(view, id).map(|it| it.subscription.generation);
    let mut owners = view.services().filter(|&other| owned(view, other).any(|it| it == log));
    owners.any(|other| generation(other) > generation(id))
}

/// Points out a zombie, or a record that has just been processed again.
pub(super) fn remark(view: &View) -> Option<Note> {
    let zombie = view.services().find_map(|id| {
        owned(view, id).any(|log| is_superseded(view, id, log)).then(|| Note::new(id, "Zombie", ""))
    });
    zombie.or_else(|| {
        let &(_, log, offset) = deliveries(view).next()?;
        deliveries(view).skip(1).find(|it| (it.1, it.2) == (log, offset))?;
        let at = brokers::record_name(view, view.checker().find(log)?, offset);
        Some(Note::new(at, "Processed again", ""))
    })
}
