//! Summarises the run: who leads, how much is committed, and whether a quorum is reachable.

use super::{Node, Raft};
use crate::common::explain::situation::{are, leaders, no_majority, processes, replicated_log};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Raft>) -> Situation {
    // Each server uses the latest configuration in its own log.
    let running = || {
        processes(view).filter_map(|(id, node)| match node {
            Node::Server(server) if view.is_running(id) => Some((id, server)),
            _ => None,
        })
    };
    let has_quorum = running().any(|(id, it)| it.has_quorum(|peer| view.reaches(id, peer)));
    let obstacle = (!has_quorum).then(|| {
        let all = usize::from(view.kernel().servers);
        let is_plain = running().all(|(_, it)| it.configuration().voters.len() == all);
        let plain = no_majority(view.kernel(), "server").filter(|_| is_plain);
        plain.unwrap_or("no server can reach a majority of its configuration".into())
    });
    let progress = format!("{} committed", are(view.checker().committed(), "entry"));
    replicated_log(view.kernel(), &leaders(view), ["leader", "term"], progress, obstacle)
}
