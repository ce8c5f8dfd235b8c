//! TiKV's `raft` 0.7.0 with its own storage in memory, driven as its example
//! `five_mem_node` does.

use happens_before_workloads::{Cluster, Ticking, chain};
use raft::eraftpb::{Entry, Message};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};
use std::collections::VecDeque;

/// The default limit on appends in flight to one follower.
pub const IN_FLIGHT: usize = 256;

/// A server, and what it has applied.
struct Server {
    node: RawNode<MemStorage>,
    applied: u64,
    digest: u64,
}

/// Creates servers for `in_heap`, with at most `in_flight` appends in flight to each follower.
pub fn ticking(servers: u16, in_flight: usize) -> Vec<impl Ticking> {
    (0..servers).map(|place| Server::new(place, servers, in_flight)).collect()
}

impl Server {
    /// Creates the server with index `place`, counted from 0.
    fn new(place: u16, servers: u16, in_flight: usize) -> Server {
        let config = Config {
            id: u64::from(place) + 1,
            election_tick: 10,
            heartbeat_tick: 1,
            max_size_per_msg: 1 << 20,
            max_inflight_msgs: in_flight,
            ..Config::default()
        };
        let voters: Vec<u64> = (1..=u64::from(servers)).collect();
        let storage = MemStorage::new_with_conf_state((voters, Vec::new()));
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let node = RawNode::new(&config, storage, &logger);
        let mut node = node.unwrap_or_else(|error| panic!("{error}"));
        // Batch the commands that are waiting to be sent into one message.
        node.set_batch_append(true);
        Server { node, applied: 0, digest: 0 }
    }

    fn apply(&mut self, entries: Vec<Entry>) {
        for entry in entries {
            // A leader begins its term with an entry without data.
            if let Some(number) = entry.data.first_chunk() {
                self.applied += 1;
                self.digest = chain(self.digest, u64::from_le_bytes(*number));
            }
        }
    }
}

impl Ticking for Server {
    type Message = Message;

    fn tick(&mut self, _: u64) {
        self.node.tick();
    }

    fn step(&mut self, _: u64, message: Message) {
        // It rejects messages that do not apply to it, which is not a failure.
        let _ = self.node.step(message);
    }

    fn leads(&self) -> bool {
        self.node.raft.state == StateRole::Leader
    }

    fn propose(&mut self, _: u64, number: u64) {
        let mut data = number.to_le_bytes().to_vec();
        data.resize(16, 0);
        self.node.propose(Vec::new(), data).unwrap_or_else(|error| panic!("{error}"));
    }

    fn applied(&self) -> u64 {
        self.applied
    }

    fn checksum(&self) -> u64 {
        self.digest
    }

    fn drain(&mut self, send: &mut impl FnMut(usize, Message)) {
        let send = &mut |message: Message| send(message.to as usize - 1, message);
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            ready.take_messages().into_iter().for_each(&mut *send);
            self.apply(ready.take_committed_entries());
            let mut store = self.node.mut_store().wl();
            store.append(ready.entries()).unwrap_or_else(|error| panic!("{error}"));
            if let Some(state) = ready.hs() {
                store.set_hardstate(state.clone());
            }
            drop(store);
            ready.take_persisted_messages().into_iter().for_each(&mut *send);
            let mut light = self.node.advance(ready);
            if let Some(commit) = light.commit_index() {
                self.node.mut_store().wl().mut_hard_state().set_commit(commit);
            }
            light.take_messages().into_iter().for_each(&mut *send);
            self.apply(light.take_committed_entries());
            self.node.advance_apply();
        }
    }
}

/// A cluster of TiKV Raft servers. With `THRIFTY`, followers learn the commit index from the next
/// append instead of a separate broadcast, as ours do.
pub struct Tikv<const THRIFTY: bool = false> {
    servers: Vec<Server>,
    network: VecDeque<Message>,
    delivered: u64,
}

impl<const THRIFTY: bool> Tikv<THRIFTY> {
    fn drain(&mut self, place: usize) {
        let network = &mut self.network;
        self.servers[place].drain(&mut |_, message| network.push_back(message));
    }

    fn arrive(&mut self) -> Option<usize> {
        let message = self.network.pop_front()?;
        self.delivered += 1;
        let place = message.to as usize - 1;
        self.servers[place].node.step(message).unwrap_or_else(|error| panic!("{error}"));
        Some(place)
    }
}

impl<const THRIFTY: bool> Cluster for Tikv<THRIFTY> {
    fn new(servers: u16) -> Self {
        let all = (0..servers).map(|place| Server::new(place, servers, IN_FLIGHT)).collect();
        let mut tikv = Tikv { servers: all, network: VecDeque::new(), delivered: 0 };
        tikv.servers[0].node.skip_bcast_commit(THRIFTY);
        tikv.servers[0].node.campaign().unwrap_or_else(|error| panic!("{error}"));
        tikv.drain(0);
        while tikv.deliver_one() {}
        tikv
    }

    fn propose(&mut self, number: u64) {
        self.servers[0].propose(0, number);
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

    fn beat(&mut self) {
        if THRIFTY {
            self.servers[0].node.tick();
            self.drain(0);
        }
    }

    fn applied(&self) -> u64 {
        self.servers[0].applied
    }

    fn digests(&self) -> Vec<u64> {
        self.servers.iter().map(|server| server.digest).collect()
    }

    fn delivered(&self) -> u64 {
        self.delivered
    }
}
