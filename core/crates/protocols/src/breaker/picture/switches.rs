//! The breakers as switches on the links to the dependencies. One is large, and has its window of
//! calls and its state diagram.

use super::*;
use crate::breaker::declare::{Invariant, Rule};
use crate::common::pictures::text::counted;
use crate::common::pictures::violations::violation_of;
use crate::common::traffic::breaker::Breaker;
use crate::kit::figure::{Direction, Note};

/// A longer window is only counted.
const CALLS_MAX: usize = 12;
/// Where the requests of each route enter the server.
const HANDLERS: [&str; 2] = ["Pages", "Checkouts"];

fn breaker<'a>(view: &'a View, target: Target) -> Option<&'a Breaker> {
    service(view, SHOWN)?.breaker(target)
}

/// The name of the switch in front of a target. Shards that share a breaker share the first one's.
fn switch_name(view: &View, (target, id): (Target, NodeId)) -> String {
    let is_shared = !view.config().rules.is_on(Rule::BreakerPerShard);
    let owner = if is_shared { NodeId(id.0 - target.place as u16) } else { id };
    format!("breaker-{}", view.name(owner))
}

fn switch(view: &View, node: (Target, NodeId), is_subject: bool) -> Part {
    let phase = breaker(view, node.0).map(Breaker::phase);
    let absent = if view.process(SHOWN).is_some() { "off" } else { "down" };
    let open = phase.map_or_default(|phase| [0, 5, 2][phase as usize]);
    let (switch, word) =
        (Part::switch(open, 5).named(switch_name(view, node)), phase.map_or(absent, Phase::word));
    match is_subject {
        true => switch.large().title(format!("Breaker: {word}")),
        false if phase == Some(Phase::Closed) => switch.small(),
        false => switch.small().subtitle(word),
    }
}

/// The results by which a breaker judges. A half-open one has a cell for each probe.
fn window(view: &View, breaker: &Breaker, colour: u64) -> Part {
    let (limits, (failures, calls)) =
        (view.config_of(SHOWN).thresholds(), breaker.failures_of_calls());
    let (title, size) = match breaker.phase() {
        Phase::HalfOpen => ("Probes".into(), limits.probes),
        Phase::Open => (format!("Last {}", counted(calls, "call")), calls),
        Phase::Closed => (format!("Last {}", counted(limits.window, "call")), limits.window),
    };
    if size > CALLS_MAX {
        let chip = Chip::outlined(format!("{failures} of {calls}"));
        return Part::cell(chip).title("Failed").named("window");
    }
    let result = |failed| {
        if failed {
            Chip::settled("✗").colour(FAILURE_COLOUR)
        } else {
            Chip::settled("✓").colour(colour)
        }
    };
    let probe = |place| {
        if place < breaker.permitted() {
            Chip::pending("?").colour(colour)
        } else {
            Chip::outlined("–")
        }
    };
    let probes = (calls..size).filter(|_| breaker.phase() == Phase::HalfOpen).map(probe);
    let cells = breaker.results().map(result).chain(probes).map(|chip| Part::cell(chip).small());
    let strip = Part::strip().named("window").small().direction(Direction::Flow).title(title);
    strip.slots(limits.window.min(CALLS_MAX)).with_all(cells)
}

fn note(view: &View, breaker: &Breaker, id: NodeId) -> Option<Note> {
    let (limits, (failures, calls)) =
        (view.config_of(SHOWN).thresholds(), breaker.failures_of_calls());
    match breaker.phase() {
        Phase::Closed => None,
        Phase::Open => {
            let (percent, wait) = (limits.failure_percent, rounded(limits.open_us));
            let text = format!("At {percent}%, calls stop for {wait}.");
            Some(Note::new("window", format!("{failures} of {calls} failed"), text))
        }
        Phase::HalfOpen => {
            let title = format!("Is {} back?", view.name(id));
            let probes = counted(limits.probes, "probe");
            limits.limits_probes.then_some(Note::new(
                "window",
                title,
                format!("Only {probes} may pass."),
            ))
        }
    }
}

/// A shard that answers, but that an open breaker keeps from being called.
fn healthy_shard(view: &View, nodes: &[(Target, NodeId)]) -> Option<Note> {
    violation_of(view, Invariant::Healthy)?;
    let (_, id) = nodes.iter().find(|&&(target, id)| {
        let is_open = breaker(view, target).is_some_and(|it| it.phase() != Phase::Closed);
        let is_healthy = view.reaches(SHOWN, id) && view.config_of(id).error_percent == 0;
        target.dependency == DATABASE && is_open && is_healthy
    })?;
    Some(Note::new(*id, format!("{} is healthy, but cut off", view.name(*id)), "").wrong_if(true))
}

fn with_states(figure: Figure, view: &View, breaker: &Breaker) -> Figure {
    let (limits, phase) = (view.config_of(SHOWN).thresholds(), breaker.phase());
    let probes = counted(limits.probes, "probe");
    let states = [("Closed", "calls pass"), ("Open", "calls fail"), ("Half-open", &probes)];
    let left_us = (breaker.since_us() + limits.open_us).saturating_sub(view.clocks_us(SHOWN).0);
    // Rounded up, so that an open breaker does not show zero while it waits.
    let tenths = left_us.div_ceil(ms(100));
    let wait = match phase {
        Phase::Open => format!("{}.{} s left", tenths / 10, tenths % 10),
        _ => format!("after {}", rounded(limits.open_us)),
    };
    let transitions = [
        ("Closed", "Open", format!("{}% fail", limits.failure_percent)),
        ("Open", "Half-open", wait),
        ("Half-open", "Open", "probes fail".into()),
        ("Half-open", "Closed", "probes succeed".into()),
    ];
    let arrow = |(from, to, text)| {
        Connector::new(format!("state-{from}"), format!("state-{to}"), Chip::plain(text))
    };
    figure.support(Part::states(states, phase as usize)).arrows(transitions.map(arrow))
}

/// From a switch to its dependency.
fn onward(view: &View, rates: &Rates, node: (Target, NodeId)) -> Connector {
    let (from, colour) = (switch_name(view, node), COLOURS[route_of(node.0.dependency)]);
    let arrow = match breaker(view, node.0).map(|it| (it.phase(), it.permitted())) {
        Some((Phase::Open, _)) => Connector::new(from, node.1, Chip::pending("no calls")),
        Some((Phase::HalfOpen, sent)) => {
            Connector::new(from, node.1, Chip::outlined(format!("probe {sent}")).colour(colour))
        }
        _ => calls(view, rates, from, node),
    };
    arrow.carries(SHOWN, node.1)
}

pub(super) fn figure(view: &View, past: &Past, subject: usize) -> Figure {
    let (nodes, rates, route) = (targets(view, subject), Rates::of(view), route_of(subject));
    let of_subject = nodes.iter().filter(|(target, _)| target.dependency == subject);
    let main = *of_subject.max_by_key(|(_, id)| opened_us(past, *id)).unwrap_or(&nodes[0]);
    let (main_name, state) = (switch_name(view, main), breaker(view, main.0));
    let mut switched = nodes.clone();
    switched.dedup_by_key(|node| switch_name(view, *node));
    let mut routes: Vec<usize> = nodes.iter().map(|node| route_of(node.0.dependency)).collect();
    routes.dedup();
    let branch = |&own: &usize| {
        let on_route = switched.iter().filter(|node| route_of(node.0.dependency) == own);
        let switches = on_route.map(|&node| {
            let switch = switch(view, node, switch_name(view, node) == main_name);
            if node.0.dependency == subject { switch } else { switch.optional() }
        });
        let entrance = Part::cell(Chip::held("").colour(COLOURS[own]))
            .title(HANDLERS[own])
            .named(HANDLERS[own]);
        let branch = Part::flow().with(entrance).with(Part::across().with_all(switches));
        if own == route { branch } else { branch.optional() }
    };
    let inside = Part::across()
        .with_all(routes.iter().map(branch))
        .with_all(state.map(|it| window(view, it, COLOURS[route])));
    let wire = |&node: &(Target, NodeId)| {
        let route = route_of(node.0.dependency);
        Connector::new(
            HANDLERS[route],
            switch_name(view, node),
            Chip::outlined("").colour(COLOURS[route]),
        )
        .line()
        .bold_if(true)
    };
    let mut figure = Figure::new(FIGURES[subject], stages(view, subject, [inside]))
        .arrows(routes.iter().rev().map(|&route| arrivals(view, past, route, HANDLERS[route], "")))
        .arrows(switched.iter().map(wire));
    let failures = Chip::settled("errors").colour(FAILURE_COLOUR);
    let degraded = Chip::held("degraded").colour(COLOURS[0]);
    figure = figure
        .arrows(nodes.iter().rev().map(|&node| onward(view, &rates, node)))
        .arrows(
            replies(view, past, FAILED[route], HANDLERS[route], failures)
                .map(|it| it.named("failures")),
        )
        .arrows(
            replies(view, past, DEGRADED, HANDLERS[route], degraded)
                .filter(|_| subject == RECOMMENDER)
                .map(|it| it.named(DEGRADED)),
        )
        .notes(healthy_shard(view, &nodes).or_else(|| note(view, state?, main.1)));
    match state {
        Some(state) => with_states(figure, view, state),
        None => figure,
    }
}
