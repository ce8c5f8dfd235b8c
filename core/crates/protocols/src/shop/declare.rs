//! What the protocol declares: parameters, bugs, events and checks. Every defence is off by default.

use super::message::Kind;
use crate::common::traffic::balance::{Policy, policy};
use crate::common::traffic::load::{Keys, Load, Spread, arrivals, keys, popularity, rate};
use crate::common::traffic::pool::{queue, service_times};
use crate::common::traffic::service::{ATTEMPTS_MAX, State};
use crate::kit::Field::{Index, Node, To};
use crate::kit::*;

const fn time(name: &'static str, default_us: u64, about: &'static str) -> Parameter {
    duration(name, default_us, 1..=secs(60), Scale::Fixed, about).live()
}

choices! {
    pub enum Panels {
        Load = "load",
        Traces = "traces",
        Metrics = "metrics",
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) timeout_us: u64 = time("timeout", secs(5),
            "How long a web server waits for one attempt at a dependency."),
        pub(super) has_fallback: bool = switch("fallback",
            "Whether a page is served without recommendations if they cannot be had.").live(),
        pub(super) has_breaker: bool = switch("breaker",
            "Whether web servers call their dependencies through circuit breakers.").live(),
        pub(super) bulkhead: usize = count("bulkhead", 0, 0..=8,
            "How many of a web server's 8 workers may wait for one dependency. With 0 there is no \
             limit.").live(),
        pub(super) cache_size: usize = count("cache-size", 0, 0..=1_000,
            "How many of the database's keys each web server caches.").live(),
        pub(super) attempts: u32 = count("attempts", 1, 1..=ATTEMPTS_MAX,
            "The most attempts that a web server makes at one call.").live(),
        pub(super) has_budget: bool = switch("retry-budget",
            "Whether clients and web servers stop retrying while many attempts fail.").live(),
        pub(super) has_deadlines: bool = switch("deadlines",
            "Whether deadlines are passed on, and expired requests dropped.").live(),
        pub(super) rate_limit: u64 = count("rate-limit", 0, 0..=10_000,
            "How many requests per second each web server accepts. With 0 there is no limit.").per_second().live(),
        pub(super) queue: usize = queue(50),
        pub(super) policy: Policy = policy(),
        pub(super) load: Load = rate(40); arrivals(),
        pub(super) checkout_percent: u64 = count("checkout-percent", 20, 0..=100,
            "The percentage of requests that are checkouts. The others ask for a page.").percent().live(),
        pub(super) keys: Keys = keys(50); popularity(),
        pub(super) web_us: u64 = time("web-time", ms(5),
            "The mean time that a web server needs for a request, apart from its calls."),
        pub(super) database_us: u64 = time("database-time", ms(30),
            "The mean time that one of the database's 2 workers needs for a query."),
        pub(super) payment_us: u64 = time("payment-time", ms(50),
            "The mean time that the payment service needs for a call."),
        pub(super) payment_errors: u64 = count("payment-errors", 0, 0..=100,
            "The percentage of calls that the payment service answers with an error.").percent().live(),
        pub(super) recommendation_us: u64 = time("recommendation-time", ms(20),
            "The mean time that the recommendation service needs for a call."),
        pub(super) spread: Spread = service_times(),
        pub(super) sample_percent: u64 = count("sample-percent", 25, 0..=100,
            "The percentage of requests whose traces are recorded.").percent().live(),
        pub(super) export_us: u64 = duration(
            "export-interval", ms(250), ms(1)..=secs(60), Scale::MaxLatencies(12),
            "How long a node gathers spans and latencies before it sends them to the collector."),
        pub(super) panels: Panels = choice("picture", Panels::TABLE,
            "Whether the picture shows queues and load, the latest trace, or latency histograms. \
             It does not affect the run."),
    }
}

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        KeepContext = bug(
            "context-lost-at-queue",
            "Queue the context with the request",
            "A request that waits in a queue loses its trace context, so its calls start new traces.",
            "",
        ),
        RootSamples = bug(
            "sample-per-hop",
            "Follow the root's decision",
            "Each service decides for itself whether to record a request, so traces have holes.",
            "W3C Trace Context, Sampled flag",
        ),
        CorrectSkew = bug(
            "no-skew-correction",
            "Correct for clock skew",
            "The collector trusts every node's wall clock, so a span can start before its parent.",
            "Jaeger's clock skew adjuster",
        ),
        MergeBuckets = bug(
            "average-the-percentiles",
            "Merge the histograms",
            "The collector averages the servers' percentiles, instead of adding up their buckets.",
            "",
        ),
        OpenLoop = bug(
            "measure-closed-loop",
            "Send requests on schedule",
            "The load generator sends nothing while it waits for a reply, so it measures a long \
             stall as one slow request.",
            "",
        ),
    }
}

events! {
    pub enum Event {
        Open = event("open", &[Node, To], "A web server's circuit breaker opens.", ""),
        Close = event("close", &[Node, To], "A web server's circuit breaker closes.", ""),
        Hundred = event("hundred-requests", &[Node, Index],
            "A client has made another 100 requests. The index is its total.", ""),
    }
}

checks! {
    pub enum Invariant {
        OneTrace = invariant("Each request has one trace", "Context propagation"),
        Sampling = invariant("A trace is sampled whole or not at all", "Consistent sampling"),
        Nesting = invariant("A span lies within its caller", "Span nesting"),
        Percentile = invariant("The percentile is in the right bucket", "Sound aggregation"),
        Omission = invariant("Every request is measured", "No coordinated omission"),
    }
}

pub(super) const DECLARATION: Declaration = Declaration {
    title: "A shop under load",
    source: "W3C Trace Context; Jaeger's clock skew adjuster",
    version: 2,
    nodes: (1, 4),
    services: &[
        NodeKind { prefix: 'd', name: "database" },
        NodeKind { prefix: 'p', name: "payment service" },
        NodeKind { prefix: 'r', name: "recommendation service" },
        NodeKind { prefix: 't', name: "collector" },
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
        live_while: "A request's web server and the services that it needs are up and keep up.",
    },
    ..Declaration::minimal("shop", Kind::TABLE)
};
