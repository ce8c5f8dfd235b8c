//! Keeps the calls of a run short while guest programs work or a long run is computed, for a host
//! that must stay responsive.

use crate::run::{GUEST_WORK_PER_CALL, Run};
use crate::world::World;

/// Runs one step of a world, and returns false if it interrupted the step's guest programs.
pub type StepGuard = fn(&mut dyn FnMut()) -> bool;

/// Is told from time to time how much of some long work has been done, and how much there is in all.
#[doc(hidden)]
pub type OnProgress = fn(u64, u64);

#[derive(Clone, Copy, Default)]
pub(in crate::run) struct Yielding {
    guard: Option<StepGuard>,
    /// The most steps that one seek computes at the head of a long run.
    pub long_run_steps: Option<u64>,
    pub has_yielded: bool,
    pub on_progress: Option<OnProgress>,
}

impl Yielding {
    pub fn is_on(self) -> bool {
        self.guard.is_some()
    }

    /// Steps a world. False if the step was interrupted, which leaves the world unusable.
    #[inline]
    pub fn step(self, world: &mut World) -> bool {
        let mut step = || _ = world.step();
        let Some(guard) = self.guard else {
            step();
            return true;
        };
        guard(&mut step)
    }
}

#[doc(hidden)]
impl Run {
    /// From now on, every call that moves the cursor returns early once guest programs (users' own
    /// code running as nodes) have done some work, even in the middle of a step.
    /// [`Run::has_yielded`] then says so, and repeating the call continues. After `edit` or `act`,
    /// continue with `seek`.
    pub fn yield_to_host(&mut self, guard: StepGuard) {
        self.yielding.guard = Some(guard);
    }

    /// From now on, [`seek`](Run::seek) and [`edit`](Run::edit) return early once they have taken
    /// this many steps at the head of a [long run](crate::run#long-runs). [`Run::has_yielded`] then says
    /// so, and `seek` continues.
    pub fn yield_in_long_runs(&mut self, steps: u64) {
        self.yielding.long_run_steps = Some(steps.max(1));
    }

    /// From now on, playing forward reports the time that it has reached, and that which it plays to.
    pub fn report_progress(&mut self, on_progress: OnProgress) {
        self.yielding.on_progress = Some(on_progress);
    }

    /// Whether the latest call that moved the cursor returned early for the host's sake.
    pub fn has_yielded(&self) -> bool {
        self.yielding.has_yielded
    }

    /// The count of guest work at which a call that begins now should return.
    pub(in crate::run) fn guest_work_max(&self) -> u64 {
        self.world.kernel.guest_work() + GUEST_WORK_PER_CALL
    }
}
