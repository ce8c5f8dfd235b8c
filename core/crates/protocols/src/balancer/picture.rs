//! The picture: the flow of requests, each server's queue, and plots. Colour is the version.

use super::message::{Failure, Kind};
use super::proxy::Balancer;
use super::rollout::Stage;
use super::server::{Job, Phase, Server};
use super::{LoadBalancing, Message, Node};
use crate::common::traffic::balance::Policy;
use crate::common::traffic::load::Spread;
use crate::common::traffic::picture::{NEW, queue_plot, rounded, with_flows, with_lines};
use crate::common::traffic::theory::{mmc_time, two_choices_time};
use crate::kit::*;
use alloc::format;

/// Below this many requests per second, single messages are drawn instead of flows.
const FLOW_RATE_MIN: u64 = 5;
/// The panel of queues shows so many servers.
const QUEUES_MAX: usize = 10;
const WANTED: &str = "wanted";
/// The servers in service, by version.
const VERSIONS: [&str; 5] = ["v1", "v2", "v3", "v4", "v5"];

type View<'a> = WorldView<'a, LoadBalancing>;

pub(super) fn label(message: &Message) -> Option<Chip> {
    Some(match message {
        Message::Request(_) => Chip::pending("request").colour(NEW),
        Message::Reply(_) => Chip::settled("reply").colour(NEW),
        Message::Error(_, Failure::Refused) => Chip::outlined("refused"),
        Message::Error(_, Failure::QueueFull) => Chip::outlined("queue full"),
        Message::Error(_, Failure::Internal) => Chip::outlined("error"),
        Message::Error(_, Failure::NoServer) => Chip::outlined("no server"),
        _ => return None,
    })
}

pub(super) fn observe(view: &View, id: NodeId, history: &mut History) {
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

fn server<'a>(view: &'a View, id: NodeId) -> Option<&'a Server> {
    if let Some(Node::Server(server)) = view.process(id) { Some(server) } else { None }
}

fn balancers<'a>(view: &'a View) -> impl Iterator<Item = (NodeId, &'a Balancer)> {
    view.services().filter_map(|id| match view.process(id)? {
        Node::Balancer(balancer) => Some((id, balancer)),
        _ => None,
    })
}

fn controller(view: &View) -> Option<NodeId> {
    view.services().last().filter(|_| view.config().has_controller)
}

/// What keeps a server from getting its full share of the requests, if anything does.
fn standing(view: &View, id: NodeId) -> Option<String> {
    let stage = match controller(view).and_then(|it| view.process(it)) {
        Some(Node::Controller(controller)) => controller.plan.slots[id.index()].stage,
        _ => Stage::Serving,
    };
    let routed = balancers(view).filter(|(_, it)| it.endpoints.servers.has(id.index()));
    let mut opinions = routed.filter_map(|(balancer_id, balancer)| {
        let (backend, now_us) = (&balancer.backends[id.index()], view.clocks_us(balancer_id).0);
        match backend.slow_start_percent(&balancer.config, now_us) {
            Some(percent) => Some(format!("{percent}% share")),
            None if balancer.is_panicking && backend.is_ejected => Some("unhealthy".to_string()),
            None => backend.is_ejected.then(|| "ejected".to_string()),
        }
    });
    let word = match (server(view, id).map(|it| it.phase), stage) {
        (Some(Phase::Off), _) => "off",
        (Some(Phase::Starting), _) => "starting",
        (Some(Phase::Stopping), _) | (Some(_), Stage::Draining | Stage::Stopping) => "draining",
        (Some(_), Stage::Standby | Stage::Joining) => "standby",
        _ => return opinions.next(),
    };
    Some(word.to_string())
}

fn look(view: &View, id: NodeId) -> Look {
    let plain = Look::new(id, Chip::outlined(""));
    match view.process(id) {
        Some(Node::Server(server)) => {
            let standing = standing(view, id);
            let fill = match server.phase {
                Phase::Off => return plain,
                Phase::Starting => Fill::Pending,
                _ if standing.is_some() => Fill::Outlined,
                _ => Fill::Held,
            };
            let version =
                controller(view).map_or(String::new(), |_| format!("v{}", server.version));
            let is_blamed = view.violations().iter().any(|it| it.nodes.contains(&id));
            Look::new(
                id,
                Chip::new(fill, version).colour(server.version.into()).wrong_if(is_blamed),
            )
        }
        Some(Node::Balancer(balancer)) if balancer.is_panicking => {
            plain.store().status("panic mode")
        }
        Some(Node::Balancer(balancer)) => {
            // A policy that all share is named only once.
            let (policy, is_first) = (balancer.config.policy, view.services().next() == Some(id));
            let is_named = is_first || policy != view.config().policy;
            plain.store().status(if is_named { policy.row() } else { "" })
        }
        Some(Node::Controller(controller)) => {
            let busy = controller.utilisation.filter(|_| controller.config.autoscales);
            let note = busy.map_or(String::new(), |percent| format!("{percent}% busy"));
            plain.store().status("controller").note(note)
        }
        Some(Node::Client(client)) => plain
            .status(format!("{} open", client.open))
            .note(format!("mean {}", client.mean_open())),
        None if view.services().any(|it| it == id) => plain.store(),
        None => plain,
    }
}

fn queues(view: &View) -> Queues {
    let row = |id| {
        let standing = standing(view, id);
        let Some(server) = server(view, id) else {
            return Queue::new(view.name(id), Some(0)).note(standing.as_deref().unwrap_or("down"));
        };
        let chip = |job: &Job| match job {
            Job::Request(..) => Chip::held("").colour(server.version.into()),
            Job::Probe(..) => Chip::outlined(""),
        };
        let busy = || format!("{}% busy", server.utilisation());
        server
            .pool
            .row(view.name(id), &server.config.work, chip)
            .note(standing.unwrap_or_else(busy))
    };
    let is_cut = view.servers().count() > QUEUES_MAX;
    let subtitle = if is_cut { "of the first ten servers" } else { "and workers" };
    Queues::new("Queues", subtitle).queues(view.servers().take(QUEUES_MAX).map(row))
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

fn latency_plot(view: &View) -> Plot {
    let lines =
        [(Measure::P99, Chip::pending("p99")), (Measure::MeanLatency, Chip::settled("mean"))];
    let plot = Plot::new("Latency", "of successful requests").of_durations();
    let plot = with_lines(plot, view.meter(), view.now_us(), &lines);
    predictions(view).into_iter().flatten().fold(plot, |plot, (name, us)| {
        plot.rule(us as i64, format!("{name} {}", rounded(us as u64)))
    })
}

fn load_plot(view: &View) -> Plot {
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

fn servers_plot(past: &Past, controller: NodeId) -> Plot {
    let versions = (1..).zip(VERSIONS).map(|(version, name)| (name, Fill::Settled, version));
    let lines = [(WANTED, Fill::Pending, 0)].into_iter().chain(versions);
    lines.fold(Plot::new("Servers", "in service"), |plot, (name, fill, colour)| {
        let samples = past.samples(name, controller);
        let Some(&(_, now)) = samples.last() else { return plot };
        plot.series(Chip::new(fill, format!("{name}: {now}")).colour(colour), samples)
    })
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let balancers = || view.config().nodes.balancers.iter().copied();
    let nodes = view.servers().chain(view.services()).chain(view.clients());
    let trend = match controller(view) {
        _ if view.config().plots_queue => queue_plot(view.meter(), view.now_us()),
        Some(id) => servers_plot(past, id),
        None => latency_plot(view),
    };
    let diagram = Diagram::new(Arrangement::Columns)
        .column(view.clients())
        .column(view.services())
        .column(view.servers())
        .link(view.clients(), balancers())
        .link(balancers(), view.servers())
        .looks(nodes.map(|id| look(view, id)))
        .panel(queues(view))
        .panel(trend)
        .panel(load_plot(view))
        .whole_run();
    if view.config().load.per_second < FLOW_RATE_MIN {
        return diagram;
    }
    // Where there are several versions, a request belongs to none of them.
    let colour = if view.config().has_controller { 0 } else { NEW };
    with_flows(diagram, view, |kind| {
        (kind == Kind::Request.index()).then(|| Chip::settled("").colour(colour))
    })
}
