//! The picture: the shop's services, its latest trace or its latency histogram. Colour is the service.

mod services;

use super::collector::{Collector, PERCENT};
use super::declare::{Invariant, Panels, Rule};
use super::histogram::BOUNDS_US;
use super::{Backend, Node, Shop, waterfalls};
use crate::common::pictures::violations::is_violated;
use crate::common::traffic::picture::{NEW, rounded};
use crate::common::traffic::service::Service;
use crate::kit::figure::{Figure, Note, Part};
use crate::kit::*;
use alloc::format;

pub type View<'a> = WorldView<'a, Shop>;

const FIGURES: [&str; 4] = ["services", "trace", "metrics", "load-test"];
/// With at least this many requests per second, single messages are not drawn.
const FLOW_RATE: u64 = 10;

fn service<'a>(view: &'a View, id: NodeId) -> Option<&'a Service> {
    match view.process(id)? {
        Node::Service(node) => Some(&node.service),
        Node::Collector(_) => None,
    }
}

pub fn collector<'a>(view: &'a View) -> Option<&'a Collector> {
    match view.process(Backend::Collector.node(view.kernel().servers))? {
        Node::Collector(collector) => Some(collector),
        Node::Service(_) => None,
    }
}

/// The colour of a node's spans.
pub fn colour(view: &View, id: NodeId) -> u64 {
    match Backend::at(id, view.kernel().servers) {
        Some(Backend::Collector) => 0,
        Some(backend) => dependency_colour(backend as usize),
        None if view.kernel().is_client(id) => 0,
        None => NEW,
    }
}

/// The colour of the database, the payment service or the recommender.
fn dependency_colour(dependency: usize) -> u64 {
    3 + dependency as u64
}

fn role(view: &View, id: NodeId) -> &'static str {
    match Backend::at(id, view.kernel().servers) {
        Some(backend) => ["Database", "Payments", "Recommender", "Collector"][backend as usize],
        None if view.kernel().is_client(id) => "Client",
        None => "Web",
    }
}

/// Whether any request can need a node.
fn is_used(view: &View, id: NodeId) -> bool {
    match Backend::at(id, view.kernel().servers) {
        Some(Backend::Payments) => view.config().checkout_percent > 0,
        Some(Backend::Database | Backend::Recommendations) => view.config().checkout_percent < 100,
        _ => true,
    }
}

/// Hides the services that have no part in a figure.
fn without_unused(figure: Figure, view: &View) -> Figure {
    let unused: Vec<NodeId> = view.services().filter(|&id| figure.part_of(id).is_none()).collect();
    figure.hide(unused)
}

/// The nodes in one row, as the key to the colours of the spans.
fn nodes(view: &View) -> Part {
    let all = view.clients().chain(view.servers()).chain(view.services());
    let node = |id| {
        Part::node(id, Chip::held("").colour(colour(view, id))).small().subtitle(role(view, id))
    };
    Part::row().with_all(all.filter(|&id| is_used(view, id)).map(node))
}

/// One waterfall. Until the collector has any span of the request, it is the real one.
fn trace(view: &View) -> Diagram {
    let (trace, note) = waterfalls::shown(view);
    let has_arrived = !trace.collected.spans.is_empty();
    let (lead, support) = match has_arrived {
        true => (trace.collected, (!view.violations().is_empty()).then_some(trace.actual)),
        false => (trace.actual, None),
    };
    let lead = Part::column().with(nodes(view)).with(Part::from(lead).named("trace").grow());
    let figure = support.into_iter().fold(Figure::new("trace", lead), Figure::support).notes(note);
    // The waterfall says what the messages mean.
    let figure = figure.quiet((0..).take(Shop::DECLARATION.messages.len()));
    Diagram::of(without_unused(figure, view))
        .legend([Chip::settled("a node's work"), Chip::outlined("a call to another node")])
}

fn metrics(view: &View) -> Diagram {
    let panels =
        Part::flow().with(Part::from(percentiles(view)).named("percentiles")).with(buckets(view));
    let reported =
        collector(view).and_then(|it| it.percentile_us().zip(it.merged().percentile_us(PERCENT)));
    let note = reported.filter(|_| is_violated(view, Invariant::Percentile)).map(
        |(reported_us, merged_us)| {
            Note::new(rounded(reported_us), format!("The buckets say {}", rounded(merged_us)), "")
                .wrong_if(true)
        },
    );
    let figure = Figure::new("metrics", Part::column().with(nodes(view)).with(panels)).notes(note);
    Diagram::of(without_unused(figure, view))
}

pub fn diagram(view: &View, past: &Past) -> Diagram {
    let config = view.config();
    let usual = match config.panels {
        Panels::Load if !config.rules.is_on(Rule::OpenLoop) => "load-test",
        Panels::Load => "services",
        Panels::Traces => "trace",
        Panels::Metrics => "metrics",
    };
    let diagram = match past.chosen_figure(&FIGURES, usual) {
        "trace" => trace(view),
        "metrics" => metrics(view),
        "load-test" => services::load_test(view),
        _ => services::diagram(view),
    };
    let diagram =
        if config.load.per_second >= FLOW_RATE { diagram.without_messages() } else { diagram };
    diagram
        .figures(FIGURES)
        .whole_run()
        .link(view.servers(), view.clients().chain(view.services().take(3)))
}

fn percentiles(view: &View) -> Bars {
    let collector = collector(view);
    let bar = |label: String, us: Option<u64>, fill| {
        Bar::new(
            label,
            us.unwrap_or(0),
            Chip::new(fill, us.map(rounded).unwrap_or_default()).colour(NEW),
        )
    };
    let of_server = |id| {
        let us = collector.and_then(|it| it.reports.get(&id)?.1.percentile_us(PERCENT));
        bar(view.name(id), us, Fill::Held)
    };
    let mut overall =
        bar("all".into(), collector.and_then(Collector::percentile_us), Fill::Settled);
    overall.chip.is_wrong = is_violated(view, Invariant::Percentile);
    Bars::new("95th percentile", "as the collector reports it")
        .bars(view.servers().map(of_server).chain([overall]))
}

fn buckets(view: &View) -> Bars {
    let counts = collector(view).map(Collector::merged).unwrap_or_default().0;
    let bounded = BOUNDS_US.into_iter().map(|us| format!("to {}", duration_text(us)));
    let labels = bounded.chain(["longer".into()]);
    let bar = |(label, count)| Bar::new(label, count, Chip::held(count).colour(NEW));
    Bars::new("Latency histogram", "requests at all web servers").bars(labels.zip(counts).map(bar))
}
