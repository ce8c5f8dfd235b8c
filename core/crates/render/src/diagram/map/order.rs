//! The second step of the layout: orders each layer by the barycentre heuristic, so that few calls
//! cross. A region's vertices stay together, and regions have the same order in every layer.

use super::layers::Layers;
use alloc::vec;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

const SWEEPS: usize = 7;

/// One position in a layer.
#[derive(Clone, Copy, PartialEq)]
pub enum Slot {
    Vertex(usize),
    /// The border at which a region begins.
    Opens(usize),
    /// The border at which it ends.
    Closes(usize),
}

pub fn mean(values: impl Iterator<Item = f64>) -> Option<f64> {
    let (sum, count) = values.fold((0.0, 0.0), |(sum, count), it| (sum + it, count + 1.0));
    (count > 0.0).then(|| sum / count)
}

/// The slots of each layer.
pub fn order(graph: &Layers) -> Vec<Vec<Slot>> {
    let mut members = vec![Vec::new(); graph.count];
    graph.vertices.iter().enumerate().for_each(|(id, it)| members[it.layer].push(id));
    // Each vertex's relative position in its layer, between 0 and 1.
    let mut ranks = vec![0.5; graph.vertices.len()];
    let (mut rows, mut best) = (vec![Vec::new(); graph.count], (usize::MAX, Vec::new()));
    for side in (0..SWEEPS).map(|sweep| sweep % 2) {
        for step in 0..graph.count {
            let layer = if side == 0 { step } else { graph.count - 1 - step };
            let own = &mut members[layer];
            for unit in own.chunk_by(|a, b| graph.vertices[*a].anchor == graph.vertices[*b].anchor)
            {
                let neighbours = unit.iter().flat_map(|&it| &graph.vertices[it].neighbours[side]);
                let rank = mean(neighbours.map(|&it| ranks[it])).unwrap_or(ranks[unit[0]]);
                unit.iter().for_each(|&it| ranks[it] = rank);
            }
            own.order_by(|a, b| ranks[*a].total_cmp(&ranks[*b]));
            rows[layer] = with_regions(graph, layer, own, &ranks);
            own.clear();
            for (index, slot) in rows[layer].iter().enumerate() {
                if let Slot::Vertex(vertex) = *slot {
                    ranks[vertex] = (index as f64 + 0.5) / rows[layer].len() as f64;
                    own.push(vertex);
                }
            }
        }
        let count = members.iter().map(|layer| crossings(graph, layer, &ranks)).sum();
        if count < best.0 {
            best = (count, rows.clone());
        }
        if count == 0 {
            break;
        }
    }
    best.1
}

/// Gathers the sorted vertices of a layer into their regions.
fn with_regions(graph: &Layers, layer: usize, sorted: &[usize], ranks: &[f64]) -> Vec<Slot> {
    let inside = |region| sorted.iter().filter(move |it| graph.vertices[**it].region == region);
    let (mut row, mut outside) = (Vec::new(), inside(None).peekable());
    for region in graph.regions_at(layer) {
        let rank = mean(inside(Some(region)).map(|&it| ranks[it])).unwrap_or(0.5);
        while let Some(&vertex) = outside.next_if(|it| ranks[**it] < rank) {
            row.push(Slot::Vertex(vertex));
        }
        row.push(Slot::Opens(region));
        row.extend(inside(Some(region)).map(|&it| Slot::Vertex(it)));
        row.push(Slot::Closes(region));
    }
    row.extend(outside.map(|&it| Slot::Vertex(it)));
    row
}

/// How many pairs of edges cross between a layer and the next.
fn crossings(graph: &Layers, layer: &[usize], ranks: &[f64]) -> usize {
    let (mut ends, mut count) = (Vec::<f64>::new(), 0);
    for &vertex in layer {
        let own = graph.vertices[vertex].neighbours[1].iter().map(|&it| ranks[it]);
        own.clone().for_each(|end| count += ends.len() - ends.partition_point(|it| *it <= end));
        own.for_each(|end| ends.insert(ends.partition_point(|it| *it <= end), end));
    }
    count
}
