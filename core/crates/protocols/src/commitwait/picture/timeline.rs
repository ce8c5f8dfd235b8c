//! Requests, waits, uncertainty intervals and timestamps, all on the axis of the true time.

use super::super::declare::Invariant;
use super::super::message::{Kind, now, since_start_us, stamp_text};
use super::history::{ASKED, SKIPPED, Stamped, WAIT, WRITES};
use super::{READ, View, WRITE, error_us, server};
use crate::common::pictures::text::milliseconds;
use crate::common::pictures::violations::is_violated;
use crate::kit::*;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// The panel has room for this many lanes, and gives this many of them to clocks.
const LANES_MAX: usize = 9;
const CLOCKS_MAX: usize = 3;

/// A node's uncertainty interval, and the timestamps that it has chosen or is waiting for.
fn clock(view: &View, id: NodeId, stamped: &[Stamped]) -> Lane {
    let (uncertainty_us, error_us) = (view.config().uncertainty_us, error_us(view, id));
    let interval = now(view.clocks_us(id).1, uncertainty_us);
    let is_violated = is_violated(view, Invariant::Clock);
    let chip = Chip::outlined(format!("±{}", duration_text(uncertainty_us)))
        .wrong_if(is_violated && error_us.unsigned_abs() > uncertainty_us);
    let is_seen = |it: &&Stamped| {
        it.node == id || server(view, id).is_some_and(|server| server.holds_read_at(it.stamp))
    };
    let point = |it: &Stamped| {
        let label = Chip::outlined(stamp_text(it.stamp)).colour(it.values.colour);
        let dot = Chip::settled("").colour(it.values.colour).wrong_if(it.values.is_wrong);
        Point::new(since_start_us(it.stamp), dot, [label])
    };
    let note = match error_us {
        0 => "exact".to_string(),
        1.. => format!("{} fast", duration_text(error_us.unsigned_abs())),
        _ => format!("{} slow", duration_text(error_us.unsigned_abs())),
    };
    let (from_us, to_us) = (since_start_us(interval.earliest), since_start_us(interval.latest));
    Lane::new(format!("{}'s clock", view.name(id)))
        .note(note)
        .spans([Span::new(from_us, Some(to_us), chip)])
        .points(stamped.iter().filter(is_seen).map(point))
}

fn waits(view: &View, past: &Past, id: NodeId) -> Lane {
    let writes = past.points(WRITES, id);
    let timed = |mut span: Span| {
        if let Some(to_us) = span.to_us {
            let length = milliseconds((to_us - span.from_us) as i64);
            // Overlapping waits are drawn as one bar.
            let begun = writes.iter().filter(|it| (span.from_us..to_us).contains(&it.time_us));
            span.chip.text = match begun.count() {
                count @ 2.. => format!("{count} in {length}"),
                _ => length,
            };
        }
        span
    };
    let mut spans: Vec<Span> = past.spans(WAIT, id).into_iter().map(timed).collect();
    spans.extend(skipped_waits(past, id, &spans));
    spans.order_by_key(|span| span.from_us);
    Lane::of(view, id).spans(spans)
}

/// The waits that a server has skipped. Each is cut short where the lane's next bar begins.
fn skipped_waits(past: &Past, id: NodeId, waits: &[Span]) -> Vec<Span> {
    let skips = past.samples(SKIPPED, id);
    let bar = |(index, &(from_us, left_us)): (usize, &(u64, i64))| {
        let unfinished = waits.iter().filter(|it| it.to_us.is_none_or(|to_us| to_us > from_us));
        let starts = unfinished.map(|it| it.from_us).chain(skips.get(index + 1).map(|it| it.0));
        let to_us = starts.fold(from_us + left_us as u64, u64::min);
        let chip = Chip::faulty("skipped wait").colour(WRITE);
        (to_us > from_us).then(|| Span::new(from_us, Some(to_us), chip))
    };
    skips.iter().enumerate().filter_map(bar).collect()
}

/// Whether a server has nothing to show: its clock is right, and no client has asked it anything.
pub(super) fn is_unused(view: &View, past: &Past, id: NodeId) -> bool {
    id.0 > 0
        && view.is_running(id)
        && error_us(view, id) == 0
        && past.state(ASKED, id).is_none()
        && view.flights().all(|(flight, _)| flight.to != id)
}

/// The clients come first, then the servers. A clock that matters has a lane below its node's.
pub(super) fn lanes(view: &View, past: &Past, stamped: &[Stamped]) -> Lanes {
    let is_used = |id| !past.spans(WAIT, id).is_empty() || stamped.iter().any(|it| it.node == id);
    let is_off = |&id: &NodeId| error_us(view, id) != 0;
    let servers = view.servers().filter(|&id| id.0 == 0 || is_off(&id) || is_used(id));
    let clocks: Vec<NodeId> =
        servers.chain(view.clients().filter(is_off)).take(CLOCKS_MAX).collect();
    let used = view.servers().filter(|&id| !is_unused(view, past, id));
    let others = view.clients().chain(used).filter(|id| !clocks.contains(id));
    let others: Vec<NodeId> = others.take(LANES_MAX - 2 * clocks.len()).collect();

    let colour = |request: &str| if request.starts_with("put") { WRITE } else { READ };
    let mut of_clients = Lanes::history(view, |operation| colour(&operation.request)).lanes;
    // The replies are too long for the bars, and the cards below have them.
    for Span { chip, .. } in of_clients.iter_mut().flat_map(|lane| &mut lane.spans) {
        chip.text.truncate(chip.text.find(" →").unwrap_or(chip.text.len()));
    }
    let of_servers = view.servers().map(|id| (id, waits(view, past, id)));
    let all = view.clients().zip(of_clients).chain(of_servers);
    let shown = all.filter(|(id, _)| clocks.contains(id) || others.contains(id));
    let lanes = shown.flat_map(|(id, lane)| {
        [Some(lane), clocks.contains(&id).then(|| clock(view, id, stamped))].into_iter().flatten()
    });
    Lanes::new("True time", "a dot is a timestamp")
        .lanes(lanes)
        .messages([Kind::Write, Kind::Done, Kind::Read, Kind::Values].map(Kind::index))
}
