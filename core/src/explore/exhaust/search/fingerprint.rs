//! A state's fingerprint: the sum of its parts' hashes, taking the least over all renamings of the
//! servers. A sum does not depend on the order of events, and can be updated part by part.

use super::actions::Change;
use super::{Space, State};
use crate::draw::mix;
use crate::explore::exhaust::Explored;
use alloc::vec::Vec;

impl<P: Explored> Space<P> {
    /// Sums up a state's parts.
    pub(super) fn sum_up(&mut self, state: &State) {
        let ways = self.names.len();
        self.base.clear();
        self.base.resize(ways, mix(state.spent.packed()));
        let mut add = |hashes: &[u64], id: u32| {
            let hashes = &hashes[id as usize * ways..][..ways];
            self.base.iter_mut().zip(hashes).for_each(|(sum, hash)| *sum = sum.wrapping_add(*hash));
        };
        state.members.iter().for_each(|&id| add(&self.member_hashes, id));
        state.net.iter().for_each(|&id| add(&self.packet_hashes, id));
        add(&self.check_hashes, state.check);
    }

    /// What the sums of a state become by a change: most states are known already, and these are
    /// never written down.
    pub(super) fn sum_after(&mut self, state: &State, change: &Change) {
        let ways = self.names.len();
        let spent = mix(change.spent.packed()).wrapping_sub(mix(state.spent.packed()));
        self.sums.clear();
        self.sums.extend(self.base.iter().map(|sum| sum.wrapping_add(spent)));
        let mut part = |hashes: &[u64], id: u32, add: bool| {
            let hashes = &hashes[id as usize * ways..][..ways];
            for (sum, hash) in self.sums.iter_mut().zip(hashes) {
                *sum = if add { sum.wrapping_add(*hash) } else { sum.wrapping_sub(*hash) };
            }
        };
        let step = &self.steps[change.step];
        part(&self.member_hashes, state.members[usize::from(change.server)], false);
        part(&self.member_hashes, step.to, true);
        part(&self.check_hashes, state.check, false);
        part(&self.check_hashes, change.judged.check, true);
        change.gone.iter().for_each(|&id| part(&self.packet_hashes, id, false));
        step.sends.iter().for_each(|&id| part(&self.packet_hashes, id, true));
    }

    /// The least of these sums, and how many different ones there are: so many states has this one
    /// stood for.
    pub(super) fn least(sums: &mut Vec<u64>) -> (u64, u64) {
        if let [sum] = sums[..] {
            return (mix(sum), 1);
        }
        sums.sort_unstable();
        let least = sums[0];
        sums.dedup();
        (mix(least), sums.len() as u64)
    }

    pub(super) fn fingerprint(&mut self, state: &State) -> (u64, u64) {
        self.sum_up(state);
        Self::least(&mut self.base)
    }
}
