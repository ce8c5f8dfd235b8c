//! Finds violations that no inferred cycle shows, because the order of some versions is unknown:
//! blind writes to a register, and appends that were never read. Runs a search for each variant of
//! serializability and snapshot isolation that is not ruled out yet.

use super::graph::{Graph, REAL_TIME, RW, View, WR, WW};
use super::polygraph::{Answer, Case, Writers, search};
use super::validate::Observed;
use super::{Anomaly, Finding, History, Model, Notes, Op, Order, Outcome, models, versions, words};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// The extra steps that a search gets for each edge, so that length alone does not exhaust the
/// budget.
const BUDGET_PER_EDGE: usize = 200;

/// Reports the weakest models for which no version order exists. Returns the undecided anomalies.
pub(super) fn note(
    history: &History,
    seen: &Observed,
    graph: &Graph,
    budget: impl Fn(Model) -> usize,
    notes: &mut Notes,
) -> Vec<Anomaly> {
    let ruled_out = notes.ruled_out();
    if ruled_out.contains(&Model::SnapshotIsolation) {
        return Vec::new();
    }
    let mut blocks = versions::writers(history, seen);
    let registers = blocks.len();
    blocks.extend(unread_appends(history, seen));
    let allowance = BUDGET_PER_EDGE.saturating_mul(graph.list.len());
    let (mut ordered, mut refuted, mut undecided) = (Vec::new(), Vec::new(), Vec::new());
    // Try the strongest model first: an order that satisfies it also satisfies all that it implies.
    for order in [Order::RealTime, Order::Process, Order::Data] {
        for (anomaly, apart) in
            [(Anomaly::NoSerialOrder(order), false), (Anomaly::NoSnapshotOrder(order), true)]
        {
            let at_stake = models::ruled_out([anomaly].into_iter());
            let model = at_stake[0];
            if ruled_out.contains(&model) || at_stake.iter().any(|it| ordered.contains(it)) {
                continue;
            }
            // In a serial execution, unread appends fit in any order, so only registers need a
            // search.
            let blocks = if apart { &blocks } else { &blocks[..registers] };
            let view = View { graph, kinds: WW | WR | RW | order.kinds(), apart };
            let budget = allowance.saturating_add(budget(model));
            let (answer, steps) = match blocks {
                [] | [_] => (Answer::Ordered, 0),
                _ => search(view, blocks, &likely(history, graph, order), budget),
            };
            notes.steps += steps as u64;
            match answer {
                Answer::Ordered => ordered.push(model),
                Answer::Undecided => undecided.push(anomaly),
                Answer::Refuted(cases) => {
                    refuted.retain(|(stronger, _)| !at_stake.contains(stronger));
                    refuted.push((model, finding(history, anomaly, &cases)));
                }
            }
        }
    }
    refuted.into_iter().for_each(|(_, finding)| notes.add(finding));
    undecided
}

fn unread_appends(history: &History, seen: &Observed) -> impl Iterator<Item = Writers> {
    let mut unread = BTreeSet::new();
    for (by, transaction) in (0..).zip(&history.transactions) {
        for op in transaction.ops.iter().filter(|_| seen.committed[by as usize]) {
            if let Op::Append { key, value } = *op
                && !seen.values.contains(&(key, value))
            {
                unread.insert((key, by));
            }
        }
    }
    unread.into_iter().map(|(key, by)| Writers { key, first: by, last: by, readers: Vec::new() })
}

/// The search's initial order: the acknowledged transactions, sorted by return time. If real time
/// need not be respected, a read-only transaction may have used an old snapshot, so it goes
/// directly after the transactions that it depends on.
fn likely(history: &History, graph: &Graph, order: Order) -> Vec<u32> {
    let of = |index: u32| &history.transactions[index as usize];
    let has_returned = |index: u32| of(index).outcome == Outcome::Ok;
    let floats = |index: u32| {
        order != Order::RealTime && of(index).ops.iter().all(|op| op.written().is_none())
    };
    let time = |index: u32| match floats(index) {
        true => 0,
        false if has_returned(index) => of(index).returned,
        false => of(index).called,
    };
    let mut times: Vec<u64> = (0..graph.transactions).map(time).collect();
    let direct = (WR | order.kinds()) & !REAL_TIME;
    for edge in graph.list.iter().filter(|edge| edge.kind & direct != 0 && floats(edge.to)) {
        times[edge.to as usize] = times[edge.to as usize].max(times[edge.from as usize]);
    }
    let mut indexes: Vec<u32> =
        (0..graph.transactions).filter(|index| has_returned(*index)).collect();
    indexes.sort_by_key(|index| times[*index as usize]);
    indexes
}

fn finding(history: &History, anomaly: Anomaly, cases: &[Case]) -> Finding {
    let (shown, others) = cases.split_at(cases.len().min(super::EXAMPLES_MAX));
    let mut named = BTreeSet::new();
    for Case { supposed, cycle } in shown {
        named.extend(supposed.iter().flat_map(|(_, earlier, later)| [*earlier, *later]));
        named.extend(cycle.iter().map(|(transaction, ..)| *transaction));
    }
    let lines = words::cases(history, shown, others.len());
    Finding { anomaly, transactions: named.into_iter().collect(), cycle: Vec::new(), lines }
}
