//! The paper's figures, recovery, and the traitors that chaos draws.

use super::Pbft;
use super::message::{Kind, Vote};
use crate::testing::play_unjudged;
mod picture;

use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use crate::language::Action;
use crate::language::{expand, parse};
use crate::testing::{field, play, random_runs_find, violated};
use alloc::format;
use happens_before::host::Host;

fn scenario(replicas: u64, lines: &str) -> String {
    format!("protocol pbft\nnodes {replicas}\nlatency 30ms\nclient c1\n{lines}\n")
}

#[test]
fn a_request_takes_24_messages_and_five_delays() {
    let counts = play(&scenario(4, "at 10ms c1 put x 1\nend 2s")).counts();
    assert_eq!((counts.messages, counts.client_messages, counts.rounds), (24, 5, 5));
    let kinds: Vec<_> = counts.kinds.iter().map(|kind| (&*kind.name, kind.messages)).collect();
    assert_eq!(
        kinds,
        [("request", 1), ("pre-prepare", 3), ("prepare", 9), ("commit", 12), ("reply", 4)]
    );
}

#[test]
#[ignore = "long"]
fn each_cluster_size_needs_exactly_its_quorum() {
    for (replicas, quorum) in (1..=10).zip([1, 2, 2, 3, 4, 4, 5, 6, 6, 7]) {
        let answered = |up: u64| {
            let down: String =
                (up + 1..=replicas).map(|n| format!("at 1ms crash n{n}\n")).collect();
            play(&scenario(replicas, &format!("{down}at 10ms c1 put x 1\nend 200ms")))
                .counts()
                .answered
        };
        assert_eq!((answered(quorum - 1), answered(quorum)), (0, 1), "{replicas} replicas");
    }
}

#[test]
#[ignore = "long"]
fn without_a_stable_checkpoint_the_primary_stops_at_the_high_water_mark() {
    let text = "protocol pbft\nnodes 4\nlatency 1ms\nset checkpoint-every 100\nset view-timeout 60s\n\
                client c1 every 5ms put x\nend 5s\n";
    let cut = |to| format!("at 0ms cut n2->n{to} checkpoint\nat 0ms cut n3->n{to} checkpoint\n");
    let cuts = cut(1) + &cut(4) + "at 0ms cut n1->n2 checkpoint\nat 0ms cut n3->n2 checkpoint\n";
    let run =
        play(&format!("{text}{cuts}at 0ms cut n1->n3 checkpoint\nat 0ms cut n2->n3 checkpoint\n"));
    assert_eq!([field(&run, "n1", "executed"), field(&run, "n1", "stable")], ["200", "0"]);
}

#[test]
#[ignore = "long"]
fn the_timeout_doubles_while_view_changes_fail() {
    let run = play(&scenario(
        10,
        "at 1ms crash n1 n2 n3\nset resend 60s\nset client-tries 2\nat 10ms c1 put x 1\nend 2500ms",
    ));
    let is_view_change = |it: &&TraceEvent| {
        super::declare::Event::of(it) == Some(super::declare::Event::ViewChange)
            && it.node == NodeId(9)
    };
    let times_us: Vec<u64> =
        run.events().iter().filter(is_view_change).map(|it| it.time_us).collect();
    let waits: Vec<u64> =
        times_us.array_windows().map(|&[one, next]| (next - one) / ms(100)).collect();
    assert_eq!(waits, [4, 8]);
    assert_eq!([field(&run, "n10", "view"), field(&run, "n10", "x")], ["4", "1"]);
}

/// n4 executes each request well within the timeout, but only after it has seen the next one.
#[test]
fn a_backup_that_lags_but_keeps_executing_stays_in_its_view() {
    let requests: String = (1..=5).map(|value| format!("at 10ms c1 put x {value}\n")).collect();
    let lines = format!("latency n2->n4 200ms\nlatency n3->n4 200ms\n{requests}end 1s");
    let run = play(&scenario(4, &lines));
    assert_eq!([field(&run, "n4", "view"), field(&run, "n4", "executed")], ["1", "5"]);
}

/// Its signature would spoil the proof, and with it every view-change message of the receiver.
#[test]
fn a_checkpoint_message_that_names_a_view_is_invalid() {
    let (mut host, mut effects) = (Host::new(NodeId(3), 4, 1), Vec::new());
    let cx = Context::new(&mut host, &mut effects);
    let is_valid = |view| Vote::new(Kind::Checkpoint, view, 10, 7, &cx).is_valid(Kind::Checkpoint);
    assert_eq!([is_valid(0), is_valid(1)], [true, false]);
}

#[test]
fn a_new_view_fills_a_gap_with_a_null_request() {
    let drops: String = (2..=4).map(|n| format!("drop n1->n{n} pre-prepare #1\n")).collect();
    let lines = "client c2\nset client-tries 1\nat 10ms c1 put x 1\nat 20ms c2 put y 2\n\
                 at 150ms crash n1\nend 1s";
    let text = scenario(4, &(drops + lines));
    let figure = diagram_at(&format!("# figure: view-change\n{text}"), 999).figure;
    let log = figure.inside("log-n3").iter().map(|it| (&*it.title, &*it.chip.text));
    assert!(log.eq([("#1", "null"), ("#2", "y = 2")]));
    assert_eq!(field(&play(&text), "n3", "executed"), "2");
}

#[test]
fn the_data_and_the_traitor_survive_a_power_cut() {
    let lines = "at 0ms traitor n3 lies\nat 10ms c1 put x 1\nat 300ms crash all\n\
                 at 400ms restart all\nat 500ms c1 get x\nend 2s";
    let run = play(&scenario(4, lines));
    assert_eq!((run.counts().answered, violated(&run)), (2, Vec::new()));
    assert_eq!([field(&run, "n2", "x"), field(&run, "n3", "traitor")], ["1", "lies"]);
}

#[test]
fn chaos_draws_every_behaviour_but_never_too_many_traitors() {
    let mut behaviours = Vec::new();
    for (replicas, lines, most) in [
        (3, "", 0),
        (4, "", 1),
        (6, "set traitors 3", 1),
        (10, "set traitors 0", 0),
        (10, "set traitors 2", 2),
        (10, "set traitors 3\nat 0ms traitor n1 lies", 2),
        (10, "set traitors 3\nat 500ms traitor n1 lies", 3),
    ] {
        let drawn = (0..30).map(|seed| {
            let text =
                scenario(replicas, &format!("{lines}\nchaos seed={seed} intensity=1\nend 1s"));
            let parsed = parse(&text, &[Pbft::DECLARATION]).expect("a valid scenario");
            let before = behaviours.len();
            for (_, action) in expand(&parsed, Pbft::DECLARATION) {
                if let Action::Tell(_, command) = action {
                    behaviours.push(command.name);
                }
            }
            behaviours.len() - before
        });
        assert_eq!(drawn.max(), Some(most), "{replicas} replicas, {lines}");
    }
    assert!(
        Pbft::DECLARATION.orders.iter().all(|it| behaviours.iter().any(|name| name == it.name))
    );
}

#[test]
#[cfg(protocol = "raft")]
fn the_lie_that_breaks_raft_leaves_pbft_correct() {
    let raft = play(include_str!("../../raft/scenarios/raft-lying-leader.hb"));
    assert_eq!(violated(&raft), ["Linearizable"]);
    let pbft = play_unjudged(&raft.switched("pbft").expect("both protocols have the lie").text);
    assert_eq!((pbft.counts().answered, violated(&pbft)), (2, Vec::new()));
    assert_eq!(field(&pbft, "n1", "traitor"), "lies");
    let is_replication = |name: &str| name == "append" || name == "stored";
    let kinds = raft.counts().kinds;
    let sent: u64 = kinds.iter().filter(|it| is_replication(&it.name)).map(|it| it.messages).sum();
    assert_eq!(sent, 2 * 6, "six messages for each of two operations");
}

#[test]
#[ignore = "long"]
fn random_runs_find_bugs_in_the_votes_and_the_client() {
    use super::declare::Rule::{ByzantineQuorum, CommitPhase, MatchingReplies};
    random_runs_find(
        "pbft",
        &[*MatchingReplies.row(), *CommitPhase.row(), *ByzantineQuorum.row()],
        0..2_000,
    );
}
