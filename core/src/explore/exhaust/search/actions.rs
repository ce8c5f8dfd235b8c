//! Which actions are enabled in a state, and the state that each one leads to.

use super::checks::Judged;
use super::{Act, Space, Spent, State};
use crate::explore::exhaust::Explored;
use alloc::vec::Vec;
use happens_before_sim::released::forward;

/// What an act changes of a state.
pub(super) struct Change {
    pub server: u16,
    pub step: usize,
    pub judged: Judged,
    pub spent: Spent,
    /// A message that is no longer in flight.
    pub gone: Option<u32>,
}

impl<P: Explored> Space<P> {
    /// All acts, always in the same order.
    pub(in crate::explore::exhaust) fn acts(&self, state: &State, acts: &mut Vec<Act>) {
        acts.clear();
        let (bounds, spent) = (&self.bounds, state.spent);
        for (place, &packet) in state.net.iter().enumerate() {
            if place > 0 && state.net[place - 1] == packet {
                continue;
            }
            let to = self.member_at(state, self.packets[packet as usize].to.0);
            if to.process.is_some() && !to.halted {
                acts.push(Act::Deliver { packet, stays: false });
                if spent.duplicates < bounds.duplicates {
                    acts.push(Act::Deliver { packet, stays: true });
                }
            }
        }
        for server in 0..self.setting.servers {
            let member = self.member_at(state, server);
            if member.halted {
                continue;
            }
            if member.process.is_none() {
                acts.push(Act::Boot { server });
                continue;
            }
            for (place, timer) in member.timers.iter().enumerate() {
                let campaign = Some(*timer) == forward::election_timer::<P>();
                let left = if campaign {
                    spent.campaigns < bounds.campaigns
                } else {
                    spent.beats < bounds.beats
                };
                if left {
                    acts.push(Act::Timer { server, place: place as u16 });
                }
            }
            if member.syncing.is_some() {
                acts.push(Act::Sync { server });
            }
            if spent.crashes < bounds.crashes {
                let loose = member.written() - member.durable;
                acts.extend((0..=loose as u16).map(|keep| Act::Cut { server, keep }));
            }
            let fresh = u8::from(spent.requests < bounds.requests);
            let known = if spent.retries < bounds.retries { spent.requests } else { 0 };
            let first = if known > 0 { 1 } else { spent.requests + 1 };
            for number in first..=spent.requests + fresh {
                acts.push(Act::Request { server, number });
            }
        }
    }

    /// The state after an act, if it is taken and changes anything; what the checks say.
    pub(in crate::explore::exhaust) fn after(
        &mut self,
        state: &State,
        act: Act,
        to: &mut State,
    ) -> Option<Judged> {
        let step = self.step(state, act);
        let change = self.change(state, act, step)?;
        self.write(state, &change, to);
        Some(change.judged)
    }

    /// What an act changes, if it is taken and changes anything.
    pub(super) fn change(&mut self, state: &State, act: Act, step: usize) -> Option<Change> {
        let server = self.server_of(act);
        let before = state.members[usize::from(server)];
        let (after, epoch) = (self.steps[step].to, self.steps[step].epoch);
        // Only a campaign goes on to another epoch by itself.
        if epoch > self.epochs_end {
            return None;
        }
        let judged = self.judged(state, server, before, step, act);
        // What changes nothing is no step: whatever can follow it can follow without it.
        let same = |hashes: &[u64], a: u32, b: u32| {
            hashes[a as usize * self.names.len()] == hashes[b as usize * self.names.len()]
        };
        let idle = self.steps[step].sends.is_empty()
            && same(&self.member_hashes, after, before)
            && same(&self.check_hashes, judged.check, state.check)
            && judged.violations.is_none();
        if idle {
            return None;
        }
        let mut spent = state.spent;
        spend(act, self.is_campaign(state, act), &mut spent);
        let gone = match act {
            Act::Deliver { packet, stays: false } => Some(packet),
            _ => None,
        };
        Some(Change { server, step, judged, spent, gone })
    }

    /// Writes down the state after a change.
    pub(super) fn write(&self, state: &State, change: &Change, to: &mut State) {
        let step = &self.steps[change.step];
        to.members.clone_from(&state.members);
        to.net.clone_from(&state.net);
        to.members[usize::from(change.server)] = step.to;
        to.check = change.judged.check;
        to.spent = change.spent;
        if let Some(place) = change.gone.and_then(|packet| to.net.binary_search(&packet).ok()) {
            to.net.remove(place);
        }
        to.net.extend_from_slice(&step.sends);
        let same = |spent: &Spent| (spent.crashes, spent.campaigns);
        let touched = (same(&to.spent) == same(&state.spent)).then_some(change.server);
        self.drop_inert(to, touched);
        to.net.sort_unstable();
    }

    /// What the server sends at an act, in order.
    pub(in crate::explore::exhaust) fn sends(&mut self, state: &State, act: Act) -> Vec<u32> {
        let step = self.step(state, act);
        self.steps[step].sends.clone()
    }

    pub(in crate::explore::exhaust) fn is_campaign(&self, state: &State, act: Act) -> bool {
        let Act::Timer { server, place } = act else { return false };
        let timers = &self.member_at(state, server).timers;
        forward::election_timer::<P>().is_some()
            && timers.get(usize::from(place)).copied() == forward::election_timer::<P>()
    }

    pub(super) fn server_of(&self, act: Act) -> u16 {
        match act {
            Act::Deliver { packet, .. } => self.packets[packet as usize].to.0,
            Act::Timer { server, .. }
            | Act::Sync { server }
            | Act::Cut { server, .. }
            | Act::Boot { server }
            | Act::Request { server, .. } => server,
        }
    }
}

fn spend(act: Act, campaign: bool, spent: &mut Spent) {
    match act {
        Act::Deliver { stays: true, .. } => spent.duplicates += 1,
        Act::Timer { .. } if campaign => spent.campaigns += 1,
        Act::Timer { .. } => spent.beats += 1,
        Act::Cut { .. } => spent.crashes += 1,
        Act::Request { number, .. } if number > spent.requests => spent.requests = number,
        Act::Request { .. } => spent.retries += 1,
        Act::Deliver { .. } | Act::Sync { .. } | Act::Boot { .. } => {}
    }
}
