//! The checker's record of the cluster's committed log, independent of any one server.

use super::configuration::Configuration;
use super::log::Log;
use super::message::Entry;
use super::snapshot::{Sessions, Snapshot};
use crate::chunks::Chunked;
use crate::machine::Replicated;
use crate::process::{NodeId, WriteId};
use crate::renaming::Beside;
use crate::segments::Shared;
use alloc::vec::Vec;

/// What the cluster as a whole has committed.
#[derive(Clone, Debug, Default, Hash)]
pub struct Committed<M: Replicated> {
    /// For each index, the hash of the log up to it and the term in which it was committed.
    pub entries: Chunked<(u64, u64)>,
    /// The entries themselves, including those that every server has compacted.
    log: Beside<Log<M>>,
    /// The configurations by index, the initial one at 0.
    configurations: Vec<(u64, Configuration)>,
}

impl<M: Replicated> Committed<M> {
    /// Records the initial configuration when the first server boots.
    pub fn begin(&mut self, configuration: &Configuration) {
        if self.configurations.is_empty() {
            self.configurations.push((0, configuration.clone()));
        }
    }

    /// The hash of the log up to this zero-based position, or 0 if it is not committed.
    pub fn hash_at(&self, position: usize) -> u64 {
        self.entries.get(position).map_or_default(|(hash, _)| *hash)
    }

    /// The configuration in effect at `index`.
    pub fn configuration_at(&self, index: u64) -> Option<&Configuration> {
        let as_of = self.configurations.iter().rev().find(|(known, _)| *known <= index);
        as_of.map(|(_, configuration)| configuration)
    }

    /// Records the next committed entry, taken from the first server to commit it.
    pub fn push(&mut self, hash: u64, term: u64, from: &Log<M>) {
        self.entries.push((hash, term));
        let index = self.entries.len() as u64;
        // The entry is missing only if the server has a snapshot of uncommitted entries.
        let entry = from.shared(index).unwrap_or_else(|| Shared::from(Entry::empty(term)));
        self.log.push(&entry, WriteId(index));
        if let Some(configuration) = entry.configuration() {
            self.configurations.push((index, configuration.clone()));
        }
    }

    /// Approximate heap usage in bytes, excluding what is shared with `later`.
    pub fn weight(&self, later: Option<&Self>) -> usize {
        self.entries.weight(later.map(|later| &later.entries), |_| 0)
            + self.log.weight()
            + size_of_val(&*self.configurations)
    }
}

/// The state that results from applying the committed log up to an index. Entries are applied
/// lazily, when a snapshot has to be checked, so a run without snapshots pays nothing.
#[derive(Clone, Debug, Default, Hash)]
pub struct Replay<M: Replicated> {
    index: u64,
    machine: M,
    sessions: Sessions<M>,
}

impl<M: Replicated> Replay<M> {
    /// Whether the snapshot restores the same state as applying the committed log up to its index.
    pub fn matches_snapshot(&mut self, snapshot: &Snapshot<M>, committed: &Committed<M>) -> bool {
        if snapshot.last_index < self.index {
            *self = Replay::default();
        }
        while self.index < snapshot.last_index {
            self.index += 1;
            if let Some((id, command)) = committed.log.get(self.index).and_then(Entry::command)
                && self.sessions.get(&id.client).is_none_or(|(last, _)| id.number > *last)
            {
                self.sessions.insert(id.client, (id.number, self.machine.apply(command)));
            }
        }
        let (machine, sessions) = snapshot.state();
        // Count the items too, because a duplicated chunk would restore the same state.
        let each_once = snapshot.items.len() == machine.pieces().count() + sessions.len();
        each_once && machine == self.machine && sessions == self.sessions
    }

    /// Approximate memory usage in bytes.
    pub fn weight(&self) -> usize {
        size_of::<Self>()
            + self.machine.weight()
            + self.sessions.len() * size_of::<(NodeId, (u64, M::Answer))>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::Machine;
    use crate::raft::{Content, Item};

    /// A state machine that keeps a sum, but wrongly saves only its lowest byte in a snapshot.
    #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
    struct Sum(u64);

    impl Machine for Sum {
        type Command = u64;
        type Answer = ();
        fn apply(&mut self, more: &u64) {
            self.0 += more;
        }
        fn part<'a>(&self, _: &'a u64) -> &'a str {
            ""
        }
    }

    impl Replicated for Sum {
        type Logged = u64;
        type Piece = u8;
        fn pieces(&self) -> impl Iterator<Item = u8> {
            core::iter::once(self.0 as u8)
        }
        fn restore(&mut self, piece: &u8) {
            self.0 = u64::from(*piece);
        }
    }

    #[test]
    fn a_snapshot_must_match_the_replayed_committed_log() {
        let client = NodeId(3);
        let (mut log, mut committed) = (Log::<Sum>::default(), Committed::default());
        for number in [1, 2, 2, 3] {
            let content = Content::Command(client, number, 100);
            log.push(&Entry { term: 1, content }.into(), WriteId::NONE);
            committed.push(0, 1, &log);
        }
        let mut replay = Replay::default();
        let mut holds = |last_index, sum, numbers: &[u64]| {
            let sessions = numbers.iter().map(|number| Item::Session(client, *number, ()));
            let items = Sum(sum).pieces().map(Item::Piece).chain(sessions).collect();
            let configuration = Configuration::first(0, 3);
            let snapshot = Snapshot { last_index, last_term: 1, configuration, items };
            replay.matches_snapshot(&snapshot, &committed)
        };
        assert!(holds(3, 200, &[2]), "a repeated command counts once");
        assert!(holds(1, 100, &[1]), "an older one may come later");
        assert!(!holds(2, 100, &[2]), "it lacks a command");
        assert!(!holds(2, 200, &[1]), "its session is old");
        assert!(!holds(2, 200, &[2, 2]), "it has an item twice");
        assert!(!holds(4, 300, &[3]), "its pieces lose part of the state");
    }
}
