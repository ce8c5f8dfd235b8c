//! Scenarios for membership changes (dissertation ch. 4): single-server changes, learners, joint
//! consensus, and leaders that remove themselves.

use super::Event;
use super::stories::{field, passes};
use crate::process::{NodeId, Process};
use crate::raft::Raft;
use crate::test_seeds::random_seeds;
use crate::testing::{process, world};
use crate::view::Votes;
use alloc::format;
use alloc::vec::Vec;
use happens_before::run::Run;

/// The election timeout is so long that only a `timeout` line starts an election.
const QUIET: &str = "protocol raft
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 30s..60s
set client-timeout 60s
client c1 at n1
at 5ms timeout n1
";

fn quiet(lines: &str) -> Run {
    passes(&format!("{QUIET}{lines}"))
}

fn assert_one_change_is_refused(text: &str) {
    let run = crate::testing::holds(text);
    assert_eq!((marks(&run, Event::Busy).len(), run.without_effect().len()), (1, 1), "{text}");
}

fn marks(run: &Run, which: Event) -> Vec<(NodeId, u32)> {
    let of = run.events().iter().filter(|event| Event::of(event) == Some(which));
    of.map(|event| (event.node, event.b)).collect()
}

#[test]
fn a_server_catches_up_before_it_votes() {
    let run = quiet(
        "nodes 4
set members 3
at 100ms c1 put x 1
at 200ms tell n1 add n4
expect n4 members n1 n2 n3 at 199ms
expect n1 members n1 n2 n3 n4
expect n4 members n1 n2 n3 n4
expect n4 x 1
expect n1 log 1 1
end 1s",
    );
    assert_eq!(marks(&run, Event::CatchUp).len(), 1);
    assert_eq!(marks(&run, Event::Change), [(NodeId(0), 2)]);
    // After the change, a commit needs three of the four servers.
    quiet(
        "nodes 4
set members 3
at 100ms c1 put x 1
at 200ms tell n1 add n4
at 400ms kill n2 n3
at 500ms c1 put x 2
expect n1 commit 2
expect n4 commit 2
end 1s",
    );
}

#[test]
fn a_new_server_that_does_not_answer_is_not_added() {
    let run = passes(
        "protocol raft
nodes 4
latency 5ms
disk 1ms
set heartbeat 50ms
set election-timeout 100ms..110ms
set no-op on
set members 3
at 5ms timeout n1
at 50ms crash n4
at 200ms tell leader add n4
expect n1 members n1 n2 n3
end 3s",
    );
    assert_eq!(marks(&run, Event::GiveUpChange).len(), 1);
}

#[test]
fn learners_and_non_members_never_campaign() {
    let run = passes(
        "protocol raft
nodes 5
set members 3
latency 5ms
at 500ms tell leader learner n4
at 1s crash n1 n2
expect n4 state learner
expect n5 state outside
expect n5 term 0
end 4s",
    );
    let asked = marks(&run, Event::Election);
    assert!(asked.iter().all(|(node, _)| node.0 < 3), "{asked:?}");
}

#[test]
fn a_learner_has_the_log_and_no_vote() {
    quiet(
        "nodes 4
set members 3
at 100ms c1 put x 1
at 200ms tell n1 learner n4
at 300ms c1 put x 2
at 400ms kill n2 n3
at 500ms c1 put x 3
expect n4 members n1 n2 n3 + n4 at 399ms
expect n4 x 2 at 399ms
expect n1 commit 3 at 599ms
expect n4 log 1 1 1 1 at 599ms
at 600ms restart n2
at 700ms tell n1 add n4
expect n1 members n1 n2 n3 n4
expect n4 state follower
expect n4 x 3
end 1s",
    );
}

/// The leader replicates C_new without counting itself, and steps down once it commits.
#[test]
fn a_leader_that_removes_itself_does_not_count_itself() {
    let run = quiet(
        "nodes 3
at 100ms c1 put x 1
at 200ms cut n1->n3
at 201ms tell n1 remove n1
expect leader n1 at 399ms
expect n1 commit 1 at 399ms
at 400ms heal
expect n1 state outside
expect n1 commit 2
expect n2 members n2 n3
at 600ms timeout n2
expect leader n2
expect n2 term 2
end 1s",
    );
    assert_eq!(marks(&run, Event::Leave), [(NodeId(0), 2)]);
}

#[test]
fn one_change_at_a_time() {
    assert_one_change_is_refused(&format!(
        "{QUIET}nodes 5
set members 3
at 100ms c1 put x 1
at 200ms tell n1 add n4
at 210ms tell n1 add n5
expect n1 members n1 n2 n3 n4
end 1s"
    ));
}

#[test]
fn a_change_waits_for_a_current_term_commit() {
    // n1 has committed nothing in its term, so it appends a no-op first.
    let run = quiet(
        "nodes 3
at 100ms cut n1->n2
at 101ms cut n1->n3
at 110ms tell n1 remove n3
expect n1 log 1 at 199ms
at 200ms heal
expect n1 log 1 1
expect n2 members n1 n2
end 1s",
    );
    assert_eq!(marks(&run, Event::Change), [(NodeId(0), 2)]);
}

#[test]
fn a_configuration_that_is_overwritten_is_forgotten() {
    quiet(
        "nodes 4
set members 3
at 100ms c1 put x 1
at 200ms tell n1 remove n3
at 200ms cut n1->n2
at 200ms cut n1->n3
expect n1 members n1 n2 at 299ms
at 300ms timeout n2
at 400ms heal
at 450ms tell n2 snapshot
at 500ms tell n2 add n4
expect n1 members n1 n2 n3 n4
expect n3 members n1 n2 n3 n4
end 1s",
    );
}

// ---- joint consensus (§4.3) ----

const THREE_FOR_THREE: &str = "nodes 6
set members 3
at 100ms c1 put x 1
at 200ms tell n1 members n4 n5 n6
";

#[test]
fn joint_consensus_replaces_all_three_servers() {
    let run = quiet(&format!(
        "{THREE_FOR_THREE}expect n4 members n4 n5 n6
expect n5 members n4 n5 n6
expect n1 state outside at 599ms
expect n2 members n1 n2 n3 and n4 n5 n6 at 599ms
at 600ms timeout n5
expect leader n5
at 800ms crash n1 n2 n3
end 1s"
    ));
    assert_eq!(marks(&run, Event::Joint), [(NodeId(0), 2)]);
    assert_eq!(marks(&run, Event::Change), [(NodeId(0), 3)]);
    assert_eq!(marks(&run, Event::Leave), [(NodeId(0), 3)]);
}

/// "Agreement requires separate majorities from both the old and new configurations."
#[test]
fn joint_configurations_need_both_majorities() {
    for (lost, committed) in [("n2 n3", 1), ("n5 n6", 1), ("n2 n6", 3)] {
        let run = quiet(&format!(
            "{THREE_FOR_THREE}when joint: kill {lost}
at 300ms c1 put x 2
expect n1 commit {committed}
end 1s"
        ));
        // Neither majority can elect a leader on its own, either.
        let text = format!(
            "{QUIET}{THREE_FOR_THREE}when joint: kill {lost}
at 400ms kill n1
at 500ms timeout n4
end 1s"
        );
        let elected = passes(&text);
        let led = marks(&elected, Event::Leader).len() > 1;
        assert_eq!(led, committed > 1, "{lost}");
        assert!(marks(&run, Event::Joint).len() == 1);
    }
}

#[test]
fn a_joint_candidate_shows_the_tally_furthest_from_a_majority() {
    // All the new servers vote for n4, as does any old server that is still running.
    for (back, of_old) in [("", 0), ("at 450ms restart n3\n", 1)] {
        let mut world = world::<Raft>(&format!(
            "{QUIET}{THREE_FOR_THREE}when joint: kill n2 n3
at 400ms kill n1
{back}at 500ms timeout n4"
        ));
        while world.next_time().is_some_and(|time_us| time_us < 600_000) {
            world.step();
        }
        let votes = process::<Raft>(&world, NodeId(3)).summary().votes;
        assert_eq!(votes, Some(Votes { have: of_old, need: 2, of: 3 }), "{back}");
    }
}

/// A new leader commits an entry from its own term, and then finishes its predecessor's change.
#[test]
fn a_new_leader_finishes_a_joint_change() {
    let run = quiet(&format!(
        "{THREE_FOR_THREE}at 230ms kill n1
expect n4 members n1 n2 n3 and n4 n5 n6 at 299ms
at 300ms timeout n4
expect leader n4
expect n4 members n4 n5 n6
end 1s"
    ));
    // Entry 2 is the joint configuration, and entry 3 is the no-op.
    assert_eq!(marks(&run, Event::Change), [(NodeId(3), 4)]);
}

#[test]
fn membership_survives_a_restart_with_and_without_a_snapshot() {
    for snapshot in ["", "at 550ms tell n4 snapshot\nat 551ms tell n1 snapshot\n"] {
        let run = quiet(&format!(
            "nodes 4
set members 3
at 100ms c1 put x 1
at 200ms tell n1 add n4
at 400ms tell n1 remove n3
{snapshot}at 600ms crash n1 n2 n4
at 610ms restart all
at 700ms timeout n4
expect leader n4
expect n4 members n1 n2 n4
end 1s"
        ));
        assert_eq!(field(&run, "n1", "members"), "n1 n2 n4");
    }
}

#[test]
fn a_new_server_gets_the_snapshot_and_the_members_with_it() {
    let run = quiet(
        "nodes 4
set members 3
at 100ms c1 put x 1
at 150ms c1 append y a
at 200ms tell n1 snapshot
at 300ms tell n1 add n4
expect n4 snapshot 2
expect n4 y a
expect n4 members n1 n2 n3 n4
end 1s",
    );
    let installed = marks(&run, Event::Install);
    assert_eq!(installed, [(NodeId(3), 2)]);
}

#[test]
fn a_change_is_refused_during_a_transfer() {
    // Otherwise only the old leader would have the new configuration entry. The target's log would
    // be behind, and there would be no leader for an election timeout.
    let scenario = "protocol raft
nodes 4
latency 20ms
set members 3
set no-op on
set election-timeout 400ms..600ms
client c1 at n1 every 50ms put x
at 10ms timeout n1
when timeout-now of n1: tell n1 learner n4
at 500ms tell n1 transfer n2
end 2s
expect leader n2 at 650ms
expect linearizable
";
    for seed in random_seeds(0..5) {
        assert_one_change_is_refused(&format!("seed {seed}\n{scenario}"));
    }
}

/// "Disruptive servers" (dissertation §4.2.3): n4 never hears that it was removed.
#[test]
fn a_removed_server_disrupts_the_cluster_without_check_quorum() {
    let elected = |set: &str| {
        let text = "protocol raft\nnodes 4\nseed 1\nclient c1 every 50ms put x\n\
                    at 1s tell leader remove n4\nend 6s\n";
        let run = passes(&format!("{text}{set}"));
        let late = |event: &&crate::world::TraceEvent| {
            Event::of(event) == Some(Event::Leader) && event.time_us > 1_000_000
        };
        run.events().iter().filter(late).count()
    };
    assert_eq!(elected("set check-quorum on\n"), 0);
    assert!(elected("") > 3);
    // The declared liveness condition mentions this case.
    let promised = crate::raft::declare::DECLARATION.faults.live_while;
    assert!(promised.contains("a removed server that keeps asking for votes"), "{promised}");
}
