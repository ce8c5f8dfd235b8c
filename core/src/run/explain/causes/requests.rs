//! Adds the messages that have led to the chosen steps, for nodes that say which earlier steps each of
//! theirs goes on from. A handler that changes something after a sleep is then shown with its request.

use super::choice::Chooser;
use crate::world::{EventId, TraceEventKind as Kind};
use alloc::collections::{BTreeSet, VecDeque};
use happens_before_primitives::order::CompactSort;

/// The most messages that are added.
const MESSAGES_MAX: usize = 8;
/// The most steps that are looked at.
const STEPS_MAX: usize = 100;

/// The nearest messages come first, and of those the ones that have led to the latest steps.
pub(super) fn add(chooser: &mut Chooser) {
    let run = chooser.run;
    let chosen = chooser.steps.iter().filter_map(|it| Some(run.start_of_step(it.event?)));
    // A step that its node has described needs no more.
    let mut chosen =
        alloc::vec::Vec::from_iter(chosen.filter(|id| !run.described_steps.contains_key(id)));
    chosen.order_by_key(|id| EventId::MAX - id);
    let (mut open, mut seen) = (VecDeque::from(chosen), BTreeSet::new());
    let most = chooser.steps.len() + MESSAGES_MAX;
    while let Some(id) =
        open.pop_front().filter(|_| chooser.steps.len() < most && seen.len() < STEPS_MAX)
    {
        let (Some(earlier), Some(event)) = (run.earlier_steps.get(&id), run.trace.get(id)) else {
            continue;
        };
        if !seen.insert(id) {
            continue;
        }
        open.extend(earlier);
        if event.what == Kind::Receive {
            open.push_back(run.start_of_step(event.cause));
            // The other kind opens and closes connections.
            if run.declaration().messages[usize::from(event.sub)].name == "message" {
                chooser.add(id);
            }
        }
    }
}
