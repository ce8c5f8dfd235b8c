//! A graph that refuses an arc that would close a cycle, and keeps its nodes in a topological order
//! (Pearce and Kelly, "A Dynamic Topological Sort Algorithm for Directed Acyclic Graphs", JEA 2007).

use super::adjacency::Adjacency;
use alloc::collections::BinaryHeap;
use alloc::vec::Vec;
use core::cmp::Reverse;

/// One node comes before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Arc<L> {
    pub from: u32,
    pub to: u32,
    /// Of several cycles the cheapest is told.
    pub cost: u32,
    pub label: L,
}

/// See the file's head.
pub(super) struct Acyclic<L> {
    leaving: Adjacency<Arc<L>>,
    entering: Adjacency<u32>,
    /// By node: its place in the order.
    places: Vec<u32>,
    /// By node: the last walk that reached it, and by which arc of which node.
    reached: Vec<(u32, (u32, u32))>,
    walks: u32,
    /// Arcs looked at so far.
    pub steps: usize,
}

impl<L: Copy + PartialEq> Acyclic<L> {
    /// The nodes of `hint` stand in its order as far as the arcs allow, and all others as late as
    /// they can. None if there is a cycle.
    pub fn new(
        nodes: u32,
        arcs: impl Iterator<Item = Arc<L>> + Clone,
        hint: &[u32],
    ) -> Option<Self> {
        let mut graph = Acyclic {
            leaving: Adjacency::new(nodes, arcs.clone().map(|arc| (arc.from, arc))),
            entering: Adjacency::new(nodes, arcs.map(|arc| (arc.to, arc.from))),
            places: alloc::vec![0; nodes as usize],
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
                    graph.places[node as usize] = placed;
                    placed += 1;
                } else if graph.reach(node) {
                    open.push((node, true));
                    open.extend(graph.entering.of(node).map(|from| (*from, false)));
                }
            }
        }
        let mut arcs = graph.leaving.fixed().iter();
        arcs.all(|arc| graph.place(arc.from) < graph.place(arc.to)).then_some(graph)
    }

    /// Where a node stands in the order.
    pub fn place(&self, node: u32) -> u32 {
        self.places[node as usize]
    }

    /// Adds an arc, and moves only nodes that stand between its ends. Errors: the cycle that it would close.
    pub fn add(&mut self, arc: Arc<L>) -> Result<(), Vec<Arc<L>>> {
        if self.place(arc.to) <= self.place(arc.from) {
            self.walks += 1;
            let mut later = self.descendants(arc)?;
            let mut moved = self.ancestors(arc);
            for nodes in [&mut moved, &mut later] {
                nodes.sort_unstable_by_key(|node| self.place(*node));
            }
            moved.append(&mut later);
            let mut places: Vec<u32> = moved.iter().map(|node| self.place(*node)).collect();
            places.sort_unstable();
            for (node, place) in moved.into_iter().zip(places) {
                self.places[node as usize] = place;
            }
        }
        self.link(arc);
        Ok(())
    }

    /// Takes an added arc away, if it is there; the newest most quickly. The order stays.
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

    /// Whether this walk comes here for the first time.
    fn reach(&mut self, node: u32) -> bool {
        core::mem::replace(&mut self.reached[node as usize].0, self.walks) != self.walks
    }

    /// What follows from a new arc's end and stands before its beginning.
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
                if self.place(arc.to) <= self.place(new.from) {
                    open.push(Reverse((cost + u64::from(arc.cost), arc.to, (node, number))));
                }
            }
        }
        Ok(found)
    }

    /// What leads to a new arc's beginning and stands after its end.
    fn ancestors(&mut self, new: Arc<L>) -> Vec<u32> {
        let (mut found, mut open) = (Vec::new(), alloc::vec![new.from]);
        while let Some(node) = open.pop() {
            self.steps += 1;
            if self.place(node) > self.place(new.to) && self.reach(node) {
                found.push(node);
                open.extend(self.entering.of(node));
            }
        }
        found
    }

    /// A new arc, and the way by which the last walk came back to its beginning.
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
