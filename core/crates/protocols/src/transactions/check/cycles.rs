//! Looks for each kind of cycle in the dependency graph. A new cycle passes through the transaction
//! that has just committed, so each search starts there. That transaction's edges can only lead to
//! those that it overlapped, which usually keeps a search short.

use super::dependencies::{Graph, Link};
use super::history::Dependency;
use crate::kit::*;
use crate::transactions::data::TxnId;
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::vec;

/// A search has examined as many edges as it may.
pub struct OutOfBudget;

/// A cycle, if there is one.
pub type Found = Result<Option<Vec<Link>>, OutOfBudget>;

/// A search of the graph.
pub struct Search<'a> {
    pub graph: &'a Graph,
    /// How many more edges it may examine.
    pub budget: u64,
}

fn is_rw(link: &Link) -> bool {
    link.dependency == Dependency::ReadWrite
}

/// What a path has seen of read-write edges.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Shape {
    /// It is `None` for the empty path.
    is_first_rw: Option<bool>,
    is_last_rw: bool,
    has_rw: bool,
}

impl Shape {
    fn extended(self, link: &Link) -> Shape {
        let is_last_rw = is_rw(link);
        let is_first_rw = self.is_first_rw.or(Some(is_last_rw));
        Shape { is_first_rw, is_last_rw, has_rw: self.has_rw || is_last_rw }
    }

    /// Whether a cycle of this shape has two adjacent read-write edges at its start.
    fn has_pivot(self) -> bool {
        self.is_last_rw && self.is_first_rw == Some(true)
    }
}

impl Search<'_> {
    /// A cycle without read-write edges.
    pub fn circular_flow(&mut self, start: TxnId) -> Found {
        self.shortest(start, &|_, link| !is_rw(link), &|_| true)
    }

    /// A cycle with read-write edges of which no two are adjacent. Snapshot isolation allows none.
    /// Lost updates are such cycles too, but have a check of their own.
    pub fn read_skew(&mut self, start: TxnId) -> Found {
        let may_take =
            |shape: Shape, link: &Link| !(link.is_lost_update || shape.is_last_rw && is_rw(link));
        self.shortest(start, &may_take, &|shape| shape.has_rw && !shape.has_pivot())
    }

    /// A cycle with two adjacent read-write edges. The pivot between them can be any transaction
    /// that shares a cycle with `start`.
    pub fn write_skew(&mut self, start: TxnId) -> Found {
        let may_take = |shape: Shape, link: &Link| shape.is_first_rw.is_some() || is_rw(link);
        for pivot in self.pivots(start)? {
            if let Some(cycle) = self.shortest(pivot, &may_take, &Shape::has_pivot)? {
                return Ok(Some(cycle));
            }
        }
        Ok(None)
    }

    fn spend(&mut self) -> Result<(), OutOfBudget> {
        self.budget = self.budget.checked_sub(1).ok_or(OutOfBudget)?;
        Ok(())
    }

    /// The transactions in the strongly connected component of `start` that have a read-write edge
    /// coming in, newest first.
    fn pivots(&mut self, start: TxnId) -> Result<Vec<TxnId>, OutOfBudget> {
        let (graph, mut stack) = (self.graph, vec![start]);
        let mut incoming: BTreeMap<TxnId, Vec<&Link>> = BTreeMap::from([(start, Vec::new())]);
        while let Some(from) = stack.pop() {
            for link in graph.links_from(from) {
                self.spend()?;
                stack.extend((!incoming.contains_key(&link.to)).then_some(link.to));
                incoming.entry(link.to).or_default().push(link);
            }
        }
        let mut pivots = BTreeSet::new();
        stack.push(start);
        while let Some(to) = stack.pop() {
            for link in incoming.remove(&to).unwrap_or_default() {
                stack.push(link.from);
                pivots.extend(is_rw(link).then_some(to));
            }
        }
        Ok(pivots.into_iter().rev().collect())
    }

    /// The shortest cycle through `start` whose edges and final shape are acceptable.
    fn shortest(
        &mut self,
        start: TxnId,
        may_take: &dyn Fn(Shape, &Link) -> bool,
        is_wanted: &dyn Fn(Shape) -> bool,
    ) -> Found {
        let graph = self.graph;
        // For each transaction and shape, the edge that first led there and the shape before it.
        let mut reached: BTreeMap<(TxnId, Shape), (&Link, Shape)> = BTreeMap::new();
        let mut queue = VecDeque::from([(start, Shape::default())]);
        while let Some((from, before)) = queue.pop_front() {
            for link in graph.links_from(from) {
                self.spend()?;
                let state = (link.to, before.extended(link));
                if !may_take(before, link) || reached.contains_key(&state) {
                    continue;
                }
                if link.to != start {
                    reached.insert(state, (link, before));
                    queue.push_back(state);
                } else if is_wanted(state.1) {
                    let back =
                        |(link, shape): &(&Link, Shape)| reached.get(&(link.from, *shape)).copied();
                    let path = core::iter::successors(Some((link, before)), back);
                    let mut cycle: Vec<Link> = path.map(|(link, _)| link.clone()).collect();
                    cycle.reverse();
                    return Ok(Some(cycle));
                }
            }
        }
        Ok(None)
    }
}
