//! What the protocol declares: parameters, bugs, events and checks. The defaults of the breaker and
//! the bulkhead are those of resilience4j.

use crate::common::traffic::load::{Load, Spread, arrivals, rate};
use crate::common::traffic::pool::{queue, service_times, workers};
use crate::common::traffic::service::{Defence, Kind, State};
use crate::kit::Field::{Node, To};
use crate::kit::*;

const fn time(
    name: &'static str,
    default_us: u64,
    latencies: u64,
    about: &'static str,
) -> Parameter {
    duration(name, default_us, 1..=secs(600), Scale::MaxLatencies(latencies), about).live()
}

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) load: Load = rate(40); arrivals(),
        pub(super) checkout_percent: u64 = count("checkout-percent", 25, 0..=100,
            "The percentage of requests that are checkouts. The others ask for a page.").percent().live(),
        pub(super) timeout_us: u64 = time("timeout", secs(1), 10,
            "How long a web server waits for a dependency."),
        pub(super) bulkhead: usize = count("bulkhead", 25, 0..=1_000,
            "How many of a web server's workers may wait for one dependency. With 0 there is no \
             limit.").live(),
        pub(super) fallback: Defence = choice("fallback", Defence::TABLE,
            "Whether a page is served without recommendations if they cannot be had.").live(),
        pub(super) breaker: Defence = choice("breaker", Defence::TABLE,
            "Whether each dependency is called through a circuit breaker.").live(),
        pub(super) window: usize = count("window", 100, 1..=1_000,
            "How many of the latest calls a breaker judges by.").live(),
        pub(super) minimum: usize = count("minimum-calls", 100, 1..=1_000,
            "How many calls a breaker must have seen before it opens or closes. A full window is \
             always enough, and so are all the probes.").live(),
        pub(super) failure_percent: usize = count("failure-threshold", 50, 1..=100,
            "The percentage of failed calls at which a breaker opens.").percent().live(),
        pub(super) slow_us: u64 = time("slow-call", secs(60), 20,
            "A call that takes longer than this counts as failed, even if it succeeds."),
        pub(super) open_us: u64 = time("open-time", secs(60), 15,
            "How long a breaker stays open before it lets probes through."),
        pub(super) probes: usize = count("probes", 10, 1..=1_000,
            "How many calls a half-open breaker lets through."),
        pub(super) workers: usize = workers(40),
        pub(super) queue: usize = queue(100),
        pub(super) database_us: u64 = time("database-time", ms(20), 1,
            "The mean time that a database shard needs for a call."),
        pub(super) payment_us: u64 = time("payment-time", ms(50), 2,
            "The mean time that the payment service needs for a call."),
        pub(super) recommendation_us: u64 = time("recommendation-time", ms(30), 1,
            "The mean time that the recommendation service needs for a call."),
        pub(super) spread: Spread = service_times(),
        pub(super) error_percent: u64 = count("error-percent", 0, 0..=100,
            "The percentage of calls that a dependency answers with an error.").percent().live(),
        pub(super) shards: u16 = count("shards", 1, 1..=4, "How many shards the database has."),
    }
}

const RESILIENCE4J: &str = "resilience4j, CircuitBreaker";

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        Timeout = bug(
            "no-timeout",
            "Give every call a timeout",
            "A web server waits for a dependency for as long as it takes.",
            "",
        ),
        Bulkhead = bug(
            "shared-pool",
            "Enforce the bulkheads",
            "Calls to one dependency can take all of a web server's workers.",
            "",
        ),
        LimitProbes = bug(
            "all-probe",
            "Limit the probes",
            "A half-open breaker lets every call through, which floods a service that is recovering.",
            RESILIENCE4J,
        ),
        Minimum = bug(
            "no-minimum",
            "Wait for the minimum of calls",
            "A breaker judges by however few calls it has seen, so one early error opens it.",
            RESILIENCE4J,
        ),
        BreakerPerShard = bug(
            "one-breaker-for-all-shards",
            "Use one breaker for each shard",
            "All database shards are behind one breaker, so a broken shard cuts off the others.",
            "",
        ),
        Probe = bug(
            "no-half-open",
            "Probe before closing",
            "An open breaker closes after its wait, without testing whether the service is back.",
            RESILIENCE4J,
        ),
        StayOpen = bug(
            "no-open-wait",
            "Stay open for the whole wait",
            "An open breaker starts to probe at once, so the service gets no rest.",
            RESILIENCE4J,
        ),
        MarkDegraded = bug(
            "silent-fallback",
            "Mark degraded replies",
            "A page without its recommendations is reported as complete.",
            "",
        ),
    }
}

events! {
    pub enum Event {
        Open = event("open", &[Node, To],
            "Too many calls have failed, so the breaker opens and stops all calls.", RESILIENCE4J),
        HalfOpen = event("half-open", &[Node, To],
            "The breaker's wait is over, and it lets a few probes through.", RESILIENCE4J),
        Close = event("close", &[Node, To],
            "Enough probes have succeeded, so the breaker closes.", RESILIENCE4J),
    }
}

checks! {
    pub enum Invariant {
        Open = invariant("No call while the breaker is open", "Fail fast"),
        Probes = invariant("No more probes than allowed", "Bounded probing"),
        Transitions = invariant("The breaker changes state correctly", "Legal transitions"),
        Healthy = invariant("A healthy shard is never cut off", "Fault containment"),
        Isolation = invariant("No dependency holds every worker", "Isolation"),
        Timeout = invariant("No call outlasts its timeout", "Bounded waiting"),
        Honesty = invariant("A degraded reply says so", "Explicit degradation"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Circuit breakers",
    source: "resilience4j's CircuitBreaker",
    version: 2,
    nodes: (1, 4),
    services: &[
        NodeKind { prefix: 'd', name: "shard" },
        NodeKind { prefix: 'p', name: "payment service" },
        NodeKind { prefix: 'r', name: "recommendation service" },
    ],
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[],
    orders: live_commands!(Config),
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    faults: FaultModel {
        beyond: &[],
        live_while: "A request's web server and its vital dependency are up and connected.",
    },
    ..Declaration::minimal("breaker", Kind::TABLE)
};
