//! Finds dependency cycles and classifies each by its edges. Strongly connected components show in
//! linear time whether a forbidden cycle exists. If one does, breadth-first searches look for a
//! short example, within a budget.

use super::graph::{Graph, PROCESS, REAL_TIME, RELAY, RW, Stored, View, WR, WW};
use super::models::{Anomaly, Order, Shape};
use alloc::collections::VecDeque;
use alloc::vec::Vec;

/// Why one transaction comes before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Because {
    /// A write dependency (ww): the second transaction installed a later version than the first.
    Overwrote {
        /// The key.
        key: u32,
        /// The version that the first transaction wrote.
        before: i64,
        /// The version that the second transaction wrote.
        after: i64,
        /// The witnesses, if the order of the two versions is known only from real time.
        shown: Option<Shown>,
    },
    /// A read dependency (wr): the second transaction read a version that the first wrote.
    Observed {
        /// The key.
        key: u32,
        /// The version that was read.
        value: i64,
    },
    /// An anti-dependency (rw): the first transaction read an older version than the second wrote.
    Missed {
        /// The key.
        key: u32,
        /// The version that the first transaction read. `None` is the initial version.
        before: Option<i64>,
        /// The version that the second transaction wrote.
        after: i64,
        /// The witnesses, if the order of the two versions is known only from real time.
        shown: Option<Shown>,
    },
    /// One process executed the first before the second.
    Process,
    /// The first returned before the second was called.
    RealTime,
}

/// Two transactions whose real-time order proves the order of two versions of a register. The first
/// returned before the second was called.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shown {
    /// The first transaction. It read or wrote the earlier version, or one in the same chain of
    /// read-modify-writes.
    pub by: u32,
    /// The second transaction. It read or wrote the later version, or one derived from it.
    pub to: u32,
}

/// One edge of a cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The index in the history of the transaction that must come first.
    pub from: u32,
    /// The index of the transaction that must come after it.
    pub to: u32,
    /// The dependency between the two.
    pub because: Because,
}

pub(super) struct Cycle {
    pub anomaly: Anomaly,
    pub steps: Vec<Step>,
}

pub(super) struct Found {
    pub cycles: Vec<Cycle>,
    pub undecided: Vec<Anomaly>,
}

/// How many edges one search may examine. A breadth-first search that has started always finishes.
const BUDGET: usize = 500_000;
/// The budget of the search for G-single, the only anomaly that the components alone cannot decide.
const BUDGET_SINGLE: usize = 8_000_000;

/// Searches all components for a short cycle of each kind, once for each of `orders`.
pub(super) fn search(graph: &Graph, orders: &[Order]) -> Found {
    let nodes = graph.nodes as usize * 2;
    let mut search = Search {
        graph,
        cycles: Vec::new(),
        seen: alloc::vec![Reached::default(); nodes],
        round: 0,
        spent: 0,
        index: alloc::vec![0; graph.nodes as usize],
    };
    let mut undecided = Vec::new();
    for &order in orders {
        let outside = order.kinds();
        let newest = if order == Order::RealTime { REAL_TIME } else { outside };
        let plain = |kinds| View { graph, kinds: kinds | outside, apart: false };
        // With data dependencies alone, a cycle may start at any edge. With process or real-time
        // order, start only at the added edges: cycles without them have already been found.
        let any = |kinds| if newest == 0 { kinds } else { newest };
        search.through(plain(WW), any(WW), plain(WW), BUDGET);
        search.through(plain(WW | WR), any(WR), plain(WW | WR), BUDGET);
        let apart = View { apart: true, ..plain(WW | WR | RW) };
        if !search.through(apart, RW, plain(WW | WR), BUDGET_SINGLE) {
            undecided.push(Anomaly::Cycle(Shape::GSingle, order));
        }
        search.through(apart, any(RW), apart, BUDGET);
        search.through(plain(WW | WR | RW), any(RW), plain(WW | WR | RW), BUDGET);
    }
    let cycles = search.cycles;
    undecided.retain(|anomaly| cycles.iter().all(|cycle| cycle.anomaly != *anomaly));
    Found { cycles, undecided }
}

/// How a search reached a state.
#[derive(Clone, Copy, Default)]
struct Reached {
    round: u32,
    distance: u32,
    edge: u32,
    from: u32,
}

struct Search<'g> {
    graph: &'g Graph,
    cycles: Vec<Cycle>,
    /// For each state, the last search that reached it, and how.
    seen: Vec<Reached>,
    round: u32,
    spent: usize,
    /// For each node, its most recent position in a walk.
    index: Vec<u32>,
}

impl Search<'_> {
    /// For each edge of these `kinds` inside a component of `within`, looks for a path in `back`
    /// that closes a cycle. Returns false if the budget ran out before all edges were tried.
    fn through(&mut self, within: View, kinds: u8, back: View, budget: usize) -> bool {
        let components = within.components();
        self.spent = 0;
        // Once a cycle has been found, look only for shorter ones, whatever their kind.
        let mut shortest = u32::MAX;
        for (index, edge) in self.graph.list.iter().enumerate() {
            if edge.kind & kinds == 0 {
                continue;
            }
            for from in [edge.from * 2, edge.from * 2 + 1] {
                let Some(to) = within.step(from, edge) else { continue };
                let component = components[from as usize];
                if component == 0 || component == u32::MAX || component != components[to as usize] {
                    continue;
                }
                if self.spent > budget {
                    return false;
                }
                let (start, goal) =
                    if back.apart { (to, from) } else { (edge.to * 2, edge.from * 2) };
                if let Some(mut path) = self.path(back, start, goal, shortest) {
                    path.insert(0, index as u32);
                    shortest = self.keep(path, shortest);
                }
                if !back.apart {
                    break;
                }
            }
        }
        true
    }

    /// The edges of the shortest path from `start` to `goal`, if closing it with one more edge
    /// gives a cycle shorter than `limit`. Edges that leave helper nodes have length zero.
    fn path(&mut self, view: View, start: u32, goal: u32, limit: u32) -> Option<Vec<u32>> {
        self.round += 1;
        let mut queue = VecDeque::from([(start, 0)]);
        self.seen[start as usize] = Reached { round: self.round, ..Reached::default() };
        while let Some((state, distance)) = queue.pop_front() {
            if state == goal {
                return Some(self.trace_path(start, goal));
            }
            if self.seen[state as usize].distance < distance {
                continue;
            }
            for index in view.leaving(state) {
                self.spent += 1;
                let edge = &self.graph.list[index as usize];
                let Some(next) = view.step(state, edge) else { continue };
                let length = distance + u32::from(edge.kind != RELAY);
                let known = self.seen[next as usize];
                if length + 1 >= limit || (known.round == self.round && known.distance <= length) {
                    continue;
                }
                self.seen[next as usize] =
                    Reached { round: self.round, distance: length, edge: index, from: state };
                match edge.kind {
                    RELAY => queue.push_front((next, length)),
                    _ => queue.push_back((next, length)),
                }
            }
        }
        None
    }

    fn trace_path(&self, start: u32, goal: u32) -> Vec<u32> {
        let mut trace_path = Vec::new();
        let mut state = goal;
        while state != start {
            let reached = self.seen[state as usize];
            trace_path.push(reached.edge);
            state = reached.from;
        }
        trace_path.reverse();
        trace_path
    }

    /// Splits a closed walk into simple cycles, and keeps each that is the first or the shortest of
    /// its kind. Returns the new limit on length.
    fn keep(&mut self, walk: Vec<u32>, shortest: u32) -> u32 {
        let mut limit = shortest;
        let mut open: Vec<&Stored> = Vec::new();
        for index in walk {
            let edge = &self.graph.list[index as usize];
            self.index[edge.from as usize] = open.len() as u32;
            open.push(edge);
            // The recorded position may be stale, because closed cycles are removed from `open`.
            let start = self.index[edge.to as usize] as usize;
            if open.get(start).is_some_and(|earlier| earlier.from == edge.to) {
                let piece = open.split_off(start);
                if let Some((anomaly, steps)) = self.classify(piece) {
                    limit = limit.min(steps.len() as u32);
                    match self.cycles.iter_mut().find(|cycle| cycle.anomaly == anomaly) {
                        Some(known) if known.steps.len() > steps.len() => known.steps = steps,
                        Some(_) => {}
                        None => self.cycles.push(Cycle { anomaly, steps }),
                    }
                }
            }
        }
        limit
    }

    /// Classifies a cycle and converts it to steps between transactions, skipping helper nodes.
    fn classify(&self, mut cycle: Vec<&Stored>) -> Option<(Anomaly, Vec<Step>)> {
        let transactions = self.graph.transactions;
        let first = cycle.iter().position(|edge| edge.from < transactions)?;
        cycle.rotate_left(first);
        let mut steps: Vec<Step> = Vec::new();
        let mut kinds: Vec<u8> = Vec::new();
        let mut begun = *cycle.first()?;
        let mut is_shown = false;
        for edge in &cycle {
            if edge.kind != RELAY {
                begun = edge;
            }
            if edge.to >= transactions {
                continue;
            }
            let (key, before, after) = (begun.key, begun.before(), edge.after());
            let witness = |helper| self.graph.witnesses.get(&helper).copied();
            let shown = witness(begun.to).zip(witness(edge.from)).map(|(by, to)| Shown { by, to });
            is_shown |= shown.is_some();
            let because = match begun.kind & !REAL_TIME {
                WW => Because::Overwrote { key, before: before?, after: after?, shown },
                WR => Because::Observed { key, value: after? },
                RW => Because::Missed { key, before, after: after?, shown },
                PROCESS => Because::Process,
                _ => Because::RealTime,
            };
            steps.push(Step { from: begun.from, to: edge.to, because });
            kinds.push(begun.kind);
        }
        let all = kinds.iter().fold(0, |all, kind| all | kind);
        let missed = kinds.iter().filter(|kind| **kind & RW != 0).count();
        let next = kinds.iter().cycle().skip(1);
        let neighbours = kinds.iter().zip(next).any(|(one, other)| one & other & RW != 0);
        let shape = match missed {
            // This cycle relies on a version order inferred from real time. In the opposite order,
            // a transaction would have missed a write that it should have seen. G-single is the
            // most that can be claimed in both cases.
            0 if is_shown => Shape::GSingle,
            0 if all & WR == 0 => Shape::G0,
            0 => Shape::G1c,
            1 => Shape::GSingle,
            _ if neighbours => Shape::G2Item,
            _ => Shape::GNonadjacent,
        };
        let order = match all {
            _ if all & REAL_TIME != 0 => Order::RealTime,
            _ if all & PROCESS != 0 => Order::Process,
            _ => Order::Data,
        };
        (steps.len() > 1).then_some((Anomaly::Cycle(shape, order), steps))
    }
}
