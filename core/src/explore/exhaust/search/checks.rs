//! Runs the protocol's checker on a step, and caches the result.

use super::{State, StateSpace, Transition};
use crate::check::{Checker, Findings, Violation};
use crate::draw::mix;
use crate::explore::exhaust::Explored;
use crate::explore::exhaust::server::{CheckerCall, Observation};
use crate::process::NodeId;
use crate::view::Status;
use crate::world::Kernel;
use alloc::vec::Vec;
use core::num::NonZeroU32;

/// The checker's result for one step.
#[derive(Clone, Copy, Default)]
pub(in crate::explore::exhaust) struct CheckResult {
    /// The id of the checker's state after the step.
    pub checker: u32,
    /// The position of the step's violations in `StateSpace::violations`, counted from 1.
    pub violations: Option<NonZeroU32>,
}

impl<P: Explored> StateSpace<P> {
    /// A hash of everything that the checker's result depends on: the step, the checker's state and
    /// the other servers' disks.
    pub(super) fn check_key(&self, state: &State, server: u16, step: usize) -> u64 {
        let mut key = mix((step as u64) << 32 | u64::from(state.checker));
        for other in 0..self.environment.servers {
            if other != server {
                key = mix(key ^ self.disks[state.servers[usize::from(other)] as usize]);
            }
        }
        key
    }

    /// The checker's result for a step, from the cache if possible.
    pub(super) fn check_step(
        &mut self,
        state: &State,
        server: u16,
        before: u32,
        step: usize,
        transition: Transition,
    ) -> CheckResult {
        let key = self.check_key(state, server, step);
        if let Some(cached) = self.check_results.get(key) {
            return cached;
        }
        let trace = self.trace_of(state, before, step, transition);
        let request = match transition {
            Transition::Request { number, .. } => Some(usize::from(number) - 1),
            _ => None,
        };
        let node = NodeId(server);
        let (checker, violations) = self.run_checker(
            state.checker,
            &state.servers,
            node,
            &trace.observations,
            trace.broken,
            request,
        );
        let mut result = CheckResult { checker: self.intern_checker(checker), violations: None };
        if !violations.is_empty() {
            self.violations.push(violations);
            result.violations = NonZeroU32::new(self.violations.len() as u32);
        }
        self.check_results.get_or_insert(key, result).0
    }

    /// Replays a step's observations to a copy of the checker. Returns its new state and the
    /// violations that it found.
    pub(super) fn run_checker(
        &mut self,
        checker: u32,
        servers: &[u32],
        node: NodeId,
        observations: &[Observation<P>],
        broken: Option<&'static str>,
        request: Option<usize>,
    ) -> (P::Check, Vec<Violation>) {
        let mut checker = self.checkers[checker as usize].clone();
        let mut found = Findings::default();
        for &id in servers {
            let server = &self.servers[id as usize];
            let up = server.process.is_some();
            set_disk(&mut self.kernel, server.node, server.written(), server.durable, up);
        }
        if let Some(request) = request.and_then(|request| self.client_requests.get(request)) {
            checker.after_handler(
                request.client,
                &request.process,
                &request.pending,
                &self.kernel,
                &mut found,
            );
        }
        for observation in observations {
            set_disk(
                &mut self.kernel,
                node,
                observation.written,
                observation.durable,
                observation.up,
            );
            match &observation.call {
                CheckerCall::Booted(process, records) => checker.booted(node, process, records),
                CheckerCall::Handled(process, effects) => {
                    checker.after_handler(node, process, effects, &self.kernel, &mut found);
                }
                CheckerCall::Released(records) => {
                    checker.after_effects(node, records, &self.kernel, &mut found)
                }
                CheckerCall::Ended(records) => checker.ended(node, records),
            }
        }
        if let Some(name) = broken {
            let assertions = const { P::DECLARATION.assertions() };
            let statement = alloc::format!("An assumption of the protocol is broken: {name}.");
            found.push(Violation::at_node(assertions, node, statement));
        }
        (checker, found.into_iter().map(|it| it.violation).collect())
    }
}

fn set_disk(kernel: &mut Kernel, node: NodeId, written: u64, durable: u64, up: bool) {
    let node = kernel.node_mut(node);
    node.status = if up { Status::Up } else { Status::Down };
    let disk = &mut node.disk;
    (disk.written, disk.durable, disk.safe) = (written, durable, durable);
}
