//! `omnipaxos` 0.2.4 with its own in-memory storage, which it writes to inside its handlers.

use happens_before_workloads::{Cluster, chain};
use omnipaxos::messages::Message;
use omnipaxos::storage::{Entry, NoSnapshot};
use omnipaxos::util::LogEntry;
use omnipaxos::{ClusterConfig, OmniPaxos, ServerConfig};
use omnipaxos_storage::memory_storage::MemoryStorage;
use std::collections::VecDeque;

/// 16 bytes.
#[derive(Clone, Debug)]
pub struct Command([u8; 16]);

impl Entry for Command {
    type Snapshot = NoSnapshot;
}

struct Server {
    omni: OmniPaxos<Command, MemoryStorage<Command>>,
    applied: usize,
    digest: u64,
}

/// A cluster of OmniPaxos servers, connected by a message queue.
pub struct Omni {
    servers: Vec<Server>,
    network: VecDeque<Message<Command>>,
    /// A reusable buffer for one server's outgoing messages. Empty between calls.
    sent: Vec<Message<Command>>,
    delivered: u64,
}

impl Omni {
    fn drain(&mut self, place: usize) {
        let server = &mut self.servers[place];
        server.omni.take_outgoing_messages(&mut self.sent);
        self.network.extend(self.sent.drain(..));
        if server.omni.get_decided_idx() > server.applied {
            for entry in server.omni.read_decided_suffix(server.applied).unwrap_or_default() {
                let LogEntry::Decided(Command(data)) = entry else { panic!("not a command") };
                let number = data.first_chunk().copied().unwrap_or_default();
                server.applied += 1;
                server.digest = chain(server.digest, u64::from_le_bytes(number));
            }
        }
    }

    fn arrive(&mut self) -> Option<usize> {
        let message = self.network.pop_front()?;
        self.delivered += 1;
        let place = message.get_receiver() as usize - 1;
        self.servers[place].omni.handle_incoming(message);
        Some(place)
    }
}

impl Cluster for Omni {
    fn new(servers: u16) -> Omni {
        let nodes: Vec<u64> = (1..=u64::from(servers)).collect();
        let server = |&pid: &u64| {
            let cluster =
                ClusterConfig { configuration_id: 1, nodes: nodes.clone(), ..Default::default() };
            let own = ServerConfig {
                pid,
                election_tick_timeout: 5,
                batch_size: 1,
                leader_priority: u32::from(pid == 1),
                ..Default::default()
            };
            let omni = cluster.build_for_server(own, MemoryStorage::default());
            let omni = omni.unwrap_or_else(|error| panic!("{error}"));
            Server { omni, applied: 0, digest: 0 }
        };
        let all = nodes.iter().map(server).collect();
        let mut omni =
            Omni { servers: all, network: VecDeque::new(), sent: Vec::new(), delivered: 0 };
        while omni.servers[0].omni.get_current_leader() != Some((1, true)) {
            for place in 0..omni.servers.len() {
                omni.servers[place].omni.tick();
                omni.drain(place);
            }
            while omni.deliver_one() {}
        }
        omni
    }

    fn propose(&mut self, number: u64) {
        let mut data = [0; 16];
        data[..8].copy_from_slice(&number.to_le_bytes());
        let taken = self.servers[0].omni.append(Command(data));
        assert!(taken.is_ok(), "the leader takes it");
    }

    fn drain_leader(&mut self) {
        self.drain(0);
    }

    fn deliver_one(&mut self) -> bool {
        let place = self.arrive();
        place.into_iter().for_each(|place| self.drain(place));
        place.is_some()
    }

    fn deliver_all(&mut self) {
        for _ in 0..self.network.len() {
            self.arrive();
        }
        (0..self.servers.len()).for_each(|place| self.drain(place));
    }

    fn applied(&self) -> u64 {
        self.servers[0].applied as u64
    }

    fn digests(&self) -> Vec<u64> {
        self.servers.iter().map(|server| server.digest).collect()
    }

    fn delivered(&self) -> u64 {
        self.delivered
    }
}
