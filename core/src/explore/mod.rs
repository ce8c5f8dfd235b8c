//! Many runs: random texts, what a sweep over seeds exercised, and what it found. Never
//! starts a thread: that is for whoever calls.

mod catalogue;
mod check_counts;
pub mod exhaust;
mod freeze;
mod generate;
mod hanging_disks;
mod live;
mod models;
mod names;
mod passes;
mod shrink;
mod side;
mod sweep;
mod tally;
mod trial;
mod trials;
mod twin;

pub use catalogue::{chaos_scenario, chaos_text, some_bugs};
pub use check_counts::CheckCounts;
pub use freeze::{Frozen, freeze};
pub use generate::{random_scenario, random_scenario_of, random_text, random_text_of};
#[doc(hidden)]
pub use hanging_disks::HANGING_DISK;
pub use live::demand_progress;
pub use models::{
    Kept, PROGRESS, Row, SYSTEMS, Survey, Words, survey, survey_with_unknown, system_text,
};
pub use shrink::{NoShrink, Progress, Proposal, Shrink, Size, violates_under, violates_with};
pub use side::{Column, side_by_side};
pub use sweep::{Extent, Report, STEPS_MAX, ignored_expectations, judge_expectations, judge_run};
pub use tally::{Count, Counter, HEADINGS, Tally};
pub use trial::Hit;
pub use trials::{System, Trial, is_promised, promised_under};
pub use twin::Twin;
