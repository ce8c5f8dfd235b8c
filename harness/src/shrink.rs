//! Shrinks a failing scenario to a smaller one that fails in the same way.
//!
//! `explore::Shrink` proposes smaller scenarios, and the harness plays and judges them. This file
//! decides what may change for each kind of failure, and stops when its time is up.

use crate::failure::LINES_SHOWN_MAX;
use crate::guard::{caught, panic_location};
use crate::play::{Detector, Finding};
use crate::run_name::RunName;
use crate::sweep::threads;
use crate::{Harness, Notify, parallel};
use happens_before::explore::{Hit, Proposal, Reductions, Shrink};
use happens_before::language::{Action, Expectation, Kind, Scenario, freeze_chaos, parse};
use happens_before::world::Protocol;
use std::time::Duration;

/// The number of runs at which `explore::Shrink` gives up.
const RUNS_MAX: u64 = 20_000;

/// The most runs that tidying the result may take, whatever the time.
const TIDYING_RUNS_MAX: u64 = 20;

/// How often shrinking says that it is still at work.
const NOTICE_INTERVAL: Duration = Duration::from_secs(5);

/// A `chaos` line counts as this many lines, because it hides which faults matter.
const CHAOS_LINES: usize = 10;

/// A workload that needs more requests than this to fail is not written out as single requests.
const REQUESTS_MAX: usize = 40;

/// A scenario and its failure.
#[derive(Clone)]
pub struct Failing {
    pub text: String,
    pub found: Finding,
}

/// The shrinking of one failure: its result so far, and its time.
#[allow(clippy::disallowed_types, reason = "a run's cost is unknown, so the limit is real time")]
struct Job<'a> {
    best: Failing,
    runs: u64,
    start: std::time::Instant,
    limit: Duration,
    next_notice: Duration,
    notify: Notify<'a>,
}

impl<'a> Job<'a> {
    #[allow(clippy::disallowed_types, reason = "as for the struct")]
    fn new(best: Failing, limit: Duration, notify: Notify<'a>) -> Job<'a> {
        Job {
            best,
            runs: 0,
            start: std::time::Instant::now(),
            limit,
            next_notice: NOTICE_INTERVAL,
            notify,
        }
    }

    fn is_long(&self) -> bool {
        self.best.text.lines().count() > LINES_SHOWN_MAX
    }

    /// Says now and then how far it has come, and fails once its time is up.
    fn go_on(&mut self) -> Result<(), String> {
        let (elapsed, runs, limit) = (self.start.elapsed(), self.runs, self.limit);
        if elapsed >= limit {
            return Err(format!("after {runs} runs, at the time limit of `.shrinking({limit:?})`"));
        }
        if elapsed >= self.next_notice {
            self.next_notice = elapsed + NOTICE_INTERVAL;
            let (lines, seconds) = (self.best.text.lines().count(), elapsed.as_secs());
            (self.notify)(&format!("  {lines} lines after {runs} runs and {seconds} s"));
        }
        Ok(())
    }
}

impl<P: Protocol> Harness<P> {
    /// The smallest scenario found that fails in the same way, which may be the original. If shrinking
    /// stops early, a comment in its first line says so.
    pub(crate) fn shrink(&self, name: RunName, failing: Failing, notify: Notify<'_>) -> Failing {
        if matches!(failing.found.detector, Detector::Search | Detector::Run) {
            return failing;
        }
        notify("Shrinking the scenario...");
        let mut job = Job::new(failing.clone(), self.shrinking, notify);
        let failing = self.retry(name, failing, &mut |best, runs| {
            (job.best, job.runs) = (best.clone(), runs);
            job.go_on().is_ok() && job.start.elapsed() < job.limit / 2
        });
        job.best = failing.clone();
        // The shrinker also plays runs of its own, and these may panic.
        let result = caught(|| self.reduce(&failing, &mut job));
        let panicked = |message: String| {
            let place = panic_location(&message).unwrap_or_default();
            Err(format!("because a smaller run panicked{place}"))
        };
        let result = result.unwrap_or_else(panicked);
        if let Ok(Some(tidy)) = caught(|| self.tidy(&job.best)) {
            job.best = tidy;
        }
        if let Err(why) = result {
            let note = format!("# Shrinking stopped early, {why}. A smaller scenario may exist.\n");
            job.best.text.insert_str(0, &note);
        }
        job.best
    }

    /// What can change without making this failure one that a correct protocol has too.
    fn reductions(&self, original: &Scenario, found: &Finding) -> Reductions {
        let mut allowed = Reductions::FAULTS;
        match found.detector {
            Detector::Check | Detector::Assumption | Detector::Panic => {
                allowed = Reductions::ALL;
                allowed.settings = false;
            }
            Detector::Test | Detector::Deadline => {
                allowed.nodes = true;
                allowed.workload = self.passes_when_idle(original);
                // It must recover from faults of any length, whereas an invariant may assume that
                // none lasts longer than the test's own do.
                allowed.times = found.detector == Detector::Deadline;
            }
            Detector::Line | Detector::Search | Detector::Run => {}
        }
        allowed
    }

    /// Whether the test passes without faults or work. If not, its properties need the work.
    fn passes_when_idle(&self, scenario: &Scenario) -> bool {
        let mut idle = scenario.clone();
        idle.statements.retain(|statement| {
            use Kind::{Always, At, Chaos, Client, Expect, Fate, Never, When};
            let kind = &statement.kind;
            !matches!(kind, At { .. } | When { .. } | Fate { .. } | Chaos(_) | Client { .. })
                && !matches!(kind, Expect(_) | Always(_) | Never(_))
        });
        self.play_until(&idle.to_string(), u64::MAX).is_ok_and(|played| played.found.is_none())
    }

    /// Makes one scenario ever smaller. An `Err` says why that has stopped early.
    fn reduce(&self, Failing { text, found }: &Failing, job: &mut Job) -> Result<(), String> {
        const UNREADABLE: &str = "because the scenario cannot be read";
        let original = parse(text, &[Self::DECLARATION]).map_err(|_| UNREADABLE)?;
        let keeps = |kind: &Kind| is_kept(kind, found);
        // With the faults written out, they are removed together with the operations.
        let texts = freeze_chaos(text, &original, P::DECLARATION).into_iter().chain([text.clone()]);
        let mut tries = texts.map(|text| self.consider(&text, found.time_us, found));
        let first = tries.find_map(|(again, steps)| Some((again?, hit_of(found, steps))));
        let (mut smallest, hit) = first.ok_or("because the scenario did not fail again")?;
        let allowed = self.reductions(&original, found);
        let mut shrink = Shrink::judged_by_caller(&smallest.text, hit, allowed, keeps, Self::KNOWN)
            .map_err(|_| UNREADABLE)?;
        // What stays long after one attempt needs most of its lines, so another is not worth its time.
        while !(shrink.progress().over || shrink.has_started_again() && job.is_long()) {
            job.go_on()?;
            let proposals = shrink.ask(threads());
            let candidate = |it: &Proposal| {
                self.is_acceptable(&original, it.candidate())
                    .then(|| (it.candidate().to_string(), it.until_us()))
            };
            let candidates: Vec<_> = proposals.iter().map(candidate).collect();
            let played = parallel::map(0..candidates.len() as u64, threads(), |index| {
                let candidate = candidates[index as usize].as_ref();
                candidate
                    .map_or((None, 0), |(text, until_us)| self.consider(text, *until_us, found))
            });
            let hit = |(again, steps): &(Option<Failing>, u64)| {
                (again.as_ref().map(|it| hit_of(&it.found, *steps)), *steps)
            };
            job.runs += played.len() as u64;
            shrink.tell(proposals, &played.iter().map(hit).collect::<Vec<_>>());
            let Some(smaller) = played.into_iter().find_map(|(again, _)| again) else { continue };
            if length(&smaller.text) <= length(&job.best.text) {
                job.best.clone_from(&smaller);
            }
            // After a new start, the shrinker's result may still be that of an earlier attempt.
            if smaller.text.lines().count() == shrink.progress().now.lines {
                smallest = smaller;
            }
        }
        // With its workload written out, the result may be longer than a scenario on the way, but it
        // says more.
        if length(&smallest.text) <= length(text) {
            job.best = smallest;
        }
        match shrink.progress().played {
            runs @ RUNS_MAX.. => Err(format!("at its limit of {runs} runs")),
            _ => Ok(()),
        }
    }

    /// The same scenario without the lines after its failure and the repairs that have no fault, if
    /// it has any.
    fn tidy(&self, Failing { text, found }: &Failing) -> Option<Failing> {
        let (hit, keeps) = (hit_of(found, 0), |kind: &Kind| is_kept(kind, found));
        let mut shrink =
            Shrink::judged_by_caller(text, hit, Reductions::FAULTS, keeps, Self::KNOWN).ok()?;
        shrink.tidy();
        let mut tidiest = None;
        while !shrink.progress().over && shrink.progress().played < TIDYING_RUNS_MAX {
            let proposals = shrink.ask(1);
            let play = |it: &Proposal| {
                let (again, steps) =
                    self.consider(&it.candidate().to_string(), it.until_us(), found);
                let hit = again.as_ref().map(|it| hit_of(&it.found, steps));
                tidiest = again.or(tidiest.take());
                (hit, steps)
            };
            let results: Vec<_> = proposals.iter().map(play).collect();
            shrink.tell(proposals, &results);
        }
        tidiest
    }

    /// Plays a scenario. Returns its failure if that is of the original kind, and the steps taken.
    fn consider(&self, text: &str, until_us: u64, found: &Finding) -> (Option<Failing>, u64) {
        let Ok(played) = self.play_until(text, until_us) else { return (None, 0) };
        let again = played.found.filter(|other| other.is_same_kind(found));
        (again.map(|found| Failing { text: text.to_string(), found }), played.steps)
    }

    /// Whether a smaller scenario stays within the test's range of nodes, and has few enough requests
    /// to be readable.
    fn is_acceptable(&self, original: &Scenario, smaller: &Scenario) -> bool {
        let nodes = match self.scenario {
            Some(_) => original.nodes()..=original.nodes(),
            None => self.nodes.clone(),
        };
        let requests = |of: &Scenario| {
            let kinds = of.statements.iter().map(|statement| &statement.kind);
            kinds
                .filter(|kind| matches!(kind, Kind::At { action: Action::Request(..), .. }))
                .count()
        };
        nodes.contains(&smaller.nodes())
            && requests(smaller) <= REQUESTS_MAX.max(requests(original))
    }
}

/// Expected violations are not failures, so they must stay expected.
fn is_kept(kind: &Kind, found: &Finding) -> bool {
    matches!(kind, Kind::Expect(Expectation::Violated(..))) || kind.to_string() == found.check
}

/// The shrinker replays a run up to its hit, so a hit comes just before a panic that ends the run.
fn hit_of(found: &Finding, steps: u64) -> Hit {
    let time_us = found.time_us.saturating_sub((found.detector == Detector::Panic).into());
    Hit { time_us, steps }
}

/// How much a person has to read, in lines.
fn length(text: &str) -> usize {
    let weight = |line: &str| match line.split_whitespace().next() {
        Some("chaos") => CHAOS_LINES,
        word => usize::from(word.is_some()),
    };
    text.lines().map(weight).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chaos_line_counts_as_several_lines() {
        assert_eq!(length("nodes 1\n\nchaos intensity=5\n"), 1 + CHAOS_LINES);
    }
}
