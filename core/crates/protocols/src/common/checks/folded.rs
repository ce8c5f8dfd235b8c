//! What a checker makes of a disk at each restart, without reading the whole disk each time.

use crate::kit::*;

/// A state that follows from a disk's first records.
#[derive(Clone, Debug, Default)]
pub(crate) struct Folded<S> {
    records: usize,
    state: S,
}

impl<S: Default> Folded<S> {
    /// Applies the records that are new. Call it whenever the node has stopped, so that it notices
    /// each loss of records before others take their place.
    pub fn follow<R: Clone>(&mut self, records: &Chunked<R>, apply: impl Fn(&mut S, &R)) -> &S {
        if records.len() < self.records {
            *self = Folded::default();
        }
        records.iter_from(self.records).for_each(|record| apply(&mut self.state, record));
        self.records = records.len();
        &self.state
    }
}
