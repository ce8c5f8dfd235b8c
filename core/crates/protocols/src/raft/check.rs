//! Raft's safety checks: the five properties of figure 3, durability of committed entries, and
//! monotonic state. They run after every handler, on the server that ran it, and look only at
//! servers' memory and disks, never at messages.
//!
//! Logs are compared by chained hashes, so each check is O(log n) in the length of the run.
//! Checking a snapshot replays the entries since the previous one. It replays the whole log if the
//! snapshot is older than that, or if a server boots from it.

use super::committed::{Committed, Replay};
use super::configuration::{Configuration, majority};
use super::declare::{Event, Invariant};
use super::snapshot::Snapshot;
use super::{Compacted, Entries, Entry, Node, Record, Role};
use crate::check::{Checker, Citation, Examined, Finding, Findings, Judgement};
use crate::chunks::Chunked;
use crate::common::checks::remains::{lost, on_disks};
use crate::common::checks::survival::first_lost;
use crate::common::checks::survival::only_when;
use crate::draw::{StableHasher, mix};
use crate::kit::{Remains, Violation, WorldView};
use crate::machine::{KeyValue, Replicated};
use crate::process::{Effect, EffectOf, NodeId};
use crate::renaming::Beside;
use crate::world::{Kernel, TraceEventKind};
use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};

/// The checker's model of one server.
#[derive(Clone, Debug, Default, Hash)]
struct Known<M: Replicated> {
    term: u64,
    vote: Option<NodeId>,
    commit: u64,
    leading: bool,
    /// Chained hash of the log in memory up to each index.
    log: Chunked<u64>,
    /// `log` as it was when the process stopped, kept so that a restart need not rebuild the hashes
    /// that its snapshot covers.
    former_log: Chunked<u64>,
    /// The log on disk, synced or not. Each index has its chained hash and its record's position.
    disk: Chunked<(u64, u64)>,
    /// The number of disk records reflected in `disk`.
    records: usize,
    /// The position of the last record that removed entries. If it is lost, `disk` is rebuilt.
    settled: usize,
    /// The configuration that the server used most recently.
    configuration: Option<Configuration>,
    /// Whether the server has booted since it was last checked.
    booted: bool,
    /// The expected state at the server's last snapshot.
    replay: Option<Box<Replay<M>>>,
}

impl<M: Replicated> Known<M> {
    /// Forgets the server's volatile state when its process stops or boots.
    fn reset(&mut self, records: &Chunked<Record<M>>, committed: &Committed<M>) {
        let (disk, replay) = (core::mem::take(&mut self.disk), self.replay.take());
        let former_log =
            core::mem::take(if self.log.is_empty() { &mut self.former_log } else { &mut self.log });
        *self = Known {
            former_log,
            disk,
            replay,
            records: self.records,
            settled: self.settled,
            ..Known::default()
        };
        self.replay_records(records, committed);
    }

    /// Resets the in-memory log to the committed log up to `index`, where a snapshot ends.
    fn begin_at(&mut self, index: u64, committed: &Committed<M>) {
        // The hashes are chained, so the last one says whether the earlier log can be reused.
        let mut log =
            core::mem::take(if self.log.is_empty() { &mut self.former_log } else { &mut self.log });
        log.truncate(index as usize);
        if log.last().is_some_and(|last| *last != committed.hash_at(log.len() - 1)) {
            log.truncate(0);
        }
        (log.len()..index as usize).for_each(|position| log.push(committed.hash_at(position)));
        self.log = log;
    }

    /// Replaces the in-memory log with a snapshot and the entries after it.
    fn apply_snapshot_in_memory(
        &mut self,
        snapshot: &Snapshot<M>,
        suffix: &Entries<M>,
        committed: &Committed<M>,
    ) {
        let index = snapshot.last_index as usize;
        // Entries committed in this same step are not in `committed` yet, so trust the server's
        // log.
        let known = index.checked_sub(1).and_then(|position| committed.entries.get(position));
        let same = known.is_none_or(|(hash, _)| self.log.get(index - 1) == Some(hash));
        if same && self.log.len() == index + suffix.len() {
            return;
        }
        self.begin_at(snapshot.last_index, committed);
        for entry in suffix.iter() {
            self.log.push(chain(self.log.last(), entry));
        }
    }

    /// Replaces the log on disk with a snapshot and the entries after it. If the log is unchanged,
    /// its entries keep their original writes. Otherwise they all depend on the snapshot's record.
    fn apply_snapshot_on_disk(
        &mut self,
        snapshot: &Snapshot<M>,
        suffix: &Entries<M>,
        write: u64,
        committed: &Committed<M>,
    ) {
        let index = snapshot.last_index as usize;
        let last = index.checked_sub(1).map_or_default(|position| committed.hash_at(position));
        let same = index == 0 || self.disk.get(index - 1).is_some_and(|(hash, _)| *hash == last);
        if same && self.disk.len() == index + suffix.len() {
            return;
        }
        self.disk = (0..index).map(|position| (committed.hash_at(position), write)).collect();
        for entry in suffix.iter() {
            let hash = chain(self.disk.last().map(|(hash, _)| hash), entry);
            self.disk.push((hash, write));
        }
        self.settled = write as usize;
    }

    /// Updates `disk` to match `records`, which may have grown or lost their tail.
    fn replay_records(&mut self, records: &Chunked<Record<M>>, committed: &Committed<M>) {
        if records.len() < self.settled {
            // A record that removed entries was lost, so those entries are back. Start again.
            (self.disk, self.records, self.settled) = (Chunked::default(), 0, 0);
        } else if records.len() < self.records {
            let kept = self.disk.partition_point(|(_, write)| *write <= records.len() as u64);
            self.disk.truncate(kept);
            self.records = records.len();
        }
        for (position, record) in (self.records..).zip(records.iter_from(self.records)) {
            match record {
                Record::Entry(entry) => {
                    let hash = chain(self.disk.last().map(|(hash, _)| hash), entry);
                    self.disk.push((hash, position as u64 + 1));
                }
                Record::Truncate(index) => {
                    self.disk.truncate((*index as usize).max(1) - 1);
                    self.settled = position + 1;
                }
                Record::Snapshot(log) => {
                    let Compacted { snapshot, behind: suffix } = &**log;
                    self.apply_snapshot_on_disk(snapshot, suffix, position as u64 + 1, committed);
                }
                Record::Term(_) | Record::Vote(_) => {}
            }
        }
        self.records = records.len();
    }
}

/// The entries seen at one index. For each term, this holds the hash of the log up to that entry
/// and the first server that had it.
#[derive(Clone, Debug, Default, Hash)]
struct Firsts {
    /// The first term is stored inline, because most indexes only ever have one.
    one: Option<First>,
    more: Vec<First>,
}

type First = (u64, u64, Beside<NodeId>);

/// The state of Raft's safety checks, for any replicated state machine.
#[derive(Clone, Debug, Hash)]
pub struct Invariants<M: Replicated = KeyValue> {
    /// Derived entirely from the servers' memory and disks.
    servers: Beside<Vec<Known<M>>>,
    /// The leader of each term, sorted by term.
    leaders: Chunked<(u64, NodeId)>,
    /// The entries seen at each index, for the Log Matching check.
    entries: Chunked<Firsts>,
    /// The cluster's committed log.
    committed: Committed<M>,
    /// Counts of examined cases, for the checks whose counts cannot be derived from the fields
    /// above.
    examined: Examined,
}

fn chain<M: Replicated>(before: Option<&u64>, entry: &Entry<M>) -> u64 {
    let mut hasher = StableHasher::with_state(mix(before.copied().unwrap_or(0)));
    entry.hash(&mut hasher);
    hasher.finish()
}

fn name(node: NodeId) -> String {
    format!("n{}", node.0 + 1)
}

impl<M: Replicated> Checker<Node<M>> for Invariants<M> {
    fn new(servers: u16) -> Self {
        Invariants {
            servers: Beside(alloc::vec![Known::default(); usize::from(servers)]),
            leaders: Chunked::default(),
            entries: Chunked::default(),
            committed: Committed::default(),
            examined: Examined::default(),
        }
    }

    fn booted(&mut self, node: NodeId, process: &Node<M>, records: &Chunked<Record<M>>) {
        let Node::Server(server) = process else { return };
        let known = &mut self.servers[node.index()];
        known.reset(records, &self.committed);
        (known.term, known.vote) = (server.current_term, server.voted_for);
        (known.commit, known.booted) = (server.commit_index, true);
        known.configuration = Some(server.configuration().clone());
        known.begin_at(server.log.base(), &self.committed);
        self.committed.begin(server.configuration());
        for entry in server.log.iter() {
            let hash = chain(known.log.last(), entry);
            known.log.push(hash);
        }
    }

    fn after_handler(
        &mut self,
        node: NodeId,
        process: &Node<M>,
        fresh: &[EffectOf<Node<M>>],
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let Node::Server(server) = process else { return };
        let leads = matches!(server.role, Role::Leader(_));
        let before = &self.servers[node.index()];
        let was_leading = before.leading && before.term == server.current_term;
        let old_commit = before.commit;
        // Track the configuration appended in this step. If entries were committed under an earlier
        // configuration than the latest, `deciding` holds that one.
        let (mut written, mut deciding) = (None, None);
        self.check_monotonic(node, server, found);
        for effect in fresh {
            match effect {
                Effect::Write(Record::Entry(entry)) => {
                    self.check_log_matching(node, entry, found);
                    written = entry.configuration().or(written);
                }
                Effect::Write(Record::Snapshot(log)) => {
                    let Compacted { snapshot, behind: suffix } = &**log;
                    self.servers[node.index()].apply_snapshot_in_memory(
                        snapshot,
                        suffix,
                        &self.committed,
                    );
                    let left = self.servers[node.index()].log.len() as u64;
                    if left < old_commit {
                        found.push(removes_committed(node, left + 1));
                    }
                }
                Effect::Mark(mark) if mark.event == Event::Commit.index() => {
                    let before = &self.servers[node.index()].configuration;
                    let in_use = written.or(before.as_ref());
                    deciding = in_use.filter(|it| !it.is(server.configuration())).cloned();
                }
                Effect::Write(Record::Truncate(index)) => {
                    if leads {
                        found.push(leader_rewrites(node, server.current_term, *index));
                    }
                    self.examined.note(Invariant::LeaderCompleteness.index());
                    if *index <= old_commit {
                        found.push(removes_committed(node, *index));
                    }
                    let log = &mut self.servers[node.index()].log;
                    log.truncate((*index as usize).max(1) - 1);
                }
                _ => {}
            }
        }
        let known = &mut self.servers[node.index()];
        if known.term != server.current_term || known.commit != server.commit_index {
            self.examined.note(Invariant::Monotonic.index());
        }
        known.term = server.current_term;
        known.vote = server.voted_for;
        known.leading = leads;
        known.commit = server.commit_index;
        if leads && !was_leading {
            self.check_election(node, server.current_term, found);
        }
        let known = &mut self.servers[node.index()];
        let latest = server.configuration();
        if known.configuration.as_ref().is_none_or(|known| !known.is(latest)) {
            known.configuration = Some(latest.clone());
        }
        let booted = core::mem::take(&mut known.booted);
        let deciding = deciding.as_ref().unwrap_or(latest);
        for index in old_commit + 1..server.commit_index + 1 {
            self.check_commit(node, index, server, deciding, kernel, found);
        }
        for effect in fresh {
            if let Effect::Write(Record::Snapshot(log)) = effect {
                self.check_snapshot(node, &log.snapshot, found);
            }
        }
        if let Some(snapshot) = server.snapshot.as_ref().filter(|_| booted) {
            self.check_snapshot(node, snapshot, found);
        }
    }

    fn after_effects(
        &mut self,
        node: NodeId,
        records: &Chunked<Record<M>>,
        _kernel: &Kernel,
        _found: &mut Findings,
    ) {
        if let Some(known) = self.servers.get_mut(node.index())
            && known.records != records.len()
        {
            known.replay_records(records, &self.committed);
        }
    }

    fn ended(&mut self, node: NodeId, records: &Chunked<Record<M>>) {
        if let Some(known) = self.servers.get_mut(node.index()) {
            known.reset(records, &self.committed);
        }
    }

    fn share_with(&mut self, earlier: &Self) {
        for (known, before) in self.servers.iter_mut().zip(&*earlier.servers) {
            known.log.share(&before.log);
            known.disk.share(&before.disk);
        }
    }

    fn heap_size(&self, later: Option<&Self>) -> usize {
        let servers = self.servers.iter().enumerate().map(|(position, known)| {
            let later = later.and_then(|later| later.servers.get(position));
            known.log.weight(later.map(|later| &later.log), |_| 0)
                + known.disk.weight(later.map(|later| &later.disk), |_| 0)
                + known.replay.as_deref().map_or_default(Replay::weight)
        });
        size_of_val(&**self.servers)
            + servers.sum::<usize>()
            + self.leaders.weight(later.map(|later| &later.leaders), |_| 0)
            + self
                .entries
                .weight(later.map(|later| &later.entries), |terms| size_of_val(&*terms.more))
            + self.committed.weight(later.map(|later| &later.committed))
    }

    fn committed(&self) -> u64 {
        self.committed.entries.len() as u64
    }
}

impl<M: Replicated> Invariants<M> {
    /// Reports how many cases a check has examined, given its position in Raft's declaration. A
    /// protocol that runs Raft with its own machine returns this from
    /// [`Protocol::judgement`](crate::world::Protocol).
    pub fn judgement(&self, check: u8) -> Judgement {
        let (leaders, committed) = (self.leaders.len() as u64, self.committed());
        let examined = self.examined.count(check);
        match Invariant::at(check) {
            Some(Invariant::ElectionSafety | Invariant::LeaderAppendOnly) => {
                Judgement::of(leaders, "term with a leader", "terms with a leader")
            }
            Some(Invariant::LogMatching) => {
                Judgement::of(examined, "comparison of log entries", "comparisons of log entries")
            }
            Some(Invariant::LeaderCompleteness) if committed == 0 && examined > 0 => {
                Judgement::of(examined, "truncation of a log", "truncations of a log")
            }
            Some(Invariant::LeaderCompleteness) => {
                Judgement::of(committed, "committed entry", "committed entries")
            }
            Some(Invariant::Durability) => {
                only_when(Judgement::of(committed, "entry", "entries"), "commit")
            }
            Some(Invariant::StateMachineSafety) => Judgement::of(
                examined,
                "comparison of applied entries",
                "comparisons of applied entries",
            ),
            Some(Invariant::Monotonic) => Judgement::of(
                examined,
                "change of a term or commit index",
                "changes of a term or commit index",
            ),
            Some(Invariant::Linearizable | Invariant::Assertions) | None => Judgement::Unreported,
        }
    }

    /// Whether this is a server that the latest committed configuration lacks.
    pub(super) fn is_outside(&self, node: NodeId) -> bool {
        let committed = self.committed.configuration_at(self.committed.entries.len() as u64 + 1);
        node.index() < self.servers.len() && committed.is_some_and(|it| !it.has(node))
    }

    /// While a server runs, its term and commit index never decrease, and its vote does not change
    /// within a term.
    fn check_monotonic(&self, node: NodeId, server: &super::Server<M>, found: &mut Findings) {
        let known = &self.servers[node.index()];
        let vote_changed = server.current_term == known.term
            && known.vote.is_some()
            && server.voted_for != known.vote;
        let what = if server.current_term < known.term {
            format!("lowered its term from {} to {}", known.term, server.current_term)
        } else if vote_changed {
            format!("changed its vote in term {}", known.term)
        } else if server.commit_index < known.commit {
            format!("lowered its commit index from {} to {}", known.commit, server.commit_index)
        } else {
            return;
        };
        let statement = format!("{} {what}.", name(node));
        found.push(
            Invariant::Monotonic
                .finding(node, statement)
                .cite(Citation::of_kind(TraceEventKind::Restart).at(node)),
        );
    }

    /// The log hash and the server with which this index and term were first seen. Records the
    /// arguments if they have not been seen before.
    fn first_with(&mut self, index: u64, term: u64, hash: u64, node: NodeId) -> (u64, NodeId) {
        let position = index as usize - 1;
        while self.entries.len() <= position {
            self.entries.push(Firsts::default());
        }
        let Some(terms) = self.entries.get(position) else { return (hash, node) };
        let mut known = terms.one.iter().chain(&terms.more);
        if let Some(&(_, first, first_holder)) = known.find(|(known, ..)| *known == term) {
            self.examined.note(Invariant::LogMatching.index());
            return (first, *first_holder);
        }
        if let Some(terms) = self.entries.get_mut(position) {
            let new = (term, hash, Beside(node));
            if terms.one.is_none() { terms.one = Some(new) } else { terms.more.push(new) }
        }
        (hash, node)
    }

    /// The first leader of a term, which is `node` if none is known.
    fn first_leader(&mut self, term: u64, node: NodeId) -> NodeId {
        let position = self.leaders.partition_point(|(known, _)| *known < term);
        match self.leaders.get(position) {
            Some(&(known, first)) if known == term => first,
            _ => {
                // This is nearly always an append, because terms increase.
                let later: Vec<_> = self.leaders.iter_from(position).copied().collect();
                self.leaders.truncate(position);
                self.leaders.push((term, node));
                later.into_iter().for_each(|leader| self.leaders.push(leader));
                node
            }
        }
    }

    /// "If two logs contain an entry with the same index and term, then the logs are
    /// identical in all entries up through the given index" (figure 3).
    fn check_log_matching(&mut self, node: NodeId, entry: &Entry<M>, found: &mut Findings) {
        let known = &mut self.servers[node.index()];
        let hash = chain(known.log.last(), entry);
        known.log.push(hash);
        let index = known.log.len() as u64;
        let (first, first_holder) = self.first_with(index, entry.term, hash, node);
        if first == hash {
            return;
        }
        let term = entry.term;
        let statement = if first_holder == node {
            format!("{} has held two different logs up to index {index}, term {term}.", name(node))
        } else {
            format!(
                "{} and {} both have term {term} at index {index}, but their logs differ up to \
                 there.",
                name(first_holder),
                name(node)
            )
        };
        let mut nodes = alloc::vec![first_holder, node];
        nodes.dedup();
        found.push(
            Invariant::LogMatching
                .finding(node, statement)
                .cite(Event::Leader.cited().epoch(term))
                .cells(nodes.iter().map(|&node| (node, index)))
                .nodes(nodes)
                .epoch(term)
                .index(index),
        );
    }

    /// "At most one leader can be elected in a given term", and "if a log entry is committed
    /// in a given term, then that entry will be present in the logs of the leaders for all
    /// higher-numbered terms" (figure 3).
    fn check_election(&mut self, node: NodeId, term: u64, found: &mut Findings) {
        let first = self.first_leader(term, node);
        if first != node {
            found.push(
                Invariant::ElectionSafety
                    .finding(
                        node,
                        format!("Two leaders in term {term}: {} and {}.", name(first), name(node)),
                    )
                    .cite(Event::Leader.cited().at(first).epoch(term))
                    .cite(Event::Leader.cited().at(node).epoch(term))
                    .nodes([first, node])
                    .epoch(term),
            );
        }
        let below = self.committed.entries.partition_point(|(_, commit_term)| *commit_term < term);
        self.check_complete(node, term, below as u64, found);
    }

    fn check_complete(&self, node: NodeId, term: u64, index: u64, found: &mut Findings) {
        if index == 0 {
            return;
        }
        let Some(&(hash, _)) = self.committed.entries.get(index as usize - 1) else { return };
        let log = &self.servers[node.index()].log;
        if log.get(index as usize - 1) == Some(&hash) {
            return;
        }
        // Report the first committed entry that the leader lacks.
        let lacks = (0..index as usize)
            .find(|&k| log.get(k) != self.committed.entries.get(k).map(|(hash, _)| hash));
        let index = lacks.map_or(index, |k| k as u64 + 1);
        found.push(
            Invariant::LeaderCompleteness
                .finding(
                    node,
                    format!(
                        "{} leads term {term} but lacks the committed entry at index {index}.",
                        name(node)
                    ),
                )
                .cite(Event::Commit.cited().index(index))
                .cite(Event::Leader.cited().at(node).epoch(term))
                .cells([(node, index)])
                .epoch(term)
                .index(index),
        );
    }

    /// Checks an entry that a server has just committed. It must match the cluster's committed log.
    /// If no server has committed it before, it must be synced on a majority and present on every
    /// leader of a later term.
    fn check_commit(
        &mut self,
        node: NodeId,
        index: u64,
        server: &super::Server<M>,
        deciding: &Configuration,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let (position, term) = (index as usize - 1, server.current_term);
        let Some(&hash) = self.servers[node.index()].log.get(position) else { return };
        match self.committed.entries.get(position) {
            Some((known, _)) if *known == hash => {
                self.examined.note(Invariant::StateMachineSafety.index());
            }
            Some(_) => found.push(Invariant::StateMachineSafety.finding(
                    node,
                    format!(
                        "{} applies a different entry at index {index} than another server did.",
                        name(node)
                    ),
                ).cite(Event::Commit.cited().index(index)).cells([(node, index)]).index(index)),
            None if position == self.committed.entries.len() => {
                self.committed.push(hash, term, &server.log);
                self.check_durable(node, index, hash, deciding, kernel, found);
                for later in 0..self.servers.len() as u16 {
                    let known = &self.servers[usize::from(later)];
                    if known.leading && known.term > term {
                        self.check_complete(NodeId(later), known.term, index, found);
                    }
                }
            }
            None => {}
        }
    }

    fn check_durable(
        &self,
        node: NodeId,
        index: u64,
        hash: u64,
        deciding: &Configuration,
        kernel: &Kernel,
        found: &mut Findings,
    ) {
        let on_disk = |server: NodeId| {
            let disk = &kernel.node(server).disk;
            let stored = self.servers[server.index()].disk.get(index as usize - 1);
            stored.is_some_and(|&(known, write)| known == hash && disk.holds(write))
        };
        if deciding.has_quorum(majority, on_disk) {
            return;
        }
        let everyone = deciding.everyone();
        let voters = everyone.iter().filter(|&&server| deciding.votes(server));
        let holders = voters.filter(|&&server| on_disk(server)).count();
        let servers = deciding.voting();
        found.push(
            Invariant::Durability
                .finding(
                    node,
                    format!(
                        "{} commits index {index}, but it is on {holders} of {servers} disks.",
                        name(node)
                    ),
                )
                .cite(Event::Commit.cited().index(index))
                .cells([(node, index)])
                .index(index),
        );
    }
}

impl Invariants {
    /// Finds a committed entry that no server has any more. This needs no election, unlike the
    /// Leader Completeness check.
    pub(super) fn find_loss(&self) -> Option<Finding> {
        let index = first_lost(self.committed.entries.len(), |position| {
            let hash = self.committed.hash_at(position);
            self.servers.iter().any(|known| {
                known.log.get(position) == Some(&hash)
                    || known.disk.get(position).is_some_and(|(stored, _)| *stored == hash)
            })
        })?;
        let statement = format!("No server has the committed entry at index {index} any more.");
        Some(
            Invariant::LeaderCompleteness
                .finding(NodeId(0), statement)
                .cite(Event::Commit.cited().index(index))
                .index(index),
        )
    }
}

/// A snapshot must have the same state and configuration as the committed log at its last index
/// (dissertation §5.1).
impl<M: Replicated> Invariants<M> {
    fn check_snapshot(&mut self, node: NodeId, snapshot: &Snapshot<M>, found: &mut Findings) {
        let index = snapshot.last_index;
        let replay = self.servers[node.index()].replay.get_or_insert_default();
        let lacks = if index == 0 {
            return;
        } else if index > self.committed.entries.len() as u64 {
            "includes uncommitted entries"
        } else if !replay.matches_snapshot(snapshot, &self.committed) {
            "does not match the committed log"
        } else if self.committed.configuration_at(index) != Some(&snapshot.configuration) {
            "has the wrong cluster membership"
        } else {
            return self.examined.note(Invariant::StateMachineSafety.index());
        };
        let statement = format!("{}'s snapshot up to index {index} {lacks}.", name(node));
        found.push(
            Invariant::StateMachineSafety
                .finding(node, statement)
                .cite(Event::Snapshot.cited().index(index))
                .index(index),
        );
    }
}

/// "A leader never overwrites or deletes entries in its log; it only appends new entries".
fn leader_rewrites(node: NodeId, term: u64, index: u64) -> Finding {
    let statement =
        format!("{} leads term {term} and truncates its own log from index {index}.", name(node));
    Invariant::LeaderAppendOnly
        .finding(node, statement)
        .cite(Event::Leader.cited().at(node).epoch(term))
        .epoch(term)
        .index(index)
        .cells([(node, index)])
}

fn removes_committed(node: NodeId, index: u64) -> Finding {
    let statement =
        format!("{} removes the entry at index {index}, which it knows is committed.", name(node));
    Invariant::LeaderCompleteness
        .finding(node, statement)
        .cite(Event::Commit.cited().index(index))
        .index(index)
        .cells([(node, index)])
}

/// Reports what is left of the committed log. A server that has the last committed entry has all of
/// them, so the log is safe if that entry is on a quorum of undamaged disks.
pub(super) fn examine_loss(view: &WorldView<super::Raft>, check: u8) -> Remains {
    let checker = view.checker();
    let (index, last) = (checker.committed(), checker.committed.entries.last());
    let (Some(Invariant::LeaderCompleteness | Invariant::Durability), Some(&(hash, _))) =
        (Invariant::at(check), last)
    else {
        return Remains::Intact;
    };
    let has_it = |server: NodeId| {
        let stored = checker.servers[server.index()].disk.get(index as usize - 1);
        !view.is_damaged(server) && stored.is_some_and(|&(known, _)| known == hash)
    };
    let configuration = checker.committed.configuration_at(index);
    if configuration.is_some_and(|it| it.has_quorum(majority, has_it)) {
        // Once logs have diverged, the last entry says nothing about the earlier ones.
        let has_diverged = |it: &Violation| it.check == Invariant::StateMachineSafety.index();
        let cannot_tell = view.violations().iter().any(has_diverged);
        return if cannot_tell { Remains::NotExamined } else { Remains::Intact };
    }
    let copies = view.servers().filter(|it| has_it(*it)).count();
    lost(view, check, checker.find_loss())
        .then(|| on_disks(copies, copies + 1, || format!("the committed entry {index}")))
}
