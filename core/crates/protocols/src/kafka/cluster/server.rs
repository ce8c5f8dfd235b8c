//! A server of the cluster. It runs the replication once for each log: as the controller on n1, and
//! as a broker elsewhere. The logs share the server's disk, its heartbeat and its messages.

mod actor;

use super::leader::Leader;
use super::message::{Api, Route};
use super::{Config, Context, LogId, Message, PARTITIONS_MAX, Record, Stamp, Timer};
use crate::kafka::declare::Event;
use crate::kafka::{self, Broker, CONTROLLER, Controller, Partition};
use crate::kit::*;
use crate::machine::Command;

/// One step of a log's replication.
type Step<'a> = &'a mut dyn FnMut(&mut kafka::Node, &mut crate::kit::Context<kafka::Node>);

#[derive(Clone, Debug)]
pub struct Server {
    pub(super) config: Rc<Config>,
    /// In the order of their logs: `partitions` for each topic, and then the offsets log.
    pub(super) replicas: Vec<Replica>,
    pub(super) partitions: u8,
    /// The replication messages of the current step. It is empty between steps.
    bundles: Vec<Bundle>,
}

/// A server's replica of one log.
#[derive(Clone, Debug)]
pub(super) struct Replica {
    pub log: LogId,
    pub node: kafka::Node,
    /// Present while the broker leads this log, and created again for each leader epoch.
    pub leader: Option<Leader>,
}

#[derive(Clone, Debug)]
struct Bundle {
    to: NodeId,
    after: WriteId,
    /// At least one. They are of the same kind and for different logs.
    parts: Vec<(LogId, kafka::Message)>,
}

impl Replica {
    pub fn broker(&self) -> Option<&Broker> {
        if let kafka::Node::Broker(broker) = &self.node { Some(broker) } else { None }
    }

    /// The leader and the in-sync replicas, as far as this server knows.
    pub fn state(&self) -> Partition {
        match &self.node {
            kafka::Node::Controller(controller) => controller.partition,
            kafka::Node::Broker(broker) => broker.partition,
            kafka::Node::Client(_) => Partition::default(),
        }
    }

    fn leading(&mut self) -> Option<(&mut Leader, &Broker)> {
        let kafka::Node::Broker(broker) = &self.node else { return None };
        Some((self.leader.as_mut()?, broker))
    }
}

/// Requests and commands.
impl Server {
    fn on_api(&mut self, from: NodeId, request: &Api, cx: &mut Context) {
        let log = match request {
            Api::Lookup => return self.send_leaders(from, cx),
            Api::Leaders(routes) => return self.on_leaders(routes, cx),
            Api::Produce { log, .. } | Api::Poll { log, .. } => *log,
            _ => LogId::OFFSETS,
        };
        let replica = self.replicas.iter_mut().find(|replica| replica.log == log);
        let Some(leader) = replica.and_then(|replica| replica.leader.as_mut()) else {
            return self.send_leaders(from, cx);
        };
        match (request, &mut leader.coordinator) {
            (_, Some(coordinator)) => coordinator.on_group_request(from, request, cx),
            (Api::Produce { stamp, record, .. }, _) => self.on_batch(log, *stamp, record, cx),
            (Api::Poll { offset, .. }, _) => leader.on_poll(from, *offset),
            _ => {}
        }
    }

    fn on_batch(&mut self, log: LogId, stamp: Stamp, record: &Command, cx: &mut Context) {
        let Ok(index) = self.index_of(log) else { return };
        let Some((leader, broker)) = self.replicas[index].leading() else { return };
        if leader.accepts(stamp, broker, &self.config, cx) {
            self.append(index, stamp.as_id(), record, cx);
            if let Some((leader, broker)) = self.replicas[index].leading() {
                leader.appended(stamp, broker, cx);
            }
        }
    }

    fn send_leaders(&self, to: NodeId, cx: &mut Context) {
        let route = |replica: &Replica| {
            let Partition { epoch, leader, .. } = replica.state();
            Route { log: replica.log, epoch, leader }
        };
        // The controller must not reveal a decision that it could still forget.
        let after = if cx.id() == CONTROLLER { cx.written() } else { WriteId::NONE };
        cx.send(to, Message::Api(Api::Leaders(self.replicas.iter().map(route).collect())), after);
    }

    pub(super) fn cannot_add_partition(&self) -> Option<&'static str> {
        if self.replicas[0].broker().is_some() {
            Some("is not the controller")
        } else if !self.config.is_resizable {
            Some("adds partitions only with “set resizable on”")
        } else {
            (self.partitions == PARTITIONS_MAX).then_some("has the most partitions possible")
        }
    }

    /// Records stay where they are, but from now on most keys belong to another partition.
    fn on_add_partition(&mut self, cx: &mut Context) {
        if self.cannot_add_partition().is_none() {
            self.grow(self.partitions + 1, cx);
            cx.peers().for_each(|broker| self.send_leaders(broker, cx));
        }
    }

    /// A broker learns of new partitions from the controller.
    fn on_leaders(&mut self, routes: &[Route], cx: &mut Context) {
        let partitions = routes.iter().map(|route| route.log.partition + 1).max();
        self.grow(partitions.unwrap_or(0), cx);
    }

    fn grow(&mut self, partitions: u8, cx: &mut Context) {
        let opened = self.open_logs(partitions, &[], cx);
        cx.ensure(opened.is_ok(), "an empty log can be opened");
    }
}

/// Running each log's replication.
impl Server {
    fn index_of(&self, log: LogId) -> Result<usize, usize> {
        self.replicas.binary_search_by_key(&log, |replica| replica.log)
    }

    /// Boots any missing replicas for this number of partitions per topic, each from its own
    /// records.
    fn open_logs(
        &mut self,
        partitions: u8,
        disk: &[Stored<Record>],
        cx: &mut Context,
    ) -> Result<(), BootError> {
        self.partitions = self.partitions.max(partitions);
        let offsets = self.config.has_group.then_some(LogId::OFFSETS);
        for log in self.config.partitions_of_topics(self.partitions).chain(offsets) {
            let Err(index) = self.index_of(log) else { continue };
            let mut records = disk.iter().filter_map(|stored| match stored {
                Stored::Record(it) => (it.log == log).then_some(Stored::Record(&it.record)),
                Stored::Torn => Some(Stored::Torn),
                Stored::Corrupt => Some(Stored::Corrupt),
            });
            let is_new = !records.clone().any(|stored| matches!(stored, Stored::Record(_)));
            if is_new && cx.id() == CONTROLLER && self.config.is_partitioned() {
                cx.event(Event::Create).emit();
            }
            let (mut booted, mut effects) = (Err(BootError("")), Vec::new());
            let config = &self.config.replication;
            cx.run_nested(&mut effects, |inner| {
                booted = if inner.id() == CONTROLLER {
                    let preferred = log.preferred_leader(inner.servers());
                    Controller::boot_preferring(preferred, config, &mut records, inner)
                        .map(kafka::Node::Controller)
                } else {
                    Broker::boot(config, &mut records, inner).map(kafka::Node::Broker)
                };
            });
            self.replicas.insert(index, Replica { log, node: booted?, leader: None });
            self.carry_out(log, effects, cx);
        }
        Ok(())
    }

    fn drive(&mut self, index: usize, cx: &mut Context, step: Step) {
        let (replica, mut effects) = (&mut self.replicas[index], Vec::new());
        cx.run_nested(&mut effects, |inner| step(&mut replica.node, inner));
        let leading = replica.broker().filter(|broker| broker.leads());
        if leading.map(|it| it.partition.epoch) != replica.leader.as_ref().map(|it| it.epoch) {
            replica.leader =
                leading.map(|it| Leader::new(&self.config, replica.log, it, cx.now_us()));
        }
        let log = replica.log;
        self.carry_out(log, effects, cx);
    }

    fn drive_log(&mut self, log: LogId, cx: &mut Context, step: Step) {
        if let Ok(index) = self.index_of(log) {
            self.drive(index, cx, step);
        }
    }

    fn drive_all(&mut self, cx: &mut Context, step: Step) {
        (0..self.replicas.len()).for_each(|index| self.drive(index, cx, step));
    }

    fn append(&mut self, index: usize, id: RequestId, command: &Command, cx: &mut Context) {
        self.drive(index, cx, &mut |node, inner| {
            if let kafka::Node::Broker(broker) = node {
                broker.append(id, command, false, inner);
            }
        });
    }

    /// Carries out the effects of one log's replication, in their order.
    fn carry_out(&mut self, log: LogId, effects: Vec<EffectOf<kafka::Node>>, cx: &mut Context) {
        let own = |timer| match timer {
            kafka::Timer::Tick => Timer::Tick,
            kafka::Timer::Fetch => Timer::Fetch(log),
            kafka::Timer::Checkpoint => Timer::Checkpoint,
            kafka::Timer::Retry => Timer::Retry,
        };
        for effect in effects {
            match effect {
                Effect::Send { to, message, after } => self.send(log, to, message, after, cx),
                Effect::Write(record) => _ = cx.write(Record { log, record }),
                Effect::SetTimer(timer, at_us) => cx.set_timer(own(timer), at_us - cx.now_us()),
                Effect::CancelTimer(timer) => cx.cancel_timer(own(timer)),
                Effect::Mark(mark) => cx.mark(mark.event, mark.peer, mark.epoch, mark.index),
                // The simulator tracks the apply order of only one log. For the others it searches
                // for a linearization.
                Effect::Applied { .. } | Effect::Read { .. } if log != LogId::FIRST => {}
                Effect::Applied { index, request } => cx.applied(index, request),
                Effect::Read { index, request } => cx.read_at(index, request),
                _ => _ = cx.ensure(false, "the cluster carries out every effect of a replica"),
            }
        }
    }

    fn send(
        &mut self,
        log: LogId,
        to: NodeId,
        message: kafka::Message,
        after: WriteId,
        cx: &mut Context,
    ) {
        if to.0 >= cx.servers() || !self.config.is_partitioned() {
            return cx.send(to, Message::Plain(message), after);
        }
        let has_room = |bundle: &&mut Bundle| {
            (bundle.to, bundle.parts[0].1.kind()) == (to, message.kind())
                && bundle.parts.iter().all(|(other, _)| *other != log)
        };
        match self.bundles.iter_mut().find(has_room) {
            Some(bundle) => {
                bundle.after = bundle.after.max(after);
                bundle.parts.push((log, message));
            }
            None => self.bundles.push(Bundle { to, after, parts: alloc::vec![(log, message)] }),
        }
    }

    /// Ends every step: the leaders append and respond to what is pending, and the bundles are
    /// sent.
    fn finish_step(&mut self, cx: &mut Context) {
        for index in 0..self.replicas.len() {
            let Some((leader, broker)) = self.replicas[index].leading() else { continue };
            for (id, command) in leader.coordinate(broker, cx) {
                self.append(index, id, &command, cx);
            }
            if let Some((leader, broker)) = self.replicas[index].leading() {
                leader.respond(broker, cx);
            }
        }
        for Bundle { to, after, parts } in self.bundles.drain(..) {
            cx.send(to, Message::Bundle(parts), after);
        }
    }
}
