//! The answers to "Why?": the event that led to a violation, and the rule that applies.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;

/// Events that can leave a step in effect, the most telling first.
const SUSPECTS: [(Event, &str, &str); 4] = [
    (
        Event::EmptyCompensation,
        "had nothing to undo",
        "A compensation that arrives first must bar its step.",
    ),
    (Event::Resume, "resumed the saga", "The log must name every step that may have been sent."),
    (Event::Timeout, "timed out", "A step that times out may have happened, so it must be undone."),
    (
        Event::Reject,
        "rejected its step",
        "Every step before one that can fail must be compensable.",
    ),
];

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let is = |kind: Event, it: &TraceEvent| {
        Event::of(it) == Some(kind) && violation.index == u64::from(it.b)
    };
    let last = |kind, did| prior.last(|it| is(kind, it)).map(|event| prior.fact(event, did));
    let is_undone_there =
        |it: &&TraceEvent| is(Event::Compensate, it) && violation.nodes.contains(&it.node);
    let is_repeated = prior.events.iter().filter(is_undone_there).nth(1).is_some();
    if violation.check == Invariant::Assertions.index() {
        return Cause::default();
    }
    if is_repeated {
        let rule = "A compensation can arrive more than once, so it must be idempotent.";
        return cause(last(Event::Resend, "resent a message"), rule);
    }
    let mut causes =
        SUSPECTS.iter().filter_map(|&(kind, did, rule)| Some((last(kind, did)?, rule)));
    causes.next().map_or_else(Cause::default, |(fact, rule)| cause(Some(fact), rule))
}
