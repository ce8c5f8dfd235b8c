//! Answers a player's questions about causality: an event's causal past and future, and how two
//! events are ordered. It works on any trace, live or recorded, using `crate::stamps`.

use crate::declare::Declaration;
use crate::process::NodeId;
use crate::run::{Run, seconds};
use crate::stamps::{Relation, Stamps};
use crate::world::{EventId, NONE, TraceEvent, TraceEventKind};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

/// How two events are ordered by the happens-before relation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "lowercase"))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub enum Order {
    /// They belong to one step of one process.
    Same,
    /// The first happened before the second.
    Before,
    /// The second happened before the first.
    After,
    /// Neither can have caused the other.
    Concurrent,
}

/// How two events are ordered, and which messages connect them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Link {
    /// How the two events are related by happens-before.
    pub word: Order,
    /// The same in a sentence.
    pub sentence: String,
    /// The receive events on a shortest chain of messages from the earlier event to the later.
    pub receives: Vec<EventId>,
}

/// A trace, live or recorded, with what is needed to answer questions about causality.
pub struct Chronicle<'a> {
    /// The events, in order.
    pub events: &'a [TraceEvent],
    /// The names of the nodes.
    pub names: &'a [String],
    /// The protocol's declaration.
    pub declaration: &'static Declaration,
    /// The logical timestamps of all events.
    pub stamps: &'a Stamps,
}

impl Chronicle<'_> {
    /// The border of an event's causal past, as one ID for each node. That node's events with
    /// smaller IDs happened before the event or belong to its step.
    pub fn past_border(&self, of: EventId) -> Vec<EventId> {
        let past = self.anchor(of).and_then(|of| self.stamps.past(of));
        past.map_or(vec![0; self.names.len()], |past| {
            past.into_iter().map(|last| last.map_or_default(|last| last + 1)).collect()
        })
    }

    /// The border of an event's causal future, as one ID for each node. That node's events from
    /// this ID on happened after the event or belong to its step. `NONE` means that none did.
    pub fn future_border(&self, of: EventId) -> Vec<EventId> {
        let future = self.anchor(of).and_then(|of| self.stamps.future(of));
        future.map_or(vec![NONE; self.names.len()], |future| {
            future.into_iter().map(|first| first.unwrap_or(NONE)).collect()
        })
    }

    /// How two events are ordered. Returns `None` if either involves no process.
    pub fn link(&self, a: EventId, b: EventId) -> Option<Link> {
        let relation = self.stamps.relation(self.anchor(a)?, self.anchor(b)?)?;
        let (one, other) = (self.noun(a), self.noun(b));
        let through = |first: EventId, messages: usize| match messages {
            0 => format!("on the same node, {}", self.name_of(self.events[first as usize].node)),
            1 => "through 1 message".to_string(),
            many => format!("through {many} messages"),
        };
        let (word, sentence, hops) = match relation {
            Relation::Same if a == b => {
                (Order::Same, format!("{one} was chosen twice."), Vec::new())
            }
            Relation::Same => {
                (Order::Same, format!("{one} and {other} are part of the same step."), Vec::new())
            }
            Relation::Concurrent => {
                (Order::Concurrent, format!("{one} and {other} are concurrent."), Vec::new())
            }
            Relation::Before(hops) => {
                let through = through(a, hops.len());
                (Order::Before, format!("{one} happened before {other}, {through}."), hops)
            }
            Relation::After(hops) => {
                let through = through(b, hops.len());
                (Order::After, format!("{other} happened before {one}, {through}."), hops)
            }
        };
        Some(Link { word, sentence, receives: hops.iter().map(|hop| hop.receive).collect() })
    }

    /// An event as a noun phrase: "n1's send of append #4 at 1.131 s".
    fn noun(&self, id: EventId) -> String {
        let event = &self.events[id as usize];
        let declaration = self.declaration;
        let node = self.name_of(event.node);
        let kind =
            || declaration.messages.get(usize::from(event.sub)).map_or("?", |kind| kind.name);
        let what = match event.what {
            TraceEventKind::Send => format!("send of {} #{}", kind(), event.c),
            TraceEventKind::Receive => format!("receipt of {} #{}", kind(), event.c),
            TraceEventKind::Timer => "timeout".to_string(),
            TraceEventKind::Durable => "sync".to_string(),
            TraceEventKind::Mark => {
                let mark = declaration.events.get(usize::from(event.sub));
                format!("“{}”", mark.map_or("?", |mark| mark.name))
            }
            what => what.word().to_string(),
        };
        format!("{node}'s {what} at {}", seconds(event.time_us))
    }

    /// The client operation that caused an event, found by following its direct causes. Operations
    /// are numbered in the order of their requests.
    pub fn operation_of(&self, event: EventId) -> Option<u32> {
        let mut at = self.events.get(event as usize)?;
        loop {
            if let Some(operation) = operation_at(at) {
                return Some(operation);
            }
            // A cause always has a smaller ID, so the loop ends.
            at = self.events.get(at.cause as usize)?;
        }
    }

    /// An operation's request event, followed by its answer or the client's giving up, if any.
    pub fn events_of(&self, operation: u32) -> Vec<EventId> {
        let found =
            self.events.iter().zip(0..).filter(|(event, _)| operation_at(event) == Some(operation));
        found.map(|(_, id)| id).collect()
    }

    fn anchor(&self, event: EventId) -> Option<EventId> {
        self.stamps.anchor(self.events, event)
    }

    fn name_of(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }
}

/// The client operation that an event begins or ends.
fn operation_at(event: &TraceEvent) -> Option<u32> {
    use TraceEventKind::{Answer, GiveUp, Request};
    matches!(event.what, Request | Answer | GiveUp).then_some(event.a)
}

#[doc(hidden)]
impl Run {
    fn chronicle<T>(&self, query: impl FnOnce(&Chronicle) -> T) -> T {
        query(&Chronicle {
            events: self.all_events(),
            names: self.names(),
            declaration: self.declaration(),
            stamps: &self.stamps(),
        })
    }

    /// The border of an event's causal past. See [`Chronicle::past_border`].
    pub fn past_border(&self, of: EventId) -> Vec<EventId> {
        let border = self.chronicle(|chronicle| chronicle.past_border(self.position_of(of)));
        border.into_iter().map(|position| self.id_at(position)).collect()
    }

    /// The border of an event's causal future. See [`Chronicle::future_border`].
    pub fn future_border(&self, of: EventId) -> Vec<EventId> {
        let border = self.chronicle(|chronicle| chronicle.future_border(self.position_of(of)));
        border.into_iter().map(|position| self.id_at(position)).collect()
    }

    /// The client operation that caused an event. See [`Chronicle::operation_of`].
    pub fn operation_of(&self, event: EventId) -> Option<u32> {
        self.chronicle(|chronicle| chronicle.operation_of(self.position_of(event)))
    }

    /// The events that begin and end a client operation. See [`Chronicle::events_of`].
    pub fn events_of(&self, operation: u32) -> Vec<EventId> {
        let events = self.trace.known(0..self.trace.len());
        events
            .filter(|(_, event)| operation_at(event) == Some(operation))
            .map(|(id, _)| id)
            .collect()
    }

    /// How two events are ordered, with a sentence that says so. See [`Chronicle::link`].
    pub fn link(&self, a: EventId, b: EventId) -> Option<Link> {
        let mut link = self.chronicle(|it| it.link(self.position_of(a), self.position_of(b)))?;
        link.receives.iter_mut().for_each(|receive| *receive = self.id_at(*receive));
        Some(link)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCENARIO: &str = "protocol raft\nnodes 3\nseed 4\nclient c1 every 50ms put x\nloss 10%\n\
                        at 200ms crash leader\nat 400ms restart all\nend 600ms\n";

    /// Only events that serve a request are attributed to it. Each operation has one request and at
    /// most one end.
    #[test]
    fn an_operation_and_its_messages_lead_to_each_other() {
        let text = "protocol raft\nnodes 3\nseed 4\nclient c1 every 50ms put x\nend 2s\n";
        let mut run = Run::new(text).unwrap();
        run.seek(2_000_000);
        let events = run.all_events();
        let mut attributed = 0;
        for (id, event) in (0..).zip(events) {
            let Some(operation) = run.operation_of(id) else { continue };
            let own = run.events_of(operation);
            assert!(own.len() <= 2 && own.first().is_some_and(|&request| request <= id), "{id}");
            assert_eq!(events[own[0] as usize].what, TraceEventKind::Request);
            attributed += usize::from(event.what == TraceEventKind::Send && event.node.index() < 3);
        }
        // Some messages of servers are attributed, but not those of elections.
        let sent =
            |event: &&TraceEvent| event.what == TraceEventKind::Send && event.node.index() < 3;
        assert!(attributed > 10 && attributed < events.iter().filter(sent).count(), "{attributed}");
    }

    /// Each message of a chain is sent by the node that received the previous one, and the borders
    /// of the past and future agree with the order.
    #[test]
    fn orders_chains_and_borders_agree() {
        let mut run = Run::new(SCENARIO).unwrap();
        run.seek(600_000);
        let events = run.all_events();
        let count = events.len().min(700) as u32;
        let mut seen = [0; 3];
        for a in (0..count).step_by(3).filter(|&a| run.stamps().has(a)) {
            let (past, future) = (run.past_border(a), run.future_border(a));
            for b in (0..count).step_by(2).filter(|&b| run.stamps().has(b)) {
                let link = run.link(a, b).unwrap();
                let node = events[b as usize].node.index();
                let (before, after) = (b < past[node], b >= future[node]);
                let word = match (before, after) {
                    (true, true) => Order::Same,
                    (true, false) => Order::After,
                    (false, true) => Order::Before,
                    (false, false) => Order::Concurrent,
                };
                assert_eq!(link.word, word, "{a} {b}");
                seen[usize::from(!link.receives.is_empty())] += 1;
                seen[2] += usize::from(word == Order::Concurrent);
                let (first, last) = if word == Order::After { (b, a) } else { (a, b) };
                let mut at = events[first as usize].node;
                for &receive in &link.receives {
                    let send = events[receive as usize].cause;
                    assert_eq!(events[send as usize].node, at);
                    at = events[receive as usize].node;
                }
                let ends = word == Order::Concurrent || at == events[last as usize].node;
                assert!(ends, "{a} {b}");
            }
        }
        assert!(seen.iter().all(|&count| count > 100), "{seen:?}");
    }

    #[test]
    fn a_relation_is_described_in_a_sentence() {
        let mut run = Run::new(SCENARIO).unwrap();
        run.seek(600_000);
        let events = run.all_events();
        let receive =
            events.iter().position(|event| event.what == TraceEventKind::Receive).unwrap() as u32;
        let send = events[receive as usize].cause;
        let link = run.link(send, receive).unwrap();
        assert!(link.sentence.ends_with("through 1 message."), "{}", link.sentence);
        assert_eq!(link.receives, [receive]);
        let back = run.link(receive, send).unwrap();
        assert_eq!((back.word, &back.sentence), (Order::After, &link.sentence));
        assert_eq!(run.link(send, send).unwrap().word, Order::Same);
        assert_eq!(run.link(send, u32::MAX), None);
    }
}
