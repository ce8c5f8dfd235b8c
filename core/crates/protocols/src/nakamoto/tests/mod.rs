//! Mining rates, recovery, and the double-spend race.

mod picture;

use super::declare::{Event, Invariant};
use super::{Nakamoto, Node};
use crate::kit::*;
use crate::testing::{field, play, process, violated, world};
use alloc::format;
use std::println;

/// Three miners that find blocks only when told to.
const SCRIPTED: &str = "protocol nakamoto\nlatency 10ms\nset power 0\nclient c1 at n1\n";

fn mines(node: &str, from_ms: u64, blocks: u64) -> String {
    (0..blocks).map(|block| format!("at {}ms tell {node} mine\n", from_ms + 50 * block)).collect()
}

#[test]
fn a_payment_waits_for_exactly_its_confirmations() {
    for required in [1, 2, 6] {
        for (blocks, answered) in [(required - 1, 0), (required, 1)] {
            let mut run = play(&format!(
                "{SCRIPTED}set confirmations {required}\nat 10ms c1 deposit 7\n{}end 1s\n\
                 expect answered = {answered}\n",
                mines("n2", 100, blocks)
            ));
            assert!(run.finish().iter().all(|verdict| !verdict.fails), "{blocks} of {required}");
        }
    }
}

#[test]
fn a_node_recovers_its_chain_from_disk_or_from_its_peers() {
    for (fault, after_restart) in [("crash", "9"), ("wipe", "0")] {
        let mut run = play(&format!(
            "{SCRIPTED}{}at 600ms {fault} n3\nat 700ms restart n3\n{}end 1s\n",
            mines("n1", 100, 9),
            mines("n2", 800, 1)
        ));
        assert_eq!(field(&run, "n3", "height"), "10");
        run.seek(ms(750));
        assert_eq!(field(&run, "n3", "height"), after_restart);
    }
}

#[test]
fn a_deep_fork_is_fetched_and_its_payment_returns_to_the_mempool() {
    let run = play(&format!(
        "{SCRIPTED}set confirmations 30\nat 1ms partition n1 | n2 n3\nat 10ms c1 deposit 7\n\
         {}{}at 800ms heal\n{}end 1500ms\n",
        mines("n1", 100, 10),
        mines("n2", 100, 10),
        mines("n3", 900, 1)
    ));
    assert_eq!(["height", "mempool"].map(|name| field(&run, "n1", name)), ["11", "1"]);
    assert_eq!(violated(&run), [""; 0]);
}

/// n1 confirms a payment on its own, and the other nodes then build a longer chain without it.
fn outgrown(rest: &str) -> happens_before::run::Run {
    play(&format!(
        "{SCRIPTED}set confirmations 1\nat 1ms partition n1 c1 | n2 n3\nat 10ms c1 deposit 7\n\
         {}{}{rest}end 1s\n",
        mines("n1", 100, 1),
        mines("n2", 200, 2)
    ))
}

#[test]
fn finality_is_unknown_while_only_a_weaker_chain_has_the_payment() {
    let run = outgrown("");
    assert_eq!(violated(&run), [""; 0]);
    let judgement = run.world().judgement(Invariant::Final.index(), run.time_us());
    assert!(format!("{judgement:?}").starts_with("TooEarly"), "{judgement:?}");
}

#[test]
fn a_payment_is_undone_however_its_node_goes_down() {
    for faults in [
        "at 150ms crash n1\n",
        "at 500ms kill n1\n",
        "at 150ms wipe n1\nat 160ms restart n1\nat 170ms heal\n",
    ] {
        assert_eq!(violated(&outgrown(faults)), ["Finality"], "{faults}");
    }
}

#[test]
fn a_payment_that_the_other_nodes_keep_outlives_its_node() {
    let mut run = play(&format!(
        "{SCRIPTED}set confirmations 1\nat 10ms c1 deposit 7\nat 200ms crash n1\n{}end 1s\n\
         expect answered 1\nexpect confirmed payments are final\n",
        mines("n2", 100, 5)
    ));
    assert!(run.finish().iter().all(|verdict| !verdict.fails));
}

#[test]
fn miners_find_blocks_in_proportion_to_their_power() {
    let run = play("protocol nakamoto\nnodes 2\nseed 1\nlatency 1ms\nset n2 power 3\nend 400s\n");
    for (node, expected) in [(0, 400.0), (1, 1_200.0_f64)] {
        let is_found = |it: &&TraceEvent| Event::of(it) == Some(Event::Mine) && it.node.0 == node;
        let found = run.events().iter().filter(is_found).count() as f64;
        assert!((found - expected).abs() < 3.0 * expected.sqrt(), "{found} with seed 1");
    }
}

/// Runs one attack to its end, and says whether it undid the confirmed payment.
///
/// A tie does not move the other nodes, so the traitor starts with one block. Overtaking them
/// from there is as likely as drawing level from nothing, which is what the paper counts.
fn double_spends(share: u32, confirmations: u32, seed: u64) -> bool {
    let mut world = world::<Nakamoto>(&format!(
        "protocol nakamoto\nnodes 2\nseed {seed}\nlatency 100us\ndisk 100us\n\
         set block-interval 10s\nset client-timeout 60s\nset traitor-share {share}\n\
         set confirmations {confirmations}\nclient c1 at n1\n\
         at 0ms traitor n2 secret-chain\nat 0ms c1 deposit 7\nat 1ms tell n2 mine\n"
    ));
    let mut until_us = u64::MAX;
    while world.kernel.now_us < until_us && world.step() {
        let Node::Miner(traitor) = process::<Nakamoto>(&world, NodeId(1)) else { unreachable!() };
        if world.kernel.now_us > ms(1) && traitor.attack.is_none() {
            until_us = until_us.min(world.kernel.now_us + ms(1));
        }
    }
    world.violations().iter().any(|violation| violation.check == Invariant::Final.index())
}

/// The measured rate, which must be within three standard errors of the exact one.
fn race(share: u32, confirmations: u32, runs: u32, exact: f64) -> f64 {
    let wins = (0..runs).filter(|&seed| double_spends(share, confirmations, seed.into())).count();
    let rate = wins as f64 / f64::from(runs);
    println!("{share}%, {confirmations} confirmations: {wins} wins with seeds 0..{runs}");
    assert!((rate - exact).abs() < 3.0 * (exact * (1.0 - exact) / f64::from(runs)).sqrt());
    rate
}

#[test]
#[ignore = "long"]
fn a_strong_traitor_wins_more_often_than_the_paper_estimates() {
    let rate = race(30, 5, 8_000, 0.197_617_3);
    assert!(rate > 0.177_352_3 + 0.01, "{rate} is too close to the Poisson approximation");
}

#[test]
#[ignore = "long"]
fn a_weak_traitor_rarely_beats_six_confirmations() {
    race(10, 6, 20_000, 0.000_591_4);
}
