//! Summarises the run: whether a value is chosen, and how many servers know it.

use super::{Node, Paxos, Rule};
use crate::common::explain::situation::{no_majority, nodes_where, quoted, share};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Paxos>) -> Situation {
    // With one of these bugs, a node may carry on without a quorum.
    let is_strict =
        [Rule::Majority, Rule::ASet].into_iter().all(|rule| view.config().rules.is_on(rule));
    let Some((_, value)) = view.checker().chosen() else {
        return Situation::new("no value is chosen").stuck(
            "no value is chosen, and no new ballot can succeed",
            no_majority(view.kernel(), "acceptor").filter(|_| is_strict),
        );
    };
    let learned = nodes_where(view, |node| matches!(node, Node::Server(it) if it.chosen.is_some()));
    let learned = share(learned.len(), view.kernel().servers.into(), "server", ["knows", "know"]);
    Situation::new(format!("the value {} is chosen, and {learned} it", quoted(&value.text)))
}
