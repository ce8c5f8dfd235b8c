//! Why a design behaves as it does. Measurements only propose causes, and replays decide.
//!
//! The first run is the scenario as it is. `problem` finds in it what there is to explain,
//! `suspects` proposes causes, `search` tests them, and `story` words the result.

mod evidence;
mod orders;
pub(super) mod problem;
mod repeats;
pub(super) mod search;
mod seeds;
mod settings;
mod story;
pub(super) mod suspects;
mod triggers;

use super::change::Change;
use super::goals::{self, Varied};
use super::outlast::{Outlast, postponed_us};
use super::report::{Found, Report, Table, list, listing, quoted};
use super::source::{Role, Source};
use super::trial::{Examined, Focus, Job, Observation};
use super::verdicts::{self, GoalVerdict, Status};
use super::{Question, Results, RunId, SECOND_US, Stage, measurements};
use crate::design::{CHECKS, DataError, Setting, Unit};
use crate::diagram::duration_text;
use crate::run::measure::error_kinds::is_race;
use alloc::collections::BTreeSet;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};
use core::cell::OnceCell;
use problem::{Gauges, Problem};
use search::{SEED_SHIFT, SEEDS, Search};
use story::Story;
use suspects::{ROUND_MAX, Suspect};

/// The run of the scenario as it is.
const OWN: RunId = 0;

pub(super) struct Why {
    /// With the default goals, if it has none of its own.
    pub source: Source,
    gauges: Gauges,
    focus: Focus,
    notes: Vec<String>,
    /// They follow from the first run alone.
    suspects: OnceCell<Vec<Suspect>>,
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
    /// The word of the setting, if it is one.
    pub setting: Option<&'static str>,
    pub statement: String,
    pub proof: String,
    /// The experiment.
    pub run: RunId,
}

/// How far the results take the question.
pub(super) struct Case<'a> {
    pub own: &'a Observation,
    pub problems: Vec<Problem>,
    /// For the causes of the main problem.
    pub search: Option<Search<'a>>,
    results: &'a Results,
}

impl Case<'_> {
    /// The runs that the first pass needs, and then the others that are or may be needed.
    pub fn runs(&self) -> [Vec<RunId>; 2] {
        let other_seeds = seeds::runs(self.own, self.search.is_some());
        let Some(search) = &self.search else { return [vec![OWN], other_seeds] };
        let first = search.first.as_ref().map_or(search.runs.len(), |it| it.1);
        let (first, later) = search.runs.split_at(first);
        [first.into(), [later, &search.expected(), &other_seeds].concat()]
    }

    /// Whether the experiments are over.
    pub fn is_explained(&self) -> bool {
        let has_seeds =
            || seeds::runs(self.own, false).iter().all(|it| self.results.contains_key(it));
        self.search
            .as_ref()
            .map_or_else(|| !self.own.is_stopped && has_seeds(), |it| it.last.is_some())
    }

    /// The stage, up to the point where the first pass has a verdict.
    pub fn first_pass_stage(&self, results: &Results) -> Option<Stage> {
        let search = self.search.as_ref().filter(|it| it.first.is_none())?;
        let runs = self.runs().concat();
        Some(match search.circumstances {
            None => Stage::of("Checking the faults and changes", 10..15, &search.runs, results),
            Some(_) => Stage::of("Checking the settings", 15..45, &distinct(runs), results),
        })
    }

    /// The problem that the answer is about.
    fn main_problem(&self) -> Option<&Problem> {
        self.problems.first().filter(|it| !it.is_minor())
    }
}

fn own_stage() -> Stage {
    Stage::of("Playing the design", 0..10, &[OWN], &Results::new())
}

/// The stage of the second pass, which has these runs.
pub(super) fn second_pass_stage(runs: Vec<RunId>, results: &Results) -> Stage {
    Stage::of("Checking the less likely causes", 70..100, &distinct(runs), results)
}

/// Keeps the first of each.
pub(super) fn distinct(mut runs: Vec<RunId>) -> Vec<RunId> {
    let mut seen = BTreeSet::new();
    runs.retain(|it| seen.insert(*it));
    runs
}

impl Why {
    pub fn new(source: &Source, period_us: Option<(u64, u64)>) -> Why {
        let (mut text, mut notes) = (source.text.clone(), Vec::new());
        if source.lines(Role::Goal).next().is_none() {
            let goals = goals::choose(&[source], Varied::Design, &mut notes);
            text.extend(goals.iter().flat_map(|goal| ["\n", &goal.line]));
        }
        let source = Source::covering(&text, source.end_us).unwrap_or_else(|_| source.clone());
        let worst = Focus::MissedFrom(source.warm_up_us().unwrap_or(0));
        let focus = period_us.map_or(worst, |(from, to)| Focus::Between(from, to));
        Why {
            gauges: Gauges::new(&source, period_us),
            source,
            focus,
            notes,
            suspects: OnceCell::new(),
        }
    }

    pub fn case<'a>(&'a self, results: &'a Results) -> Option<Case<'a>> {
        let own = results.get(&OWN)?;
        let violated = verdicts::named(&own.goals, Status::Violated);
        let checks = (0..).zip(CHECKS).filter(|(_, name)| violated.contains(name));
        let problems = self.gauges.problems(own, &Vec::from_iter(checks.map(|it| it.0)));
        let mut case = Case { own, problems, search: None, results };
        case.search = case.main_problem().cloned().map(|problem| {
            if own.is_stopped {
                return Search::new(problem, &[], results);
            }
            let propose = || suspects::propose(&self.source, own, &problem);
            let suspects = self.suspects.get_or_init(propose);
            Search::new(problem, suspects, results).advanced()
        });
        Some(case)
    }

    /// The job of a changed scenario, whose seed is `seed` higher.
    pub fn changed(&self, name: &str, change: &Change, seed: u32, case: &Case) -> Job {
        let scenario = change.scenario(&self.source, seed);
        // What runs out or builds up does so with every seed.
        let text = scenario.as_ref().ok().filter(|_| seed == 0 && !change.edits.is_empty());
        let outlast = text.and_then(|text| self.outlast(text, case));
        let name = if seed == 0 { name.into() } else { format!("{name}, with another seed") };
        let job = Job::edited(&name, scenario, self.focus);
        let watch_from_us = case.own.focus_us.0.saturating_sub(2 * SECOND_US);
        Job {
            gauges: self.gauges.all.clone(),
            watch_from_us,
            skips_spans: true,
            has_aftermath: true,
            outlast,
            ..job
        }
    }

    /// What a changed scenario has to outlast before it counts as a cure for the users' trouble.
    fn outlast(&self, changed: &str, case: &Case) -> Option<Outlast> {
        let target = case.problems.iter().find(|it| it.error.is_none())?.targets.first()?;
        let changed = Source::new(changed).ok()?.design;
        Some(target.outlast(postponed_us(&self.source.design, &changed)))
    }

    pub fn describe(&self, case: &Case) -> Report {
        let (seen, mut causes) = (case.own, Vec::new());
        let mut report =
            Report { notes: self.notes.clone(), claims: seen.claims(), ..Report::default() };
        // This is the run that the goals were written for, so the question is about each of them.
        report.claims.ask_about_all();
        let is_chosen = self.has_period();
        let shows_focus = is_chosen || seen.focus.is_trouble;
        let examined = if shows_focus { &seen.focus } else { &seen.whole };
        let violated = verdicts::named(&seen.goals, Status::Violated);
        report.is_explained = case.is_explained();

        if let Some(search) = &case.search {
            causes = self.explain(case, search, &mut report);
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
        for sentence in &seen.idle_lines {
            report.claims.doubt(sentence);
            report.details.push(sentence.clone());
        }
        self.add_data_errors(case, &mut report);
        seeds::report(seen, case.search.is_some(), self.source.seed, case.results, &mut report);
        let tables = self.measurements(seen, shows_focus).into_iter();
        report.tables.extend(tables.map(|it| it.folded(case.search.is_some())));
        report.findings.0 = Found::Why(Findings {
            goals: seen.goals.clone(),
            run: seen.whole.clone(),
            period_us: seen.focus_us,
            period: seen.focus.clone(),
            problem: case.main_problem().map(|it| it.clause(seen)),
            causes,
        });
        report
    }

    /// What is wrong, as a clause. A race is told by all its damage, and not by its first key.
    fn symptom(&self, own: &Observation, problem: &Problem) -> String {
        let is_damage = |it: &DataError| is_race(it) && it.check == own.damaged_check;
        match &own.damage {
            Some(damage) if !self.has_period() && problem.error.as_ref().is_some_and(is_damage) => {
                damage.clone()
            }
            _ => problem.clause(own),
        }
    }

    fn has_period(&self) -> bool {
        matches!(self.focus, Focus::Between(..))
    }

    /// Tells what the experiments have shown so far, and returns the causes.
    fn explain(&self, case: &Case, search: &Search, report: &mut Report) -> Vec<Cause> {
        let (design, problem) = (&self.source.design, &search.problem);
        let symptom = &self.symptom(case.own, problem);
        let story = Story { design, search, symptom, proofs: search.proofs() };
        let caption = self.caption(case);
        report.is_about_data = problem.error.is_some();
        // Until the search ends, the headline says only what has happened, so that it changes once.
        let verdict = story.headline().filter(|_| report.is_explained);
        report.likely_cause = story.likely_cause().filter(|_| !report.is_explained);
        report.headline = verdict.unwrap_or_else(|| {
            let events = story.events_before(problem.time_us(case.own));
            let rest = match caption.filter(|_| !report.is_about_data && events.is_empty()) {
                _ if report.is_explained => "No experiment has found the cause.",
                caption => caption.map_or("", |it| &it.sentence),
            };
            format!("{events} {} {rest}", story.sentence(symptom)).trim().into()
        });
        if let Some((first, _)) = search.first.as_ref().filter(|_| report.is_explained) {
            let earlier = Story { proofs: &first.proofs, ..story };
            let [old, new] = [&earlier, &story]
                .map(|it| Vec::from_iter(it.mistake().into_iter().flatten().map(|it| &it.clause)));
            report.earlier_headline = earlier.headline().filter(|_| old != new);
        }

        let caption = caption.map(|it| {
            let is_told = report.headline.to_lowercase().contains(&it.sentence.to_lowercase());
            if is_told { it.evidence.clone() } else { format!("{} {}", it.sentence, it.evidence) }
        });
        let other = case.problems.iter().skip(1).find(|it| it.error.is_none());
        let other = other.map(|it| format!("Besides, {}.", it.clause(case.own)));
        let chance = search.last.as_ref().filter(|it| it.proofs.is_empty() && it.may_be_chance);
        let chance = chance.map(|_| {
            format!(
                "Some experiments removed it with this seed, but {} other seeds did not confirm that, so it may be chance.",
                SEEDS - 1
            )
        });
        let proofs = story.proofs(caption.as_deref().unwrap_or_default());
        // The caption is about the users' trouble, which may be the other problem.
        let (own_caption, other_caption) =
            if report.is_about_data { (None, caption) } else { (caption, None) };
        report.details.extend(story.mechanism().into_iter().chain(own_caption));
        report.details.extend(
            proofs
                .into_iter()
                .chain(story.reprieve())
                .chain(chance)
                .chain(other)
                .chain(other_caption),
        );

        report.tables.extend(story.alternatives().into_iter().chain(story.experiments()));
        if problem.is_about_waiting(design, case.own) {
            let table =
                time_table(if self.has_period() { &case.own.focus } else { &case.own.whole });
            let is_about_time = problem.targets[0].gauge.metric().unit() == Unit::Duration;
            report.tables.extend(table.map(|it| it.folded(!is_about_time)));
        }
        let causes =
            story.proofs.iter().flat_map(|&run| search.members(run).map(move |it| (run, it)));
        let causes = Vec::from_iter(causes.map(|(run, it)| Cause {
            role: it.role(),
            subject: it.subject.clone(),
            setting: it.setting.map(Setting::word),
            statement: it.statement(),
            proof: story.proof(run),
            run,
        }));
        let mut rounds = search.suspects.chunk_by(|one, next| one.round == next.round);
        if report.is_explained
            && causes.iter().all(|it| it.setting.is_none())
            && rounds.any(|it| it.len() == ROUND_MAX)
        {
            report.notes.push("Only the most suspicious settings were tried.".into());
        }
        causes
    }

    /// What the run's caption says while users suffer most.
    fn caption<'a>(&self, case: &Case<'a>) -> Option<&'a Examined> {
        let problem = case.problems.iter().find(|it| it.error.is_none())?;
        let examined = if self.has_period() { &case.own.focus } else { case.own.telling() };
        let is_related =
            examined.subject.iter().all(|it| problem.can_reach(&self.source.design, it));
        (examined.is_trouble && is_related).then_some(examined)
    }

    /// The error that the answer is about comes first. A lesser error of the same request is left out.
    fn add_data_errors(&self, case: &Case, report: &mut Report) {
        let chosen = case.problems.iter().find_map(|it| it.error.as_ref());
        let others = case.own.errors.iter().filter(|it| Some(*it) != chosen && it.check.is_some());
        let mut allowed = Vec::new();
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
            report.details.extend((!is_main).then(|| format!("At {time}: {}", error.statement)));
            allowed.extend(is_allowed.then_some(time));
            report.data_errors.push(error.clone());
        }
        let symptom = case.main_problem().map(|it| self.symptom(case.own, it));
        let damage = case.own.damage.iter().filter(|it| Some(*it) != symptom.as_ref());
        report.details.extend(damage.map(|it| format!("In the whole run, {it}.")));
        let what = match allowed.len() {
            0 => return,
            1 if report.data_errors.len() == 1 => "that data error, so it fails".into(),
            1 => format!("the data error at {}, so it fails", list(&allowed)),
            _ => format!("the data errors at {}, so they fail", list(&allowed)),
        };
        report.details.push(format!("The design does not promise to avoid {what} no goal."));
    }

    fn measurements(&self, seen: &Observation, shows_focus: bool) -> Vec<Table> {
        let mut goals = Table::new("Goals", &["Goal", "Verdict", "Evidence"]);
        for it in &seen.goals {
            goals.add([(&it.goal).into(), it.cell(), (&it.detail).into()], None);
        }
        let mut tables = vec![goals];
        if shows_focus {
            let what = if self.has_period() { "" } else { "of the worst second, " };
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
        tables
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
        self.case(results).map_or(vec![OWN], |case| distinct(case.runs().concat()))
    }

    fn stage(&self, results: &Results) -> Stage {
        let Some(case) = self.case(results).filter(|it| !it.own.is_stopped) else {
            return own_stage();
        };
        let [_, later] = case.runs();
        case.first_pass_stage(results).unwrap_or_else(|| second_pass_stage(later, results))
    }

    fn job(&self, run: RunId, results: &Results) -> Option<Job> {
        if run == OWN {
            return Some(Job {
                gauges: self.gauges.all.clone(),
                ..Job::new("run", &self.source.played, self.focus)
            });
        }
        let (case, experiment) = (self.case(results)?, run % (1 << SEED_SHIFT));
        let (mut name, mut change) = ("unchanged".into(), Change::default());
        if experiment != OWN {
            let search = case.search.as_ref()?;
            let changes = search.members(experiment).map(|it| it.change.clone());
            change = changes.reduce(|all, it| all.and(&it))?;
            name = story::experiment(search, experiment);
        }
        Some(self.changed(&name, &change, run >> SEED_SHIFT, &case))
    }

    fn uses_stopped(&self, run: RunId) -> bool {
        run == OWN
    }

    fn report(&self, results: &Results) -> Report {
        match self.case(results) {
            Some(case) => self.describe(&case),
            None => Report { notes: self.notes.clone(), ..Report::default() },
        }
    }
}
