//! How things stand: how many sessions are open, who is at the head of a queue, and whether a
//! majority is left.

use super::{Node, Registry};
use crate::common::explain::situation::{are, no_majority, nodes_that, nodes_where, number_of};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Registry>) -> Situation {
    let tree = view.checker().tree();
    let znodes = tree.parents.iter().map(|it| it.children.len() as u64).sum();
    let holders = nodes_where(view, |node| matches!(node, Node::Client(it) if it.held().is_some()));
    let forms =
        ["believes that it holds a lock or leads", "each believe that they hold a lock or lead"];
    let sessions = are(tree.sessions.len() as u64, "session");
    Situation::new(format!(
        "{sessions} open, and the tree has {}",
        number_of(znodes, "ephemeral znode")
    ))
    .and(nodes_that(view.kernel(), &holders, forms))
    .stuck("no znode can be created or deleted", no_majority(view.kernel(), "server"))
}
