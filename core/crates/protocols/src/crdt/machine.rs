//! What clients ask for and get back, and what a single copy of the data would answer.

use super::declare::Op;
use crate::kit::*;
use crate::machine::{Edit, OperationData, OperationKind, OperationOutcome};
use alloc::format;
use core::fmt::{self, Display};
use litemap::LiteMap;

/// A client's operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    pub key: Text,
    pub action: Action,
}

/// What an operation does to its key. Amounts are never 0.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    Put(Text),
    Get,
    Increment(u32),
    Decrement(u32),
    Withdraw(u32),
    Add(Text),
    Remove(Text),
}

impl Call {
    pub fn parse(call: &OperationCall, fresh: u64) -> Option<Call> {
        let given = call.arguments.get(1).map(String::as_str);
        let amount = || given.map_or(Some(1), |it| it.parse().ok()).filter(|amount| *amount > 0);
        // With few elements, a workload's removes meet its adds, and its sets stay small.
        let element = || given.unwrap_or(["e", "a", "b", "c", "d"][(fresh % 5) as usize]).into();
        let action = match Op::of(call)? {
            Op::Put => Action::Put(given.map_or_else(|| fresh.to_string().into(), Text::from)),
            Op::Get => Action::Get,
            Op::Increment => Action::Increment(amount()?),
            Op::Decrement => Action::Decrement(amount()?),
            Op::Withdraw => Action::Withdraw(amount()?),
            Op::Add => Action::Add(element()),
            Op::Remove => Action::Remove(element()),
        };
        Some(Call { key: call.arguments.first()?.as_str().into(), action })
    }
}

impl Action {
    /// Its operation in scenarios, and the argument that follows the key.
    fn written_as(&self) -> (Op, Option<&dyn Display>) {
        match self {
            Action::Get => (Op::Get, None),
            Action::Put(value) => (Op::Put, Some(value)),
            Action::Increment(amount) => (Op::Increment, Some(amount)),
            Action::Decrement(amount) => (Op::Decrement, Some(amount)),
            Action::Withdraw(amount) => (Op::Withdraw, Some(amount)),
            Action::Add(element) => (Op::Add, Some(element)),
            Action::Remove(element) => (Op::Remove, Some(element)),
        }
    }

    /// How much it changes a counter, or 0 if it is about something else.
    pub fn change(&self) -> i64 {
        match *self {
            Action::Increment(amount) => amount.into(),
            Action::Decrement(amount) | Action::Withdraw(amount) => -i64::from(amount),
            _ => 0,
        }
    }

    /// Whether it is a withdrawal that this balance does not cover.
    pub fn overdraws(&self, balance: i64) -> bool {
        matches!(self, Action::Withdraw(amount) if i64::from(*amount) > balance)
    }
}

impl Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (op, argument) = self.action.written_as();
        write!(f, "{} {}", op.row().name, self.key)?;
        argument.map_or(Ok(()), |argument| write!(f, " {argument}"))
    }
}

/// What a read returns. A key has a part for each type that it has been used as.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Value {
    /// See [`siblings`].
    pub register: Option<Text>,
    pub counter: Option<i64>,
    /// In order, each element once.
    pub set: Option<Vec<Text>>,
}

/// The texts in order, each once.
pub fn ordered(texts: &mut dyn Iterator<Item = &Text>) -> Vec<Text> {
    let mut all: Vec<Text> = Vec::new();
    for text in texts {
        if let Err(place) = all.binary_search(text) {
            all.insert(place, text.clone());
        }
    }
    all
}

/// A register's values as one text, such as `1 | 2`.
pub fn siblings(values: &mut dyn Iterator<Item = &Text>) -> Option<Text> {
    let values = ordered(values);
    (!values.is_empty()).then(|| values.join(" | ").into())
}

impl Value {
    /// The value for a picture or a sentence, with a set written as `{eggs, milk}`.
    pub fn with_braces(&self) -> String {
        self.text(self.set.as_ref().map(|set| format!("{{{}}}", set.join(", "))))
    }

    fn text(&self, set: Option<String>) -> String {
        let register = self.register.as_deref().map(String::from);
        let parts = [register, self.counter.map(|it| it.to_string()), set];
        let parts: Vec<String> = parts.into_iter().flatten().collect();
        if parts.is_empty() { "nothing".into() } else { parts.join("; ") }
    }
}

/// The value as an `expect` line can spell it.
impl Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words = |set: &Vec<Text>| if set.is_empty() { "empty".into() } else { set.join(" ") };
        f.write_str(&self.text(self.set.as_ref().map(words)))
    }
}

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reply {
    Done,
    Refused,
    Value(Value),
}

impl Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Reply::Done => f.write_str("ok"),
            Reply::Refused => f.write_str("refused"),
            Reply::Value(value) => value.fmt(f),
        }
    }
}

/// Ordinary registers, counters and sets, against which linearizability is judged.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct SingleCopy(LiteMap<Text, Value>);

impl Machine for SingleCopy {
    type Command = Call;
    type Answer = Reply;

    fn apply(&mut self, Call { key, action }: &Call) -> Reply {
        let mut value = self.0.get(key).cloned().unwrap_or_default();
        let balance = value.counter.unwrap_or(0);
        match action {
            Action::Get => return Reply::Value(value),
            _ if action.overdraws(balance) => return Reply::Refused,
            Action::Put(text) => value.register = Some(text.clone()),
            Action::Add(element) => {
                let set = ordered(&mut value.set.iter().flatten().chain([element]));
                value.set = Some(set);
            }
            Action::Remove(element) => {
                value.set.iter_mut().for_each(|set| set.retain(|it| it != element));
            }
            _ => value.counter = Some(balance.saturating_add(action.change())),
        }
        self.0.insert(key.clone(), value);
        Reply::Done
    }

    fn only_reads(&self, call: &Call) -> bool {
        call.action == Action::Get
    }

    fn part<'a>(&self, call: &'a Call) -> &'a str {
        &call.key
    }

    fn operation_data(Call { key, action }: &Call, reply: Option<&Reply>) -> Option<OperationData> {
        let (op, argument) = action.written_as();
        let kind = match op {
            Op::Get => OperationKind::Get,
            Op::Put => OperationKind::Put,
            other => OperationKind::Other(other.row().name.into()),
        };
        let outcome = reply.map(|reply| match reply {
            Reply::Done => OperationOutcome::Done,
            Reply::Refused => OperationOutcome::Failed,
            Reply::Value(value) => OperationOutcome::Found(
                (*value != Value::default()).then(|| value.to_string().into()),
            ),
        });
        let values = argument.map(|it| it.to_string().into()).into_iter().collect();
        Some(OperationData::new(kind, Some(key.clone()), values).with_outcome(outcome))
    }

    fn edit<'a>(call: &'a Call, reply: Option<&'a Reply>) -> Option<Edit<'a>> {
        match (&call.action, reply) {
            (Action::Put(value), _) => Some(Edit::Writes(value)),
            (Action::Get, Some(Reply::Value(Value { register, counter: None, set: None }))) => {
                Some(Edit::Reads(register.as_deref()))
            }
            _ => None,
        }
    }

    fn is_refusal(reply: &Reply) -> bool {
        *reply == Reply::Refused
    }

    fn weight(&self) -> usize {
        let of = |value: &Value| value.set.as_deref().map_or_default(size_of_val);
        self.0.iter().map(|(_, value)| size_of::<(Text, Value)>() + of(value)).sum()
    }
}
