//! Places the nodes of a diagram in their area.

use super::lanes::Grid;
use super::plan::{Form, Plan};
use crate::declare::Family;
use crate::layout::{Detail, Layout, Outline, Shape, Spot};
use crate::place::Area;
use crate::plane::Point;
use crate::view::StageView;
use alloc::vec::Vec;
use happens_before_sim::diagram::{Arrangement, Diagram, Lanes, Look};

/// Above this many servers they form a grid.
const RING_MAX: usize = 30;
/// Above this many servers they no longer fit in a row.
const ROW_MAX: usize = 9;
/// Below this height two rows leave little room for the messages between them.
const ROWS_HEIGHT: f64 = 260.0;
/// The most servers and clients that fit in a column when the area has little height.
const COLUMN_MAX: usize = 7;
const COLUMN_CLIENTS_MAX: usize = 4;
/// The width at the left of a ring or grid that belongs to the clients.
pub(super) const CLIENT_COLUMN: f64 = 84.0;
/// The width at the right of a ring or grid for the servers that are set aside.
const ASIDE_COLUMN: f64 = 72.0;

/// The centres of some nodes, and their common radius.
type Places = (Vec<Point>, f64);

pub(super) fn layout(
    view: &StageView,
    diagram: &Diagram,
    looks: &[Option<&Look>],
    shape: Shape,
    plan: &Plan,
    main: Option<(&Lanes, &Grid)>,
) -> Layout {
    let is_server = |node: usize| view.nodes[node].family != Family::Client;
    let servers = (0..view.nodes.len()).filter(|&node| is_server(node)).count();
    let clients = view.nodes.len() - servers;
    let area = plan.nodes;
    let in_rows = matches!(diagram.arrangement, Arrangement::Tiers | Arrangement::Pairs);
    let is_store = |node: usize| {
        looks[node].map_or(view.nodes[node].family == Family::Store, |it| it.is_store)
    };
    let stores: Vec<bool> = (0..servers).map(is_store).collect();
    let in_columns = main.is_none() && in_rows && suits_columns(diagram, area, &stores, clients);
    let own = match &plan.nodes_form {
        Form::Usual => Vec::new(),
        Form::Columns { columns, is_upright } => {
            super::columns::places(columns, view.nodes.len(), area, *is_upright)
        }
        Form::Small => super::columns::small_places(view.nodes.len(), area),
    };
    let with = |is: fn(&Look) -> bool| -> Vec<usize> {
        let is_ring = diagram.arrangement == Arrangement::Ring && main.is_none();
        (0..servers).filter(|&node| is_ring && looks[node].is_some_and(is)).collect()
    };
    let (aside, hidden) = (with(|look| look.is_aside), with(|look| look.is_hidden));
    let in_ring = (0..servers).filter(|it| !aside.contains(it) && !hidden.contains(it)).count();
    let (of_servers, of_clients) = if !own.is_empty() {
        let radius = own.iter().map(|(_, radius)| *radius).fold(f64::MAX, f64::min);
        ((Vec::new(), radius), (Vec::new(), radius))
    } else if let Some((lanes, grid)) = main {
        let place = |node: usize| {
            let lane = lanes.lanes.iter().position(|lane| lane.nodes == [node as u16]);
            (area[0] + 28.0, grid.y(lane.unwrap_or(0)))
        };
        let radius = (grid.pitch / 2.0 - 4.0).clamp(10.0, 18.0);
        let of = |wanted| (0..view.nodes.len()).filter(move |&node| is_server(node) == wanted);
        (
            (of(true).map(place).collect(), radius),
            (of(false).map(place).collect(), radius.min(15.0)),
        )
    } else if in_columns {
        columns(area, &stores, clients)
    } else if in_rows && servers <= ROW_MAX && clients <= ROW_MAX {
        tiers(diagram, area, servers, clients)
    } else {
        let left = area[0] + if clients > 0 { CLIENT_COLUMN } else { 0.0 };
        let right = area[2] - if aside.is_empty() { 0.0 } else { ASIDE_COLUMN };
        let rest = [left, area[1], right, area[3]];
        let places = if in_ring > RING_MAX { grid(rest, in_ring) } else { ring(rest, in_ring) };
        (places, column(area, clients))
    };

    let radius = of_servers.1;
    let (mut server_places, mut client_places) =
        (of_servers.0.into_iter(), of_clients.0.into_iter());
    let spot = |node: usize| {
        if !is_server(node) {
            let usual = (client_places.next().unwrap_or_default(), of_clients.1);
            let (at, r) = own.get(node).map_or(usual, |&(at, radius)| (at, radius * 0.88));
            return Spot { at, r, gap: 0.0, server: false, outline: Outline::Square };
        }
        let usual = match aside.iter().position(|&it| it == node) {
            Some(row) => place_aside(area, row, aside.len()),
            None if hidden.contains(&node) => ((area[2], area[1]), 0.0),
            None => (server_places.next().unwrap_or_default(), radius),
        };
        let (at, radius) = own.get(node).copied().unwrap_or(usual);
        let (outline, gap) = match is_store(node) {
            true if radius >= 12.0 || hidden.contains(&node) => (Outline::Store, radius * 0.36),
            _ => (Outline::Circle, (radius * 0.2).min(6.0)),
        };
        Spot { at, r: radius, gap, server: true, outline }
    };
    let spots: Vec<Spot> = (0..view.nodes.len()).map(spot).collect();
    let voters = spots.iter().filter(|it| it.server && it.outline == Outline::Circle).count();
    let mut layout = Layout {
        shape,
        ring: plan.ring,
        rack: plan.rack,
        center: super::ink::centre(area),
        floor: area[3],
        area,
        spots,
        servers,
        voters: if voters == 0 { servers } else { voters },
        detail: match radius {
            20.0.. => Detail::Full,
            10.0.. => Detail::Short,
            6.0.. => Detail::Number,
            _ => Detail::Dot,
        },
        grid: in_ring > RING_MAX || matches!(plan.nodes_form, Form::Small) && own.len() > 11,
        regions: crate::regions::Regions::default(),
        numbers_messages: false,
        shows_messages: diagram.shows_messages(),
        downstream: match plan.nodes_form {
            Form::Columns { is_upright: true, .. } => Some((0.0, 1.0)),
            Form::Columns { .. } => Some((1.0, 0.0)),
            _ => None,
        },
        corridor: None,
        axis: main.map(|(_, grid)| grid.axis),
    };
    if main.is_none() {
        layout.settle(view);
    }
    // A partition or the user may have moved nodes into the corridor.
    let is_in_place = layout.spots.iter().zip(&own).all(|(spot, (at, _))| spot.at == *at);
    if matches!(plan.nodes_form, Form::Small) && is_in_place {
        layout.corridor = super::columns::corridor(view.nodes.len(), area);
    }
    if let (Form::Columns { columns, is_upright }, []) = (&plan.nodes_form, &view.moved[..]) {
        super::columns::keep_in_regions(&mut layout, columns, *is_upright);
    }
    hidden.iter().for_each(|&node| layout.spots[node].r = 0.0);
    layout
}

/// The centre and radius of a server in the column at the right. Its name fits into its box.
fn place_aside([_, top, right, bottom]: Area, row: usize, rows: usize) -> (Point, f64) {
    let pitch = (bottom - top) / rows as f64;
    let at = (right - ASIDE_COLUMN / 2.0, top + (row as f64 + 0.5) * pitch);
    (at, (pitch / 2.0 - 1.0).clamp(10.0, 25.5))
}

/// The x of a column's centre. The columns are equal, at most `widest` wide and centred in an area.
fn column_x([left, _, right, _]: Area, column: usize, columns: usize, widest: f64) -> f64 {
    let pitch = ((right - left) / columns as f64).min(widest);
    (left + right) / 2.0 + (column as f64 - (columns - 1) as f64 / 2.0) * pitch
}

fn tiers(diagram: &Diagram, area: Area, servers: usize, clients: usize) -> (Places, Places) {
    let (width, height) = (area[2] - area[0], area[3] - area[1]);
    let radius = (width / servers.max(1) as f64 / 2.0 - 9.0).min(height * 0.15).clamp(10.0, 32.0);
    let half = (width / clients.max(1) as f64 / 2.0 - 4.0).min(height * 0.09).clamp(10.0, 18.0);
    // Two lines of text fit above the servers and below the clients.
    let inset = ((height - ROWS_HEIGHT) / 2.0).max(0.0) + 32.0;
    let top = if clients == 0 { area[1] + height / 2.0 } else { area[1] + inset + radius + 8.0 };
    let bottom = area[3] - inset - half;
    let x = |server: usize| column_x(area, server, servers, 190.0);
    let partner = |client: usize| {
        let link = diagram.links.iter().find(|link| usize::from(link.1) == servers + client)?;
        Some(usize::from(link.0)).filter(|&server| server < servers)
    };
    let is_paired = diagram.arrangement == Arrangement::Pairs
        && (0..clients)
            .all(|it| partner(it).is_some() && (0..it).all(|other| partner(other) != partner(it)));
    let client_x = |client: usize| match partner(client) {
        Some(server) if is_paired => x(server),
        _ => column_x(area, client, clients, 220.0),
    };
    (
        ((0..servers).map(|server| (x(server), top)).collect(), radius),
        ((0..clients).map(|client| (client_x(client), bottom)).collect(), half),
    )
}

/// Whether tiers should run from left to right: the area is too short for rows, and there is a
/// single store, which talks only to clients.
fn suits_columns(diagram: &Diagram, area: Area, stores: &[bool], clients: usize) -> bool {
    let is_store = |node: u16| stores.get(usize::from(node)) == Some(&true);
    let is_between_servers = |link: &&(u16, u16)| usize::from(link.0.max(link.1)) < stores.len();
    area[3] - area[1] < ROWS_HEIGHT
        && stores.len() <= COLUMN_MAX + 1
        && (1..=COLUMN_CLIENTS_MAX).contains(&clients)
        && stores.iter().filter(|&&is_store| is_store).count() == 1
        && !diagram
            .links
            .iter()
            .filter(is_between_servers)
            .any(|it| is_store(it.0) || is_store(it.1))
}

/// Puts the servers on the left with room for their text, then the clients, then the store.
fn columns([left, top, right, bottom]: Area, stores: &[bool], clients: usize) -> (Places, Places) {
    let (width, height, others) = (right - left, bottom - top, stores.len() - 1);
    let y = |row: usize, rows: usize, pitch: f64| {
        (top + bottom) / 2.0 + (row as f64 - (rows - 1) as f64 / 2.0) * pitch
    };
    let pitch = ((height - 6.0) / others.max(1) as f64).min(70.0);
    let radius = if others == 0 { 26.0 } else { (pitch / 2.0 - 4.0).clamp(10.0, 20.0) };
    let (client_x, store_x) = match others {
        0 => (left + width * 0.15, left + width * 0.85),
        _ => (left + width * 0.62, right - 34.0),
    };
    let server_x = left + if others > 3 { 118.0 } else { 92.0 };
    let server = |node: usize| match stores[..node].iter().filter(|&&is_store| !is_store).count() {
        _ if stores[node] => (store_x, y(0, 1, 0.0)),
        row => (server_x, y(row, others, pitch)),
    };
    // Two lines of text fit above the first client and below the last.
    let client_pitch = (height - 102.0) / (clients - 1).max(1) as f64;
    let client = |row: usize| (client_x, y(row, clients, client_pitch));
    (
        ((0..stores.len()).map(server).collect(), radius),
        ((0..clients).map(client).collect(), (client_pitch / 2.0 - 2.0).clamp(10.0, 16.0)),
    )
}

/// An ellipse, from twelve o'clock clockwise; two servers face each other across it.
fn ring(area: Area, servers: usize) -> Places {
    let (width, height) = (area[2] - area[0], area[3] - area[1]);
    let radius = match servers {
        ..=3 => height * 0.14,
        4..=6 => height * 0.115,
        _ => (width + height) * 0.36 / servers as f64,
    };
    let radius = radius.min(height * 0.14).clamp(6.0, 34.0);
    let turn = if servers == 2 { -0.25 } else { 0.0 };
    let unit = |server: usize| {
        let (sin, cos) =
            libm::sincos(core::f64::consts::TAU * (server as f64 / servers as f64 + turn));
        if servers == 1 { (0.0, 0.0) } else { (sin, -cos) }
    };
    let units: Vec<Point> = (0..servers).map(unit).collect();
    let reach = |of: fn(&Point) -> f64| units.iter().map(of).fold(0.0, f64::max);
    let (up, down, side) = (reach(|it| -it.1), reach(|it| it.1), reach(|it| it.0));
    // Text fits beside the servers, and below the lowest ones.
    let (top, bottom) = (area[1] + radius * 1.25 + 4.0, area[3] - radius * 1.2 - 32.0);
    let vertical = (bottom - top) / (up + down).max(1.0);
    let margin = radius * 1.25 + if width > 400.0 { 50.0 } else { 16.0 };
    let horizontal = ((width / 2.0 - margin) / side.max(0.5)).min(vertical * 1.5);
    let (x, y) = (area[0] + width / 2.0, (top + bottom + (up - down) * vertical) / 2.0);
    let centres: Vec<Point> =
        units.iter().map(|(dx, dy)| (x + dx * horizontal, y + dy * vertical)).collect();
    // In a short area, neighbours and their timers must still not overlap.
    let gaps = centres.array_windows().map(|&[one, next]| crate::plane::distance(one, next));
    let radius = gaps.fold(radius, |radius, gap| radius.min(gap / 2.6));
    (centres, radius)
}

fn grid([left, top, right, bottom]: Area, servers: usize) -> Places {
    let (width, height) = (right - left - 8.0, (bottom - top - 8.0).max(8.0));
    let mut columns = 1;
    while servers.div_ceil(columns) as f64 * width / columns as f64 > height {
        columns += 1;
    }
    let pitch = width / columns as f64;
    let place = |server: usize| {
        let (column, row) = ((server % columns) as f64, (server / columns) as f64);
        (left + 4.0 + (column + 0.5) * pitch, top + 4.0 + (row + 0.5) * pitch)
    };
    ((0..servers).map(place).collect(), (pitch * 0.32).clamp(1.5, 9.5))
}

/// Clients at the left, from the top, with room for two lines of text under each if they are few.
fn column([left, top, _, bottom]: Area, clients: usize) -> Places {
    let height = bottom - top;
    let rows = clients.clamp(1, (height / 14.0).max(1.0) as usize);
    let (pitch, columns) = (height / rows as f64, clients.div_ceil(rows).max(1));
    let half = (pitch / 2.0 - 2.0).min(CLIENT_COLUMN / columns as f64 / 2.0 - 1.0).clamp(2.0, 16.0);
    let lift = if pitch >= 66.0 { 15.0 } else { 0.0 };
    let place = |client: usize| {
        let x = left + CLIENT_COLUMN * ((client / rows) as f64 + 0.5) / columns as f64;
        (x, top + ((client % rows) as f64 + 0.5) * pitch - lift)
    };
    ((0..clients).map(place).collect(), half)
}
