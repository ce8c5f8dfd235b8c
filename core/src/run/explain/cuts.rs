//! Finds the cuts of a run: for each snapshot that a protocol takes, the event at which each server
//! recorded its state. The protocol marks that with a `declare::CUT` event whose index is the
//! snapshot's number. Consistency is judged from the trace alone, whatever the protocol believes.

use crate::declare;
use crate::process::NodeId;
use crate::run::Run;
use crate::world::{EventId, TraceEvent, TraceEventKind};
use alloc::vec::Vec;
use litemap::LiteMap;

/// One snapshot, as a line through the space-time diagram. A node's events up to and including the
/// one at which it recorded are before the cut, and the rest are after it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Cut {
    /// The snapshot's number.
    pub number: u64,
    /// Each node's ID and the event at which it recorded, in order of time. If a node records
    /// twice, the first time counts.
    pub events: Vec<(u16, EventId)>,
    /// Whether every server has recorded.
    pub complete: bool,
    /// The messages that make the cut inconsistent, because they are sent after it and delivered
    /// before it, as (send event, delivery event). Only nodes that have recorded count.
    pub backwards: Vec<(EventId, EventId)>,
    /// The messages in flight across the cut, as (send event, delivery event). A message is listed
    /// only once it has been delivered.
    pub across: Vec<(EventId, EventId)>,
}

impl Cut {
    /// Whether no message is sent after the cut and received before it (Chandy and Lamport 1985,
    /// §2; Mattern 1989). If so, some run with the same messages passes through this state.
    pub fn is_consistent(&self) -> bool {
        self.backwards.is_empty()
    }

    /// The event at which a node recorded.
    fn recorded_at(&self, node: u16) -> Option<EventId> {
        self.events.iter().find(|(known, _)| *known == node).map(|(_, event)| *event)
    }

    /// Records a message that crosses the cut, if both of its nodes have recorded.
    fn classify(&mut self, send: (EventId, &TraceEvent), receive: (EventId, &TraceEvent)) {
        let (Some(from), Some(to)) =
            (self.recorded_at(send.1.node.0), self.recorded_at(receive.1.node.0))
        else {
            return;
        };
        match (send.0 <= from, receive.0 <= to) {
            (false, true) => self.backwards.push((send.0, receive.0)),
            (true, false) => self.across.push((send.0, receive.0)),
            _ => {}
        }
    }
}

impl Run {
    /// The snapshots' cuts up to the cursor, in the order in which they began. It is empty unless
    /// the protocol declares a `declare::CUT` event.
    ///
    /// A message is in flight from its sender's `declare::CUT_SEND` event to its receiver's
    /// `declare::CUT_RECEIVE` event. So one that the receiver buffers behind an earlier message is
    /// still in flight, and markers do not count.
    ///
    /// The cuts give their events as positions in [`events`](Run::events).
    pub fn cuts(&self) -> Vec<Cut> {
        let events = self.events();
        let declared = self.declaration().events;
        let marks = (0..)
            .zip(events)
            .filter(|(_, event): &(EventId, _)| event.what == TraceEventKind::Mark);
        let named = marks.filter_map(|(id, event)| {
            Some((id, event, declared.get(usize::from(event.sub))?.name))
        });
        let (mut cuts, mut taken) = (Vec::<Cut>::new(), Vec::new());
        let mut leaves: LiteMap<(NodeId, NodeId, u32), EventId> = LiteMap::new();
        for (id, event, name) in named {
            match name {
                declare::CUT => record_state(&mut cuts, id, event),
                declare::CUT_SEND => {
                    leaves.insert((event.node, event.peer, event.b), id);
                }
                declare::CUT_RECEIVE => taken.push((id, event)),
                _ => {}
            }
        }
        for (id, event) in taken {
            let Some(&left) = leaves.get(&(event.peer, event.node, event.b)) else { continue };
            let (send, receive) = ((left, &events[left as usize]), (id, event));
            cuts.iter_mut().for_each(|cut| cut.classify(send, receive));
        }
        let servers = usize::from(self.world().kernel.servers);
        cuts.iter_mut().for_each(|cut| cut.complete = cut.events.len() == servers);
        cuts
    }
}

/// Adds the event at which a node recorded its state to that snapshot's cut.
fn record_state(cuts: &mut Vec<Cut>, id: EventId, event: &TraceEvent) {
    let number = u64::from(event.b);
    let index = cuts.iter().position(|cut| cut.number == number).unwrap_or(cuts.len());
    if index == cuts.len() {
        cuts.push(Cut { number, ..Cut::default() });
    }
    if cuts[index].recorded_at(event.node.0).is_none() {
        cuts[index].events.push((event.node.0, id));
    }
}
