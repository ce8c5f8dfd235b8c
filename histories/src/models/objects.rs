//! Checks the operations on an object for linearizability. The consistency crate has the
//! specifications, and this module maps the function names in histories to their inputs and
//! outputs.

use super::calls::{Call, Ending};
use super::keyed::{Keyed, KeyedInput, assumed, separate};
use super::shared::Shared;
use super::transactions::step;
use super::{Found, Model, Opened, Question, Verdict};
use crate::case::{Case, Judged};
use crate::formats::{Place, Unreadable};
use crate::value::{Key, Value};
use happens_before_consistency::linear::{
    self, Access, History, Map, MapAction, MapInput, MapOutput, MultiRegister, Mutex, MutexInput,
    MutexOutput, Queue, QueueInput, QueueOutput, Register, RegisterInput, RegisterOutput, Search,
    Set, SetInput, SetOutput, Specification, Stack, StackInput, StackOutput,
};

/// An operation in a specification's terms: its input and, if it returned, its output.
type Meaning<S> = (<S as Specification>::Input, Option<<S as Specification>::Output>);

/// Prepares a linearizability check of the operations on an object.
pub fn open(mut calls: Vec<Call>, question: &Question) -> Result<Opened, Unreadable> {
    let model = question.model;
    let mut assumed = assumed(model != Model::MultiRegister && separate(&mut calls));
    let counts = |call: &Call| call.ending() != Ending::Fail || call.is_refusal();
    let judged: Vec<usize> = (0..calls.len()).filter(|&index| counts(&calls[index])).collect();
    assumed.push("failed operations had no effect".to_string());
    if calls.iter().any(Call::is_refusal) {
        assumed.push("a cas that failed without an error saw a different value".to_string());
    }
    assumed.push("operations that never returned may take effect late or never".to_string());
    let operations: Vec<&Call> = judged.iter().map(|&index| &calls[index]).collect();
    let (it, start) = (Joined { operations: &operations, question, assumed }, some(question.init));
    let case = match model {
        Model::Register | Model::CasRegister => {
            it.keyed(Register { start }, |call| register(call, model))
        }
        Model::Kv if mixes_kinds(&operations) => {
            it.keyed(Register { start: held(question.init) }, |call| register(call, Model::Kv))
        }
        Model::Kv => it.case(Map::new(Some(text(question.init))), key_value),
        Model::MultiRegister => it.keyed(Shared(MultiRegister::new(start)), multi_register),
        Model::Queue => it.keyed(Queue::default(), queue),
        Model::Stack => it.keyed(Shared(Stack::default()), stack),
        Model::Mutex => it.keyed(Mutex, mutex),
        _ => it.keyed(Shared(Set::default()), set),
    }?;
    Ok(Opened { calls, judged, case })
}

/// Paired operations that have not been translated for a specification yet.
struct Joined<'a> {
    operations: &'a [&'a Call],
    question: &'a Question<'a>,
    assumed: Vec<String>,
}

impl Joined<'_> {
    /// Builds a case with one instance of `specification` per key.
    fn keyed<S: Specification + 'static>(
        self,
        specification: S,
        meaning: impl Fn(&Call) -> Option<Meaning<S>>,
    ) -> Result<Box<dyn Case>, Unreadable> {
        self.case(Keyed(specification), |call| {
            let (input, output) = meaning(call)?;
            Some((KeyedInput { key: call.event.key.clone(), input }, output))
        })
    }

    fn case<S: Specification + 'static>(
        self,
        specification: S,
        meaning: impl Fn(&Call) -> Option<Meaning<S>>,
    ) -> Result<Box<dyn Case>, Unreadable> {
        let meaning =
            |call: &Call| meaning(call).ok_or_else(|| call.unsupported(self.question.model));
        let history = history(self.operations.iter().copied(), meaning)?;
        let search = Search::new(specification, history, self.question.budget);
        Ok(Box::new(Judged::new(search, self.assumed)))
    }
}

/// Builds a history, using `meaning` to translate each operation to an input and an output.
pub fn history<'a, I, O>(
    calls: impl Iterator<Item = &'a Call>,
    meaning: impl Fn(&Call) -> Result<(I, Option<O>), Unreadable>,
) -> Result<History<I, O>, Unreadable> {
    let mut history = History::new();
    for call in calls {
        let Place { index, .. } = call.event.place;
        let (input, output) = meaning(call)?;
        let operation = history.call(call.event.process, call.order, index as u64, input);
        if let (Some((end, order)), Some(output)) = (&call.end, output) {
            let returned = history.returns(operation, *order, end.place.index as u64, output);
            returned.map_err(|error| Unreadable::new(end.place.line, format!("{error:?}")))?;
        }
    }
    Ok(history)
}

/// Converts the verdict of a search, replacing operation indexes with positions in the file.
pub fn words<S: Specification>(search: &Search<S>) -> Verdict {
    let operations = search.history().operations();
    let source = |&index: &usize| {
        operations[index].end.as_ref().map_or(operations[index].source, |end| end.source)
    };
    match search.verdict() {
        None => Verdict::Unknown("the search has not finished yet".to_string()),
        Some(linear::Verdict::Linearizable) if search.nothing_to_check() => Verdict::NothingToCheck,
        Some(linear::Verdict::Linearizable) => {
            Verdict::Holds("some order explains every result".to_string())
        }
        Some(linear::Verdict::Unknown { steps }) if search.is_full() => {
            let reason = format!(
                "the search ran out of memory after {steps} steps; a higher --budget will not \
                 help, but a shorter history may"
            );
            Verdict::Full(reason)
        }
        Some(linear::Verdict::Unknown { steps }) => {
            let reason =
                format!("the search budget ran out after {steps} steps; raise it with --budget");
            Verdict::Unknown(reason)
        }
        Some(linear::Verdict::Violated(found)) => {
            let mut shrunk: Vec<u64> = found.shrunk.iter().map(source).collect();
            shrunk.sort_unstable();
            let (at, first, sentence) = (Some(found.source), found.first, found.sentence.clone());
            Verdict::Violated(Found { at, first, sentence, shrunk })
        }
    }
}

impl Call {
    /// Maps the completion's value with `output`, if the operation has returned.
    fn ended<O>(&self, output: impl FnOnce(&Value) -> O) -> Option<O> {
        self.end.as_ref().map(|(end, _)| output(&end.value))
    }

    fn refused(&self) -> bool {
        self.ending() == Ending::Fail
    }
}

pub fn some(value: &Value) -> Option<Value> {
    (*value != Value::Nil).then(|| value.clone())
}

/// Translates a read, write or compare-and-set.
fn register(call: &Call, model: Model) -> Option<Meaning<Register<Value>>> {
    let content = if model == Model::Kv { held } else { some };
    let input = match (call.asked(), model) {
        (("read", _), _) | (("get", _), Model::Kv) => {
            return Some((
                RegisterInput::Read,
                call.ended(|it| RegisterOutput::Value(content(it))),
            ));
        }
        (("write", value), _) | (("put", value), Model::Kv) => RegisterInput::Write(content(value)),
        (("cas", values), Model::CasRegister | Model::Kv) => {
            let (from, to) = values.pair()?;
            RegisterInput::Cas(content(from), content(to))
        }
        _ => return None,
    };
    let answer = if call.refused() { RegisterOutput::Refused } else { RegisterOutput::Done };
    Some((input, call.ended(|_| answer)))
}

/// Translates a transaction on several registers. The results of its reads come from the reply.
fn multi_register(call: &Call) -> Option<Meaning<MultiRegister<Key, Value>>> {
    let accesses = |value: &Value| {
        let Value::List(accesses) = value else { return None };
        accesses.iter().map(access).collect::<Option<Vec<_>>>()
    };
    let input = accesses(&call.event.value)?.into_iter().map(|(access, _)| access).collect();
    let Some(answer) = call.answer() else { return Some((input, None)) };
    let reads = accesses(answer)?.into_iter();
    let output = reads.filter(|(access, _)| matches!(access, Access::Read(_)));
    Some((input, Some(output.map(|(_, value)| value).collect())))
}

fn access(access: &Value) -> Option<(Access<Key, Value>, Option<Value>)> {
    let (function, key, value) = step(access)?;
    match function {
        "read" | "r" => Some((Access::Read(Key(key.clone())), some(value))),
        "write" | "w" => Some((Access::Write(Key(key.clone()), value.clone()), None)),
        _ => None,
    }
}

/// Whether the values of a key-value store cannot all be compared as strings: `7` is not `"7"`.
/// This is false if there are appends, which convert every value to a string.
fn mixes_kinds(calls: &[&Call]) -> bool {
    let has = |test: fn(&Value) -> bool| {
        let has = |call: &&Call| match call.asked() {
            ("get" | "read", _) => call.answer().is_some_and(test),
            ("cas", values) => values.list().is_some_and(|values| values.iter().any(test)),
            (_, value) => test(value),
        };
        calls.iter().any(has)
    };
    let has_others = has(|it| !matches!(it, Value::Nil | Value::Int(_) | Value::Text(_)));
    let has_strings = || has(|it| matches!(it, Value::Text(text) if !text.is_empty()));
    calls.iter().all(|call| call.event.function != "append")
        && (has_others || has(|it| it.int().is_some()) && has_strings())
}

/// The value of a key, treating both nil and the empty string as absent.
fn held(value: &Value) -> Option<Value> {
    some(value).filter(|value| !matches!(value, Value::Text(text) if text.is_empty()))
}

/// The value of a key as a string. Systems report an absent key as either nil or the empty string.
fn text(value: &Value) -> String {
    match value {
        Value::Nil => String::new(),
        _ => value.word().map_or_else(|| value.to_string(), str::to_string),
    }
}

fn key_value(call: &Call) -> Option<Meaning<Map<Key>>> {
    let key = Key(call.event.key.clone().unwrap_or(Value::Nil));
    let is_collection = |value: &Value| value.elements().is_some() || value.entries().is_some();
    let has_collection =
        is_collection(&call.event.value) || call.answer().is_some_and(is_collection);
    if has_collection && call.event.function != "cas" {
        return None;
    }
    let action = match call.asked() {
        ("get" | "read", _) => {
            let input = MapInput { key, action: MapAction::Get };
            return Some((input, call.ended(|value| MapOutput::Value(Some(text(value))))));
        }
        ("put" | "write", value) => MapAction::Put(text(value)),
        ("append", value) => MapAction::Append(text(value)),
        ("cas", Value::List(values)) => {
            let [from, to] = values.as_slice() else { return None };
            MapAction::Cas(text(from), text(to))
        }
        _ => return None,
    };
    let answer = if call.refused() { MapOutput::Refused } else { MapOutput::Done };
    Some((MapInput { key, action }, call.ended(|_| answer)))
}

fn queue(call: &Call) -> Option<Meaning<Queue<Value>>> {
    match call.asked() {
        ("enqueue", value) => {
            Some((QueueInput::Enqueue(value.clone()), call.ended(|_| QueueOutput::Done)))
        }
        ("dequeue", _) => Some((
            QueueInput::Dequeue,
            call.ended(|value| some(value).map_or(QueueOutput::Empty, QueueOutput::Value)),
        )),
        _ => None,
    }
}

fn stack(call: &Call) -> Option<Meaning<Stack<Value>>> {
    match call.asked() {
        ("push", value) => {
            Some((StackInput::Push(value.clone()), call.ended(|_| StackOutput::Done)))
        }
        ("pop", _) => Some((
            StackInput::Pop,
            call.ended(|value| some(value).map_or(StackOutput::Empty, StackOutput::Value)),
        )),
        _ => None,
    }
}

fn set(call: &Call) -> Option<Meaning<Set<Value>>> {
    let was = |value: &Value| match value {
        Value::Bool(was) => SetOutput::Was(*was),
        _ => SetOutput::Done,
    };
    match call.asked() {
        ("add", value) => Some((SetInput::Add(value.clone()), call.ended(|_| SetOutput::Done))),
        ("remove", value) => {
            Some((SetInput::Remove(value.clone()), call.ended(|_| SetOutput::Done)))
        }
        ("contains", _) if call.answer().is_some_and(|it| !matches!(it, Value::Bool(_))) => None,
        ("contains", value) => Some((SetInput::Contains(value.clone()), call.ended(was))),
        ("read", _) => {
            let elements = |value: &Value| match value.elements() {
                Some(values) => SetOutput::Elements(values.iter().cloned().collect()),
                None => SetOutput::Elements(some(value).into_iter().collect()),
            };
            Some((SetInput::Read, call.ended(elements)))
        }
        _ => None,
    }
}

/// Translates a lock operation. Histories do not record the owner, so any process may release it.
fn mutex(call: &Call) -> Option<Meaning<Mutex>> {
    let input = match call.asked().0 {
        "acquire" => MutexInput::Acquire(0),
        "release" => MutexInput::Release(0),
        _ => return None,
    };
    Some((input, call.ended(|_| MutexOutput::Done)))
}
