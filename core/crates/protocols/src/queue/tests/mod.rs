//! Topic routing and Little's law against published values, and the checker against `total_queue`.

use super::declare::{Event, Rule};
use super::message::{Envelope, Record};
use super::routing::{matches, normalised};
use super::{MessageQueue, Node, check::Invariants};
use crate::check::tallies::{Add, Outcome, total_queue};
use crate::common::testing::pictures::diagram_at;
use crate::kit::*;
use crate::process::Mark;
use crate::test_seeds::random_seeds;
use crate::testing::{Witness, field, play, process, random_runs_find, violated, world};
use alloc::format;
use happens_before::run::Run;

fn events(run: &Run, kind: Event) -> impl Iterator<Item = &TraceEvent> {
    run.events().iter().filter(move |event| Event::of(event) == Some(kind))
}

/// The example of RabbitMQ's tutorial 5, "Topics".
#[test]
fn topics_are_routed_as_in_the_rabbitmq_tutorial() {
    let expected: [(&str, &[u32]); 9] = [
        ("quick-orange-rabbit", &[1, 2]),
        ("lazy-orange-elephant", &[1, 2]),
        ("quick-orange-fox", &[1]),
        ("lazy-brown-fox", &[2]),
        ("lazy-pink-rabbit", &[2]),
        ("quick-brown-fox", &[]),
        ("orange", &[]),
        ("quick-orange-new-rabbit", &[]),
        ("lazy-orange-new-rabbit", &[2]),
    ];
    for (key, queues) in expected {
        let run = play(&format!(
            "protocol queue\nnodes 2\nset queues 2\nset exchange topic\nset work 1ms\nclient c1\n\
             at 1ms c1 bind q1 star-orange-star\nat 2ms c1 bind q2 star-star-rabbit\n\
             at 3ms c1 bind q2 lazy-hash\nat 200ms c1 publish {key}\nend 600ms\n"
        ));
        let mut reached: Vec<u32> = events(&run, Event::Done).map(|event| event.a).collect();
        reached.sort_unstable();
        assert_eq!(reached, queues, "{key}");
    }
}

#[test]
fn both_notations_mean_the_same() {
    assert_eq!(&*normalised("*.orange.#"), "star-orange-hash");
    let routes = |pattern, key| matches(&normalised(pattern), &normalised(key));
    assert!(routes("*.orders", "us-east.orders") && routes("us-east.#", "us-east.a.b"));
    assert!(routes("lone.star", "lone.star") && !routes("lone.star", "lone.wolf"));
}

#[test]
fn a_hash_matches_any_number_of_words() {
    for key in ["a-b", "a-x-b", "a-b-x-b"] {
        assert!(matches("a-hash-b", key) && matches("hash-hash", key), "{key}");
    }
    assert!(matches("a-hash", "a") && matches("hash-a-hash-star", "x-a-a"));
    assert!(!matches("a-hash-b", "a-b-x") && !matches("hash-star-star", "a"));
}

#[test]
fn a_full_queue_and_an_unknown_one_refuse_the_operation() {
    let run = play(
        "protocol queue\nnodes 1\nset max-length 1\nclient c1\nat 1ms crash n1\n\
         at 100ms c1 publish a\nat 200ms c1 publish b\nat 300ms c1 bind q2 hash\nend 500ms\n",
    );
    let answers: Vec<&str> = run.world().members.history().iter().map(|it| &*it.answer).collect();
    assert_eq!(answers, ["ok", "queue full", "no such queue"]);
    assert_eq!(run.world().members.refused(), 2);
}

#[test]
fn dropping_the_oldest_message_and_wiping_the_broker_count_as_losses() {
    for line in ["at 300ms c1 publish b", "at 300ms wipe b1"] {
        let run = play(&format!(
            "protocol queue\nnodes 1\nset max-length 1\nset overflow drop-oldest\nclient c1\n\
             at 0s cut n1->b1\nat 100ms c1 publish a\n{line}\nend 700ms\n"
        ));
        assert_eq!(violated(&run), ["At least once"], "{line}");
    }
}

#[test]
fn a_message_that_nobody_published_is_caught() {
    let world = world::<MessageQueue>("protocol queue\n");
    let mut witness = Witness::<MessageQueue>::new(&world);
    let done = Mark { event: Event::Done.index(), peer: None, epoch: 1, index: 7 };
    witness.sees(&world, NodeId(0), NodeId(0), &[Effect::Mark(done)]);
    assert!(witness.objects("No creation"));
}

#[test]
fn a_message_that_is_enqueued_twice_is_caught() {
    let (world, broker) = (world::<MessageQueue>("protocol queue\n"), NodeId(3));
    let record = Record::Enqueue(Envelope { number: 1, key: "a".into() }, 1);
    let records = [record.clone(), record].into_iter().collect();
    let (mut ledger, mut found) = (<Invariants as Checker<Node>>::new(3), Findings::default());
    ledger.booted(broker, process::<MessageQueue>(&world, broker), &records);
    ledger.after_effects(broker, &records, &world.kernel, &mut found);
    assert_eq!(found[0].statement, "Queue q1 got an extra copy of message m1.");
}

#[test]
fn random_runs_find_the_bugs_that_break_a_promise() {
    // A timeout that is too short only causes duplicates, which at-least-once delivery allows.
    let bugs =
        [Rule::AckAfterWork, Rule::DeadLetters, Rule::Bound, Rule::Prefetch, Rule::CopyPerQueue];
    random_runs_find("queue", &bugs.map(|rule| *rule.row()), 0..60);
}

/// After the faults end the queue drains, and then the whole trace can be tallied at once.
#[test]
fn the_checker_agrees_with_a_tally_of_the_drained_run() {
    let (mut losses, mut repeats) = (0, 0);
    // With this seed, a slow broker sends a delivery some time after its deletion is synced.
    for seed in random_seeds(0..16).chain([987_654_329]) {
        let guarantee = ["at-least-once", "at-most-once"][seed as usize % 2];
        let run = play(&format!(
            "protocol queue\nnodes 2\nseed {seed}\nset guarantee {guarantee}\nset rate 8\n\
             set prefetch 2\nset delivery-limit 100\nclient c1\n\
             chaos intensity=10 crash partition pause until 3s\n\
             at 4700ms c1 rate 0\nend 10s\n"
        ));
        assert_eq!(field(&run, "b1", "stored"), "0", "seed {seed}");
        let put = |event: &TraceEvent| {
            let is_confirmed = events(&run, Event::Confirm).any(|it| it.b == event.b);
            let outcome = if is_confirmed { Outcome::Ok } else { Outcome::Info };
            Add { value: event.b.into(), called: 0, returned: 0, outcome }
        };
        let puts: Vec<Add> = events(&run, Event::Publish).map(put).collect();
        let taken: Vec<i64> = events(&run, Event::Done).map(|event| event.b.into()).collect();
        let (tally, checks) = (total_queue(&puts, &taken), violated(&run));
        assert_eq!(checks.contains(&"At least once"), !tally.lost.is_empty(), "seed {seed}");
        assert_eq!(checks.contains(&"At most once"), !tally.duplicated.is_empty(), "seed {seed}");
        losses += tally.lost.len();
        repeats += tally.duplicated.len();
    }
    assert!(losses > 0 && repeats > 0, "{losses} losses and {repeats} repeats");
}

const RATE: f64 = 50.0;

/// The mean number of messages in the broker, sampled from its state, and their mean time there in
/// seconds, taken from the trace. Work takes `work_ms` on average, and the network almost no time.
fn measure(seed: u64, consumers: u16, work_ms: u64, seconds: u64) -> (f64, f64) {
    let mut run = Run::new(&format!(
        "protocol queue\nnodes {consumers}\nseed {seed}\nlatency 1us\ndisk 1us\nset rate {RATE}\n\
         set work {work_ms}ms\nset work-distribution exponential\nset max-length 10000\n\
         client c1\nend {seconds}s\n"
    ))
    .expect("a valid scenario");
    run.keep_no_checkpoints();
    let instants_ms = (1_000..seconds * 1_000).step_by(20);
    let samples = instants_ms.clone().map(|at_ms| {
        run.seek(ms(at_ms));
        field(&run, "b1", "stored").parse::<f64>().expect("a number")
    });
    let length = samples.sum::<f64>() / instants_ms.count() as f64;
    let arrivals: Vec<u64> = events(&run, Event::Enqueue).map(|event| event.time_us).collect();
    let stay = |ack: &TraceEvent| (ack.time_us - arrivals[ack.b as usize - 1]) as f64 / 1e6;
    let stays: Vec<f64> = events(&run, Event::Ack).skip(RATE as usize).map(stay).collect();
    (length, stays.iter().sum::<f64>() / stays.len() as f64)
}

fn assert_within_three_standard_errors(samples: &[f64], expected: f64) {
    let count = samples.len() as f64;
    let mean = samples.iter().sum::<f64>() / count;
    let variance = samples.iter().map(|it| (it - mean).powi(2)).sum::<f64>() / (count - 1.0);
    let error = (variance / count).sqrt();
    assert!(error < expected / 15.0, "the standard error {error} is too large to tell");
    assert!((mean - expected).abs() < 3.0 * error, "{mean} ± {error}, but expected {expected}");
}

/// Little's law: the mean number inside is the arrival rate times the mean time inside.
#[test]
fn littles_law_holds() {
    let ratio = |seed| {
        let (length, stay) = measure(seed, 1 + seed as u16 % 3, 12, 8);
        length / (RATE * stay)
    };
    assert_within_three_standard_errors(&(0..8).map(ratio).collect::<Vec<_>>(), 1.0);
}

/// At utilisation ρ, an M/M/1 queue holds ρ/(1−ρ) messages, and an M/M/2 queue 2ρ/(1−ρ²).
#[test]
#[ignore = "long"]
fn queue_lengths_are_those_of_queueing_theory() {
    for (consumers, work_ms, expected) in [(1, 10, 1.0), (2, 24, 1.875)] {
        let length = |seed| measure(seed, consumers, work_ms, 60).0;
        assert_within_three_standard_errors(&(0..10).map(length).collect::<Vec<_>>(), expected);
    }
}

#[test]
fn a_deleted_message_is_in_doubt_until_it_is_processed() {
    let text = "protocol queue\nset guarantee at-most-once\nset work 1s..1s\nclient c1\nat 100ms c1 publish a\nend 500ms\n";
    let verdict = crate::testing::verdict_on("At least once", text);
    assert_eq!(verdict, "unknown: too early to tell: m1 is deleted, but not yet processed");
}

#[test]
fn the_picture_shows_a_poison_message_holding_up_its_queue() {
    let figure = diagram_at(include_str!("../scenarios/poison-message.hb"), 1_200).figure;
    let queue = figure.inside("q1").iter().map(|it| (&*it.chip.text, it.chip.is_wrong));
    assert!(queue.eq([("m3", false), ("m2", false), ("m1", true)]));
    assert!(figure.inside("dead-letters").is_empty());
    assert_eq!(figure.brackets[0].label.text, "stuck behind m1");
    assert_eq!(figure.notes[0].title, "Delivery 6, but the limit is 3");
}
