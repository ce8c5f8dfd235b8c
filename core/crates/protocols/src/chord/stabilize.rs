//! Ring maintenance as in Zave's model: stabilize from the successor, stabilize from its
//! predecessor, and rectify. A member adopts a successor only together with that node's own list.

use super::declare::{Event, Rule};
use super::ids::{between, within};
use super::message::Message;
use super::peer::{Peer, send};
use super::{Node, Timer};
use crate::kit::*;

/// The most keys in one message.
const HAND_OVER_MAX: usize = 100;

/// A request for another node's pointers, which also shows whether it is alive.
#[derive(Clone, Copy, Debug)]
pub(super) struct Query {
    to: NodeId,
    serial: u64,
    tries: u64,
}

impl Peer {
    fn query(&mut self, to: NodeId, tries: u64, timer: Timer, cx: &mut Context<Node>) -> Query {
        let serial = self.next_serial();
        send(to, Message::Query { serial }, cx);
        cx.set_timer(timer, self.config.timeout_us);
        Query { to, serial, tries: tries + 1 }
    }

    pub(super) fn on_stabilize_timer(&mut self, cx: &mut Context<Node>) {
        let Some(pointers) = &mut self.pointers else { return };
        let (to, tries) = match self.stabilizing {
            None => (pointers.successors[0], 0),
            Some(query) if query.tries < self.config.tries => (query.to, query.tries),
            Some(query) if query.to != pointers.successors[0] => {
                cx.event(Event::DeadCandidate).peer(query.to).emit();
                return self.finish_round(cx);
            }
            // With no other successor left, all that it can do is to keep trying.
            Some(_) if pointers.successors.len() == 1 => return self.finish_round(cx),
            Some(query) => {
                cx.event(Event::DeadSuccessor).peer(query.to).emit();
                pointers.successors.remove(0);
                (pointers.successors[0], 0)
            }
        };
        self.stabilizing = Some(self.query(to, tries, Timer::Stabilize, cx));
    }

    pub(super) fn on_pointers(
        &mut self,
        serial: u64,
        predecessor: NodeId,
        successors: &[NodeId],
        cx: &mut Context<Node>,
    ) {
        if self.rectifying.take_if(|(query, _)| query.serial == serial).is_some() {
            cx.cancel_timer(Timer::Rectify);
        }
        let Some(query) = self.stabilizing.filter(|query| query.serial == serial) else { return };
        let is_closer = between(self.id(self.me), self.id(predecessor), self.id(query.to));
        let Some(pointers) = &mut self.pointers else { return };
        let is_candidate = query.to != pointers.successors[0];
        pointers.successors = [&[query.to], successors].concat();
        pointers.successors.truncate(self.list_length);
        if is_candidate {
            cx.event(Event::NewSuccessor).peer(query.to).emit();
        } else if is_closer && self.config.rules.is_on(Rule::QueryCandidate) {
            self.stabilizing = Some(self.query(predecessor, 0, Timer::Stabilize, cx));
            return;
        } else if is_closer {
            pointers.successors[0] = predecessor;
            cx.event(Event::NewSuccessor).peer(predecessor).emit();
        }
        self.finish_round(cx);
    }

    fn finish_round(&mut self, cx: &mut Context<Node>) {
        let Some(pointers) = &self.pointers else { return };
        send(pointers.successors[0], Message::Notify, cx);
        self.stabilizing = None;
        cx.set_timer(Timer::Stabilize, self.config.stabilize_us);
    }

    /// A node that is closer than the predecessor replaces it. Any other does so only if it is dead.
    pub(super) fn rectify(&mut self, notifier: NodeId, cx: &mut Context<Node>) {
        let Some(predecessor) = self.pointers.as_ref().map(|it| it.predecessor) else { return };
        if notifier == predecessor {
            self.hand_over(predecessor, cx);
        } else if between(self.id(predecessor), self.id(notifier), self.id(self.me)) {
            self.adopt_predecessor(notifier, cx);
        } else if self.rectifying.is_none() {
            self.rectifying = Some((self.query(predecessor, 0, Timer::Rectify, cx), notifier));
        }
    }

    pub(super) fn on_rectify_timer(&mut self, cx: &mut Context<Node>) {
        let Some((query, notifier)) = self.rectifying else { return };
        if query.tries < self.config.tries {
            self.rectifying =
                Some((self.query(query.to, query.tries, Timer::Rectify, cx), notifier));
        } else {
            self.adopt_predecessor(notifier, cx);
        }
    }

    fn adopt_predecessor(&mut self, predecessor: NodeId, cx: &mut Context<Node>) {
        let Some(pointers) = &mut self.pointers else { return };
        pointers.predecessor = predecessor;
        self.rectifying = None;
        cx.event(Event::NewPredecessor).peer(predecessor).emit();
        self.hand_over(predecessor, cx);
    }

    /// Whether a key lies between the predecessor and this node.
    pub(super) fn owns(&self, key: &str) -> bool {
        let id = self.config.circle.key(key);
        self.pointers
            .as_ref()
            .is_some_and(|it| within(self.id(it.predecessor), id, self.id(self.me)))
    }

    /// Keys that it does not own travel backwards, one node in each round, until they are home.
    fn hand_over(&self, predecessor: NodeId, cx: &mut Context<Node>) {
        let foreign = self.store.iter().filter(|(key, _)| !self.owns(key)).take(HAND_OVER_MAX);
        let pairs: Vec<_> = foreign.map(|(key, value)| (key.clone(), value.clone())).collect();
        if !pairs.is_empty() {
            cx.event(Event::HandOver).peer(predecessor).index(pairs.len() as u64).emit();
            send(predecessor, Message::HandOver(pairs), cx);
        }
    }

    /// A value that was written here in the meantime is kept.
    pub(super) fn take_over(
        &mut self,
        from: NodeId,
        pairs: &[(Text, Text)],
        cx: &mut Context<Node>,
    ) {
        for (key, value) in pairs {
            self.store.entry(key.clone()).or_insert_with(|| value.clone());
        }
        send(from, Message::Taken(pairs.to_vec()), cx);
    }

    pub(super) fn on_taken(&mut self, pairs: &[(Text, Text)]) {
        for (key, value) in pairs {
            if !self.owns(key) && self.store.get(key) == Some(value) {
                self.store.remove(key);
            }
        }
    }
}
