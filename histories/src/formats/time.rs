//! Timestamps, and whether they agree with the order of a file.

use super::{Kind, Reading, Unreadable};

pub const SECOND: i64 = 1_000_000_000;

/// How far the times of operations may run backwards. A recorder reads its clock just before it
/// appends to the history, so sound files have tiny inversions.
const SLACK: i64 = SECOND / 1_000;

/// The same for a logger, which may wait for the disk, and whose stamps may be whole seconds.
const LOG_SLACK: i64 = SECOND;

/// Bytes at the start of a log line in which its timestamp may begin.
const HEAD_BYTES: usize = 40;

/// Refuses a history in which time runs backwards, as it does in concatenated files.
pub fn check_order(reading: &Reading) -> Result<(), Unreadable> {
    if reading.events.iter().all(|event| event.kind != Kind::Invoke) {
        // Without invocations, the order of the records says nothing about real time.
        return Ok(());
    }
    let slack = if reading.origin.is_log { LOG_SLACK } else { SLACK };
    let mut latest: Option<(i64, usize)> = None;
    for event in &reading.events {
        let Some(stamp) = event.stamp else { continue };
        if let Some((time, line)) = latest
            && time.saturating_sub(stamp) > slack
        {
            let seconds = time.saturating_sub(stamp) as f64 / SECOND as f64;
            let reason = format!(
                "time runs backwards: this record is {seconds:.3} s earlier than the one in line \
                 {line}. If logs were concatenated, give them as separate files, or sort the \
                 records by time"
            );
            return Err(Unreadable::new(event.place.line, reason));
        }
        latest = latest.max(Some((stamp, event.place.line)));
    }
    Ok(())
}

/// The timestamp near the start of a log line, in nanoseconds.
pub fn in_head(line: &str) -> Option<i64> {
    (0..line.len().min(HEAD_BYTES)).find_map(|at| date_and_time(line.get(at..)?))
}

/// Nanoseconds of a text that begins like `2031-02-03 09:00:00,007` or `2031/02/03T09:00:00+01:00`.
pub fn date_and_time(text: &str) -> Option<i64> {
    if !matches!(text.as_bytes().get(4..11)?, [b'-' | b'/', _, _, b'-' | b'/', _, _, b' ' | b'T']) {
        return None;
    }
    let (year, month, day) = (digits(text, 0, 4)?, digits(text, 5, 2)?, digits(text, 8, 2)?);
    // Years begin in March here, so that a leap day is the last day of its year.
    let (year, month) = if month < 3 { (year - 1, month + 9) } else { (year, month - 3) };
    let days = 365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day;
    let days_to_1970 = 719_469;
    (days - days_to_1970).checked_mul(86_400 * SECOND)?.checked_add(time_of_day(&text[11..])?)
}

/// Nanoseconds of a text that begins like `09:00:00.007`, corrected by its zone if it has one.
pub fn time_of_day(text: &str) -> Option<i64> {
    if !matches!(text.as_bytes().get(2..6)?, [b':', _, _, b':']) {
        return None;
    }
    let mut seconds = digits(text, 0, 2)? * 3_600 + digits(text, 3, 2)? * 60 + digits(text, 6, 2)?;
    let rest = text[8..].strip_prefix(['.', ',']).unwrap_or(&text[8..]);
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
