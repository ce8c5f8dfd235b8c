//! Failure detection and sloppy quorums (§4.6, §4.8.3). A server that times out is suspected until
//! it is heard from again. With a sloppy quorum, the next servers on the ring stand in for it.

use super::super::Quorum;
use super::super::declare::Event;
use super::super::message::Message;
use super::coordinate::{Kind, Pending};
use super::{Context, Server};
use crate::kit::*;

impl Server {
    /// Suspects the replicas that have timed out, asks for stand-ins, and drops expired requests.
    pub(super) fn on_replica_timeout(&mut self, cx: &mut Context) {
        let now_us = cx.now_us();
        let is_late = |pending: &&Pending| pending.silent_us <= now_us;
        let late: Vec<_> = self.pending.iter().filter(is_late).map(|pending| pending.op).collect();
        for op in late {
            self.notice_silence(op, cx);
            self.stand_in(op, cx);
        }
        let over = |pending: &Pending| pending.over_us <= now_us;
        while let Some(index) = self.pending.iter().position(over) {
            let pending = self.pending.remove(index);
            if !pending.is_answered {
                cx.event(Event::TooFew)
                    .peer(pending.id.client)
                    .index(u64::from(pending.count))
                    .emit();
            }
            self.repair_stale(&pending, cx);
        }
        self.count_own_replies(cx);
        self.reset_deadline_timer(cx);
    }

    /// Suspects the servers that have not replied. The decision is purely local (§4.8.3): "node A
    /// may consider node B failed if node B does not respond to node A's messages".
    fn notice_silence(&mut self, op: super::Op, cx: &Context) {
        let Some(index) = self.pending.iter().position(|pending| pending.op == op) else { return };
        let mut asked = self.homes(&self.pending[index].key, cx);
        let pending = &mut self.pending[index];
        // There is no further timeout until a stand-in is asked.
        pending.silent_us = u64::MAX;
        asked.extend(pending.asked.iter().map(|(_, other)| *other));
        asked.retain(|node| *node != cx.id() && !pending.from.contains(node));
        for node in asked {
            if !self.silent.contains(&node) {
                self.silent.push(node);
            }
        }
    }

    /// §4.6: "all read and write operations are performed on the first N healthy nodes from the
    /// preference list": the next on the ring stand in for those that are silent.
    pub(super) fn stand_in(&mut self, op: super::Op, cx: &mut Context) {
        let Some(index) = self.pending.iter().position(|pending| pending.op == op) else { return };
        if self.config.quorum != Quorum::Sloppy {
            return;
        }
        let key = self.pending[index].key.clone();
        for home in self.homes(&key, cx) {
            let pending = &self.pending[index];
            let is_responsive =
                |node: &NodeId| pending.from.contains(node) || !self.silent.contains(node);
            let has_stand_in =
                pending.asked.iter().any(|(whose, other)| *whose == home && is_responsive(other));
            if is_responsive(&home) || has_stand_in {
                continue;
            }
            let Some(other) = self.next_on_ring(pending, cx) else { break };
            let (now_us, silence_us) = (cx.now_us(), self.config.silence_us);
            let pending = &mut self.pending[index];
            pending.asked.push((home, other));
            pending.silent_us = now_us + silence_us;
            pending.over_us = pending.over_us.max(now_us + 2 * silence_us);
            let kind = pending.kind.clone();
            self.ask_to_stand_in(op, &key, kind, home, other, cx);
        }
        self.reset_deadline_timer(cx);
    }

    /// The next server on the ring that has not been asked, preferring those that are not
    /// suspected.
    fn next_on_ring(&self, pending: &Pending, cx: &Context) -> Option<NodeId> {
        let n = usize::from(self.config.n(cx.servers()));
        let others = || self.config.ring(&pending.key, cx.servers()).skip(n);
        let is_new = |node: &NodeId| pending.asked.iter().all(|(_, asked)| asked != node);
        let healthy = others().find(|node| is_new(node) && !self.silent.contains(node));
        healthy.or_else(|| others().find(is_new))
    }

    fn ask_to_stand_in(
        &mut self,
        op: super::Op,
        key: &Text,
        kind: Kind,
        home: NodeId,
        other: NodeId,
        cx: &mut Context,
    ) {
        match kind {
            Kind::Put(_, object) if other == cx.id() => {
                // The coordinator counts itself once both the object and the hint are on disk.
                let write = self.record_hint(home, key, cx).max(self.object_write(key));
                self.queue_own_reply(op, write, object);
            }
            Kind::Put(_, object) => {
                let store = Message::Store(op, key.clone(), object, Some(home));
                cx.send(other, store, self.required_write(key));
            }
            Kind::Get(_) if other == cx.id() => {
                self.queue_own_reply(op, self.required_write(key), self.object(key));
            }
            Kind::Get(_) => cx.send(other, Message::Fetch(op, key.clone()), WriteId::NONE),
        }
    }
}
