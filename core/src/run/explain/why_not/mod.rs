//! Explains why something has not happened yet, such as an election or an answer. The protocol
//! derives the reasons from the state of all nodes at the cursor.

use crate::declare::Family;
use crate::process::NodeId;
use crate::run::Run;
use crate::view::Status;
use crate::world::{Held, Question, Reason, WhyNot};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

/// The most clients to explain a wait for. For each, the oldest open operation is chosen.
const CLIENTS_MAX: usize = 5;

#[doc(hidden)]
impl Run {
    /// Questions about what has not happened by the cursor, such as "Why is there no leader?", each
    /// with its reasons. Empty if nothing is waiting.
    pub fn why_not(&self) -> Vec<WhyNot> {
        self.questions(None)
    }

    /// Those of the questions of [`why_not`](Run::why_not) that say what the named node is waiting
    /// for. Empty if it is down, or if nothing can be said about it.
    pub fn why_not_of(&self, name: &str) -> Vec<WhyNot> {
        let node = self.node_named(name);
        let is_running =
            |id: &NodeId| self.world.kernel.node(*id).effective_status() != Status::Down;
        node.filter(is_running).map(|id| self.questions(Some(id))).unwrap_or_default()
    }

    /// The questions about one node, or about all.
    fn questions(&self, only: Option<NodeId>) -> Vec<WhyNot> {
        let (kernel, members) = (&self.world.kernel, &self.world.members);
        let ask = |question: String, of: Question| WhyNot {
            question,
            because: members.why_not(kernel, self.events(), of),
        };
        let mut all = Vec::new();
        if let Some(word) = self.leader_state_name()
            && !self.has_working_leader()
            && only.is_none_or(|id| id.0 < kernel.servers)
        {
            all.push(ask(format!("Why is there no {word}?"), Question::Leader));
        }
        let mut clients: Vec<NodeId> = Vec::new();
        let operations = members.history().iter();
        let operations = operations.filter(|it| only.is_none_or(|id| id == it.id.client));
        for operation in operations.filter(|operation| self.is_awaited(operation)) {
            if clients.contains(&operation.id.client) || clients.len() == CLIENTS_MAX {
                continue;
            }
            clients.push(operation.id.client);
            let client = &self.names[operation.id.client.index()];
            let question = format!("Why has {client} had no answer to “{}”?", operation.request);
            all.push(ask(question, Question::Answer(operation.id)));
        }
        // A protocol's own question has no subject but the one that it names.
        let is_wanted = |it: &WhyNot| {
            let mut words = it.question.split(|letter: char| !letter.is_alphanumeric());
            only.is_none_or(|id| words.any(|word| word == self.names[id.index()]))
        };
        all.extend(members.waits(kernel, self.events()).into_iter().filter(is_wanted));
        // Some protocols have a leading state but do not need a leader, so they give no reason.
        all.retain(|answer| !answer.because.is_empty());
        // A message that is on its way may be held, and then it does not arrive by itself.
        if !all.is_empty() {
            all.extend(self.held_messages());
        }
        all
    }

    /// The messages that are held in the network, by link.
    fn held_messages(&self) -> Option<WhyNot> {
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
        links.order_by_key(|((_, from, to), _)| (from.0, to.0));
        let name = |id: NodeId| &self.names[id.index()];
        let reasons = links.iter().map(|&((why, from, to), count)| {
            let (from, to) = (name(from), name(to));
            let sentence = match count {
                1 => format!("A message from {from} to {to} is held {why}."),
                _ => format!("{count} messages from {from} to {to} are held, each {why}."),
            };
            Reason::new(sentence, "")
        });
        let reasons: Vec<Reason> = reasons.collect();
        let question = "What is stuck in the network?".into();
        (!reasons.is_empty()).then_some(WhyNot { question, because: reasons })
    }

    /// What the protocol calls its leader, if it has one.
    fn leader_state_name(&self) -> Option<&'static str> {
        let states = self.declaration().states;
        states.iter().find(|state| state.family == Family::Leads).map(|state| state.name)
    }

    /// Whether there is a running leader that can commit.
    fn has_working_leader(&self) -> bool {
        let leads = |id: &NodeId| {
            let status =
                self.world.members.status(*id).filter(|_| self.world.kernel.node(*id).ready());
            status.is_some_and(|status| self.world.family(status.state) == Family::Leads)
                && self.reaches_quorum(*id)
        };
        (0..self.world.kernel.servers).map(NodeId).any(|id| leads(&id))
    }
}

#[cfg(test)]
mod tests;

#[cfg(test)]
mod truth_tests;
