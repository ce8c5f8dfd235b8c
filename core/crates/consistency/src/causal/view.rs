//! Decides whether each process has a view. A process's reads are totally ordered, so one rule is
//! enough: a write that precedes a read of the same key must also precede the write that the read
//! returned. The rule is applied until it adds no more edges. A view then exists unless there is a
//! cycle, or a write precedes a read of its key's initial value. Bouajjani et al. 2017 give this
//! argument for causal memory, and it holds whichever order the view must preserve.

use super::graph::Before;
use super::{Facts, Model, Pattern, Verdict, words};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// Whether every process has a view that preserves the order that the model requires.
pub(super) fn all(facts: &Facts, model: Model, budget: usize) -> Verdict {
    let shared = match model {
        Model::CausalMemory => facts.causes(),
        Model::MonotonicWrites => writes_in_order(facts),
        Model::WritesFollowReads => writes_after_reads(facts),
        Model::Pram => facts.processes.iter().flat_map(|ops| pairs(ops)).collect(),
        _ => Vec::new(),
    };
    let mut left = budget;
    for ops in &facts.processes {
        let reads: Vec<u32> = ops.iter().copied().filter(|op| facts.is_read(*op)).collect();
        let mut edges = shared.clone();
        if model == Model::ReadYourWrites {
            let Some(verdict) = own_writes(facts, ops, &mut left) else { return Verdict::Unknown };
            if verdict != Verdict::Holds {
                return verdict;
            }
            continue;
        }
        edges.extend(
            reads
                .iter()
                .filter_map(|read| facts.source[*read as usize].map(|source| (source, *read))),
        );
        edges.extend(pairs(&reads));
        match find_view(facts, &reads, edges, &mut left) {
            None => return Verdict::Unknown,
            Some(ViewResult::Yes) => {}
            Some(ViewResult::Initial(write, read)) => {
                let pattern = pattern(model, Pattern::WriteHBInitRead);
                return Verdict::Violated(words::initial(facts.history, pattern, write, read));
            }
            Some(ViewResult::Cycle(cycle)) => {
                let pattern = pattern(model, Pattern::CyclicHB);
                return Verdict::Violated(words::cycle(facts.history, pattern, cycle));
            }
        }
    }
    Verdict::Holds
}

/// The paper names its patterns only for causal memory. Other models report `NoView`.
fn pattern(model: Model, of_memory: Pattern) -> Pattern {
    if model == Model::CausalMemory { of_memory } else { Pattern::NoView }
}

fn pairs(ops: &[u32]) -> impl Iterator<Item = (u32, u32)> {
    ops.array_windows().map(|&[one, next]| (one, next))
}

fn writes_in_order(facts: &Facts) -> Vec<(u32, u32)> {
    let mut edges = Vec::new();
    for ops in &facts.processes {
        let writes: Vec<u32> = ops.iter().copied().filter(|op| !facts.is_read(*op)).collect();
        edges.extend(pairs(&writes));
    }
    edges
}

/// Edges that order each write after the writes that its process had read. To avoid a quadratic
/// number of edges, they pass through a chain of helper nodes, one for each read.
fn writes_after_reads(facts: &Facts) -> Vec<(u32, u32)> {
    let ops = facts.history.ops.len() as u32;
    let mut edges = Vec::new();
    for chain in &facts.processes {
        let mut last: Option<u32> = None;
        for op in chain {
            if !facts.is_read(*op) {
                edges.extend(last.map(|last| (last, *op)));
                continue;
            }
            let Some(source) = facts.source[*op as usize] else { continue };
            // Helper nodes are numbered after the operations, and each is identified by its read.
            let helper = ops + *op;
            edges.push((source, helper));
            edges.extend(last.map(|last| (last, helper)));
            last = Some(helper);
        }
    }
    edges
}

/// Whether a process has a view.
enum ViewResult {
    Yes,
    /// This write must come before this read of the initial value.
    Initial(u32, u32),
    Cycle(Vec<u32>),
}

/// Whether a process with these reads has a view that preserves `edges`, which must include its
/// reads-from edges and the order of its reads. Returns `None` if the budget runs out.
fn find_view(
    facts: &Facts,
    reads: &[u32],
    mut edges: Vec<(u32, u32)>,
    budget: &mut usize,
) -> Option<ViewResult> {
    let nodes = facts.history.ops.len() * 2;
    edges.sort_unstable();
    edges.dedup();
    loop {
        *budget = budget.checked_sub(nodes + edges.len())?;
        let before = Before::new(nodes, &edges);
        let known = edges.len();
        match overwritten(facts, reads, &before) {
            Ok(more) => edges.extend(more),
            Err((write, read)) => return Some(ViewResult::Initial(write, read)),
        }
        edges.sort_unstable();
        edges.dedup();
        if let Err(mut cycle) = Before::new(nodes, &edges).sorted() {
            cycle.retain(|op| (*op as usize) < facts.history.ops.len());
            return Some(ViewResult::Cycle(cycle));
        }
        if edges.len() == known {
            return Some(ViewResult::Yes);
        }
    }
}

/// Returns the edges that order every write that precedes a read of its key before the write that
/// the read returned, omitting those implied by transitivity. Fails with `(write, read)` if a write
/// precedes a read of its key's initial value.
pub(super) fn overwritten(
    facts: &Facts,
    reads: &[u32],
    before: &Before,
) -> Result<Vec<(u32, u32)>, (u32, u32)> {
    // For each key, `waiting` holds the writes reached since its last read, and that read's source.
    let mut arrived = alloc::vec![false; facts.history.ops.len() * 2];
    let mut waiting: BTreeMap<u32, (Vec<u32>, Option<u32>)> = BTreeMap::new();
    let mut edges = Vec::new();
    let mut open = Vec::new();
    for read in reads {
        open.push(*read);
        while let Some(op) = open.pop() {
            if core::mem::replace(&mut arrived[op as usize], true) {
                continue;
            }
            open.extend(before.of(op).iter().filter(|earlier| !arrived[**earlier as usize]));
            if (op as usize) < facts.history.ops.len() && !facts.is_read(op) {
                waiting.entry(facts.op(op).key).or_default().0.push(op);
            }
        }
        let (writes, last) = waiting.entry(facts.op(*read).key).or_default();
        match facts.source[*read as usize] {
            Some(source) => {
                let earlier = writes.drain(..).chain(*last).filter(|write| *write != source);
                edges.extend(earlier.map(|write| (write, source)));
                *last = Some(source);
            }
            None => {
                if let Some(write) = writes.first().copied().or(*last) {
                    return Err((write, *read));
                }
            }
        }
    }
    Ok(edges)
}

/// Checks read your writes for one process. Its reads may be in any order, but each follows the
/// process's earlier writes, so those to the same key must precede the write that it returned. To
/// avoid a quadratic number of edges, each write has a helper node that represents it and all of
/// the process's earlier writes to that key.
fn own_writes(facts: &Facts, ops: &[u32], budget: &mut usize) -> Option<Verdict> {
    let count = facts.history.ops.len();
    let helper = |write: u32| write + count as u32;
    let mut own: BTreeMap<u32, Vec<u32>> = BTreeMap::new();
    // For each of the process's writes: its index among those to its key, and the end of the range
    // of later writes that already have an edge to it.
    let mut positions: BTreeMap<u32, (usize, usize)> = BTreeMap::new();
    let mut edges = Vec::new();
    for op in ops {
        *budget = budget.checked_sub(1)?;
        let earlier = own.entry(facts.op(*op).key).or_default();
        if !facts.is_read(*op) {
            edges.push((*op, helper(*op)));
            edges.extend(earlier.last().map(|last| (helper(*last), helper(*op))));
            positions.insert(*op, (earlier.len(), earlier.len() + 1));
            earlier.push(*op);
            continue;
        }
        let Some(source) = facts.source[*op as usize] else {
            let Some(write) = earlier.first() else { continue };
            let violation = words::initial(facts.history, Pattern::NoView, *write, *op);
            return Some(Verdict::Violated(violation));
        };
        let Some((index, covered)) = positions.get_mut(&source) else {
            edges.extend(earlier.last().map(|last| (helper(*last), source)));
            continue;
        };
        edges.extend(index.checked_sub(1).map(|before| (helper(earlier[before]), source)));
        *budget = budget.checked_sub(earlier.len() - *covered)?;
        edges.extend(earlier[*covered..].iter().map(|later| (*later, source)));
        *covered = earlier.len();
    }
    *budget = budget.checked_sub(count)?;
    Some(match Before::new(count * 2, &edges).sorted() {
        Ok(_) => Verdict::Holds,
        Err(mut cycle) => {
            cycle.retain(|op| (*op as usize) < count);
            Verdict::Violated(words::cycle(facts.history, Pattern::NoView, cycle))
        }
    })
}
