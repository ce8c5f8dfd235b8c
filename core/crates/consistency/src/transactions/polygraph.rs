//! Whether the versions whose order nothing tells can be ordered without a cycle: of any two blocks
//! of a key one comes first, and either way brings dependencies (Papadimitriou, "The Serializability
//! of Concurrent Database Updates", JACM 1979; for snapshot isolation Cerone and Gotsman, PODC 2016).
//!
//! That is NP-complete, but a store mostly does things in the order of time. So the search begins
//! with that order and chooses only for blocks that overlap in it. A cycle turns the latest guess
//! that led to it, and all that does not rest on that guess stays (Ginsberg, "Dynamic Backtracking",
//! JAIR 1993).

use super::acyclic::{Acyclic, Arc};
use super::graph::{ON, RW, View, WW};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// Versions of a key between which no other can come, by their transactions.
pub(super) struct Writers {
    pub key: u32,
    /// Who wrote the first.
    pub first: u32,
    /// Who wrote the last.
    pub last: u32,
    /// Who read the last.
    pub readers: Vec<u32>,
}

/// One way in which it might have been, and why it was not.
pub(super) struct Case {
    /// A key, who wrote to it earlier, and who later.
    pub supposed: Vec<(u32, u32, u32)>,
    /// Transactions, each with the kind and the key of the next one's dependency on it.
    pub cycle: Vec<(u32, u8, u32)>,
}

/// How a search ends.
pub(super) enum Answer {
    /// There is an order.
    Ordered,
    /// Every order falls under one of these.
    Refuted(Vec<Case>),
    /// The budget is spent.
    Undecided,
}

/// Why there is an arc.
#[derive(Clone, Copy, PartialEq)]
struct Label {
    kind: u8,
    key: u32,
    /// None if the history itself tells.
    choice: Option<u32>,
}

/// That one block comes before another.
struct Choice<'w> {
    pair: [&'w Writers; 2],
    /// The cycle that the other way led to; empty for a guess.
    forced_by: Vec<Arc<Label>>,
    /// The guesses that it rests on, in rising order; a guess rests on itself.
    guesses: Vec<u32>,
    /// The choices that rest on it.
    dependants: Vec<u32>,
    stands: bool,
}

/// What an arc that rests on a guess counts for in a cycle: the fewer guesses, the more is learnt.
const GUESS_COST: u32 = 64;
/// Choices after which all guesses are taken back for the first time, for a bad early one takes long
/// to refute. The order that they have led to stays.
const PATIENCE: usize = 100;
/// Steps that a choice counts for, so that the budget bounds memory, too.
const CHOICE_STEPS: usize = 200;

/// Searches for an order within so many steps, and says how many it took. It begins with
/// transactions in the `likely` one.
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

/// A transaction reads at its snapshot and writes at its commit. Under snapshot isolation these are
/// apart, else they are one node.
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

    /// Who misses a write has taken its snapshot before that is committed. In every other dependency
    /// the first has committed before the second takes its snapshot.
    fn arc(self, from: u32, to: u32, cost: u32, label: Label) -> Arc<Label> {
        match label.kind & RW {
            0 => Arc { from: self.commit(from), to: self.snapshot(to), cost, label },
            _ => Arc { from: self.snapshot(from), to: self.commit(to), cost, label },
        }
    }

    /// What it takes for one block to come before another.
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

/// What the history itself tells.
fn known(view: View) -> impl Iterator<Item = Arc<Label>> + Clone {
    let nodes = Nodes { apart: view.apart };
    let on = |from, to| Arc { from, to, cost: 0, label: Label { kind: ON, key: 0, choice: None } };
    let edges = view.graph.list.iter();
    let dependencies =
        edges.clone().filter(move |edge| edge.kind & !view.kinds == 0).map(move |it| {
            nodes.arc(it.from, it.to, 1, Label { kind: it.kind, key: it.key, choice: None })
        });
    // A helper passes on both what leads to a snapshot and what leads to a commit.
    let helpers = edges.filter(|edge| edge.kind == ON).flat_map(move |edge| {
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
    /// All that were ever made, the latest last.
    choices: Vec<Choice<'w>>,
    /// Those whose arcs are still to be drawn.
    pending: Vec<u32>,
}

impl<'w> Search<'w> {
    fn run(&mut self, blocks: &'w [Writers]) -> Answer {
        let mut blocks: Vec<&Writers> = blocks.iter().collect();
        let mut overlaps = Vec::new();
        let (mut begun, mut patience) = (0, PATIENCE);
        while self.graph.steps < self.budget {
            if let Some(choice) = self.pending.pop() {
                if let Err(cycle) = self.draw(choice) {
                    return Answer::Refuted(self.cases(&cycle));
                }
            } else if self.choices.len() > begun + patience {
                (begun..self.choices.len()).for_each(|guess| self.take_back(guess as u32));
                (begun, patience) = (self.choices.len(), patience + patience / 8);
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

    /// How many places the order is away from having one block before the other.
    fn distance(&mut self, pair: [&Writers; 2]) -> u32 {
        self.graph.steps += 1 + pair[0].readers.len();
        let back =
            |arc: Arc<_>| self.graph.place(arc.from).saturating_sub(self.graph.place(arc.to));
        self.nodes.before(pair, 0, None).map(back).max().unwrap_or(0)
    }

    /// Pairs of blocks that overlap, the earliest last: each block with its neighbour, or else with one
    /// that reaches over several. If no neighbours overlap, no two blocks do.
    fn overlaps(&mut self, blocks: &mut [&'w Writers]) -> Vec<[&'w Writers; 2]> {
        blocks.sort_by_key(|block| (block.key, self.place(block)));
        self.graph.steps += blocks.len();
        let mut pairs: Vec<[&Writers; 2]> = Vec::new();
        let mut reaching = None;
        for &[neighbour, block] in blocks.array_windows() {
            let mut earlier =
                [neighbour].into_iter().chain(reaching).filter(|it| it.key == block.key);
            reaching = earlier.find(|it| self.distance([it, block]) > 0);
            pairs.extend(reaching.map(|it| [it, block]));
        }
        pairs.sort_by_key(|[_, later]| core::cmp::Reverse(self.place(later)));
        pairs
    }

    fn place(&self, block: &Writers) -> u32 {
        self.graph.place(self.nodes.commit(block.first))
    }

    /// Takes two blocks apart, if they still overlap, in the way that is nearer.
    fn guess(&mut self, [one, other]: [&'w Writers; 2]) {
        let (kept, turned) = (self.distance([one, other]), self.distance([other, one]));
        if kept > 0 && turned > 0 {
            let pair = if kept <= turned { [one, other] } else { [other, one] };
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
            stands: true,
        });
        guesses.iter().for_each(|guess| self.choices[*guess as usize].dependants.push(new));
        self.choices[new as usize].guesses = guesses;
        self.pending.push(new);
    }

    fn arcs(&self, choice: u32) -> impl DoubleEndedIterator<Item = Arc<Label>> + use<'w> {
        let Choice { pair, guesses, .. } = &self.choices[choice as usize];
        self.nodes.before(*pair, 2 + GUESS_COST * guesses.len() as u32, Some(choice))
    }

    fn erase(&mut self, choice: u32) {
        self.arcs(choice).rev().for_each(|arc| self.graph.remove(arc));
    }

    /// Erases a guess and all that rests on it.
    fn take_back(&mut self, guess: u32) {
        for fallen in core::mem::take(&mut self.choices[guess as usize].dependants) {
            if core::mem::take(&mut self.choices[fallen as usize].stands) {
                self.erase(fallen);
            }
        }
    }

    /// Draws the arcs of a choice, or turns a guess that is in their way. Errors: a cycle that rests
    /// on no guess.
    fn draw(&mut self, choice: u32) -> Result<(), Vec<Arc<Label>>> {
        if !self.choices[choice as usize].stands {
            return Ok(());
        }
        let mut arcs = self.arcs(choice);
        // A version may have very many readers. Once the budget is spent nobody looks at the graph again.
        let add = |arc| if self.graph.steps < self.budget { self.graph.add(arc) } else { Ok(()) };
        let Err(cycle) = arcs.try_for_each(add) else {
            return Ok(());
        };
        self.erase(choice);
        self.pending.push(choice);
        let guesses = chosen(&cycle).flat_map(|it| &self.choices[it as usize].guesses);
        let mut guesses: Vec<u32> = guesses.copied().collect();
        guesses.sort_unstable();
        guesses.dedup();
        let Some(latest) = guesses.pop() else { return Err(cycle) };
        self.take_back(latest);
        let [earlier, later] = self.choices[latest as usize].pair;
        self.choose([later, earlier], guesses, cycle);
        Ok(())
    }

    /// The last cycle and all that forced the choices in it, in the order in which they were met.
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
        let cycle = cycle.iter().filter(|arc| arc.label.kind != ON).map(step).collect();
        Case { supposed: supposed.into_iter().collect(), cycle }
    }
}

/// The choices whose arcs are in a cycle.
fn chosen(cycle: &[Arc<Label>]) -> impl Iterator<Item = u32> {
    cycle.iter().filter_map(|arc| arc.label.choice)
}
