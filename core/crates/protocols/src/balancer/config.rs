//! The parameters, and the limits that follow from them.

use super::declare::DECLARATION;
use super::message::Servers;
use super::rules::Rule;
use crate::common::traffic::balance::{Policy, policy};
use crate::common::traffic::load::{Load, arrivals, rate};
use crate::common::traffic::picture::plot;
use crate::common::traffic::pool::{Work, queue, service_time, service_times, workers};
use crate::kit::*;

choices! {
    /// What is wrong with version 2.
    pub enum Defect {
        None = "none",
        NeverReady = "never-ready",
        Errors = "errors",
    }
}

/// The nodes of the run.
#[derive(Clone, Debug)]
pub struct Topology {
    pub servers: u16,
    pub balancers: Vec<NodeId>,
}

impl Setting for Topology {
    const PARAMETERS: usize = 1;
    fn read(_: &[(u64, u64)], setup: &Setup) -> Self {
        let balancers = Services::new(setup, &DECLARATION).all('b').collect();
        Topology { servers: setup.servers, balancers }
    }
}

const fn time(
    name: &'static str,
    default_us: u64,
    least_us: u64,
    about: &'static str,
) -> Parameter {
    duration(name, default_us, least_us..=secs(600), Scale::Fixed, about).live()
}

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) load: Load = rate(50); arrivals(),
        pub(super) users: usize = count("users", 0, 0..=10_000,
            "With 0, each client is an open loop. Otherwise it is a closed loop of this many \
             users. Each waits for its reply, and then pauses for users / rate seconds.").live(),
        pub(super) timeout_us: u64 = time("timeout", secs(2), ms(1),
            "How long a client or a balancer waits for a reply."),

        pub(super) work: Work = workers(1); queue(20); service_time(ms(40)); service_times(),
        pub(super) weight: u64 = count("weight", 1, 1..=100,
            "A server's share of the requests under the weighted policy.").live(),
        pub(super) error_percent: u64 = count("error-rate", 0, 0..=100,
            "The percentage of requests that a server fails at once, while it still passes its \
             health checks.").percent().live(),
        pub(super) start_up_us: u64 = time("start-up", secs(1), 0,
            "How long a server needs after a start or a restart before it accepts requests."),
        pub(super) warm_up_us: u64 = time("warm-up", 0, 0,
            "A server that has just started up is five times slower, and needs this long to reach \
             full speed."),

        pub(super) nodes: Topology = count("balancers", 1, 1..=8,
            "How many balancers there are. Each request goes to a random one.")
            .sampled_from(&[1, 1, 2]),
        pub(super) policy: Policy = policy(),
        pub(super) uses_reports: bool = choice("load-source", &["own-requests", "reports"],
            "Whether a balancer judges a server's load by its own outstanding requests alone, or \
             also by what the server reported at its last health check.").live(),
        pub(super) probe_interval_us: u64 = time("health-interval", ms(500), ms(1),
            "How often a balancer probes each server. A probe fails if it is not answered before \
             the next one."),
        pub(super) threshold: u32 = count("health-threshold", 2, 1..=100,
            "How many failed probes in a row eject a server, and how many passed probes in a row \
             bring it back."),
        pub(super) are_probes_queued: bool = choice("probes", &["direct", "queued"],
            "Whether a server answers a probe at once, or only after the requests that wait in \
             its queue.").live(),
        pub(super) slow_start_us: u64 = time("slow-start", 0, 0,
            "How long a balancer takes to raise a new or returning server to its full share."),

        pub(super) has_controller: bool = count("controllers", 0, 0..=1,
            "Whether there is a controller, k1, which scales and deploys the servers."),
        pub(super) spares: u16 = count("spares", 0, 0..=99,
            "How many servers are switched off at the start, until the controller needs them."),
        pub(super) replicas: u16 = count("replicas", 0, 0..=100,
            "How many servers the controller keeps in service; 0 stands for as many as at the \
             start. With autoscaling, this is the minimum.").live(),
        pub(super) sync_interval_us: u64 = time("sync-interval", ms(250), ms(1),
            "How often the controller polls the servers and balancers, and takes its next step."),
        pub(super) drain_timeout_us: u64 = time("drain-timeout", secs(3), 0,
            "How long the controller waits for the balancers to finish with a server."),

        pub(super) autoscales: bool = switch("autoscale",
            "Whether the controller adjusts the number of servers to their utilisation.").live(),
        pub(super) target_percent: u64 = count("target-utilisation", 60, 1..=100,
            "The percentage of busy workers that the autoscaler aims for.").percent().live(),
        pub(super) scale_interval_us: u64 = time("scale-interval", secs(1), ms(1),
            "How long the autoscaler measures before each decision."),
        pub(super) stabilisation_us: u64 = time("stabilisation", secs(5), 0,
            "The autoscaler keeps the most servers that it has wanted within this time."),

        pub(super) version: u32 = count("version", 1, 1..=5,
            "The version that the controller deploys. All servers begin with version 1.").live(),
        pub(super) defect: Defect = choice("defect", Defect::TABLE,
            "What is wrong with version 2: nothing, it never becomes ready, or it looks healthy \
             but fails every request."),
        pub(super) is_blue_green: bool = choice("strategy", &["rolling", "blue-green"],
            "Whether the controller replaces a few servers at a time, or starts a second full set \
             and switches all traffic at once."),
        pub(super) surge_percent: u16 = count("max-surge", 25, 0..=100,
            "How many extra servers a rolling deployment may run, as a percentage of the \
             replicas, rounded up.").percent().live(),
        pub(super) unavailable_percent: u16 = count("max-unavailable", 25, 0..=100,
            "How many servers a rolling deployment may have out of service, as a percentage of \
             the replicas, rounded down.").percent().live(),
        pub(super) keep_old_us: u64 = time("keep-old", secs(5), 0,
            "How long the old servers keep running after a blue-green switch, for a rollback."),
        pub(super) plots_queue: bool = plot(),

        pub(super) idle_timeout_us: u64 = time("idle-timeout", 0, 0,
            "The controller stops all servers after this long without a request, and starts them \
             again for the next one. With 0s it never does."),
        pub(super) held_max: usize = count("hold-limit", 100, 1..=100_000,
            "How many requests a balancer can hold during a cold start. It refuses any more.")
            .live(),
    }
}

impl Config {
    /// How many servers run at the start.
    pub(super) fn initial(&self) -> u16 {
        self.nodes.servers.saturating_sub(self.spares).max(1)
    }

    pub(super) fn initial_servers(&self) -> Servers {
        (0..usize::from(self.initial())).collect()
    }

    pub(super) fn scales_to_zero(&self) -> bool {
        self.has_controller && self.idle_timeout_us > 0
    }

    /// The controller comes after the servers and the balancers.
    pub(super) fn controller(&self) -> NodeId {
        NodeId(self.nodes.servers + self.nodes.balancers.len() as u16)
    }

    /// The fewest servers that a deployment may leave in service.
    pub(super) fn least_ready(&self, replicas: u16) -> usize {
        // If neither limit left any room, the deployment could never take a step.
        let forced = u16::from(self.surge_percent == 0);
        let unavailable = (replicas * self.unavailable_percent / 100).max(forced);
        usize::from(if self.is_blue_green {
            replicas
        } else {
            replicas.saturating_sub(unavailable)
        })
    }

    /// The most servers that a deployment may run.
    pub(super) fn most_running(&self, replicas: u16) -> usize {
        let percent = if self.is_blue_green { 100 } else { self.surge_percent };
        usize::from(replicas + (replicas * percent).div_ceil(100))
    }
}
