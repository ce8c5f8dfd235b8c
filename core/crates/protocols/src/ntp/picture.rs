//! The picture: each exchange with its four timestamps, what a host computes from them, and the
//! error of every clock over time. Colour says whether a clock is a source's or a host's.

use super::declare::{Event, Invariant};
use super::message::Kind;
use super::{Association, Duty, Host, NetworkTime, Node, Rule, Server};
use crate::kit::*;
use crate::stamps::wall_text;
use crate::world::WALL_START_US;
use alloc::{format, vec};
use happens_before_primitives::order::CompactSort;

type View<'a> = WorldView<'a, NetworkTime>;

/// The readings t1 to t4.
const TIMESTAMPS: &str = "timestamps";
/// Steps of the clock, and discarded replies.
const INCIDENTS: &str = "incidents";
const TASK: &str = "task";
/// How far a wall clock is ahead of the true time, µs.
const ERROR: &str = "error";
/// When the slew that begins now will be complete, µs.
const SLEW_END: &str = "slew end";

const SOURCE: u64 = 1;
const HOST: u64 = 2;
/// Among more nodes than this, the lanes would crowd out the other panels.
const LANES_MAX: usize = 9;

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    match view.process(id)? {
        Node::Server(server) => Some(server),
        Node::Client(_) => None,
    }
}

fn host<'a>(view: &'a View, id: NodeId) -> Option<&'a Host> {
    match &server(view, id)?.duty {
        Duty::Host(host) => Some(host),
        Duty::Source(_) => None,
    }
}

fn colour(view: &View, id: NodeId) -> u64 {
    if id.0 < view.config().sources { SOURCE } else { HOST }
}

fn error_us(view: &View, id: NodeId) -> i64 {
    view.clocks_us(id).1 as i64 - (WALL_START_US + view.now_us()) as i64
}

fn without_microseconds(time_of_day: &str) -> String {
    time_of_day[..time_of_day.len().saturating_sub(3)].to_string()
}

fn milliseconds(us: i64) -> String {
    format!("{} ms", (us / 100) as f64 / 10.0)
}

/// Whether a node has violated a check at this time or later.
fn violates(view: &View, id: NodeId, check: Invariant, since_us: u64) -> bool {
    let mut recent = view.violations().iter().filter(|it| it.time_us >= since_us);
    recent.any(|it| it.check == check.index() && it.nodes.contains(&id))
}

/// By how much a step or a slew moves the clock, µs.
fn shift_us(event: &TraceEvent) -> i64 {
    (u64::from(event.b) << 32 | u64::from(event.a)) as i64
}

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    if id.0 >= view.kernel().servers {
        return;
    }
    let colour = colour(view, id);
    let dot = || Chip::settled("").colour(colour);
    let has = |what, sub: u8| events.iter().any(|it| (it.what, it.sub) == (what, sub));
    let wall_us = view.clocks_us(id).1 as i64;
    let taken = host(view, id).and_then(|host| host.taken);
    let is_polled = has(TraceEventKind::Receive, Kind::Poll.index());
    let reading = match (is_polled, has(TraceEventKind::Send, Kind::Stamps.index())) {
        (true, true) => Some(("t2=t3", wall_us)),
        (true, false) => Some(("t2", wall_us)),
        (false, true) => Some(("t3", wall_us)),
        _ if has(TraceEventKind::Send, Kind::Poll.index()) => Some(("t1", wall_us)),
        // The host may have stepped its clock since it read t4.
        _ if has(TraceEventKind::Mark, Event::Sample.index()) => {
            taken.map(|taken| ("t4", taken.exchange.t4))
        }
        _ => None,
    };
    if let Some((name, us)) = reading {
        let text = format!("{name}={}", milliseconds(us - WALL_START_US as i64));
        history.point(TIMESTAMPS, id, dot(), [Chip::held(text).colour(colour)]);
    }
    for event in events {
        match event.what {
            TraceEventKind::Step => {
                let by_us = shift_us(event);
                let is_wrong = has(TraceEventKind::Violated, Invariant::Monotone.index());
                let label = Chip::outlined(format!("step {}", offset_text(by_us)));
                history.point(INCIDENTS, id, dot(), [label.wrong_if(is_wrong)]);
                history.sample(ERROR, id, error_us(view, id).saturating_sub(by_us));
            }
            TraceEventKind::Slew => {
                let lasts_us = shift_us(event).saturating_abs().saturating_mul(1_000_000)
                    / i64::from(event.c.max(1));
                history.sample(SLEW_END, id, lasts_us.saturating_add(view.now_us() as i64));
            }
            _ if Event::of(event) == Some(Event::Bogus) => {
                history.point(INCIDENTS, id, Chip::outlined(""), [Chip::plain("discarded")]);
            }
            _ => {}
        }
    }
    history.sample(ERROR, id, error_us(view, id));
    let is_busy = server(view, id).is_some_and(|server| server.busy() > 0);
    history.state(TASK, id, is_busy.then(|| Chip::outlined("task")));
}

/// The position of the latest point that has this timestamp.
fn latest(points: &[Point], name: &str) -> Option<usize> {
    points.iter().rposition(|it| it.labels.iter().any(|label| label.text.starts_with(name)))
}

/// A node's lane, on which only the latest exchanges have labels.
fn lane(view: &View, past: &Past, id: NodeId) -> Lane {
    let mut points = past.points(TIMESTAMPS, id);
    points.dedup();
    let first_labelled = latest(&points, "t4")
        .and_then(|t4| latest(&points[..t4], "t1"))
        .unwrap_or(points.len().saturating_sub(2));
    points[..first_labelled].iter_mut().for_each(|point| point.labels.clear());
    points.extend(past.points(INCIDENTS, id));
    points.order_by_key(|point| point.time_us);
    Lane::of(view, id).spans(past.spans(TASK, id)).points(points)
}

fn exchanges(view: &View, past: &Past) -> Lanes {
    if view.kernel().nodes.len() > LANES_MAX {
        return Lanes::default();
    }
    let mut of_clients = Lanes::history(view, |_| 0).lanes;
    for Span { chip, .. } in of_clients.iter_mut().flat_map(|lane| &mut lane.spans) {
        if let Some(time) = chip.text.strip_prefix("time → ") {
            chip.text = without_microseconds(time);
        }
    }
    Lanes::new("Exchanges", "clock readings count from 10:00:00")
        .lanes(view.servers().map(|id| lane(view, past, id)))
        .lanes(of_clients)
        .messages([Kind::Poll, Kind::Stamps, Kind::Ask, Kind::Told].map(Kind::index))
}

/// The arithmetic of the last exchange with the only source.
fn exchange_rows(view: &View, host: &Host, source: &Association, is_wrong: bool) -> Vec<Row> {
    let Some(taken) = host.taken else { return vec![Row::new("offset").note("not measured yet")] };
    let (exchange, rules) = (taken.exchange, view.config().rules);
    let row = |name: &str, us: i64| Row::new(name).cell(Chip::plain(offset_text(us)));
    let offset = Chip::outlined(offset_text(taken.offset_us));
    let note = match rules.is_on(Rule::BothSourceStamps) {
        false => "ignores t2",
        true if is_wrong => "is wrong",
        true => "half the difference",
    };
    let error = duration_text(exchange.error().unsigned_abs());
    let mut rows = vec![
        row("t2 - t1", exchange.t2 - exchange.t1),
        row("t4 - t3", exchange.t4 - exchange.t3),
        Row::new("offset").cell(offset.wrong_if(is_wrong)).note(note),
        Row::new("delay")
            .cell(Chip::outlined(duration_text(exchange.delay().unsigned_abs())))
            .note(format!("the sum, so ±{error}")),
    ];
    if let Some(best) = source.filter.best().filter(|best| best.number != taken.number) {
        let delay = Chip::outlined(duration_text(best.delay_us.unsigned_abs()));
        let note = if rules.is_on(Rule::ClockFilter) { "is used instead" } else { "is ignored" };
        rows.push(Row::new("best delay").cell(delay).note(note));
    }
    rows
}

/// What one of several sources says about the host's clock.
fn source_row(view: &View, id: NodeId, host: &Host, source: &Association) -> Row {
    let row = Row::new(view.name(source.source));
    let Some((sample, dispersion_us)) = host.chosen(source) else {
        return row.note(if source.is_reachable() { "no reply yet" } else { "unreachable" });
    };
    let (monotonic_us, wall_us) = view.clocks_us(id);
    let offset_us = sample.ahead_us - (wall_us as i64 - monotonic_us as i64);
    let error_us = (sample.error_us() + dispersion_us).unsigned_abs();
    let agrees = host.target_us.map(|target_us| target_us.abs_diff(sample.ahead_us) <= error_us);
    let note = match (agrees, view.config().rules.is_on(Rule::Majority)) {
        (None, _) => "no majority",
        (Some(true), true) => "in the majority",
        (Some(false), true) => "outvoted",
        (Some(true), false) => "followed",
        (Some(false), false) => "ignored",
    };
    let text = format!("{} ±{}", offset_text(offset_us), duration_text(error_us));
    let fill = if agrees == Some(true) { Fill::Held } else { Fill::Outlined };
    row.cell(Chip::new(fill, text).colour(SOURCE)).note(note)
}

/// The table shows one host: one that has violated a check, or else the first.
fn host_table(view: &View, past: &Past) -> Table {
    let hosts = view.config().sources..view.kernel().servers;
    let mut accused = view.violations().iter().flat_map(|it| &it.nodes);
    let id = accused.find(|id| hosts.contains(&id.0)).copied().unwrap_or(NodeId(hosts.start));
    if !hosts.contains(&id.0) {
        return Table::new("Host", "").placeholder("There is no host.");
    }
    let clock = without_microseconds(&wall_text(view.clocks_us(id).1));
    let title = format!("{}'s clock shows {clock}", view.name(id));
    let table = Table::new(title, "").placeholder("The host is down.");
    let (Some(server), Some(host)) = (server(view, id), host(view, id)) else { return table };
    let readings = past.points(TIMESTAMPS, id);
    let sampled_us = latest(&readings, "t4").map_or(0, |place| readings[place].time_us);
    let sample_violates = |check| violates(view, id, check, sampled_us);
    let mut rows = match &host.associations[..] {
        [source] => exchange_rows(view, host, source, sample_violates(Invariant::Offset)),
        sources => sources.iter().map(|source| source_row(view, id, host, source)).collect(),
    };
    if let Some(correction) = host.correction {
        let is_wrong = sample_violates(Invariant::Agreement)
            || correction.step
                && correction.by_us < 0
                && violates(view, id, Invariant::Monotone, 0);
        let chip = Chip::outlined(offset_text(correction.by_us)).wrong_if(is_wrong);
        rows.push(Row::new(if correction.step { "last step" } else { "last slew" }).cell(chip));
    }
    if let Some(measured) = server.measured {
        let row = |name: &str, us, note: &str, is_wrong| {
            Row::new(name).cell(Chip::outlined(milliseconds(us)).wrong_if(is_wrong)).note(note)
        };
        let is_wrong =
            measured.wall_us != measured.monotonic_us && violates(view, id, Invariant::Duration, 0);
        rows.push(row("task took", measured.wall_us, "wall clock", is_wrong));
        rows.push(row("", measured.monotonic_us, "monotonic clock", false));
    }
    table.rows(rows)
}

/// A clock's error over time, with a corner wherever a slew was completed between two events.
fn errors(view: &View, past: &Past, id: NodeId) -> Vec<(u64, i64)> {
    let mut samples = past.samples(ERROR, id);
    samples.push((view.now_us(), error_us(view, id)));
    let slews = past.samples(SLEW_END, id);
    for (place, (_, end_us)) in slews.iter().enumerate() {
        let end_us = end_us.unsigned_abs();
        let is_replaced = slews.get(place + 1).is_some_and(|(start_us, _)| *start_us < end_us);
        let next = samples.partition_point(|(time_us, _)| *time_us < end_us);
        if !is_replaced && next < samples.len() {
            samples.insert(next, (end_us, samples[next].1));
        }
    }
    samples
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let config = view.config();
    let plot = Plot::new("Clock error", "wall clock minus true time").of_durations();
    let plot = view.servers().fold(plot, |plot, id| {
        let label = format!("{} {}", view.name(id), offset_text(error_us(view, id)));
        plot.series(Chip::held(label).colour(colour(view, id)), errors(view, past, id))
    });
    let look = |id| Look::new(id, Chip::held("").colour(colour(view, id)));
    let is_source = |id: &NodeId| id.0 < config.sources;
    let hosts = view.servers().filter(|id| !is_source(id));
    let diagram =
        Diagram::new(Arrangement::SpaceTime).link(view.servers().filter(is_source), hosts);
    let diagram = view.clients().fold(diagram, |diagram, id| match view.process(id) {
        Some(Node::Client(client)) => diagram.link([client.target()], [id]),
        _ => diagram,
    });
    let delay_us = view.kernel().links.laws.latency.0.high.max(1);
    diagram
        .looks(view.servers().map(look))
        .panel(exchanges(view, past))
        .panel(host_table(view, past))
        .panel(plot)
        .legend([
            Chip::held("time source").colour(SOURCE),
            Chip::held("host (t1 to t4 count from 10:00:00)").colour(HOST),
        ])
        .window((2 * config.poll_us / delay_us).clamp(16, 64))
}

#[cfg(test)]
mod tests {
    use super::*;
    use happens_before::run::Run;
    use happens_before_sim::diagram::Panel;

    fn panels_at(text: &str, time_us: u64) -> (Lanes, Table, Plot) {
        let mut run = Run::new(text).unwrap();
        run.seek(time_us);
        match &run.diagram().panels[..] {
            [Panel::Lanes(a), Panel::Table(b), Panel::Plot(c)] => (a.clone(), b.clone(), c.clone()),
            panels => panic!("{panels:?}"),
        }
    }

    #[test]
    fn an_exchange_shows_four_timestamps_and_their_arithmetic() {
        let (lanes, table, _) = panels_at(include_str!("scenarios/four-timestamps.hb"), 160_000);
        let labels = lanes.lanes.iter().flat_map(|it| &it.points).flat_map(|it| &it.labels);
        let readings: Vec<_> =
            labels.map(|it| &*it.text).filter(|it| it.starts_with('t')).collect();
        assert_eq!(readings, ["t2=120 ms", "t3=130 ms", "t1=-150 ms", "t4=-100 ms"]);
        let values: Vec<_> = table.rows.iter().map(|row| &*row.cells[0][0].text).collect();
        assert_eq!(values, ["+270 ms", "-230 ms", "+250 ms", "40 ms", "+250 ms"]);
    }

    #[test]
    fn a_slewed_clock_is_plotted_between_events() {
        let (.., plot) = panels_at(include_str!("scenarios/led-never-back.hb"), 450_000);
        assert_eq!(plot.series[1].label.text, "n2 +145 ms");
    }
}
