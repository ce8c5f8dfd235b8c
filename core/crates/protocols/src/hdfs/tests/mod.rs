//! Outside values, recovery and the picture.

mod name_node;
mod picture;
mod placement;
mod recovery;

use super::declare::Invariant;
use super::rules::Rule;
use crate::kit::*;
use crate::test_seeds::random_seeds;
use crate::testing::{field, play, random_runs_find, verdict_on, violated};
use alloc::format;
use happens_before::explore::random_text_of;
use happens_before::run::Run;

/// A message takes 1 ms, and the times that are not set here are Hadoop's.
const QUICK: &str = "protocol hdfs\nlatency 1ms\ndisk 0ms\n";

fn answers(run: &Run) -> Vec<String> {
    run.operations().into_iter().map(|it| it.answer).collect()
}

fn fields<const N: usize>(run: &Run, node: &str, names: [&str; N]) -> [String; N] {
    names.map(|name| field(run, node, name))
}

#[test]
fn random_runs_find_every_bug() {
    random_runs_find("hdfs", Rule::TABLE, 0..500);
}

#[test]
fn random_runs_judge_every_check_often() {
    let runs: Vec<_> = (0..30).map(|seed| play(&random_text_of("hdfs", seed, &[]))).collect();
    for check in &Invariant::TABLE[..Invariant::Assertions.index().into()] {
        let holds = |run: &&Run| {
            run.verdicts()
                .iter()
                .any(|it| it.formal == check.formal && it.status().word() == "holds")
        };
        let count = runs.iter().filter(holds).count();
        std::println!("seeds 0..30: {} holds in {count}", check.formal);
        assert!(count >= 10, "{}", check.formal);
    }
}

#[test]
fn a_file_is_split_into_blocks_and_an_append_fills_the_last() {
    let run = play(&format!(
        "{QUICK}set block-size 1000\nset packet-size 300\nclient c1\nat 0s c1 write f 2500\n\
         at 0s c1 append f 700\nat 0s c1 read f\nat 0s c1 close f\nat 0s c1 read f"
    ));
    assert_eq!(answers(&run), ["ok", "ok", "3200 bytes", "ok", "3200 bytes"]);
    let lengths = fields(&run, "n1", ["length-1", "length-2", "length-3", "length-4"]);
    assert_eq!(lengths, ["1000", "1000", "1000", "200"]);
    assert_eq!(fields(&run, "m1", ["stamp-2", "stamp-3", "size-f"]), ["1", "2", "3200"]);
}

#[test]
fn replacing_or_deleting_a_file_frees_its_replicas() {
    let run = play(&format!(
        "{QUICK}client c1\nat 0s c1 write f\nat 0s c1 write f 0\nat 0s c1 read f\n\
         at 0s c1 write g\nat 0s c1 delete g\nat 0s c1 read g\nat 0s c1 close g"
    ));
    assert_eq!(answers(&run), ["ok", "ok", "0 bytes", "ok", "ok", "no such file", "not open"]);
    assert_eq!(["n1", "n2", "n3"].map(|it| field(&run, it, "replicas")), ["0"; 3]);
}

#[test]
fn a_write_that_fills_the_namespace_is_refused_and_closed() {
    let run = play(&format!(
        "{QUICK}nodes 1\nset block-size 1\nclient c1\nat 0s c1 write f 1000000000000\nend 20s"
    ));
    assert_eq!(answers(&run), ["file system full"]);
    assert_eq!(fields(&run, "m1", ["size-f", "lease-f"]), ["1000", "none"]);
}

#[test]
fn reordered_and_duplicated_packets_break_no_pipeline() {
    let run = play(
        "protocol hdfs\nreorder 30%\nduplicate 30%\nset packet-size 100\nclient c1\n\
         at 0s c1 write f 20000\nat 0s c1 read f",
    );
    assert_eq!(answers(&run), ["ok", "20000 bytes"]);
    assert_eq!(fields(&run, "m1", ["stamp-1", "copies"]), ["1", "0"]);
}

#[test]
fn the_scanner_finds_a_corrupt_replica_that_nobody_reads() {
    let text = format!("{QUICK}client c1\nat 0s c1 write f\nat 1s tell n2 corrupt\nend 30s\n");
    assert!(verdict_on("Replication at rest", &text).starts_with("unknown"));
    let run = play(&format!("{text}set scan-period 5s"));
    assert_eq!([field(&run, "n2", "state-1"), field(&run, "m1", "copies")], ["finalized", "1"]);
}

#[test]
fn the_last_replica_is_kept_even_if_it_is_corrupt() {
    let run = play(&format!(
        "{QUICK}client c1\nat 0s c1 write f\nat 1s tell all corrupt\nat 2s c1 read f"
    ));
    assert_eq!(answers(&run), ["ok", "missing block"]);
    assert_eq!(violated(&run), ["Durability"]);
    let statement = &run.violations()[0].statement;
    assert_eq!(statement, "Block 1 is corrupt on n3, and no other replica has its bytes.");
    assert_eq!(field(&run, "n1", "state-1"), "corrupt");
}

/// After random faults have ended, every file gets closed and every block gets its replicas.
fn comes_to_rest(seeds: core::ops::Range<u64>) {
    for seed in seeds {
        let mut text = format!(
            "protocol hdfs\nnodes {}\nseed {seed}\nlatency 5ms..10ms\nset racks {}\n\
             set block-size 2000\nset packet-size 700\nset timeout 100ms\nset heartbeat 60ms\n\
             set recheck-interval 0s\nset soft-limit 300ms\nset hard-limit 600ms\n\
             set safe-mode-extension 200ms\nset client-timeout 80ms\nclient c1\nclient c2\n\
             chaos intensity=8 crash partition pause link until 2s\nat 3500ms crash c1 c2\nend 6s\n",
            4 + seed % 6,
            1 + seed % 3
        );
        for step in 0..8 {
            let at = step * 250;
            text += &format!("at {at}ms c1 write f{step} 3000\nat {at}ms c2 append log 900\n");
        }
        let run = play(&text);
        assert_eq!(violated(&run), [""; 0], "seed {seed}");
        let verdicts = run.verdicts();
        let open = verdicts.iter().find(|it| it.status().word().starts_with("unknown"));
        assert_eq!(open.map(|it| it.reason().to_string()), None, "seed {seed}");
        let shown = run.inspect("m1").unwrap_or_default();
        let leased = shown.iter().find(|(name, it)| name.starts_with("lease-") && it != "none");
        assert_eq!(leased, None, "seed {seed}");
    }
}

#[test]
fn the_cluster_comes_to_rest_after_random_faults() {
    comes_to_rest(random_seeds(0..12));
}

#[test]
#[ignore = "long"]
fn the_cluster_comes_to_rest_after_many_random_faults() {
    comes_to_rest(random_seeds(0..500));
}
