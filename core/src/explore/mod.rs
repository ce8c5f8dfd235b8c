//! Finds bugs by running a protocol many times.
//!
//! | Task | Start with |
//! |---|---|
//! | Generate a random scenario from a seed | [`random_run`], [`chaos_run`] |
//! | Turn it into a liveness test | [`liveness_test`] |
//! | Run it, and count what it exercised | [`judge_run`], [`Tally`] |
//! | Reduce a failing scenario to a small one | [`Shrink`], [`freeze()`] |
//! | Check every interleaving within bounds | [`exhaust`] |
//! | Compare protocols, or system models | [`side_by_side`], [`survey()`] |
//!
//! Nothing here starts a thread. Runs are independent, so the caller can spread them over threads.
//!
//! ```
//! use happens_before::explore::{CrossChecks, judge_run, random_text_of};
//!
//! let scenario = random_text_of("raft", 7, &[]);
//! let report = judge_run(&scenario, CrossChecks::default()).expect("a valid scenario");
//! assert!(report.holds());
//! ```

mod catalogue;
mod check_counts;
mod compare;
pub mod exhaust;
mod freeze;
mod generate;
mod live;
mod promises;
mod recording;
mod reference_checker;
mod shrink;
mod survey;
mod sweep;
mod tally;
#[doc(hidden)]
pub mod vary;

pub use catalogue::{chaos_run, chaos_text, random_bugs};
pub use check_counts::CheckCounts;
pub use compare::{Column, Comparison, side_by_side};
pub use freeze::{Frozen, freeze};
pub use generate::{HANGING_DISK, System, Trial, random_run, random_text, random_text_of};
pub use live::liveness_test;
pub use promises::{promises, promises_under};
pub use reference_checker::ReferenceChecker;
pub use shrink::{
    Hit, Progress, Proposal, Reductions, Shrink, ShrinkError, Size, claims_with_seed,
};
pub use survey::{
    PROGRESS, PromiseResult, Row, SYSTEMS, Survey, SystemModel, survey, survey_with_unknown,
    system_text,
};
pub use sweep::{
    CrossChecks, Report, STEPS_MAX, Scrutiny, judge_among, judge_run, skipped_by_sweep,
    without_ignored_expectations,
};
pub use tally::{Count, Counter, HEADINGS, Tally};
