//! A list for each node of a graph. Most entries are known at the start and share one array, so a
//! node costs eight bytes until an entry is added to it.

use alloc::vec::Vec;

/// The entries of each node: first the fixed ones, then those that were added.
pub(super) struct Adjacency<T> {
    /// Where each node's entries begin in `fixed`, followed by its total length.
    starts: Vec<u32>,
    fixed: Vec<T>,
    /// For each node, its list in `added`. List 0 stays empty, for the nodes that have none.
    slots: Vec<u32>,
    added: Vec<Vec<T>>,
}

impl<T: Copy> Adjacency<T> {
    /// Lists with these fixed entries, each given with its node.
    pub fn new(nodes: u32, entries: impl Iterator<Item = (u32, T)> + Clone) -> Self {
        let nodes = nodes as usize;
        let mut starts = alloc::vec![0u32; nodes + 2];
        entries.clone().for_each(|(node, _)| starts[node as usize + 2] += 1);
        (0..nodes).for_each(|node| starts[node + 2] += starts[node + 1]);
        let filled = |(_, entry)| alloc::vec![entry; starts[nodes + 1] as usize];
        let mut fixed = entries.clone().next().map_or_default(filled);
        for (node, entry) in entries {
            let next = &mut starts[node as usize + 1];
            fixed[*next as usize] = entry;
            *next += 1;
        }
        Adjacency { starts, fixed, slots: alloc::vec![0; nodes], added: alloc::vec![Vec::new()] }
    }

    /// The fixed entries of all nodes.
    pub fn fixed(&self) -> &[T] {
        &self.fixed
    }

    /// All entries of a node.
    pub fn of(&self, node: u32) -> impl Iterator<Item = &T> {
        self.halves(node).into_iter().flatten()
    }

    /// How many entries a node has.
    pub fn count(&self, node: u32) -> usize {
        self.halves(node).iter().map(|half| half.len()).sum()
    }

    /// The entry of a node with this number.
    pub fn get(&self, node: u32, number: usize) -> T {
        let [fixed, added] = self.halves(node);
        fixed.get(number).copied().unwrap_or_else(|| added[number - fixed.len()])
    }

    /// The entries that were added to a node.
    pub fn added(&mut self, node: u32) -> &mut Vec<T> {
        let slot = &mut self.slots[node as usize];
        if *slot == 0 {
            *slot = self.added.len() as u32;
            self.added.push(Vec::new());
        }
        &mut self.added[*slot as usize]
    }

    fn halves(&self, node: u32) -> [&[T]; 2] {
        let node = node as usize;
        let fixed = self.starts[node] as usize..self.starts[node + 1] as usize;
        [&self.fixed[fixed], &self.added[self.slots[node] as usize]]
    }
}
