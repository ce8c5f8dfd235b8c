//! Finds where a run with a bug parts from the same run without it.

use super::REPLAY_STEPS_MAX;
use crate::declare::Bug;
use crate::language::Kind;
use crate::run::Run;
use crate::run::build;
use crate::world::{EventId, TraceEventKind, World};

/// Where a run parts from the same run without its bugs.
pub(super) struct Parting {
    /// The event that begins the first step which goes differently.
    pub event: EventId,
    /// An event no later than that, before which not even a node's fields differ.
    pub first_effect: EventId,
    /// The scenario's first bug.
    pub bug: &'static Bug,
}

impl Run {
    /// Where the run parts from the correct one, if that is no later than `last`.
    pub(super) fn parting_from_correct(&self, last: EventId) -> Option<Parting> {
        let name = self.scenario.bugs().first()?;
        let bug = self.declaration().bugs.iter().find(|it| it.name == name)?;
        let mut correct = self.scenario.clone();
        for statement in &mut correct.statements {
            if let Kind::Protocol(line) = &mut statement.kind {
                line.bugs.clear();
            }
        }
        let mut worlds = [&self.scenario, &correct].map(|it| build::world_of(it, &self.protocol));
        let has_same_digest =
            |[own, other]: &[World; 2]| own.kernel.digest_value() == other.kernel.digest_value();
        let has_same_start = has_same_digest(&worlds);
        let mut first_effect = None;
        while worlds[0].kernel.events <= last && worlds[0].kernel.steps < REPLAY_STEPS_MAX {
            let first = worlds[0].kernel.events;
            worlds.iter_mut().for_each(|world| world.kernel.out.clear());
            let [has_stepped, _] = worlds.each_mut().map(|world| world.step());
            let [own, other] = worlds.each_ref().map(|it| &it.kernel.out[..]);
            // The digest also covers the contents of messages and records.
            let is_same = own == other && (!has_same_start || has_same_digest(&worlds));
            if !is_same || !has_stepped {
                let start = own.iter().position(|it| {
                    !matches!(it.what, TraceEventKind::Line | TraceEventKind::Restart)
                });
                let id = first + start.filter(|_| has_stepped)? as EventId;
                let first_effect = first_effect.unwrap_or(id);
                return (id <= last).then_some(Parting { event: id, first_effect, bug });
            }
            // Only a step with one of the protocol's own events can be said to show the bug.
            let mark = own.iter().find(|it| it.what == TraceEventKind::Mark);
            if let Some(mark) = mark.filter(|_| first_effect.is_none()) {
                let fields = |world: &World| world.members.inspect(mark.node).map(|it| it.fields);
                first_effect = (fields(&worlds[0]) != fields(&worlds[1])).then_some(first);
            }
        }
        None
    }
}
