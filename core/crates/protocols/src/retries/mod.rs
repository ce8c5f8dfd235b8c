//! What retries do to the load on a service: backoff, jitter, budgets, deadlines and hedging.
//!
//! Clients call the servers, directly or through middle layers. All of them are
//! services from `common::traffic`. The contention workload has actors of its own.

mod check;
mod contention;
mod declare;
mod picture;
mod situation;
#[cfg(test)]
mod tests;

use crate::common::traffic::retry::{Backoff, Jitter};
use crate::common::traffic::service::{self, *};
use crate::kit::*;
use alloc::format;
use declare::{Config, Event, Rule};

/// The protocol.
pub struct Retries;

nodes! {
    /// A client, a middle layer or a server.
    #[derive(Clone, Debug)]
    pub enum Node {
        Member(Member<Config>),
        Writers(contention::Writers),
        Row(contention::VersionedRow),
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
    /// The backoff that callers really use.
    fn backoff_in_use(&self) -> Backoff {
        match (self.rules.is_on(Rule::BackOff), self.rules.is_on(Rule::Jitter)) {
            (false, _) => Backoff::NONE,
            (true, false) => Backoff { jitter: Jitter::None, ..self.backoff },
            (true, true) => self.backoff,
        }
    }
}

impl Topology for Config {
    fn plan(&self, node: NodeId, role: Role, servers: u16, layers: u16) -> Plan {
        let honours_deadlines = self.deadlines == Defence::On && self.rules.is_on(Rule::Deadline);
        let plan = Plan { honours_deadlines, ..Plan::default() };
        if role == Role::Server {
            return Plan {
                work: Some(self.work),
                error_percent: self.error_percent,
                stragglers: (self.straggler_percent, self.straggler_us),
                is_measured: true,
                ..plan
            };
        }
        let is_client = role == Role::Client;
        let next_layer = if is_client { servers } else { node.0 + 1 };
        let is_last = next_layer >= servers + layers;
        let targets = if is_last { 0..servers } else { next_layer..next_layer + 1 };
        let mut dependency = Dependency {
            timeout_us: Some(self.timeout_us),
            attempts: if is_client || !self.rules.is_on(Rule::OneLayer) {
                self.attempts
            } else {
                1
            },
            backoff: self.backoff_in_use(),
            has_budget: self.budget == Defence::On && self.rules.is_on(Rule::Budget),
            hedge_us: Some(self.hedge_us).filter(|&us| us > 0),
            ..Dependency::new("server", targets.map(NodeId))
        };
        if self.fans_out {
            dependency.routing = Routing::All;
        }
        let users = is_client.then(|| Users::new(self.load));
        Plan { users, dependencies: alloc::vec![dependency], ..plan }
    }

    fn has_services(&self) -> bool {
        !self.is_contention
    }

    fn emit<P: Process>(_: &Service, step: &Step, cx: &mut Context<P>) {
        if let Step::BudgetSpent = step {
            cx.event(Event::Throttle).emit();
        }
    }
}

impl Protocol for Retries {
    type Process = Node;
    type Machine = NoMachine;
    type Check = check::Invariants;
    const DECLARATION: &'static Declaration = &declare::DECLARATION;
    const PREREQUISITES: &'static [Prerequisite] = &[
        Prerequisite::on_count(&["backoff", "backoff-cap", "jitter"], "attempts", 2)
            .or_with("workload", "contention"),
        Prerequisite::on_choice(&["writers"], "workload", &["contention"]),
        Prerequisite::on_count(&["straggler-delay"], "straggler-percent", 1),
    ];
    const NAMES: Names = Names::aliases(&["retry", "backoff"]);

    hooks! {
        config = Config::new,
        request = |_, _| None,
        judgement = check::judgement,
        conclude = check::conclude,
        narration = include_str!("narration.txt"),
        situation = situation::of,
        diagram = picture::diagram,
        observe = picture::observe,
        label = |rpc| Some(service::picture::label(rpc)),
    }

    /// Servers fail or slow down for a while, and the retry policy changes during the run.
    fn adjust_random_run(draft: &mut Draft, latency_us: u64, rng: &mut Rng) {
        const LATENCIES: u64 = 160;
        let (layers, fans_out) = (*rng.pick(&[0, 0, 1, 2]), draft.is_set("fan-out", "on"));
        let share = (1 + layers) * if fans_out { 3 } else { 1 };
        draft.put(format!("nodes {}", rng.between(1, 3)));
        draft.put("client c1");
        draft.put(format!("set middle-layers {layers}"));
        draft.put(format!("set rate {}", secs(1) / latency_us / share));
        draft.put(format!("set writers {}", rng.between(2, 14)));
        draft.put(format!("set workers {}", rng.between(1, 3)));
        draft.put(format!("set queue {}", rng.pick(&[0, 5, 100])));
        draft.put(format!("set service-time {}us", latency_us));
        draft.put("set recovery-time 1s");
        if rng.percent(60) {
            draft.put("set workload requests");
        }
        if draft.is_set("retry-budget", "off") {
            draft.put("set deadlines on");
        }
        for _ in 0..rng.between(2, 6) {
            let setting = match rng.between(0, 6) {
                0 | 1 => format!("error-percent {}", rng.pick(&[0, 30, 100])),
                2 => format!("service-time {}us", latency_us * rng.between(1, 8)),
                3 => format!("attempts {}", rng.between(1, 4)),
                4 => format!("hedge-after {}us", latency_us * rng.between(0, 6)),
                5 => format!("jitter {}", rng.pick(Jitter::TABLE)),
                _ => format!("timeout {}us", latency_us * rng.between(3, 20)),
            };
            draft.put(format!("at {}us set {setting}", latency_us * rng.between(1, LATENCIES / 2)));
        }
        crate::common::random::shorten(draft, latency_us, LATENCIES);
    }

    fn adjust_live_run(draft: &mut Draft, latency_us: u64, core_us: u64) {
        draft.put(format!("at {core_us}us set error-percent 0"));
        // The servers can then keep up even if every request makes all its attempts.
        draft.put(format!("at {core_us}us set service-time {}us", latency_us.div_ceil(8)));
        draft.put(format!("at {core_us}us set timeout {}us", (latency_us * 20).max(ms(1))));
        // Each writer writes only once, so new ones must start. The restart follows.
        if draft.is_set("workload", "contention") && draft.get("failures") != Some("crash-stop") {
            draft.put(format!("at {core_us}us kill c1"));
        }
    }

    /// A fan-out needs every server, and the contended row is at the first.
    fn suffices(config: &Config, servers: u16, up: &[NodeId]) -> bool {
        if config.is_contention {
            return up.contains(&contention::ROW);
        }
        up.len()
            >= usize::from(if config.fans_out { servers } else { crate::quorum::majority(servers) })
    }

    fn connection_refused(rpc: &Rpc) -> Option<Rpc> {
        rpc.connection_refused()
    }
}
