//! Tests of the ring and log table: layout, groups, labels, packed frames and partitions.

use super::layout::{Layout, Outline};
use super::*;
use crate::declare::{Declaration, Family, Symbol};
use crate::view::{
    Accused, Cell, Flight, Ghost, Gone, MessageView, MovedNode, NodeFault, NodeView, Safety,
    StageView, Status, TimerView, Votes,
};
use alloc::format;
use alloc::string::ToString;
use alloc::vec;

fn node(name: &str, family: Family) -> NodeView {
    NodeView {
        name: name.into(),
        status: Status::Up,
        ails: Vec::new(),
        family,
        role: String::new(),
        epoch: u64::from(family != Family::Client),
        epoch_label: if family == Family::Client { String::new() } else { "term 1".into() },
        timer: None,
        votes: None,
        cells: Vec::new(),
        first: 1,
        state: String::new(),
        waiting_since_us: None,
        answer: String::new(),
    }
}

pub(crate) fn stage(servers: usize, clients: usize) -> StageView {
    let mut nodes: Vec<NodeView> =
        (1..=servers).map(|i| node(&format!("n{i}"), Family::Follows)).collect();
    nodes.extend((1..=clients).map(|i| node(&format!("c{i}"), Family::Client)));
    StageView {
        time_us: 660_000,
        nodes,
        rack: "Logs".into(),
        rack_note: String::new(),
        committed: 0,
        groups: Vec::new(),
        cuts: Vec::new(),
        clogs: Vec::new(),
        laws: Vec::new(),
        messages: Vec::new(),
        ghosts: Vec::new(),
        accused: None,
        moved: Vec::new(),
    }
}

pub(crate) fn message(from: u16, to: u16) -> MessageView {
    MessageView {
        id: 7,
        from,
        to,
        kind: 0,
        sign: Symbol::Carry,
        epoch: 2,
        number: 5,
        sent_us: 1000,
        planned_us: 3000,
        until_us: 3000,
        flight: Flight::Arrives,
    }
}

const SHAPES: [Shape; 2] = [Shape::Wide, Shape::Phone];

#[test]
fn any_number_of_nodes_fit_without_overlapping() {
    let counts = (1..=100).map(|n| (n, 3)).chain([(1000, 2), (5, 0), (5, 7), (3, 9), (5, 40)]);
    for ((servers, clients), shape) in counts.flat_map(|c| SHAPES.map(|s| (c, s))) {
        let layout = Layout::new(&stage(servers, clients), shape);
        for (i, a) in layout.spots.iter().enumerate() {
            let (x, y) = a.at;
            let r = if a.outline == Outline::Circle { a.outer() } else { a.r };
            assert!(x - r >= 0.0 && x + r <= layout.ring.width, "{servers} {shape:?} n{i} x");
            assert!(y - r >= 0.0 && y + r <= layout.floor, "{servers} {shape:?} n{i} y");
            for b in &layout.spots[..i] {
                let apart = plane::distance(a.at, b.at);
                let need = match (a.outline, b.outline) {
                    (Outline::Circle, _) | (_, Outline::Circle) => a.outer() + b.outer() - 0.5,
                    _ => (a.r + b.r) * 1.1,
                };
                assert!(apart >= need, "{servers}+{clients} {shape:?}: {apart} < {need}");
            }
        }
    }
}

#[test]
fn the_first_node_is_at_the_top_and_the_rest_follow_clockwise() {
    let layout = Layout::new(&stage(5, 1), Shape::Wide);
    assert_eq!(layout.spots[0].at, (318.0, 58.0));
    assert!(layout.spots[1].at.0 > 318.0 && layout.spots[4].at.0 < 318.0);
    assert_eq!(layout.spots[5].at, (54.0, 338.0));
}

#[test]
fn a_dragged_node_moves_with_its_messages_and_stays_inside() {
    for shape in SHAPES {
        let mut view = stage(5, 1);
        let put = |node, x, y| MovedNode { node, x, y };
        view.moved = vec![put(2, 900, 750), put(5, 1000, 1000), put(0, 0, 0), put(99, 5, 5)];
        view.messages = vec![message(2, 1)];
        let before = Layout::new(&stage(5, 1), shape);
        let layout = Layout::new(&view, shape);
        let n3 = layout.spots[2];
        assert_eq!(n3.at.1, layout.ring.height * 0.75);
        for (i, spot) in layout.spots.iter().enumerate() {
            let (x, y) = spot.at;
            assert!(x >= spot.outer() && x + spot.outer() <= layout.ring.width, "{i} {shape:?}");
            assert!(y >= spot.outer() && y + spot.outer() <= layout.floor, "{i} {shape:?}");
        }
        // A node that is dropped onto another ends up beside it.
        view.moved.push(put(3, 900, 750));
        let beside = Layout::new(&view, shape);
        assert_eq!(beside.spots[2].at, n3.at);
        let apart = plane::distance(beside.spots[3].at, n3.at);
        assert!(apart >= 2.0 * n3.outer(), "{shape:?}: {apart}");
        view.moved.pop();
        // The other nodes keep their positions.
        assert_eq!(layout.spots[3].at, before.spots[3].at);
        let way = route::message(&layout, 2, 1);
        assert_eq!(frame(&view, shape)[FRAME_HEADER + 4..][..2], [way[0].0, way[0].1]);
        let picture = Stage::new(&view, &declaration(), None, shape).picture();
        assert_eq!((picture.nodes[2].x, picture.nodes[2].y), n3.at);
    }
}

#[test]
fn a_message_keeps_right_and_stops_before_the_ring() {
    let view = stage(5, 0);
    for shape in SHAPES {
        let layout = Layout::new(&view, shape);
        for (from, to) in (0..5).flat_map(|a| (0..5).map(move |b| (a, b))).filter(|(a, b)| a != b) {
            let way = route::message(&layout, from, to);
            for (end, spot) in [(way[0], &layout.spots[from]), (way[2], &layout.spots[to])] {
                let apart = plane::distance(end, spot.at) - spot.outer();
                assert!((apart - 8.0).abs() < 1e-6, "{apart}");
            }
            let d = plane::direction(layout.spots[from].at, layout.spots[to].at);
            let right = plane::right_of(d);
            let off = (way[1].0 - layout.spots[from].at.0) * right.0
                + (way[1].1 - layout.spots[from].at.1) * right.1;
            assert!((off - 11.0).abs() < 1e-6);
        }
    }
}

#[test]
fn a_link_curves_around_a_third_node() {
    // In a ring of nine, a straight path from n1 to n3 would pass under n2.
    let layout = Layout::new(&stage(9, 0), Shape::Wide);
    let free = |way: &route::Curve, other: usize| {
        (0..=40)
            .map(|k| route::point_at(way, f64::from(k) / 40.0))
            .map(|p| plane::distance(p, layout.spots[other].at) - layout.spots[other].outer())
            .fold(f64::MAX, f64::min)
    };
    assert!(free(&route::link(&layout, 0, 2), 1) >= 15.0);
    // The client is at the bottom left, with n4 between it and n3. The drawing ends just below n4.
    let layout = Layout::new(&stage(5, 1), Shape::Wide);
    let way = route::link(&layout, 5, 2);
    let low = (0..=40).map(|k| route::point_at(&way, f64::from(k) / 40.0).1).fold(0.0, f64::max);
    assert!(low > layout.spots[3].at.1 + layout.spots[3].outer() && low <= layout.floor, "{low}");
    let itself = route::message(&layout, 0, 0);
    assert!(itself.iter().all(|p| p.0.is_finite() && p.1.is_finite()));
}

#[test]
fn labels_say_role_epoch_and_status() {
    let mut leader = node("n3", Family::Leads);
    leader.role = "leader".into();
    assert_eq!(words::node(&leader), "n3, leader of term 1, running");
    leader.status = Status::Paused;
    assert_eq!(words::node(&leader), "n3, leader of term 1, paused");
    leader.status = Status::Down;
    assert_eq!(words::node(&leader), "n3, down");
    assert_eq!(words::node(&node("n1", Family::Follows)), "n1, term 1, running");
    let mut seeker = node("n2", Family::Seeks);
    seeker.role = "candidate".into();
    seeker.votes = Some(Votes { have: 2, need: 3, of: 5 });
    assert_eq!(words::node(&seeker), "n2, candidate of term 1, 2 of 3 votes needed, running");
    let mut client = node("c1", Family::Client);
    client.state = "put x 4".into();
    client.answer = "ok".into();
    assert_eq!(words::node(&client), "c1, client, put x 4 → ok, running");
    client.waiting_since_us = Some(1);
    assert_eq!(words::node(&client), "c1, client, put x 4, waiting, running");
}

#[test]
fn on_a_phone_labels_are_wrapped_or_shortened_to_fit() {
    let mut view = stage(3, 2);
    view.nodes[1].role = "proposing, cannot commit".into();
    view.nodes[1].epoch_label = "ballot 4".into();
    view.nodes[3].state = "edit file two".into();
    let drawn = Stage::new(&view, &declaration(), None, Shape::Phone).groups();
    let svg = |key: &str| drawn.iter().find(|group| group.key == key).unwrap().svg.clone();
    let n2 = svg("node:n2");
    assert!(n2.contains(">proposing<") && n2.contains(">cannot commit<"), "two lines: {n2}");
    assert!(n2.contains(">1<") && !n2.contains("ballot"), "the number alone fits: {n2}");
    assert!(svg("node:c1").contains(">edit file two<"));
    // With four servers, one of them is level with the middle client.
    let mut view = stage(4, 3);
    view.nodes[5].state = "edit file two".into();
    let drawn = Stage::new(&view, &declaration(), None, Shape::Phone).groups();
    let c2 = drawn.iter().find(|group| group.key == "node:c2").unwrap();
    assert!(c2.svg.contains("…<"), "{}", c2.svg);
}

#[test]
fn the_frame_layout_matches_the_strides() {
    let mut view = stage(3, 1);
    view.messages = vec![message(0, 1), message(1, 3), message(9, 1)];
    view.messages[1].flight = Flight::Lost;
    view.nodes[1].timer = Some(TimerView { since_us: 10, due_us: 90 });
    view.nodes[2].timer = view.nodes[1].timer;
    view.nodes[2].family = Family::Leads;
    let frame = frame(&view, Shape::Wide);
    assert_eq!(frame[..FRAME_HEADER], [2.0, 1.0], "a message from an unknown node is omitted");
    assert_eq!(frame.len(), FRAME_HEADER + 2 * MESSAGE_STRIDE + TIMER_STRIDE);
    assert_eq!(frame[2..6], [7.0, 3.0, 2.0, 5.0]);
    assert_eq!(frame[12..16], [1000.0, 3000.0, 3000.0, 0.0]);
    assert_eq!(frame[2 + 2 * MESSAGE_STRIDE - 1], 1.0);
    let timer = &frame[FRAME_HEADER + 2 * MESSAGE_STRIDE..];
    assert_eq!((timer[0], timer[3], timer[4], timer[5]), (1.0, 47.0, 10.0, 90.0));
}

#[test]
fn every_group_is_there_once_and_names_are_escaped() {
    let mut view = stage(3, 1);
    view.nodes[0].name = "<n&1>".into();
    view.nodes[3].state = "put x \"<\"".into();
    view.nodes[1].cells = vec![Cell { epoch: 1, safety: Safety::Committed, label: "x = 3".into() }];
    view.committed = 1;
    view.groups = vec![vec![0], vec![1, 2]];
    view.accused = Some(Accused { nodes: vec![0], cells: vec![(1, 1)], arrows: vec![(0, 1)] });
    view.messages = vec![message(3, 0)];
    let declaration = declaration();
    let svg = Stage::new(&view, &declaration, None, Shape::Wide).poster();
    for key in ["links", "walls", "accused", "node:n2", "node:c1", "head", "row:n2", "key"] {
        assert_eq!(svg.matches(&format!("data-key=\"{key}\"")).count(), 1, "{key}");
    }
    assert!(svg.contains("data-key=\"node:&lt;n&amp;1&gt;\""));
    assert!(!svg.contains("<n&") && !svg.contains("\"<\""));
    assert!(!svg.contains('#'), "colours come from classes only");
    let words = Words { caption: "A & B".into(), ..Words::default() };
    let file = Stage::new(&view, &declaration, None, Shape::Wide).document(&words, Theme::Auto);
    assert!(file.contains("A &amp; B") && file.contains("prefers-color-scheme"));
}

fn declaration() -> Declaration {
    const KINDS: &[crate::declare::MessageKind] = &[
        crate::declare::MessageKind { name: "vote", sign: Symbol::Ask, label: "vote?" },
        crate::declare::MessageKind { name: "append", sign: Symbol::Carry, label: "entry" },
        crate::declare::MessageKind { name: "retry", sign: Symbol::Carry, label: "entry" },
        crate::declare::MessageKind { name: "catch-up", sign: Symbol::Carry, label: "snapshot" },
    ];
    Declaration {
        name: "test",
        names: declare::Names::NONE,
        title: "Test",
        version: 1,
        source: "",
        epoch: "term",
        counted: &[],
        service_epoch: "",
        rack: "Logs",
        cells: crate::declare::LOG_CELLS,
        roles: &[],
        services: &[],
        nodes: (1, 9),
        states: &[],
        messages: KINDS,
        events: &[],
        parameters: &[],
        operations: &[],
        orders: &[],
        bugs: &[],
        checks: &[],
        conditional: &[],
        promises: &[],
        starting_log: false,
        faults: crate::declare::FaultModel { beyond: &[], live_while: "" },
    }
}

#[test]
fn the_legend_lists_each_symbol_once() {
    let groups = Stage::new(&stage(3, 0), &declaration(), None, Shape::Wide).groups();
    let key = groups.iter().find(|g| g.key == "key").map_or_default(|g| g.svg.as_str());
    assert_eq!(key.matches("entry").count(), 1);
    assert!(key.contains(">entry / snapshot<"), "{key}");
    assert_eq!(key.matches(">vote?<").count(), 1);
}

#[test]
fn faults_are_drawn_described_and_in_the_legend() {
    let node_fault = |fault, words: &str| NodeFault { fault, words: words.to_string() };
    let mut view = stage(5, 1);
    let svg = |view: &StageView, key: &str| {
        let groups = Stage::new(view, &declaration(), None, Shape::Wide).groups();
        groups.into_iter().find(|group| group.key == key).map(|g| (g.svg, g.label)).unwrap()
    };
    let healthy = svg(&view, "node:n2").0;
    let key = svg(&view, "key").0;
    view.nodes[1].ails =
        vec![node_fault("disk full", "disk full"), node_fault("slow", "slow by 5ms")];
    view.nodes[2].status = Status::Paused;
    let paused = svg(&view, "node:n3").0;
    view.nodes[2].ails = vec![node_fault("suspend", "suspended")];
    let (drawn, label) = svg(&view, "node:n2");
    assert!(drawn.len() > healthy.len() && drawn.contains("disk full"));
    assert!(label.ends_with("running, disk full, slow by 5ms"), "{label}");
    assert_ne!(svg(&view, "node:n3").0, paused, "suspended is not paused");
    let legend = svg(&view, "key").0;
    for word in ["suspended", "slow"] {
        assert!(legend.contains(word) && !key.contains(word), "{word}");
    }
}

#[test]
fn messages_queue_at_the_end_of_a_clogged_link() {
    let mut view = stage(3, 0);
    view.clogs = vec![(0, 1)];
    let waits = |id| MessageView { id, flight: Flight::Waits, ..message(0, 1) };
    view.messages = vec![waits(7), waits(5)];
    let numbers = frame(&view, Shape::Wide);
    let flights: Vec<f64> =
        (0..2).map(|k| numbers[FRAME_HEADER + k * MESSAGE_STRIDE + 13]).collect();
    assert_eq!(flights, [4.0, 3.0], "the earliest message is first in the queue");
}

fn group(view: &StageView, key: &str) -> Group {
    let groups = Stage::new(view, &declaration(), None, Shape::Wide).groups();
    groups.into_iter().find(|group| group.key == key).expect("every key is there")
}

#[test]
fn the_note_on_an_overwritten_entry_names_its_index() {
    let mut view = stage(3, 0);
    let label = "x = 3".into();
    view.ghosts = vec![Ghost { node: 1, index: 2, epoch: 8, label, gone: Gone::Overwritten }];
    let mut diagram = happens_before_sim::diagram::Diagram::default();
    draw_logs_as_figure(&view, &declaration(), &mut diagram);
    let titles: Vec<&str> = diagram.figure.notes.iter().map(|it| &*it.title).collect();
    assert_eq!(titles, ["Entry 2 was overwritten"]);
}

#[test]
fn removed_entries_are_drawn_described_and_in_the_legend() {
    let ghost = |index, gone| Ghost { node: 1, index, epoch: 1, label: "x = 3".into(), gone };
    let cell = |epoch| Cell { epoch, safety: Safety::OnDisk, label: "x = 3".into() };
    let mut view = stage(3, 0);
    view.nodes[1].cells = vec![cell(1), cell(2)];
    let (bare, key) = (group(&view, "row:n2"), group(&view, "key").svg);
    view.ghosts = vec![ghost(3, Gone::Lost)];
    let lost = group(&view, "row:n2");
    assert!(lost.svg.contains("hb-lost") && lost.label.ends_with("entries 1 to 2, 3 lost"));
    view.ghosts = vec![ghost(2, Gone::Overwritten), ghost(3, Gone::Overwritten)];
    let struck = group(&view, "row:n2");
    assert_eq!(struck.svg.matches("hb-strike").count(), 2, "one in the new cell, one by itself");
    assert_eq!(struck.svg.matches("hb-struck").count(), 1);
    assert!(struck.label.ends_with(", 2 3 overwritten"), "{}", struck.label);
    assert!(group(&view, "row:n1").svg == group(&stage(3, 0), "row:n1").svg, "other rows");
    let legend = group(&view, "key").svg;
    assert!(legend.contains("overwritten") && !legend.contains("lost in crash"));
    assert!(
        !key.contains("overwritten") && legend.starts_with(&key[..key.len() - 4]),
        "the existing entries do not move"
    );
    assert!(!bare.svg.contains("hb-strike"));
}

#[test]
fn the_log_of_a_node_that_is_down_has_no_colour() {
    let mut view = stage(3, 0);
    view.nodes[1].cells = vec![Cell { epoch: 2, safety: Safety::OnDisk, label: "x = 3".into() }];
    assert!(group(&view, "row:n2").svg.contains("hb-e2"));
    view.nodes[1].status = Status::Down;
    view.nodes[1].epoch = 0;
    let down = group(&view, "row:n2");
    assert!(!down.svg.contains("hb-e2") && down.svg.contains(">on disk<"));
    assert!(down.label.ends_with("as stored on its disk"), "{}", down.label);
}

/// The groups that `changes` omits are unchanged, over random runs with crashes and violations.
#[test]
fn groups_that_are_not_redrawn_are_unchanged() {
    let bug = ["commit-earlier-term".to_string()];
    for (seed, bugs) in [(3, &[][..]), (4, &bug[..])] {
        let text = crate::explore::random_text_of("raft", seed, bugs);
        let mut run = crate::run::Run::new(&text).expect("a random run can be read");
        let mut before = run.stage();
        let mut left_out = 0;
        for _ in 0..250 {
            for _ in 0..1 + seed % 3 * 4 {
                run.step();
            }
            let now = run.stage();
            let stage = |view| Stage::new(view, run.declaration(), None, Shape::Wide);
            let drawn = stage(&now).changes(&stage(&before));
            let old = Stage::new(&before, run.declaration(), None, Shape::Wide).groups();
            for group in Stage::new(&now, run.declaration(), None, Shape::Wide).groups() {
                if !drawn.contains(&group) {
                    assert!(old.contains(&group), "{} at {} µs of\n{text}", group.key, now.time_us);
                    left_out += 1;
                }
            }
            before = now;
        }
        assert!(left_out > 1_000, "{left_out}");
    }
}

/// The points of each path with this CSS class.
fn points_of(svg: &str, class: &str) -> Vec<Vec<plane::Point>> {
    let start = format!("class=\"{class}\" d=\"");
    let paths = svg.split(&start).skip(1);
    let data = paths.map(|rest| rest.split('"').next().unwrap_or_default());
    let point = |point: &str| {
        let (x, y) = point.split_once(' ')?;
        Some((x.parse().ok()?, y.parse().ok()?))
    };
    data.map(|d| d.split(['M', 'L', 'Z']).filter_map(point).collect()).collect()
}

/// Asserts that walls separate the groups and run through no node, and that nodes, counts and slots
/// are within the area and do not overlap.
fn assert_layout_partitioned(view: &StageView, layout: &Layout, context: &str) {
    let context = format!("{context} {:?}", &view.groups[..view.groups.len().min(4)]);
    let barriers = walls::barriers(view, layout);
    let (mut pen, (_, labels)) = (Pen::default(), labels::all(view, layout, &barriers));
    let counts = walls::write(&mut pen, view, layout, &barriers, &labels);
    assert_eq!(barriers.is_empty(), view.groups.len() < 2, "{context}");
    let free = |p: plane::Point| {
        let apart = |spot: &layout::Spot| match spot.outline {
            Outline::Circle => plane::distance(p, spot.at) - spot.r,
            _ => f64::max((p.0 - spot.at.0).abs(), (p.1 - spot.at.1).abs()) - spot.r,
        };
        layout.spots.iter().map(apart).fold(f64::MAX, f64::min)
    };
    let [x0, y0, x1, y1] = layout.area;
    let inside = |(x, y): plane::Point| x >= x0 && x <= x1 && y >= y0 && y <= y1;
    for corners in points_of(&pen.out, "hb-wall") {
        assert!(corners.iter().all(|&corner| inside(corner)), "{context}: a wall at {corners:?}");
        let (from, to) =
            (plane::middle(corners[0], corners[3]), plane::middle(corners[1], corners[2]));
        for k in 0..=100 {
            let along = plane::distance(from, to) * f64::from(k) / 100.0;
            let p = plane::moved(from, plane::direction(from, to), along);
            assert!(free(p) > 0.5, "{context}: a wall at {p:?}");
        }
    }
    let slots = (0..layout.spots.len()).filter_map(|node| layout.regions.slot(node));
    let shrunk = |[left, top, right, bottom]: place::Area| [left, top, right - 0.01, bottom - 0.01];
    let areas: Vec<place::Area> = slots.chain(counts.iter().copied()).map(shrunk).collect();
    for (k, area) in areas.iter().enumerate() {
        assert!(inside((area[0], area[1])) && inside((area[2], area[3])), "{context}: {area:?}");
        assert!(!areas[..k].iter().any(|other| place::meet(area, other)), "{context}: {area:?}");
    }
    for count in &counts {
        assert!(free(plane::middle((count[0], count[1]), (count[2], count[3]))) > 0.0, "{context}");
        assert!(!labels.iter().any(|label| place::meet(count, label)), "{context}: {count:?}");
    }
    for (group, [left, top, right, bottom]) in view.groups.iter().zip(&layout.regions.frames) {
        for spot in group.iter().map(|&node| layout.spots[usize::from(node)]) {
            let ((x, y), r) = (spot.at, spot.r - 0.01);
            assert!(
                x - r >= *left && x + r <= *right && y - r >= *top && y + r <= *bottom,
                "{context}"
            );
        }
    }
}

fn assert_partition_drawn(view: &StageView, shape: Shape, context: &str) {
    assert_layout_partitioned(view, &Layout::new(view, shape), context);
}

/// Assigns the first `nodes` nodes to `groups` groups, round-robin.
fn round_robin(nodes: usize, groups: usize) -> Vec<Vec<u16>> {
    (0..groups as u16).map(|first| (first..nodes as u16).step_by(groups).collect()).collect()
}

#[test]
fn interleaved_groups_move_into_regions_headed_by_their_size() {
    let mut view = stage(5, 2);
    view.groups = vec![vec![0, 2, 5], vec![1, 3, 4, 6]];
    for shape in SHAPES {
        let picture = Stage::new(&view, &declaration(), None, shape).picture();
        let walls = &picture.groups[1].svg;
        assert!(walls.contains(">2 of 5<") && walls.contains(">3 of 5<"), "{walls}");
        assert_eq!(walls.matches("hb-grip").count(), 2);
        let wall = points_of(walls, "hb-wall")[0][0].0;
        let left = picture.nodes.iter().filter(|node| node.x < wall);
        assert_eq!(left.map(|node| node.name.as_str()).collect::<Vec<_>>(), ["n1", "n3", "c1"]);
        assert_eq!(picture.links.len(), 1 + 3, "no link crosses the wall");
        let way = route::message(&Layout::new(&view, shape), 0, 1);
        assert!(way[2].0 < wall, "a message stops at the wall");
        let whole = Stage::new(&stage(5, 2), &declaration(), None, shape).places();
        assert_ne!(Stage::new(&view, &declaration(), None, shape).places(), whole);
    }
}

#[test]
fn regions_fit_any_area_and_any_number_of_nodes() {
    let areas = [[0.0, 0.0, 580.0, 400.0], [0.0, 60.0, 390.0, 230.0], [40.0, 100.0, 560.0, 300.0]];
    let sizes = [(1, 2, 2), (5, 2, 2), (5, 3, 5), (9, 9, 3), (15, 1, 2), (30, 2, 30), (100, 40, 4)];
    for (servers, clients, groups) in sizes.into_iter().chain([(1000, 2, 3)]) {
        for (area, ungrouped) in areas.into_iter().flat_map(|area| [(area, 0), (area, 1)]) {
            let mut view = stage(servers, clients);
            let mut layout = Layout::new(&view, Shape::Wide);
            view.groups = round_robin(servers + clients - ungrouped, groups);
            layout.area = area;
            regions::arrange(&mut layout, &view);
            assert_layout_partitioned(&view, &layout, &format!("{servers}+{clients} {area:?}"));
        }
    }
}

#[test]
fn a_moved_node_stays_in_its_region() {
    let mut view = stage(5, 1);
    view.groups = round_robin(6, 3);
    let usual = Layout::new(&view, Shape::Wide).spots[0].at;
    for (x, y) in [(0, 0), (1000, 1000), (200, 700), (500, 500)] {
        view.moved = vec![MovedNode { node: 0, x, y }, MovedNode { node: 5, x: y, y: x }];
        assert_ne!(Layout::new(&view, Shape::Wide).spots[0].at, usual);
        for shape in SHAPES {
            assert_partition_drawn(&view, shape, "moved");
        }
    }
}

#[test]
fn no_partition_is_drawn_through_a_node() {
    let mut state = 7_u32;
    let mut draw = |below: u32| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (state >> 16) % below
    };
    for round in 0..150 {
        let (servers, clients) = (3 + draw(7) as usize, draw(4) as usize);
        let mut view = stage(servers, clients);
        let parts = 2 + draw(2);
        let mut groups = vec![Vec::new(); parts as usize];
        for node in 0..view.nodes.len() as u16 {
            groups[draw(parts) as usize].push(node);
        }
        groups.retain(|group| !group.is_empty());
        view.groups = groups;
        for shape in SHAPES {
            assert_partition_drawn(&view, shape, &format!("{round} {shape:?} {servers}+{clients}"));
        }
    }
}

#[test]
fn both_sides_of_a_wall_are_counted() {
    let mut missing = Vec::new();
    for (servers, clients) in (2..=5).flat_map(|servers| (0..=3).map(move |c| (servers, c))) {
        let cuts = (0..servers).flat_map(|first| (1..servers).map(move |length| (first, length)));
        for (first, length) in cuts {
            let mut view = stage(servers, clients);
            let off = |i: &u16| {
                let i = usize::from(*i);
                i < servers && (i + servers - first) % servers < length
            };
            let (cut, rest) = (0..(servers + clients) as u16).partition(off);
            view.groups = vec![rest, cut];
            for shape in SHAPES {
                let walls = Stage::new(&view, &declaration(), None, shape).groups().remove(1).svg;
                if walls.matches("hb-count").count() != 2 {
                    missing.push(format!("{:?} of {servers}+{clients} {shape:?}", view.groups[1]));
                }
            }
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
}

#[test]
fn a_straight_wall_halves_any_ring_and_isolates_one_node_of_a_small_ring() {
    let mut moved = Vec::new();
    let halves = (2..=30).map(|servers: u16| (servers, servers / 2));
    for (servers, cut) in halves.chain((2..=5).map(|servers| (servers, 1))) {
        let mut view = stage(usize::from(servers), 0);
        view.groups = vec![(0..cut).collect(), (cut..servers).collect()];
        for shape in SHAPES {
            let walls = Stage::new(&view, &declaration(), None, shape).groups().remove(1).svg;
            if !walls.contains("hb-wall") || walls.contains("hb-region") {
                moved.push((servers, cut, shape));
            }
        }
    }
    assert!(moved.is_empty(), "{moved:?}");
}

#[test]
#[ignore = "long"]
fn no_partition_of_the_catalogue_is_drawn_through_a_node() {
    for entry in crate::catalogue::CATALOGUE.iter().filter(|e| e.text.contains("partition")) {
        let mut run = crate::run::Run::new(entry.text).expect(entry.name);
        let mut groups = Vec::new();
        while run.step() {
            if run.world().kernel.links.groups != groups {
                groups.clone_from(&run.world().kernel.links.groups);
                for shape in SHAPES {
                    assert_partition_drawn(&run.stage(), shape, entry.name);
                }
            }
        }
    }
}
