//! Code that the fuzz targets share.

pub mod json;

use happens_before_histories::{Format, Options, check};

/// Checks a history in one format, or in the detected one. The budget is small, so that the time
/// goes into reading and not into the search.
pub fn check_history(text: &str, format: Option<Format>) {
    let options = Options { format, steps: 500, explanation_steps: 500, ..Options::default() };
    match check(text, &options) {
        Ok(report) => assert!(!report.heading().is_empty()),
        Err(error) => assert!(!error.to_string().is_empty()),
    }
}
