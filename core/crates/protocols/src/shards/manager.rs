//! The manager plans a rebalance, and leads the servers through its steps in the order of Redis
//! Cluster's resharding. It logs each phase first, so it carries on after a crash.

use super::declare::{Config, Event, Rule, State};
use super::failover::Detector;
use super::map::{Map, Part, Routing};
use super::message::{Message, Phase, Record};
use super::{Node, Timer};
use crate::kit::*;
use alloc::vec;

/// The manager, `m1`.
#[derive(Clone, Debug)]
pub struct Manager {
    pub(super) config: Rc<Config>,
    pub(super) map: Map,
    /// It means nothing once the map has no step left.
    pub(super) phase: Phase,
    /// The servers that have not finished this phase.
    waiting: Vec<NodeId>,
    pub(super) detector: Detector,
}

impl Manager {
    /// What the servers of this phase are told.
    fn instruction(&self) -> Routing {
        match self.phase {
            Phase::Import => Routing { map: self.map.clone(), part: Part::Importing },
            Phase::Migrate => Routing { map: self.map.clone(), part: Part::Migrating },
            _ => Routing { map: self.map.next(), part: Part::Stable },
        }
    }

    fn enter(&mut self, phase: Phase, cx: &mut Context<Node>) {
        self.phase = phase;
        cx.write(Record::Progress(self.map.clone(), phase));
        self.begin_phase(cx);
    }

    fn begin_phase(&mut self, cx: &mut Context<Node>) {
        self.waiting = match (self.map.step(), self.phase) {
            (None, _) => Vec::new(),
            (Some(step), Phase::Import | Phase::AssignTargets) => step.targets.clone(),
            (Some(step), _) => vec![step.source],
        };
        self.instruct(cx);
    }

    fn instruct(&self, cx: &mut Context<Node>) {
        for &server in &self.waiting {
            cx.send(server, Message::Configure(self.instruction()), cx.written());
        }
        if !self.waiting.is_empty() {
            cx.set_timer(Timer::Resend, self.config.resend_us);
        }
    }

    fn finish_phase(&mut self, cx: &mut Context<Node>) {
        let is_target_first = self.config.rules.is_on(Rule::TargetFirst);
        match (self.phase, is_target_first) {
            (Phase::Import, _) => self.enter(Phase::Migrate, cx),
            (Phase::Migrate, true) | (Phase::AssignSource, false) => {
                self.enter(Phase::AssignTargets, cx);
            }
            (Phase::Migrate, false) | (Phase::AssignTargets, true) => {
                self.enter(Phase::AssignSource, cx);
            }
            _ => self.begin_step(self.map.next(), cx),
        }
    }

    fn begin_step(&mut self, map: Map, cx: &mut Context<Node>) {
        self.map = map;
        self.enter(Phase::Import, cx);
        if self.map.step().is_none() {
            cx.cancel_timer(Timer::Resend);
            cx.event(Event::Balanced).epoch(self.map.epoch).emit();
            // A server that misses this only redirects clients by way of a former owner.
            (0..cx.servers()).for_each(|server| self.announce(NodeId(server), cx));
        }
    }

    pub(super) fn announce(&self, node: NodeId, cx: &mut Context<Node>) {
        let routing = Routing { map: self.map.clone(), part: Part::Stable };
        cx.send(node, Message::Configure(routing), cx.written());
    }

    /// How many of the initial keys the latest rebalance moves.
    pub(super) fn moving_keys(&self, map: &Map) -> u64 {
        let points = self.config.space().initial.iter().map(|key| key.point);
        points.filter(|&it| map.plan.from.owner(it) != map.plan.to.owner(it)).count() as u64
    }
}

impl Actor<Node> for Manager {
    const ROLE: Role = Role::Service;

    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let (mut map, mut phase) = (Map::initial(config, cx.servers()), Phase::Import);
        replay(disk, |record, _| {
            if let Record::Progress(logged_map, logged_phase) = record {
                (map, phase) = (logged_map.clone(), *logged_phase);
            }
        })?;
        let mut manager = Manager {
            config: config.clone(),
            map,
            phase,
            waiting: Vec::new(),
            detector: Detector::default(),
        };
        manager.begin_phase(cx);
        if manager.map.groups.is_some() && manager.map.epoch > 1 {
            manager.probe_all(cx);
        }
        Ok(manager)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        if let Some(groups) = self.map.groups.clone() {
            return self.on_replica_message(from, message, &groups, cx);
        }
        match *message {
            // There is one rebalance at a time. The server keeps asking.
            Message::Change { .. } if self.map.step().is_some() => {}
            // The epoch keeps a delayed duplicate from starting a second rebalance.
            Message::Change { epoch, .. } if epoch != self.map.epoch => self.announce(from, cx),
            Message::Change { joins, .. } if self.map.plan.to.obstacle(from, joins).is_none() => {
                let map = self.map.towards(self.map.plan.to.changed(from, joins, &self.config));
                cx.event(Event::Rebalance)
                    .peer(from)
                    .epoch(map.epoch)
                    .index(self.moving_keys(&map))
                    .emit();
                self.begin_step(map, cx);
            }
            Message::Done { epoch, part } if self.waiting.contains(&from) => {
                let expected = self.instruction();
                self.waiting
                    .retain(|&it| (it, expected.map.epoch, expected.part) != (from, epoch, part));
                if self.waiting.is_empty() {
                    self.finish_phase(cx);
                }
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, _: Timer, cx: &mut Context<Node>) {
        match self.map.groups.clone() {
            Some(groups) => self.on_probe_timer(&groups, cx),
            None => self.instruct(cx),
        }
    }

    fn on_synced(&mut self, upto: WriteId, _: &mut Context<Node>) {
        self.on_map_synced(upto);
    }

    fn status(&self) -> NodeStatus {
        State::Manager.in_epoch(self.map.epoch)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let groups = self.map.groups.as_deref();
        let is_rebalancing =
            self.map.step().is_some() || groups.is_some_and(|it| !it.is_balanced());
        Inspection::default()
            .field("epoch", self.map.epoch)
            .field("members", self.map.plan.to.members.len())
            .field("rebalancing", if is_rebalancing { "yes" } else { "no" })
            .field("moves", self.moving_keys(&self.map))
            .field("failed", groups.map_or_default(|it| it.failed.iter().count()))
    }

    fn summary(&self) -> Inspection<Timer> {
        Inspection::default()
    }
}
