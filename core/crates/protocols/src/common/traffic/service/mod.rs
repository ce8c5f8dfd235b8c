//! A node that serves requests and calls other services. The protocols `retries`, `breaker` and
//! `shop` build all their clients and servers from it.
//!
//! A request becomes a *job*. The job waits for a worker, takes its service time, and then *calls*
//! its dependencies, holding the worker all the while. A call makes one or more *attempts*. A client
//! is a service whose jobs come from a load generator.
//!
//! A service sends nothing itself. Each handler leaves a log of [`Step`]s, from which its owner
//! sends the messages, and which tracing and the checks read.

mod calls;
mod jobs;
mod member;
mod message;
pub mod picture;
mod plan;
#[cfg(test)]
pub mod testing;

pub use member::{Member, State, Topology};
pub use message::{Kind, Origin, Outcome, Request, Rpc};
pub use plan::{ATTEMPTS_MAX, Defence, Dependency, Plan, Routing, Users};

use super::alarms::Alarms;
use super::breaker::Phase;
use super::load::Generator;
use super::pool::Pool;
use super::rate_limit::TokenBucket;
use crate::kit::*;
use alloc::collections::BTreeMap;
use calls::{Attempt, Call, Channel};
use jobs::Job;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// A user makes a request.
    Arrival,
    /// A service time, a timeout or a pause ends.
    Alarm,
    /// The service's owner has telemetry to send.
    Export,
}

/// Each holds the ID of a job, an attempt or a call.
#[derive(Clone, Copy, Debug)]
enum Alarm {
    Worked(u64),
    Timeout(u64),
    Retry(u64),
    Hedge(u64),
}

/// One of the nodes behind a dependency, as positions in the [`Plan`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Target {
    pub dependency: usize,
    pub place: usize,
}

/// Something that a service has done.
#[derive(Clone, Copy, Debug)]
pub enum Step {
    /// A request has arrived, or a user has made one.
    Arrived { job: u64, request: Request },
    /// A closed-loop client has left out a request that was due.
    Skipped,
    /// A worker begins a job.
    Started { job: u64, waited_us: u64, deadline_us: u64 },
    /// The reply goes to the caller. A client's own job has none.
    Finished { job: u64, caller: Option<NodeId>, request: Request, outcome: Outcome, took_us: u64 },
    /// An attempt goes out.
    Sent { job: u64, target: Target, to: NodeId, request: Request },
    /// An attempt has its reply, or has timed out.
    Ended { attempt: u64, target: Target, outcome: Outcome, took_us: u64 },
    /// A call will make another attempt after a pause.
    BackedOff { failures: u32, pause_us: u64 },
    /// A call will make another attempt now, while its first is still open.
    Hedged,
    /// The retry budget has just run out: it allowed the previous retry, but not this one.
    BudgetSpent,
    /// An open breaker has stopped an attempt.
    Blocked { target: Target },
    /// A call to this target has moved its breaker to another phase.
    Transition { target: Target, phase: Phase },
    /// A call has failed for good.
    CallFailed { job: u64 },
}

/// Totals since the process started.
#[derive(Clone, Copy, Debug, Default)]
pub struct Counts {
    pub requests: u64,
    /// Finished jobs, by [`Outcome`].
    pub outcomes: [u64; 8],
    pub failures_by_route: [u64; 2],
    pub retries: u64,
    pub late_replies: u64,
    pub cache_hits: u64,
}

#[derive(Clone, Debug)]
pub struct Service {
    pub plan: Plan,
    /// What the latest handler did.
    pub log: Vec<Step>,
    pub counts: Counts,
    generator: Option<Generator<Timer>>,
    bucket: TokenBucket,
    pool: Pool<u64>,
    jobs: BTreeMap<u64, Job>,
    calls: BTreeMap<u64, Call>,
    attempts: BTreeMap<u64, Attempt>,
    /// One for each of the plan's dependencies.
    channels: Vec<Channel>,
    alarms: Alarms<Timer, Alarm>,
    last_id: u64,
}

impl Service {
    pub fn start<P: Process<Timer = Timer>>(plan: Plan, cx: &mut Context<P>) -> Service {
        Service {
            log: Vec::new(),
            counts: Counts::default(),
            generator: plan.users.as_ref().map(|it| Generator::start(Timer::Arrival, it.load, cx)),
            bucket: TokenBucket::default(),
            pool: Pool::default(),
            jobs: BTreeMap::new(),
            calls: BTreeMap::new(),
            attempts: BTreeMap::new(),
            channels: plan.dependencies.iter().map(Channel::new).collect(),
            alarms: Alarms::new(Timer::Alarm),
            // A reply to an attempt from before a restart must not match a new attempt.
            last_id: cx.now_us() << 16,
            plan,
        }
    }

    pub fn reconfigure<P: Process<Timer = Timer>>(&mut self, plan: Plan, cx: &mut Context<P>) {
        self.log.clear();
        if let (Some(generator), Some(users)) = (&mut self.generator, &plan.users) {
            generator.reconfigure(users.load, cx);
        }
        self.channels.iter_mut().zip(&plan.dependencies).for_each(|(it, to)| it.reconfigure(to));
        self.plan = plan;
        self.start_jobs(cx);
    }

    pub fn receive<P: Process<Timer = Timer>>(
        &mut self,
        from: NodeId,
        rpc: &Rpc,
        cx: &mut Context<P>,
    ) {
        self.log.clear();
        match *rpc {
            Rpc::Request(request) => self.accept(Some(from), request, cx),
            Rpc::Reply { id, outcome, .. } => self.take_reply(id, outcome, cx),
        }
        self.start_jobs(cx);
    }

    pub fn wake<P: Process<Timer = Timer>>(&mut self, timer: Timer, cx: &mut Context<P>) {
        self.log.clear();
        if timer == Timer::Arrival {
            self.generate(cx);
        }
        while timer == Timer::Alarm
            && let Some(alarm) = self.alarms.take_due(cx)
        {
            match alarm {
                Alarm::Worked(job) => self.worked(job, cx),
                Alarm::Timeout(attempt) => self.end_attempt(attempt, Outcome::Timeout, cx),
                Alarm::Retry(call) => self.attempt(call, cx),
                Alarm::Hedge(call) => self.hedge(call, cx),
            }
        }
        self.start_jobs(cx);
    }

    /// When the next service time, timeout or pause ends. It is in the past if the node is behind.
    pub fn next_alarm_us(&self) -> Option<u64> {
        self.alarms.next_due_us()
    }

    fn next_id(&mut self) -> u64 {
        self.last_id += 1;
        self.last_id
    }

    pub fn heap_size(&self) -> usize {
        let entries = self.jobs.len() * size_of::<Job>()
            + self.calls.len() * size_of::<Call>()
            + self.attempts.len() * size_of::<Attempt>();
        let caches: usize = self.channels.iter().map(|it| it.cache.heap_size()).sum();
        entries * 3 / 2 + caches + self.pool.heap_size() + self.alarms.heap_size()
    }
}

impl Step {
    /// The message that this step sends, and its receiver.
    pub fn message(&self) -> Option<(NodeId, Rpc)> {
        match *self {
            Step::Sent { to, request, .. } => Some((to, Rpc::Request(request))),
            Step::Finished { caller, request, outcome, .. } => {
                Some((caller?, Rpc::Reply { id: request.id, outcome, value: 0 }))
            }
            _ => None,
        }
    }
}
