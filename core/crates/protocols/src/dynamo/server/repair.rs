//! How replicas converge: hinted handoff (§4.6) and anti-entropy (§4.7). Here anti-entropy sends
//! whole objects; `descent` compares Merkle trees first.

use super::super::declare::Event;
use super::super::message::{Message, Objects, Op, Record};
use super::super::object::Object;
use super::super::{Rule, Timer};
use super::{Context, Server};
use crate::kit::*;

/// A note that an object is stored on behalf of another server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Hint {
    /// The replica that the object is intended for.
    pub home: NodeId,
    /// The object's key.
    pub key: Text,
    /// The position of the hint's disk record, or 0 if it was recovered at boot.
    pub write: u64,
    /// The operation and object of the last delivery attempt.
    pub sent: Option<(Op, Object)>,
}

impl Server {
    /// Tries to deliver every hint. In §4.6, D delivers "upon detecting that A has recovered"; here
    /// it simply retries periodically.
    pub(super) fn hand_off(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Handoff, self.config.handoff_us);
        for index in 0..self.hints.len() {
            let (home, key) = (self.hints[index].home, self.hints[index].key.clone());
            let (op, object) = (Op(cx.random(1, u64::MAX >> 1)), self.object(&key));
            cx.event(Event::HandOff).peer(home).index(object.count()).emit();
            self.hints[index].sent = Some((op, object.clone()));
            cx.send(home, Message::Store(op, key.clone(), object, None), self.required_write(&key));
            if !self.config.rules.is_on(Rule::KeepHints) {
                cx.write(Record::Delivered(home, key));
            }
        }
        if !self.config.rules.is_on(Rule::KeepHints) {
            self.hints.clear();
        }
    }

    /// Deletes a delivered hint. §4.6 also lets D delete the object, but here it stays, because
    /// otherwise a later write at this server might reuse a dot.
    pub(super) fn on_delivered(&mut self, from: NodeId, op: Op, cx: &mut Context) {
        let sent = |hint: &super::Hint| {
            hint.home == from && hint.sent.as_ref().is_some_and(|(known, _)| *known == op)
        };
        let Some(index) = self.hints.iter().position(sent) else { return };
        let key = self.hints[index].key.clone();
        let now = self.object(&key);
        // Keep the hint if the object has changed since it was sent.
        if self.hints[index].sent.as_ref().is_some_and(|(_, object)| *object == now) {
            self.hints.remove(index);
            cx.write(Record::Delivered(from, key));
            cx.event(Event::Delivered).peer(from).index(now.count()).emit();
        }
    }

    /// This server's objects for the keys that both servers replicate.
    fn shared(&self, with: NodeId, cx: &Context) -> Objects {
        let both = |key: &Text| {
            let homes = self.homes(key, cx);
            homes.contains(&with) && homes.contains(&cx.id())
        };
        let store = self.store.iter().filter(|(key, _)| both(key));
        store.map(|(key, kept)| (key.clone(), kept.object.clone())).collect()
    }

    /// Sends an anti-entropy message once all versions that it may reveal are on disk.
    pub(super) fn send_for_repair(&mut self, peer: NodeId, message: Message, cx: &mut Context) {
        let sync = self.config.rules.is_on(Rule::SyncBeforeSend);
        self.bytes_sent += u64::from(message.bytes());
        cx.send(peer, message, if sync { cx.written() } else { WriteId::NONE });
    }

    /// Starts a round of anti-entropy with the next peer in rotation.
    pub(super) fn compare(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Compare, self.config.compare_us);
        if cx.servers() < 2 {
            return;
        }
        self.round += 1;
        let steps = (self.round % u64::from(cx.servers() - 1)) as u16;
        let peer = NodeId((cx.id().0 + 1 + steps) % cx.servers());
        // A random ID keeps replies from before a restart from matching this round.
        let round = cx.random(1, u64::MAX >> 1);
        cx.event(Event::Compare).peer(peer).index(round).emit();
        if self.config.uses_trees() {
            self.send_roots(peer, round, cx);
        } else {
            self.send_all_keys(peer, round, cx);
        }
    }

    pub(super) fn send_all_keys(&mut self, peer: NodeId, round: u64, cx: &mut Context) {
        self.send_for_repair(peer, Message::Compare(round, self.shared(peer, cx)), cx);
    }

    /// Merges the peer's objects, and replies with those that it lacks or has in another version.
    pub(super) fn on_compare(
        &mut self,
        from: NodeId,
        round: u64,
        objects: &Objects,
        cx: &mut Context,
    ) {
        for (key, object) in objects {
            self.merge_object(key, object, cx);
        }
        let mut mine = self.shared(from, cx);
        drop_known(&mut mine, objects);
        self.send_for_repair(from, Message::Differ(round, mine), cx);
    }

    /// Merges the objects in the peer's reply, which ends the round.
    pub(super) fn on_differ(
        &mut self,
        from: NodeId,
        round: u64,
        objects: &Objects,
        cx: &mut Context,
    ) {
        for (key, object) in objects {
            self.merge_object(key, object, cx);
        }
        cx.event(Event::Compared).peer(from).index(round).emit();
    }
}

/// Removes the objects that the peer already has. `theirs` must be sorted by key.
pub(super) fn drop_known(mine: &mut Objects, theirs: &Objects) {
    mine.retain(|(key, object)| {
        let index = theirs.binary_search_by(|(known, _)| known.cmp(key));
        !index.is_ok_and(|index| theirs[index].1 == *object)
    });
}
