//! A data node's part in a write pipeline: packets travel down it, and acknowledgements travel up.

use super::super::declare::Event;
use super::super::message::Packet;
use super::super::replica::{BlockId, Extent, Phase, Replica};
use super::super::rules::Rule;
use super::super::{Message, Node, send_synced};
use super::{DataNode, verify};
use crate::kit::*;
use alloc::collections::BTreeMap;

/// A node's place in one pipeline. Like a TCP connection, it is lost in a restart.
#[derive(Clone, Debug)]
pub(super) struct Hop {
    stamp: u64,
    previous: NodeId,
    /// The nodes that follow this one.
    rest: Vec<NodeId>,
    /// The progress of the furthest packet that it has passed on.
    forwarded: u64,
    /// The progress that this node and all that follow it have stored.
    pub(super) acked: u64,
    /// Packets that have overtaken an earlier one, by their start. The writer's window bounds them.
    early: BTreeMap<u64, Packet>,
}

impl DataNode {
    fn hop(&mut self, block: BlockId, stamp: u64) -> Option<&mut Hop> {
        self.hops.get_mut(&block).filter(|it| it.stamp == stamp)
    }

    fn refuse(to: NodeId, packet: &Packet, cx: &mut Context<Node>) {
        let message = Message::Broken { block: packet.block, stamp: packet.stamp, at: cx.id() };
        send_synced(to, message, cx);
    }

    pub(super) fn on_setup(
        &mut self,
        from: NodeId,
        packet: &Packet,
        transfer: Option<&Replica>,
        cx: &mut Context<Node>,
    ) {
        let Packet { block, stamp, start, .. } = *packet;
        if self.hop(block, stamp).is_none() {
            let own = self.replicas.get(&block).cloned().unwrap_or_default();
            // A transfer replaces whatever a newcomer has left over from an earlier pipeline.
            let (source, base) = transfer.map_or((cx.id(), &own), |it| (from, it));
            if own.stamp == stamp
                || own.outranks(stamp)
                || base.content.length() < start
                || !verify(&self.config, block, source, base, cx)
            {
                return Self::refuse(from, packet, cx);
            }
            if transfer.is_some() {
                cx.event(Event::Transfer).peer(from).index(block).emit();
            }
            self.save_version(block, Replica { stamp, phase: Phase::Writing, ..base.clone() }, cx);
            let rest = packet.nodes.iter().copied().skip_while(|it| *it != cx.id()).skip(1);
            let (rest, early) = (rest.collect(), BTreeMap::new());
            let hop = Hop { stamp, previous: from, rest, forwarded: start, acked: start, early };
            self.hops.insert(block, hop);
            self.recoveries.remove(&block);
            self.deadlines.remove(&block);
        }
        let next = self.hop(block, stamp).and_then(|it| it.rest.first().copied());
        let is_source = next.is_some() && next == packet.newcomer;
        let mut transfer = self.replicas.get(&block).filter(|_| is_source).cloned();
        transfer.iter_mut().for_each(|it| it.content.truncate(start));
        self.pass_on(packet, |it| Message::Setup(it, transfer), cx);
    }

    pub(super) fn on_packet(&mut self, from: NodeId, packet: &Packet, cx: &mut Context<Node>) {
        let Packet { block, stamp, .. } = *packet;
        let Some(hop) = self.hop(block, stamp) else { return Self::refuse(from, packet, cx) };
        hop.early.insert(packet.start, packet.clone());
        while let Some(mut replica) = self.replicas.get(&block).cloned()
            && let Some(first) = self.hop(block, stamp).and_then(|it| it.early.first_entry())
            && *first.key() <= replica.content.length()
        {
            let packet = first.remove();
            let is_open = replica.phase == Phase::Writing;
            let is_new = is_open && packet.end > replica.content.length();
            if is_new {
                cx.event(Event::Store).index(block).epoch(packet.end).emit();
                replica.content.extend(Extent { writer: packet.writer, end: packet.end });
            }
            if is_open && packet.is_last {
                cx.event(Event::Finalize).index(block).emit();
                self.save_version(block, Replica { phase: Phase::Finalized, ..replica }, cx);
            } else if is_new {
                self.save(block, replica, cx);
            }
            if !self.config.rules.is_on(Rule::AckFromAll) && packet.nodes.first() == Some(&cx.id())
            {
                send_synced(from, Message::Ack { block, stamp, progress: packet.progress() }, cx);
            }
            self.pass_on(&packet, Message::Packet, cx);
        }
    }

    /// Forwards a packet while its own disk is still busy with it. The last node acknowledges it.
    fn pass_on(
        &mut self,
        packet: &Packet,
        wrap: impl FnOnce(Packet) -> Message,
        cx: &mut Context<Node>,
    ) {
        let Packet { block, stamp, .. } = *packet;
        let Some(hop) = self.hop(block, stamp) else { return };
        hop.forwarded = hop.forwarded.max(packet.progress());
        let Some(&next) = hop.rest.first() else {
            return self.on_ack(block, stamp, packet.progress(), cx);
        };
        cx.send(next, wrap(packet.clone()), WriteId::NONE);
        if !self.deadlines.contains_key(&block) {
            self.await_ack(block, cx);
        }
    }

    /// Nodes further down give up first, so the one just before the fault names it. The extra half
    /// leaves time for the writer to repeat a lost packet.
    fn await_ack(&mut self, block: BlockId, cx: &mut Context<Node>) {
        let following = self.hops.get(&block).map_or_default(|it| it.rest.len() as u64);
        self.wait_for(block, self.config.timeout_us * (2 * following + 1) / 2, cx);
    }

    pub(super) fn on_ack(
        &mut self,
        block: BlockId,
        stamp: u64,
        progress: u64,
        cx: &mut Context<Node>,
    ) {
        let Some(hop) = self.hop(block, stamp) else { return };
        cx.ensure(progress <= hop.forwarded, "only a forwarded packet is acknowledged");
        send_synced(hop.previous, Message::Ack { block, stamp, progress }, cx);
        let is_progress = progress > hop.acked;
        hop.acked = hop.acked.max(progress);
        if hop.acked == hop.forwarded {
            self.deadlines.remove(&block);
        } else if is_progress {
            self.await_ack(block, cx);
        }
    }

    pub(super) fn on_broken(
        &mut self,
        block: BlockId,
        stamp: u64,
        at: NodeId,
        cx: &mut Context<Node>,
    ) {
        let Some(hop) = self.hop(block, stamp) else { return };
        send_synced(hop.previous, Message::Broken { block, stamp, at }, cx);
        self.deadlines.remove(&block);
    }

    pub(super) fn blame_next(&mut self, block: BlockId, cx: &mut Context<Node>) {
        if let Some(hop) = self.hops.get(&block)
            && let Some(&next) = hop.rest.first()
        {
            self.on_broken(block, hop.stamp, next, cx);
        }
    }
}
