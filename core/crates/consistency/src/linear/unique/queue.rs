//! Queues that no value enters twice: each dequeue tells which enqueue it saw. An order explains all
//! results unless a value leaves before it enters, or twice, or not in its turn, or unless somebody
//! finds nothing though some value is there all the while (Henzinger, Sezgin and Vafeiadis,
//! "Aspect-Oriented Linearizability Proofs", 2013).

use super::super::specification::Passage;
use super::{BEFORE_ALL, Item, Moment, NEVER};
use alloc::collections::VecDeque;
use alloc::vec::Vec;

/// After all times at which anything leaves.
const STAYS: Moment = NEVER + 1;

/// From when to when something can take effect.
#[derive(Clone, Copy, Debug)]
struct Span {
    from: Moment,
    to: Moment,
}

/// A value's way through the queue. Who finds nothing there is one, too: as if something entered
/// and left at the same moment.
#[derive(Clone, Copy, Debug)]
struct Visit {
    enters: Span,
    leaves: Span,
    /// The enqueue, or who finds nothing, as the index of an item.
    by: u32,
    /// The dequeue, as the index of an item; none if the value stays.
    taken_by: Option<u32>,
}

/// Who touches a value, as indexes of items.
#[derive(Clone, Copy, Debug, Default)]
struct Touched {
    enqueue: Option<u32>,
    dequeue: Option<u32>,
    /// A dequeue that need not have happened.
    maybe: Option<u32>,
}

/// All items by what they do, as indexes.
struct Roles {
    values: Vec<Touched>,
    /// Who find nothing.
    idle: Vec<u32>,
    /// Who may have taken any value, or none.
    open: Vec<u32>,
}

/// The order in which these operations explain all results, as indexes of items; none if there is
/// no such order.
pub fn order(items: &[Item<Passage>]) -> Option<Vec<u32>> {
    let Roles { values, idle, open } = roles(items)?;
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
        // Else it may as well not have happened.
    }
    take(items, &visits, &mut waiting, open);
    let mut last = visits.iter().map(|visit| visit.enters.from).max().unwrap_or(BEFORE_ALL);
    for (visit, moment) in moments(items, &idle, visits.iter().chain(&waiting))? {
        last = last.max(moment);
        visits.push(visit);
    }
    // What nothing comes after need not be taken.
    for visit in waiting.iter_mut().filter(|visit| visit.enters.to >= last) {
        visit.leaves = Span { from: STAYS, to: STAYS };
        visit.taken_by = None;
    }
    visits.append(&mut waiting);
    Some(merge(&visits, &sort(&visits)?))
}

/// None if a value is taken twice, or taken and never put in.
fn roles(items: &[Item<Passage>]) -> Option<Roles> {
    let mut values: Vec<Touched> = Vec::new();
    values.resize(items.len() + 1, Touched::default());
    let mut roles = Roles { values, idle: Vec::new(), open: Vec::new() };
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
            Passage::FindsNothing => roles.idle.push(index),
        }
    }
    if roles.values.iter().any(|it| it.dequeue.is_some() && it.enqueue.is_none()) {
        return None;
    }
    if !roles.idle.is_empty() && !roles.open.is_empty() {
        // When nothing can have been there would depend on who has taken what. So what those
        // return later that need not have happened yet is not looked at.
        roles.open.extend(roles.values.iter_mut().filter_map(|value| value.maybe.take()));
    }
    Some(roles)
}

/// Lets values leave with whom they may have left: with the dequeue that is known to take them, if
/// it was called in time, else with one that may have taken any. Those are needed in the order in
/// which the values entered, and so given out in the order of their calls.
fn take(items: &[Item<Passage>], visits: &[Visit], waiting: &mut [Visit], mut open: Vec<u32>) {
    let call = |index: u32| items[index as usize].call;
    open.sort_unstable_by_key(|&index| call(index));
    let any = open.iter().copied().find(|&index| items[index as usize].free);
    let mut open = VecDeque::from(open);
    // What enters after a value leaves after it: at the latest when.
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

/// For each who finds nothing the first moment at which no value has to be there; none if there is
/// no such moment for one of them.
fn moments<'v>(
    items: &[Item<Passage>],
    idle: &[u32],
    visits: impl Iterator<Item = &'v Visit>,
) -> Option<Vec<(Visit, Moment)>> {
    let mut there: Vec<(Moment, Moment)> = visits
        .map(|visit| (visit.enters.to, visit.leaves.from))
        .filter(|(from, until)| from < until)
        .collect();
    there.sort_unstable();
    there.dedup_by(|next, known| {
        let meets = next.0 < known.1;
        if meets {
            known.1 = known.1.max(next.1);
        }
        meets
    });
    let moment = |&by: &u32| {
        let Item { call, end, .. } = items[by as usize];
        let before = there.partition_point(|(from, _)| *from < call);
        let until = before.checked_sub(1).map_or(call, |place| there[place].1);
        let at = call.max(until);
        let span = Span { from: at, to: at };
        (at <= end).then_some((Visit { enters: span, leaves: span, by, taken_by: None }, at))
    };
    idle.iter().map(moment).collect()
}

/// The order in which values enter and leave, as places; none if two of them have to come before
/// each other, by when they enter and by when they leave.
fn sort(visits: &[Visit]) -> Option<Vec<usize>> {
    /// One of the two: what nobody who is left has to come before comes free in the order of `from`.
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
                visits.map(|(place, visit)| (moment(span(visit)), place)).collect();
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
            while gate.to.get(gate.closed).is_some_and(|(_, place)| is_taken[*place]) {
                gate.closed += 1;
            }
            let until = gate.to.get(gate.closed).map_or(STAYS, |(to, _)| *to);
            while let Some((_, place)) = gate.from.get(gate.opened).filter(|it| it.0 <= until) {
                gate.opened += 1;
                passed[*place] += 1;
                if passed[*place] == 2 {
                    free.push(*place);
                }
            }
        }
        let next = free.pop()?;
        is_taken[next] = true;
        order.push(next);
    }
    Some(order)
}

/// All operations, each as early as it can be once values enter and leave in this order.
fn merge(visits: &[Visit], order: &[usize]) -> Vec<u32> {
    let (mut entered, mut left) = (BEFORE_ALL, BEFORE_ALL);
    let mut events: Vec<(Moment, usize, bool, u32)> = Vec::new();
    for (turn, &place) in order.iter().enumerate() {
        let Visit { enters, leaves, by, taken_by } = visits[place];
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
