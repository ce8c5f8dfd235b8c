use super::declare::Rule;
use super::picture::load::predicted_hit_percent;
use super::server::Server;
use super::{Caching, Node};
use crate::kit::*;
use crate::testing::play_unjudged;
use crate::testing::{field, play, process, random_runs_find, violated, world};
use alloc::format;
use happens_before::run::Run;

mod picture;

fn number(run: &Run, node: &str, name: &str) -> u64 {
    field(run, node, name).parse().expect("a number")
}

#[test]
fn fifo_shows_beladys_anomaly_and_lru_does_not() {
    let keys = [1, 2, 3, 4, 1, 2, 5, 1, 2, 3, 4, 5];
    let reads: Vec<_> =
        (1..).zip(keys).map(|(at, key)| format!("at {at}s c1 get k{key}")).collect();
    let misses = |eviction, capacity| {
        let settings = format!("set eviction {eviction}\nset capacity {capacity}");
        let text = format!(
            "protocol cache\nnodes 1\n{settings}\nclient c1\nend 13s\n{}",
            reads.join("\n")
        );
        number(&play(&text), "n1", "misses")
    };
    assert_eq!([misses("fifo", 3), misses("fifo", 4)], [9, 10]);
    assert_eq!([misses("lru", 3), misses("lru", 4)], [10, 8]);
}

/// An LRU cache with three places, after 100 reads per second of ten keys under Zipf's law.
fn small_cache(seconds: u64) -> Server {
    let mut world = world::<Caching>(&format!(
        "protocol cache\nnodes 1\nseed 1\nlatency 10us\nset service-time 10us\nset keys 10\n\
         set popularity zipf\nset capacity 3\nset ttl 3600s\nset rate 100\nset arrivals even\n\
         client c1\nend {seconds}s"
    ));
    while world.next_time().is_some_and(|next_us| next_us <= secs(seconds)) {
        world.step();
    }
    let Node::Server(server) = process::<Caching>(&world, NodeId(0)) else { panic!("not n1") };
    server.clone()
}

fn hit_percent(server: &Server) -> f64 {
    100.0 * server.hits as f64 / (server.hits + server.misses) as f64
}

#[test]
fn lru_hits_about_as_often_as_theory_predicts() {
    let server = small_cache(60);
    assert!((hit_percent(&server) - 47.07).abs() < 2.0, "seed 1: {}", hit_percent(&server));
    let plotted = predicted_hit_percent(&server.config).expect("theory covers this cache");
    assert!((plotted - 47.07).abs() < 0.005, "{plotted}");
}

#[test]
#[ignore = "long: 360,000 requests"]
fn lru_hits_as_often_as_theory_predicts() {
    let percent = hit_percent(&small_cache(3_600));
    std::println!("seed 1: {percent}");
    assert!((percent - 47.07).abs() < 0.3);
}

#[test]
fn losing_a_cache_that_hits_nine_in_ten_multiplies_the_load_by_ten() {
    let load = |fault: &str| {
        let text = format!(
            "protocol cache\nnodes 1\nseed 1\nlatency 1ms\nset service-time 1ms\nset keys 1000\n\
             set capacity 900\nset warm on\nset ttl 3600s\nset rate 500\nclient c1\n{fault}\nend 10s"
        );
        number(&play(&text), "d1", "requests") as f64
    };
    let factor = load("at 0s kill n1") / load("");
    assert!((8.7..11.5).contains(&factor), "seed 1: {factor}");
}

#[test]
fn leases_reduce_a_stampede_to_one_query() {
    let text = happens_before::catalogue::find("cache-stampede").expect("in the catalogue").text;
    assert!(number(&play(text), "d1", "requests") > 40);
    assert_eq!(
        number(&play_unjudged(&text.replace(" with bug no-lease", "")), "d1", "requests"),
        1
    );
}

#[test]
fn only_write_behind_turns_several_writes_into_one() {
    for (writes, requests, hits) in
        [("look-aside", 3, 0), ("write-through", 2, 1), ("write-behind", 1, 1)]
    {
        let run = play(&format!(
            "protocol cache\nlatency 5ms\nset service-time 1ms\nset writes {writes}\nnodes 1\n\
             client c1\nat 0s c1 put x 1\nat 100ms c1 put x 2\nat 200ms c1 get x\nend 2s"
        ));
        assert_eq!(run.operations().last().map(|it| &*it.answer), Some("2"), "{writes}");
        assert_eq!(field(&run, "d1", "x"), "2", "{writes}");
        let counts = (number(&run, "d1", "requests"), number(&run, "n1", "hits"));
        assert_eq!(counts, (requests, hits), "{writes}");
    }
}

#[test]
fn a_write_waits_until_every_local_cache_has_deleted_the_key() {
    let run = play(
        "protocol cache\nnodes 2\nlatency 5ms\nset placement local\nclient c1\nclient c2\n\
         drop c1->n2 delete #1\nat 0s c2 get x\nat 200ms c1 put x 1\nat 1s c2 get x\nend 2s\n\
         expect n2 x 0 at 390ms\nexpect answered = 1 at 390ms\nexpect answered = 3\nexpect n2 x 1",
    );
    assert!(run.verdicts().iter().all(|verdict| !verdict.fails), "{:?}", run.verdicts());
}

/// The row waits for a sync, and the write that follows it in the queue is in the same sync.
#[test]
fn a_row_that_leaves_after_a_newer_write_is_not_a_lost_write() {
    let run = play(
        "protocol cache\nnodes 1\nlatency 5ms\nset writes write-behind\nset flush-interval 50ms\n\
         set service-times constant\nclient c1\nat 0s pause d1 for 190ms\nat 10ms c1 put y 1\n\
         at 70ms c1 get x\nat 100ms c1 put x 1\nset workers 10\nend 1s",
    );
    assert_eq!((field(&run, "d1", "x"), violated(&run)), ("1".into(), Vec::new()));
}

#[test]
fn a_database_that_loses_its_disk_is_caught() {
    let run = play(
        "protocol cache\nnodes 1\nclient c1\nat 0s c1 put x 1\nat 1s wipe d1\n\
         at 1100ms restart d1\nat 1200ms c1 get x\nend 2s",
    );
    assert_eq!(violated(&run), ["Durability"]);
}

#[test]
#[ignore = "long: hundreds of random runs"]
fn random_runs_find_every_bug() {
    random_runs_find("cache", Rule::TABLE, 0..500);
}
