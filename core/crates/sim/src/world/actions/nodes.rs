//! Faults of a node's process and clocks: crashes, restarts, pauses, slowness, drift and timeouts.

use super::Outcome;
use crate::kernel::ANY_GENERATION;
use crate::process::NodeId;
use crate::view::Status;
use crate::world::{
    CRASH, DRIFT, EXIT, Input, KILL, PAUSE, Pending, RESTART, RESUME, SLOW, SUSPEND, Skip,
    TraceEvent, TraceEventKind, World,
};

impl World {
    /// Crashes or kills a node, unless it is already down and would stay so.
    pub(super) fn stop(&mut self, id: NodeId, kind: TraceEventKind) -> Outcome {
        let would_restart = self.kernel.restarts.remove(&id).is_some();
        if self.kernel.node(id).status == Status::Down && !would_restart {
            return Err((Skip::IsDown, Some(id)));
        }
        self.take_down(id, kind);
        self.note_lost_memory(id, kind.word());
        Ok(())
    }

    /// Takes a running or paused node down. `kind` is `Crash`, `Kill` or `Exit`; only a crash loses
    /// unsynced records.
    pub(in crate::world) fn take_down(&mut self, id: NodeId, kind: TraceEventKind) {
        let unsynced = self.kernel.node(id).disk.written - self.kernel.node(id).disk.safe;
        let is_crash = kind == TraceEventKind::Crash;
        let (keep, torn) =
            if is_crash { self.kernel.draw_survivors(id) } else { (unsynced, false) };
        self.is_powered_off[id.index()] = is_crash;
        if !is_crash {
            self.members.send_last_messages(&mut self.kernel, id);
        }
        let node = self.kernel.node_mut(id);
        node.status = Status::Down;
        node.halted = false;
        node.effects_wait = false;
        if is_crash {
            node.disk.syncing = None;
            node.disk.session += 1;
        }
        let has_refused_boot = kind == TraceEventKind::Exit && self.members.status(id).is_none();
        self.kernel.set_clock_stopped(id, false);
        let disk = &self.kernel.node(id).disk;
        let (reported, damaged) = (disk.durable, disk.rotten.len());
        self.members.stop(&mut self.kernel, id, keep, torn);
        if self.kernel.node(id).disk.durable < reported {
            self.note_lost_records(id, "disk lies");
        } else if self.kernel.node(id).disk.rotten.len() > damaged {
            self.note_lost_records(id, "disk fails");
        }
        let raised = match kind {
            TraceEventKind::Crash => CRASH,
            TraceEventKind::Exit => EXIT,
            _ => KILL,
        };
        if kind == TraceEventKind::Exit {
            self.exits.push((self.kernel.events, self.kernel.node(id).parting));
        }
        let event = TraceEvent { sub: u8::from(has_refused_boot), ..self.kernel.event(kind, id) };
        self.record_fault(event, Some(raised));
    }

    pub(in crate::world) fn restart(&mut self, id: NodeId) -> Outcome {
        if self.kernel.node(id).effective_status() != Status::Down {
            return Err((Skip::IsUp, Some(id)));
        }
        if self.kernel.node(id).halted {
            // The halted process ends only now, and loses none of its writes.
            let disk = &self.kernel.node(id).disk;
            let keep = disk.written - disk.safe;
            self.members.stop(&mut self.kernel, id, keep, false);
        }
        self.record_fault(self.kernel.event(TraceEventKind::Restart, id), Some(RESTART));
        self.start(id);
        Ok(())
    }

    #[cold]
    pub(in crate::world) fn restart_if_due(&mut self, id: NodeId) {
        if self.kernel.restarts.get(&id) == Some(&self.kernel.now_us) {
            _ = self.restart(id);
        }
    }

    /// Pauses a node's process. With `suspend`, the whole machine stops, including its clocks.
    pub(super) fn pause(&mut self, id: NodeId, span_us: Option<u64>, suspend: bool) -> Outcome {
        let node = self.kernel.node_mut(id);
        match node.effective_status() {
            Status::Down => return Err((Skip::IsDown, Some(id))),
            Status::Paused => return Err((Skip::IsPaused, Some(id))),
            Status::Up => node.status = Status::Paused,
        }
        node.pauses += 1;
        let pauses = node.pauses;
        if let Some(span_us) = span_us {
            let until_us = self.kernel.now_us + span_us;
            self.kernel.schedule(until_us, Pending::Resume { node: id.0, pauses });
        }
        if suspend {
            self.kernel.set_clock_stopped(id, true);
            self.record_fault(self.kernel.event(TraceEventKind::Suspend, id), Some(SUSPEND));
        } else {
            self.record_fault(self.kernel.event(TraceEventKind::Pause, id), Some(PAUSE));
        }
        Ok(())
    }

    pub(in crate::world) fn end_pause(&mut self, id: NodeId) -> Outcome {
        if self.kernel.node(id).status != Status::Paused {
            return Err((Skip::NotPaused, Some(id)));
        }
        self.resume(id);
        Ok(())
    }

    /// Resumes a paused node, which first handles whatever has been waiting for it.
    pub(in crate::world) fn resume(&mut self, id: NodeId) {
        let node = self.kernel.node_mut(id);
        node.status = Status::Up;
        let has_pending_work = node.effects_wait || !node.inbox.is_empty();
        let (incarnation, busy_until_us) = (node.incarnation, node.busy_until_us);
        self.kernel.set_clock_stopped(id, false);
        self.record_fault(self.kernel.event(TraceEventKind::Resume, id), Some(RESUME));
        if has_pending_work {
            let wake_us = self.kernel.now_us.max(busy_until_us);
            self.kernel.schedule(wake_us, Pending::Wake { node: id.0, incarnation });
        }
    }

    /// Makes a node take `by_us` to handle each input. With 0 it runs at full speed again.
    pub(in crate::world) fn slow(
        &mut self,
        id: NodeId,
        by_us: u64,
        span_us: Option<u64>,
    ) -> Outcome {
        if by_us == 0 && self.kernel.node(id).slow.0 == 0 {
            return Err((Skip::IsSo, Some(id)));
        }
        let expiry = self.kernel.schedule_expiry(span_us);
        self.kernel.node_mut(id).slow = (by_us, expiry);
        let event = self.kernel.event(TraceEventKind::Slow, id);
        self.record_fault(TraceEvent { a: by_us as u32, ..event }, Some(SLOW));
        Ok(())
    }

    /// Changes the rate of a node's clocks.
    pub(in crate::world) fn drift(&mut self, id: NodeId, ppm: i32) {
        self.kernel.drift(id, ppm);
        let event = self.kernel.event(TraceEventKind::Drift, id);
        self.record_fault(TraceEvent { a: ppm as u32, ..event }, Some(DRIFT));
    }

    /// Makes a node's election timer fire now.
    pub(super) fn force_timeout(&mut self, id: NodeId) -> Outcome {
        let no_timer = (Skip::NoTimer, Some(id));
        if self.kernel.node(id).effective_status() == Status::Down {
            return Err((Skip::IsDown, Some(id)));
        }
        let slot = self.members.election_timer_slot(id).ok_or(no_timer)?;
        let timer = self.kernel.node(id).timers.get(usize::from(slot)).copied().ok_or(no_timer)?;
        if !timer.armed {
            return Err(no_timer);
        }
        // A handler whose effects are still pending may have reset the timer. In that case the new
        // timer fires, once those effects have been released.
        let has_pending_effects = self.kernel.node(id).effects_wait;
        let generation = if has_pending_effects { ANY_GENERATION } else { timer.generation };
        self.arrive(id, Input::Timer { slot, generation });
        Ok(())
    }
}
