//! The operations of the kafka workload. A send, poll or txn is a list of steps: `[:send key
//! message]` ends as `[:send key [offset message]]`, and `[:poll]` as `[:poll {key [[offset
//! message] ...]}]`. Maelstrom has one step in each operation, and Jepsen may have several.

use crate::formats::Unreadable;
use crate::models::calls::Call;
use crate::value::Value;

const FUNCTIONS: &str = "send, poll or txn of steps [:send key message] and [:poll], assign [keys], \
                         subscribe [keys], crash";

/// One step of an operation. Keys are stored as strings, because JSON map keys are always strings.
pub enum Operation<'a> {
    /// The offset is known if the send was acknowledged with one.
    Send { key: String, message: &'a Value, offset: Option<i64> },
    /// A successful poll.
    Poll(Vec<Batch<'a>>),
    /// A successful poll whose result was not recorded, as with Maelstrom's final polls.
    UnrecordedPoll,
    /// The client polls these keys from now on.
    Assign(Vec<String>),
    /// The system chooses which keys the client polls, and may change its choice at any time.
    Subscribe,
    /// Commits offsets or lists the committed ones. Only the form of the reply is checked.
    Commit,
    /// Something that has no bearing on the verdict.
    Other,
}

/// What a poll returned for one key.
pub struct Batch<'a> {
    pub key: String,
    /// The requested start offset, if recorded.
    pub from: Option<i64>,
    pub messages: Vec<(i64, &'a Value)>,
}

/// Whether a value is a list of steps of this workload.
pub fn has_steps(value: &Value) -> bool {
    let first = value.list().and_then(<[Value]>::first).and_then(step);
    first.is_some_and(|(name, _)| matches!(name, "send" | "poll"))
}

/// Parses a call into its steps.
pub fn read(call: &Call) -> Result<Vec<Operation<'_>>, Unreadable> {
    let unknown = || call.unsupported_by("kafka", FUNCTIONS);
    let operation = match call.asked() {
        ("poll", Value::Nil) => poll(call, &[], call.answer().map(only_step))?,
        ("send" | "poll" | "txn", asked) => return steps(call, asked.list().ok_or_else(unknown)?),
        ("assign", Value::Nil) => Operation::Assign(Vec::new()),
        ("assign", keys) => Operation::Assign(
            keys.elements().ok_or_else(unknown)?.iter().map(Value::name).collect(),
        ),
        ("subscribe", _) => Operation::Subscribe,
        ("commit_offsets", _) => Operation::Commit,
        ("list_committed_offsets", _) => match call.answer().is_none_or(is_offsets) {
            true => Operation::Commit,
            false => return Err(call.malformed_reply("a map from keys to integer offsets")),
        },
        ("crash" | "debug-topic-partitions", _) => Operation::Other,
        _ => return Err(unknown()),
    };
    Ok(vec![operation])
}

fn only_step(answer: &Value) -> &Value {
    if let Some([step]) = answer.list() { step } else { &Value::Nil }
}

fn steps<'a>(call: &'a Call, asked: &'a [Value]) -> Result<Vec<Operation<'a>>, Unreadable> {
    let answers = |answer: &'a Value| {
        let answers = answer.list().filter(|it| it.len() == asked.len());
        answers.ok_or_else(|| call.malformed_reply("a list with one result for each step"))
    };
    let answers = call.answer().map(answers).transpose()?;
    let read = |(index, asked): (usize, &'a Value)| {
        let answer = answers.map(|answers| &answers[index]);
        match step(asked) {
            Some(("send", [key, message])) => send(call, key, message, answer),
            Some(("poll", arguments)) => poll(call, arguments, answer),
            _ => Err(call.unsupported_by("kafka", FUNCTIONS)),
        }
    };
    asked.iter().enumerate().map(read).collect()
}

fn send<'a>(
    call: &Call,
    key: &Value,
    message: &'a Value,
    answer: Option<&Value>,
) -> Result<Operation<'a>, Unreadable> {
    let offset = |answer| match step(answer)? {
        ("send", [other, sent]) if other == key => match sent.pair().filter(|it| it.1 == message) {
            Some((Value::Nil, _)) => Some(None),
            Some((offset, _)) => offset.int().map(Some),
            None => (sent == message).then_some(None),
        },
        _ => None,
    };
    let expected = || call.malformed_reply(&format!("[[:send {key} [offset {message}]]]"));
    let offset = answer.map(|it| offset(it).ok_or_else(expected)).transpose()?.flatten();
    Ok(Operation::Send { key: key.name(), message, offset })
}

fn poll<'a>(
    call: &Call,
    arguments: &[Value],
    answer: Option<&'a Value>,
) -> Result<Operation<'a>, Unreadable> {
    let Some(answer) = answer else { return Ok(Operation::Other) };
    let operation = match step(answer) {
        Some(("poll", [])) => Some(Operation::UnrecordedPoll),
        Some(("poll", [polled])) => batches(polled, arguments.first()).map(Operation::Poll),
        _ => None,
    };
    operation.ok_or_else(|| call.malformed_reply("[[:poll {key [[offset message] ...]}]]"))
}

/// Whether the consumer's assignment of a key changed during a call.
pub fn was_rebalanced(call: &Call, key: &str) -> bool {
    let log = call.end.as_ref().and_then(|(end, _)| end.rebalances.as_deref()?.list());
    let changes = log.unwrap_or_default().iter();
    changes.filter_map(|it| it.get("keys")?.elements()).flatten().any(|it| it.name() == key)
}

/// Whether a value maps keys to offsets. Go writes an empty map as null.
fn is_offsets(value: &Value) -> bool {
    *value == Value::Nil
        || value.entries().is_some_and(|all| all.iter().all(|(_, offset)| offset.int().is_some()))
}

/// The name and the arguments of a step.
fn step(step: &Value) -> Option<(&str, &[Value])> {
    let (name, arguments) = step.list()?.split_first()?;
    Some((name.word()?, arguments))
}

fn batches<'a>(polled: &'a Value, offsets: Option<&Value>) -> Option<Vec<Batch<'a>>> {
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
