//! How things stand: whether the replicas have converged.

use super::{Crdt, Node};
use crate::common::explain::situation::{processes, replicas};
use crate::kit::*;

pub(super) fn of(view: &WorldView<Crdt>) -> Situation {
    let mut values = Vec::new();
    for (id, node) in processes(view) {
        let Node::Server(server) = node else { continue };
        values.extend(
            server.store.objects.iter().map(|(key, it)| (id, key, it.value().with_braces())),
        );
    }
    replicas(view.kernel(), &values)
}
