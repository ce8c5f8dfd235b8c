//! Histories judged by counting, as Jepsen's checkers of the same names do: sets, queues,
//! counters, unique ids, a bank, comments. They see only whether things got lost, doubled or out of bounds, in
//! time linear in the history but for sorting.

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

/// How something that was asked for ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It happened.
    Ok,
    /// It did not happen.
    Fail,
    /// Nobody knows.
    Info,
}

/// Something added to a set, or put into a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Add {
    /// What.
    pub value: i64,
    /// Place of the call in the history.
    pub called: u64,
    /// Place of the return; without meaning if the outcome is [`Outcome::Info`].
    pub returned: u64,
    /// How it ended.
    pub outcome: Outcome,
}

/// What was added, by value. Several attempts at the same, as of a client that tries again, are
/// one: it can be there from the first call on that did not fail, and is there from the first
/// success on.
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
