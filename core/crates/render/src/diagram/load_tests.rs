//! Tests of the pictures of systems under load: their content, and that no text is clipped or
//! overlaps.

use super::text::Style;
use crate::place::{Area, meet};
use crate::process::NodeId;
use crate::run::Run;
use crate::tests::{message, stage};
use crate::view::{StageView, Status};
use crate::{Group, Shape, Stage, request_trace};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};
use happens_before_sim::diagram::*;

const SECOND_US: u64 = 1_000_000;

fn line(value: impl Fn(u64) -> Option<i64>) -> Vec<(u64, i64)> {
    (1..=180).filter_map(|at| Some((at * 250_000, value(at / 4)? + (at * 7 % 11) as i64))).collect()
}

fn plots() -> [Plot; 2] {
    let mut load = Plot::new("Load", "requests per second")
        .series(Chip::held("new 280").colour(1), line(|_| Some(275)))
        .series(
            Chip::outlined("retries 280").colour(2),
            line(|s| Some(if s < 11 { 0 } else { 275 })),
        )
        .series(Chip::pending("throughput 300"), line(|s| Some(if s / 10 == 1 { 0 } else { 295 })))
        .series(Chip::settled("goodput 0"), line(|s| Some(if s < 10 { 270 } else { 0 })))
        .rule(300, "capacity 300");
    load.bands.push(Band::new(10 * SECOND_US, Some(20 * SECOND_US), Chip::faulty("3 down")));
    let p99 = line(|second| match second {
        ..10 => Some(200_000),
        10..20 => None,
        20 => Some(11_000_000),
        _ => Some(2_200_000),
    });
    let latency = Plot::new("Latency", "over the last second").of_durations();
    let latency = latency.series_with_gaps(Chip::settled("p99 2.2 s"), p99, SECOND_US);
    [load, latency.rule(1_000_000, "timeout 1 s")]
}

/// A client and tiers of servers with these sizes. Each node sends to all of the next tier.
fn tiers(sizes: &[u16]) -> (StageView, Diagram) {
    let servers: u16 = sizes.iter().sum();
    let mut view = stage(servers.into(), 1);
    (view.time_us, view.messages) = (45 * SECOND_US, vec![message(0, 1)]);
    let mut diagram = Diagram::new(Arrangement::Columns).whole_run().column([NodeId(servers)]);
    let (mut senders, mut first) = (servers..servers + 1, 0);
    for size in sizes {
        let tier = first..first + size;
        for (from, to) in senders.clone().flat_map(|from| tier.clone().map(move |to| (from, to))) {
            let (from, to, links) = (NodeId(from), NodeId(to), (senders.len() * tier.len()) as u64);
            diagram = diagram
                .flow(from, to, 300 / links, Chip::settled("new").colour(1))
                .flow(from, to, 240 / links, Chip::settled("retries").colour(2))
                .flow(to, from, 300 / links, Chip::outlined("replies"));
        }
        diagram = diagram.column(tier.clone().map(NodeId));
        (first, senders) = (tier.end, tier);
    }
    let request = |at: u64| {
        Chip::new(if at < 70 { Fill::Pending } else { Fill::Settled }, "")
            .colour(1 + at / 10 % 3 / 2)
    };
    let queue = |node: u16| {
        let waiting = (0..200 - u64::from(node) * 37 % 190).map(request);
        let workers = (0..4).map(|worker| (worker < 3).then(|| request(worker * 50)));
        Queue::new(format!("n{}", node + 1), Some(200)).waiting(waiting).workers(workers)
    };
    let looks =
        (0..=servers).map(|node| Look::new(NodeId(node), Chip::held("")).note("1 s timeout"));
    let [load, latency] = plots();
    diagram.end_us = Some(60 * SECOND_US);
    let queues = Queues::new("Queues", "200 places each").queues(senders.map(queue));
    let legend = [Chip::settled("new request").colour(1), Chip::pending("expired")];
    (view, diagram.looks(looks).panel(queues).panel(load).panel(latency).legend(legend))
}

fn key_ring(nodes: u16, tokens: u16) -> (StageView, Diagram) {
    let scattered = |token: u16| token.wrapping_mul(40_503).wrapping_add(token % 3 * 700);
    let mut positions: Vec<_> =
        (0..tokens).map(|it| (scattered(it), u64::from(it % nodes) + 1)).collect();
    positions.sort_unstable();
    let mut ring = KeyRing::new("Hash ring", "clockwise").centre("1,975", "of 10,000 keys move");
    let mut from = positions[positions.len() - 1].0;
    for &(to, owner) in &positions {
        let moves_to = (owner == 5).then(|| Chip::settled("").colour(owner));
        let chip =
            if owner == 5 { Chip::pending("").colour(2) } else { Chip::settled("").colour(owner) };
        ring = ring.arc(from, to, chip, moves_to).token(to, Chip::outlined(owner).colour(owner));
        from = to;
    }
    let ring = ring.key(900, Chip::plain("user:77"), "moves from n2 to n5");
    let ring = ring.hop(positions[1].0, positions[9].0, Chip::settled("")).hop(
        positions[9].0,
        positions[12].0,
        Chip::pending(""),
    );
    let bar = |node: u64| {
        Bar::new(format!("n{node}"), 1_900 + node * 30, Chip::settled("2,570 → 1,996").colour(node))
            .outline(node % 5 * 700)
    };
    let bars = Bars::new("Keys per node", "before → after").bars((1..=5).map(bar));
    let diagram =
        Diagram::new(Arrangement::KeyRing).panel(ring).panel(bars.rule(2_000, "even share: 2,000"));
    (stage(nodes.into(), 1), diagram)
}

fn waterfall(skew_us: i64) -> Waterfall {
    Waterfall::new("As collected", "by each node's clock")
        .span("n1 checkout", 0, 0, 120_000, Chip::settled("").colour(1))
        .span("n2 reserve stock", 1, 5_000 + skew_us, 45_000 + skew_us, Chip::settled("").colour(2))
        .span("n3 query", 2, 10_000, 30_000, Chip::settled("").colour(3))
        .span("n4 charge", 1, 50_000, 118_000, Chip::pending("timeout").colour(4))
}

fn examples() -> Vec<(StageView, Diagram)> {
    let mut all = Vec::from([&[1, 3][..], &[1, 10], &[3, 2], &[1, 2, 3, 1], &[1]].map(tiers));
    all[0].0.nodes[2].status = Status::Down;
    let (view, mut diagram) = key_ring(5, 30);
    for node in 0..5 {
        diagram = diagram.flow(
            NodeId(5),
            NodeId(node),
            40 + 50 * u64::from(node),
            Chip::settled("reads"),
        );
    }
    all.extend([(view, diagram), key_ring(29, 29)]);
    let (view, diagram) = key_ring(5, 500);
    all.push((view, diagram.panel(waterfall(-30_000))));
    all
}

fn groups(view: &StageView, diagram: &Diagram, shape: Shape) -> Vec<Group> {
    let run = Run::new("protocol echo").expect("a valid scenario");
    Stage::new(view, run.declaration(), Some(diagram), shape).groups()
}

/// Each text in some markup, with the area that it covers.
fn texts(svg: &str) -> Vec<(String, Area)> {
    let text = |element: &str| {
        let (tag, rest) = element.split_once('>').expect("a whole tag");
        let text = rest.split('<').next().unwrap_or_default();
        let number = |name: &str| -> f64 {
            let value =
                tag.split(&format!(" {name}=\"")).nth(1).and_then(|it| it.split('"').next());
            value.and_then(|it| it.parse().ok()).expect("a number")
        };
        let styles = [Style::MONO, Style::TICK, Style::NOTE];
        let style = styles
            .into_iter()
            .find(|it| tag.contains(&format!("\"{} ", it.class)))
            .unwrap_or(Style::BOLD);
        let (size, y) = (number("font-size"), number("y"));
        let width = Style { size, ..style }.width(text);
        let share =
            if tag.contains("\"middle\"") { 0.5 } else { f64::from(tag.contains("\"end\"")) };
        let left = number("x") - share * width;
        (text.to_string(), [left, y - size * 0.8, left + width, y + size * 0.1])
    };
    svg.split("<text ").skip(1).map(text).collect()
}

fn words(groups: &[Group], key: &str) -> Vec<String> {
    let group = groups.iter().find(|group| group.key == key).expect("the group");
    texts(&group.svg).into_iter().map(|(text, _)| text).collect()
}

#[test]
fn text_is_complete_inside_the_drawing_and_does_not_overlap() {
    for (number, (view, diagram)) in examples().iter().enumerate() {
        for (shape, width) in [(Shape::Wide, 884.0), (Shape::Phone, 390.0)] {
            let groups = groups(view, diagram, shape);
            for drawing in ["ring", "rack"] {
                let of_drawing = groups.iter().filter(|group| group.drawing == drawing);
                let all: Vec<_> = of_drawing.flat_map(|group| texts(&group.svg)).collect();
                for (index, (text, area)) in all.iter().enumerate() {
                    let context = format!("“{text}” in example {number}, {shape:?}");
                    assert!(!text.contains('…') && area[0] >= 0.0 && area[2] <= width, "{context}");
                    let other = all[..index].iter().find(|(_, other)| meet(area, other));
                    assert_eq!(other, None, "{context}");
                }
            }
        }
    }
}

#[test]
fn links_between_two_columns_share_labels_that_give_the_totals() {
    let (view, diagram) = tiers(&[1, 10]);
    for shape in [Shape::Wide, Shape::Phone] {
        let groups = groups(&view, &diagram, shape);
        let labels = words(&groups, "notes");
        for label in ["300 new/s", "240 retries/s", "300 replies/s"] {
            assert_eq!(labels.iter().filter(|it| *it == label).count(), 2, "{label} in {labels:?}");
        }
        assert!(
            groups[0].label.starts_with("Traffic. c1 to n1: 300 new/s; c1 to n1: 240 retries/s")
        );
    }
}

#[test]
fn messages_beside_a_key_ring_keep_clear_of_all_text() {
    let run = Run::new("protocol echo").expect("a valid scenario");
    for (servers, shape) in
        [5, 12, 19].into_iter().flat_map(|it| [(it, Shape::Wide), (it, Shape::Phone)])
    {
        let (mut view, diagram) = key_ring(servers, 30);
        let looks = (0..servers).map(|node| Look::new(NodeId(node), Chip::held(10 + node)));
        let diagram = diagram.looks(looks);
        let pairs = (1..=servers).flat_map(|other| [(0, other), (other, 0)]);
        view.messages = pairs.map(|(from, to)| message(from, to)).collect();
        let stage = Stage::new(&view, run.declaration(), Some(&diagram), shape);
        let groups = stage.groups();
        let in_drawing = groups.iter().filter(|group| group.drawing == "ring");
        let all: Vec<_> = in_drawing.flat_map(|group| texts(&group.svg)).collect();
        assert!(all.iter().any(|(text, _)| text == "14"), "{servers} servers, {shape:?}");
        let frame = stage.frame();
        let flights = frame[crate::frame::FRAME_HEADER..].chunks(crate::frame::MESSAGE_STRIDE);
        for it in flights.take(view.messages.len()) {
            let way = [(it[4], it[5]), (it[6], it[7]), (it[8], it[9])];
            for step in 0..=20 {
                let at = crate::route::point_at(&way, f64::from(step) / 20.0);
                let symbol = super::ink::around(at, 18.0, 18.0);
                let covered = all.iter().find(|(_, area)| meet(&symbol, area));
                assert_eq!(covered, None, "{servers} servers, {shape:?}");
            }
        }
    }
}

#[test]
fn flows_replace_single_messages() {
    let (view, mut diagram) = tiers(&[1, 3]);
    let run = Run::new("protocol echo").expect("a valid scenario");
    let messages = |diagram: &Diagram| {
        Stage::new(&view, run.declaration(), Some(diagram), Shape::Wide).frame()[0]
    };
    assert_eq!(messages(&diagram), 0.0);
    diagram.flows.clear();
    assert_eq!(messages(&diagram), 1.0);
    assert_eq!(messages(&diagram.without_messages()), 0.0);
}

#[test]
fn a_plot_names_every_line_leaves_gaps_and_cuts_off_an_outlier() {
    let (view, diagram) = tiers(&[1, 3]);
    let groups = groups(&view, &diagram, Shape::Wide);
    let (load, latency) = (words(&groups, "panel:1"), words(&groups, "panel:2"));
    for name in
        ["new 280", "retries 280", "throughput 300", "goodput 0", "capacity 300", "3 down", "60 s"]
    {
        assert!(load.contains(&name.to_string()), "{name} in {load:?}");
    }
    assert!(["4 s", "peak 11 s"].iter().all(|it| latency.contains(&it.to_string())), "{latency:?}");
    let svg = &groups.iter().find(|group| group.key == "panel:2").expect("the plot").svg;
    let path =
        svg.split("hb-marked").nth(1).and_then(|it| it.split("/>").next()).expect("the line");
    assert_eq!(path.matches('M').count(), 2);
}

#[test]
fn panels_are_read_out() {
    let label = |(view, diagram): (StageView, Diagram), key: &str| {
        groups(&view, &diagram, Shape::Phone)
            .into_iter()
            .find(|it| it.key == key)
            .expect("a panel")
            .label
    };
    assert!(
        label(tiers(&[1]), "panel:0")
            .ends_with("n1: 200 waiting, room for 200, 3 of 4 workers busy.")
    );
    assert!(label(tiers(&[1]), "panel:1").ends_with("capacity 300; 3 down from 10 s to 20 s."));
    assert!(label(key_ring(5, 500), "panel:0").contains("500 tokens; arcs that move: 100 of 500"));
    assert!(label(key_ring(5, 30), "panel:1").ends_with("n5: 2,570 → 1,996; even share: 2,000."));
}

#[test]
fn both_waterfalls_of_a_trace_have_the_same_axis() {
    let trace = RequestTrace::default().waterfalls(waterfall(-60_000), waterfall(0));
    let [(collected, _), (actual, _)] = request_trace(&trace, 600.0);
    let zero = |group: &Group| texts(&group.svg).into_iter().find(|(text, _)| text == "0 ms");
    assert_eq!(zero(&collected).expect("a tick at zero"), zero(&actual).expect("a tick at zero"));
    assert!(collected.label.contains("n2 reserve stock: starts at -55 ms, takes 40 ms"));
}

#[test]
fn extreme_values_and_crowds_are_drawn_without_a_panic() {
    let (mut view, diagram) = tiers(&[1, 150]);
    let mut queue = Queue::new("n1", None).workers(vec![Some(Chip::held("")); 1_000]);
    queue.waiting = vec![(u64::MAX, Chip::plain("")); 2];
    let mut diagram = diagram.column([NodeId(0), NodeId(999)]).flow(
        NodeId(0),
        NodeId(999),
        u64::MAX,
        Chip::plain(""),
    );
    let samples = vec![(u64::MAX, i64::MAX), (0, i64::MIN), (5, 0)];
    diagram.panels = vec![
        Queues::new("", "").queues([queue, Queue::new("", Some(0))]).into(),
        Bars::new("", "").bars([Bar::new("", u64::MAX, Chip::plain(""))]).rule(0, "").into(),
        Waterfall::new("", "").span("", 255, i64::MAX, i64::MIN, Chip::plain("")).into(),
        KeyRing::new("", "").arc(7, 7, Chip::plain(""), None).hop(7, 7, Chip::plain("")).into(),
        Plot::new("", "").series_with_gaps(Chip::held("x"), samples, 1).rule(i64::MIN, "").into(),
        Plot::new("", "").into(),
    ];
    view.groups = vec![(0..70).collect(), (70..152).collect()];
    for arrangement in [Arrangement::Columns, Arrangement::KeyRing, Arrangement::Ring] {
        diagram.arrangement = arrangement;
        for group in [Shape::Wide, Shape::Phone].map(|it| groups(&view, &diagram, it)).concat() {
            let is_wrong =
                ["NaN", "inf", "width=\"-", "height=\"-"].iter().any(|it| group.svg.contains(it));
            assert!(!is_wrong, "{} of {arrangement:?}", group.key);
        }
    }
}
