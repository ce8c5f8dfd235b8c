//! Runs one handler of a process, reviews what it did, and shows that to the checker. The handler's
//! effects are not carried out here.

use super::Processes;
use super::runtime::{Failure, guarded};
use crate::check::Checker;
use crate::measure::Meter;
use crate::process::host::Host;
use crate::process::{Context, DiskEvent, Effect, EffectOf, NodeId, Process, Wire, WriteId};
use crate::world::{Input, Kernel, Protocol, Raised};
use alloc::rc::Rc;
use alloc::vec::Vec;

impl Kernel {
    /// The context for a handler that runs now on this host.
    #[inline]
    pub(super) fn context<'a, P: Process>(
        &self,
        host: &'a mut Host,
        effects: &'a mut Vec<EffectOf<P>>,
        meter: &'a mut Meter,
    ) -> Context<'a, P> {
        self.update_host(host);
        Context { meter: Some((meter, self.now_us)), ..Context::new(host, effects) }
    }

    #[cfg_attr(not(any(debug_assertions, target_family = "wasm")), inline(always))]
    fn update_host(&self, host: &mut Host) {
        let node = self.node(host.id);
        host.monotonic_us = node.clock.local_us(self.now_us);
        host.wall_us = node.wall.read_us(host.monotonic_us);
        (host.written, host.compacted) = (WriteId(node.disk.written), WriteId(node.disk.compacted));
    }

    /// Adds a node's input to the digest, unless the input has the protocol's types.
    #[cfg_attr(not(any(debug_assertions, target_family = "wasm")), inline(always))]
    fn digest_input(&mut self, id: NodeId, input: &Input) {
        match *input {
            Input::Message { from, hash, .. } => self.digest(&(id, from, hash)),
            Input::Durable(upto) => self.digest(&(id, upto)),
            Input::Failed(from) => self.digest(&(id, from, true)),
            Input::Order { place } => {
                if let Some((command, arguments)) = self.command(place) {
                    self.digest(&(id, command, &*arguments));
                }
            }
            Input::Timer { .. } | Input::Request { .. } => {}
        }
    }

    fn command(&self, index: u32) -> Option<(u8, Rc<[u64]>)> {
        self.orders.get(index as usize).cloned()
    }
}

impl<P: Protocol> Processes<P> {
    #[inline]
    pub(super) fn handle_input(&mut self, kernel: &mut Kernel, id: NodeId, input: &Input) {
        let mut panic = None;
        match self.runtime.guard {
            None => {
                self.dispatch(kernel, id, input);
                if const { P::DECLARATION.has_guests() } {
                    self.collect_guest_activity(kernel, id);
                }
            }
            guard => panic = guarded(guard, &mut || self.dispatch(kernel, id, input)),
        }
        self.review_handler(kernel, id, panic);
        self.check_handler(kernel, id);
    }

    /// Passes an input to its handler, which appends to the node's `effects`.
    #[inline(never)]
    pub(super) fn dispatch(&mut self, kernel: &mut Kernel, id: NodeId, input: &Input) {
        let (node, runtime) = (&mut self.nodes[id.index()], &mut self.runtime);
        let Some(process) = &mut node.process else { return };
        if const { P::DECLARATION.has_guests() } {
            P::prepare(id, process, kernel);
        }
        let host = &mut runtime.nodes[id.index()].host;
        let cx = &mut kernel.context(host, &mut node.effects, &mut runtime.meter);
        kernel.digest_input(id, input);
        match *input {
            Input::Message { from, payload, .. } => {
                if let Some(message) = self.payloads.get(payload) {
                    process.on_message(from, message, cx);
                }
            }
            Input::Timer { slot, .. } => {
                let timer = node.timers.0[usize::from(slot)];
                kernel.digest(&(id, timer));
                process.on_timer(timer, cx);
            }
            Input::Durable(upto) => {
                for effect in node.awaiting_sync.extract_if(.., |effect| effect.after() <= upto) {
                    cx.effects.push(effect);
                }
                process.on_disk(DiskEvent::Durable(upto), cx);
            }
            Input::Failed(from) => {
                kernel.node_mut(id).disk.failed = false;
                process.on_disk(DiskEvent::Failed(from), cx);
            }
            Input::Order { place } => {
                let Some((command, arguments)) = kernel.orders.get(place as usize) else { return };
                if P::DECLARATION.is_setting(*command) {
                    process.reconfigure(node.config.as_ref().unwrap_or(&self.config), cx);
                } else {
                    process.on_command(*command, arguments, cx);
                }
            }
            Input::Request { place, .. } => {
                if let Some((request, command)) = self.clients.deliver(kernel, id, place as usize) {
                    process.on_request(request, command, cx);
                }
            }
        }
    }

    /// Notes the process's status and the events that its handler emitted. Halts the node if the
    /// handler has panicked, failed an assertion or done something that is not declared.
    #[cfg_attr(not(any(debug_assertions, target_family = "wasm")), inline(always))]
    pub(super) fn review_handler(
        &mut self,
        kernel: &mut Kernel,
        id: NodeId,
        mut failure: Option<Failure>,
    ) {
        let mut fail = |found| _ = failure.get_or_insert(found);
        let node = &self.nodes[id.index()];
        self.runtime.nodes[id.index()].has_traced_marks = false;
        for effect in &node.effects {
            match effect {
                Effect::Send { to, .. } if to.index() >= self.nodes.len() => {
                    fail(Failure::UnknownReceiver(*to));
                }
                Effect::Send { message, .. }
                    if usize::from(message.kind()) >= const { P::DECLARATION.messages.len() } =>
                {
                    fail(Failure::Undeclared("message kind", message.kind()));
                }
                Effect::Mark(mark) => {
                    kernel.raised.push((Raised::Mark(mark.event), id));
                    if usize::from(mark.event) >= const { P::DECLARATION.events.len() } {
                        fail(Failure::Undeclared("event", mark.event));
                    }
                }
                Effect::Exit(reason) => {
                    kernel.node_mut(id).parting = reason;
                    if let Some(delay_us) = P::restart_delay_us(self.config_of(id), id, reason) {
                        kernel.schedule_restart(id, delay_us);
                    }
                }
                Effect::Broken(name) => fail(Failure::Assertion(name)),
                _ => {}
            }
        }
        let status = node.process.as_ref().map(Process::status);
        kernel.node_mut(id).face = status;
        if let Some(status) = status
            && usize::from(status.state) >= const { P::DECLARATION.states.len() }
        {
            fail(Failure::Undeclared("state", status.state));
        }
        if let Some(failure) = failure {
            self.halt(kernel, id, failure);
        }
    }

    /// Shows the checker what the node's last handler did.
    #[cfg_attr(not(any(debug_assertions, target_family = "wasm")), inline(always))]
    pub(super) fn check_handler(&mut self, kernel: &mut Kernel, id: NodeId) {
        match self.runtime.guard {
            None => self.run_checker(kernel, id),
            guard => {
                if let Some(panic) = guarded(guard, &mut || self.run_checker(kernel, id)) {
                    self.halt(kernel, id, panic);
                }
            }
        }
    }

    #[cfg_attr(not(any(debug_assertions, target_family = "wasm")), inline(always))]
    fn run_checker(&mut self, kernel: &mut Kernel, id: NodeId) {
        let node = &self.nodes[id.index()];
        let Some(process) = &node.process else { return };
        self.checker.after_handler(id, process, &node.effects, kernel, &mut self.runtime.found);
        self.runtime.report_violations(kernel);
    }

    /// Halts a node and discards its last handler's effects.
    #[cold]
    pub(super) fn halt(&mut self, kernel: &mut Kernel, id: NodeId, failure: Failure) {
        // Fails to compile if the protocol declares no check for its assertions.
        const { P::DECLARATION.assertions() };
        self.nodes[id.index()].effects.clear();
        self.runtime.halt(kernel, id, failure);
    }
}
