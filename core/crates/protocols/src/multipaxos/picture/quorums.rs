//! The figure `quorums`: the servers that are up, compared with the number that each phase needs.

use super::super::Role;
use super::super::message::Kind;
use super::{View, server};
use crate::common::pictures::operations;
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use alloc::format;

fn node(view: &View, id: NodeId) -> Part {
    let Some(server) = server(view, id) else { return Part::node(id, Chip::outlined("")) };
    let (fill, ballot, title) = match &server.role {
        Role::Follower(_) => (Fill::Held, server.promised.0, ""),
        Role::Preparing(preparing) => (Fill::Pending, preparing.ballot.0, "in phase 1"),
        Role::Leader(leading) => (Fill::Settled, leading.ballot.0, "Leader"),
    };
    let subtitle = if ballot == 0 { String::new() } else { format!("ballot {ballot}") };
    Part::node(id, Chip::new(fill, "").colour(ballot)).title(title).subtitle(subtitle)
}

/// A card with a solid dot for each server that is running.
fn phase(view: &View, number: u8, purpose: &str, needed: u16) -> Part {
    let running = view.servers().filter(|&id| view.is_running(id)).count();
    let (fill, verdict) = match running >= usize::from(needed) {
        true => (Fill::Outlined, "enough"),
        false => (Fill::Pending, "too few"),
    };
    let chip = Chip::new(fill, format!("Phase {number}: {purpose}"));
    Part::tally(chip, view.servers().map(|id| view.is_running(id)))
        .subtitle(format!("needs {needed}, has {running} running: {verdict}"))
        .named(format!("phase-{number}"))
        .as_wide_as("Phase 2: choose a command")
        .large()
}

pub(super) fn figure(view: &View) -> Figure {
    let (promises, acceptances) = view.config().quorums(view.kernel().servers);
    let phases = Part::column().with(phase(view, 1, "elect a leader", promises)).with(phase(
        view,
        2,
        "choose a command",
        acceptances,
    ));
    let lead = Part::flow()
        .with(Part::across().with_all(view.clients().map(|id| operations::client(view, id))))
        .with(Part::ring().with_all(view.servers().map(|id| node(view, id))))
        .with(phases);
    Figure::new("quorums", lead).quiet([Kind::Accept, Kind::Accepted].map(Kind::index)).linger(0)
}
