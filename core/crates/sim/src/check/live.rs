//! The full search for a linearization of a run's history (Herlihy and Wing 1990), for answers that
//! the cheaper witnesses do not explain.
//!
//! Each part of the state goes separately to the checker in `linear`, which avoids searching if no
//! value can occur twice. That checker sees states and operations only as numbers, so it is
//! compiled once for all state machines.

use super::linear::{
    Budget, Effects, History, Outcomes, Progress, Search, Specification, States, Verdict as Found,
    of_text,
};
use crate::chunks::Chunked;
use crate::machine::{Edit, Machine};
use crate::operation::Operation;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::cell::RefCell;
use happens_before_primitives::order::CompactSort;
use litemap::LiteMap;

/// The result of a search for a linearization.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// Some order explains every answer.
    Linearizable,
    /// No order does.
    Violated,
    /// The budget ran out.
    Unknown,
}

/// The memory that the states of one search may take.
const STATE_BYTES_MAX: usize = 64 << 20;

/// The state machine steps for each of the searches that look for a conflicting operation.
const CONFLICT_BUDGET: u64 = 50_000;

#[derive(Clone)]
struct Op<'a, M: Machine> {
    /// Its index in the history.
    index: usize,
    client: u64,
    call_us: u64,
    return_us: u64,
    command: &'a M::Command,
    answer: Option<&'a M::Answer>,
}

/// Searches for an order that explains the history. With `only`, it searches just the part of the
/// state that the operation at that index touches.
///
/// A pending operation may or may not have taken effect. If one operation returns at the instant at
/// which another begins, they are concurrent. `budget` counts steps of the state machine.
pub fn search<M: Machine>(
    history: &Chunked<Operation>,
    commands: &Chunked<M::Command>,
    answers: &Chunked<Option<M::Answer>>,
    only: Option<usize>,
    budget: u64,
) -> Verdict {
    let mut steps_left = budget;
    let mut verdict = Verdict::Linearizable;
    for (_, ops) in parts::<M>(history, commands, answers, only).iter() {
        // An answer that was too long to keep counts as open. That can hide a violation, but it
        // cannot cause one.
        let complete = ops.iter().all(|op| op.answer.is_some() || op.return_us == u64::MAX);
        match search_part(&PartMachine::new(ops), history_of(ops), &mut steps_left) {
            Verdict::Linearizable if complete => {}
            Verdict::Violated => return Verdict::Violated,
            Verdict::Linearizable | Verdict::Unknown => verdict = Verdict::Unknown,
        }
    }
    verdict
}

/// For an operation whose answer made the history non-linearizable, finds the first operation whose
/// completion rules that answer out. There is none if the answer is impossible whichever of the
/// other operations took effect.
pub(crate) fn conflict<M: Machine>(
    history: &Chunked<Operation>,
    commands: &Chunked<M::Command>,
    answers: &Chunked<Option<M::Answer>>,
    index: usize,
) -> Option<usize> {
    let parts = parts::<M>(history, commands, answers, Some(index));
    let (_, ops) = parts.iter().next()?;
    let is_other = |k: &usize| ops[*k].answer.is_some() && ops[*k].index != index;
    let mut returned: Vec<usize> = (0..ops.len()).filter(is_other).collect();
    returned.order_by_key(|&k| ops[k].return_us);
    // Whether it is still a violation if only the first `kept` of the others have returned.
    let violated = |kept: usize| {
        let mut relaxed = ops.clone();
        returned[kept..].iter().for_each(|&k| relaxed[k].answer = None);
        let mut steps_left = CONFLICT_BUDGET;
        search_part(&PartMachine::new(&relaxed), history_of(&relaxed), &mut steps_left)
            == Verdict::Violated
    };
    // The conflict is usually recent, so step back in growing strides before bisecting.
    let (mut low, mut high, mut stride) = (0, returned.len(), 1);
    while low < high {
        let kept = high.saturating_sub(stride).max(low.midpoint(high));
        if violated(kept) {
            (high, stride) = (kept, 2 * stride);
        } else {
            low = kept + 1;
        }
    }
    Some(ops[returned[high.checked_sub(1)?]].index)
}

/// Groups the operations by the part of the state that they touch. With `only`, it keeps just that
/// operation's part.
fn parts<'a, M: Machine>(
    history: &'a Chunked<Operation>,
    commands: &'a Chunked<M::Command>,
    answers: &'a Chunked<Option<M::Answer>>,
    only: Option<usize>,
) -> LiteMap<&'a str, Vec<Op<'a, M>>> {
    let machine = M::default();
    let wanted = only.and_then(|index| commands.get(index)).map(|command| machine.part(command));
    let mut parts: LiteMap<&str, Vec<Op<M>>> = LiteMap::new();
    let all = history.iter().zip(commands.iter()).zip(answers.iter());
    for (index, ((operation, command), answer)) in all.enumerate() {
        let part = machine.part(command);
        if wanted.is_some_and(|wanted| wanted != part) {
            continue;
        }
        let op = Op {
            index,
            client: u64::from(operation.id.client.0),
            call_us: operation.invoked_us,
            return_us: operation.returned_us.unwrap_or(u64::MAX),
            command,
            answer: answer.as_ref(),
        };
        match parts.get_mut(part) {
            Some(ops) => ops.push(op),
            None => drop(parts.insert(part, alloc::vec![op])),
        }
    }
    parts
}

/// A state machine without its types: states and operations are numbers. If `answered` is true, the
/// operation must give the answer that its client saw.
trait ErasedMachine {
    fn step(&self, state: u32, operation: u32, answered: bool) -> Outcomes<u32>;
    fn edit(&self, operation: u32, answered: bool) -> Option<Edit<'_>>;
    fn command(&self, operation: u32) -> String;
    fn state_size(&self, state: u32) -> usize;
}

/// The operations of one part of the state, and all states that the search has reached.
struct PartMachine<'a, M: Machine> {
    ops: &'a [Op<'a, M>],
    states: RefCell<States<M>>,
}

impl<'a, M: Machine> PartMachine<'a, M> {
    fn new(ops: &'a [Op<'a, M>]) -> Self {
        let mut states = States::default();
        states.number(M::default(), |_| 0);
        PartMachine { ops, states: RefCell::new(states) }
    }
}

impl<M: Machine> ErasedMachine for PartMachine<'_, M> {
    fn step(&self, state: u32, operation: u32, answered: bool) -> Outcomes<u32> {
        let op = &self.ops[operation as usize];
        let mut states = self.states.borrow_mut();
        let mut next = states.get(state).clone();
        let answer = next.apply(op.command);
        if answered && op.answer.is_some_and(|seen| *seen != answer) {
            return Outcomes::Illegal;
        }
        // The search weighs the states that it keeps, through `state_size`.
        match states.number(next, |_| 0) {
            same if same == state => Outcomes::Same,
            next => Outcomes::One(next),
        }
    }

    fn edit(&self, operation: u32, answered: bool) -> Option<Edit<'_>> {
        let op = &self.ops[operation as usize];
        M::edit(op.command, op.answer.filter(|_| answered))
    }

    fn command(&self, operation: u32) -> String {
        format!("{:?}", self.ops[operation as usize].command)
    }

    fn state_size(&self, state: u32) -> usize {
        size_of::<M>() + self.states.borrow().get(state).weight()
    }
}

/// An operation's index in its part, and a number that operations with equal commands share.
#[derive(Clone, Debug)]
struct Call {
    index: u32,
    command_id: u32,
}

impl PartialEq for Call {
    fn eq(&self, other: &Call) -> bool {
        self.command_id == other.command_id
    }
}

/// Presents an [`ErasedMachine`] as a specification for the checker.
#[derive(Clone, Copy)]
struct ErasedSpecification<'a>(&'a dyn ErasedMachine);

impl Specification for ErasedSpecification<'_> {
    type State = u32;
    type Input = Call;
    type Output = ();
    type Key = ();

    fn start(&self) -> u32 {
        0
    }

    fn step(&self, state: &u32, input: &Call, output: Option<&()>) -> Outcomes<u32> {
        self.0.step(*state, input.index, output.is_some())
    }

    fn only_reads(&self, input: &Call, output: Option<&()>) -> bool {
        matches!(self.0.edit(input.index, output.is_some()), Some(Edit::Reads(_)))
    }

    fn effects(&self, operations: &[(&Call, Option<&()>)]) -> Option<Effects> {
        let edit =
            |(input, output): &(&Call, Option<&()>)| self.0.edit(input.index, output.is_some());
        of_text(None, &operations.iter().map(edit).collect::<Option<Vec<_>>>()?)
    }

    fn name_input(&self, input: &Call) -> String {
        self.0.command(input.index)
    }

    fn name_output(&self, (): &()) -> String {
        String::new()
    }

    fn name_state(&self, state: &u32) -> String {
        state.to_string()
    }

    fn weight(&self, state: &u32) -> usize {
        self.0.state_size(*state)
    }
}

fn history_of<M: Machine>(ops: &[Op<M>]) -> History<Call, ()> {
    let mut commands: States<&M::Command> = States::default();
    let mut history = History::new();
    for (index, op) in (0..).zip(ops) {
        let (source, command_id) = (u64::from(index), commands.number(op.command, |_| 0));
        let called = history.call(op.client, op.call_us, source, Call { index, command_id });
        if op.answer.is_some() {
            // This cannot fail: the operation has been called, returns once, and not before its
            // call.
            let _ = history.returns(called, op.return_us, source, ());
        }
    }
    history
}

fn search_part(
    machine: &dyn ErasedMachine,
    history: History<Call, ()>,
    steps_left: &mut u64,
) -> Verdict {
    // No caller needs an explanation of a violation.
    let budget = Budget { steps: *steps_left, bytes: STATE_BYTES_MAX, explanation_steps: 0 };
    let mut search = Search::new(ErasedSpecification(machine), history, budget);
    loop {
        let Progress::Done(found) = search.advance(u64::MAX) else { continue };
        *steps_left = steps_left.saturating_sub(search.steps());
        return match found {
            Found::Linearizable => Verdict::Linearizable,
            Found::Violated(_) => Verdict::Violated,
            Found::Unknown { .. } => Verdict::Unknown,
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::draw::{Purpose, between, draw};
    use crate::machine::{Answer, Command, KeyValue};
    use crate::process::{NodeId, RequestId};
    use crate::test_seeds::random_seeds;
    use alloc::string::{String, ToString};

    fn judge(rows: &[(u64, u64, Command, Option<Answer>)]) -> Verdict {
        let mut history = Chunked::default();
        let mut commands = Chunked::default();
        let mut answers = Chunked::default();
        for (index, (call, end, command, answer)) in rows.iter().enumerate() {
            history.push(Operation {
                id: RequestId { client: NodeId(index as u16), number: 1 },
                invoked_us: *call,
                returned_us: answer.is_some().then_some(*end),
                given_up: answer.is_none(),
                request: String::new(),
                answer: String::new(),
            });
            commands.push(command.clone());
            answers.push(answer.clone());
        }
        search::<KeyValue>(&history, &commands, &answers, None, 100_000)
    }

    fn put(value: &str) -> Command {
        Command::Put("x".into(), value.into())
    }
    fn get() -> Command {
        Command::Get("x".into())
    }
    fn read(value: &str) -> Option<Answer> {
        Some(Answer::Value(Some(value.into())))
    }

    #[test]
    fn a_read_after_a_write_must_see_it_and_a_concurrent_one_may() {
        let done = Some(Answer::Done);
        assert_eq!(
            judge(&[(0, 5, put("1"), done.clone()), (6, 9, get(), read("1"))]),
            Verdict::Linearizable
        );
        let nothing = Some(Answer::Value(None));
        assert_eq!(
            judge(&[(0, 5, put("1"), done.clone()), (6, 9, get(), nothing.clone())]),
            Verdict::Violated
        );
        assert_eq!(
            judge(&[(0, 5, put("1"), done.clone()), (5, 9, get(), nothing)]),
            Verdict::Linearizable,
            "operations that meet at one instant are concurrent"
        );
    }

    #[test]
    fn new_then_old_is_violated_even_while_the_write_is_open() {
        // DDIA figure 9-6: one reader sees the new value, a later one the old.
        let history = [
            (0, 1, put("0"), Some(Answer::Done)),
            (2, 99, put("1"), None),
            (3, 4, get(), read("1")),
            (5, 6, get(), read("0")),
        ];
        assert_eq!(judge(&history), Verdict::Violated);
        let history = [
            (0, 1, put("0"), Some(Answer::Done)),
            (2, 99, put("1"), None),
            (3, 4, get(), read("0")),
            (5, 6, get(), read("1")),
        ];
        assert_eq!(judge(&history), Verdict::Linearizable, "an open write may happen late");
    }

    #[test]
    fn an_append_done_twice_is_violated() {
        let append = Command::Append("x".into(), "a".into());
        let history = [(0, 5, append, Some(Answer::Done)), (6, 9, get(), read("aa"))];
        assert_eq!(judge(&history), Verdict::Violated);
    }

    type Row = (u64, u64, Command, Option<Answer>);

    /// Tests linearizability by brute force, straight from the definition: some order of all
    /// answered operations and any pending ones gives every answer and respects real time.
    fn by_definition(rows: &[Row], order: &mut Vec<usize>) -> bool {
        let ends_us = |k: usize| if rows[k].3.is_some() { rows[k].1 } else { u64::MAX };
        let mut copy = KeyValue::default();
        let legal = order.iter().all(|&k| {
            let answer = copy.apply(&rows[k].2);
            rows[k].3.as_ref().is_none_or(|seen| *seen == answer)
        });
        let early =
            |index: usize| order[index..].iter().any(|&k| ends_us(k) < rows[order[index]].0);
        if !legal || (0..order.len()).any(early) {
            return false;
        }
        if (0..rows.len()).all(|k| rows[k].3.is_none() || order.contains(&k)) {
            return true;
        }
        for k in 0..rows.len() {
            if !order.contains(&k) {
                order.push(k);
                if by_definition(rows, order) {
                    return true;
                }
                order.pop();
            }
        }
        false
    }

    /// Up to six operations on one key at random times. Most answers come from one sequential
    /// order, and the others are missing or made up.
    fn random_rows(seed: u64) -> Vec<Row> {
        let pick = |k: u64, high: u64| between(draw(seed, Purpose::Generate, &[k]), 0, high);
        let mut copy = KeyValue::default();
        let mut rows = Vec::new();
        for k in 0..1 + pick(0, 5) {
            let value = |rank| alloc::format!("{}", pick(10 * k + rank, 1)).into();
            let command = match pick(10 * k + 1, 3) {
                0 => put(&pick(10 * k + 2, 1).to_string()),
                1 => Command::Append("x".into(), value(2)),
                2 => Command::Cas { key: "x".into(), from: value(2), to: value(3) },
                _ => get(),
            };
            let answer = copy.apply(&command);
            let seen = match pick(10 * k + 4, 9) {
                0 => None,
                1 => Some(Answer::Swapped(true)),
                2 => read(&pick(10 * k + 5, 1).to_string()),
                _ => Some(answer),
            };
            let call_us = pick(10 * k + 6, 12);
            rows.push((call_us, call_us + pick(10 * k + 7, 6), command, seen));
        }
        rows.sort_by_key(|row| row.0);
        rows
    }

    #[test]
    fn the_search_agrees_with_the_definition() {
        let mut counts = [0; 2];
        for seed in random_seeds(0..4_000) {
            let rows = random_rows(seed);
            let expected = by_definition(&rows, &mut Vec::new());
            let wanted = if expected { Verdict::Linearizable } else { Verdict::Violated };
            assert_eq!(judge(&rows), wanted, "seed {seed}: {rows:#?}");
            counts[usize::from(expected)] += 1;
        }
        assert!(counts[0] > 800 && counts[1] > 800, "{counts:?}");
    }

    #[test]
    fn a_spent_budget_is_unknown() {
        let rows: Vec<_> = (0..40)
            .map(|k| (0, 100, put(if k % 2 == 0 { "a" } else { "b" }), Some(Answer::Done)))
            .chain([(101, 102, get(), read("c"))])
            .collect();
        assert_eq!(judge(&rows), Verdict::Unknown);
    }
}
