//! The picture: who waits for how long, the transactions in timestamp order, and each clock's
//! uncertainty interval as it slides past the timestamps. Colour tells writes from reads.

use super::declare::{Event, Invariant};
use super::message::{Found, Kind, micros_text, now, since_start_us};
use super::{CommitWait, Node, Server, Wish};
use crate::kit::*;
use crate::world::WALL_START_US;
use alloc::format;
use happens_before_primitives::order::CompactSort;

type View<'a> = WorldView<'a, CommitWait>;

/// What a server is waiting for.
const WAIT: &str = "wait";
/// The moments at which a node picked a timestamp.
const PICKED: &str = "picked";
/// A client's latest read, and its timestamp.
const LATEST_READ: &str = "read";
/// The timestamps of a server's writes that violated a check.
const WRONG: &str = "wrong";

const WRITE: u64 = 1;
const READ: u64 = 2;
/// The table shows the transactions with the highest timestamps.
const ROWS_MAX: usize = 6;
/// Among more nodes than this, the lanes would crowd out the other panels.
const LANES_MAX: usize = 9;

/// A write or a read that has a timestamp.
struct Stamped {
    node: NodeId,
    stamp: u64,
    values: Chip,
}

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

/// A timestamp on the scale of the true time, where it may be negative.
fn micros(stamp: u64) -> i64 {
    stamp as i64 - WALL_START_US as i64
}

fn stamp_chip(stamp: u64, colour: u64) -> Chip {
    Chip::outlined(micros_text(stamp)).colour(colour)
}

fn found_text((key, version): &Found) -> String {
    format!("{key}={}", version.as_ref().map_or("none", |(_, value)| value))
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let has = |what| events.iter().any(|event| event.what == what);
    let marks = |mark| events.iter().any(|event| Event::of(event) == Some(mark));
    let is_wrong = events
        .iter()
        .any(|it| it.what == TraceEventKind::Violated && it.sub != Invariant::Clock.index());
    let pick = |history: &mut History, stamp, colour| {
        let label = stamp_chip(stamp, colour).wrong_if(is_wrong);
        history.point(PICKED, id, Chip::settled("").colour(colour), [label]);
    };
    match view.process(id) {
        Some(Node::Server(server)) => {
            if marks(Event::Stamp) {
                pick(history, server.highest, WRITE);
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
                pick(history, open.at, READ);
            }
        }
        None => history.state(WAIT, id, None),
    }
}

/// The latest versions that the servers store, and each client's latest read, in timestamp order.
fn stamped(view: &View, past: &Past) -> Vec<Stamped> {
    let mut all = Vec::new();
    for (node, server) in view.servers().filter_map(|id| Some((id, server(view, id)?))) {
        let wrong = past.samples(WRONG, node);
        for (key, versions) in server.versions.iter() {
            for version in versions.iter().rev().take(ROWS_MAX) {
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
    all.split_off(all.len().saturating_sub(ROWS_MAX))
}

fn waits(view: &View, past: &Past) -> Lanes {
    if view.kernel().nodes.len() > LANES_MAX {
        return Lanes::default();
    }
    let timed = |mut span: Span| {
        let waited_us = span.to_us.unwrap_or(view.now_us()) - span.from_us;
        let what = if span.to_us.is_some() { "waited" } else { &span.chip.text };
        span.chip.text = format!("{what} {waited_us} µs");
        span
    };
    let of_server = |id| {
        let spans = past.spans(WAIT, id).into_iter().map(timed);
        Lane::of(view, id).spans(spans).points(past.points(PICKED, id))
    };
    let colour = |request: &str| if request.starts_with("put") { WRITE } else { READ };
    let mut of_clients = Lanes::history(view, |operation| colour(&operation.request)).lanes;
    // The replies are too long for the bars, and the table has them.
    for Span { chip, .. } in of_clients.iter_mut().flat_map(|lane| &mut lane.spans) {
        chip.text.truncate(chip.text.find(" →").unwrap_or(chip.text.len()));
    }
    Lanes::new("Requests and waits", "")
        .lanes(view.servers().map(of_server))
        .lanes(of_clients)
        .messages([Kind::Write, Kind::Done, Kind::Read, Kind::Values].map(Kind::index))
}

fn order(view: &View, stamped: &[Stamped]) -> Table {
    let row = |it: &Stamped| {
        let verb = if it.values.colour == WRITE { "stores" } else { "reads" };
        Row::new(format!("{} {verb}", view.name(it.node)))
            .cell(stamp_chip(it.stamp, it.values.colour))
            .cell(it.values.clone())
    };
    let down = view.servers().filter(|id| server(view, *id).is_none());
    Table::new("In timestamp order", "")
        .placeholder("Nothing is stored or read yet.")
        .rows(stamped.iter().map(row))
        .rows(down.map(|id| Row::new(view.name(id)).note("is down")))
}

/// The intervals of the servers, and of the clients whose clocks are off.
fn intervals(view: &View, stamped: &[Stamped]) -> Lanes {
    let uncertainty_us = view.config().uncertainty_us;
    let error_us = |id| micros(view.clocks_us(id).1) - view.now_us() as i64;
    let is_violated = view.violations().iter().any(|it| it.check == Invariant::Clock.index());
    let lane = |id: NodeId| {
        let interval = now(view.clocks_us(id).1, uncertainty_us);
        let (earliest, latest) = (interval.earliest, interval.latest);
        let chip = Chip::outlined(format!("{} to {} µs", micros(earliest), micros(latest)))
            .wrong_if(is_violated && error_us(id).unsigned_abs() > uncertainty_us);
        let is_seen = |it: &&Stamped| {
            it.node == id || server(view, id).is_some_and(|server| server.holds_read_at(it.stamp))
        };
        let dot = |it: &Stamped| {
            let dot = Chip::new(it.values.fill, "").colour(it.values.colour);
            Point::new(since_start_us(it.stamp), dot, [])
        };
        let label = match error_us(id) {
            0 => format!("{} exact", view.name(id)),
            us => format!("{} {}", view.name(id), offset_text(us)),
        };
        Lane::new(label)
            .spans([Span::new(since_start_us(earliest), Some(since_start_us(latest)), chip)])
            .points(stamped.iter().filter(is_seen).map(dot))
    };
    let nodes = view.servers().chain(view.clients().filter(|id| error_us(*id) != 0));
    let title = format!("Uncertainty intervals, ±{}", duration_text(uncertainty_us));
    Lanes::new(title, "dots are timestamps").lanes(nodes.map(lane))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let stamped = stamped(view, past);
    let delay_us = view.kernel().links.laws.latency.0.high.max(1);
    Diagram::new(Arrangement::SpaceTime)
        .link(view.servers(), view.clients())
        .looks(view.servers().map(|id| Look::new(id, Chip::outlined(""))))
        .panel(waits(view, past))
        .panel(intervals(view, &stamped))
        .panel(order(view, &stamped))
        .legend([
            Chip::pending("not on disk, or no reply yet"),
            Chip::held("waiting for its timestamp to pass"),
            Chip::settled("finished write").colour(WRITE),
            Chip::settled("finished read").colour(READ),
        ])
        .window((8 * view.config().uncertainty_us / delay_us).max(40))
}

#[cfg(test)]
mod tests {
    use super::*;
    use happens_before::run::Run;
    use happens_before_sim::diagram::Panel;

    fn panels_at(text: &str, time_us: u64) -> (Lanes, Table) {
        let mut run = Run::new(text).unwrap();
        run.seek(time_us);
        match &run.diagram().panels[..] {
            [_, Panel::Lanes(intervals), Panel::Table(order)] => (intervals.clone(), order.clone()),
            panels => panic!("{panels:?}"),
        }
    }

    #[test]
    fn a_write_commits_once_the_interval_has_passed_its_timestamp() {
        for (time_us, earliest_us, fill) in
            [(9_000, 8_000, Fill::Held), (9_501, 8_501, Fill::Settled)]
        {
            let (intervals, _) = panels_at(include_str!("scenarios/commit-wait.hb"), time_us);
            let lane = &intervals.lanes[0];
            assert_eq!(lane.spans[0].from_us, earliest_us);
            assert_eq!((lane.points[0].time_us, lane.points[0].dot.fill), (8_500, fill));
        }
    }

    #[test]
    fn without_the_wait_the_later_write_is_ordered_first() {
        let (_, order) = panels_at(include_str!("scenarios/no-commit-wait.hb"), 17_000);
        let values = order.rows.iter().map(|row| &row.cells[1][0]);
        let values: Vec<_> = values.map(|chip| (&*chip.text, chip.is_wrong)).collect();
        assert_eq!(values, [("y=2", true), ("x=none y=2", false), ("x=1", false)]);
    }
}
