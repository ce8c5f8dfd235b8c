//! Finds steps in code without captions from how its fields change. Only a field with short values that
//! is no counter counts, such as a role.

use super::Failure;
use crate::process::NodeId;
use crate::run::Run;
use crate::run::explain::field_history::{Change, Field, FieldHistory};
use crate::world::EventId;
use alloc::vec::Vec;
use core::ops::Range;

/// It is empty for a protocol that has events of its own.
pub(super) struct Fields(Option<FieldHistory>);

impl Fields {
    pub fn of(run: &Run, failure: &Failure) -> Fields {
        let history = || FieldHistory::of(run, failure.last_cause + 1, (u64::MAX, u64::MAX));
        Fields(run.declaration().events.is_empty().then(history))
    }

    fn all(&self) -> impl Iterator<Item = (NodeId, &Field)> {
        let all = self.0.iter().flat_map(FieldHistory::state_fields);
        all.filter(|(_, field)| field.changes.iter().all(|it| it.after.is_some()))
    }

    fn changes_at(&self, node: NodeId) -> impl Iterator<Item = &[Change]> {
        self.all().filter(move |(own, _)| *own == node).map(|(_, field)| &field.changes[..])
    }

    /// The steps that last set, and next set again, a field that a node has lost during an outage. Of
    /// several such fields, it takes the one that was set last.
    pub fn around_loss(&self, node: NodeId, outage: Range<EventId>) -> Vec<EventId> {
        let around = |changes: &[Change]| {
            let restart =
                changes.iter().position(|it| (outage.start..=outage.end).contains(&it.step))?;
            let set = changes.get(restart.checked_sub(1)?)?.step;
            Some((set, changes.get(restart + 1).map(|it| it.step)))
        };
        let latest = self.changes_at(node).filter_map(around).max();
        latest.into_iter().flat_map(|(set, again)| again.into_iter().chain([set])).collect()
    }

    /// The step at which another node has set a field as this step does, if it still has that value.
    pub fn rival_of(&self, step: EventId) -> Option<EventId> {
        let mut rivals = Vec::new();
        for (node, field) in self.all() {
            let Some(own) = field.changes.iter().find(|it| it.step == step) else { continue };
            for (_, other) in self.all().filter(|(at, it)| *at != node && it.name == field.name) {
                let latest = other.changes.iter().rfind(|it| it.step < step);
                rivals.extend(latest.filter(|it| it.after == own.after).map(|it| it.step));
            }
        }
        rivals.into_iter().max()
    }

    /// The latest step before this one that has changed one of the same fields.
    pub fn before(&self, step: EventId) -> Option<EventId> {
        let pairs = self.all().flat_map(|(_, field)| field.changes.array_windows());
        pairs.filter(|[_, next]| next.step == step).map(|[one, _]| one.step).max()
    }

    /// The latest change at a node among these events.
    pub fn latest(&self, node: NodeId, events: Range<EventId>) -> Option<EventId> {
        self.changes_at(node).flatten().map(|it| it.step).filter(|it| events.contains(it)).max()
    }
}
