//! The random choices of a varied run.

use crate::draw::Purpose;
use crate::rng::Rng;
use alloc::vec::Vec;
use core::ops::{Deref, DerefMut};

/// What a sampler decides. Each has a stream of its own, so more draws for one leave the others as
/// they are. The numbers are part of every varied run's scenario, and must not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Stream {
    /// Which rules a run has.
    Rules = 0,
    /// When and where the rules act.
    Faults = 1,
    /// The size of the cluster, and its workload.
    Setup = 2,
    /// The network and the disks.
    Conditions = 3,
    /// What to leave out in an attempt to fail more simply.
    Retry = 4,
    /// Whether outages overlap, and whether they run their course.
    Overlap = 5,
    /// The pace and the aim of the Raft lab's clients.
    LabClients = 6,
    /// How long a warm run is calm before its faults begin.
    WarmUp = 7,
    /// The rule for late copies.
    LateCopies = 8,
    /// Which servers stay down in the harness's test of progress.
    Minority = 9,
}

/// A generator with the distributions that varied runs need.
pub struct Sampler(Rng);

impl Sampler {
    /// One stream of a run's choices. Neither `chaos` nor the simulator uses these streams.
    pub fn of(seed: u64, stream: Stream) -> Sampler {
        Sampler(Rng::new(seed, Purpose::Generate, (1 << 32) + stream as u64))
    }

    /// A number from `low..=high`, of which each doubling is equally likely. That suits a time that has
    /// to match a timeout which is not known.
    pub fn log_uniform(&mut self, low: u64, high: u64) -> u64 {
        let (low, high) = (low.clamp(1, high.max(1)), high.max(1));
        loop {
            let from = low << self.between(0, (high / low).ilog2().into());
            let drawn = self.between(from, 2 * from - 1);
            if drawn <= high {
                return drawn;
            }
        }
    }

    /// These items in a random order.
    pub fn shuffled<T>(&mut self, items: impl Iterator<Item = T>) -> Vec<T> {
        let mut items: Vec<T> = items.collect();
        for place in 1..items.len() {
            items.swap(place, self.between(0, place as u64) as usize);
        }
        items
    }

    /// One of these items, each as often as its weight says. None if all weights are 0.
    pub fn weighted<T: Copy>(&mut self, items: &[(T, u64)]) -> Option<T> {
        let total: u64 = items.iter().map(|(_, weight)| weight).sum();
        let mut left = self.between(0, total.checked_sub(1)?);
        let has_reached =
            |(_, weight): &&(T, u64)| left.checked_sub(*weight).map(|it| left = it).is_none();
        items.iter().find(has_reached).map(|(item, _)| *item)
    }
}

impl Deref for Sampler {
    type Target = Rng;

    fn deref(&self) -> &Rng {
        &self.0
    }
}

impl DerefMut for Sampler {
    fn deref_mut(&mut self) -> &mut Rng {
        &mut self.0
    }
}
