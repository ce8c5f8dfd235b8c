//! A primary's side of replication: it logs writes, ships them, and decides when to acknowledge.

use super::{Data, position_of, tick_us};
use crate::kit::*;
use crate::system::declare::Rule;
use crate::system::message::{
    Copies, Heartbeat, Message, Outcome, Record, Reply, Request, Roles, Session, Write,
};
use crate::system::node::io::{Alarm, Io};
use crate::system::report::{Report, Ticket};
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
        let entries = data.0.iter().take_while(|_| !followers.is_empty());
        let log: Chunked<Write> = entries
            .map(|((key, _), &stamp)| Write { key: key as u32, stamp, written_us: io.now_us })
            .collect();
        let base = log.len() as u32;
        Primary {
            session: Session { epoch: roles.epoch, began_us: io.now_us, base },
            log,
            shipped: base,
            followers,
            awaited: roles.awaited,
            awaited_from: base,
            unconfirmed: VecDeque::new(),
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
        let record = io.cx.write(Record::Write(key, stamp));
        let after = if io.config.rules.is_on(Rule::SyncFirst) { record } else { WriteId::NONE };
        if !self.followers.is_empty() {
            self.log.push(Write { key, stamp, written_us: io.now_us });
            let upto = self.log.len() as u32;
            if io.part.tuning.is_synchronous() {
                self.ship(upto, io);
                self.unconfirmed.push_back((upto, *ticket, after));
                return self.confirm(io);
            }
            io.after(io.get(Setting::Lag), Alarm::Ship { upto, began_us: self.session.began_us });
        }
        io.answer_after(ticket, Reply::of(Outcome::Ok), after);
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
        Message::Replicate { session: self.session, first, writes: writes.copied().collect() }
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

    fn confirm(&mut self, io: &mut Io) {
        let awaited = self.followers.iter().filter(|it| self.awaited & it.bit != 0);
        let stored = awaited.map(|it| it.stored.unwrap_or(0)).min().unwrap_or(u32::MAX);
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
        self.log.weight(later.map(|it| &it.log), |_| 0) + self.waiting() * size_of::<Ticket>()
    }
}
