//! The figure `adversary`: the acceptors beside the latest ballots, and which of their Accept
//! messages the scheduler has held back.

use super::super::message::Message;
use super::{PHASE, View, round};
use crate::kit::figure::{Figure, Part};
use crate::kit::*;
use crate::language::Adversary;
use alloc::format;
use happens_before_primitives::order::CompactSort;

const BALLOTS_SHOWN: usize = 3;
/// A proposer's highest ballot whose Accept is being held back, stored as a chip's colour.
const HELD: &str = "held";

pub(super) fn is_on(view: &View) -> bool {
    view.kernel().adversary != Adversary::Off
}

pub(super) fn observe(view: &View, history: &mut History) {
    for id in view.servers() {
        let flights = view.flights().filter(|(it, _)| it.from == id && it.lost.is_none());
        let held = flights.filter_map(|(flight, message)| match message {
            Message::Accept(ballot, _) if flight.until_us > flight.planned_us => Some(ballot.0),
            _ => None,
        });
        let ballot = if is_on(view) { held.max() } else { None };
        history.state(HELD, id, ballot.map(|it| Chip::plain("").colour(it)));
    }
}

/// The latest ballots in order, each with its proposer and the last phase that it reached.
fn latest_ballots(view: &View, past: &Past) -> Vec<(NodeId, Chip)> {
    let phases = |id| past.spans(PHASE, id).into_iter().rev().map(move |span| (id, span.chip));
    let mut ballots: Vec<_> =
        view.servers().flat_map(phases).filter(|(_, it)| it.fill != Fill::Settled).collect();
    ballots.order_by_key(|(_, it)| (it.colour, it.fill != Fill::Held));
    ballots.dedup_by_key(|(_, it)| it.colour);
    ballots.split_off(ballots.len().saturating_sub(BALLOTS_SHOWN))
}

pub(super) fn figure(view: &View, past: &Past) -> Figure {
    let ballots = latest_ballots(view, past);
    let chosen = view.checker().chosen().map(|(ballot, _)| ballot.0);
    let row = |(place, (id, phase)): (usize, &(NodeId, Chip))| {
        let ballot = phase.colour;
        let held = past.spans(HELD, *id).into_iter().rfind(|it| it.chip.colour == ballot);
        let (fill, delay) = match held.map(|it| it.to_us) {
            Some(None) => (Fill::Pending, "held back"),
            Some(Some(_)) => (phase.fill, "was held back"),
            None => (phase.fill, ""),
        };
        let (fill, outcome) = match (chosen, ballots.get(place + 1)) {
            (Some(first), _) if first == ballot => (Fill::Settled, "chosen".to_string()),
            (Some(first), _) if first < ballot => (fill, "after the choice".to_string()),
            (_, Some((_, next))) => (fill, format!("outbid by {}", next.colour)),
            (Some(first), None) => (fill, format!("outbid by {first}")),
            (None, None) => (fill, "undecided".to_string()),
        };
        let cell = Part::cell(Chip::new(fill, &phase.text).colour(ballot)).subtitle(delay);
        [
            Part::heading(view.name(*id)),
            cell.named(format!("accept-{ballot}")),
            Part::text(outcome).named(format!("outcome-{ballot}")),
        ]
    };
    let rows = Part::grid(3).with_all(ballots.iter().enumerate().flat_map(row));
    let area = Part::area("Latest ballots").named("ballots");
    let area = if ballots.is_empty() { area.subtitle("none yet") } else { area.with(rows) };
    round::acceptors_beside(view, "adversary", area)
}
