//! Finds steps in code without captions, such as a library under the harness, from how the fields of
//! its nodes change. Only a field with short values that seldom changes counts, such as a role.

use super::changes::IGNORED;
use super::{Failure, REPLAY_STEPS_MAX};
use crate::process::NodeId;
use crate::run::Run;
use crate::run::explain::inspect;
use crate::world::{EventId, World};
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

const VALUE_MAX: usize = 24;
/// A field that changes in more than one of this many steps is a timer or a counter.
const STEPS_PER_CHANGE: usize = 8;

/// For each node and field, the steps that changed it, each with the new value.
#[derive(Default)]
pub(super) struct FieldHistory(BTreeMap<(NodeId, String), Vec<(EventId, String)>>);

impl FieldHistory {
    /// Plays the run again. It is empty for a protocol that has events of its own.
    pub fn of(run: &Run, failure: &Failure) -> FieldHistory {
        if !run.declaration().events.is_empty() {
            return FieldHistory::default();
        }
        let (mut world, mut history) = (run.world_from(None), FieldHistory::default());
        let servers = (0..world.kernel.servers).map(NodeId);
        // Each server's fields, and its number of steps.
        let fields = |world: &World, node| inspect::fields(world, node, world.kernel.now_us);
        let mut nodes: Vec<_> = servers.map(|it| (fields(&world, it), 0)).collect();
        while world.kernel.events <= failure.last_cause && world.kernel.steps < REPLAY_STEPS_MAX {
            let first = world.kernel.events;
            if !world.step() {
                break;
            }
            let events = core::mem::take(&mut world.kernel.out);
            for (node, (before, steps)) in (0..).map(NodeId).zip(&mut nodes) {
                let own = events.iter().position(|it| it.node == node);
                let Some(own) = own.filter(|_| world.members.status(node).is_some()) else {
                    continue;
                };
                let now = fields(&world, node);
                for (name, value) in
                    now.iter().filter(|it| !before.contains(it) && !IGNORED.contains(&&*it.0))
                {
                    let change = (first + own as EventId, value.clone());
                    history.0.entry((node, name.clone())).or_default().push(change);
                }
                (*before, *steps) = (now, *steps + 1);
            }
        }
        history.0.retain(|(node, _), changes| {
            changes.len() <= 3.max(nodes[node.index()].1 / STEPS_PER_CHANGE)
                && changes.iter().all(|it| it.1.len() <= VALUE_MAX)
        });
        history
    }

    fn at(&self, node: NodeId) -> impl Iterator<Item = &[(EventId, String)]> {
        self.0.iter().filter(move |it| it.0.0 == node).map(|it| &it.1[..])
    }

    /// The steps that last set, and next set again, a field that a node has lost during an outage. Of
    /// several such fields, it takes the one that was set last.
    pub fn around_loss(&self, node: NodeId, outage: Range<EventId>) -> Vec<EventId> {
        let around = |changes: &[(EventId, String)]| {
            let restart =
                changes.iter().position(|it| (outage.start..=outage.end).contains(&it.0))?;
            Some((changes.get(restart.checked_sub(1)?)?.0, changes.get(restart + 1).map(|it| it.0)))
        };
        let latest = self.at(node).filter_map(around).max();
        latest.into_iter().flat_map(|(set, again)| again.into_iter().chain([set])).collect()
    }

    /// The step at which another node has set a field as this step does, if it still has that value.
    pub fn rival_of(&self, step: EventId) -> Option<EventId> {
        let own = self
            .0
            .iter()
            .filter_map(|(key, changes)| Some((key, changes.iter().find(|it| it.0 == step)?)));
        let rivals = own.flat_map(|((node, name), (_, value))| {
            let others = self.0.iter().filter(move |it| it.0.0 != *node && it.0.1 == *name);
            others.filter_map(move |(_, changes)| {
                changes.iter().rfind(|it| it.0 < step).filter(|it| it.1 == *value)
            })
        });
        rivals.map(|it| it.0).max()
    }

    /// The latest step before this one that has changed one of the same fields.
    pub fn before(&self, step: EventId) -> Option<EventId> {
        let pairs = self.0.values().flat_map(|changes| changes.windows(2));
        pairs.filter(|pair| pair[1].0 == step).map(|pair| pair[0].0).max()
    }

    /// The latest change at a node among these events.
    pub fn latest(&self, node: NodeId, events: Range<EventId>) -> Option<EventId> {
        self.at(node).flatten().map(|it| it.0).filter(|it| events.contains(it)).max()
    }
}
