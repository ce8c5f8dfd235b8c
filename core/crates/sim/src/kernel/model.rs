//! The system model that a scenario declares.

use super::{Kernel, Pending};
use crate::language::{Action, DiskFault, Failures, Fate, LinkSetting, Timing};
use crate::trace::Skip;

/// The system model: what a protocol may assume about timing and failures.
#[derive(Clone, Copy, Debug, Default)]
pub struct Model {
    /// The timing model, or `None` if the scenario declares none.
    pub timing: Option<Timing>,
    /// How processes fail.
    pub failures: Failures,
}

impl Model {
    /// The bound on the latency of a message that is sent at `now_us`, if there is one.
    pub fn bound_us(&self, now_us: u64) -> Option<u64> {
        match self.timing {
            Some(Timing::Synchronous { bound_us }) => Some(bound_us),
            Some(Timing::Partial { bound_us, gst_us }) if now_us >= gst_us => Some(bound_us),
            _ => None,
        }
    }

    /// The time by which a message must have arrived, if there is one. A message that is sent
    /// before the global stabilisation time counts as sent at that time.
    pub fn latest_us(&self, sent_us: u64) -> Option<u64> {
        match self.timing {
            Some(Timing::Synchronous { bound_us }) => Some(sent_us + bound_us),
            Some(Timing::Partial { bound_us, gst_us }) => Some(sent_us.max(gst_us) + bound_us),
            _ => None,
        }
    }

    /// Why the model forbids an action at this time, if it does.
    pub(crate) fn forbids(&self, action: &Action, now_us: u64) -> Option<Skip> {
        let is_crash_stop = self.failures == Failures::CrashStop;
        if is_crash_stop && matches!(action, Action::Restart(_)) {
            return Some(Skip::IsStopped);
        }
        self.bound_us(now_us)?;
        let breaks_bound = match action {
            Action::Pause(..)
            | Action::Suspend(..)
            | Action::Cut { .. }
            | Action::Clog { .. }
            | Action::Partition(_)
            | Action::Isolate(_)
            | Action::CutMessages(..)
            | Action::Drift(..)
            | Action::Fate(Fate::Drop | Fate::Hold, _)
            | Action::HoldCopy(_)
            | Action::Disk(_, DiskFault::Slow(_), _) => true,
            Action::Slow(_, by_us, _) => *by_us > 0,
            Action::Network(_, LinkSetting::Loss(ppm)) => *ppm > 0,
            _ => false,
        };
        breaks_bound.then_some(Skip::IsSynchronous)
    }
}

#[doc(hidden)]
impl Kernel {
    /// Sets the system model. Call this before the first step.
    pub fn set_model(&mut self, model: Model) {
        self.model = model;
        if let Some(Timing::Partial { gst_us, .. }) = model.timing {
            self.schedule(gst_us, Pending::Stable);
        }
    }
}
