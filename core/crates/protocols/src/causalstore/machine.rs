//! The operations, and the single copy of the data with which the linearizability check compares.

use crate::kit::*;
use crate::machine::{Command, Edit, KeyValue, OperationData};
use core::fmt::{self, Display};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    Put(Text, Text),
    /// Reads one key, or two as a snapshot.
    Get(Vec<Text>),
}

impl Display for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Call::Put(key, value) => write!(f, "put {key} {value}"),
            Call::Get(keys) => {
                f.write_str(if keys.len() == 1 { "get" } else { "mget" })?;
                keys.iter().try_for_each(|key| write!(f, " {key}"))
            }
        }
    }
}

/// What an operation returns: an element for each key that it has read.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Values(pub Vec<Option<Text>>);

impl Display for Values {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let values: Vec<&str> =
            self.0.iter().map(|it| it.as_deref().unwrap_or("nothing")).collect();
        if values.is_empty() { f.write_str("ok") } else { f.write_str(&values.join(", ")) }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store(KeyValue);

impl Machine for Store {
    type Command = Call;
    type Answer = Values;

    fn apply(&mut self, call: &Call) -> Values {
        match call {
            Call::Put(key, value) => {
                self.0.apply(&Command::Put(key.clone(), value.clone()));
                Values(Vec::new())
            }
            Call::Get(keys) => Values(keys.iter().map(|key| self.0.get(key).cloned()).collect()),
        }
    }

    fn only_reads(&self, call: &Call) -> bool {
        matches!(call, Call::Get(_))
    }

    /// A read may span two keys, so the keys cannot be judged separately.
    fn part<'a>(&self, _: &'a Call) -> &'a str {
        ""
    }

    fn operation_data(call: &Call, answer: Option<&Values>) -> Option<OperationData> {
        match call {
            Call::Put(key, value) => Some(OperationData::put(key, value, answer.is_some())),
            Call::Get(keys) => {
                let [key] = &keys[..] else { return None };
                Some(OperationData::get(key, answer.and_then(|it| it.0.first().cloned())))
            }
        }
    }

    /// Tells the search which operations only read, so that it need not try them in every order.
    /// Writes are not described, because the state is more than one text.
    fn edit<'a>(call: &'a Call, answer: Option<&'a Values>) -> Option<Edit<'a>> {
        let found = answer.and_then(|values| values.0.iter().find_map(Option::as_deref));
        matches!(call, Call::Get(_)).then_some(Edit::Reads(found))
    }

    fn weight(&self) -> usize {
        self.0.weight()
    }
}
