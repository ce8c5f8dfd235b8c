//! Compares rounds, traffic and residue with the figures in the papers, and tests spreading under
//! faults. Round r begins at r × 100 ms, and the rumour starts before round 1.

extern crate std;

use super::Gossip;
use super::declare::{Event, Invariant};
use super::message::Kind;
use crate::kit::TraceEvent;
use crate::process::NodeId;
use crate::testing::{self, Witness, play};
use crate::world::TraceEventKind;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::catalogue::find;
use happens_before::run::Run;

fn learns(event: &&TraceEvent) -> bool {
    matches!(Event::of(event), Some(Event::Tell | Event::Learn | Event::Repair))
}

/// One rumour: when each node learned it, in rounds, and how many messages carried it.
struct Spread {
    learned: Vec<u64>,
    carried: u64,
}

impl Spread {
    fn of(nodes: u64, lines: &str, seed: u64, rounds: u64) -> Spread {
        let text = format!(
            "protocol gossip\nnodes {nodes}\nseed {seed}\nlatency 10ms\ndisk 1us\n{lines}\n\
             client c1\nat 30ms c1 tell x 1\nend {}ms\n",
            rounds * 100 + 99
        );
        let run = play(&text);
        let carries = |event: &&TraceEvent| {
            let is_rumour = matches!(Kind::at(event.sub), Some(Kind::Push | Kind::Tell));
            event.what == TraceEventKind::Send && is_rumour && event.a > 0
        };
        let learned = run.events().iter().filter(learns).map(|event| event.time_us / 100_000);
        Spread {
            learned: learned.collect(),
            carried: run.events().iter().filter(carries).count() as u64,
        }
    }

    fn last(&self) -> u64 {
        self.learned.iter().copied().max().unwrap_or(0)
    }
}

fn mean(values: &[u64]) -> f64 {
    values.iter().sum::<u64>() as f64 / values.len() as f64
}

/// The mean number of rounds to reach every node, and of messages per node, over `seeds` runs.
fn rounds(nodes: u64, lines: &str, seeds: u64) -> (f64, f64) {
    let spreads: Vec<Spread> = (0..seeds).map(|seed| Spread::of(nodes, lines, seed, 45)).collect();
    for spread in &spreads {
        assert_eq!(spread.learned.len() as u64, nodes, "everybody knows, {lines}");
    }
    let last: Vec<u64> = spreads.iter().map(Spread::last).collect();
    let carried: Vec<u64> = spreads.iter().map(|spread| spread.carried).collect();
    (mean(&last), mean(&carried) / nodes as f64)
}

fn log(value: f64) -> f64 {
    libm::log(value)
}

#[test]
#[ignore = "long"]
fn push_takes_the_rounds_that_pittel_proved() {
    for (nodes, seeds) in [(10, 60), (30, 40), (100, 20), (300, 8), (1_000, 4)] {
        let (rounds, _) = rounds(nodes, "set exchange push", seeds);
        let n = nodes as f64;
        let pittel = libm::log2(n) + log(n);
        std::println!("push {nodes}: {rounds:.2} rounds, log2 n + ln n = {pittel:.2}");
        assert!((rounds - pittel).abs() < 2.0, "{nodes}: {rounds}, {pittel}");
    }
}

#[test]
#[ignore = "long"]
fn push_pull_takes_fewer_rounds_than_push_or_pull() {
    for (nodes, seeds) in [(10, 60), (100, 20), (1_000, 4)] {
        let n = nodes as f64;
        let (push, _) = rounds(nodes, "set exchange push", seeds);
        let (pull, _) = rounds(nodes, "set exchange pull", seeds);
        let (both, _) = rounds(nodes, "set exchange push-pull", seeds);
        // Karp et al. 2000: push-pull takes log3 n + O(log log n) rounds.
        let karp = log(n) / log(3.0);
        std::println!("{nodes}: push {push:.2}, pull {pull:.2}, both {both:.2}; log3 n {karp:.2}");
        assert!(both < pull && pull < push + 1.0, "{nodes}: {push} {pull} {both}");
        assert!(both > karp && both < karp + libm::log2(log(n)) + 2.0, "{nodes}: {both} {karp}");
    }
}

#[test]
#[ignore = "long"]
fn losing_a_third_of_the_messages_adds_few_rounds() {
    let (calm, _) = rounds(300, "set exchange push-pull", 6);
    // Start the loss after the client's reply, or the client would retry and start a second rumour.
    let (lossy, _) = rounds(300, "set exchange push-pull\nat 80ms loss 33%", 6);
    std::println!("push-pull, 300: {calm:.2} rounds; a third lost: {lossy:.2}");
    // A pull needs two messages, so with loss rate p it fails with probability 1 - (1-p)^2. That
    // bounds the fraction of uninformed nodes left after each round, so the extra rounds are still
    // O(log n).
    let missed: f64 = 1.0 - (2.0 / 3.0) * (2.0 / 3.0);
    let more = log(300.0) / -log(missed);
    assert!(lossy > calm && lossy < calm + more, "{calm} {lossy} {more}");
}

/// The residue, the traffic per node, and the average and last round of arrival, each as a mean
/// over `seeds` runs.
fn mongering(lines: &str, seeds: u64) -> (f64, f64, f64, f64) {
    let nodes = 1_000;
    let spreads: Vec<Spread> = (0..seeds).map(|seed| Spread::of(nodes, lines, seed, 60)).collect();
    let of = |value: &dyn Fn(&Spread) -> f64| {
        spreads.iter().map(value).sum::<f64>() / spreads.len() as f64
    };
    let residue = of(&|s| 1.0 - s.learned.len() as f64 / nodes as f64);
    let traffic = of(&|s| s.carried as f64 / nodes as f64);
    let average = of(&|s| mean(&s.learned));
    (residue, traffic, average, of(&|s| s.last() as f64))
}

#[test]
#[ignore = "long"]
fn rumours_die_with_the_residue_of_demers_table_1() {
    let table = [(1, 0.18, 1.7), (2, 0.037, 3.3), (3, 0.011, 4.5)];
    for (k, residue, traffic) in table {
        let lines =
            format!("set exchange push\nset stop counter\nset feedback on\nset stop-after {k}");
        let (s, m, average, last) = mongering(&lines, 5);
        std::println!("table 1, k={k}: s={s:.4} m={m:.2} t_ave={average:.1} t_last={last:.1}");
        assert!((m - traffic).abs() < 0.25 * traffic, "k={k}: traffic {m}, the paper's {traffic}");
        // A node that receives a rumour twice in one round tells the second sender that it already
        // knew, so rumours die a little sooner than if both contacts counted as new. The relation s
        // = e^-m, which the paper derives for every variant, still holds.
        let derived = libm::exp(-m);
        assert!((s - derived).abs() < 0.25 * derived, "k={k}: residue {s}, e^-m {derived}");
        assert!(s > residue && s < residue * 2.5, "k={k}: residue {s}, the paper's {residue}");
    }
}

#[test]
#[ignore = "long"]
fn blind_coins_leave_the_residue_of_demers_table_2() {
    let table = [(2, 0.20, 1.6), (3, 0.060, 2.8), (4, 0.021, 3.9)];
    for (k, residue, traffic) in table {
        let lines = format!("set exchange push\nset stop coin\nset stop-after {k}");
        // Some rumours die in their first rounds. Leave those out when comparing with the paper.
        let spreads: Vec<Spread> = (0..8).map(|seed| Spread::of(1_000, &lines, seed, 60)).collect();
        let alive: Vec<&Spread> = spreads.iter().filter(|s| s.learned.len() > 500).collect();
        let of = |value: &dyn Fn(&Spread) -> f64| {
            alive.iter().map(|spread| value(spread)).sum::<f64>() / alive.len() as f64
        };
        let s = of(&|spread| 1.0 - spread.learned.len() as f64 / 1_000.0);
        let m = of(&|spread| spread.carried as f64 / 1_000.0);
        std::println!("table 2, k={k}: s={s:.4} m={m:.2}, {} of 8 spread", alive.len());
        assert!(alive.len() >= 3);
        assert!((m - traffic).abs() < 0.25 * traffic, "k={k}: traffic {m}, the paper's {traffic}");
        assert!(
            s > residue * 0.6 && s < residue * 1.5,
            "k={k}: residue {s}, the paper's {residue}"
        );
    }
}

#[test]
fn anti_entropy_reaches_the_nodes_that_a_rumour_missed() {
    let lines = "set exchange push\nset stop counter\nset feedback on\nset stop-after 1";
    let alone = Spread::of(200, lines, 1, 60);
    let backed = Spread::of(200, &format!("{lines}\nset anti-entropy 5"), 1, 60);
    assert!(alone.learned.len() < 200 && backed.learned.len() == 200);
}

/// How many times the rumour has been learned by each of these times, given in ms.
fn known(run: &Run, at_ms: &[u64]) -> Vec<u64> {
    let times: Vec<u64> = run.events().iter().filter(learns).map(|event| event.time_us).collect();
    let count = |ms: &u64| times.iter().filter(|time_us| **time_us <= ms * 1_000).count() as u64;
    at_ms.iter().map(count).collect()
}

/// n2 loses the update in a crash and receives it again, while n3 never receives it.
#[test]
fn a_node_that_relearns_an_update_counts_once() {
    let run = play(
        "protocol gossip\nnodes 3\nlatency 5ms\ndisk 60ms\nclient c1 at n1\n\
         at 1ms partition n1 n2 c1 | n3\nat 30ms c1 tell x 1\nwhen learn of n2: crash n2\n\
         at 600ms restart n2\nend 2s\n",
    );
    assert_eq!(known(&run, &[1_999]), [3], "n1 once, n2 twice");
    assert_eq!(run.world().members.committed(), 0);
}

#[test]
fn explains_why_an_update_has_not_reached_every_node() {
    let says = |lines: &str, time_us: u64| -> String {
        let text = format!(
            "protocol gossip\nnodes 3\nlatency 5ms\nclient c1 at n1\n{lines}\n\
             at 1ms partition n1 n2 c1 | n3\nat 30ms c1 tell x 1\nend 4s\n"
        );
        let mut run = Run::new(&text).expect("parses");
        run.seek(time_us);
        run.why_not().swap_remove(0).because.swap_remove(1).sentence
    };
    let tired = "set stop counter\nset stop-after 1";
    assert_eq!(
        says(tired, 3_000_000),
        "No node is spreading it any more, and anti-entropy is off."
    );
    assert_eq!(
        says(&format!("{tired}\nset anti-entropy 5"), 3_000_000),
        "No node is spreading it any more, so only anti-entropy can deliver it."
    );
    let pull = says("set exchange pull", 3_050_000);
    assert!(
        pull.starts_with("2 nodes are still offering it. The next node to pull is n3, in "),
        "{pull}"
    );
}

#[test]
fn the_captions_of_the_town_say_what_happens() {
    let text = find("town").expect("in the catalogue").text;
    let run = play(text);
    let counts = known(&run, &[360, 860, 1_160, 1_460, 1_699, 1_760]);
    assert_eq!(counts, [8, 199, 724, 981, 995, 1_000]);
    let both = play(find("town-both-ways").expect("in the catalogue").text);
    assert_eq!(known(&both, &[499, 799, 899, 999]), [84, 867, 990, 1_000]);
}

#[test]
fn the_captions_count_the_nodes_that_a_rumour_reaches() {
    let lossy = include_str!("scenarios/town-loses-a-third.hb");
    assert_eq!(known(&play(lossy), &[399, 1_099, 1_599, 1_699]), [2, 117, 199, 200]);
    let lossless = play(&lossy.replace("loss 33%", "").replace("end 2200ms", "end 800ms"));
    assert_eq!(known(&lossless, &[699, 799]), [190, 200]);
    let dies = play(include_str!("scenarios/rumour-dies.hb"));
    assert_eq!(known(&dies, &[1_200, 3_000]), [77, 77]);
}

#[test]
fn a_picture_of_a_thousand_nodes_is_of_bounded_size() {
    let mut run = Run::new(find("town").expect("in the catalogue").text).expect("parses");
    run.seek(900_000);
    let view = run.stage();
    assert!(view.nodes.len() >= 1_000);
    let told = view.nodes.iter().filter(|node| node.epoch > 0).count();
    assert!(told > 100, "colour says who knows: {told}");
}

#[test]
fn a_value_that_no_client_wrote_is_detected() {
    let text = "protocol gossip\nnodes 3\nclient c1 at n1\nat 10ms c1 tell x 1\nend 2s";
    let mut world = testing::world::<Gossip>(text);
    while world.next_time().is_some_and(|time_us| time_us < 2_000_000) {
        world.step();
    }
    // The witness has not seen the client's request.
    let mut witness = Witness::<Gossip>::new(&world);
    witness.sees(&world, NodeId(1), NodeId(1), &[]);
    assert!(witness.objects(Invariant::NoCreation.row().formal));
}
