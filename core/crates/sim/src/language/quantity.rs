//! Numbers with units: times, ranges of times, percentages and rates. Accepts the ordinary ways to
//! write them, such as `2 s`, `2 seconds` and `20-40ms`; `fmt` prints the canonical form.

use super::cursor::{Cursor, ParseResult, TIME_MAX_US};
use super::diagnose::Location;
use super::lex::{Token, TokenKind};
use super::tree::Range;
use crate::values::Span;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

const TIME_HINT: &str = "For example 250us, 20ms or 1.5s.";

/// The spellings of each unit of time, and its length in µs as a factor and a power of ten.
const UNITS: &[(&[&str], u64, usize)] = &[
    (&["us", "µs", "μs", "usec", "microsecond", "microseconds"], 1, 0),
    (&["ms", "msec", "millisecond", "milliseconds"], 1, 3),
    (&["s", "sec", "secs", "second", "seconds"], 1, 6),
    (&["m", "min", "mins", "minute", "minutes"], 6, 7),
    (&["h", "hour", "hours"], 36, 8),
];

fn unit_of_time(word: &str) -> Option<(u64, usize)> {
    let is_it = |spelling: &&str| spelling.eq_ignore_ascii_case(word);
    let unit = UNITS.iter().find(|(spellings, ..)| spellings.iter().any(is_it));
    unit.map(|(_, factor, digits)| (*factor, *digits))
}

/// Whether a word after a number is meant as its unit of time, even one that is not supported.
pub(crate) fn is_time_unit(word: &str) -> bool {
    unit_of_time(word).is_some() || ["ns", "nanoseconds", "d", "day", "days"].contains(&word)
}

/// A number with its unit, without any space between them.
struct Quantity {
    text: String,
    location: Location,
    /// Whether the unit is a token of its own.
    spaced: bool,
}

impl Cursor<'_> {
    /// The quantity that begins `k` tokens ahead.
    fn quantity(&self, k: usize, is_unit: impl Fn(&str) -> bool) -> Option<Quantity> {
        let number = self.peek(k).filter(|token| token.kind == TokenKind::Word)?;
        let is_bare = number.raw.ends_with(|c: char| c.is_ascii_digit());
        let unit = self.peek(k + 1).filter(|unit| is_bare && is_unit(unit.raw));
        Some(Quantity {
            text: format!("{}{}", number.raw, unit.map_or_default(|unit| unit.raw)),
            location: number.location.to(unit.unwrap_or(number).location),
            spaced: unit.is_some(),
        })
    }

    fn skip_quantity(&mut self, quantity: &Quantity) {
        self.skip();
        if quantity.spaced {
            self.skip();
        }
    }

    /// Takes any word, and joins it with the next one if that is its unit.
    pub(crate) fn with_unit(
        &mut self,
        what: &str,
        hint: &str,
        is_unit: impl Fn(&str) -> bool,
    ) -> ParseResult<(String, Location)> {
        let quantity = self.quantity(0, is_unit).ok_or_else(|| self.expected(what, hint))?;
        self.skip_quantity(&quantity);
        Ok((quantity.text, quantity.location))
    }

    /// Takes the next quantity as a duration in µs, after removing the prefix `sign`. A bare number
    /// gets `unit`.
    fn duration(&mut self, what: &str, sign: &str, unit: &str) -> ParseResult<(u64, Quantity)> {
        let quantity =
            self.quantity(0, is_time_unit).ok_or_else(|| self.expected(what, TIME_HINT))?;
        let text = quantity.text.trim_prefix(sign);
        let unit = if split_unit(text).1.is_empty() { unit } else { "" };
        match parse_duration(&format!("{text}{unit}")) {
            Ok(us) => {
                self.skip_quantity(&quantity);
                Ok((us, quantity))
            }
            Err(DurationError::NotADuration) => Err(self.expected(what, TIME_HINT)),
            Err(DurationError::Invalid(message, hint)) => {
                Err(self.error(quantity.location, message, hint))
            }
        }
    }

    fn duration_at_least(
        &mut self,
        what: &str,
        min_us: u64,
        unit: &str,
    ) -> ParseResult<(u64, Location)> {
        let (us, Quantity { text, location, .. }) = self.duration(what, "", unit)?;
        if us < min_us {
            let hint = format!("Use at least {}.", Span(min_us));
            return Err(self.error(location, format!("{text} is too short here."), hint));
        }
        Ok((us, location))
    }

    /// Takes a time or duration of at least `min_us`, and returns it in µs.
    pub(crate) fn time(&mut self, what: &str, min_us: u64) -> ParseResult<u64> {
        Ok(self.duration_at_least(what, min_us, "")?.0)
    }

    /// Takes a duration with an optional sign. Returns whether it is negative, and its length in
    /// µs.
    pub(crate) fn signed_time(&mut self, what: &str) -> ParseResult<(bool, u64)> {
        let negative = self.peek_word(0).is_some_and(|word| word.starts_with('-'));
        Ok((negative, self.duration(what, if negative { "-" } else { "+" }, "")?.0))
    }

    /// Whether the number that comes next is followed by a unit of time or by the rest of a range.
    pub(crate) fn number_begins_duration(&self) -> bool {
        self.peek(1).is_some_and(|next| {
            let pieces = range_pieces(next);
            pieces[0].kind == TokenKind::Dots || is_time_unit(pieces[0].raw)
        })
    }

    /// Takes a range such as `20ms..40ms`, `20ms-40ms` or `20 to 40 ms`, or a single duration.
    pub(crate) fn range(&mut self, what: &str, min_us: u64) -> ParseResult<Range> {
        if !self.peek_word(0).is_some_and(|word| word.starts_with('-')) {
            self.split_rest(range_pieces);
        }
        let is_range = self.peek(1).is_some_and(|token| token.kind == TokenKind::Dots);
        let end = self.quantity(2, is_time_unit).filter(|_| is_range);
        let unit = end.as_ref().map_or_default(|end| split_unit(&end.text).1);
        let (low, first) = self.duration_at_least(what, min_us, unit)?;
        if !self.take(TokenKind::Dots) {
            return Ok(Range { low, high: low });
        }
        let (high, last) = self.duration_at_least(what, min_us, "")?;
        if low > high {
            let hint = format!("Did you mean {}?", Range { low: high, high: low });
            return Err(self.error(first.to(last), "the range ends before it begins.", hint));
        }
        Ok(Range { low, high })
    }

    /// Takes a probability such as `1%` or `0.5%`, and returns it in parts per million.
    pub(crate) fn percent(&mut self) -> ParseResult<u32> {
        self.share("a probability")
    }

    /// The same for any share of a whole.
    pub(crate) fn share(&mut self, what: &str) -> ParseResult<u32> {
        let hint = "For example 1% or 0.5%, at most 100%.";
        let quantity = self.quantity(0, |unit| unit == "%");
        let ppm = quantity.as_ref().and_then(|it| scaled(it.text.strip_suffix('%')?, 4));
        match quantity.zip(ppm) {
            Some((quantity, ppm)) if ppm <= 1_000_000 => {
                self.skip_quantity(&quantity);
                Ok(ppm as u32)
            }
            Some((quantity, _)) => {
                Err(self.error(quantity.location, format!("{what} cannot exceed 100%."), hint))
            }
            None => Err(self.expected(what, hint)),
        }
    }
}

/// Splits a token of a range, turning a dash or the word `to` into `..`.
fn range_pieces(token: Token<'_>) -> Vec<Token<'_>> {
    if token.kind == TokenKind::TwoWayArrow || token.raw == "to" {
        return vec![Token { kind: TokenKind::Dots, ..token }];
    }
    let halves = token.raw.split_once('-').filter(|(_, after)| {
        token.kind == TokenKind::Word && after.chars().next().is_none_or(|c| c.is_ascii_digit())
    });
    let Some((before, after)) = halves else { return vec![token] };
    let (mut start, mut column) = (token.start, token.location.column);
    let mut pieces = Vec::new();
    for (kind, raw) in [(TokenKind::Word, before), (TokenKind::Dots, "-"), (TokenKind::Word, after)]
    {
        let length = raw.chars().count() as u32;
        if length > 0 {
            pieces.push(Token { kind, raw, start, location: Location { column, length } });
        }
        (start, column) = (start + raw.len(), column + length);
    }
    pieces
}

/// Why a word is not a valid duration.
enum DurationError {
    /// It does not look like a duration at all.
    NotADuration,
    /// It is almost a duration. The strings are the error message and the hint.
    Invalid(String, String),
}

/// The digits and points at the start of a word, and the rest.
fn split_unit(raw: &str) -> (&str, &str) {
    let unit_at = raw.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(raw.len());
    raw.split_at_checked(unit_at).unwrap_or((raw, ""))
}

/// Converts a duration such as `250us`, `20ms` or `1.5s` to µs.
fn parse_duration(raw: &str) -> Result<u64, DurationError> {
    let (number, unit) = split_unit(raw);
    if !number.starts_with(|c: char| c.is_ascii_digit()) || number.matches('.').count() > 1 {
        return Err(DurationError::NotADuration);
    }
    if unit.is_empty() {
        let hint = format!("Did you mean {raw}ms or {raw}s? Units: us, ms, s.");
        return Err(DurationError::Invalid(format!("{raw} has no unit."), hint));
    }
    let Some((factor, digits)) = unit_of_time(unit) else {
        let message = format!("unknown time unit “{unit}”.");
        return Err(DurationError::Invalid(message, "Choose from: us, ms, s.".to_string()));
    };
    let Some(scaled) = scaled(number, digits) else {
        let whole = number.bytes().all(|b| b.is_ascii_digit());
        if whole {
            return Err(too_long(raw));
        }
        let hint = "Simulated time is counted in whole microseconds.".to_string();
        return Err(DurationError::Invalid(format!("{raw} is finer than 1us."), hint));
    };
    scaled.checked_mul(factor).filter(|us| *us <= TIME_MAX_US).ok_or_else(|| too_long(raw))
}

/// Converts a duration such as `20ms` or `1.5s` to µs. Returns `None` if the word is not a duration
/// that a scenario accepts.
pub fn span_us(word: &str) -> Option<u64> {
    parse_duration(word).ok()
}

/// A number or time of any size in millionths (of a µs, for a time), and whether it is a time.
pub(crate) fn magnitude(word: &str) -> Option<(i128, bool)> {
    let (number, unit) = split_unit(word.trim_prefix(['+', '-']));
    let (factor, digits) = if unit.is_empty() { (1, 0) } else { unit_of_time(unit)? };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let millionths = i128::from(whole.parse::<u64>().ok()?) * 1_000_000
        + i128::from(scaled(&format!("0.{fraction}"), 6)?);
    let size = millionths * i128::from(factor * 10u64.pow(digits as u32));
    Some((if word.starts_with('-') { -size } else { size }, !unit.is_empty()))
}

fn too_long(raw: &str) -> DurationError {
    DurationError::Invalid(
        format!("{raw} is too long."),
        "The limit is 3600s, one hour.".to_string(),
    )
}

/// A decimal number times 10 to the power of `digits`, if the result is a whole number that fits.
fn scaled(number: &str, digits: usize) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let fraction = fraction.trim_end_matches('0');
    let well_formed = |part: &str| part.bytes().all(|b| b.is_ascii_digit());
    if whole.is_empty() || !well_formed(whole) || !well_formed(fraction) {
        return None;
    }
    let missing = digits.checked_sub(fraction.len())?;
    let unit = 10u64.pow(digits as u32);
    let part = match fraction {
        "" => 0,
        fraction => fraction.parse::<u64>().ok()? * 10u64.pow(missing as u32),
    };
    whole.parse::<u64>().ok()?.checked_mul(unit)?.checked_add(part)
}
