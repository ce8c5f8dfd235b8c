//! Routes and draws the arrows that a figure has between its parts.

use super::demands::pitch;
use super::geometry::{Extent, Path};
use super::level::Level;
use super::router::{Port, Request, Route, route, straight};
use super::scene::Scene;
use super::words::{colour_class, draw_label, label_size};
use crate::diagram::ink::Ink;
use crate::pen::Pen;
use crate::plane::{direction, distance, moved, right_of};
use alloc::format;
use alloc::vec::Vec;
use happens_before_sim::diagram::figure::Connector;
use happens_before_sim::diagram::{Chip, Fill};

/// The most arrows that are drawn. After the first `ROUTED_MAX`, they are simply straight.
pub const ARROWS_MAX: usize = 240;
const ROUTED_MAX: usize = 48;
const BEND_RADIUS: f64 = 14.0;

pub struct Arrow<'a> {
    pub connector: &'a Connector,
    pub ends: [usize; 2],
    pub route: Route,
}

/// How a line is drawn.
#[derive(Clone, Copy)]
pub struct Stroke {
    pub width: f64,
    /// Extra CSS classes, each preceded by a space.
    pub class: &'static str,
    /// Whether it has a head at its start and at its end.
    pub heads: [bool; 2],
}

impl<'a> Scene<'a> {
    pub(super) fn route_arrows(&mut self) {
        let level = self.arranged.level;
        let mut joined: Vec<(&Connector, [Port; 2])> = Vec::new();
        for connector in self.diagram.figure.arrows.iter().take(ARROWS_MAX) {
            let ends = [&connector.from, &connector.to].map(|name| self.port_named(name));
            match ends {
                [Some(from), Some(to)] if from.core != to.core => {
                    joined.push((connector, [from, to]))
                }
                _ => {
                    [&connector.from, &connector.to].into_iter().for_each(|it| self.check_name(it))
                }
            }
        }
        let mut routed = 0;
        for (number, &(connector, ports)) in joined.iter().enumerate() {
            let label = label_size(level, &connector.label);
            let is_parallel = |other: &[Port; 2]| {
                let (cores, own) = (other.map(|it| it.core), ports.map(|it| it.core));
                cores == own || cores == [own[1], own[0]]
            };
            // Parallel arrows lie side by side in order, centred on the line between their parts.
            let offset: Extent = [0, 1].map(|axis| {
                let others = joined.iter().enumerate().filter(|(_, it)| is_parallel(&it.1));
                let half = |(other, (it, _)): (usize, &(&Connector, _))| {
                    let side = f64::from(number.cmp(&other) as i8);
                    side * pitch(label_size(level, &it.label), axis) / 2.0
                };
                others.map(half).sum()
            });
            routed += usize::from(!connector.is_straight);
            let route = if connector.is_straight || routed > ROUTED_MAX {
                Route { path: straight(ports, 0.0), label: None }
            } else {
                route(&self.tree, &self.space, &Request { ports, label, offset })
            };
            self.space.add_path(&route.path);
            route.label.into_iter().for_each(|area| self.space.add_label(area));
            self.arrows.push(Arrow { connector, ends: ports.map(|port| port.part), route });
        }
        for arrow in self.arrows.iter_mut().filter(|arrow| arrow.route.label.is_none()) {
            let Chip { text, .. } = &arrow.connector.label;
            if text.is_empty() {
                continue;
            }
            let place =
                self.space.on_path(&arrow.route.path, label_size(level, &arrow.connector.label));
            arrow.route.label = place.map(|(area, _)| area);
            match arrow.route.label {
                Some(area) => self.space.add_label(area),
                None => self.problems.push(format!("The label “{text}” has no room.")),
            }
        }
    }

    pub(super) fn draw_arrows(&self, ink: &mut Ink) {
        for Arrow { connector, route, .. } in &self.arrows {
            let Connector { label, weight, is_line, is_mutual, .. } = connector;
            let class = match label.fill {
                Fill::Pending => " hb-dashed",
                Fill::Faulty => " hb-dotted",
                _ => "",
            };
            let width = 1.5 + f64::from(*weight.min(&8)) + if label.is_wrong { 0.8 } else { 0.0 };
            let is_faint = label.colour == 0 && *weight == 0 && !label.is_wrong;
            let colour = if is_faint { "hb-e0" } else { colour_class(label) };
            let heads = [*is_mutual, !is_line];
            draw_path(ink, &route.path, colour, Stroke { width, class, heads });
        }
    }

    pub(super) fn draw_arrow_labels(&self, ink: &mut Ink, level: Level) {
        for arrow in &self.arrows {
            if let Some(area) = arrow.route.label {
                draw_label(ink, level, &arrow.connector.label, area);
            }
        }
    }
}

/// Draws a path with rounded bends.
pub fn draw_path(ink: &mut Ink, path: &Path, colour: &str, Stroke { width, class, heads }: Stroke) {
    let length = path.length();
    let head = (7.0 + width * 1.4).min(length * 0.6);
    let [before, after] = heads.map(|has_head| if has_head { head * 0.8 } else { 0.0 });
    let line = path.piece(before, (length - after).max(before));
    let mut data = Pen::default();
    data.raw("M").point(line.start());
    for bend in line.0.windows(3) {
        let radius =
            BEND_RADIUS.min(distance(bend[0], bend[1]).min(distance(bend[1], bend[2])) / 2.0);
        data.raw("L").point(moved(bend[1], direction(bend[1], bend[0]), radius)).raw("Q");
        data.point(bend[1]).raw(" ").point(moved(bend[1], direction(bend[1], bend[2]), radius));
    }
    data.raw("L").point(line.end());
    ink.pen.open("g", colour).raw(">").open("path", &["hb-wire", class].concat());
    ink.pen.attribute("stroke-width", width).raw(" d=\"").raw(&data.out).raw("\"/>");
    let tips = [(path.start(), line.start()), (path.end(), line.end())];
    for ((tip, base), _) in tips.into_iter().zip(heads).filter(|(_, has_head)| *has_head) {
        let back = direction(tip, base);
        let wing = |side: f64| moved(moved(tip, back, head), right_of(back), side * head * 0.48);
        let data = Pen::default().stroke(wing(1.0), tip).raw("L").point(wing(-1.0)).raw("Z").take();
        ink.pen.path("hb-fl", &data);
    }
    ink.pen.raw("</g>");
}
