//! What the pictures of services have in common.

use super::{Outcome, Request, Rpc, Service, Step, Target};
use crate::common::traffic::breaker::Breaker;
use crate::common::traffic::picture::{NEW, RETRY, with_lines};
use crate::kit::*;

/// A request that a service holds.
pub struct Held {
    pub caller: Option<NodeId>,
    pub request: Request,
    /// The dependency that it waits for.
    pub calling: Option<usize>,
}

impl Service {
    /// The queue and the workers, if it has any.
    pub fn queue(&self, label: String, chip: &dyn Fn(Held) -> Chip) -> Option<Queue> {
        let chip = |id: &u64| {
            let Some(job) = self.jobs.get(id) else { return Chip::default() };
            chip(Held { caller: job.caller, request: job.request, calling: job.calling })
        };
        Some(self.pool.row(label, self.plan.work.as_ref()?, chip))
    }

    /// The steps of the latest handler, if `events` came from a handler. After any other event, the
    /// log is left over from an earlier step.
    pub fn steps(&self, events: &[TraceEvent]) -> &[Step] {
        let is_handler =
            |it: &TraceEvent| matches!(it.what, TraceEventKind::Receive | TraceEventKind::Timer);
        if events.iter().any(is_handler) { &self.log } else { &[] }
    }

    /// The breaker in front of a target, if there is one.
    pub fn breaker(&self, target: Target) -> Option<&Breaker> {
        let dependency = self.plan.dependencies.get(target.dependency)?;
        let breakers = &self.channels[target.dependency].breakers;
        dependency.breaker.and(breakers.get(dependency.breaker_of(target.place)))
    }

    /// Every node that it calls.
    pub fn targets(&self) -> impl Iterator<Item = Target> {
        let dependencies = self.plan.dependencies.iter().enumerate();
        dependencies.flat_map(|(dependency, it)| {
            (0..it.targets.len()).map(move |place| Target { dependency, place })
        })
    }

    /// The tokens in the first dependency's retry budget, if it has one.
    pub fn tokens(&self) -> Option<u8> {
        self.plan.dependencies.first()?.has_budget.then(|| self.channels[0].budget.tokens())
    }

    /// How many of its workers are busy, such as "3/4".
    pub fn busy_text(&self) -> String {
        let text = |workers| alloc::format!("{}/{workers}", self.pool.busy());
        self.plan.work.map(|work| text(work.workers)).unwrap_or_default()
    }
}

/// The label of a single message.
pub fn label(rpc: &Rpc) -> Chip {
    match rpc {
        Rpc::Request(request) if request.is_retry() => Chip::settled("retry").colour(RETRY),
        Rpc::Request(_) => Chip::settled("request").colour(NEW),
        Rpc::Reply { outcome: Outcome::Ok, .. } => Chip::outlined("ok"),
        Rpc::Reply { outcome, .. } => Chip::pending(outcome.word()),
    }
}

/// New requests, goodput and errors per second.
pub fn outcomes_plot(meter: &Meter, now_us: u64) -> Plot {
    let lines = [
        (Measure::Load, Chip::outlined("new").colour(NEW)),
        (Measure::Goodput, Chip::settled("goodput")),
        (Measure::Errors, Chip::pending("errors")),
    ];
    with_lines(Plot::new("Load", "requests per second"), meter, now_us, &lines)
}
