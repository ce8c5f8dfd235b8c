//! Connects a server to the simulator, and says how it is shown.

use super::{Replica, Server};
use crate::kafka::cluster::coordinator::{Coordinator, Phase};
use crate::kafka::cluster::{Config, Context, LogId, Message, Node, Record, Timer};
use crate::kafka::declare::Admin;
use crate::kafka::{self, Partition};
use crate::kit::*;
use alloc::format;

impl Actor<Node> for Server {
    fn boot(config: &Rc<Config>, disk: Disk<Record>, cx: &mut Context) -> Result<Self, BootError> {
        let disk: Vec<Stored<Record>> = disk.collect();
        let partitions = disk.iter().fold(config.partitions, |most, stored| match stored {
            Stored::Record(record) => most.max(record.log.partition + 1),
            _ => most,
        });
        let (replicas, bundles) = (Vec::new(), Vec::new());
        let mut server = Server { config: config.clone(), replicas, partitions, bundles };
        server.open_logs(partitions, &disk, cx)?;
        server.finish_step(cx);
        Ok(server)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context) {
        match message {
            Message::Plain(message) => {
                let log = self.log_for(message);
                self.drive_log(log, cx, &mut |node, inner| node.on_message(from, message, inner));
            }
            Message::Bundle(parts) => self.on_bundle(from, parts, cx),
            Message::Api(request) => self.on_api(from, request, cx),
        }
        self.finish_step(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context) {
        match timer {
            Timer::Fetch(log) => {
                self.drive_log(log, cx, &mut |node, inner| {
                    node.on_timer(kafka::Timer::Fetch, inner)
                });
            }
            Timer::Checkpoint => {
                self.drive_all(cx, &mut |node, inner| {
                    node.on_timer(kafka::Timer::Checkpoint, inner)
                });
            }
            _ => self.drive_all(cx, &mut |node, inner| node.on_timer(kafka::Timer::Tick, inner)),
        }
        self.finish_step(cx);
    }

    fn on_command(&mut self, command: u8, _: &[u64], cx: &mut Context) {
        if Admin::at(command) == Some(Admin::AddPartition) {
            self.on_add_partition(cx);
        }
        self.finish_step(cx);
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context) {
        self.drive_all(cx, &mut |node, inner| node.on_disk(DiskEvent::Durable(upto), inner));
        self.finish_step(cx);
    }

    /// A broker that leads any log counts as a leader.
    fn status(&self) -> NodeStatus {
        let led = self.replicas.iter().find(|replica| replica.leader.is_some());
        led.unwrap_or(&self.replicas[0]).node.status()
    }

    fn inspect(&self) -> Inspection<Timer> {
        if !self.config.is_partitioned() {
            let Inspection { arc, votes, note, state, fields } = self.replicas[0].node.inspect();
            let arc = arc.map(|_| Timer::Fetch(LogId::FIRST));
            return Inspection { arc, votes, note, state, fields };
        }
        let isr = |replica: &Replica| format!("{} in {}", replica.state().isr_names(), replica.log);
        let isr = self.replicas.iter().map(isr).collect::<Vec<_>>().join(", ");
        let shown = Inspection::default().field("partitions", self.partitions).field("isr", isr);
        let shown = self.replicas.iter().fold(shown, inspect_replica);
        self.coordinator().into_iter().fold(shown, inspect_group)
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        // Only a cluster with one partition is a key-value store.
        self.replicas.first().filter(|_| !self.config.is_partitioned())?.node.stored_value(key)
    }

    fn summary(&self) -> Inspection<Timer> {
        if self.config.is_partitioned() { Inspection::default() } else { self.inspect() }
    }

    fn cells(&self, most: usize) -> Cells {
        self.replicas[0].node.cells(most)
    }

    fn share_with(&mut self, earlier: &Self) {
        for replica in &mut self.replicas {
            if let Ok(index) = earlier.index_of(replica.log) {
                replica.node.share_with(&earlier.replicas[index].node);
            }
        }
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let weight = |replica: &Replica| {
            let later =
                later.and_then(|it| Some(&it.replicas[it.index_of(replica.log).ok()?].node));
            size_of::<Replica>() + replica.node.heap_size(later)
        };
        self.replicas.iter().map(weight).sum()
    }
}

impl Server {
    /// A key-value request belongs to the partition of its key.
    fn log_for(&self, message: &kafka::Message) -> LogId {
        match message {
            kafka::Message::Request(_, command) => {
                LogId::for_key(0, command.key(), self.partitions)
            }
            _ => LogId::FIRST,
        }
    }

    fn on_bundle(&mut self, from: NodeId, parts: &[(LogId, kafka::Message)], cx: &mut Context) {
        for (log, message) in parts {
            self.drive_log(*log, cx, &mut |node, inner| node.on_message(from, message, inner));
        }
        // A heartbeat that leaves out a log is from a broker that may not know of it.
        let is_heartbeat = matches!(parts, [(_, kafka::Message::Alive(_)), ..]);
        if is_heartbeat && parts.len() < self.replicas.len() {
            self.send_leaders(from, cx);
        }
    }

    pub(in crate::kafka::cluster) fn coordinator(&self) -> Option<&Coordinator> {
        self.replicas.last()?.leader.as_ref()?.coordinator.as_deref()
    }
}

fn inspect_replica(shown: Inspection<Timer>, replica: &Replica) -> Inspection<Timer> {
    let name = |field: &str| format!("{}-{field}", replica.log);
    let Partition { epoch, leader, .. } = replica.state();
    let leader = leader.map_or("none".to_string(), server_name);
    let shown = shown.field(&name("leader"), leader).field(&name("epoch"), epoch);
    let Some(broker) = replica.broker() else { return shown };
    shown.field(&name("end"), broker.log.last_index()).field(&name("commit"), broker.mark)
}

fn inspect_group(shown: Inspection<Timer>, group: &Coordinator) -> Inspection<Timer> {
    let phase = if group.phase == Phase::Stable { "stable" } else { "rebalancing" };
    let shown = shown.field("group", phase).field("generation", group.generation);
    let shown = shown.field("members", group.members.len());
    group
        .offsets
        .iter()
        .fold(shown, |shown, it| shown.field(&format!("{}-offset", it.log), it.offset))
}
