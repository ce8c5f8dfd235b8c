//! The paper's examples, the classic histories, and convergence after faults.

use super::declare::Rule;
use crate::common::testing::pictures::diagram_at;
use crate::test_seeds::test_seeds;
use crate::testing::{field, play, random_runs_find, violated};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

const STORE: &str = "protocol causal-store\nnodes 4\n";

fn answers(run: &Run, client: &str) -> Vec<String> {
    let history = run.world().members.history().iter();
    let own = history.filter(|it| run.names()[it.id.client.index()] == client);
    own.map(|it| it.answer.clone()).collect()
}

/// The keys in a field that lists dependencies.
fn keys(run: &Run, client: &str, name: &str) -> String {
    field(run, client, name).split(' ').filter_map(|it| it.split('@').next()).collect()
}

#[test]
fn the_dependencies_are_those_of_figure_6() {
    let mut run = play(&format!(
        "{STORE}latency 5ms\nclient c1 at n1\nclient c2 at n1\nclient c3 at n1\nclient c4 at n1\n\
         at 10ms c1 put t\nat 10ms c2 put u\nat 100ms c3 get t\nat 100ms c3 get u\n\
         at 200ms c3 put v\nat 200ms c4 put w\nat 200ms c4 put x\nat 200ms c4 put y\n\
         at 300ms c4 get v\nend 400ms\n"
    ));
    // What the write of z would carry.
    assert_eq!([keys(&run, "c4", "nearest"), keys(&run, "c4", "context")], ["vy", "tuvwxy"]);
    run.seek(190_000);
    assert_eq!([keys(&run, "c3", "nearest"), keys(&run, "c3", "context")], ["tu", "tu"]);
}

#[test]
fn nobody_reads_the_second_write_and_then_misses_the_first() {
    let outcomes = |bug: &str| -> Vec<String> {
        let at = |time_ms: u64| {
            let run = play(&format!(
                "protocol causal-store{bug}\nnodes 4\nlatency 10ms\nlatency n1->n3 300ms\n\
                 client c1\nclient c2\nat 100ms c1 put x 1\nat 100ms c1 put y 1\n\
                 at {time_ms}ms c2 get y\nat {time_ms}ms c2 get x\nend 600ms\n"
            ));
            answers(&run, "c2").join(" ")
        };
        let mut outcomes: Vec<String> = (100..500).step_by(15).map(at).collect();
        outcomes.dedup();
        outcomes
    };
    assert_eq!(outcomes(""), ["nothing nothing", "nothing 1", "1 1"]);
    assert_eq!(outcomes(" with bug no-dependencies"), ["nothing nothing", "1 nothing", "1 1"]);
}

#[test]
fn both_sides_of_a_partition_answer_and_miss_the_others_write() {
    let run = play(&format!(
        "{STORE}client c1\nclient c2\nat 10ms partition n1 n2 c1 | n3 n4 c2\n\
         at 100ms c1 put x 1\nat 100ms c2 put y 1\nat 300ms c1 get y\nat 300ms c2 get x\nend 1s\n"
    ));
    assert_eq!([answers(&run, "c1"), answers(&run, "c2")], [["ok", "nothing"]; 2]);
    assert_eq!(violated(&run), ["Linearizable", "Sequential consistency"]);
}

/// z depends on x@2A, which depends on y. Site B has a higher version of x, but not y.
#[test]
fn a_higher_concurrent_version_does_not_satisfy_a_dependency() {
    let mut run = play(&format!(
        "{STORE}latency 10ms\nlatency n2->n4 500ms\nclient c1\nclient c2\nat 10ms c2 put x a\n\
         at 10ms c2 put x b\nat 10ms c2 put x c\nat 10ms cut n3->n1\nat 100ms c1 put y 1\n\
         at 100ms c1 put x 1\nat 100ms c1 put z 1\nend 900ms\n"
    ));
    assert_eq!(violated(&run), [""; 0]);
    assert_eq!([field(&run, "n3", "x"), field(&run, "n3", "z")], ["c", "1"]);
    run.seek(500_000);
    assert_eq!([field(&run, "n3", "hidden"), field(&run, "n3", "z")], ["2", ""]);
}

#[test]
fn all_sites_have_all_writes_once_faults_and_writes_stop() {
    for seed in test_seeds(45) {
        let run = play(&format!(
            "protocol causal-store\nnodes 6\nset sites 3\nseed {seed}\nset resend 300ms\n\
             client c1 every 200ms put x or put y or get x\nclient c2 every 200ms put x or put y\n\
             client c3 every 200ms put y or get x\nchaos intensity=10 crash partition until 3s\n\
             loss 10%\nat 5s crash c1 c2 c3\nat 5s loss 0%\nend 8s\n"
        ));
        for shards in [["n1", "n3", "n5"], ["n2", "n4", "n6"]] {
            let state =
                |shard| ["x", "y", "hidden", "unconfirmed"].map(|it| field(&run, shard, it));
            let [x, y, ..] = state(shards[0]);
            assert!(x.is_empty() != y.is_empty(), "seed {seed}: a shard has one of the keys");
            for shard in shards {
                assert_eq!(state(shard), [&*x, &*y, "0", "0"], "seed {seed}, {shard}");
            }
        }
    }
}

#[test]
#[ignore = "long"]
fn random_runs_find_every_bug() {
    random_runs_find("causal-store", Rule::TABLE, 0..100);
}

#[test]
fn the_picture_shows_what_a_hidden_write_waits_for() {
    let figure = diagram_at(include_str!("../scenarios/photo-and-album.hb"), 600).figure;
    let hidden = figure.inside("site-B").iter().find(|it| it.subtitle == "hidden").expect("drawn");
    assert_eq!(hidden.chip.text, "album@2A = photo");
    let arrow = &figure.arrows[0];
    assert_eq!([&arrow.from, &arrow.to, &arrow.label.text], [&hidden.name, "@2", "needs"]);
    assert!(figure.inside("site-B").iter().any(|it| it.chip.text == "no photo@1A yet"));
    assert!(figure.part("n1-photo").is_some() && figure.part("n3-photo").is_none());
}
