//! Finds the events that prove a violation.

use crate::check::{Evidence, Violation};
use crate::run::Run;
use crate::world::jobs::Operations;
use crate::world::{EventId, NONE};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

impl Run {
    /// What the checker knows about one of this run's [violations](Run::violations).
    pub fn evidence(&self, violation: &Violation) -> &Evidence {
        self.world.evidence(violation)
    }

    /// The events that prove a violation, in order: those that its checker cites, and the one whose
    /// step revealed it. A final judgement has no such step. A [long run](crate::run#long-runs) may no
    /// longer have a cited event, which is then left out.
    pub fn proof(&self, violation: &Violation) -> Vec<EventId> {
        let history = self.world.members.history();
        let id_of = |index: u32| Some(history.get(index as usize)?.id);
        let cited = self.evidence(violation).citations.iter().filter_map(|citation| {
            let fitting = self.trace.known(0..violation.event);
            Some(fitting.filter(|(_, event)| citation.fits(event, id_of)).last()?.0)
        });
        let revealing = self.event(violation.event).map(|it| it.cause).filter(|it| *it != NONE);
        let mut events: Vec<EventId> = cited.chain(revealing).collect();
        events.order();
        events.dedup();
        events
    }
}
