//! Dependencies between transactions, and their strongly connected components (Tarjan 1972,
//! without recursion).

use super::Order;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

/// A write dependency: one transaction overwrites another's write. Each kind of edge has its own
/// bit. If a version order is known only from real time, `WW` or `RW` is combined with `REAL_TIME`.
pub(super) const WW: u8 = 1;
/// A read dependency: one transaction reads another's write.
pub(super) const WR: u8 = 2;
/// An anti-dependency: one transaction overwrites what another read.
pub(super) const RW: u8 = 4;
/// Process order: one transaction follows another in the same process.
pub(super) const PROCESS: u8 = 8;
/// Real-time order: one transaction was called after another returned.
pub(super) const REAL_TIME: u8 = 16;
/// An edge out of a helper node, which continues the dependency that led to the helper.
pub(super) const RELAY: u8 = 32;

impl Order {
    /// The kinds of edge that this order adds to the data dependencies.
    pub(super) fn kinds(self) -> u8 {
        match self {
            Order::Data => 0,
            Order::Process => PROCESS,
            Order::RealTime => PROCESS | REAL_TIME,
        }
    }
}

/// A dependency, or one segment of a dependency that passes through helper nodes. The first segment
/// carries the kind and the earlier version, and the last carries the later version.
#[derive(Clone, Copy, Debug)]
pub(super) struct Edge {
    pub from: u32,
    pub to: u32,
    pub kind: u8,
    pub key: u32,
    /// The earlier version.
    pub before: Option<i64>,
    /// The later version.
    pub after: Option<i64>,
}

/// An [`Edge`] in 32 bytes instead of 48. A history has about twenty for each transaction.
#[derive(Clone, Copy, Debug)]
pub(super) struct Stored {
    pub from: u32,
    pub to: u32,
    pub kind: u8,
    pub key: u32,
    versions: [i64; 2],
    has_version: [bool; 2],
}

impl Stored {
    /// The earlier version.
    pub fn before(&self) -> Option<i64> {
        self.has_version[0].then_some(self.versions[0])
    }

    /// The later version.
    pub fn after(&self) -> Option<i64> {
        self.has_version[1].then_some(self.versions[1])
    }
}

/// The dependency graph. Besides transactions, it has helper nodes, which represent many-to-many
/// dependencies with a linear number of edges.
pub(super) struct Graph {
    /// The number of transactions. Nodes with this number or higher are helpers.
    pub transactions: u32,
    pub nodes: u32,
    pub list: Vec<Stored>,
    /// Maps a helper to the transaction whose call or return proves a version order.
    pub witnesses: BTreeMap<u32, u32>,
    /// Where each node's edges begin in `list`. Set by `finish`.
    pub starts: Vec<u32>,
}

impl Graph {
    pub fn new(transactions: usize) -> Graph {
        let (nodes, witnesses) = (transactions as u32, BTreeMap::new());
        Graph { transactions: nodes, nodes, list: Vec::new(), witnesses, starts: Vec::new() }
    }

    pub fn helper(&mut self) -> u32 {
        self.nodes += 1;
        self.nodes - 1
    }

    /// Adds a helper node that represents the call or the return of a transaction.
    pub fn witness(&mut self, transaction: u32) -> u32 {
        let helper = self.helper();
        self.witnesses.insert(helper, transaction);
        helper
    }

    pub fn edges(&self) -> usize {
        self.list.iter().filter(|edge| edge.kind != RELAY).count()
    }

    pub fn push(&mut self, Edge { from, to, kind, key, before, after }: Edge) {
        let versions = [before, after].map(Option::unwrap_or_default);
        let has_version = [before.is_some(), after.is_some()];
        self.list.push(Stored { from, to, kind, key, versions, has_version });
    }

    /// Adds an edge unless it is a loop.
    pub fn add(&mut self, edge: Edge) {
        if edge.from != edge.to {
            self.push(edge);
        }
    }

    /// Adds an anti-dependency from every reader to every later writer (`followers`) except itself.
    /// Helper nodes keep the number of edges linear instead of quadratic.
    pub fn overwritten(
        &mut self,
        key: u32,
        readers: &[(u32, Option<i64>)],
        followers: &[(u32, i64)],
    ) {
        let (Some(_), Some(_)) = (readers.first(), followers.first()) else { return };
        let piece = |from, to, after| Edge { from, to, kind: RELAY, key, before: None, after };
        let followers = self.grouped(key, readers, followers);
        // Two chains of helpers: `up_to[i]` reaches followers `..=i`, and `from_on[i]` reaches
        // `i..`.
        let up_to: Vec<u32> = followers.iter().map(|_| self.helper()).collect();
        let from_on: Vec<u32> = followers.iter().map(|_| self.helper()).collect();
        for (index, (follower, value)) in followers.iter().enumerate() {
            self.push(piece(up_to[index], *follower, *value));
            self.push(piece(from_on[index], *follower, *value));
            if index > 0 {
                self.push(piece(up_to[index], up_to[index - 1], None));
                self.push(piece(from_on[index - 1], from_on[index], None));
            }
        }
        let mut indexes: Vec<(u32, usize)> =
            followers.iter().enumerate().map(|(index, (by, _))| (*by, index)).collect();
        indexes.sort_unstable();
        for (reader, before) in readers {
            let mut missed = |to| {
                let (from, before) = (*reader, *before);
                self.push(Edge { from, to, kind: RW, key, before, after: None });
            };
            match indexes.binary_search_by_key(reader, |(by, _)| *by) {
                Err(_) => missed(from_on[0]),
                Ok(found) => {
                    let index = indexes[found].1;
                    if index > 0 {
                        missed(up_to[index - 1]);
                    }
                    if index + 1 < followers.len() {
                        missed(from_on[index + 1]);
                    }
                }
            }
        }
    }

    /// The followers, with all those that are not readers replaced by one helper. The chains exist
    /// only to keep a reader from depending on itself, so only readers need their own entries.
    fn grouped(
        &mut self,
        key: u32,
        readers: &[(u32, Option<i64>)],
        followers: &[(u32, i64)],
    ) -> Vec<(u32, Option<i64>)> {
        let readers: BTreeSet<u32> = readers.iter().map(|(by, _)| *by).collect();
        let all = followers.iter().map(|(by, value)| (*by, Some(*value)));
        let (mut apart, together): (Vec<_>, Vec<_>) =
            all.clone().partition(|(by, _)| readers.contains(by));
        if together.len() < 2 {
            return all.collect();
        }
        let group = self.helper();
        for (to, after) in together {
            self.push(Edge { from: group, to, kind: RELAY, key, before: None, after });
        }
        apart.push((group, None));
        apart
    }

    /// Sorts the edges by source node, removes duplicates and builds `starts`.
    pub fn finish(mut self) -> Graph {
        self.list.sort_by_key(|edge| (edge.from, edge.kind, edge.to));
        self.list.dedup_by_key(|edge| (edge.from, edge.kind, edge.to));
        self.list.shrink_to_fit();
        self.starts = alloc::vec![0; self.nodes as usize + 1];
        for edge in &self.list {
            self.starts[edge.from as usize + 1] += 1;
        }
        for node in 0..self.nodes as usize {
            self.starts[node + 1] += self.starts[node];
        }
        self
    }
}

/// A subgraph with only some kinds of edge. If `apart` is set, a path may not take two rw edges in
/// a row. A search state is `2 * node`, plus 1 if `apart` is set and an rw edge led there.
#[derive(Clone, Copy)]
pub(super) struct View<'g> {
    pub graph: &'g Graph,
    pub kinds: u8,
    pub apart: bool,
}

impl View<'_> {
    /// Where an edge leads from a state, if it may be taken.
    pub fn step(&self, state: u32, edge: &Stored) -> Option<u32> {
        if edge.kind == RELAY {
            return Some(edge.to * 2 + state % 2);
        }
        if edge.kind & !self.kinds != 0 {
            return None;
        }
        if !self.apart || edge.kind & RW == 0 {
            return Some(edge.to * 2);
        }
        state.is_multiple_of(2).then_some(edge.to * 2 + 1)
    }

    /// The indexes of the edges that leave a state.
    pub fn leaving(&self, state: u32) -> core::ops::Range<u32> {
        let node = (state / 2) as usize;
        self.graph.starts[node]..self.graph.starts[node + 1]
    }

    /// The strongly connected component of each state, or 0 if the state is alone in its component.
    pub fn components(&self) -> Vec<u32> {
        const NEW: u32 = u32::MAX;
        let states = self.graph.nodes as usize * 2;
        let mut entered = alloc::vec![NEW; states];
        let mut low = alloc::vec![0; states];
        let mut component = alloc::vec![NEW; states];
        let (mut clock, mut components) = (0, 0);
        let mut open: Vec<u32> = Vec::new();
        let mut calls: Vec<(u32, u32)> = Vec::new();
        for root in 0..states as u32 {
            if entered[root as usize] != NEW || (!self.apart && root % 2 == 1) {
                continue;
            }
            calls.push((root, self.leaving(root).start));
            entered[root as usize] = clock;
            low[root as usize] = clock;
            clock += 1;
            open.push(root);
            while let Some((state, cursor)) = calls.pop() {
                let at = state as usize;
                if cursor < self.leaving(state).end {
                    calls.push((state, cursor + 1));
                    let Some(next) = self.step(state, &self.graph.list[cursor as usize]) else {
                        continue;
                    };
                    let to = next as usize;
                    if entered[to] == NEW {
                        entered[to] = clock;
                        low[to] = clock;
                        clock += 1;
                        open.push(next);
                        calls.push((next, self.leaving(next).start));
                    } else if component[to] == NEW {
                        low[at] = low[at].min(entered[to]);
                    }
                    continue;
                }
                if let Some((caller, _)) = calls.last() {
                    let caller = *caller as usize;
                    low[caller] = low[caller].min(low[at]);
                }
                if low[at] != entered[at] {
                    continue;
                }
                let alone = open.last() == Some(&state);
                components += u32::from(!alone);
                while let Some(member) = open.pop() {
                    component[member as usize] = if alone { 0 } else { components };
                    if member == state {
                        break;
                    }
                }
            }
        }
        component
    }
}
