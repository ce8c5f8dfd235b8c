//! Adds the faults that were necessary to the history of a key, which a design has told itself.

use super::faults::Need;
use super::past::CausalPast;
use super::{Failure, Recurs, faults};
use crate::diagram::{CauseStep, Causes};
use crate::run::Run;
use crate::run::narration::Phrases;

/// Faults are added only while the figure has fewer steps than this.
const STEPS_MAX: usize = 8;

pub(super) fn with_faults(
    run: &Run,
    failure: &Failure,
    mut history: Causes,
    recurs: Recurs,
) -> Causes {
    let faults = faults::test(run, failure, &CausalPast::of(run, failure), recurs);
    let room = STEPS_MAX.saturating_sub(history.steps.len()).min(2);
    for fault in faults.iter().filter(|it| it.need == Need::Necessary && !it.is_staged()).take(room)
    {
        let mut step = CauseStep::default();
        step.time_us = fault.event.and_then(|id| run.trace.get(id)).map_or_default(|it| it.time_us);
        step.text = Phrases::new(run).fault(&fault.action, &fault.nodes, None);
        (step.under, step.necessary_line) = (fault.need.sentence().into(), Some(fault.line));
        let has_lane = |node: &u16| history.lanes.iter().any(|(lane, _)| lane == node);
        step.node = fault.nodes.iter().map(|it| it.0).find(has_lane);
        insert(&mut history, step);
    }
    history
}

/// Inserts a step before the violation, and moves everything after it two places on.
fn insert(history: &mut Causes, step: CauseStep) {
    let earlier = &history.steps[..history.steps.len().saturating_sub(1)];
    let position = earlier.partition_point(|it| it.time_us < step.time_us);
    history.steps.insert(position, step);
    let arrows = history.arrows.iter_mut().flat_map(|it| [&mut it.from.1, &mut it.to.1]);
    let spans = history.spans.iter_mut().flat_map(|it| [&mut it.places.0, &mut it.places.1]);
    for place in arrows.chain(spans).filter(|it| usize::from(**it) >= (2 * position).max(1)) {
        *place += 2;
    }
}
