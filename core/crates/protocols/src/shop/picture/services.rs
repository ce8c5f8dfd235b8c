//! The graph of services, with what the web servers' workers wait for.

use super::*;
use crate::common::pictures::text::counted;
use crate::common::pictures::violations::is_violated;
use crate::common::traffic::breaker::Phase;
use crate::common::traffic::picture::{
    RETRY, Rates, latency_plot, queue_length, samples, stream, token, worker_row,
};
use crate::common::traffic::service::picture::{Held, outcomes_plot};
use crate::common::traffic::service::{Kind, Target};
use crate::kit::figure::Connector;
use crate::shop::plan::USER_TIMEOUT_US;

const DEPENDENCIES: [Backend; 3] = [Backend::Database, Backend::Payments, Backend::Recommendations];

/// A node's queue and workers, each in the colour of the service that it waits for.
fn pool(view: &View, id: NodeId) -> Queue {
    let chip = |held: Held| {
        Chip::settled("").colour(held.calling.map_or(colour(view, id), dependency_colour))
    };
    service(view, id).and_then(|it| it.queue(String::new(), &chip)).unwrap_or_default()
}

fn web_server(view: &View, id: NodeId) -> Part {
    let (pool, frame) = (pool(view, id), Part::frame("Web").of(id).small());
    let workers =
        pool.workers.iter().map(|job| token(job.clone().unwrap_or(Chip::outlined(""))).round());
    let cache = service(view, id).filter(|_| view.config_of(id).cache_size > 0);
    let cache = cache.map(|it| {
        Part::cell(
            Chip::held(format!("cache: {}", counted(it.counts.cache_hits as usize, "hit")))
                .colour(dependency_colour(0)),
        )
        .small()
    });
    frame
        .subtitle(format!("{} queued", queue_length(&pool)))
        .with(Part::grid(4).with_all(workers))
        .with_all(cache)
}

fn dependency(view: &View, backend: Backend) -> Part {
    let id = backend.node(view.kernel().servers);
    let (config, pool) = (view.config_of(id), pool(view, id));
    let time_us =
        [config.database_us, config.payment_us, config.recommendation_us][backend as usize];
    let frame =
        Part::frame(role(view, id)).of(id).small().chip(Chip::held("").colour(colour(view, id)));
    match queue_length(&pool) {
        0..=2 => frame.subtitle(format!("takes {}", rounded(time_us))),
        waiting => frame.subtitle(format!("{waiting} queued")),
    }
}

fn latency(meter: &Meter, now_us: u64) -> Plot {
    let plot = latency_plot(meter, now_us).rule(USER_TIMEOUT_US as i64, "timeout 1 s");
    match meter.read(Measure::OverallP99, now_us) {
        Some(us) => plot.rule(us as i64, format!("overall p99 {}", rounded(us))),
        None => plot,
    }
}

/// Points at a service for which every worker waits.
fn exhaustion(view: &View, backend: Backend) -> Option<Note> {
    let workers: Vec<Option<Chip>> = view.servers().flat_map(|id| pool(view, id).workers).collect();
    let waits = |job: &Option<Chip>| {
        job.as_ref().is_some_and(|it| it.colour == dependency_colour(backend as usize))
    };
    let note = Note::new(
        backend.node(view.kernel().servers),
        match workers.len() {
            1 => "It holds the only worker".into(),
            count => format!("It holds all {count} workers"),
        },
        "",
    );
    (!workers.is_empty() && workers.iter().all(waits)).then_some(note)
}

pub(super) fn diagram(view: &View) -> Diagram {
    let (rates, usual) = (Rates::of(view), view.config().load.per_second);
    let (clients, servers): (Vec<NodeId>, Vec<NodeId>) =
        (view.clients().collect(), view.servers().collect());
    let used =
        || DEPENDENCIES.into_iter().filter(|it| is_used(view, it.node(view.kernel().servers)));
    let users = |&id: &NodeId| {
        let failed: u64 =
            service(view, id).map_or_default(|it| it.counts.failures_by_route.iter().sum());
        Part::frame("Users")
            .of(id)
            .subtitle(format!("{failed} failed so far"))
            .as_wide_as("requests and their retries")
    };
    let lead = Part::flow()
        .with(Part::across().named("users").with_all(clients.iter().map(users)))
        .with(
            Part::area("")
                .small()
                .named("web")
                .with(Part::across().with_all(servers.iter().map(|&id| web_server(view, id)))),
        )
        .with(Part::across().with_all(used().map(|it| dependency(view, it))));
    let requests = [(Kind::Request, "new", NEW), (Kind::Retry, "retries", RETRY)].map(
        |(kind, word, colour)| {
            stream(
                "users",
                "web",
                Chip::settled(word).colour(colour),
                rates.between(&clients, &servers, &[kind.index()]),
                usual,
            )
        },
    );
    let calls = |backend: Backend| {
        let (id, target) = (
            backend.node(view.kernel().servers),
            Target { dependency: backend as usize, place: 0 },
        );
        let mut breakers = servers.iter().filter_map(|&web| service(view, web)?.breaker(target));
        let rate = rates.between(&servers, &[id], &[Kind::Request.index(), Kind::Retry.index()]);
        match breakers.any(|breaker| breaker.phase() != Phase::Closed) {
            true => Connector::new("web", id, Chip::pending("breaker open")).named("breaker"),
            false => stream("web", id, Chip::outlined("").colour(colour(view, id)), rate, usual),
        }
    };
    let figure = Figure::new("services", lead)
        .arrows(requests)
        .arrows(used().map(calls))
        .notes(used().find_map(|it| exhaustion(view, it)))
        .support(outcomes_plot(view.meter(), view.now_us()))
        .support(latency(view.meter(), view.now_us()));
    let waits = ["waits for the database", "waits for payments", "waits for recommendations"];
    let legend =
        (0..).zip(waits).map(|(it, text)| Chip::settled(text).colour(dependency_colour(it)));
    Diagram::of(without_unused(figure, view)).without_messages().legend(legend)
}

/// The requests that a load test should have sent, beside those that it has measured.
pub(super) fn load_test(view: &View) -> Diagram {
    let (meter, now_us) = (view.meter(), view.now_us());
    let tester = |id| {
        let sent = service(view, id).map_or_default(|it| it.counts.requests);
        Part::frame("Load test").of(id).small().subtitle(format!("{sent} sent"))
    };
    let server =
        |id| Part::frame("Web").of(id).small().with(worker_row(&pool(view, id), token).optional());
    let stages = Part::row()
        .with(Part::column().named("users").with_all(view.clients().map(tester)))
        .with(Part::column().named("web").with_all(view.servers().map(server)));
    let per_second = view.config().load.per_second * view.clients().count() as u64;
    let sent = samples(meter, Measure::Throughput, now_us);
    let plot = Plot::new("Requests measured", "per second")
        .series(Chip::held("measured").colour(NEW), sent);
    let plot = plot.rule(per_second as i64, format!("schedule {per_second}"));
    let lead = Part::column().with(stages).with(plot).with(latency(meter, now_us));
    let is_violated = is_violated(view, Invariant::Omission);
    let note = Note::new("users", "It has skipped requests", "").wrong_if(true);
    let figure =
        Figure::new("load-test", lead).arrow(Connector::new("users", "web", Chip::outlined("")));
    Diagram::of(without_unused(figure.notes(is_violated.then_some(note)), view)).without_messages()
}
