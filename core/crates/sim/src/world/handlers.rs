//! Decides when a node handles its inputs, and when the effects of its handlers are released.

use super::{INBOX_MAX, Input, Limit, NONE, Pending, TraceEventKind, World};
use crate::kernel::ANY_GENERATION;
use crate::process::{NodeId, NodeStatus};
use crate::view::Status;

impl World {
    /// Gives a node an input, which it handles now or as soon as it can.
    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn arrive(&mut self, id: NodeId, input: Input) {
        let node = self.kernel.node_mut(id);
        if !node.ready() || node.effects_wait || !node.inbox.is_empty() {
            node.inbox.push_back(input);
            return;
        }
        self.handle_input(id, &input);
        self.wake_later(id);
    }

    /// Schedules the next input that arrived while the node was busy.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn wake_later(&mut self, id: NodeId) {
        let node = self.kernel.node(id);
        if !node.inbox.is_empty() && node.ready() && !node.effects_wait {
            let incarnation = node.incarnation;
            self.kernel.schedule(self.kernel.now_us, Pending::Wake { node: id.0, incarnation });
        }
    }

    /// Traces an input, runs its handler and releases the effects.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn handle_input(&mut self, id: NodeId, input: &Input) {
        let mut event = self.kernel.event(TraceEventKind::Receive, id);
        match *input {
            Input::Message { from, face, .. } => {
                event.cause = face.send;
                event.peer = from;
                (event.sub, event.a, event.b) = (face.kind, face.epoch as u32, face.number as u32);
                event.c = face.count;
            }
            Input::Timer { slot, generation } => {
                let timers = &mut self.kernel.node_mut(id).timers;
                let Some(timer) = timers.get_mut(usize::from(slot)) else { return };
                let is_current = generation == ANY_GENERATION || timer.generation == generation;
                if !timer.armed || !is_current {
                    return;
                }
                timer.armed = false;
                (event.what, event.sub) = (TraceEventKind::Timer, slot);
            }
            Input::Durable(upto) => {
                (event.what, event.a) = (TraceEventKind::Durable, upto.0 as u32);
                event.cause = self.kernel.node(id).disk.writers.1.unwrap_or(NONE);
            }
            Input::Failed(from) => (event.what, event.a) = (TraceEventKind::Failed, from.0 as u32),
            Input::Order { place: index } => {
                let command = self.kernel.orders.get(index as usize).map_or_default(|(it, _)| *it);
                (event.what, event.sub) = (TraceEventKind::Told, command);
                self.note_if_ignored(index as usize);
            }
            Input::Request { .. } => {}
        }
        self.kernel.cause = match *input {
            Input::Request { event, .. } => event,
            _ => self.kernel.emit(event),
        };
        self.kernel.digest(&(self.kernel.now_us, event.what as u8));
        self.members.handle(&mut self.kernel, id, input);
        self.finish_handler(id);
    }

    /// Lets `when` lines react to a handler, and then releases its effects unless one of them has
    /// stopped the node. Any input that they give this node waits until then, so that the effects
    /// of two handlers never mix. A slow node releases its effects later.
    #[cfg_attr(not(debug_assertions), inline(always))]
    fn finish_handler(&mut self, id: NodeId) {
        let now_us = self.kernel.now_us;
        let node = self.kernel.node_mut(id);
        if !self.plan.when.is_empty() || !node.parting.is_empty() || node.slow.0 > 0 {
            return self.finish_handler_slowly(id);
        }
        node.busy_until_us = now_us;
        self.members.release_effects(&mut self.kernel, id);
        self.trace_status_change(id);
    }

    /// The same when a line, an exit or slowness may come between the handler and its effects.
    #[inline(never)]
    fn finish_handler_slowly(&mut self, id: NodeId) {
        let node = self.kernel.node_mut(id);
        node.effects_wait = true;
        let incarnation = node.incarnation;
        if !node.parting.is_empty() {
            self.exit(id);
            return;
        }
        self.fire_triggers();
        let now_us = self.kernel.now_us;
        let node = self.kernel.node_mut(id);
        let until_us = now_us + node.slow.0;
        if node.incarnation == incarnation && node.status != Status::Down {
            node.busy_until_us = until_us;
        }
        if node.incarnation == incarnation && node.status == Status::Up {
            if node.slow.0 > 0 {
                self.kernel.schedule(until_us, Pending::Wake { node: id.0, incarnation });
            } else {
                node.effects_wait = false;
                self.members.release_effects(&mut self.kernel, id);
            }
        }
        self.trace_status_change(id);
    }

    /// A process exits. Its last handler's effects are discarded, and its earlier writes survive.
    #[inline(never)]
    fn exit(&mut self, id: NodeId) {
        self.take_down(id, TraceEventKind::Exit);
        self.fire_triggers();
    }

    #[inline(never)]
    pub(super) fn wake(&mut self, id: NodeId) {
        let now_us = self.kernel.now_us;
        let node = self.kernel.node_mut(id);
        if node.effects_wait && now_us < node.busy_until_us {
            return;
        }
        if core::mem::take(&mut node.effects_wait) {
            self.members.release_effects(&mut self.kernel, id);
            self.trace_status_change(id);
        } else if let Some(input) = self.kernel.node_mut(id).inbox.pop_front() {
            // A full inbox loses messages, which matters only once the node reads it.
            let was_full = self.kernel.node(id).inbox.len() + 1 >= INBOX_MAX;
            self.kernel.stop_if(was_full, Limit::Inbox(INBOX_MAX as u64));
            self.handle_input(id, &input);
        }
        self.wake_later(id);
    }

    /// Boots a node.
    pub(super) fn start(&mut self, id: NodeId) {
        self.kernel.digest(&(self.kernel.now_us, TraceEventKind::Boot as u8, id));
        self.kernel.restarts.remove(&id);
        let node = self.kernel.node_mut(id);
        node.status = Status::Up;
        node.halted = false;
        node.effects_wait = false;
        if let Err(refusal) = self.members.boot(&mut self.kernel, id) {
            self.kernel.node_mut(id).parting = refusal.0;
        }
        self.note_start(id);
        self.finish_handler(id);
        self.wake_later(id);
    }

    #[cfg_attr(not(debug_assertions), inline(always))]
    pub(super) fn trace_status_change(&mut self, id: NodeId) {
        let status = self.kernel.node(id).effective_status();
        let process = self.kernel.node(id).face.filter(|_| status != Status::Down);
        if self.traced_statuses[id.index()] != (process, status) {
            self.record_status(id, process, status);
        }
    }

    #[cold]
    fn record_status(&mut self, id: NodeId, process: Option<NodeStatus>, status: Status) {
        self.kernel.has_unlogged_faults |= self.traced_statuses[id.index()].1 != status;
        self.traced_statuses[id.index()] = (process, status);
        let shown = process.unwrap_or(NodeStatus { state: 0, epoch: 0 });
        let mut event = self.kernel.event(TraceEventKind::Face, id);
        (event.sub, event.a, event.b) = (shown.state, shown.epoch as u32, status as u32);
        self.kernel.emit(event);
    }
}
