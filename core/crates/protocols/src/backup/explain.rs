//! Explains a violation from the trace: the failover that preceded it, and the rule that it broke.

use super::declare::{Event, Invariant};
use crate::common::explain::evidence::{PriorEvents, rule_only, since, time};
use crate::kit::*;
use alloc::format;

pub fn explain(violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
    let prior = PriorEvents::new(violation, trace, names);
    let lesson = match Invariant::at(violation.check) {
        Some(Invariant::OnePrimary) => {
            "Taking over needs no quorum, so nothing ensures that the other primary has stopped."
        }
        Some(Invariant::Survives) => {
            "A write survives a failover only if the primary waited for the backup that takes over."
        }
        Some(Invariant::LogMatching) => {
            "Two primaries wrote different entries at one index. Only epochs can tell a server \
             which entry to discard."
        }
        Some(Invariant::Epochs) => "An epoch identifies a primary only if it is never used twice.",
        Some(Invariant::Linearizable) => {
            "A read is only correct if the primary that answers it has applied exactly the \
             acknowledged writes, each of them once."
        }
        Some(Invariant::Durability) => {
            return rule_only(
                "The primary must wait until the entry is on its own disk and on as many backups \
                 as its mode requires. Otherwise a crash can lose an acknowledged write.",
            );
        }
        _ => return Cause::default(),
    };
    let is_takeover = |event: &TraceEvent| Event::of(event) == Some(Event::Leader);
    let failover =
        prior.split(is_takeover).filter(|(_, before)| before.last(is_takeover).is_some());
    let Some((takeover, before)) = failover else { return rule_only(lesson) };

    let acknowledged = prior.events.iter().find(|event| {
        Event::of(event) == Some(Event::Commit)
            && violation.index > 0
            && u64::from(event.b) >= violation.index
    });
    let acknowledgement = acknowledged.map_or_default(|it| {
        format!("{} acknowledged entry {} at {}. ", prior.name(it.node), violation.index, time(it))
    });
    let fault = before.events.iter().rev().find_map(|event| Some((event, fault_name(event)?)));
    let after = fault.map_or_default(|(it, name)| format!(", after {name} at {}", time(it)));
    let primary = prior.name(takeover.node);
    since(
        acknowledged.or(fault.map(|(event, _)| event)).unwrap_or(takeover),
        format!("{acknowledgement}{primary} took over at {}{after}. {lesson}", time(takeover)),
    )
}

fn fault_name(event: &TraceEvent) -> Option<&'static str> {
    match event.what {
        TraceEventKind::Crash | TraceEventKind::Kill => Some("a crash"),
        TraceEventKind::Pause | TraceEventKind::Suspend => Some("a pause"),
        TraceEventKind::Partition => Some("a partition"),
        TraceEventKind::Cut => Some("a link failure"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use crate::testing::explanations;

    #[test]
    fn a_lost_write_is_traced_to_the_failover() {
        let why = &explanations(include_str!("scenarios/failover-loses.hb"))[0];
        assert!(why.starts_with("n1 acknowledged entry 1 at 0.33"), "{why}");
        assert!(why.contains("n2 took over at 0.797 s, after a crash at 0.400 s."), "{why}");
    }

    #[test]
    fn the_first_election_is_not_called_a_failover() {
        let why = &explanations(include_str!("tests/bugs/apply-twice.hb"))[0];
        assert!(why.starts_with("A read is only correct"), "{why}");
    }
}
