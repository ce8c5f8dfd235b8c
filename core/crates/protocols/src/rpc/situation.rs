//! Summarises the counter's value and how many calls were answered.

use super::{Node, Rpc};
use crate::common::explain::situation::{answered, processes};
use crate::kit::*;
use alloc::format;

pub(super) fn of(view: &WorldView<Rpc>) -> Situation {
    let calls = answered(view.operations(), "call");
    let mut counters = processes(view).filter_map(|(id, node)| match node {
        Node::Server(server) => {
            Some(format!("the counter on {} is {}", view.name(id), server.total))
        }
        Node::Client(_) => None,
    });
    match counters.next() {
        Some(counter) => Situation::new(format!("{counter}, and {calls}")).and(counters.next()),
        None => Situation::new(calls),
    }
}
