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
    assert_eq!(cycle("write-skew"), ["Write skew (G2-item)", "T1 rw bob T2!", "T2 rw alice T1!"]);
    assert_eq!(cycle("lost-update"), ["Lost update (P4)", "T1 ww x T2!", "T2 rw x T1!"]);
    assert_eq!(cycle("read-skew"), ["Read skew (G-single)", "T1 rw x T2!", "T2 wr y T1!"]);
}

#[test]
fn a_deadlock_shows_in_the_locks_and_in_the_graph() {
    let diagram = at("distributed-deadlock", 350);
    let edges = [
        "Wait-for graph",
        "T3: x on n1  T1: y on n2!",
        "T1: y on n2  T2: z on n3!",
        "T2: z on n3  T3: x on n1!",
    ];
    assert_eq!(graph(&diagram), edges);
    assert_eq!(rows(&diagram, "Rows")[0], "x | 100, 1 T1 | X T1, X T3");
}
