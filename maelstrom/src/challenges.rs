//! The Gossip Glomers challenges of Fly.io and Kyle Kingsbury: their tests and pass criteria.

use crate::declare::{Targets, Workload};
use crate::nemesis::Nemesis;
use crate::options::Options;

/// A challenge is passed if every check holds in each of its tests.
#[derive(Clone, Copy, Debug)]
pub struct Challenge {
    /// Its number, such as `3d`.
    pub name: &'static str,
    /// Its tests.
    pub tests: &'static [Options<'static>],
}

impl Challenge {
    /// The challenge with this number.
    pub fn named(name: &str) -> Option<&'static Challenge> {
        CHALLENGES.iter().find(|challenge| challenge.name == name)
    }
}

type Test = Options<'static>;

const fn test(workload: Workload, nodes: u16, seconds: u64, rate: u64) -> Test {
    Options { workload, nodes, time_limit_us: seconds * 1_000_000, rate, ..Options::DEFAULT }
}

const fn partitioned(test: Test) -> Test {
    Options { nemeses: &[Nemesis::Partition], ..test }
}

const fn available(test: Test) -> Test {
    Options { targets: Targets { availability_ppm: 1_000_000, ..test.targets }, ..test }
}

const LARGE: Test = Options { latency_us: 100_000, ..test(Workload::Broadcast, 25, 20, 100) };

const fn efficient(messages_per_op: u64, median_ms: u64, max_ms: u64) -> Test {
    let (median_latency_us, max_latency_us) = (median_ms * 1_000, max_ms * 1_000);
    let targets =
        Targets { availability_ppm: 0, messages_per_op, median_latency_us, max_latency_us };
    Options { targets, ..LARGE }
}

const fn kafka(nodes: u16) -> Test {
    Options { clients: 2 * nodes, ..test(Workload::Kafka, nodes, 20, 1_000) }
}

const fn transactions(nodes: u16, consistency: &'static str) -> Test {
    Options { clients: 2 * nodes, consistency, ..test(Workload::TxnRwRegister, nodes, 20, 1_000) }
}

const fn challenge(name: &'static str, tests: &'static [Test]) -> Challenge {
    Challenge { name, tests }
}

/// All challenges, in order.
pub const CHALLENGES: &[Challenge] = &[
    challenge("1", &[test(Workload::Echo, 1, 10, 5)]),
    challenge("2", &[available(partitioned(test(Workload::UniqueIds, 3, 30, 1_000)))]),
    challenge("3a", &[test(Workload::Broadcast, 1, 20, 10)]),
    challenge("3b", &[test(Workload::Broadcast, 5, 20, 10)]),
    challenge("3c", &[partitioned(test(Workload::Broadcast, 5, 20, 10))]),
    challenge("3d", &[efficient(30, 400, 600), partitioned(LARGE)]),
    challenge("3e", &[efficient(20, 1_000, 2_000), partitioned(LARGE)]),
    challenge("4", &[partitioned(test(Workload::GCounter, 3, 20, 100))]),
    challenge("5a", &[kafka(1)]),
    challenge("5b", &[kafka(2)]),
    challenge("5c", &[kafka(2)]),
    challenge("6a", &[available(transactions(1, "read-uncommitted"))]),
    challenge(
        "6b",
        &[
            transactions(2, "read-uncommitted"),
            available(partitioned(transactions(2, "read-uncommitted"))),
        ],
    ),
    challenge("6c", &[available(partitioned(transactions(2, "read-committed")))]),
];
