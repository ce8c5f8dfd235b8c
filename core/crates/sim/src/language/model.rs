//! Parses and looks up a scenario's system model: its `timing` and `failures` lines.

use super::cursor::{Cursor, Offer, ParseResult};
use super::diagnose::suggest;
use super::tree::{Failures, Kind, Scenario, Timing};
use alloc::format;

/// `synchronous 50ms`, `partial 50ms gst 5s`, `asynchronous`
pub(crate) fn timing(cursor: &mut Cursor) -> ParseResult<Timing> {
    const CHOICES: [&str; 3] = ["synchronous", "partial", "asynchronous"];
    cursor.offer(Offer::Words(&CHOICES));
    let (word, location) = cursor.word("a timing model", "For example: timing synchronous 50ms")?;
    match word {
        "asynchronous" => Ok(Timing::Asynchronous),
        "synchronous" => {
            Ok(Timing::Synchronous { bound_us: cursor.time("a maximum message delay", 1)? })
        }
        "partial" => {
            let bound_us = cursor.time("a maximum message delay", 1)?;
            cursor.keyword("gst", "For example: timing partial 50ms gst 5s")?;
            let gst_us = cursor.time("the global stabilisation time", 0)?;
            Ok(Timing::Partial { bound_us, gst_us })
        }
        _ => {
            let message = format!("unknown timing model “{word}”.");
            Err(cursor.error(location, message, suggest(word, &CHOICES)))
        }
    }
}

/// `crash-stop`, `crash-recovery`
pub(crate) fn failures(cursor: &mut Cursor) -> ParseResult<Failures> {
    cursor.offer(Offer::Words(&["crash-stop", "crash-recovery"]));
    let (word, location) = cursor.word("a failure model", "For example: failures crash-stop")?;
    match word {
        "crash-stop" => Ok(Failures::CrashStop),
        "crash-recovery" => Ok(Failures::CrashRecovery),
        _ => {
            let message = format!("unknown failure model “{word}”.");
            Err(cursor.error(location, message, suggest(word, &["crash-stop", "crash-recovery"])))
        }
    }
}

impl Scenario {
    /// The timing model, or `None` if there is no `timing` line. In that case only the scenario's
    /// link settings and actions apply.
    pub fn timing(&self) -> Option<Timing> {
        self.lines().find_map(|(_, kind)| match kind {
            Kind::Timing(timing) => Some(*timing),
            _ => None,
        })
    }

    /// The failure model. The default is [`Failures::CrashRecovery`].
    pub fn failures(&self) -> Failures {
        let declared = self.lines().find_map(|(_, kind)| match kind {
            Kind::Failures(failures) => Some(*failures),
            _ => None,
        });
        declared.unwrap_or_default()
    }
}
