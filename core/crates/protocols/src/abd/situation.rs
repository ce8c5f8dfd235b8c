//! Summarises the current state: whether the replicas agree, and whether a client can reach a
//! majority.

use super::{Abd, Node, Rule};
use crate::common::explain::situation::{no_quorum, processes, replicas};
use crate::kit::*;

pub(super) fn of(view: &WorldView<Abd>) -> Situation {
    // With one of these bugs, a node may carry on without a quorum.
    let is_strict =
        [Rule::Majority, Rule::ASet].into_iter().all(|rule| view.config().rules.is_on(rule));
    let mut values = Vec::new();
    for (id, node) in processes(view) {
        let Node::Replica(replica) = node else { continue };
        let registers = replica.registers.iter();
        values.extend(
            registers.filter_map(|(key, it)| Some((id, key, it.content.as_ref()?.to_string()))),
        );
    }
    let needed = majority(view.kernel().servers).into();
    let obstacle =
        no_quorum(view.kernel(), &mut view.clients(), needed, "replica").filter(|_| is_strict);
    replicas(view.kernel(), &values).stuck("no new read or write can finish", obstacle)
}
