//! Measures a run: its costs, its load, and what a partition costs the clients.

pub(super) mod counts;
pub(super) mod design;
pub(crate) mod error_kinds;
pub(super) mod measurements;
pub(super) mod outages;
#[cfg(test)]
mod paper_cost_tests;
pub(super) mod partition_report;
#[cfg(test)]
mod partition_tests;
mod writes;
