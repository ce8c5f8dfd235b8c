//! A key-value map of strings with get, put, append and compare-and-set; each key is a part.

use super::super::specification::{Effects, Outcomes, Specification};
use super::effects::of_text;
use super::{Datum, join};
use crate::machine::Edit;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::marker::PhantomData;

/// A map from keys to strings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Map<K> {
    start: Option<String>,
    key: PhantomData<K>,
}

impl<K> Map<K> {
    /// A map in which every key has the initial value `start`.
    pub fn new(start: Option<String>) -> Self {
        Map { start, key: PhantomData }
    }
}

/// An operation on one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MapAction {
    /// Reads the value.
    Get,
    /// Writes a value.
    Put(String),
    /// Appends to the value. A missing value is treated as the empty string.
    Append(String),
    /// Compare-and-set: replaces the first value with the second.
    Cas(String, String),
}

/// An operation on a map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MapInput<K> {
    /// The key.
    pub key: K,
    /// The operation on that key.
    pub action: MapAction,
}

/// The result of an operation on a map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MapOutput {
    /// The put, append or compare-and-set succeeded.
    Done,
    /// The compare-and-set found a different value.
    Refused,
    /// The value that a get returned.
    Value(Option<String>),
}

impl<K: Datum> Specification for Map<K> {
    type State = Option<String>;
    type Input = MapInput<K>;
    type Output = MapOutput;
    type Key = K;

    const LOOKS_AHEAD: bool = true;

    fn start(&self) -> Option<String> {
        self.start.clone()
    }

    fn step(
        &self,
        state: &Option<String>,
        input: &MapInput<K>,
        output: Option<&MapOutput>,
    ) -> Outcomes<Option<String>> {
        match (&input.action, output) {
            (MapAction::Get, None) => Outcomes::Same,
            (MapAction::Get, Some(MapOutput::Value(value))) if value == state => Outcomes::Same,
            (MapAction::Put(value), None | Some(MapOutput::Done)) => {
                Outcomes::One(Some(value.clone()))
            }
            (MapAction::Append(value), None | Some(MapOutput::Done)) => {
                Outcomes::One(Some([state.as_deref().unwrap_or_default(), value].concat()))
            }
            (MapAction::Cas(from, to), None | Some(MapOutput::Done))
                if Some(from) == state.as_ref() =>
            {
                Outcomes::One(Some(to.clone()))
            }
            (MapAction::Cas(from, _), None | Some(MapOutput::Refused))
                if Some(from) != state.as_ref() =>
            {
                Outcomes::Same
            }
            _ => Outcomes::Illegal,
        }
    }

    fn apply(
        &self,
        state: &mut Option<String>,
        input: &MapInput<K>,
        output: Option<&MapOutput>,
    ) -> bool {
        if let (MapAction::Append(value), None | Some(MapOutput::Done)) = (&input.action, output) {
            state.get_or_insert_default().push_str(value);
            return true;
        }
        self.step(state, input, output).store_in(state)
    }

    fn only_reads(&self, input: &MapInput<K>, output: Option<&MapOutput>) -> bool {
        input.action == MapAction::Get || output == Some(&MapOutput::Refused)
    }

    fn tells(&self, input: &MapInput<K>, _output: &MapOutput) -> bool {
        matches!(input.action, MapAction::Get | MapAction::Cas(..))
    }

    fn part(&self, input: &MapInput<K>) -> Option<K> {
        Some(input.key.clone())
    }

    fn can_lead(
        &self,
        state: &Option<String>,
        (_, output): (&MapInput<K>, &MapOutput),
        others: &[&MapInput<K>],
    ) -> bool {
        // A failed compare-and-set does not reveal the value that it found.
        let MapOutput::Value(seen) = output else { return true };
        // Once a key has a value, it never becomes nil again.
        let Some(seen) = seen else { return false };
        let from =
            |text: &str| seen.strip_prefix(text).is_some_and(|rest| can_be_appended(rest, others));
        from(state.as_deref().unwrap_or_default())
            || others.iter().any(|other| match &other.action {
                MapAction::Put(text) | MapAction::Cas(_, text) => from(text),
                MapAction::Get | MapAction::Append(_) => false,
            })
    }

    fn repeats(&self, input: &MapInput<K>) -> bool {
        !matches!(input.action, MapAction::Append(_))
    }

    fn effects(&self, operations: &[(&MapInput<K>, Option<&MapOutput>)]) -> Option<Effects> {
        let edits = operations.iter().map(|(input, output)| edit(&input.action, *output));
        of_text(self.start.as_deref(), &edits.collect::<Option<Vec<_>>>()?)
    }

    fn name_input(&self, input: &MapInput<K>) -> String {
        let key = input.key.to_string();
        match &input.action {
            MapAction::Get => join(&["get(", &key, ")"]),
            MapAction::Put(value) => join(&["put(", &key, ", ", &quoted(Some(value)), ")"]),
            MapAction::Append(value) => join(&["append(", &key, ", ", &quoted(Some(value)), ")"]),
            MapAction::Cas(from, to) => {
                let (from, to) = (quoted(Some(from)), quoted(Some(to)));
                join(&["cas(", &key, ", ", &from, ", ", &to, ")"])
            }
        }
    }

    fn name_output(&self, output: &MapOutput) -> String {
        match output {
            MapOutput::Done => "succeeded".to_string(),
            MapOutput::Refused => "was refused".to_string(),
            MapOutput::Value(value) => join(&["returned ", &quoted(value.as_ref())]),
        }
    }

    fn name_state(&self, state: &Option<String>) -> String {
        quoted(state.as_ref())
    }

    fn weight(&self, state: &Option<String>) -> usize {
        state.as_ref().map_or_default(String::capacity)
    }
}

/// Whether appends among `others`, each used at most once, can produce `rest`. Conservatively
/// returns true if the text can be split in more than one way.
fn can_be_appended<K>(mut rest: &str, others: &[&MapInput<K>]) -> bool {
    let mut taken: Vec<&str> = Vec::new();
    while !rest.is_empty() {
        let mut next: Option<&str> = None;
        let mut count = 0;
        for other in others {
            let MapAction::Append(text) = &other.action else { continue };
            if text.is_empty() || !rest.starts_with(text.as_str()) {
                continue;
            }
            if next.is_some_and(|next| next != text) {
                return true;
            }
            next = Some(text);
            count += 1;
        }
        let Some(text) = next else { return false };
        if taken.iter().filter(|taken| **taken == text).count() == count {
            return false;
        }
        taken.push(text);
        rest = &rest[text.len()..];
    }
    true
}

/// Translates an action and its result into an edit of the key's string, where that is possible.
fn edit<'a>(action: &'a MapAction, output: Option<&'a MapOutput>) -> Option<Edit<'a>> {
    match (action, output) {
        (MapAction::Get, Some(MapOutput::Value(value))) => Some(Edit::Reads(value.as_deref())),
        (MapAction::Put(value), None | Some(MapOutput::Done)) => Some(Edit::Writes(value)),
        (MapAction::Append(value), None | Some(MapOutput::Done)) => Some(Edit::Appends(value)),
        (MapAction::Cas(from, to), None | Some(MapOutput::Done)) => Some(Edit::Swaps(from, to)),
        _ => None,
    }
}

fn quoted(value: Option<&String>) -> String {
    value.map_or_else(|| "nil".to_string(), |value| join(&["\"", value, "\""]))
}
