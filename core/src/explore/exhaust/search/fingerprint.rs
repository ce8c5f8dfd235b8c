//! A state's fingerprint: the sum of its parts' hashes, taking the least over all renamings of the
//! servers. A sum does not depend on the order of events, and can be updated part by part.

use super::transitions::Change;
use super::{State, StateSpace};
use crate::draw::mix;
use crate::explore::exhaust::Explored;
use alloc::vec::Vec;

impl<P: Explored> StateSpace<P> {
    /// Sums the hashes of a state's parts under each renaming.
    pub(super) fn sum_state(&mut self, state: &State) {
        let renaming_count = self.renamings.len();
        self.state_sums.clear();
        self.state_sums.resize(renaming_count, mix(state.used.packed()));
        let mut add = |hashes: &[u64], id: u32| {
            let hashes = &hashes[id as usize * renaming_count..][..renaming_count];
            self.state_sums
                .iter_mut()
                .zip(hashes)
                .for_each(|(sum, hash)| *sum = sum.wrapping_add(*hash));
        };
        state.servers.iter().for_each(|&id| add(&self.server_hashes, id));
        state.in_flight.iter().for_each(|&id| add(&self.packet_hashes, id));
        add(&self.checker_hashes, state.checker);
    }

    /// Derives a successor's sums from its parent's. Most successors have been visited already, so
    /// this avoids building them.
    pub(super) fn sum_successor(&mut self, state: &State, change: &Change) {
        let renaming_count = self.renamings.len();
        let used = mix(change.used.packed()).wrapping_sub(mix(state.used.packed()));
        self.successor_sums.clear();
        self.successor_sums.extend(self.state_sums.iter().map(|sum| sum.wrapping_add(used)));
        let mut update = |hashes: &[u64], id: u32, add: bool| {
            let hashes = &hashes[id as usize * renaming_count..][..renaming_count];
            for (sum, hash) in self.successor_sums.iter_mut().zip(hashes) {
                *sum = if add { sum.wrapping_add(*hash) } else { sum.wrapping_sub(*hash) };
            }
        };
        let step = &self.steps[change.step];
        update(&self.server_hashes, state.servers[usize::from(change.server)], false);
        update(&self.server_hashes, step.to, true);
        update(&self.checker_hashes, state.checker, false);
        update(&self.checker_hashes, change.result.checker, true);
        change.consumed.iter().for_each(|&id| update(&self.packet_hashes, id, false));
        step.sends.iter().for_each(|&id| update(&self.packet_hashes, id, true));
    }

    /// The fingerprint, which comes from the smallest sum, and the number of distinct sums. That is
    /// the size of the state's orbit: how many states it stands for under symmetry.
    pub(super) fn canonical(sums: &mut Vec<u64>) -> (u64, u64) {
        if let [sum] = sums[..] {
            return (mix(sum), 1);
        }
        sums.sort_unstable();
        let smallest = sums[0];
        sums.dedup();
        (mix(smallest), sums.len() as u64)
    }

    /// A state's fingerprint and the size of its orbit.
    pub(super) fn fingerprint(&mut self, state: &State) -> (u64, u64) {
        self.sum_state(state);
        Self::canonical(&mut self.state_sums)
    }
}
