//! Stores each server, message and checker state once, and names it by a number.

use super::{Packet, Space, State};
use crate::explore::exhaust::hash::{EXACT, Renamed, exact};
use crate::explore::exhaust::member::Member;
use crate::explore::exhaust::{Explored, MessageOf};
use crate::process::NodeId;
use alloc::rc::Rc;
use core::hash::{Hash, Hasher};

/// Kinds of parts, for their fingerprints.
const SERVER: u64 = 1;
const PACKET: u64 = 2;
const CHECKS: u64 = 3;

impl<P: Explored> Space<P> {
    pub(super) fn member(&mut self, member: Member<P>) -> u32 {
        let mut hasher = EXACT;
        member.tell_all(&mut hasher);
        let (id, new) = self.member_ids.put(hasher.finish(), self.members.len() as u32);
        if new {
            for names in &self.names {
                let mut hasher = Renamed::new(SERVER, names, member.durable);
                member.tell(&mut hasher);
                self.member_hashes.push(hasher.finish());
            }
            let up = u64::from(member.process.is_some());
            self.disks.push(member.written() << 33 | member.durable << 1 | up);
            self.members.push(Rc::new(member));
        }
        id
    }

    pub(super) fn packet(&mut self, from: NodeId, to: NodeId, message: MessageOf<P>) -> u32 {
        let content = (from, to, message);
        let (id, new) = self.packet_ids.put(exact(&content), self.packets.len() as u32);
        if new {
            for names in &self.names {
                let mut hasher = Renamed::new(PACKET, names, 0);
                content.hash(&mut hasher);
                self.packet_hashes.push(hasher.finish());
            }
            let (from, to, message) = content;
            self.packets.push(Packet { from, to, message: Rc::new(message) });
        }
        id
    }

    pub(super) fn check(&mut self, check: P::Check) -> u32 {
        let (id, new) = self.check_ids.put(exact(&check), self.checks.len() as u32);
        if new {
            for names in &self.names {
                let mut hasher = Renamed::new(CHECKS, names, 0);
                check.hash(&mut hasher);
                self.check_hashes.push(hasher.finish());
            }
            self.checks.push(check);
        }
        id
    }

    pub(in crate::explore::exhaust) fn member_at(
        &self,
        state: &State,
        server: u16,
    ) -> &Rc<Member<P>> {
        &self.members[state.members[usize::from(server)] as usize]
    }

    pub(in crate::explore::exhaust) fn packet_of(&self, id: u32) -> &Packet<P> {
        &self.packets[id as usize]
    }
}
