//! The figure `leases`: how long a leader relies on its lease and how long the acceptors grant it,
//! drawn in true time above the clients' operations.

use super::super::declare::Invariant;
use super::super::{Ballot, Role, Server};
use super::{View, server};
use crate::common::pictures::violations::violation_of;
use crate::kit::figure::{Figure, Note, PartName};
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// The lease that a leader counts on, and the one that an acceptor has granted. A note's text is
/// the virtual time at which the lease ends, because no event marks that moment.
const LEASES: [&str; 2] = [HELD, "lease granted"];
const HELD: &str = "lease held";

/// The ballot of a leader's lease, and when it ends by the leader's own clock.
fn held_lease(view: &View, server: &Server) -> Option<(u64, u64)> {
    let Role::Leader(leading) = &server.role else { return None };
    // The lease lasts while every phase-1 quorum includes an acceptor whose grant is still valid.
    let promises = view.config().quorums(view.kernel().servers).0;
    let mut ends_us = leading.leases_us.clone();
    ends_us.order();
    Some((leading.ballot.0, *ends_us.get(usize::from(promises).checked_sub(1)?)?))
}

pub(super) fn observe(view: &View, id: NodeId, history: &mut History) {
    let server = server(view, id);
    let held = server.and_then(|server| held_lease(view, server));
    let granted = server.filter(|_| held.is_none()).map(|it| (it.lease.1.0, it.lease.0));
    let clock = &view.kernel().node(id).clock;
    for (track, lease) in LEASES.into_iter().zip([held, granted]) {
        let lasting = lease.filter(|(_, until_us)| *until_us > view.clocks_us(id).0);
        let note = lasting.map(|(ballot, until_us)| {
            let end_us = if clock.is_stopped() { u64::MAX } else { clock.due_us(until_us) };
            Chip::plain(end_us).colour(ballot)
        });
        history.state(track, id, note);
    }
}

fn counts_on_lease(view: &View, id: NodeId) -> String {
    format!("{}'s lease", view.name(id))
}

/// A server's leases in true time, with renewals joined into one bar.
fn lease_lane(view: &View, past: &Past, id: NodeId) -> Lane {
    let mut bars: Vec<Span> = Vec::new();
    for track in LEASES {
        for note in past.spans(track, id) {
            let end_us = note.chip.text.parse::<u64>().ok().filter(|end_us| *end_us != u64::MAX);
            let to_us = end_us.into_iter().chain(note.to_us).min();
            let text = match Ballot(note.chip.colour).owner(view.kernel().servers) {
                _ if track == HELD => counts_on_lease(view, id),
                Some(leader) => format!("granted to {}", view.name(leader)),
                None => "waits out a lease".to_string(),
            };
            let fill = if track == HELD { Fill::Held } else { Fill::Outlined };
            let chip = Chip::new(fill, text).colour(note.chip.colour);
            match bars.last_mut() {
                Some(bar) if bar.chip == chip && bar.to_us == Some(note.from_us) => {
                    bar.to_us = to_us;
                }
                _ => bars.push(Span::new(note.from_us, to_us, chip)),
            }
        }
    }
    bars.order_by_key(|bar| bar.from_us);
    Lane::of(view, id).spans(bars)
}

/// Points at a leader that still relies on its lease although another has taken over.
fn note(view: &View) -> Option<Note> {
    let leases =
        || view.servers().filter_map(|id| Some((id, held_lease(view, server(view, id)?)?)));
    let (newest, _) = leases().max_by_key(|(_, (ballot, _))| *ballot)?;
    let (old, _) =
        leases().find(|&(id, (_, until_us))| id != newest && until_us > view.clocks_us(id).0)?;
    let title = format!("{} still counts on its lease", view.name(old));
    Some(Note::new(
        counts_on_lease(view, old),
        title,
        format!("But {} has taken over.", view.name(newest)),
    ))
}

pub(super) fn figure(view: &View, past: &Past) -> Figure {
    let mut lanes = Lanes::history(view, |_| 0);
    lanes.lanes.splice(0..0, view.servers().map(|id| lease_lane(view, past, id)));
    (lanes.title, lanes.subtitle) = ("Leases".into(), "in true time; colour is the ballot".into());
    let stale = violation_of(view, Invariant::Linearizable);
    let stale = stale.and_then(|it| it.nodes.first()).map(|&client| {
        let at = format!("{}{}", PartName::RED_OR, view.name(client));
        Note::new(at, "Stale read", "A newer write had already completed.").wrong_if(true)
    });
    Figure::new("leases", lanes).notes(stale).notes(note(view))
}
