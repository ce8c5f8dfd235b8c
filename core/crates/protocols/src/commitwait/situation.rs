//! Summarises the current state: how many transactions are answered, and which servers are in
//! commit wait.

use super::{CommitWait, Node};
use crate::common::explain::situation::{answered, nodes_that, nodes_where};
use crate::kit::*;

pub(super) fn of(view: &WorldView<CommitWait>) -> Situation {
    let waiting =
        nodes_where(view, |node| matches!(node, Node::Server(it) if !it.commits.is_empty()));
    let forms = ["has a write in commit wait", "have writes in commit wait"];
    Situation::new(answered(view.operations(), "transaction")).and(nodes_that(
        view.kernel(),
        &waiting,
        forms,
    ))
}
