//! A key-value store on TiKV's `raft`, with snapshots, changes of membership, and reads on followers.

use happens_before_test::clients::{Operation, Request, StateMachine, Store, WithClients};
use happens_before_test::{Harness, Io, Node, NodeId};
use protobuf::Message as _;
use raft::prelude::*;
use raft::storage::MemStorage;
use raft::{GetEntriesContext, SnapshotStatus, StateRole, StorageError};
use std::{collections::BTreeMap, fmt, time::Duration};

const TICK: Duration = Duration::from_millis(20);
const ELECTION_TICKS: usize = 10;
/// A host tells the library how a snapshot's transfer has ended. Ours cannot know, so it guesses.
const SNAPSHOT_TIMEOUT: Duration = Duration::from_millis(300);

/// The library's own log, and a snapshot that has the store's data.
#[derive(Default)]
struct Log {
    memory: MemStorage,
    snapshot: Snapshot,
}

impl Storage for Log {
    fn initial_state(&self) -> raft::Result<RaftState> {
        self.memory.initial_state()
    }

    fn entries(
        &self,
        low: u64,
        high: u64,
        size_max: impl Into<Option<u64>>,
        context: GetEntriesContext,
    ) -> raft::Result<Vec<Entry>> {
        self.memory.entries(low, high, size_max, context)
    }

    fn term(&self, index: u64) -> raft::Result<u64> {
        self.memory.term(index)
    }

    fn first_index(&self) -> raft::Result<u64> {
        self.memory.first_index()
    }

    fn last_index(&self) -> raft::Result<u64> {
        self.memory.last_index()
    }

    fn snapshot(&self, index_min: u64, _to: u64) -> raft::Result<Snapshot> {
        match self.snapshot.get_metadata().index >= index_min.max(1) {
            true => Ok(self.snapshot.clone()),
            false => Err(StorageError::SnapshotTemporarilyUnavailable.into()),
        }
    }
}

/// A record on the disk. It is written as a whole or not at all.
#[derive(Clone, Debug, Default)]
struct Change {
    snapshot: Option<Snapshot>,
    entries: Vec<Entry>,
    state: Option<HardState>,
}

impl Log {
    fn change(&mut self, change: &Change) {
        let mut memory = self.memory.wl();
        if let Some(snapshot) = &change.snapshot {
            memory.apply_snapshot(snapshot.clone()).unwrap();
            self.snapshot = snapshot.clone();
        }
        memory.append(&change.entries).unwrap();
        if let Some(state) = &change.state {
            memory.set_hardstate(state.clone());
        }
    }
}

#[derive(Debug)]
enum Timer {
    Tick,
    SnapshotIsOver(u64),
}

/// With `READ_INDEX`, any server answers reads, after it has asked the leader for its commit index.
/// Otherwise they go through the log.
struct Server<const READ_INDEX: bool> {
    node: RawNode<Log>,
    state: StateMachine,
    applied: u64,
    /// The reads that wait for their index to be applied.
    reads: Vec<(u64, Request)>,
}

impl<const READ_INDEX: bool> Server<READ_INDEX> {
    /// Call this after every input. `io.send` and `io.reply` wait for the disk.
    fn advance(&mut self, io: &mut Io<Self>) {
        while self.node.has_ready() {
            let mut ready = self.node.ready();
            let change = Change {
                snapshot: Some(ready.snapshot().clone()).filter(|it| !it.is_empty()),
                entries: ready.take_entries(),
                state: ready.hs().cloned(),
            };
            if let Some(snapshot) = &change.snapshot {
                self.state = StateMachine::from_bytes(&snapshot.data);
                self.applied = snapshot.get_metadata().index;
            }
            self.store(change, io);
            Self::send(ready.take_messages(), io);
            Self::send(ready.take_persisted_messages(), io);
            for read in ready.take_read_states() {
                self.reads.push((read.index, Request::from_bytes(&read.request_ctx[8..])));
            }
            self.apply(ready.take_committed_entries(), io);
            let mut light = self.node.advance(ready);
            if light.commit_index().is_some() {
                let state = Some(self.node.raft.hard_state());
                self.store(Change { state, ..Change::default() }, io);
            }
            Self::send(light.take_messages(), io);
            self.apply(light.take_committed_entries(), io);
            self.node.advance_apply();
        }
        for (_, read) in self.reads.extract_if(.., |(index, _)| *index <= self.applied) {
            io.reply(read.id, self.state.apply(&read));
        }
        self.compact(io);
        // The library draws its timeout from `thread_rng`, within a range so wide that it shows.
        if self.node.raft.randomized_election_timeout() >= 2 * ELECTION_TICKS {
            let ticks = io.random(ELECTION_TICKS as u64..=2 * ELECTION_TICKS as u64 - 1);
            self.node.raft.set_randomized_election_timeout(ticks as usize);
        }
    }

    fn store(&mut self, change: Change, io: &mut Io<Self>) {
        if change.snapshot.is_some() || change.state.is_some() || !change.entries.is_empty() {
            self.node.mut_store().change(&change);
            io.write(change);
        }
    }

    fn send(messages: Vec<Message>, io: &mut Io<Self>) {
        for message in messages {
            if message.msg_type == MessageType::MsgSnapshot {
                io.set_timer(SNAPSHOT_TIMEOUT, Timer::SnapshotIsOver(message.to));
            }
            io.send(NodeId(message.to as u16 - 1), message);
        }
    }

    fn apply(&mut self, entries: Vec<Entry>, io: &mut Io<Self>) {
        for entry in entries {
            self.applied = entry.index;
            if entry.entry_type == EntryType::EntryConfChangeV2 {
                // An empty one ends a joint configuration. One that cannot be made changes nothing.
                let change = ConfChangeV2::parse_from_bytes(&entry.data).unwrap();
                _ = self.node.apply_conf_change(&change);
            } else if !entry.data.is_empty() {
                let request = Request::from_bytes(&entry.data);
                io.reply(request.id, self.state.apply(&request));
            }
        }
    }

    fn compact(&mut self, io: &mut Io<Self>) {
        let log = self.node.store();
        let (first, last) = (log.first_index().unwrap(), log.last_index().unwrap());
        if self.applied + 1 < first + io.setting("entries per snapshot", &[3, 20, 1_000]) {
            return;
        }
        let mut snapshot = Snapshot { data: self.state.to_bytes().into(), ..Snapshot::default() };
        let metadata = snapshot.mut_metadata();
        metadata.index = self.applied;
        metadata.term = log.term(self.applied).unwrap();
        metadata.set_conf_state(self.node.raft.prs().conf().to_conf_state());
        let entries = match self.applied < last {
            true => log.entries(self.applied + 1, last + 1, None, GetEntriesContext::empty(false)),
            false => Ok(Vec::new()),
        };
        let (entries, state) = (entries.unwrap(), Some(self.node.raft.hard_state()));
        self.store(Change { snapshot: Some(snapshot), entries, state }, io);
    }
}

impl<const READ_INDEX: bool> Node for Server<READ_INDEX> {
    type Message = Message;
    type Timer = Timer;

    fn start(io: &mut Io<Self>) -> Self {
        let voters: Vec<u64> = (1..=io.nodes().len() as u64).collect();
        let memory = MemStorage::new_with_conf_state((voters, Vec::new()));
        let mut log = Log { memory, ..Log::default() };
        io.records().for_each(|change| log.change(change));
        let applied = log.snapshot.get_metadata().index;
        let state = match applied {
            0 => StateMachine::default(),
            _ => StateMachine::from_bytes(&log.snapshot.data),
        };
        let config = Config {
            id: u64::from(io.id().0) + 1,
            election_tick: ELECTION_TICKS,
            heartbeat_tick: 3,
            max_election_tick: usize::MAX / 2,
            applied,
            max_size_per_msg: io.setting("bytes per append", &[0, 1 << 20]),
            check_quorum: io.setting("check quorum", &[false, true]),
            pre_vote: io.setting("pre-vote", &[false, true]),
            ..Config::default()
        };
        let logger = slog::Logger::root(slog::Discard, slog::o!());
        let mut server = Server {
            node: RawNode::new(&config, log, &logger).unwrap(),
            state,
            applied,
            reads: Vec::new(),
        };
        io.set_timer(TICK, Timer::Tick);
        server.advance(io);
        server
    }

    fn on_message(&mut self, _: NodeId, message: Message, io: &mut Io<Self>) {
        // It refuses a reply from a server that is no longer a member.
        _ = self.node.step(message);
        self.advance(io);
    }

    fn on_timer(&mut self, timer: Timer, io: &mut Io<Self>) {
        match timer {
            Timer::Tick => {
                self.node.tick();
                io.set_timer(TICK, Timer::Tick);
            }
            Timer::SnapshotIsOver(to) => self.node.report_snapshot(to, SnapshotStatus::Failure),
        }
        self.advance(io);
    }

    /// An operator makes one or two servers voters or learners. Only a leader accepts that.
    fn on_operation(&mut self, choice: u64, io: &mut Io<Self>) {
        if self.node.raft.state != StateRole::Leader {
            return;
        }
        let count = io.nodes().len() as u64;
        let voters = self.node.raft.prs().conf().to_conf_state().voters;
        let mut ids = vec![choice % count + 1, choice / count % count + 1];
        ids.dedup();
        ids.retain(|id| *id != self.node.raft.id && (voters.len() > 2 || !voters.contains(id)));
        let change = |node_id: u64| {
            let change_type = match voters.contains(&node_id) {
                true => ConfChangeType::AddLearnerNode,
                false => ConfChangeType::AddNode,
            };
            ConfChangeSingle { change_type, node_id, ..ConfChangeSingle::default() }
        };
        let changes: Vec<ConfChangeSingle> = ids.into_iter().map(change).collect();
        if !changes.is_empty() {
            let change = ConfChangeV2 { changes: changes.into(), ..ConfChangeV2::default() };
            _ = self.node.propose_conf_change(Vec::new(), change);
        }
        self.advance(io);
    }
}

impl<const READ_INDEX: bool> Store for Server<READ_INDEX> {
    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        let leader = self.node.raft.leader_id.checked_sub(1).map(|id| NodeId(id as u16));
        if READ_INDEX && request.operation == Operation::Get && leader.is_some() {
            // The context must be unique, also if a client sends its request again.
            let unique = io.random(0..=u64::MAX).to_be_bytes();
            self.node.read_index([&unique[..], &request.to_bytes()].concat());
        } else if leader != Some(io.id()) || self.node.propose(vec![], request.to_bytes()).is_err()
        {
            io.redirect(request.id, leader);
        }
        self.advance(io);
    }
}

impl<const READ_INDEX: bool> fmt::Debug for Server<READ_INDEX> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let raft = &self.node.raft;
        f.debug_struct("Server")
            .field("role", &raft.state)
            .field("term", &raft.term)
            .field("commit", &raft.raft_log.committed)
            .field("state", &self.state)
            .finish()
    }
}

fn test<const READ_INDEX: bool>(name: &str) -> Harness<WithClients<Server<READ_INDEX>>> {
    Harness::<WithClients<Server<READ_INDEX>>>::new(name).nodes(3..=5).always_with(
        "One leader per term",
        |leaders: &mut BTreeMap<u64, NodeId>, nodes| {
            let mut now = nodes.up().filter(|(_, it)| it.node.raft.state == StateRole::Leader);
            match now.find(|(id, it)| leaders.entry(it.node.raft.term).or_insert(*id) != id) {
                Some((id, it)) => Err(format!("{} is the second: {it:?}.", nodes.name(id))),
                None => Ok(()),
            }
        },
    )
}

#[test]
fn members_change_and_logs_are_compacted() {
    let test = test::<false>("raft with changing members");
    test.operations_every(Duration::from_millis(200)).seeds(0..10).run();
}

#[test]
#[ignore = "raft 0.7.0 can answer a read with stale data"]
fn followers_answer_reads() {
    test::<true>("raft with reads on followers").run();
}
