//! A first-in, first-out queue.

use super::super::specification::{Effect, Effects, Outcomes, Passage, Specification};
use super::{Datum, join, list};
use alloc::rc::Rc;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::cell::RefCell;
use core::fmt::{self, Debug, Formatter};
use core::hash::{Hash, Hasher};
use core::marker::PhantomData;

/// A FIFO queue that is initially empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Queue<V>(PhantomData<V>);

impl<V> Default for Queue<V> {
    fn default() -> Self {
        Queue(PhantomData)
    }
}

/// An operation on a queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QueueInput<V> {
    /// Adds a value at the back.
    Enqueue(V),
    /// Removes the value at the front.
    Dequeue,
}

/// The result of an operation on a queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QueueOutput<V> {
    /// The value was enqueued.
    Done,
    /// The queue was empty.
    Empty,
    /// The value that was dequeued.
    Value(V),
}

/// The contents of a queue, as a range of an append-only list. Successive states share the list
/// where they can, so the cost of an operation does not grow with the length of the queue.
#[derive(Clone)]
pub struct Line<V> {
    list: Rc<RefCell<Vec<V>>>,
    front: usize,
    back: usize,
}

impl<V: Datum> Line<V> {
    /// Calls a function with the values, front first.
    fn with_values<T>(&self, at: impl FnOnce(&[V]) -> T) -> T {
        at(&self.list.borrow()[self.front..self.back])
    }

    fn with(&self, value: V) -> Line<V> {
        let mut list = self.list.borrow_mut();
        if list.len() == self.back {
            list.push(value);
            return Line { back: self.back + 1, ..self.clone() };
        }
        // Another state has already extended the shared list, so make a copy.
        let mut own = list[self.front..self.back].to_vec();
        own.push(value);
        Line { front: 0, back: own.len(), list: Rc::new(RefCell::new(own)) }
    }
}

impl<V: Datum> PartialEq for Line<V> {
    fn eq(&self, other: &Line<V>) -> bool {
        self.with_values(|mine| other.with_values(|others| mine == others))
    }
}

impl<V: Datum> Eq for Line<V> {}

impl<V: Datum> Hash for Line<V> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.with_values(|values| values.hash(hasher));
    }
}

impl<V: Datum> Debug for Line<V> {
    fn fmt(&self, out: &mut Formatter) -> fmt::Result {
        self.with_values(|values| values.fmt(out))
    }
}

impl<V: Datum> Specification for Queue<V> {
    type State = Line<V>;
    type Input = QueueInput<V>;
    type Output = QueueOutput<V>;
    type Key = ();

    fn start(&self) -> Line<V> {
        Line { list: Rc::default(), front: 0, back: 0 }
    }

    fn step(
        &self,
        state: &Line<V>,
        input: &QueueInput<V>,
        output: Option<&QueueOutput<V>>,
    ) -> Outcomes<Line<V>> {
        let rest = || Outcomes::One(Line { front: state.front + 1, ..state.clone() });
        match (input, output) {
            (QueueInput::Enqueue(value), None | Some(QueueOutput::Done)) => {
                Outcomes::One(state.with(value.clone()))
            }
            (QueueInput::Dequeue, None | Some(QueueOutput::Empty)) if state.front == state.back => {
                Outcomes::Same
            }
            (QueueInput::Dequeue, None) => rest(),
            (QueueInput::Dequeue, Some(QueueOutput::Value(value)))
                if state.with_values(|values| values.first() == Some(value)) =>
            {
                rest()
            }
            _ => Outcomes::Illegal,
        }
    }

    fn only_reads(&self, _input: &QueueInput<V>, output: Option<&QueueOutput<V>>) -> bool {
        output == Some(&QueueOutput::Empty)
    }

    fn tells(&self, input: &QueueInput<V>, _output: &QueueOutput<V>) -> bool {
        *input == QueueInput::Dequeue
    }

    fn repeats(&self, input: &QueueInput<V>) -> bool {
        *input == QueueInput::Dequeue
    }

    fn effects(&self, operations: &[(&QueueInput<V>, Option<&QueueOutput<V>>)]) -> Option<Effects> {
        let entered = operations.iter().filter_map(|(input, _)| match input {
            QueueInput::Enqueue(value) => Some(value),
            QueueInput::Dequeue => None,
        });
        let mut values: Vec<&V> = entered.collect();
        values.sort_unstable();
        if values.array_windows().any(|[one, next]| one == next) {
            return None;
        }
        let number = |value: &V| {
            let index = values.binary_search_by(|known| (*known).cmp(value));
            index.map_or(Effect::NOWHERE, |index| index as u32)
        };
        let passage = |(input, output): &(&QueueInput<V>, Option<&QueueOutput<V>>)| {
            Some(match (input, output) {
                (QueueInput::Enqueue(value), None | Some(QueueOutput::Done)) => {
                    Passage::Enters(number(value))
                }
                (QueueInput::Dequeue, Some(QueueOutput::Value(value))) => {
                    Passage::Leaves(number(value))
                }
                (QueueInput::Dequeue, Some(QueueOutput::Empty)) => Passage::FindsNothing,
                (QueueInput::Dequeue, None) => Passage::LeavesUnseen,
                _ => return None,
            })
        };
        Some(Effects::Queue(operations.iter().map(passage).collect::<Option<_>>()?))
    }

    fn name_input(&self, input: &QueueInput<V>) -> String {
        match input {
            QueueInput::Enqueue(value) => join(&["enqueue(", &value.to_string(), ")"]),
            QueueInput::Dequeue => "dequeue".to_string(),
        }
    }

    fn name_output(&self, output: &QueueOutput<V>) -> String {
        match output {
            QueueOutput::Done => "succeeded".to_string(),
            QueueOutput::Empty => "found nothing".to_string(),
            QueueOutput::Value(value) => join(&["returned ", &value.to_string()]),
        }
    }

    fn name_state(&self, state: &Line<V>) -> String {
        state.with_values(|values| list(values.iter()))
    }

    fn weight(&self, state: &Line<V>) -> usize {
        let own = if Rc::strong_count(&state.list) == 1 { state.back } else { 1 };
        own * size_of::<V>()
    }
}
