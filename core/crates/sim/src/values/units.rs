//! Numbers that print with their units, as a scenario writes them.

use core::fmt::{Display, Formatter, Result, Write};

/// A time or duration in µs, which prints exactly and in a convenient unit: `4s`, `1500ms`,
/// `1234.568ms` or `250us`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span(pub u64);

impl Display for Span {
    fn fmt(&self, f: &mut Formatter) -> Result {
        let us = self.0;
        if us.is_multiple_of(1_000_000) {
            write!(f, "{}s", us / 1_000_000)
        } else if us < 1_000 {
            write!(f, "{us}us")
        } else {
            decimal(f, us / 1_000, us % 1_000, 3)?;
            f.write_str("ms")
        }
    }
}

/// A signed duration in µs, which prints as `+250ms`, `-5s` or `0s`.
pub struct Shift(pub i64);

impl Display for Shift {
    fn fmt(&self, f: &mut Formatter) -> Result {
        let sign = match self.0 {
            0 => "",
            1.. => "+",
            _ => "-",
        };
        write!(f, "{sign}{}", Span(self.0.unsigned_abs()))
    }
}

/// A probability in parts per million, printed as `0.5%`.
pub(crate) struct Percent(pub u32);

impl Display for Percent {
    fn fmt(&self, f: &mut Formatter) -> Result {
        decimal(f, u64::from(self.0 / 10_000), u64::from(self.0 % 10_000), 4)?;
        f.write_char('%')
    }
}

/// Writes `whole.fraction` without trailing zeros. `fraction` has `digits` decimal places.
fn decimal(f: &mut Formatter, whole: u64, mut fraction: u64, mut digits: usize) -> Result {
    write!(f, "{whole}")?;
    if fraction == 0 {
        return Ok(());
    }
    while fraction.is_multiple_of(10) {
        fraction /= 10;
        digits -= 1;
    }
    write!(f, ".{fraction:0digits$}")
}
