//! Whole-cluster scenarios: figure 8, minority partitions, isolated nodes and retried commands.

use super::Event;
use crate::process::NodeId;
pub(super) use crate::testing::{field, passes, violated};
use alloc::string::ToString;
use alloc::vec::Vec;
use happens_before::run::Run;

pub(super) fn number(run: &Run, node: &str, name: &str) -> u64 {
    field(run, node, name).parse().unwrap_or_else(|_| panic!("{node} has no number {name}"))
}

/// The (term, voter, candidate) of every vote granted so far.
fn votes(run: &Run) -> Vec<(u32, NodeId, NodeId)> {
    let votes = run.events().iter().filter(|event| Event::of(event) == Some(Event::Vote));
    votes.map(|event| (event.a, event.node, event.peer)).collect()
}

/// The disks start as after figure 8 (b): index 2 has term 2 on n1 and n2, and term 3 on n5. n1
/// then wins term 4 and copies its entry to n3. That is step (c), without an entry from term 4.
const FIGURE_8: &str = "
nodes 5
latency 5ms
disk 1ms
set election-timeout 30s..60s
set heartbeat 50ms
set client-timeout 60s
client c1 at n1
log n1 1 2
log n2 1 2
log n3 1
log n4 1
log n5 1 3
at 1ms partition n1 n2 n3 | n4 n5
at 2ms timeout n1
at 3ms timeout n1
expect leader n1 at 200ms
expect n1 term 4 at 200ms
expect n3 log 1 2 at 200ms
";

/// Step (d): the entry from term 4 reaches no other server, n1 crashes, and n5 wins term 5.
const FIGURE_8_D: &str = "
at 201ms cut n1--n2
at 202ms cut n1--n3
at 203ms c1 put x 4
at 220ms crash n1
at 230ms heal
at 300ms timeout n5
at 350ms timeout n5
at 900ms restart n1
end 1500ms
";

#[test]
fn an_entry_of_an_earlier_term_is_not_committed_by_counting() {
    let run = passes(&alloc::format!(
        "protocol raft{FIGURE_8}{FIGURE_8_D}
expect n1 match 2 2 2 0 0 at 200ms
expect n1 commit 0 at 200ms
expect n1 log 1 2 4 at 219ms
expect leader n5 at 800ms
expect n2 log 1 3 at 800ms
expect n3 log 1 3 at 800ms
expect n4 log 1 3 at 800ms
expect n1 log 1 3
expect n2 commit 0"
    ));
    let of_term_5: Vec<_> = votes(&run).into_iter().filter(|(term, ..)| *term == 5).collect();
    assert_eq!(of_term_5.len(), 3, "n2, n3 and n4 vote for n5");

    // The same with the rule off: entry 2 counts as committed and is overwritten.
    let text = alloc::format!("protocol raft with bug commit-earlier-term{FIGURE_8}{FIGURE_8_D}");
    let run = crate::testing::play(&text);
    assert!(violated(&run).contains(&"Leader completeness"), "{:?}", violated(&run));
}

#[test]
fn a_current_term_entry_commits_the_entries_before_it() {
    // (e): the entry of term 4 reaches n2 and n3 before n1 dies.
    let run = passes(&alloc::format!(
        "protocol raft{FIGURE_8}
at 205ms c1 put x 4
expect n1 commit 3 at 290ms
expect committed 3 at 290ms
at 300ms crash n1
at 310ms heal
at 320ms timeout n5
at 400ms timeout n5
at 500ms timeout n2
expect n2 log 1 2 4 at 450ms
never leader n5
expect leader n2
expect n5 log 1 2 4
end 1500ms"
    ));
    let for_n5: Vec<_> =
        votes(&run).into_iter().filter(|(_, _, candidate)| *candidate == NodeId(4)).collect();
    assert!(for_n5.iter().all(|(_, voter, _)| *voter == NodeId(3)), "only n4 votes for n5");
    assert!(!for_n5.is_empty());
}

#[test]
fn a_minority_commits_nothing_and_its_entries_are_overwritten() {
    let mut run = Run::new(
        "protocol raft
nodes 5
seed 3
latency 5ms..15ms
client c1 at n1 every 60ms put x
client c2 at n3 every 60ms put y
at 1ms timeout n1
at 1s partition n1 n2 | n3 n4 n5
at 2500ms heal
end 5s
always one leader per term
always all servers apply the same commands
expect linearizable
expect leader within 1s of partition
expect leader",
    )
    .expect("a text");

    run.seek(1_000_000);
    let (term, committed) = (number(&run, "n1", "term"), number(&run, "n1", "commit"));
    assert_eq!(field(&run, "n1", "state"), "leader");
    assert!(committed > 3);

    run.seek(2_499_000);
    let alone = number(&run, "n1", "commit");
    assert!(alone <= committed + 1, "only what was acknowledged before the cut arrived");
    assert_eq!((field(&run, "n1", "state"), number(&run, "n1", "term")), ("leader".into(), term));
    let log_alone = field(&run, "n1", "log");
    assert!(log_alone.split(' ').count() as u64 > alone, "it still takes commands");
    let others = ["n3", "n4", "n5"];
    let elected = others.iter().filter(|name| field(&run, name, "state") == "leader").count();
    assert!(elected == 1 && others.iter().all(|name| number(&run, name, "term") > term));
    assert!(others.iter().any(|name| number(&run, name, "commit") > committed + 3));

    run.seek(5_000_000);
    let names = ["n1", "n2", "n3", "n4", "n5"];
    let leaders = names.iter().filter(|name| field(&run, name, "state") == "leader").count();
    assert_eq!(leaders, 1);
    let applied = |name| {
        let commit = number(&run, name, "commit") as usize;
        let i = names.iter().position(|known| *known == name).expect("a node");
        let log = run.world().members.cells(NodeId(i as u16), usize::MAX).expect("it is up");
        log.cells[..commit].iter().map(|cell| cell.label.clone()).collect::<Vec<_>>()
    };
    let longest = names.iter().map(|name| applied(name)).max_by_key(Vec::len).expect("five");
    for name in names {
        assert!(longest.starts_with(&applied(name)), "{name} applied something else");
    }
    let suffix_terms =
        field(&run, "n1", "log").split(' ').filter(|t| **t == term.to_string()).count();
    assert_eq!(suffix_terms as u64, alone, "the uncommitted suffix of the old term is gone");
    assert!(run.finish().iter().all(|verdict| !verdict.fails), "{:#?}", run.verdicts());
}

#[test]
fn an_isolated_node_keeps_raising_its_term() {
    // The partition lasts for about ten election timeouts of 150 to 300 ms.
    let mut run = Run::new(
        "protocol raft
nodes 3
latency 5ms
at 1ms timeout n1
at 1s partition n1 n2 | n3
end 3250ms",
    )
    .expect("a text");
    run.seek(1_000_000);
    let before = number(&run, "n3", "term");
    run.seek(3_250_000);
    let grown = number(&run, "n3", "term") - before;
    assert!((8..=15).contains(&grown), "about one for each of ten timeouts, not {grown}");
    assert_eq!(
        (field(&run, "n3", "state"), number(&run, "n1", "term")),
        ("candidate".into(), before)
    );
}

#[test]
fn a_candidate_one_entry_behind_gets_no_votes() {
    let run = passes(
        "protocol raft
nodes 3
latency 5ms
set election-timeout 1s..2s
log n1 1 1 1 1 1 1 1 1 1 1 1 1
log n2 1 1 1 1 1 1 1 1 1 1 1 1
log n3 1 1 1 1 1 1 1 1 1 1 1
at 100ms timeout n3
expect n3 state candidate at 110ms
expect n3 state follower at 150ms
never leader n3
expect leader within 5s of election
expect n3 log 1 1 1 1 1 1 1 1 1 1 1 1
end 6s",
    );
    assert!(votes(&run).iter().all(|(_, _, candidate)| *candidate != NodeId(2)));
}

/// The reply is lost, so the client retries and is redirected to the same leader.
const ANSWER_LOST: &str = "protocol raft with bug apply-twice
nodes 3
latency 5ms
client c1 at n1
at 1ms timeout n1
at 400ms c1 append x a
drop n1->c1 reply #1
at 3s c1 get x
end 4s
expect violated linearizable
expect answered 2
";

#[test]
fn a_retried_command_is_applied_once() {
    for story in [include_str!("bugs/apply-twice.hb"), ANSWER_LOST] {
        let run = passes(&(super::bugs::without_bug(story) + "expect linearizable"));
        let answers: Vec<_> = run.operations().into_iter().map(|o| o.answer).collect();
        assert_eq!(answers, ["ok", "a"], "{story}");

        let run = passes(story);
        let answers: Vec<_> = run.operations().into_iter().map(|o| o.answer).collect();
        assert_eq!(answers, ["ok", "aa"], "{story}");
        assert_eq!(violated(&run), ["Linearizable"]);
    }
}

#[test]
fn a_stale_read_is_explained_by_what_its_leader_had_missed() {
    for (text, cause) in [
        (
            include_str!("../scenarios/read-locally.hb"),
            "as the leader of term 1, but n3 had won term 2 at 0.497 s.",
        ),
        (
            include_str!("../scenarios/read-before-commit.hb"),
            "as of index 1, but n1 had committed index 2",
        ),
    ] {
        let sentence = passes(text).violation().expect("a stale read").1.sentence;
        assert!(sentence.contains(cause), "{sentence}");
    }
}
