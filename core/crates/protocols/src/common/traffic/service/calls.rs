//! Calls to dependencies. A call passes the bulkhead, and each of its attempts passes the balancer
//! and the circuit breaker. After a failure, the retry policy decides whether another one follows.

use super::{Alarm, Dependency, Outcome, Request, Routing, Service, Step, Target, Timer};
use crate::common::traffic::alarms::AlarmId;
use crate::common::traffic::balance::{Candidate, Picker};
use crate::common::traffic::breaker::Breaker;
use crate::common::traffic::cache::{Bounds, Cache, Eviction};
use crate::common::traffic::retry::Budget;
use crate::kit::*;
use alloc::vec;

/// What a service remembers about one dependency.
#[derive(Clone, Debug)]
pub(super) struct Channel {
    /// The calls in progress, which the bulkhead limits.
    pub calls: usize,
    /// For each target, the attempts that have not ended.
    outstanding: Vec<u64>,
    pub breakers: Vec<Breaker>,
    picker: Picker,
    pub budget: Budget,
    is_throttled: bool,
    pub cache: Cache<u64, ()>,
}

impl Channel {
    pub fn new(dependency: &Dependency) -> Channel {
        Channel {
            calls: 0,
            outstanding: vec![0; dependency.targets.len()],
            breakers: vec![Breaker::default(); dependency.targets.len()],
            picker: Picker::default(),
            budget: Budget::default(),
            is_throttled: false,
            cache: Cache::new(cache_bounds(dependency)),
        }
    }

    pub fn reconfigure(&mut self, dependency: &Dependency) {
        self.cache.reconfigure(cache_bounds(dependency));
        if dependency.breaker.is_none() {
            self.breakers.fill(Breaker::default());
        }
    }
}

fn cache_bounds(dependency: &Dependency) -> Bounds {
    Bounds { capacity: dependency.cache_size.max(1), eviction: Eviction::Lru }
}

impl Dependency {
    /// The position of the breaker in front of a target.
    pub fn breaker_of(&self, place: usize) -> usize {
        if self.shares_breaker { 0 } else { place }
    }
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Call {
    job: u64,
    /// A balanced call ignores `target.place`, and picks a node for each attempt.
    target: Target,
    sent: u32,
    /// Its attempts that have not ended. Only a hedge makes it more than 1.
    in_flight: u32,
    pause_us: u64,
    hedge: Option<AlarmId>,
}

/// One attempt of a call. If it loses the race against a hedge, it outlives the call.
#[derive(Clone, Copy, Debug)]
pub(super) struct Attempt {
    call: u64,
    target: Target,
    sent_us: u64,
    timeout: Option<(u64, AlarmId)>,
    /// A breaker has permitted it, and will count its result.
    is_guarded: bool,
}

impl Service {
    pub(super) fn call<P: Process<Timer = Timer>>(
        &mut self,
        job: u64,
        dependency: usize,
        place: usize,
        cx: &mut Context<P>,
    ) {
        let Dependency { bulkhead, hedge_us, .. } = self.plan.dependencies[dependency];
        if bulkhead.is_some_and(|places| self.channels[dependency].calls >= places) {
            return self.call_ended(job, dependency, Outcome::BulkheadFull, cx);
        }
        self.channels[dependency].calls += 1;
        let (id, target) = (self.next_id(), Target { dependency, place });
        let hedge = hedge_us.map(|delay_us| self.alarms.set(delay_us, Alarm::Hedge(id), cx));
        self.calls.insert(id, Call { job, target, sent: 0, in_flight: 0, pause_us: 0, hedge });
        self.attempt(id, cx);
    }

    pub(super) fn hedge<P: Process<Timer = Timer>>(&mut self, id: u64, cx: &mut Context<P>) {
        if self.calls.get(&id).copied().is_some_and(|it| it.in_flight > 0 && self.may_retry(it)) {
            self.log.push(Step::Hedged);
            self.attempt(id, cx);
        }
    }

    pub(super) fn attempt<P: Process<Timer = Timer>>(&mut self, id: u64, cx: &mut Context<P>) {
        let Some(&call) = self.calls.get(&id) else { return };
        let Some(job) = self.jobs.get(&call.job) else { return };
        let (parent, now_us) = (job.request, cx.now_us());
        let left_us = if self.plan.honours_deadlines { job.time_left_us(now_us) } else { u64::MAX };
        if left_us == 0 {
            return self.end_call_unless_hedged(id, Outcome::Expired, cx);
        }
        let target = self.pick(call.target, cx);
        if !self.ask_breaker(target, now_us) {
            return self.end_call_unless_hedged(id, Outcome::BreakerOpen, cx);
        }
        let attempt = self.next_id();
        let dependency = &self.plan.dependencies[target.dependency];
        let timeout_us = dependency.timeout_us.map(|timeout_us| timeout_us.min(left_us));
        let timeout = timeout_us.map(|us| (us, self.alarms.set(us, Alarm::Timeout(attempt), cx)));
        let is_guarded = dependency.breaker.is_some();
        self.attempts
            .insert(attempt, Attempt { call: id, target, sent_us: now_us, timeout, is_guarded });
        self.calls.insert(id, Call { sent: call.sent + 1, in_flight: call.in_flight + 1, ..call });
        self.channels[target.dependency].outstanding[target.place] += 1;
        if call.sent > 0 {
            self.counts.retries += 1;
            cx.measure(Observation::Retry);
        }
        // A tenth of the time is kept back for the work itself and for the network.
        let deadline_us = timeout_us.unwrap_or(left_us) / 10 * 9;
        let lineage = parent.lineage << 4 | call.sent;
        let request = Request { id: attempt, lineage, deadline_us, ..parent };
        let to = dependency.targets[target.place];
        self.log.push(Step::Sent { job: call.job, target, to, request });
    }

    fn pick<P: Process>(&mut self, target: Target, cx: &mut Context<P>) -> Target {
        let Routing::Balanced(policy) = self.plan.dependencies[target.dependency].routing else {
            return target;
        };
        let Channel { outstanding, picker, .. } = &mut self.channels[target.dependency];
        let candidate = |(backend, &load)| Candidate { backend, weight: 1, load };
        let candidates: Vec<Candidate> = outstanding.iter().enumerate().map(candidate).collect();
        let place = picker.pick(policy, &candidates, &mut |most| cx.random(0, most));
        Target { place: place.unwrap_or(target.place), ..target }
    }

    fn ask_breaker(&mut self, target: Target, now_us: u64) -> bool {
        let Some(thresholds) = self.plan.dependencies[target.dependency].breaker else {
            return true;
        };
        let is_permitted = self.with_breaker(target, &mut |it| it.acquire(&thresholds, now_us));
        if !is_permitted {
            self.log.push(Step::Blocked { target });
        }
        is_permitted
    }

    /// Uses a target's breaker, and logs the transition that this may cause.
    fn with_breaker<T>(&mut self, target: Target, action: &mut dyn FnMut(&mut Breaker) -> T) -> T {
        let place = self.plan.dependencies[target.dependency].breaker_of(target.place);
        let breaker = &mut self.channels[target.dependency].breakers[place];
        let before = breaker.phase();
        let result = action(breaker);
        if breaker.phase() != before {
            self.log.push(Step::Transition { target, phase: breaker.phase() });
        }
        result
    }

    pub(super) fn take_reply<P: Process<Timer = Timer>>(
        &mut self,
        id: u64,
        outcome: Outcome,
        cx: &mut Context<P>,
    ) {
        // After a pause, a reply may be handled before a timer that is already due.
        let is_in_time = self.attempts.get(&id).is_some_and(|attempt| {
            attempt.timeout.is_none_or(|(us, _)| cx.now_us() - attempt.sent_us <= us)
        });
        self.counts.late_replies += u64::from(!is_in_time && outcome.is_success());
        self.end_attempt(id, if is_in_time { outcome } else { Outcome::Timeout }, cx);
    }

    pub(super) fn end_attempt<P: Process<Timer = Timer>>(
        &mut self,
        id: u64,
        outcome: Outcome,
        cx: &mut Context<P>,
    ) {
        let Some(attempt) = self.attempts.remove(&id) else { return };
        let (target, now_us) = (attempt.target, cx.now_us());
        let took_us = now_us - attempt.sent_us;
        attempt.timeout.and_then(|(_, alarm)| self.alarms.cancel(alarm));
        self.log.push(Step::Ended { attempt: id, target, outcome, took_us });
        let channel = &mut self.channels[target.dependency];
        channel.outstanding[target.place] -= 1;
        channel.budget.record(outcome.is_success());
        let Dependency { breaker, backoff, .. } = self.plan.dependencies[target.dependency];
        if let Some(thresholds) = breaker.filter(|_| attempt.is_guarded) {
            let failed = !outcome.is_success() || took_us > thresholds.slow_us;
            self.with_breaker(target, &mut |it| it.record(failed, &thresholds, now_us));
        }

        let Some(call) = self.calls.get_mut(&attempt.call) else { return };
        call.in_flight -= 1;
        let call = *call;
        if outcome.is_success() {
            self.end_call(attempt.call, outcome, cx);
        } else if call.in_flight == 0 && self.may_retry(call) {
            let pause_us = backoff.pause_us(call.sent, call.pause_us, cx);
            self.calls.insert(attempt.call, Call { pause_us, ..call });
            self.alarms.set(pause_us, Alarm::Retry(attempt.call), cx);
            self.log.push(Step::BackedOff { failures: call.sent, pause_us });
        } else {
            self.end_call_unless_hedged(attempt.call, outcome, cx);
        }
    }

    fn may_retry(&mut self, call: Call) -> bool {
        let dependency = &self.plan.dependencies[call.target.dependency];
        let channel = &mut self.channels[call.target.dependency];
        if call.sent >= dependency.attempts {
            return false;
        }
        let is_throttled = dependency.has_budget && !channel.budget.allows_retry();
        if !core::mem::replace(&mut channel.is_throttled, is_throttled) && is_throttled {
            self.log.push(Step::BudgetSpent);
        }
        !is_throttled
    }

    fn end_call_unless_hedged<P: Process<Timer = Timer>>(
        &mut self,
        id: u64,
        outcome: Outcome,
        cx: &mut Context<P>,
    ) {
        if self.calls.get(&id).is_some_and(|call| call.in_flight == 0) {
            self.end_call(id, outcome, cx);
        }
    }

    fn end_call<P: Process<Timer = Timer>>(
        &mut self,
        id: u64,
        outcome: Outcome,
        cx: &mut Context<P>,
    ) {
        let Some(Call { job, target, hedge, .. }) = self.calls.remove(&id) else { return };
        hedge.and_then(|alarm| self.alarms.cancel(alarm));
        let channel = &mut self.channels[target.dependency];
        channel.calls -= 1;
        let is_cached = self.plan.dependencies[target.dependency].cache_size > 0;
        if let Some(job) = self.jobs.get(&job).filter(|_| is_cached && outcome == Outcome::Ok) {
            channel.cache.insert(job.request.key, (), u64::MAX);
        }
        self.call_ended(job, target.dependency, outcome, cx);
    }

    /// Whether a reply to this attempt would still be of use.
    pub fn awaits(&self, attempt: u64) -> bool {
        self.attempts.get(&attempt).is_some_and(|it| self.calls.contains_key(&it.call))
    }
}
