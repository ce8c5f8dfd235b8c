//! Why a design behaves as it does. Measurements only propose causes, and replays decide.
//!
//! The first run is the scenario as it is. `problem` finds in it what there is to explain,
//! `suspects` proposes causes, `search` tests them, and `story` words the result.

pub(super) mod problem;
pub(super) mod search;
mod story;
pub(super) mod suspects;
mod triggers;

use super::change::Change;
use super::goals::{self, Varied};
use super::report::{Found, Report, Table, listing, quoted};
use super::source::{Role, Source};
use super::trial::{Examined, Focus, Job, Observation};
use super::verdicts::{self, GoalVerdict, Status};
use super::{Question, Results, RunId, SECOND_US, measurements};
use crate::design::CHECKS;
use crate::diagram::duration_text;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use problem::{Gauges, Problem};
use search::{SEED_SHIFT, Search, Verdict, members};
use story::Story;
use suspects::Suspect;

/// The run of the scenario as it is.
const OWN: RunId = 0;

pub(super) struct Why {
    /// With the default goals, if it has none of its own.
    pub source: Source,
    gauges: Gauges,
    focus: Focus,
    notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct Findings {
    pub goals: Vec<GoalVerdict>,
    pub run: Examined,
    pub period_us: (u64, u64),
    pub period: Examined,
    /// What was to be explained, if anything.
    pub problem: Option<String>,
    pub causes: Vec<Cause>,
}

#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct Cause {
    pub role: suspects::Role,
    pub subject: String,
    pub statement: String,
    pub proof: String,
    /// The experiment.
    pub run: RunId,
}

/// How far the results take the question.
pub(super) struct Case<'a> {
    pub own: &'a Observation,
    /// The suspects are those of the first.
    pub problems: Vec<Problem>,
    pub suspects: Vec<Suspect>,
    pub runs: Vec<RunId>,
    /// It is `None` while runs are missing.
    pub verdict: Option<Verdict>,
}

impl Case<'_> {
    /// The problem that the answer is about. Stale reads within their bound are only mentioned.
    fn main_problem(&self) -> Option<&Problem> {
        let is_minor = |it: &Problem| {
            !it.is_violation && it.error.as_ref().is_some_and(|it| it.check.is_none())
        };
        self.problems.first().filter(|it| !is_minor(it))
    }
}

impl Why {
    pub fn new(source: &Source, period_us: Option<(u64, u64)>) -> Why {
        let (mut text, mut notes) = (source.text.clone(), Vec::new());
        if source.lines(Role::Goal).next().is_none() {
            let goals = goals::choose(&[source], Varied::Design, &mut notes);
            text.extend(goals.iter().flat_map(|goal| ["\n", &goal.line]));
        }
        let source = Source::new(&text).unwrap_or_else(|_| source.clone());
        let worst = Focus::WorstFrom(source.warm_up_us().unwrap_or(0));
        let focus = period_us.map_or(worst, |(from, to)| Focus::Between(from, to));
        Why { gauges: Gauges::new(&source, period_us), source, focus, notes }
    }

    pub fn case<'a>(&self, results: &'a Results) -> Option<Case<'a>> {
        let own = results.get(&OWN)?;
        let violated = verdicts::named(&own.goals, Status::Violated);
        let checks = (0..).zip(CHECKS).filter(|(_, name)| violated.contains(name));
        let problems = self.gauges.problems(own, &Vec::from_iter(checks.map(|it| it.0)));
        let (suspects, runs) = (Vec::new(), vec![OWN]);
        let mut case = Case { own, problems, suspects, runs, verdict: None };
        match case.main_problem().cloned() {
            _ if own.is_stopped => {}
            None => case.verdict = Some(Verdict::default()),
            Some(problem) => {
                case.suspects = suspects::propose(&self.source, own, &problem);
                let mut search = Search::new(&problem, &case.suspects, results);
                case.verdict = search.verdict();
                case.runs.extend(search.runs.into_iter().filter(|it| *it != OWN));
            }
        }
        Some(case)
    }

    /// The job of a changed scenario, whose seed is `seed` higher.
    pub fn changed(&self, name: &str, change: &Change, seed: u32, own: &Observation) -> Job {
        let scenario = change.scenario(&self.source, seed);
        let name = if seed == 0 { name.into() } else { format!("{name}, with another seed") };
        let job = Job::new(&name, &scenario.as_deref().unwrap_or_default(), self.focus);
        let watch_from_us = own.focus_us.0.saturating_sub(2 * SECOND_US);
        Job { gauges: self.gauges.all.clone(), watch_from_us, refusal: scenario.err(), ..job }
    }

    pub fn describe(&self, case: &Case, results: &Results) -> Report {
        let (seen, mut causes) = (case.own, Vec::new());
        let mut report =
            Report { notes: self.notes.clone(), status: seen.conclusion(), ..Report::default() };
        let is_chosen = matches!(self.focus, Focus::Between(..));
        let shows_focus = is_chosen || seen.focus.is_trouble;
        let examined = if shows_focus { &seen.focus } else { &seen.whole };
        let violated = verdicts::named(&seen.goals, Status::Violated);
        report.is_explained = case.verdict.is_some();

        if let Some(problem) = case.main_problem() {
            let story = Story { problem, suspects: &case.suspects, results };
            let verdict = case.verdict.clone().unwrap_or_default();
            report.headline =
                if report.is_explained { story.headline(&verdict) } else { story.statement() };
            report.details = if report.is_explained { story.details(&verdict) } else { Vec::new() };
            for &set in &verdict.proofs {
                causes.extend(members(set).map(|it| &case.suspects[it]).map(|it| Cause {
                    role: it.role,
                    subject: it.subject.clone(),
                    statement: it.clause.clone(),
                    proof: story.proof(set),
                    run: set,
                }));
            }
            let other = case.problems.iter().skip(1).find(|it| it.error.is_none());
            report.details.extend(other.map(|it| format!("Besides, {}.", it.clause())));
            report.tables.extend(story.table(&case.runs, &verdict.proofs));
            if problem.error.is_none() {
                report.tables.extend(time_table(if is_chosen { &seen.focus } else { &seen.whole }));
            }
        } else {
            report.headline = match &*examined.sentence {
                "" => "No requests were measured, so there is nothing to explain.".into(),
                _ if !violated.is_empty() && !is_chosen => {
                    format!(
                        "The run violates {}, and no experiment can show why.",
                        quoted(&violated)
                    )
                }
                _ if examined.is_trouble => {
                    "No goal is violated, and nothing much changes for the users.".into()
                }
                sentence => sentence.into(),
            };
            let measured = [&examined.sentence, &examined.evidence].into_iter();
            report
                .details
                .extend(measured.filter(|it| !it.is_empty() && **it != report.headline).cloned());
        }
        report.details.extend(
            listing("The run violates", &violated)
                .filter(|_| case.main_problem().is_some() || is_chosen),
        );
        report.details.extend(seen.cut_short.iter().map(|why| format!("The run {why}.")));
        self.add_data_errors(case, &mut report);
        self.add_measurements(seen, shows_focus, &mut report);
        report.findings.0 = Found::Why(Findings {
            goals: seen.goals.clone(),
            run: seen.whole.clone(),
            period_us: seen.focus_us,
            period: seen.focus.clone(),
            problem: case.main_problem().map(Problem::clause),
            causes,
        });
        report
    }

    /// The error that the answer is about comes first. A lesser error of the same request is left out.
    fn add_data_errors(&self, case: &Case, report: &mut Report) {
        let chosen = case.problems.iter().find_map(|it| it.error.as_ref());
        let others = case.own.errors.iter().filter(|it| Some(*it) != chosen && it.check.is_some());
        for error in chosen.into_iter().chain(others) {
            if report.data_errors.iter().any(|it| it.time_us == error.time_us) {
                continue;
            }
            let is_main = case.main_problem().is_some_and(|it| it.error.as_ref() == Some(error));
            let is_promised = error.check.is_some_and(|it| !case.own.unpromised.contains(&it));
            let is_allowed = !is_promised
                && !case
                    .problems
                    .iter()
                    .any(|it| it.is_violation && it.error.as_ref() == Some(error));
            let time = duration_text(error.time_us / 1_000 * 1_000);
            let remark = if is_allowed {
                " The design does not promise to avoid that, so it fails no goal."
            } else {
                ""
            };
            let sentence = if is_main {
                remark.trim().into()
            } else {
                format!("At {time}: {}{remark}", error.statement)
            };
            report.details.extend(Some(sentence).filter(|it| !it.is_empty()));
            report.data_errors.push(error.clone());
        }
    }

    fn add_measurements(&self, seen: &Observation, shows_focus: bool, report: &mut Report) {
        let mut goals = Table::new("Goals", &["Goal", "Verdict", "Evidence"]);
        for it in &seen.goals {
            goals.add([(&it.goal).into(), it.status.cell(), (&it.detail).into()], None);
        }
        let mut tables = vec![goals];
        if shows_focus {
            let what =
                if matches!(self.focus, Focus::Between(..)) { "" } else { "of the worst second, " };
            let (from, to) = (duration_text(seen.focus_us.0), duration_text(seen.focus_us.1));
            let title = format!("Measurements {what}from {from} to {to}");
            tables.push(measurements::table(title, &seen.focus.measurements));
        }
        let title = match self.source.warm_up_us().unwrap_or(0) {
            0 => "Measurements of the whole run".into(),
            us => {
                format!("Measurements of the whole run, after a warm-up of {}", duration_text(us))
            }
        };
        tables.push(measurements::table(title, &seen.whole.measurements));
        report.tables.extend(tables);
    }
}

fn time_table(examined: &Examined) -> Option<Table> {
    let mut table =
        Table::new("Where the slowest requests spend their time", &["Place", "Time", "Share"]);
    let all_us: u64 = examined.critical_path.iter().map(|it| it.time_us).sum();
    for it in examined.critical_path.iter().filter(|it| 50 * it.time_us >= all_us) {
        let share = format!("{}%", (100 * it.time_us + all_us / 2) / all_us);
        table.add([(&it.activity).into(), duration_text(it.time_us).into(), share.into()], None);
    }
    (!table.rows.is_empty()).then_some(table)
}

impl Question for Why {
    fn runs(&self, results: &Results) -> Vec<RunId> {
        self.case(results).map_or(vec![OWN], |case| case.runs)
    }

    fn job(&self, run: RunId, results: &Results) -> Option<Job> {
        if run == OWN {
            return Some(Job {
                gauges: self.gauges.all.clone(),
                ..Job::new("run", &self.source.text, self.focus)
            });
        }
        let (case, set) = (self.case(results)?, run % (1 << SEED_SHIFT));
        let removed = members(set).map(|it| case.suspects.get(it)).collect::<Option<Vec<_>>>()?;
        let change = removed.iter().fold(Change::default(), |all, it| all.and(&it.change));
        let name =
            if set == 0 { "unchanged".into() } else { story::experiment(&case.suspects, set) };
        Some(self.changed(&name, &change, run >> SEED_SHIFT, case.own))
    }

    fn uses_stopped(&self, run: RunId) -> bool {
        run == OWN
    }

    fn report(&self, results: &Results) -> Report {
        match self.case(results) {
            Some(case) => self.describe(&case, results),
            None => Report { notes: self.notes.clone(), ..Report::default() },
        }
    }
}
