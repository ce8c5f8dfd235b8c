//! Recognises a metastable failure: retries keep servers overloaded that are fast enough for the new
//! requests alone. It judges the traffic of all nodes together, one period at a time.

use super::{Invariant, Review};
use crate::common::traffic::service::{Outcome, Step};
use crate::kit::*;
use alloc::collections::BTreeMap;
use alloc::format;

/// A period lasts whole seconds, until it has so many first attempts or so many seconds.
const PERIOD_ATTEMPTS: u64 = 20;
const PERIOD_SECONDS_MAX: u64 = 30;

/// What all nodes together did in some time.
#[derive(Clone, Copy, Default)]
struct Traffic {
    seconds: u64,
    /// The users' requests that began, succeeded and failed.
    requests: u64,
    successes: u64,
    failures: u64,
    /// The attempts that were sent to servers. With a fan-out, a request has many first attempts.
    first_attempts: u64,
    /// Hedges count too, and so does whatever a retry causes in a lower layer.
    retries: u64,
    /// The jobs that servers completed without an error.
    served: u64,
    /// The jobs that missed their deadline because they had waited in a queue.
    wasted: u64,
}

impl Traffic {
    fn is_substantial(&self, count: u64) -> bool {
        count * 2 >= self.first_attempts.max(PERIOD_ATTEMPTS)
    }

    fn is_storm(&self) -> bool {
        self.is_substantial(self.wasted.min(self.retries)) && self.successes * 10 <= self.requests
    }

    fn is_overloaded(&self) -> bool {
        self.is_substantial(self.wasted) || self.failures > self.successes
    }

    fn add(&mut self, more: &Traffic) {
        self.seconds += more.seconds;
        self.requests += more.requests;
        self.successes += more.successes;
        self.first_attempts += more.first_attempts;
        self.served += more.served;
        self.wasted += more.wasted;
    }
}

#[derive(Clone, Default)]
pub(super) struct Storms {
    second: u64,
    period: Traffic,
    /// The totals of the present storm's periods.
    storm: Traffic,
    is_overloaded: bool,
    /// The `recovery-time` of the client that took a step last.
    recovery_us: u64,
    /// For each job that a server works on, how long it waited in the queue.
    waits_us: BTreeMap<(NodeId, u64), u64>,
}

impl Storms {
    pub(super) fn judge(&mut self, log: &[Step], review: &mut Review) {
        if review.is_client() {
            self.recovery_us = review.config.recovery_us;
        }
        let second = review.kernel.now_us / secs(1);
        let elapsed = second - core::mem::replace(&mut self.second, second);
        if elapsed > 1 {
            // No node did anything for a whole second, so no storm was going on.
            (self.period, self.storm) = Default::default();
        } else if elapsed == 1 {
            self.period.seconds += 1;
            let Traffic { seconds, first_attempts, requests, .. } = self.period;
            if first_attempts.max(requests) >= PERIOD_ATTEMPTS || seconds >= PERIOD_SECONDS_MAX {
                self.end_period(review);
            }
        }
        log.iter().for_each(|step| self.count(step, review));
    }

    fn count(&mut self, step: &Step, review: &Review) {
        let period = &mut self.period;
        match *step {
            Step::Arrived { .. } if review.is_client() => period.requests += 1,
            Step::Finished { outcome, .. } if review.is_client() => {
                period.successes += u64::from(outcome.is_success());
                period.failures += u64::from(!outcome.is_success());
            }
            Step::Sent { to, request, .. } if review.is_server(to) => {
                period.first_attempts += u64::from(!request.is_retry());
                period.retries += u64::from(request.is_retry());
            }
            Step::Started { job, waited_us, .. } => {
                self.waits_us.insert((review.node, job), waited_us);
            }
            Step::Finished { job, request, outcome, took_us, .. } => {
                let Some(waited_us) = self.waits_us.remove(&(review.node, job)) else { return };
                // A deadline is nine tenths of the caller's timeout.
                let was_feasible = took_us - waited_us <= request.deadline_us / 9 * 10;
                period.served += u64::from(outcome == Outcome::Ok);
                period.wasted += u64::from(was_feasible && took_us > request.deadline_us);
            }
            _ => {}
        }
    }

    fn end_period(&mut self, review: &mut Review) {
        let period = core::mem::take(&mut self.period);
        if period.is_overloaded() {
            self.is_overloaded = true;
        } else if period.successes > 0 && core::mem::take(&mut self.is_overloaded) {
            review.note(Invariant::Recovery);
        }
        if !period.is_storm() {
            self.storm = Traffic::default();
            return;
        }
        self.storm.add(&period);
        let Traffic { seconds, requests, successes, first_attempts, served, wasted, .. } =
            self.storm;
        if secs(seconds) >= self.recovery_us && served >= first_attempts {
            let statement = format!(
                "In {seconds} s, {wasted} expired requests were served; {successes} of {requests} \
                 new ones succeeded."
            );
            review.found.push(Invariant::Recovery.finding(NodeId(0), statement).value(wasted));
        }
    }

    /// Why it is too early to say that every overload has ended.
    pub(super) fn doubt(&self) -> Option<String> {
        match self.storm.seconds {
            0 => self.is_overloaded.then(|| "most requests still fail or finish late".into()),
            seconds => Some(format!("a retry storm has lasted for {seconds} s")),
        }
    }

    /// A server has stopped, and its jobs with it.
    pub(super) fn forget(&mut self, node: NodeId) {
        self.waits_us.retain(|(server, _), _| *server != node);
    }

    pub(super) fn heap_size(&self) -> usize {
        self.waits_us.len() * 2 * size_of::<(NodeId, u64, u64)>()
    }
}
