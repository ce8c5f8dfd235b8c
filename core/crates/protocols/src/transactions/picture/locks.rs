//! The locks: an arrow from each row to the transactions that hold it, and from each waiting
//! transaction to the row that it wants. A deadlock is a cycle of these arrows.

use super::rows::keys;
use super::{COORDINATOR, chip, server, steps};
use crate::common::checks::remains::with_state;
use crate::common::pictures::violations::is_violated;
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use crate::transactions::data::{Access, INITIAL, Target, TxnId, Version, shard_of};
use crate::transactions::declare::{Control, Invariant};
use crate::transactions::shard::Participant;
use crate::transactions::{Node, View};
use alloc::format;

/// A shard shows so many rows.
const ROWS_MAX: usize = 4;
/// More arrows than this could not be followed.
const ARROWS_MAX: usize = 12;

fn row_name(key: &str) -> String {
    format!("row-{key}")
}

fn keys_on(view: &View, id: NodeId) -> impl Iterator<Item = Text> {
    let shards = view.kernel().servers;
    keys(view).into_iter().filter(move |key| shard_of(key, shards) == id).take(ROWS_MAX)
}

fn participants<'a>(view: &'a View, id: NodeId) -> &'a [Participant] {
    server(view, id).map_or(&[], |it| &it.shard.participants)
}

/// A row's committed value, or the one that is about to replace it.
fn row(view: &View, id: NodeId, key: &str) -> Part {
    // A shard that has lost records may no longer have what was committed.
    let left = view
        .has_lost_records(id)
        .then(|| with_state(view, id, |it| it.server()?.shard.store.latest_of(key).cloned()));
    let committed = match &left {
        Some(left) => left.as_ref(),
        None => view.checker().rows.iter().find(|row| *row.key == *key),
    };
    let value = committed.map_or("none", Version::shown);
    let mut writes = participants(view, id).iter().flat_map(|it| &it.footprint.writes);
    let cell = match writes.find(|write| *write.key == *key) {
        Some(write) => {
            let chip = chip(Fill::Pending, format!("{key} = {}", write.shown()), write.writer);
            Part::cell(chip).subtitle(format!("was {value}"))
        }
        None => {
            let writer = committed.map_or(INITIAL, |row| row.writer);
            Part::cell(chip(Fill::Settled, format!("{key} = {value}"), writer))
        }
    };
    cell.named(row_name(key)).as_wide_as("x = 100")
}

fn shard(view: &View, id: NodeId) -> Part {
    let role = if view.kernel().servers > 1 { "Shard" } else { "Database" };
    let reported = server(view, id).map_or(&[][..], |it| &it.shard.reported).iter().take(3);
    let reported: Vec<_> =
        reported.map(|it| format!("T{}→T{}", it.waiter.id, it.blocker.id)).collect();
    let subtitle = match participants(view, id).iter().find(|it| it.is_prepared) {
        _ if !reported.is_empty() => format!("reports: {}", reported.join(", ")),
        Some(prepared) => format!("T{} is prepared", prepared.txn.id),
        None => String::new(),
    };
    let rows = keys_on(view, id).map(|key| row(view, id, &key));
    Part::frame(role).of(id).subtitle(subtitle).with(Part::across().with_all(rows))
}

fn transaction(view: &View, id: NodeId) -> Part {
    let client = view.process(id).and_then(Node::client);
    let Some((client, txn)) = client.and_then(|it| Some((it, it.transaction.as_ref()?.txn))) else {
        return Part::frame("Client").of(id).with(Chip::plain("idle"));
    };
    let step = match steps::latest(view, client) {
        Some(step) if step.chip.fill == Fill::Pending => Part::cell(step.chip),
        Some(step) => Part::cell(step.chip).subtitle(step.detail),
        None => Part::cell(chip(Fill::Held, "running", txn.id)),
    };
    let age = if txn.age == txn.id { String::new() } else { format!("as old as T{}", txn.age) };
    Part::frame(format!("T{}", txn.id)).of(id).subtitle(age).with(step.as_wide_as("running"))
}

fn is_stuck(view: &View) -> bool {
    is_violated(view, Invariant::DeadlockEnds)
}

/// The transactions that are in a deadlock.
fn deadlocked(view: &View) -> Vec<TxnId> {
    let deadlocks = &view.checker().deadlocks;
    let edges = deadlocks.edges.iter().take(ARROWS_MAX).filter(|it| deadlocks.is_in_cycle(it));
    let mut ids: Vec<TxnId> = edges.map(|it| it.waiter.id).collect();
    ids.sort_unstable();
    ids.dedup();
    ids
}

/// What ties a transaction to a row: the lock that it holds, and its wait.
fn ties(view: &View, it: &Participant, key: &str, cycle: &[TxnId]) -> Vec<Connector> {
    let (id, footprint, is_in_cycle) = (it.txn.id, &it.footprint, cycle.contains(&it.txn.id));
    let label = |fill, text| chip(fill, text, id).wrong_if(is_in_cycle && is_stuck(view));
    let is_reserved = it.reserved.as_ref().is_some_and(|it| it.subject() == key);
    let held = match footprint.reads.iter().find(|target| target.covers(key)) {
        _ if is_reserved || footprint.has_written(key) => Some("locked by"),
        _ if view.config().control != Control::Locking => None,
        Some(Target::Key(_)) => Some("shared lock"),
        Some(Target::Range(_)) => Some("range lock"),
        None => None,
    };
    let is_wanted = it.wait.as_ref().is_some_and(|wait| match &wait.lock {
        Access::Read(Target::Range(_)) if view.kernel().servers == 1 => {
            let others = participants(view, COORDINATOR).iter().filter(|it| it.txn.id != id);
            others.into_iter().any(|it| it.footprint.has_written(key))
        }
        Access::Read(target) => target.covers(key),
        write => write.subject() == key,
    });
    let (row, client) = (row_name(key), it.txn.client);
    let held = held.map(|text| Connector::new(&row, client, label(Fill::Held, text)));
    let wait = is_wanted.then(|| Connector::new(client, &row, label(Fill::Pending, "waits for")));
    let held = held.map(|arrow| arrow.named(format!("T{id}-holds-{key}")));
    let wait = wait.map(|arrow| arrow.named(format!("T{id}-wants-{key}")));
    held.into_iter().chain(wait).map(|arrow| arrow.bold_if(is_in_cycle)).collect()
}

fn arrows(view: &View, cycle: &[TxnId]) -> Vec<Connector> {
    let mut arrows = Vec::new();
    for id in view.servers() {
        for key in keys_on(view, id) {
            let own = participants(view, id).iter().take(ARROWS_MAX);
            arrows.extend(own.flat_map(|it| ties(view, it, &key, cycle)));
        }
    }
    // The central detector may still believe in a wait that has ended.
    let edges = &view.checker().deadlocks.edges;
    let reported = server(view, COORDINATOR).into_iter().flat_map(|it| &it.shard.reported);
    let stale = reported.filter(|edge| edges.iter().all(|it| it.ticket != edge.ticket));
    arrows.extend(stale.filter(|it| it.waiter.client != it.blocker.client).map(|edge| {
        Connector::new(edge.waiter.client, edge.blocker.client, Chip::pending("stale report"))
    }));
    arrows.truncate(ARROWS_MAX);
    arrows
}

pub fn figure(view: &View) -> Figure {
    let (cycle, mut clients) = (deadlocked(view), view.clients().map(|id| transaction(view, id)));
    let lead = if view.kernel().servers == 1 {
        let (first, database) = (clients.next(), shard(view, COORDINATOR));
        let lead = Part::flow().spaced_for("locked by").with_all(first).with(database);
        lead.with(Part::across().with_all(clients))
    } else {
        // Shards and clients alternate in a loop, so that the usual deadlock goes once around it.
        let pairs = view.servers().flat_map(|id| [Some(shard(view, id)), clients.next()]);
        let mut out: Vec<Part> = pairs.flatten().collect();
        out.extend(clients);
        let back = out.split_off(out.len().div_ceil(2));
        let side = || Part::flow().spaced_for("locked by").keep_order();
        let sides = [side().with_all(out), side().with_all(back.into_iter().rev())];
        Part::across().spaced_for("locked by").keep_order().with_all(sides)
    };
    let victim = cycle.last().and_then(|id| view.checker().ledger.get(*id));
    let note = victim.map(|entry| {
        let title = if is_stuck(view) { "Undetected deadlock" } else { "Deadlock" };
        Note::new(entry.client, title, "").wrong_if(is_stuck(view))
    });
    Figure::new("locks", lead).arrows(arrows(view, &cycle)).notes(note).linger(1)
}
