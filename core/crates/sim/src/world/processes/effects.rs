//! Carries out a handler's effects. Each enters the digest as its derived `Hash` would write it,
//! first its variant and then its fields, except that a message enters by its hash.

use super::Processes;
use super::runtime::{Failure, Runtime};
use crate::draw::hash_of;
use crate::process::{Effect, EffectOf, Mark, NodeId, Wire, WriteId};
use crate::world::{
    Kernel, Location, MessageOf, NO_NODE, OutgoingHeader, Protocol, TraceEvent, TraceEventKind,
};
use core::mem::discriminant;

/// An effect without a protocol's types. A message is replaced by its hash.
pub(super) type UntypedEffect = Effect<u64, (), (), ()>;

impl<P: Protocol> Processes<P> {
    /// Carries out the last handler's effects in order, and holds back those that wait for a sync.
    #[inline]
    pub(super) fn apply_effects(&mut self, kernel: &mut Kernel, id: NodeId) {
        let mut effects = core::mem::take(&mut self.nodes[id.index()].effects);
        let durable = kernel.node(id).disk.durable;
        for effect in effects.drain(..) {
            if effect.after().0 > durable {
                self.nodes[id.index()].awaiting_sync.push(effect);
            } else {
                self.apply(kernel, id, effect);
            }
        }
        // Put the buffer back to reuse it. The empty placeholder owns no memory, so skip its drop.
        core::mem::forget(core::mem::replace(&mut self.nodes[id.index()].effects, effects));
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    fn apply(&mut self, kernel: &mut Kernel, id: NodeId, effect: EffectOf<P::Process>) {
        let variant = discriminant(&effect);
        let node = &mut self.nodes[id.index()];
        let untyped = match effect {
            Effect::Send { to, message, after } => {
                return self.send(kernel, (id, to), message, after);
            }
            Effect::Write(record) => {
                kernel.digest(&(variant, &record));
                node.records.push(record);
                let cause = kernel.cause;
                return kernel.node_mut(id).disk.append(cause);
            }
            Effect::SetTimer(timer, deadline_us) => {
                kernel.digest(&(variant, timer, deadline_us));
                return match node.timers.assign(timer, kernel.node(id)) {
                    Some(slot) => kernel.set_timer(id, slot, deadline_us),
                    None => self.halt(kernel, id, Failure::Assertion(TOO_MANY_TIMERS)),
                };
            }
            Effect::CancelTimer(timer) => {
                kernel.digest(&(variant, timer));
                if let Some(slot) = node.timers.slot_of(timer) {
                    kernel.cancel_timer(id, slot);
                }
                return;
            }
            Effect::Reply { request, response, after } => {
                kernel.digest(&(variant, request, &response, after));
                return self.reply(kernel, id, request, response);
            }
            Effect::GiveUp(request) => Effect::GiveUp(request),
            Effect::Applied { index, request } => Effect::Applied { index, request },
            Effect::Mark(mark) => Effect::Mark(mark),
            Effect::Exit(reason) => Effect::Exit(reason),
            Effect::Broken(name) => Effect::Broken(name),
            Effect::Compact { upto, at } => Effect::Compact { upto, at },
            Effect::Read { index, request } => Effect::Read { index, request },
            Effect::Placed { number, writer, request } => {
                Effect::Placed { number, writer, request }
            }
            Effect::StepClock(by_us) => Effect::StepClock(by_us),
            Effect::SlewClock { by_us, ppm } => Effect::SlewClock { by_us, ppm },
            Effect::Recovered(positions) => Effect::Recovered(positions),
        };
        if const { Self::CHECKS_LINEARIZABILITY } {
            self.linearizability.observe(&self.clients, &untyped);
        }
        self.runtime.apply(kernel, &mut self.clients.history, id, &untyped);
    }

    #[inline]
    pub(super) fn send(
        &mut self,
        kernel: &mut Kernel,
        link: (NodeId, NodeId),
        message: MessageOf<P>,
        after: WriteId,
    ) {
        let hash = hash_of(&message);
        let header = OutgoingHeader {
            kind: message.kind(),
            epoch: message.epoch(),
            number: message.number(),
            bytes: message.bytes(),
        };
        if const { P::DECLARATION.has_guests() }
            && let Some(body) = P::body(&message)
        {
            self.runtime.guest_output.keep_text(kernel, body);
        } else if let Some(describe) = self.describe {
            self.runtime.guest_output.keep_description(kernel, describe(&message));
        }
        let stream = message.stream();
        let payload = self.payloads.insert(message);
        match transmit(kernel, link, payload, hash, after, &header) {
            0 => self.payloads.free(payload),
            1 => {}
            _ => self.payloads.duplicate(payload),
        }
        if stream.is_some() {
            let is_of_stream = |other| self.payloads.get(other).and_then(Wire::stream) == stream;
            kernel.queue_behind(link, payload, &is_of_stream);
        }
    }

    /// Where the first message that matches is, among those that one node has yet to send to
    /// another. A message that only waits for its handler to end comes before one that waits for
    /// the disk.
    pub(in crate::world) fn find_unsent(
        &self,
        from: NodeId,
        to: NodeId,
        matches: &dyn Fn(&MessageOf<P>) -> bool,
    ) -> Option<Location> {
        let node = &self.nodes[from.index()];
        for (location, effects) in
            [(Location::Sender, &node.effects), (Location::Disk, &node.awaiting_sync)]
        {
            for effect in effects {
                if let Effect::Send { to: receiver, message, .. } = effect
                    && *receiver == to
                    && matches(message)
                {
                    return Some(location);
                }
            }
        }
        None
    }
}

const TOO_MANY_TIMERS: &str = "more than 256 timers are set at once";

impl Runtime {
    fn apply(
        &mut self,
        kernel: &mut Kernel,
        history: &mut super::History,
        id: NodeId,
        effect: &UntypedEffect,
    ) {
        kernel.digest(effect);
        match *effect {
            Effect::Mark(mark) if !self.nodes[id.index()].has_traced_marks => {
                trace_mark(kernel, id, &mark);
            }
            Effect::GiveUp(request) => history.give_up(kernel, id, request),
            Effect::Compact { upto, at } => {
                kernel.node_mut(id).disk.compact_when_safe(upto, at);
                history.count_snapshot(kernel);
            }
            Effect::StepClock(by_us) => kernel.adjust_own_wall_clock(id, by_us, None),
            Effect::SlewClock { by_us, ppm } => kernel.adjust_own_wall_clock(id, by_us, Some(ppm)),
            // The others are for the linearizability check, or were dealt with after the handler.
            _ => {}
        }
    }
}

/// Puts a message on the network, and returns how many copies of it travel.
#[cfg_attr(not(any(debug_assertions, target_family = "wasm")), inline(always))]
fn transmit(
    kernel: &mut Kernel,
    (from, to): (NodeId, NodeId),
    payload: u32,
    hash: u64,
    after: WriteId,
    header: &OutgoingHeader,
) -> u32 {
    let variant = discriminant(&UntypedEffect::Send { to, message: hash, after });
    kernel.digest(&(variant, to, hash, after));
    kernel.send(from, to, payload, hash, *header)
}

pub(super) fn trace_mark(kernel: &mut Kernel, id: NodeId, mark: &Mark) {
    let (a, b) = (mark.epoch as u32, mark.index as u32);
    let (peer, sub) = (mark.peer.unwrap_or(NO_NODE), mark.event);
    kernel.emit(TraceEvent { a, b, peer, sub, ..kernel.event(TraceEventKind::Mark, id) });
}
