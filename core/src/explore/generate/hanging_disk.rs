//! Adds a hanging disk to some random scenarios. `chaos` slows a sync by a few latencies at most,
//! whereas a hang outlasts many timeouts while the node goes on sending and receiving.

use crate::declare::Declaration;
use crate::draw::Purpose;
use crate::explore::promises::{promises, promises_under};
use crate::language::*;
use crate::rng::Rng;
use alloc::string::ToString;
use alloc::vec;

/// The comment on each added line.
pub const HANGING_DISK: &str = "the disk hangs";

/// In one seed of five, makes a server's disk hang for up to a third of the run, if the protocol
/// promises to tolerate that. Every hang is over before half of the run has passed.
pub(super) fn add_hanging_disk(scenario: &mut Scenario, declaration: &Declaration, seed: u64) {
    let mut rng = Rng::new(seed, Purpose::Generate, 26);
    let Some(end_us) = scenario.end_us().filter(|_| rng.percent(20)) else { return };
    let servers = scenario.server_names(declaration);
    let server = servers[rng.between(1, servers.len() as u64) as usize - 1].clone();
    let time_us = end_us * rng.between(1, 15) / 100;
    let hang_us = end_us * rng.between(3, 30) / 100;
    // Only a sync that begins within the span is slow.
    let span_us = end_us / 20;
    let action =
        Action::Disk(Selector::Names(vec![server]), DiskFault::Slow(hang_us), Some(span_us));
    let failures = scenario.failures().to_string();
    let needs_no_timing = |check: usize| {
        !promises(scenario, declaration, check)
            || promises_under(scenario, declaration, check, "asynchronous", &failures)
    };
    let is_unbounded = matches!(scenario.timing(), None | Some(Timing::Asynchronous))
        && (0..declaration.checks.len()).all(needs_no_timing);
    if is_unbounded && action.fault().is_some_and(|it| it.is_tolerated(declaration, scenario)) {
        scenario
            .statements
            .push(Statement::new(Kind::At { time_us, action }).with_comment(HANGING_DISK));
    }
}

#[cfg(test)]
mod tests {
    use super::HANGING_DISK;
    use crate::explore::random_text_of;

    fn hangs(protocol: &str) -> usize {
        (0..100).filter(|&seed| random_text_of(protocol, seed, &[]).contains(HANGING_DISK)).count()
    }

    #[test]
    fn disks_hang_only_where_a_protocol_tolerates_it() {
        for protocol in ["raft", "zab", "multipaxos", "dynamo"] {
            assert!((1..50).contains(&hangs(protocol)), "{protocol}");
        }
        assert_eq!(hangs("kafka"), 0);
    }
}
