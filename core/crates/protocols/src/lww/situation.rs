//! Summarises the current state: whether the replicas have converged.

use super::{LastWriteWins, Node};
use crate::common::explain::situation::{processes, replicas};
use crate::kit::*;

pub(super) fn of(view: &WorldView<LastWriteWins>) -> Situation {
    let mut values = Vec::new();
    for (id, node) in processes(view) {
        let Node::Replica(replica) = node else { continue };
        let texts = replica.registers.iter().map(|(key, it)| (id, key, it.text()));
        values.extend(texts.filter(|(.., text)| !text.is_empty()));
    }
    replicas(view.kernel(), &values)
}
