//! The operations of the kafka workload, as Maelstrom writes them: `[[:send key message]]` ends as
//! `[[:send key [offset message]]]`, and `[[:poll]]` as `[[:poll {key [[offset message] ...]}]]`.

use crate::formats::Unreadable;
use crate::models::calls::Call;
use crate::value::Value;

const FUNCTIONS: &str = "send [[:send key message]], poll [[:poll]], assign [keys], crash";

/// What an operation does. Keys are names, because JSON has only strings as keys of a map.
pub enum Operation<'a> {
    /// The offset is known if the send was acknowledged.
    Send { key: String, message: &'a Value, offset: Option<i64> },
    /// A successful poll.
    Poll(Vec<Batch<'a>>),
    /// The client polls these keys from now on.
    Assign(Vec<String>),
    /// Commits offsets or lists the committed ones. Only the form of the reply is checked.
    Commit,
    /// Something that has no bearing on the verdict.
    Other,
}

/// What a poll returned for one key.
pub struct Batch<'a> {
    pub key: String,
    /// The offset that was asked for, if the file says so.
    pub from: Option<i64>,
    pub messages: Vec<(i64, &'a Value)>,
}

/// What a call means.
pub fn read(call: &Call) -> Result<Operation<'_>, Unreadable> {
    let unknown = || call.unknown_to("kafka", FUNCTIONS);
    match call.asked() {
        ("send", asked) => {
            let Some([key, message]) = step(asked, "send") else { return Err(unknown()) };
            let offset = |answer| match step(answer, "send")? {
                [other, sent] if other == key => sent.pair().filter(|it| it.1 == message)?.0.int(),
                _ => None,
            };
            let expected = || call.strange_answer(&format!("[[:send {key} [offset {message}]]]"));
            let offset = call.answer().map(|it| offset(it).ok_or_else(expected)).transpose()?;
            Ok(Operation::Send { key: key.name(), message, offset })
        }
        ("poll", asked) => {
            let Some(answer) = call.answer() else { return Ok(Operation::Other) };
            let offsets = step(asked, "poll").and_then(<[Value]>::first);
            let batches = batches(answer, offsets);
            let expected = "[[:poll {key [[offset message] ...]}]]";
            batches.map(Operation::Poll).ok_or_else(|| call.strange_answer(expected))
        }
        ("assign", keys) => Ok(Operation::Assign(
            keys.elements().ok_or_else(unknown)?.iter().map(Value::name).collect(),
        )),
        ("commit_offsets", _) => Ok(Operation::Commit),
        ("list_committed_offsets", _) => match call.answer().is_none_or(is_offsets) {
            true => Ok(Operation::Commit),
            false => Err(call.strange_answer("a map from keys to integer offsets")),
        },
        ("crash" | "debug-topic-partitions", _) => Ok(Operation::Other),
        _ => Err(unknown()),
    }
}

/// Whether a value maps keys to offsets. Go writes an empty map as null.
fn is_offsets(value: &Value) -> bool {
    *value == Value::Nil
        || value.entries().is_some_and(|all| all.iter().all(|(_, offset)| offset.int().is_some()))
}

/// The arguments of the one step of a transaction, if it has this name.
fn step<'a>(value: &'a Value, name: &str) -> Option<&'a [Value]> {
    let [step] = value.list()? else { return None };
    let (first, arguments) = step.list()?.split_first()?;
    (first.word() == Some(name)).then_some(arguments)
}

fn batches<'a>(answer: &'a Value, offsets: Option<&Value>) -> Option<Vec<Batch<'a>>> {
    let [polled] = step(answer, "poll")? else { return None };
    let offsets = offsets.and_then(Value::entries).unwrap_or_default();
    let batch = |(key, messages): &'a (Value, Value)| {
        let message =
            |it: &'a Value| it.pair().and_then(|(at, message)| Some((at.int()?, message)));
        let messages = if *messages == Value::Nil { &[] } else { messages.list()? };
        let asked = offsets.binary_search_by(|(other, _)| other.cmp(key)).ok();
        Some(Batch {
            key: key.name(),
            from: asked.and_then(|at| offsets[at].1.int()),
            messages: messages.iter().map(message).collect::<Option<_>>()?,
        })
    };
    if *polled == Value::Nil {
        Some(Vec::new())
    } else {
        polled.entries()?.iter().map(batch).collect()
    }
}
