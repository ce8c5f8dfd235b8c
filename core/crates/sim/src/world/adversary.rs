//! A scheduler that tries to prevent decisions, as in the proof that no protocol that tolerates one
//! crash always decides in an asynchronous system (Fischer, Lynch and Paterson 1985).
//!
//! Before it delivers a message, the adversary tries the delivery on a copy of the world. If that
//! would decide something new, it holds the message back and lets others go first. It retries until
//! the message no longer decides anything, or has waited as long as the scenario allows, so no
//! message is lost. It works with any protocol, because the protocol's own checker counts the
//! decisions (`Checker::committed`).

use super::actions::Skipped;
use super::{NONE, Node, Skip, TraceEvent, TraceEventKind, World};
use crate::language::Adversary;

/// The time between two attempts to deliver a message that is held back.
const RETRY_INTERVAL_US: u64 = 1_000;
/// The longest time for which [`Adversary::Patient`] holds a message.
const HOLD_MAX_US: u64 = 60_000_000;
/// The maximum number of syncs that a trial completes.
const SYNCS_MAX: u32 = 64;

impl World {
    pub(super) fn set_adversary(&mut self, adversary: Adversary) -> Result<(), Skipped> {
        if self.kernel.adversary == adversary {
            return Err((Skip::IsSo, None));
        }
        self.kernel.adversary = adversary;
        self.kernel.digest(&(self.kernel.now_us, adversary));
        Ok(())
    }

    /// Whether the adversary holds back a message that is due. If so, the message is rescheduled.
    pub(super) fn holds_back(&mut self, slot: u32) -> bool {
        let hold_max_us = match self.kernel.adversary {
            Adversary::Off => return false,
            Adversary::Patient => HOLD_MAX_US,
            Adversary::Within(us) => us,
        };
        let Some(flight) = self.kernel.flight(slot).copied() else { return false };
        let now_us = self.kernel.now_us;
        // The adversary also respects the timing model's bound.
        let latest_us = flight.sent_us.saturating_add(hold_max_us);
        let latest_us =
            self.kernel.model.latest_us(flight.sent_us).unwrap_or(u64::MAX).min(latest_us);
        if flight.lost.is_some() || now_us >= latest_us || !self.would_decide(slot) {
            return false;
        }
        let retry_us = (now_us + RETRY_INTERVAL_US).min(latest_us);
        if flight.until_us <= flight.planned_us {
            let (cause, peer) = (flight.face.send, flight.to);
            let waits =
                TraceEvent { cause, peer, ..self.kernel.event(TraceEventKind::Waits, flight.from) };
            self.kernel.emit(waits);
        }
        self.kernel.digest(&(now_us, flight.from, flight.to, retry_us));
        self.kernel.reschedule(slot, retry_us);
        true
    }

    /// Whether something new is decided once this message has been handled and all pending writes
    /// are on disk. It is false if the processes cannot be cloned.
    fn would_decide(&self, slot: u32) -> bool {
        let Some(mut trial) = self.copy() else { return false };
        trial.kernel.adversary = Adversary::Off;
        trial.kernel.cause = NONE;
        trial.end_flight(slot);
        for _ in 0..SYNCS_MAX {
            let is_syncing = |node: &Node| node.disk.syncing.is_some();
            let Some(index) = trial.kernel.nodes.iter().position(is_syncing) else { break };
            let Some(id) = trial.kernel.ids().nth(index) else { break };
            trial.end_sync(id);
        }
        trial.members.committed() > self.members.committed()
    }
}
