//! The report on a played scenario: its events, captions and verdicts. `run` and `test` share it.
//! The verdicts come from the library.

use crate::moments::Moment;
use crate::output::out_line;
use crate::status::Status;
use crate::verdicts::Unpromised;
use happens_before::run::{
    Departure, GoalView, Measurements, Outcome, PLAY_US, Run, STEPS_PER_CALL, Stop, Verdict,
    seconds,
};
use happens_before::world::Limit;
use serde::Serialize;
use std::fmt::Display;

/// A line that did not do what its author meant.
#[derive(Serialize)]
pub struct IdleLine {
    pub line: u32,
    pub why: String,
}

/// Everything about a played scenario.
#[derive(Serialize)]
pub struct Report {
    pub title: String,
    pub protocol: &'static str,
    pub nodes: u16,
    /// A string, because many JSON parsers lose precision on 64-bit integers.
    pub seed: String,
    pub status: Status,
    pub ended_us: u64,
    /// It reached a limit before its end.
    pub cut_short: bool,
    /// That limit, such as "the limit of 2000000 events".
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<String>,
    pub events: u64,
    pub digest: String,
    /// Only `run --json` fills it in.
    pub story: Vec<Moment>,
    #[serde(serialize_with = "crate::renamed::with_former_names")]
    pub verdicts: Vec<Verdict>,
    /// Checks that the scenario's settings switch off.
    #[serde(serialize_with = "crate::renamed::with_former_names")]
    pub switched_off: Vec<Verdict>,
    /// The checks in `verdicts` that a design does not promise. Only `run` fills it in.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub not_promised: Vec<Unpromised>,
    /// Why the run makes no progress at its end. Only `run` fills it in.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stall: Option<String>,
    /// The lines that have left the protocol's fault model.
    pub beyond_model: Vec<Departure>,
    pub goals: Vec<GoalView>,
    pub without_effect: Vec<IdleLine>,
    /// Lines that do not do what they say. They fail nothing.
    pub warnings: Vec<IdleLine>,
    /// Why a test of a user's program says less than it seems to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub caveat: Option<String>,
    /// What crashes have lost of such a program's writes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub lost_writes: Vec<String>,
    pub unspoken: Vec<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub measurements: Option<Measurements>,
    /// For a design: its bottleneck or the cause of its failures. Only `run` fills it in.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
}

/// Plays a run to its end and builds its report.
pub fn finish(run: &mut Run) -> Report {
    let verdicts = run.finish();
    let idle = |(line, why)| IdleLine { line, why };
    Report {
        title: run.parsed().title().to_string(),
        protocol: run.declaration().name,
        nodes: run.parsed().nodes(),
        seed: run.parsed().seed().to_string(),
        status: status(run, &verdicts),
        cut_short: limit(run).is_some(),
        limit: limit(run).map(|limit| limit.to_string()),
        ended_us: run.time_us(),
        events: run.event_count().into(),
        digest: run.digest(),
        story: Vec::new(),
        without_effect: run.without_effect().into_iter().map(idle).collect(),
        warnings: run.warnings().into_iter().map(idle).collect(),
        caveat: happens_before_maelstrom::warning(run.world()),
        lost_writes: happens_before_maelstrom::lost_writes(run.world()).collect(),
        unspoken: run.pending_captions(),
        switched_off: run.switched_off(),
        not_promised: Vec::new(),
        stall: None,
        beyond_model: run.departures(),
        goals: run.goals(),
        measurements: Measurements::of(run),
        why: None,
        verdicts,
    }
}

/// The limit that has kept a finished run from reaching its end.
pub fn limit(run: &Run) -> Option<Limit> {
    run.limit_before(run.end_us().unwrap_or(PLAY_US))
}

/// Says that a run reached a limit at this time.
pub fn cut_short_at(time_us: u64, limit: impl Display) -> String {
    format!("the run was cut short at {}, because it reached {limit}", seconds(time_us))
}

/// Plays a run to a time; without one, to its end or for 10 s. If it reaches a limit first, warns
/// about the scenario `name` and returns `Unknown`.
pub fn seek(run: &mut Run, time_us: Option<u64>, name: impl Display) -> Status {
    if run.seek(time_us.or(run.end_us()).unwrap_or(PLAY_US)) != Stop::Budget {
        return Status::Holds;
    }
    let limit = run.limit().unwrap_or(Limit::Steps(STEPS_PER_CALL));
    eprintln!("warning: {name}: {}", cut_short_at(run.time_us(), limit));
    Status::Unknown
}

/// The overall status of a finished run with these verdicts.
pub fn status(run: &Run, verdicts: &[Verdict]) -> Status {
    if verdicts.iter().any(|verdict| verdict.fails) {
        Status::Violated
    } else if limit(run).is_some() || verdicts.iter().any(|v| v.outcome == Outcome::Unknown) {
        Status::Unknown
    } else {
        Status::Holds
    }
}

/// Prints anything as JSON.
pub fn print_json(what: &impl Serialize) -> Status {
    match serde_json::to_string_pretty(what) {
        Ok(json) => {
            out_line!("{json}");
            Status::Holds
        }
        Err(error) => {
            eprintln!("error: cannot write JSON: {error}");
            Status::Unreadable
        }
    }
}
