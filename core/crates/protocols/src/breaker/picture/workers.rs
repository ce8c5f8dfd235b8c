//! The web server's queue and workers, and what each worker waits for.

use super::*;
use crate::breaker::declare::Invariant;
use crate::common::pictures::violations::is_violated;
use crate::common::traffic::picture::{queue_cells, queue_length, queue_strip, token};
use crate::common::traffic::service::picture::Held;
use crate::kit::figure::Note;

const QUEUE_SLOTS: usize = 10;
/// An area draws this many workers at most.
const WORKERS_MAX: usize = 40;
/// What a worker says while it waits for each dependency.
const WAITS: [&str; 3] = ["db", "pay", "rec"];

fn chip(held: Held) -> Chip {
    Chip::settled(held.calling.map_or_default(|it| WAITS[it]))
        .colour(COLOURS[usize::from(held.request.route)])
}

/// So many workers, of which the first ones are busy.
fn area(title: &str, busy: &[&Chip], places: usize) -> Part {
    let chips =
        busy.iter().map(|&chip| chip.clone()).chain(core::iter::repeat(Chip::pending("idle")));
    let cell = |chip| Part::cell(chip).small().round().as_wide_as("idle");
    let cells = chips.take(places.max(busy.len()).min(WORKERS_MAX)).map(cell);
    Part::area(title).small().with(Part::grid(if places <= 6 { 6 } else { 5 }).with_all(cells))
}

pub(super) fn figure(view: &View, past: &Past) -> Figure {
    let (config, web, rates) = (view.config_of(SHOWN), service(view, SHOWN), Rates::of(view));
    let pool = web.and_then(|it| it.queue(String::new(), &chip)).unwrap_or_default();
    let waiting_for =
        |it: usize| pool.workers.iter().flatten().filter(move |chip| chip.text == WAITS[it]);
    let limit = web
        .and_then(|it| it.plan.dependencies[PAYMENTS].bulkhead)
        .filter(|&it| it < config.workers);
    // A dependency that holds a few workers for a moment does not become the subject.
    let holds_many =
        |it: &usize| 2 * waiting_for(*it).count() > limit.unwrap_or(config.workers).max(6);
    let subject =
        [PAYMENTS, DATABASE, RECOMMENDER].into_iter().find(holds_many).unwrap_or(PAYMENTS);
    let (held, others): (Vec<&Chip>, Vec<&Chip>) =
        pool.workers.iter().flatten().partition(|chip| chip.text == WAITS[subject]);
    let name = ["the database", "payments", "recommendations"][subject];
    let queue =
        queue_strip("queue", queue_cells(&pool, QUEUE_SLOTS).into_iter().map(token), QUEUE_SLOTS);
    let queue =
        queue.title("Queue").subtitle(format!("{} of {}", queue_length(&pool), config.queue));
    let workers = match limit {
        Some(limit) => Part::column()
            .with(area("Other workers", &others, config.workers - limit).named("workers"))
            .with(area(&format!("Bulkhead for {name}"), &held, limit).named("bulkhead")),
        None => {
            area("Workers", &[&held[..], &others[..]].concat(), config.workers).named("workers")
        }
    };
    let source = if limit.is_some() { "bulkhead" } else { "workers" };
    let onward = targets(view, subject).into_iter().map(|node| {
        let chip =
            Chip::settled(format!("{} waiting", held.len())).colour(COLOURS[route_of(subject)]);
        let arrow = match node.0.dependency == subject && holds_many(&subject) {
            true => Connector::new(source, node.1, chip)
                .rate(held.len() as u64, 2 * config.workers as u64),
            false => calls(view, &rates, SHOWN, node),
        };
        arrow.carries(SHOWN, node.1)
    });
    let failures = |route: usize| {
        replies(
            view,
            past,
            FAILED[route],
            SHOWN,
            Chip::settled(["pages fail", "errors"][route]).colour(FAILURE_COLOUR),
        )
    };
    let note = match limit {
        _ if held.len() >= config.workers => Some(
            Note::new("workers", "No worker is free", "")
                .wrong_if(is_violated(view, Invariant::Isolation)),
        ),
        Some(limit) if held.len() >= limit => {
            Some(Note::new("bulkhead", "Full: further calls fail", ""))
        }
        _ => None,
    };
    Figure::new("workers", stages(view, subject, [Part::column().with(queue).with(workers)]))
        .arrows([0, 1].map(|route| arrivals(view, past, route, SHOWN, ROUTES[route])))
        .arrows(failures(0).or_else(|| failures(1)))
        .arrows(onward)
        .notes(note)
}
