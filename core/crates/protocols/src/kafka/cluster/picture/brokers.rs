//! The brokers in the pipeline, each with the partitions that it leads.

use super::super::check::Ledger;
use super::super::{LogId, Node, Stamp, coordinator, leader_of};
use super::{PARTITIONS_MAX, View, colour, numbered, partitions};
use crate::common::pictures::text::counted;
use crate::common::pictures::violations::{is_violated, violation_of};
use crate::kafka::declare::Invariant;
use crate::kit::figure::{Direction, Note, Part};
use crate::kit::*;
use alloc::format;

/// How many of its latest records a partition shows.
const RECORDS_MAX: u64 = 5;

fn end(view: &View, ledger: &Ledger) -> u64 {
    let appended = leader_of(view, ledger.log).map_or_default(|(_, it)| it.log.last_index());
    appended.max(ledger.records.len() as u64)
}

/// The record at an offset: a committed one, or else one that only the leader is known to have.
pub(super) fn record(view: &View, ledger: &Ledger, offset: u64) -> Option<Chip> {
    let has_group = view.config().has_group;
    let (fill, entry) = match ledger.records.get(offset as usize) {
        Some((entry, _)) if has_group && offset >= ledger.processed => (Fill::Held, entry),
        Some((entry, _)) => (Fill::Settled, entry),
        None => (Fill::Pending, leader_of(view, ledger.log)?.1.log.get(offset + 1)?),
    };
    let text = numbered(&entry.command.as_ref()?.1, Stamp::of(entry).filter(|_| !has_group));
    let is_wrong = view.checker().culprits.iter().any(|it| (it.1, it.2) == (ledger.log, offset));
    Some(Chip::new(fill, text).colour(colour(ledger.log)).wrong_if(is_wrong))
}

/// The name of a record's cell, such as `p0-2`, or that of its partition if it is not drawn.
pub(super) fn record_name(view: &View, ledger: &Ledger, offset: u64) -> String {
    let end = end(view, ledger);
    match (end.saturating_sub(RECORDS_MAX)..end).contains(&offset) {
        true => format!("{}-{offset}", ledger.log),
        false => ledger.log.to_string(),
    }
}

/// The sequence number that a partition's leader expects next, if it has one producer.
fn expectation(view: &View, log: LogId) -> Option<String> {
    let replicas = view.process(leader_of(view, log)?.0)?.replicas();
    let batches = &replicas.iter().find(|it| it.log == log)?.leader.as_ref()?.sequences.batches;
    let next = batches.last().map_or_default(|(stamp, _)| stamp.sequence.wrapping_add(1));
    (view.clients().count() == 1).then(|| format!("expects #{next}"))
}

fn partition(view: &View, ledger: &Ledger) -> Part {
    let (log, end, has_group) = (ledger.log, end(view, ledger), view.config().has_group);
    let first = end.saturating_sub(RECORDS_MAX);
    let cell = |offset| {
        let cell =
            Part::cell(record(view, ledger, offset)?).named(record_name(view, ledger, offset));
        Some(if has_group { cell } else { cell.subtitle(format!("offset {offset}")) })
    };
    let committed = ledger.group_offset.clamp(first, end);
    let marker =
        Part::marker(format!("offset {}", ledger.group_offset)).named(format!("{log}-offset"));
    let expected = expectation(view, log).filter(|_| !has_group).unwrap_or_default();
    let heading = Part::heading(log).subtitle(expected).chip(Chip::plain("").colour(colour(log)));
    let strip = Part::strip()
        .named(log)
        .direction(Direction::Flow)
        .chip(Chip::plain(if has_group { "" } else { "empty" }))
        .slots(3)
        .with_all((first > 0).then(|| Part::text(format!("+{first}"))))
        .with_all((first..committed).filter_map(cell))
        .with_all(has_group.then_some(marker))
        .with_all((committed..end).filter_map(cell));
    Part::flow().with(heading).with(strip)
}

/// The state of the group, if this broker is its coordinator.
fn group(view: &View, id: NodeId) -> Option<Part> {
    let Node::Server(server) = view.process(id)? else { return None };
    let group = server.coordinator()?;
    let absent =
        group.members.iter().filter(|it| !it.is_waiting).map(|it| it.subscription.consumer);
    let cell = match (group.phase, view.list(absent)) {
        (coordinator::Phase::Stable, _) => {
            Part::cell(Chip::outlined(format!("gen {}", group.generation)))
        }
        (_, absent) if absent.is_empty() => Part::cell(Chip::pending("rebalance")),
        (_, absent) => {
            Part::cell(Chip::pending("rebalance")).subtitle(format!("waits for {absent}"))
        }
    };
    Some(cell.small().title("Coordinator").named("group"))
}

pub(super) fn part(view: &View, brokers: &[NodeId]) -> Part {
    let led_by = |leader: Option<NodeId>| -> Vec<Part> {
        let shown = partitions(view).take(PARTITIONS_MAX);
        let own = shown.filter(|it| leader_of(view, it.log).map(|it| it.0) == leader);
        own.map(|ledger| partition(view, ledger)).collect()
    };
    let broker = |id| {
        let frame = Part::frame("Broker").of(id).small();
        let led = Some(led_by(Some(id))).filter(|it| !it.is_empty());
        frame.with_all(led.map(|it| Part::across().flush().with_all(it))).with_all(group(view, id))
    };
    let leaderless = Some(led_by(None)).filter(|it| !it.is_empty());
    let leaderless = leaderless
        .map(|it| Part::area("No leader").small().direction(Direction::Across).with_all(it));
    let more = partitions(view).count().saturating_sub(PARTITIONS_MAX);
    Part::across()
        .with_all(brokers.iter().copied().map(broker))
        .with_all(leaderless)
        .with_all((more > 0).then(|| Part::text(format!("+{}", counted(more, "partition")))))
}

pub(super) fn violation(view: &View) -> Option<Note> {
    let blamed = view.checker().culprits.iter().find_map(|&(check, log, offset)| {
        let ledger = view.checker().find(log).filter(|_| is_violated(view, check))?;
        let record = record(view, ledger, offset)?.text;
        let (title, text) = match check {
            Invariant::NoDuplicates => {
                ("Stored twice", format!("{record} was already in the log."))
            }
            Invariant::KeyOrder => {
                ("Out of order", "A record has overtaken one with the same key.".into())
            }
            Invariant::NoSkips => ("Skipped", format!("Nobody has processed {record}.")),
            _ => return None,
        };
        Some(Note::new(record_name(view, ledger, offset), title, text))
    });
    let stuck = || {
        is_violated(view, Invariant::RebalanceEnds)
            .then(|| Note::new("group", "The rebalance is stuck", ""))
    };
    let rewound = || {
        let log = view.evidence(violation_of(view, Invariant::OffsetsAdvance)?).keys.first()?;
        Some(Note::new(format!("{log}-offset"), "The offset went back", ""))
    };
    blamed.or_else(stuck).or_else(rewound).map(|note| note.wrong_if(true))
}
