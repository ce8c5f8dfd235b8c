//! Finds what the answer to a client's operation had to wait for.

use crate::world::{EventId, TraceEvent, TraceEventKind as Kind};

/// The most events that are looked at for one answer.
const EVENTS_MAX: u32 = 10_000;

/// The critical path of a client operation: what its answer had to wait for, in sequence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Path {
    /// The number of message delays.
    pub messages: u32,
    /// The number of disk syncs.
    pub syncs: u32,
}

/// Follows causes back from an answer to its request, or to the client's last retry, among the events
/// that `event` finds. Where a server has waited for a timer, the path goes on from the latest input
/// at that server which follows from the request.
pub(in crate::run) fn critical_path(
    answer: EventId,
    event: impl Fn(EventId) -> Option<TraceEvent>,
) -> Option<Path> {
    let mut walk = Walk { answer: event(answer)?, event, budget: EVENTS_MAX };
    walk.back_from(answer, true)
}

struct Walk<F> {
    answer: TraceEvent,
    event: F,
    budget: u32,
}

impl<F: Fn(EventId) -> Option<TraceEvent>> Walk<F> {
    fn read(&mut self, id: EventId) -> Option<TraceEvent> {
        self.budget = self.budget.checked_sub(1)?;
        (self.event)(id)
    }

    /// Whether the client sends the operation in this event, for the first time or again.
    fn is_attempt(&self, event: &TraceEvent) -> bool {
        let is_request = event.what == Kind::Request && event.a == self.answer.a;
        event.node == self.answer.node && (is_request || event.what == Kind::Timer)
    }

    /// Until it has passed a timer, the path `is_direct`, and may also begin at another client's
    /// request, which has let the answer go.
    fn back_from(&mut self, mut id: EventId, is_direct: bool) -> Option<Path> {
        let mut path = Path { messages: 0, syncs: 0 };
        loop {
            let event = self.read(id)?;
            match event.what {
                _ if self.is_attempt(&event) => return Some(path),
                Kind::Request if event.node != self.answer.node => {
                    return is_direct.then_some(path);
                }
                Kind::Receive => path.messages += 1,
                Kind::Durable => path.syncs += 1,
                Kind::Timer if !is_direct => return None,
                Kind::Timer => {
                    let Path { messages, syncs } = self.before_timer(id, &event)?;
                    return Some(Path {
                        messages: path.messages + messages,
                        syncs: path.syncs + syncs,
                    });
                }
                _ => {}
            }
            id = event.cause;
        }
    }

    fn before_timer(&mut self, timer: EventId, fired: &TraceEvent) -> Option<Path> {
        for id in (0..timer).rev() {
            let event = self.read(id)?;
            if event.what == Kind::Request && self.is_attempt(&event) {
                break;
            } else if event.node == fired.node
                && matches!(event.what, Kind::Receive | Kind::Durable)
                && let Some(path) = self.back_from(id, false)
            {
                return Some(path);
            }
        }
        None
    }
}
