//! Interns servers, packets and checker states: stores each distinct value once, with its hash
//! under every renaming, and gives it an id.

use super::{Packet, State, StateSpace};
use crate::explore::exhaust::hash::{EXACT_HASHER, RenamingHasher, exact_hash};
use crate::explore::exhaust::server::Server;
use crate::explore::exhaust::{Explored, MessageOf};
use crate::process::NodeId;
use alloc::rc::Rc;
use core::hash::{Hash, Hasher};

/// Seeds that make the three kinds of part hash differently.
const SERVER: u64 = 1;
const PACKET: u64 = 2;
const CHECKER: u64 = 3;

impl<P: Explored> StateSpace<P> {
    pub(super) fn intern_server(&mut self, server: Server<P>) -> u32 {
        let mut hasher = EXACT_HASHER;
        server.hash_exact(&mut hasher);
        let (id, is_new) =
            self.server_ids.get_or_insert(hasher.finish(), self.servers.len() as u32);
        if is_new {
            for renaming in &self.renamings {
                let mut hasher = RenamingHasher::new(SERVER, renaming, server.durable);
                server.hash_abstract(&mut hasher);
                self.server_hashes.push(hasher.finish());
            }
            let up = u64::from(server.process.is_some());
            self.disks.push(server.written() << 33 | server.durable << 1 | up);
            self.servers.push(Rc::new(server));
        }
        id
    }

    pub(super) fn intern_packet(&mut self, from: NodeId, to: NodeId, message: MessageOf<P>) -> u32 {
        let content = (from, to, message);
        let (id, is_new) =
            self.packet_ids.get_or_insert(exact_hash(&content), self.packets.len() as u32);
        if is_new {
            for renaming in &self.renamings {
                let mut hasher = RenamingHasher::new(PACKET, renaming, 0);
                content.hash(&mut hasher);
                self.packet_hashes.push(hasher.finish());
            }
            let (from, to, message) = content;
            self.packets.push(Packet { from, to, message: Rc::new(message) });
        }
        id
    }

    pub(super) fn intern_checker(&mut self, checker: P::Check) -> u32 {
        let (id, is_new) =
            self.checker_ids.get_or_insert(exact_hash(&checker), self.checkers.len() as u32);
        if is_new {
            for renaming in &self.renamings {
                let mut hasher = RenamingHasher::new(CHECKER, renaming, 0);
                checker.hash(&mut hasher);
                self.checker_hashes.push(hasher.finish());
            }
            self.checkers.push(checker);
        }
        id
    }

    pub(in crate::explore::exhaust) fn server_at(
        &self,
        state: &State,
        server: u16,
    ) -> &Rc<Server<P>> {
        &self.servers[state.servers[usize::from(server)] as usize]
    }

    pub(in crate::explore::exhaust) fn packet_by_id(&self, id: u32) -> &Packet<P> {
        &self.packets[id as usize]
    }
}
