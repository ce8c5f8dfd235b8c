//! How things stand: who the primary is, how much is executed, and whether a quorum is left.

use super::Pbft;
use super::declare::Rule;
use crate::common::explain::situation::{leaders, no_quorum, nodes_that, replicated_log};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Pbft>) -> Situation {
    // With one of these bugs, a node may carry on without a quorum.
    let is_strict = [Rule::CommitPhase, Rule::DistinctVoters]
        .into_iter()
        .all(|rule| view.config().rules.is_on(rule));
    let (kernel, checker) = (view.kernel(), view.checker());
    // Every replica counts votes for itself, so links that work in one direction can be enough.
    let running = || view.servers().filter(|id| view.is_running(*id));
    let hears =
        |id| running().filter(|peer| *peer == id || kernel.links.connected(*peer, id)).count();
    let needed = view.config().quorum();
    let is_possible = running().any(|id| hears(id) >= needed);
    let obstacle = no_quorum(kernel, &mut view.servers(), needed, "replica")
        .filter(|_| is_strict && !is_possible);
    let progress = match checker.committed() {
        0 => "no request has been executed".into(),
        last => format!("execution has reached sequence number {last}"),
    };
    replicated_log(kernel, &leaders(view), ["primary", "view"], progress, obstacle).and(nodes_that(
        kernel,
        &checker.traitors,
        ["has been a traitor", "have been traitors"],
    ))
}
