//! Reads all measurements of a design's run, and sets them out as tables.

use super::report::{Cell, Table, value_text};
use crate::design::{Design, Metric, PartKind, Period, Setting, Subject};
use crate::run::Run;
use crate::world::World;
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

/// The name of [`Subject::Whole`]. No part can have it, because it contains a space.
pub(super) const WHOLE: &str = "whole system";

/// The measurements of the whole system, a part, a call or a type of request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct Measured {
    /// Its name, such as `app`, `app->db` or `checkout requests`.
    pub subject: String,
    /// The values by [`Metric::word`]. Times are in µs, and shares in parts per million.
    pub values: BTreeMap<String, u64>,
}

impl Measured {
    /// A value, if the subject has this metric and there was something to measure.
    pub fn get(&self, metric: Metric) -> Option<u64> {
        self.values.get(metric.word()).copied()
    }

    pub(super) fn cell(&self, metric: Metric) -> Cell {
        self.get(metric).map(|value| value_text(metric, value)).unwrap_or_default().into()
    }

    pub(super) fn is_call(&self) -> bool {
        self.subject.contains("->")
    }
}

/// Measures the whole system, then each part, then each call, then each type of request.
pub fn measure_all(run: &Run, period: Period) -> Vec<Measured> {
    let Some(design) = run.design() else { return Vec::new() };
    let measure = |subject| {
        let metrics = Metric::ALL.iter().filter(|metric| design.measures(subject, **metric));
        let value = |metric: &Metric| {
            Some((metric.word().into(), run.measure_design(subject, *metric, period)?))
        };
        Measured { subject: name_of(&design, subject), values: metrics.filter_map(value).collect() }
    };
    subjects(&design).into_iter().map(measure).collect()
}

/// A measurement of a world that may have gone on past its run's end.
pub(super) fn measure(
    world: &World,
    now_us: u64,
    subject: Subject,
    metric: Metric,
    period: Period,
) -> Option<u64> {
    world.members.measure_design(world, now_us, (subject, metric), period)
}

pub(super) fn name_of(design: &Design, subject: Subject) -> String {
    match subject {
        Subject::Whole => WHOLE.into(),
        Subject::Requests(_) => format!("{} requests", design.subject_name(subject)),
        _ => design.subject_name(subject),
    }
}

pub(super) fn subject_named(design: &Design, name: &str) -> Option<Subject> {
    subjects(design).into_iter().find(|it| name_of(design, *it) == name)
}

pub(super) fn subjects(design: &Design) -> Vec<Subject> {
    let has_replicas = |part: usize| design.parts[part].is_on(Setting::Replicas);
    let mut subjects = vec![Subject::Whole];
    for (id, part) in design.parts.iter().enumerate() {
        subjects.extend((part.kind != PartKind::Region).then_some(Subject::Part(id)));
        subjects.extend(has_replicas(id).then_some(Subject::Replicas(id)));
    }
    for call in design.calls() {
        subjects.push(Subject::Call(call.from, call.to));
        subjects.extend(has_replicas(call.to).then_some(Subject::ReplicaCall(call.from, call.to)));
    }
    subjects.extend(design.sent_types().map(Subject::Requests));
    subjects
}

/// A row for each subject. Of the less common metrics, it has only those that are not all zero.
pub(super) fn table(title: String, all: &[Measured]) -> Table {
    use Metric::*;
    let occurs = |metric: &Metric| all.iter().any(|it| it.get(*metric) > Some(0));
    let others = [Retries, QueueLength, HitRatio, Lag, StaleReads, DeadLetters];
    let mut metrics = vec![Load, Throughput, ErrorRate, P50, P99, Utilisation];
    metrics.extend(others.into_iter().filter(occurs));
    let mut table = Table::new(title, &["Part or call"]);
    table.columns.extend(metrics.iter().map(|metric| metric.word().into()));
    for measured in all {
        let mut cells = vec![Cell::from(&*measured.subject)];
        cells.extend(metrics.iter().map(|metric| measured.cell(*metric)));
        table.add(cells, None);
    }
    table
}
