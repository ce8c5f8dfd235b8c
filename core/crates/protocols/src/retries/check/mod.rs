//! The checks. They judge the steps that each node has taken against its own parameters.

mod amplification;
mod caller;
mod storm;

use super::declare::{Config, Invariant};
use super::{Node, Retries};
use crate::common::traffic::retry::Jitter;
use crate::common::traffic::service::{Defence, Outcome, Step};
use crate::kit::*;
use alloc::collections::BTreeMap;
use alloc::format;
use amplification::Amplification;
use caller::Caller;
use storm::Storms;

#[derive(Clone, Default)]
pub struct Invariants {
    callers: BTreeMap<NodeId, Caller>,
    amplification: Amplification,
    storms: Storms,
    examined: Examined,
}

/// What the checks need to know about the node whose step they judge, and where their results go.
struct Review<'a> {
    node: NodeId,
    config: &'a Config,
    kernel: &'a Kernel,
    examined: &'a mut Examined,
    found: &'a mut Findings,
}

impl Review<'_> {
    fn note(&mut self, check: Invariant) {
        self.examined.note(check.index());
    }

    fn report(&mut self, check: Invariant, what: &str) {
        let name = self.kernel.node(self.node).name;
        self.found.push(check.finding(self.node, format!("{name} {what}")));
    }

    fn is_client(&self) -> bool {
        self.kernel.is_client(self.node)
    }

    fn is_server(&self, node: NodeId) -> bool {
        node.0 < self.kernel.servers
    }
}

impl Checker<Node> for Invariants {
    fn new(_: u16) -> Self {
        Invariants::default()
    }

    fn ended(&mut self, node: NodeId, _: &Chunked<()>) {
        self.callers.entry(node).and_modify(Caller::restart);
        self.amplification.forget(node);
        self.storms.forget(node);
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        _: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let (config, log) = match process {
            Node::Member(member) => (&*member.config, &member.service.log),
            Node::Writers(writers) => (&*writers.config, &writers.log),
            Node::Row(_) => return,
        };
        let review = &mut Review { node, config, kernel, examined: &mut self.examined, found };
        if review.is_server(node) {
            log.iter().for_each(|step| judge_deadline(step, review));
        } else {
            let caller = self.callers.entry(node).or_default();
            log.iter().for_each(|step| caller.judge(step, review));
        }
        if kernel.services > 0 {
            self.amplification.judge(log, review);
        }
        if !config.is_contention {
            self.storms.judge(log, review);
        }
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.amplification.heap_size() + self.storms.heap_size()
    }
}

fn judge_deadline(step: &Step, review: &mut Review) {
    match *step {
        _ if review.config.deadlines == Defence::Off => {}
        Step::Finished { outcome: Outcome::Expired, .. } => review.note(Invariant::Deadline),
        Step::Started { waited_us, deadline_us, .. } => {
            review.note(Invariant::Deadline);
            if waited_us > deadline_us {
                let late = duration_text(waited_us - deadline_us);
                let what = format!("began a request {late} after its deadline.");
                review.report(Invariant::Deadline, &what);
            }
        }
        _ => {}
    }
}

/// Why the settings keep a check from examining anything.
fn why_off(view: &WorldView<Retries>, check: Invariant) -> Option<&'static str> {
    let callers = |has: fn(&Config) -> bool| {
        let mut callers = view.services().chain(view.clients()).peekable();
        callers.peek().is_some() && callers.all(|id| has(view.config_of(id)))
    };
    Some(match check {
        Invariant::Recovery
        | Invariant::Budget
        | Invariant::Deadline
        | Invariant::Amplification
            if view.config().is_contention =>
        {
            "it needs “set workload requests”"
        }
        Invariant::Budget if callers(|it| it.budget == Defence::Off) => {
            "there is no budget; use “set retry-budget on”"
        }
        Invariant::Deadline
            if view.servers().all(|id| view.config_of(id).deadlines == Defence::Off) =>
        {
            "the servers ignore deadlines; use “set deadlines on”"
        }
        Invariant::Amplification if view.services().next().is_none() => {
            "only one layer makes calls; use “set middle-layers 1”"
        }
        Invariant::Backoff | Invariant::Jitter
            if callers(|it| it.backoff.base_us.min(it.backoff.cap_us) == 0) =>
        {
            "the backoff is 0s"
        }
        Invariant::Jitter if callers(|it| it.backoff.jitter == Jitter::None) => {
            "there is no jitter; use “set jitter full”"
        }
        _ => return None,
    })
}

pub(super) fn judgement(view: &WorldView<Retries>, check: u8) -> Judgement {
    let (audit, Some(invariant)) = (view.checker(), Invariant::at(check)) else {
        return Judgement::Unreported;
    };
    if audit.examined.count(check) == 0
        && let Some(reason) = why_off(view, invariant)
    {
        return Judgement::not_judged(reason);
    }
    let too_few = |is_in_doubt: fn(&Caller) -> bool| {
        let (&id, _) = audit.callers.iter().find(|(_, caller)| is_in_doubt(caller))?;
        Some(format!("{} has made too few retries", view.name(id)))
    };
    let (doubt, singular, plural) = match invariant {
        Invariant::Recovery => (audit.storms.doubt(), "recovery", "recoveries from overload"),
        Invariant::Budget => (None, "retry or hedge", "retries or hedges"),
        Invariant::Deadline => (None, "request", "requests"),
        Invariant::Amplification => (
            audit.amplification.doubt(),
            "failed call of a middle layer",
            "failed calls of middle layers",
        ),
        Invariant::Backoff => (too_few(Caller::has_only_short_pauses), "pause", "pauses"),
        Invariant::Jitter => (too_few(Caller::has_only_round_pauses), "pause", "pauses"),
        Invariant::Assertions => return Judgement::Unreported,
    };
    doubt.map_or_else(|| audit.examined.judgement(check, singular, plural), Judgement::TooEarly)
}

pub(super) fn conclude(view: &WorldView<Retries>, check: u8) -> Result<Judgement, Finding> {
    let unreported = view.checker().amplification.violation(view.kernel());
    unreported.filter(|it| it.check == check).map_or_else(|| Ok(judgement(view, check)), Err)
}
