//! Checks whether a history is linearizable (Herlihy and Wing 1990) with respect to a sequential
//! specification. The history may come from a simulated run or from a real system.
//!
//! The search is Wing and Gong's (1993), with Lowe's memoisation (2017). It runs separately on each
//! independent *part* of the history, such as a key (Horn and Kroening 2015). It can be run
//! incrementally, and stops when its budget is spent. Registers and queues whose values are unique
//! need no search.
//!
//! Intervals are closed: an operation that returns at the instant another is called is concurrent
//! with it. An *open* operation, one that never returned, may take effect at any time after its
//! call, or never. Simulated runs use this checker when their witness order does not explain the
//! results (`happens_before::check::search`).

mod appends;
mod hash;
mod history;
mod just_in_time;
mod layout;
mod memory;
mod part;
mod search;
mod shrink;
mod specification;
mod specifications;
mod unique;
mod value;
mod violation;

#[cfg(test)]
mod tests;

#[doc(hidden)]
pub use appends::doubled_append;
pub use history::{History, HistoryError, Operation, Return};
pub use just_in_time::JustInTime;
#[doc(hidden)]
pub use memory::States;
pub use search::{Budget, Decided, Progress, Search, Verdict};
pub use specification::{Effect, Effects, Outcomes, Passage, Specification};
#[doc(hidden)]
pub use specifications::of_text;
pub use specifications::{
    Access, Datum, Map, MapAction, MapInput, MapOutput, MultiRegister, Mutex, MutexInput,
    MutexOutput, Queue, QueueInput, QueueOutput, Register, RegisterInput, RegisterOutput, Set,
    SetInput, SetOutput, Stack, StackInput, StackOutput,
};
pub use value::Value;
pub use violation::Violation;

/// Checks a history by running a [`Search`] to completion.
pub fn check<S: Specification>(
    specification: S,
    history: History<S::Input, S::Output>,
    budget: Budget,
) -> Verdict {
    let mut search = Search::new(specification, history, budget);
    loop {
        if let Progress::Done(verdict) = search.advance(u64::MAX) {
            return verdict;
        }
    }
}
