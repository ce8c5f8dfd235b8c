//! Moves the groups of a partition into separate regions when no straight wall separates them.
//! Regions are rectangles in rows, with a wall between neighbours. Nodes that are in no group
//! reach everyone, so they get a strip outside the regions. Nodes shrink until all of them fit.

use super::layout::{Detail, Layout, Outline};
use super::place::{Area, meet};
use super::plane::{Point, within};
use crate::view::StageView;
use alloc::vec;
use alloc::vec::Vec;

/// The regions of a layout. Empty while the nodes are at their default positions.
#[derive(Default, PartialEq)]
pub(super) struct Regions {
    /// The rectangle of each group, in the order of the view's groups.
    pub frames: Vec<Area>,
    /// The two ends of each wall.
    pub walls: Vec<(Point, Point)>,
    /// Whether the frames have room for headings. Dozens of groups leave none.
    pub headed: bool,
    /// For each node, the rectangle that holds it and its text. No two slots overlap.
    slots: Vec<Area>,
    /// For each node, its group.
    group_of: Vec<Option<usize>>,
}

impl Regions {
    /// The rectangle that holds a node and its text, while there are regions.
    pub fn slot(&self, node: usize) -> Option<Area> {
        self.slots.get(node).copied()
    }

    /// The frame of the region that a node is in.
    pub fn frame_of(&self, node: usize) -> Option<Area> {
        self.group_of.get(node).copied().flatten().map(|group| self.frames[group])
    }

    /// Whether two nodes are in different regions.
    pub fn separate(&self, a: usize, b: usize) -> bool {
        self.frame_of(a).zip(self.frame_of(b)).is_some_and(|(a, b)| a != b)
    }
}

/// The sizes of nodes and of their slots, in px.
#[derive(Clone, Copy)]
struct Scale {
    r: f64,
    gap: f64,
    detail: Detail,
    slot_width: f64,
    /// Room for a server's label.
    label_height: f64,
    client_r: f64,
}

const fn scale(r: f64, gap: f64, detail: Detail, slot: (f64, f64), client_r: f64) -> Scale {
    Scale { r, gap, detail, slot_width: slot.0, label_height: slot.1, client_r }
}

/// From the largest to the smallest.
const SCALES: [Scale; 11] = [
    scale(38.0, 9.0, Detail::Full, (106.0, 32.0), 20.0),
    scale(34.0, 7.0, Detail::Full, (98.0, 32.0), 20.0),
    scale(27.0, 6.0, Detail::Full, (84.0, 32.0), 20.0),
    scale(24.0, 5.0, Detail::Short, (68.0, 32.0), 18.0),
    scale(20.0, 4.0, Detail::Short, (66.0, 18.0), 18.0),
    scale(19.0, 2.0, Detail::Short, (46.0, 3.0), 11.0),
    scale(9.0, 2.0, Detail::Number, (24.0, 2.0), 11.0),
    scale(9.0, 2.0, Detail::Number, (24.0, 2.0), 5.0),
    scale(2.5, 0.0, Detail::Dot, (8.0, 3.0), 14.0),
    scale(2.5, 0.0, Detail::Dot, (8.0, 3.0), 5.0),
    scale(2.0, 0.0, Detail::Dot, (5.5, 1.5), 2.0),
];

impl Scale {
    /// The smallest width and height of a slot.
    fn slot(&self, server: bool) -> (f64, f64) {
        let side = 2.0 * self.client_r;
        if server {
            (self.slot_width, 2.0 * (self.r + self.gap) + self.label_height)
        } else if self.client_r >= 20.0 {
            (112.0, side + 40.0)
        } else if self.client_r >= 18.0 {
            (84.0, side + 20.0)
        } else {
            (side + 4.0, side + 4.0)
        }
    }
}

/// The spacing around the nodes of a region, in px.
#[derive(Clone, Copy)]
struct Spacing {
    heading: (f64, f64),
    padding: f64,
    /// The gap between two frames. The wall runs down its middle.
    gutter: f64,
}

const UNHEADED: Spacing = Spacing { heading: (0.0, 0.0), padding: 0.0, gutter: 6.0 };
/// The gap between the edge of the layout's area and the frames, in px.
const MARGIN: f64 = 2.0;
/// A wall is this much shorter than the frames at each end, to leave room for its drag handles.
const WALL_INSET: f64 = 6.0;
/// With more servers than this, routes are straight, because too many would have to curve.
const CURVED_ROUTES_UP_TO: usize = 9;

/// The nodes that share a rectangle. Servers are above clients.
#[derive(Default)]
struct Members {
    servers: Vec<usize>,
    clients: Vec<usize>,
}

impl Members {
    fn is_empty(&self) -> bool {
        self.servers.is_empty() && self.clients.is_empty()
    }

    /// The heights that the servers and the clients need at a given width.
    fn heights(&self, scale: &Scale, width: f64) -> [f64; 2] {
        [(&self.servers, true), (&self.clients, false)].map(|(nodes, server)| {
            let (slot_width, slot_height) = scale.slot(server);
            match (nodes.len(), (width / slot_width) as usize) {
                (0, _) => 0.0,
                (_, 0) => f64::INFINITY,
                (count, columns) => count.div_ceil(columns) as f64 * slot_height,
            }
        })
    }

    /// The smallest width at which the nodes fit a height, or `None` if it exceeds `most`.
    fn width(&self, scale: &Scale, height: f64, most: f64) -> Option<f64> {
        let fits = |width: u32| self.heights(scale, width.into()).iter().sum::<f64>() <= height;
        let (mut low, mut high) = (0, most as u32);
        if !fits(high) {
            return None;
        }
        while high - low > 1 {
            let middle = low.midpoint(high);
            *(if fits(middle) { &mut high } else { &mut low }) = middle;
        }
        Some(high.into())
    }
}

/// One way to divide the area.
struct Plan {
    scale: Scale,
    spacing: Spacing,
    frames: Vec<Area>,
    walls: Vec<(Point, Point)>,
    /// The area for the nodes that are in no group.
    strip: Area,
}

/// Moves every node into the region of its group.
pub(super) fn arrange(layout: &mut Layout, view: &StageView) {
    let mut group_of = vec![None; layout.spots.len()];
    for (group, nodes) in view.groups.iter().enumerate() {
        for &node in nodes {
            if let Some(entry) = group_of.get_mut(usize::from(node)) {
                *entry = Some(group);
            }
        }
    }
    let mut groups: Vec<Members> = view.groups.iter().map(|_| Members::default()).collect();
    let mut ungrouped = Members::default();
    for (node, spot) in layout.spots.iter().enumerate() {
        let members = group_of[node].map_or(&mut ungrouped, |group| &mut groups[group]);
        (if spot.server { &mut members.servers } else { &mut members.clients }).push(node);
    }
    let Plan { scale, spacing, frames, walls, strip } = choose(layout, &groups, &ungrouped);
    resize(layout, &scale);
    let insides: Vec<Area> = frames.iter().map(|frame| inside(frame, &spacing)).collect();
    let slots = vec![strip; layout.spots.len()];
    layout.regions = Regions { frames, walls, headed: spacing.heading.1 > 0.0, slots, group_of };
    for (members, area) in groups.iter().zip(&insides).chain([(&ungrouped, &strip)]) {
        fill(layout, members, &scale, area);
    }
    for place in &view.moved {
        let node = usize::from(place.node);
        if let Some(group) = layout.regions.group_of.get(node) {
            let area = group.map_or(strip, |group| insides[group]);
            shift(layout, node, layout.point_of(place), &scale, &area);
        }
    }
}

/// The part of a frame that holds nodes.
fn inside([left, top, right, bottom]: &Area, spacing: &Spacing) -> Area {
    let Spacing { heading, padding, .. } = spacing;
    [left + padding, top + heading.1, right - padding, bottom - padding]
}

fn largest(layout: &Layout, server: bool) -> f64 {
    let spots = layout.spots.iter().filter(|spot| spot.server == server);
    spots.map(|spot| spot.r).fold(0.0, f64::max)
}

/// The plan with the largest nodes, and among those the one with the fewest rows of regions.
fn choose(layout: &Layout, groups: &[Members], ungrouped: &Members) -> Plan {
    let [left, top, right, bottom] = layout.area;
    let area = [left + MARGIN, top + MARGIN, right - MARGIN, bottom - MARGIN];
    let heading = (super::walls::count_width(layout, layout.voters) + 18.0, 24.0);
    let headed = Spacing { heading, padding: 3.0, gutter: 20.0 };
    let (r, client_r) = (largest(layout, true).max(2.0), largest(layout, false));
    // Nodes do not grow, except to the smallest size that holds a name and a value.
    let r = if matches!(layout.detail, Detail::Short | Detail::Beside) { r.max(20.0) } else { r };
    let scales = SCALES.iter().filter(|scale| scale.r <= r);
    let scales = scales.map(|scale| Scale { client_r: scale.client_r.min(client_r), ..*scale });
    for spacing in [headed, UNHEADED] {
        for scale in scales.clone() {
            for (rest, strip) in strips(&area, ungrouped, &scale).into_iter().flatten() {
                let most = ((rest[3] - rest[1]) / (spacing.heading.1 + spacing.gutter)) as usize;
                for rows in 1..=groups.len().min(most) {
                    let need = |members: &Members, height: f64| {
                        let height = height - spacing.heading.1 - spacing.padding;
                        let width = members.width(&scale, height, rest[2] - rest[0])?;
                        Some((width + 2.0 * spacing.padding).max(spacing.heading.0))
                    };
                    if let Some((frames, walls)) = divide(&rest, groups, rows, spacing.gutter, need)
                    {
                        return Plan { scale, spacing, frames, walls, strip };
                    }
                }
            }
        }
    }
    // Nothing fits, as with hundreds of groups. Fall back to equal frames without gaps.
    let strip =
        [area[0], area[3] - if ungrouped.is_empty() { 0.0 } else { 12.0 }, area[2], area[3]];
    let rest = [area[0], area[1], area[2], strip[1]];
    let (frames, walls) = divide(&rest, groups, groups.len().isqrt(), 0.0, |_, _| Some(0.0))
        .unwrap_or_else(|| (vec![rest; groups.len()], Vec::new()));
    Plan { scale: SCALES[SCALES.len() - 1], spacing: UNHEADED, frames, walls, strip }
}

/// The options for cutting a strip off the bottom or the left: the remaining area, and the strip.
fn strips(area: &Area, ungrouped: &Members, scale: &Scale) -> [Option<(Area, Area)>; 2] {
    const GAP: f64 = 6.0;
    if ungrouped.is_empty() {
        return [Some((*area, *area)), None];
    }
    let [left, top, right, bottom] = *area;
    let y = bottom - ungrouped.heights(scale, right - left).iter().sum::<f64>();
    let x = ungrouped.width(scale, bottom - top, right - left).map(|width| left + width);
    [
        (y > top).then_some(([left, top, right, y - GAP], [left, y, right, bottom])),
        x.map(|x| ([x + GAP, top, right, bottom], [left, top, x, bottom])),
    ]
}

type Division = (Vec<Area>, Vec<(Point, Point)>);

/// Frames in rows of equal height, and the walls between them. `need` gives the width that a group
/// needs at a height. Returns `None` if a row is too wide.
fn divide(
    &[left, top, right, bottom]: &Area,
    groups: &[Members],
    rows: usize,
    gutter: f64,
    need: impl Fn(&Members, f64) -> Option<f64>,
) -> Option<Division> {
    let height = (bottom - top + gutter) / rows as f64 - gutter;
    let (mut frames, mut walls) = (Vec::new(), Vec::new());
    for row in 0..rows {
        let start = |row: usize| (row * groups.len()).div_ceil(rows);
        let groups = &groups[start(row)..start(row + 1)];
        let widths: Vec<f64> = groups.iter().map(|it| need(it, height)).collect::<Option<_>>()?;
        let spare = right - left + gutter - widths.iter().map(|width| width + gutter).sum::<f64>();
        if spare < 0.0 {
            return None;
        }
        let (mut x, y) = (left, top + row as f64 * (height + gutter));
        if row > 0 {
            let y = y - gutter / 2.0;
            walls.push(((left + WALL_INSET, y), (right - WALL_INSET, y)));
        }
        // Extend a vertical wall so that it joins the horizontal wall between two rows.
        let from = if row == 0 { y + WALL_INSET } else { y - gutter * 0.2 };
        let to = y + height + if row + 1 == rows { -WALL_INSET } else { gutter * 0.2 };
        for (column, width) in widths.iter().enumerate() {
            if column > 0 {
                walls.push(((x - gutter / 2.0, from), (x - gutter / 2.0, to)));
            }
            let width = width + spare / groups.len() as f64;
            frames.push([x, y, x + width, y + height]);
            x += width + gutter;
        }
    }
    Some((frames, walls))
}

/// Resizes the nodes to a scale. Servers that were smaller than the others stay smaller.
fn resize(layout: &mut Layout, scale: &Scale) {
    let factor = scale.r / largest(layout, true);
    // `Detail::Beside` puts names outside the ring, and regions have no ring.
    if layout.detail == Detail::Beside || scale.detail > layout.detail {
        layout.detail = scale.detail;
    }
    layout.grid |= layout.servers > CURVED_ROUTES_UP_TO;
    for spot in &mut layout.spots {
        if !spot.server {
            spot.r = spot.r.min(scale.client_r);
            continue;
        }
        spot.r = libm::round(spot.r * factor * 10.0) / 10.0;
        spot.gap = if spot.outline == Outline::Store { spot.r * 0.42 } else { scale.gap };
        if scale.detail == Detail::Dot && spot.outline == Outline::Circle {
            spot.outline = Outline::Square;
        }
    }
}

/// Spreads nodes evenly over a rectangle, row by row.
fn fill(layout: &mut Layout, members: &Members, scale: &Scale, &[left, top, right, bottom]: &Area) {
    let (width, height) = (right - left, bottom - top);
    let most_columns = |server: bool| ((width / scale.slot(server).0) as usize).max(1);
    let client_rows = members.clients.len().div_ceil(most_columns(false));
    let clients_height = client_rows as f64 * scale.slot(false).1;
    // More rows than necessary are better if they leave more room between the servers.
    let (slot_width, slot_height) = scale.slot(true);
    let count = members.servers.len();
    let mut server_rows = count.div_ceil(most_columns(true));
    let room = |rows: usize| {
        let across = width / count.div_ceil(rows) as f64 / slot_width;
        across.min((height - clients_height) / rows as f64 / slot_height)
    };
    if count > 0 {
        let better = |best: usize, rows: usize| if room(rows) > room(best) { rows } else { best };
        server_rows = (server_rows..=count).fold(server_rows, better);
    }
    let all_rows = server_rows + client_rows;
    let spare =
        (height - clients_height - server_rows as f64 * slot_height) / all_rows.max(1) as f64;
    let mut y = top + spare / 2.0;
    for (nodes, rows, server) in
        [(&members.servers, server_rows, true), (&members.clients, client_rows, false)]
    {
        let slot_height = scale.slot(server).1;
        let r = if server { scale.r + scale.gap } else { scale.client_r };
        for row in 0..rows {
            let start = |row: usize| (row * nodes.len()).div_ceil(rows);
            let in_row = &nodes[start(row)..start(row + 1)];
            let pitch = width / nodes.len().div_ceil(rows) as f64;
            let indent = (width - pitch * in_row.len() as f64) / 2.0;
            // Links leave the top row downwards, so its labels go above it.
            let label_above = server && row == 0 && all_rows > 1 && scale.detail <= Detail::Short;
            let middle = if label_above { y + slot_height - r } else { y + r };
            for (column, &node) in in_row.iter().enumerate() {
                let x = left + indent + column as f64 * pitch;
                layout.spots[node].at = (x + pitch / 2.0, middle);
                layout.regions.slots[node] = [x, y, x + pitch, y + slot_height];
            }
            y += slot_height + spare;
        }
    }
}

/// Moves a node towards where the user put it, without leaving `area`. If a node of the same kind
/// is in the way, the two swap places.
fn shift(layout: &mut Layout, node: usize, wanted: Point, scale: &Scale, area: &Area) {
    let Layout { spots, regions: Regions { slots, group_of, .. }, .. } = layout;
    let neighbours = || (0..group_of.len()).filter(|&other| group_of[other] == group_of[node]);
    // Slots were stretched to fill their rows, which leaves no room to move into.
    for other in neighbours() {
        let half = scale.slot(spots[other].server).0 / 2.0;
        (slots[other][0], slots[other][2]) = (spots[other].at.0 - half, spots[other].at.0 + half);
    }
    let ((x, y), [left, top, right, bottom]) = (spots[node].at, slots[node]);
    let dx = within(wanted.0 - x, area[0] - left, area[2] - right);
    let dy = within(wanted.1 - y, area[1] - top, area[3] - bottom);
    let (at, slot) = ((x + dx, y + dy), [left + dx, top + dy, right + dx, bottom + dy]);
    let in_the_way = neighbours().filter(|&other| other != node && meet(&slot, &slots[other]));
    let away = |other: &usize| super::plane::distance(at, spots[*other].at) as u32;
    match in_the_way.min_by_key(away) {
        None => (spots[node].at, slots[node]) = (at, slot),
        Some(other) if spots[other].server == spots[node].server => {
            (spots[node].at, spots[other].at) = (spots[other].at, spots[node].at);
            slots.swap(node, other);
        }
        Some(_) => {}
    }
}
