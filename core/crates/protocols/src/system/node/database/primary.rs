//! A primary's side of replication: it logs writes, ships them, and decides when to acknowledge.

use super::relay::Relay;
use super::{Data, commit, position_of, tick_us};
use crate::kit::*;
use crate::system::declare::Rule;
use crate::system::message::{
    Copies, Heartbeat, Message, Outcome, Reply, Request, Roles, Session, Write,
};
use crate::system::node::io::{Alarm, Io};
use crate::system::report::{Report, Ticket};
use crate::system::rows::{Extra, Row, Rows};
use alloc::collections::VecDeque;
use happens_before_sim::design::Setting;

#[derive(Clone, Copy)]
struct Follower {
    node: NodeId,
    bit: Copies,
    /// How much of the log is on its disk, once it has the base.
    stored: Option<u32>,
    heard_us: u64,
}

#[derive(Clone)]
pub struct Primary {
    pub session: Session,
    /// It stays empty if there are no replicas.
    log: Chunked<Write>,
    /// How much of the log has been sent. It is at least the base.
    shipped: u32,
    followers: Vec<Follower>,
    awaited: Copies,
    /// The log's length when `awaited` was set. Every later write waits for those replicas.
    awaited_from: u32,
    /// The synchronous writes that wait for replicas, each with the log's length after it.
    unconfirmed: VecDeque<(u32, Ticket, WriteId)>,
    relay: Relay,
}

impl Primary {
    pub fn new(roles: Roles, data: &Data, io: &Io) -> Primary {
        let (shard, own) = position_of(io.cx.id(), io);
        let follower = |copy: u16| Follower {
            node: io.part.node(shard * io.part.copies() + copy),
            bit: 1 << copy,
            stored: None,
            heard_us: io.now_us,
        };
        let followers: Vec<_> =
            (0..io.part.copies()).filter(|it| *it != own).map(follower).collect();
        let entry =
            |(key, stamp), rows| Write { key, stamp, written_us: io.now_us, rows: Extra(rows) };
        let values = data.values().map(|it| entry(it, None));
        let rows = data.rows().map(|row| entry(Default::default(), Some(Rows([row].into()))));
        let log: Chunked<Write> =
            values.chain(rows).take_while(|_| !followers.is_empty()).collect();
        let base = log.len() as u32;
        Primary {
            session: Session { epoch: roles.epoch, began_us: io.now_us, base },
            log,
            shipped: base,
            followers,
            awaited: roles.awaited,
            awaited_from: base,
            unconfirmed: VecDeque::new(),
            relay: Relay::new(data, base, io),
        }
    }

    pub fn adopt(&mut self, roles: Roles, io: &mut Io) {
        (self.awaited, self.awaited_from) = (roles.awaited, self.log.len() as u32);
        self.confirm(io);
    }

    pub fn resign(self, io: &mut Io) {
        for (_, ticket, _) in &self.unconfirmed {
            io.answer(ticket, Reply::of(Outcome::NotServing));
        }
    }

    pub fn waiting(&self) -> usize {
        self.unconfirmed.len()
    }

    pub fn write(&mut self, ticket: &Ticket, data: &mut Data, io: &mut Io) {
        if self.waiting() as u64 >= io.get(Setting::Connections) {
            return io.answer(ticket, Reply::of(Outcome::Full));
        }
        let Request { key, stamp, .. } = ticket.request;
        data.put(key, stamp);
        io.report(Report::Stored(key, stamp));
        self.append(
            Write { key, stamp, written_us: io.now_us, rows: Extra(None) },
            Some(ticket),
            io,
        );
    }

    pub fn commit(&mut self, ticket: &Ticket, data: &mut Data, io: &mut Io) {
        let request = &ticket.request;
        let Some((operation, id)) = request.operation.0.zip(request.commit_id()) else { return };
        if self.waiting() as u64 >= io.get(Setting::Connections) {
            return io.answer(ticket, Reply::of(Outcome::Full));
        }
        match commit::decide(request, id, &io.plan.commits[usize::from(operation.commit)], data, io)
        {
            Ok(rows) => {
                let has_message = rows.iter().any(|it| matches!(it, Row::Outbox(..)));
                self.store(request, Rows(rows.into()), Some(ticket), data, io);
                if has_message {
                    self.relay.push(self.log.len() as u32, id);
                }
            }
            Err(reply) => {
                reply
                    .count
                    .0
                    .into_iter()
                    .for_each(|it| io.report(Report::CountRead(*request, it.value)));
                io.answer(ticket, reply);
            }
        }
    }

    fn store(
        &mut self,
        request: &Request,
        rows: Rows,
        ticket: Option<&Ticket>,
        data: &mut Data,
        io: &mut Io,
    ) {
        data.apply(&rows.0);
        for row in rows.0.iter() {
            if let Row::Value(key, stamp) = *row {
                io.report(Report::Stored(key, stamp));
            }
        }
        io.report(Report::Committed(*request, rows.clone()));
        self.append(
            Write {
                key: request.key,
                stamp: request.stamp,
                written_us: io.now_us,
                rows: Extra(Some(rows)),
            },
            ticket,
            io,
        );
    }

    /// Logs a write that it has applied, and acknowledges it once it is safe enough.
    fn append(&mut self, write: Write, ticket: Option<&Ticket>, io: &mut Io) {
        let record = io.cx.write(write.record());
        let after = if io.config.rules.is_on(Rule::SyncFirst) { record } else { WriteId::NONE };
        if !self.followers.is_empty() {
            self.log.push(write);
            let upto = self.log.len() as u32;
            if io.part.tuning.is_synchronous() {
                self.ship(upto, io);
                self.unconfirmed.extend(ticket.map(|it| (upto, *it, after)));
                return self.confirm(io);
            }
            io.after(io.get(Setting::Lag), Alarm::Ship { upto, began_us: self.session.began_us });
        }
        ticket.into_iter().for_each(|it| io.answer_after(it, Reply::of(Outcome::Ok), after));
    }

    pub fn relay(&mut self, data: &Data, io: &mut Io) {
        self.relay.expire(io);
        let safe = if io.part.tuning.is_synchronous() { self.stored() } else { u32::MAX };
        self.relay.send(safe, data, io);
    }

    pub fn on_relayed(&mut self, number: u64, reply: &Reply, data: &mut Data, io: &mut Io) {
        if let Some(id) = self.relay.on_reply(number, reply.outcome, reply.token, io)
            && let Some(&(_, request)) = data.outbox.get(id)
        {
            self.store(&request, Rows([Row::Relayed(id)].into()), None, data, io);
        }
    }

    pub fn ship(&mut self, upto: u32, io: &mut Io) {
        if upto > self.shipped {
            let first = core::mem::replace(&mut self.shipped, upto);
            self.send_to_all(first, io);
        }
    }

    fn send_to_all(&self, first: u32, io: &mut Io) {
        let message = self.shipped_from(first);
        self.followers.iter().for_each(|it| io.send_synced(it.node, message.clone()));
    }

    fn shipped_from(&self, first: u32) -> Message {
        let writes =
            self.log.iter_from(first as usize).take(self.shipped.saturating_sub(first) as usize);
        Message::Replicate { session: self.session, first, writes: writes.cloned().collect() }
    }

    pub fn on_replicated(
        &mut self,
        from: NodeId,
        stored: Option<u32>,
        is_behind: bool,
        io: &mut Io,
    ) {
        let Some(follower) = self.followers.iter_mut().find(|it| it.node == from) else { return };
        (follower.stored, follower.heard_us) = (follower.stored.max(stored), io.now_us);
        if is_behind {
            io.send_synced(from, self.shipped_from(stored.unwrap_or(0)));
        }
        self.confirm(io);
    }

    /// How much of the log all awaited replicas have.
    fn stored(&self) -> u32 {
        let awaited = self.followers.iter().filter(|it| self.awaited & it.bit != 0);
        awaited.map(|it| it.stored.unwrap_or(0)).min().unwrap_or(u32::MAX)
    }

    fn confirm(&mut self, io: &mut Io) {
        let stored = self.stored();
        while let Some((_, ticket, after)) = self.unconfirmed.pop_front_if(|it| it.0 <= stored) {
            io.answer_after(&ticket, Reply::of(Outcome::Ok), after);
        }
    }

    /// Asks the replicas whether they lack anything, and returns what the monitor needs to know.
    pub fn tick(&self, io: &mut Io) -> Heartbeat {
        self.send_to_all(self.shipped, io);
        let mut heartbeat =
            Heartbeat { position: (self.session, self.log.len() as u32), ..Heartbeat::default() };
        for follower in &self.followers {
            if follower.stored >= Some(self.awaited_from) {
                heartbeat.caught_up |= follower.bit;
            }
            if io.now_us - follower.heard_us >= io.get(Setting::FailoverAfter) {
                heartbeat.silent |= follower.bit;
            }
            // A replica that gets nothing cannot report its own lag.
            if io.now_us - follower.heard_us > 2 * tick_us(io)
                && let Some(oldest) = self.log.get(follower.stored.unwrap_or(0) as usize)
            {
                io.report(Report::Lag(io.now_us - oldest.written_us));
            }
        }
        heartbeat
    }

    pub fn heap_size(&self, later: Option<&Primary>) -> usize {
        self.log.weight(later.map(|it| &it.log), |_| 0)
            + self.waiting() * size_of::<Ticket>()
            + self.relay.heap_size()
    }
}
