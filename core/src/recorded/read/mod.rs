//! Builds a [`Recorded`] from lines that the caller has parsed as JSON.
//!
//! Any input gives either an error about one line, or a recording that can be played without a
//! panic. Unknown fields are ignored.

mod change;
mod end;
mod event;
mod fields;
mod header;
mod measured;

use super::recording::Recorded;
use crate::language::shorten;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A JSON value from any parser.
pub trait Value: Sized {
    /// A field of an object, unless it is missing or `null`.
    fn field(&self, name: &str) -> Option<Self>;
    /// The items, if this is a list.
    fn items(&self) -> Option<Vec<Self>>;
    /// The value, if this is a number.
    fn number(&self) -> Option<f64>;
    /// The value, if this is a string.
    fn text(&self) -> Option<String>;
    /// The value, if this is a boolean.
    fn truth(&self) -> Option<bool>;
}

/// Why a recording cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct ReadError {
    /// The line's number, counted from 1.
    pub line: u32,
    /// What is wrong with it.
    pub message: String,
}

pub(super) type Read<T> = Result<T, String>;

impl Recorded {
    /// Reads a recording from its parsed lines. For a line that is not JSON, pass the parser's
    /// error.
    ///
    /// # Errors
    /// The first invalid line, and what is wrong with it.
    pub fn read<V: Value>(lines: impl Iterator<Item = Read<V>>) -> Result<Recorded, ReadError> {
        let mut recorded: Option<Recorded> = None;
        for (number, line) in (1..).zip(lines) {
            let read = line.and_then(|line| match &mut recorded {
                None => header::read(&line).map(|header| recorded = Some(header)),
                Some(recorded) if line.field("end").is_some() => end::read(recorded, &line),
                Some(recorded) => event::read(recorded, &line),
            });
            read.map_err(|message| ReadError { line: number, message: shorten(&message, 300) })?;
        }
        let mut recorded = recorded
            .ok_or_else(|| ReadError { line: 1, message: "The file is empty.".to_string() })?;
        recorded.seek(0);
        Ok(recorded)
    }
}
