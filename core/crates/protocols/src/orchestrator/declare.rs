//! What the protocol declares: parameters, states, operations, commands, events and checks.

use super::message::Kind;
use super::objects::{RESOURCE_MAX, Resources};
use super::rules::Rule;
use crate::kit::Argument::{Key, Value};
use crate::kit::Field::{From, Index, Node, To};
use crate::kit::Scale::{Fixed, MaxLatencies};
use crate::kit::Synchrony::{Asynchronous, Synchronous};
use crate::kit::*;

const HOUR: u64 = secs(3_600);

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        cpu: u64 = count("cpu", 4_000, 0..=RESOURCE_MAX,
            "A machine's CPU, in thousandths of a core. `set n2 cpu 6000` sets it for one.").live(),
        memory: u64 = count("memory", 8_000, 0..=RESOURCE_MAX,
            "A machine's memory, in MB.").live(),
        pods_max: u64 = count("max-pods", 110, 0..=1_000, "How many pods a machine can run."),
        pub(super) cpu_weight: u64 = count("cpu-weight", 1, 1..=100,
            "The weight of free CPU in the scheduler's score."),
        pub(super) memory_weight: u64 = count("memory-weight", 1, 1..=100,
            "The weight of free memory in the scheduler's score."),
        pub(super) heartbeat_us: u64 = duration(
            "heartbeat", secs(10), ms(1)..=HOUR, MaxLatencies(4),
            "How often a machine sends a heartbeat to the store."),
        pub(super) monitor_us: u64 = duration(
            "monitor-period", secs(5), ms(1)..=HOUR, MaxLatencies(3),
            "How often the controller looks for machines that have gone silent."),
        pub(super) grace_us: u64 = duration(
            "grace-period", secs(40), ms(1)..=HOUR, MaxLatencies(10),
            "How long a machine may be silent before it is marked as unreachable."),
        pub(super) toleration_us: u64 = duration(
            "eviction-timeout", secs(300), 0..=HOUR, MaxLatencies(4),
            "How long pods stay on an unreachable machine after it has been tainted."),
        pub(super) taint_interval_us: u64 = duration(
            "eviction-interval", secs(10), 0..=HOUR, MaxLatencies(4),
            "The shortest time between tainting two machines, which limits the rate of evictions."),
        pub(super) unhealthy_percent: usize = count("unhealthy-threshold", 55, 1..=100,
            "The percentage of unreachable machines from which an outage is a mass outage.").percent(),
        pub(super) unhealthy_min: usize = count("unhealthy-minimum", 3, 1..=100,
            "How many machines must be unreachable before that percentage applies."),
        pub(super) small_cluster: usize = count("large-cluster-threshold", 50, 0..=100,
            "In a mass outage, a cluster with more machines than this only slows its evictions."),
        pub(super) slow_interval_us: u64 = duration(
            "secondary-eviction-interval", secs(100), 0..=HOUR, MaxLatencies(40),
            "The eviction interval of a large cluster in a mass outage."),
        pub(super) resync_us: u64 = duration("resync", secs(1), ms(1)..=HOUR, MaxLatencies(6),
            "How often a watcher asks the store whether it has missed anything, and repeats a \
             write that has had no effect."),
        pub(super) lag_us: u64 = duration("watch-lag", 0, 0..=HOUR, Fixed,
            "How long an update waits before it enters a watcher's cache. `set k1 watch-lag 1s` \
             slows only the controller."),
        pub(super) caches: u16 = count("caches", 0, 0..=1,
            "Whether there is a watch cache, w1, which a node asks first when it starts.")
            .sampled_from(&[0, 1]),
        pub(super) first_stage: usize = count("first-stage", 1, 1..=1_000,
            "How many pods get a new configuration first.").sampled_from(&[1, 1, 2]),
        pub(super) stage_growth: usize = count("stage-growth", 2, 2..=1_000,
            "The factor by which each stage multiplies the pods with the new configuration."),
        pub(super) bake_us: u64 = duration("bake-time", secs(30), 0..=HOUR, MaxLatencies(5),
            "How long each pod of a stage must run without a restart before the next stage begins."),
        pub(super) crash_after_us: u64 = duration("crash-after", 0, 0..=HOUR, Fixed,
            "How long a pod with a bad configuration looks healthy before it crashes."),
        pub(super) retries: RetryPolicy = client_timeout(secs(1)); client_tries(20),
    }
}

impl Config {
    /// The size of the machine that has this configuration.
    pub(super) fn capacity(&self) -> Resources {
        Resources { cpu: self.cpu, memory: self.memory, pods: self.pods_max }
    }
}

states! {
    pub enum State {
        Machine = state("machine", Family::Follows),
        Store = state("store", Family::Store),
        Controller = state("controller", Family::Follows),
        Scheduler = state("scheduler", Family::Follows),
        Cache = state("watch cache", Family::Learns),
        Operator = state("operator", Family::Client),
    }
}

const TEMPLATE: &[Argument] = &[Key, Key, Value, Value, Value];

operations! {
    pub enum Op {
        Deploy = operation("deploy", TEMPLATE,
            "`deploy WORKLOAD PODS MILLICORES MEMORY MACHINE`: Asks for up to 500 \
             interchangeable pods, optionally with the CPU and memory of each and the only machine \
             that they may use: `deploy web 3`, `deploy web 3 500 2000 n2`."),
        Stateful = operation("stateful", TEMPLATE,
            "`stateful WORKLOAD PODS MILLICORES MEMORY MACHINE`: Like `deploy`, but each pod has \
             an identity and must run at most once: `stateful db 1`."),
        Scale = operation("scale", &[Key, Key],
            "`scale WORKLOAD PODS`: Changes the desired number of pods: `scale web 5`."),
        Delete = operation("delete", &[Key],
            "`delete POD`: Deletes a pod, or the oldest pod of a workload: `delete web-2`, \
             `delete web`."),
        Configure = operation("configure", &[Key],
            "`configure WORKLOAD`: Gives a workload a new configuration that works."),
        Misconfigure = operation("misconfigure", &[Key],
            "`misconfigure WORKLOAD`: Gives a workload a new configuration that crashes its \
             pods."),
        Cordon = operation("cordon", &[Key],
            "`cordon MACHINE`: Keeps new pods off a machine: `cordon n2`."),
        Uncordon = operation("uncordon", &[Key],
            "`uncordon MACHINE`: Allows new pods on a machine again: `uncordon n2`."),
        ConfirmDown = operation("confirm-down", &[Key],
            "`confirm-down MACHINE`: Declares that an unreachable machine is switched off, which \
             removes its pods from the store: `confirm-down n2`."),
    }
}

commands! {
    pub enum Admin {
        StopPod = command("stop-pod", &[], "Stop a pod by hand",
            "Stops the pod that the machine started first, without telling the store."),
    }
}

const NODES: &str = "Kubernetes, Nodes";

events! {
    pub enum Event {
        Desire = event("desire", &[Node, Index],
            "The store records how many pods of a workload are desired. That is the index.", ""),
        Create = event("create", &[Node, Index],
            "The controller asks for the pods that it believes are missing. The index counts them.",
            ""),
        Surplus = event("surplus", &[Node, Index],
            "The controller deletes pods that are not desired. The index counts them.", ""),
        Delete = event("delete", &[Node], "The store marks a pod that an operator deletes.", ""),
        Bind = event("bind", &[Node, To, Index],
            "The scheduler chooses a machine for a pod. The index is the machine's score.", ""),
        Unschedulable = event("unschedulable", &[Node],
            "The scheduler finds no machine for a pod, which stays pending.", ""),
        Start = event("start", &[Node, Index],
            "A machine starts a pod. The index is the number in the pod's name.", ""),
        Stop = event("stop", &[Node, Index], "A machine stops a pod that was deleted.", ""),
        Reject = event("reject", &[Node, Index], "A machine has no room for a pod.", ""),
        Unreachable = event("unreachable", &[Node, From],
            "The store records that a machine has been silent for the grace period.", NODES),
        Taint = event("taint", &[Node, From],
            "The store records a taint on a machine, which starts its eviction timeout.", NODES),
        Ready = event("ready", &[Node, From], "An unreachable machine is heard from again.", NODES),
        Evict = event("evict", &[Node, From, Index],
            "The controller evicts the pods of a machine. The index counts them.", NODES),
        Outage = event("outage", &[Node, Index],
            "The controller stops or slows evictions, because this many machines are unreachable.",
            NODES),
        Confirm = event("confirm", &[Node, From],
            "The store removes the pods of a machine that an operator says is switched off.", ""),
        Relist = event("relist", &[Node],
            "A watcher that has missed something replaces its cache with a fresh list.", ""),
        StaleList = event("stale-list", &[Node, To],
            "The watch cache answers a node's first list from its own copy.", "")
            .only_with("stale-relist"),
        Stage = event("stage", &[Node, Index],
            "A rollout begins a stage. The index counts the pods that then have the new \
             configuration.", ""),
        PodCrash = event("pod-crash", &[Node, Index], "A bad configuration crashes a pod.", ""),
        RollBack = event("roll-back", &[Node],
            "The controller returns to the last good configuration.", ""),
        RolledOut = event("rolled-out", &[Node, Index],
            "A configuration has passed all stages. The index is its version.", ""),
    }
}

checks! {
    pub enum Invariant {
        Capacity = invariant("No machine is overcommitted", "Capacity"),
        AtMostOne = invariant("A stateful pod runs at most once", "At most one"),
        NoSurplus = invariant("Only missing pods are created", "No surplus creation"),
        Converges = invariant("Actual equals desired at rest", "Convergence"),
        Contained = invariant("A bad configuration stops early", "Staged rollout"),
        Restraint = invariant("A mass outage starts no evictions", "Eviction limit"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Orchestration",
    source: "The controllers, scheduler and kubelet of Kubernetes",
    roles: &[NodeKind { prefix: 'n', name: "machine" }, NodeKind { prefix: 'c', name: "client" }],
    services: &[
        NodeKind { prefix: 'a', name: "store" },
        NodeKind { prefix: 'k', name: "controller" },
        NodeKind { prefix: 's', name: "scheduler" },
        NodeKind { prefix: 'w', name: "cache" },
    ],
    nodes: (1, 100),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    orders: live_commands!(Config, Admin::TABLE),
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: &[
        Invariant::Capacity.promised(&[], Asynchronous),
        Invariant::AtMostOne.promised(&[], Asynchronous),
        Invariant::NoSurplus.promised(&[], Asynchronous),
        Invariant::Converges.promised(&[], Synchronous),
        Invariant::Contained.promised(&[], Asynchronous),
        Invariant::Restraint.promised(&[], Asynchronous),
        Invariant::Assertions.promised(&[], Asynchronous),
    ],
    faults: FaultModel {
        beyond: LOST_DISKS,
        live_while: "The store, the controller, the scheduler and machines with enough room are \
                     up, and can reach the store.",
    },
    ..Declaration::minimal("orchestrator", Kind::TABLE)
};
