//! What the protocol declares. The settings of parts and calls belong to the design.

use super::message::Kind;
use super::plan::Plan;
use crate::kit::Field::{Index, Node, Term, To};
use crate::kit::*;

config! {
    /// The design, parameters and rules of a run.
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) plan: Plan,
        pub(super) warm_up_us: u64 = duration("warm-up", 0, 0..=secs(3_600), Scale::Fixed,
            "Measurements of the whole run leave out this time at its start."),
        pub(super) max_staleness_us: u64 = duration(
            "max-staleness", secs(1), 0..=secs(3_600), Scale::Fixed,
            "For how long after a write was acknowledged a read may still lack it."),
    }
}

/// The plan is empty until the simulator supplies the design.
impl Setting for Plan {
    const PARAMETERS: usize = 0;
    fn read(_: &[(u64, u64)], _: &Setup) -> Plan {
        Plan::default()
    }
}

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        SyncFirst = bug(
            "acknowledge-from-memory",
            "Wait for the disk",
            "A database acknowledges a write before it is on disk, so a power cut can lose it.",
            "",
        ),
        PromoteInSync = bug(
            "promote-any-replica",
            "Promote only a replica that is in sync",
            "Under synchronous replication, the monitor promotes a replica that has missed writes.",
            "",
        ),
        NeedLease = bug(
            "serve-without-lease",
            "Stop serving when the lease ends",
            "Under synchronous replication, a copy still answers reads after it was given up.",
            "",
        ),
        KeepUntilProcessed = bug(
            "delete-on-delivery",
            "Keep a message until it is acknowledged",
            "A queue forgets a message when it delivers it, so a worker's failure loses it.",
            "",
        ),
        StableKey = bug(
            "key-per-attempt",
            "Use one idempotency key for all attempts",
            "Each attempt has a new idempotency key, so a third party cannot recognise a retry.",
            "",
        ),
    }
}

states! {
    pub enum State {
        Serving = state("serving", Family::Store),
        Spare = state("spare", Family::Store),
        Primary = state("primary", Family::Store).labelled(),
        Replica = state("replica", Family::Store).labelled(),
        Controller = state("controller", Family::Store),
        Users = state("users", Family::Client),
    }
}

events! {
    pub enum Event {
        Promote = event("promote", &[Node, Term], "A replica becomes the primary.", ""),
        Eject = event("eject", &[Node, To], "An instance has failed a caller's health checks.", ""),
        Readmit = event("readmit", &[Node, To], "An instance passes its health checks again.", ""),
        Open = event("open", &[Node, To], "A circuit breaker opens.", ""),
        Close = event("close", &[Node, To], "A circuit breaker closes.", ""),
        ScaleOut = event("scale-out", &[Node, Index],
            "New instances have started. The index is the number that now serve.", ""),
        ScaleIn = event("scale-in", &[Node, Index],
            "An autoscaler removes instances. The index is the number that still serve.", ""),
        DeadLetter = event("dead-letter", &[Node], "A message goes to the dead-letter queue.", ""),
    }
}

checks! {
    pub enum Invariant {
        Durability = invariant("No acknowledged write is lost", "Durability"),
        OwnWrites = invariant("Users read their own writes", "Read your writes"),
        Staleness = invariant("Staleness is bounded", "Bounded staleness"),
        EffectsOnce = invariant("Effects happen at most once", "At-most-once effects"),
        Processing = invariant("Every message is processed", "At-least-once processing"),
        Updates = invariant("No update is lost", "No lost updates"),
        Stock = invariant("Nothing is sold twice", "No overselling"),
        Agreement = invariant("Parts agree in the end", "Eventual atomicity"),
    }
}

impl Config {
    /// Whether a line of the design names this check.
    pub(super) fn promises(&self, check: Invariant) -> bool {
        self.plan.design.promises.contains(&check.index())
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Your own system",
    source: "The parts of the protocols balancer, retries, breaker, limiter, cache, shards and cdn",
    nodes: (1, happens_before_sim::design::INSTANCES_MAX as u16),
    roles: &[NodeKind { prefix: 'n', name: "instance" }, NodeKind { prefix: 'c', name: "client" }],
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[],
    orders: live_commands!(Config),
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    faults: FaultModel {
        beyond: LOST_DISKS,
        live_while: "The parts that a request needs are up, connected and keep up with the load.",
    },
    ..Declaration::minimal(happens_before_sim::design::PROTOCOL, Kind::TABLE)
};
