//! Draws a graph, with its vertices in a ring, or in a row if the area is too short for one.

use super::ink::{Ink, centre, chip_width};
use super::text::Style;
use crate::pen::{Anchor, Pen};
use crate::place::Area;
use crate::plane::{Point, direction, middle, moved, right_of};
use crate::{epoch_class, route};
use alloc::vec::Vec;
use happens_before_sim::diagram::{Edge, Fill, Graph};

/// More vertices than this are not drawn.
const VERTICES_MAX: usize = 12;
const VERTEX: f64 = 26.0;

pub(super) fn draw(ink: &mut Ink, graph: &Graph, area: Area) {
    let vertices = &graph.vertices[..graph.vertices.len().min(VERTICES_MAX)];
    let zoom = ((area[3] - area[1]) / 180.0).min((area[2] - area[0]) / 400.0).clamp(1.0, 4.0 / 3.0);
    let height = VERTEX * zoom * zoom;
    let width = |chip| (chip_width(chip).max(VERTEX) + 6.0) * zoom;
    let widest = vertices.iter().map(width).fold(VERTEX, f64::max);
    let (x, y) = centre(area);
    let upright = (area[3] - area[1] - height) / 2.0 - 2.0;
    let radii = (((area[2] - area[0] - widest) / 2.0).min((upright * 1.6).max(130.0)), upright);
    let is_row = vertices.len() > 2 && 2.0 * radii.1 < VERTEX + 6.0;
    let place = |(number, chip)| {
        let (sin, cos) =
            libm::sincos(core::f64::consts::TAU * number as f64 / vertices.len() as f64);
        let at = match vertices.len() {
            1 => (x, y),
            count if is_row => {
                (area[0] + (area[2] - area[0]) * (number as f64 + 0.5) / count as f64, y)
            }
            _ => (x - radii.0 * cos, y - radii.1 * sin),
        };
        ink.claim(&[at], width(chip), height)
    };
    let boxes: Vec<Option<Area>> = vertices.iter().enumerate().map(place).collect();
    let mut labels = Vec::new();
    for edge in &graph.edges {
        let (Some(Some(from)), Some(Some(to))) = (boxes.get(edge.from), boxes.get(edge.to)) else {
            continue;
        };
        let has_reverse = graph.edges.iter().any(|it| (it.from, it.to) == (edge.to, edge.from));
        let bow = match edge.from.abs_diff(edge.to) {
            2.. if is_row => 48.0,
            _ if has_reverse || is_row => radii.1.clamp(36.0, 56.0 * zoom * zoom),
            _ => 0.0,
        };
        labels.push((&edge.label, self::edge(ink, edge, *from, *to, bow)));
    }
    for (chip, area) in vertices.iter().zip(boxes) {
        area.into_iter().for_each(|area| ink.scaled_chip(chip, area, zoom));
    }
    for (label, curve) in labels.into_iter().filter(|(label, _)| !label.text.is_empty()) {
        let style = if label.is_wrong { Style::BAD } else { Style::NOTE }.scaled(zoom);
        let centres = [0.5, 0.35, 0.65].map(|share| route::point_at(&curve, share));
        if let Some(area) = ink.claim(&centres, style.width(&label.text) + 6.0, 15.0 * zoom) {
            ink.chips.push((label.clone(), area));
            ink.pen.rect("hb-fs", centre(area), (area[2] - area[0], 15.0 * zoom), 3.0);
            ink.write(style, centre(area), Anchor::Middle, &label.text);
        }
    }
}

fn edge(ink: &mut Ink, edge: &Edge, from: Area, to: Area, bow: f64) -> route::Curve {
    let (start, end) = (centre(from), centre(to));
    let control = moved(middle(start, end), right_of(direction(start, end)), -bow);
    let rim = |area: Area| -> Point {
        let along = direction(centre(area), control);
        let across = (area[2] - area[0]) / 2.0 / along.0.abs().max(1e-6);
        let reach = across.min((area[3] - area[1]) / 2.0 / along.1.abs().max(1e-6));
        moved(centre(area), along, reach.min(200.0) + 3.0)
    };
    let curve = [rim(from), control, rim(to)];
    let (line, head) = match (edge.label.is_wrong, edge.is_marked) {
        (true, _) => ("hb-arrow", "hb-fb"),
        (_, true) => ("hb-edge hb-marked", "hb-fl"),
        _ => ("hb-edge", "hb-fl"),
    };
    let dashes = if edge.label.fill == Fill::Pending { " hb-dashed" } else { "" };
    let colour = if edge.label.colour == 0 { "hb-ei" } else { epoch_class(edge.label.colour) };
    let mut data = Pen::default();
    data.raw("M").point(curve[0]).raw("Q").point(control).raw(" ").point(curve[2]);
    ink.pen.open("g", colour).raw(">").path(&[line, dashes].concat(), &data.out);
    let (along, size) = (direction(control, curve[2]), ((to[3] - to[1]) / VERTEX).min(1.5));
    ink.arrow_head(head, curve[2], (along.0 * size, along.1 * size));
    ink.pen.raw("</g>");
    curve
}
