//! An incremental witness of linearizability, for protocols that report no order of their own.
//!
//! It keeps one linearization of the answers so far, which each new answer extends. If an answer
//! does not fit at the end, only the last few operations are reordered, so the cost of an answer
//! does not grow with the run. It never reports a violation: an answer that it cannot explain goes
//! to the full search in `live`.

use crate::chunks::Chunked;
use crate::draw::StableHasher;
use crate::machine::{Machine, Text};
use crate::operation::Operation;
use alloc::collections::{BTreeSet, VecDeque};
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::hash::Hasher;
use core::panic::UnwindSafe;
use litemap::LiteMap;

/// The number of operations at the end of an order that can still be reordered.
const REORDERED_MAX: usize = 95;
/// The number of recent unanswered writes that may be added to the order. Together with the
/// reordered operations and the new answer, they fit the bits of a `u128`.
const UNANSWERED_MAX: usize = 32;
/// The state machine steps that one attempt to reorder them may take.
const ATTEMPT_BUDGET: u32 = 4_000;
/// Larger states are not worth keeping for each operation.
const STATE_BYTES_MAX: usize = 64 << 10;

/// The clients' operations, with their commands and answers at the same indexes.
pub(crate) struct Recorded<'a, M: Machine> {
    pub operations: &'a Chunked<Operation>,
    pub commands: &'a Chunked<M::Command>,
    pub answers: &'a Chunked<Option<M::Answer>>,
}

/// Which unanswered writes an attempt may add to the order.
#[derive(Clone, Copy, PartialEq)]
enum Unanswered {
    Awaited,
    All,
}

/// An operation in an order, with the answer that it gets there and the state after it.
#[derive(Clone, Debug)]
struct Step<M: Machine> {
    index: usize,
    answer: M::Answer,
    state: Rc<M>,
}

/// The linearization of the operations on one part of the state.
#[derive(Clone, Debug)]
struct Order<M: Machine> {
    /// The state before `tail`.
    settled: Rc<M>,
    tail: VecDeque<Step<M>>,
    /// Operations that have begun since the last look at this part.
    begun: Vec<usize>,
    /// Earlier operations that had no answer at that time.
    awaited: Vec<usize>,
    /// Writes that are not in the order, oldest first.
    unplaced: Vec<usize>,
    /// The answers of writes that were settled before their clients had one.
    predicted: LiteMap<usize, M::Answer>,
    has_failed: bool,
}

impl<M: Machine> Default for Order<M> {
    fn default() -> Self {
        let (settled, tail, begun, awaited, unplaced) = Default::default();
        let predicted = LiteMap::new();
        Order { settled, tail, begun, awaited, unplaced, predicted, has_failed: false }
    }
}

/// An order for each part of the state (locality, Herlihy and Wing 1990, §3).
#[derive(Clone, Debug, Default)]
pub(crate) struct Linearization<M: Machine> {
    orders: LiteMap<Text, Rc<Order<M>>>,
    /// How many operations have been handed to their orders.
    distributed: usize,
}

// The automatic impl would require `M: RefUnwindSafe` because of the `Rc`, and `Processes` must not
// require that. A shared state is never changed, only copied.
impl<M: Machine + UnwindSafe> UnwindSafe for Linearization<M> where M::Answer: UnwindSafe {}

impl<M: Machine> Linearization<M> {
    /// Whether it explains all answers so far in the part that the operation at `index` touches.
    pub fn explains(&mut self, history: &Recorded<M>, index: usize) -> bool {
        let machine = M::default();
        for (new, command) in (self.distributed..).zip(history.commands.iter_from(self.distributed))
        {
            let order = self.orders.entry(machine.part(command).into()).or_default();
            if !order.has_failed {
                Rc::make_mut(order).begun.push(new);
            }
        }
        self.distributed = history.commands.len();
        let part = history.commands.get(index).map(|command| machine.part(command));
        let order = part.and_then(|part| self.orders.get_mut(part));
        let Some(order) = order.filter(|order| !order.has_failed).map(Rc::make_mut) else {
            return false;
        };
        if order.catch_up(history).is_none() {
            *order = Order { has_failed: true, ..Order::default() };
        }
        !order.has_failed
    }

    /// Estimates the bytes that it owns on the heap.
    pub fn heap_size(&self) -> usize {
        let step = |order: &Order<M>| size_of::<Step<M>>() + order.settled.weight();
        self.orders.iter().map(|(_, order)| order.tail.len() * step(order)).sum()
    }
}

impl<M: Machine> Order<M> {
    /// Explains the new answers, in the order in which they came.
    fn catch_up(&mut self, history: &Recorded<M>) -> Option<()> {
        let mut writes = VecDeque::new();
        for index in self.begun.drain(..) {
            if !M::default().only_reads(history.commands.get(index)?) {
                writes.push_back((history.operations.get(index)?.invoked_us, index));
            }
            self.awaited.push(index);
        }
        let mut answered = Vec::new();
        for index in core::mem::take(&mut self.awaited) {
            let operation = history.operations.get(index)?;
            match operation.returned_us {
                Some(returned_us) => answered.push((returned_us, index)),
                None if !operation.given_up => self.awaited.push(index),
                None => {}
            }
        }
        answered.sort_unstable();
        for (returned_us, index) in answered {
            while let Some((_, write)) = writes.pop_front_if(|(at_us, _)| *at_us <= returned_us) {
                self.unplaced.push(write);
            }
            self.explain(history, index)?;
        }
        self.unplaced.extend(writes.iter().map(|(_, write)| write));
        Some(())
    }

    /// Finds an order in which the answer at `index` fits.
    fn explain(&mut self, history: &Recorded<M>, index: usize) -> Option<()> {
        let answer = history.answers.get(index)?.as_ref()?;
        let position = self.tail.iter().rposition(|step| step.index == index);
        if position.is_some_and(|position| self.tail[position].answer == *answer) {
            return Some(());
        }
        if position.is_none() && !M::default().only_reads(history.commands.get(index)?) {
            let Ok(found) = self.unplaced.binary_search(&index) else {
                return self.predicted.remove(&index).is_none_or(|it| it == *answer).then_some(());
            };
            self.unplaced.remove(found);
        }
        // Most abandoned writes never took effect, and their subsets would use up the budget.
        if !self.fit(history, index, position, Unanswered::Awaited)? {
            self.fit(history, index, position, Unanswered::All)?.then_some(())?;
        }
        while self.tail.len() > REORDERED_MAX {
            let Step { index, answer, state } = self.tail.pop_front()?;
            if history.answers.get(index)?.as_ref() != Some(&answer) {
                self.predicted.insert(index, answer);
            }
            self.settled = state;
        }
        (self.tail.back()?.state.weight() <= STATE_BYTES_MAX).then_some(())
    }

    /// Reorders longer and longer suffixes of the tail until the answer fits. The first one starts
    /// at the operation's `position` in the tail, if it has one.
    fn fit(
        &mut self,
        history: &Recorded<M>,
        index: usize,
        position: Option<usize>,
        unanswered: Unanswered,
    ) -> Option<bool> {
        let mut kept = position.unwrap_or(self.tail.len());
        while !self.reorder(history, kept, position.is_none().then_some(index), unanswered)? {
            let Some(fewer) = kept.checked_sub(1) else { return Some(false) };
            kept = fewer.saturating_sub(self.tail.len() - kept);
        }
        Some(true)
    }

    /// Tries to replace all but the first `kept` steps of the tail with an order of the same
    /// operations, the new one, and any unanswered writes.
    fn reorder(
        &mut self,
        history: &Recorded<M>,
        kept: usize,
        new: Option<usize>,
        unanswered: Unanswered,
    ) -> Option<bool> {
        let mut indexes: Vec<usize> = self.tail.range(kept..).map(|step| step.index).collect();
        indexes.extend(new);
        let required = (1 << indexes.len()) - 1;
        let is_abandoned = |index| history.operations.get(index).is_some_and(|it| it.given_up);
        let latest = self.unplaced.iter().rev().take(UNANSWERED_MAX);
        indexes.extend(latest.filter(|&&it| unanswered == Unanswered::All || !is_abandoned(it)));
        let mut calls: Vec<Call<M>> = Vec::with_capacity(indexes.len());
        for index in indexes {
            let (operation, answer) = (history.operations.get(index)?, history.answers.get(index)?);
            if operation.returned_us.is_some() && answer.is_none() {
                return None; // The answer was too long to keep.
            }
            let command = history.commands.get(index)?;
            calls.push(Call { index, operation, command, answer: answer.as_ref() });
        }
        let (steps, visited) = (Vec::new(), BTreeSet::new());
        let mut attempt = Attempt { calls, required, steps, visited, budget: ATTEMPT_BUDGET };
        let start = kept.checked_sub(1).map_or(&self.settled, |last| &self.tail[last].state);
        if !attempt.extend(0, start) {
            return Some(false);
        }
        self.tail.truncate(kept);
        for step in attempt.steps.into_iter().rev() {
            if let Ok(found) = self.unplaced.binary_search(&step.index) {
                self.unplaced.remove(found);
            }
            self.tail.push_back(step);
        }
        Some(true)
    }
}

struct Call<'a, M: Machine> {
    index: usize,
    operation: &'a Operation,
    command: &'a M::Command,
    answer: Option<&'a M::Answer>,
}

/// A depth-first search among a few operations (Wing and Gong 1993). A set of them has one bit for
/// each element of `calls`.
struct Attempt<'a, M: Machine> {
    calls: Vec<Call<'a, M>>,
    required: u128,
    /// The order that it has found, last step first.
    steps: Vec<Step<M>>,
    /// Sets of placed operations, each with a hash of the state after them.
    visited: BTreeSet<(u128, u64)>,
    budget: u32,
}

impl<M: Machine> Attempt<'_, M> {
    /// Whether the remaining required operations can follow those that are `placed`.
    fn extend(&mut self, placed: u128, state: &M) -> bool {
        let missing = self.required & !placed;
        if missing == 0 {
            return true;
        }
        let mut hasher = StableHasher::with_state(0);
        state.hash(&mut hasher);
        if !self.visited.insert((placed, hasher.finish())) {
            return false;
        }
        let waiting = self.calls.iter().enumerate().filter(|(bit, _)| missing >> bit & 1 == 1);
        let first_return_us = waiting.filter_map(|(_, call)| call.operation.returned_us).min();
        for bit in (0..self.calls.len()).filter(|bit| placed >> bit & 1 == 0) {
            let Call { index, operation, command, answer: seen } = self.calls[bit];
            if first_return_us.is_some_and(|it| it < operation.invoked_us) || self.budget == 0 {
                continue;
            }
            self.budget -= 1;
            let mut next = state.clone();
            let answer = next.apply(command);
            if seen.is_some_and(|seen| *seen != answer) {
                continue;
            }
            if self.extend(placed | 1 << bit, &next) {
                self.steps.push(Step { index, answer, state: Rc::new(next) });
                return true;
            }
            // A read that fits changes nothing, so postponing it cannot help.
            if state.only_reads(command) {
                return false;
            }
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::{Verdict, search};
    use crate::draw::Purpose;
    use crate::machine::{Answer, Command, KeyValue};
    use crate::process::{NodeId, RequestId};
    use crate::rng::Rng;
    use crate::test_seeds::random_seeds;
    use alloc::string::{String, ToString};

    /// Four clients use one copy of a register, and one answer in `wrong_in` is made up. Returns
    /// whether the witness explains all answers, and what the full search says at that point.
    fn play(seed: u64, steps: u64, wrong_in: u64) -> (bool, Verdict) {
        let mut rng = Rng::new(seed, Purpose::Generate, 0);
        let (mut operations, mut commands, mut answers) =
            (Chunked::default(), Chunked::default(), Chunked::default());
        let (mut copy, mut witness) = (KeyValue::default(), Linearization::<KeyValue>::default());
        let mut clients: [Option<(usize, Option<Answer>)>; 4] = Default::default();
        let mut is_explained = true;
        for now_us in 0..steps {
            let client = rng.between(0, 3) as usize;
            match clients[client].take() {
                None => {
                    clients[client] = Some((operations.len(), None));
                    operations.push(Operation {
                        id: RequestId { client: NodeId(operations.len() as u16), number: 1 },
                        invoked_us: now_us,
                        returned_us: None,
                        given_up: false,
                        request: String::new(),
                        answer: String::new(),
                    });
                    let mut value = || rng.between(0, 3).to_string().into();
                    let (key, from, to) = (Text::from("x"), value(), value());
                    commands.push(match rng.between(0, 3) {
                        0 => Command::Put(key, to),
                        1 => Command::Cas { key, from, to },
                        _ => Command::Get(key),
                    });
                    answers.push(None);
                }
                Some((index, None)) => {
                    let answer = copy.apply(commands.get(index).expect("recorded"));
                    clients[client] = Some((index, Some(answer)));
                }
                Some((index, Some(mut answer))) => {
                    if rng.between(1, wrong_in) == 1 {
                        answer = match answer {
                            Answer::Swapped(swapped) => Answer::Swapped(!swapped),
                            Answer::Value(_) => Answer::Value(Some("1".into())),
                            other => other,
                        };
                    }
                    operations.get_mut(index).expect("recorded").returned_us = Some(now_us);
                    *answers.get_mut(index).expect("recorded") = Some(answer);
                    let history = Recorded {
                        operations: &operations,
                        commands: &commands,
                        answers: &answers,
                    };
                    // Another witness may have explained the answer, so this one has to catch up.
                    if rng.percent(70) && !witness.explains(&history, index) {
                        is_explained = false;
                        break;
                    }
                }
            }
        }
        if let Some(last) = commands.len().checked_sub(1) {
            let history =
                Recorded { operations: &operations, commands: &commands, answers: &answers };
            is_explained &= witness.explains(&history, last);
        }
        (is_explained, search::<KeyValue>(&operations, &commands, &answers, None, 1_000_000))
    }

    #[test]
    fn the_witness_agrees_with_the_full_search() {
        let mut explained = 0;
        for seed in random_seeds(0..200) {
            let (is_explained, verdict) = play(seed, 500, 60);
            let expected = if is_explained { Verdict::Linearizable } else { Verdict::Violated };
            assert_eq!(verdict, expected, "seed {seed}");
            explained += u32::from(is_explained);
        }
        assert!((20..180).contains(&explained), "{explained}");
    }

    #[test]
    fn the_witness_keeps_up_with_a_long_run() {
        assert_eq!(play(1, 20_000, u64::MAX >> 1), (true, Verdict::Linearizable));
    }
}
