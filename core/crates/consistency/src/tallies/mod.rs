//! Checkers that work by counting, modelled on Jepsen's checkers of the same names: sets, queues,
//! counters, unique IDs, bank and comments. They detect only values that are lost, duplicated or
//! out of bounds, and take linear time apart from sorting.

mod bank;
mod comments;
mod counters;
mod ids;
mod queues;
mod sets;
mod sightings;

pub use bank::{Imbalance, bank};
pub use comments::{Gap, comments, new_gaps};
pub use counters::{CounterOp, OutOfBounds, counter};
pub use ids::{Duplicate, unique_ids};
pub use queues::{QueueTally, total_queue};
pub use sets::{SetTally, set};
pub use sightings::{SetRead, Sightings, set_full, unordered};

use alloc::collections::BTreeMap;

/// The outcome of an operation, as its client knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It took effect.
    Ok,
    /// It did not take effect.
    Fail,
    /// It may or may not have taken effect.
    Info,
}

/// An add to a set, or an enqueue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Add {
    /// The value that was added.
    pub value: i64,
    /// The position of the call in the history.
    pub called: u64,
    /// The position of the return. It is ignored if the outcome is [`Outcome::Info`].
    pub returned: u64,
    /// Whether the add took effect.
    pub outcome: Outcome,
}

/// Merges the attempts to add each value, such as a client's retries, into one add. The value may
/// be present from the first call that did not fail, and must be present from the first success.
fn elements(adds: &[Add]) -> BTreeMap<i64, Add> {
    let mut elements: BTreeMap<i64, Add> = BTreeMap::new();
    for add in adds {
        let known = elements.entry(add.value).or_insert(*add);
        match (known.outcome, add.outcome) {
            (_, Outcome::Fail) => {}
            (Outcome::Fail, _) => *known = *add,
            (outcome, Outcome::Ok) if outcome != Outcome::Ok || add.returned < known.returned => {
                *known = Add { called: known.called.min(add.called), ..*add };
            }
            _ => known.called = known.called.min(add.called),
        }
    }
    elements
}
