//! Compares two designs under the load and faults of the first.

mod carry;

use super::report::{Cell, Found, Report, Table};
use super::trial::{Examined, Focus, Job, Observation};
use super::verdicts::{self, GoalVerdict, Status};
use super::{Question, Results, RunId, Source};
use crate::design::Metric;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use carry::{Carried, carry};

pub(super) struct Comparison {
    names: [String; 2],
    carried: Carried,
    warm_up_us: u64,
}

#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct Findings {
    pub designs: Vec<Side>,
    pub not_carried_over: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct Side {
    pub name: String,
    pub goals: Vec<GoalVerdict>,
    pub run: Examined,
}

impl Comparison {
    pub fn new(sources: [&Source; 2], names: [&str; 2]) -> Comparison {
        Comparison {
            names: names.map(String::from),
            carried: carry(sources, names),
            warm_up_us: sources[0].warm_up_us().unwrap_or(0),
        }
    }

    fn headline(&self, both: [&Observation; 2]) -> String {
        let [first, second] = [0, 1].map(|side| {
            let goals = &both[side].goals;
            let held = verdicts::named(goals, Status::Holds).len();
            format!("{held} of {} in {}", goals.len(), self.names[side])
        });
        format!("Goals that hold: {first}, and {second}.")
    }

    fn table(&self, title: &str, heading: &str) -> Table {
        Table::new(title, &[heading, &self.names[0], &self.names[1]])
    }

    fn goals(&self, both: [&Observation; 2]) -> Table {
        let mut table = self.table("Goals", "Goal");
        for goal in distinct(both.iter().flat_map(|seen| &seen.goals).map(|it| &*it.goal)) {
            let [first, second] = both.map(|seen| {
                let verdict = seen.goals.iter().find(|it| it.goal == goal);
                verdict.map_or("does not apply".into(), GoalVerdict::cell)
            });
            table.add([goal.into(), first, second], None);
        }
        table
    }

    fn measurements(&self, both: [&Observation; 2]) -> Table {
        let mut table = self.table("Measurements", "Measurement");
        for &metric in Metric::ALL {
            if both.iter().any(|seen| seen.whole.get(metric) > Some(0)) {
                let [first, second] = both.map(|seen| seen.whole.cell(metric));
                table.add([metric.word().into(), first, second], None);
            }
        }
        let all = both.iter().flat_map(|seen| &seen.whole.measurements);
        for part in distinct(all.filter(|it| !it.is_call()).map(|it| &*it.subject)) {
            let sides =
                both.map(|seen| seen.whole.measurements.iter().find(|it| it.subject == part));
            for metric in [Metric::Utilisation, Metric::HitRatio, Metric::Lag] {
                if sides.iter().flatten().any(|it| it.get(metric) > Some(0)) {
                    let [first, second] = sides
                        .map(|side| side.map_or(Cell::from("no such part"), |it| it.cell(metric)));
                    table.add([format!("{part} {}", metric.word()).into(), first, second], None);
                }
            }
        }
        table
    }
}

/// The names in order, without repetitions.
fn distinct<'a>(names: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut seen = alloc::collections::BTreeSet::new();
    names.filter(|name| seen.insert(*name)).collect()
}

impl Question for Comparison {
    fn stage(&self, results: &Results) -> super::Stage {
        super::Stage::only("Playing both designs", self.progress(results))
    }

    fn runs(&self, _: &Results) -> Vec<RunId> {
        vec![0, 1]
    }

    fn job(&self, run: RunId, _: &Results) -> Option<Job> {
        let draft = self.carried.drafts.get(run as usize)?;
        Some(Job::new(&self.names[run as usize], draft, Focus::WorstFrom(self.warm_up_us)))
    }

    fn report(&self, results: &Results) -> Report {
        let Carried { gaps, notes, .. } = &self.carried;
        let mut report =
            Report { details: gaps.clone(), notes: notes.clone(), ..Report::default() };
        let (mut runs, mut designs) = (Table::new("Runs", &["Design", "Why"]), Vec::new());
        for (run, name) in (0..).zip(&self.names) {
            let Some(seen) = results.get(&run) else { continue };
            report.claims.merge(seen.claims());
            report
                .details
                .extend(seen.cut_short.iter().map(|why| format!("The run of {name} {why}.")));
            runs.add([name.into(), (&seen.telling().sentence).into()], Some(run));
            designs.push(Side {
                name: name.clone(),
                goals: seen.goals.clone(),
                run: seen.whole.clone(),
            });
        }
        report.tables.extend((!designs.is_empty()).then_some(runs));
        if let [Some(first), Some(second)] = [0, 1].map(|run| results.get(&run)) {
            report.headline = self.headline([first, second]);
            report.tables.extend([self.goals([first, second]), self.measurements([first, second])]);
        }
        report.findings.0 = Found::Comparison(Findings { designs, not_carried_over: gaps.clone() });
        report
    }
}
