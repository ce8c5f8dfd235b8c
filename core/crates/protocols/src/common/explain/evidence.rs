//! Builds the answer to "Why?" from the events that led up to a violation.
//!
//! Most answers are one [`Fact`] and the rule that was broken, joined by [`cause`]. The page shows
//! the answer as a caption's second line, so the two together should fit in 140 characters.

use crate::kit::*;
use alloc::format;

/// Something that happened in the run.
pub(crate) struct Fact {
    time_us: u64,
    /// A clause such as "n1 restarted".
    clause: String,
}

/// The events that preceded a violation, with the nodes' names.
#[derive(Clone, Copy)]
pub(crate) struct PriorEvents<'a> {
    /// A prefix of the trace, so an event's position is also its ID.
    pub events: &'a [TraceEvent],
    names: &'a [String],
}

/// The trace up to a violation. It is cut by position and not by time, because later events of the
/// same instant cannot have caused the violation.
pub(crate) fn events_before<'a>(
    violation: &Violation,
    trace: &'a [TraceEvent],
) -> &'a [TraceEvent] {
    trace.get(..violation.event as usize).unwrap_or(trace)
}

impl<'a> PriorEvents<'a> {
    pub fn new(violation: &Violation, trace: &'a [TraceEvent], names: &'a [String]) -> Self {
        PriorEvents { events: events_before(violation, trace), names }
    }

    pub fn name(&self, node: NodeId) -> &'a str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }

    /// The latest event that matches.
    pub fn last(&self, matches: impl Fn(&TraceEvent) -> bool) -> Option<&'a TraceEvent> {
        self.events.iter().rfind(|event| matches(event))
    }

    /// The position of the latest event that matches, and that event.
    pub fn locate(&self, matches: impl Fn(&TraceEvent) -> bool) -> Option<(usize, &'a TraceEvent)> {
        self.events.iter().enumerate().rfind(|(_, event)| matches(event))
    }

    /// Only the events before a position.
    pub fn until(&self, position: usize) -> Self {
        PriorEvents { events: &self.events[..position], ..*self }
    }

    /// The latest event that matches, and everything before it.
    pub fn split(&self, matches: impl Fn(&TraceEvent) -> bool) -> Option<(&'a TraceEvent, Self)> {
        self.locate(matches).map(|(position, event)| (event, self.until(position)))
    }

    /// The event that directly caused this one.
    pub fn cause_of(&self, event: &TraceEvent) -> Option<&'a TraceEvent> {
        self.events.get(event.cause as usize)
    }

    /// States that the event's node did something, such as "restarted".
    pub fn fact(&self, event: &TraceEvent, did: &str) -> Fact {
        Fact { time_us: event.time_us, clause: format!("{} {did}", self.name(event.node)) }
    }

    /// States that a node did something, at the latest protocol event of this kind.
    pub fn latest(&self, kind: impl Declared<Row = EventKind>, did: &str) -> Option<Fact> {
        let event = self.last(|it| (it.what, it.sub) == (TraceEventKind::Mark, kind.position()))?;
        Some(self.fact(event, did))
    }

    /// The latest restart of a node.
    pub fn restart(&self, node: NodeId) -> Option<Fact> {
        let event = self.last(|it| (it.what, it.node) == (TraceEventKind::Restart, node))?;
        Some(self.fact(event, "restarted"))
    }

    /// The latest step, slew or change of rate of a clock, among the events that match.
    pub fn clock_change(&self, matches: impl Fn(&TraceEvent) -> bool) -> Option<Fact> {
        use TraceEventKind::{Drift, Slew, Step};
        let event = self.last(|it| matches!(it.what, Step | Slew | Drift) && matches(it))?;
        let by = offset_text((u64::from(event.b) << 32 | u64::from(event.a)) as i64);
        let change = match event.what {
            Step => format!("jumped by {by}"),
            Slew => format!("began to slew by {by}"),
            _ => "changed its rate".to_string(),
        };
        let clause = format!("{}'s clock {change}", self.name(event.node));
        Some(Fact { time_us: event.time_us, clause })
    }
}

/// An instant as the playground's clock shows it: "1.250 s". In the first 10 ms, where that would
/// be too coarse, it has as many more digits as it needs: "0.0015 s".
pub(crate) fn time_text(time_us: u64) -> String {
    if time_us < 10_000 && !time_us.is_multiple_of(1_000) {
        return format!("0.{} s", format!("{time_us:06}").trim_end_matches('0'));
    }
    format!("{}.{:03} s", time_us / 1_000_000, time_us / 1_000 % 1_000)
}

/// When an event happened.
pub(crate) fn time(event: &TraceEvent) -> String {
    time_text(event.time_us)
}

/// The fact, if the run has one, followed by the rule.
pub(crate) fn cause(fact: Option<Fact>, rule: &str) -> Cause {
    let Some(Fact { time_us, clause }) = fact else { return rule_only(rule) };
    let when = if time_us == 0 { "the start".to_string() } else { time_text(time_us) };
    let sentence = format!("At {when}, {clause}. {rule}");
    Cause { sentence, time_us: Some(time_us), ..Cause::default() }
}

/// An explanation that begins at an event, which the reader can jump to.
pub(crate) fn since(event: &TraceEvent, sentence: String) -> Cause {
    Cause { sentence, time_us: Some(event.time_us), ..Cause::default() }
}

/// An explanation that only states the broken rule.
pub(crate) fn rule_only(rule: &str) -> Cause {
    Cause { sentence: rule.to_string(), ..Cause::default() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_read_as_on_the_clock_and_early_ones_keep_their_digits() {
        let times = [0, 500, 1_500, 3_000, 197_300, 1_250_999].map(time_text);
        assert_eq!(times, ["0.000 s", "0.0005 s", "0.0015 s", "0.003 s", "0.197 s", "1.250 s"]);
    }

    #[cfg(protocol = "bully")]
    #[test]
    fn later_events_of_the_same_instant_are_no_evidence() {
        let run = crate::testing::play("protocol bully\nnodes 2\nat 1s partition n1 | n2\nend 3s");
        let violation = &run.violations()[0];
        let mut trace = run.events()[..=violation.event as usize].to_vec();
        let last = trace[violation.event as usize];
        trace.push(TraceEvent { what: TraceEventKind::Restart, ..last });
        assert!(PriorEvents::new(violation, &trace, run.names()).restart(last.node).is_none());
    }
}
