//! The figure `slots`: each server's latest slots, and how far the leader is in each phase.

use super::super::declare::Invariant;
use super::super::{Ballot, Role};
use super::{GAP, View, server, tail};
use crate::common::pictures::log_strips::Logs;
use crate::common::pictures::operations;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// With more servers than this, the slots are drawn small so that they fit.
const LARGE_SERVERS_MAX: u16 = 3;

fn ballot(role: &Role) -> Option<Ballot> {
    match role {
        Role::Follower(_) => None,
        Role::Preparing(preparing) => Some(preparing.ballot),
        Role::Leader(leading) => Some(leading.ballot),
    }
}

/// The proposer or leader with the highest ballot.
fn newest<'a>(view: &'a View) -> Option<(NodeId, &'a Role)> {
    let roles = view.servers().filter_map(|id| Some((id, &server(view, id)?.role)));
    roles.filter(|(_, role)| ballot(role).is_some()).max_by_key(|(_, role)| ballot(role))
}

fn server_part(view: &View, logs: &Logs, id: NodeId) -> Part {
    let strip = logs.strip(id, |slot| {
        let is_wrong = view.violations().iter().any(|it| it.cells.contains(&(id, slot)));
        let chip = logs.entry(id, slot).cloned().map(|chip| chip.wrong_if(is_wrong));
        let cell = logs.cell(id, slot, chip);
        if view.kernel().servers <= LARGE_SERVERS_MAX { cell.large() } else { cell }
    });
    let frame = |title| Part::frame(title).of(id).flush().with(strip);
    let Some(own) = server(view, id) else { return frame("Server") };
    let subtitle = match (ballot(&own.role).unwrap_or(own.promised), own.applied) {
        (Ballot::NONE, _) => String::new(),
        (Ballot(ballot), 0) => format!("ballot {ballot}"),
        (Ballot(ballot), slot) => format!("ballot {ballot}, executed up to {slot}"),
    };
    match own.role {
        Role::Follower(_) => frame("Acceptor"),
        Role::Preparing(_) => frame("Proposer"),
        Role::Leader(_) => frame("Leader").marked_if(true),
    }
    .subtitle(subtitle)
}

/// The quorum tally of the server with the highest ballot, with a dot for each acceptor.
fn quorum(view: &View) -> Part {
    let servers = view.kernel().servers;
    let (promises, acceptances) = view.config().quorums(servers);
    let role = newest(view).map(|(_, role)| role);
    let nobody = alloc::vec![false; servers.into()];
    let (title, votes) = match role {
        Some(Role::Leader(leading)) => match leading.open.iter().next() {
            Some((slot, proposal)) => (format!("Phase 2, slot {slot}"), proposal.accepted.clone()),
            None => ("Phase 2".to_string(), nobody),
        },
        Some(Role::Preparing(it)) => {
            ("Phase 1".into(), it.said.iter().map(Option::is_some).collect())
        }
        _ => ("Phase 1".to_string(), nobody),
    };
    let needs = match role {
        Some(Role::Leader(_)) => format!("needs {acceptances} of {servers} acceptances"),
        _ => format!("needs {promises} of {servers} promises"),
    };
    let chip = Chip::outlined(title).colour(role.and_then(ballot).map_or_default(|it| it.0));
    Part::tally(chip, votes).subtitle(needs).named("quorum")
}

/// Explains a slot that holds up those after it, or the no-op that fills it.
fn gap_note(view: &View, logs: &Logs) -> Option<Note> {
    if let Some((id, Role::Leader(leading))) = newest(view) {
        let (&slot, proposal) = leading.open.iter().next()?;
        let own = server(view, id)?;
        if proposal.value.request().is_none() {
            let title = format!("A no-op fills slot {slot}");
            return Some(Note::new(logs.name(id, slot), title, "Later slots can then execute."));
        }
        own.log.chosen(own.log.last()).filter(|_| own.log.last() > slot)?;
    }
    view.servers().find_map(|id| {
        let slot = server(view, id)?.applied + 1;
        logs.entry(id, slot).filter(|chip| chip.text == GAP)?;
        let title = format!("Slot {slot} is a gap");
        Some(Note::new(logs.name(id, slot), title, "Later slots cannot execute yet."))
    })
}

/// Explains a slot whose chosen value is being replaced.
fn violation_note(view: &View, logs: &Logs) -> Option<Note> {
    let (violation, text) = view.violations().iter().rev().find_map(|violation| {
        let text = match Invariant::at(violation.check)? {
            Invariant::Agreement => "Two different values are chosen.",
            Invariant::P2b => "Another value is already chosen.",
            _ => return None,
        };
        Some((violation, text))
    })?;
    let &(id, slot) = violation.cells.last()?;
    Some(Note::new(logs.name(id, slot), format!("Conflict in slot {slot}"), text).wrong_if(true))
}

pub(super) fn figure(view: &View, past: &Past) -> Figure {
    let logs = Logs::new(view, past, (4, "slot"), |id| tail(view, id));
    let clients = view.clients().map(|id| operations::client(view, id));
    let lead = Part::flow()
        .spaced_for("put x 10")
        .with(Part::across().with_all(clients))
        .with(Part::column().with_all(view.servers().map(|id| server_part(view, &logs, id))))
        .with(quorum(view).optional());
    Figure::new("slots", lead)
        .linger(0)
        .notes(violation_note(view, &logs).or_else(|| gap_note(view, &logs)))
}
