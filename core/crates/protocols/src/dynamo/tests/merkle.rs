//! Anti-entropy by Merkle trees.

use super::{play, violated};
use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use crate::testing::field;
use crate::testing::passes;
use alloc::format;
use happens_before::run::Run;
use happens_before_sim::diagram::Panel;

/// n2 misses a write to x, and then n1 starts one round.
fn one_round(lines: &str) -> Run {
    passes(&format!(
        "protocol dynamo\nnodes 2\nlatency 10ms\ndisk 1ms\nset w 1\nset anti-entropy merkle\n\
         set compare 60s\nclient c1 at n1\ndrop n1->n2 store #1\nat 0ms tell all load 50\n\
         at 10ms c1 put x 1\nat 100ms timeout n1\nend 2s\nexpect n2 x 1\n{lines}"
    ))
}

fn bytes_sent(run: &Run) -> u64 {
    ["n1", "n2"].iter().map(|node| field(run, node, "bytes-sent").parse::<u64>().expect(node)).sum()
}

#[test]
fn one_leaf_of_1024_is_found_with_21_hashes() {
    let run = play(include_str!("../scenarios/merkle-thousand-keys.hb"));
    let diagram = run.diagram();
    let Panel::Gauge(gauge) = &diagram.panels[0] else { panic!("{diagram:?}") };
    assert!(gauge.subtitle.starts_with("21 hashes"), "{gauge:?}");
    // Eleven messages with 74 bytes of header, and 36 bytes for each hash and its position.
    assert_eq!(gauge.parts[0].0, 11 * 74 + 21 * 36);
    assert_eq!(gauge.parts[0].0 + gauge.parts[1].0, bytes_sent(&run));
    assert!(25 * bytes_sent(&run) < gauge.total);
    let figure = &diagram.figure;
    let path = figure.parts.iter().filter(|it| it.is_marked && it.name.starts_with("n1-"));
    let path: Vec<&str> = path.map(|it| &*it.name).collect();
    assert_eq!(path, ["n1-root", "n1-1-0", "n1-2-1", "n1-10-284"]);
    assert_eq!(figure.part("n1-10-285").map(|it| it.chip.fill), Some(Fill::Outlined));
    assert!(figure.parts.iter().any(|it| it.chip.text == "7 levels"));
}

#[test]
fn the_picture_marks_the_path_to_the_key_that_differs() {
    let figure = diagram_at(include_str!("../scenarios/merkle-tree.hb"), 521).figure;
    let text = |name| &*figure.part(name).expect(name).chip.text;
    assert_ne!(text("n1-3-2"), text("n2-3-2"));
    assert_eq!(text("n1-1-1"), text("n2-1-1"));
    assert_eq!([text("n1-key"), text("n2-key")], ["x = 1", "no x"]);
    assert_eq!(figure.notes[0].text, "One hash rules out 32 keys.");
}

#[test]
fn equal_replicas_exchange_only_the_root() {
    let before = bytes_sent(&one_round(""));
    assert_eq!(bytes_sent(&one_round("at 1s timeout n2")), before + 74 + 36);
}

#[test]
fn duplicates_do_not_multiply_the_descent() {
    let (once, doubled) =
        (one_round("set tree-depth 8"), one_round("set tree-depth 8\nduplicate 100%"));
    assert!(bytes_sent(&doubled) < 2 * bytes_sent(&once));
}

#[test]
fn trees_of_different_depths_fall_back_to_sending_all_keys() {
    assert!(bytes_sent(&one_round("set n2 tree-depth 7")) > 50 * 50);
}

#[test]
fn a_write_during_the_descent_is_repaired_by_the_next_round() {
    one_round(
        "drop n1->n2 store #2\nat 125ms c1 put y 2\nat 1s timeout n1\nexpect n2 y 2\n\
         expect equal hashes mean equal data",
    );
}

#[test]
fn a_wiped_server_gets_back_the_key_ranges_that_it_stores_and_no_others() {
    let run = passes(
        "protocol dynamo\nnodes 5\nlatency 10ms\nset n 2\nset anti-entropy merkle\nset compare 100ms\n\
         at 0ms tell all load 100\nat 50ms wipe n3\nat 60ms restart n3\nend 1s\n\
         expect n3 loaded-keys 0 at 70ms\nexpect n3 loaded-keys > 0",
    );
    let count = |node: &&str| field(&run, node, "loaded-keys").parse::<u64>().expect(node);
    assert_eq!(["n1", "n2", "n3", "n4", "n5"].iter().map(count).sum::<u64>(), 2 * 100);
    assert_eq!(violated(&run), [""; 0]);
}

#[test]
fn loading_too_many_keys_is_reported() {
    let run = play("protocol dynamo\nat 0ms tell n1 load 2001\nend 10ms");
    assert!(format!("{:?}", run.without_effect()).contains("from 1 to 2000 keys"));
}
