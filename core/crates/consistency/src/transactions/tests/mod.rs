//! Checks against brute force on small random histories, and against examples from the literature.

mod brute;
mod cases;
mod examples;
mod levels;
mod puzzles;
mod random;
mod stores;

use super::{Broken, History, Report};

/// Checks a history with the web page's initial budget.
fn check(history: &History) -> Result<Report, Broken> {
    super::check(history, |_| 20_000_000)
}
