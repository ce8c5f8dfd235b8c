//! A Chord node: its state, how it starts, and how it joins.

use super::declare::{Config, Event, Rule, State};
use super::ids::Id;
use super::message::{Lookup, Message, Purpose};
use super::stabilize::Query;
use super::{Node, Timer};
use crate::common::traffic::alarms::Alarms;
use crate::kit::*;
use alloc::collections::BTreeMap;
use alloc::vec;

/// What a member knows of its neighbours.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Pointers {
    pub predecessor: NodeId,
    /// Clockwise. It is never empty.
    pub successors: Vec<NodeId>,
}

/// A lookup that the next node has not acknowledged yet.
#[derive(Clone, Debug)]
pub(super) struct Forwarded {
    pub to: NodeId,
    pub lookup: Lookup,
}

/// A server. It keeps nothing on disk.
#[derive(Clone, Debug)]
pub struct Peer {
    pub(super) me: NodeId,
    pub(super) config: Rc<Config>,
    /// A node is a member if it has these.
    pub(super) pointers: Option<Pointers>,
    pub(super) list_length: usize,
    /// The serial of the attempt to join that is under way.
    pub(super) joining: Option<u64>,
    contact: u16,
    /// Finger i is the owner of the identifier 2^i further on, as far as this node knows.
    pub(super) fingers: Vec<Option<NodeId>>,
    pub(super) next_finger: usize,
    pub(super) stabilizing: Option<Query>,
    /// A query to the predecessor, and the node that replaces it if it is dead.
    pub(super) rectifying: Option<(Query, NodeId)>,
    pub(super) forwarded: BTreeMap<u64, Forwarded>,
    pub(super) alarms: Alarms<Timer, u64>,
    pub(super) store: BTreeMap<Text, Text>,
    serial: u64,
}

pub(super) fn send(to: NodeId, message: Message, cx: &mut Context<Node>) {
    cx.send(to, message, WriteId::NONE);
}

impl Peer {
    pub(super) fn id(&self, server: NodeId) -> Id {
        self.config.circle.id(server)
    }

    pub(super) fn next_serial(&mut self) -> u64 {
        self.serial += 1;
        self.serial
    }

    /// The first members know each other, and have the right pointers and fingers.
    fn found_ring(&mut self, members: &[NodeId], cx: &mut Context<Node>) {
        let circle = &self.config.circle;
        let ring = circle.clockwise(self.id(self.me), members);
        for (finger, node) in self.fingers.iter_mut().enumerate() {
            *node = circle.owner(circle.finger_start(self.me, finger), members);
        }
        let successors = ring.iter().cycle().skip(1).take(self.list_length).copied().collect();
        self.become_member(Pointers { predecessor: ring[ring.len() - 1], successors }, cx);
    }

    fn become_member(&mut self, pointers: Pointers, cx: &mut Context<Node>) {
        self.pointers = Some(pointers);
        // A newcomer stabilises at once. The first members spread their rounds over a period.
        let first_us = self.joining.take().map_or(self.config.stabilize_us, |_| 0);
        let periods = [(Timer::Stabilize, first_us), (Timer::Fingers, self.config.fix_fingers_us)];
        for (timer, period_us) in periods {
            let delay_us = cx.random(period_us / 4, period_us);
            cx.set_timer(timer, delay_us);
        }
    }

    /// Asks the other servers in turn to look up its place, until one of them succeeds.
    fn join(&mut self, cx: &mut Context<Node>) {
        let serial = self.next_serial();
        self.joining = Some(serial);
        let others: Vec<NodeId> = cx.peers().collect();
        send(others[usize::from(self.contact) % others.len()], Message::Join { serial }, cx);
        self.contact = self.contact.wrapping_add(1);
        cx.set_timer(Timer::Stabilize, self.config.timeout_us * u64::from(self.config.circle.bits));
    }

    pub(super) fn state(&self) -> State {
        match (&self.pointers, self.joining) {
            (Some(_), _) => State::Member,
            (None, Some(_)) => State::Joining,
            (None, None) => State::Outside,
        }
    }

    /// A node that is not a member stays silent, so that the others treat it as dead.
    fn on_message_outside(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match message {
            Message::Request(id, _) => {
                send(from, Message::Reply(*id, ClientReply::Elsewhere(None)), cx);
            }
            Message::Welcome { serial, successors } if self.joining == Some(*serial) => {
                cx.event(Event::Joined).peer(from).emit();
                self.become_member(
                    Pointers { predecessor: from, successors: successors.clone() },
                    cx,
                );
            }
            _ => {}
        }
    }
}

impl Actor<Node> for Peer {
    fn boot(config: &Rc<Config>, _: Disk<()>, cx: &mut Context<Node>) -> Result<Self, BootError> {
        let (me, servers) = (cx.id(), cx.servers());
        let has_list = config.rules.is_on(Rule::SuccessorList);
        let mut peer = Peer {
            me,
            config: config.clone(),
            pointers: None,
            list_length: if has_list { config.successors(servers) } else { 1 },
            joining: None,
            contact: 0,
            fingers: vec![None; config.circle.bits as usize],
            next_finger: 0,
            stabilizing: None,
            rectifying: None,
            forwarded: BTreeMap::new(),
            alarms: Alarms::new(Timer::Forward),
            store: BTreeMap::new(),
            // Serials from before a restart are not used again.
            serial: cx.now_us() << 8,
        };
        let starters = servers - config.spares(servers);
        let founders = if config.rules.is_on(Rule::StartWithRing) { starters } else { 1 };
        let is_restart = cx.now_us() > 0;
        if !is_restart && me.0 < founders {
            peer.found_ring(&(0..founders).map(NodeId).collect::<Vec<_>>(), cx);
        } else if is_restart || me.0 < starters {
            peer.join(cx);
        }
        Ok(peer)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        let Some(pointers) = &self.pointers else {
            return self.on_message_outside(from, message, cx);
        };
        match message {
            Message::Request(id, call) => {
                let key = self.config.circle.key(call.key());
                self.route(Lookup::new(key, Purpose::Call(*id, call.clone())), cx);
            }
            Message::Join { serial } => {
                self.route(Lookup::new(self.id(from), Purpose::Join(from, *serial)), cx);
            }
            Message::Find { serial, lookup } => {
                send(from, Message::Ack { serial: *serial }, cx);
                self.route(lookup.clone(), cx);
            }
            Message::Ack { serial } => drop(self.forwarded.remove(serial)),
            Message::Finger(finger) => self.fingers[usize::from(*finger)] = Some(from),
            Message::Query { serial } => {
                let Pointers { predecessor, successors } = pointers.clone();
                send(from, Message::Pointers { serial: *serial, predecessor, successors }, cx);
            }
            Message::Pointers { serial, predecessor, successors } => {
                self.on_pointers(*serial, *predecessor, successors, cx);
            }
            Message::Notify => self.rectify(from, cx),
            Message::HandOver(pairs) => self.take_over(from, pairs, cx),
            Message::Taken(pairs) => self.on_taken(pairs),
            Message::Reply(..) | Message::Welcome { .. } => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Stabilize if self.pointers.is_some() => self.on_stabilize_timer(cx),
            Timer::Stabilize if self.joining.is_some() => self.join(cx),
            Timer::Rectify => self.on_rectify_timer(cx),
            Timer::Fingers => self.fix_finger(cx),
            Timer::Forward => self.on_forward_timer(cx),
            Timer::Stabilize | Timer::Retry => {}
        }
    }

    fn on_command(&mut self, _: u8, _: &[u64], cx: &mut Context<Node>) {
        if self.state() == State::Outside {
            self.join(cx);
        }
    }

    fn status(&self) -> NodeStatus {
        self.state().status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let list = |nodes: &mut dyn Iterator<Item = Option<NodeId>>| {
            let ids = nodes.map(|node| node.map_or("?".to_string(), |it| self.id(it).to_string()));
            ids.collect::<Vec<_>>().join(" ")
        };
        let inspection = Inspection::showing(self.id(self.me))
            .field("id", self.id(self.me))
            .field("state", self.state().row().name);
        let Some(Pointers { predecessor, successors }) = &self.pointers else { return inspection };
        inspection
            .field("predecessor", self.id(*predecessor))
            .field("successor", self.id(successors[0]))
            .field("successors", list(&mut successors.iter().copied().map(Some)))
            .field("fingers", list(&mut self.fingers.iter().copied()))
            .field("keys", self.store.len())
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        self.store.get(key).cloned()
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.store.len() * 64 + self.forwarded.len() * 160 + self.alarms.heap_size()
    }
}
