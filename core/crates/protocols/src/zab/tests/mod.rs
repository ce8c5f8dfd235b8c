//! Values from ZooKeeper's own tests and the paper, and runs in which each check fails.

use super::database::{Change, Database, Txn};
use super::log::{Log, Record, Transfer};
use super::{Message, Zab, Zxid};
use crate::kit::*;
use crate::machine::{Answer, Command};
use crate::test_seeds::random_seeds;
use crate::testing::play_unjudged;
use crate::testing::{Witness, field, play, violated, world};
use alloc::{format, vec};
use core::assert_matches;
use happens_before::run::Run;

const REQUEST: RequestId = RequestId { client: NodeId(3), number: 1 };

fn zxid(epoch: u64, counter: u64) -> Zxid {
    Zxid { epoch, counter }
}

fn put() -> Command {
    Command::Put("x".into(), "1".into())
}

fn txn(counter: u64) -> Rc<Txn> {
    Rc::new(Txn { zxid: zxid(1, counter), change: Change::Store(REQUEST, put()) })
}

fn count(run: &Run, event: &str) -> usize {
    let name = |it: &TraceEvent| run.declaration().events[usize::from(it.sub)].name;
    run.events().iter().filter(|it| it.what == TraceEventKind::Mark && name(it) == event).count()
}

#[test]
fn votes_compare_by_epoch_then_zxid_then_server() {
    // n1 has the higher epoch, and n3 the higher zxid.
    let text = include_str!("../scenarios/zab-vote-without-epoch.hb");
    let run = play_unjudged(&text.replace(" with bug vote-without-epoch", ""));
    assert_eq!(field(&run, "n3", "vote"), "n1");
    // With equal histories n3 wins, but n1 beats it with one more transaction.
    let run = play(
        "protocol zab\nlatency 20ms\nclient c1 at n1\nat 250ms crash n2\nat 300ms c1 put x 1\n\
         at 500ms crash n3\nat 500ms restart n2\nexpect leader n3 at 240ms\n\
         expect leader n1\nend 2s",
    );
    assert!(run.verdicts().iter().all(|verdict| !verdict.fails));
}

/// The cases of ZooKeeper's `LearnerHandlerTest`. No run gives a log with gaps like this.
#[test]
fn a_leader_with_2_3_and_5_chooses_trunc_diff_or_snap() {
    let mut database = Database::default();
    database.apply(&txn(1));
    let mut log = Log { snapshot: Rc::new(database), ..Log::default() };
    [2, 3, 5].into_iter().for_each(|counter| log.apply(&Record::Txn(txn(counter))));
    assert_eq!(log.transfer_for(zxid(1, 4)), Transfer::Trunc(zxid(1, 3), vec![txn(5)]));
    assert_eq!(log.transfer_for(zxid(1, 2)), Transfer::Diff(vec![txn(3), txn(5)]));
    assert_eq!(log.transfer_for(zxid(1, 5)), Transfer::Diff(vec![]));
    assert_eq!(log.transfer_for(zxid(1, 6)), Transfer::Trunc(zxid(1, 5), vec![]));
    assert_matches!(log.transfer_for(zxid(1, 1)), Transfer::Snap(..));
}

#[test]
fn a_write_costs_three_messages_for_each_follower() {
    for servers in [1, 3, 5] {
        let run = play(&format!(
            "protocol zab\nnodes {servers}\nlatency 20ms\nset heartbeat 10s\n\
             set election-timeout 60s\nclient c1 at n{servers}\nat 500ms c1 put x 1\nend 1s"
        ));
        let is_between_servers = |it: &&TraceEvent| {
            it.what == TraceEventKind::Send && it.node.0 < servers && it.peer.0 < servers
        };
        let sent =
            run.events().iter().filter(|it| it.time_us >= ms(500)).filter(is_between_servers);
        assert_eq!(sent.count(), 3 * usize::from(servers - 1));
        assert_eq!(field(&run, "n1", "x"), "1");
    }
}

#[test]
fn a_synced_read_is_not_stale() {
    let text = include_str!("../scenarios/zab-stale-read.hb");
    assert_eq!(violated(&play(text)), ["Linearizable"]);
    let run = play_unjudged(&format!("{text}set reads sync\n"));
    assert_eq!((violated(&run), count(&run, "commit")), (vec![], 3));
}

#[test]
fn a_full_counter_starts_a_new_epoch() {
    let run = play("protocol zab\nset counter-bits 2\nclient c1 every 50ms append x\nend 3s");
    assert!(count(&run, "rollover") >= 2);
    assert!(count(&run, "commit") <= 2 * count(&run, "leader"));
    assert_eq!(violated(&run), [""; 0]);
}

#[test]
fn the_whole_ensemble_recovers_from_snapshots_and_logs() {
    let writes: String = (1..=5).map(|it| format!("at 300ms c1 append x {it}\n")).collect();
    let run = play(&format!(
        "protocol zab\nlatency 20ms\nset snapshot-every 3\nclient c1 at n3\n{writes}\
         at 1s crash all\nat 1100ms restart all\nend 2s"
    ));
    for server in ["n1", "n2", "n3"] {
        let fields = ["x", "snapshot", "epoch"].map(|name| field(&run, server, name));
        assert_eq!(fields, ["12345", "3", "2"]);
    }
}

#[test]
fn a_leader_keeps_the_followers_that_waited_for_its_slow_disk() {
    let run = play(
        "protocol zab\nlatency 20ms\nset election-timeout 300ms\nclient c1 at n3\n\
         at 0ms disk n3 slow by 350ms\nat 1s c1 put x 1\nend 2s",
    );
    assert_eq!((count(&run, "leader"), count(&run, "step-down")), (1, 0));
    assert_eq!(field(&run, "n1", "x"), "1");
}

#[test]
fn a_hanging_or_slow_disk_does_not_stall_the_election() {
    for (seed, slow_ms) in
        random_seeds(0..12).zip([60_000, 60_000, 2_000, 700, 550, 400].iter().cycle())
    {
        let mut run = play(&format!(
            "protocol zab\nnodes 5\nseed {seed}\nclient c1 at n1\nat 900ms disk n4 slow by \
             {slow_ms}ms\nat 1s crash n5\nat 3s c1 put x 1\nend 5s\nexpect leader at 4s\n\
             expect answered 1"
        ));
        assert!(run.finish().iter().all(|verdict| !verdict.fails), "seed {seed}");
    }
}

#[test]
fn a_blocked_server_rejoins_when_its_disk_has_caught_up() {
    let mut run = play(
        "protocol zab\nlatency 20ms\nclient c1 at n1\nat 0ms disk n3 slow by 2s for 1s\n\
         at 1500ms c1 put x 1\nend 4s",
    );
    assert_eq!([field(&run, "n3", "phase"), field(&run, "n3", "x")], ["broadcast", "1"]);
    run.seek(ms(1_900));
    assert_eq!([field(&run, "n3", "phase"), field(&run, "n1", "x")], ["blocked", "1"]);
}

/// As in ZooKeeper, n1 adopts the vote for n5 and passes it on, although n2 and n3 cannot reach n5.
#[test]
fn a_best_server_that_reaches_only_part_of_the_majority_prevents_an_election() {
    let start = "protocol zab\nnodes 5\nat 0ms crash n4\nat 0ms cut n5--n2\nat 0ms cut n5--n3\n";
    for (cure, leaders) in [("", 0), ("at 2s cut n5--n1\n", 1), ("at 2s heal\n", 1)] {
        assert_eq!(count(&play(&format!("{start}{cure}end 5s")), "leader"), leaders, "{cure}");
    }
}

#[test]
fn a_leader_that_lacks_a_committed_write_violates_primary_integrity() {
    let run = play(
        "protocol zab\nlatency 20ms\nclient c1 at n3\nat 250ms crash n1\nat 300ms c1 put x 1\n\
         at 500ms crash n3\nat 500ms wipe n2\nat 510ms restart n1 n2\nend 1500ms",
    );
    assert_eq!(violated(&run), ["Primary integrity"]);
}

#[test]
fn an_answer_to_a_write_that_was_never_delivered_is_not_linearizable() {
    let world = world::<Zab>("protocol zab\nclient c1");
    let mut witness = Witness::<Zab>::new(&world);
    let (message, after) = (Message::Request(REQUEST, put()), WriteId::NONE);
    let effects = [
        Effect::Send { to: NodeId(0), message, after },
        Effect::Reply { request: REQUEST, response: Answer::Done, after },
    ];
    witness.sees(&world, REQUEST.client, REQUEST.client, &effects);
    assert!(witness.objects("Linearizable writes"));
}
