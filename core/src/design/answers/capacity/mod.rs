//! Finds the highest steady load at which a design meets its goals, and the part that limits it.
//!
//! A run's *level* is the rate, or under closed load the number of users, of the largest users part.
//! The other users parts keep their proportion to that one. A level that has not reached a steady
//! state is played again with a longer warm-up. A run's ID is its level, and above that its *stage*,
//! which counts those repetitions.

mod search;
mod steady;

use super::goals::{self, Goal, NO_OVERSELLING, Varied};
use super::report::{Found, Report, Table, list, listing, quoted};
use super::source::{Source, load_setting, request_rate};
use super::trial::{Examined, Focus, Job, Observation};
use super::verdicts::{self, GoalVerdict, Status};
use super::{Question, Results, RunId, SECOND_US};
use crate::design::answers::change::Change;
use crate::design::edit::TableChange;
use crate::design::{self, Design, Metric, Part, PartKind, Setting, Stage, Verb};
use crate::diagram::duration_text;
use crate::language::{Draft, Span};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use search::Search;
use steady::Steadiness;

/// What each stage adds to a run's ID.
const STAGE: RunId = 1 << 20;
/// The run at the design's own load and with its own stock, which is the only one that can oversell.
const OWN_STOCK: RunId = 0;

/// A run is measured for as long as the design's own, within these bounds.
const MEASURED_US: (u64, u64) = (10 * SECOND_US, 60 * SECOND_US);
/// A light load runs for longer, until it has about this many requests. Its p99 then rests on 100.
const REQUESTS_MIN: u64 = 10_000;
/// That is cut short at this length, which leaves room for the longest warm-up.
const LIGHT_LOAD_MAX_US: u64 = 2_400 * SECOND_US;
/// If the system keeps up, its busiest part is called the limit only from this utilisation on.
const BUSY_PPM: u64 = 500_000;

pub(super) struct Capacity {
    steady: Draft,
    design: Design,
    /// It keeps everything in stock.
    restocked: Change,
    goals: Vec<Goal>,
    /// Each users part, with the value of its load at the level where the search starts.
    users: Vec<(Part, u64)>,
    search: Search,
    steadiness: Steadiness,
    warm_up_us: u64,
    measured_us: u64,
    notes: Vec<String>,
}

#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct Findings {
    pub capacity: Option<Tried>,
    pub violated_at: Option<Tried>,
    /// The lowest load within the capacity at which a data check was violated.
    pub data_violated_at: Option<Tried>,
    pub limited_by: Option<String>,
    /// Whether the loads on both sides of the capacity were measured in a steady state.
    pub is_steady: bool,
}

/// A level's last run.
struct Settled<'a> {
    run: RunId,
    seen: &'a Observation,
    warm_up_us: u64,
    /// What had not settled even then.
    unsettled: Option<String>,
}

/// The last run of each level on the search's way.
type Levels<'a> = BTreeMap<u32, Settled<'a>>;

#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub(super) struct Tried {
    /// The requests per second of all open load.
    pub rate: u64,
    /// The users of all closed load.
    pub users: u64,
    pub throughput: Option<u64>,
    pub goals: Vec<GoalVerdict>,
}

impl Capacity {
    pub fn new(source: &Source) -> Capacity {
        let mut notes = Vec::new();
        let goals = goals::choose(&[source], Varied::Load, &mut notes);
        let (mut steady, warm_up_us) = source.steady(&mut notes);
        goals.iter().for_each(|goal| steady.put(&goal.line));
        let own = |users: &Part| users.get(load_setting(users));
        let is_idle = source.parts(PartKind::Users).all(|users| own(users) == 0);
        let users = source.parts(PartKind::Users);
        let users: Vec<_> = users.map(|it| (it.clone(), own(it).max(is_idle.into()))).collect();
        let start = users.iter().map(|(_, value)| *value).max().unwrap_or(1) as u32;
        let limit = Setting::Rate.range().1.min(Setting::UserCount.range().1) as u32;
        let measured_us =
            source.end_us.saturating_sub(warm_up_us).clamp(MEASURED_US.0, MEASURED_US.1);
        let [measured, warm_up] = [measured_us, warm_up_us].map(duration_text);
        let method = format!(
            "Each load is measured for at least {measured} and about 10,000 requests, after a warm-up of at least \
             {warm_up}, with seed {}. The warm-up grows until caches and autoscalers have \
             settled, and the load then rises gradually during it.",
            source.seed
        );
        notes.insert(0, method);
        if users.len() > 1 {
            let names: Vec<&str> = users.iter().map(|(part, _)| &*part.name).collect();
            notes.push(format!("The loads of {} keep their proportions.", list(&names)));
        }
        let restocked = restocked(&source.design, &goals, &mut notes);
        let search = Search { start, limit, passed: None, failed: None };
        let steadiness = Steadiness::new(&source.design);
        Capacity {
            design: source.design.clone(),
            steady,
            restocked,
            goals,
            users,
            search,
            steadiness,
            warm_up_us,
            measured_us,
            notes,
        }
    }

    fn loads(&self, level: RunId) -> impl Iterator<Item = (&Part, u64)> {
        let start = u64::from(self.search.start);
        let scaled = move |own: u64| ((own * u64::from(level) + start / 2) / start).max(own.min(1));
        self.users.iter().map(move |(part, own)| (part, scaled(*own)))
    }

    fn total(&self, level: RunId, setting: Setting) -> u64 {
        self.loads(level).filter(|(part, _)| load_setting(part) == setting).map(|it| it.1).sum()
    }

    fn load_text(&self, level: RunId) -> String {
        self.rounded_load_text(level, |exact| exact)
    }

    fn rounded_load_text(&self, level: RunId, round: fn(u64) -> u64) -> String {
        let phrase = |setting, noun: &str, rest: &str| match round(self.total(level, setting)) {
            0 => None,
            1 => Some(format!("1 {noun}{rest}")),
            count => Some(format!("{count} {noun}s{rest}")),
        };
        let both =
            [phrase(Setting::Rate, "request", " a second"), phrase(Setting::UserCount, "user", "")];
        list(&both.into_iter().flatten().collect::<Vec<_>>())
    }

    /// About how many requests a second the users send.
    fn rate(&self, level: u32) -> u64 {
        self.loads(level).map(|(users, value)| request_rate(users, value)).sum()
    }

    /// The warm-up of each of a level's stages.
    fn warm_ups(&self, level: u32) -> impl Iterator<Item = u64> {
        let rate = self.rate(level);
        core::iter::successors(Some(self.warm_up_us), move |us| self.steadiness.longer(*us, rate))
    }

    /// A level's last run, or else the one that is missing.
    fn settle<'a>(&self, level: u32, results: &'a Results) -> Result<Settled<'a>, RunId> {
        let mut last = Err(level);
        for (stage, warm_up_us) in (0..).zip(self.warm_ups(level)) {
            let run = stage * STAGE + level;
            let seen = results.get(&run).ok_or(run)?;
            let unsettled = self.steadiness.unsettled(seen, warm_up_us, passes(seen));
            let is_last = unsettled.is_none() || seen.cut_short.is_some();
            last = Ok(Settled { run, seen, warm_up_us, unsettled });
            if is_last {
                break;
            }
        }
        last
    }

    /// How far the results take the search, and the levels on its way.
    fn follow<'a>(&self, results: &'a Results) -> (Search, Levels<'a>) {
        let (mut search, mut levels) = (self.search, Levels::new());
        while let Some(level) = search.next()
            && let Ok(settled) = self.settle(level, results)
        {
            search = search.after(level, passes(settled.seen));
            levels.insert(level, settled);
        }
        (search, levels)
    }

    fn headline(&self, search: Search, findings: &Findings) -> String {
        let is_over = search.next().is_none();
        let Some((level, capacity)) = search.passed.zip(findings.capacity.as_ref()) else {
            let lowest = search.failed.map(|level| self.load_text(level)).unwrap_or_default();
            return match findings.violated_at {
                Some(_) => format!("The goals are not met at any load tried, down to {lowest}."),
                None => "The capacity is unknown, because no run reached its end.".into(),
            };
        };
        let all_hold = capacity.goals.iter().all(|it| it.status == Status::Holds);
        let claim = match findings.data_violated_at {
            Some(_) => "The data can be wrong, but no other goal is violated",
            None if all_hold => "The goals hold",
            None => "No goal is violated",
        };
        let (load, limit) = (self.load_text(level), self.rounded_load_text(level, two_digits));
        match (&findings.violated_at, &findings.limited_by) {
            _ if !is_over => format!("{claim} at {load}, and the capacity may be higher."),
            (None, _) => format!("{claim} at {load}, which is the most that can be simulated."),
            (_, Some(part)) => format!("{claim} up to about {limit}, and {part} is the limit."),
            (_, None) => format!("{claim} up to about {limit}."),
        }
    }

    fn details(&self, search: Search, levels: &Levels) -> Vec<String> {
        let mut details = Vec::new();
        for level in search.passed.into_iter().chain(search.failed) {
            let (load, warm_up) = (self.load_text(level), duration_text(levels[&level].warm_up_us));
            let unsettled = levels[&level].unsettled.iter();
            details.extend(
                unsettled.map(|it| format!("At {load}, {it} after a warm-up of {warm_up}.")),
            );
        }
        if let Some(level) = search.passed {
            let (seen, start) = (levels[&level].seen, self.search.start);
            let (times, own) =
                (two_digits(100 * u64::from(level) / u64::from(start)), self.load_text(start));
            if self.users.iter().any(|(part, _)| part.is_on(load_setting(part))) {
                let times = times as f64 / 100.0;
                details.push(format!("That is {times} times the design's load of {own}."));
            }
            if self.total(level, Setting::UserCount) > 0 {
                let throughput = seen.whole.get(Metric::Throughput).unwrap_or(0);
                details.push(format!("At that load, {throughput} requests succeed each second."));
            }
            let open =
                [Status::Unknown, Status::NotJudged].map(|it| verdicts::named(&seen.goals, it));
            details.extend(listing("That run could not judge", &open.concat()));
        }
        if let Some(level) = search.failed {
            let (seen, load) = (levels[&level].seen, self.load_text(level));
            let violated = Vec::from_iter(violated(seen, false).map(|it| &*it.goal));
            details.extend(seen.cut_short.iter().map(|why| format!("At {load}, the run {why}.")));
            if !violated.is_empty() {
                details.push(format!("At {load}, the design violates {}.", quoted(&violated)));
                // A bad second would overstate what is wrong at this load.
                let Examined { sentence, evidence, subject, is_trouble, .. } = &seen.focus;
                let limit = limiting_part(seen, &self.goals);
                if *is_trouble && (limit.is_none() || limit == *subject) {
                    details.push(format!("{sentence} {evidence}"));
                }
            }
        }
        details
    }
}

/// Rounds down to two significant digits. Another seed would change the third.
fn two_digits(value: u64) -> u64 {
    let unit = 10u64.pow(value.max(10).ilog10() - 1);
    value / unit * unit
}

/// A request for something that is sold out skips its later steps, so it would hide their limits.
fn restocked(design: &Design, goals: &[Goal], notes: &mut Vec<String>) -> Change {
    let stages = Vec::from_iter(design.reached().iter().flat_map(|it| design.stages(it.0, it.1)));
    let takes = || stages.iter().flat_map(Stage::steps).filter(|it| it.verb == Verb::Take);
    let (mut change, mut names) = (Change::default(), Vec::new());
    for (id, table) in design.tables.iter().enumerate() {
        if takes().any(|it| it.table == Some(id)) {
            change = change.table(table, TableChange::Initially(design::Table::INITIALLY_MAX));
            names.push(&table.name);
        }
    }
    notes.extend((!names.is_empty()).then(|| {
        let judged = if goals.iter().any(Goal::limits_overselling) {
            "judged in one more run, with the design's own stock and load".into()
        } else {
            format!("not judged unless the design has the goal “{NO_OVERSELLING}”")
        };
        format!(
            "These runs have so much stock in {} that nothing is sold out. Overselling is {judged}.",
            list(&names)
        )
    }));
    change
}

/// The violated data checks, or the other violated goals.
fn violated(seen: &Observation, is_data_check: bool) -> impl Iterator<Item = &GoalVerdict> {
    seen.goals
        .iter()
        .filter(move |it| it.status == Status::Violated && it.is_data_check == is_data_check)
}

/// Data checks do not steer the search. A race is rarer under less load, but no load is safe from it.
fn passes(seen: &Observation) -> bool {
    seen.cut_short.is_none() && violated(seen, false).next().is_none()
}

/// The part whose own limit is exceeded, or else the one that the diagnosis names.
fn limiting_part(seen: &Observation, goals: &[Goal]) -> Option<String> {
    let is_violated =
        |goal: &&Goal| violated(seen, false).any(|it| it.goal == verdicts::name_of(&goal.line));
    let named = goals.iter().filter(is_violated).filter_map(Goal::limited_part);
    let Examined { subject, is_trouble, measurements, .. } = seen.telling();
    // Callers that wait for a saturated part are saturated too.
    let named = named.max_by_key(|part| Some(*part) == subject.as_deref());
    let diagnosed = measurements.iter().find(|it| Some(&it.subject) == subject.as_ref());
    let is_busy = diagnosed.is_some_and(|it| it.get(Metric::Utilisation) >= Some(BUSY_PPM));
    named.map(String::from).or_else(|| subject.clone().filter(|_| *is_trouble || is_busy))
}

impl Question for Capacity {
    fn stage(&self, results: &Results) -> super::Stage {
        super::Stage::only("Searching for the highest load", self.progress(results))
    }

    fn runs(&self, results: &Results) -> Vec<RunId> {
        let levels =
            self.search.ahead(|level| self.settle(level, results).ok().map(|it| passes(it.seen)));
        // A level probably needs as many stages as the others have. Spare threads play those before
        // any level that the search may never reach.
        let settled = self.follow(results).1;
        let likely = settled.values().map(|it| it.run / STAGE).min().unwrap_or(0);
        let stages = |first: RunId| {
            let (stage, level) = (first / STAGE, first % STAGE);
            let last = self.warm_ups(level).count() as RunId - 1;
            (stage..=likely.clamp(stage, last)).map(move |stage| stage * STAGE + level)
        };
        let missing = levels.into_iter().filter_map(|level| self.settle(level, results).err());
        let missing = missing.flat_map(stages);
        self.restocked.edits.first().map(|_| OWN_STOCK).into_iter().chain(missing).collect()
    }

    fn job(&self, run: RunId, _: &Results) -> Option<Job> {
        let (stage, level) = (run / STAGE, run % STAGE);
        let level = if run == OWN_STOCK { self.search.start } else { level };
        let (mut draft, warm_up_us) =
            (self.steady.clone(), self.warm_ups(level).nth(stage as usize)?);
        let mut change = if run == OWN_STOCK { Change::default() } else { self.restocked.clone() };
        draft.put(format!("set warm-up {}", Span(warm_up_us)));
        for (users, value) in self.loads(level) {
            let (id, setting) = (self.design.part_named(&users.name)?, load_setting(users));
            let set =
                |change: Change, setting, value| change.set(&self.design, id, None, setting, value);
            if stage == 0 || setting != Setting::Rate {
                change = set(change, setting, value);
                continue;
            }
            change = set(set(change, setting, value / 10), Setting::Ramp, warm_up_us * 3 / 4);
            draft.put(format!("at 0s set {} rate {value}", users.name));
        }
        let needed_us = REQUESTS_MIN.div_ceil(self.rate(level).max(1)) * SECOND_US;
        let measured_us = self.measured_us.max(needed_us.min(LIGHT_LOAD_MAX_US));
        draft.put(format!("end {}", Span(warm_up_us + measured_us)));
        let draft = change.applied(&draft, &self.design);
        let job = Job::edited(
            &self.load_text(level),
            draft,
            Focus::Between(warm_up_us, warm_up_us + measured_us),
        );
        let gauges =
            self.steadiness.gauges(warm_up_us, self.measured_us / 2, warm_up_us + measured_us);
        Some(Job { gauges, judges_backlogs: true, ..job })
    }

    fn progress(&self, results: &Results) -> (usize, usize) {
        let (search, levels) = self.follow(results);
        (levels.len(), levels.len() + search.remaining())
    }

    fn report(&self, results: &Results) -> Report {
        let mut report = Report { notes: self.notes.clone(), ..Report::default() };
        let (search, levels) = self.follow(results);
        let Some(own) = levels.get(&self.search.start).map(|it| it.seen) else { return report };
        let seen = |level: RunId| levels[&level].seen;
        let tried_in = |level: RunId, seen: &Observation| Tried {
            rate: self.total(level, Setting::Rate),
            users: self.total(level, Setting::UserCount),
            throughput: seen.whole.get(Metric::Throughput),
            goals: seen.goals.clone(),
        };
        let tried = |level: RunId| tried_in(level, seen(level));
        let passed = levels.iter().map(|(level, it)| (*level, it.seen)).filter(|it| passes(it.1));
        let judged = passed.chain(results.get(&OWN_STOCK).map(|it| (self.search.start, it)));
        let wrong_data =
            judged.filter_map(|(level, it)| Some((level, it, violated(it, true).next()?)));
        let wrong_data = wrong_data.min_by_key(|it| it.0);
        let violated = search.failed.filter(|it| violated(seen(*it), false).next().is_some());
        let findings = Findings {
            capacity: search.passed.map(tried),
            data_violated_at: wrong_data.map(|(level, seen, _)| tried_in(level, seen)),
            violated_at: violated.map(tried),
            limited_by: search
                .passed
                .and(violated)
                .and_then(|it| limiting_part(seen(it), &self.goals)),
            is_steady: search
                .passed
                .into_iter()
                .chain(search.failed)
                .all(|it| levels[&it].unsettled.is_none()),
        };
        report.claims = own.claims();
        if violated != search.failed || !findings.is_steady {
            report.claims.doubt("the search has not found a steady load that is too high");
        }
        report.headline = self.headline(search, &findings);
        if !findings.is_steady {
            report
                .headline
                .insert_str(0, "No steady state was reached, so this is only a rough answer. ");
        }
        report.details = self.details(search, &levels);
        if let Some((level, _, verdict @ GoalVerdict { goal, detail, .. })) = wrong_data {
            let load = self.load_text(level);
            report.claims.merge(verdict.claim().into());
            report.details.push(format!(
                "“{goal}” is violated at {load}, and less load may only make that rarer. {detail}"
            ));
        }

        let mut table = Table::new(
            "Loads tried",
            &["Load", "Throughput", "Availability", "p99", "Goals", "Warm-up"],
        );
        for (&level, Settled { run, seen, warm_up_us, unsettled }) in &levels {
            let [throughput, availability, p99] =
                [Metric::Throughput, Metric::Availability, Metric::P99]
                    .map(|it| seen.whole.cell(it));
            let (load, goals) = (self.load_text(level).into(), verdicts::summary(&seen.goals));
            let warm_up =
                duration_text(*warm_up_us) + if unsettled.is_some() { ", not enough" } else { "" };
            table.add([load, throughput, availability, p99, goals, warm_up.into()], Some(*run));
        }
        report.tables.push(table);
        let goals: Vec<&str> = own.goals.iter().map(|it| &*it.goal).collect();
        report.notes.splice(0..0, listing("The goals are", &goals));
        report.findings.0 = Found::Capacity(findings);
        report
    }
}
