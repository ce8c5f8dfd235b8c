//! Finds the events that prove a violation.

use crate::check::{Citation, Evidence, Violation};
use crate::run::Run;
use crate::world::{EventId, NONE};
use alloc::vec::Vec;
use happens_before_primitives::order::CompactSort;

impl Run {
    /// What the checker knows about one of this run's [violations](Run::violations).
    pub fn evidence(&self, violation: &Violation) -> &Evidence {
        self.world.evidence(violation)
    }

    /// The events that prove a violation, in order: those that its checker cites, and the one whose
    /// step revealed it. A judgement in hindsight has no such step. A [long run](crate::run#long-runs) may no
    /// longer have a cited event, which is then left out.
    pub fn proof(&self, violation: &Violation) -> Vec<EventId> {
        let evidence = self.evidence(violation);
        let citations = evidence.citations.iter().chain(evidence.described.iter().map(|it| &it.0));
        let cited = citations.filter_map(|citation| self.cited_event(citation, violation));
        let revealing = self.event(violation.event).map(|it| it.cause);
        let revealing = revealing.filter(|it| *it != NONE && !evidence.is_in_hindsight);
        let known = evidence.steps.iter().map(|it| it.0).filter(|&id| id < violation.event);
        let mut events: Vec<EventId> = cited.chain(known).chain(revealing).collect();
        events.order();
        events.dedup();
        events
    }

    /// The event before a violation that a citation means.
    pub(in crate::run) fn cited_event(
        &self,
        citation: &Citation,
        violation: &Violation,
    ) -> Option<EventId> {
        let history = self.world.members.history();
        let id_of = |index: u32| Some(history.get(index as usize)?.id);
        let fitting = self.trace.known(0..violation.event).filter(|it| citation.fits(&it.1, id_of));
        citation.choose(&Vec::from_iter(fitting.map(|it| it.0)))
    }
}
