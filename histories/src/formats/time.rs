//! Timestamps, and whether they agree with the order of a file.

use super::{Kind, Reading, Unreadable};
use jiff::civil::{Date, date};

pub const SECOND: i64 = 1_000_000_000;

/// A log line's timestamp must start within this many bytes.
const HEAD_BYTES: usize = 40;

/// Finds the first record at which time runs backwards, unless record indexes confirm the file
/// order.
///
/// An inversion alone is not an error. Jepsen timestamps an invocation before it reopens the client
/// and records it afterwards, so its times can go back by seconds. But none is too small to matter,
/// because a file does not say in which unit its times are.
pub fn first_inversion(reading: &Reading) -> Option<Inversion> {
    // Without invocations, the order of the records says nothing about real time.
    if reading.origin.is_indexed || reading.events.iter().all(|event| event.kind != Kind::Invoke) {
        return None;
    }
    let mut latest: Option<(i64, usize)> = None;
    for event in &reading.events {
        let Some(stamp) = event.stamp else { continue };
        if let Some((time, after_line)) = latest
            && stamp < time
        {
            return Some(Inversion { line: event.place.line, after_line });
        }
        latest = latest.max(Some((stamp, event.place.line)));
    }
    None
}

/// A record whose time is earlier than that of a record before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Inversion {
    pub line: usize,
    pub after_line: usize,
}

impl Inversion {
    /// The note about this inversion in a report.
    pub fn assumed(&self) -> String {
        format!("the order of the file counts, although time runs backwards at line {}", self.line)
    }

    /// The error for a history whose verdict differs between file order and timestamp order.
    pub fn refusal(&self, in_file_order: &str, by_time: &str) -> Unreadable {
        let reason = format!(
            "time runs backwards: this record is earlier than the one in line {}, and the \
             verdict depends on it (\"{in_file_order}\" in the order of the file, \"{by_time}\" in \
             the order of time). If logs were concatenated, give them as separate files. If the \
             order of the file is right, number its records 0, 1, 2, ... in a field called index, \
             as Jepsen's history.edn does",
            self.after_line
        );
        Unreadable::new(self.line, reason)
    }
}

/// The timestamp near the start of a log line, in nanoseconds.
pub fn in_head(line: &str) -> Option<i64> {
    (0..line.len().min(HEAD_BYTES)).find_map(|at| date_and_time(line.get(at..)?))
}

/// Parses a leading `2031-02-03 09:00:00,007` or `2031/02/03T09:00:00+01:00` into nanoseconds.
pub fn date_and_time(text: &str) -> Option<i64> {
    if !matches!(text.as_bytes().get(4..11)?, [b'-' | b'/', _, _, b'-' | b'/', _, _, b' ' | b'T']) {
        return None;
    }
    let (year, month, day) = (digits(text, 0, 4)?, digits(text, 5, 2)?, digits(text, 8, 2)?);
    let since_1970 =
        Date::new(year as i16, month as i8, day as i8).ok()?.duration_since(date(1970, 1, 1));
    since_1970.as_secs().checked_mul(SECOND)?.checked_add(time_of_day(&text[11..])?)
}

/// Parses a leading time such as `09:00:00.007` into nanoseconds, applying any time zone offset.
pub fn time_of_day(text: &str) -> Option<i64> {
    if !matches!(text.as_bytes().get(2..6)?, [b':', _, _, b':']) {
        return None;
    }
    let mut seconds = digits(text, 0, 2)? * 3_600 + digits(text, 3, 2)? * 60 + digits(text, 6, 2)?;
    let rest = text[8..].trim_prefix(['.', ',']);
    let (fraction, zone) = rest.split_at(rest.bytes().take_while(u8::is_ascii_digit).count());
    if let (Some(hours), Some(minutes)) = (digits(zone, 1, 2), digits(zone, 4, 2)) {
        let sign = i64::from(zone.starts_with('+')) - i64::from(zone.starts_with('-'));
        seconds -= sign * (hours * 3_600 + minutes * 60);
    }
    Some(seconds * SECOND + digits(&format!("{fraction:0<9}"), 0, 9)?)
}

fn digits(text: &str, at: usize, count: usize) -> Option<i64> {
    text.get(at..at + count).filter(|it| it.bytes().all(|it| it.is_ascii_digit()))?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_must_be_in_the_calendar() {
        assert_eq!(date_and_time("1970-01-01 00:00:01,5"), Some(1_500_000_000));
        assert_eq!(date_and_time("2024/02/29T01:00:00+01:00"), Some(1_709_164_800 * SECOND));
        for impossible in ["2023-02-29 00:00:00", "2024-13-01 00:00:00", "2024-01-00 00:00:00"] {
            assert_eq!(date_and_time(impossible), None, "{impossible}");
        }
    }
}
