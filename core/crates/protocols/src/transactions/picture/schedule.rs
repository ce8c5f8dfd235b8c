//! The schedule: each client's steps in order, what they leave in the database, and the
//! dependencies between them.

use super::graph;
use super::rows::committed;
use super::steps::{self, Step};
use super::{COORDINATOR, LANES_MAX};
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use crate::transactions::View;
use crate::transactions::check::history::{Dependency, Entry};
use crate::transactions::check::isolation::Anomaly;
use crate::transactions::data::{Access, TxnId};
use crate::transactions::declare::{Control, Invariant};
use alloc::{format, vec};

/// So many columns of steps are shown.
const COLUMNS_MAX: usize = 6;

/// A step with its client, and the name of its cell: `T1-2` for the second step of T1.
struct Placed {
    step: Step,
    client: NodeId,
    name: String,
}

/// Whether two steps are so alike that their order is not worth a column.
fn are_alike(a: &Step, b: &Step) -> bool {
    let is_alike = match (&*a.detail, &*b.detail) {
        ("write", "write") => true,
        _ => a.chip.text == b.chip.text,
    };
    is_alike && [a, b].iter().all(|it| it.chip.fill == Fill::Held && it.effect.text.is_empty())
}

fn columns(view: &View, past: &Past) -> Vec<Vec<Placed>> {
    let mut columns: Vec<Vec<Placed>> = Vec::new();
    for step in steps::recent(past) {
        let txn = step.chip.colour;
        let Some(client) = view.checker().ledger.get(txn).map(|it| it.client) else { continue };
        let before = columns.iter().flatten().filter(|it| it.step.chip.colour == txn).count();
        let placed = Placed { step, client, name: format!("T{txn}-{}", before + 1) };
        let fits = |it: &Placed| it.client < client && are_alike(&it.step, &placed.step);
        match columns.last_mut().filter(|column| column.iter().all(fits)) {
            Some(column) => column.push(placed),
            None => columns.push(vec![placed]),
        }
    }
    columns
}

/// The cell in which a transaction read or wrote a key.
fn cell_of<'a>(
    view: &View,
    columns: &'a [Vec<Placed>],
    txn: TxnId,
    key: &str,
    role: Role,
) -> Option<&'a String> {
    let mut statements = view.checker().ledger.get(txn)?.steps.iter().map(|it| &it.access);
    let reads = |access: &Access| matches!(access, Access::Read(target) if target.covers(key));
    let place = match role {
        Role::FirstRead => statements.position(reads),
        Role::LastRead => statements.rposition(reads),
        Role::Write => statements.rposition(|it| it.written_key().is_some_and(|it| **it == *key)),
    }?;
    let mut own = columns.iter().flatten().filter(|it| it.step.chip.colour == txn);
    own.find(|it| it.step.statements > place as u64).map(|it| &it.name)
}

/// Which of a transaction's accesses to a key a dependency is about.
#[derive(Clone, Copy)]
enum Role {
    FirstRead,
    LastRead,
    Write,
}

fn arrow(
    view: &View,
    columns: &[Vec<Placed>],
    (from, to): (TxnId, TxnId),
    (dependency, key): (Dependency, &str),
) -> Option<Connector> {
    let (first, second) = match dependency {
        Dependency::WriteWrite => (Role::Write, Role::Write),
        Dependency::WriteRead => (Role::Write, Role::LastRead),
        Dependency::ReadWrite => (Role::FirstRead, Role::Write),
    };
    let start = cell_of(view, columns, from, key, first)?;
    let end = cell_of(view, columns, to, key, second)?;
    Some(Connector::new(start, end, Chip::outlined("")).named(format!("T{from}-T{to}")).straight())
}

/// The cycle of an anomaly in red, or else the dependencies between the latest transactions.
fn arrows(view: &View, columns: &[Vec<Placed>]) -> Vec<Connector> {
    let checker = view.checker();
    if let Some(anomaly) = checker.isolation.anomalies.last() {
        let links = anomaly.links.iter().take(COLUMNS_MAX);
        let mut arrows: Vec<Connector> = links
            .filter_map(|it| arrow(view, columns, (it.from, it.to), (it.dependency, &it.key)))
            .collect();
        arrows.iter_mut().for_each(|it| it.label.is_wrong = true);
        return arrows;
    }
    let [a, b] = graph::latest(view)[..] else { return Vec::new() };
    let between = |(first, second): (&Entry, &Entry)| {
        let (dependency, key) = checker.ledger.dependency(first, second)?;
        arrow(view, columns, (first.id, second.id), (dependency, key))
    };
    [(a, b), (b, a)].into_iter().filter_map(between).collect()
}

fn note(anomaly: &Anomaly, at: &str) -> Note {
    let text = match &anomaly.links[..] {
        [link] => format!("T{} read a write that never took effect.", link.to),
        [link, _] => format!("T{} and T{} must each come first.", link.from, link.to),
        _ => "No serial order exists.".to_string(),
    };
    Note::new(at, anomaly.name, text).wrong_if(true)
}

pub fn figure(view: &View, past: &Past) -> Figure {
    let mut earlier = columns(view, past);
    let columns = earlier.split_off(earlier.len().saturating_sub(COLUMNS_MAX));
    let is_commit = |it: &&Placed| it.step.effect.fill == Fill::Settled;
    let at_start = match earlier.iter().flatten().rfind(is_commit) {
        Some(commit) => commit.step.effect.clone(),
        None if earlier.is_empty() || view.checker().ledger.commits() == 0 => {
            Chip::settled(committed(view, &view.config().initial_rows()))
        }
        None => Chip::default(),
    };
    let anomaly = view.checker().isolation.anomalies.last();
    let last_commit = columns.iter().flatten().rfind(is_commit);
    // These anomalies damage the rows. With the others, only a reader is misled.
    let damage = last_commit.filter(|commit| {
        anomaly.is_some_and(|it| {
            matches!(it.check, Invariant::LostUpdate | Invariant::WriteSkew)
                && it.links.iter().any(|link| link.from == commit.step.chip.colour)
        })
    });
    let mut lead = Part::sequence((0..columns.len().max(1)).map(|_| Part::column()));
    for client in view.clients().take(LANES_MAX) {
        let own = || columns.iter().map(|column| column.iter().find(|it| it.client == client));
        let mut txns: Vec<TxnId> = own().flatten().map(|it| it.step.chip.colour).collect();
        txns.dedup();
        let names: Vec<String> = txns.iter().map(|txn| format!("T{txn}")).collect();
        let cell = |Placed { step, name, .. }: &Placed| {
            Part::cell(step.chip.clone()).named(name).subtitle(&step.detail)
        };
        let cells = own().map(|placed| placed.map_or_else(Part::column, cell));
        // A scenario's name for a doctor replaces the title, so the transactions go below it.
        let head = match view.config().doctors {
            0 if names.is_empty() => Part::frame("Client"),
            0 => Part::frame(names.join(", ")),
            _ => Part::frame("Doctor").subtitle(names.join(", ")),
        };
        lead = lead.lane(head.of(client).small(), cells);
    }
    let state =
        |chip: &Chip| if chip.text.is_empty() { Part::column() } else { chip.clone().into() };
    let effect = |place: usize| match columns.get(place).map(|column| &column[0]) {
        Some(commit) if last_commit.is_some_and(|it| it.name == commit.name) => {
            state(&commit.step.effect.clone().wrong_if(damage.is_some())).named("committed")
        }
        Some(other) if place > 0 || !other.step.effect.text.is_empty() => state(&other.step.effect),
        _ => state(&at_start).named("start"),
    };
    let head = Part::frame("Database").of(COORDINATOR).small();
    let lead = lead.lane(head, (0..).map(effect));
    let arrows = match view.config().control == Control::Locking && anomaly.is_none() {
        true => Vec::new(),
        false => arrows(view, &columns),
    };
    let at = match arrows.last() {
        _ if damage.is_some() => Some("committed".to_string()),
        arrow => arrow.map(|it| it.to.clone()),
    };
    let note = anomaly.zip(at).map(|(anomaly, at)| note(anomaly, &at));
    Figure::new("schedule", lead).arrows(arrows).notes(note)
}
