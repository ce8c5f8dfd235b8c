use super::{answers, count, scenario, statements};
use crate::kit::*;
use crate::testing::{process, world};
use crate::transactions::Transactions;
use alloc::format;

/// PostgreSQL's test `deadlock-hard`: each of eight transactions holds one lock and asks for the
/// next.
fn ring(strategy: &str, shards: u16) -> happens_before::run::Run {
    let mut lines = format!("nodes {shards}; set deadlock {strategy}; end 3s");
    for own in 1..=8 {
        let next = own % 8 + 1;
        lines += &format!(
            "; client c{own}; at {own}ms c{own} begin; at 50ms c{own} write a{own} 1
             at {}ms c{own} write a{next} 2; at 200ms c{own} commit",
            100 + own
        );
    }
    scenario(&lines)
}

#[test]
fn of_eight_transactions_in_a_ring_only_the_last_fails() {
    for strategy in ["central", "probes", "wait-die"] {
        for shards in [1, 3, 8] {
            let run = ring(strategy, shards);
            let commits = &answers(&run)[24..];
            assert_eq!(commits[..7], ["committed"; 7], "{strategy}, {shards} shards");
            assert!(commits[7].starts_with("aborted"), "{strategy}, {shards} shards");
            assert_eq!(statements(&run), [""; 0]);
        }
    }
}

#[test]
fn a_timeout_aborts_more_than_it_has_to() {
    assert!(count(&ring("timeout", 3), "lock-timeout") > 1);
}

#[test]
fn only_the_older_waits_under_wait_die_and_only_the_younger_under_wound_wait() {
    for (strategy, is_waiter_older) in [("wait-die", true), ("wound-wait", false)] {
        let mut text = format!("protocol transactions\nnodes 2\nset deadlock {strategy}\nend 4s\n");
        for client in 1..=4 {
            text += &format!("client c{client} every 50ms transfer x y or transfer y x\n");
        }
        let (mut world, mut waits) = (world::<Transactions>(&text), 0);
        while world.kernel.now_us < secs(4) && world.step() {
            for node in [0, 1].into_iter().filter(|_| world.kernel.now_us > 0) {
                let shard = &process::<Transactions>(&world, NodeId(node)).server().unwrap().shard;
                for edge in shard.edges() {
                    let mut all = shard.participants.iter();
                    if all.any(|it| it.txn == edge.blocker && !it.is_prepared) {
                        assert_eq!(edge.waiter.is_older_than(edge.blocker), is_waiter_older);
                        waits += 1;
                    }
                }
            }
        }
        assert!(waits > 0, "{strategy}");
    }
}

/// Random runs have faults, so they cannot demand that deadlocks end in time.
#[test]
fn without_faults_every_strategy_ends_every_deadlock_and_everyone_commits() {
    for strategy in ["central", "probes", "timeout", "wait-die", "wound-wait"] {
        let run = scenario(&format!(
            "nodes 3; set accounts 3; set deadlock {strategy}; set deadlock-timeout 50ms
             client c1 every 50ms transfer x y; client c2 every 50ms transfer y z
             client c3 every 50ms transfer z x; client c4 every 50ms transfer y x or audit; end 6s"
        ));
        assert_eq!(statements(&run), [""; 0], "{strategy}");
        assert!(count(&run, "retry") > 0, "{strategy}");
        for client in 3..7 {
            let own = run.world().members.history().iter().filter(|it| it.id.client.0 == client);
            assert!(own.filter(|it| it.returned_us.is_some()).count() >= 2, "{strategy}");
        }
    }
}
