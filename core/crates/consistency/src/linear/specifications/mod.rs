//! Sequential specifications of well-known objects. Users write theirs the same way.

mod effects;
mod map;
mod multi_register;
mod mutex;
mod queue;
mod register;
mod set;
mod stack;

pub use effects::of_text;
pub use map::{Map, MapAction, MapInput, MapOutput};
pub use multi_register::{Access, MultiRegister};
pub use mutex::{Mutex, MutexInput, MutexOutput};
pub use queue::{Queue, QueueInput, QueueOutput};
pub use register::{Register, RegisterInput, RegisterOutput};
pub use set::{Set, SetInput, SetOutput};
pub use stack::{Stack, StackInput, StackOutput};

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{Debug, Display};
use core::hash::Hash;

/// A type that can be used as a value or a key: anything that can be compared, hashed and
/// displayed.
pub trait Datum: Clone + Ord + Hash + Display + Debug {}

impl<T: Clone + Ord + Hash + Display + Debug> Datum for T {}

/// Formats a value, or `nil` if there is none.
fn name<V: Datum>(value: Option<&V>) -> String {
    value.map_or_else(|| "nil".to_string(), V::to_string)
}

fn join(pieces: &[&str]) -> String {
    pieces.concat()
}

/// A list with more values than this is shown with its middle left out.
const LISTED: usize = 12;

/// Formats values as a list in brackets.
fn list<'a, V: Datum + 'a>(values: impl Iterator<Item = &'a V>) -> String {
    let mut words: Vec<String> = values.map(ToString::to_string).collect();
    if words.len() > LISTED {
        let left_out = words.len() - LISTED;
        words.splice(LISTED / 2..LISTED / 2 + left_out, [format!("… {left_out} more …")]);
    }
    format!("[{}]", words.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_list_shows_its_ends() {
        let shown = |length: u32| list((1..=length).collect::<Vec<_>>().iter());
        assert_eq!(shown(3), "[1 2 3]");
        assert!(shown(12).ends_with("11 12]") && !shown(12).contains('…'));
        assert_eq!(shown(5_000), "[1 2 3 4 5 6 … 4988 more … 4995 4996 4997 4998 4999 5000]");
    }
}
