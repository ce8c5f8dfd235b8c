//! A brute-force oracle for the weaker isolation levels, on registers only. For Adya's levels
//! (1999), it tries every set of committed transactions and every version order. For atomic
//! visibility (Cerone et al. 2015, Bailis et al. 2014), it tries every transaction order and every
//! visible set. It shares no code with the checker.

use super::super::{History, Model, Op, Outcome, Transaction};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// An external read: the key and the value that was read.
type Read = (u32, Option<i64>);

/// A transaction's external reads in order, and whether its reads of its own writes are correct.
fn reads(transaction: &Transaction) -> (Vec<Read>, bool) {
    let mut own: BTreeMap<u32, i64> = BTreeMap::new();
    let (mut reads, mut right) = (Vec::new(), true);
    for op in &transaction.ops {
        match op {
            Op::Write { key, value } => drop(own.insert(*key, *value)),
            Op::Read { key, value } if transaction.outcome == Outcome::Ok => match own.get(key) {
                Some(own) => right &= Some(*own) == *value,
                None => reads.push((*key, *value)),
            },
            _ => {}
        }
    }
    (reads, right)
}

fn last_write(transaction: &Transaction, key: u32) -> Option<i64> {
    transaction.ops.iter().rev().find_map(|op| match op {
        Op::Write { key: written, value } if *written == key => Some(*value),
        _ => None,
    })
}

/// Every possible set of committed transactions.
fn choices(history: &History) -> Vec<Vec<&Transaction>> {
    let mut choices = alloc::vec![Vec::new()];
    for transaction in &history.transactions {
        let without = choices.clone();
        if transaction.outcome != Outcome::Fail {
            choices.iter_mut().for_each(|choice: &mut Vec<_>| choice.push(transaction));
        }
        if transaction.outcome == Outcome::Info {
            choices.extend(without);
        }
    }
    choices
}

fn orders(of: &[usize]) -> Vec<Vec<usize>> {
    if of.is_empty() {
        return alloc::vec![Vec::new()];
    }
    let mut all = Vec::new();
    for first in of {
        let rest: Vec<usize> = of.iter().copied().filter(|it| it != first).collect();
        for mut order in orders(&rest) {
            order.insert(0, *first);
            all.push(order);
        }
    }
    all
}

/// Whether a history satisfies this isolation level.
pub fn holds(history: &History, model: Model) -> bool {
    choices(history).iter().any(|committed| match model {
        Model::ReadAtomic | Model::MonotonicAtomicView => atomic(committed, model),
        _ => adya(committed, model),
    })
}

/// A kind of dependency between two transactions.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Ww,
    Wr,
    Rw,
}

type Edge = (usize, usize, Kind);

fn adya(committed: &[&Transaction], model: Model) -> bool {
    let reads_right = committed.iter().all(|by| reads(by).1);
    if !reads_right {
        return false;
    }
    let mut keys: Vec<u32> = committed.iter().flat_map(|by| &by.ops).map(Op::key).collect();
    keys.sort_unstable();
    keys.dedup();
    // One set of edges for each combination of version orders of the keys so far.
    let mut edges: Vec<Vec<Edge>> = alloc::vec![Vec::new()];
    for key in keys {
        let writers: Vec<usize> =
            (0..committed.len()).filter(|by| last_write(committed[*by], key).is_some()).collect();
        let mut more = Vec::new();
        for order in orders(&writers) {
            let Some(its) = dependencies(committed, key, &order) else { return false };
            more.extend(edges.iter().map(|known| [known.as_slice(), &its].concat()));
        }
        edges = more;
    }
    edges.iter().any(|edges| !forbidden(edges, model))
}

/// The dependencies on one key under this version order, or `None` if a read saw no installed
/// version.
fn dependencies(committed: &[&Transaction], key: u32, order: &[usize]) -> Option<Vec<Edge>> {
    let mut edges: Vec<Edge> =
        order.array_windows().map(|&[one, next]| (one, next, Kind::Ww)).collect();
    for (reader, transaction) in committed.iter().enumerate() {
        for (_, value) in reads(transaction).0.iter().filter(|(read, _)| *read == key) {
            let mut next = 0;
            if value.is_some() {
                let writer =
                    order.iter().position(|by| last_write(committed[*by], key) == *value)?;
                edges.push((order[writer], reader, Kind::Wr));
                next = writer + 1;
            }
            edges.extend(order.get(next).map(|writer| (reader, *writer, Kind::Rw)));
        }
    }
    edges.retain(|(from, to, _)| from != to);
    Some(edges)
}

/// Whether there is a cycle that the model forbids.
fn forbidden(edges: &[Edge], model: Model) -> bool {
    fn walk(edges: &[Edge], way: &mut Vec<Edge>, model: Model) -> bool {
        let (first, last) = (way[0], way[way.len() - 1]);
        if last.1 == first.0 {
            let rw = way.iter().filter(|edge| edge.2 == Kind::Rw).count();
            let next = way.iter().cycle().skip(1);
            let adjacent = way.iter().zip(next).any(|(a, b)| a.2 == Kind::Rw && b.2 == Kind::Rw);
            return match model {
                Model::ReadUncommitted => way.iter().all(|edge| edge.2 == Kind::Ww),
                Model::ReadCommitted => rw == 0,
                Model::ConsistentView => rw <= 1,
                Model::SnapshotIsolation => rw <= 1 || !adjacent,
                _ => true,
            };
        }
        edges.iter().any(|edge| {
            let fresh = edge.1 == first.0 || way.iter().all(|known| known.0 != edge.1);
            if edge.0 != last.1 || !fresh {
                return false;
            }
            way.push(*edge);
            let found = walk(edges, way, model);
            way.pop();
            found
        })
    }
    edges.iter().any(|edge| walk(edges, &mut alloc::vec![*edge], model))
}

/// Whether some transaction order, with some set of visible transactions for each read, explains
/// all reads.
fn atomic(committed: &[&Transaction], model: Model) -> bool {
    let all: Vec<usize> = (0..committed.len()).collect();
    orders(&all).iter().any(|order| {
        order.iter().enumerate().all(|(index, by)| {
            let (reads, right) = reads(committed[*by]);
            right && explains(committed, &order[..index], 0, &reads, model)
        })
    })
}

/// Whether some visible subsets of `before` explain the reads. `known` is the visible set as a bit
/// mask. It can only grow from read to read, and under read atomic it is the same for all reads.
fn explains(
    committed: &[&Transaction],
    before: &[usize],
    known: usize,
    reads: &[Read],
    model: Model,
) -> bool {
    let finds = |known: usize, (key, value): &Read| {
        let seen = (0..before.len()).rev().filter(|at| known & (1 << at) != 0);
        seen.filter_map(|at| last_write(committed[before[at]], *key)).next() == *value
    };
    let Some((read, rest)) = reads.split_first() else { return true };
    (0..1 << before.len()).filter(|more| more & known == known).any(|more| match model {
        Model::ReadAtomic => reads.iter().all(|read| finds(more, read)),
        _ => finds(more, read) && explains(committed, before, more, rest, model),
    })
}
