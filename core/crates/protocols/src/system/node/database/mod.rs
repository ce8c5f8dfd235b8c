//! One copy of a database's shard, which is its primary or a replica.

mod commit;
mod data;
mod monitor;
mod primary;
mod relay;
mod replica;

pub use data::Data;
pub use monitor::Monitor;

use super::io::{Alarm, Io};
use crate::kit::*;
use crate::system::declare::{Event, Rule};
use crate::system::message::{
    Heartbeat, Message, Outcome, Record, Reply, Request, Roles, Value, Values,
};
use crate::system::report::{Report, Ticket};
use happens_before_sim::design::{Setting, Verb};
use primary::Primary;
use replica::Replica;

#[derive(Clone)]
pub struct Database {
    pub data: Data,
    /// They are on disk.
    roles: Roles,
    /// It is there exactly while `roles` name this copy.
    primary: Option<Box<Primary>>,
    replica: Replica,
    /// Under synchronous replication with failover, it serves only until then.
    lease_until_us: u64,
}

/// How often copies and their monitor look after each other.
fn tick_us(io: &Io) -> u64 {
    (io.get(Setting::FailoverAfter) / 5).min(ms(200))
}

/// The shard and the copy that a node of this part holds.
fn position_of(node: NodeId, io: &Io) -> (u16, u16) {
    let index = io.part.index_of(node);
    (index / io.part.copies(), index % io.part.copies())
}

impl Database {
    pub(super) fn boot(disk: Disk<Record>, io: &mut Io) -> Result<Database, BootError> {
        let (mut data, mut replica) = (Data::default(), Replica::default());
        let mut roles = Roles::initial(io.part.copies());
        replay(disk, |record, _| match record {
            Record::Roles(_, stored) => roles = *stored,
            _ => replica.apply(record, &mut data),
        })?;
        // The monitor gives nobody up so early in the run.
        let lease_until_us = io.get(Setting::FailoverAfter);
        let mut copy = Database { data, roles, primary: None, replica, lease_until_us };
        copy.take_role(io);
        if io.part.copies() > 1 || !io.part.links.is_empty() {
            copy.tick(io);
        }
        Ok(copy)
    }

    fn take_role(&mut self, io: &mut Io) {
        if let Some(deposed) = self.primary.take() {
            deposed.resign(io);
        }
        if self.roles.primary == position_of(io.cx.id(), io).1 {
            self.primary = Some(Box::new(Primary::new(self.roles, &self.data, io)));
            io.report(Report::Leads(self.roles.epoch));
        }
    }

    pub fn is_primary(&self) -> bool {
        self.primary.is_some()
    }

    pub(super) fn waiting(&self) -> usize {
        self.primary.as_ref().map_or_default(|primary| primary.waiting())
    }

    pub(super) fn serve(&mut self, ticket: &Ticket, io: &mut Io) {
        let Request { key, verb, allows_replica, .. } = ticket.request;
        let needs_lease = io.part.tuning.is_synchronous()
            && io.part.controller.is_some()
            && io.config.rules.is_on(Rule::NeedLease);
        if (needs_lease && io.now_us >= self.lease_until_us)
            || !(self.is_primary() || allows_replica)
        {
            io.answer(ticket, Reply::of(Outcome::NotServing));
        } else if let (Some(_), Some(primary)) = (ticket.request.operation.0, &mut self.primary) {
            primary.commit(ticket, &mut self.data, io);
            self.relay(io);
        } else if let (Verb::Put, Some(primary)) = (verb, &mut self.primary) {
            primary.write(ticket, &mut self.data, io);
        } else {
            let value = Value {
                key,
                stamp: self.data.get(key),
                store: io.part.id as u16,
                source: io.cx.id(),
            };
            io.answer(ticket, Reply::with(Values::One(value)));
        }
    }

    pub(super) fn on_message(&mut self, from: NodeId, message: &Message, io: &mut Io) {
        match (message, &mut self.primary) {
            (Message::Replicate { session, first, writes }, None)
                if session.epoch >= self.roles.epoch =>
            {
                let answer = self.replica.receive(*session, *first, writes, &mut self.data, io);
                io.send_synced(from, answer);
            }
            (&Message::Replicated { session, stored, is_behind }, Some(primary))
                if session == primary.session =>
            {
                primary.on_replicated(from, stored, is_behind, io);
            }
            (&Message::Roles { shard, roles, lease_until_us }, _)
                if roles.version >= self.roles.version =>
            {
                self.lease_until_us = self.lease_until_us.max(lease_until_us);
                if roles != self.roles {
                    io.cx.write(Record::Roles(shard, roles));
                    self.adopt(roles, io);
                }
            }
            (Message::Reply(number, reply), Some(primary)) => {
                primary.on_relayed(*number, reply, &mut self.data, io)
            }
            _ => {}
        }
        self.relay(io);
    }

    fn relay(&mut self, io: &mut Io) {
        self.primary.iter_mut().for_each(|primary| primary.relay(&self.data, io));
    }

    fn adopt(&mut self, roles: Roles, io: &mut Io) {
        if core::mem::replace(&mut self.roles, roles).epoch != roles.epoch {
            self.take_role(io);
            if self.is_primary() {
                io.cx.event(Event::Promote).epoch(u64::from(roles.epoch) + 1).emit();
            }
        } else if let Some(primary) = &mut self.primary {
            primary.adopt(roles, io);
        }
    }

    pub(super) fn on_alarm(&mut self, alarm: Alarm, io: &mut Io) {
        match (alarm, &mut self.primary) {
            (Alarm::Ship { upto, began_us }, Some(primary))
                if primary.session.began_us == began_us =>
            {
                primary.ship(upto, io)
            }
            (Alarm::Tick, _) => self.tick(io),
            _ => {}
        }
    }

    fn tick(&mut self, io: &mut Io) {
        self.relay(io);
        let heartbeat = match &self.primary {
            Some(primary) => primary.tick(io),
            None => Heartbeat { position: self.replica.position(), ..Heartbeat::default() },
        };
        if let Some(monitor) = io.part.controller {
            io.send_synced(
                monitor,
                Message::Heartbeat(Heartbeat { version: self.roles.version, ..heartbeat }),
            );
        }
        io.after(tick_us(io), Alarm::Tick);
    }

    pub(super) fn heap_size(&self, later: Option<&Database>) -> usize {
        let later_primary = later.and_then(|it| it.primary.as_deref());
        self.data.heap_size(later.map(|it| &it.data))
            + self.primary.as_ref().map_or_default(|primary| primary.heap_size(later_primary))
    }
}
