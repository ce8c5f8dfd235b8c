//! Reads the environment variables that override a test's seeds.

use std::env::{VarError, var};
use std::ops::Range;

/// The seeds that the environment names, or else `own`.
///
/// # Errors
/// A variable's value is not a seed, or not a range of seeds.
pub fn from_env_or(own: Range<u64>) -> Result<Range<u64>, String> {
    if let Some(value) = variable("HAPPENS_BEFORE_SEED")? {
        return parse_seed(&value);
    }
    variable("HAPPENS_BEFORE_SEEDS")?.map_or(Ok(own), |value| parse_range(&value))
}

/// Whether the environment names one seed.
pub fn is_replay() -> bool {
    var("HAPPENS_BEFORE_SEED").is_ok()
}

fn parse_seed(value: &str) -> Result<Range<u64>, String> {
    let seed = number(value).filter(|&seed| seed < u64::MAX);
    let seed = seed.ok_or_else(|| invalid("HAPPENS_BEFORE_SEED", value, "a number such as 18"))?;
    Ok(seed..seed + 1)
}

fn parse_range(value: &str) -> Result<Range<u64>, String> {
    let range = value.split_once("..").and_then(|(from, to)| Some(number(from)?..number(to)?));
    let expected = "a non-empty range that excludes its end, such as 0..1000";
    let range = range.filter(|range| !range.is_empty());
    range.ok_or_else(|| invalid("HAPPENS_BEFORE_SEEDS", value, expected))
}

/// The value of an environment variable, if it is set.
fn variable(name: &str) -> Result<Option<String>, String> {
    match var(name) {
        Ok(value) => Ok(Some(value)),
        Err(VarError::NotPresent) => Ok(None),
        Err(VarError::NotUnicode(_)) => Err(format!("{name} is not valid Unicode.")),
    }
}

fn number(text: &str) -> Option<u64> {
    text.trim().parse().ok()
}

fn invalid(name: &str, value: &str, expected: &str) -> String {
    format!("{name} is “{value}”; it must be {expected}.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seeds_are_read_as_they_are_written() {
        assert_eq!(parse_seed(" 18 "), Ok(18..19));
        assert_eq!(parse_range("0..100000"), Ok(0..100_000));
    }

    #[test]
    fn an_invalid_value_is_reported_with_the_expected_form() {
        for value in ["0x12", "", "-1", "18446744073709551615"] {
            let error = parse_seed(value).expect_err(value);
            assert!(error.starts_with("HAPPENS_BEFORE_SEED is “"), "{error}");
            assert!(error.ends_with("a number such as 18."), "{error}");
        }
        for value in ["0..=5", "7", "5..5", "9..3", "a..b"] {
            let error = parse_range(value).expect_err(value);
            assert!(error.starts_with("HAPPENS_BEFORE_SEEDS is “"), "{error}");
            assert!(error.ends_with("such as 0..1000."), "{error}");
        }
    }
}
