//! Scenario tests of partitions, producers and the consumer group.

mod groups;
mod producers;
mod random;

use crate::common::testing::pictures::diagram_at;
use crate::kit::Fill;
use crate::kit::figure::PartName;
use crate::testing::passes;
use crate::testing::play;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before::run::Run;

/// Plays these lines on three brokers, and requires their expectations to be met.
fn cluster(lines: &str) -> Run {
    passes(&format!("protocol kafka\nnodes 4\nlatency 10ms\ndisk 1ms\n{lines}"))
}

fn answers(run: &Run) -> Vec<String> {
    run.operations().into_iter().map(|operation| operation.answer).collect()
}

/// How often a protocol event has happened.
fn count(run: &Run, event: crate::kafka::declare::Event) -> usize {
    run.events().iter().filter(|it| crate::kafka::declare::Event::of(it) == Some(event)).count()
}

#[test]
fn each_partition_has_its_own_leader_and_fails_over_by_itself() {
    cluster(
        "set partitions 3
client c1 every 50ms put x or get x or append y or get y or append z or get z
at 500ms crash n3
end 2s
expect n1 p0-leader n2
expect n1 p0-epoch 1
expect n1 p1-leader n3 at 499ms
expect n1 p1-leader n4
expect n1 p2-leader n4
expect n4 p1-commit > 0
expect answered 10
expect linearizable",
    );
}

#[test]
fn an_added_partition_survives_a_restart_and_reaches_a_broker_that_was_down() {
    cluster(
        "set resizable on
set consumers 1
client c1
at 300ms crash n3
at 400ms tell n1 add-partition
at 500ms crash n1
at 550ms restart n1
at 900ms restart n3
at 1200ms c1 send u a
end 2s
expect n1 partitions 2
expect n3 p1-commit 1
expect k1 partitions p0 p1
expect k1 p1-position 1",
    );
}

#[test]
fn a_command_that_does_nothing_is_reported() {
    for (line, reason) in [
        ("n1 add-partition", "resizable on"),
        ("n2 add-partition", "is not the controller"),
        ("n2 leave", "is not a consumer"),
        ("k1 join", "has joined"),
    ] {
        let run = play(&format!("protocol kafka\nset consumers 1\nat 1ms tell {line}\nend 2ms"));
        assert!(run.without_effect()[0].1.contains(reason), "{:?}", run.without_effect());
    }
}

#[test]
fn nodes_that_disagree_about_the_topics_do_not_panic() {
    for node in ["n1", "n2", "c1", "k1"] {
        for setting in ["partitions 5", "topics 2", "resizable on"] {
            let text = format!(
                "protocol kafka\nlatency 20ms\nset consumers 1\nset {node} {setting}\n\
                 client c1 every 100ms send u or put v or send-to t1 x\nend 700ms"
            );
            let parts = diagram_at(&text, 700).figure.parts;
            assert_eq!(parts.iter().filter(|it| it.title == "Consumer").count(), 1);
        }
    }
}

#[test]
fn the_picture_shows_a_zombie_beside_the_new_owner() {
    let diagram = diagram_at(include_str!("../../scenarios/zombie-consumer.hb"), 1_900);
    let figure = &diagram.figure;
    let partition: Vec<&str> = figure.inside("p0").iter().map(|it| &*it.name).collect();
    assert_eq!(partition, ["p0-0", "p0-1", "p0-2", "p0-offset"]);
    let owners: Vec<_> = figure.arrows.iter().map(|it| (&*it.from, it.label.fill)).collect();
    assert_eq!(owners, [("p0", Fill::Pending), ("p0", Fill::Outlined)]);
    let generation = |name| &*figure.part(name).unwrap().subtitle;
    assert_eq!(["k1-gen", "k2-gen"].map(generation), ["gen 1", "gen 2"]);
    assert_eq!((&*figure.notes[0].title, &figure.notes[0].at), ("Zombie", &figure.arrows[0].to));
}

const GROUP: &str = include_str!("../../scenarios/consumer-group.hb");

#[test]
fn each_consumer_faces_its_partitions() {
    for setting in ["consumers 2", "consumers 3", "consumers 2\nset assignor round-robin"] {
        let figure =
            diagram_at(&GROUP.replace("\nset consumers 2", &format!("\nset {setting}")), 880)
                .figure;
        let arrows = figure
            .parts
            .iter()
            .filter_map(|part| figure.arrows.iter().find(|it| it.from == part.name));
        let places: Vec<_> = arrows
            .map(|arrow| PartName::node(&arrow.to).map(|id| id.0))
            .map(|node| figure.parts.iter().position(|it| it.node == node))
            .collect();
        assert!(places.len() == 3 && places.is_sorted(), "{setting}: {places:?}");
    }
}

#[test]
fn no_solid_arrow_leaves_a_broker_that_is_cut_off() {
    let text = format!("{GROUP}at 1s partition n2 | n1 n3 k1 k2 c1");
    let arrows = diagram_at(&text, 1_010).figure.arrows;
    let fills: Vec<_> = arrows.iter().map(|it| (&*it.from, it.label.fill)).collect();
    assert_eq!(fills, [("p0", Fill::Faulty), ("p1", Fill::Outlined), ("p2", Fill::Faulty)]);
}
