//! The picture: callers, servers and the streams of requests between them. Colour tells a first
//! attempt from a retry.

mod layers;
mod queues;
mod results;
mod writers;

use super::{Node, Retries};
use crate::common::traffic::picture::*;
use crate::common::traffic::service::picture::Held;
use crate::common::traffic::service::{Kind, Service};
use crate::kit::figure::{Connector, Figure, Note, Part};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, Retries>;

/// The figures of the request workload. The contention workload has only its own.
const FIGURES: [&str; 3] = ["queues", "results", "layers"];

fn service<'a>(view: &'a View, id: NodeId) -> Option<&'a Service> {
    match view.process(id)? {
        Node::Member(member) => Some(&member.service),
        _ => None,
    }
}

/// The clients, each middle layer, and the servers.
fn tiers(view: &View) -> Vec<Vec<NodeId>> {
    let layers = view.services().map(|layer| alloc::vec![layer]);
    [view.clients().collect()].into_iter().chain(layers).chain([view.servers().collect()]).collect()
}

/// A client or a middle layer, with its retry policy.
fn caller(view: &View, id: NodeId, shows_budget: bool) -> Part {
    let is_client = view.clients().any(|it| it == id);
    let frame = Part::frame(if is_client { "Client" } else { "Middle layer" }).of(id);
    let Some(own) = service(view, id) else { return frame };
    let Some(policy) = own.plan.dependencies.first() else { return frame };
    let timeout = rounded(policy.timeout_us.unwrap_or(0));
    let budget = own.tokens().filter(|_| policy.attempts > 1).map(|tokens| {
        let chip = Chip::settled(format!("{tokens} of 10")).colour(RETRY);
        Part::meter(chip, tokens.into(), 10).title("Retry budget").named("budget")
    });
    frame.with_all(budget.filter(|_| shows_budget)).subtitle(
        match (policy.attempts, policy.hedge_us) {
            (1, _) => "no retries".into(),
            (_, Some(us)) => format!("hedges after {}", rounded(us)),
            (2, _) => format!("{timeout} timeout, 1 retry"),
            (attempts, _) => format!("up to {attempts} attempts"),
        },
    )
}

/// A server's queue and workers. A request is dashed once its caller has given up on it.
fn pool(view: &View, id: NodeId) -> Queue {
    let chip = |held: Held| {
        let caller = held.caller.and_then(|caller| service(view, caller));
        let is_wanted = caller.is_some_and(|caller| caller.awaits(held.request.id));
        let colour = if held.request.is_retry() { RETRY } else { NEW };
        Chip::new(if is_wanted { Fill::Settled } else { Fill::Pending }, "").colour(colour)
    };
    service(view, id).and_then(|it| it.queue(String::new(), &chip)).unwrap_or_default()
}

fn request(chip: Chip) -> Part {
    let is_expired = chip.fill == Fill::Pending;
    token(chip).struck_if(is_expired)
}

/// New requests and retries, from the part `callers` to the part `servers`.
fn requests(view: &View, rates: &Rates) -> [Connector; 2] {
    let tiers = tiers(view);
    let [.., callers, servers] = &tiers[..] else { return Default::default() };
    let again = if view.config().hedge_us > 0 { "hedges" } else { "retries" };
    [(Kind::Request, "new", NEW), (Kind::Retry, again, RETRY)].map(|(kind, word, colour)| {
        let rate = rates.between(callers, servers, &[kind.index()]);
        let chip = Chip::settled(word).colour(colour);
        let arrow = stream("callers", "servers", chip, rate, view.config().load.per_second);
        arrow.named(word)
    })
}

fn latency(view: &View) -> Plot {
    let (config, plot) = (view.config(), latency_plot(view.meter(), view.now_us()));
    match config.plots_queue {
        true => queue_plot(view.meter(), view.now_us()),
        false => plot.rule(
            config.timeout_us as i64,
            format!("timeout {}", duration_text(config.timeout_us)),
        ),
    }
}

pub fn diagram(view: &View, past: &Past) -> Diagram {
    let config = view.config();
    let usual = match config.middle_layers {
        0 if config.fans_out => "results",
        0 => "queues",
        _ => "layers",
    };
    let mut diagram = match past.chosen_figure(&FIGURES, usual) {
        _ if config.is_contention => writers::diagram(view, past),
        "results" => results::diagram(view, past).figures(FIGURES),
        "layers" => layers::diagram(view).figures(FIGURES),
        _ => queues::diagram(view).figures(FIGURES),
    };
    for [one, next] in tiers(view).array_windows() {
        diagram = diagram.link(one.iter().copied(), next.iter().copied());
    }
    // The waves of contention are over long before the run ends.
    if config.is_contention { diagram.window(0) } else { diagram.whole_run() }
}

pub fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    writers::observe(view, id, history);
    results::observe(view, id, events, history);
}
