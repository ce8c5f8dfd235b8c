//! Summarises the current state: who holds a lock, and whether a client can reach a majority.

use super::{Node, Redlock, Rule};
use crate::common::explain::situation::{no_quorum, nodes_that, nodes_where, number_of};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Redlock>) -> Situation {
    let holders =
        nodes_where(view, |node| matches!(node, Node::Client(it) if it.relies_on().is_some()));
    let holders = nodes_that(
        view.kernel(),
        &holders,
        ["believes that it holds a lock", "believe that they hold locks"],
    );
    let writes = format!("storage has accepted {}", number_of(view.checker().committed(), "write"));
    let needed = majority(view.kernel().servers).into();
    let obstacle = no_quorum(view.kernel(), &mut view.clients(), needed, "instance")
        .filter(|_| view.config().rules.is_on(Rule::Majority));
    Situation::new(format!("{}, and {writes}", holders.unwrap_or("no client holds a lock".into())))
        .stuck("no lock can be acquired", obstacle)
}
