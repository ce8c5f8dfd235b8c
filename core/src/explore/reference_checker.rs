//! A brute-force reference implementation of a replicated log's invariants. After every step it
//! compares whole logs, as the page displays them. It is slow but obviously correct, so the
//! incremental checkers can be tested against it. It never reads a protocol's own state or records.

use crate::declare::Family;
use crate::process::NodeId;
use crate::view::{Safety, Status};
use crate::world::World;
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

/// A log entry's term and command.
type Entry = (u64, String);

/// A server as it was last observed.
#[derive(Clone, Debug, Default)]
struct ServerState {
    log: Vec<Entry>,
    /// The length of the committed prefix.
    committed: usize,
    /// Its term, if it is a leader.
    leader_term: Option<u64>,
}

/// Checks Raft's safety properties by comparing the servers' whole logs.
#[derive(Clone, Debug)]
pub struct ReferenceChecker {
    servers: Vec<ServerState>,
    /// The leader of each term.
    leaders: BTreeMap<u64, u16>,
    /// The committed log. Each entry has the term of the server that first saw it committed.
    committed: Vec<(Entry, u64)>,
    /// Whether a `when` line has fired. If so, a server may have become leader or learnt of a
    /// commit, and been stopped before this checker could observe it.
    pub blind: bool,
}

impl ReferenceChecker {
    /// A checker for a cluster with this number of servers.
    pub fn new(servers: u16) -> ReferenceChecker {
        ReferenceChecker {
            servers: alloc::vec![ServerState::default(); usize::from(servers)],
            leaders: BTreeMap::new(),
            committed: Vec::new(),
            blind: false,
        }
    }

    /// Forgets a server's state. Call this when it restarts, because it may have lost what it held
    /// in memory.
    pub fn reset_server(&mut self, id: NodeId) {
        self.servers[id.index()] = ServerState::default();
    }

    /// Checks a server that has just handled an event. Returns the formal name of a violated
    /// property, if there is one.
    pub fn check_server(&mut self, world: &World, id: NodeId) -> Option<&'static str> {
        let server = id.index();
        let is_down = world.kernel.node(id).status == Status::Down;
        let shown = world.members.cells(id, usize::MAX).filter(|_| !is_down);
        let (Some(shown), Some(status)) = (shown, world.members.status(id)) else {
            self.reset_server(id);
            return None;
        };
        // The entries that a snapshot has replaced are taken from the committed log.
        let compacted = shown.first.saturating_sub(1) as usize;
        let Some(compacted) = self.committed.get(..compacted) else {
            self.reset_server(id);
            return None;
        };
        let committed = shown.cells.iter().filter(|c| c.safety == Safety::Committed).count();
        let committed = compacted.len() + committed;
        let compacted = compacted.iter().map(|(entry, _)| entry.clone());
        let leader_term = (world.family(status.state) == Family::Leads).then_some(status.epoch);
        let cells = shown.cells.into_iter().map(|cell| (cell.epoch, cell.label));
        let log = compacted.chain(cells).collect();
        let before = core::mem::replace(
            &mut self.servers[server],
            ServerState { log, committed, leader_term },
        );
        let now = &self.servers[server];
        if before.leader_term.is_some()
            && before.leader_term == leader_term
            && !now.log.starts_with(&before.log)
        {
            return Some("Leader append-only");
        }
        if !now.log.starts_with(&before.log[..before.committed]) {
            return Some("Leader completeness");
        }
        if let Some(term) = leader_term
            && *self.leaders.entry(term).or_insert(id.0) != id.0
        {
            return Some("Election safety");
        }
        if !self.logs_match(server) {
            return Some("Log matching");
        }
        self.check_committed(server, status.epoch)
    }

    /// Log matching: two logs that have the same term at an index are identical up to that index.
    fn logs_match(&self, server: usize) -> bool {
        let log = &self.servers[server].log;
        self.servers.iter().all(|other| {
            let shared = log.iter().zip(&other.log);
            let last = shared.enumerate().rfind(|(_, (a, b))| a.0 == b.0);
            last.is_none_or(|(index, _)| log[..=index] == other.log[..=index])
        })
    }

    /// Extends the committed log with this server's committed entries. They must agree with it, and
    /// every leader must have all entries committed in earlier terms.
    fn check_committed(&mut self, server: usize, term: u64) -> Option<&'static str> {
        let now = &self.servers[server];
        for (index, entry) in now.log[..now.committed].iter().enumerate() {
            match self.committed.get(index) {
                Some((committed, _)) if committed != entry => return Some("State machine safety"),
                Some(_) => {}
                None => self.committed.push((entry.clone(), term)),
            }
        }
        let lacks_an_entry = |leader: &ServerState| {
            let Some(leader_term) = leader.leader_term else { return false };
            (0..).zip(&self.committed).any(|(index, (entry, committed_in))| {
                let index: usize = index;
                *committed_in < leader_term && leader.log.get(index) != Some(entry)
            })
        };
        self.servers.iter().any(lacks_an_entry).then_some("Leader completeness")
    }
}
