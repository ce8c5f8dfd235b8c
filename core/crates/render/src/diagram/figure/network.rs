//! The network in a figure: links, their faults, and partitions.

use super::arrows::{Stroke, draw_path};
use super::geometry::{Path, extent, grown, mid, on_axis, union};
use super::router::{Port, Request, Route, route, straight};
use super::scene::Scene;
use super::space::THROUGH_TEXT;
use super::tree::{ROOT, joined};
use super::words::{draw_label, label_size};
use crate::declare::Family;
use crate::diagram::ink::{Ink, centre};
use crate::place::Area;
use crate::plane::{Point, clipped, direction, middle, moved, right_of};
use crate::walls;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::diagram::Chip;

/// More links at rest than this would be a grey veil, and more faulty ones would hide the figure.
const LINKS_MAX: usize = 24;
const FAULTY_LINKS_MAX: usize = 12;
const WALL_HALF: f64 = 5.0;
/// With more nodes than this, they get no tags that name their sides.
const TAGGED_NODES_MAX: usize = 30;

pub struct Link {
    pub nodes: [usize; 2],
    pub path: Path,
    /// None if an arrow of the figure stands for it.
    stroke: Option<Stroke>,
}

#[derive(Default)]
pub struct Network {
    pub links: Vec<Link>,
    walls: Vec<(Point, Point)>,
    /// The only wall separates all nodes, so its ends can be dragged.
    is_one_wall: bool,
    labels: Vec<(Chip, Area)>,
}

impl Scene<'_> {
    fn side_of(&self, node: usize) -> Option<usize> {
        self.view.groups.iter().position(|side| side.contains(&(node as u16)))
    }

    fn add_network_label(&mut self, chip: Chip, centres: impl Iterator<Item = (Point, f64)>) {
        if let Some((area, _)) = self.space.best(label_size(self.arranged.level, &chip), centres) {
            self.space.add_label(area);
            self.network.labels.push((chip, area));
        }
    }

    /// Draws one wall if that separates the sides. Otherwise there is a wall between each two
    /// neighbours on different sides, and each node has a tag with its side.
    pub(super) fn place_partition(&mut self) {
        let areas = |side: &Vec<u16>| -> Vec<Area> {
            let own = side.iter().filter(|&&node| {
                self.tree.of_node.get(usize::from(node)).is_some_and(Option::is_some)
            });
            own.filter_map(|&node| Some(self.port_of(node.into())?.area)).collect()
        };
        let sides: Vec<Vec<Area>> = self.view.groups.iter().map(areas).collect();
        if sides.iter().filter(|side| !side.is_empty()).count() < 2 {
            return;
        }
        if let [first, second] = &sides[..]
            && let Some((from, to)) = [22.0, 4.0]
                .into_iter()
                .find_map(|overhang| self.wall_between(first, second, overhang))
        {
            (self.network.walls, self.network.is_one_wall) = (alloc::vec![(from, to)], true);
            self.space.add_path(&Path(alloc::vec![from, to]));
            (0..2).for_each(|side| self.count_side(side, centre(sides[side][0]), from, to));
            return;
        }
        self.place_short_walls();
        for node in (0..self.view.nodes.len()).filter(|_| self.view.nodes.len() <= TAGGED_NODES_MAX)
        {
            let Some((side, port)) = self.side_of(node).zip(self.port_of(node)) else { continue };
            let tag = Chip::faulty(format_args!("side {}", side + 1));
            let (size, area) = (label_size(self.arranged.level, &tag), port.area);
            let sides = [(1, -1.0), (0, 1.0), (1, 1.0), (0, -1.0)].into_iter().zip(0..);
            let centres = sides.map(|((axis, sign), rank): ((usize, f64), i32)| {
                let along =
                    mid(area, axis) + sign * ((extent(area)[axis] + size[axis]) / 2.0 + 2.5);
                (on_axis(axis, along, mid(port.core, 1 - axis)), f64::from(rank))
            });
            self.add_network_label(tag, centres);
        }
    }

    /// A straight wall between two sets of areas that runs through no text, and reaches so far
    /// beyond them.
    fn wall_between(
        &self,
        first: &[Area],
        second: &[Area],
        overhang: f64,
    ) -> Option<(Point, Point)> {
        let [a, b] = [first, second].map(|areas| areas.iter().copied().fold(areas[0], union));
        let all = grown(union(a, b), overhang);
        let bounds = grown(self.space.bounds, -9.0);
        let all = [
            all[0].max(bounds[0]),
            all[1].max(bounds[1]),
            all[2].min(bounds[2]),
            all[3].min(bounds[3]),
        ];
        let mut walls = Vec::new();
        for axis in [0, 1] {
            let (from, to) = (a[axis + 2].min(b[axis + 2]), a[axis].max(b[axis]));
            for share in [0.5, 0.3, 0.7, 0.15, 0.85].into_iter().filter(|_| to - from >= 12.0) {
                let at = from + (to - from) * share;
                walls.push((on_axis(axis, at, all[1 - axis]), on_axis(axis, at, all[3 - axis])));
            }
        }
        let corners = |areas: &[Area]| -> Vec<Point> {
            areas.iter().flat_map(|&[l, t, r, b]| [(l, t), (r, t), (r, b), (l, b)]).collect()
        };
        let slanted =
            walls::separate(&corners(first), &corners(second)).filter(|it| it.margin >= 4.0);
        walls.extend(slanted.map(|wall| clipped(wall.at, right_of(wall.normal), all)));
        let cost = |&(from, to): &(Point, Point)| {
            self.space.cost_of_line(&self.tree, [ROOT; 2], from, to, THROUGH_TEXT)
        };
        walls.into_iter().find(|wall| cost(wall) < THROUGH_TEXT)
    }

    /// The part of a message's path before the wall that stops it, if one does.
    pub(super) fn before_wall(&self, [from, to]: [u16; 2], path: &Path) -> Option<Path> {
        self.side_of(from.into()).zip(self.side_of(to.into())).filter(|(a, b)| a != b)?;
        let mut walls = self.network.walls.iter();
        let along = walls.find_map(|&(start, end)| path.meets(start, end))?;
        Some(path.piece(0.0, (along - WALL_HALF).max(1.0)))
    }

    /// Writes how many servers are on one side, beside an end of the wall.
    fn count_side(&mut self, side: usize, inside: Point, from: Point, to: Point) {
        let is_voter =
            |node: &usize| !matches!(self.view.nodes[*node].family, Family::Client | Family::Store);
        let voters = || (0..self.view.nodes.len()).filter(is_voter);
        let (own, all) =
            (voters().filter(|&node| self.side_of(node) == Some(side)).count(), voters().count());
        if all < 3 {
            return;
        }
        let chip = Chip::plain(format_args!("{own} of {all}"));
        let (size, along) = (label_size(self.arranged.level, &chip), direction(from, to));
        let (x, y) = right_of(along);
        let sign = ((inside.0 - from.0) * x + (inside.1 - from.1) * y).signum();
        let away = (size[0] * x.abs() + size[1] * y.abs()) / 2.0 + WALL_HALF + 5.0;
        let steps = (0..24).map(|step| 14.0 + 22.0 * f64::from(step));
        let steps = steps.take_while(|&step| step < crate::plane::distance(from, to));
        self.add_network_label(
            chip,
            steps.map(|step| (moved(moved(from, along, step), (x, y), sign * away), step / 20.0)),
        );
    }

    fn place_short_walls(&mut self) {
        for own in
            self.arranged.measures.iter().filter(|own| own.tracks.is_one_line() && !own.is_ring)
        {
            for pair in own.shown.windows(2) {
                let sides = self.tree.items[pair[0]].side.zip(self.tree.items[pair[1]].side);
                if sides.is_some_and(|(a, b)| a != b) {
                    let ([a, b], axis) =
                        ([0, 1].map(|it| self.arranged.places[pair[it]].area), own.tracks.axis);
                    let (at, both) = ((a[axis + 2] + b[axis]) / 2.0, union(a, b));
                    let wall =
                        (on_axis(axis, at, both[1 - axis]), on_axis(axis, at, both[3 - axis]));
                    self.network.walls.push(wall);
                }
            }
        }
    }

    /// What is wrong with the link from one node to another.
    fn link_fault(&self, from: usize, to: usize) -> String {
        let (view, link) = (self.view, (from as u16, to as u16));
        let setting =
            view.laws.iter().find(|it| (it.from, it.to) == link).map_or("", |it| &it.words);
        let word = |links: &[(u16, u16)], word| if links.contains(&link) { word } else { "" };
        joined([word(&view.cuts, "cut"), word(&view.clogs, "clogged"), setting])
    }

    pub(super) fn place_links(&mut self) {
        let mut faulty: Vec<[usize; 2]> = Vec::new();
        for (from, to) in crate::stage::marked(self.view) {
            let is_mutual = self.link_fault(from, to) == self.link_fault(to, from);
            let is_known =
                faulty.contains(&[from, to]) || is_mutual && faulty.contains(&[to, from]);
            if is_known || faulty.len() >= FAULTY_LINKS_MAX {
                continue;
            }
            faulty.push([from, to]);
            let Some(ports) = self.ports_of([from, to]) else { continue };
            let chip = Chip::faulty(self.link_fault(from, to));
            let label = label_size(self.arranged.level, &chip);
            let Route { path, label } =
                route(&self.tree, &self.space, &Request { ports, label, offset: [0.0; 2] });
            self.space.add_path(&path);
            label.into_iter().for_each(|area| self.space.add_label(area));
            self.network.labels.extend(label.map(|area| (chip, area)));
            let stroke = Stroke { width: 1.6, class: " hb-dotted", heads: [false, !is_mutual] };
            self.network.links.push(Link { nodes: [from, to], path, stroke: Some(stroke) });
        }
        let carried = self.arrows.iter().flat_map(|arrow| {
            let own = arrow
                .connector
                .carries
                .iter()
                .take(1)
                .filter(|_| arrow.connector.carries.len() == 1);
            own.map(|&(a, b)| ([a, b].map(usize::from), Some(&arrow.route.path)))
        });
        let resting = self.diagram.links.iter().filter(|_| self.diagram.links.len() <= LINKS_MAX);
        let mut links = core::mem::take(&mut self.network.links);
        for ([a, b], path) in carried.chain(resting.map(|&(a, b)| ([a, b].map(usize::from), None)))
        {
            let is_split = self.side_of(a).zip(self.side_of(b)).is_some_and(|(a, b)| a != b);
            let is_known = links.iter().any(|it| it.nodes == [a, b] || it.nodes == [b, a]);
            let Some(ports) = self.ports_of([a, b]).filter(|_| !is_split && !is_known) else {
                continue;
            };
            let parts = ports.map(|port| port.part);
            let joins =
                self.arrows.iter().find(|it| it.ends == parts || it.ends == [parts[1], parts[0]]);
            let (path, stroke) = match path.or(joins.map(|arrow| &arrow.route.path)) {
                Some(path) => (path.clone(), None),
                None => (
                    straight(ports, 0.0),
                    Some(Stroke { width: 1.25, class: " hb-link", heads: [false; 2] }),
                ),
            };
            let cost = || {
                self.space.cost_of_line(&self.tree, parts, path.start(), path.end(), THROUGH_TEXT)
            };
            if stroke.is_none() || cost() < THROUGH_TEXT {
                links.push(Link { nodes: [a, b], path, stroke });
            }
        }
        self.network.links = links;
    }

    /// The parts of two nodes, unless both only head lanes, between which no link is drawn.
    fn ports_of(&self, nodes: [usize; 2]) -> Option<[Port; 2]> {
        let [from, to] = nodes.map(|node| self.port_of(node));
        from.zip(to).filter(|(from, to)| from.part != to.part).map(Into::into)
    }

    pub(super) fn draw_links(&self, ink: &mut Ink) {
        for link in &self.network.links {
            link.stroke.into_iter().for_each(|stroke| draw_path(ink, &link.path, "hb-e0", stroke));
        }
    }

    pub(super) fn draw_walls(&self, ink: &mut Ink) {
        for &(from, to) in &self.network.walls {
            walls::bar(&mut ink.pen, from, to, WALL_HALF);
            if self.network.is_one_wall {
                walls::grips(&mut ink.pen, from, to);
            }
        }
    }

    pub(super) fn draw_network_labels(&self, ink: &mut Ink) {
        for (chip, area) in &self.network.labels {
            draw_label(ink, self.arranged.level, chip, *area);
        }
    }
}

impl Link {
    /// The quadratic curve through its ends and its middle, for finding it under the pointer.
    pub fn curve(&self) -> [Point; 3] {
        let (from, to) = (self.path.start(), self.path.end());
        let (half_way, chord) = (self.path.at(self.path.length() / 2.0).0, middle(from, to));
        [from, (2.0 * half_way.0 - chord.0, 2.0 * half_way.1 - chord.1), to]
    }
}
