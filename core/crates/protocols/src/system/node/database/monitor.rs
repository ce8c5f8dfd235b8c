//! A database's failover monitor. It decides which copy is the primary and which are in sync.
//!
//! Under synchronous replication, every copy that holds a lease has every acknowledged write. So a
//! replica is awaited before it counts as in sync, and stays awaited until its lease has ended.

use super::{position_of, tick_us};
use crate::kit::*;
use crate::system::declare::Rule;
use crate::system::message::{Copies, Heartbeat, Message, Record, Roles};
use crate::system::node::io::{Alarm, Io};
use crate::system::plan::PartPlan;
use happens_before_sim::design::Setting;

#[derive(Clone, Copy)]
struct Member {
    heartbeat: Heartbeat,
    heard_us: u64,
    /// It is at most `failover-after` later than `heard_us`.
    lease_until_us: u64,
}

#[derive(Clone)]
struct Shard {
    /// They are on disk before anyone hears of them.
    roles: Roles,
    members: Vec<Member>,
}

#[derive(Clone)]
pub struct Monitor {
    shards: Vec<Shard>,
}

impl Monitor {
    pub fn boot(disk: Disk<Record>, io: &mut Io) -> Result<Monitor, BootError> {
        // Any copy may have been given a lease just before the restart.
        let lease_until_us = io.now_us + io.get(Setting::FailoverAfter);
        let member =
            Member { heartbeat: Heartbeat::default(), heard_us: io.now_us, lease_until_us };
        let copies = io.part.copies();
        let shard =
            Shard { roles: Roles::initial(copies), members: alloc::vec![member; copies.into()] };
        let mut shards = alloc::vec![shard; io.get(Setting::Shards) as usize];
        replay(disk, |record, _| {
            if let Record::Roles(shard, roles) = *record {
                shards[usize::from(shard)].roles = roles;
            }
        })?;
        io.after(io.get(Setting::FailoverAfter), Alarm::Tick);
        Ok(Monitor { shards })
    }

    pub fn primaries(&self, part: &PartPlan) -> impl Iterator<Item = NodeId> {
        (0..)
            .zip(&self.shards)
            .map(|(shard, it)| part.node(shard * part.copies() + it.roles.primary))
    }

    pub fn on_message(&mut self, from: NodeId, message: &Message, io: &mut Io) {
        match *message {
            Message::Lookup { shard } => self.tell(from, shard, 0, io),
            Message::Heartbeat(heartbeat) => {
                let (shard, copy) = position_of(from, io);
                let Shard { roles, members } = &mut self.shards[usize::from(shard)];
                let member = &mut members[usize::from(copy)];
                (member.heartbeat, member.heard_us) = (heartbeat, io.now_us);
                let mut granted_us = 0;
                if copy == roles.primary || roles.in_sync >> copy & 1 == 1 {
                    granted_us = io.now_us + io.get(Setting::FailoverAfter);
                    member.lease_until_us = granted_us;
                }
                self.tell(from, shard, granted_us, io);
            }
            _ => {}
        }
    }

    fn tell(&self, to: NodeId, shard: u16, lease_until_us: u64, io: &mut Io) {
        let roles = self.shards[usize::from(shard)].roles;
        io.send_synced(to, Message::Roles { shard, roles, lease_until_us });
    }

    pub fn tick(&mut self, io: &mut Io) {
        for number in 0..self.shards.len() as u16 {
            let shard = &mut self.shards[usize::from(number)];
            let roles = shard.next_roles(io);
            if roles == shard.roles {
                continue;
            }
            io.cx.ensure(roles.in_sync & !roles.awaited == 0, "a replica in sync is awaited");
            shard.roles = Roles { version: roles.version + 1, ..roles };
            io.cx.write(Record::Roles(number, shard.roles));
            let part = io.part;
            let copies = (0..part.copies()).map(|copy| part.node(number * part.copies() + copy));
            for node in copies.chain(io.plan.callers(part.id)) {
                self.tell(node, number, 0, io);
            }
        }
        io.after(tick_us(io), Alarm::Tick);
    }
}

impl Shard {
    fn those(&self, test: impl Fn(&Member) -> bool) -> Copies {
        self.members.iter().enumerate().map(|(copy, it)| Copies::from(test(it)) << copy).sum()
    }

    fn next_roles(&self, io: &Io) -> Roles {
        let (roles, primary) = (self.roles, 1 << self.roles.primary);
        let alive = self.those(|it| io.now_us - it.heard_us < io.get(Setting::FailoverAfter));
        let heartbeat = self.members[usize::from(roles.primary)].heartbeat;
        if alive & primary == 0 {
            return self.promote(io).unwrap_or(roles);
        }
        if heartbeat.version != roles.version {
            return roles;
        }
        let healthy = alive & !heartbeat.silent & !primary;
        let leased = self.those(|it| io.now_us < it.lease_until_us);
        Roles {
            awaited: healthy | (roles.awaited & leased),
            in_sync: healthy & (roles.in_sync | (roles.awaited & heartbeat.caught_up)),
            ..roles
        }
    }

    /// The roles with the most advanced eligible replica as the primary.
    fn promote(&self, io: &Io) -> Option<Roles> {
        let Roles { version, epoch, awaited, in_sync, .. } = self.roles;
        // A replica that fell silent together with the primary is no better.
        let mut eligible =
            self.those(|it| io.now_us - it.heard_us < io.get(Setting::FailoverAfter) / 2);
        if io.part.tuning.is_synchronous() && io.config.rules.is_on(Rule::PromoteInSync) {
            eligible &= in_sync;
        }
        let candidates = (0..io.part.copies()).rev().filter(|copy| eligible >> copy & 1 == 1);
        let primary =
            candidates.max_by_key(|&copy| self.members[usize::from(copy)].heartbeat.position)?;
        let others = !(1 << primary);
        Some(Roles {
            version,
            epoch: epoch + 1,
            primary,
            awaited: awaited & others,
            in_sync: in_sync & others,
        })
    }
}
