//! Computes the sizes of the two drawings and the positions of the nodes. Positions depend only on
//! the set of nodes, on where the user has dragged them, and on the current partition.

use super::place::{Area, client_area};
use super::plane::{Point, around, direction, distance, moved as moved_by, within};
use super::regions::{self, Regions};
use super::walls;
use crate::declare::Family;
use crate::view::{MovedNode, NodeView, StageView};
use alloc::vec::Vec;

/// The screen format to draw for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// The ring and the log table are side by side, 884 px wide in total.
    Wide,
    /// The ring is above the log table, 390 px wide.
    Phone,
}

impl Shape {
    /// Parses a shape's name. Anything other than "phone" means [`Shape::Wide`].
    pub fn named(name: &str) -> Shape {
        if name == "phone" { Shape::Phone } else { Shape::Wide }
    }
}

/// Width and height of a drawing in px.
#[derive(Clone, Copy, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Size {
    /// Width.
    pub width: f64,
    /// Height.
    pub height: f64,
}

/// The shape of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outline {
    Circle,
    /// A client, or a node too small for a circle.
    Square,
    /// A square with a double base line.
    Store,
}

/// A node's position, size and shape.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Spot {
    pub at: Point,
    /// Radius, or half the side of a square.
    pub r: f64,
    /// The distance from the outline to the centre line of the timer's track.
    pub gap: f64,
    pub server: bool,
    pub outline: Outline,
}

impl Spot {
    /// The outer radius, including the timer's track.
    pub fn outer(&self) -> f64 {
        match self.outline {
            Outline::Circle => self.r + self.gap,
            // Roughly the mean of the radii of the square's inscribed and circumscribed circles.
            _ => self.r * 1.25,
        }
    }
}

/// How much of a node's text is shown, from most to least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd)]
pub(super) enum Detail {
    /// The name and "term 1" are inside the node.
    Full,
    /// The name and the epoch number are inside.
    Short,
    /// The epoch number is inside, and the name is beside the node.
    Beside,
    /// The epoch number is inside, and the name appears on hover.
    Number,
    /// The node is a 5 px square without text.
    Dot,
}

/// The geometry of a stage.
#[derive(PartialEq)]
pub(super) struct Layout {
    pub shape: Shape,
    pub ring: Size,
    /// The size of the second drawing, which holds the log table or the panels.
    pub rack: Size,
    pub center: Point,
    /// The largest y of the static parts. A message may pass slightly below it.
    pub floor: f64,
    /// The part of the ring's drawing that belongs to the nodes.
    pub area: Area,
    pub spots: Vec<Spot>,
    /// The number of servers, including services.
    pub servers: usize,
    /// The number of servers that count towards a quorum.
    pub voters: usize,
    pub detail: Detail,
    /// Whether the servers are arranged in a grid instead of a ring.
    pub grid: bool,
    /// Whether a message's symbol shows its number. In a diagram, its label shows the content
    /// instead.
    pub numbers_messages: bool,
    /// Whether single messages are drawn. Heavy traffic is drawn as flows instead.
    pub shows_messages: bool,
    /// The direction from each column of nodes to the next, if the nodes are arranged in columns.
    pub downstream: Option<Point>,
    /// The y of the strip between two rows of nodes that is kept free for messages, if there is
    /// one.
    pub corridor: Option<f64>,
    /// The time axis, if the nodes are at the starts of the lanes of a space-time view.
    pub axis: Option<crate::diagram::Axis>,
    /// Empty until `settle` finds a partition that no straight wall can show.
    pub regions: Regions,
}

/// The minimum gap between a dragged node and any other, in px.
const NODE_GAP: f64 = 6.0;

fn inside_of((x, y): Point, [left, top, right, bottom]: [f64; 4]) -> Point {
    (within(x, left, right), within(y, top, bottom))
}

/// The node radius, the gap to the timer's track, the ring radius and the level of detail for a
/// number of servers.
fn scale(shape: Shape, servers: usize) -> (f64, f64, f64, Detail) {
    match (shape, servers) {
        // The ring is smaller so that the red rings of a node at six o'clock stay off the help
        // text.
        (Shape::Wide, 2 | 4) => (38.0, 9.0, 138.0, Detail::Full),
        (Shape::Wide, ..=5) => (38.0, 9.0, 148.0, Detail::Full),
        (Shape::Wide, 6) => (34.0, 9.0, 142.0, Detail::Full),
        (Shape::Wide, 6..=7) => (34.0, 9.0, 148.0, Detail::Full),
        (Shape::Wide, 8..=9) => (28.0, 9.0, 148.0, Detail::Full),
        (Shape::Wide, 10..=15) => (20.0, 6.0, 154.0, Detail::Short),
        (Shape::Wide, 16..=30) => (14.0, 3.0, 172.0, Detail::Beside),
        (Shape::Phone, ..=5) => (27.0, 9.0, 98.0, Detail::Full),
        (Shape::Phone, 6..=7) => (24.0, 7.0, 100.0, Detail::Short),
        (Shape::Phone, 8..=9) => (20.0, 6.0, 102.0, Detail::Short),
        (Shape::Phone, 10..=15) => (15.0, 3.0, 106.0, Detail::Beside),
        (Shape::Phone, 16..=30) => (9.0, 2.0, 122.0, Detail::Number),
        (_, 31..=100) => (9.0, 3.0, 0.0, Detail::Number),
        _ => (2.5, 0.0, 0.0, Detail::Dot),
    }
}

impl Layout {
    /// Places the nodes of a view.
    pub fn new(view: &StageView, shape: Shape) -> Layout {
        let servers = view.nodes.iter().filter(|n| n.family != Family::Client).count();
        let clients = view.nodes.len() - servers;
        // A storage service does not count towards a quorum.
        let beside = |n: &&NodeView| !matches!(n.family, Family::Client | Family::Store);
        let voters = view.nodes.iter().filter(beside).count();
        let (r, gap, radius, detail) = scale(shape, servers);
        let (ring, rack, center, floor) = match shape {
            Shape::Wide => ((580.0, 412.0), (296.0, 412.0), (318.0, 206.0), 400.0),
            Shape::Phone => ((390.0, 288.0), (390.0, 166.0), (205.0, 148.0), 288.0),
        };
        let mut layout = Layout {
            shape,
            ring: Size { width: ring.0, height: ring.1 },
            rack: Size { width: rack.0, height: rack.1 },
            center,
            floor,
            area: [0.0, 0.0, ring.0, floor],
            spots: Vec::with_capacity(view.nodes.len()),
            servers,
            voters: if voters == 0 { servers } else { voters },
            detail,
            grid: servers > 30,
            numbers_messages: true,
            shows_messages: true,
            downstream: None,
            corridor: None,
            axis: None,
            regions: Regions::default(),
        };
        let (mut server, mut client) = (0, 0);
        for node in &view.nodes {
            let spot = if node.family == Family::Client {
                client += 1;
                layout.client(client - 1, clients)
            } else {
                server += 1;
                let at = if layout.grid {
                    layout.in_grid(server - 1)
                } else {
                    layout.on_ring(server - 1, radius)
                };
                let outline = match node.family {
                    Family::Store => Outline::Store,
                    _ if detail == Detail::Dot => Outline::Square,
                    _ => Outline::Circle,
                };
                let r = if node.family == Family::Learns { r * 0.65 } else { r };
                // The track of a timer keeps clear of a square's corners.
                let gap = if outline == Outline::Store { r * 0.42 } else { gap };
                Spot { at, r, gap, server: true, outline }
            };
            layout.spots.push(spot);
        }
        layout.settle(view);
        layout
    }

    /// A layout for a figure, which has already positioned its nodes.
    pub fn of_figure(shape: Shape, size: Size, spots: Vec<Spot>) -> Layout {
        let servers = spots.iter().filter(|spot| spot.server).count();
        Layout {
            shape,
            ring: size,
            rack: Size { width: 0.0, height: 0.0 },
            center: (size.width / 2.0, size.height / 2.0),
            floor: size.height,
            area: [0.0, 0.0, size.width, size.height],
            spots,
            servers,
            voters: servers,
            detail: Detail::Full,
            grid: false,
            numbers_messages: false,
            shows_messages: false,
            downstream: None,
            corridor: None,
            axis: None,
            regions: Regions::default(),
        }
    }

    /// Adjusts the default positions for dragged nodes and for the current partition.
    pub fn settle(&mut self, view: &StageView) {
        if !view.moved.is_empty() {
            self.apply_drags(&view.moved);
        }
        if view.groups.len() >= 2 && !walls::one_wall_suffices(view, self) {
            regions::arrange(self, view);
        }
    }

    /// The point in the drawing to which the user has dragged a node.
    pub fn point_of(&self, place: &MovedNode) -> Point {
        let (x, y) = (f64::from(place.x) / 1000.0, f64::from(place.y) / 1000.0);
        (x * self.ring.width, y * self.ring.height)
    }

    /// Moves nodes to where the user dragged them, while keeping each node and its text inside the
    /// drawing and off the other nodes.
    fn apply_drags(&mut self, moved: &[MovedNode]) {
        let mut is_positioned = alloc::vec![true; self.spots.len()];
        for i in moved.iter().map(|place| usize::from(place.node)) {
            if let Some(is_positioned) = is_positioned.get_mut(i) {
                *is_positioned = false;
            }
        }
        for place in moved {
            let i = usize::from(place.node);
            if i >= self.spots.len() {
                continue;
            }
            let inside = self.room(i);
            let wanted = inside_of(self.point_of(place), inside);
            self.spots[i].at = inside_of(self.beside(i, wanted, &is_positioned), inside);
            is_positioned[i] = true;
        }
    }

    /// The bounds for the centre of node `i`: left, top, right, bottom.
    fn room(&self, i: usize) -> [f64; 4] {
        let Spot { at, r, server, .. } = self.spots[i];
        let outer = self.spots[i].outer();
        let [left, top, right, bottom] = if server {
            [outer; 4]
        } else {
            let [x0, y0, x1, y1] = client_area(self, i);
            [at.0 - x0, at.1 - y0, (x1 - at.0).min(r + 36.0), y1 - at.1]
        };
        let [x0, y0, x1, y1] = self.area;
        [x0 + left + 2.0, y0 + top + 2.0, x1 - right - 2.0, y1 - bottom - 2.0]
    }

    /// Returns `wanted`, pushed away from any already positioned node that it would overlap.
    fn beside(&self, i: usize, wanted: Point, is_positioned: &[bool]) -> Point {
        let outer = self.spots[i].outer();
        let mut at = wanted;
        // Moving off one node may move it onto another, so repeat a few times.
        for _ in 0..4 {
            for (k, other) in self.spots.iter().enumerate() {
                let apart = outer + other.outer() + NODE_GAP;
                if k != i && is_positioned[k] && distance(at, other.at) < apart {
                    at = moved_by(other.at, direction(other.at, at), apart);
                }
            }
        }
        at
    }

    /// The first server is at twelve o'clock and the rest follow clockwise. A lone server is
    /// centred.
    fn on_ring(&self, i: usize, radius: f64) -> Point {
        if self.servers == 1 {
            return self.center;
        }
        around(self.center, radius, i as f64 / self.servers as f64)
    }

    /// Fills the grid row by row, spaced to use all the width to the right of the clients.
    fn in_grid(&self, i: usize) -> Point {
        let left = if self.shape == Shape::Wide { 112.0 } else { 74.0 };
        let (width, height) = (self.ring.width - left - 16.0, self.floor - 16.0);
        let mut columns = 1;
        // Find the fewest columns for which enough square cells fit in the height.
        while columns * ((columns as f64 * height / width) as usize) < self.servers {
            columns += 1;
        }
        let pitch = width / columns as f64;
        let (column, row) = (i % columns, i / columns);
        (left + (column as f64 + 0.5) * pitch, 8.0 + (row as f64 + 0.5) * pitch)
    }

    /// Clients form a column on the left, starting at the bottom. They shrink as their number
    /// grows.
    fn client(&self, i: usize, clients: usize) -> Spot {
        let wide = self.shape == Shape::Wide;
        let (x, half) = if wide { (54.0, 20.0) } else { (34.0, 18.0) };
        let (bottom, top) = match (wide, clients) {
            (true, ..=3) => (338.0, 94.0),
            (true, _) => (338.0, 38.0),
            (false, _) => (242.0, 34.0),
        };
        let step = if clients > 1 { (bottom - top) / (clients - 1) as f64 } else { 0.0 };
        let (at, half) = if clients <= 4 {
            ((x, bottom - i as f64 * step), half)
        } else if clients <= 9 {
            ((x - 8.0, bottom - i as f64 * step), if wide { 14.0 } else { 11.0 })
        } else {
            // Columns of small squares, from the bottom left.
            let pitch = 16.0;
            let column = clients.div_ceil(((bottom - top) / pitch) as usize + 1).min(clients);
            let row = i / column;
            ((22.0 + (i % column) as f64 * pitch, bottom - row as f64 * pitch), 5.0)
        };
        Spot { at, r: half, gap: 0.0, server: false, outline: Outline::Square }
    }

    /// A message's offset from the line between two nodes, and its gap to their outlines, in px.
    pub fn lane(&self) -> (f64, f64) {
        match self.detail {
            Detail::Full | Detail::Short => (11.0, 8.0),
            Detail::Beside => (5.0, 5.0),
            _ => (4.0, 3.0),
        }
    }
}
