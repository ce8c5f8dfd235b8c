//! The operations that a scenario gives to a client, and their answers.

use super::data::{Access, Edit, Outcome, TOMBSTONE, Target, TxnId, Version, total};
use super::declare::Op;
use crate::kit::*;
use alloc::format;
use core::fmt::{self, Display};

const DEFAULT_AMOUNT: i64 = 10;

/// A client operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Request {
    Transfer {
        from: Text,
        to: Text,
        amount: i64,
    },
    Audit,
    Begin,
    Statement(Access),
    Commit,
    Abort,
    /// An `UPDATE` or a `DELETE`: a search of the target, and then an update of each row found.
    Modify(Target, Edit),
}

impl Request {
    pub fn parse(call: &OperationCall, fresh: u64) -> Option<Request> {
        let word = |place: usize| call.arguments.get(place).map(|word| Text::from(&**word));
        let amount = |place| word(place).map_or(Ok(DEFAULT_AMOUNT), |word| word.parse()).ok();
        let value = |place| {
            let value = word(place).unwrap_or_else(|| fresh.to_string().into());
            (*value != *TOMBSTONE).then_some(value)
        };
        let everywhere = |edit| Request::Modify(Target::Range(Text::default()), edit);
        Some(match Op::of(call)? {
            Op::Transfer => Request::Transfer { from: word(0)?, to: word(1)?, amount: amount(2)? },
            Op::Audit => Request::Audit,
            Op::Begin => Request::Begin,
            Op::Read => Request::Statement(Access::Read(Target::Key(word(0)?))),
            Op::Scan => {
                Request::Statement(Access::Read(Target::Range(word(0).unwrap_or_default())))
            }
            Op::Write => Request::Statement(Access::Write { key: word(0)?, value: value(1)? }),
            Op::Commit => Request::Commit,
            Op::Abort => Request::Abort,
            Op::Delete => Request::Modify(Target::Key(word(0)?), Edit::Delete(None)),
            Op::DeleteWhere => everywhere(Edit::Delete(Some(value(0)?))),
            Op::UpdateWhere => everywhere(Edit::Replace { from: value(0)?, to: value(1)? }),
            Op::AddAll => everywhere(Edit::Add(amount(0)?)),
        })
    }

    /// The statement that follows the first `done` ones, of which the last returned `rows`.
    pub fn statement(&self, done: u8, rows: &[Version]) -> Option<Access> {
        let add = |key: &Text, amount: i64| {
            let value = total(rows).wrapping_add(amount).to_string().into();
            Access::Write { key: key.clone(), value }
        };
        Some(match (self, done) {
            (Request::Statement(access), 0) => access.clone(),
            (Request::Modify(target, _), 0) => Access::Read(target.clone()),
            (Request::Audit, 0) => Access::Read(Target::Range(Text::default())),
            (Request::Transfer { from, .. }, 0) => Access::Read(Target::Key(from.clone())),
            (Request::Transfer { from, amount, .. }, 1) => add(from, amount.wrapping_neg()),
            (Request::Transfer { to, .. }, 2) => Access::Read(Target::Key(to.clone())),
            (Request::Transfer { to, amount, .. }, 3) => add(to, *amount),
            _ => return None,
        })
    }

    /// The answer, given the rows that its last statement returned.
    pub fn answer(&self, rows: &[Version]) -> Answer {
        match self {
            Request::Audit => Answer::Rows(total(rows).to_string()),
            Request::Statement(Access::Read(target)) => Answer::Rows(rows_text(target, rows)),
            Request::Modify(_, edit) => match rows.iter().filter(|it| edit.matches(it)).count() {
                1 => Answer::Rows("1 row".to_string()),
                count => Answer::Rows(format!("{count} rows")),
            },
            _ => Answer::Done,
        }
    }
}

/// The result of a read: "10" for a key, and "x 10, y 20" for a range.
pub fn rows_text(target: &Target, rows: &[Version]) -> String {
    let rows: Vec<&Version> = rows.iter().filter(|row| row.exists()).collect();
    match (target, &rows[..]) {
        (_, []) => "nothing".to_string(),
        (Target::Key(_), [row]) => row.value.to_string(),
        _ => rows
            .iter()
            .map(|row| format!("{} {}", row.key, row.value))
            .collect::<Vec<_>>()
            .join(", "),
    }
}

impl Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Transfer { from, to, amount } => write!(f, "transfer {from} {to} {amount}"),
            Request::Audit => f.write_str("audit"),
            Request::Begin => f.write_str("begin"),
            Request::Statement(access) => access.fmt(f),
            Request::Commit => f.write_str("commit"),
            Request::Abort => f.write_str("abort"),
            Request::Modify(Target::Key(key), _) => write!(f, "delete {key}"),
            Request::Modify(_, Edit::Delete(value)) => {
                write!(f, "delete-where {}", value.as_deref().unwrap_or_default())
            }
            Request::Modify(_, Edit::Replace { from, to }) => write!(f, "update-where {from} {to}"),
            Request::Modify(_, Edit::Add(amount)) => write!(f, "add-all {amount}"),
        }
    }
}

/// The answer to an operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    Done,
    Begun(TxnId),
    Rows(String),
    Ended(Outcome),
    /// The operation makes no sense in the client's present state.
    Error(&'static str),
}

impl Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Done => f.write_str("ok"),
            Answer::Begun(id) => write!(f, "T{id}"),
            Answer::Rows(text) => f.write_str(text),
            Answer::Ended(outcome) => outcome.fmt(f),
            Answer::Error(text) => f.write_str(text),
        }
    }
}

/// The steps of a transaction are not atomic operations on one copy, so the simulator's
/// linearizability check does not apply. The protocol's own checks judge whole transactions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Database;

impl Machine for Database {
    type Command = Request;
    type Answer = Answer;

    /// No client ever gets this answer, so the simulator stops looking for a linearization.
    fn apply(&mut self, _: &Request) -> Answer {
        Answer::Error("")
    }

    fn part<'a>(&self, _: &'a Request) -> &'a str {
        ""
    }

    fn is_refusal(answer: &Answer) -> bool {
        matches!(answer, Answer::Ended(Outcome::Aborted(_)) | Answer::Error(_))
    }
}
