//! Draws the calls of a service map as bands whose width shows their rate, and labels them.

use super::plan::Plan;
use super::route::{Gate, Route, Router, controls};
use crate::diagram::figure::geometry::{Path, crossing, grown, mid, on_axis, union};
use crate::diagram::figure::paint::rect;
use crate::diagram::ink::{Ink, around, centre};
use crate::diagram::text::{Style, count};
use crate::pen::{Anchor, Pen};
use crate::place::{Area, meet};
use crate::plane::{Point, direction, moved, right_of};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_sim::diagram::{Fill, MapCall, ServiceMap};

/// In a map with more calls than this, bands are thinner, and only retries and faults get labels.
const LABELLED_MAX: usize = 32;
const LABEL_HEIGHT: f64 = 15.0;
/// Candidate positions for a label as fractions of a band's length, the best first.
const LABEL_SHARES: [f64; 7] = [0.5, 0.62, 0.38, 0.74, 0.26, 0.86, 0.14];

/// A call as it is drawn.
pub struct Band<'a> {
    pub call: &'a MapCall,
    pub path: Path,
    bounds: Area,
    route: Route,
    axis: usize,
    /// The widths of the first attempts and of the retries.
    widths: [f64; 2],
}

pub fn bands<'a>(map: &'a ServiceMap, plan: &Plan) -> Vec<Band<'a>> {
    let usual = map.calls.iter().map(|call| call.rate).fold(100, u64::max) as f64;
    let full = if map.calls.len() > LABELLED_MAX { 6.0 } else { 14.0 };
    let width = |rate: u64| match rate {
        0 => 0.0,
        _ => libm::round(full * libm::sqrt(rate as f64 / usual).min(1.4)).max(2.0),
    };
    let routed = map.calls.iter().zip(&plan.routes).filter(|(_, route)| route.0.len() > 1);
    let band = |(call, route): (&'a MapCall, &Route)| Band {
        call,
        path: route.flattened(),
        bounds: route.bounds(),
        route: route.clone(),
        axis: plan.axis,
        widths: match call.trouble.fill {
            Fill::Plain => [call.rate, call.retry_rate].map(width),
            _ => [0.0, width(call.retry_rate)],
        },
    };
    routed.map(band).collect()
}

fn cross_out(ink: &mut Ink, (x, y): Point) {
    let mut cross = Pen::default();
    for side in [-5.0, 5.0] {
        cross.stroke((x - 5.0, y + side), (x + 5.0, y - side));
    }
    ink.pen.circle("hb-fs", (x, y), 7.0).path("hb-si hb-thin", &cross.out);
}

impl Band<'_> {
    /// Its path data, shifted sideways.
    fn data(&self, shift: f64) -> String {
        let shift = [shift, -shift][self.axis];
        let at = |(point, heading): Gate| (moved(point, right_of(heading), shift), heading);
        let mut data = Pen::default();
        data.raw("M").point(at(self.route.0[0]).0);
        for &[one, next] in self.route.0.array_windows() {
            match controls(at(one), at(next)) {
                [b, c] if b == c => data.raw("L"),
                [b, c] => data.raw("C").point(b).raw(" ").point(c).raw(" "),
            }
            .point(at(next).0);
        }
        data.take()
    }

    pub fn middle(&self) -> Point {
        self.path.at(self.path.length() / 2.0).0
    }

    /// Whether its centre line passes through an area.
    pub fn crosses(&self, area: Area) -> bool {
        meet(&self.bounds, &area)
            && self.path.segments().any(|(a, b)| crossing(a, b, area).is_some())
    }

    fn half_width(&self) -> f64 {
        (self.widths[0] + self.widths[1]) / 2.0
    }

    pub fn draw(&self, ink: &mut Ink, is_highlighted: bool) {
        let ([first, retries], line) = (self.widths, self.data(0.0));
        ink.pen.path("hb-call hb-flow", &line);
        for (class, width, shift) in [
            ("hb-traffic hb-flow hb-e1", first, -retries / 2.0),
            ("hb-traffic hb-flow hb-e2", retries, first / 2.0),
        ] {
            if width > 0.0 {
                let data = if shift == 0.0 { &line } else { &self.data(shift) };
                ink.pen.open("path", class).attribute("stroke-width", width);
                ink.pen.raw(" d=\"").raw(data).raw("\"/>");
            }
        }
        match self.call.trouble.fill {
            Fill::Plain if first > 0.0 => {}
            Fill::Plain => _ = ink.pen.path("hb-lane", &line),
            _ => _ = ink.pen.path("hb-way hb-dashed", &line),
        }
        if is_highlighted {
            ink.pen.path("hb-glow", &line);
        }
        let (end, (x, y)) = self.route.0[self.route.0.len() - 1];
        ink.arrow_head(
            if first > 0.0 { "hb-fl hb-e1" } else { "hb-f3" },
            end,
            (0.85 * x, 0.85 * y),
        );
        if self.call.trouble.fill == Fill::Faulty {
            cross_out(ink, self.middle());
        }
    }

    /// Candidate areas for a label beside it, the best first. `side` is the preferred side.
    fn places(&self, width: f64, side: f64, shares: &[f64]) -> impl Iterator<Item = Area> {
        let length = self.path.length();
        [side, -side].into_iter().flat_map(move |side| {
            shares.iter().map(move |share| {
                let (at, heading) = self.path.at(length * share);
                let normal = right_of(heading);
                let reach = (normal.0.abs() * width + normal.1.abs() * LABEL_HEIGHT) / 2.0;
                let away = (reach + self.half_width() + 4.0) * [side, -side][self.axis];
                around(moved(at, normal, away), width, LABEL_HEIGHT)
            })
        })
    }
}

/// The labels for a call's fault, retries and rate, each in a full and a brief form. Some may be
/// empty.
pub fn labels(call: &MapCall) -> [[String; 2]; 3] {
    let rate = |rate: u64, noun: &str| match rate {
        0 => Default::default(),
        _ => [noun, ""].map(|noun| [format!("{} {noun}", count(rate)).trim_end(), "/s"].concat()),
    };
    let flowing = if call.trouble.fill == Fill::Plain { call.rate } else { 0 };
    let trouble = [call.trouble.text.clone(), call.trouble.text.clone()];
    [trouble, rate(call.retry_rate, "retries"), rate(flowing, &call.noun)]
}

/// Writes the labels that have room, the most urgent first.
pub fn write_labels(ink: &mut Ink, bands: &[Band]) {
    let is_crowded = bands.len() > LABELLED_MAX;
    let texts: Vec<_> = bands.iter().map(|band| labels(band.call)).collect();
    let cuts = bands.iter().filter(|band| band.call.trouble.fill == Fill::Faulty);
    ink.taken.extend(cuts.map(|band| around(band.middle(), 10.0, 7.0)));
    let kinds = [("hb-fi", -1.0), ("hb-fl hb-e2", 1.0), ("hb-fl hb-e1", -1.0)];
    for (kind, (colour, side)) in kinds.into_iter().enumerate().take(3 - usize::from(is_crowded)) {
        let style = Style::SMALL_BOLD.coloured(colour);
        let labelled = bands.iter().zip(&texts).filter(|(_, texts)| !texts[kind][0].is_empty());
        for (band, texts) in labelled.take(LABELLED_MAX) {
            // A label must be nearer to its own band than to any other.
            let is_clear = |area: Area, by: f64| {
                let mut others = bands.iter().filter(|it| !core::ptr::eq(*it, band));
                is_crowded || !others.any(|it| it.crosses(grown(area, it.half_width() * 0.7 + by)))
            };
            let beside = |text: &str, shares: &[f64]| {
                band.places(style.width(text) + 2.0, side, shares).find(|it| {
                    let covers_own = band.crosses(grown(*it, band.half_width() * 0.7));
                    ink.is_free(*it) && is_clear(*it, 5.0) && (is_crowded || !covers_own)
                })
            };
            let on = |text: &str| {
                let centres = LABEL_SHARES.iter().map(|it| band.path.at(band.path.length() * it).0);
                centres
                    .map(|at| around(at, style.width(text) + 2.0, LABEL_HEIGHT))
                    .find(|it| ink.is_free(*it) && is_clear(*it, -4.0))
            };
            let over = |text: &str, shifts: &[f64]| {
                let centres = shifts
                    .iter()
                    .map(|it| moved(band.middle(), on_axis(band.axis, 0.0, side), *it));
                centres
                    .map(|at| around(at, style.width(text) + 2.0, LABEL_HEIGHT))
                    .find(|it| ink.is_free(*it))
            };
            let ([full, brief], middle) = (&texts[kind], &LABEL_SHARES[..3]);
            // A rate drops its noun if it is too long for its arrow. A fault or retry label keeps
            // its full text, and may move out past the cards.
            let is_urgent = kind < 2;
            let fits = is_urgent || band.axis == 1 || 2.0 * style.width(full) < band.path.length();
            let (near, far): (&[f64], &[f64]) = match is_urgent {
                true => (&[28.0, 20.0, 0.0, -16.0], &[0.0, 44.0, -44.0, 60.0, -60.0, 76.0, -76.0]),
                false => (&[], &[0.0]),
            };
            let whole = || beside(full, middle).or_else(|| on(full)).or_else(|| over(full, near));
            let found = fits.then(whole).flatten().map(|area| (full, area)).or_else(|| {
                let area = on(brief).or_else(|| beside(brief, &LABEL_SHARES));
                Some((brief, area.or_else(|| over(brief, far))?))
            });
            if let Some((text, area)) = found {
                ink.taken.push(area);
                rect(ink, "hb-plate", area, 4.0);
                ink.write(style, centre(area), Anchor::Middle, text);
            }
        }
    }
}

/// The line from a primary to its replicas. It goes around any cards between them.
pub fn replication(plan: &Plan, replica: usize) -> Path {
    let (axis, from, to) = (plan.axis, plan.cards[replica - 1], plan.cards[replica]);
    if from[axis] != to[axis] {
        let bounds = [0.0, 0.0, plan.size[0], plan.size[1]];
        let ends = plan.routes.iter().flat_map(|it| it.0.first().into_iter().chain(it.0.last()));
        let ports = ends.map(|gate| gate.0).collect();
        return Router { cards: &plan.cards, bounds, axis: 1 - axis, ports }
            .route(from, to)
            .flattened();
    }
    let between = plan.cards.iter().filter(|card| meet(card, &union(from, to)));
    if between.clone().count() > 2 {
        let beyond = between.map(|card| card[axis + 2]).fold(0.0, f64::max) + 15.0;
        let corners = [(from[axis + 2], from), (beyond, from), (beyond, to), (to[axis + 2], to)];
        return Path(corners.map(|(along, card)| on_axis(axis, along, mid(card, 1 - axis))).into());
    }
    let along = mid(from, axis).min(mid(to, axis));
    let sides = match from[1 - axis] < to[1 - axis] {
        true => [from[3 - axis], to[1 - axis]],
        false => [from[1 - axis], to[3 - axis]],
    };
    Path(sides.map(|across| on_axis(axis, along, across)).into())
}

pub fn draw_replication(ink: &mut Ink, path: &Path, is_cut: bool) {
    let mut line = Pen::default();
    for (index, point) in path.0.iter().enumerate() {
        line.raw(if index == 0 { "M" } else { "L" }).point(*point);
    }
    ink.pen.path(if is_cut { "hb-way hb-dashed" } else { "hb-way" }, &line.out);
    ink.arrow_head("hb-f3", path.end(), direction(path.0[path.0.len() - 2], path.end()));
    if is_cut {
        cross_out(ink, path.at(path.length() / 2.0).0);
    }
}
