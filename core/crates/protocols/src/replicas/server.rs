//! A replica's state, and its recovery from disk. Every message that it sends waits until all that
//! it has written is synced.

mod election;
mod replication;
mod requests;

use super::declare::{Config, State};
use super::message::{Message, Position, Record, Request};
use super::{Node, Timer};
use crate::common::parts::epoch_log::{Entry, Log};
use crate::kit::*;
use crate::machine::Command;
use litemap::LiteMap;

/// What the primary knows about one secondary.
#[derive(Clone, Copy, Debug)]
struct Progress {
    /// The secondary has the primary's log on disk up to here.
    matched: u64,
    /// The entries up to here have been sent.
    sent: u64,
}

#[derive(Clone, Debug)]
enum Duty {
    /// With the primary of this term, if it is known.
    Secondary(Option<NodeId>),
    /// With the servers that have voted for it.
    Candidate(Vec<NodeId>),
    /// With an element for every server.
    Primary(Vec<Progress>),
}

/// The data as of one index of the log.
#[derive(Clone, Debug, Default)]
struct Snapshot {
    index: u64,
    /// The index of each key's latest write.
    by_key: LiteMap<Text, u64>,
    /// The index of each client's latest write, by which a retry is recognised.
    by_client: LiteMap<NodeId, u64>,
}

impl Snapshot {
    fn advance(&mut self, log: &Log, upto: u64) {
        for index in self.index + 1..=upto {
            if let Some(Entry { command: Some((id, command)), .. }) = log.get(index) {
                self.by_key.insert(command.key().clone(), index);
                self.by_client.insert(id.client, index);
            }
            self.index = index;
        }
    }
}

#[derive(Clone, Debug)]
pub struct Server {
    config: Rc<Config>,
    pub term: u64,
    voted_for: Option<NodeId>,
    duty: Duty,
    pub log: Log,
    pub durable: WriteId,
    /// Always as of the end of the log.
    local: Snapshot,
    /// As of the highest index that the server knows a majority to have. It is never rolled back.
    committed: Snapshot,
    /// Requests that wait for their token or their write concern: each client's latest.
    pub waiting: Vec<Request>,
}

impl Actor<Node> for Server {
    fn boot(
        config: &Rc<Config>,
        disk: Disk<Record>,
        cx: &mut Context<Node>,
    ) -> Result<Self, BootError> {
        let mut server = Server {
            config: config.clone(),
            term: 0,
            voted_for: None,
            duty: Duty::Secondary(None),
            log: Log::default(),
            durable: WriteId::NONE,
            local: Snapshot::default(),
            committed: Snapshot::default(),
            waiting: Vec::new(),
        };
        server.durable = replay(disk, |record, write| match record {
            Record::Term { term, voted_for } => {
                (server.term, server.voted_for) = (*term, *voted_for)
            }
            Record::Entry(entry) => server.log.push(entry.clone(), write),
            Record::Rollback(index) => server.log.truncate_from(*index),
        })?;
        server.local.advance(&server.log, server.log.last_index());
        // In a new replica set, the first server stands for election at once.
        if server.term == 0 && cx.id() == NodeId(0) {
            server.start_election(cx);
        } else {
            server.reset_election_timer(cx);
        }
        Ok(server)
    }

    fn on_message(&mut self, from: NodeId, message: &Message, cx: &mut Context<Node>) {
        if message.epoch() > self.term {
            self.enter_term(message.epoch(), cx);
        }
        match message {
            Message::Request(request) => self.on_client_request(request, cx),
            Message::Append(append) | Message::Heartbeat(append) => {
                self.on_append(from, append, cx)
            }
            Message::Appended { term, is_match, index } if *term == self.term => {
                self.on_appended(from, *is_match, *index, cx);
            }
            Message::VoteRequest { term, last } if *term == self.term => {
                self.on_vote_request(from, *last, cx);
            }
            Message::Vote { term } if *term == self.term => self.on_vote(from, cx),
            _ => {}
        }
        self.serve_waiting(cx);
    }

    fn on_timer(&mut self, timer: Timer, cx: &mut Context<Node>) {
        match timer {
            Timer::Election => self.start_election(cx),
            Timer::Heartbeat => self.replicate(cx),
            _ => {}
        }
        self.serve_waiting(cx);
    }

    fn on_synced(&mut self, upto: WriteId, cx: &mut Context<Node>) {
        self.durable = upto;
        self.count_copies(cx);
        self.serve_waiting(cx);
    }

    fn status(&self) -> NodeStatus {
        let state = match self.duty {
            Duty::Secondary(_) => State::Secondary,
            Duty::Candidate(_) => State::Candidate,
            Duty::Primary(_) => State::Primary,
        };
        state.in_epoch(self.term)
    }

    fn inspect(&self) -> Inspection<Timer> {
        let mut inspection = Inspection::default()
            .field("term", self.term)
            .field("log", self.log.epochs())
            .field("commit", self.commit())
            .field("waiting", self.waiting.len());
        for (key, &index) in self.local.by_key.iter() {
            if let Some((_, value)) = self.write_at(index) {
                inspection = inspection.field(key, value);
            }
        }
        inspection
    }

    fn stored_value(&self, key: &str) -> Option<Text> {
        Some(self.write_at(*self.local.by_key.get(key)?)?.1.clone())
    }

    fn summary(&self) -> Inspection<Timer> {
        Inspection::default()
    }

    fn cells(&self, most: usize) -> Cells {
        self.log.cells(most, self.commit(), self.durable)
    }

    fn share_with(&mut self, earlier: &Self) {
        self.log.share(&earlier.log);
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let snapshots = 2 * self.local.by_key.len() * size_of::<(Text, u64)>();
        self.log.weight(later.map(|later| &later.log)) + snapshots
    }
}

impl Server {
    pub fn is_primary(&self) -> bool {
        matches!(self.duty, Duty::Primary(_))
    }

    pub fn commit(&self) -> u64 {
        self.committed.index
    }

    /// The position of the entry at an index of the log.
    pub fn position(&self, index: u64) -> Position {
        Position { term: self.log.epoch_at(index).unwrap_or(0), index }
    }

    pub fn last(&self) -> Position {
        self.position(self.log.last_index())
    }

    pub fn has(&self, position: Position) -> bool {
        self.log.epoch_at(position.index) == Some(position.term)
    }

    /// The request and the value of the entry at an index, unless it is a no-op.
    pub fn write_at(&self, index: u64) -> Option<(RequestId, &Text)> {
        match &self.log.get(index)?.command {
            Some((id, Command::Put(_, value))) => Some((*id, value)),
            _ => None,
        }
    }

    fn push(&mut self, entry: Entry, cx: &mut Context<Node>) {
        let write = cx.write(Record::Entry(entry.clone()));
        self.log.push(entry, write);
        self.local.advance(&self.log, self.log.last_index());
    }
}

fn send(to: NodeId, message: Message, cx: &mut Context<Node>) {
    cx.send(to, message, cx.written());
}
