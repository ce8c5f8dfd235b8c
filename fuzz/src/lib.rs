//! Code that the fuzz targets share.

pub mod json;

use happens_before_histories::{Format, Options, check};
use libfuzzer_sys::fuzzer_mutate;

/// Checks a history in one format, or in the detected one. The budget is small, so that the time
/// goes into reading and not into the search.
pub fn check_history(text: &str, format: Option<Format>) {
    let options = Options { format, steps: 500, explanation_steps: 500, ..Options::default() };
    match check(text, &options) {
        Ok(report) => assert!(!report.heading().is_empty()),
        Err(error) => assert!(!error.to_string().is_empty()),
    }
}

/// Mutates an input as text, and returns its new size. One mutation in three is one of libFuzzer's own.
pub fn mutate_text(
    data: &mut [u8],
    size: usize,
    max_size: usize,
    seed: u32,
    mutate: fn(&str, u32) -> Option<String>,
) -> usize {
    let text = str::from_utf8(&data[..size]).ok().filter(|_| !seed.is_multiple_of(3));
    match text.and_then(|text| mutate(text, seed)).filter(|text| text.len() <= max_size) {
        Some(text) => {
            data[..text.len()].copy_from_slice(text.as_bytes());
            text.len()
        }
        None => fuzzer_mutate(data, size, max_size),
    }
}
