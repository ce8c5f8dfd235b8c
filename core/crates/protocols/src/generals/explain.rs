//! Explains from the trace why one general attacked alone.

use super::declare::Event;
use super::message_name;
use crate::common::explain::evidence::{events_before, time};
use crate::kit::*;
use alloc::format;

pub(super) fn explain(
    violation: &Violation,
    trace: &[TraceEvent],
    names: &[String],
) -> Option<Cause> {
    let before = events_before(violation, trace);
    let last = |kind| before.iter().rfind(|it| Event::of(it) == Some(kind));
    let (attack, stay) = (last(Event::Attack)?, last(Event::Stay)?);
    let is_awaited = |sent: &TraceEvent| sent.peer == stay.node && sent.b == stay.b;
    let loss = before.iter().find(|it| {
        it.what == TraceEventKind::Lost && before.get(it.cause as usize).is_some_and(is_awaited)
    });
    let fate = loss.map(|it| format!(", which was lost at {}", time(it)));
    let sentence = format!(
        "{} attacked because it expected no more messages. {} stayed because it was still waiting \
         for {}{}.",
        names.get(attack.node.index())?,
        names.get(stay.node.index())?,
        message_name(stay.b.into()),
        fate.unwrap_or_default()
    );
    Some(Cause { sentence, time_us: loss.map(|it| it.time_us), arrows: Vec::new() })
}

#[cfg(test)]
mod tests {
    use crate::testing::play;

    #[test]
    fn the_lost_message_is_named() {
        let run = play(include_str!("scenarios/last-messenger.hb"));
        let (_, cause) = run.violation().expect("n2 attacks alone");
        assert!(cause.sentence.starts_with("n2 attacked because"), "{cause:?}");
        assert!(
            cause.sentence.contains("waiting for ack 3, which was lost at 0.216 s"),
            "{cause:?}"
        );
    }
}
