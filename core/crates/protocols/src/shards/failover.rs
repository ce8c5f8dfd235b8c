//! The manager's work if keys have several replicas. It tests the servers that others report as silent,
//! takes failed ones out of their groups, and puts them back. Each change is a new map, which it logs
//! before any other node sees it. A wrong suspicion costs a failover, but never a write.

use super::declare::Event;
use super::groups::Groups;
use super::manager::Manager;
use super::map::Plan;
use super::message::{Message, Record};
use super::{Node, Timer};
use crate::kit::*;

/// A server has failed once it has left so many messages in a row unanswered.
const MISSES_MAX: u8 = 2;

/// A server that has been sent the map, and has not confirmed it.
#[derive(Clone, Debug)]
struct Probe {
    server: NodeId,
    due_us: u64,
    misses: u8,
}

/// The failure detector. A crash loses it, and the manager then probes every server.
#[derive(Clone, Debug, Default)]
pub(super) struct Detector {
    probes: Vec<Probe>,
    /// The clients that have reported a server, and get the next map.
    reporters: Vec<NodeId>,
    /// The map that is not on disk yet. No probe leaves before it is, so none can be missed.
    syncing: Option<WriteId>,
}

impl Manager {
    pub(super) fn on_replica_message(
        &mut self,
        from: NodeId,
        message: &Message,
        groups: &Groups,
        cx: &mut Context<Node>,
    ) {
        match *message {
            Message::Suspect { server, epoch } => self.on_suspect(from, server, epoch, cx),
            Message::Done { epoch, .. } => self.on_confirmation(from, epoch, groups, cx),
            Message::Copied { replica, since } => {
                let mut groups = groups.clone();
                if groups.finish_copy(from, replica, since) {
                    let epoch = self.map.epoch + 1;
                    cx.event(Event::CaughtUp).peer(replica).epoch(epoch).emit();
                    self.publish(self.map.plan.clone(), groups, cx);
                }
            }
            // The epoch keeps a delayed duplicate from undoing a later change.
            Message::Change { epoch, .. } if epoch != self.map.epoch => self.announce(from, cx),
            Message::Change { joins, .. } if self.map.plan.to.obstacle(from, joins).is_none() => {
                let map = self.map.towards(self.map.plan.to.changed(from, joins, &self.config));
                cx.event(Event::Rebalance)
                    .peer(from)
                    .epoch(map.epoch)
                    .index(self.moving_keys(&map))
                    .emit();
                let mut groups = groups.clone();
                groups.place(&map.plan.to, &self.config);
                self.publish(map.plan, groups, cx);
            }
            _ => {}
        }
    }

    fn on_suspect(&mut self, reporter: NodeId, server: NodeId, epoch: u64, cx: &mut Context<Node>) {
        if epoch < self.map.epoch {
            self.announce(reporter, cx);
        }
        if reporter > cx.id() && !self.detector.reporters.contains(&reporter) {
            self.detector.reporters.push(reporter);
        }
        if self.detector.probes.iter().all(|probe| probe.server != server) {
            cx.event(Event::Suspect).peer(server).epoch(self.map.epoch).emit();
            self.probe(server, cx);
        }
    }

    fn on_confirmation(
        &mut self,
        server: NodeId,
        epoch: u64,
        groups: &Groups,
        cx: &mut Context<Node>,
    ) {
        let probes = &mut self.detector.probes;
        probes.retain(|probe| probe.server != server || epoch < self.map.epoch);
        probes.iter_mut().filter(|it| it.server == server).for_each(|probe| probe.misses = 0);
        if groups.failed.contains(server) {
            cx.event(Event::Rejoin).peer(server).epoch(self.map.epoch + 1).emit();
            let mut groups = groups.clone();
            groups.failed = groups.failed.without(server);
            self.publish(self.map.plan.clone(), groups, cx);
        }
    }

    /// A failed server is probed until it answers, which is how the manager learns of its return.
    pub(super) fn on_probe_timer(&mut self, groups: &Groups, cx: &mut Context<Node>) {
        let (now_us, mut failed) = (cx.now_us(), groups.failed);
        let mut due = Vec::new();
        for probe in self.detector.probes.iter_mut().filter(|it| it.due_us <= now_us) {
            probe.due_us = now_us + self.config.resend_us;
            if self.detector.syncing.is_none() {
                probe.misses = probe.misses.saturating_add(1);
                due.push(probe.server);
            }
            if probe.misses >= MISSES_MAX
                && !failed.contains(probe.server)
                && groups.includes(probe.server)
            {
                cx.event(Event::Failover).peer(probe.server).epoch(self.map.epoch + 1).emit();
                failed = failed.with(probe.server);
            }
        }
        if failed == groups.failed {
            due.into_iter().for_each(|server| self.announce(server, cx));
        } else {
            let mut groups = groups.clone();
            groups.failed = failed;
            self.publish(self.map.plan.clone(), groups, cx);
        }
        self.set_probe_timer(cx);
    }

    pub(super) fn on_map_synced(&mut self, upto: WriteId) {
        self.detector.syncing.take_if(|write| *write <= upto);
    }

    fn publish(&mut self, plan: Rc<Plan>, mut groups: Groups, cx: &mut Context<Node>) {
        let Some(old) = self.map.groups.clone() else { return };
        groups.settle(&old, self.map.epoch + 1, &self.config);
        if groups.is_balanced() && !old.is_balanced() {
            cx.event(Event::Balanced).epoch(self.map.epoch + 1).emit();
        }
        self.map = self.map.with_groups(plan, groups);
        self.detector.syncing = Some(cx.write(Record::Progress(self.map.clone(), self.phase)));
        self.probe_all(cx);
        for client in core::mem::take(&mut self.detector.reporters) {
            self.announce(client, cx);
        }
    }

    pub(super) fn probe_all(&mut self, cx: &mut Context<Node>) {
        (0..cx.servers()).for_each(|server| self.probe(NodeId(server), cx));
    }

    /// A server confirms a map only once its disk has it, so a hanging disk counts as a failure.
    fn probe(&mut self, server: NodeId, cx: &mut Context<Node>) {
        self.announce(server, cx);
        if self.detector.probes.iter().all(|probe| probe.server != server) {
            let due_us = cx.now_us() + self.config.resend_us;
            self.detector.probes.push(Probe { server, due_us, misses: 0 });
            self.set_probe_timer(cx);
        }
    }

    fn set_probe_timer(&self, cx: &mut Context<Node>) {
        if let Some(due_us) = self.detector.probes.iter().map(|probe| probe.due_us).min() {
            cx.set_timer(Timer::Resend, due_us.saturating_sub(cx.now_us()));
        }
    }
}
