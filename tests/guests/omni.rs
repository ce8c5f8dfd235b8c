//! Hosts `omnipaxos` 0.2.4. The library writes inside its handlers, and assumes that a write is
//! durable when the call returns. The host therefore emulates a synchronous disk: after a write,
//! the process handles no input and sends no message until the write has been synced.
//!
//! The library is designed for sessions such as TCP's, so it runs on the harness's connections.
//! Without them, a restart and one slow link can break its debug assertion that a log sync never
//! overwrites decided entries. In about 3% of its runs the search for a linearization exceeds its
//! budget, and that check is unknown.

use super::{Applied, Guest, TICK};
use happens_before_test::clients::{self, Request};
use happens_before_test::library::WriteId;
use happens_before_test::{Io, Node, NodeId};
use omnipaxos::ballot_leader_election::Ballot;
use omnipaxos::messages::Message;
use omnipaxos::storage::{NoSnapshot, StopSign, Storage, StorageOp, StorageResult};
use omnipaxos::util::LogEntry;
use omnipaxos::{ClusterConfig, OmniPaxos, ServerConfig};
use std::cell::RefCell;
use std::collections::VecDeque;
use std::fmt;
use std::rc::Rc;
use std::time::Duration;

#[derive(Clone, Debug)]
pub struct Entry(Request);

impl omnipaxos::storage::Entry for Entry {
    type Snapshot = NoSnapshot;
}

/// One write, as it is stored on disk.
#[derive(Debug)]
enum Op {
    /// Truncates the log to this length, and then appends these entries.
    Append(u64, Vec<Entry>),
    Promise(Ballot),
    Accepted(Ballot),
    Decided(u64),
}

#[derive(Default)]
struct Kept {
    log: Vec<Entry>,
    promise: Option<Ballot>,
    accepted: Option<Ballot>,
    decided: u64,
    /// Writes that have not been passed to the disk yet.
    fresh: Vec<Op>,
}

impl Kept {
    fn apply(&mut self, op: &Op) {
        match op {
            Op::Append(keep, entries) => {
                self.log.truncate(*keep as usize);
                self.log.extend(entries.iter().cloned());
            }
            Op::Promise(round) => self.promise = Some(*round),
            Op::Accepted(round) => self.accepted = Some(*round),
            Op::Decided(index) => self.decided = *index,
        }
    }
}

/// The guest's storage. It keeps the state in memory, and queues each write for the disk.
#[derive(Clone, Default)]
struct Store(Rc<RefCell<Kept>>);

impl Store {
    fn note(&self, op: Op) -> StorageResult<()> {
        let mut kept = self.0.borrow_mut();
        kept.apply(&op);
        kept.fresh.push(op);
        Ok(())
    }
}

impl Storage<Entry> for Store {
    fn write_atomically(&mut self, ops: Vec<StorageOp<Entry>>) -> StorageResult<()> {
        // All of a handler's writes go into one record, so they are atomic.
        for op in ops {
            match op {
                StorageOp::AppendEntry(entry) => self.append_entry(entry)?,
                StorageOp::AppendEntries(entries) => self.append_entries(entries)?,
                StorageOp::AppendOnPrefix(from, entries) => self.append_on_prefix(from, entries)?,
                StorageOp::SetPromise(ballot) => self.set_promise(ballot)?,
                StorageOp::SetDecidedIndex(index) => self.set_decided_idx(index)?,
                StorageOp::SetAcceptedRound(ballot) => self.set_accepted_round(ballot)?,
                StorageOp::SetCompactedIdx(index) => self.set_compacted_idx(index)?,
                StorageOp::Trim(index) => self.trim(index)?,
                StorageOp::SetStopsign(sign) => self.set_stopsign(sign)?,
                StorageOp::SetSnapshot(snapshot) => self.set_snapshot(snapshot)?,
            }
        }
        Ok(())
    }
    fn append_entry(&mut self, entry: Entry) -> StorageResult<()> {
        self.append_entries(vec![entry])
    }
    fn append_entries(&mut self, entries: Vec<Entry>) -> StorageResult<()> {
        let length = self.0.borrow().log.len() as u64;
        self.note(Op::Append(length, entries))
    }
    fn append_on_prefix(&mut self, from: usize, entries: Vec<Entry>) -> StorageResult<()> {
        self.note(Op::Append(from as u64, entries))
    }
    fn set_promise(&mut self, ballot: Ballot) -> StorageResult<()> {
        self.note(Op::Promise(ballot))
    }
    fn set_decided_idx(&mut self, index: usize) -> StorageResult<()> {
        self.note(Op::Decided(index as u64))
    }
    fn get_decided_idx(&self) -> StorageResult<usize> {
        Ok(self.0.borrow().decided as usize)
    }
    fn set_accepted_round(&mut self, ballot: Ballot) -> StorageResult<()> {
        self.note(Op::Accepted(ballot))
    }
    fn get_accepted_round(&self) -> StorageResult<Option<Ballot>> {
        Ok(self.0.borrow().accepted)
    }
    fn get_entries(&self, from: usize, to: usize) -> StorageResult<Vec<Entry>> {
        Ok(self.0.borrow().log.get(from..to).unwrap_or(&[]).to_vec())
    }
    fn get_log_len(&self) -> StorageResult<usize> {
        Ok(self.0.borrow().log.len())
    }
    fn get_suffix(&self, from: usize) -> StorageResult<Vec<Entry>> {
        Ok(self.0.borrow().log.get(from..).unwrap_or(&[]).to_vec())
    }
    fn get_promise(&self) -> StorageResult<Option<Ballot>> {
        Ok(self.0.borrow().promise)
    }
    // These tests use neither reconfiguration nor compaction.
    fn set_stopsign(&mut self, _: Option<StopSign>) -> StorageResult<()> {
        Ok(())
    }
    fn get_stopsign(&self) -> StorageResult<Option<StopSign>> {
        Ok(None)
    }
    fn trim(&mut self, _: usize) -> StorageResult<()> {
        Ok(())
    }
    fn set_compacted_idx(&mut self, _: usize) -> StorageResult<()> {
        Ok(())
    }
    fn get_compacted_idx(&self) -> StorageResult<usize> {
        Ok(0)
    }
    fn set_snapshot(&mut self, _: Option<NoSnapshot>) -> StorageResult<()> {
        Ok(())
    }
    fn get_snapshot(&self) -> StorageResult<Option<NoSnapshot>> {
        Ok(None)
    }
}

/// An input that is queued while the process waits for its disk.
enum Input {
    Message(Message<Entry>),
    Entry(Entry),
    Reconnected(NodeId),
}

/// An OmniPaxos server.
pub struct OmniServer {
    omni: OmniPaxos<Entry, Store>,
    store: Store,
    inputs: VecDeque<Input>,
    durable: WriteId,
    /// The last record that it wrote.
    written: WriteId,
    applied: Applied,
}

impl OmniServer {
    fn waits(&self) -> bool {
        self.written > self.durable
    }

    /// Passes pending writes to the disk, outgoing messages to the network, and decided entries to
    /// the state machine.
    fn flush(&mut self, io: &mut Io<Self>) {
        let fresh = std::mem::take(&mut self.store.0.borrow_mut().fresh);
        if !fresh.is_empty() {
            self.written = io.write(fresh);
        }
        let mut messages = Vec::new();
        self.omni.take_outgoing_messages(&mut messages);
        for message in messages {
            let to = NodeId(message.get_receiver() as u16 - 1);
            io.send(to, message);
        }
        // A decision must be durable before it is applied.
        let decided =
            (!self.waits()).then(|| self.omni.read_decided_suffix(self.applied.entries.len()));
        for entry in decided.flatten().unwrap_or_default() {
            let LogEntry::Decided(Entry(request)) = entry else { panic!("it is not decided") };
            self.applied.apply(Some(request), io);
        }
    }

    /// Handles queued inputs one at a time, until one has to wait for the disk.
    fn work(&mut self, io: &mut Io<Self>) {
        while !self.waits() {
            match self.inputs.pop_front() {
                None => return,
                Some(Input::Message(message)) => self.omni.handle_incoming(message),
                // A leader refuses entries during its prepare phase. The client then times out.
                Some(Input::Entry(entry)) => drop(self.omni.append(entry)),
                Some(Input::Reconnected(peer)) => self.omni.reconnected(u64::from(peer.0) + 1),
            }
            self.flush(io);
        }
    }
}

impl fmt::Debug for OmniServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.omni.get_promise().fmt(f)
    }
}

impl Node for OmniServer {
    type Message = Message<Entry>;
    type Timer = ();

    const CONNECTION_TIMEOUT: Option<Duration> = Some(Duration::from_millis(500));

    fn start(io: &mut Io<Self>) -> Self {
        let store = Store::default();
        io.records::<Vec<Op>>().flatten().for_each(|op| store.0.borrow_mut().apply(op));
        let cluster = ClusterConfig {
            configuration_id: 1,
            nodes: (1..=io.nodes().len() as u64).collect(),
            flexible_quorum: None,
        };
        let server = ServerConfig {
            pid: u64::from(io.id().0) + 1,
            election_tick_timeout: 10,
            resend_message_tick_timeout: 20,
            ..ServerConfig::default()
        };
        let omni = cluster.build_for_server(server, store.clone()).expect("a valid configuration");
        io.set_timer(TICK, ());
        let (durable, inputs) = (WriteId::NONE, VecDeque::new());
        OmniServer { omni, store, inputs, durable, written: durable, applied: Applied::default() }
    }

    fn on_message(&mut self, _: NodeId, message: Message<Entry>, io: &mut Io<Self>) {
        self.inputs.push_back(Input::Message(message));
        self.work(io);
    }

    fn on_connect(&mut self, peer: NodeId, io: &mut Io<Self>) {
        self.inputs.push_back(Input::Reconnected(peer));
        self.work(io);
    }

    fn on_timer(&mut self, (): (), io: &mut Io<Self>) {
        io.set_timer(TICK, ());
        // A process that is blocked on its disk misses clock ticks.
        if !self.waits() {
            self.omni.tick();
            self.flush(io);
        }
    }

    fn on_sync(&mut self, upto: WriteId, io: &mut Io<Self>) {
        self.durable = upto;
        self.flush(io);
        self.work(io);
    }
}

impl clients::Store for OmniServer {
    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        self.inputs.push_back(Input::Entry(Entry(request)));
        self.work(io);
    }
}

impl Guest for OmniServer {
    /// Different servers' ballots never share a number.
    fn leads(&self) -> Option<u64> {
        let Ballot { n, pid, .. } = self.omni.get_promise();
        (self.omni.get_current_leader() == Some((self.omni.get_pid(), true)))
            .then_some(u64::from(n) * 16 + pid)
    }

    fn applied(&self) -> &Applied {
        &self.applied
    }
}
