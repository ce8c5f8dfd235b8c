//! Summarises the run: who holds a lock, and whether the service can grant one.

use super::{LockService, Node};
use crate::common::explain::situation::{no_majority, nodes_that, nodes_where, number_of};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<LockService>) -> Situation {
    let holders =
        nodes_where(view, |node| matches!(node, Node::Client(it) if !it.held().is_empty()));
    let holders = nodes_that(
        view.kernel(),
        &holders,
        ["believes that it holds a lock", "believe that they hold locks"],
    );
    let writes = format!("storage has accepted {}", number_of(view.checker().committed(), "write"));
    let obstacle = no_majority(view.kernel(), "lock server").filter(|_| view.config().locks);
    Situation::new(format!("{}, and {writes}", holders.unwrap_or("no client holds a lock".into())))
        .stuck("no lock can be granted", obstacle)
}
