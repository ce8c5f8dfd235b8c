//! Which transitions are enabled in a state, and the state that each one leads to.

use super::checks::CheckResult;
use super::{State, StateSpace, Transition, Usage};
use crate::explore::exhaust::Explored;
use alloc::vec::Vec;

/// The difference between a state and one of its successors.
pub(super) struct Change {
    pub server: u16,
    pub step: usize,
    pub result: CheckResult,
    pub used: Usage,
    /// The packet that is no longer in flight.
    pub consumed: Option<u32>,
}

impl<P: Explored> StateSpace<P> {
    /// Lists the enabled transitions. The order is fixed, so a path can be stored as ordinals.
    pub(in crate::explore::exhaust) fn transitions(
        &self,
        state: &State,
        transitions: &mut Vec<Transition>,
    ) {
        transitions.clear();
        let (bounds, used) = (&self.bounds, state.used);
        for (index, &packet) in state.in_flight.iter().enumerate() {
            if index > 0 && state.in_flight[index - 1] == packet {
                continue;
            }
            let to = self.server_at(state, self.packets[packet as usize].to.0);
            if to.process.is_some() && !to.halted {
                transitions.push(Transition::Deliver { packet, is_duplicated: false });
                if used.duplicates < bounds.duplicates {
                    transitions.push(Transition::Deliver { packet, is_duplicated: true });
                }
            }
        }
        for server in 0..self.environment.servers {
            let current = self.server_at(state, server);
            if current.halted {
                continue;
            }
            if current.process.is_none() {
                transitions.push(Transition::Boot { server });
                continue;
            }
            for (index, timer) in current.timers.iter().enumerate() {
                let is_election = Some(*timer) == P::election_timer();
                let is_allowed = if is_election {
                    used.campaigns < bounds.campaigns
                } else {
                    used.beats < bounds.beats
                };
                if is_allowed {
                    transitions.push(Transition::Timer { server, index: index as u16 });
                }
            }
            if current.syncing.is_some() {
                transitions.push(Transition::Sync { server });
            }
            if used.crashes < bounds.crashes {
                let unsynced = current.written() - current.durable;
                transitions
                    .extend((0..=unsynced as u16).map(|keep| Transition::Crash { server, keep }));
            }
            let new_requests = u8::from(used.requests < bounds.requests);
            let retryable = if used.retries < bounds.retries { used.requests } else { 0 };
            let first = if retryable > 0 { 1 } else { used.requests + 1 };
            for number in first..=used.requests + new_requests {
                transitions.push(Transition::Request { server, number });
            }
        }
    }

    /// Writes the state after a transition into `to`, and returns the checker's result. It is
    /// `None` in the same cases as [`Self::change`].
    pub(in crate::explore::exhaust) fn successor(
        &mut self,
        state: &State,
        transition: Transition,
        to: &mut State,
    ) -> Option<CheckResult> {
        let step = self.step(state, transition);
        let change = self.change(state, transition, step)?;
        self.apply(state, &change, to);
        Some(change.result)
    }

    /// What a transition changes. It is `None` if the transition exceeds the bound on epochs or
    /// changes nothing.
    pub(super) fn change(
        &mut self,
        state: &State,
        transition: Transition,
        step: usize,
    ) -> Option<Change> {
        let server = self.server_of(transition);
        let before = state.servers[usize::from(server)];
        let (after, epoch) = (self.steps[step].to, self.steps[step].epoch);
        // Only a server that starts an election can exceed the bound on epochs.
        if epoch > self.epoch_max {
            return None;
        }
        let result = self.check_step(state, server, before, step, transition);
        // Skip a stuttering step: whatever can follow it can also happen without it.
        let same = |hashes: &[u64], a: u32, b: u32| {
            hashes[a as usize * self.renamings.len()] == hashes[b as usize * self.renamings.len()]
        };
        let is_stutter = self.steps[step].sends.is_empty()
            && same(&self.server_hashes, after, before)
            && same(&self.checker_hashes, result.checker, state.checker)
            && result.violations.is_none();
        if is_stutter {
            return None;
        }
        let mut used = state.used;
        spend(transition, self.is_election_timeout(state, transition), &mut used);
        let consumed = match transition {
            Transition::Deliver { packet, is_duplicated: false } => Some(packet),
            _ => None,
        };
        Some(Change { server, step, result, used, consumed })
    }

    /// Writes the state after a change into `to`.
    pub(super) fn apply(&self, state: &State, change: &Change, to: &mut State) {
        let step = &self.steps[change.step];
        to.servers.clone_from(&state.servers);
        to.in_flight.clone_from(&state.in_flight);
        to.servers[usize::from(change.server)] = step.to;
        to.checker = change.result.checker;
        to.used = change.used;
        if let Some(index) =
            change.consumed.and_then(|packet| to.in_flight.binary_search(&packet).ok())
        {
            to.in_flight.remove(index);
        }
        to.in_flight.extend_from_slice(&step.sends);
        // Using up a crash or an election can make any message inert, not only this server's.
        let global = |used: &Usage| (used.crashes, used.campaigns);
        let touched = (global(&to.used) == global(&state.used)).then_some(change.server);
        self.drop_inert(to, touched);
        to.in_flight.sort_unstable();
    }

    /// The packets that the server sends in a transition, in order.
    pub(in crate::explore::exhaust) fn sends(
        &mut self,
        state: &State,
        transition: Transition,
    ) -> Vec<u32> {
        let step = self.step(state, transition);
        self.steps[step].sends.clone()
    }

    pub(in crate::explore::exhaust) fn is_election_timeout(
        &self,
        state: &State,
        transition: Transition,
    ) -> bool {
        let Transition::Timer { server, index } = transition else { return false };
        let timers = &self.server_at(state, server).timers;
        P::election_timer().is_some()
            && timers.get(usize::from(index)).copied() == P::election_timer()
    }

    pub(super) fn server_of(&self, transition: Transition) -> u16 {
        match transition {
            Transition::Deliver { packet, .. } => self.packets[packet as usize].to.0,
            Transition::Timer { server, .. }
            | Transition::Sync { server }
            | Transition::Crash { server, .. }
            | Transition::Boot { server }
            | Transition::Request { server, .. } => server,
        }
    }
}

/// Counts a transition against its bound.
fn spend(transition: Transition, is_election: bool, used: &mut Usage) {
    match transition {
        Transition::Deliver { is_duplicated: true, .. } => used.duplicates += 1,
        Transition::Timer { .. } if is_election => used.campaigns += 1,
        Transition::Timer { .. } => used.beats += 1,
        Transition::Crash { .. } => used.crashes += 1,
        Transition::Request { number, .. } if number > used.requests => used.requests = number,
        Transition::Request { .. } => used.retries += 1,
        Transition::Deliver { .. } | Transition::Sync { .. } | Transition::Boot { .. } => {}
    }
}
