//! The figure `ballots`: each proposer's phases over time, and the messages that an adversarial
//! scheduler holds back.

use super::super::message::Kind;
use super::{HELD, LATEST, PHASE, PROMISED, View, label};
use crate::common::pictures::operations;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use crate::language::Adversary;
use crate::world::Flight;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// The messages that are due but that the adversarial scheduler does not deliver, oldest first.
pub(super) fn held_messages<'a>(view: &View<'a>) -> Vec<(&'a Flight, Chip)> {
    let is_late = |flight: &Flight| flight.lost.is_none() && flight.until_us > flight.planned_us;
    let late = view.flights().filter(|(flight, _)| is_late(flight));
    let labelled = late.filter_map(|(flight, message)| {
        let label = label(message)?;
        Some((flight, Chip::pending(label.text).colour(label.colour)))
    });
    let mut held: Vec<_> = labelled.collect();
    held.order_by_key(|(flight, _)| flight.face.send);
    held
}

pub(super) fn has_adversary(view: &View) -> bool {
    view.kernel().adversary != Adversary::Off
}

/// One lane per server, showing its phases if it has proposed, and otherwise its promises.
pub(super) fn lanes(view: &View, past: &Past) -> Lanes {
    let lane = |id| {
        let phases = past.spans(PHASE, id);
        let has_proposed = phases.iter().any(|span| span.chip.fill != Fill::Settled);
        Lane::of(view, id).spans(if has_proposed { phases } else { past.spans(PROMISED, id) })
    };
    let held =
        has_adversary(view).then(|| Lane::new("held back").spans(past.spans(HELD.0, HELD.1)));
    Lanes::new("Ballots", "phase 1, then phase 2").lanes(view.servers().map(lane)).lanes(held)
}

/// A note on the message being held back now or, until a value is chosen, the last one held.
fn held_note(view: &View, past: &Past) -> Option<Note> {
    let Span { from_us, to_us, chip, .. } = past.spans(HELD.0, HELD.1).pop()?;
    let Some(to_us) = to_us else {
        return Some(Note::new(&chip.text, format!("{} is held back", chip.text), ""));
    };
    let text =
        format!("It was released after {}.", duration_text((to_us - from_us) / 1_000 * 1_000));
    let note = Note::new(&chip.text, format!("{} was held back", chip.text), text);
    view.checker().chosen().is_none().then_some(note)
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
    // With an adversary, arrows for refusals would hide the lane of held-back messages.
    let lanes = lanes(view, past).messages((!has_adversary(view)).then_some(Kind::Nack.index()));
    let lead = Part::column().with(clients).with(Part::from(lanes).grow());
    Figure::new("ballots", lead)
        .notes(held_note(view, past).or_else(|| refusal_note(view, past)))
        .linger(0)
}
