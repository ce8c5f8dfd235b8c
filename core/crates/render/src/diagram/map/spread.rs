//! The third step of the layout: places everything across the flow, as near to its neighbours as
//! the order of the layers and the room allow.
//!
//! Neighbours in a layer must keep a distance. Pushing everything forwards satisfies those
//! constraints, and so does pushing it backwards. The mean of the two does as well, and is balanced.

use super::layers::{CARD_GAP, Layers};
use super::order::{Slot, mean};
use alloc::vec;
use alloc::vec::Vec;

/// The padding between a region's border and its cards.
pub const REGION_PADDING: f64 = 9.0;
/// The padding at the top of a region, which holds its name.
pub const REGION_HEADING: f64 = 28.0;
/// The gap between a primary and its replicas, which holds the arrow.
const REPLICA_GAP: f64 = 22.0;
const WAYPOINT_GAP: f64 = 7.0;
const ROUNDS: usize = 20;
/// The last rounds only straighten calls that neither fork nor join.
const STRAIGHTENING_ROUNDS: usize = 2;

/// Positions across the flow, from 0 to `breadth`.
pub struct Spread {
    /// The middle of each vertex.
    pub middles: Vec<f64>,
    /// The two borders of each region.
    pub borders: Vec<[f64; 2]>,
    pub breadth: f64,
}

/// Minimum distances as (earlier, later, distance), in topological order.
struct Constraints(Vec<(usize, usize, f64)>);

impl Constraints {
    fn sorted(after: &[Vec<(usize, f64)>]) -> Constraints {
        let mut waits = vec![0; after.len()];
        after.iter().flatten().for_each(|it| waits[it.0] += 1);
        let mut ready: Vec<usize> = (0..after.len()).filter(|&it| waits[it] == 0).collect();
        let mut sorted = Vec::new();
        while let Some(earlier) = ready.pop() {
            for &(later, distance) in &after[earlier] {
                sorted.push((earlier, later, distance));
                waits[later] -= 1;
                ready.extend((waits[later] == 0).then_some(later));
            }
        }
        Constraints(sorted)
    }

    fn forwards(&self, mut at: Vec<f64>) -> Vec<f64> {
        self.0.iter().for_each(|&(a, b, distance)| at[b] = at[b].max(at[a] + distance));
        at
    }

    fn backwards(&self, mut at: Vec<f64>) -> Vec<f64> {
        self.0.iter().rev().for_each(|&(a, b, distance)| at[a] = at[a].min(at[b] - distance));
        at
    }
}

/// `breadths` are the cards' sizes, and `heading` is the padding where a region begins. The result
/// is broader than the `room` only if it has to be.
pub fn spread(
    graph: &Layers,
    rows: &[Vec<Slot>],
    breadths: &[f64],
    heading: f64,
    room: f64,
) -> Spread {
    // There is a variable for each vertex, and then one for each border.
    let vertices = graph.vertices.len();
    let count = vertices + 2 * graph.spans.len();
    let variable = |slot| match slot {
        Slot::Vertex(vertex) => vertex,
        Slot::Opens(region) => vertices + 2 * region,
        Slot::Closes(region) => vertices + 2 * region + 1,
    };
    let half = |it: usize| breadths.get(it).map_or(2.0, |breadth| breadth / 2.0);
    let constraints = |airiness: f64| {
        let mut after = vec![Vec::new(); count];
        for &[one, next] in rows.iter().flat_map(|row| row.array_windows()) {
            let (a, b) = (variable(one), variable(next));
            let gap = match (one, next) {
                (Slot::Opens(_), _) => heading - 2.0,
                (_, Slot::Closes(_)) => REGION_PADDING - 2.0,
                (_, Slot::Vertex(_)) if graph.vertices[b].anchor == a => {
                    REPLICA_GAP.max(CARD_GAP * airiness)
                }
                _ if a.min(b) >= breadths.len() => WAYPOINT_GAP * airiness - 4.0,
                _ if a.max(b) >= breadths.len() => (WAYPOINT_GAP + 2.0) * airiness,
                _ => CARD_GAP * airiness,
            };
            after[a].push((b, half(a) + gap + half(b)));
        }
        let constraints = Constraints::sorted(&after);
        let lowest = constraints.forwards((0..count).map(half).collect());
        let breadth = (0..count).map(|it| lowest[it] + half(it)).fold(room, f64::max);
        (constraints, lowest, breadth)
    };
    let airy = [2.6, 1.7].into_iter().map(constraints).find(|it| it.2 <= room);
    let (constraints, lowest, breadth) = airy.unwrap_or_else(|| constraints(1.0));
    let highest = constraints.backwards((0..count).map(|it| breadth - half(it)).collect());

    let borders = |at: &[f64]| {
        let mut borders = vec![[breadth, 0.0]; graph.spans.len()];
        for (it, vertex) in graph.vertices.iter().enumerate() {
            if let Some([low, high]) = vertex.region.map(|region| &mut borders[region]) {
                *low = low.min(at[it] - half(it) - heading);
                *high = high.max(at[it] + half(it) + REGION_PADDING);
            }
        }
        borders
    };
    let mut at: Vec<f64> = (0..count).map(|it| (lowest[it] + highest[it]) / 2.0).collect();
    for round in 0..ROUNDS {
        let before = at.clone();
        for &slot in rows.iter().flatten() {
            let Slot::Vertex(it) = slot else { continue };
            let both = &graph.vertices[it].neighbours;
            if round + STRAIGHTENING_ROUNDS < ROUNDS {
                // Replicas that nobody calls stay near their primary, which is the vertex before.
                let pull = mean(both.iter().flatten().map(|&other| before[other]));
                at[it] = (before[it] + 3.0 * pull.unwrap_or(before[it.saturating_sub(1)])) / 4.0;
            } else if let [caller] = both[0][..]
                && graph.vertices[caller].neighbours[1].len() == 1
            {
                at[it] = at[caller];
            }
        }
        let wanted = borders(&at);
        at[vertices..].copy_from_slice(wanted.as_flattened());
        (0..count).for_each(|it| at[it] = at[it].max(lowest[it]).min(highest[it]));
        let (up, down) = (constraints.forwards(at.clone()), constraints.backwards(at));
        at = up.iter().zip(down).map(|(up, down)| (up + down) / 2.0).collect();
    }
    at.truncate(vertices);
    let edges = (0..vertices).map(|it| [at[it] - half(it), at[it] + half(it)]).chain(borders(&at));
    let [low, high] = edges.fold([breadth, 0.0], |a, b| [a[0].min(b[0]), a[1].max(b[1])]);
    at.iter_mut().for_each(|it| *it += (breadth - high - low) / 2.0);
    Spread { borders: borders(&at), middles: at, breadth }
}
