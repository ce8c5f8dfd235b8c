//! Hosts TiKV's `raft` 0.7. The library draws election timeouts from a thread-local generator,
//! which is not deterministic. The host configures a huge upper bound so that it can recognise such
//! a draw, and replaces it with a seeded one after every call. Each `Ready` is stored
//! asynchronously: only messages that depend on the disk wait for it, and `on_persist_ready` is
//! called when the sync completes.

use super::host::{Entry, Guest, LEADS, TICK, declared, patience};
use happens_before::declare::Declaration;
use happens_before::machine::{Command, KeyValue};
use happens_before::process::{NodeId, NodeStatus, Process, RequestId, WriteId};
use happens_before::scenario::OperationCall;
use happens_before::view::{Cell, Safety};
use happens_before::world::{Protocol, Setup};
use happens_before_test::{Io, Node};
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
    /// The last index on disk.
    stored: VecDeque<(WriteId, u64)>,
    on_disk: u64,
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

    /// Processes one `Ready`: sends its messages, stores its entries and collects committed ones.
    fn take_ready(&mut self, decided: &mut Vec<(u64, Option<Entry>)>, io: &mut Io<Self>) {
        let receiver = |message: &Message| NodeId(message.to as u16 - 1);
        let mut ready = self.node.ready();
        for message in ready.take_messages() {
            io.send_at_once(receiver(&message), message);
        }
        for entry in ready.take_committed_entries() {
            decided.push((entry.index, entry_of(&entry)));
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
        if let Some(last) = ready.entries().last() {
            // Entries that a new leader has overwritten no longer count as stored or pending.
            self.on_disk = self.on_disk.min(ready.entries()[0].index - 1);
            self.stored.retain(|&(_, index)| index < ready.entries()[0].index);
            self.stored.push_back((self.written, last.index));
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
        while let Some(&(_, index)) = self.stored.front().filter(|(w, _)| *w <= self.durable) {
            self.stored.pop_front();
            self.on_disk = index;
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
        let on_disk = node.raft.raft_log.last_index();
        io.set_timer(TICK, ());
        let (written, durable) = (WriteId::NONE, WriteId::NONE);
        let storing = VecDeque::new();
        let mut raft =
            TikvRaft { node, storing, written, durable, stored: VecDeque::new(), on_disk };
        raft.redraw(io);
        raft
    }

    fn on_message(&mut self, _: NodeId, message: Message, io: &mut Io<Self>) {
        // The library rejects messages that do not apply to it, which is not an error here.
        let _ = self.node.step(message);
        self.redraw(io);
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        io.set_timer(TICK, ());
        self.node.tick();
        self.redraw(io);
    }

    fn on_sync(&mut self, upto: WriteId, io: &mut Io<Self>) {
        self.durable = upto;
        self.persisted();
        self.redraw(io);
    }
}

impl Guest for TikvRaft {
    fn status(&self) -> NodeStatus {
        let state = match self.node.raft.state {
            StateRole::Follower => 0,
            StateRole::Candidate | StateRole::PreCandidate => 1,
            StateRole::Leader => LEADS,
        };
        NodeStatus { state, epoch: self.node.raft.term }
    }

    fn propose(&mut self, entry: Entry, _: &mut Io<Self>) -> Result<(), Option<NodeId>> {
        let leader = self.node.raft.leader_id;
        let hint = (leader > 0).then(|| NodeId(leader as u16 - 1));
        if self.node.raft.state != StateRole::Leader {
            return Err(hint);
        }
        let Entry { id, command } = entry;
        let data = format!("{} {} {command}", id.client.0, id.number);
        self.node.propose(Vec::new(), data.into_bytes()).map_err(|_| None)
    }

    fn settle(&mut self, io: &mut Io<Self>) -> Vec<(u64, Option<Entry>)> {
        let mut decided = Vec::new();
        while self.node.has_ready() {
            self.take_ready(&mut decided, io);
            self.persisted();
            self.redraw(io);
        }
        decided
    }

    fn cells(&self) -> Vec<Cell> {
        let log = &self.node.raft.raft_log;
        let entries = log.all_entries();
        let cell = |entry: &eraftpb::Entry| Cell {
            epoch: entry.term,
            safety: if entry.index <= log.committed {
                Safety::Committed
            } else if entry.index <= self.on_disk {
                Safety::OnDisk
            } else {
                Safety::Written
            },
            label: entry_of(entry).map_or(String::new(), |entry| entry.command.short()),
        };
        entries.iter().map(cell).collect()
    }
}

/// An entry without data is the no-op with which a leader begins its term.
fn entry_of(entry: &eraftpb::Entry) -> Option<Entry> {
    let text = std::str::from_utf8(&entry.data).ok()?;
    let mut words = text.split(' ');
    let client = NodeId(words.next()?.parse().ok()?);
    let number = words.next()?.parse().ok()?;
    let name = words.next()?;
    let arguments: Vec<String> = words.map(str::to_string).collect();
    let command = Command::parse(name, &arguments, 0)?;
    Some(Entry { id: RequestId { client, number }, command })
}

pub struct Tikv;

impl Protocol for Tikv {
    type Process = super::host::Node<TikvRaft>;
    type Machine = KeyValue;
    type Check = super::host::Agreement;
    const DECLARATION: &'static Declaration =
        &Declaration { title: "TiKV's raft", epoch: "term", ..declared("tikv-raft") };
    fn config(setup: &Setup) -> <Self::Process as Process>::Config {
        patience(setup)
    }
    fn request(call: &OperationCall, fresh: u64) -> Option<Command> {
        Command::parse(&call.name, &call.arguments, fresh)
    }
}
