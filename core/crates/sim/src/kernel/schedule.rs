//! What the event queue holds, and which of its entries are stale.

use super::Kernel;
use super::queue::QueueKey;
use crate::process::NodeId;
use crate::trace::EventId;
use crate::view::Status;

/// An entry of the event queue.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) enum Queued {
    /// Something that any run can have.
    Pending(Pending),
    /// The network heals, and guest nodes that are down or paused come back.
    #[default]
    Recovery,
    /// An idle client of guest nodes makes a request.
    Turn,
    /// The oldest action of [`Kernel::schedule_action`] is carried out.
    Injection,
    /// A process that has exited starts again, unless that has been cancelled.
    Restart(NodeId),
}

/// An ordinary entry of the event queue. It is skipped if what it refers to has changed by the time it comes
/// up.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Pending {
    /// A message arrives or is lost, unless it has been rescheduled.
    Flight {
        /// Its slot among the messages in flight.
        slot: u32,
        /// The event that sent it, which tells it from a later message in that slot.
        send: EventId,
    },
    /// A timer fires, unless it has been set again.
    Timer {
        /// The node.
        node: u16,
        /// The timer's slot.
        slot: u8,
    },
    /// A sync completes, unless a crash has cancelled it.
    Sync {
        /// The node.
        node: u16,
        /// The disk's [`session`](super::DiskState::session) when the sync began.
        session: u32,
    },
    /// A workload invokes its next operation.
    Tick {
        /// Its index in the plan.
        workload: u16,
    },
    /// A node releases its waiting effects, or handles its next input.
    Wake {
        /// The node.
        node: u16,
        /// The node's incarnation. A later one ignores this entry.
        incarnation: u32,
    },
    /// A timed pause ends, unless a later one has replaced it.
    Resume {
        /// The node.
        node: u16,
        /// The node's count of pauses when it began.
        pauses: u32,
    },
    /// The global stabilisation time.
    #[default]
    Stable,
    /// A timed fault expires.
    Lapse {
        /// The number of this expiry.
        lapse: u32,
    },
}

#[doc(hidden)]
impl Kernel {
    /// Adds an entry to the event queue. Entries for the same time keep their order.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub fn schedule(&mut self, time_us: u64, pending: Pending) {
        self.enqueue(time_us, Queued::Pending(pending));
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(crate) fn enqueue(&mut self, time_us: u64, entry: Queued) {
        self.sequence += 1;
        self.queue.push((time_us, self.sequence), entry);
    }

    /// The time of the next entry that is not stale.
    #[inline]
    pub fn next_time(&mut self) -> Option<u64> {
        self.next().map(|(time_us, _)| time_us)
    }

    /// The next entry that is not stale, and its time.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(crate) fn next(&mut self) -> Option<(u64, Queued)> {
        loop {
            match self.queue.peek()? {
                (key, Queued::Pending(it)) if !self.is_current(&it, key) => self.queue.take_first(),
                (key, entry) => return Some((key.0, entry)),
            }
        }
    }

    /// Removes the entry that [`next`](Kernel::next) has just returned, and advances the time to
    /// it.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(crate) fn take_next(&mut self, time_us: u64, entry: Queued) {
        self.queue.take_first();
        self.now_us = time_us;
        if let Queued::Pending(Pending::Timer { node, slot }) = entry {
            self.nodes[usize::from(node)].timers[usize::from(slot)].queued = None;
        }
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    fn is_current(&mut self, pending: &Pending, key: QueueKey) -> bool {
        match *pending {
            Pending::Flight { slot, send } => self
                .flight(slot)
                .is_some_and(|f| f.face.send == send && f.until_us == key.0 && f.held.is_none()),
            Pending::Timer { node, slot } => self.is_due(node, slot, key),
            Pending::Sync { node, session } => {
                let disk = &self.nodes[usize::from(node)].disk;
                disk.session == session && disk.syncing.is_some()
            }
            Pending::Wake { node, incarnation } => {
                let node = &self.nodes[usize::from(node)];
                node.ready() && node.incarnation == incarnation
            }
            Pending::Resume { node, pauses } => {
                let node = &self.nodes[usize::from(node)];
                node.status == Status::Paused && node.pauses == pauses
            }
            Pending::Tick { .. } | Pending::Stable | Pending::Lapse { .. } => true,
        }
    }

    #[cold]
    pub(crate) fn schedule_restart(&mut self, id: NodeId, delay_us: u64) {
        let time_us = self.now_us.saturating_add(delay_us);
        self.restarts.insert(id, time_us);
        self.enqueue(time_us, Queued::Restart(id));
    }

    /// Schedules the end of a timed fault, and returns the number that identifies it. Without a
    /// duration it returns 0, which never expires.
    pub fn schedule_expiry(&mut self, span_us: Option<u64>) -> u32 {
        let Some(span_us) = span_us else { return 0 };
        self.expiries += 1;
        let lapse = self.expiries;
        self.schedule(self.now_us.saturating_add(span_us), Pending::Lapse { lapse });
        lapse
    }
}
