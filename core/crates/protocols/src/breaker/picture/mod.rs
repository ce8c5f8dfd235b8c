//! The picture: users, a web server and its dependencies. The server is opened up to show either
//! its breakers or its workers. Colour is the kind of request.

mod switches;
mod workers;

use super::{CircuitBreaker, Node};
use crate::common::traffic::breaker::Phase;
use crate::common::traffic::picture::{Rates, per_second, rounded, stream};
use crate::common::traffic::service::picture::outcomes_plot;
use crate::common::traffic::service::{Defence, Kind, Outcome, Service, Step, Target};
use crate::kit::figure::{Connector, Figure, Part, PartName};
use crate::kit::*;
use alloc::format;

type View<'a> = WorldView<'a, CircuitBreaker>;

/// The figures of the breakers are in the order of the dependencies.
const FIGURES: [&str; 4] =
    ["database-breaker", "payments-breaker", "recommendations-breaker", "workers"];
const DATABASE: usize = 0;
const PAYMENTS: usize = 1;
const RECOMMENDER: usize = 2;

/// The web server that is opened up.
const SHOWN: NodeId = NodeId(0);

/// Each route's name. The next arrays have its colour, and the names of its tracks in the plot.
const ROUTES: [&str; 2] = ["pages", "checkouts"];
const COLOURS: [u64; 2] = [1, 3];
const FAILED: [&str; 2] = ["failed pages", "failed checkouts"];
const DEGRADED: &str = "degraded";
/// The moments at which a dependency's breaker has opened.
const OPENED: &str = "opened";
const FAILURE_COLOUR: u64 = 2;

fn service<'a>(view: &'a View, id: NodeId) -> Option<&'a Service> {
    view.process(id).map(|Node::Member(member)| &member.service)
}

fn route_of(dependency: usize) -> usize {
    usize::from(dependency == PAYMENTS)
}

/// The nodes that the web server calls, with those of the `subject` dependency last. The payment
/// service is left out if nobody checks out.
fn targets(view: &View, subject: usize) -> Vec<(Target, NodeId)> {
    let shards = view.services().count() - 2;
    let target = |(place, id): (usize, NodeId)| match (place + 1).saturating_sub(shards) {
        DATABASE => (Target { dependency: DATABASE, place }, id),
        dependency => (Target { dependency, place: 0 }, id),
    };
    let order = match subject {
        DATABASE => [PAYMENTS, RECOMMENDER, DATABASE],
        PAYMENTS => [DATABASE, RECOMMENDER, PAYMENTS],
        _ => [PAYMENTS, DATABASE, RECOMMENDER],
    };
    let is_used =
        |it: &usize| *it != PAYMENTS || *it == subject || view.config().checkout_percent > 0;
    let of =
        |it| view.services().enumerate().map(target).filter(move |(own, _)| own.dependency == it);
    order.into_iter().filter(is_used).flat_map(of).collect()
}

fn dependency(view: &View, (target, id): (Target, NodeId)) -> Part {
    let config = view.config_of(id);
    let time_us =
        [config.database_us, config.payment_us, config.recommendation_us][target.dependency];
    let frame =
        Part::frame(["Database", "Payments", "Recommender"][target.dependency]).of(id).small();
    match config.error_percent {
        _ if view.process(id).is_none() => frame,
        0 => frame.subtitle(format!("takes {}", rounded(time_us))),
        percent => frame.subtitle(format!("{percent}% errors")),
    }
}

/// The users, the web servers and the dependencies. `inside` is what the first server shows.
fn stages(view: &View, subject: usize, inside: impl IntoIterator<Item = Part>) -> Part {
    let web = |id| {
        let busy = service(view, id).map(|it| format!("{} busy", it.busy_text()));
        Part::frame("Web server").of(id).subtitle(busy.unwrap_or_default())
    };
    let others = view.servers().skip(1).map(|id| web(id).small());
    let others = (view.servers().count() > 1).then(|| Part::row().with_all(others));
    let users = view
        .clients()
        .map(|id| Part::frame("Users").of(id).as_wide_as("pages, checkouts and their errors"));
    let dependencies = targets(view, subject).into_iter().map(|it| dependency(view, it));
    Part::flow()
        .with(Part::across().named("users").with_all(users))
        .with(Part::column().with(web(SHOWN).with_all(inside)).with_all(others))
        .with(Part::across().with_all(dependencies))
}

fn arrivals(
    view: &View,
    past: &Past,
    route: usize,
    to: impl Into<PartName>,
    word: &str,
) -> Connector {
    let rate = per_second(&past.points(ROUTES[route], SHOWN), view.now_us());
    let chip = Chip::outlined(word).colour(COLOURS[route]);
    let arrow = stream("users", to, chip, rate, view.config().load.per_second).named(ROUTES[route]);
    view.clients().fold(arrow, |arrow, id| arrow.carries(id, SHOWN))
}

/// The replies of a track that go back to the users.
fn replies(
    view: &View,
    past: &Past,
    track: &'static str,
    from: impl Into<PartName>,
    chip: Chip,
) -> Option<Connector> {
    let rate = per_second(&past.points(track, SHOWN), view.now_us());
    (rate > 0).then(|| stream(from, "users", chip, rate, view.config().load.per_second))
}

fn calls(
    view: &View,
    rates: &Rates,
    from: impl Into<PartName>,
    (target, id): (Target, NodeId),
) -> Connector {
    let rate = rates.between(&[SHOWN], &[id], &[Kind::Request.index()]);
    let chip = Chip::outlined("").colour(COLOURS[route_of(target.dependency)]);
    stream(from, id, chip, rate, view.config().load.per_second)
}

/// When the breaker in front of a node last opened.
fn opened_us(past: &Past, id: NodeId) -> Option<u64> {
    past.points(OPENED, id).last().map(|point| point.time_us)
}

/// The workers if there are no breakers, or else the breaker that has opened last.
fn usual_figure(view: &View, past: &Past) -> &'static str {
    let config = view.config();
    let opened = |(target, id): (Target, NodeId)| Some((opened_us(past, id)?, target.dependency));
    FIGURES[match targets(view, PAYMENTS).into_iter().filter_map(opened).max() {
        _ if config.breaker == Defence::Off => FIGURES.len() - 1,
        Some((_, dependency)) => dependency,
        None if config.checkout_percent == 0 => DATABASE,
        None => PAYMENTS,
    }]
}

pub fn diagram(view: &View, past: &Past) -> Diagram {
    let name = past.chosen_figure(&FIGURES, usual_figure(view, past));
    let figure: Figure = match FIGURES[..3].iter().position(|it| *it == name) {
        Some(subject) => switches::figure(view, past, subject),
        None => workers::figure(view, past),
    };
    let unused: Vec<NodeId> = view.services().filter(|&id| figure.part_of(id).is_none()).collect();
    Diagram::of(figure.hide(unused).support(outcomes_plot(view.meter(), view.now_us())))
        .figures(FIGURES)
        .whole_run()
        .without_messages()
        .link(view.servers(), view.clients().chain(view.services()))
        .legend([
            Chip::settled("page").colour(COLOURS[0]),
            Chip::settled("checkout").colour(COLOURS[1]),
            Chip::settled("failure").colour(FAILURE_COLOUR),
        ])
}

pub fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let Some(web) = service(view, id).filter(|_| id == SHOWN) else { return };
    for step in web.steps(events) {
        let (track, node) = match *step {
            Step::Arrived { request, .. } => (ROUTES[usize::from(request.route)], id),
            Step::Finished { outcome: Outcome::Ok, .. } => continue,
            Step::Finished { outcome: Outcome::Degraded, .. } => (DEGRADED, id),
            Step::Finished { request, .. } => (FAILED[usize::from(request.route)], id),
            Step::Transition { target, phase: Phase::Open } => (OPENED, web.plan.node(target)),
            _ => continue,
        };
        history.point(track, node, Chip::default(), []);
    }
}
