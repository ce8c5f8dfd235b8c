//! The one committed history as the checks keep it: the log up to each index, the state it
//! comes to, the configurations in it. Knows no server.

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
    /// Hash of the log up to each index, and the term of its commit.
    pub entries: Chunked<(u64, u64)>,
    /// The entries themselves, also those that all servers have replaced by snapshots.
    log: Beside<Log<M>>,
    /// The configurations by index, the initial one at 0.
    configurations: Vec<(u64, Configuration)>,
}

impl<M: Replicated> Committed<M> {
    /// A server starts: the first one brings the initial configuration.
    pub fn begin(&mut self, configuration: &Configuration) {
        if self.configurations.is_empty() {
            self.configurations.push((0, configuration.clone()));
        }
    }

    /// Hash of the log up to the entry at a place, 0 if it is not committed.
    pub fn hash_at(&self, place: usize) -> u64 {
        self.entries.get(place).map_or(0, |(hash, _)| *hash)
    }

    /// The latest configuration as of an entry.
    pub fn configuration_at(&self, index: u64) -> Option<&Configuration> {
        let as_of = self.configurations.iter().rev().find(|(known, _)| *known <= index);
        as_of.map(|(_, configuration)| configuration)
    }

    /// The next entry of the history, from the log of the server that is the first to commit it.
    pub fn push(&mut self, hash: u64, term: u64, from: &Log<M>) {
        self.entries.push((hash, term));
        let index = self.entries.len() as u64;
        // It lacks the entry only if it has taken a snapshot of what was never committed.
        let entry = from.shared(index).unwrap_or_else(|| Shared::from(Entry::empty(term)));
        self.log.push(&entry, WriteId(index));
        if let Some(configuration) = entry.configuration() {
            self.configurations.push((index, configuration.clone()));
        }
    }

    /// About how many bytes it owns that a `later` one does not share.
    pub fn weight(&self, later: Option<&Self>) -> usize {
        self.entries.weight(later.map(|later| &later.entries), |_| 0)
            + self.log.weight()
            + size_of_val(&*self.configurations)
    }
}

/// What the committed history comes to up to an index. It is applied only when there is a snapshot to
/// be compared, from where the last one was: a run without snapshots applies nothing.
#[derive(Clone, Debug, Default, Hash)]
pub struct Replay<M: Replicated> {
    index: u64,
    machine: M,
    sessions: Sessions<M>,
}

impl<M: Replicated> Replay<M> {
    /// Whether who starts from this snapshot has the state after its last entry.
    pub fn comes_to(&mut self, snapshot: &Snapshot<M>, committed: &Committed<M>) -> bool {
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
        // Counted, for a chunk that was taken in twice restores the same state.
        let each_once = snapshot.items.len() == machine.pieces().count() + sessions.len();
        each_once && machine == self.machine && sessions == self.sessions
    }

    /// About how many bytes it takes.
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

    /// A sum, of which a snapshot keeps only the lowest byte.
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
    fn a_snapshot_must_restore_what_the_history_came_to() {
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
            replay.comes_to(&snapshot, &committed)
        };
        assert!(holds(3, 200, &[2]), "a repeated command counts once");
        assert!(holds(1, 100, &[1]), "an older one may come later");
        assert!(!holds(2, 100, &[2]), "it lacks a command");
        assert!(!holds(2, 200, &[1]), "its session is old");
        assert!(!holds(2, 200, &[2, 2]), "it has an item twice");
        assert!(!holds(4, 300, &[3]), "its pieces lose part of the state");
    }
}
