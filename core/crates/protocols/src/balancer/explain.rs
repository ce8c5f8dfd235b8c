//! The answers to "Why?": the event that led to a violation, and the rule that applies.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let last = |kind: Event, did: &str| prior.latest(kind, did);
    let went_down = || {
        let is_down = |it: &TraceEvent| {
            let is_fatal = matches!(it.what, TraceEventKind::Crash | TraceEventKind::Kill);
            is_fatal && violation.nodes.contains(&it.node)
        };
        prior.last(is_down).map(|event| prior.fact(event, "went down"))
    };
    let (fact, rule) = match Invariant::at(violation.check) {
        Some(Invariant::Conservation) => (
            last(Event::Drain, "took it out of service"),
            "A server must finish its requests before it stops.",
        ),
        Some(Invariant::Ejection) => {
            (went_down(), "A balancer must stop using a server that fails its probes.")
        }
        Some(Invariant::FailOpen) => (
            last(Event::Eject, "ejected its last server"),
            "When most probes fail, it is better to use all servers than none.",
        ),
        Some(Invariant::NoHerd) => (
            None,
            "A load report gets old, so a balancer must add the requests that it has sent since.",
        ),
        Some(Invariant::NoSinkhole) => (
            None,
            "A server that fails at once looks idle, unless its recent errors count as load.",
        ),
        Some(Invariant::Available) => (
            last(Event::Start, "began to start up"),
            "A server must not report that it is ready before it accepts requests.",
        ),
        Some(Invariant::Surge) => {
            (None, "Beyond the surge, a new server may start only after an old one has stopped.")
        }
        Some(Invariant::OneVersion) => {
            (went_down(), "A server that cannot be updated must be taken out of service.")
        }
        Some(Invariant::Stable) => (
            last(Event::ScaleOut, "scaled out"),
            "Scaling in must wait until the load has been low for the whole window.",
        ),
        Some(Invariant::ColdStart) => (
            None,
            "A service may scale to zero only if something holds its requests until it is back.",
        ),
        Some(Invariant::Assertions) | None => return Cause::default(),
    };
    cause(fact, rule)
}
