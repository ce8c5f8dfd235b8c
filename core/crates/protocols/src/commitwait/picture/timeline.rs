//! Requests, waits, uncertainty intervals and timestamps, all on the axis of the true time.

use super::super::declare::Invariant;
use super::super::message::{Kind, now, since_start_us, stamp_text};
use super::history::{Stamped, WAIT, WRITES};
use super::{READ, View, WRITE, error_us, milliseconds, server};
use crate::kit::*;
use alloc::format;

/// The panel has room for this many lanes, and gives this many of them to clocks.
const LANES_MAX: usize = 9;
const CLOCKS_MAX: usize = 3;

/// A node's uncertainty interval, and the timestamps that it has chosen or is waiting for.
fn clock(view: &View, id: NodeId, stamped: &[Stamped]) -> Lane {
    let (uncertainty_us, error_us) = (view.config().uncertainty_us, error_us(view, id));
    let interval = now(view.clocks_us(id).1, uncertainty_us);
    let is_violated = view.violations().iter().any(|it| it.check == Invariant::Clock.index());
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
    Lane::new("Clock")
        .note(note)
        .spans([Span::new(from_us, Some(to_us), chip)])
        .points(stamped.iter().filter(is_seen).map(point))
}

fn waits(view: &View, past: &Past, id: NodeId) -> Lane {
    let writes = past.points(WRITES, id);
    let timed = |mut span: Span| {
        if let Some(to_us) = span.to_us {
            let length = milliseconds((to_us - span.from_us) as i64);
            // Waits that overlap make one bar.
            let begun = writes.iter().filter(|it| (span.from_us..to_us).contains(&it.time_us));
            span.chip.text = match begun.count() {
                count @ 2.. => format!("{count} in {length}"),
                _ => length,
            };
        }
        span
    };
    Lane::of(view, id).spans(past.spans(WAIT, id).into_iter().map(timed))
}

/// The clients come first, then the servers. A clock that matters has a lane below its node's.
pub(super) fn lanes(view: &View, past: &Past, stamped: &[Stamped]) -> Lanes {
    let is_used = |id| !past.spans(WAIT, id).is_empty() || stamped.iter().any(|it| it.node == id);
    let is_off = |&id: &NodeId| error_us(view, id) != 0;
    let servers = view.servers().filter(|&id| id.0 == 0 || is_off(&id) || is_used(id));
    let clocks: Vec<NodeId> =
        servers.chain(view.clients().filter(is_off)).take(CLOCKS_MAX).collect();
    let others = view.clients().chain(view.servers()).filter(|id| !clocks.contains(id));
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
