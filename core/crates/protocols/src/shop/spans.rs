//! Spans, and how those of one trace are arranged into a tree.

use crate::common::traffic::service::Outcome;
use crate::kit::*;
use happens_before_primitives::order::CompactSort;

/// A node's work on a request, or one attempt at a call to another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Span {
    pub trace_id: u128,
    pub id: u64,
    pub parent: Option<u64>,
    pub node: NodeId,
    /// For a call, the node that is called.
    pub callee: Option<NodeId>,
    pub route: u8,
    /// By the node's wall clock.
    pub start_us: i64,
    /// By its monotonic clock.
    pub duration_us: u64,
    /// There is none until the span ends.
    pub outcome: Option<Outcome>,
}

impl Span {
    pub fn end_us(&self) -> i64 {
        self.start_us + self.duration_us as i64
    }
}

/// The spans in depth-first order, each with its depth. A span whose parent is missing has depth 0.
pub fn arrange(spans: &[Span], corrects_skew: bool) -> Vec<(u8, Span)> {
    let is_top = |span: &&Span| !spans.iter().any(|other| Some(other.id) == span.parent);
    // Each entry also has the correction for its node's clock.
    let mut stack: Vec<(u8, Span, i64)> =
        spans.iter().filter(is_top).map(|it| (0, *it, 0)).collect();
    stack.order_by_key(|(_, span, _)| (span.parent.is_some(), span.start_us));
    stack.reverse();
    let mut rows = Vec::new();
    while let Some((depth, parent, parent_shift_us)) = stack.pop() {
        rows.push((depth, parent));
        let first = stack.len();
        for child in spans.iter().filter(|span| span.parent == Some(parent.id)) {
            let is_remote = corrects_skew && child.node != parent.node;
            let shift_us = if is_remote { skew_us(child, &parent) } else { parent_shift_us };
            stack.push((
                depth + 1,
                Span { start_us: child.start_us + shift_us, ..*child },
                shift_us,
            ));
        }
        stack[first..].order_by_key(|(_, span, _)| (true, -span.start_us));
    }
    rows
}

/// How far Jaeger moves a span from another node so that it fits its parent. It assumes that the
/// request and the reply took equally long.
fn skew_us(child: &Span, parent: &Span) -> i64 {
    let early_us = parent.start_us - child.start_us;
    match parent.duration_us.checked_sub(child.duration_us) {
        // The caller stopped waiting, so only the order of the starts is known.
        None => early_us.max(0),
        Some(_) if early_us <= 0 && child.end_us() <= parent.end_us() => 0,
        Some(network_us) => early_us + network_us as i64 / 2,
    }
}
