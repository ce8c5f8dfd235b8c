//! The network in a figure: links and their faults.

use super::arrows::{Stroke, draw_path};
use super::geometry::Path;
use super::router::{Port, Request, Route, route, straight};
use super::scene::Scene;
use super::space::THROUGH_TEXT;
use super::tree::joined;
use super::words::{draw_label, label_size};
use crate::diagram::ink::Ink;
use crate::place::Area;
use crate::plane::{Point, middle};
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::diagram::Chip;

/// Limits on the healthy and faulty links that are drawn, since more would obscure the figure.
const LINKS_MAX: usize = 24;
const FAULTY_LINKS_MAX: usize = 12;

pub struct Link {
    pub nodes: [usize; 2],
    pub path: Path,
    /// `None` if one of the figure's arrows already represents the link.
    stroke: Option<Stroke>,
}

#[derive(Default)]
pub struct Network {
    pub links: Vec<Link>,
    labels: Vec<(Chip, Area)>,
}

impl Scene<'_> {
    pub(super) fn add_network_label(
        &mut self,
        chip: Chip,
        centres: impl Iterator<Item = (Point, f64)>,
    ) {
        if let Some((area, _)) = self.space.best(label_size(self.arranged.level, &chip), centres) {
            self.space.add_label(area);
            self.network.labels.push((chip, area));
        }
    }

    /// Describes the faults of the link from one node to another.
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

    /// The ports of two nodes, or `None` if they are lane heads of one panel, which get no link.
    fn ports_of(&self, nodes: [usize; 2]) -> Option<[Port; 2]> {
        let [from, to] = nodes.map(|node| self.port_of(node));
        from.zip(to).filter(|(from, to)| from.part != to.part).map(Into::into)
    }

    pub(super) fn draw_links(&self, ink: &mut Ink) {
        for link in &self.network.links {
            link.stroke.into_iter().for_each(|stroke| draw_path(ink, &link.path, "hb-e0", stroke));
        }
    }

    pub(super) fn draw_network_labels(&self, ink: &mut Ink) {
        for (chip, area) in &self.network.labels {
            draw_label(ink, self.arranged.level, chip, *area);
        }
    }
}

impl Link {
    /// The quadratic curve through its ends and its middle, for hit testing.
    pub fn curve(&self) -> [Point; 3] {
        let (from, to) = (self.path.start(), self.path.end());
        let (half_way, chord) = (self.path.at(self.path.length() / 2.0).0, middle(from, to));
        [from, (2.0 * half_way.0 - chord.0, 2.0 * half_way.1 - chord.1), to]
    }
}
