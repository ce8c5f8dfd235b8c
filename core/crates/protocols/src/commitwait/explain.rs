//! Explains why timestamps or reads contradict real time.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause, rule_only};
use crate::kit::*;
use alloc::format;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let Some(&node) = violation.nodes.first() else { return Cause::default() };
    let run = PriorEvents::new(violation, trace, names);
    let earlier = |mark, did: &str| {
        let event = run.last(|it| Event::of(it) == Some(mark) && it.time_us < violation.time_us)?;
        Some(run.fact(event, &format!("{did} timestamp {} ms", f64::from(event.b) / 1_000.0)))
    };
    let read = || earlier(Event::Serve, "answered a read at");
    let commit = || earlier(Event::Commit, "committed");
    match Invariant::at(violation.check) {
        Some(Invariant::RealTime) => cause(
            commit().or_else(read),
            "A timestamp must be at least the true time when chosen, and have passed by the reply.",
        ),
        Some(Invariant::Snapshot) => {
            cause(read(), "A read must reflect all writes up to its timestamp, and no others.")
        }
        Some(Invariant::Clock) => cause(
            run.clock_change(|it| it.node == node),
            "Commit wait is correct only while every clock stays within the bound.",
        ),
        Some(Invariant::Monotonic) => cause(
            run.restart(node),
            "Its clock may have gone back, so a server must recover its highest timestamp from \
             disk.",
        ),
        Some(Invariant::Durability) => {
            cause(commit(), "A reply must wait until the write is really on disk.")
        }
        Some(Invariant::Once) => rule_only(
            "The request reached the server twice. A server must recognize a retry and repeat its \
             first reply.",
        ),
        _ => Cause::default(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn names_the_event_behind_a_violation() {
        let run = crate::testing::play(include_str!("scenarios/no-commit-wait.hb"));
        let (_, cause) = run.violation().expect("a violation");
        assert!(
            cause.sentence.starts_with("At 0.0015 s, n1 committed timestamp 8.5 ms."),
            "{cause:?}"
        );
    }
}
