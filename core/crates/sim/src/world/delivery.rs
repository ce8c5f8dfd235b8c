//! Turns queue entries into inputs: a message arrives, a sync completes, a workload ticks.

use super::{Flight, INBOX_MAX, Input, Loss, NONE, Pending, TraceEvent, TraceEventKind, World};
use crate::language::Adversary;
use crate::process::NodeId;
use crate::view::Status;

/// Release 0.1.0 lost the messages beyond this many in an inbox. They enter the digest as they did
/// then, so that a run in which the node never reads them keeps its digest.
const FORMER_INBOX_MAX: usize = 4_096;

impl World {
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn end_flight(&mut self, slot: u32) {
        let is_clear =
            self.kernel.links.never_hold_messages() && self.kernel.adversary == Adversary::Off;
        if !is_clear && self.has_to_wait(slot) {
            return;
        }
        let Some(Flight { from, to, payload, hash, face, lost, .. }) =
            self.kernel.flight(slot).copied()
        else {
            return;
        };
        let receiver = self.kernel.node(to);
        match lost {
            Some(why) => self.lose(slot, why),
            None if receiver.effective_status() == Status::Down => {
                if !self.is_powered_off[to.index()] {
                    self.kernel.cause = face.send;
                    self.members.refuse_connection(&mut self.kernel, from, to, payload);
                    self.kernel.cause = NONE;
                }
                self.lose(slot, Loss::Down);
            }
            None if receiver.inbox.len() >= INBOX_MAX => self.lose(slot, Loss::Full),
            None => {
                if receiver.inbox.len() >= FORMER_INBOX_MAX {
                    self.kernel.digest(&(self.kernel.now_us, from, to, Loss::Full as u8));
                }
                self.kernel.land(slot);
                self.arrive(to, Input::Message { from, payload, hash, face });
            }
        }
    }

    /// Whether its link or the adversary holds back a message that is due.
    #[inline(never)]
    fn has_to_wait(&mut self, slot: u32) -> bool {
        if let Some(held) = self.kernel.obstacle(slot)
            && let Some(flight) = self.kernel.flight_mut(slot)
        {
            flight.held = Some(held);
            let (cause, peer, from) = (flight.face.send, flight.to, flight.from);
            let waits =
                TraceEvent { cause, peer, ..self.kernel.event(TraceEventKind::Waits, from) };
            self.kernel.emit(waits);
            return true;
        }
        self.holds_back(slot)
    }

    /// Loses a message in flight.
    #[cold]
    pub(super) fn lose(&mut self, slot: u32, why: Loss) {
        let Some(flight) = self.kernel.land(slot) else { return };
        self.kernel.digest(&(self.kernel.now_us, flight.from, flight.to, why as u8));
        self.kernel.emit_loss(&flight, why);
        self.members.drop_message(flight.payload);
    }

    #[inline(never)]
    pub(super) fn end_sync(&mut self, id: NodeId) {
        let Some(input) = self.kernel.node_mut(id).disk.complete_sync() else { return };
        if self.kernel.node(id).effective_status() != Status::Down {
            self.arrive(id, input);
        } else if matches!(input, Input::Failed(_)) {
            // The process has died meanwhile, so nobody learns of the failure. The next process
            // must not find what this sync should have stored.
            let disk = &self.kernel.node(id).disk;
            let kept = disk.written - disk.safe;
            self.members.stop(&mut self.kernel, id, kept, false);
        }
        if matches!(input, Input::Durable(_)) {
            self.kernel.start_sync(id);
        }
    }

    #[inline(never)]
    pub(super) fn tick(&mut self, index: u16) {
        let plan = self.plan.clone();
        let workload = &plan.workloads[usize::from(index)];
        let next_us = self.kernel.now_us + workload.every_us;
        self.kernel.schedule(next_us, Pending::Tick { workload: index });
        let client = workload.client;
        if self.members.outstanding(client) > 0 || !self.kernel.node(client).ready() {
            return;
        }
        let call = workload.drawn(&self.kernel, self.kernel.now_us);
        if let Some(input) = self.members.invoke(&mut self.kernel, client, call) {
            self.arrive(client, input);
        }
    }
}
