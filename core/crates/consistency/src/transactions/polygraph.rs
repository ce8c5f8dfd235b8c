//! Searches for a version order without cycles, where the history leaves that order open. Of any
//! two blocks of versions of a key, one must come first, and either choice adds dependencies. Such
//! a graph with choices is a *polygraph* (Papadimitriou, "The Serializability of Concurrent
//! Database Updates", JACM 1979; for snapshot isolation, Cerone and Gotsman, PODC 2016).
//!
//! The problem is NP-complete, but real stores mostly commit in time order. The search therefore
//! starts from that order, and guesses only for blocks that overlap in it. When it finds a cycle,
//! it reverses the latest guess involved, and keeps every choice that does not depend on that guess
//! (Ginsberg, "Dynamic Backtracking", JAIR 1993).

use super::acyclic::{Acyclic, Arc};
use super::graph::{RELAY, RW, View, WW};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// The transactions at the ends of a block: a run of versions of one key that must be consecutive.
pub(super) struct Writers {
    pub key: u32,
    /// The writer of the first version.
    pub first: u32,
    /// The writer of the last version.
    pub last: u32,
    /// The readers of the last version.
    pub readers: Vec<u32>,
}

/// One case of a refutation: assumptions about the order of writes, and the cycle that they cause.
pub(super) struct Case {
    /// The assumptions, each as (key, earlier writer, later writer).
    pub supposed: Vec<(u32, u32, u32)>,
    /// The transactions of the cycle, each with the kind and key of its edge to the next.
    pub cycle: Vec<(u32, u8, u32)>,
}

/// How a search ends.
pub(super) enum Answer {
    /// There is a version order without a cycle.
    Ordered,
    /// Every version order falls under one of these cases, and so has a cycle.
    Refuted(Vec<Case>),
    /// The budget is spent.
    Undecided,
}

/// The dependency that an arc represents.
#[derive(Clone, Copy, PartialEq)]
struct Label {
    kind: u8,
    key: u32,
    /// The choice that added the arc, or `None` if it follows from the history alone.
    choice: Option<u32>,
}

/// A decision to order one block before another.
struct Choice<'w> {
    pair: [&'w Writers; 2],
    /// The cycle that the opposite order caused. Empty if this choice is a guess.
    forced_by: Vec<Arc<Label>>,
    /// The guesses that this choice depends on, in ascending order. A guess depends on itself.
    guesses: Vec<u32>,
    /// The choices that depend on this one.
    dependants: Vec<u32>,
    is_active: bool,
}

/// The cost of an arc for each guess that it depends on. Cycles with fewer guesses are preferred,
/// because they rule out more orders.
const GUESS_COST: u32 = 64;
/// The number of choices before the first restart, which undoes all guesses but keeps the
/// topological order. Restarts help because a bad early guess can take a long time to refute.
const FIRST_RESTART: usize = 100;
/// The steps charged for each choice, so that the budget also bounds memory.
const CHOICE_STEPS: usize = 200;

/// Searches for a version order within `budget` steps, starting from the transaction order
/// `likely`. Returns the answer and the number of steps taken.
pub(super) fn search(
    view: View,
    blocks: &[Writers],
    likely: &[u32],
    budget: usize,
) -> (Answer, usize) {
    let nodes = Nodes { apart: view.apart };
    let hint: Vec<u32> = likely.iter().map(|it| nodes.commit(*it)).collect();
    let Some(graph) = Acyclic::new(nodes.snapshot(view.graph.nodes), known(view), &hint) else {
        return (Answer::Undecided, 0);
    };
    let mut search = Search { budget, nodes, graph, choices: Vec::new(), pending: Vec::new() };
    (search.run(blocks), search.graph.steps)
}

/// Maps transactions to graph nodes. A transaction reads at its snapshot and writes at its commit.
/// These are two nodes under snapshot isolation (`apart`), and one under serializability.
#[derive(Clone, Copy)]
struct Nodes {
    apart: bool,
}

impl Nodes {
    fn snapshot(self, transaction: u32) -> u32 {
        transaction << u32::from(self.apart)
    }

    fn commit(self, transaction: u32) -> u32 {
        self.snapshot(transaction) + u32::from(self.apart)
    }

    fn transaction(self, node: u32) -> u32 {
        node >> u32::from(self.apart)
    }

    /// The arc for a dependency. In an anti-dependency, the reader's snapshot precedes the writer's
    /// commit. In every other kind, the first transaction's commit precedes the second's snapshot.
    fn arc(self, from: u32, to: u32, cost: u32, label: Label) -> Arc<Label> {
        match label.kind & RW {
            0 => Arc { from: self.commit(from), to: self.snapshot(to), cost, label },
            _ => Arc { from: self.snapshot(from), to: self.commit(to), cost, label },
        }
    }

    /// The arcs that order one block before another.
    fn before(
        self,
        [earlier, later]: [&Writers; 2],
        cost: u32,
        choice: Option<u32>,
    ) -> impl DoubleEndedIterator<Item = Arc<Label>> {
        let readers = earlier.readers.iter().map(|reader| (*reader, RW));
        [(earlier.last, WW)].into_iter().chain(readers).map(move |(from, kind)| {
            self.arc(from, later.first, cost, Label { kind, key: later.key, choice })
        })
    }
}

/// The arcs that follow from the history alone.
fn known(view: View) -> impl Iterator<Item = Arc<Label>> + Clone {
    let nodes = Nodes { apart: view.apart };
    let on =
        |from, to| Arc { from, to, cost: 0, label: Label { kind: RELAY, key: 0, choice: None } };
    let edges = view.graph.list.iter();
    let dependencies =
        edges.clone().filter(move |edge| edge.kind & !view.kinds == 0).map(move |it| {
            nodes.arc(it.from, it.to, 1, Label { kind: it.kind, key: it.key, choice: None })
        });
    // A helper relays both arcs to snapshots and arcs to commits, so it needs an arc for each.
    let helpers = edges.filter(|edge| edge.kind == RELAY).flat_map(move |edge| {
        let commits = view.apart.then(|| on(nodes.commit(edge.from), nodes.commit(edge.to)));
        commits.into_iter().chain([on(nodes.snapshot(edge.from), nodes.snapshot(edge.to))])
    });
    let within = (0..view.graph.transactions).filter(move |_| view.apart);
    within
        .map(move |it| on(nodes.snapshot(it), nodes.commit(it)))
        .chain(dependencies)
        .chain(helpers)
}

struct Search<'w> {
    nodes: Nodes,
    graph: Acyclic<Label>,
    budget: usize,
    /// Every choice made so far, oldest first, including those that were undone.
    choices: Vec<Choice<'w>>,
    /// The choices whose arcs have yet to be added to the graph.
    pending: Vec<u32>,
}

impl<'w> Search<'w> {
    fn run(&mut self, blocks: &'w [Writers]) -> Answer {
        let mut blocks: Vec<&Writers> = blocks.iter().collect();
        let mut overlaps = Vec::new();
        let (mut begun, mut restart_interval) = (0, FIRST_RESTART);
        while self.graph.steps < self.budget {
            if let Some(choice) = self.pending.pop() {
                if let Err(cycle) = self.add_arcs(choice) {
                    return Answer::Refuted(self.cases(&cycle));
                }
            } else if self.choices.len() > begun + restart_interval {
                (begun..self.choices.len()).for_each(|guess| self.undo(guess as u32));
                (begun, restart_interval) =
                    (self.choices.len(), restart_interval + restart_interval / 8);
            } else if let Some(pair) = overlaps.pop() {
                self.guess(pair);
            } else {
                overlaps = self.overlaps(&mut blocks);
                if overlaps.is_empty() {
                    return Answer::Ordered;
                }
            }
        }
        Answer::Undecided
    }

    /// How far the current topological order is from having the first block before the second, in
    /// positions. It is 0 if the order already does.
    fn distance(&mut self, pair: [&Writers; 2]) -> u32 {
        self.graph.steps += 1 + pair[0].readers.len();
        let back =
            |arc: Arc<_>| self.graph.position(arc.from).saturating_sub(self.graph.position(arc.to));
        self.nodes.before(pair, 0, None).map(back).max().unwrap_or(0)
    }

    /// The pairs of blocks that overlap in the current order, earliest last. Each block is paired
    /// with its predecessor, or else with an earlier block that spans several. If no adjacent
    /// blocks overlap, then no two blocks do.
    fn overlaps(&mut self, blocks: &mut [&'w Writers]) -> Vec<[&'w Writers; 2]> {
        blocks.sort_by_key(|block| (block.key, self.position(block)));
        self.graph.steps += blocks.len();
        let mut pairs: Vec<[&Writers; 2]> = Vec::new();
        let mut reaching = None;
        for &[neighbour, block] in blocks.array_windows() {
            let mut earlier =
                [neighbour].into_iter().chain(reaching).filter(|it| it.key == block.key);
            reaching = earlier.find(|it| self.distance([it, block]) > 0);
            pairs.extend(reaching.map(|it| [it, block]));
        }
        pairs.sort_by_key(|[_, later]| core::cmp::Reverse(self.position(later)));
        pairs
    }

    fn position(&self, block: &Writers) -> u32 {
        self.graph.position(self.nodes.commit(block.first))
    }

    /// If two blocks still overlap, guesses the order for them that is closer to the current one.
    fn guess(&mut self, [one, other]: [&'w Writers; 2]) {
        let (kept, reversed) = (self.distance([one, other]), self.distance([other, one]));
        if kept > 0 && reversed > 0 {
            let pair = if kept <= reversed { [one, other] } else { [other, one] };
            self.choose(pair, alloc::vec![self.choices.len() as u32], Vec::new());
        }
    }

    fn choose(&mut self, pair: [&'w Writers; 2], guesses: Vec<u32>, forced_by: Vec<Arc<Label>>) {
        let new = self.choices.len() as u32;
        self.graph.steps += CHOICE_STEPS + 8 * (guesses.len() + forced_by.len());
        let dependants = Vec::new();
        self.choices.push(Choice {
            pair,
            forced_by,
            guesses: Vec::new(),
            dependants,
            is_active: true,
        });
        guesses.iter().for_each(|guess| self.choices[*guess as usize].dependants.push(new));
        self.choices[new as usize].guesses = guesses;
        self.pending.push(new);
    }

    fn arcs(&self, choice: u32) -> impl DoubleEndedIterator<Item = Arc<Label>> + use<'w> {
        let Choice { pair, guesses, .. } = &self.choices[choice as usize];
        self.nodes.before(*pair, 2 + GUESS_COST * guesses.len() as u32, Some(choice))
    }

    fn remove_arcs(&mut self, choice: u32) {
        self.arcs(choice).rev().for_each(|arc| self.graph.remove(arc));
    }

    /// Undoes a guess and every choice that depends on it.
    fn undo(&mut self, guess: u32) {
        for dependant in core::mem::take(&mut self.choices[guess as usize].dependants) {
            if core::mem::take(&mut self.choices[dependant as usize].is_active) {
                self.remove_arcs(dependant);
            }
        }
    }

    /// Adds the arcs of a choice. If they close a cycle, reverses the latest guess involved. Fails
    /// with the cycle if it depends on no guess.
    fn add_arcs(&mut self, choice: u32) -> Result<(), Vec<Arc<Label>>> {
        if !self.choices[choice as usize].is_active {
            return Ok(());
        }
        let mut arcs = self.arcs(choice);
        // A version can have very many readers, so check the budget for each arc. The graph is not
        // used again once the budget is spent.
        let add = |arc| if self.graph.steps < self.budget { self.graph.add(arc) } else { Ok(()) };
        let Err(cycle) = arcs.try_for_each(add) else {
            return Ok(());
        };
        self.remove_arcs(choice);
        self.pending.push(choice);
        let guesses = chosen(&cycle).flat_map(|it| &self.choices[it as usize].guesses);
        let mut guesses: Vec<u32> = guesses.copied().collect();
        guesses.sort_unstable();
        guesses.dedup();
        let Some(latest) = guesses.pop() else { return Err(cycle) };
        self.undo(latest);
        let [earlier, later] = self.choices[latest as usize].pair;
        self.choose([later, earlier], guesses, cycle);
        Ok(())
    }

    /// The cases of a refutation: the final cycle and the cycles that forced its choices, oldest
    /// first.
    fn cases(&self, last: &[Arc<Label>]) -> Vec<Case> {
        let mut open: BTreeSet<u32> = chosen(last).collect();
        let mut cases = alloc::vec![self.case(last)];
        while let Some(choice) = open.pop_last() {
            let cycle = &self.choices[choice as usize].forced_by;
            open.extend(chosen(cycle));
            cases.extend((!cycle.is_empty()).then(|| self.case(cycle)));
        }
        cases.reverse();
        cases
    }

    fn case(&self, cycle: &[Arc<Label>]) -> Case {
        let pairs = chosen(cycle).map(|it| self.choices[it as usize].pair);
        let supposed: BTreeSet<_> =
            pairs.map(|[one, next]| (one.key, one.first, next.first)).collect();
        let step =
            |arc: &Arc<Label>| (self.nodes.transaction(arc.from), arc.label.kind, arc.label.key);
        let cycle = cycle.iter().filter(|arc| arc.label.kind != RELAY).map(step).collect();
        Case { supposed: supposed.into_iter().collect(), cycle }
    }
}

/// The choices whose arcs are in a cycle.
fn chosen(cycle: &[Arc<Label>]) -> impl Iterator<Item = u32> {
    cycle.iter().filter_map(|arc| arc.label.choice)
}
