//! The table of the language's limits, for the reference.

use super::action::DRIFT_MAX_PPM;
use super::cursor::{NUMBER_MAX, TIME_MAX_US};
use super::network::BYTES_PER_SECOND_MAX;
use super::parse::{
    CAPTIONS_MAX, CLIENT_INTERVAL_MIN_US, LOG_ENTRIES_MAX, NODES_MAX, SCENARIO_LINES_MAX,
};
use super::validate::CLIENTS_MAX;
use crate::values::Span;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// The allowed range of one kind of value.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Limit {
    /// The kind of value, such as "a probability".
    pub what: &'static str,
    /// Examples of how it is written, in Markdown.
    pub form: &'static str,
    /// The smallest value.
    pub least: String,
    /// The largest value.
    pub most: String,
}

/// The allowed range of each kind of value, computed from the constants that the parser enforces.
pub fn limits() -> Vec<Limit> {
    let limit = |what, form, min: &dyn ToString, max: &dyn ToString| Limit {
        what,
        form,
        least: min.to_string(),
        most: max.to_string(),
    };
    let ppm = |ppm: i32| format!("{ppm}ppm");
    let bandwidth = format!("{}MB/s", BYTES_PER_SECOND_MAX / 1_000_000);
    alloc::vec![
        limit("a time", "`250us`, `20ms`, `1.5s`", &Span(0), &Span(TIME_MAX_US)),
        limit("a range of times", "`20ms..40ms`, or one time", &Span(0), &Span(TIME_MAX_US)),
        limit("a probability", "`1%`, `0.5%`", &"0%, in steps of 0.0001%", &"100%"),
        limit("a bandwidth", "`500B/s`, `100KB/s`, `10MB/s`", &"1B/s", &bandwidth),
        limit("a drift", "`500ppm`, `-500ppm`", &ppm(-DRIFT_MAX_PPM), &ppm(DRIFT_MAX_PPM)),
        limit("the rate of a slew", "`500ppm`", &"1ppm", &ppm(DRIFT_MAX_PPM)),
        limit("a seed", "`42`", &0, &u64::MAX),
        limit("servers", "`nodes 5`; each protocol has its own limit", &1, &NODES_MAX),
        limit("clients", "`c1`", &1, &CLIENTS_MAX),
        limit(
            "time between a client's operations",
            "`every 100ms`",
            &Span(CLIENT_INTERVAL_MIN_US),
            &Span(TIME_MAX_US)
        ),
        limit("entries in an initial log", "`log n1 1 1 4`", &1, &LOG_ENTRIES_MAX),
        limit("counts, terms, indexes", "`#4`, `committed 5`", &0, &NUMBER_MAX),
        limit("the intensity of chaos", "`intensity=5`", &1, &10),
        limit("lines in a scenario", "", &1, &SCENARIO_LINES_MAX),
        limit("bytes in a scenario", "", &1, &super::TEXT_BYTES_MAX),
        limit("bytes in a line", "", &0, &super::LINE_BYTES_MAX),
        limit("captions triggered by events in one run", "", &0, &CAPTIONS_MAX),
    ]
}
