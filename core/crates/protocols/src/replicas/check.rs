//! The checks. They follow what each client has been told, and the tree that the primaries' logs
//! form, and never look at a token.

use super::client::{Client, Outcome};
use super::declare::Invariant;
use super::message::{Position, Record, Version};
use super::server::Server;
use super::{Node, Replicas};
use crate::common::checks::client_history::{Checks, ClientHistory, Rank, Seen, quoted, result};
use crate::common::checks::remains::as_concluded;
use crate::common::checks::survival::confirm_loss;
use crate::common::checks::survival::kept_nowhere;
use crate::kit::*;
use crate::machine::{Answer, Command};
use alloc::format;

const CHECKS: Checks =
    Checks { causal: Invariant::Causal.index(), sequential: Invariant::Sequential.index() };

fn rank(version: Version) -> Rank {
    (version.position.term, version.position.index)
}

/// A write that a client has made or read.
#[derive(Clone, Debug)]
struct Known {
    version: Version,
    key: Text,
    value: Text,
    /// The operation that made or read it.
    operation: RequestId,
}

/// What one primary has added to the log.
#[derive(Clone, Debug)]
struct Branch {
    /// The last entry of an earlier term in its log.
    base: Position,
    /// Its latest entry. The index is that of `base` while it has added none.
    tip: Position,
}

/// All logs that have existed, as a tree that forks at failovers.
#[derive(Clone, Debug, Default)]
struct LogTree {
    /// A branch comes after the one that it starts from.
    branches: Vec<Branch>,
    /// By client and request number: the positions of a write. A retry can give it several.
    copies: Vec<Chunked<Vec<Position>>>,
}

impl LogTree {
    fn follow(&mut self, primary: &Server) {
        let term = primary.term;
        if !self.branches.iter().rev().any(|branch| branch.tip.term == term) {
            let base = primary.position(primary.log.range_of(term).0 - 1);
            self.branches.push(Branch { base, tip: Position { term, ..base } });
        }
        let Some(branch) = self.branches.iter_mut().rfind(|it| it.tip.term == term) else { return };
        while branch.tip.index < primary.log.last_index() {
            branch.tip.index += 1;
            if let Some((writer, _)) = primary.write_at(branch.tip.index) {
                let (client, number) = (writer.client.index(), writer.number as usize);
                self.copies.resize(self.copies.len().max(client + 1), Chunked::default());
                let copies = &mut self.copies[client];
                (copies.len()..=number).for_each(|_| copies.push(Vec::new()));
                copies.get_mut(number).into_iter().for_each(|it| it.push(branch.tip));
            }
        }
    }

    /// Whether the log that ends at `end` has this entry.
    fn has_entry(&self, mut end: Position, entry: Position) -> bool {
        for branch in self.branches.iter().rev() {
            if end.term <= entry.term {
                break;
            }
            if branch.tip.term == end.term {
                end = branch.base;
            }
        }
        end.term == entry.term && end.index >= entry.index
    }

    /// Whether it has this write, which a retry may have put on several branches.
    fn has_write(&self, end: Position, write: Version) -> bool {
        let RequestId { client, number } = write.writer;
        let copies = self.copies.get(client.index()).and_then(|it| it.get(number as usize));
        copies.into_iter().flatten().chain([&write.position]).any(|it| self.has_entry(end, *it))
    }

    /// Adds a write to a set, which keeps only the latest write of each key on each branch.
    fn add(&self, set: &mut Vec<Known>, new: Known) {
        let covers = |a: &Known, b: &Known| {
            a.key == b.key && self.has_entry(a.version.position, b.version.position)
        };
        if !set.iter().any(|old| covers(old, &new)) {
            set.retain(|old| !covers(&new, old));
            set.push(new);
        }
    }
}

#[derive(Clone, Debug, Default)]
struct Session {
    open: Option<(RequestId, Command)>,
    wrote: Vec<Known>,
    read: Vec<Known>,
}

/// The checker.
#[derive(Clone, Debug, Default)]
pub struct Invariants {
    tree: LogTree,
    /// The end of the committed log, and the primary that committed it.
    commit: (Position, u16),
    /// Each node's current session. Those of servers stay empty.
    sessions: Vec<Session>,
    /// For each write that is not committed yet, its session as it was when the write began.
    uncommitted: Vec<Session>,
    /// Acknowledged writes that are not committed yet, and always the latest one.
    acknowledged: Vec<Known>,
    /// The latest acknowledged write that is known to be committed.
    secured: Option<Known>,
    /// The end of each server's log: in memory while it runs, and on disk while it is down.
    ends: Vec<Position>,
    /// A server has stopped or started since `check_survival` last looked.
    has_restarts: bool,
    examined: Examined,
    history: ClientHistory,
}

/// A violation that is about a write which a server's log lacks.
fn lacking(check: Invariant, node: NodeId, server: NodeId, write: &Known, text: String) -> Finding {
    let Position { term, index } = write.version.position;
    let cells = alloc::vec![(server, index)];
    check
        .finding(node, text)
        .key(&write.key)
        .operation(write.version.writer)
        .operation(write.operation)
        .cells(cells)
        .epoch(term)
        .index(index)
}

/// The end of the log that a server would recover from these records.
fn end_on_disk(records: &Chunked<Record>) -> Position {
    let mut terms = Vec::new();
    for record in records.iter() {
        match record {
            Record::Entry(entry) => terms.push(entry.epoch),
            Record::Rollback(index) => terms.truncate(index.saturating_sub(1) as usize),
            Record::Term { .. } => {}
        }
    }
    Position { term: terms.last().copied().unwrap_or(0), index: terms.len() as u64 }
}

impl Invariants {
    fn start_session(&mut self, client: NodeId) {
        if self.sessions.len() <= client.index() {
            self.sessions.resize(client.index() + 1, Session::default());
        }
        self.history.start_session(client);
        self.sessions[client.index()] = Session::default();
    }

    fn follow_client(
        &mut self,
        node: NodeId,
        client: &Client,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        for effect in effects {
            match (effect, client.last) {
                (Effect::Reply { response, .. }, Some(Outcome::Answered { by, version })) => {
                    self.answered(node, by, response, version, kernel, found);
                }
                (Effect::GiveUp(_), Some(Outcome::Refused)) => self.start_session(node),
                _ => {}
            }
        }
        let session = &mut self.sessions[node.index()];
        if session.open.as_ref() != client.queue.first() {
            session.open = client.queue.first().cloned();
            if let Some((id, Command::Put(key, value))) = &session.open {
                self.history.begin_write(*id, key, value);
                self.uncommitted.push(session.clone());
            }
        }
    }

    /// Read your writes and monotonic reads: a read must return the session's latest write or read
    /// of that key, or a write that comes after it in the log.
    fn answered(
        &mut self,
        client: NodeId,
        server: NodeId,
        answer: &Answer,
        version: Option<Version>,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let (session, tree) = (&mut self.sessions[client.index()], &self.tree);
        match (session.open.take(), answer, version) {
            (Some((id, Command::Put(key, value))), _, Some(version)) => {
                self.history.acknowledge(id, rank(version));
                self.examined.note(Invariant::Durability.index());
                let write = Known { version, key, value, operation: id };
                tree.add(&mut session.wrote, write.clone());
                self.acknowledged.push(write);
                self.check_durability(self.acknowledged.len().saturating_sub(2), kernel, found);
            }
            (Some((id, Command::Get(key))), Answer::Value(value), _) => {
                let end = version.map_or(Position::default(), |version| version.position);
                for (check, earlier, did, preposition) in [
                    (Invariant::ReadYourWrites, &session.wrote, "wrote", "to"),
                    (Invariant::MonotonicReads, &session.read, "read", "from"),
                ] {
                    self.examined.add(check.index(), earlier.iter().any(|it| it.key == key).into());
                    let is_missed = |it: &&Known| it.key == key && !tree.has_write(end, it.version);
                    let Some(missed) = earlier.iter().find(is_missed) else { continue };
                    let text = format!(
                        "{} {did} {} {preposition} {}, but a later read returned {}.",
                        kernel.node(client).name,
                        quoted(&missed.value),
                        quoted(&key),
                        result(value.as_ref())
                    );
                    found.push(lacking(check, client, server, missed, text));
                }
                let read = version.zip(value.clone());
                let seen = read.as_ref().map(|(version, value)| Seen {
                    writer: version.writer,
                    value,
                    rank: rank(*version),
                });
                found.extend(self.history.read(client, &key, seen, CHECKS, kernel));
                if let Some((version, value)) = read {
                    tree.add(&mut session.read, Known { version, key, value, operation: id });
                }
            }
            _ => {}
        }
    }

    /// Monotonic writes and writes follow reads: the log before a committed write must have all
    /// that its session had written and read.
    fn check_commit(&mut self, write: Version, kernel: &Kernel, found: &mut Findings) {
        let (id, primary) = (write.writer, NodeId(self.commit.1));
        for session in &self.uncommitted {
            let Some((_, command)) = session.open.as_ref().filter(|it| it.0 == id) else {
                continue;
            };
            for (check, earlier, did) in [
                (Invariant::MonotonicWrites, &session.wrote, "wrote"),
                (Invariant::WritesFollowReads, &session.read, "read"),
            ] {
                self.examined.add(check.index(), (!earlier.is_empty()).into());
                let is_lost = |it: &&Known| !self.tree.has_write(write.position, it.version);
                let Some(lost) = earlier.iter().find(is_lost) else { continue };
                let text = format!(
                    "{}'s write to {} is committed without {} = {}, which it {did} first.",
                    kernel.node(id.client).name,
                    quoted(command.key()),
                    quoted(&lost.key),
                    quoted(&lost.value)
                );
                found.push(lacking(check, primary, primary, lost, text));
            }
        }
        let is_settled =
            |(open, _): &(RequestId, Command)| open.client == id.client && open.number <= id.number;
        self.uncommitted.retain(|session| !session.open.as_ref().is_some_and(is_settled));
    }

    /// An acknowledged write is lost once the committed log has taken another branch. This looks at
    /// the writes from place `first` on.
    fn check_durability(&mut self, first: usize, kernel: &Kernel, found: &mut Findings) {
        let (commit, primary, tree) = (self.commit.0, NodeId(self.commit.1), &self.tree);
        let latest = self.acknowledged.last().map(|write| write.version.writer);
        let mut writes = self.acknowledged.split_off(first);
        writes.retain(|write| {
            let is_committed = tree.has_write(commit, write.version);
            if is_committed {
                self.secured = Some(write.clone());
            }
            if tree.has_entry(write.version.position, commit) {
                return true;
            }
            if is_committed {
                return Some(write.version.writer) == latest;
            }
            let text = format!(
                "{}'s write of {} to {} was acknowledged, but a failover lost it.",
                kernel.node(write.version.writer.client).name,
                quoted(&write.value),
                quoted(&write.key)
            );
            found.push(lacking(Invariant::Durability, primary, primary, write, text));
            false
        });
        self.acknowledged.append(&mut writes);
    }

    /// A write is lost too if no log has it any more, even before another is committed.
    fn check_survival(&self, write: &Known, node: NodeId, kernel: &Kernel) -> Option<Finding> {
        if self.ends.iter().any(|end| self.tree.has_write(*end, write.version)) {
            return None;
        }
        let text = format!(
            "{}'s write of {} to {} was acknowledged, but no replica has it any more.",
            kernel.node(write.version.writer.client).name,
            quoted(&write.value),
            quoted(&write.key)
        );
        Some(lacking(Invariant::Durability, node, node, write, text).because(kept_nowhere()))
    }

    pub(super) fn judgement(&self, check: u8) -> Judgement {
        let (singular, plural) = match Invariant::at(check) {
            Some(Invariant::Causal) => return self.history.causal_judgement(),
            Some(Invariant::Sequential) => return self.history.sequential_judgement(),
            Some(Invariant::ReadYourWrites) => {
                ("read after a write of its key", "reads after a write of their key")
            }
            Some(Invariant::MonotonicReads) => ("repeated read", "repeated reads"),
            Some(Invariant::MonotonicWrites) => {
                ("committed write after a write", "committed writes after a write")
            }
            Some(Invariant::WritesFollowReads) => {
                ("committed write after a read", "committed writes after a read")
            }
            _ => ("acknowledged write", "acknowledged writes"),
        };
        self.examined.judgement(check, singular, plural)
    }

    pub(super) fn conclude(
        &self,
        view: &WorldView<Replicas>,
        check: u8,
    ) -> Result<Judgement, Finding> {
        match Invariant::at(check) {
            Some(Invariant::Sequential) => {
                self.history.final_sequential_judgement(CHECKS, view.kernel())
            }
            Some(Invariant::Durability) => {
                let mut writes = self.secured.iter().chain(&self.acknowledged);
                let loss = writes
                    .find_map(|it| self.check_survival(it, NodeId(self.commit.1), view.kernel()));
                loss.map_or_else(|| Ok(self.judgement(check)), |loss| confirm_loss(view, loss))
            }
            _ => Ok(self.judgement(check)),
        }
    }
}

impl Checker<Node> for Invariants {
    fn new(servers: u16) -> Invariants {
        Invariants {
            ends: alloc::vec![Position::default(); servers.into()],
            ..Invariants::default()
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node, _: &Chunked<Record>) {
        match process {
            Node::Client(_) => self.start_session(node),
            Node::Server(server) => {
                (self.ends[node.index()], self.has_restarts) = (server.last(), true)
            }
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record>) {
        if let Some(end) = self.ends.get_mut(node.index()) {
            (*end, self.has_restarts) = (end_on_disk(records), true);
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node,
        effects: &[EffectOf<Node>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let server = match process {
            Node::Client(client) => {
                return self.follow_client(node, client, effects, kernel, found);
            }
            Node::Server(server) => server,
        };
        if core::mem::take(&mut self.has_restarts) {
            found
                .extend(self.secured.as_ref().and_then(|it| self.check_survival(it, node, kernel)));
        }
        self.ends[node.index()] = server.last();
        let Some(primary) = server.is_primary().then_some(server) else { return };
        self.tree.follow(primary);
        let (before, commit) = (self.commit.0, primary.position(primary.commit()));
        if commit <= before {
            return;
        }
        self.commit = (commit, node.0);
        self.check_durability(0, kernel, found);
        for index in before.index + 1..=commit.index {
            if let Some((writer, _)) = primary.write_at(index) {
                let position = primary.position(index);
                self.check_commit(Version { position, writer }, kernel, found);
            }
        }
    }

    fn committed(&self) -> u64 {
        self.commit.0.index
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let sessions = self.sessions.iter().chain(&self.uncommitted);
        let known: usize = sessions.map(|it| it.wrote.len() + it.read.len()).sum();
        let copies = self.tree.copies.iter().enumerate().map(|(client, copies)| {
            let later = later.and_then(|later| later.tree.copies.get(client));
            copies.weight(later, |positions| size_of_val(&**positions))
        });
        copies.sum::<usize>()
            + self.history.weight(later.map(|later| &later.history))
            + (known + self.acknowledged.len()) * size_of::<Known>()
    }
}

/// The check finds a write that is nowhere or rolled back, but does not count its copies.
pub(super) fn examine_loss(view: &WorldView<Replicas>, check: u8) -> Remains {
    let is_blind = check == Invariant::Durability.index();
    as_concluded(view, check, &[Invariant::Durability])
        .then(|| if is_blind { Remains::NotExamined } else { Remains::Intact })
}
