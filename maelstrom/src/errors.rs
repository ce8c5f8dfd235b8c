//! Why operations do not succeed.

use crate::history::Line;
use crate::message::{Body, quoted, short, value};
use std::collections::BTreeMap;
use std::fmt;

/// How many characters of an error's text are kept.
const TEXT_MAX: usize = 500;

/// Maelstrom's error codes and their names.
const NAMES: [(i64, &str); 11] = [
    (0, "timeout"),
    (1, "node-not-found"),
    (10, "not-supported"),
    (11, "temporarily-unavailable"),
    (12, "malformed-request"),
    (13, "crash"),
    (14, "abort"),
    (20, "key-does-not-exist"),
    (21, "key-already-exists"),
    (22, "precondition-failed"),
    (30, "txn-conflict"),
];

/// Why an operation failed or has an unknown outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum OperationError {
    /// The node answered with an error.
    Reply {
        /// Its field `code`.
        code: Option<i64>,
        /// The start of its field `text`, on one line.
        text: Option<String>,
    },
    /// No reply came in time.
    Timeout,
    /// The same, but a message of the right type came that did not name the request.
    WrongReplyId {
        /// The request's `msg_id`.
        expected: u64,
        /// The message's `in_reply_to`.
        found: u64,
    },
    /// The reply had the wrong type, or lacked its result.
    MalformedReply,
}

impl OperationError {
    pub(crate) fn of_reply(reply: &Body) -> OperationError {
        let fields = reply.fields();
        let text = value(&fields, "text").filter(|text| !text.is_null()).map(|text| {
            short(&text.as_str().map_or_else(|| text.to_string(), str::to_string), TEXT_MAX)
        });
        OperationError::Reply { code: value(&fields, "code").and_then(|it| it.as_i64()), text }
    }

    /// Its name in Maelstrom's histories, such as `crash` or `net-timeout`.
    pub fn name(&self) -> &'static str {
        match self {
            OperationError::Reply { code, .. } => {
                NAMES.iter().find(|(known, _)| Some(*known) == *code).map_or("unknown", |it| it.1)
            }
            OperationError::Timeout | OperationError::WrongReplyId { .. } => "net-timeout",
            OperationError::MalformedReply => "malformed-rpc-response",
        }
    }

    pub(crate) fn is_timeout(&self) -> bool {
        matches!(self, OperationError::Timeout | OperationError::WrongReplyId { .. })
    }

    /// Errors are of one kind if they differ only in their texts or IDs.
    fn kind(&self) -> (u8, Option<i64>) {
        match self {
            OperationError::Reply { code, .. } => (0, *code),
            OperationError::WrongReplyId { .. } => (1, None),
            OperationError::Timeout => (2, None),
            OperationError::MalformedReply => (3, None),
        }
    }
}

/// A phrase that can follow "ended with".
impl fmt::Display for OperationError {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        match self {
            OperationError::Reply { code, text } => {
                match (code, self.name()) {
                    (None, _) => f.write_str("an error without a code"),
                    (Some(code), "unknown") => write!(f, "error {code}"),
                    (Some(code), name) => write!(f, "error {code} ({name})"),
                }?;
                text.as_ref().map_or(Ok(()), |text| write!(f, ": {}", quoted(text)))
            }
            OperationError::Timeout => f.write_str("a timeout"),
            OperationError::WrongReplyId { expected, found } => {
                write!(
                    f,
                    "a timeout, after a reply with {found} in “in_reply_to” instead of {expected}"
                )
            }
            OperationError::MalformedReply => f.write_str("a malformed reply"),
        }
    }
}

/// The kinds of error in these lines, the most frequent first, each with its first example.
pub fn by_frequency<'a>(lines: impl Iterator<Item = &'a Line>) -> Vec<(u64, &'a OperationError)> {
    let mut kinds = BTreeMap::new();
    for error in lines.filter_map(|line| line.entry.error.as_deref()) {
        kinds.entry(error.kind()).or_insert((0, error)).0 += 1;
    }
    let mut kinds: Vec<(u64, &OperationError)> = kinds.into_values().collect();
    kinds.sort_by_key(|(count, _)| std::cmp::Reverse(*count));
    kinds
}
