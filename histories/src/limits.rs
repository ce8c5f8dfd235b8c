//! How large a history or log may be. `docs/reference/limits.md` states the same limits for users.

use crate::formats::Unreadable;
use crate::value::Value;

/// The maximum input size in bytes, over all files of one history or log.
pub const INPUT_BYTES_MAX: usize = 512 << 20;

/// The maximum size in bytes of one record, or of one line in a text log.
pub const RECORD_BYTES_MAX: usize = 64 << 20;

/// The maximum number of values in one record.
pub const RECORD_VALUES_MAX: usize = 4_000_000;

/// How deeply values may be nested.
pub const DEPTH_MAX: usize = 100;

/// The limit on the estimated memory, in bytes, of the parsed input.
const MEMORY_MAX: u64 = 2_000_000_000;

/// Estimated bytes for an event without its values, and for a value without its text.
const EVENT_BYTES: usize = 650;
const VALUE_BYTES: usize = 48;

/// How many copies of the same string a checker may hold.
const TEXT_COPIES: usize = 3;

/// Refuses input that is too large.
pub fn check_input(bytes: usize) -> Result<(), Unreadable> {
    if bytes <= INPUT_BYTES_MAX {
        return Ok(());
    }
    let reason = format!("the input is larger than the limit of {} MiB", INPUT_BYTES_MAX >> 20);
    Err(Unreadable::new(1, reason))
}

/// Refuses a record or line that is too long.
pub fn check_record(bytes: usize, line: usize) -> Result<(), Unreadable> {
    if bytes <= RECORD_BYTES_MAX {
        return Ok(());
    }
    let reason = format!("this record is longer than the limit of {} MiB", RECORD_BYTES_MAX >> 20);
    Err(Unreadable::new(line, reason))
}

/// Checks the limits on the number of values in a record and on their nesting depth.
pub fn check_value(count: usize, depth: usize) -> Result<(), String> {
    if depth > DEPTH_MAX {
        Err(format!("values are nested more deeply than the limit of {DEPTH_MAX} levels"))
    } else if count > RECORD_VALUES_MAX {
        Err(format!("this record has more than the limit of {RECORD_VALUES_MAX} values"))
    } else {
        Ok(())
    }
}

/// Estimates the memory that the input needs, so that it is refused before memory runs out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Meter {
    bytes: u64,
}

impl Meter {
    /// Adds the estimated size of an event that holds these values. Fails if that exceeds the
    /// limit.
    pub fn event<'a>(
        &mut self,
        values: impl IntoIterator<Item = &'a Value>,
        line: usize,
    ) -> Result<(), Unreadable> {
        let mut bytes = EVENT_BYTES;
        for value in values.into_iter().filter(|it| !matches!(it, Value::Nil | Value::Int(_))) {
            value.any(&mut |it| {
                let text = if let Value::Number(text) = it { Some(&**text) } else { it.word() };
                bytes += VALUE_BYTES + TEXT_COPIES * text.map_or_default(str::len);
                false
            });
        }
        self.add(bytes, line)
    }

    /// Adds `bytes` to the estimate. Fails if that exceeds the limit.
    pub fn add(&mut self, bytes: usize, line: usize) -> Result<(), Unreadable> {
        self.bytes += bytes as u64;
        if self.bytes <= MEMORY_MAX {
            return Ok(());
        }
        let reason = format!(
            "the input up to here reaches the limit of {} GB of memory; split it, or record a \
             shorter run",
            MEMORY_MAX / 1_000_000_000
        );
        Err(Unreadable::new(line, reason))
    }
}
