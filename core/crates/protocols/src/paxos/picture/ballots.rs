//! The figure `ballots`: each proposer's phases over time.

use super::super::message::Kind;
use super::{LATEST, PHASE, PROMISED, View};
use crate::common::pictures::operations;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;

/// One lane per server, showing its phases if it has proposed, and otherwise its promises.
pub(super) fn lanes(view: &View, past: &Past) -> Lanes {
    let lane = |id| {
        let phases = past.spans(PHASE, id);
        let has_proposed = phases.iter().any(|span| span.chip.fill != Fill::Settled);
        Lane::of(view, id).spans(if has_proposed { phases } else { past.spans(PROMISED, id) })
    };
    Lanes::new("Ballots", "phase 1, then phase 2").lanes(view.servers().map(lane))
}

/// A note that the proposers keep outbidding each other, shown until a value is chosen.
fn refusal_note(view: &View, past: &Past) -> Option<Note> {
    let latest = past.state(LATEST.0, LATEST.1).filter(|_| view.checker().chosen().is_none())?;
    let phase = |id| past.state(PHASE, id).filter(|phase| phase.colour == latest.colour);
    let phase = view.servers().find_map(phase)?;
    let is_earlier_accept =
        |it: &Span| it.chip.fill == Fill::Held && it.chip.colour < latest.colour;
    view.servers().find(|&id| past.spans(PHASE, id).iter().any(is_earlier_accept))?;
    let title = format!("Ballot {} outbids the last one", latest.colour);
    Some(Note::new(phase.text, title, "No value is chosen yet."))
}

pub(super) fn figure(view: &View, past: &Past) -> Figure {
    let clients =
        Part::row().with_all(view.clients().map(|id| operations::client(view, id).small()));
    let lanes = lanes(view, past).messages([Kind::Nack.index()]);
    let lead = Part::column().with(clients).with(Part::from(lanes).grow());
    Figure::new("ballots", lead).notes(refusal_note(view, past)).linger(0)
}
