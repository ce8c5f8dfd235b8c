//! A graph that refuses an arc that would close a cycle, and keeps its nodes in a topological order
//! (Pearce and Kelly, "A Dynamic Topological Sort Algorithm for Directed Acyclic Graphs", JEA 2007).

use super::adjacency::Adjacency;
use alloc::collections::BinaryHeap;
use alloc::vec::Vec;
use core::cmp::Reverse;

/// A directed edge: `from` must come before `to`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Arc<L> {
    pub from: u32,
    pub to: u32,
    /// The arc's weight. If a new arc closes several cycles, the cheapest is reported.
    pub cost: u32,
    pub label: L,
}

/// A directed acyclic graph with an incrementally maintained topological order.
pub(super) struct Acyclic<L> {
    leaving: Adjacency<Arc<L>>,
    entering: Adjacency<u32>,
    /// For each node, its position in the topological order.
    positions: Vec<u32>,
    /// For each node, the last traversal that reached it, and the node and arc number that it came
    /// from.
    reached: Vec<(u32, (u32, u32))>,
    walks: u32,
    /// The number of arcs examined so far.
    pub steps: usize,
}

impl<L: Copy + PartialEq> Acyclic<L> {
    /// Builds the graph, or returns `None` if it has a cycle. The initial order follows `hint` as
    /// far as the arcs allow, and puts all other nodes as late as possible.
    pub fn new(
        nodes: u32,
        arcs: impl Iterator<Item = Arc<L>> + Clone,
        hint: &[u32],
    ) -> Option<Self> {
        let mut graph = Acyclic {
            leaving: Adjacency::new(nodes, arcs.clone().map(|arc| (arc.from, arc))),
            entering: Adjacency::new(nodes, arcs.map(|arc| (arc.to, arc.from))),
            positions: alloc::vec![0; nodes as usize],
            reached: alloc::vec![(0, (0, 0)); nodes as usize],
            walks: 1,
            steps: 0,
        };
        graph.steps = graph.leaving.fixed().len();
        let (mut open, mut placed) = (Vec::new(), 0);
        for root in hint.iter().copied().chain(0..nodes) {
            open.push((root, false));
            while let Some((node, is_ready)) = open.pop() {
                if is_ready {
                    graph.positions[node as usize] = placed;
                    placed += 1;
                } else if graph.reach(node) {
                    open.push((node, true));
                    open.extend(graph.entering.of(node).map(|from| (*from, false)));
                }
            }
        }
        let mut arcs = graph.leaving.fixed().iter();
        arcs.all(|arc| graph.position(arc.from) < graph.position(arc.to)).then_some(graph)
    }

    /// A node's position in the topological order.
    pub fn position(&self, node: u32) -> u32 {
        self.positions[node as usize]
    }

    /// Adds an arc, reordering only nodes that lie between its ends. If the arc would close a
    /// cycle, returns that cycle instead.
    pub fn add(&mut self, arc: Arc<L>) -> Result<(), Vec<Arc<L>>> {
        if self.position(arc.to) <= self.position(arc.from) {
            self.walks += 1;
            let mut later = self.descendants(arc)?;
            let mut moved = self.ancestors(arc);
            for nodes in [&mut moved, &mut later] {
                nodes.sort_unstable_by_key(|node| self.position(*node));
            }
            moved.append(&mut later);
            let mut positions: Vec<u32> = moved.iter().map(|node| self.position(*node)).collect();
            positions.sort_unstable();
            for (node, position) in moved.into_iter().zip(positions) {
                self.positions[node as usize] = position;
            }
        }
        self.link(arc);
        Ok(())
    }

    /// Removes an added arc if it is present, and keeps the order. Recent arcs are the fastest to
    /// remove.
    pub fn remove(&mut self, arc: Arc<L>) {
        self.steps += self.leaving.count(arc.from);
        let (leaving, entering) = (self.leaving.added(arc.from), self.entering.added(arc.to));
        if let Some(out) = leaving.iter().rposition(|other| *other == arc)
            && let Some(back) = entering.iter().rposition(|from| *from == arc.from)
        {
            leaving.swap_remove(out);
            self.steps += entering.len() - back;
            entering.remove(back);
        }
    }

    fn link(&mut self, arc: Arc<L>) {
        self.steps += 1;
        self.leaving.added(arc.from).push(arc);
        self.entering.added(arc.to).push(arc.from);
    }

    /// Marks a node as visited, and returns whether this traversal had not visited it before.
    fn reach(&mut self, node: u32) -> bool {
        core::mem::replace(&mut self.reached[node as usize].0, self.walks) != self.walks
    }

    /// The nodes that are reachable from `new.to` and come before `new.from` in the order. Returns
    /// the cheapest cycle instead if `new.from` itself is reachable.
    fn descendants(&mut self, new: Arc<L>) -> Result<Vec<u32>, Vec<Arc<L>>> {
        let mut found = Vec::new();
        let mut open = BinaryHeap::from([Reverse((0u64, new.to, (0, 0)))]);
        while let Some(Reverse((cost, node, by))) = open.pop() {
            if !self.reach(node) {
                continue;
            }
            self.reached[node as usize].1 = by;
            if node == new.from {
                return Err(self.cycle(new));
            }
            found.push(node);
            for (number, arc) in (0..).zip(self.leaving.of(node)) {
                self.steps += 1;
                if self.position(arc.to) <= self.position(new.from) {
                    open.push(Reverse((cost + u64::from(arc.cost), arc.to, (node, number))));
                }
            }
        }
        Ok(found)
    }

    /// The nodes that can reach `new.from` and come after `new.to` in the order.
    fn ancestors(&mut self, new: Arc<L>) -> Vec<u32> {
        let (mut found, mut open) = (Vec::new(), alloc::vec![new.from]);
        while let Some(node) = open.pop() {
            self.steps += 1;
            if self.position(node) > self.position(new.to) && self.reach(node) {
                found.push(node);
                open.extend(self.entering.of(node));
            }
        }
        found
    }

    /// The cycle formed by `new` and the path by which the last traversal reached `new.from`.
    fn cycle(&self, new: Arc<L>) -> Vec<Arc<L>> {
        let (mut cycle, mut node) = (Vec::new(), new.from);
        while node != new.to {
            let (from, number) = self.reached[node as usize].1;
            cycle.push(self.leaving.get(from, number as usize));
            node = from;
        }
        cycle.push(new);
        cycle.reverse();
        cycle
    }
}
