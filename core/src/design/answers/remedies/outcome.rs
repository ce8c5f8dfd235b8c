//! Compares a remedy's runs with those of the unchanged design: what it cures, and what it makes worse.

use crate::design::answers::outlast::Reprieve;
use crate::design::answers::report::{capitalised, value_text};
use crate::design::answers::trial::Observation;
use crate::design::answers::verdicts::Status;
use crate::design::answers::why::problem::{ERROR_RATE_PPM, Problem};
use crate::design::{CHECKS, Metric, Unit};
use crate::run::measure::error_kinds::{check_name, is_stale_read};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A remedy is worth more seeds if at most this much of a measurement is left, in percent.
const LEFT_MAX: u64 = 75;

/// The runs without and with a remedy, with the same seeds.
pub struct Runs<'a> {
    pub before: Vec<&'a Observation>,
    pub after: Vec<&'a Observation>,
}

fn stale_reads(seen: &Observation) -> Option<u64> {
    seen.whole.get(Metric::StaleReads)
}

fn is_about_reads(problem: &Problem) -> bool {
    problem.error.as_ref().is_some_and(is_stale_read)
}

pub fn helps(problem: &Problem, before: &Observation, after: &Observation) -> bool {
    let has_fewer_stale_reads =
        || stale_reads(after).map(|it| 100 * it) < stale_reads(before).map(|it| LEFT_MAX * it);
    let is_better = problem.is_absent(after)
        || problem.error.is_some() && problem.is_gone(after)
        || problem.targets.first().is_some_and(|it| it.left(after) <= LEFT_MAX);
    after.cut_short.is_none()
        && !problem.has_moved(after)
        && (is_better || is_about_reads(problem) && has_fewer_stale_reads())
}

fn median(runs: &[&Observation], read: impl Fn(&Observation) -> Option<u64>) -> Option<u64> {
    let mut values: Vec<u64> = runs.iter().filter_map(|it| read(it)).collect();
    values.sort_unstable();
    values.get(values.len() / 2).copied()
}

impl Runs<'_> {
    fn medians(&self, read: impl Fn(&Observation) -> Option<u64>) -> Option<(u64, u64)> {
        median(&self.before, &read).zip(median(&self.after, &read))
    }

    /// The figures that are shown. They are those of the design's own seed, as the headline's are.
    fn figures(&self, read: impl Fn(&Observation) -> Option<u64>) -> Option<(u64, u64)> {
        read(self.before[0]).zip(read(self.after[0]))
    }

    /// In how many runs the problem is absent, without and with the remedy.
    fn absences(&self, problem: &Problem) -> [usize; 2] {
        [&self.before, &self.after]
            .map(|runs| runs.iter().filter(|it| problem.is_absent(it)).count())
    }

    pub fn cures(&self, problem: &Problem) -> bool {
        let has_backlog = matches!(self.after[0].reprieve, Some(Reprieve::Backlog { .. }));
        self.absences(problem)[1] == self.after.len() && !has_backlog
    }

    /// Whether it mostly removes the problem only by giving up something else that users need.
    pub fn is_trade(&self, problem: &Problem) -> bool {
        2 * self
            .after
            .iter()
            .filter(|it| problem.is_gone(it) && !problem.is_absent(it) && !it.only_buys_time())
            .count()
            > self.after.len()
    }

    /// Whether it takes more or dearer machines.
    pub fn costs_more(&self) -> bool {
        let rises = |metric| self.medians(|it| it.whole.get(metric)).is_some_and(|it| it.1 > it.0);
        rises(Metric::Cost) || rises(Metric::Instances)
    }

    /// Whether it mostly misses a goal that the unchanged design meets.
    pub fn breaks_another_goal(&self, problem: &Problem) -> bool {
        2 * self.after.iter().filter(|it| problem.breaks_another_goal(it)).count()
            > self.after.len()
    }

    /// Whether it does better with most seeds, and not only with the first.
    pub fn is_confirmed(&self, problem: &Problem) -> bool {
        let [before, after] = self.absences(problem);
        let measured = match problem.targets.first() {
            Some(target) => self.medians(|it| Some(target.left(it))),
            None => self.medians(stale_reads).filter(|_| is_about_reads(problem)),
        };
        after > before && (self.cures(problem) || after > before + 1)
            || measured
                .is_some_and(|(before, after)| before > 0 && 100 * after <= LEFT_MAX * before)
    }

    /// How much of the problem is left, for ranking.
    pub fn left(&self, problem: &Problem) -> Option<u64> {
        median(&self.after, |it| {
            if is_about_reads(problem) { stale_reads(it) } else { Some(problem.mean_left(it)) }
        })
    }

    pub fn effect(&self, problem: &Problem, is_main: bool) -> String {
        let ([before, after], all) = (self.absences(problem), self.after.len());
        let runs = match all {
            1 => "one run".into(),
            _ if after == all => format!("all {all} runs"),
            _ => format!("{after} of {all} runs"),
        };
        let noun = if is_main { "problem" } else { "other problem" };
        let change = |name: &str, metric, (before, after)| {
            let [before, after] = [before, after].map(|it| value_text(metric, it));
            format!("{name} is {after} instead of {before}.")
        };
        let stale = self.figures(stale_reads).filter(|_| is_about_reads(problem));
        let stale = stale.map(|it| change("The number of stale reads", Metric::StaleReads, it));
        let (verdict, figures) = match (problem.still_missed(self.after[0]), &problem.error) {
            (Some(target), _) => {
                let name = target.gauge.name();
                let name = if name.starts_with('p') { name } else { capitalised(&name) };
                let figures = self
                    .figures(|it| target.value(it))
                    .map(|it| change(&name, target.gauge.metric(), it));
                let mut cured = self.after.iter().filter(|it| problem.is_absent(it));
                let meets_all = cured.all(|it| problem.meets_all_goals(it));
                let verdict = match (after, problem.is_violation) {
                    (0, true) => "The goals are still missed.".into(),
                    (0, false) => format!("Some of the {noun} remains."),
                    (_, true) if meets_all => format!("The goals hold in {runs}."),
                    (_, true) => format!("The {noun} is gone in {runs}, but not all goals hold."),
                    (_, false) => format!("The {noun} is gone in {runs}."),
                };
                (verdict, figures)
            }
            (_, error) => {
                let check = error.as_ref().and_then(|it| it.check).map(check_name);
                let has = |status| {
                    let mut goals = self.after.iter().flat_map(|it| &it.goals);
                    goals.any(|it| Some(&*it.goal) == check && it.status == status)
                };
                let claim = check.map_or("No read is stale".into(), |it| {
                    if has(Status::NotJudged) {
                        format!("Nothing puts “{it}” at risk")
                    } else if has(Status::Unknown) {
                        format!("Once the work that is unfinished at the end is done, “{it}” holds")
                    } else {
                        format!("“{it}” holds")
                    }
                });
                let instead =
                    if before > 0 { format!(", instead of {before}") } else { String::new() };
                (
                    if after == 0 {
                        "It still happens.".into()
                    } else {
                        format!("{claim} in {runs}{instead}.")
                    },
                    stale,
                )
            }
        };
        let own = self.after[0];
        let verdict = match &own.reprieve {
            Some(it) if it.rules_out_cure() => format!("It {}.", it.words()),
            _ if self.is_trade(problem) => "It only trades one problem for another.".into(),
            Some(it) => format!("{verdict} It {}.", it.words()),
            None => verdict,
        };
        let is_about_time =
            problem.targets.first().is_some_and(|it| it.gauge.metric().unit() == Unit::Duration);
        let failing =
            own.whole.get(Metric::ErrorRate).filter(|it| is_about_time && *it >= ERROR_RATE_PPM);
        let failing = failing
            .map(|it| format!("Of all requests, {} fail.", value_text(Metric::ErrorRate, it)));
        Vec::from_iter([verdict].into_iter().chain(figures).chain(failing)).join(" ")
    }

    /// What is clearly worse with the remedy, the most serious first.
    pub fn drawbacks(&self) -> Vec<String> {
        let mut drawbacks = Vec::new();
        for (check, name) in (0..).zip(CHECKS) {
            let has = |seen: &&&Observation| seen.errors.iter().any(|it| it.check == Some(check));
            let [before, after] =
                [&self.before, &self.after].map(|runs| runs.iter().filter(has).count());
            if after > before && (before == 0 || after > before + 2) {
                drawbacks.push(match self.after.len() {
                    1 => format!("“{name}” fails."),
                    all => format!("“{name}” fails in {after} of {all} runs, instead of {before}."),
                });
            }
        }
        let subjects = self.after[0].whole.measurements.iter().filter(|it| !it.is_call());
        for (position, subject) in subjects.map(|it| &it.subject).enumerate() {
            let metrics: &[Metric] = match position {
                0 => &[
                    Metric::ErrorRate,
                    Metric::P99,
                    Metric::StaleReads,
                    Metric::DeadLetters,
                    Metric::Instances,
                ],
                _ => &[Metric::Utilisation, Metric::HitRatio, Metric::Lag],
            };
            for &metric in metrics {
                let read = |it: &Observation| it.whole.of(subject, metric);
                let worsening = |figures| self.worsening(subject, metric, figures);
                let is_usual = self.medians(read).and_then(worsening).is_some();
                drawbacks.extend(self.figures(read).and_then(worsening).filter(|_| is_usual));
            }
        }
        drawbacks
    }

    /// A sentence, if a measurement is clearly worse with the remedy.
    fn worsening(
        &self,
        subject: &str,
        metric: Metric,
        (before, after): (u64, u64),
    ) -> Option<String> {
        let [old, new] = [before, after].map(|it| value_text(metric, it));
        Some(match metric {
            Metric::ErrorRate if after > 2 * before + 1_000 || after > before + 50_000 => {
                format!("{new} of requests fail, instead of {old}.")
            }
            Metric::P99 if after > before * 5 / 4 + 2_000 => {
                format!("p99 rises from {old} to {new}.")
            }
            Metric::StaleReads if after > 2 * before + 5 => {
                format!("{new} reads are stale, instead of {old}.")
            }
            Metric::DeadLetters if after > 2 * before => {
                format!("{new} messages become dead letters, instead of {old}.")
            }
            Metric::Instances if after > before => {
                let (from, to) = self.figures(|it| it.whole.get(Metric::Cost)).unwrap_or_default();
                format!(
                    "It takes {new} machines instead of {old}, and costs {to} instead of {from}."
                )
            }
            Metric::Utilisation if after > before + 150_000 => {
                format!("{subject} is busy {new} of the time, instead of {old}.")
            }
            Metric::HitRatio if after + 100_000 < before => {
                format!("The hit ratio of {subject} falls from {old} to {new}.")
            }
            Metric::Lag if after > 2 * before + 500_000 => {
                format!("The lag of {subject} rises from {old} to {new}.")
            }
            _ => return None,
        })
    }
}
