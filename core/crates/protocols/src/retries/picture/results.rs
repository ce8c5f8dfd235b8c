//! What the users get: the latest requests, with those that a retry or a hedge has saved.

use super::*;
use crate::common::traffic::service::Step;

/// A client's finished requests, each labelled with its job and its latency.
const FINISHED: &str = "finished";
/// The jobs for which a client has made a further attempt.
const RETRIED: &str = "retried";
const COLUMNS: usize = 8;
const RESULTS_MAX: usize = 3 * COLUMNS;

pub(super) fn observe(view: &View, id: NodeId, events: &[TraceEvent], history: &mut History) {
    let Some(client) = service(view, id).filter(|_| view.clients().next() == Some(id)) else {
        return;
    };
    for step in client.steps(events) {
        match *step {
            Step::Sent { job, request, .. } if request.is_retry() => {
                history.point(RETRIED, id, Chip::plain(job), []);
            }
            Step::Finished { job, outcome, took_us, .. } => {
                let is_straggler =
                    view.config().straggler_percent > 0 && took_us >= view.config().straggler_us;
                let chip = match outcome.is_success() {
                    true => Chip::new(
                        if is_straggler { Fill::Settled } else { Fill::Held },
                        took_us / ms(1),
                    ),
                    false => Chip::faulty("✗"),
                };
                history.point(FINISHED, id, chip, [Chip::plain(job)]);
            }
            _ => {}
        }
    }
}

fn results(past: &Past, id: NodeId) -> Part {
    let (finished, retried) = (past.points(FINISHED, id), past.points(RETRIED, id));
    let cell = |point: &Point| {
        let was_retried = retried.iter().any(|it| it.dot.text == point.labels[0].text);
        Part::cell(point.dot.clone().colour(if was_retried { RETRY } else { NEW }))
    };
    let cells = finished[finished.len().saturating_sub(RESULTS_MAX)..].iter().map(cell);
    let cells = cells.chain(core::iter::repeat_with(|| token(Chip::plain("")))).take(RESULTS_MAX);
    let grid = Part::grid(COLUMNS).with_all(cells.map(|cell| cell.small().as_wide_as("500")));
    Part::area("Latest requests").subtitle("latency in ms").small().named("results").with(grid)
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (config, rates) = (view.config(), Rates::of(view));
    let (servers, callers): (Vec<NodeId>, Vec<NodeId>) =
        (view.servers().collect(), view.clients().chain(view.services()).collect());
    let client = |(place, &id): (usize, &NodeId)| {
        caller(view, id, false).with_all((place == 0).then(|| results(past, id)))
    };
    let server = |&id: &NodeId| Part::node(id, Chip::outlined("")).small();
    let about = match (config.straggler_percent, config.error_percent) {
        (0, percent) => format!("{percent}% of attempts fail"),
        (percent, _) => format!("{percent}% take {} more", rounded(config.straggler_us)),
    };
    let area = Part::area(if config.fans_out { "All must reply" } else { "Servers" })
        .subtitle(about)
        .named("servers");
    let stages = Part::flow()
        .with(Part::across().named("callers").with_all(callers.iter().enumerate().map(client)))
        .with(area.with(Part::across().with_all(servers.iter().map(server))));
    let (meter, now_us) = (view.meter(), view.now_us());
    let plot = match config.straggler_percent {
        0 => {
            let lines = [
                (Measure::Retries, Chip::held("retries").colour(RETRY)),
                (Measure::Errors, Chip::settled("failed")),
            ];
            with_lines(
                Plot::new("Failed requests and retries", "per second"),
                meter,
                now_us,
                &lines,
            )
        }
        _ => latency_plot(meter, now_us),
    };
    let errors = rates.between(&servers, &callers, &[Kind::Error.index()]);
    let errors =
        stream("servers", "callers", Chip::outlined("errors"), errors, config.load.per_second);
    let figure = Figure::new("results", Part::column().with(stages).with(plot))
        .arrows(requests(view, &rates))
        .arrows((config.error_percent > 0).then_some(errors));
    Diagram::of(figure).without_messages().legend([
        Chip::held("first attempt").colour(NEW),
        Chip::held(if config.hedge_us > 0 { "hedged" } else { "retried" }).colour(RETRY),
    ])
}
