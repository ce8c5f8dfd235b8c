//! Eventual convergence: once writes stop, all replicas end up with the same values.

use super::{Action, History, words};
use alloc::collections::BTreeMap;
use alloc::string::String;

/// Whether the final reads agree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Convergence {
    /// The final reads agree on every key that more than one process read.
    Agrees {
        /// The number of keys that were compared.
        keys: usize,
    },
    /// Two final reads of one key differ.
    Differs {
        /// The indexes of the two reads in the history.
        ops: (u32, u32),
        /// A sentence that describes the difference.
        sentence: String,
    },
    /// No key was read by more than one process after its last write, so nothing was checked.
    NothingToCompare,
}

/// Checks that, for every key, the processes' final reads agree. Only reads that come after the
/// key's last write count. The caller must ensure that `history.ops` is in time order, that each
/// process reads from one replica, and that the last write had time to propagate.
pub fn converged(history: &History) -> Convergence {
    let mut reads: BTreeMap<u32, BTreeMap<u32, (u32, Option<i64>)>> = BTreeMap::new();
    for (index, op) in history.ops.iter().enumerate() {
        let last = reads.entry(op.key).or_default();
        match op.action {
            Action::Write(_) => last.clear(),
            Action::Read(value) => drop(last.insert(op.process, (index as u32, value))),
        }
    }
    let mut keys = 0;
    for last in reads.values() {
        let mut last = last.values();
        let Some((first, value)) = last.next() else { continue };
        keys += usize::from(last.len() > 0);
        if let Some((other, _)) = last.find(|(_, other)| other != value) {
            let sentence = words::differ(history, *first, *other);
            return Convergence::Differs { ops: (*first, *other), sentence };
        }
    }
    if keys == 0 { Convergence::NothingToCompare } else { Convergence::Agrees { keys } }
}
