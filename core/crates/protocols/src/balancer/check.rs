//! The checks. They compare each decision with what the servers have really done.

use super::controller::Controller;
use super::declare::{Event, Invariant};
use super::message::Failure;
use super::proxy::Balancer;
use super::rollout::{Plan, Stage};
use super::server::{Phase, Server};
use super::{Config, LoadBalancing, Message, Node};
use crate::common::traffic::balance::Policy;
use crate::kit::*;
use alloc::format;

/// A policy has gone wrong if its choice is worse than the alternative by more requests than this.
const IMBALANCE_MAX: u64 = 4;

/// The truth about a server.
#[derive(Clone, Debug, Default)]
struct Machine {
    held: usize,
    is_running: bool,
    version: u32,
    /// It has finished starting up this version. A crash is not the deployment's fault, so it does
    /// not clear this.
    has_started: bool,
    is_ready: bool,
    /// For each balancer, the probes that it has sent since the server last passed one.
    unanswered: Vec<u32>,
}

/// The checks' state.
#[derive(Clone, Debug)]
pub struct Invariants {
    machines: Vec<Machine>,
    /// The controller's plan before the step that is being judged.
    plan: Option<Plan>,
    /// When the autoscaler last scaled out, by the controller's clock.
    scaled_out_us: Option<u64>,
    examined: Examined,
}

fn sends(effects: &[EffectOf<Node>]) -> impl Iterator<Item = (NodeId, &Message)> {
    effects.iter().filter_map(|effect| match effect {
        Effect::Send { to, message, .. } => Some((*to, message)),
        _ => None,
    })
}

fn name(server: usize) -> String {
    server_name(NodeId(server as u16))
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        let machines = alloc::vec![Machine::default(); servers.into()];
        Invariants { machines, plan: None, scaled_out_us: None, examined: Examined::default() }
    }

    fn booted(&mut self, node: NodeId, process: &Node, _: &Chunked<super::Record>) {
        match process {
            Node::Server(_) => self.machines[node.index()].held = 0,
            Node::Balancer(_) => {
                (0..self.machines.len()).for_each(|server| *self.unanswered(node, server) = 0);
            }
            Node::Controller(controller) => self.plan = Some(controller.plan.clone()),
            Node::Client(_) => {}
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        match process {
            Node::Server(server) => self.judge_server(node, server, effects, found),
            Node::Balancer(balancer) => self.judge_balancer(node, balancer, effects, kernel, found),
            Node::Controller(controller) => {
                self.judge_plan(node, controller, found);
                let now_us = kernel.node(node).clock.local_us(kernel.now_us);
                self.judge_events(node, controller, effects, now_us, found);
            }
            Node::Client(_) => {}
        }
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        2 * size_of_val(&*self.machines)
    }
}

impl Invariants {
    fn note(&mut self, check: Invariant) {
        self.examined.note(check.index());
    }

    /// A rollback to the deployed version has no event, so the servers' versions count too.
    fn is_deploying(&self, version: u32) -> bool {
        let Some(plan) = &self.plan else { return false };
        let mut pairs = plan.slots.iter().zip(&self.machines);
        plan.deployed != version
            || pairs.any(|(slot, it)| slot.stage == Stage::Serving && it.version != version)
    }

    fn unanswered(&mut self, balancer: NodeId, server: usize) -> &mut u32 {
        let place = balancer.index() - self.machines.len();
        let counts = &mut self.machines[server].unanswered;
        counts.resize(counts.len().max(place + 1), 0);
        &mut counts[place]
    }

    fn judge_server(
        &mut self,
        node: NodeId,
        server: &Server,
        effects: &[EffectOf<Node>],
        found: &mut Findings,
    ) {
        let mut answers = 0;
        for (to, message) in sends(effects) {
            match message {
                Message::Healthy { .. } => *self.unanswered(to, node.index()) = 0,
                Message::Reply(_) => self.note(Invariant::Conservation),
                _ => {}
            }
            answers += usize::from(!matches!(message, Message::Report { .. }));
        }
        let machine = &mut self.machines[node.index()];
        let dropped = machine.held.saturating_sub(server.pool.held() + answers);
        if dropped > 0 {
            let statement = format!(
                "{} stopped without answering {dropped} of the requests that it had accepted.",
                server_name(node)
            );
            found.push(Invariant::Conservation.finding(node, statement).value(dropped));
        }
        let is_same = server.phase == Phase::Starting && server.version == machine.version;
        machine.is_ready = server.phase == Phase::Ready;
        machine.has_started = machine.is_ready || machine.has_started && is_same;
        machine.is_running = server.phase != Phase::Off;
        (machine.held, machine.version) = (server.pool.held(), server.version);
    }

    fn judge_balancer(
        &mut self,
        node: NodeId,
        balancer: &Balancer,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        for effect in effects {
            if let Effect::Mark(mark) = effect
                && mark.event == Event::Release.index()
            {
                self.examined.add(Invariant::ColdStart.index(), mark.index);
            }
        }
        // A cold start releases several requests in one step, and the loads after it fit only the last.
        let mut chosen = None;
        for (to, message) in sends(effects) {
            match message {
                Message::Probe(_) => *self.unanswered(node, to.index()) += 1,
                Message::Applied { .. } => (0..self.machines.len())
                    .filter(|&server| !balancer.endpoints.servers.has(server))
                    .for_each(|server| *self.unanswered(node, server) = 0),
                Message::Request(_) => {
                    self.judge_ejection(node, balancer, to, found);
                    chosen = Some(to);
                    if balancer.healthy() == 0 {
                        self.note(Invariant::FailOpen);
                    }
                }
                Message::Error(_, Failure::NoServer)
                    if balancer.config.scales_to_zero() && balancer.members().next().is_none() =>
                {
                    let name = &kernel.node(node).name;
                    let statement =
                        format!("{name} refused a request because no server was in service yet.");
                    found.push(Invariant::ColdStart.finding(node, statement));
                }
                Message::Error(_, Failure::NoServer) => {
                    self.note(Invariant::FailOpen);
                    let is_up = |&it: &usize| kernel.node(NodeId(it as u16)).ready();
                    let mut up = balancer.members().filter(is_up);
                    if let Some(server) = up.find(|&it| self.machines[it].is_ready) {
                        let statement = format!(
                            "{} had no server left for a request, although {} was working.",
                            kernel.node(node).name,
                            name(server)
                        );
                        found.push(Invariant::FailOpen.finding(node, statement).key(name(server)));
                    }
                }
                _ => {}
            }
        }
        if let Some(to) = chosen {
            self.judge_choice(balancer, to, found);
        }
    }

    fn judge_ejection(
        &mut self,
        node: NodeId,
        balancer: &Balancer,
        to: NodeId,
        found: &mut Findings,
    ) {
        // In panic mode, a balancer is meant to use failed servers too.
        if balancer.is_panicking && 2 * balancer.healthy() < balancer.members().count() {
            return;
        }
        // The latest probe may still be on its way.
        let mut failed = |server| self.unanswered(node, server).saturating_sub(1);
        let (threshold, failed_here) = (balancer.config.threshold, failed(to.index()));
        if balancer.members().any(|server| failed(server) >= threshold) {
            self.note(Invariant::Ejection);
        }
        if failed_here >= threshold {
            let statement = format!(
                "{} got a request after failing {failed_here} probes in a row.",
                server_name(to)
            );
            found.push(Invariant::Ejection.finding(to, statement).value(failed_here));
        }
    }

    /// A policy that compares loads must not prefer a server that it has every reason to avoid.
    /// Least-outstanding could have picked the best other candidate. Two choices had an alternative
    /// that was no worse than the worst one.
    fn judge_choice(&mut self, balancer: &Balancer, to: NodeId, found: &mut Findings) {
        let (config, backends) = (&*balancer.config, &balancer.backends);
        let burden = |&server: &usize| backends[server].held(config) + backends[server].errors;
        let candidates = || balancer.candidates.iter().map(|it| it.backend);
        let others = candidates().filter(|&server| server != to.index());
        let alternative = match config.policy {
            Policy::LeastOutstanding => others.min_by_key(burden),
            Policy::TwoChoices => others.max_by_key(burden),
            Policy::RoundRobin | Policy::Random | Policy::Weighted => None,
        };
        let Some(alternative) = alternative else { return };
        self.note(Invariant::NoHerd);
        if candidates().any(|server| backends[server].errors > 0) {
            self.note(Invariant::NoSinkhole);
        }
        let chosen = &backends[to.index()];
        let (held, errors) = (chosen.held(config) - 1, chosen.errors);
        let (check, count, what) = if held > errors {
            (Invariant::NoHerd, held, "outstanding requests")
        } else {
            (Invariant::NoSinkhole, errors, "recent errors")
        };
        if count > burden(&alternative) + IMBALANCE_MAX {
            let statement = format!(
                "{} was picked despite {count} {what}, when {} had a load of {}.",
                server_name(to),
                name(alternative),
                burden(&alternative)
            );
            found.push(check.finding(to, statement).value(count));
        }
    }

    /// The limits bind the controller when it removes or starts a server.
    fn judge_plan(&mut self, node: NodeId, controller: &Controller, found: &mut Findings) {
        let (plan, config) = (&controller.plan, &controller.config);
        if self.plan.as_ref().is_some_and(|before| before.generation == plan.generation) {
            return;
        }
        let Some(before) = self.plan.replace(plan.clone()) else { return };
        let has_left = |stage| {
            let mut pairs = before.slots.iter().zip(&plan.slots);
            pairs.any(|(before, now)| before.stage == stage && now.stage != stage)
        };
        self.examined.add(Invariant::Available.index(), has_left(Stage::Serving).into());
        self.examined.add(Invariant::Surge.index(), has_left(Stage::Off).into());
        let pairs = || plan.slots.iter().zip(&self.machines);
        let ready = pairs().filter(|(slot, it)| slot.stage == Stage::Serving && it.has_started);
        let (ready, least) = (ready.count(), config.least_ready(plan.replicas));
        if has_left(Stage::Serving) && ready < least {
            let statement = format!(
                "The servers in service must include {least} ready ones, but have {ready}."
            );
            found.push(Invariant::Available.finding(node, statement).value(ready).expected(least));
        }
        let running = pairs().filter(|(slot, it)| slot.stage != Stage::Off || it.is_running);
        let (running, most) = (running.count(), config.most_running(plan.replicas));
        if has_left(Stage::Off) && running > most {
            let statement =
                format!("The controller runs {running} servers, but the limit is {most}.");
            found.push(Invariant::Surge.finding(node, statement).value(running).expected(most));
        }
    }

    fn judge_events(
        &mut self,
        node: NodeId,
        controller: &Controller,
        effects: &[EffectOf<Node>],
        now_us: u64,
        found: &mut Findings,
    ) {
        for effect in effects {
            let Effect::Mark(mark) = effect else { continue };
            match (Event::at(mark.event), self.scaled_out_us) {
                (Some(Event::ScaleOut), _) => self.scaled_out_us = Some(now_us),
                (Some(Event::ScaleIn), Some(out_us))
                    if now_us - out_us < controller.config.stabilisation_us =>
                {
                    let statement = format!(
                        "The autoscaler scaled in only {} after it had scaled out.",
                        duration_text(now_us - out_us)
                    );
                    found.push(
                        Invariant::Stable
                            .finding(node, statement)
                            .cite(Event::ScaleOut.cited())
                            .cite(Event::ScaleIn.cited()),
                    );
                }
                (Some(Event::ScaleIn), Some(_)) if controller.config.stabilisation_us > 0 => {
                    self.note(Invariant::Stable);
                }
                (Some(Event::Deployed), _) => {
                    self.note(Invariant::OneVersion);
                    let serving = controller.plan.serving();
                    let mut all = self.machines.iter().enumerate();
                    let old =
                        all.find(|(at, it)| serving.has(*at) && mark.index != it.version.into());
                    if let Some((server, Machine { version, .. })) = old {
                        let statement = format!(
                            "Version {} is declared deployed, but {} is in service with version \
                             {version}.",
                            mark.index,
                            name(server)
                        );
                        let server = NodeId(server as u16);
                        found.push(
                            Invariant::OneVersion
                                .finding(server, statement)
                                .value(version)
                                .expected(mark.index)
                                .cite(Event::Deployed.cited()),
                        );
                    }
                }
                _ => {}
            }
        }
    }
}

pub(super) fn judgement(view: &WorldView<LoadBalancing>, check: u8) -> Judgement {
    let audit = view.checker();
    let of = |singular, plural| audit.examined.judgement(check, singular, plural);
    let compares_loads =
        |config: &Config| matches!(config.policy, Policy::LeastOutstanding | Policy::TwoChoices);
    let balancers = &view.config().nodes.balancers;
    let controller =
        view.services().find(|id| !balancers.contains(id)).map(|id| view.config_of(id));
    let is_unexamined = audit.examined.count(check) == 0;
    match Invariant::at(check) {
        Some(Invariant::Conservation) => of("accepted request", "accepted requests"),
        Some(Invariant::Ejection) => of(
            "request after a server had failed its probes",
            "requests after a server had failed its probes",
        ),
        Some(Invariant::FailOpen) => {
            of("request while all servers were ejected", "requests while all servers were ejected")
        }
        Some(Invariant::NoHerd | Invariant::NoSinkhole)
            if is_unexamined && !balancers.iter().any(|&id| compares_loads(view.config_of(id))) =>
        {
            Judgement::not_judged("it needs “set policy least-outstanding” or “two-choices”")
        }
        Some(Invariant::NoHerd) => of("choice between servers", "choices between servers"),
        Some(Invariant::NoSinkhole) => of("choice after an error", "choices after an error"),
        Some(Invariant::Assertions) | None => Judgement::Unreported,
        Some(_) if controller.is_none() => {
            Judgement::not_judged("there is no controller; use “set controllers 1”")
        }
        Some(Invariant::Available) => of("removal from service", "removals from service"),
        Some(Invariant::ColdStart)
            if is_unexamined && !controller.is_some_and(Config::scales_to_zero) =>
        {
            Judgement::not_judged("nothing scales to zero; use “set idle-timeout 5s”")
        }
        Some(Invariant::ColdStart) => of("held request", "held requests"),
        Some(Invariant::Surge) => of("server start", "server starts"),
        Some(Invariant::OneVersion) => match controller.filter(|it| audit.is_deploying(it.version))
        {
            Some(config) => {
                Judgement::TooEarly(format!("version {} is still being deployed", config.version))
            }
            None => of("completed deployment", "completed deployments"),
        },
        Some(Invariant::Stable) if is_unexamined && !controller.is_some_and(|it| it.autoscales) => {
            Judgement::not_judged("there is no autoscaler; use “set autoscale on”")
        }
        Some(Invariant::Stable) => of("scale-in after a scale-out", "scale-ins after a scale-out"),
    }
}
