//! The [`Pictures`] job.

use super::Processes;
use super::variant::variant_of;
use crate::diagram::{Chip, Diagram, History, Past, RequestTrace};
use crate::machine::Text;
use crate::measure::Meter;
use crate::process::{Cells, Inspection, NodeId, NodeStatus, Process};
use crate::world::jobs::Pictures;
use crate::world::{Kernel, NodeInspection, Protocol, TimerOf, TraceEvent, World, WorldView};
use alloc::vec::Vec;

impl<P: Protocol> Pictures for Processes<P> {
    fn status(&self, node: NodeId) -> Option<NodeStatus> {
        self.process(node).map(Process::status)
    }

    fn inspect(&self, node: NodeId) -> Option<NodeInspection> {
        self.inspect_with(node, Process::inspect)
    }

    fn summary(&self, node: NodeId) -> Option<NodeInspection> {
        self.inspect_with(node, Process::summary)
    }

    fn stored_value(&self, node: NodeId, key: &str) -> Option<Text> {
        self.process(node)?.stored_value(key)
    }

    fn cells(&self, node: NodeId, count: usize) -> Option<Cells> {
        Some(self.process(node)?.cells(count))
    }

    fn note_while_down(&self, node: NodeId) -> Option<&'static str> {
        P::note_while_down(&self.checker, node)
    }

    fn cells_on_disk(&self, kernel: &Kernel, node: NodeId, count: usize) -> Cells {
        if let Some(cells) = P::cells_while_down(&self.checker, node, count) {
            return cells;
        }
        match self.dry_boot(kernel, node) {
            Ok(process) => process.cells(count),
            Err(_) => Cells::default(),
        }
    }

    fn timer_variant(&self, node: NodeId, slot: u8) -> Option<u64> {
        self.nodes[node.index()].timers.0.get(usize::from(slot)).map(variant_of)
    }

    fn diagram(&self, world: &World, trace: &[TraceEvent], now_us: u64, past: &Past) -> Diagram {
        P::diagram(&WorldView::of_world(self, world, trace, now_us), past)
    }

    fn observe(
        &self,
        world: &World,
        trace: &[TraceEvent],
        node: NodeId,
        events: &[TraceEvent],
        history: &mut History,
    ) {
        let view = WorldView::of_world(self, world, trace, world.kernel.now_us);
        P::observe(&view, node, events, history);
    }

    fn label(&self, payload: u32) -> Option<Chip> {
        let message = self.payloads.get(payload)?;
        P::label(message).or_else(|| Some(short_label(&self.describe?(message))))
    }

    fn meter(&self) -> Option<&Meter> {
        self.runtime.meter.is_used().then_some(&self.runtime.meter)
    }

    fn traces(&self, kernel: &Kernel, trace: &[TraceEvent]) -> Vec<RequestTrace> {
        P::traces(&WorldView::of_kernel(self, kernel, trace))
    }
}

impl<P: Protocol> Processes<P> {
    /// Inspects a process, and replaces the timer in the result by its slot.
    #[inline(never)]
    fn inspect_with(
        &self,
        node: NodeId,
        inspect: fn(&P::Process) -> Inspection<TimerOf<P>>,
    ) -> Option<NodeInspection> {
        let Inspection { arc, votes, note, state, fields } = inspect(self.process(node)?);
        let arc = arc.and_then(|timer| self.timer_slot(node, timer));
        Some(Inspection { arc, votes, note, state, fields })
    }
}

/// A message's type, as much of it as fits on an arrow.
fn short_label(description: &str) -> Chip {
    const LABEL_MAX: usize = 28;
    Chip::outlined(crate::language::shorten(&crate::diagram::message_type(description), LABEL_MAX))
}
