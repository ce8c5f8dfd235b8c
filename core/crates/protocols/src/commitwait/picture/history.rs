//! The waits of the servers, and the writes and reads that have timestamps.

use super::super::declare::{Event, Invariant};
use super::super::message::{Found, now};
use super::super::rules::Rule;
use super::super::{Node, Wish};
use super::{READ, View, WRITE, server};
use crate::kit::*;
use crate::world::WALL_START_US;
use alloc::format;
use happens_before_primitives::order::CompactSort;

/// What a server is waiting for.
pub(super) const WAIT: &str = "wait";
/// How much of the commit wait was left when a server committed a write too early.
pub(super) const SKIPPED: &str = "skipped";
/// Marks a server that has received a request.
pub(super) const ASKED: &str = "asked";
/// When a server's writes got their timestamps.
pub(super) const WRITES: &str = "writes";
/// A client's latest read, and its timestamp.
const LATEST_READ: &str = "read";
/// The timestamps of a server's writes that violated a check.
const WRONG: &str = "wrong";
/// Only this many transactions are shown, those with the highest timestamps.
const STAMPED_MAX: usize = 4;

/// A write or a read that has a timestamp.
pub(super) struct Stamped {
    pub node: NodeId,
    pub stamp: u64,
    pub values: Chip,
}

fn found_text((key, version): &Found) -> String {
    format!("{key}={}", version.as_ref().map_or("none", |(_, value)| value))
}

/// How much longer a server should have waited, if this event commits a write too early.
fn skipped_us(view: &View, id: NodeId, event: &TraceEvent) -> Option<u64> {
    let config = view.config();
    let waits =
        config.rules.is_on(Rule::CommitWait) && config.rules.is_on(Rule::WaitOutUncertainty);
    if waits || Event::of(event) != Some(Event::Commit) {
        return None;
    }
    let earliest = now(view.clocks_us(id).1, config.uncertainty_us).earliest;
    (WALL_START_US + u64::from(event.b)).checked_sub(earliest)
}

pub(in crate::commitwait) fn observe(
    view: &View,
    id: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    let has = |what| events.iter().any(|event| event.what == what);
    let marks = |mark| events.iter().any(|event| Event::of(event) == Some(mark));
    let is_wrong = events
        .iter()
        .any(|it| it.what == TraceEventKind::Violated && it.sub != Invariant::Clock.index());
    match view.process(id) {
        Some(Node::Server(server)) => {
            if has(TraceEventKind::Receive) {
                history.state(ASKED, id, Some(Chip::default()));
            }
            if let Some(left_us) = events.iter().filter_map(|it| skipped_us(view, id, it)).max() {
                history.sample(SKIPPED, id, left_us as i64);
            }
            if marks(Event::Stamp) {
                history.point(WRITES, id, Chip::plain(""), []);
                if is_wrong {
                    history.sample(WRONG, id, server.highest as i64);
                }
            }
            let wait = match (server.commits.is_empty(), server.readers.is_empty()) {
                (false, _) => Some(Chip::held("commit wait").colour(WRITE)),
                (true, false) => Some(Chip::held("read waits").colour(READ)),
                (true, true) => None,
            };
            history.state(WAIT, id, wait);
        }
        Some(Node::Client(client)) => {
            let is_open =
                history.last_state(LATEST_READ, id).is_some_and(|it| it.fill == Fill::Pending);
            if is_open && has(TraceEventKind::Answer) {
                let values: Vec<_> = client.read.iter().map(found_text).collect();
                let values = Chip::settled(values.join(" ")).colour(READ).wrong_if(is_wrong);
                history.state(LATEST_READ, id, Some(values));
            } else if is_open && has(TraceEventKind::GiveUp) {
                history.state(LATEST_READ, id, None);
            }
            if let Some(open) = client.open.as_ref().filter(|_| marks(Event::Choose))
                && let Wish::Read(keys) = &open.wish
            {
                let keys: Vec<_> = keys.iter().map(|key| format!("{key}=?")).collect();
                history.state(LATEST_READ, id, Some(Chip::pending(keys.join(" ")).colour(READ)));
                history.sample(LATEST_READ, id, open.at as i64);
            }
        }
        None => history.state(WAIT, id, None),
    }
}

/// The latest versions that the servers store, and each client's latest read, in timestamp order.
pub(super) fn stamped(view: &View, past: &Past) -> Vec<Stamped> {
    let mut all = Vec::new();
    for (node, server) in view.servers().filter_map(|id| Some((id, server(view, id)?))) {
        let wrong = past.samples(WRONG, node);
        for (key, versions) in server.versions.iter() {
            for version in versions.iter().rev().take(STAMPED_MAX) {
                let stamp = version.stamp;
                let fill = match server.commits.iter().any(|commit| commit.stamp == stamp) {
                    _ if version.write > server.durable => Fill::Pending,
                    true => Fill::Held,
                    false => Fill::Settled,
                };
                let is_wrong = wrong.iter().any(|(_, wrong)| *wrong == stamp as i64);
                let values = Chip::new(fill, format!("{key}={}", version.value)).colour(WRITE);
                all.push(Stamped { node, stamp, values: values.wrong_if(is_wrong) });
            }
        }
    }
    all.extend(view.clients().filter_map(|node| {
        let stamp = past.samples(LATEST_READ, node).last()?.1 as u64;
        Some(Stamped { node, stamp, values: past.state(LATEST_READ, node)? })
    }));
    all.order_by_key(|it| it.stamp);
    all.split_off(all.len().saturating_sub(STAMPED_MAX))
}
