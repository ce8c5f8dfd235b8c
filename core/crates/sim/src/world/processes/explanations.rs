//! The [`Explanations`] job.

use super::Processes;
use crate::check::Violation;
use crate::process::NodeId;
use crate::world::jobs::Explanations;
use crate::world::{
    Cause, Kernel, Protocol, Question, Reason, Situation, TraceEvent, WhyNot, World, WorldView,
};
use alloc::string::String;
use alloc::vec::Vec;

impl<P: Protocol> Explanations for Processes<P> {
    fn explain(&self, violation: &Violation, trace: &[TraceEvent], names: &[String]) -> Cause {
        match self.runtime.causes.iter().find(|(check, _)| *check == violation.check) {
            Some((_, cause)) => cause.clone(),
            None => P::explain(violation, trace, names),
        }
    }

    fn set_cause(&mut self, check: u8, cause: Cause) {
        self.runtime.causes.push((check, cause));
    }

    fn why_not(&self, kernel: &Kernel, trace: &[TraceEvent], question: Question) -> Vec<Reason> {
        P::why_not(&WorldView::of_kernel(self, kernel, trace), question)
    }

    fn waits(&self, kernel: &Kernel, trace: &[TraceEvent]) -> Vec<WhyNot> {
        P::waits(&WorldView::of_kernel(self, kernel, trace))
    }

    fn narration(&self) -> &'static str {
        P::narration()
    }

    fn situation(&self, world: &World, now_us: u64) -> Option<Situation> {
        P::situation(&WorldView::of_world(self, world, &[], now_us))
    }

    fn can_commit(&self, leader: NodeId, servers: u16, reached: &[NodeId]) -> bool {
        let Some(leader) = self.process(leader) else { return true };
        let mut running = Vec::with_capacity(reached.len());
        for &id in reached {
            if let Some(process) = self.process(id) {
                running.push((id, process));
            }
        }
        P::can_commit(leader, servers, &running)
    }

    fn suffices(&self, servers: u16, up: &[NodeId]) -> bool {
        P::suffices(&self.config, servers, up)
    }

    fn relies_on(&self, node: NodeId) -> Vec<NodeId> {
        self.process(node).map_or_default(P::relies_on)
    }

    fn ignores_command(
        &self,
        node: NodeId,
        command: u8,
        arguments: &[u64],
    ) -> Option<&'static str> {
        P::ignores_command(self.process(node)?, command, arguments)
    }
}
