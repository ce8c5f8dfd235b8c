//! The report on a played scenario, which is also the JSON of `run`.

use super::moments::Moment;
use crate::shared::play::limit;
use happens_before::run::{
    Conclusion, Departure, GoalView, Measurements, Run, Verdict, VerdictStatus,
};
use serde::Serialize;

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
    pub status: Conclusion,
    pub ended_us: u64,
    /// It reached a limit before its end.
    pub cut_short: bool,
    /// That limit, such as "the limit of 2000000 events".
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<String>,
    pub events: u64,
    pub digest: String,
    /// It is filled in only for JSON.
    pub story: Vec<Moment>,
    pub verdicts: Vec<Verdict>,
    /// Checks that the scenario's settings switch off.
    pub switched_off: Vec<Verdict>,
    /// The checks in `verdicts` that a design does not promise.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub not_promised: Vec<Unpromised>,
    /// Why the run makes no progress at its end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stall: Option<String>,
    /// The lines that have left the protocol's fault model.
    pub beyond_model: Vec<Departure>,
    pub goals: Vec<GoalView>,
    /// Lines that did not do what they say. A run with such a line cannot pass.
    pub without_effect: Vec<IdleLine>,
    /// Lines that do less than they seem to. They fail nothing.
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
    /// For a design: its bottleneck or the cause of its failures.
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
        status: run.claims_of(&verdicts).conclusion(),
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

/// A check on the data that a design does not promise.
#[derive(Serialize)]
pub struct Unpromised {
    pub check: &'static str,
    /// The first error that would have violated it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<DataError>,
}

#[derive(Serialize)]
pub struct DataError {
    pub time_us: u64,
    pub statement: String,
}

/// The checks that a finished run's design does not promise.
pub fn unpromised(run: &Run, verdicts: &[Verdict]) -> Vec<Unpromised> {
    let Some(design) = run.design() else { return Vec::new() };
    let errors = run.data_errors();
    let checks = (0..).zip(run.declaration().checks).filter(|(index, check)| {
        let is_open =
            |it: &Verdict| it.plain == check.plain && it.status() == VerdictStatus::NotJudged;
        !design.promises.contains(index) && verdicts.iter().any(is_open)
    });
    let error_of = |index: u8| {
        let error = errors.iter().find(|it| it.check == Some(index))?;
        Some(DataError { time_us: error.time_us, statement: error.statement.clone() })
    };
    checks.map(|(index, check)| Unpromised { check: check.plain, error: error_of(index) }).collect()
}
