//! Timers, and the changes to a node's clocks that affect them.

use super::queue::QueueKey;
use super::{Kernel, Pending, Raised, SLEW, STEP};
use crate::process::NodeId;
use crate::trace::{EventId, TraceEvent, TraceEventKind};
use crate::view::Status;

/// The state of one of a node's timers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TimerSlot {
    /// It is set and has not fired.
    pub armed: bool,
    /// Rises each time the timer is set or rescheduled.
    pub generation: u32,
    /// When it fires, by the node's monotonic clock.
    pub deadline_us: u64,
    /// The virtual time at which it was set.
    pub since_us: u64,
    /// The input on which it was set.
    pub set_by: EventId,
    /// When it fires. `None` while its clock is stopped.
    pub(super) due: Option<QueueKey>,
    /// Its entry in the event queue, which may come up before it is due.
    pub(super) queued: Option<QueueKey>,
}

#[doc(hidden)]
impl Kernel {
    /// Sets the timer in a slot, with a deadline on the node's monotonic clock.
    pub fn set_timer(&mut self, id: NodeId, slot: u8, deadline_us: u64) {
        let (now_us, cause) = (self.now_us, self.cause);
        let timers = &mut self.node_mut(id).timers;
        let index = usize::from(slot);
        if timers.len() <= index {
            timers.resize(index + 1, TimerSlot::default());
        }
        let timer = &mut timers[index];
        (timer.armed, timer.deadline_us, timer.since_us) = (true, deadline_us, now_us);
        timer.set_by = cause;
        timer.generation += 1;
        self.schedule_timer(id, slot);
    }

    /// Cancels the timer in a slot.
    pub fn cancel_timer(&mut self, id: NodeId, slot: u8) {
        if let Some(timer) = self.node_mut(id).timers.get_mut(usize::from(slot)) {
            timer.armed = false;
        }
    }

    fn schedule_timer(&mut self, id: NodeId, slot: u8) {
        let now_us = self.now_us;
        let node = &mut self.nodes[id.index()];
        let timer = &mut node.timers[usize::from(slot)];
        let due_us = node.clock.due_us(timer.deadline_us).max(now_us);
        if due_us == u64::MAX {
            timer.due = None;
            return;
        }
        self.sequence += 1;
        let key = (due_us, self.sequence);
        timer.due = Some(key);
        if timer.queued.is_none_or(|queued| queued > key) {
            timer.queued = Some(key);
            let pending = super::Queued::Pending(Pending::Timer { node: id.0, slot });
            self.queue.push(key, pending);
        }
    }

    /// Changes the rate of a node's clock, and reschedules its timers.
    pub fn drift(&mut self, id: NodeId, ppm: i32) {
        let now_us = self.now_us;
        self.node_mut(id).clock.drift(now_us, ppm);
        self.reschedule_timers(id);
    }

    /// Stops or resumes a node's clock, and reschedules its timers.
    pub fn set_clock_stopped(&mut self, id: NodeId, is_stopped: bool) {
        let now_us = self.now_us;
        let clock = &mut self.node_mut(id).clock;
        if clock.is_stopped() == is_stopped {
            return;
        }
        if is_stopped {
            clock.stop(now_us);
        } else {
            clock.resume(now_us);
        }
        self.reschedule_timers(id);
    }

    /// Slews a node's wall clock at `ppm`, or steps it if there is no rate. Returns the event for
    /// this, which the caller must emit.
    pub fn adjust_wall_clock(&mut self, id: NodeId, by_us: i64, ppm: Option<u32>) -> TraceEvent {
        let now_us = self.now_us;
        let node = self.node_mut(id);
        let what = match ppm {
            None => {
                node.wall.step(by_us);
                TraceEventKind::Step
            }
            Some(ppm) => {
                node.wall.slew(node.clock.local_us(now_us), by_us, ppm);
                TraceEventKind::Slew
            }
        };
        let (a, b) = (by_us as u32, (by_us >> 32) as u32);
        TraceEvent { a, b, c: ppm.unwrap_or(0), ..self.event(what, id) }
    }

    /// A process adjusts its own wall clock. Adjusting it by 0 is no event, unless that ends a
    /// slew.
    pub fn adjust_own_wall_clock(&mut self, id: NodeId, by_us: i64, ppm: Option<u32>) {
        let node = self.node(id);
        let is_slewing = node.wall.left_us(node.clock.local_us(self.now_us)) != 0;
        if by_us == 0 && !(ppm.is_some() && is_slewing) {
            return;
        }
        let event = self.adjust_wall_clock(id, by_us, ppm);
        self.emit(event);
        let raised = if ppm.is_some() { SLEW } else { STEP };
        self.raised.push((Raised::World(raised), id));
    }

    fn reschedule_timers(&mut self, id: NodeId) {
        for slot in (0..=u8::MAX).take(self.node(id).timers.len()) {
            let timer = &mut self.node_mut(id).timers[usize::from(slot)];
            if timer.armed {
                timer.generation += 1;
                self.schedule_timer(id, slot);
            }
        }
    }

    /// Whether a timer fires with this entry. Most timers are set again before they fire, and that
    /// adds no entry: the old one comes up early and is put back for the new time.
    #[inline(never)]
    pub(super) fn is_due(&mut self, node: u16, slot: u8, key: QueueKey) -> bool {
        let node_is_down = self.nodes[usize::from(node)].effective_status() == Status::Down;
        let timers = &mut self.nodes[usize::from(node)].timers;
        let timer = timers.get_mut(usize::from(slot)).filter(|timer| timer.queued == Some(key));
        let Some(timer) = timer else { return false };
        let due = timer.due.filter(|_| timer.armed && !node_is_down);
        if due == Some(key) {
            return true;
        }
        timer.queued = due;
        if let Some(due) = due {
            self.queue.push(due, super::Queued::Pending(Pending::Timer { node, slot }));
        }
        false
    }
}
