//! The assignors, the coordinator and rebalancing.

use super::{cluster, count};
use crate::kafka::cluster::message::Subscription;
use crate::kafka::cluster::{Assignor, LogId};
use crate::kafka::declare::Event;
use crate::kit::*;
use crate::test_seeds::random_seeds;
use crate::testing::{field, play};
use alloc::format;

/// The examples in the documentation of Kafka's `RangeAssignor` and `RoundRobinAssignor`.
#[test]
fn range_and_round_robin_assign_as_kafka_does() {
    for (assignor, first, second) in
        [("range", "p0 p1 t1p0 t1p1", "p2 t1p2"), ("round-robin", "p0 p2 t1p1", "p1 t1p0 t1p2")]
    {
        cluster(&format!(
            "set topics 2\nset partitions 3\nset consumers 2\nset assignor {assignor}\nend 300ms\n\
             expect k1 partitions {first}\nexpect k2 partitions {second}"
        ));
    }
}

/// Example 1 in the documentation of Kafka's `StickyAssignor`.
#[test]
fn the_sticky_assignor_moves_only_the_partitions_of_the_consumer_that_left() {
    for (assignor, first, third) in [
        ("sticky", "p0 t1p1 t2p0 t3p0", "p1 t1p0 t2p1 t3p1"),
        ("round-robin", "p0 t1p0 t2p0 t3p0", "p1 t1p1 t2p1 t3p1"),
    ] {
        cluster(&format!(
            "set topics 4\nset partitions 2\nset consumers 3\nset assignor {assignor}
at 300ms tell k2 leave
end 600ms
expect k1 partitions p0 t1p1 t3p0 at 299ms
expect k2 partitions p1 t2p0 t3p1 at 299ms
expect k3 partitions t1p0 t2p1 at 299ms
expect k1 partitions {first}
expect k3 partitions {third}"
        ));
    }
}

#[test]
fn the_sticky_assignor_is_balanced_and_keeps_all_that_it_can() {
    for seed in random_seeds(0..300) {
        let mut rng = Rng::new(seed, crate::draw::Purpose::Generate, 0);
        let (partitions, consumers) = (rng.between(1, 12) as usize, rng.between(1, 5) as usize);
        let logs: Vec<_> =
            (0..partitions as u8).map(|partition| LogId { topic: 0, partition }).collect();
        let member = |id| Subscription { consumer: NodeId(id), generation: 1, owned: Vec::new() };
        let mut members: Vec<_> = (0..consumers as u16).map(member).collect();
        for log in &logs {
            // Some partitions had an owner that has left.
            if let Some(owner) = members.get_mut(rng.small(consumers as u64) as usize) {
                owner.owned.push(*log);
            }
        }
        let assignment = Assignor::Sticky.assign(&logs, &members);
        let (share, left_over) = (partitions / consumers, partitions % consumers);
        for member in &members {
            let load = assignment.iter().filter(|it| it.1 == member.consumer).count();
            assert!(load == share || load == share + 1, "seed {seed}: {assignment:?}");
        }
        let kept = assignment.iter().filter(|it| members[it.1.index()].owned.contains(&it.0));
        let within_share: usize = members.iter().map(|it| it.owned.len().min(share)).sum();
        let beyond_share = members.iter().filter(|it| it.owned.len() > share).count();
        assert_eq!(kept.count(), within_share + beyond_share.min(left_over), "seed {seed}");
    }
}

#[test]
fn a_new_coordinator_keeps_the_generation_and_the_offsets() {
    let run = cluster(
        "set partitions 2
set consumers 2
client c1
at 300ms c1 send u a
at 600ms crash n4
at 1300ms tell k2 leave
at 1700ms c1 send u b
end 2s
expect n4 p1-offset 1 at 599ms
expect n2 generation 1 at 1299ms
expect n2 p1-offset 1 at 1299ms
expect k1 generation 2
expect n2 p1-offset 2",
    );
    assert_eq!(count(&run, Event::Process), 2);
}

#[test]
fn a_consumer_that_restarts_quickly_keeps_its_partitions() {
    cluster(
        "set partitions 2\nset consumers 2\nat 300ms crash k1\nat 350ms restart k1\nend 900ms\n\
         expect k1 partitions p0\nexpect k1 generation 1\nexpect k2 generation 1",
    );
}

#[test]
fn a_consumer_that_leaves_first_commits_its_work() {
    let run = cluster(
        "set consumers 2\nset work 200ms\nclient c1\nat 300ms c1 send x a\nat 450ms tell k1 leave\n\
         end 1100ms\nexpect k1 state idle\nexpect k2 p0-position 1",
    );
    assert_eq!(count(&run, Event::Process), 1);
}

#[test]
fn a_consumer_that_sends_heartbeats_but_works_too_long_is_evicted() {
    let lines = "set consumers 2\nset k1 work 5s\nset rebalance-timeout 600ms\n\
                 set k1 rebalance-timeout 10s\nclient c1\n\
                 at 0ms tell k2 leave\nat 300ms c1 send x a\nat 500ms tell k2 join\n";
    let waiting = cluster(&format!("{lines}end 1100ms")).why_not();
    assert_eq!(
        waiting[0].because[0].sentence,
        "The coordinator, n4, is waiting for k1 to join again."
    );
    let run = cluster(&format!("{lines}end 1500ms"));
    assert_eq!(count(&run, Event::Evict), 1);
    assert_eq!(field(&run, "k1", "processed"), "0");
}

#[test]
fn a_consumer_that_does_not_poll_in_time_leaves_and_joins_again_without_committing() {
    let run = cluster(
        "set consumers 2
set k1 work 2s
client c1
at 300ms c1 send x a
end 3s
expect k1 state consuming at 1300ms
expect k1 state stalled at 1500ms
expect k2 processed 1 at 1800ms
expect k1 processed 1
expect k1 generation 3",
    );
    assert_eq!(
        [Event::Evict, Event::CommitOffset, Event::Fence].map(|it| count(&run, it)),
        [0, 1, 0]
    );
}

#[test]
fn the_poll_interval_covers_all_records_of_one_poll_but_not_a_long_backlog() {
    let generation = |work_ms: u64| {
        let sends = "at 0ms c1 send x\nat 0ms c1 send u\n".repeat(6);
        let run = cluster(&format!(
            "set partitions 2\nset consumers 1\nset work {work_ms}ms\nclient c1\n{sends}\
             at 0ms pause k1 for 600ms\nend 4s"
        ));
        field(&run, "k1", "generation")
    };
    assert_eq!(generation(300), "1");
    assert_ne!(generation(400), "1");
}

#[test]
fn a_late_copy_of_a_commit_does_not_move_the_offset_back() {
    cluster(
        "set consumers 1\nclient c1\nhold k1->n4 commit #1\nat 300ms c1 send x a\n\
         at 500ms c1 send x b\nat 800ms deliver k1->n4 commit #1\nend 900ms\nexpect n4 p0-offset 2",
    );
}

#[test]
fn an_unclean_election_can_give_a_partition_two_owners_in_one_generation() {
    let text = "protocol kafka\nlatency 10ms\nset consumers 2\nset unclean on\nat 0ms tell k2 leave\n\
                at 0ms crash n2\nat 700ms crash n3 k1\nat 750ms restart n2\nat 1100ms tell k2 join\n\
                end 1500ms";
    let run = play(text);
    let statements: Vec<&str> = run.violations().iter().map(|it| &*it.statement).collect();
    assert!(statements.contains(&"k1 and k2 both own p0 in generation 1."), "{statements:?}");
    assert!(statements[0].starts_with("In offsets, n2 leads"), "{statements:?}");
}
