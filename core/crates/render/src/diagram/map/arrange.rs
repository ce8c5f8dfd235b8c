//! The last step of the layout: moves cards to the positions that the design's author has given
//! them, and reroutes the calls whose layered routes no longer work.
//!
//! Cards never overlap. One without a position of its own gives way, or else the one that is
//! declared later. A region's border can still cover a card that was put between its own.

use super::plan::Plan;
use super::route::Router;
use super::spread::{REGION_HEADING, REGION_PADDING};
use crate::diagram::figure::geometry::{
    extent, grown, inset, kept_inside, on_axis, shifted, union,
};
use crate::diagram::ink::{around, centre};
use crate::place::{Area, meet};
use crate::plane::distance;
use alloc::vec;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::design::PLACE_MAX;
use happens_before_sim::diagram::{MapCall, ServiceMap};

/// A card is moved aside if it is nearer than this to another.
const GAP_MIN: f64 = 8.0;
/// The gap that a displaced card keeps, which has room for an arrow.
const GAP: f64 = 26.0;

/// The free area nearest to `wanted`, or failing that, one below all the obstacles.
fn nearest_free(wanted: Area, obstacles: &[Area], bounds: Area) -> Area {
    let is_free = |area: &Area| !obstacles.iter().any(|it| meet(&grown(*it, GAP_MIN), area));
    if is_free(&wanted) {
        return wanted;
    }
    let beside = obstacles.iter().flat_map(|obstacle| {
        let [left, top, right, bottom] = grown(*obstacle, GAP);
        let sideways = [left - wanted[2], right - wanted[0]].map(|by| (by, 0.0));
        sideways.into_iter().chain([top - wanted[3], bottom - wanted[1]].map(|by| (0.0, by)))
    });
    let away = |area: &Area| distance(centre(*area), centre(wanted));
    let free = beside.map(|by| kept_inside(shifted(wanted, by), bounds)).filter(is_free);
    free.min_by(|a, b| away(a).total_cmp(&away(b))).unwrap_or_else(|| {
        let bottom = obstacles.iter().map(|it| it[3]).fold(0.0, f64::max);
        shifted(wanted, (0.0, bottom + GAP + REGION_HEADING - wanted[1]))
    })
}

impl Plan {
    pub fn arrange(&mut self, map: &ServiceMap) {
        let before = self.cards.clone();
        if map.cards.iter().any(|card| card.place.is_some()) {
            self.move_cards(map);
        }
        let is_moved = |card: usize| self.cards[card] != before[card];
        let moved: Vec<Area> =
            (0..before.len()).filter(|&it| is_moved(it)).map(|it| self.cards[it]).collect();
        let (mut ports, mut open) = (Vec::new(), Vec::new());
        for (index, (call, route)) in map.calls.iter().zip(&self.routes).enumerate() {
            // A backward call would overlap the forward call between the same two cards.
            let is_opposite = |it: &MapCall| (it.from, it.to) == (call.to, call.from);
            let covers = |heading: (f64, f64)| {
                heading.0 + heading.1 < 0.0 && map.calls.iter().any(is_opposite)
            };
            match route.0[..] {
                [first, .., last]
                    if !is_moved(call.from)
                        && !is_moved(call.to)
                        && !covers(first.1)
                        && (moved.is_empty() || route.crossed(&moved).is_empty()) =>
                {
                    ports.extend([first.0, last.0]);
                }
                _ => open.push(index),
            }
        }
        let bounds = grown([0.0, 0.0, self.size[0], self.size[1]], 6.0);
        let mut router = Router { cards: &self.cards, bounds, axis: self.axis, ports };
        for index in open {
            let call = &map.calls[index];
            self.routes[index] = router.route(self.cards[call.from], self.cards[call.to]);
        }
    }

    /// Places the cards that have a fixed position first, then moves the others out of their way.
    /// Each region's border follows its cards.
    fn move_cards(&mut self, map: &ServiceMap) {
        let border = [REGION_PADDING, REGION_HEADING, REGION_PADDING, REGION_PADDING];
        let mut order: Vec<usize> = (0..map.cards.len()).collect();
        order.order_by_key(|&it| {
            let card = &map.cards[it];
            usize::from(card.place.is_none()) * (1 + card.region.unwrap_or(map.regions.len()))
        });
        let (mut settled, mut regions) = (Vec::new(), vec![None; map.regions.len()]);
        for index in order {
            let (card, mut area) = (&map.cards[index], self.cards[index]);
            let own_border = if card.region.is_some() { border } else { [0.0; 4] };
            let bounds = inset([0.0, 0.0, self.frame[0], self.frame[1]], own_border);
            let mut obstacles = settled.clone();
            if let Some((along, across)) = card.place {
                let shares = on_axis(self.axis, along.into(), across.into());
                let [x, y] = self.frame.map(|length| length / f64::from(PLACE_MAX));
                let [width, height] = extent(area);
                let wanted =
                    kept_inside(around((x * shares.0, y * shares.1), width, height), bounds);
                area = shifted(
                    [0.0, 0.0, width, height],
                    (libm::round(wanted[0]), libm::round(wanted[1])),
                );
            } else {
                let others = regions.iter().enumerate().filter(|(it, _)| Some(*it) != card.region);
                obstacles.extend(others.filter_map(|(_, area)| *area));
            }
            area = nearest_free(area, &obstacles, bounds);
            let bordered = inset(area, own_border.map(|it| -it));
            if let Some(region) = card.region.map(|it| &mut regions[it]) {
                *region = Some(union(region.unwrap_or(bordered), bordered));
            }
            self.size[1] = self.size[1].max(bordered[3]);
            self.cards[index] = area;
            settled.push(area);
        }
        self.regions = regions;
    }
}
