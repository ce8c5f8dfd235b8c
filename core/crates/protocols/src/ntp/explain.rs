//! Explains why a clock or a measurement is wrong.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, cause};
use crate::kit::*;
use alloc::format;

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let Some(&node) = violation.nodes.first() else { return Cause::default() };
    let run = PriorEvents::new(violation, trace, names);
    let sample = || {
        let event = run.last(|it| it.node == node && Event::of(it) == Some(Event::Sample))?;
        let (source, delay) = (run.name(event.peer), duration_text(event.a.into()));
        Some(run.fact(event, &format!("sampled {source} with a delay of {delay}")))
    };
    let earlier_change = || {
        run.clock_change(|it| {
            it.node == node && it.what != TraceEventKind::Slew && it.time_us < violation.time_us
        })
    };
    match Invariant::at(violation.check) {
        Some(Invariant::Offset) => cause(
            sample(),
            "The bound needs all four timestamps of one exchange, with no step in between.",
        ),
        Some(Invariant::Agreement) => cause(
            sample(),
            "A host must use each source's best sample, and follow the majority of sources.",
        ),
        Some(Invariant::RootDistance) => cause(
            sample(),
            "A host inherits its server's error, so each reply must state how large that can be.",
        ),
        Some(Invariant::Monotone) => cause(
            earlier_change(),
            "Stepping a fast clock back repeats times that it has already shown. Slewing does not.",
        ),
        Some(Invariant::Duration) => cause(
            earlier_change(),
            "Corrections move the wall clock, so only the monotonic clock can time a task.",
        ),
        _ => Cause::default(),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn names_the_event_behind_a_violation() {
        let run = crate::testing::play(include_str!("scenarios/task-by-wall-clock.hb"));
        let (_, cause) = run.violation().expect("a violation");
        assert!(cause.sentence.starts_with("At 0.140 s, n2's clock jumped by -1 s."), "{cause:?}");
    }
}
