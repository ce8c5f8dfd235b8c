//! Plays a run, and says so if a limit stops it.

use super::status::{Status, refuse_flag};
use happens_before::run::{Run, STEPS_PER_CALL, Stop, seconds};
use happens_before::stamps::Stamps;
use happens_before::world::Limit;
use std::fmt::Display;

/// How many vector clock entries one output may have: about 250 MB of ShiViz log.
const VECTOR_ENTRIES_MAX: usize = 25_000_000;

/// The limit that has kept a finished run from reaching its end.
pub fn limit(run: &Run) -> Option<Limit> {
    run.limit_before(run.length_us())
}

/// Says that a run reached a limit at this time.
pub fn cut_short_at(time_us: u64, limit: impl Display) -> String {
    format!("the run was cut short at {}, because it reached {limit}", seconds(time_us))
}

/// Refuses a flag's time if it is after the end of the run or recording `name`.
pub fn check_within(
    flag: &str,
    time_us: u64,
    end_us: Option<u64>,
    name: impl Display,
) -> Result<(), Status> {
    let Some(end) = end_us.filter(|end_us| time_us > *end_us).map(seconds) else { return Ok(()) };
    Err(refuse_flag(flag, &format!("{} is after the end of {name}, at {end}", seconds(time_us))))
}

/// Plays a run to a time; without one, to its end. If it reaches a limit first, warns
/// about the scenario `name` and returns `Unknown`.
pub fn seek(run: &mut Run, time_us: Option<u64>, name: impl Display) -> Status {
    if run.seek(time_us.unwrap_or(run.length_us())) != Stop::Budget {
        return Status::Done;
    }
    let limit = run.limit().unwrap_or(Limit::Steps(STEPS_PER_CALL));
    eprintln!("warning: {name}: {}", cut_short_at(run.time_us(), limit));
    Status::Unknown
}

/// The output of vector clocks grows with events times nodes. If the events selected by
/// `is_printed` would exceed the limit, rewinds the run to the last instant that fits, and warns.
pub fn limit_vectors(run: &mut Run, is_printed: impl Fn(&Stamps, u32) -> bool) -> Status {
    let nodes = run.names().len();
    let stamps = Stamps::of(nodes, run.events());
    let mut printed = (0..).zip(run.events()).filter(|(id, _)| is_printed(&stamps, *id));
    let Some((_, event)) = printed.nth(VECTOR_ENTRIES_MAX / nodes) else { return Status::Done };
    let time_us = event.time_us.saturating_sub(1);
    run.seek(time_us);
    eprintln!(
        "warning: the output was cut short at {}: the vector clocks of {nodes} nodes would have \
         more than {VECTOR_ENTRIES_MAX} entries",
        seconds(time_us)
    );
    Status::Unknown
}
