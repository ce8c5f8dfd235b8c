//! The figure `sides`: each side of a partition with its replicas and clients, and whether it has
//! a quorum.

use super::super::message::Kind;
use super::progress::Progress;
use super::{View, replica};
use crate::common::pictures::operations::violation_at;
use crate::common::pictures::sides::{Side, sides};
use crate::kit::figure::{Direction, Figure, Part};
use crate::kit::*;
use alloc::format;

/// A client with its latest operation, and a dot for each replica that has replied to it.
fn client(view: &View, past: &Past, id: NodeId) -> Part {
    let frame = Part::frame("Client").of(id).direction(Direction::Row);
    let Some(progress) = Progress::of(view, past, id) else { return frame.subtitle("idle") };
    let (operation, needed) = (progress.operation, view.config().quorum(view.kernel().servers));
    let chip = match operation.returned_us {
        Some(time_us) => Chip::held(format!("returned {}", operation.answer))
            .colour(progress.colour)
            .wrong_if(violation_at(view, id, time_us).is_some()),
        None if progress.is_open => {
            let missing = usize::from(needed).saturating_sub(progress.count());
            let colour = progress.update.as_ref().map_or_default(|update| update.colour);
            Chip::pending(format!("needs {missing} more")).colour(colour)
        }
        None => Chip::outlined("gave up"),
    };
    let replies = Part::tally(chip, progress.replies()).named(format!("{}-replies", view.name(id)));
    let subtitle = match progress.is_open {
        true => format!("{}, {}", operation.request, progress.phase()),
        false => operation.request.clone(),
    };
    frame.subtitle(subtitle).with(replies)
}

pub(super) fn figure(view: &View, past: &Past) -> Figure {
    let (servers, sides) = (view.kernel().servers, sides(view));
    let needed = view.config().quorum(servers);
    let area = |(number, side): (usize, &Side)| {
        let running = side.servers.iter().filter(|&&id| view.is_running(id)).count();
        let title = match side.servers.len() {
            _ if sides.len() == 1 => "Replicas",
            // A phone has no room for the subtitle.
            count if 2 * count > servers.into() && running < needed.into() => "Majority, no quorum",
            count if 2 * count > servers.into() => "Majority",
            _ => "Minority",
        };
        let verdict = if running >= needed.into() { "has a quorum" } else { "no quorum" };
        // The partition's own labels already count the replicas on each side.
        let subtitle = match sides.len() == 2 && running == side.servers.len() {
            true => verdict.to_string(),
            false
                if 2 * side.servers.len() > servers.into()
                    && sides.len() > 1
                    && running < needed.into() =>
            {
                format!("{running} of {servers} running")
            }
            false => format!("{running} of {servers}, {verdict}"),
        };
        Part::area(title)
            .named(format!("side-{number}"))
            .subtitle(subtitle)
            .spaced_for("x = 1")
            .with(Part::row().with_all(side.servers.iter().map(|&id| replica(view, id))))
            .with(Part::row().with_all(side.clients.iter().map(|&id| client(view, past, id))))
    };
    // The tallies already show who has replied, and lost messages would hide the partition.
    let quiet = [Kind::Query, Kind::Update].into_iter().filter(|_| sides.len() > 1);
    let lead = Part::flow().with_all((1..).zip(&sides).map(area));
    Figure::new("sides", lead).quiet(quiet.map(Kind::index)).linger(0)
}
