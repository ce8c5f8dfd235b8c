//! The key-value store of MIT 6.5840's labs. Each key has a version that starts at 0. A put names
//! the version that it expects, takes effect only if the key has it, and then increments it.

use super::calls::{Call, Ending};
use super::keyed::{Keyed, KeyedInput};
use super::objects::history;
use super::{Consistency, Model, Opened, Question};
use crate::case::Judged;
use crate::formats::Unreadable;
use crate::value::Value;
use happens_before_consistency::linear::{Outcomes, Search, Specification};

/// Prepares a linearizability check of the operations.
pub fn open(calls: Vec<Call>, question: &Question) -> Result<Opened, Unreadable> {
    if (question.model, question.consistency) != (Model::Kv, Consistency::Linearizable) {
        let reason = "these puts name versions, so they can only be checked with --model kv and \
                      --consistency linearizable";
        return Err(Unreadable::new(1, reason));
    }
    let counts = |index: &usize| calls[*index].ending() != Ending::Fail;
    let judged: Vec<usize> = (0..calls.len()).filter(counts).collect();
    let history = history(judged.iter().map(|&index| &calls[index]), |call| {
        let (input, output) = meaning(call).ok_or_else(|| {
            call.unsupported_by("kv with versions", "get, put with a version and a value")
        })?;
        Ok((KeyedInput { key: call.event.key.clone(), input }, output))
    })?;
    let assumed = [
        "a put takes effect only if it names the key's version, as in MIT 6.5840",
        "a put that ended with ErrMaybe took effect before it returned, or never",
    ];
    let store = Keyed(Store { start: question.init.clone() });
    let search = Search::new(store, history, question.budget);
    let case = Box::new(Judged::new(search, assumed.map(String::from).into()));
    Ok(Opened { calls, judged, case })
}

fn meaning(call: &Call) -> Option<(Request, Option<Reply>)> {
    let request = match call.asked() {
        ("get", _) => Request::Get,
        ("put", argument) => {
            let (version, value) = argument.pair()?;
            Request::Put(Entry { version: version.int()?, value: value.clone() })
        }
        _ => return None,
    };
    let Some(answer) = call.answer() else { return Some((request, None)) };
    let reply = match (answer.pair(), answer.word()) {
        (Some((version, value)), _) => Reply::Found(version.int(), value.clone()),
        (_, Some("OK")) => Reply::Done,
        (_, Some("ErrVersion")) => Reply::WrongVersion,
        (_, Some("ErrNoKey")) => Reply::NoKey,
        (_, Some("ErrMaybe")) => Reply::Maybe,
        _ => return None,
    };
    Some((request, Some(reply)))
}

/// The specification of one key.
struct Store {
    start: Value,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Entry {
    version: i64,
    value: Value,
}

#[derive(Clone, Debug, PartialEq)]
enum Request {
    Get,
    /// The expected version and the new value.
    Put(Entry),
}

#[derive(Clone, Debug, PartialEq)]
enum Reply {
    /// The version, if it was recorded, and the value.
    Found(Option<i64>, Value),
    Done,
    WrongVersion,
    NoKey,
    /// A retry was refused, perhaps because the first attempt had taken effect.
    Maybe,
}

impl Specification for Store {
    type State = Entry;
    type Input = Request;
    type Output = Reply;
    type Key = ();

    fn start(&self) -> Entry {
        Entry { version: 0, value: self.start.clone() }
    }

    fn step(&self, state: &Entry, request: &Request, reply: Option<&Reply>) -> Outcomes<Entry> {
        let fits = match (request, reply) {
            (Request::Put(put), None | Some(Reply::Done | Reply::Maybe))
                if put.version == state.version =>
            {
                return Outcomes::One(Entry { version: put.version + 1, value: put.value.clone() });
            }
            (_, None | Some(Reply::Maybe)) => true,
            (Request::Get, Some(Reply::Found(version, value))) => {
                *value == state.value && version.is_none_or(|it| it == state.version)
            }
            (Request::Put(put), Some(Reply::WrongVersion)) => put.version != state.version,
            (Request::Put(put), Some(Reply::NoKey)) => state.version == 0 && put.version != 0,
            _ => false,
        };
        if fits { Outcomes::Same } else { Outcomes::Illegal }
    }

    fn only_reads(&self, request: &Request, reply: Option<&Reply>) -> bool {
        *request == Request::Get || matches!(reply, Some(Reply::WrongVersion | Reply::NoKey))
    }

    fn tells(&self, _request: &Request, reply: &Reply) -> bool {
        *reply != Reply::Maybe
    }

    fn name_input(&self, request: &Request) -> String {
        match request {
            Request::Get => "get".to_string(),
            Request::Put(Entry { version, value }) => format!("put({value}, version {version})"),
        }
    }

    fn name_output(&self, reply: &Reply) -> String {
        match reply {
            Reply::Found(Some(version), value) => format!("returned {value} at version {version}"),
            Reply::Found(None, value) => format!("returned {value}"),
            Reply::Done => "succeeded".to_string(),
            Reply::WrongVersion => "returned ErrVersion".to_string(),
            Reply::NoKey => "returned ErrNoKey".to_string(),
            Reply::Maybe => "returned ErrMaybe".to_string(),
        }
    }

    fn name_state(&self, Entry { version, value }: &Entry) -> String {
        format!("{value} at version {version}")
    }

    fn weight(&self, state: &Entry) -> usize {
        state.value.word().map_or_default(str::len)
    }
}
