//! Timeouts, bulkheads, circuit breakers and fallbacks in a web server whose workers wait for other
//! services. All nodes are services from `common::traffic`.
//!
//! A page needs a database shard, and is better with recommendations. A checkout needs payments.

mod check;
mod declare;
mod picture;
#[cfg(test)]
mod tests;

use crate::common::traffic::breaker::{Phase, Thresholds};
use crate::common::traffic::pool::Work;
use crate::common::traffic::service::{self, *};
use crate::kit::*;
use alloc::format;
use declare::{Config, Event, Rule};

/// The protocol.
pub struct CircuitBreaker;

/// How long a user waits for a reply.
const USER_TIMEOUT_US: u64 = secs(2);
/// The time that a web server needs for a request, apart from its calls.
const WEB_TIME_US: u64 = ms(2);

nodes! {
    /// A client, a web server or one of its dependencies.
    #[derive(Clone, Debug)]
    pub enum Node {
        Member(Member<Config>),
    }
    impl Process for Node {
        type Message = Rpc;
        type Record = ();
        type Request = UnitRequest;
        type Response = Done;
        type Timer = Timer;
        type Config = Config;
    }
}

impl Config {
    fn thresholds(&self) -> Thresholds {
        Thresholds {
            window: self.window,
            minimum: if self.rules.is_on(Rule::Minimum) { self.minimum } else { 1 },
            failure_percent: self.failure_percent,
            slow_us: self.slow_us,
            open_us: if self.rules.is_on(Rule::StayOpen) { self.open_us } else { 0 },
            probes: if self.rules.is_on(Rule::Probe) { self.probes } else { 0 },
            limits_probes: self.rules.is_on(Rule::LimitProbes),
        }
    }

    fn web_server(&self, servers: u16, payments: u16) -> Plan {
        let has_bulkhead = self.bulkhead > 0 && self.rules.is_on(Rule::Bulkhead);
        let guarded = |name, nodes: core::ops::Range<u16>, route| Dependency {
            routing: Routing::ByKey,
            only_route: Some(route),
            timeout_us: self.rules.is_on(Rule::Timeout).then_some(self.timeout_us),
            bulkhead: has_bulkhead.then_some(self.bulkhead),
            breaker: (self.breaker == Defence::On).then(|| self.thresholds()),
            shares_breaker: !self.rules.is_on(Rule::BreakerPerShard),
            ..Dependency::new(name, nodes.map(NodeId))
        };
        let recommendations = guarded("recommendations", payments + 1..payments + 2, 0);
        let (workers, queue, spread) = (self.workers, self.queue, self.spread);
        Plan {
            work: Some(Work { workers, queue, mean_us: WEB_TIME_US, spread }),
            hides_degradation: !self.rules.is_on(Rule::MarkDegraded),
            is_measured: true,
            dependencies: alloc::vec![
                guarded("database", servers..payments, 0),
                guarded("payments", payments..payments + 1, 1),
                Dependency { is_optional: self.fallback == Defence::On, ..recommendations },
            ],
            ..Plan::default()
        }
    }
}

impl Topology for Config {
    fn plan(&self, node: NodeId, role: Role, servers: u16, services: u16) -> Plan {
        let payments = servers + services - 2;
        match role {
            Role::Server => self.web_server(servers, payments),
            Role::Client => {
                let web = Dependency::new("web", (0..servers).map(NodeId));
                let second_route_percent = self.checkout_percent;
                Plan {
                    users: Some(Users { second_route_percent, ..Users::new(self.load) }),
                    dependencies: alloc::vec![Dependency {
                        timeout_us: Some(USER_TIMEOUT_US),
                        ..web
                    }],
                    ..Plan::default()
                }
            }
            Role::Service => {
                let mean_us = match node.0.checked_sub(payments) {
                    None => self.database_us,
                    Some(0) => self.payment_us,
                    Some(_) => self.recommendation_us,
                };
                let work = Work { workers: 1_000, queue: 0, mean_us, spread: self.spread };
                Plan { work: Some(work), error_percent: self.error_percent, ..Plan::default() }
            }
        }
    }

    fn emit<P: Process>(service: &Service, step: &Step, cx: &mut Context<P>) {
        if let Step::Transition { target, phase } = *step {
            let event = match phase {
                Phase::Open => Event::Open,
                Phase::HalfOpen => Event::HalfOpen,
                Phase::Closed => Event::Close,
            };
            cx.event(event).peer(service.plan.node(target)).emit();
        }
    }
}

impl Protocol for CircuitBreaker {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] = &[Prerequisite::on_choice(
        &["window", "minimum-calls", "failure-threshold", "slow-call", "open-time", "probes"],
        "breaker",
        &["on"],
    )];
    const NAMES: Names =
        Names::aliases(&["circuit-breaker", "circuit-breakers"]).related(&["bulkhead"]);

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = check::judgement,
        conclude = check::conclude,
        narration = include_str!("narration.txt"),
        situation = crate::common::explain::situation::service,
        diagram = picture::diagram,
        observe = picture::observe,
        label = |rpc| Some(service::picture::label(rpc)),
    }

    /// Dependencies fail or slow down for a while, and the defences change during the run.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        const LATENCIES: u64 = 140;
        draft.put(format!("nodes {}", rng.between(1, 2)));
        draft.put("client c1");
        draft.put(format!("set rate {}", secs(1) / latency_us * 2 / 3));
        let counts = [("shards", 1, 3), ("workers", 4, 12), ("queue", 0, 10), ("bulkhead", 0, 6)];
        let of_breaker = [("window", 2, 8), ("minimum-calls", 1, 8), ("probes", 1, 3)];
        for (name, least, most) in counts.into_iter().chain(of_breaker) {
            draft.put(format!("set {name} {}", rng.between(least, most)));
        }
        if rng.percent(60) {
            draft.put("set breaker on");
        }
        for _ in 0..rng.between(3, 7) {
            let (node, latencies) = (rng.pick(&["d1", "p1", "r1"]), rng.between(1, 30));
            let setting = match rng.between(0, 8) {
                0..=2 => format!("{node} error-percent {}", rng.pick(&[0, 50, 100])),
                3 => format!("recommendation-time {}us", latency_us * latencies),
                4 => format!("slow-call {}us", latency_us * latencies),
                5 => format!("timeout {}us", latency_us * latencies),
                6 => format!("breaker {}", rng.pick(Defence::TABLE)),
                _ => format!(
                    "{} {}",
                    rng.pick(&["window", "workers", "bulkhead"]),
                    latencies / 3 + 1
                ),
            };
            draft.put(format!("at {}us set {setting}", latency_us * rng.between(1, LATENCIES / 2)));
        }
        crate::common::random::shorten(draft, latency_us, LATENCIES);
    }

    fn adjust_live_run(draft: &mut Draft, latency_us: u64, core_us: u64) {
        draft.put(format!("at {core_us}us set error-percent 0"));
        for (name, latencies) in [("recommendation-time", 1), ("timeout", 10), ("slow-call", 20)] {
            draft.put(format!("at {core_us}us set {name} {}us", latency_us * latencies));
        }
        draft.put(format!("at {core_us}us set workers 12"));
    }

    fn connection_refused(rpc: &Rpc) -> Option<Rpc> {
        rpc.connection_refused()
    }
}
