//! Judges a web server's breakers, by keeping its own account of the results that each has seen.

use super::{Config, Invariant, Review};
use crate::common::traffic::breaker::Phase;
use crate::common::traffic::picture::rounded;
use crate::common::traffic::service::{Defence, Service, Step, Target};
use crate::kit::*;
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::format;

/// What has happened at one breaker. A place is a target's position in its dependency.
#[derive(Clone, Default)]
struct Link {
    phase: Phase,
    /// When that phase began, by the server's clock.
    since_us: u64,
    /// How many calls have begun since then.
    sent: usize,
    /// The place of each result in the window, and whether it was a failure.
    window: VecDeque<(usize, bool)>,
    /// A bit for each place whose latest call failed.
    last_failed: u8,
    /// A bit for each place whose own results justify that the breaker is not closed.
    unhealthy: u8,
}

#[derive(Clone, Default)]
pub(super) struct Breakers {
    links: BTreeMap<Target, Link>,
    /// The open attempts that went through a breaker.
    guarded: BTreeSet<u64>,
}

impl Breakers {
    pub(super) fn judge(&mut self, service: &Service, review: &mut Review) {
        let is_on = review.config.breaker == Defence::On;
        if !is_on {
            self.links.clear();
        }
        for (position, step) in service.log.iter().enumerate() {
            let target = match *step {
                Step::Ended { attempt, .. } if !self.guarded.remove(&attempt) => continue,
                Step::Sent { target, .. }
                | Step::Ended { target, .. }
                | Step::Blocked { target }
                | Step::Transition { target, .. }
                    if is_on =>
                {
                    target
                }
                _ => continue,
            };
            let dependency = &service.plan.dependencies[target.dependency];
            let is_call = matches!(step, Step::Sent { .. } | Step::Blocked { .. });
            if is_call && dependency.targets.len() > 1 && self.cuts_off(target.dependency) {
                review.note(Invariant::Healthy);
            }
            let place = dependency.breaker_of(target.place);
            let link = self.links.entry(Target { place, ..target }).or_default();
            let to = service.plan.node(target);
            match *step {
                Step::Sent { request, .. } => {
                    self.guarded.insert(request.id);
                    link.judge_sent(to, review);
                }
                Step::Blocked { .. } => link.judge_blocked(target.place, to, review),
                Step::Ended { outcome, took_us, .. } => {
                    let failed = !outcome.is_success() || took_us > review.config.slow_us;
                    link.record(target.place, failed, review.config);
                    let next = service.log.get(position + 1);
                    link.judge_result(matches!(next, Some(Step::Transition { .. })), to, review);
                }
                Step::Transition { phase, .. } => {
                    link.judge_transition(phase, to, review);
                    link.enter(phase, review.config, review.now_us);
                }
                _ => {}
            }
        }
    }

    fn cuts_off(&self, dependency: usize) -> bool {
        self.links.iter().any(|(at, it)| at.dependency == dependency && it.phase != Phase::Closed)
    }

    pub(super) fn heap_size(&self) -> usize {
        let results: usize = self.links.values().map(|link| link.window.len()).sum();
        results * size_of::<(usize, bool)>() + self.guarded.len() * 2 * size_of::<u64>()
    }
}

impl Link {
    fn note_call(&self, review: &mut Review) {
        match self.phase {
            Phase::Closed => {}
            Phase::Open => review.note(Invariant::Open),
            Phase::HalfOpen => review.note(Invariant::Probes),
        }
    }

    fn judge_sent(&mut self, to: NodeId, review: &mut Review) {
        self.note_call(review);
        self.sent += 1;
        let (sent, allowed) = (self.sent, review.config.probes);
        if self.phase == Phase::Open {
            let what = format!("called {} through an open breaker.", review.name(to));
            review.report(Invariant::Open, &what);
        } else if self.phase == Phase::HalfOpen && sent > allowed {
            let to = review.name(to);
            let what = format!("sent {sent} probes to {to}, but {allowed} are allowed.");
            review.report(Invariant::Probes, &what);
        }
    }

    fn judge_blocked(&self, place: usize, to: NodeId, review: &mut Review) {
        self.note_call(review);
        if self.unhealthy & (1 << place) == 0 {
            let what = format!("refused to call {}, which is not failing.", review.name(to));
            review.report(Invariant::Healthy, &what);
        }
    }

    fn window_size(&self, config: &Config) -> usize {
        if self.phase == Phase::HalfOpen { config.probes } else { config.window }
    }

    fn record(&mut self, place: usize, failed: bool, config: &Config) {
        self.last_failed = self.last_failed & !(1 << place) | u8::from(failed) << place;
        if self.phase != Phase::Open {
            self.window.push_back((place, failed));
            self.window.drain(..self.window.len().saturating_sub(self.window_size(config)));
        }
    }

    /// The failures and the results in the window, of one place or of all.
    fn failures_of_calls(&self, only: Option<usize>) -> (usize, usize) {
        let results = self.window.iter().filter(|(place, _)| only.is_none_or(|it| it == *place));
        results.fold((0, 0), |(failures, calls), it| (failures + usize::from(it.1), calls + 1))
    }

    fn needed(&self, config: &Config) -> usize {
        config.minimum.min(self.window_size(config))
    }

    /// The phase that the window calls for.
    fn due_phase(&self, config: &Config) -> Phase {
        let (failures, calls) = self.failures_of_calls(None);
        if self.phase == Phase::Open || calls < self.needed(config) {
            self.phase
        } else if failures * 100 >= calls * config.failure_percent {
            Phase::Open
        } else {
            Phase::Closed
        }
    }

    fn judge_result(&self, has_moved: bool, to: NodeId, review: &mut Review) {
        review.note(Invariant::Transitions);
        if !has_moved && self.due_phase(review.config) != self.phase {
            let (failures, calls) = self.failures_of_calls(None);
            let (to, phase) = (review.name(to), self.phase.word());
            let what = format!(
                "left the breaker for {to} {phase} after {failures} of {calls} calls failed."
            );
            review.report(Invariant::Transitions, &what);
        }
    }

    fn judge_transition(&self, phase: Phase, to: NodeId, review: &mut Review) {
        let (config, (failures, calls)) = (review.config, self.failures_of_calls(None));
        let (waited_us, needed) = (review.now_us - self.since_us, self.needed(config));
        let (check, why) = match (self.phase, phase) {
            (Phase::Open, Phase::HalfOpen) => {
                review.note(Invariant::Open);
                if waited_us >= config.open_us {
                    return;
                }
                let (waited, wait) = (rounded(waited_us), duration_text(config.open_us));
                (Invariant::Open, format!("after only {waited} of its {wait}, and called it"))
            }
            (from @ Phase::Open, _) | (from, Phase::HalfOpen) => {
                (Invariant::Transitions, format!("straight from {}", from.word()))
            }
            _ if self.due_phase(config) == phase => return,
            _ if calls < needed => (
                Invariant::Transitions,
                format!("after {calls} of the {needed} calls that it needs"),
            ),
            _ => (Invariant::Transitions, format!("after {failures} of {calls} calls failed")),
        };
        let what = format!("moved the breaker for {} to {} {why}.", review.name(to), phase.word());
        review.report(check, &what);
    }

    /// When a breaker opens, a target is unhealthy if its latest call failed, or if its own share of
    /// failures in the window reaches the threshold.
    fn enter(&mut self, phase: Phase, config: &Config, now_us: u64) {
        if phase == Phase::Open {
            let is_over_threshold = |&place: &usize| {
                let (failures, calls) = self.failures_of_calls(Some(place));
                calls > 0 && failures * 100 >= calls * config.failure_percent
            };
            let places = (0..u8::BITS as usize).filter(is_over_threshold);
            self.unhealthy = places.fold(self.last_failed, |bits, place| bits | 1 << place);
        } else if phase == Phase::Closed {
            self.unhealthy = 0;
        }
        (self.phase, self.since_us, self.sent) = (phase, now_us, 0);
        self.window.clear();
    }
}
