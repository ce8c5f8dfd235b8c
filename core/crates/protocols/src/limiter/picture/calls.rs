//! Single requests: the allowance that they use up, and the row of those that passed or were refused.

use super::*;
use crate::common::pictures::violations::is_violated;

/// A client's requests that have passed, and those that were over its limit.
const PASSED: &str = "passed";
const REFUSED: &str = "refused";
/// What a gateway last read from the counter.
const READ: &str = "read";
/// The latest refusal that a client has received.
const REFUSAL: &str = "refusal";
const REFUSAL_SHOWN_US: u64 = ms(400);
/// The most that the figure can show.
const REQUESTS_MAX: usize = 10;
const CLIENTS_MAX: usize = 2;
const WINDOWS_MAX: u64 = 20;

/// Notes each of the gateways' decisions as a point, unless there are too many to tell apart.
pub(in super::super) fn observe(
    view: &View,
    node: NodeId,
    events: &[TraceEvent],
    history: &mut History,
) {
    if view.checker().has_load {
        return;
    }
    for (client, (id, account)) in view.clients().zip(&view.checker().accounts).enumerate() {
        let counts =
            [(PASSED, account.passed, Fill::Settled), (REFUSED, account.limited, Fill::Pending)];
        for (track, count, fill) in counts {
            if count as i64 > history.last_sample(track, id).unwrap_or(0) {
                history.point(track, id, Chip::new(fill, "").colour(colour(client)), []);
                history.sample(track, id, count as i64);
            }
        }
    }
    if let Some(label) = events
        .iter()
        .filter(|it| it.sub == Kind::Refusal.index())
        .find_map(|it| history.received(it))
    {
        history.point(REFUSAL, node, label.clone(), []);
    }
    for event in events
        .iter()
        .filter(|it| it.what == TraceEventKind::Receive && it.sub == Kind::Read.index())
    {
        let client =
            history.received(event).map_or_default(|label| label.colour.saturating_sub(1) as usize);
        let seen = allowance(view, client, node)
            .map(|(left, _)| Chip::outlined(format!("read: {left} left")).colour(colour(client)));
        history.state(READ, event.peer, seen);
    }
}

/// The times of the first and the last pass, and the number of passes, in the span that is furthest
/// above the rate.
fn burst(passed: &[Point], quota: Quota) -> Option<(u64, u64, u64)> {
    let passed = &passed[passed.len().saturating_sub(REQUESTS_MAX)..];
    let spans =
        (0..passed.len()).flat_map(|from| (from + 1..passed.len()).map(move |to| (from, to)));
    let spans =
        spans.map(|(from, to)| (passed[from].time_us, passed[to].time_us, (to - from + 1) as u64));
    spans.filter(|&span| excess(span, quota) > secs(1)).max_by_key(|&span| excess(span, quota))
}

/// How far a span is above the rate, in millionths of a request.
fn excess((from_us, to_us, count): (u64, u64, u64), quota: Quota) -> u64 {
    secs(count).saturating_sub((to_us - from_us) * quota.per_second)
}

/// A client's latest requests in order, and the bracket along its burst.
fn requests(view: &View, past: &Past, id: NodeId) -> (Part, Option<(String, String, Chip)>) {
    let (quota, passed, name) = (view.config().quota, past.points(PASSED, id), view.name(id));
    let burst = burst(&passed, quota);
    let is_wrong = is_violated(view, Invariant::Limit)
        && burst.is_some_and(|it| excess(it, quota) > secs(quota.burst));
    let mut all = [passed, past.points(REFUSED, id)].concat();
    all.order_by_key(|point| point.time_us);
    let all = &all[all.len().saturating_sub(REQUESTS_MAX)..];
    let is_in_burst = |point: &Point| {
        point.dot.fill == Fill::Settled
            && burst.is_some_and(|(from_us, to_us, _)| (from_us..=to_us).contains(&point.time_us))
    };
    let window = |point: &Point| point.time_us / quota.window_us();
    let mut strip =
        Part::strip().named(format!("requests-{name}")).title(format!("Requests of {name}"));
    let mut has_edge = false;
    for (place, point) in all.iter().enumerate() {
        let is_edge = place > 0
            && window(&all[place - 1]) < window(point)
            && all.last().map(window) == Some(window(point));
        if is_edge && has_fixed_windows(view.config()) && !core::mem::replace(&mut has_edge, true) {
            strip = strip.with(Part::marker(format!(
                "new window at {}",
                rounded(window(point) * quota.window_us())
            )));
        }
        let sign = if point.dot.fill == Fill::Settled { "✓" } else { "✗" };
        let chip = Chip::new(point.dot.fill, sign)
            .colour(point.dot.colour)
            .wrong_if(is_wrong && is_in_burst(point));
        strip = strip.with(
            Part::cell(chip).small().as_wide_as("00").named(format!("{name}-request-{place}")),
        );
    }
    let ends = all.iter().position(is_in_burst).zip(all.iter().rposition(is_in_burst));
    let bracket = burst.zip(ends).map(|((from_us, to_us, count), (first, last))| {
        let label = Chip::plain(format!("{count} passed in {}", rounded(to_us - from_us)))
            .wrong_if(is_wrong);
        (format!("{name}-request-{first}"), format!("{name}-request-{last}"), label)
    });
    (strip.small().slots(REQUESTS_MAX).chip(Chip::plain("none yet")), bracket)
}

fn timeline(view: &View, past: &Past) -> Lanes {
    let window_us = view.config().quota.window_us();
    let current = view.now_us() / window_us;
    let window = |number: u64| {
        let end_us = (number < current).then_some((number + 1) * window_us);
        Span::new(number * window_us, end_us, Chip::outlined(format!("window {}", number + 1)))
    };
    let windows = has_fixed_windows(view.config()).then(|| {
        Lane::new("windows").spans((current.saturating_sub(WINDOWS_MAX)..=current).map(window))
    });
    let lane = |id| {
        Lane::new(view.name(id)).points(past.points(PASSED, id)).points(past.points(REFUSED, id))
    };
    Lanes::new("Over time", "each dot is a request")
        .lanes(windows)
        .lanes(view.clients().take(CLIENTS_MAX).map(lane))
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (quota, backend) = (view.config().quota, view.config().layout.backend());
    let served = if let Some(Node::Backend(it)) = view.process(backend) {
        format!("{} served", it.served)
    } else {
        String::new()
    };
    let gateways = view.servers().map(|id| {
        gateway(view, id).with_all(past.state(READ, id).map(|it| Part::cell(it).small()))
    });
    let stages = Part::flow()
        .spaced_for("retry in 500 ms")
        .with(Part::across().with_all(view.clients().map(|id| Part::frame("Client").of(id))))
        .with(Part::across().with_all(gateways))
        .with(
            Part::across()
                .with_all(counter(view))
                .with(Part::frame("Backend").of(backend).subtitle(served)),
        );
    let (strips, brackets): (Vec<Part>, Vec<_>) =
        view.clients().take(CLIENTS_MAX).map(|id| requests(view, past, id)).unzip();
    let mut figure = Figure::new("requests", Part::column().with(stages).with_all(strips));
    for (from, to, label) in brackets.into_iter().flatten() {
        let title = format!("The limit is {} per {}", quota.burst, rounded(quota.window_us()));
        figure = figure
            .notes(label.is_wrong.then(|| Note::new(&to, title, "").wrong_if(true)))
            .bracket(from, to, label);
    }
    let refusal = |id| {
        let refusal = past.points(REFUSAL, id).pop()?;
        let is_latest =
            past.points(PASSED, id).last().is_none_or(|it| it.time_us < refusal.time_us);
        let is_recent = view.now_us() < refusal.time_us + REFUSAL_SHOWN_US;
        (is_latest && is_recent)
            .then(|| Note::new(id, format!("Refused: {}", refusal.dot.text), ""))
    };
    let figure = figure.notes(view.clients().find_map(refusal));
    Diagram::of(figure.hide(unused(view)).support(timeline(view, past))).legend([
        Chip::settled("passed").colour(colour(0)),
        Chip::pending("refused").colour(colour(0)),
    ])
}
