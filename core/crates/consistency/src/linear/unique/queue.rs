//! A fast path for queues in which no value is enqueued twice, so that each dequeue identifies its
//! enqueue. The history is linearizable unless a value is dequeued before it is enqueued, twice or
//! out of order, or a dequeue finds the queue empty although it was non-empty throughout
//! (Henzinger, Sezgin and Vafeiadis, "Aspect-Oriented Linearizability Proofs", 2013).

use super::super::specification::Passage;
use super::{BEFORE_ALL, Item, Moment, NEVER};
use alloc::collections::VecDeque;
use alloc::vec::Vec;

/// The dequeue time of a value that stays in the queue. It is later than all other times.
const STAYS: Moment = NEVER + 1;

/// The interval in which an operation can take effect.
#[derive(Clone, Copy, Debug)]
struct Span {
    from: Moment,
    to: Moment,
}

/// When one value is enqueued and dequeued. A dequeue that finds the queue empty is modelled as a
/// value that enters and leaves at the same instant.
#[derive(Clone, Copy, Debug)]
struct Visit {
    enters: Span,
    leaves: Span,
    /// The item index of the enqueue, or of the dequeue that found the queue empty.
    by: u32,
    /// The item index of the dequeue, or `None` if the value stays in the queue.
    taken_by: Option<u32>,
}

/// The operations on one value, as indexes of items.
#[derive(Clone, Copy, Debug, Default)]
struct Touched {
    enqueue: Option<u32>,
    dequeue: Option<u32>,
    /// A dequeue that need not have happened.
    maybe: Option<u32>,
}

/// The indexes of all items, grouped by their effect.
struct Roles {
    values: Vec<Touched>,
    /// The dequeues that found the queue empty.
    empty_dequeues: Vec<u32>,
    /// The dequeues with unknown results, which may have removed any value or none.
    open: Vec<u32>,
}

/// Finds a linearization, as indexes of items, or returns `None` if there is none.
pub fn order(items: &[Item<Passage>]) -> Option<Vec<u32>> {
    let Roles { values, empty_dequeues, open } = roles(items)?;
    let (mut visits, mut waiting) = (Vec::new(), Vec::new());
    for Touched { enqueue, dequeue, maybe } in values {
        let Some(by) = enqueue else { continue };
        let Item { call, end, bound, .. } = items[by as usize];
        let enters = Span { from: call, to: end };
        if let Some(taken_by) = dequeue {
            let taken = items[taken_by as usize];
            if taken.end < call {
                return None;
            }
            let enters = Span { to: end.min(taken.end), ..enters };
            let leaves = Span { from: taken.call.max(call), to: taken.end };
            visits.push(Visit { enters, leaves, by, taken_by: Some(taken_by) });
        } else if bound {
            let leaves = Span { from: STAYS, to: STAYS };
            waiting.push(Visit { enters, leaves, by, taken_by: maybe });
        }
        // Otherwise the enqueue is optional and unobserved, so assume that it never happened.
    }
    take(items, &visits, &mut waiting, open);
    let mut last = visits.iter().map(|visit| visit.enters.from).max().unwrap_or(BEFORE_ALL);
    for (visit, moment) in moments(items, &empty_dequeues, visits.iter().chain(&waiting))? {
        last = last.max(moment);
        visits.push(visit);
    }
    // A value that blocks no later dequeue can stay in the queue.
    for visit in waiting.iter_mut().filter(|visit| visit.enters.to >= last) {
        visit.leaves = Span { from: STAYS, to: STAYS };
        visit.taken_by = None;
    }
    visits.append(&mut waiting);
    Some(merge(&visits, &sort(&visits)?))
}

/// Groups the items. Returns `None` if a value is dequeued twice, or dequeued but never enqueued.
fn roles(items: &[Item<Passage>]) -> Option<Roles> {
    let mut values: Vec<Touched> = Vec::new();
    values.resize(items.len() + 1, Touched::default());
    let mut roles = Roles { values, empty_dequeues: Vec::new(), open: Vec::new() };
    for (index, item) in (0..).zip(items) {
        match item.effect {
            Passage::Enters(value) => roles.values.get_mut(value as usize)?.enqueue = Some(index),
            Passage::Leaves(value) => match roles.values.get_mut(value as usize) {
                Some(value) if !item.bound => {
                    let earlier = |other: &u32| items[*other as usize].call <= item.call;
                    value.maybe = value.maybe.filter(earlier).or(Some(index));
                }
                Some(value) if value.dequeue.is_none() => value.dequeue = Some(index),
                None if !item.bound => {}
                _ => return None,
            },
            Passage::LeavesUnseen => roles.open.push(index),
            Passage::FindsNothing => roles.empty_dequeues.push(index),
        }
    }
    if roles.values.iter().any(|it| it.dequeue.is_some() && it.enqueue.is_none()) {
        return None;
    }
    if !roles.empty_dequeues.is_empty() && !roles.open.is_empty() {
        // The times at which the queue can be empty would depend on which dequeue removed which
        // value. To avoid that choice, treat the optional dequeues as if their results were
        // unknown.
        roles.open.extend(roles.values.iter_mut().filter_map(|value| value.maybe.take()));
    }
    Some(roles)
}

/// Assigns a dequeue to each value in `waiting`: the optional dequeue that returned it, if that was
/// called early enough, or else one with an unknown result. Values leave in the order in which they
/// entered, so the unknown dequeues are assigned in call order.
fn take(items: &[Item<Passage>], visits: &[Visit], waiting: &mut [Visit], mut open: Vec<u32>) {
    let call = |index: u32| items[index as usize].call;
    open.sort_unstable_by_key(|&index| call(index));
    let any = open.iter().copied().find(|&index| items[index as usize].free);
    let mut open = VecDeque::from(open);
    // A value must leave before any value that enters after it. Compute those deadlines.
    let mut later: Vec<(Moment, Moment)> =
        visits.iter().map(|visit| (visit.enters.from, visit.leaves.to)).collect();
    later.sort_unstable();
    let mut latest = NEVER;
    for (_, until) in later.iter_mut().rev() {
        latest = latest.min(*until);
        *until = latest;
    }
    waiting.sort_unstable_by_key(|visit| visit.enters.to);
    for visit in waiting {
        let next = later.partition_point(|(enters, _)| *enters <= visit.enters.to);
        let until = later.get(next).map_or(NEVER, |(_, until)| *until);
        let known = visit.taken_by.filter(|&index| call(index) <= until);
        visit.taken_by = any.or(known).or_else(|| open.pop_front());
        if let Some(index) = visit.taken_by {
            visit.leaves = Span { from: call(index).max(visit.enters.from), to: NEVER };
        }
    }
}

/// For each dequeue that found the queue empty, finds the first instant at which the queue can have
/// been empty. Returns `None` if one of them has no such instant.
fn moments<'v>(
    items: &[Item<Passage>],
    empty_dequeues: &[u32],
    visits: impl Iterator<Item = &'v Visit>,
) -> Option<Vec<(Visit, Moment)>> {
    let mut occupied: Vec<(Moment, Moment)> = visits
        .map(|visit| (visit.enters.to, visit.leaves.from))
        .filter(|(from, until)| from < until)
        .collect();
    occupied.sort_unstable();
    occupied.dedup_by(|next, known| {
        let meets = next.0 < known.1;
        if meets {
            known.1 = known.1.max(next.1);
        }
        meets
    });
    let moment = |&by: &u32| {
        let Item { call, end, .. } = items[by as usize];
        let before = occupied.partition_point(|(from, _)| *from < call);
        let until = before.checked_sub(1).map_or(call, |index| occupied[index].1);
        let at = call.max(until);
        let span = Span { from: at, to: at };
        (at <= end).then_some((Visit { enters: span, leaves: span, by, taken_by: None }, at))
    };
    empty_dequeues.iter().map(moment).collect()
}

/// The order in which values pass through the queue, as indexes of visits. Returns `None` if the
/// order of the enqueues contradicts the order of the dequeues.
fn sort(visits: &[Visit]) -> Option<Vec<usize>> {
    /// Tracks the real-time order of either the enqueues or the dequeues. A visit passes the gate
    /// once no remaining visit must precede it, which happens in the order of `from`.
    struct Gate {
        from: Vec<(Moment, usize)>,
        to: Vec<(Moment, usize)>,
        opened: usize,
        closed: usize,
    }
    let gate = |span: fn(&Visit) -> Span| {
        let sorted = |moment: fn(Span) -> Moment| {
            let visits = visits.iter().enumerate();
            let mut sorted: Vec<(Moment, usize)> =
                visits.map(|(index, visit)| (moment(span(visit)), index)).collect();
            sorted.sort_unstable();
            sorted
        };
        Gate { from: sorted(|span| span.from), to: sorted(|span| span.to), opened: 0, closed: 0 }
    };
    let mut gates = [gate(|visit| visit.enters), gate(|visit| visit.leaves)];
    let mut passed: Vec<u8> = alloc::vec![0; visits.len()];
    let mut is_taken = alloc::vec![false; visits.len()];
    let (mut free, mut order) = (Vec::new(), Vec::with_capacity(visits.len()));
    while order.len() < visits.len() {
        for gate in &mut gates {
            while gate.to.get(gate.closed).is_some_and(|(_, index)| is_taken[*index]) {
                gate.closed += 1;
            }
            let until = gate.to.get(gate.closed).map_or(STAYS, |(to, _)| *to);
            while let Some((_, index)) = gate.from.get(gate.opened).filter(|it| it.0 <= until) {
                gate.opened += 1;
                passed[*index] += 1;
                if passed[*index] == 2 {
                    free.push(*index);
                }
            }
        }
        let next = free.pop()?;
        is_taken[next] = true;
        order.push(next);
    }
    Some(order)
}

/// Interleaves the enqueues and dequeues, each as early as this order of values allows.
fn merge(visits: &[Visit], order: &[usize]) -> Vec<u32> {
    let (mut entered, mut left) = (BEFORE_ALL, BEFORE_ALL);
    let mut events: Vec<(Moment, usize, bool, u32)> = Vec::new();
    for (turn, &index) in order.iter().enumerate() {
        let Visit { enters, leaves, by, taken_by } = visits[index];
        entered = entered.max(enters.from);
        events.push((entered, turn, false, by));
        if let Some(by) = taken_by {
            left = left.max(leaves.from).max(entered);
            events.push((left, turn, true, by));
        }
    }
    events.sort_unstable();
    events.into_iter().map(|(.., by)| by).collect()
}
