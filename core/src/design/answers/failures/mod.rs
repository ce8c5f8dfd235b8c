//! Finds a failure: plays the design once without a fault, and once with each single fault.

mod effect;
mod faults;

pub(super) use effect::{Effect, Recovery};

use super::goals::{self, Goal, Varied};
use super::report::{Cell, Conclusion, Found, Report, Table, list, listing};
use super::trial::{Focus, Job, Observation};
use super::verdicts::{self, GoalVerdict, Status};
use super::{Question, Results, RunId, SECOND_US, Source};
use crate::design::{DATA_CHECKS, Metric};
use crate::diagram::duration_text;
use crate::language::{Draft, Span};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::cmp::Reverse;
use faults::{Fault, SLOW_FACTOR, STALL_MIN_US, Schedule};

/// The run without a fault. Each fault's run follows in order.
const BASELINE: RunId = 0;
const NO_FAULT: &str = "no fault";

pub(super) struct Failures {
    steady: Draft,
    goals: Vec<Goal>,
    faults: Vec<Fault>,
    schedule: Schedule,
    notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct Findings {
    pub single_points_of_failure: Vec<String>,
    pub without_a_fault: Vec<GoalVerdict>,
    pub faults: Vec<Effect>,
}

impl Failures {
    pub fn new(source: &Source, fault_us: Option<u64>) -> Failures {
        let mut notes = Vec::new();
        let goals = goals::choose(&[source], Varied::Faults, &mut notes);
        let (mut steady, warm_up_us) = source.steady(&mut notes);
        steady.remove("end");
        let schedule = Schedule::new(source, warm_up_us, fault_us);
        let [from, to, warm_up, end, slow] =
            [schedule.from_us, schedule.to_us, warm_up_us, schedule.end_us, STALL_MIN_US]
                .map(duration_text);
        let method = format!(
            "Each fault lasts from {from} to {to}, and the table's availability and p99 cover that \
             time. Goals are judged from {warm_up} to {end}, with seed {}. A slow part takes \
             {SLOW_FACTOR} times its usual time. A slow instance or region, or a part without such \
             a time, stalls for at least {slow} on each message and timer.",
            source.seed
        );
        notes.insert(0, method);
        Failures { steady, goals, faults: faults::all(&source.design), schedule, notes }
    }

    fn headline(&self, points: &[String], effects: &[Effect], status: Conclusion) -> String {
        let is_known = |it: &Effect| it.recovery != Recovery::Unknown;
        let judged = effects.iter().filter(|it| is_known(it)).count();
        match points {
            [point] => format!("{point} is a single point of failure."),
            [_, ..] => format!("{} are single points of failure.", list(points)),
            [] if status == Conclusion::Violated => {
                "The design violates its goals even without a fault.".into()
            }
            [] if self.schedule.is_too_short => {
                "Single points of failure are not judged, because the faults end before the \
                 design's timeouts and failovers do."
                    .into()
            }
            [] if judged < self.faults.len() => format!(
                "Only {judged} of {} faults have been judged, and they show no single point of failure.",
                self.faults.len()
            ),
            [] => "No single point of failure was found.".into(),
        }
    }

    fn recovery_text(&self, effect: &Effect) -> String {
        match effect.recovery {
            Recovery::Unaffected => "little or no effect".into(),
            Recovery::DuringTheFault => "before the repair".into(),
            Recovery::AfterTheRepair(us) => format!("{} after the repair", duration_text(us)),
            Recovery::NotByTheEnd => {
                let after = duration_text(self.schedule.end_us - self.schedule.to_us);
                format!("still {} {after} later", effect.lasting_symptom.unwrap_or("affected"))
            }
            Recovery::Unknown => "unknown".into(),
        }
    }
}

impl Question for Failures {
    fn runs(&self, _: &Results) -> Vec<RunId> {
        (BASELINE..=self.faults.len() as RunId).collect()
    }

    fn job(&self, run: RunId) -> Option<Job> {
        let Schedule { interval_us, from_us, to_us, end_us, .. } = self.schedule;
        let fault = if run == BASELINE { None } else { Some(self.faults.get(run as usize - 1)?) };
        let mut draft = self.steady.clone();
        fault.iter().flat_map(|it| it.lines(&self.schedule)).for_each(|line| draft.put(line));
        draft.put(format!("end {}", Span(end_us)));
        self.goals.iter().for_each(|goal| draft.put(&goal.line));
        let name = fault.map_or(NO_FAULT.into(), Fault::name);
        let job = Job::new(&name, &draft, Focus::Between(from_us, to_us));
        Some(Job { interval_us, watch_from_us: from_us - SECOND_US, ..job })
    }

    fn report(&self, results: &Results) -> Report {
        let mut report = Report { notes: self.notes.clone(), ..Report::default() };
        let Some(baseline) = results.get(&BASELINE) else { return report };
        let effect = |(run, fault)| {
            Some(Effect::of(run, fault, results.get(&run)?, baseline, &self.schedule))
        };
        let mut effects: Vec<Effect> = (1..).zip(&self.faults).filter_map(effect).collect();
        let points = effects.iter().filter(|it| it.is_single_point_of_failure);
        let mut points: Vec<String> = points.map(|it| it.target.clone()).collect();
        points.dedup();
        effects.sort_by_key(|it| {
            Reverse((it.breaks_data(), it.is_single_point_of_failure, !it.breaks.is_empty()))
        });

        // No design survives the loss of every instance of a part that it needs, so that fails a
        // design only if it harms the data.
        let conclusion = |it: &Effect| match results[&it.run].conclusion() {
            _ if it.is_single_point_of_failure || it.breaks_data() => Conclusion::Violated,
            Conclusion::Violated if self.faults[it.run as usize - 1].is_single => {
                Conclusion::Violated
            }
            Conclusion::Unknown => Conclusion::Unknown,
            _ if it.recovery == Recovery::Unknown || self.schedule.is_too_short => {
                Conclusion::Unknown
            }
            _ => Conclusion::Holds,
        };
        report.status = effects.iter().map(conclusion).fold(baseline.conclusion(), Ord::max);
        report.headline = self.headline(&points, &effects, baseline.conclusion());
        report.details = details(baseline, &effects, !points.is_empty());

        let columns = ["Fault", "Availability", "p99", "Back to normal", "Goals"];
        let mut table = Table::new("Faults, with the most serious first", &columns);
        table.add(cells(NO_FAULT, baseline, String::new()), Some(BASELINE));
        for it in &effects {
            table.add(cells(&it.fault, &results[&it.run], self.recovery_text(it)), Some(it.run));
        }
        report.tables.push(table);
        let goals: Vec<&str> = baseline.goals.iter().map(|it| &*it.goal).collect();
        report.notes.splice(0..0, listing("The goals are", &goals));
        report.findings.0 = Found::Failures(Findings {
            single_points_of_failure: points,
            without_a_fault: baseline.goals.clone(),
            faults: effects,
        });
        report
    }
}

fn cells(fault: &str, seen: &Observation, recovery: String) -> [Cell; 5] {
    let recovery =
        seen.cut_short.as_ref().map_or(recovery, |why| format!("unknown: the run {why}"));
    let [availability, p99] = [Metric::Availability, Metric::P99].map(|it| seen.focus.cell(it));
    [fault.into(), availability, p99, recovery.into(), verdicts::summary(&seen.goals)]
}

fn details(baseline: &Observation, effects: &[Effect], has_points: bool) -> Vec<String> {
    let faults = |is_meant: fn(&Effect) -> bool| -> Vec<&str> {
        effects.iter().filter(|it| is_meant(it)).map(|it| &*it.fault).collect()
    };
    let already = verdicts::named(&baseline.goals, Status::Violated);
    let breaking = faults(|it| !it.breaks.is_empty()).len();
    let verb = if breaking == 1 { "violates" } else { "violate" };
    let goal = if already.is_empty() { "a goal" } else { "a further goal" };
    let is_idle = baseline.whole.get(Metric::Requests) == Some(0);
    let [_, own_writes, staleness, ..] = DATA_CHECKS;
    let breaks_reads =
        effects.iter().flat_map(|it| &it.breaks).any(|it| it == own_writes || it == staleness);
    let may_be_chance = breaks_reads && baseline.whole.get(Metric::StaleReads) > Some(0);
    let sentences = [
        has_points.then(|| {
            "Requests keep failing for as long as a single point of failure is down or cut off."
                .into()
        }),
        is_idle.then(|| "The users send no requests at first. Set their rate above 0.".into()),
        listing("Even without a fault, the design violates", &already),
        Some(format!("{breaking} of the {} faults tried {verb} {goal}.", effects.len())),
        listing("A data check is violated after", &faults(Effect::breaks_data)),
        may_be_chance.then(|| {
            "Some reads are stale even without a fault, so a fault may only have changed the timing.".into()
        }),
        listing("The failure outlasts its cause after", &faults(|it| it.outlasts_its_cause)),
    ];
    sentences.into_iter().flatten().collect()
}
