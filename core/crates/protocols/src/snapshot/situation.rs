//! Summarises how many snapshots are complete, and which branches are still recording.

use super::{Node, Snapshot};
use crate::common::explain::situation::{are, nodes_that, nodes_where};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Snapshot>) -> Situation {
    let recording =
        nodes_where(view, |node| matches!(node, Node::Branch(it) if !it.open.is_empty()));
    let halted =
        nodes_where(view, |node| matches!(node, Node::Branch(it) if it.recovery.is_stopped()));
    let complete = format!("{} complete", are(view.checker().committed(), "snapshot"));
    let forms = ["is still waiting for a marker", "are still waiting for markers"];
    Situation::new(match nodes_that(view.kernel(), &recording, forms) {
        Some(recording) => format!("{complete}, and {recording}"),
        None => complete,
    })
    .and(nodes_that(
        view.kernel(),
        &halted,
        ["has stopped for a rollback", "have stopped for a rollback"],
    ))
}
