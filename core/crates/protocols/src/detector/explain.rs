//! Explains from the trace how one member came to a wrong belief about another.

use super::declare::{Event, Invariant};
use super::message::Kind;
use crate::common::explain::evidence::{events_before, time};
use crate::kit::TraceEventKind::{Crash, Exit, Kill, Pause, Receive, Suspend, Wipe};
use crate::kit::*;
use alloc::format;

/// The events before a violation, the member that holds the belief, and the member it is about.
struct Case<'a> {
    before: &'a [TraceEvent],
    observer: NodeId,
    subject: NodeId,
}

pub(super) fn explain(violation: &Violation, trace: &[TraceEvent]) -> Option<Cause> {
    let &[observer, subject] = &violation.nodes[..] else { return None };
    let case = Case { before: events_before(violation, trace), observer, subject };
    let (sentence, time_us) = match Invariant::at(violation.check)? {
        Invariant::Completeness => case.missed_crash(),
        Invariant::Accuracy => case.false_suspicion(),
        Invariant::Confirmed => case.unrefuted_suspicion(),
        Invariant::SuspectedFirst => case.outdated_suspicion(),
        Invariant::NoResurrection => case.revival(),
        Invariant::Majority => case.too_few_votes(),
        _ => None,
    }?;
    Some(Cause { sentence, time_us: Some(time_us), arrows: Vec::new() })
}

impl Case<'_> {
    fn names(&self) -> (String, String) {
        (server_name(self.observer), server_name(self.subject))
    }

    fn last_at(&self, node: NodeId, is: impl Fn(&TraceEvent) -> bool) -> Option<&TraceEvent> {
        self.before.iter().rfind(|it| it.node == node && is(it))
    }

    /// The observer's latest event of this kind about the subject.
    fn last(&self, kind: Event) -> Option<&TraceEvent> {
        self.last_at(self.observer, |it| Event::of(it) == Some(kind) && it.peer == self.subject)
    }

    /// The latest message that reset the observer's timeout. A ping does not.
    fn last_heard(&self) -> Option<&TraceEvent> {
        self.last_at(self.observer, |it| {
            it.what == Receive && it.peer == self.subject && it.sub != Kind::Ping.index()
        })
    }

    fn missed_crash(&self) -> Option<(String, u64)> {
        let (observer, subject) = self.names();
        let end = self.last_at(self.subject, |it| matches!(it.what, Crash | Kill | Wipe | Exit))?;
        let heard = self.last_heard().filter(|it| it.time_us > end.time_us)?;
        let sentence = format!(
            "{subject} went down at {}, but one of its messages reached {observer} as late as {} \
             and reset the timeout.",
            time(end),
            time(heard)
        );
        Some((sentence, end.time_us))
    }

    fn false_suspicion(&self) -> Option<(String, u64)> {
        let (observer, subject) = self.names();
        let Some(heard) = self.last_heard() else {
            return Some((format!("{observer} has not heard from {subject} at all."), 0));
        };
        let pause = self.last_at(self.observer, |it| matches!(it.what, Pause | Suspend));
        let reason = match pause.filter(|it| it.time_us >= heard.time_us) {
            Some(pause) => {
                format!("{observer} was then paused at {}, and handled no messages", time(pause))
            }
            None => "Silence looks the same whether a member has crashed or its messages are lost \
                     or late"
                .to_string(),
        };
        let sentence =
            format!("{observer} last heard from {subject} at {}. {reason}.", time(heard));
        Some((sentence, heard.time_us))
    }

    fn unrefuted_suspicion(&self) -> Option<(String, u64)> {
        let (observer, subject) = self.names();
        let suspicion = self.last(Event::Suspect)?;
        let sentence = format!(
            "{observer} began to suspect {subject} at {}, and no refutation reached it in time.",
            time(suspicion)
        );
        Some((sentence, suspicion.time_us))
    }

    fn outdated_suspicion(&self) -> Option<(String, u64)> {
        let (observer, subject) = self.names();
        let (suspicion, alive) = (self.last(Event::Suspect)?, self.last(Event::Alive)?);
        let sentence = format!(
            "{observer} suspected incarnation {} of {subject} at {}. It learned of incarnation {} \
             at {}, but did not cancel the timer for the old suspicion.",
            suspicion.b,
            time(suspicion),
            alive.b,
            time(alive)
        );
        Some((sentence, suspicion.time_us))
    }

    fn revival(&self) -> Option<(String, u64)> {
        let (observer, subject) = self.names();
        let verdict = self.last(Event::Dead)?;
        let receipt = self.last_at(self.observer, |it| it.what == Receive)?;
        let send = self.before.get(receipt.cause as usize)?;
        let sentence = format!(
            "{observer} declared {subject} dead at {}, and then accepted a suspicion that {} had \
             sent at {}.",
            time(verdict),
            server_name(send.node),
            time(send)
        );
        Some((sentence, send.time_us))
    }

    fn too_few_votes(&self) -> Option<(String, u64)> {
        let (_, subject) = self.names();
        let is_vote =
            |it: &&TraceEvent| Event::of(it) == Some(Event::Silent) && it.peer == self.subject;
        let first = self.before.iter().find(is_vote)?;
        let sentence = format!(
            "{} found {subject} silent at {}, but no more than half of the members have done so. \
             The rest could reach a conflicting verdict at the same time.",
            server_name(first.node),
            time(first)
        );
        Some((sentence, first.time_us))
    }
}

#[cfg(test)]
mod tests {
    use crate::testing::play;

    #[test]
    fn each_violation_is_traced_to_its_cause() {
        let late = "protocol detector\nlatency 30ms\ndelay n3->n1 heartbeat #12 by 950ms\n\
                    at 1s crash n3\nend 2s";
        for (scenario, expected) in [
            (late, "n3 went down at 1.000 s, but one of its messages reached n1"),
            (include_str!("scenarios/not-dead.hb"), "n3 last heard from n1 at 0.4"),
            (include_str!("scenarios/refuted.hb"), "n3 was then paused at 0.500 s"),
            (include_str!("scenarios/no-refutation.hb"), "n1 began to suspect n3 at 0.692"),
            (include_str!("scenarios/suspicion-of-anyone.hb"), "learned of incarnation 2 at 0.931"),
            (include_str!("scenarios/suspect-revives.hb"), "a suspicion that n2 had sent at 1.26"),
            (include_str!("scenarios/half-decides.hb"), "n2 found n3 silent at 0.683"),
        ] {
            let run = play(scenario);
            let violation = run.violations().last().expect(expected);
            let cause = run.world().members.explain(violation, run.events(), run.names());
            assert!(cause.sentence.contains(expected), "{cause:?}");
        }
    }
}
