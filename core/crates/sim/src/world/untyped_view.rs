//! The part of a [`WorldView`](super::WorldView) that needs none of the protocol's types, so that it
//! is compiled once. Its methods are documented there.

use super::processes::History;
use super::{EventId, Kernel, TraceEvent, TraceEventKind};
use crate::process::NodeId;
use crate::view::Status;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;

pub(super) struct UntypedView<'a> {
    pub kernel: &'a Kernel,
    pub history: &'a History,
    pub trace: &'a [TraceEvent],
    pub now_us: u64,
}

impl UntypedView<'_> {
    /// The ID of the trace's first event. Only in a long run is it not 0.
    pub fn first_event(&self) -> EventId {
        self.kernel.events.saturating_sub(self.trace.len() as EventId)
    }

    pub fn name(&self, id: NodeId) -> String {
        self.kernel.name_of(id)
    }

    pub fn list(&self, nodes: &mut dyn Iterator<Item = NodeId>) -> String {
        crate::language::listed(nodes.map(|id| self.name(id)))
    }

    pub fn clocks_us(&self, id: NodeId) -> (u64, u64) {
        let node = self.kernel.node(id);
        let local_us = node.clock.local_us(self.now_us);
        (local_us, node.wall.read_us(local_us))
    }

    pub fn is_down(&self, id: NodeId) -> bool {
        self.kernel.node(id).effective_status() == Status::Down
    }

    pub fn is_running(&self, id: NodeId) -> bool {
        self.kernel.node(id).ready()
    }

    pub fn reaches(&self, a: NodeId, b: NodeId) -> bool {
        self.is_running(a) && self.why_unreachable(a, b).is_none()
    }

    pub fn why_unreachable(&self, from: NodeId, to: NodeId) -> Option<String> {
        if !self.is_running(to) {
            let state = if self.is_down(to) { "down" } else { "paused" };
            return Some(format!("{} is {state}", self.name(to)));
        }
        if from == to {
            return None;
        }
        let links = &self.kernel.links;
        let one_way = |from, to| {
            format!("nothing gets through from {} to {}", self.name(from), self.name(to))
        };
        match (links.connected(from, to), links.connected(to, from)) {
            (true, true) => None,
            (false, false) => {
                Some(format!("{} is cut off from {}", self.name(to), self.name(from)))
            }
            (false, true) => Some(one_way(from, to)),
            (true, false) => Some(one_way(to, from)),
        }
    }

    pub fn has_sent(&self, from: NodeId, to: NodeId, number: u64) -> bool {
        let wanted = (TraceEventKind::Send, from, to, number as u32);
        self.trace.iter().any(|event| (event.what, event.node, event.peer, event.b) == wanted)
    }

    pub fn has_responded(
        &self,
        (node, response): (NodeId, u8),
        (peer, request): (NodeId, u8),
    ) -> bool {
        let is = |event: &TraceEvent, node, mark| {
            (event.what, event.node, event.sub) == (TraceEventKind::Mark, node, mark)
        };
        let mut later = self.trace.iter().rev().take_while(|event| !is(event, peer, request));
        later.any(|event| is(event, node, response) && event.peer == peer)
    }

    /// When the timer in this slot fires, if it is running.
    pub fn due_us(&self, id: NodeId, slot: usize) -> Option<u64> {
        let node = self.kernel.node(id);
        let timer = node.timers.get(slot).filter(|timer| timer.armed)?;
        (!node.clock.is_stopped()).then(|| node.clock.due_us(timer.deadline_us))
    }

    pub fn time_until(&self, time_us: u64) -> String {
        match time_us.saturating_sub(self.now_us) {
            left_us @ 0..1_000 => format!("in {left_us} µs"),
            left_us => format!("in {} ms", left_us / 1_000),
        }
    }

    pub fn message_rates(&self) -> BTreeMap<(NodeId, NodeId, u8), u64> {
        let (trace, now_us) = (self.trace, self.now_us);
        const SECOND_US: u64 = 1_000_000;
        // The window moves in steps, so that the numbers stay still long enough to be read.
        let mut until_us = now_us - now_us % crate::measure::SAMPLE_US;
        let mut from_us = until_us.saturating_sub(SECOND_US);
        // Under very heavy load, the events that a long run holds cover less than that.
        if let Some(oldest) = trace.first().filter(|_| self.first_event() > 0) {
            from_us = from_us.max(oldest.time_us + 1);
            until_us = if until_us > from_us { until_us } else { now_us.max(from_us) };
        }
        let [first, end] =
            [from_us, until_us].map(|us| trace.partition_point(|it| it.time_us < us));
        let mut rates = BTreeMap::new();
        for event in trace[first..end].iter().filter(|event| event.what == TraceEventKind::Send) {
            *rates.entry((event.node, event.peer, event.sub)).or_insert(0) += 1;
        }
        rates.values_mut().for_each(|count| *count = *count * SECOND_US / (until_us - from_us));
        rates
    }
}
