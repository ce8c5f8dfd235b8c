//! What a leader remembers of each producer, so that it appends every batch once and in order
//! (KIP-98). It is derived from the log, so a new leader rebuilds it from its own replica.

use super::{BATCHES_REMEMBERED, Config, Stamp};
use crate::common::parts::epoch_log::Log;
use crate::kafka::Rule;
use crate::kit::*;

#[derive(Clone, Debug, Default)]
pub struct Sequences {
    /// Each producer's last batches with their indexes in the log, oldest first. A producer has
    /// between one and `BATCHES_REMEMBERED` of them.
    pub batches: Vec<(Stamp, u64)>,
}

/// What a leader does with a batch.
pub enum Verdict {
    Append,
    /// It is already in the log, at this index.
    Duplicate(u64),
    Reject,
}

impl Sequences {
    pub fn of(log: &Log) -> Sequences {
        let mut sequences = Sequences::default();
        for (index, entry) in (1..).zip(log.iter_from(1)) {
            if let Some(stamp) = Stamp::of(entry) {
                sequences.remember(stamp, index);
            }
        }
        sequences
    }

    pub fn remember(&mut self, stamp: Stamp, index: u64) {
        let is_own = |(known, _): &(Stamp, u64)| known.producer == stamp.producer;
        if self.batches.iter().filter(|batch| is_own(batch)).count() == BATCHES_REMEMBERED
            && let Some(oldest) = self.batches.iter().position(is_own)
        {
            self.batches.remove(oldest);
        }
        self.batches.push((stamp, index));
    }

    pub fn judge(&self, stamp: Stamp, config: &Config) -> Verdict {
        if !config.is_on(Rule::Sequences) {
            return Verdict::Append;
        }
        if let Some((_, index)) = self.batches.iter().find(|(known, _)| *known == stamp) {
            return Verdict::Duplicate(*index);
        }
        let is_next = match self.batches.iter().rfind(|(last, _)| last.producer == stamp.producer) {
            Some((last, _)) if stamp.epoch < last.epoch => false,
            Some((last, _)) if stamp.epoch == last.epoch => stamp.sequence == last.sequence + 1,
            _ => stamp.sequence == 0,
        };
        if is_next || !config.is_on(Rule::NoGaps) { Verdict::Append } else { Verdict::Reject }
    }
}
