//! Decides what there is to explain: the goals that failed, a data error, or else the worst change
//! that users saw.

use crate::design::answers::SECOND_US;
use crate::design::answers::gauge::{Cover, Gauge};
use crate::design::answers::goals::asks_for_better;
use crate::design::answers::measurements::subject_named;
use crate::design::answers::outlast::Outlast;
use crate::design::answers::source::{Role, Source};
use crate::design::answers::trial::Observation;
use crate::design::answers::verdicts::Status;
use crate::design::{
    CHECKS, DataError, Design, Metric, PartKind, Period, Setting, Stage, Subject, Threshold, Unit,
};
use crate::language::{Expectation, Kind};
use crate::measure::SAMPLE_US;
use crate::run::measure::error_kinds::{check_name, counts, is_disagreement, is_stale_read};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The run is divided at its faults and changes into at most this many phases.
const PHASES_MAX: usize = 12;
const PHASE_METRICS: [Metric; 4] =
    [Metric::Requests, Metric::Errors, Metric::ErrorRate, Metric::P95];
/// Without a goal, users are taken to notice this share of failures, or this wait in a queue.
pub const ERROR_RATE_PPM: u64 = 10_000;
const LAG_US: u64 = 2 * SECOND_US;
/// With fewer requests, a phase's p95 is chance.
const REQUESTS_MIN: u64 = 40;
/// A count below this may be halved by chance.
const COUNT_MIN: u64 = 30;

/// What the runs of an inquiry measure.
pub struct Gauges {
    pub all: Vec<Gauge>,
    /// The first gauges are those of the goals. A `never` line wants its threshold not to be met.
    goals: Vec<(Threshold, bool)>,
    /// This many gauges of queues follow, and then two for each type of request.
    queues: usize,
    /// Those of the phases begin here, and the last gauge is the error rate.
    phases: usize,
    period_us: Option<(u64, u64)>,
    promises: Vec<u8>,
}

/// A measurement that is too bad.
#[derive(Clone)]
pub struct Target {
    index: usize,
    pub gauge: Gauge,
    pub observed: u64,
    /// The goal, or else the worst value that is acceptable.
    goal: Option<(Threshold, bool)>,
    limit: u64,
    /// Whether what ends after an experiment's end counts too.
    includes_aftermath: bool,
}

#[derive(Clone)]
pub struct Problem {
    /// There are none if it is only a data error.
    pub targets: Vec<Target>,
    pub error: Option<DataError>,
    /// The users' other goals, which a cure must not give up.
    guards: Vec<Target>,
    /// All goals on measurements, and the names of the data checks that are violated.
    goals: Vec<Target>,
    violated: Vec<String>,
    /// Whether it is the failures of one phase. The last guard is then on those of the whole run.
    can_move: bool,
    /// Whether it violates a goal.
    pub is_violation: bool,
    /// Whether so few requests show it that any change could remove it by chance.
    pub is_rare: bool,
}

/// What a run shows about one kind of data error.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CheckOutcome {
    /// There is none, even once the unfinished work has ended.
    Kept,
    Violated,
    /// There is one only after the run's end.
    Postponed,
    /// Some work never ends, and could still lead to one.
    Undecided,
}

impl CheckOutcome {
    /// Stale reads within their bound have no check.
    fn of(check: Option<u8>, seen: &Observation) -> CheckOutcome {
        match check {
            _ if seen.errors.iter().any(|it| it.check == check) => CheckOutcome::Violated,
            Some(check) if seen.aftermath.violated.contains(&check) => CheckOutcome::Postponed,
            Some(check) if seen.aftermath.undecided.contains(&check) => CheckOutcome::Undecided,
            _ => CheckOutcome::Kept,
        }
    }
}

impl Gauges {
    pub fn new(source: &Source, period_us: Option<(u64, u64)>) -> Gauges {
        let (design, warm_up_us) = (&source.design, source.warm_up_us().unwrap_or(0));
        let chosen = period_us.map(|(from_us, to_us)| Cover::Between(from_us, to_us));
        let (mut all, mut goals) = (Vec::new(), Vec::new());
        for line in source.lines(Role::Goal) {
            let (property, at_us) = match &line.kind {
                Kind::Always(it) | Kind::Never(it) => (it, None),
                Kind::Expect(Expectation::Finally(it)) => (it, Some(source.end_us)),
                Kind::Expect(Expectation::At(it, time_us)) => (it, Some(*time_us)),
                _ => continue,
            };
            let is_wanted = !matches!(line.kind, Kind::Never(_));
            let Some(goal) =
                property.threshold(design).filter(|it| asks_for_better(it) == is_wanted)
            else {
                continue;
            };
            let cover = match (goal.period, at_us) {
                (Period::Between(from_us, to_us), _) => Cover::Between(from_us, to_us),
                (Period::Recent, None) => Cover::WorstSecond,
                (Period::Recent, Some(us)) => Cover::Between(us.saturating_sub(SECOND_US), us),
                (_, None) => Cover::WorstSince(warm_up_us),
                (_, Some(us)) if us < source.end_us => Cover::Between(warm_up_us, us),
                _ => Cover::Run,
            };
            all.push(Gauge::new(design, goal.subject, goal.metric, chosen.unwrap_or(cover)));
            goals.push((goal, is_wanted));
        }
        let queues = (0..design.parts.len()).filter(|it| design.parts[*it].kind == PartKind::Queue);
        let lag =
            |id| Gauge::new(design, Subject::Part(id), Metric::Lag, chosen.unwrap_or(Cover::Run));
        all.extend(queues.map(lag));
        let queues = all.len() - goals.len();
        let types = design.sent_types().map(Subject::Requests);
        let metrics =
            types.flat_map(|it| [Metric::Errors, Metric::ErrorRate].map(|metric| (it, metric)));
        all.extend(
            metrics
                .map(|(it, metric)| Gauge::new(design, it, metric, chosen.unwrap_or(Cover::Run))),
        );
        let phases = all.len();
        for &[one, next] in phase_ends(source, period_us).array_windows() {
            let cover = Cover::Between(one, next);
            all.extend(
                PHASE_METRICS.map(|metric| Gauge::new(design, Subject::Whole, metric, cover)),
            );
        }
        all.push(Gauge::new(
            design,
            Subject::Whole,
            Metric::ErrorRate,
            chosen.unwrap_or(Cover::Run),
        ));
        Gauges { all, goals, queues, phases, period_us, promises: design.promises.clone() }
    }

    fn target(&self, index: usize, seen: &Observation, limit: u64) -> Option<Target> {
        let (gauge, goal) = (self.all[index].clone(), self.goals.get(index).copied());
        Some(Target {
            index,
            gauge,
            observed: seen.value(index)?,
            goal,
            limit,
            includes_aftermath: false,
        })
    }

    /// The problem with speed or availability and the one with data, the more serious first.
    pub fn problems(&self, seen: &Observation, violated_checks: &[u8]) -> Vec<Problem> {
        let goals = self.goals.iter().enumerate();
        let goals = goals.filter_map(|(index, (goal, _))| self.target(index, seen, goal.value));
        let goals = Vec::from_iter(goals);
        let violated = Vec::from_iter(violated_data(seen).cloned());
        let (mut guards, failed): (Vec<_>, Vec<_>) =
            goals.iter().cloned().partition(|it| it.is_met_by(it.observed));
        guards.retain(|it| it.gauge.is_of_whole() && is_about_service(it.gauge.metric()));
        // Refusing requests is no cure for latency or stale reads, whatever the goals say.
        let errors = self.target(self.all.len() - 1, seen, 0);
        let errors = errors.map(|it| {
            // Other seeds must keep to this limit too, so it allows for three standard errors.
            let chance =
                3 * it.observed / seen.whole.get(Metric::Errors).unwrap_or(0).isqrt().max(1);
            Target { limit: it.observed + chance.max(it.observed / 4) + ERROR_RATE_PPM, ..it }
        });
        let (of_data, mut failed): (Vec<_>, Vec<_>) = failed
            .into_iter()
            .partition(|it| seen.errors.iter().any(|error| counts(it.gauge.metric(), error)));
        failed.sort_by_key(|it| {
            (!it.gauge.is_of_whole(), it.gauge.metric().unit() == Unit::Duration)
        });

        let is_violation = !failed.is_empty();
        let targets = if is_violation { failed } else { Vec::from_iter(self.worst_change(seen)) };
        let targets = Vec::from_iter(targets.into_iter().map(Target::with_aftermath));
        let is_rare = |targets: &[Target]| targets.iter().all(|it| it.is_rare(seen));
        let count = seen.whole.get(Metric::Errors).unwrap_or(0);
        let movable = targets.first().and_then(|it| match is_violation {
            true => it.excess_failures(seen).filter(|own| 4 * own >= count),
            false if it.gauge.metric() == Metric::ErrorRate => seen.value(it.index - 1),
            false => None,
        });
        guards.extend(errors.clone().map(|all| match movable {
            // Another timeout only moves failures into another period, so the total must fall too.
            Some(own) => {
                let limit = all.observed - all.observed * own / count.max(own).max(1) / 2;
                Target { limit, ..all.with_aftermath() }
            }
            None => all,
        }));
        let can_move = movable.is_some();
        let service = (!targets.is_empty()).then(|| Problem {
            is_rare: is_rare(&targets),
            targets,
            error: None,
            guards,
            goals: goals.clone(),
            violated: violated.clone(),
            can_move,
            is_violation,
        });

        let within = |it: &&DataError| {
            self.period_us.is_none_or(|(from, to)| (from..=to).contains(&it.time_us))
        };
        let is_violated =
            |it: &DataError| it.check.is_some_and(|check| violated_checks.contains(&check));
        let is_named =
            |it: &DataError| it.check.is_some_and(|check| self.promises.contains(&check));
        let error = seen.errors.iter().filter(within).min_by_key(|it| {
            let is_counted = of_data.iter().any(|target| counts(target.gauge.metric(), it));
            (!is_violated(it), !is_counted, !is_named(it), it.rank())
        });
        let data = error.map(|error| {
            let own = of_data
                .into_iter()
                .filter(|it| !is_violated(error) && counts(it.gauge.metric(), error));
            let targets: Vec<Target> = own.map(Target::with_aftermath).collect();
            let is_violation = is_violated(error) || !targets.is_empty();
            let (error, guards) = (Some(error.clone()), Vec::from_iter(errors));
            Problem {
                is_rare: is_rare(&targets),
                targets,
                error,
                guards,
                goals,
                violated,
                can_move: false,
                is_violation,
            }
        });
        let mut problems: Vec<Problem> = service.into_iter().chain(data).collect();
        // Without a goal to go by, a lost write or a repeated effect is worse than an outage.
        let is_grave = |error: &DataError| {
            !is_stale_read(error) && (is_named(error) || !is_disagreement(error))
        };
        problems.sort_by_key(|it| {
            (!it.is_violation, !it.is_violation && !it.error.as_ref().is_some_and(is_grave))
        });
        problems
    }

    /// The phase or else the type of request with the most failures, or else the phase that is much slower than an earlier one,
    /// or else a backlog.
    fn worst_change(&self, seen: &Observation) -> Option<Target> {
        let types = self.goals.len() + self.queues;
        let phases = || (self.phases..self.all.len() - 1).step_by(PHASE_METRICS.len());
        let is_chosen = |phase: &usize| {
            self.period_us
                .is_none_or(|(from, to)| self.all[*phase].cover == Cover::Between(from, to))
        };
        let get = |index: usize| seen.value(index).unwrap_or(0);
        let failing = phases()
            .filter(is_chosen)
            .filter(|it| get(it + 1) >= 3 && get(it + 2) >= ERROR_RATE_PPM);
        if let Some(phase) = failing.max_by_key(|it| get(it + 1)) {
            return self.target(phase + 2, seen, (get(phase + 2) / 4).min(ERROR_RATE_PPM));
        }
        let failing = (types..self.phases)
            .step_by(2)
            .filter(|it| get(*it) >= 3 && get(it + 1) >= 10 * ERROR_RATE_PPM);
        if let Some(errors) = failing.max_by_key(|it| get(it + 1)) {
            return self.target(errors + 1, seen, ERROR_RATE_PPM);
        }
        let busy = || phases().filter(|it| get(*it) >= REQUESTS_MIN);
        let slower = busy().filter(is_chosen).filter_map(|phase| {
            let before_us = busy().take_while(|it| *it < phase).map(|it| get(it + 3)).max()?;
            let target = self.target(phase + 3, seen, before_us * 3 / 2 + 5_000)?;
            (target.observed > before_us * 5 / 2 + 10_000).then_some(target)
        });
        let lags =
            (self.goals.len()..types).filter_map(|index| self.target(index, seen, LAG_US / 2));
        let backlog = lags.filter(|it| it.observed >= LAG_US).max_by_key(|it| it.observed);
        slower.max_by_key(|it| it.observed).or(backlog)
    }
}

fn violated_data(seen: &Observation) -> impl Iterator<Item = &String> {
    let checks = seen.goals.iter().filter(|it| CHECKS.contains(&&*it.goal));
    checks.filter(|it| it.status == Status::Violated).map(|it| &it.goal)
}

fn is_about_service(metric: Metric) -> bool {
    use Metric::*;
    matches!(metric, Availability | ErrorRate | Errors | MeanLatency | P50 | P95 | P99 | P999)
}

fn phase_ends(source: &Source, period_us: Option<(u64, u64)>) -> Vec<u64> {
    let warm_up_us = source.warm_up_us().unwrap_or(0);
    if let Some((from_us, to_us)) = period_us {
        return (warm_up_us < from_us)
            .then_some(warm_up_us)
            .into_iter()
            .chain([from_us, to_us])
            .collect();
    }
    let times = source.lines(Role::Event).filter_map(|line| match line.kind {
        Kind::At { time_us, .. } => Some(time_us / SAMPLE_US * SAMPLE_US),
        _ => None,
    });
    let mut times: Vec<u64> = times.collect();
    times.sort_unstable();
    let least_us = (source.end_us / PHASES_MAX as u64).clamp(SECOND_US, 5 * SECOND_US);
    let mut ends = alloc::vec![warm_up_us];
    for time_us in times.into_iter().filter(|it| it + SECOND_US <= source.end_us) {
        let is_apart = ends.last().is_some_and(|last| time_us >= last + least_us);
        ends.extend((is_apart && ends.len() < PHASES_MAX).then_some(time_us));
    }
    ends.push(source.end_us);
    ends
}

impl Target {
    fn with_aftermath(self) -> Target {
        Target { includes_aftermath: true, ..self }
    }

    pub fn value(&self, seen: &Observation) -> Option<u64> {
        let later = seen.aftermath.values.get(self.index).filter(|_| self.includes_aftermath);
        let values = [seen.value(self.index)?].into_iter().chain(later.copied().flatten());
        values.max_by_key(|value| self.badness(*value))
    }

    /// For a goal on the users' failures in a part of the run: how many are too many.
    fn excess_failures(&self, seen: &Observation) -> Option<u64> {
        let Cover::Between(from_us, to_us) = self.gauge.cover else { return None };
        let metrics = [Metric::Availability, Metric::ErrorRate, Metric::Errors];
        let seconds = from_us.div_ceil(SECOND_US) as usize..(to_us / SECOND_US) as usize;
        let failures: u64 = seen.intervals.get(seconds)?.iter().map(|it| it.errors).sum();
        let [observed, limit] = [self.observed, self.limit].map(|it| self.badness(it));
        (self.gauge.is_of_whole() && metrics.contains(&self.gauge.metric()))
            .then(|| failures * observed.saturating_sub(limit) / observed.max(1))
    }

    /// Its value, unless work that has never ended could still add to it.
    fn judged_value(&self, seen: &Observation) -> Option<u64> {
        let is_open = self.includes_aftermath
            && seen.aftermath.is_busy
            && matches!(self.gauge.metric(), Metric::DeadLetters | Metric::Incomplete);
        self.value(seen).filter(|_| !is_open)
    }

    fn is_met_by(&self, value: u64) -> bool {
        self.goal
            .map_or(value <= self.limit, |(goal, is_wanted)| goal.is_met_by(value) == is_wanted)
    }

    fn is_met_in(&self, seen: &Observation) -> bool {
        self.judged_value(seen).is_some_and(|value| self.is_met_by(value))
    }

    /// A value as a number that is 0 at best.
    fn badness(&self, value: u64) -> u64 {
        match self.gauge.metric() {
            Metric::Throughput => (self.limit + self.limit / 4).saturating_sub(value),
            _ if self.gauge.is_higher_better() => 1_000_000u64.saturating_sub(value),
            _ => value,
        }
    }

    /// What a change has to outlast. A short stretch shows the problem if it is half as bad as observed.
    pub fn outlast(&self, postponed_us: Option<u64>) -> Outlast {
        let bound = match self.gauge.metric() {
            Metric::Throughput => self.limit,
            _ if self.gauge.is_higher_better() => self.limit.min(self.observed.midpoint(1_000_000)),
            _ => self.limit.max(self.observed / 2),
        };
        Outlast { postponed_us, gauge: self.gauge.clone(), limit: self.limit, bound }
    }

    /// How much of its badness is left in another run, in percent.
    pub fn left(&self, seen: &Observation) -> u64 {
        let before = self.badness(self.observed).max(1);
        self.judged_value(seen)
            .map_or(100, |value| self.badness(value).saturating_mul(100) / before)
    }

    /// How much of the way to its limit another run has come, in percent.
    fn relief(&self, seen: &Observation) -> u64 {
        let [before, limit] = [self.observed, self.limit].map(|it| self.badness(it));
        let gain = self
            .judged_value(seen)
            .map_or_default(|value| before.saturating_sub(self.badness(value)));
        (gain.saturating_mul(100) / before.saturating_sub(limit).max(1)).min(100)
    }

    fn is_rare(&self, seen: &Observation) -> bool {
        let whole = |metric| seen.whole.get(metric).unwrap_or(0);
        match self.gauge.metric() {
            Metric::Availability | Metric::ErrorRate => whole(Metric::Errors) < COUNT_MIN,
            Metric::P99 => whole(Metric::Requests) < 10 * COUNT_MIN,
            Metric::P999 => whole(Metric::Requests) < 100 * COUNT_MIN,
            it => it.unit() == Unit::Count && self.observed < COUNT_MIN,
        }
    }

    /// The failures of a phase as a clause, if they all fall into half of it or less.
    fn burst(&self, own: &Observation) -> Option<String> {
        let Cover::Between(from_us, to_us) = self.gauge.cover else { return None };
        let failing = |second: &u64| own.intervals.get(*second as usize).map_or(0, |it| it.errors);
        let seconds =
            Vec::from_iter((from_us / SECOND_US..to_us / SECOND_US).filter(|it| failing(it) > 0));
        let (first, last) = (*seconds.first()?, *seconds.last()? + 1);
        let count: u64 = seconds.iter().map(failing).sum();
        (self.goal.is_none()
            && self.gauge.is_of_whole()
            && 2 * (last - first) * SECOND_US <= to_us - from_us)
            .then(|| format!("{count} requests fail from {first} s to {last} s"))
    }

    /// What is wrong in the run that has it, as a clause.
    pub fn clause(&self, own: &Observation) -> String {
        let (gauge, when) = (&self.gauge, self.gauge.when());
        match gauge.metric() {
            Metric::ErrorRate if let Some(burst) = self.burst(own) => burst,
            Metric::Availability | Metric::ErrorRate if gauge.is_of_whole() => {
                format!("{} of requests fail{when}", gauge.text(self.badness(self.observed)))
            }
            _ => format!("{} is {}{when}", gauge.name(), gauge.text(self.observed)),
        }
    }
}

impl Problem {
    /// When it is at its worst in the run that has it.
    pub fn time_us(&self, seen: &Observation) -> u64 {
        self.error.as_ref().map_or(seen.focus_us.1, |it| it.time_us)
    }

    /// Stale reads within their bound are only mentioned.
    pub fn is_minor(&self) -> bool {
        !self.is_violation && self.error.as_ref().is_some_and(|it| it.check.is_none())
    }

    /// Whether a run does not have it, and keeps the users' other goals.
    pub fn is_absent(&self, seen: &Observation) -> bool {
        self.is_gone(seen) && self.keeps_guards(seen)
    }

    pub fn keeps_guards(&self, seen: &Observation) -> bool {
        seen.cut_short.is_none()
            && self.guards.iter().all(|it| it.is_met_in(seen))
            && !seen.only_buys_time()
    }

    /// Whether a run misses any goal that the unchanged scenario meets.
    pub fn breaks_another_goal(&self, seen: &Observation) -> bool {
        self.goals.iter().any(|it| it.is_met_by(it.observed) && !it.is_met_in(seen))
            || violated_data(seen).any(|it| !self.violated.contains(it))
    }

    pub fn meets_all_goals(&self, seen: &Observation) -> bool {
        let is_kept = |check: &u8| CheckOutcome::of(Some(*check), seen) == CheckOutcome::Kept;
        let is_goal = |name: &str| {
            seen.goals.iter().any(|it| it.goal == name && it.status != Status::ViolatedAsExpected)
        };
        let mut checks = (0..CHECKS.len() as u8).filter(|it| is_goal(check_name(*it)));
        self.goals.iter().all(|it| it.clone().with_aftermath().is_met_in(seen))
            && checks.all(|it| is_kept(&it))
    }

    /// Whether the requests that it is about use this tier of a database. If they use neither the
    /// primary nor the replicas, or the name is of anything else, it can still harm them.
    pub fn can_reach(&self, design: &Design, tier: &str) -> bool {
        let (part, is_replica) = match subject_named(design, tier) {
            Some(Subject::Replicas(part)) => (Some(part), true),
            Some(Subject::Part(part)) if design.parts[part].is_on(Setting::Replicas) => {
                (Some(part), false)
            }
            _ => (None, false),
        };
        let subject = self.targets.first().and_then(|it| it.goal).map(|it| it.0.subject);
        let routes = design.routes.iter().filter(|it| {
            [Subject::Requests(it.request_type), Subject::Part(it.users)]
                .map(Some)
                .contains(&subject)
        });
        let reached = design.reached_from(routes.map(|it| (it.users, it.request_type)));
        let stages = Vec::from_iter(reached.iter().flat_map(|it| design.stages(it.0, it.1)));
        let steps = || stages.iter().flat_map(Stage::steps).filter(|it| it.target == part);
        part.is_none() || steps().next().is_none() || steps().any(|it| it.is_replica == is_replica)
    }

    /// Whether it is about requests that users wait for, so that it matters where those spend their
    /// time. Nobody waits for a queue's messages.
    pub fn is_about_waiting(&self, design: &Design, seen: &Observation) -> bool {
        let Some(gauge) = self.targets.first().map(|it| &it.gauge) else { return false };
        let is_on_path = |part| {
            let mut path = seen.whole.critical_path.iter();
            path.any(|it| subject_named(design, &it.subject) == Some(Subject::Part(part)))
        };
        is_about_service(gauge.metric())
            && match gauge.subject_in(design) {
                Some(Subject::Part(part) | Subject::Call(part, _)) => {
                    design.parts[part].kind == PartKind::Users || is_on_path(part)
                }
                _ => true,
            }
    }

    /// Whether another run has about as many failures, only at another time.
    pub fn has_moved(&self, seen: &Observation) -> bool {
        self.can_move && self.guards.last().is_some_and(|it| it.relief(seen) < 50)
            || seen.only_postpones()
    }

    /// Whether a run does not have it, at whatever price.
    pub fn is_gone(&self, seen: &Observation) -> bool {
        match &self.error {
            Some(error) if self.targets.is_empty() => {
                CheckOutcome::of(error.check, seen) == CheckOutcome::Kept
            }
            _ => self.targets.iter().all(|it| it.is_met_in(seen)),
        }
    }

    /// The first measurement that is too bad in another run too, or else the first of all.
    pub fn still_missed(&self, seen: &Observation) -> Option<&Target> {
        self.targets.iter().min_by_key(|it| it.is_met_in(seen))
    }

    /// The measurement that another run has improved most.
    pub fn most_improved(&self, seen: &Observation) -> Option<&Target> {
        self.targets.iter().min_by_key(|it| it.left(seen) / 25)
    }

    /// How much is left of the measurement that has improved most, in percent.
    pub fn least_left(&self, seen: &Observation) -> u64 {
        let of_error = if self.is_absent(seen) { 0 } else { 100 };
        self.targets.iter().map(|it| it.left(seen)).min().unwrap_or(of_error)
    }

    /// The same for all measurements together.
    pub fn mean_left(&self, seen: &Observation) -> u64 {
        let sum: u64 = self.targets.iter().map(|it| it.left(seen)).sum();
        sum.checked_div(self.targets.len() as u64).unwrap_or_else(|| self.least_left(seen))
    }

    /// How much of the way to its limit the most serious measurement has come, in percent.
    pub fn relief(&self, seen: &Observation) -> u64 {
        let first = self.targets.first().filter(|_| seen.cut_short.is_none());
        first.map_or_default(|it| it.relief(seen))
    }

    /// What is wrong, as a clause.
    pub fn clause(&self, own: &Observation) -> String {
        match (&self.error, self.targets.first()) {
            (None, Some(target)) => target.clause(own),
            (error, _) => error
                .as_ref()
                .map(|it| it.statement.trim_end_matches('.').into())
                .unwrap_or_default(),
        }
    }

    /// How another run differs, as a clause.
    pub fn outcome(&self, seen: &Observation) -> String {
        match (self.most_improved(seen), &seen.cut_short) {
            (_, Some(why)) => format!("the run {why}"),
            _ if let Some(reprieve) = seen.reprieve.as_ref().filter(|it| it.rules_out_cure()) => {
                format!("it {}", reprieve.words())
            }
            (Some(target @ Target { gauge, observed, .. }), _) => match target.value(seen) {
                Some(value) if value == *observed => {
                    format!("{} is still {}", gauge.name(), gauge.text(value))
                }
                Some(value) => format!(
                    "{} is {} instead of {}",
                    gauge.name(),
                    gauge.text(value),
                    gauge.text(*observed)
                ),
                None => "there is nothing to measure".into(),
            },
            _ if self.is_absent(seen) => "it does not happen".into(),
            _ if self.is_gone(seen) => "it does not happen, but more requests fail".into(),
            _ if let Some(error) = &self.error => match CheckOutcome::of(error.check, seen) {
                CheckOutcome::Postponed => "it still happens, after the end of the run".into(),
                CheckOutcome::Undecided => "some work never ends, so it may still happen".into(),
                _ => "it still happens".into(),
            },
            _ => "it still happens".into(),
        }
    }
}
