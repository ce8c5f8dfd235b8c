//! The picture: requests flow through the balancers into each server's queue. Colour is the version.

mod held;
mod plots;
mod scaling;

pub(super) use plots::observe;

use super::config::Defect;
use super::declare::Invariant;
use super::message::{Failure, Kind};
use super::proxy::Balancer;
use super::rollout::Stage;
use super::rules::Rule;
use super::server::{Job, Phase, Server};
use super::{LoadBalancing, Message, Node};
use crate::common::traffic::balance::Policy;
use crate::common::traffic::picture::{
    NEW, Rates, STATION_SLOTS, queue_length, queue_plot, rounded, station, stream, token,
    worker_row,
};
use crate::kit::figure::{Connector, Direction, Figure, Note, Part, PartName};
use crate::kit::*;
use alloc::format;

/// Below this many requests per second, single messages are drawn too.
const FLOW_RATE_MIN: u64 = 5;
/// With more servers than each of these, their words get shorter, their cells smaller, and their
/// queues are left out.
const FEW: usize = 4;
const MANY: usize = 6;
const QUEUES_MAX: usize = 8;
const FIGURES: [&str; 3] = ["queues", "versions", "scaling"];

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

fn pool(view: &View, id: NodeId) -> Queue {
    let Some(server) = server(view, id) else { return Queue::default() };
    server.pool.row("", &server.config.work, |job| match job {
        Job::Request(..) => Chip::settled("").colour(server.version.into()),
        Job::Probe(..) => Chip::outlined(""),
    })
}

fn queue_name(view: &View, id: NodeId) -> String {
    format!("queue-{}", view.name(id))
}

/// Whether some servers have more workers than others.
fn has_mixed_sizes(view: &View) -> bool {
    let workers = |id| view.config_of(id).work.workers;
    view.servers().any(|id| workers(id) != workers(NodeId(0)))
}

fn server_cell(view: &View, id: NodeId, shows_version: bool) -> Part {
    let Some(server) = server(view, id) else {
        let standing = standing(view, id).unwrap_or_default();
        return Part::cell(Chip::outlined("")).of(id).small().subtitle(standing);
    };
    let (standing, count) = (standing(view, id), view.servers().count());
    let fill = match server.phase {
        Phase::Off | Phase::Starting => Fill::Pending,
        _ if standing.is_some() => Fill::Outlined,
        _ => Fill::Held,
    };
    let is_on = server.phase != Phase::Off;
    let colour = if is_on { server.version.into() } else { 0 };
    if shows_version {
        let fill = if fill == Fill::Held { Fill::Settled } else { fill };
        let version = if is_on { format!("v{}", server.version) } else { "–".into() };
        let cell = Part::cell(Chip::new(fill, version).colour(colour)).of(id);
        let cell = if count < MANY { cell } else { cell.small() };
        return cell.subtitle(standing.unwrap_or("serving".into()));
    }
    let busy = format!("{}%{}", server.utilisation(), if count <= FEW { " busy" } else { "" });
    let cell = Part::cell(Chip::new(fill, "").colour(colour)).of(id);
    match count {
        1 => cell.large().subtitle(standing.unwrap_or(busy)),
        2..=MANY => cell.small().subtitle(standing.unwrap_or(busy)),
        _ => cell.small().subtitle(standing.unwrap_or_default()),
    }
}

/// A server with its workers inside, so that a large one looks large.
fn sized_server(view: &View, id: NodeId, queue: &Queue) -> Part {
    let busy = server(view, id).map(|it| format!("{}% busy", it.utilisation()));
    let workers = worker_row(queue, token).direction(Direction::Flow);
    let frame =
        Part::frame("").of(id).small().with(workers.named(format!("workers-{}", view.name(id))));
    frame.subtitle(standing(view, id).or(busy).unwrap_or_default())
}

/// How many waiting requests fill a queue's strip. Long queues that are far from full get a finer
/// scale, so that they can be compared.
fn scale(view: &View) -> u64 {
    let capacity = view.config().work.queue as u64;
    let longest = view.servers().map(|id| queue_length(&pool(view, id))).max().unwrap_or(0);
    if capacity <= 3 * STATION_SLOTS as u64 {
        capacity
    } else {
        longest.next_multiple_of(STATION_SLOTS as u64).min(capacity)
    }
    .max(STATION_SLOTS as u64)
}

fn middle(view: &View, id: NodeId) -> Part {
    let title = if Some(id) == controller(view) { "Controller" } else { "Balancer" };
    let frame = Part::frame(title).of(id);
    let frame = if view.config().nodes.balancers.len() > 1 { frame.small() } else { frame };
    frame.with_all(held::requests(view, id)).subtitle(match view.process(id) {
        Some(Node::Controller(controller)) if controller.plan.replicas == 0 => {
            "scaled to zero".into()
        }
        Some(Node::Balancer(balancer)) if balancer.is_panicking => "panic mode".into(),
        Some(Node::Balancer(balancer)) => balancer.config.policy.row().replace('-', " "),
        Some(Node::Controller(controller)) if controller.config.autoscales => {
            format!(
                "wants {} at {}% busy",
                controller.plan.replicas, controller.config.target_percent
            )
        }
        Some(Node::Controller(controller)) => {
            format!("wants {} × v{}", controller.plan.replicas, controller.config.version)
        }
        _ => String::new(),
    })
}

fn client(view: &View, id: NodeId) -> Part {
    let frame = Part::frame("Clients").of(id);
    let Some(Node::Client(client)) = view.process(id) else { return frame };
    frame.subtitle(match client.config.users {
        0 => format!("{} open, mean {}", client.open, client.mean_open()),
        users => format!("closed loop of {users}"),
    })
}

fn incoming(view: &View, rates: &Rates) -> Connector {
    let (config, clients) = (view.config(), view.clients().collect::<Vec<_>>());
    let balancers = &config.nodes.balancers;
    let offered = rates.between(&clients, balancers, &[Kind::Request.index()]);
    let arrow = stream("clients", "balancers", Chip::outlined(""), offered, config.work.capacity());
    clients.iter().fold(arrow, |arrow, &id| arrow.carries(id, balancers[0]))
}

fn arrows(view: &View, shows_versions: bool) -> Vec<Connector> {
    let (config, rates, count) = (view.config(), Rates::of(view), view.servers().count());
    let balancers = &config.nodes.balancers;
    let (requests, usual) = ([Kind::Request.index()], config.work.capacity());
    let mut arrows = alloc::vec![incoming(view, &rates)];
    for id in view.servers().filter(|_| count <= QUEUES_MAX) {
        let rate = rates.between(balancers, &[id], &requests);
        let is_used = self::balancers(view).any(|(_, it)| {
            it.endpoints.servers.has(id.index())
                && (it.is_panicking || !it.backends[id.index()].is_ejected)
        });
        let chip =
            Chip::outlined("").colour(server(view, id).map_or_default(|it| it.version.into()));
        let to = if shows_versions { PartName::from(id) } else { queue_name(view, id).into() };
        let mut arrow = stream("balancers", to, chip, if is_used { rate } else { 0 }, usual);
        if is_used && shows_versions {
            arrow.label =
                Chip::outlined("").colour(server(view, id).map_or_default(|it| it.version.into()));
        }
        if count > FEW + 1 || !is_used {
            arrow.label.text.clear();
        }
        arrows.push(arrow.straight().carries(balancers[0], id));
    }
    arrows
}

fn violation_note(view: &View) -> Option<Note> {
    let violation = view.violations().first()?;
    let (at, when) = (*violation.nodes.first()?, rounded(violation.time_us));
    let name = view.name(at);
    let title = match Invariant::at(violation.check)? {
        Invariant::Conservation => format!("{name} dropped a request at {when}"),
        Invariant::FailOpen => format!("All servers ejected at {when}"),
        Invariant::NoHerd => format!("A herd chose {name} at {when}"),
        Invariant::NoSinkhole => format!("{name}'s errors attract requests"),
        Invariant::OneVersion => format!("{name} was left behind"),
        Invariant::Stable => format!("It scaled in too soon, at {when}"),
        Invariant::ColdStart => format!("{name} refused a request at {when}"),
        _ => return None,
    };
    Some(Note::new(at, title, "").wrong_if(true))
}

/// Points at a server that is slower than the others, or else at one whose queue is full.
fn trouble(view: &View) -> Option<Note> {
    let running = || view.servers().filter_map(|id| Some((id, server(view, id)?)));
    let fastest_us = running().map(|(_, it)| it.config.work.mean_us).min()?;
    let is_full = |it: &Server| it.pool.waiting().len() >= it.config.work.queue.max(1);
    running().find_map(|(id, it)| {
        let title = match (it.config.work.mean_us / fastest_us, it.config.error_percent) {
            _ if it.version == 2
                && it.config.defect == Defect::Errors
                && standing(view, id).is_none() =>
            {
                "v2 fails every request".into()
            }
            (_, percent @ 1..) => format!("Fails {percent}% at once"),
            (times @ 2.., _) => format!("{times} times slower"),
            _ if is_full(it) => "Its queue is full".into(),
            _ => return None,
        };
        Some(Note::new(id, title, ""))
    })
}

fn clients_and_balancers(view: &View) -> [Part; 2] {
    let balancers = &view.config().nodes.balancers;
    let proxies = match balancers.len() {
        ..=1 => Part::across(),
        _ => Part::area("").small().direction(Direction::Across),
    };
    [
        Part::across().named("clients").with_all(view.clients().map(|id| client(view, id))),
        proxies.named("balancers").with_all(balancers.iter().map(|&id| middle(view, id))),
    ]
}

/// Adds the note and the links, which all figures share.
fn linked(view: &View, figure: Figure) -> Diagram {
    let balancers = || view.config().nodes.balancers.iter().copied();
    let note = violation_note(view).or_else(|| held::note(view)).or_else(|| trouble(view));
    let diagram = Diagram::of(figure.notes(note)).figures(FIGURES).whole_run();
    diagram.link(view.clients(), balancers()).link(balancers(), view.servers())
}

pub(super) fn diagram(view: &View, past: &Past) -> Diagram {
    let (config, count, scale) = (view.config(), view.servers().count(), scale(view));
    let usual = if config.has_controller && !config.autoscales && !config.scales_to_zero() {
        "versions"
    } else {
        "queues"
    };
    let name = past.chosen_figure(&FIGURES, usual);
    if let ("scaling", Some(id)) = (name, controller(view)) {
        return linked(view, scaling::figure(view, past, id)).without_messages();
    }
    let shows_versions = name == "versions";
    let shows_workers = !shows_versions && count <= MANY && has_mixed_sizes(view);
    let server = |id| {
        let (mut queue, mut cell) = (pool(view, id), server_cell(view, id, shows_versions));
        if shows_workers {
            cell = sized_server(view, id, &queue);
        }
        queue.capacity = Some(scale);
        match count {
            _ if shows_versions || count > QUEUES_MAX => cell,
            ..=MANY => station(&queue_name(view, id), &queue, token, cell),
            _ => station(&queue_name(view, id), &queue, |chip| Part::cell(chip).small(), cell),
        }
    };
    let group = if count <= QUEUES_MAX { Part::across() } else { Part::grid(count.isqrt() + 1) };
    let lead = Part::flow()
        .spaced_for("100/s")
        .with_all(clients_and_balancers(view))
        .with(group.named("servers").with_all(view.servers().map(server)))
        .with_all(controller(view).map(|id| middle(view, id)));
    let trend = match controller(view) {
        _ if config.plots_queue => queue_plot(view.meter(), view.now_us()),
        Some(id) => plots::servers_plot(view, past, id),
        None => plots::latency_plot(view),
    };
    let to_all =
        (count > QUEUES_MAX).then(|| Connector::new("balancers", "servers", Chip::outlined("")));
    // With one server there is nothing to balance, and its latency is the subject.
    let figure = match count {
        1 => Figure::new(name, Part::column().with(lead).with(trend)),
        _ => Figure::new(name, lead).support(trend),
    };
    // A cold start that holds its requests shows only in their latency.
    let holds = config.scales_to_zero() && config.rules.is_on(Rule::HoldRequests);
    let figure = figure
        .support(if holds { plots::latency_plot(view) } else { plots::load_plot(view) })
        .arrows(arrows(view, shows_versions))
        .arrows(to_all);
    let waiting = match scale.div_ceil(STATION_SLOTS as u64) {
        1 => "waiting requests".into(),
        _ => format!("waiting requests, up to {scale} in a lane"),
    };
    let diagram = linked(view, figure)
        .legend((!shows_versions).then(|| Chip::settled(waiting).colour(NEW)))
        .legend(
            (!shows_versions && (FEW + 1..=MANY).contains(&count))
                .then(|| Chip::held("how busy a server is").colour(NEW)),
        );
    // Single messages play in slow motion, in which a cold start would take minutes.
    let shows_messages = config.load.per_second < FLOW_RATE_MIN && !config.scales_to_zero();
    if shows_messages { diagram } else { diagram.without_messages() }
}
