//! The graph: an anomaly's cycle if there is one, or else the waits or the dependencies of the
//! clients' latest transactions.

use super::{COORDINATOR, chip, server};
use crate::kit::*;
use crate::transactions::View;
use crate::transactions::check::history::{Dependency, Entry, Fate};
use crate::transactions::check::isolation::Anomaly;
use crate::transactions::data::TxnId;
use crate::transactions::declare::{Control, Invariant};
use crate::transactions::waits::Edge;
use alloc::format;

/// The most vertices that a graph can show.
const VERTICES_MAX: usize = 12;
/// A client's latest transaction is looked for among so many.
const RECENT_MAX: usize = 100;

pub fn graph(view: &View) -> Graph {
    let checker = view.checker();
    let is_deadlocked = checker.deadlocks.edges.iter().any(|it| checker.deadlocks.is_in_cycle(it));
    match checker.isolation.anomalies.last() {
        Some(anomaly) if !is_deadlocked => cycle(view, anomaly),
        None if !is_deadlocked && view.config().control != Control::Locking => dependencies(view),
        _ => waits(view),
    }
}

/// Each client's latest transaction, in the order of the clients.
pub fn latest<'a>(view: &View<'a>) -> Vec<&'a Entry> {
    let entries = &view.checker().ledger.entries;
    let of = |client| entries.iter().rev().take(RECENT_MAX).find(|it| it.client == client);
    view.clients().take(VERTICES_MAX).filter_map(of).collect()
}

fn vertex(view: &View, id: TxnId) -> Chip {
    match view.checker().ledger.get(id).map(|entry| entry.fate) {
        Some(Fate::Committed(_)) => chip(Fill::Settled, format!("T{id}"), id),
        Some(Fate::Running) => chip(Fill::Held, format!("T{id}"), id),
        _ => chip(Fill::Outlined, format!("T{id} aborted"), id),
    }
}

/// The place of a transaction's vertex, which is added if it is missing.
fn place(view: &View, graph: &mut Graph, id: TxnId) -> usize {
    graph.vertices.iter().position(|vertex| vertex.colour == id).unwrap_or_else(|| {
        graph.vertices.push(vertex(view, id));
        graph.vertices.len() - 1
    })
}

fn connect(view: &View, mut graph: Graph, ends: [TxnId; 2], label: Chip, is_bold: bool) -> Graph {
    let [from, to] = ends.map(|id| place(view, &mut graph, id));
    graph.edge(from, to, label, is_bold)
}

fn label(dependency: Dependency, key: &str) -> Chip {
    let kind = match dependency {
        Dependency::WriteWrite => "ww",
        Dependency::WriteRead => "wr",
        Dependency::ReadWrite => "rw",
    };
    Chip::plain(format!("{kind} {key}"))
}

fn cycle(view: &View, anomaly: &Anomaly) -> Graph {
    let subtitle = match anomaly.links.len() {
        1 => "a write that never took effect",
        _ => "no serial order exists",
    };
    let mut graph = Graph::new(anomaly.name, subtitle);
    // A long cycle is drawn without its middle.
    let skipped = VERTICES_MAX / 2 - 1..anomaly.links.len().saturating_sub(VERTICES_MAX / 2 - 1);
    let is_long = anomaly.links.len() > VERTICES_MAX;
    let links = anomaly.links.iter().enumerate();
    if is_long {
        let ends = [anomaly.links[skipped.start].from, anomaly.links[skipped.end].from];
        let label = Chip::plain(format!("{} edges", skipped.len())).wrong_if(true);
        graph = connect(view, graph, ends, label, true);
    }
    for (_, link) in links.filter(|(place, _)| !is_long || !skipped.contains(place)) {
        let label = label(link.dependency, &link.key).wrong_if(true);
        graph = connect(view, graph, [link.from, link.to], label, true);
    }
    graph
}

fn dependencies(view: &View) -> Graph {
    let (entries, ledger) = (latest(view), &view.checker().ledger);
    // Among many transactions only the read-write conflicts are drawn, which every cycle needs.
    let is_crowded = entries.len() > 2;
    let title = if is_crowded { "Conflicts" } else { "Dependencies" };
    let mut graph = Graph::new(title, "an arrow means “must come before”")
        .vertices(entries.iter().map(|entry| vertex(view, entry.id)));
    for (from, first) in entries.iter().enumerate() {
        for (to, second) in entries.iter().enumerate().filter(|(to, _)| *to != from) {
            let dependency = ledger
                .dependency(first, second)
                .filter(|(it, _)| !is_crowded || *it == Dependency::ReadWrite);
            let Some(mut label) = dependency.map(|(it, key)| label(it, key)) else { continue };
            if first.commit().and(second.commit()).is_none() {
                label.fill = Fill::Pending;
            }
            graph = graph.edge(from, to, label, false);
        }
    }
    graph
}

/// The true edges, and dashed those that only the central detector still believes in.
fn waits(view: &View) -> Graph {
    let deadlocks = &view.checker().deadlocks;
    let is_stuck = view.violations().iter().any(|it| it.check == Invariant::DeadlockEnds.index());
    let mut graph = Graph::new("Wait-for graph", "a cycle is a deadlock")
        .vertices(latest(view).iter().map(|entry| vertex(view, entry.id)));
    let ends = |edge: &Edge| [edge.waiter.id, edge.blocker.id];
    for edge in deadlocks.edges.iter().take(VERTICES_MAX * VERTICES_MAX) {
        let participants = server(view, edge.ticket.shard).into_iter();
        let mut waits = participants.flat_map(|it| &it.shard.participants).flat_map(|it| &it.wait);
        let wait = waits.find(|wait| wait.ticket == edge.ticket);
        let mut text = wait.map(|wait| wait.access.subject()).unwrap_or_default();
        if view.kernel().servers > 1 {
            text += &format!(" on {}", view.name(edge.ticket.shard));
        }
        let is_in_cycle = deadlocks.is_in_cycle(edge);
        // The short edges among many transactions have no room for a label.
        if graph.vertices.len() > 2 {
            let (id, wanted) = (edge.waiter.id, core::mem::take(&mut text));
            let waiter = place(view, &mut graph, id);
            if graph.vertices.len() <= 4 {
                graph.vertices[waiter] = chip(Fill::Pending, format!("T{id}: {wanted}"), id);
            }
        }
        let label = Chip::plain(text).wrong_if(is_stuck && is_in_cycle);
        graph = connect(view, graph, ends(edge), label, is_in_cycle);
    }
    let reported = server(view, COORDINATOR).into_iter().flat_map(|it| &it.shard.reported);
    for edge in reported.take(VERTICES_MAX) {
        if deadlocks.edges.iter().all(|it| it.ticket != edge.ticket) {
            graph = connect(view, graph, ends(edge), Chip::pending("stale report"), false);
        }
    }
    graph
}
