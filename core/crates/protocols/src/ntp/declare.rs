//! What the protocol declares: parameters, states, events, checks and its fault model.

use super::message::Kind;
use super::{Rule, Rules};
use crate::kit::Field::{From, Index, Node, Value};
use crate::kit::Synchrony::Asynchronous;
use crate::kit::*;

choices! {
    /// How a host corrects a large error.
    pub enum Discipline {
        Step = "step",
        Slew = "slew",
    }
}

config! {
    /// The parameters and rules of a run.
    #[derive(Clone, Debug, Hash)]
    pub struct Config {
        pub(super) rules: Rules,
        pub(super) correction: Discipline = choice("correction", Discipline::TABLE,
            "Whether a host steps a clock that is far off, or always slews it."),
        pub(super) sources: u16 = count("sources", 1, 1..=7,
            "How many nodes, starting at n1, are time sources. At least one node remains a host.")
            .sampled_from(&[1, 1, 3, 3]),
        pub(super) poll_us: u64 = duration(
            "poll", secs(1), ms(1)..=secs(3_600), Scale::MaxLatencies(5),
            "The time between polls. A reply that arrives after the next poll is too late."),
        pub(super) threshold_us: u64 = duration(
            "step-threshold", ms(128), 0..=secs(3_600), Scale::MinLatency,
            "An offset above this is stepped, and a smaller one is slewed."),
        pub(super) slew_ppm: u32 = count("slew-rate", 500, 1..=500_000,
            "How fast a clock is slewed, in parts per million. Kernels use 500, chrony up to \
             83333.").parts_per_million()
            .sampled_from(&[500, 5_000, 83_333, 500_000]),
        pub(super) processing_us: (u64, u64) = duration_range(
            "processing", 0..=0, 0..=secs(60), Scale::UpToMinLatency,
            "How long a source takes to reply to a poll."),
        pub(super) task_us: u64 = duration("task", ms(50), 0..=secs(3_600), Scale::MaxLatencies(2),
            "How long a task takes if the request gives no length."),
        pub(super) retry: RetryPolicy =
            client_timeout(secs(1)).at_most(secs(3_600)); client_tries(3),
        pub(super) first_servers: FirstServers,
        pub(super) strata: u16 = count("strata", 2, 2..=9,
            "How many levels there are. The sources are stratum 1, and each host polls the \
             stratum before its own."),
        pub(super) secondaries: u16 = count("secondaries", 1, 1..=7,
            "How many hosts are in each stratum between the first and the last."),
        pub(super) distance_max_us: u64 = duration(
            "max-distance", secs(1), 0..=secs(8), Scale::Fixed,
            "A host discards another host's reply if its root distance would be above this."),
    }
}

states! {
    pub enum State {
        Host = state("host", Family::Follows),
        Unset = state("not set", Family::Seeks).labelled(),
        Source = state("source", Family::Store).labelled(),
        Client = state("client", Family::Client),
    }
}

operations! {
    pub enum Op {
        Time = operation("time", &[], "Asks a node what its wall clock shows."),
        Task = operation("task", &[Argument::Value],
            "Asks a node to run a task, such as `task 50ms`, and to report how long it took."),
    }
}

events! {
    pub enum Event {
        Sample = event("sample", &[Node, From, Index, Value],
            "A host accepts a reply as a sample. The value is the delay in microseconds.",
            "RFC 5905, section 8"),
        PassOver = event("pass-over", &[Node, From, Index, Value],
            "The clock filter prefers another of the last eight samples to this one.",
            "RFC 5905, section 10"),
        Bogus = event("bogus", &[Node, From, Index],
            "A host discards a reply that does not match its last poll or has a negative delay.",
            "RFC 5905, section 8"),
        Undecided = event("undecided", &[Node],
            "No majority of the sources agrees, so the host leaves its clock alone.",
            "RFC 5905, section 11.2.1"),
        Begin = event("begin", &[Node, From, Index, Value], "A node begins a task.", ""),
        Finish = event("finish", &[Node, From, Index],
            "A node finishes a task and measures how long it took.", ""),
        Work = event("work", &[Node, From, Index],
            "A source has noted when a poll arrived, and starts to process it.", ""),
        Agree = event("agree", &[Node],
            "A majority of the sources now agrees, and did not before.",
            "RFC 5905, section 11.2.1"),
        Unsynchronised = event("unsynchronised", &[Node, From, Index],
            "A host discards a reply because its sender's clock is not synchronised.",
            "RFC 5905, appendix A.5.5.3"),
        TooFar = event("too-far", &[Node, From, Index],
            "A host discards a reply because its root distance would be above the limit.",
            "RFC 5905, appendix A.5.5.3"),
        Inherit = event("inherit", &[Node, From, Value],
            "A host begins to follow another host. The value is its own stratum.",
            "RFC 5905, section 11.2.3"),
    }
}

checks! {
    pub enum Invariant {
        Offset = invariant("Offset error is at most half the delay", "Offset bound"),
        Monotone = invariant("A wall clock never goes back", "Monotone wall clock"),
        Duration = invariant("Durations are measured correctly", "Durations"),
        Agreement = invariant("Clocks agree once synchronised", "Agreement"),
        RootDistance = invariant("Errors stay within the root distance", "Root distance"),
    }
}

/// No check assumes bounded delays, since each one only judges replies that did arrive.
const PROMISES: &[Promise] = &[
    Invariant::Offset.promised(&[], Asynchronous),
    Invariant::Monotone.promised(&[("correction", "slew")], Asynchronous),
    Invariant::Duration.promised(&[], Asynchronous),
    Invariant::Agreement.promised(&[], Asynchronous),
    Invariant::RootDistance.promised(&[], Asynchronous),
    Invariant::Assertions.promised(&[], Asynchronous),
];

const NO_DISK: &str = "This protocol stores nothing on disk, so disk faults have no effect.";

const BEYOND: &[UntoleratedFault] = &[
    untolerated("disk fails", NO_DISK),
    untolerated("disk full", NO_DISK),
    untolerated("disk tears", NO_DISK),
    untolerated("disk corrupts", NO_DISK),
    untolerated("disk lies", NO_DISK),
    untolerated("disk slow", NO_DISK),
];

pub(super) const DECLARATION: Declaration = Declaration {
    title: "Network time",
    version: 2,
    source: "Mills, Internet Time Synchronization: the Network Time Protocol, 1991; Mills and \
         others, RFC 5905, 2010; Marzullo and Owicki, Maintaining the Time in a Distributed \
         System, 1983",
    rack: "Delays, ms",
    cells: ["a sample", "", "in use"],
    roles: &[NodeKind { prefix: 'n', name: "node" }, NodeKind { prefix: 'c', name: "client" }],
    nodes: (2, 9),
    states: State::TABLE,
    events: Event::TABLE,
    parameters: Config::TABLE,
    operations: Op::TABLE,
    bugs: Rule::TABLE,
    checks: Invariant::TABLE,
    promises: PROMISES,
    faults: FaultModel {
        beyond: BEYOND,
        live_while: "The node that a client asks is up and connected.",
    },
    ..Declaration::minimal("ntp", Kind::TABLE)
};
