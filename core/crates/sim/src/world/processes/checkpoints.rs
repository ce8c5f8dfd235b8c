//! The [`Checkpoints`] job. Nothing here changes what happens in a run.

use super::{Processes, TypedNode};
use crate::check::Checker;
use crate::process::{Effect, EffectOf, Process, Wire};
use crate::world::jobs::Checkpoints;
use crate::world::{Members, Protocol};
use alloc::boxed::Box;
use core::any::Any;

impl<P: Protocol> Checkpoints for Processes<P> {
    fn copy(&self) -> Option<Box<dyn Members>> {
        (self.copy)(self)
    }

    fn as_any(&self) -> &dyn Any {
        self
    }

    fn share_with(&mut self, earlier: &dyn Members) {
        let Some(earlier) = earlier.as_any().downcast_ref::<Self>() else { return };
        for (node, earlier) in self.nodes.iter_mut().zip(&earlier.nodes) {
            if let (Some(process), Some(earlier)) = (&mut node.process, &earlier.process) {
                process.share_with(earlier);
            }
        }
        self.checker.share_with(&earlier.checker);
    }

    fn heap_size(&self, later: &dyn Members) -> usize {
        let later = later.as_any().downcast_ref::<Self>();
        let mut bytes = size_of::<Self>()
            + self.runtime.heap_size(later.map(|later| &later.runtime))
            + self.payloads.heap_size(message_size)
            + self.checker.heap_size(later.map(|later| &later.checker))
            + self.clients.heap_size(later.map(|later| &later.clients));
        if const { Self::CHECKS_LINEARIZABILITY } {
            bytes += self.linearizability.heap_size();
        }
        for (index, node) in self.nodes.iter().enumerate() {
            bytes += node.heap_size(later.and_then(|later| later.nodes.get(index)));
        }
        bytes
    }
}

impl<P: Protocol<Process: Clone>> Clone for Processes<P> {
    fn clone(&self) -> Self {
        Processes {
            runtime: self.runtime.clone(),
            config: self.config.clone(),
            nodes: self.nodes.clone(),
            payloads: self.payloads.clone(),
            checker: self.checker.clone(),
            clients: self.clients.clone(),
            linearizability: if const { Self::CHECKS_LINEARIZABILITY } {
                self.linearizability.clone()
            } else {
                Default::default()
            },
            copy: self.copy,
            describe: self.describe,
        }
    }
}

impl<P: Protocol<Process: Clone>> Clone for TypedNode<P> {
    fn clone(&self) -> Self {
        TypedNode {
            process: self.process.clone(),
            config: self.config.clone(),
            records: self.records.clone(),
            timers: self.timers.clone(),
            effects: self.effects.clone(),
            awaiting_sync: self.awaiting_sync.clone(),
        }
    }
}

impl<P: Protocol> TypedNode<P> {
    fn heap_size(&self, later: Option<&Self>) -> usize {
        let later_process = later.and_then(|later| later.process.as_ref());
        let process = self.process.as_ref();
        // A record's own heap data is not counted, because the process's log holds it as well.
        size_of::<Self>()
            + process.map_or_default(|process| process.heap_size(later_process))
            + self.records.weight(later.map(|later| &later.records), |_| 0)
            + size_of_val(&*self.timers.0)
            + effects_size::<P::Process>(&self.effects)
            + effects_size::<P::Process>(&self.awaiting_sync)
    }
}

/// A message takes about as much memory as it takes on the wire.
fn message_size(message: &impl Wire) -> usize {
    message.bytes() as usize
}

fn effects_size<P: Process>(effects: &[EffectOf<P>]) -> usize {
    let mut bytes = size_of_val(effects);
    for effect in effects {
        if let Effect::Send { message, .. } = effect {
            bytes += message_size(message);
        }
    }
    bytes
}
