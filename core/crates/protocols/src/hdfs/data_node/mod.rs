//! A data node stores replicas, reports them with its heartbeats, and obeys the replies.

mod pipeline;
mod recovery;

use super::declare::{Admin, Event, State};
use super::message::{Order, Report};
use super::replica::{BlockId, Phase, Replica};
use super::rules::Rule;
use super::{Config, Message, Node, Record, Timer, name_node_of, send_synced};
use crate::kit::*;
use alloc::collections::BTreeMap;
use alloc::format;

/// A data node's state.
#[derive(Clone, Debug)]
pub struct DataNode {
    config: Rc<Config>,
    replicas: BTreeMap<BlockId, Replica>,
    /// The pipelines that it is part of. Each has a replica with the same stamp.
    hops: BTreeMap<BlockId, pipeline::Hop>,
    /// The recoveries that it coordinates.
    recoveries: BTreeMap<BlockId, recovery::Recovery>,
    /// When each pipeline and recovery stops waiting. One timer serves them all.
    deadlines: BTreeMap<BlockId, u64>,
    /// The latest number of a report or version. It follows the monotonic clock, so that it keeps
    /// rising even if the disk is replaced.
    counter: u64,
    /// The counter at boot. Replies to earlier reports say nothing about this process's reports.
    first_report: u64,
    /// The latest report that the name node has acknowledged, or 0 if it needs a full one.
    reported: u64,
    /// The replicas that have changed since then, and when.
    unreported: BTreeMap<BlockId, u64>,
}

impl Actor<Node> for DataNode {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut replicas = BTreeMap::new();
        replay(disk, |record, _| match record {
            Record::Replica(block, Some(replica)) => _ = replicas.insert(*block, replica.clone()),
            Record::Replica(block, None) => _ = replicas.remove(block),
            Record::Edits(..) => {}
        })?;
        for replica in replicas.values_mut().filter(|it| it.phase == Phase::Writing) {
            replica.phase = Phase::Waiting;
        }
        let counter = replicas.values().map(|it| it.version).fold(cx.now_us(), u64::max);
        let mut node = DataNode {
            config: config.clone(),
            replicas,
            hops: BTreeMap::new(),
            recoveries: BTreeMap::new(),
            deadlines: BTreeMap::new(),
            counter,
            first_report: counter,
            reported: 0,
            unreported: BTreeMap::new(),
        };
        node.report(cx);
        // Nodes that start together should not send their heartbeats together.
        let offset_us = config.heartbeat_us * u64::from(cx.id().0 + 1) / u64::from(cx.servers());
        cx.set_timer(Timer::Heartbeat, offset_us);
        cx.set_timer(Timer::Scan, config.scan_us);
        Ok(node)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        match *message {
            Message::Setup(ref packet, ref transfer) => {
                self.on_setup(from, packet, transfer.as_ref(), cx)
            }
            Message::Packet(ref packet) => self.on_packet(from, packet, cx),
            Message::Ack { block, stamp, progress } => self.on_ack(block, stamp, progress, cx),
            Message::Broken { block, stamp, at } => self.on_broken(block, stamp, at, cx),
            Message::Read { id, block, stamp, length } => {
                let replica = self.readable(block, stamp, length);
                send_synced(from, Message::Data { id, block, replica }, cx);
            }
            Message::Orders(number, ref orders) => self.on_orders(number, orders, cx),
            Message::Register if self.reported > 0 => {
                self.reported = 0;
                self.report(cx);
            }
            Message::Copy(block, ref replica) => self.on_copy(from, block, replica, cx),
            _ => self.on_recovery_message(from, message, cx),
        }
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Heartbeat => {
                self.report(cx);
                cx.set_timer(Timer::Heartbeat, self.config.heartbeat_us);
            }
            Timer::Scan => {
                for (block, replica) in &self.replicas {
                    verify(&self.config, *block, cx.id(), replica, cx);
                }
                cx.set_timer(Timer::Scan, self.config.scan_us);
            }
            _ => {
                let now_us = cx.now_us();
                let due: Vec<_> = self.deadlines.extract_if(.., |_, it| *it <= now_us).collect();
                for (block, _) in due {
                    self.blame_next(block, cx);
                    self.advance_recovery(block, cx);
                }
                self.set_silence_timer(cx);
            }
        }
    }

    fn on_command(&mut self, command: u8, arguments: &[u64], cx: &mut Context<Node>) {
        if matches!(Admin::at(command), Some(Admin::Corrupt | Admin::CorruptBlock))
            && let Some(block) = self.intact(arguments.first().copied())
        {
            cx.event(Event::Corrupt).index(block).emit();
            self.save(block, Replica { is_corrupt: true, ..self.replicas[&block].clone() }, cx);
        }
    }

    fn status(&self) -> NodeStatus {
        State::DataNode.status()
    }

    fn summary(&self) -> Inspection<Timer> {
        Inspection::default()
    }

    fn inspect(&self) -> Inspection<Timer> {
        let mut shown = Inspection::default().field("replicas", self.replicas.len());
        for (block, replica) in &self.replicas {
            let state = match replica.phase {
                _ if replica.is_corrupt => "corrupt",
                Phase::Finalized => "finalized",
                Phase::Writing => "writing",
                Phase::Waiting => "waiting",
            };
            shown = shown
                .field(&format!("length-{block}"), replica.content.length())
                .field(&format!("stamp-{block}"), replica.stamp)
                .field(&format!("state-{block}"), state);
        }
        shown
    }

    fn heap_size(&self, _: Option<&Self>) -> usize {
        self.replicas.len() * size_of::<Replica>() + self.hops.len() * size_of::<pipeline::Hop>()
    }
}

/// Whether a replica passes as intact. If not, the name node is told.
pub(super) fn verify(
    config: &Config,
    block: BlockId,
    at: NodeId,
    replica: &Replica,
    cx: &mut Context<Node>,
) -> bool {
    let is_caught = replica.is_corrupt && config.rules.is_on(Rule::VerifyChecksums);
    if is_caught {
        cx.event(Event::BadChecksum).peer(at).index(block).emit();
        send_synced(name_node_of(cx), Message::Corrupt { block, at, version: replica.version }, cx);
    }
    !is_caught
}

impl DataNode {
    /// The first intact replica, of this block or of any.
    pub(super) fn intact(&self, block: Option<BlockId>) -> Option<BlockId> {
        let mut intact = self.replicas.iter().filter(|(_, it)| !it.is_corrupt).map(|(id, _)| *id);
        intact.find(|id| block.is_none_or(|it| it == *id))
    }

    fn next_number(&mut self, cx: &Context<Node>) -> u64 {
        self.counter = cx.now_us().max(self.counter + 1);
        self.counter
    }

    fn save(&mut self, block: BlockId, replica: Replica, cx: &mut Context<Node>) {
        let stamp = self.replicas.get(&block).map_or_default(|it| it.stamp);
        cx.ensure(replica.stamp >= stamp, "a replica's generation stamp never falls");
        cx.write(Record::Replica(block, Some(replica.clone())));
        self.replicas.insert(block, replica);
    }

    /// Saves a change that the name node must hear about, at once if the replica is finalized.
    fn save_version(&mut self, block: BlockId, replica: Replica, cx: &mut Context<Node>) {
        let (version, phase) = (self.next_number(cx), replica.phase);
        self.save(block, Replica { version, ..replica }, cx);
        self.unreported.insert(block, version);
        if phase == Phase::Finalized {
            self.report(cx);
        }
    }

    fn report(&mut self, cx: &mut Context<Node>) {
        let entry = |block: &BlockId| (*block, self.replicas.get(block).map(Replica::summary));
        let replicas = match self.reported {
            0 => self.replicas.keys().map(entry).collect(),
            _ => self.unreported.keys().map(entry).collect(),
        };
        let report = Report { number: self.next_number(cx), since: self.reported, replicas };
        send_synced(name_node_of(cx), Message::Heartbeat(report), cx);
    }

    fn on_orders(&mut self, number: u64, orders: &[Order], cx: &mut Context<Node>) {
        if number > self.first_report.max(self.reported) {
            self.reported = number;
            self.unreported.retain(|_, changed| *changed > number);
        }
        for order in orders {
            match *order {
                Order::Copy(ref to) => {
                    let Some(replica) = self.readable(to.block, to.stamp, to.length) else {
                        continue;
                    };
                    for node in to.nodes.iter() {
                        send_synced(*node, Message::Copy(to.block, replica.clone()), cx);
                    }
                }
                Order::Delete { block, version } => self.delete(block, version, cx),
                Order::Recover(ref located, stamp) => self.start_recovery(located, stamp, cx),
            }
        }
    }

    fn delete(&mut self, block: BlockId, version: u64, cx: &mut Context<Node>) {
        if self.replicas.get(&block).is_some_and(|it| it.version == version) {
            cx.event(Event::Discard).index(block).emit();
            cx.write(Record::Replica(block, None));
            self.replicas.remove(&block);
            self.hops.remove(&block);
            let changed = self.next_number(cx);
            self.unreported.insert(block, changed);
        }
    }

    fn on_copy(&mut self, from: NodeId, block: BlockId, copy: &Replica, cx: &mut Context<Node>) {
        let own = self.replicas.get(&block);
        let is_needless = own.is_some_and(|it| it.stamp == copy.stamp || it.outranks(copy.stamp));
        // An unfinished replica may lack bytes that a writer is about to have acknowledged.
        let is_unfinished =
            copy.phase != Phase::Finalized && self.config.rules.is_on(Rule::CompareStamps);
        if !is_needless && !is_unfinished && verify(&self.config, block, from, copy, cx) {
            cx.event(Event::Copy).peer(from).index(block).emit();
            self.hops.remove(&block);
            self.save_version(block, Replica { phase: Phase::Finalized, ..copy.clone() }, cx);
        }
    }

    /// What a reader may see: of an unfinished replica, only what the whole pipeline has stored.
    fn readable(&self, block: BlockId, stamp: u64, length: u64) -> Option<Replica> {
        let mut replica = self.replicas.get(&block)?.clone();
        let hop = self.hops.get(&block).filter(|_| replica.phase == Phase::Writing);
        if let Some(hop) = hop {
            replica.content.truncate(hop.acked);
        }
        let is_current = (replica.phase == Phase::Finalized || hop.is_some())
            && replica.stamp >= stamp
            && replica.content.length() >= length;
        (is_current || !self.config.rules.is_on(Rule::CompareStamps)).then_some(replica)
    }

    fn wait_for(&mut self, block: BlockId, wait_us: u64, cx: &mut Context<Node>) {
        self.deadlines.insert(block, cx.now_us() + wait_us);
        self.set_silence_timer(cx);
    }

    fn set_silence_timer(&self, cx: &mut Context<Node>) {
        if let Some(due_us) = self.deadlines.values().min() {
            cx.set_timer(Timer::Silence, due_us.saturating_sub(cx.now_us()));
        }
    }
}
