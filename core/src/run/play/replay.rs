//! Rebuilds an earlier world by replaying from a checkpoint.

use super::checkpoints::Checkpoint;
use crate::run::Run;
use crate::run::build;
use crate::world::{EventId, World};

impl Run {
    /// A copy of a checkpoint's world, or a new world at time 0 if there is no checkpoint.
    /// Processes that cannot be cloned have none, so they always replay from the start.
    pub(in crate::run) fn world_from(&self, checkpoint: Option<&Checkpoint>) -> World {
        checkpoint.and_then(|checkpoint| checkpoint.world.copy()).unwrap_or_else(|| {
            let mut world = build::world_of(&self.scenario, &self.protocol);
            world.kernel.out.clear();
            world
        })
    }

    /// The world just before the step that produced an event. Returns `None` for an event of the
    /// initial boot, and for one that never happens.
    pub(in crate::run) fn world_before(&self, event: EventId) -> Option<World> {
        Some(self.world_after(self.world_with(event, None)?.kernel.steps - 1))
    }

    /// The same just after that step. It goes on from `known`, a world of this run, if that is nearer
    /// than a checkpoint. So a caller that asks for events in their order replays the run only once.
    pub(in crate::run) fn world_with(&self, event: EventId, known: Option<World>) -> Option<World> {
        let checkpoint =
            self.checkpoints.last_with(|checkpoint| checkpoint.world.kernel.events <= event);
        let nearer = checkpoint.map_or(0, |it| it.world.kernel.events)..=event;
        let known = known.filter(|it| nearer.contains(&it.kernel.events));
        let mut world = known.unwrap_or_else(|| self.world_from(checkpoint));
        if event < world.kernel.events {
            return None;
        }
        world.play_until(u64::MAX, |it| it.kernel.events > event);
        (world.kernel.events > event).then_some(world)
    }

    /// The world after this many steps.
    fn world_after(&self, steps: u64) -> World {
        let mut world = self.world_from(self.checkpoints.last_with(|it| it.steps <= steps));
        world.play_until(u64::MAX, |it| it.kernel.steps >= steps);
        world
    }

    /// Rebuilds the cursor's world as it was after this many steps.
    pub(in crate::run) fn restore(&mut self, steps: u64) {
        self.world = self.world_after(steps);
    }
}
