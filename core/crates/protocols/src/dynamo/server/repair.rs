//! How replicas find together again: hints are handed to whom they are for (§4.6), and replicas
//! compare what they have (§4.7). Here they send whole objects; `descent` compares Merkle trees
//! first.

use super::super::declare::Event;
use super::super::message::{Message, Objects, Op, Record};
use super::super::object::Object;
use super::super::{Rule, Timer, wire};
use super::{Context, Server};
use crate::kit::*;

/// That an object is kept on behalf of another server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Hint {
    /// Whose it is.
    pub home: NodeId,
    /// Which.
    pub key: Text,
    /// Position of the record that says so; 0 for one that was there at the start.
    pub write: u64,
    /// What was sent there last.
    pub sent: Option<(Op, Object)>,
}

impl Server {
    /// §4.6: "upon detecting that A has recovered, D will attempt to deliver the replica to A":
    /// here it tries again and again.
    pub(super) fn hand_off(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Handoff, self.config.handoff_us);
        for place in 0..self.hints.len() {
            let (home, key) = (self.hints[place].home, self.hints[place].key.clone());
            let (op, object) = (Op(cx.random(1, u64::MAX >> 1)), self.object(&key));
            cx.event(Event::HandOff).peer(home).index(object.count()).emit();
            self.hints[place].sent = Some((op, object.clone()));
            cx.send(home, Message::Store(op, key.clone(), object, None).into(), self.settled(&key));
            if !self.config.rules.is_on(Rule::KeepHints) {
                cx.write(Record::Delivered(home, key));
            }
        }
        if !self.config.rules.is_on(Rule::KeepHints) {
            self.hints.clear();
        }
    }

    /// "Once the transfer succeeds, D may delete the object" (§4.6). It deletes the hint; the
    /// object stays, or a later write here might be given the dot of an earlier one.
    pub(super) fn on_delivered(&mut self, from: NodeId, op: Op, cx: &mut Context) {
        let sent = |hint: &super::Hint| {
            hint.home == from && hint.sent.as_ref().is_some_and(|(known, _)| *known == op)
        };
        let Some(place) = self.hints.iter().position(sent) else { return };
        let key = self.hints[place].key.clone();
        let now = self.object(&key);
        // What has come since has not been delivered.
        if self.hints[place].sent.as_ref().is_some_and(|(_, object)| *object == now) {
            self.hints.remove(place);
            cx.write(Record::Delivered(from, key));
            cx.event(Event::Delivered).peer(from).index(now.count()).emit();
        }
    }

    /// Its objects of keys that both keep.
    fn shared(&self, with: NodeId, cx: &Context) -> Objects {
        let both = |key: &Text| {
            let homes = self.homes(key, cx);
            homes.contains(&with) && homes.contains(&cx.id())
        };
        let store = self.store.iter().filter(|(key, _)| both(key));
        store.map(|(key, kept)| (key.clone(), kept.object.clone())).collect()
    }

    /// Sends a message of anti-entropy, once all versions that it may reveal are on disk.
    pub(super) fn send_for_repair(
        &mut self,
        peer: NodeId,
        message: wire::Message,
        cx: &mut Context,
    ) {
        let sync = self.config.rules.is_on(Rule::SyncBeforeSend);
        self.bytes_sent += u64::from(message.bytes());
        cx.send(peer, message, if sync { cx.written() } else { WriteId::NONE });
    }

    /// One peer after the other.
    pub(super) fn compare(&mut self, cx: &mut Context) {
        cx.set_timer(Timer::Compare, self.config.compare_us);
        if cx.servers() < 2 {
            return;
        }
        self.round += 1;
        let steps = (self.round % u64::from(cx.servers() - 1)) as u16;
        let peer = NodeId((cx.id().0 + 1 + steps) % cx.servers());
        // No answer to an earlier one, from before a restart, is taken for an answer to this.
        let round = cx.random(1, u64::MAX >> 1);
        cx.event(Event::Compare).peer(peer).index(round).emit();
        if self.uses_trees {
            self.send_roots(peer, round, cx);
        } else {
            self.send_all_keys(peer, round, cx);
        }
    }

    pub(super) fn send_all_keys(&mut self, peer: NodeId, round: u64, cx: &mut Context) {
        self.send_for_repair(peer, Message::Compare(round, self.shared(peer, cx)).into(), cx);
    }

    /// Takes what is new, and answers with what the other does not have.
    pub(super) fn on_compare(
        &mut self,
        from: NodeId,
        round: u64,
        objects: &Objects,
        cx: &mut Context,
    ) {
        for (key, object) in objects {
            self.take(key, object, cx);
        }
        let mut mine = self.shared(from, cx);
        drop_known(&mut mine, objects);
        self.send_for_repair(from, Message::Differ(round, mine).into(), cx);
    }

    /// Takes what the other had more.
    pub(super) fn on_differ(
        &mut self,
        from: NodeId,
        round: u64,
        objects: &Objects,
        cx: &mut Context,
    ) {
        for (key, object) in objects {
            self.take(key, object, cx);
        }
        cx.event(Event::Compared).peer(from).index(round).emit();
    }
}

/// Leaves out the objects that the other server has sent, which are in the order of their keys.
pub(super) fn drop_known(mine: &mut Objects, theirs: &Objects) {
    mine.retain(|(key, object)| {
        let place = theirs.binary_search_by(|(known, _)| known.cmp(key));
        !place.is_ok_and(|place| theirs[place].1 == *object)
    });
}
