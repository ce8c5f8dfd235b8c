//! What the protocol declares: parameters, bugs, events and checks.

use crate::common::traffic::load::{Load, arrivals, rate};
use crate::common::traffic::picture::plot;
use crate::common::traffic::pool::{Work, queue, service_time, service_times, workers};
use crate::common::traffic::retry::{Backoff, backoff, backoff_cap, jitter};
use crate::common::traffic::service::{ATTEMPTS_MAX, Defence, Kind, State};
use crate::kit::*;

config! {
    /// The parameters and rules of a run.
    #[derive(Debug)]
    pub struct Config {
        pub(super) rules: Rules<Rule>,
        pub(super) load: Load = rate(50); arrivals(),
        pub(super) budget: Defence = choice("retry-budget", Defence::TABLE,
            "Whether a caller stops retrying while many of its attempts fail.").live(),
        pub(super) deadlines: Defence = choice("deadlines", Defence::TABLE,
            "Whether servers drop requests that have waited past their deadline.").live(),
        pub(super) timeout_us: u64 = duration(
            "timeout", secs(1), ms(1)..=secs(60), Scale::MaxLatencies(12),
            "How long a caller waits for the reply to one attempt.").live(),
        pub(super) attempts: u32 = count("attempts", 3, 1..=ATTEMPTS_MAX,
            "The most attempts at one request, including the first and any hedge.").live(),
        pub(super) backoff: Backoff = backoff(ms(50)); backoff_cap(); jitter(),
        pub(super) hedge_us: u64 = duration("hedge-after", 0, 0..=secs(60), Scale::Fixed,
            "A caller sends a second attempt if the first has no reply after this time. With 0s \
             it never does.").live(),
        pub(super) work: Work = workers(4); queue(200); service_time(ms(40)); service_times(),
        pub(super) error_percent: u64 = count("error-percent", 0, 0..=100,
            "The percentage of requests that a server answers with an error.").percent().live(),
        pub(super) straggler_percent: u64 = count("straggler-percent", 0, 0..=100,
            "The percentage of requests for which a server needs extra time.").percent().live(),
        pub(super) straggler_us: u64 = duration(
            "straggler-delay", ms(500), 0..=secs(60), Scale::Fixed,
            "How much extra time those requests need.").live(),
        pub(super) fans_out: bool = switch("fan-out",
            "Whether a request needs a reply from every server, instead of from any one."),
        pub(super) middle_layers: u16 = count("middle-layers", 0, 0..=3,
            "How many services a request passes through on its way to the servers."),
        pub(super) recovery_us: u64 = duration(
            "recovery-time", secs(7), secs(1)..=secs(600), Scale::Fixed,
            "How long a retry storm may last before it counts as a metastable failure."),
        pub(super) is_contention: bool = choice("workload", &["requests", "contention"],
            "Whether clients send a stream of requests, or have writers that all compete to \
             update one row at n1."),
        pub(super) writers: usize = count("writers", 40, 1..=1_000,
            "How many writers each client has in the contention workload."),
        pub(super) plots_queue: bool = plot(),
    }
}

const BROOKER: &str = "Brooker, Exponential Backoff and Jitter, 2015";
const GRPC: &str = "gRPC proposal A6, Throttling Retry Attempts and Hedged RPCs";

rules! {
    /// A rule that a scenario can switch off.
    pub enum Rule {
        BackOff = bug(
            "no-backoff",
            "Back off before retrying",
            "A caller retries at once, whatever backoff is configured.",
            BROOKER,
        ),
        Jitter = bug(
            "no-jitter",
            "Add jitter",
            "A caller leaves out the jitter, so calls that fail together are retried together.",
            BROOKER,
        ),
        Budget = bug(
            "no-budget",
            "Keep to the retry budget",
            "A caller goes on retrying after its retry budget is spent.",
            GRPC,
        ),
        OneLayer = bug(
            "retry-at-every-layer",
            "Retry at one layer only",
            "The middle layers retry as well as the client, so their attempts multiply.",
            "",
        ),
        Deadline = bug(
            "no-deadline",
            "Drop expired requests",
            "A server ignores a request's deadline, and works for a caller that has given up.",
            "",
        ),
    }
}

events! {
    pub enum Event {
        Throttle = event("throttle", &[Field::Node],
            "A caller has spent its retry budget, and stops retrying.", GRPC),
        AllWritten = event("all-written", &[Field::Node, Field::Index],
            "The last of a client's writers succeeds. The index is the number of writes that they \
             sent.", ""),
    }
}

checks! {
    pub enum Invariant {
        Recovery = invariant("Overload ends with its cause", "No metastable failure"),
        Budget = invariant("Retries stay within the budget", "Retry budget"),
        Deadline = invariant("No work starts after its deadline", "Deadline propagation"),
        Amplification = invariant("Retries do not multiply", "Bounded amplification"),
        Backoff = invariant("Callers pause before they retry", "Backoff"),
        Jitter = invariant("Retries are spread out", "Jitter"),
    }
}

const ANY: Synchrony = Synchrony::Asynchronous;

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Retries",
    source: "Brooker, Exponential Backoff and Jitter, 2015; gRPC proposal A6",
    services: &[NodeKind { prefix: 'm', name: "middle layer" }],
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: &[],
    orders: live_commands!(Config),
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: &[
        Invariant::Recovery.promised(&[("retry-budget", "on")], ANY),
        Invariant::Budget.promised(&[], ANY),
        Invariant::Deadline.promised(&[], ANY),
        Invariant::Amplification.promised(&[], ANY),
        Invariant::Backoff.promised(&[], ANY),
        Invariant::Jitter.promised(&[], ANY),
        Invariant::Assertions.promised(&[], ANY),
    ],
    faults: FaultModel {
        beyond: &[],
        live_while: "The servers can be reached, and can serve the new requests and their retries.",
    },
    ..Declaration::minimal("retries", Kind::TABLE)
};
