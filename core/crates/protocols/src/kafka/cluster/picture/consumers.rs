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
    let state = consumer(view, id).map_or_default(|it| match it.backlog.first() {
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
    let cells = chips.into_iter().map(|chip| Part::cell(chip).small());
    let generation = consumer(view, id).filter(|it| !it.cursors.is_empty());
    let generation = generation.map(|it| format!("gen {}", it.subscription.generation));
    let generation = generation.map(|it| Part::text(it).named(format!("{}-gen", view.name(id))));
    let contents: Vec<Part> = generation.into_iter().chain(cells).collect();
    let frame = Part::frame("Consumer").of(id).small().subtitle(state);
    frame.with_all((!contents.is_empty()).then(|| Part::row().with_all(contents)))
}

/// An arrow from each partition to every consumer that believes it owns it. It is dotted if the
/// network keeps the consumer from the partition's leader.
pub(super) fn arrows(view: &View) -> Vec<Connector> {
    let links = &view.kernel().links;
    let arrow = |id, log: LogId| {
        let leader = leader_of(view, log).map(|(leader, _)| leader);
        let is_cut = |leader| !(links.connected(leader, id) && links.connected(id, leader));
        let label = match leader.is_some_and(is_cut) {
            true => Chip::faulty("cut off"),
            false if is_superseded(view, id, log) => Chip::pending(""),
            false => Chip::outlined(""),
        };
        let is_live = label.fill == Fill::Outlined;
        let arrow = Connector::new(log.to_string(), id, label.colour(colour(log))).bold_if(is_live);
        match leader {
            Some(leader) => arrow.carries(leader, id).only([Kind::Polled.index()]),
            None => arrow,
        }
    };
    view.services().flat_map(|id| owned(view, id).map(move |log| arrow(id, log))).collect()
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
