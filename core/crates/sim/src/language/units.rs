//! Units of plain numbers: `50%`, `100/s` and `500ppm`. A unit is optional, but must match its
//! parameter or measurement.

use crate::declare::Suffix;
use crate::measure::Measure;

const SPELLINGS: &[(&str, Suffix)] = &[
    ("%", Suffix::Percent),
    ("percent", Suffix::Percent),
    ("per second", Suffix::PerSecond),
    ("/s", Suffix::PerSecond),
    ("/sec", Suffix::PerSecond),
    ("/second", Suffix::PerSecond),
    ("req/s", Suffix::PerSecond),
    ("rps", Suffix::PerSecond),
    ("qps", Suffix::PerSecond),
    ("ppm", Suffix::PartsPerMillion),
];

impl Suffix {
    /// Splits `50%` or `100 /s` into its number and its unit.
    pub(crate) fn split(text: &str) -> Option<(&str, Suffix)> {
        let is_numeric = |c: char| c.is_ascii_digit() || c == '.';
        let (number, unit) = text.split_at(text.find(|c| !is_numeric(c)).filter(|at| *at > 0)?);
        let spelled = SPELLINGS.iter().find(|(spelling, _)| *spelling == unit.trim_start());
        spelled.map(|(_, suffix)| (number, *suffix))
    }

    pub(crate) fn of_measure(measure: Measure) -> Option<Suffix> {
        use Measure::{Errors, Goodput, Load, Retries, SuccessRate, Throughput};
        match measure {
            Load | Retries | Throughput | Goodput | Errors => Some(Suffix::PerSecond),
            SuccessRate => Some(Suffix::Percent),
            _ => None,
        }
    }

    /// How a number with this unit is described, and the unit's usual spelling.
    pub(crate) fn describe(suffix: Option<Suffix>) -> (&'static str, &'static str) {
        match suffix {
            Some(Suffix::Percent) => ("a percentage", "%"),
            Some(Suffix::PerSecond) => ("a rate per second", "/s"),
            Some(Suffix::PartsPerMillion) => ("a number of parts per million", "ppm"),
            None => ("a plain number", ""),
        }
    }
}
