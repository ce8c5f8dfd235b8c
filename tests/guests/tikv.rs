//! Hosts TiKV's `raft` 0.7. The library draws election timeouts from a thread-local generator,
//! which is not deterministic. The host configures a huge upper bound so that it can recognise such
//! a draw, and replaces it with a seeded one after every call. Each `Ready` is stored
//! asynchronously: only messages that depend on the disk wait for it, and `on_persist_ready` is
//! called when the sync completes.

use super::{Applied, Guest, TICK};
use happens_before_test::clients::{Request, Store};
use happens_before_test::library::WriteId;
use happens_before_test::{Io, Node, NodeId};
use raft::eraftpb::{self, HardState, Message};
use raft::storage::MemStorage;
use raft::{Config, RawNode, StateRole};
use std::collections::VecDeque;
use std::fmt;

/// The range of the election timeout, in ticks.
const ELECTION_TICKS: (u64, u64) = (15, 30);
const HEARTBEAT_TICKS: usize = 7;

/// What one `Ready` stores.
#[derive(Debug)]
struct Record {
    state: Option<HardState>,
    entries: Vec<eraftpb::Entry>,
}

/// A server that runs TiKV's `raft`.
pub struct TikvRaft {
    node: RawNode<MemStorage>,
    /// The numbers of the `Ready`s that are waiting for a sync, each with its write.
    storing: VecDeque<(u64, WriteId)>,
    written: WriteId,
    durable: WriteId,
    applied: Applied,
}

impl fmt::Debug for TikvRaft {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.node.status().hs.fmt(f)
    }
}

impl TikvRaft {
    /// Replaces the library's election timeout. Call it after anything that may have drawn one.
    fn redraw(&mut self, io: &mut Io<Self>) {
        let (low, high) = ELECTION_TICKS;
        let drawn = self.node.raft.randomized_election_timeout() as u64;
        if !(low..=high).contains(&drawn) {
            let ours = io.random(low..=high) as usize;
            self.node.raft.set_randomized_election_timeout(ours);
        }
    }

    /// Processes one `Ready`: sends its messages, stores its entries and applies committed ones.
    fn take_ready(&mut self, io: &mut Io<Self>) {
        let receiver = |message: &Message| NodeId(message.to as u16 - 1);
        let mut ready = self.node.ready();
        for message in ready.take_messages() {
            io.send_at_once(receiver(&message), message);
        }
        for entry in ready.take_committed_entries() {
            assert_eq!(entry.index, self.applied.entries.len() as u64 + 1, "they come in order");
            self.applied
                .apply((!entry.data.is_empty()).then(|| Request::from_bytes(&entry.data)), io);
        }
        if ready.hs().is_some() || !ready.entries().is_empty() {
            self.written =
                io.write(Record { state: ready.hs().cloned(), entries: ready.entries().clone() });
            let mut store = self.node.mut_store().wl();
            store.append(ready.entries()).expect("no gap in the log");
            if let Some(state) = ready.hs() {
                store.set_hardstate(state.clone());
            }
        }
        for message in ready.take_persisted_messages() {
            io.send(receiver(&message), message);
        }
        self.storing.push_back((ready.number(), self.written));
        self.node.advance_append_async(ready);
        self.node.advance_apply();
    }

    fn persisted(&mut self) {
        while let Some(&(number, _)) = self.storing.front().filter(|(_, w)| *w <= self.durable) {
            self.storing.pop_front();
            self.node.on_persist_ready(number);
        }
    }

    /// Call this after every input.
    fn settle(&mut self, io: &mut Io<Self>) {
        self.redraw(io);
        while self.node.has_ready() {
            self.take_ready(io);
            self.persisted();
            self.redraw(io);
        }
    }
}

impl Node for TikvRaft {
    type Message = Message;
    type Timer = ();

    fn start(io: &mut Io<Self>) -> Self {
        let voters: Vec<u64> = (1..=io.nodes().len() as u64).collect();
        let storage = MemStorage::new_with_conf_state((voters, Vec::new()));
        for record in io.records::<Record>() {
            storage.wl().append(&record.entries).expect("no gap in the log");
            if let Some(state) = &record.state {
                storage.wl().set_hardstate(state.clone());
            }
        }
        let config = Config {
            id: u64::from(io.id().0) + 1,
            election_tick: ELECTION_TICKS.0 as usize,
            heartbeat_tick: HEARTBEAT_TICKS,
            min_election_tick: ELECTION_TICKS.0 as usize,
            max_election_tick: usize::MAX / 2,
            max_size_per_msg: 1 << 20,
            max_inflight_msgs: 256,
            check_quorum: true,
            pre_vote: true,
            ..Config::default()
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let node = RawNode::new(&config, storage, &logger).expect("a valid configuration");
        io.set_timer(TICK, ());
        let (written, durable) = (WriteId::NONE, WriteId::NONE);
        let storing = VecDeque::new();
        let mut raft = TikvRaft { node, storing, written, durable, applied: Applied::default() };
        raft.settle(io);
        raft
    }

    fn on_message(&mut self, _: NodeId, message: Message, io: &mut Io<Self>) {
        // The library rejects messages that do not apply to it, which is not an error here.
        let _ = self.node.step(message);
        self.settle(io);
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        io.set_timer(TICK, ());
        self.node.tick();
        self.settle(io);
    }

    fn on_sync(&mut self, upto: WriteId, io: &mut Io<Self>) {
        self.durable = upto;
        self.persisted();
        self.settle(io);
    }
}

impl Store for TikvRaft {
    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        let leader = self.node.raft.leader_id.checked_sub(1).map(|id| NodeId(id as u16));
        if self.leads().is_none() || self.node.propose(Vec::new(), request.to_bytes()).is_err() {
            io.redirect(request.id, leader);
        }
        self.settle(io);
    }
}

impl Guest for TikvRaft {
    fn leads(&self) -> Option<u64> {
        (self.node.raft.state == StateRole::Leader).then_some(self.node.raft.term)
    }

    fn applied(&self) -> &Applied {
        &self.applied
    }
}
