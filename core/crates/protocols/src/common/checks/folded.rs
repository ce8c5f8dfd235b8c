//! Folds a disk's records into a state incrementally, so a checker need not reread the whole disk
//! at each restart.

use crate::kit::*;

/// The state after applying a prefix of a disk's records.
#[derive(Clone, Debug, Default)]
pub(crate) struct Folded<S> {
    records: usize,
    state: S,
}

impl<S: Default> Folded<S> {
    /// Applies the new records. Call it whenever the node stops, so that it notices lost records
    /// before new ones replace them.
    pub fn follow<R: Clone>(&mut self, records: &Chunked<R>, apply: impl Fn(&mut S, &R)) -> &S {
        if records.len() < self.records {
            *self = Folded::default();
        }
        records.iter_from(self.records).for_each(|record| apply(&mut self.state, record));
        self.records = records.len();
        &self.state
    }
}
