use crate::common::testing::pictures::{diagram_at, rows};
use crate::kit::*;
use alloc::format;
use happens_before::catalogue::find;
use happens_before_sim::diagram::Panel;

fn at(name: &str, time_ms: u64) -> Diagram {
    diagram_at(find(name).expect("in the catalogue").text, time_ms)
}

/// The graph's title and edges. A bold edge ends in "!".
fn graph(diagram: &Diagram) -> Vec<String> {
    let Some(Panel::Graph(graph)) = diagram.panels.last() else { panic!("no graph") };
    let edges = graph.edges.iter().map(|edge| {
        let [from, to] = [edge.from, edge.to].map(|place| &graph.vertices[place].text);
        format!("{from} {} {to}{}", edge.label.text, if edge.is_marked { "!" } else { "" })
    });
    [graph.title.clone()].into_iter().chain(edges).collect()
}

#[test]
fn an_anomaly_is_named_and_drawn_as_its_cycle() {
    let cycle = |name| graph(&at(name, 600));
    assert_eq!(cycle("write-skew"), ["Write skew", "T1 rw bob T2!", "T2 rw alice T1!"]);
    assert_eq!(cycle("lost-update"), ["Lost update", "T1 ww x T2!", "T2 rw x T1!"]);
    assert_eq!(cycle("read-skew"), ["Read skew", "T1 rw x T2!", "T2 wr y T1!"]);
}

#[test]
fn write_skew_crosses_reads_with_writes_and_leaves_nobody_on_call() {
    let figure = at("write-skew", 510).figure;
    let chip = |name: &str| &figure.part(name).expect("it is drawn").chip;
    let arrows = figure.arrows.iter().map(|it| (&*it.from, &*chip(&it.to).text, it.label.is_wrong));
    assert!(arrows.eq([("T1-2", "bob = off", true), ("T2-2", "alice = off", true)]));
    assert_eq!([&chip("start").text, &chip("committed").text], ["2 on call", "0 on call"]);
    assert!(chip("committed").is_wrong);
    assert_eq!((&*figure.notes[0].at, &*figure.notes[0].title), ("committed", "Write skew"));
}

#[test]
fn the_table_shows_who_holds_a_lock_and_who_waits_for_it() {
    assert_eq!(rows(&at("two-phase-locking", 215), "Rows")[0], "x | 100 | S T1, X T2");
}

#[test]
fn a_deadlock_is_a_cycle_of_locks_and_waits() {
    let figure = at("distributed-deadlock", 350).figure;
    let expected =
        ["T1-holds-x", "T3-wants-x", "T2-holds-y", "T1-wants-y", "T3-holds-z", "T2-wants-z"];
    assert!(figure.arrows.iter().map(|it| &it.name).eq(expected));
    assert!(figure.arrows.iter().all(|it| it.weight == 1));
    assert_eq!(figure.notes[0].title, "Deadlock");
    let row = figure.part("row-x").expect("it is drawn");
    assert_eq!([&row.chip.text, &row.subtitle], ["x = 1", "was 100"]);
}
