//! What a checkpoint of the typed side owns, and what it shares with those beside it. Never
//! changes what happens.

use super::{Member, Processes, Protocol};
use crate::chunks::text_weight;
use crate::process::{Effect, EffectOf, Process, Wire};
use crate::released::forward;

/// A message on the heap is about what it is on the wire.
fn in_full(message: &impl Wire) -> usize {
    message.bytes() as usize
}

fn of_effects<P: Process>(effects: &[EffectOf<P>]) -> usize {
    let sent = effects.iter().map(|effect| match effect {
        Effect::Send { message, .. } => in_full(message),
        _ => 0,
    });
    size_of_val(effects) + sent.sum::<usize>()
}

impl<P: Protocol> Member<P> {
    fn weight(&self, later: Option<&Self>) -> usize {
        let process_later = later.and_then(|later| later.process.as_ref());
        let process = self
            .process
            .as_ref()
            .map_or(0, |process| forward::process_heap_size(process, process_later));
        // What a record holds on the heap it has from a message, and the log has it as well.
        size_of::<Self>()
            + process
            + self.records.weight(later.map(|later| &later.records), |_| 0)
            + self.requests.weight(later.map(|later| &later.requests), |_| 0)
            + size_of_val(&*self.timers)
            + of_effects::<P::Process>(&self.fresh)
            + of_effects::<P::Process>(&self.held)
    }
}

impl<P: Protocol> Processes<P> {
    /// Takes over from an earlier state what says the same.
    pub(super) fn share_with(&mut self, earlier: &Self) {
        for (member, earlier) in self.members.iter_mut().zip(&earlier.members) {
            if let (Some(process), Some(earlier)) = (&mut member.process, &earlier.process) {
                forward::share_process(process, earlier);
            }
        }
        forward::share_checker::<P>(&mut self.check, &earlier.check);
    }

    /// About how many bytes it owns that a `later` state does not share.
    pub(super) fn weight_beyond(&self, later: Option<&Self>) -> usize {
        let members =
            self.members.iter().enumerate().map(|(place, member)| {
                member.weight(later.and_then(|later| later.members.get(place)))
            });
        size_of::<Self>()
            + members.sum::<usize>()
            + self.payloads.weight(in_full)
            + self.commands.weight(later.map(|later| &later.commands), |_| 0)
            + self.answers.weight(later.map(|later| &later.answers), |_| 0)
            // Twice, for command and answer hold them as well.
            + self.history.weight(later.map(|later| &later.history), |operation| {
                2 * (text_weight(&operation.request) + text_weight(&operation.answer))
            })
            + forward::checker_heap_size::<P>(&self.check, later.map(|later| &later.check))
            + self.meter.weight(later.map(|later| &later.meter))
            + self.witness.weight()
            + self.tags.weight()
            + self.linearization.weight()
    }
}
