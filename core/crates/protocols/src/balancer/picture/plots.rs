//! Latency, load and the number of servers over time.

use super::*;
use crate::common::traffic::load::Spread;
use crate::common::traffic::picture::with_lines;
use crate::common::traffic::theory::{mmc_time, two_choices_time};

const WANTED: &str = "wanted";
/// The servers in service, by version.
const VERSIONS: [&str; 5] = ["v1", "v2", "v3", "v4", "v5"];

pub(in super::super) fn observe(view: &View, id: NodeId, history: &mut History) {
    let Some(Node::Controller(controller)) = view.process(id) else { return };
    let mut step = |name, value: usize| {
        let (last, value) = (history.last_sample(name, id), value as i64);
        if last != Some(value) && (last.is_some() || value > 0) {
            let before = last.or((view.now_us() > 0).then_some(0));
            before.into_iter().chain([value]).for_each(|it| history.sample(name, id, it));
        }
    };
    let plan = &controller.plan;
    step(WANTED, plan.replicas.into());
    for (version, name) in (1..).zip(VERSIONS) {
        let version = Some(version);
        step(name, plan.count(|it| it.stage == Stage::Serving && it.assignment.version == version));
    }
}

/// The mean latencies that theory predicts, where the run meets its assumptions.
fn predictions(view: &View) -> Option<Vec<(&'static str, f64)>> {
    let (config, servers) = (view.config(), view.servers().count());
    let work = server(view, NodeId(0))?.config.work;
    let is_alike = |id| {
        server(view, id).is_some_and(|it| {
            it.phase == Phase::Ready && it.config.work == work && it.config.error_percent == 0
        })
    };
    if work.spread != Spread::Exponential || !view.servers().all(is_alike) {
        return None;
    }
    let mut per_second = 0;
    for id in view.clients() {
        let Node::Client(client) = view.process(id)? else { return None };
        let is_poisson = client.config.users == 0 && client.config.load.gaps == Spread::Exponential;
        per_second += is_poisson.then_some(client.config.load.per_second)?;
    }
    let offered = (per_second * work.mean_us) as f64 / secs(servers as u64) as f64;
    let queue = if work.workers == 1 { "M/M/1" } else { "M/M/c" };
    let mut times = alloc::vec![(queue, mmc_time(work.workers, offered)?)];
    match config.policy {
        _ if servers == 1 => {}
        Policy::Random => {}
        Policy::TwoChoices if work.workers == 1 => {
            times.push(("two choices", two_choices_time(offered)?));
        }
        _ => return None,
    }
    Some(times.into_iter().map(|(name, time)| (name, time * work.mean_us as f64)).collect())
}

pub(super) fn latency_plot(view: &View) -> Plot {
    let lines =
        [(Measure::P99, Chip::pending("p99")), (Measure::MeanLatency, Chip::settled("mean"))];
    let plot = Plot::new("Latency", "of successful requests").of_durations();
    let plot = with_lines(plot, view.meter(), view.now_us(), &lines);
    predictions(view).into_iter().flatten().fold(plot, |plot, (name, us)| {
        plot.rule(us as i64, format!("{name} {}", rounded(us as u64)))
    })
}

pub(super) fn load_plot(view: &View) -> Plot {
    let mut lines = alloc::vec![
        (Measure::Load, Chip::outlined("load").colour(NEW)),
        (Measure::Goodput, Chip::settled("goodput")),
    ];
    if view.meter().total(Measure::Errors) > 0 {
        lines.push((Measure::Errors, Chip::pending("errors")));
    }
    let is_used = |id: &NodeId| balancers(view).any(|(_, it)| it.endpoints.servers.has(id.index()));
    let servers = view.servers().filter(is_used).filter_map(|id| server(view, id));
    let ready = servers.filter(|it| it.phase == Phase::Ready);
    let capacity: u64 = ready.map(|it| it.config.work.capacity()).sum();
    let plot = Plot::new("Load", "requests per second");
    with_lines(plot, view.meter(), view.now_us(), &lines)
        .rule(capacity as i64, format!("capacity {capacity}"))
}

pub(super) fn servers_plot(view: &View, past: &Past, controller: NodeId) -> Plot {
    let versions = (1..).zip(VERSIONS).map(|(version, name)| (name, Fill::Settled, version));
    let lines = [(WANTED, Fill::Pending, 0)].into_iter().chain(versions);
    lines.fold(Plot::new("Servers", "in service"), |plot, (name, fill, colour)| {
        let samples = past.samples(name, controller);
        let Some(&(_, now)) = samples.last() else { return plot };
        // Without a deployment, the version says nothing.
        let is_only =
            colour == 1 && view.config().autoscales && past.samples("v2", controller).is_empty();
        let name = if is_only { "serving" } else { name };
        plot.series(Chip::new(fill, format!("{name}: {now}")).colour(colour), samples)
    })
}
