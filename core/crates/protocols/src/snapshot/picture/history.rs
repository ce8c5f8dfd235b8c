//! What each branch recorded for the latest snapshot, kept even after the branch has discarded it.

use super::super::declare::Event;
use super::super::{Channel, Recording, Snapshot};
use super::{branch, fill};
use crate::kit::*;

/// The snapshot that began last, as the colour of a chip noted under the first server.
const LATEST: (&str, NodeId) = ("latest", NodeId(0));
/// The snapshot that the next two series describe, as a chip's colour. The three tracks stand in
/// for a branch that is down, or that has dropped its part because another snapshot ended later.
const PART: &str = "part";
const BALANCE: &str = "balance";
const IN_CHANNELS: &str = "in channels";

/// What one branch has recorded.
pub struct Recorded<'a> {
    pub balance: u64,
    pub in_channels: u64,
    pub is_complete: bool,
    /// Empty if the branch no longer knows them.
    pub channels: &'a [Channel],
}

fn recording<'a>(
    view: &'a WorldView<Snapshot>,
    id: NodeId,
    snapshot: u64,
) -> Option<&'a Recording> {
    let branch = branch(view, id)?;
    branch.open.iter().chain(&branch.complete).find(|it| it.snapshot == snapshot)
}

pub fn observe(
    view: &WorldView<Snapshot>,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let begun = events.iter().rfind(|event| Event::of(event) == Some(Event::Snapshot));
    let latest = (begun.map(|event| u64::from(event.b)))
        .or(history.last_state(LATEST.0, LATEST.1).map(|chip| chip.colour))
        // The history of a long run may start after the snapshot did.
        .or(branch(view, id).map(|branch| branch.last).filter(|&last| last > 0));
    let Some(latest) = latest else { return };
    history.state(LATEST.0, LATEST.1, Some(Chip::plain("").colour(latest)));
    let Some(recording) = recording(view, id, latest) else { return };
    history.state(PART, id, Some(Chip::new(fill(recording.is_complete()), "").colour(latest)));
    for (name, amount) in [(BALANCE, recording.balance), (IN_CHANNELS, recording.on_the_way())] {
        if history.last_sample(name, id) != Some(amount as i64) {
            history.sample(name, id, amount as i64);
        }
    }
}

pub fn recorded<'a>(
    view: &'a WorldView<Snapshot>,
    past: &Past,
    id: NodeId,
    snapshot: u64,
) -> Option<Recorded<'a>> {
    if let Some(it) = recording(view, id, snapshot) {
        let (in_channels, is_complete) = (it.on_the_way(), it.is_complete());
        return Some(Recorded {
            balance: it.balance,
            in_channels,
            is_complete,
            channels: &it.channels,
        });
    }
    let is_complete =
        past.state(PART, id).filter(|it| it.colour == snapshot)?.fill == Fill::Settled;
    let last = |name| Some(past.samples(name, id).last()?.1 as u64);
    Some(Recorded {
        balance: last(BALANCE)?,
        in_channels: last(IN_CHANNELS)?,
        is_complete,
        channels: &[],
    })
}

/// The snapshot that began last, or 0.
pub fn latest(past: &Past) -> u64 {
    past.state(LATEST.0, LATEST.1).map_or_default(|chip| chip.colour)
}
