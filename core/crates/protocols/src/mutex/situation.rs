//! Summarises which processes are in the critical section and which are waiting.

use super::server::Want;
use super::{Mutex, Node, Rule};
use crate::common::explain::situation::{have, nodes_that, nodes_where, stopped};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Mutex>) -> Situation {
    // With one of these bugs, a node may carry on without hearing from all others.
    let is_strict =
        [Rule::HearAll, Rule::Advance].into_iter().all(|rule| view.config().rules.is_on(rule));
    let inside = nodes_where(
        view,
        |node| matches!(node, Node::Server(it) if matches!(it.want, Want::Inside(_))),
    );
    let waiting = nodes_where(
        view,
        |node| matches!(node, Node::Server(it) if matches!(it.want, Want::Waiting(_))),
    );
    let inside = nodes_that(
        view.kernel(),
        &inside,
        ["is in the critical section", "are in the critical section"],
    );
    Situation::new(inside.unwrap_or("the critical section is empty".into()))
        .and(nodes_that(view.kernel(), &waiting, ["is waiting to enter", "are waiting to enter"]))
        .and(format!("{} been granted", have(view.checker().committed(), "request")))
        .stuck(
            "no new request can be granted",
            view.servers().find_map(|id| stopped(view, id)).filter(|_| is_strict),
        )
}
