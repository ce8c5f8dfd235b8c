//! The first step of a layered (Sugiyama) layout: gives each card a layer, and each call a waypoint
//! in every layer that it passes.

use alloc::collections::BTreeMap;
use alloc::vec;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;
use happens_before_sim::diagram::ServiceMap;

/// The gap between two cards of a layer.
pub const CARD_GAP: f64 = 14.0;
/// With more waypoints than this, calls that share an end share their waypoints too.
const SEPARATE_WAYPOINTS_MAX: usize = 24;

/// A card or a waypoint.
pub struct Vertex {
    pub layer: usize,
    pub region: Option<usize>,
    /// The vertex that it must be next to: the primary for a replica, and otherwise itself.
    pub anchor: usize,
    /// Its neighbours in the layer before, and in the layer after.
    pub neighbours: [Vec<usize>; 2],
}

/// A graph whose edges all join adjacent layers. The cards are its first vertices.
pub struct Layers {
    pub vertices: Vec<Vertex>,
    pub count: usize,
    /// The vertices of each call, in the order of the layers. A call within one part has none.
    pub chains: Vec<Vec<usize>>,
    /// The first and last layer of each region that has cards.
    pub spans: Vec<Option<(usize, usize)>>,
}

/// The primary of a replica, or else the card itself. The two share a layer.
fn primary(map: &ServiceMap, card: usize) -> usize {
    card - usize::from(map.cards[card].is_replica)
}

/// The cards in reverse postorder, in which only calls that close a cycle lead backwards.
fn call_order(map: &ServiceMap) -> Vec<usize> {
    let count = map.cards.len();
    let (mut callees, mut is_called) = (vec![Vec::new(); count], vec![false; count]);
    for call in &map.calls {
        callees[primary(map, call.from)].push(primary(map, call.to));
        is_called[primary(map, call.to)] = true;
    }
    let (mut order, mut is_seen) = (Vec::new(), vec![false; count]);
    for root in (0..count).rev().filter(|&card| !is_called[card]).chain(0..count) {
        if map.cards[root].is_replica || core::mem::replace(&mut is_seen[root], true) {
            continue;
        }
        let mut path = vec![root];
        while let Some(&card) = path.last() {
            match callees[card].pop() {
                Some(next) if !core::mem::replace(&mut is_seen[next], true) => path.push(next),
                Some(_) => {}
                None => order.extend(path.pop()),
            }
        }
    }
    order.reverse();
    order
}

/// Each card's layer: the first after all its callers that has room for it.
fn assign(map: &ServiceMap, breadths: &[f64], room: f64) -> Vec<usize> {
    let (order, count) = (call_order(map), map.cards.len());
    let mut position = vec![0; count];
    order.iter().enumerate().for_each(|(index, &card)| position[card] = index);
    let (mut later, mut is_source) = (vec![Vec::new(); count], vec![true; count]);
    for call in &map.calls {
        let mut ends = [call.from, call.to].map(|card| primary(map, card));
        ends.order_by_key(|&card| position[card]);
        if ends[0] != ends[1] {
            later[ends[0]].push(ends[1]);
            is_source[ends[1]] = false;
        }
    }
    let mut needs = vec![0.0; count];
    (0..count).for_each(|card| needs[primary(map, card)] += breadths[card] + CARD_GAP);
    let (mut layers, mut used) = (vec![0; count], vec![0.0; count + 1]);
    let fits = |used: f64, card: usize| used == 0.0 || used + needs[card] <= room + CARD_GAP;
    for &card in &order {
        while !fits(used[layers[card]], card) {
            layers[card] += 1;
        }
        used[layers[card]] += needs[card];
        for &next in &later[card] {
            layers[next] = layers[next].max(layers[card] + 1);
        }
    }
    // Move each source of requests forward to the layer just before the first part that it calls.
    for &card in order.iter().filter(|&&card| is_source[card]) {
        let nearest = later[card].iter().map(|&next| layers[next] - 1).min();
        if let Some(layer) = nearest.filter(|&it| it > layers[card] && fits(used[it], card)) {
            used[layer] += needs[card];
            layers[card] = layer;
        }
    }
    (0..count).map(|card| layers[primary(map, card)]).collect()
}

impl Layers {
    /// `breadths` are the cards' sizes across the flow, and `room` limits their sum in one layer.
    pub fn new(map: &ServiceMap, breadths: &[f64], room: f64) -> Layers {
        let layers = assign(map, breadths, room);
        let (mut vertices, mut spans) = (Vec::new(), vec![None; map.regions.len()]);
        for (card, &layer) in layers.iter().enumerate() {
            let (region, primary) = (map.cards[card].region, primary(map, card));
            let anchor = if map.cards[primary].region == region { primary } else { card };
            vertices.push(Vertex { layer, region, anchor, neighbours: Default::default() });
            if let Some(region) = region {
                let (first, last) = spans[region].unwrap_or((layer, layer));
                spans[region] = Some((layer.min(first), layer.max(last)));
            }
        }
        let count = layers.iter().max().map_or_default(|last| last + 1);
        let mut graph = Layers { vertices, count, chains: Vec::new(), spans };
        graph.add_calls(map, &layers);
        graph
    }

    fn add_calls(&mut self, map: &ServiceMap, layers: &[usize]) {
        let ends = map.calls.iter().map(|it| match layers[it.from] < layers[it.to] {
            true => [it.from, it.to],
            false => [it.to, it.from],
        });
        // How many waypoints the calls out of and into each card need.
        let mut needs = vec![[0, 0]; layers.len()];
        for [from, to] in ends.clone() {
            let passed = (layers[from] + 1..layers[to]).len();
            needs[from][0] += passed;
            needs[to][1] += passed;
        }
        let is_bundled = needs.iter().map(|it| it[0]).sum::<usize>() > SEPARATE_WAYPOINTS_MAX;
        let mut waypoints = BTreeMap::new();
        for (call, [from, to]) in ends.enumerate() {
            let region = map.cards[from].region.filter(|&it| Some(it) == map.cards[to].region);
            let bundle = match is_bundled {
                true if needs[from][0] > needs[to][1] => 2 * from,
                true => 2 * to + 1,
                false => call,
            };
            let mut chain = vec![from];
            for layer in layers[from] + 1..layers[to] {
                chain.push(*waypoints.entry((bundle, layer, region)).or_insert_with(|| {
                    let (anchor, neighbours) = (self.vertices.len(), Default::default());
                    self.vertices.push(Vertex { layer, region, anchor, neighbours });
                    anchor
                }));
            }
            chain.push(to);
            if layers[from] == layers[to] {
                chain.clear();
            }
            for &[one, next] in chain.array_windows() {
                if !self.vertices[one].neighbours[1].contains(&next) {
                    self.vertices[one].neighbours[1].push(next);
                    self.vertices[next].neighbours[0].push(one);
                }
            }
            self.chains.push(chain);
        }
    }

    /// The regions that span a layer, in order.
    pub fn regions_at(&self, layer: usize) -> impl Iterator<Item = usize> {
        let covers = move |(first, last)| (first..=last).contains(&layer);
        (0..self.spans.len()).filter(move |&region| self.spans[region].is_some_and(covers))
    }
}
