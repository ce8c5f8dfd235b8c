//! Chooses the direction and the size of cards that suit a room, and places cards, regions and
//! calls. It reads none of the run's metrics, so the layout does not change with them.

use super::cards::{self, Detail};
use super::layers::Layers;
use super::order::order;
use super::route::Route;
use super::spread::{REGION_HEADING, REGION_PADDING, spread};
use super::tallies::Counts;
use crate::diagram::figure::geometry::{Extent, extent, mid, on_axis};
use crate::place::Area;
use alloc::vec;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::ServiceMap;

/// The minimum and maximum gap between two layers, for each direction of flow.
const GAPS: [(f64, f64); 2] = [(22.0, 150.0), (30.0, 60.0)];
/// A gap of this width has room for a rate on an arrow.
const LABELLED_GAP: f64 = 54.0;
/// The maximum distance between the ends of two calls on one side of a card.
const PORT_PITCH: f64 = 24.0;

/// A map with more cards than this shows only their names and bars, unless it has room for all.
const WORDY_CARDS_MAX: usize = 30;

/// The positions of the cards, regions and calls.
pub struct Plan {
    /// The direction of flow: 0 is to the right, and 1 is downwards.
    pub axis: usize,
    pub detail: Detail,
    pub counts: Counts,
    /// The room, or more if the map does not fit.
    pub size: Extent,
    /// The size before any card was moved. The cards' fixed positions are fractions of it.
    pub frame: Extent,
    pub cards: Vec<Area>,
    pub regions: Vec<Option<Area>>,
    /// One for each call.
    pub routes: Vec<Route>,
}

fn area(axis: usize, along: [f64; 2], across: [f64; 2]) -> Area {
    let [from, to] = [0, 1].map(|end| on_axis(axis, along[end], across[end]));
    [from.0, from.1, to.0, to.1]
}

impl Plan {
    /// The most detailed plan that fits. If none does, the map grows downwards and scrolls.
    pub fn new(map: &ServiceMap, room: Extent, is_landscape: bool) -> Plan {
        let has_tallies = map.cards.iter().any(|card| !card.tallies.is_empty());
        let choices = &[Counts::BesideNames, Counts::BelowNames][..1 + usize::from(has_tallies)];
        let attempt = |axis, detail, share, limit: Extent| {
            let plan = |&counts| Plan::attempt(map, room, (axis, detail, counts, share), limit);
            choices
                .iter()
                .filter_map(plan)
                .filter(|it| it.size[0] <= limit[0] && it.size[1] <= limit[1])
                .min_by_key(|it| it.size[1] as u64)
        };
        let (tall, any) = ([room[0], f64::INFINITY], f64::INFINITY);
        let least = if map.cards.len() > WORDY_CARDS_MAX { Detail::Name } else { Detail::Brief };
        let level = |detail, limit| is_landscape.then(|| attempt(0, detail, any, limit)).flatten();
        let upright = |share| attempt(1, least, share, tall);
        let mut plan = level(Detail::Full, room)
            .or_else(|| level(least, [room[0], 1.7 * room[1]]))
            .or_else(|| attempt(1, Detail::Full, 1.0, room))
            .or_else(|| [1.0, 0.8, 0.65, 0.5].into_iter().find_map(upright))
            .or_else(|| attempt(1, least, 0.5, [any; 2]))
            .expect("every plan fits an infinite room");
        plan.arrange(map);
        plan
    }

    /// Cards fill at most `share` of a layer. Gives up early if the plan cannot be within `limit`.
    fn attempt(
        map: &ServiceMap,
        room: Extent,
        (axis, detail, counts, share): (usize, Detail, Counts, f64),
        limit: Extent,
    ) -> Option<Plan> {
        let sizes: Vec<Extent> =
            map.cards.iter().map(|it| cards::size(map, it, detail, counts)).collect();
        let covered = sizes.iter().map(|it| it[0] * it[1]).sum::<f64>();
        if covered > limit[0] * limit[1] {
            return None;
        }
        let breadths: Vec<f64> = sizes.iter().map(|size| size[1 - axis]).collect();
        let graph = Layers::new(map, &breadths, room[1 - axis] * share);
        let paddings = [REGION_PADDING, REGION_HEADING];
        let (bands, length) = bands(&graph, &sizes, (axis, detail), room[axis]);
        if length > limit[axis] {
            return None;
        }
        let across = spread(&graph, &order(&graph), &breadths, paddings[1 - axis], room[1 - axis]);
        let card = |(card, size): (usize, &Extent)| {
            let [start, end] = bands[graph.vertices[card].layer];
            let side = libm::round(across.middles[card] - size[1 - axis] / 2.0);
            let end = if axis == 0 { end } else { start + size[1] };
            area(axis, [start, end], [side, side + size[1 - axis]])
        };
        let region = |(span, borders): (&Option<(usize, usize)>, &[f64; 2])| {
            let (first, last) = (*span)?;
            let along = [bands[first][0] - paddings[axis], bands[last][1] + REGION_PADDING];
            Some(area(axis, along, *borders))
        };
        let size = on_axis(axis, length, across.breadth).into();
        let mut plan = Plan {
            axis,
            detail,
            counts,
            size,
            frame: size,
            cards: sizes.iter().enumerate().map(card).collect(),
            regions: graph.spans.iter().zip(&across.borders).map(region).collect(),
            routes: Vec::new(),
        };
        plan.route(map, graph, &bands, &across.middles);
        Some(plan)
    }

    /// Calls run straight through a layer and bend only between layers, so they touch no card.
    fn route(&mut self, map: &ServiceMap, mut graph: Layers, bands: &[[f64; 2]], middles: &[f64]) {
        let axis = self.axis;
        for side in graph.vertices[..map.cards.len()].iter_mut().flat_map(|it| &mut it.neighbours) {
            side.order_by(|a, b| middles[*a].total_cmp(&middles[*b]));
        }
        let port = |card: usize, side: usize, other: usize| {
            let (all, area) = (&graph.vertices[card].neighbours[side], self.cards[card]);
            let index = all.iter().position(|it| *it == other).unwrap_or(0) as f64;
            let pitch = PORT_PITCH.min((extent(area)[1 - axis] - 12.0) / all.len() as f64);
            mid(area, 1 - axis) + pitch * (index - (all.len() - 1) as f64 / 2.0)
        };
        for (call, chain) in map.calls.iter().zip(&graph.chains) {
            let (mut points, mut heading) = (Vec::new(), on_axis(axis, 1.0, 0.0));
            if let [first, ref waypoints @ .., last] = chain[..] {
                let band = |vertex: usize| bands[graph.vertices[vertex].layer];
                let start = [self.cards[first][axis + 2], band(first)[1]];
                points.extend(start.map(|along| on_axis(axis, along, port(first, 1, chain[1]))));
                for &it in waypoints {
                    points.extend(band(it).map(|along| on_axis(axis, along, middles[it])));
                }
                points.push(on_axis(axis, band(last)[0], port(last, 0, chain[chain.len() - 2])));
                points.dedup();
                if first != call.from {
                    points.reverse();
                    heading = on_axis(axis, -1.0, 0.0);
                }
            }
            self.routes.push(Route(points.into_iter().map(|it| (it, heading)).collect()));
        }
    }
}

/// Where each layer begins and ends along the flow, and the length of the whole.
fn bands(
    graph: &Layers,
    sizes: &[Extent],
    (axis, detail): (usize, Detail),
    room: f64,
) -> (Vec<[f64; 2]>, f64) {
    let (mut depths, mut edges) = (vec![0.0_f64; graph.count], vec![0; graph.count]);
    for (index, vertex) in graph.vertices.iter().enumerate() {
        let depth = sizes.get(index).map_or_default(|size| size[axis]);
        depths[vertex.layer] = depths[vertex.layer].max(depth);
        edges[vertex.layer] += vertex.neighbours[0].len();
    }
    // The gap before each layer, and one after the last. Calls that fan out need more.
    let (least, most) = GAPS[axis];
    let gap = |layer: usize| {
        let opens = graph.spans.iter().flatten().any(|span| span.0 == layer);
        let closes = graph.spans.iter().flatten().any(|span| span.1 + 1 == layer);
        let borders = f64::from(opens) * [REGION_PADDING, REGION_HEADING][axis]
            + f64::from(closes) * REGION_PADDING;
        match edges.get(layer).copied().unwrap_or(0) {
            _ if layer == 0 || layer == graph.count => (borders, 0.0),
            0 | 1 => (least + borders, 1.0),
            _ if axis == 0 && detail == Detail::Full => (3.0 * least + borders, 4.0),
            count => ((least + 4.0 * count as f64).min([2.0 * least, most][axis]) + borders, 2.5),
        }
    };
    let mut gaps: Vec<(f64, f64)> = (0..=graph.count).map(gap).collect();
    let filled = depths.iter().sum::<f64>();
    let length = room.max(filled + gaps.iter().map(|it| it.0).sum::<f64>());
    let mut spare = length - filled - gaps.iter().map(|it| it.0).sum::<f64>();
    // Gaps where calls fan out get room first, because only their labels show how the traffic is
    // split.
    for (gap, _) in gaps.iter_mut().filter(|(_, weight)| axis == 0 && *weight > 1.0) {
        let more = (LABELLED_GAP - *gap).max(0.0).min(spare);
        (*gap, spare) = (*gap + more, spare - more);
    }
    let unit = spare / gaps.iter().map(|it| it.1).sum::<f64>().max(1.0);
    let gaps = gaps.iter().map(|(gap, weight)| (gap + unit * weight).min(gap.max(most)));
    let mut end = (length - filled - gaps.clone().sum::<f64>()) / 2.0;
    let band = |(gap, depth): (f64, &f64)| {
        end += gap + depth;
        [end - depth, end].map(libm::round)
    };
    (gaps.zip(&depths).map(band).collect(), length)
}
