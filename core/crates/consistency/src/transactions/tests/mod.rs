//! Against brute force on small random histories, and by hand on the examples of the literature.

mod brute;
mod cases;
mod examples;
mod levels;
mod puzzles;
mod random;
mod stores;

use super::{Broken, History, Report};

/// With the budget that the page begins with.
fn check(history: &History) -> Result<Report, Broken> {
    super::check(history, |_| 20_000_000)
}
