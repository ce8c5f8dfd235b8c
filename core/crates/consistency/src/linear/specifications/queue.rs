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

/// A queue; empty at first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Queue<V>(PhantomData<V>);

impl<V> Default for Queue<V> {
    fn default() -> Self {
        Queue(PhantomData)
    }
}

/// What is asked of a queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QueueInput<V> {
    /// Put in at the back.
    Enqueue(V),
    /// Take out at the front.
    Dequeue,
}

/// What a queue answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QueueOutput<V> {
    /// It is in.
    Done,
    /// There was nothing in it.
    Empty,
    /// What was taken out.
    Value(V),
}

/// What stands in a queue: a piece of a list that grows at its end and is shared by all queues that
/// it can be shared by, so that an operation costs as much in a long queue as in a short one.
#[derive(Clone)]
pub struct Line<V> {
    list: Rc<RefCell<Vec<V>>>,
    front: usize,
    back: usize,
}

impl<V: Datum> Line<V> {
    /// The values, first those that leave first.
    fn look<T>(&self, at: impl FnOnce(&[V]) -> T) -> T {
        at(&self.list.borrow()[self.front..self.back])
    }

    fn with(&self, value: V) -> Line<V> {
        let mut list = self.list.borrow_mut();
        if list.len() == self.back {
            list.push(value);
            return Line { back: self.back + 1, ..self.clone() };
        }
        // Another queue went on from here with another value.
        let mut own = list[self.front..self.back].to_vec();
        own.push(value);
        Line { front: 0, back: own.len(), list: Rc::new(RefCell::new(own)) }
    }
}

impl<V: Datum> PartialEq for Line<V> {
    fn eq(&self, other: &Line<V>) -> bool {
        self.look(|mine| other.look(|others| mine == others))
    }
}

impl<V: Datum> Eq for Line<V> {}

impl<V: Datum> Hash for Line<V> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.look(|values| values.hash(hasher));
    }
}

impl<V: Datum> Debug for Line<V> {
    fn fmt(&self, out: &mut Formatter) -> fmt::Result {
        self.look(|values| values.fmt(out))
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
                if state.look(|values| values.first() == Some(value)) =>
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
        if values.windows(2).any(|pair| pair[0] == pair[1]) {
            return None;
        }
        let number = |value: &V| {
            let place = values.binary_search_by(|known| (*known).cmp(value));
            place.map_or(Effect::NOWHERE, |place| place as u32)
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
        state.look(|values| list(values.iter()))
    }

    fn weight(&self, state: &Line<V>) -> usize {
        let own = if Rc::strong_count(&state.list) == 1 { state.back } else { 1 };
        own * size_of::<V>()
    }
}
