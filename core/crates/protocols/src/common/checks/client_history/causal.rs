//! Checks causal convergence incrementally, using the bad patterns of Bouajjani, Enea, Guerraoui
//! and Hamza ("On Verifying Causal Consistency", 2017). Each read adds a conflict edge to the write
//! it returned from every other write of that key in its causal past. The model holds as long as
//! those edges and the happens-before order form no cycle.

use super::{Access, Op, Rank};
use crate::kit::*;
use alloc::collections::BTreeSet;

/// Why a read violates causal convergence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Anomaly {
    /// The write at this index happens after the one that the read returned, and before the read.
    Overwritten(usize),
    /// No order of the writes explains it.
    NoOrder,
}

/// An operation's vertex in the graph of happens-before and conflict edges.
#[derive(Clone, Debug, Default)]
struct Vertex {
    /// A vector clock: how many writes of each chain happen before it, itself included.
    clock: Rc<Vec<u32>>,
    /// The chain of its session's latest write.
    chain: Option<usize>,
    /// The highest rank among the writes in `clock`.
    highest: Option<Rank>,
    successors: Vec<usize>,
}

/// Writes that each happen before the next. A chain usually belongs to one session, but a new
/// session continues an old chain if it can, which keeps the clocks short.
#[derive(Clone, Debug, Default)]
struct Chain {
    len: u32,
    /// For each key number, its writes: their position in the chain, from 1, and their operation
    /// index.
    by_key: Vec<Chunked<(u32, usize)>>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct CausalOrder {
    /// Indexed like the operations.
    vertices: Chunked<Vertex>,
    chains: Vec<Chain>,
    /// Some edge contradicts the protocol's ranks. Until then, they prove that there is no cycle.
    defies_ranks: bool,
}

fn count(clock: &[u32], chain: usize) -> u32 {
    clock.get(chain).copied().unwrap_or(0)
}

fn rank_of(ops: &Chunked<Op>, place: usize) -> Option<Rank> {
    if let Access::Write(rank) = ops.get(place)?.access { Some(rank) } else { None }
}

impl CausalOrder {
    /// Adds the last operation in `ops`, and checks it.
    pub fn add(&mut self, ops: &Chunked<Op>) -> Option<Anomaly> {
        let (place, op) = (self.vertices.len(), ops.last()?);
        let mut vertex = Vertex::default();
        if let Some(previous) = op.previous.and_then(|it| self.vertices.get_mut(it)) {
            previous.successors.push(place);
            vertex = Vertex { successors: Vec::new(), clock: previous.clock.clone(), ..*previous };
        }
        match op.access {
            Access::Initial => {}
            Access::Write(rank) => self.add_write(&mut vertex, op.key, rank),
            Access::Read(source) => self.learn(&mut vertex, source),
        }
        self.vertices.push(vertex);
        let Access::Read(source) = op.access else { return None };
        self.check_read(ops, op.key, source)
    }

    fn add_write(&mut self, vertex: &mut Vertex, key: usize, rank: Rank) {
        self.defies_ranks |= vertex.highest >= Some(rank);
        vertex.highest = vertex.highest.max(Some(rank));
        let is_past = |chain: &usize| count(&vertex.clock, *chain) == self.chains[*chain].len;
        let continued = vertex.chain.into_iter().chain(0..self.chains.len()).find(is_past);
        let number = continued.unwrap_or(self.chains.len());
        if continued.is_none() {
            self.chains.push(Chain::default());
        }
        let chain = &mut self.chains[number];
        chain.len += 1;
        chain.by_key.resize(chain.by_key.len().max(key + 1), Chunked::default());
        chain.by_key[key].push((chain.len, self.vertices.len()));
        let clock = Rc::make_mut(&mut vertex.clock);
        clock.resize(clock.len().max(number + 1), 0);
        (clock[number], vertex.chain) = (chain.len, Some(number));
    }

    /// A read happens after the write that it returns.
    fn learn(&mut self, read: &mut Vertex, source: usize) {
        let place = self.vertices.len();
        if self.happens_before(source, &read.clock) {
            return;
        }
        let Some(write) = self.vertices.get_mut(source) else { return };
        write.successors.push(place);
        read.highest = read.highest.max(write.highest);
        let clock = Rc::make_mut(&mut read.clock);
        clock.resize(clock.len().max(write.clock.len()), 0);
        clock.iter_mut().zip(&*write.clock).for_each(|(own, other)| *own = (*own).max(*other));
    }

    /// Whether a clock covers a write. An initial write is in no chain, and precedes every
    /// operation.
    fn happens_before(&self, write: usize, clock: &[u32]) -> bool {
        let vertex = self.vertices.get(write);
        vertex
            .and_then(|it| Some((it.chain?, it)))
            .is_none_or(|(chain, it)| count(&it.clock, chain) <= count(clock, chain))
    }

    /// Adds a read's conflict edges. In each chain, only the last write of the key that precedes
    /// the read needs one.
    fn check_read(&mut self, ops: &Chunked<Op>, key: usize, source: usize) -> Option<Anomaly> {
        let (known, returned) = (&self.vertices.last()?.clock, &self.vertices.get(source)?.clock);
        let latest = self.chains.iter().zip(known.iter()).filter_map(|(chain, count)| {
            let writes = chain.by_key.get(key)?;
            let known = writes.partition_point(|(number, _)| number <= count);
            Some(writes.get(known.checked_sub(1)?)?.1)
        });
        let rivals: Vec<usize> = latest.filter(|it| !self.happens_before(*it, returned)).collect();
        for &rival in &rivals {
            if self.happens_before(source, &self.vertices.get(rival)?.clock) {
                return Some(Anomaly::Overwritten(rival));
            }
        }
        for rival in rivals {
            if self.vertices.get(rival)?.successors.contains(&source) {
                continue;
            }
            self.defies_ranks |= rank_of(ops, rival) >= rank_of(ops, source);
            if self.defies_ranks && self.reaches(source, rival) {
                return Some(Anomaly::NoOrder);
            }
            self.vertices.get_mut(rival)?.successors.push(source);
        }
        None
    }

    fn reaches(&self, from: usize, to: usize) -> bool {
        let (mut visited, mut open) = (BTreeSet::new(), alloc::vec![from]);
        while let Some(vertex) = open.pop().and_then(|place| self.vertices.get(place)) {
            if vertex.successors.contains(&to) {
                return true;
            }
            open.extend(vertex.successors.iter().filter(|next| visited.insert(**next)));
        }
        false
    }
}
