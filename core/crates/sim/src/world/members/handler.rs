//! One handler of a process: what it is given, and what is asked of it afterwards. Its effects do
//! not leave here.

use super::{Guard, Input, Kernel, Processes, Protocol, Raised};
use crate::check::{Checker, Violation};
use crate::host::Host;
use crate::measure::Meter;
use crate::process::{
    Context, DiskEvent, Effect, EffectOf, NodeId, NodeStatus, Process, Wire, WriteId,
};
use crate::released::forward;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

impl Kernel {
    /// What a node's present incarnation boots on.
    pub(super) fn host(&self, id: NodeId) -> Host {
        let node = self.node(id);
        let key = (node.key() << 32) | u64::from(node.incarnation);
        Host {
            role: node.role,
            services: self.services,
            ..Host::keyed(id, self.servers, self.seed, key)
        }
    }

    /// What the process on that sees of the world now.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn context<'a, P: Process>(
        &self,
        host: &'a mut Host,
        effects: &'a mut Vec<EffectOf<P>>,
        meter: &'a mut Meter,
    ) -> Context<'a, P> {
        let node = self.node(host.id);
        host.monotonic_us = node.clock.local_us(self.now_us);
        host.wall_us = node.wall.show_us(host.monotonic_us);
        (host.written, host.compacted) = (WriteId(node.disk.written), WriteId(node.disk.compacted));
        Context { meter: Some((meter, self.now_us)), ..Context::new(host, effects) }
    }
}

impl<P: Protocol> Processes<P> {
    /// A node's parameters and rules.
    pub(in crate::world) fn config_of(&self, id: NodeId) -> &<P::Process as Process>::Config {
        self.members[id.index()].config.as_ref().unwrap_or(&self.config)
    }

    /// Gives an input to its handler, which leaves its effects in `fresh`.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn dispatch(&mut self, kernel: &mut Kernel, id: NodeId, input: &Input) {
        let member = &mut self.members[id.index()];
        let Some(process) = &mut member.process else { return };
        let cx = &mut kernel.context(&mut member.host, &mut member.fresh, &mut self.meter);
        match *input {
            Input::Message { from, payload, hash, .. } => {
                kernel.digest(&(id, from, hash));
                let Some(message) = self.payloads.get(payload) else { return };
                process.on_message(from, message, cx);
            }
            Input::Timer { slot, .. } => {
                let timer = member.timers[usize::from(slot)];
                kernel.digest(&(id, timer));
                process.on_timer(timer, cx);
            }
            Input::Durable(upto) => {
                kernel.digest(&(id, upto));
                cx.effects.extend(member.held.extract_if(.., |effect| effect.after() <= upto));
                process.on_disk(DiskEvent::Durable(upto), cx);
            }
            Input::Failed(from) => {
                kernel.digest(&(id, from, true));
                kernel.node_mut(id).disk.failed = false;
                process.on_disk(DiskEvent::Failed(from), cx);
            }
            Input::Order { place } => {
                let Some((order, arguments)) = kernel.orders.get(place as usize).cloned() else {
                    return;
                };
                kernel.digest(&(id, order, &*arguments));
                if P::DECLARATION.orders[usize::from(order)].is_setting() {
                    process.reconfigure(member.config.as_ref().unwrap_or(&self.config), cx);
                } else {
                    forward::on_command(process, order, &arguments, cx);
                }
            }
            Input::Request { place, .. } => {
                let Some(operation) = self.history.get(place as usize) else { return };
                let Some(command) = self.commands.get(place as usize) else { return };
                kernel.digest(&(id, operation.id, command));
                process.on_request(operation.id, command, cx);
            }
        }
    }

    /// Notes what a handler has marked and how its process looks, and halts a node that has
    /// panicked, broken an assumption or done what its protocol does not declare.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn review(&mut self, kernel: &mut Kernel, id: NodeId, outcome: Result<(), String>) {
        let nodes = self.members.len();
        let member = &mut self.members[id.index()];
        member.told = false;
        let node = &mut kernel.nodes[id.index()];
        node.face = member.process.as_ref().map(forward::status);
        let mut flawed = outcome.is_err() || Flaw::of_face::<P>(node.face).is_some();
        for effect in &member.fresh {
            flawed |= Flaw::of_effect::<P>(effect, nodes).is_some();
            match *effect {
                Effect::Mark(mark) => kernel.raised.push((Raised::Mark(mark.event), id)),
                Effect::Exit(why) => node.parting = why,
                _ => {}
            }
        }
        if flawed {
            self.halt_flawed(kernel, id, outcome.err());
        }
    }

    #[cold]
    fn halt_flawed(&mut self, kernel: &mut Kernel, id: NodeId, panic: Option<String>) {
        let mut effects = self.members[id.index()].fresh.iter();
        let flaw = effects.find_map(|effect| Flaw::of_effect::<P>(effect, self.members.len()));
        let flaw = flaw.or(Flaw::of_face::<P>(kernel.node(id).face));
        self.halt(kernel, id, &panic.or(flaw.map(Flaw::words)).unwrap_or_default());
    }

    /// The protocol's invariants look at the node.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn checked(&mut self, kernel: &mut Kernel, id: NodeId) {
        let member = &self.members[id.index()];
        let Some(process) = &member.process else { return };
        self.check.handled(id, process, &member.fresh, kernel, &mut self.found);
        self.report(kernel);
    }

    /// The same where they may panic.
    pub(super) fn checked_guarded(&mut self, kernel: &mut Kernel, id: NodeId) {
        if let Err(why) = guarded(self.guard, &mut || self.checked(kernel, id)) {
            self.report(kernel);
            self.halt(kernel, id, &why);
        }
    }

    /// `Members::handle` where a protocol may panic.
    #[inline(never)]
    pub(super) fn handle_guarded(&mut self, kernel: &mut Kernel, id: NodeId, input: &Input) {
        let outcome = guarded(self.guard, &mut || self.dispatch(kernel, id, input));
        self.review(kernel, id, outcome);
        self.checked_guarded(kernel, id);
    }

    /// Hands the kernel what a check has found.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn report(&mut self, kernel: &mut Kernel) {
        if !self.found.is_empty() {
            kernel.found.append(&mut self.found);
        }
    }

    #[cold]
    pub(super) fn halt(&mut self, kernel: &mut Kernel, id: NodeId, name: &str) {
        kernel.node_mut(id).halted = true;
        self.members[id.index()].fresh.clear();
        let check = const { P::DECLARATION.assertions() };
        let statement = format!("An assumption of the protocol is broken: {name}.");
        kernel.found.push(Violation::at_node(check, id, statement));
    }
}

/// Why a node halts.
#[derive(Clone, Copy)]
enum Flaw {
    Broken(&'static str),
    Stranger(NodeId),
    /// Pictures and texts look in the declaration for all that a process does or is.
    Undeclared(&'static str, u8),
}

impl Flaw {
    #[inline]
    fn of_face<P: Protocol>(face: Option<NodeStatus>) -> Option<Flaw> {
        Flaw::undeclared("state", face?.state, const { P::DECLARATION.states.len() })
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    fn of_effect<P: Protocol>(effect: &EffectOf<P::Process>, nodes: usize) -> Option<Flaw> {
        let (kinds, events) =
            const { (P::DECLARATION.messages.len(), P::DECLARATION.events.len()) };
        match effect {
            Effect::Send { to, .. } if to.index() >= nodes => Some(Flaw::Stranger(*to)),
            Effect::Send { message, .. } => Flaw::undeclared("message kind", message.kind(), kinds),
            Effect::Mark(mark) => Flaw::undeclared("event", mark.event, events),
            Effect::Broken(name) => Some(Flaw::Broken(name)),
            _ => None,
        }
    }

    #[inline]
    fn undeclared(what: &'static str, place: u8, declared: usize) -> Option<Flaw> {
        (usize::from(place) >= declared).then_some(Flaw::Undeclared(what, place))
    }

    #[cold]
    fn words(self) -> String {
        match self {
            Flaw::Broken(name) => name.to_string(),
            Flaw::Stranger(to) => format!("it sends to node {}, which does not exist", to.0),
            Flaw::Undeclared(what, place) => format!("{what} {place} is not declared"),
        }
    }
}

/// Calls into a protocol's code.
pub(super) fn guarded(guard: Option<Guard>, call: &mut dyn FnMut()) -> Result<(), String> {
    match guard {
        None => {
            call();
            Ok(())
        }
        Some(guard) => guard(call),
    }
}
