//! Why a design behaves as it does: the diagnosis of its own run, with verdicts and measurements.

use super::goals::{self, Varied};
use super::report::{Found, Report, Table, listing};
use super::source::{Role, Source};
use super::trial::{Examined, Focus, Job};
use super::verdicts::{self, GoalVerdict, Status};
use super::{Question, Results, RunId, measurements};
use crate::diagram::duration_text;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

pub(super) struct Why {
    job: Job,
    warm_up_us: u64,
    notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct Findings {
    pub goals: Vec<GoalVerdict>,
    pub run: Examined,
    pub period_us: (u64, u64),
    pub period: Examined,
}

impl Why {
    pub fn new(source: &Source, period_us: Option<(u64, u64)>) -> Why {
        let (mut text, mut notes) = (source.text.clone(), Vec::new());
        if source.lines(Role::Goal).next().is_none() {
            let goals = goals::choose(&[source], Varied::Design, &mut notes);
            text.extend(goals.iter().flat_map(|goal| ["\n", &goal.line]));
        }
        let warm_up_us = source.warm_up_us().unwrap_or(0);
        let focus =
            period_us.map_or(Focus::WorstFrom(warm_up_us), |(from, to)| Focus::Between(from, to));
        Why { job: Job::new("run", &text, focus), warm_up_us, notes }
    }
}

impl Question for Why {
    fn runs(&self, _: &Results) -> Vec<RunId> {
        vec![0]
    }

    fn job(&self, run: RunId) -> Option<Job> {
        (run == 0).then(|| self.job.clone())
    }

    fn uses_stopped_runs(&self) -> bool {
        true
    }

    fn report(&self, results: &Results) -> Report {
        let mut report = Report { notes: self.notes.clone(), ..Report::default() };
        let Some(seen) = results.get(&0) else { return report };
        let is_chosen = matches!(self.job.focus, Focus::Between(..));
        let shows_focus = is_chosen || seen.focus.is_trouble;
        let examined = if shows_focus { &seen.focus } else { &seen.whole };
        let (from, to) = (duration_text(seen.focus_us.0), duration_text(seen.focus_us.1));

        report.status = seen.conclusion();
        report.headline = match &*examined.sentence {
            "" => "No requests were measured, so there is nothing to explain.".into(),
            sentence => sentence.into(),
        };
        report.details.extend((!examined.evidence.is_empty()).then(|| examined.evidence.clone()));
        let violated = verdicts::named(&seen.goals, Status::Violated);
        report.details.extend(listing("The run violates", &violated));
        report.details.extend(seen.cut_short.iter().map(|why| format!("The run {why}.")));

        let mut goals = Table::new("Goals", &["Goal", "Verdict", "Evidence"]);
        for it in &seen.goals {
            goals.add([(&it.goal).into(), it.status.cell(), (&it.detail).into()], None);
        }
        report.tables.push(goals);
        if shows_focus {
            let what = if is_chosen { "" } else { "of the worst second, " };
            let title = format!("Measurements {what}from {from} to {to}");
            report.tables.push(measurements::table(title, &seen.focus.measurements));
        }
        let title = match self.warm_up_us {
            0 => "Measurements of the whole run".into(),
            us => {
                format!("Measurements of the whole run, after a warm-up of {}", duration_text(us))
            }
        };
        report.tables.push(measurements::table(title, &seen.whole.measurements));
        report.findings.0 = Found::Why(Findings {
            goals: seen.goals.clone(),
            run: seen.whole.clone(),
            period_us: seen.focus_us,
            period: seen.focus.clone(),
        });
        report
    }
}
