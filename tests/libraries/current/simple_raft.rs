//! A key-value store on simple-raft, over a transport that retransmits unicast messages.

use happens_before_test::clients::{Request, StateMachine, Store, WithClients};
use happens_before_test::{Harness, Io, Node, NodeId, library::Random};
use simple_raft::log::{RaftLog, mem::RaftLogMemory};
use simple_raft::message::{LogEntry, LogIndex, TermId};
use simple_raft::message::{RaftMessage, RaftMessageDestination, SendableRaftMessage};
use simple_raft::node::{AppendError, RaftConfig, RaftNode};
use std::{collections::BTreeMap, fmt, mem, time::Duration};

const TICK: Duration = Duration::from_millis(40);
const RETRANSMISSION_TIMEOUT: Duration = Duration::from_millis(200);

#[derive(Clone)]
enum Packet {
    Broadcast(RaftMessage),
    Unicast(u64, RaftMessage),
    Ack(u64),
}

impl fmt::Debug for Packet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Packet::Broadcast(message) | Packet::Unicast(_, message) => write!(f, "{message}"),
            Packet::Ack(number) => write!(f, "Ack({number})"),
        }
    }
}

#[derive(Clone, Debug)]
enum Timer {
    Tick,
    Retransmit(u64),
}

/// The library's own log, whose next change can be made to fail without any effect.
struct Log {
    memory: RaftLogMemory,
    /// The term of every entry, for properties, which cannot borrow the log mutably.
    terms: Vec<TermId>,
    fails_next: bool,
}

#[rustfmt::skip]
impl RaftLog for Log {
    type Error = ();

    fn append(&mut self, entry: LogEntry) -> Result<(), ()> {
        if mem::take(&mut self.fails_next) {
            return Err(());
        }
        let term = entry.term;
        self.memory.append(entry).inspect(|()| self.terms.push(term))
    }

    fn cancel_from(&mut self, index: LogIndex) -> Result<usize, ()> {
        if mem::take(&mut self.fails_next) {
            return Err(());
        }
        self.memory.cancel_from(index).inspect(|_| self.terms.truncate(index.id as usize - 1))
    }

    fn entry_len(&self, entry: &LogEntry) -> usize { self.memory.entry_len(entry) }
    fn get(&mut self, index: LogIndex) -> Option<LogEntry> { self.memory.get(index) }
    fn get_term(&mut self, index: LogIndex) -> Option<TermId> { self.memory.get_term(index) }
    fn last_taken_index(&self) -> LogIndex { self.memory.last_taken_index() }
    fn last_index(&self) -> LogIndex { self.memory.last_index() }
    fn last_term(&self) -> TermId { self.memory.last_term() }
    fn prev_index(&self) -> LogIndex { self.memory.prev_index() }
    fn prev_term(&self) -> TermId { self.memory.prev_term() }
    fn take_next(&mut self) -> Option<LogEntry> { self.memory.take_next() }
}

/// A server whose log holds at most `CAPACITY` bytes.
struct Server<const CAPACITY: usize> {
    raft: RaftNode<Log, Random, u16>,
    state: StateMachine,
    committed: Vec<LogEntry>,
    sent: u64,
    /// The library requires that a unicast message is retransmitted until it has been processed.
    unacknowledged: BTreeMap<u64, (NodeId, RaftMessage)>,
}

impl<const CAPACITY: usize> Server<CAPACITY> {
    fn term(&self) -> u64 {
        self.raft.leader().1.id
    }

    fn transmit(&self, number: u64, io: &mut Io<Self>) {
        if let Some((to, message)) = self.unacknowledged.get(&number) {
            io.send(*to, Packet::Unicast(number, message.clone()));
            io.set_timer(RETRANSMISSION_TIMEOUT, Timer::Retransmit(number));
        }
    }

    fn flush(&mut self, messages: Vec<SendableRaftMessage<u16>>, io: &mut Io<Self>) {
        for SendableRaftMessage { message, dest } in messages {
            match dest {
                RaftMessageDestination::Broadcast => {
                    for peer in io.peers() {
                        io.send(peer, Packet::Broadcast(message.clone()));
                    }
                }
                RaftMessageDestination::To(peer) => {
                    self.sent += 1;
                    self.unacknowledged.insert(self.sent, (NodeId(peer), message));
                    self.transmit(self.sent, io);
                }
            }
        }
        for entry in self.raft.take_committed() {
            // A new leader appends an empty entry.
            if !entry.data.is_empty() {
                let request = Request::from_bytes(&entry.data);
                io.reply(request.id, self.state.apply(&request));
            }
            self.committed.push(entry);
        }
    }
}

impl<const CAPACITY: usize> Node for Server<CAPACITY> {
    type Message = Packet;
    type Timer = Timer;

    fn start(io: &mut Io<Self>) -> Self {
        let config = RaftConfig {
            election_timeout_ticks: io.setting("election timeout", &[6, 10]),
            heartbeat_interval_ticks: io.setting("heartbeat interval", &[1, 2]),
            replication_chunk_size: io.setting("chunk size", &[1, 200, usize::MAX]),
        };
        let peers = io.peers().map(|peer| peer.0).collect();
        let memory = RaftLogMemory::with_capacity(0, CAPACITY);
        let log = Log { memory, terms: Vec::new(), fails_next: false };
        io.set_timer(TICK, Timer::Tick);
        Server {
            raft: RaftNode::new(io.id().0, peers, log, io.rng(), config),
            state: StateMachine::default(),
            committed: Vec::new(),
            sent: 0,
            unacknowledged: BTreeMap::new(),
        }
    }

    fn on_message(&mut self, from: NodeId, packet: Packet, io: &mut Io<Self>) {
        let message = match packet {
            Packet::Broadcast(message) => message,
            Packet::Unicast(number, message) => {
                io.send(from, Packet::Ack(number));
                message
            }
            Packet::Ack(number) => {
                self.unacknowledged.remove(&number);
                return;
            }
        };
        let messages = self.raft.receive(message, from.0).collect();
        self.flush(messages, io);
    }

    fn on_timer(&mut self, timer: Timer, io: &mut Io<Self>) {
        match timer {
            Timer::Tick => {
                let messages = self.raft.timer_tick().collect();
                self.flush(messages, io);
                io.set_timer(TICK, Timer::Tick);
            }
            Timer::Retransmit(number) => self.transmit(number, io),
        }
    }

    /// The storage has a transient error.
    fn on_operation(&mut self, _: u64, _: &mut Io<Self>) {
        self.raft.log_mut().fails_next = true;
    }
}

impl<const CAPACITY: usize> Store for Server<CAPACITY> {
    fn on_request(&mut self, request: Request, io: &mut Io<Self>) {
        match self.raft.append(request.to_bytes()).map(Iterator::collect) {
            Ok(messages) => self.flush(messages, io),
            Err(AppendError::Cancelled { .. } | AppendError::RaftLogErr(())) => {
                io.redirect(request.id, self.raft.leader().0.copied().map(NodeId));
            }
        }
    }
}

impl<const CAPACITY: usize> fmt::Debug for Server<CAPACITY> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Server")
            .field("is_leader", &self.raft.is_leader())
            .field("term", &self.term())
            .field("committed", &self.committed.len())
            .finish()
    }
}

/// A node cannot restart, because the library always starts from an empty state.
fn test(name: &str) -> Harness<WithClients<Server<{ usize::MAX }>>> {
    Harness::<WithClients<Server<{ usize::MAX }>>>::new(name)
        .nodes(3..=5)
        .chaos(1..=10, "partition pause clock link")
        .always_with("One leader per term", |leaders: &mut BTreeMap<u64, NodeId>, nodes| {
            let mut now = nodes.up().filter(|(_, it)| it.raft.is_leader());
            match now.find(|(id, it)| leaders.entry(it.term()).or_insert(*id) != id) {
                Some((id, it)) => Err(format!("{} is the second: {it:?}.", nodes.name(id))),
                None => Ok(()),
            }
        })
        .always_with("All nodes commit the same entries", |log: &mut Vec<LogEntry>, nodes| {
            for (id, it) in nodes.up() {
                log.extend_from_slice(it.committed.get(log.len()..).unwrap_or_default());
                if !log.starts_with(&it.committed) {
                    return Err(format!("{} has committed a different entry.", nodes.name(id)));
                }
            }
            Ok(())
        })
        .always("A majority stores each committed entry", |nodes| {
            for (id, it) in nodes.up() {
                let Some(entry) = it.committed.last() else { continue };
                let index = it.committed.len();
                let terms = nodes.up().filter_map(|(_, it)| it.raft.log().terms.get(index - 1));
                let copies = terms.filter(|term| **term == entry.term).count();
                if copies <= nodes.count() / 2 {
                    let name = nodes.name(id);
                    return Err(format!(
                        "{name} has committed index {index}, which is on {copies} of the nodes."
                    ));
                }
            }
            Ok(())
        })
        .sometimes("A new leader takes over committed entries", |nodes| {
            nodes.up().any(|(_, it)| {
                let has_old_entries =
                    it.committed.get(1).is_some_and(|old| old.term.id < it.term());
                it.raft.is_leader() && has_old_entries
            })
        })
        // With the smallest chunk size, a follower gains only one entry per round trip.
        .eventually("Every node catches up", Duration::from_secs(30), |nodes| {
            let lengths: Vec<_> = nodes.up().map(|(_, it)| it.committed.len()).collect();
            if lengths.iter().all(|it| *it == lengths[0]) {
                Ok(())
            } else {
                Err(format!("The numbers of committed entries are {lengths:?}."))
            }
        })
        .seeds(0..3)
}

#[test]
fn clients_see_one_copy() {
    test("simple-raft").run();
}

/// A follower reports success even if its log could not remove the conflicting entries.
#[test]
fn a_log_error_commits_an_entry_without_a_majority() {
    let test = test("simple-raft with log errors").operations_every(Duration::from_millis(500));
    let test = test.seeds(7..8).variations(0).shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("a follower lacks the entry");
    assert_eq!(failure.check, "A majority stores each committed entry");
}

/// `RaftLogMemory` still counts the bytes that it has discarded. This needs no faults.
#[test]
fn a_bounded_log_stops_the_cluster() {
    let test = Harness::<WithClients<Server<2_000>>>::new("simple-raft with a bounded log")
        .chaos(0..=0, "link")
        .seeds(0..10)
        .shrinking(Duration::ZERO);
    let failure = test.try_run().expect_err("the log stays full");
    assert_eq!(failure.check, "Acknowledged writes survive");
}
