//! Runs one server's handler for a transition, and caches the result. A step is this local part of
//! a transition, so many transitions share one step.

use super::{State, StateSpace, Transition};
use crate::draw::mix;
use crate::explore::exhaust::Explored;
use crate::explore::exhaust::server::{Execution, Input, Observation};
use crate::process::Process;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// The result of one server handling one input.
pub(super) struct Step {
    /// The id of the server's next state.
    pub to: u32,
    /// The packets that it sends, in order.
    pub sends: Vec<u32>,
    /// The server's epoch afterwards.
    pub epoch: u64,
}

/// What the checker observes of a step. It does not depend on the checker's state.
pub(super) struct StepTrace<P: Explored> {
    pub step: usize,
    pub observations: Vec<Observation<P>>,
    pub broken: Option<&'static str>,
}

/// The size of the cache of traces. A step tends to recur soon, so a small cache is enough.
const TRACES_MAX: usize = 16_384;

impl<P: Explored> StateSpace<P> {
    fn input(&self, state: &State, transition: Transition) -> Input<P> {
        match transition {
            Transition::Deliver { packet, .. } => {
                let packet = &self.packets[packet as usize];
                Input::Message(packet.from, packet.message.clone())
            }
            Transition::Timer { server, index } => {
                Input::Timer(self.server_at(state, server).timers[usize::from(index)])
            }
            Transition::Sync { .. } => Input::Sync,
            Transition::Crash { keep, .. } => Input::Crash(u64::from(keep)),
            Transition::Boot { .. } => Input::Boot,
            Transition::Request { number, .. } => {
                let request = &self.client_requests[usize::from(number) - 1];
                Input::Message(request.client, request.message.clone())
            }
        }
    }

    /// The id of the step that a transition makes its server take. The handler runs only the first
    /// time.
    pub(super) fn step(&mut self, state: &State, transition: Transition) -> usize {
        let before = state.servers[usize::from(self.server_of(transition))];
        let key = mix(mix(u64::from(before)) ^ input_key(transition));
        if let Some(id) = self.step_ids.get(key) {
            return id as usize;
        }
        let execution = self.execute(state, before, transition);
        let (server, sent) = (execution.server, execution.sent);
        let node = server.node;
        let (observations, broken) = (execution.observations, execution.broken);
        let epoch = server.process.as_ref().map_or_default(|process| process.status().epoch);
        let to = self.intern_server(server);
        let sends =
            sent.into_iter().map(|(to, message)| self.intern_packet(node, to, message)).collect();
        let id = self.steps.len();
        self.steps.push(Step { to, sends, epoch });
        self.step_ids.get_or_insert(key, id as u32);
        self.cache_trace(StepTrace { step: id, observations, broken });
        id
    }

    fn execute(&self, state: &State, before: u32, transition: Transition) -> Execution<'_, P> {
        let server = (*self.servers[before as usize]).clone();
        let mut execution = Execution::new(&self.environment, server);
        execution.handle(&self.input(state, transition));
        execution
    }

    fn cache_trace(&mut self, trace: StepTrace<P>) -> Rc<StepTrace<P>> {
        let (index, trace) = (trace.step % TRACES_MAX, Rc::new(trace));
        if self.traces.len() <= index {
            self.traces.resize(index + 1, None);
        }
        self.traces[index] = Some(trace.clone());
        trace
    }

    /// A step's trace. If it has been evicted from the cache, the step is run again.
    pub(super) fn trace_of(
        &mut self,
        state: &State,
        before: u32,
        step: usize,
        transition: Transition,
    ) -> Rc<StepTrace<P>> {
        if let Some(Some(trace)) = self.traces.get(step % TRACES_MAX)
            && trace.step == step
        {
            return trace.clone();
        }
        let Execution { observations, broken, .. } = self.execute(state, before, transition);
        self.cache_trace(StepTrace { step, observations, broken })
    }
}

/// A key for the input that a transition gives to its server.
fn input_key(transition: Transition) -> u64 {
    match transition {
        Transition::Deliver { packet, .. } => 1 << 60 | u64::from(packet),
        Transition::Timer { index, .. } => 2 << 60 | u64::from(index),
        Transition::Sync { .. } => 3 << 60,
        Transition::Crash { keep, .. } => 4 << 60 | u64::from(keep),
        Transition::Boot { .. } => 5 << 60,
        Transition::Request { number, .. } => 6 << 60 | u64::from(number),
    }
}
