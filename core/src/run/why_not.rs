//! What has not happened though somebody waits for it, and why, as the protocol reads it from the
//! state of all nodes at the cursor.

use super::Run;
use crate::declare::Family;
use crate::process::NodeId;
use crate::world::{Held, Operation, Question, Reason, TraceEvent, TraceEventKind, WhyNot};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// So many clients' operations are asked about: of each the one that has waited longest.
const CLIENTS: usize = 5;

impl Run {
    /// All that can be asked now; nothing if nobody waits for anything.
    pub fn why_not(&self) -> Vec<WhyNot> {
        let (kernel, members) = (&self.world.kernel, &self.world.members);
        let asked = |question: String, of: Question| {
            let because = members.why_not(kernel, self.events(), of);
            WhyNot { question, because }
        };
        let mut all = Vec::new();
        if let Some(word) = self.leading().filter(|_| !self.is_led()) {
            all.push(asked(format!("Why is there no {word}?"), Question::Leader));
        }
        let mut clients: Vec<NodeId> = Vec::new();
        for operation in members.history().iter().filter(|operation| self.is_awaited(operation)) {
            if clients.contains(&operation.id.client) || clients.len() == CLIENTS {
                continue;
            }
            clients.push(operation.id.client);
            let client = &self.names[operation.id.client.index()];
            let question = format!("Why has {client} had no answer to “{}”?", operation.request);
            all.push(asked(question, Question::Answer(operation.id)));
        }
        all.extend(members.waits(kernel, self.events()));
        // Of some protocols a state means to lead, and yet nobody is missed while none is in it.
        all.retain(|one| !one.because.is_empty());
        // What is on its way does not always come by itself.
        if !all.is_empty() {
            all.extend(self.what_stands());
        }
        all
    }

    /// Messages that stand still in the network, by link.
    fn what_stands(&self) -> Option<WhyNot> {
        let held = self.world.kernel.flights().filter_map(|flight| {
            let why = match flight.held? {
                Held::ByLine => "until it is delivered by hand or by the scenario",
                Held::ByClog => "until the link is no longer clogged",
                Held::Behind(_) => "behind a message that was sent earlier",
            };
            Some((why, flight.from, flight.to))
        });
        let mut links: Vec<((&str, NodeId, NodeId), u32)> = Vec::new();
        for link in held {
            match links.iter_mut().find(|(known, _)| *known == link) {
                Some((_, count)) => *count += 1,
                None => links.push((link, 1)),
            }
        }
        links.sort_by_key(|((_, from, to), _)| (from.0, to.0));
        let name = |id: NodeId| &self.names[id.index()];
        let because = links.iter().map(|&((why, from, to), count)| {
            let (from, to) = (name(from), name(to));
            let sentence = match count {
                1 => format!("A message from {from} to {to} is held {why}."),
                _ => format!("{count} messages from {from} to {to} are held, each {why}."),
            };
            Reason::new(sentence, "")
        });
        let because: Vec<Reason> = because.collect();
        let question = "What is stuck in the network?".into();
        (!because.is_empty()).then_some(WhyNot { question, because })
    }

    /// Whether somebody still waits for an operation: a client that was started anew has forgotten
    /// those from before.
    fn is_awaited(&self, operation: &Operation) -> bool {
        let later = self.events().iter().rev();
        let mut later = later.take_while(|event| event.time_us > operation.invoked_us);
        let boots = |event: &TraceEvent| {
            (event.what, event.node) == (TraceEventKind::Boot, operation.id.client)
        };
        operation.returned_us.is_none() && !operation.given_up && !later.any(boots)
    }

    /// The protocol's word for who leads, if anybody can.
    fn leading(&self) -> Option<&'static str> {
        let states = self.declaration().states;
        states.iter().find(|state| state.family == Family::Leads).map(|state| state.name)
    }

    /// Somebody leads, and can commit.
    fn is_led(&self) -> bool {
        let leads = |id: &NodeId| {
            let face = self.world.members.face(*id).filter(|_| self.world.kernel.node(*id).ready());
            face.is_some_and(|face| self.world.family(face.state) == Family::Leads)
                && self.reaches_quorum(*id)
        };
        (0..self.world.kernel.servers).map(NodeId).any(|id| leads(&id))
    }
}

#[cfg(test)]
#[path = "why_not_tests.rs"]
mod tests;

#[cfg(test)]
#[path = "why_not_truth.rs"]
mod truth;
