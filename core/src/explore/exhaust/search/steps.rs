//! Runs one server's handler for an action, and caches the result.

use super::{Act, Space, State};
use crate::draw::mix;
use crate::explore::exhaust::Explored;
use crate::explore::exhaust::member::{Doing, Input, Moment};
use alloc::rc::Rc;
use alloc::vec::Vec;
use happens_before_sim::released::forward;

/// What a step of one server comes to.
pub(super) struct Step {
    pub to: u32,
    /// What it sends, in order.
    pub sends: Vec<u32>,
    pub epoch: u64,
}

/// What the checks are told of a step: the same whatever they remember.
pub(super) struct Told<P: Explored> {
    pub step: usize,
    pub moments: Vec<Moment<P>>,
    pub broken: Option<&'static str>,
}

/// So many of them are kept, for steps come again soon.
const KEPT: usize = 16_384;

impl<P: Explored> Space<P> {
    fn input(&self, state: &State, act: Act) -> Input<P> {
        match act {
            Act::Deliver { packet, .. } => {
                let packet = &self.packets[packet as usize];
                Input::Message(packet.from, packet.message.clone())
            }
            Act::Timer { server, place } => {
                Input::Timer(self.member_at(state, server).timers[usize::from(place)])
            }
            Act::Sync { .. } => Input::Sync,
            Act::Cut { keep, .. } => Input::Cut(u64::from(keep)),
            Act::Boot { .. } => Input::Boot,
            Act::Request { number, .. } => {
                let ask = &self.asks[usize::from(number) - 1];
                Input::Message(ask.client, ask.message.clone())
            }
        }
    }

    /// What a server does at an act, computed once.
    pub(super) fn step(&mut self, state: &State, act: Act) -> usize {
        let before = state.members[usize::from(self.server_of(act))];
        let key = mix(mix(u64::from(before)) ^ act_key(act));
        if let Some(known) = self.step_ids.get(key) {
            return known as usize;
        }
        let doing = self.handle(state, before, act);
        let (member, sent) = (doing.member, doing.sent);
        let node = member.node;
        let (moments, broken) = (doing.moments, doing.broken);
        let epoch = member.process.as_ref().map_or(0, |process| forward::status(process).epoch);
        let to = self.member(member);
        let sends = sent.into_iter().map(|(to, message)| self.packet(node, to, message)).collect();
        let id = self.steps.len();
        self.steps.push(Step { to, sends, epoch });
        self.step_ids.put(key, id as u32);
        self.keep(Told { step: id, moments, broken });
        id
    }

    fn handle(&self, state: &State, before: u32, act: Act) -> Doing<'_, P> {
        let member = (*self.members[before as usize]).clone();
        let mut doing = Doing::new(&self.setting, member);
        doing.handle(&self.input(state, act));
        doing
    }

    fn keep(&mut self, told: Told<P>) -> Rc<Told<P>> {
        let (place, told) = (told.step % KEPT, Rc::new(told));
        if self.told.len() <= place {
            self.told.resize(place + 1, None);
        }
        self.told[place] = Some(told.clone());
        told
    }

    /// What the checks are told of a step; it is played again when that is forgotten.
    pub(super) fn told(
        &mut self,
        state: &State,
        before: u32,
        step: usize,
        act: Act,
    ) -> Rc<Told<P>> {
        if let Some(Some(told)) = self.told.get(step % KEPT)
            && told.step == step
        {
            return told.clone();
        }
        let Doing { moments, broken, .. } = self.handle(state, before, act);
        self.keep(Told { step, moments, broken })
    }
}

/// What one server can tell of an act.
fn act_key(act: Act) -> u64 {
    match act {
        Act::Deliver { packet, .. } => 1 << 60 | u64::from(packet),
        Act::Timer { place, .. } => 2 << 60 | u64::from(place),
        Act::Sync { .. } => 3 << 60,
        Act::Cut { keep, .. } => 4 << 60 | u64::from(keep),
        Act::Boot { .. } => 5 << 60,
        Act::Request { number, .. } => 6 << 60 | u64::from(number),
    }
}
