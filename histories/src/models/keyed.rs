//! Supports Jepsen's independent workloads, in which values are [key value] pairs and each key is a
//! separate object.

use super::calls::{Call, Ending};
use super::transactions::keyed_steps;
use crate::value::Value;
use happens_before_consistency::linear::{Effects, Outcomes, Specification};

/// If all values are [key value] pairs, moves the keys into the events. Returns whether it did.
pub fn separate(calls: &mut [Call]) -> bool {
    let counts = |call: &&Call| call.ending() != Ending::Fail;
    let has_keys = calls.iter().any(|call| call.event.key.is_some());
    let keyed = !has_keys && is_keyed(calls.iter().filter(counts));
    if keyed {
        take_keys(calls);
    }
    keyed
}

/// Like `separate`, for transactions whose values are all `[key [step ...]]`.
pub fn separate_steps(calls: &mut [Call]) -> bool {
    let fits = |call: &Call| call.event.key.is_none() && keyed_steps(&call.event.value).is_some();
    let keyed = !calls.is_empty() && calls.iter().all(fits);
    if keyed {
        take_keys(calls);
    }
    keyed
}

fn take_keys(calls: &mut [Call]) {
    for call in calls {
        if let Some((key, value)) = call.event.value.pair() {
            (call.event.key, call.event.value) = (Some(key.clone()), value.clone());
        }
        if let Some((end, _)) = &mut call.end
            && let Some((key, value)) = end.value.pair()
        {
            (end.key, end.value) = (Some(key.clone()), value.clone());
        }
    }
}

/// Whether the values of all operations are [key value] pairs.
fn is_keyed<'a>(mut calls: impl Iterator<Item = &'a Call> + Clone) -> bool {
    let fits = |call: &Call| match call.asked() {
        ("cas", value) => value.pair().is_some_and(|(_, pair)| pair.pair().is_some()),
        (_, value) => value.pair().is_some() && call.answer().is_none_or(|it| it.pair().is_some()),
    };
    calls.clone().next().is_some() && calls.all(fits)
}

/// The note for the report if values were treated as [key value] pairs.
pub fn assumed(keyed: bool) -> Vec<String> {
    let words = "values are [key value] pairs, and each key is a separate object (guessed)";
    keyed.then(|| words.to_string()).into_iter().collect()
}

/// A specification with one independent object per key. Each key is checked as a separate part.
pub struct Keyed<S>(pub S);

/// An input and the key of its object. Without a key, there is only one object.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyedInput<I> {
    pub key: Option<Value>,
    pub input: I,
}

impl<S: Specification> Specification for Keyed<S> {
    type State = S::State;
    type Input = KeyedInput<S::Input>;
    type Output = S::Output;
    type Key = Value;

    const LOOKS_AHEAD: bool = S::LOOKS_AHEAD;

    fn start(&self) -> S::State {
        self.0.start()
    }

    fn step(
        &self,
        state: &S::State,
        asked: &Self::Input,
        output: Option<&S::Output>,
    ) -> Outcomes<S::State> {
        self.0.step(state, &asked.input, output)
    }

    fn apply(&self, state: &mut S::State, asked: &Self::Input, output: Option<&S::Output>) -> bool {
        self.0.apply(state, &asked.input, output)
    }

    fn only_reads(&self, asked: &Self::Input, output: Option<&S::Output>) -> bool {
        self.0.only_reads(&asked.input, output)
    }

    fn tells(&self, asked: &Self::Input, output: &S::Output) -> bool {
        self.0.tells(&asked.input, output)
    }

    fn part(&self, asked: &Self::Input) -> Option<Value> {
        asked.key.clone()
    }

    fn can_lead(
        &self,
        state: &S::State,
        (asked, output): (&Self::Input, &S::Output),
        others: &[&Self::Input],
    ) -> bool {
        let others: Vec<_> = others.iter().map(|other| &other.input).collect();
        self.0.can_lead(state, (&asked.input, output), &others)
    }

    fn repeats(&self, asked: &Self::Input) -> bool {
        self.0.repeats(&asked.input)
    }

    fn effects(&self, operations: &[(&Self::Input, Option<&S::Output>)]) -> Option<Effects> {
        let plain: Vec<_> =
            operations.iter().map(|(asked, output)| (&asked.input, *output)).collect();
        self.0.effects(&plain)
    }

    fn name_input(&self, asked: &Self::Input) -> String {
        let name = self.0.name_input(&asked.input);
        match &asked.key {
            Some(key) => format!("{name} of {key:#}"),
            None => name,
        }
    }

    fn name_output(&self, output: &S::Output) -> String {
        self.0.name_output(output)
    }

    fn name_state(&self, state: &S::State) -> String {
        self.0.name_state(state)
    }

    fn weight(&self, state: &S::State) -> usize {
        self.0.weight(state)
    }
}
