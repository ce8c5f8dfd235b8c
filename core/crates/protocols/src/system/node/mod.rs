//! The process on every node: a server of some part, or a part's controller.

mod autoscaler;
mod cache;
mod caller;
mod cdn;
mod database;
mod io;
mod job;
mod link;
mod mirrors;
mod queue;
mod server;
mod specialty;
mod third_party;
mod users;

pub use database::Data;
pub use queue::message_number;
pub use server::{OUT_OF_MEMORY, Server};
pub use specialty::Specialty;

use super::declare::{Config, State};
use super::message::{Message, Record};
use super::report::Report;
use crate::common::traffic::alarms::Alarms;
use crate::kit::*;
use autoscaler::Autoscaler;
use database::Monitor;
use happens_before_sim::design::PartKind;
use io::{Alarm, Io};

/// The one timer behind all of a node's alarms.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct NextAlarm;

/// An instance, a shard, a replica, a group of users or a controller.
#[derive(Clone)]
pub struct Node {
    pub(super) config: Rc<Config>,
    /// What its last handler did.
    pub(super) reports: Vec<Report>,
    alarms: Alarms<NextAlarm, Alarm>,
    id: NodeId,
    duty: Duty,
}

#[derive(Clone)]
enum Duty {
    Server(Box<Server>),
    Monitor(Monitor),
    Autoscaler(Autoscaler),
}

impl Node {
    #[inline]
    pub(super) fn server(&self) -> Option<&Server> {
        match &self.duty {
            Duty::Server(server) => Some(server),
            _ => None,
        }
    }

    fn handle(&mut self, cx: &mut Context<Node>, handler: impl FnOnce(&mut Duty, &mut Io)) {
        self.reports.clear();
        let io = &mut Io::new(cx, &self.config, &mut self.alarms, &mut self.reports);
        handler(&mut self.duty, io);
    }
}

impl Process for Node {
    type Message = Message;
    type Record = Record;
    type Request = UnitRequest;
    type Response = Done;
    type Timer = NextAlarm;
    type Config = Config;

    fn boot(
        cx: &mut Context<Node>,
        config: &Rc<Config>,
        disk: &mut dyn Iterator<Item = Stored<'_, Record>>,
    ) -> Result<Node, BootError> {
        let id = cx.id();
        if id.index() >= config.plan.instances.len() {
            return Err(BootError("the design has no such node"));
        }
        let (mut alarms, mut reports) = (Alarms::new(NextAlarm), Vec::new());
        let io = &mut Io::new(cx, config, &mut alarms, &mut reports);
        let duty = match io.part.kind {
            _ if io.part.controller != Some(id) => Duty::Server(Box::new(Server::boot(disk, io)?)),
            PartKind::Database => Duty::Monitor(Monitor::boot(disk, io)?),
            _ => Duty::Autoscaler(Autoscaler::boot(disk, io)?),
        };
        Ok(Node { config: config.clone(), reports, alarms, id, duty })
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        self.handle(cx, |duty, io| match duty {
            Duty::Server(server) => server.on_message(from, message, io),
            Duty::Monitor(monitor) => monitor.on_message(from, message, io),
            Duty::Autoscaler(autoscaler) => autoscaler.on_message(from, message),
        });
    }

    fn on_timer(&mut self, _: NextAlarm, cx: &mut Context<Node>) {
        self.handle(cx, |duty, io| {
            while let Some(alarm) = io.next_due() {
                match duty {
                    Duty::Server(server) => server.on_alarm(alarm, io),
                    Duty::Monitor(monitor) => monitor.tick(io),
                    Duty::Autoscaler(autoscaler) => autoscaler.on_alarm(alarm, io),
                }
            }
        });
    }

    fn on_disk(&mut self, event: DiskEvent, cx: &mut Context<Node>) {
        self.handle(cx, |duty, io| match (event, duty) {
            (DiskEvent::Failed(_), _) => io.cx.exit("a sync failed"),
            (DiskEvent::Durable(upto), Duty::Server(server)) => {
                server.specialty.on_synced(upto, io)
            }
            _ => {}
        });
    }

    fn on_request(&mut self, _: RequestId, _: &UnitRequest, _: &mut Context<Node>) {
        self.reports.clear();
    }

    fn reconfigure(&mut self, config: &Rc<Config>, cx: &mut Context<Node>) {
        self.config = config.clone();
        self.handle(cx, |duty, io| {
            if let Duty::Server(server) = duty {
                server.reconfigure(io);
            }
        });
    }

    #[inline]
    fn status(&self) -> NodeStatus {
        let state = self.server().map(|server| match &server.specialty {
            Specialty::Users(_) => State::Users,
            Specialty::Database(copy) if copy.is_primary() => State::Primary,
            Specialty::Database(_) => State::Replica,
            _ if server.is_in_use => State::Serving,
            _ => State::Spare,
        });
        state.unwrap_or(State::Controller).status()
    }

    fn inspect(&self) -> Inspection<NextAlarm> {
        let (plan, empty) = (&self.config.plan, Inspection::default());
        let part = plan.part_of(self.id);
        match &self.duty {
            Duty::Server(server) => server.inspect(part),
            Duty::Autoscaler(autoscaler) => empty.field("serving", autoscaler.serving),
            Duty::Monitor(monitor) => {
                let names: Vec<&str> =
                    monitor.primaries(part).map(|it| plan.node_name(it)).collect();
                empty.field("primary", names.join(" "))
            }
        }
    }

    fn summary(&self) -> Inspection<NextAlarm> {
        Inspection::default()
    }

    fn heap_size(&self, later: Option<&Node>) -> usize {
        let later = later.and_then(Node::server);
        self.alarms.heap_size() + self.server().map_or_default(|server| server.heap_size(later))
    }
}
