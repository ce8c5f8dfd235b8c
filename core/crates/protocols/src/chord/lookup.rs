//! Lookups. Each member forwards one to its last finger before the identifier, until the identifier
//! lies between a member and its successor. Every hop is acknowledged, so dead nodes are bypassed.

use super::declare::{Event, Rule};
use super::ids::{between, within};
use super::message::{Answer, Call, Lookup, Message, Purpose};
use super::peer::{Forwarded, Peer, send};
use super::{Node, Timer};
use crate::kit::*;

/// A lookup is dropped after so many detours, or if it needs one after more hops than identifiers
/// have bits. Whoever began it tries again.
const DETOURS_MAX: usize = 3;

impl Peer {
    pub(super) fn route(&mut self, lookup: Lookup, cx: &mut Context<Node>) {
        if lookup.is_last_hop {
            return self.answer(lookup, cx);
        }
        let Some(pointers) = &self.pointers else { return };
        let (me, is_usable) = (self.id(self.me), |node: &NodeId| !lookup.silent.contains(node));
        if let Purpose::Join(joiner, serial) = lookup.purpose
            && between(me, lookup.id, self.id(pointers.successors[0]))
        {
            let successors = pointers.successors.clone();
            return send(joiner, Message::Welcome { serial, successors }, cx);
        }
        let Some(successor) = pointers.successors.iter().copied().find(is_usable) else { return };
        let is_last_hop = within(me, lookup.id, self.id(successor));
        if is_last_hop && matches!(lookup.purpose, Purpose::Join(..)) {
            // The first successor is dead, or is the joiner from before its restart. It asks again.
            return;
        }
        let mut fingers = self.fingers.iter().rev().flatten().copied().filter(is_usable);
        let uses_fingers = !is_last_hop && self.config.rules.is_on(Rule::Fingers);
        let finger = fingers.find(|&it| uses_fingers && between(me, self.id(it), lookup.id));
        self.forward(finger.unwrap_or(successor), lookup, is_last_hop, cx);
    }

    fn forward(&mut self, to: NodeId, lookup: Lookup, is_last_hop: bool, cx: &mut Context<Node>) {
        if let Purpose::Call(..) = lookup.purpose {
            cx.event(Event::Forward).peer(to).index(lookup.id.into()).emit();
        }
        let (serial, mut next) = (self.next_serial(), Lookup { is_last_hop, ..lookup.clone() });
        next.path.push(self.me);
        send(to, Message::Find { serial, lookup: next }, cx);
        self.forwarded.insert(serial, Forwarded { to, lookup });
        self.alarms.set(self.config.timeout_us, serial, cx);
    }

    pub(super) fn on_forward_timer(&mut self, cx: &mut Context<Node>) {
        while let Some(serial) = self.alarms.take_due(cx) {
            let Some(Forwarded { to, mut lookup }) = self.forwarded.remove(&serial) else {
                continue;
            };
            if let Purpose::Call(..) = lookup.purpose {
                cx.event(Event::Detour).peer(to).index(lookup.id.into()).emit();
            }
            self.fingers.iter_mut().for_each(|finger| _ = finger.take_if(|node| *node == to));
            // An acknowledgement that is merely late leaves two copies of the lookup. The limits
            // keep them from multiplying when the timeout is too short for the network.
            lookup.silent.push(to);
            let is_short = lookup.path.len() <= self.config.circle.bits as usize;
            if is_short && lookup.silent.len() <= DETOURS_MAX {
                self.route(lookup, cx);
            }
        }
    }

    fn answer(&mut self, lookup: Lookup, cx: &mut Context<Node>) {
        match lookup.purpose {
            Purpose::Call(id, call) => {
                cx.event(Event::Found).index(lookup.path.len() as u64).emit();
                let answer = match call {
                    Call::Lookup(_) => Answer::Owner(self.id(self.me)),
                    Call::Get(key) => Answer::Value(self.store.get(&key).cloned()),
                    Call::Put(key, value) => {
                        self.store.insert(key, value);
                        Answer::Done
                    }
                };
                send(id.client, Message::Reply(id, ClientReply::Result(answer)), cx);
            }
            Purpose::Finger(finger) => send(lookup.path[0], Message::Finger(finger), cx),
            Purpose::Join(..) => {}
        }
    }

    /// Looks up the next finger. Those that lie before the successor need no lookup.
    pub(super) fn fix_finger(&mut self, cx: &mut Context<Node>) {
        let Some(successor) = self.pointers.as_ref().map(|it| it.successors[0]) else { return };
        cx.set_timer(Timer::Fingers, self.config.fix_fingers_us);
        for _ in 0..self.fingers.len() {
            let finger = self.next_finger;
            self.next_finger = (finger + 1) % self.fingers.len();
            let start = self.config.circle.finger_start(self.me, finger);
            if !within(self.id(self.me), start, self.id(successor)) {
                return self.route(Lookup::new(start, Purpose::Finger(finger as u8)), cx);
            }
            self.fingers[finger] = Some(successor);
        }
    }
}
