//! Judges how long a web server's calls take, how many workers they hold, and what it replies when
//! one fails.

use super::{Invariant, Review};
use crate::common::traffic::picture::rounded;
use crate::common::traffic::service::{Outcome, Service, Step};
use crate::kit::*;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;

#[derive(Clone, Copy)]
struct Attempt {
    to: NodeId,
    sent_us: u64,
    /// The timeout that was configured when it was sent.
    timeout_us: u64,
}

/// The calls of one web server. All times are by its clock.
#[derive(Clone, Default)]
pub(super) struct Calls {
    open: BTreeMap<u64, Attempt>,
    /// When each open attempt must end, and its ID.
    deadlines: BTreeSet<(u64, u64)>,
    /// When the server's next alarm is due, as of its latest step.
    next_alarm_us: Option<u64>,
    /// For each dependency, the workers that wait for it.
    waiting: [usize; 3],
    /// The jobs in progress that lack the result of a call.
    incomplete: BTreeSet<u64>,
}

impl Calls {
    pub(super) fn judge(&mut self, service: &Service, review: &mut Review) {
        self.next_alarm_us = service.next_alarm_us();
        for step in &service.log {
            match *step {
                Step::Sent { target, to, request, .. } => {
                    let (sent_us, timeout_us) = (review.now_us, review.config.timeout_us);
                    self.open.insert(request.id, Attempt { to, sent_us, timeout_us });
                    self.deadlines.insert((sent_us + timeout_us, request.id));
                    self.waiting[target.dependency] += 1;
                    judge_isolation(self.waiting[target.dependency], to, review);
                }
                Step::Ended { attempt, target, outcome, took_us } => {
                    self.waiting[target.dependency] -= 1;
                    self.judge_duration(attempt, outcome, took_us, review);
                }
                Step::CallFailed { job } => drop(self.incomplete.insert(job)),
                Step::Finished { job, outcome, .. } if self.incomplete.remove(&job) => {
                    review.note(Invariant::Honesty);
                    if outcome == Outcome::Ok {
                        let what = "reported a page as complete, although a part of it is missing.";
                        review.report(Invariant::Honesty, what);
                    }
                }
                _ => {}
            }
        }
    }

    fn judge_duration(&mut self, id: u64, outcome: Outcome, took_us: u64, review: &mut Review) {
        let Some(Attempt { to, sent_us, timeout_us }) = self.open.remove(&id) else { return };
        self.deadlines.remove(&(sent_us + timeout_us, id));
        review.note(Invariant::Timeout);
        if outcome != Outcome::Timeout && took_us > timeout_us {
            let (took, timeout) = (rounded(took_us), duration_text(timeout_us));
            let what =
                format!("waited {took} for {}, with a timeout of {timeout}.", review.name(to));
            review.report(Invariant::Timeout, &what);
        }
    }

    /// Describes a call that is open after its timeout. A paused or slow server is excused while it
    /// has yet to handle an alarm that was due in time.
    pub(super) fn overdue(&self, now_us: u64, kernel: &Kernel) -> Option<String> {
        let &(deadline_us, id) = self.deadlines.first()?;
        if now_us <= deadline_us || self.next_alarm_us.is_some_and(|us| us <= deadline_us) {
            return None;
        }
        let attempt = self.open.get(&id)?;
        Some(format!(
            "is still waiting for {} after {}, with a timeout of {}.",
            kernel.node(attempt.to).name,
            rounded(now_us - attempt.sent_us),
            duration_text(attempt.timeout_us)
        ))
    }

    /// The most workers that wait for one dependency.
    pub(super) fn most_waiting(&self) -> usize {
        self.waiting.into_iter().max().unwrap_or(0)
    }

    pub(super) fn heap_size(&self) -> usize {
        self.open.len() * 2 * size_of::<(u64, Attempt)>()
    }
}

fn judge_isolation(waiting: usize, to: NodeId, review: &mut Review) {
    let config = review.config;
    if !config.isolates() {
        return;
    }
    review.note(Invariant::Isolation);
    if waiting >= config.workers {
        let (to, places) = (review.name(to), config.bulkhead);
        let what = format!(
            "has all {waiting} workers waiting for {to}, although the bulkhead allows {places}."
        );
        review.report(Invariant::Isolation, &what);
    }
}
