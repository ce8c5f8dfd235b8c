//! How things stand: who is in doubt, and how many transactions have committed.

use super::{AtomicCommit, Node};
use crate::common::explain::situation::{nodes_that, nodes_where, share, stopped};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<AtomicCommit>) -> Situation {
    let (checker, config) = (view.checker(), view.config());
    let committed = share(
        checker.committed() as usize,
        checker.transactions.len(),
        "transaction",
        ["has", "have"],
    );
    let committed = format!("{committed} committed");
    let locked =
        nodes_where(view, |node| matches!(node, Node::Participant(it) if it.lock.is_some()));
    let forms =
        ["is in doubt and keeps its account locked", "are in doubt and keep their accounts locked"];
    let coordinators = || view.servers().filter(|id| config.is_coordinator(*id));
    let running = coordinators().filter(|id| view.is_running(*id)).count();
    let obstacle = match config.coordinators() {
        1 => coordinators().find_map(|id| stopped(view, id)),
        all => (running < majority(all).into())
            .then(|| "no majority of the coordinator's replicas is running".into()),
    };
    match nodes_that(view.kernel(), &locked, forms) {
        Some(doubt) => Situation::new(&doubt)
            .and(committed)
            .stuck(&format!("{doubt}, and no new transfer can commit"), obstacle),
        None => Situation::new(committed).stuck("no new transfer can commit", obstacle),
    }
}
