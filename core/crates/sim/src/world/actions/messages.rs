//! Faults of single messages: `drop`, `hold`, `delay` and `duplicate`, and `deliver` to end a hold.

use super::{LineId, Outcome};
use crate::language::{Fate, MessageName};
use crate::process::NodeId;
use crate::world::{Flight, Held, Loss, PlannedFate, Skip, TraceEvent, TraceEventKind, World};
use alloc::vec::Vec;

impl World {
    /// The sender, receiver, kind and count of the message that a scenario names.
    #[doc(hidden)]
    pub fn key_of_message(&self, name: &MessageName) -> Option<(u16, u16, u8, u32)> {
        let from = self.kernel.find(&name.link.from)?;
        let to = self.kernel.find(&name.link.to)?;
        let kinds = self.members.declaration().messages;
        let kind = kinds.iter().position(|kind| kind.name == name.kind)?;
        Some((from.0, to.0, kind as u8, name.count))
    }

    fn flights_matching(&self, message: (u16, u16, u8, u32)) -> Vec<u32> {
        self.kernel.find_flights(|flight| {
            (flight.from.0, flight.to.0, flight.face.kind, flight.face.count) == message
        })
    }

    /// Applies a fate to a message in flight, or plans it for one that has not been sent yet.
    pub(super) fn apply_fate(&mut self, fate: Fate, name: &MessageName, line: LineId) -> Outcome {
        let message = self.key_of_message(name).ok_or((Skip::NoMessage, None))?;
        let slots = self.flights_matching(message);
        if slots.is_empty() {
            if self.kernel.sent(message.0, message.1, message.2) >= message.3 {
                return Err((Skip::NoMessage, Some(NodeId(message.1))));
            }
            let line = (line.0 as u8, line.1);
            self.kernel.plan_fates([PlannedFate { message, fate, used: false, line }]);
            return Ok(());
        }
        self.kernel.digest(&(self.kernel.now_us, fate, message));
        let model = self.kernel.model;
        for slot in slots {
            let Some(flight) = self.kernel.flight_mut(slot) else { continue };
            match fate {
                Fate::Drop => {
                    self.lose(slot, Loss::Dropped);
                }
                Fate::Hold => flight.held = Some(Held::ByLine),
                Fate::Delay(by_us) => {
                    // A line cannot break the timing model's bound.
                    let latest_us = model.latest_us(flight.sent_us).unwrap_or(u64::MAX);
                    flight.planned_us = (flight.planned_us + by_us).min(latest_us);
                    flight.until_us = (flight.until_us + by_us).min(latest_us);
                    let until_us = flight.until_us;
                    if flight.held.is_none() {
                        self.kernel.reschedule(slot, until_us);
                    }
                }
                Fate::Duplicate => {
                    let copy = *flight;
                    self.members.duplicate_message(copy.payload);
                    self.kernel.launch(&copy);
                }
            }
        }
        Ok(())
    }

    /// Adds a held copy of a message in flight.
    pub(super) fn hold_copy(&mut self, name: &MessageName) -> Outcome {
        let message = self.key_of_message(name).ok_or((Skip::NoMessage, None))?;
        let slots = self.flights_matching(message);
        let mut flights = slots.into_iter().filter_map(|slot| self.kernel.flight(slot));
        let original = flights.find(|flight| flight.lost.is_none());
        let original = *original.ok_or((Skip::NoMessage, Some(NodeId(message.1))))?;
        self.kernel.digest(&(self.kernel.now_us, Fate::Duplicate, Fate::Hold, message));
        self.members.duplicate_message(original.payload);
        self.kernel.launch(&Flight { held: Some(Held::ByLine), ..original });
        let mut copied = core::mem::take(&mut self.kernel.links.copied);
        copied.retain(|send| self.kernel.flights().any(|flight| flight.face.send == *send));
        copied.push(original.face.send);
        self.kernel.links.copied = copied;
        Ok(())
    }

    /// Releases a held message. It arrives now, or at its planned time if that is later.
    pub(super) fn deliver(&mut self, name: &MessageName) -> Outcome {
        let message = self.key_of_message(name).ok_or((Skip::NoMessage, None))?;
        let slots = self.flights_matching(message);
        if slots.is_empty() {
            return Err((Skip::NoMessage, Some(NodeId(message.1))));
        }
        let event = self.kernel.event(TraceEventKind::Deliver, NodeId(message.0));
        self.record_fault(TraceEvent { peer: NodeId(message.1), ..event }, None);
        for slot in slots {
            let now_us = self.kernel.now_us;
            if let Some(flight) = self.kernel.flight_mut(slot) {
                let until_us = now_us.max(flight.planned_us);
                self.kernel.reschedule(slot, until_us);
            }
        }
        Ok(())
    }
}
